//! Exports a counterexample as a scenario script that the simulator can run, with each event at its
//! own time.
//!
//! The script behaves as the search does. Fetches and ISR proposals happen only in explicit steps,
//! and every broker's metadata is held back and delivered step by step. The gap between events
//! exceeds `replica.lag.time.max.ms`, the session timeout and the HW checkpoint interval.
//!
//! Event n, counted from 1, begins at n times that gap. Its steps are timed around the simulator's
//! messages, each of which takes [`LATENCY`]. With a gap of 12 s, a follower's truncation is:
//!
//! ```text
//! 12.000 s  `fetch` lets OffsetsForLeaderEpoch through
//! 12.001 s  `check` ends that step, so the follower's next request is held
//! 12.002 s  the response arrives, and the follower truncates
//! 23.999 s  `Counterexample::difference` compares the run with the search
//! ```

use super::counterexample::{Counterexample, Snapshot};
use super::difference::{Difference, period};
use super::event::{Asked, CheckEvent, StopKind};
use super::question::Question;
use crate::kafka::ids::{BrokerId, BrokerSet, LeaderEpoch, Millis, Offset, permutations};
use crate::kafka::map::Map;
use crate::kafka::partition::PartitionState;
use crate::kafka::settings::{FetchMode, IsrMode, ProducerMetadata, Settings};
use crate::scenario::value::{Action, ElectionKind, Produce, Scenario, Step, When};
use crate::sim::run;

/// `replica.lag.time.max.ms` in an exported scenario. It is shorter than the gap between events.
const LAG_TIME: Millis = Millis(1_000);
/// The latency of every link of an exported scenario.
const LATENCY: Millis = Millis(1);
/// The produce request timeout in an exported scenario. It is longer than any such scenario lasts.
const PRODUCE_TIMEOUT: Millis = Millis(86_400_000);
/// The gap in ms between two steps of one event. It leaves time for a few round trips.
const STEP_GAP: u64 = 10;

impl Counterexample {
    /// Exports the counterexample as a scenario. Replica order decides elections, so this tries
    /// each order until the simulated run matches the search after every event.
    ///
    /// # Errors
    ///
    /// If no order matches, the first difference of the order that matched longest.
    pub fn scenario(&self, question: &Question) -> Result<Scenario, Difference> {
        let mut furthest = Difference {
            events: 0,
            what: "no order of replicas begins with the first leader".to_owned(),
        };

        let first = self.snapshots.first().and_then(|s| s.partition.leader);
        for order in permutations(&question.settings.replicas, usize::MAX) {
            if order.first().copied() != first {
                continue;
            }
            let scenario = self.with_order(question, order);
            match self.difference(&scenario, &run(&scenario)) {
                None => return Ok(scenario),
                Some(found) if found.events >= furthest.events => furthest = found,
                Some(_) => {}
            }
        }
        Err(furthest)
    }

    fn with_order(&self, question: &Question, order: Vec<BrokerId>) -> Scenario {
        let settings = settings(question, order);
        let mut writer = Writer {
            period: period(&settings),
            steps: Vec::new(),
            held: Map::new(),
            clean: BrokerSet::new(),
            attempts: 0,
        };

        for &broker in &settings.brokers {
            writer.held.insert(broker, Vec::new());
            writer.step(Millis(0), Action::HoldMetadata(broker));
        }

        for (index, event) in self.events.iter().enumerate() {
            let at = Millis(writer.period.0.saturating_mul(index as u64 + 1));
            if let (Some(before), Some(after)) =
                (self.snapshots.get(index), self.snapshots.get(index + 1))
            {
                writer.event(at, event, before, after);
            }
        }

        let end = writer.period.0.saturating_mul(self.events.len() as u64 + 1);
        writer.step(Millis(end), Action::Check);
        Scenario {
            title: format!(
                "{} is violated after {} events",
                self.property,
                self.events.len()
            ),
            settings,
            start: None,
            steps: writer.steps,
        }
    }
}

/// The settings for the exported scenario: those of `question`, with the replicas in `order`,
/// adjusted so that the simulator behaves as the search does.
fn settings(question: &Question, order: Vec<BrokerId>) -> Settings {
    let asked = &question.settings;
    // As in the search, sequence numbers matter only with both retries and idempotence.
    let stamped = asked.idempotence && question.faults.allows(super::question::Fault::Retry);
    let mut brokers = order.clone();
    brokers.sort_unstable();
    Settings {
        brokers,
        replicas: order,
        fetch_mode: FetchMode::Manual,
        isr_mode: IsrMode::Manual,
        idempotence: stamped,
        retries: u32::from(stamped),
        // Send each produce request on its own connection, as the search assumes.
        producer_metadata: ProducerMetadata::Fresh,
        request_timeout: PRODUCE_TIMEOUT,
        delivery_timeout: PRODUCE_TIMEOUT,
        replica_lag_time_max: LAG_TIME,
        link_latency: LATENCY,
        metadata_latency: LATENCY,
        replica_fetch_wait_max: Millis(0),
        auto_leader_rebalance: false,
        consumer_reads_from: None,
        client_rack: String::new(),
        ..asked.clone()
    }
}

/// A metadata image that has not been delivered yet.
struct HeldImage {
    epoch: LeaderEpoch,
    isr: BrokerSet,
}

/// Turns a counterexample's events into script steps.
struct Writer {
    /// The time between two events.
    period: Millis,
    steps: Vec<Step>,
    /// The undelivered metadata images for each broker.
    held: Map<BrokerId, Vec<HeldImage>>,
    /// The brokers that must report a clean shutdown when they next register.
    clean: BrokerSet,
    /// The number of produce steps so far, which makes the id of each retry unique.
    attempts: u32,
}

impl Writer {
    fn step(&mut self, at: Millis, action: Action) {
        self.steps.push(Step {
            when: When::At(at),
            action,
        });
    }

    /// Records that the controller sent the state of `partition` to every broker. `times` is the
    /// number of updates.
    fn published(&mut self, times: usize, partition: &PartitionState) {
        for held in self.held.values_mut() {
            for _ in 0..times {
                held.push(HeldImage {
                    epoch: partition.leader_epoch,
                    isr: partition.isr.clone(),
                });
            }
        }
    }

    fn event(&mut self, at: Millis, event: &CheckEvent, before: &Snapshot, after: &Snapshot) {
        let partition = &after.partition;
        match *event {
            CheckEvent::Produce { broker, record } => self.produce(at, broker, record, false),
            CheckEvent::Retry { broker, record } => self.produce(at, broker, record, true),
            CheckEvent::Fetch {
                broker,
                lost,
                ref asked,
                ..
            } => self.fetch(at, broker, lost, asked),
            CheckEvent::ChangeIsr { leader, lost, .. } => {
                self.change_isr(at, leader, lost, partition)
            }
            CheckEvent::Learn {
                broker,
                leader,
                epoch,
            } => self.learn(
                at,
                broker,
                leader,
                LeaderEpoch(u32::from(epoch)),
                before,
                after,
            ),
            CheckEvent::Stop { broker, how } => self.stop(at, broker, how, before, after),
            CheckEvent::Restart { broker } => self.restart(at, broker, partition),
            CheckEvent::Fence { broker } => {
                self.step(at, Action::Fence(broker));
                self.published(1, partition);
            }
            CheckEvent::Unfence { broker } => {
                self.step(at, Action::Unfence(broker));
                self.published(1, partition);
            }
            CheckEvent::Move { broker } => {
                self.step(at, Action::Elect(ElectionKind::Named(broker)));
                self.published(1, partition);
            }
            CheckEvent::Bounce { broker, keep } => {
                let keep = keep.map(|keep| Offset(u64::from(keep)));
                self.step(at, Action::Bounce { broker, keep });
            }
        }
    }

    fn change_isr(&mut self, at: Millis, leader: BrokerId, lost: bool, partition: &PartitionState) {
        // The leader already has every partition change. Also deliver the broker registration
        // changes that were held back, early enough that it knows which brokers may join the ISR.
        let held = self.held.insert(leader, Vec::new()).unwrap_or_default();
        self.deliver(Millis(at.0 - 2 * STEP_GAP), leader, held.len());

        if lost {
            self.step(at, Action::LoseAlterPartitionResponse(leader));
        }
        self.step(at, Action::ProposeIsr(partition.isr.clone()));
        if lost {
            // Stop dropping responses once the first is lost, and before the leader retries after
            // `ALTER_PARTITION_RETRY`. The controller rejects the retry as stale, so the leader
            // waits for metadata, as it does in the search.
            self.step(
                Millis(at.0 + 2 * STEP_GAP),
                Action::ReleaseAlterPartition(leader),
            );
        }

        self.published(1, partition);
    }

    fn produce(&mut self, at: Millis, broker: BrokerId, record: u8, again: bool) {
        self.attempts += 1;
        let first = format!("m{record}");
        let produce = Produce {
            records: 1,
            to: Some(broker),
            id: Some(if again {
                format!("m{record}-again-{}", self.attempts)
            } else {
                first.clone()
            }),
            retry_of: again.then_some(first),
            ..Produce::default()
        };
        self.step(at, Action::Produce(produce));
    }

    /// Writes the script steps for a follower's requests in `asked`: one `fetch` step per Fetch
    /// request, which also covers the OffsetsForLeaderEpoch and ListOffsets requests before it. If
    /// `asked` does not end with a Fetch, the last `fetch` step is interrupted by a `check` step
    /// before the follower can send one.
    fn fetch(&mut self, at: Millis, broker: BrokerId, lost: bool, asked: &[Asked]) {
        let rounds = asked.split_inclusive(|request| *request == Asked::Fetch);
        for (index, round) in rounds.enumerate() {
            let begin = at.0 + STEP_GAP * index as u64;
            let fetch = Action::Fetch {
                broker,
                rounds: 1,
                lose_response: lost,
            };
            self.step(Millis(begin), fetch);
            if round.last() != Some(&Asked::Fetch) {
                // Each request takes a round trip. The follower sends a Fetch as soon as the last
                // response arrives, so the `fetch` step has to end just before that.
                let last_response = begin + 2 * LATENCY.0 * round.len() as u64;
                self.step(Millis(last_response - 1), Action::Check);
            }
        }
    }

    /// Delivers a broker's held metadata, up to the image that it applied in the search.
    fn learn(
        &mut self,
        at: Millis,
        broker: BrokerId,
        leader: Option<BrokerId>,
        epoch: LeaderEpoch,
        before: &Snapshot,
        after: &Snapshot,
    ) {
        let Some(held) = self.held.get_mut(&broker) else {
            return;
        };

        let leads = leader == Some(broker);
        let find = |snapshot: &Snapshot| snapshot.brokers.iter().find(|b| b.id == broker).cloned();
        let isr = find(after).map(|b| b.committed_isr()).unwrap_or_default();
        let wanted = |image: &HeldImage| image.epoch == epoch && (!leads || image.isr == isr);
        let count = held.iter().rposition(wanted).map_or(0, |index| index + 1);

        // If the broker lost and then regained leadership in the held metadata, deliver the loss
        // separately, so that the broker steps down first.
        let led = find(before).and_then(|b| b.leader().map(|leader| leader.epoch));
        let before_reelection = match led {
            Some(old) if leads && old < epoch => {
                let taken = held.get(..count).unwrap_or_default();
                taken.iter().take_while(|image| image.epoch < epoch).count()
            }
            _ => 0,
        };

        held.drain(..count);
        self.deliver(at, broker, before_reelection);
        self.deliver(at.plus(Millis(STEP_GAP)), broker, count - before_reelection);
    }

    /// Releases a broker's `images` oldest held images. The simulator delivers only the last.
    fn deliver(&mut self, at: Millis, broker: BrokerId, images: usize) {
        if images > 0 {
            let count = Some(u32::try_from(images).unwrap_or(u32::MAX));
            self.step(at, Action::DeliverMetadata { broker, count });
        }
    }

    fn stop(
        &mut self,
        at: Millis,
        broker: BrokerId,
        how: StopKind,
        before: &Snapshot,
        after: &Snapshot,
    ) {
        let was_fenced = before.fenced.contains(broker);
        let leads = before.partition.leader == Some(broker);
        let action = match how {
            StopKind::PowerLoss(keep) => Action::PowerLoss {
                broker,
                keep: Offset(u64::from(keep)),
            },
            StopKind::Crash => Action::Kill(broker),
            StopKind::Clean if !leads => Action::Stop(broker),
            // A leader's controlled shutdown would wait forever for the held metadata to reach the
            // other brokers. Kill it instead, and mark its next registration as clean.
            StopKind::Clean => {
                self.clean.insert(broker);
                Action::Kill(broker)
            }
        };
        if how != StopKind::Clean {
            self.clean.remove(broker);
        }

        self.step(at, action);
        self.held.insert(broker, Vec::new());
        // The controller publishes the fencing, unless the broker was fenced already.
        self.published(usize::from(!was_fenced), &after.partition);
    }

    /// Lets metadata flow while the broker starts, and holds it again before the next event.
    fn restart(&mut self, at: Millis, broker: BrokerId, partition: &PartitionState) {
        let clean = self.clean.remove(broker).then_some(true);
        self.step(
            at,
            Action::DeliverMetadata {
                broker,
                count: None,
            },
        );
        self.step(
            Millis(at.0 + STEP_GAP),
            Action::Start {
                broker,
                clean,
                wait: true,
            },
        );

        // Registering and unfencing take a few round trips, so half a period is ample.
        let started = Millis(at.0 + self.period.0 / 2);
        self.step(started, Action::HoldMetadata(broker));
        // The controller publishes metadata twice: when the broker registers and when it is
        // unfenced.
        self.published(2, partition);
        self.held.insert(broker, Vec::new());
    }
}
