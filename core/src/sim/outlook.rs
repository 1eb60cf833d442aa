//! Looks past the end of a run, on a copy of its last state, to find out which waits a timer will
//! end.
//!
//! A *probe* is a one-record send on that copy, which tests whether writes work again.

use super::blocker::Blocker;
use super::conditions::{serving_leader, write_blocker};
use super::event_log::Recorder;
use super::settle::longest_pending_work;
use super::simulation::Simulation;
use crate::kafka::broker::Broker;
use crate::kafka::event::{EventKind, Outcome};
use crate::kafka::ids::{BrokerId, EventId, Millis, Offset};
use crate::kafka::message::Node;
use crate::kafka::producer::{CallState, METADATA_MAX_AGE};
use crate::kafka::settings::{Acks, FetchMode, Isolation};
use crate::scenario::value::Produce;

/// The most message arrivals and timers to process: about an hour of an idle cluster.
const INPUT_LIMIT: u32 = 100_000;

/// The least time that the cluster gets to react to a timer or a send. It exceeds the clients'
/// default timeouts.
const MIN_REACTION_TIME: Millis = Millis(60_000);

/// The pause between a client's polls on the copy.
const POLL_PAUSE: Millis = Millis(1_000);

/// The outcome of a wait that is open at the end of a run, if nobody intervenes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Recovery {
    /// The wait ends without any step of a script.
    ByItself,
    /// The wait outlasts every timer.
    NeedsRepair,
    /// Looking ahead proved neither, for example because it reached its limit.
    #[default]
    Unknown,
}

/// A forecast for the time after a run ends. See [`Run::outlook`](super::Run::outlook).
///
/// Whatever is not waiting when the run ends counts as [`Recovery::ByItself`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outlook {
    /// Whether the leader acknowledges a later send, or appends it under `acks=0`. The send has
    /// `acks=all` if any of the run's sends has.
    pub writes: Recovery,
    /// Whether the consumer gets a successful fetch response from the leader or a follower.
    pub reads: Recovery,
    /// Whether the consumer gets past all the records that are in the log.
    pub records: Recovery,
    /// Whether the leader's LSO passes the transaction that holds it back.
    pub transaction: Recovery,
    /// The condition that blocks writes in the end, if they need repair.
    pub writes_blocked_by: Option<Blocker>,
}

/// A copy of a finished simulation that keeps running.
struct LookAhead {
    simulation: Simulation,
    recorder: Recorder,
    /// The time by which every timer has fired, and has had its effect, since the partition last
    /// changed.
    horizon: Millis,
    inputs: u32,
    /// The broker that appended the latest probe.
    appended_by: Option<BrokerId>,
    outlook: Outlook,
}

/// Continues `simulation`, whose script is over. `recorder` must continue the run's message ids.
pub(super) fn look_ahead(mut simulation: Simulation, recorder: Recorder, acks: Acks) -> Outlook {
    slow_down_polling(&mut simulation);
    let mut ahead = LookAhead {
        simulation,
        recorder,
        horizon: Millis(0),
        inputs: 0,
        appended_by: None,
        outlook: Outlook::default(),
    };
    ahead.extend_horizon();

    // Reads go first, because a probe could free a consumer that would otherwise stay stuck.
    ahead.watch_reads();
    ahead.probe_writes(acks);
    ahead.outlook
}

/// Makes the clients poll less often, which saves work but does not decide whether they recover. A
/// consumer that is ahead of the HW would otherwise fetch in a busy loop.
fn slow_down_polling(simulation: &mut Simulation) {
    // `watch_reads` takes a pause between two fetches for a failure.
    simulation.cluster.consumer.paces_empty_fetches = false;
    simulation.cluster.consumer.slow_backoff = Some(POLL_PAUSE);

    let settings = &mut simulation.cluster.settings;
    settings.retry_backoff = settings.retry_backoff.max(POLL_PAUSE);

    // Slow the consumer's links too, but not so much that its fetches time out.
    let spare_time = settings
        .consumer_request_timeout
        .since(settings.consumer_fetch_wait_max);
    let pause = POLL_PAUSE.min(Millis(spare_time.0 / 4));
    for broker in &simulation.cluster.brokers {
        let link = (Node::Consumer, Node::Broker(broker.id));
        let latency = simulation
            .network
            .latency
            .get_or(link, || settings.link_latency);
        *latency = pause.max(*latency);
    }
}

impl LookAhead {
    fn reaction_time(&self) -> Millis {
        longest_pending_work(&self.simulation.cluster.settings).max(MIN_REACTION_TIME)
    }

    fn extend_horizon(&mut self) {
        // The consumer's choice of a read replica expires without a timer.
        let metadata_expires = self.simulation.now.plus(METADATA_MAX_AGE);
        let last_timer = self.simulation.agenda.last_outside_producer();
        self.horizon = last_timer.max(metadata_expires).plus(self.reaction_time());
    }

    /// Processes the next input. Returns false if none is due by `until`, or at the limit.
    fn advance(&mut self, until: Millis) -> bool {
        if self.inputs >= INPUT_LIMIT || !self.simulation.advance(until, &mut self.recorder) {
            return false;
        }
        self.inputs += 1;

        while let Some(event) = self.recorder.events.pop() {
            match event.kind {
                EventKind::PartitionChanged { .. } => self.extend_horizon(),
                EventKind::Appended {
                    broker,
                    send: Some(_),
                    ..
                } => self.appended_by = Some(broker),
                // The consumer has read a probe, so a stale leader still serves it although the
                // partition is down.
                EventKind::Consumed { .. } if self.outlook.reads == Recovery::NeedsRepair => {
                    self.outlook.reads = Recovery::Unknown;
                }
                _ => {}
            }
        }
        true
    }

    fn recovery(&self, has_recovered: bool) -> Recovery {
        if has_recovered {
            Recovery::ByItself
        } else if self.inputs < INPUT_LIMIT {
            Recovery::NeedsRepair
        } else {
            Recovery::Unknown
        }
    }

    fn leader(&self) -> Option<&Broker> {
        let (broker, _) = serving_leader(&self.simulation).ok()?;
        Some(broker)
    }

    /// Lets time pass until the consumer has caught up and the LSO has moved on, or until the
    /// horizon.
    fn watch_reads(&mut self) {
        let cluster = &self.simulation.cluster;
        let is_read_committed = cluster.settings.isolation == Isolation::ReadCommitted;
        let unstable = cluster.acting_leader().and_then(|b| b.log.first_unstable());
        let mut log_end = Offset(u64::MAX);
        let mut is_served = false;
        let mut is_read = false;
        let mut transaction_ended = unstable.is_none();

        while !(is_served && is_read && transaction_ended) {
            let consumer = &self.simulation.cluster.consumer;
            let before = consumer.in_flight.zip(consumer.connected_to);
            if !self.advance(self.horizon) {
                break;
            }
            let Some(leader) = self.leader() else {
                continue;
            };

            let cluster = &self.simulation.cluster;
            let consumer = &cluster.consumer;
            // Only after a successful response does the consumer fetch from the same broker again
            // without a pause.
            if let Some((request, id)) = before
                && consumer.in_flight.is_some_and(|next| next != request)
                && consumer.connected_to == Some(id)
            {
                is_served |=
                    id == leader.id || cluster.broker(id).and_then(Broker::follower).is_some();
            }

            // Aim for the leader's lowest LEO so far, because an election can shorten the log.
            log_end = log_end.min(leader.leo());
            let readable = if is_read_committed {
                leader.log.lso()
            } else {
                leader.hw()
            };
            is_read |= consumer.position.min(readable) >= log_end;
            transaction_ended |= leader.log.first_unstable() != unstable;
        }

        self.outlook.reads = self.recovery(is_served);
        self.outlook.records = self.recovery(is_read);
        self.outlook.transaction = self.recovery(transaction_ended);
    }

    /// Sends one record after another until the leader takes one, or until the horizon.
    fn probe_writes(&mut self, acks: Acks) {
        let timeout = self.reaction_time();
        let settings = &mut self.simulation.cluster.settings;
        let is_manual = settings.fetch_mode == FetchMode::Manual;
        // Give each probe a single attempt, with enough time for the cluster to react.
        settings.retries = 0;
        settings.idempotence = false;
        settings.request_timeout = timeout;
        settings.delivery_timeout = timeout;

        let is_in_doubt = loop {
            self.send_probe(acks);
            let deadline = self.simulation.now.plus(timeout);
            while self.advance(deadline) {
                if self.is_probe_written(acks) && self.appended_by == self.leader().map(|b| b.id) {
                    self.outlook.writes = Recovery::ByItself;
                    return;
                }
            }
            if self.simulation.now >= self.horizon || self.inputs >= INPUT_LIMIT {
                // A stale leader takes writes although the partition is down. Manual fetching
                // leaves acks to the script.
                break self.is_probe_written(acks) || (is_manual && self.appended_by.is_some());
            }
        };

        if !is_in_doubt {
            self.outlook.writes = self.recovery(false);
            self.outlook.writes_blocked_by = write_blocker(&self.simulation, acks);
        }
    }

    fn send_probe(&mut self, acks: Acks) {
        let probe = Produce {
            records: 1,
            acks: Some(acks),
            ..Produce::default()
        };
        self.appended_by = None;
        self.simulation
            .perform_produce(&probe, EventId(0), &mut self.recorder);
    }

    /// Whether the latest probe was acknowledged, or appended under `acks=0`.
    fn is_probe_written(&self, acks: Acks) -> bool {
        let probe = self.simulation.cluster.producer.calls.last();
        let is_acknowledged =
            probe.is_some_and(|call| matches!(call.state, CallState::Done(Outcome::Ok(_))));
        self.appended_by.is_some() && (is_acknowledged || acks == Acks::None)
    }
}
