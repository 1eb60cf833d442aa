//! Explains why a record is not yet acknowledged, committed or visible at an instant.

use super::conditions::{HwLimit, advertised_leader, hw_limit};
use super::run::{Instant, Run, State};
use super::verdict::{RecordVerdict, Since};
use crate::kafka::broker::Broker;
use crate::kafka::context::Context;
use crate::kafka::error::KafkaError;
use crate::kafka::event::Outcome;
use crate::kafka::ids::{BrokerId, BrokerSet, LeaderEpoch, MessageId, Millis, Offset};
use crate::kafka::leader::Leader;
use crate::kafka::message::Node;
use crate::kafka::producer::{Call, CallState};
use crate::kafka::settings::{Acks, Isolation};

/// A stage in a record's life: acknowledged, committed or visible.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Fact {
    /// The producer received a success response.
    Acknowledged,
    /// The leader's HW passed the record.
    Committed,
    /// A consumer could read the record.
    Visible,
}

/// The reason that a record is not yet acknowledged, committed or visible.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wait {
    /// The script sends the record later, at this time.
    NotProduced(Millis),
    /// With acks=0 no response is expected.
    NoPromise,
    /// The producer knows no leader that it could reach, or has too many requests in flight.
    NothingToAsk,
    /// The producer waits until this time before it retries.
    Backoff(Millis),
    /// The produce request has not reached this broker yet.
    RequestOnItsWay(BrokerId),
    /// The response has not reached the producer yet.
    AnswerOnItsWay,
    /// The producer received this error and will not retry.
    Refused(KafkaError),
    /// Nothing was sent: there was no leader to send it to.
    NothingSent,
    /// The producer gave up without a final response.
    NoAnswer,
    /// No broker has appended the record.
    InNoLog,
    /// The partition has no leader.
    NoLeader {
        /// The ISR.
        isr: BrokerSet,
        /// The ELR.
        elr: BrokerSet,
    },
    /// The leader's process is down, and the controller has not ended its session yet.
    LeaderDown(BrokerId),
    /// This broker was elected but has not learned of it yet.
    LeaderNotReady(BrokerId),
    /// The leader's log does not have the record.
    NotInLeadersLog {
        /// The leader.
        leader: BrokerId,
        /// The replicas that have the record.
        has: BrokerSet,
    },
    /// The HW does not advance while the ISR is below min ISR (`docs/kafka-rules.md`, section 1.3).
    BelowMinIsr {
        /// The leader's ISR, without any change that the controller has yet to accept.
        isr: BrokerSet,
        /// The effective `min.insync.replicas`, which is capped at the number of replicas.
        min: u32,
        /// The leader's HW.
        hw: Offset,
    },
    /// The ISR is below min ISR, and `follower` cannot join it until it reaches the leader epoch's
    /// start offset.
    BeforeEpochStart {
        /// The leader's ISR, without any change that the controller has yet to accept.
        isr: BrokerSet,
        /// The effective `min.insync.replicas`, which is capped at the number of replicas.
        min: u32,
        /// The follower that cannot join the ISR yet.
        follower: BrokerId,
        /// The leader epoch.
        epoch: LeaderEpoch,
        /// The offset at which the leader epoch starts.
        start: Offset,
    },
    /// Some followers have not fetched since the election, so the leader does not know their LEOs.
    PositionsUnknown {
        /// The leader.
        leader: BrokerId,
        /// The leader epoch.
        epoch: LeaderEpoch,
        /// The offset at which the leader epoch starts.
        start: Offset,
        /// The followers that have not fetched since the election.
        brokers: BrokerSet,
    },
    /// The HW waits for followers that do not have the record.
    Lacking {
        /// The followers that lack the record.
        brokers: BrokerSet,
        /// The maximal ISR: the leader's ISR plus any replica that it has proposed to add.
        isr: BrokerSet,
        /// The leader's HW.
        hw: Offset,
        /// The offset that the HW must reach for the record to be committed.
        required: Offset,
    },
    /// These followers have the record, but the leader only learns that from their next fetch.
    NotTold(BrokerSet),
    /// Nothing blocks the record: the HW will pass it when the leader next recomputes the HW.
    NextLook,
    /// The record is not committed, and consumers read only below the HW.
    NotCommitted,
    /// A read_committed consumer reads below the LSO only: a transaction is open since `first`.
    OpenTransaction {
        /// The first offset of the open transaction.
        first: Offset,
        /// The last stable offset (LSO).
        lso: Offset,
    },
    /// The record's transaction was aborted, so a read_committed consumer skips it.
    Aborted,
    /// The consumer reads from this follower, whose HW is behind (KIP-392).
    FollowersHw {
        /// The follower that the consumer reads from.
        broker: BrokerId,
        /// The follower's HW.
        hw: Offset,
    },
}

/// Lists the stages that a record has not reached at an instant, each with its reason.
pub fn waits(run: &Run, record: &RecordVerdict, instant: Instant) -> Vec<(Fact, Wait)> {
    let happened = run.events_before(instant);
    let has_happened =
        |since: Option<Since>| since.is_some_and(|s| (s.event.0 as usize) < happened);
    if !has_happened(Some(record.sent)) {
        return vec![(Fact::Acknowledged, Wait::NotProduced(record.sent.at))];
    }

    let state = run.at(instant);
    let current = RecordState {
        run,
        state: &state,
        happened,
        record: record.record,
    };
    let appended = record
        .appended
        .iter()
        .any(|fact| has_happened(Some(fact.since)));
    let call = state.cluster().producer.calls.get(record.send.0 as usize);

    let mut lacking = Vec::new();
    if !has_happened(record.acknowledged)
        && let Some(call) = call
    {
        lacking.push((Fact::Acknowledged, current.why_not_acknowledged(call)));
    }
    if !has_happened(record.committed) {
        let why = if appended {
            current.why_not_committed()
        } else {
            Wait::InNoLog
        };
        lacking.push((Fact::Committed, why));
    }
    if !has_happened(record.visible) {
        let why = if has_happened(record.committed) {
            current.why_not_visible()
        } else {
            Wait::NotCommitted
        };
        lacking.push((Fact::Visible, why));
    }
    lacking
}

/// A record and the cluster's state at one instant.
struct RecordState<'a> {
    run: &'a Run,
    state: &'a State,
    /// The number of events that have happened by the instant.
    happened: usize,
    record: u64,
}

impl<'a> RecordState<'a> {
    fn why_not_acknowledged(&self, call: &Call) -> Wait {
        if call.acks == Acks::None {
            return Wait::NoPromise;
        }
        match call.state {
            CallState::Waiting if self.backs_off(call) => Wait::Backoff(call.not_before),
            CallState::Waiting => Wait::NothingToAsk,
            CallState::InFlight(request) => self.in_flight(request),
            CallState::Done(Outcome::Refused(error)) => Wait::Refused(error),
            CallState::Done(Outcome::NoLeader | Outcome::LeaderDown) => Wait::NothingSent,
            CallState::Done(_) if call.attempt == 0 => Wait::NothingSent,
            CallState::Done(_) => Wait::NoAnswer,
        }
    }

    /// Whether a produce call is waiting out its retry back-off. Returns false while the producer
    /// finds no running leader, so that the missing leader is reported as the reason instead.
    fn backs_off(&self, call: &Call) -> bool {
        let cluster = self.state.cluster();
        call.attempt > 0
            && call.not_before > self.state.simulation.now
            && cluster.producer_lookup().leader_up
    }

    /// Returns the reason that a produce request is still unanswered: the request is in transit, it
    /// is waiting at the leader, or the response is in transit.
    fn in_flight(&self, request: MessageId) -> Wait {
        let Some(message) = self.run.messages.get(request.0 as usize) else {
            return Wait::AnswerOnItsWay;
        };
        let Node::Broker(broker) = message.message.to else {
            return Wait::AnswerOnItsWay;
        };
        if message
            .end_event
            .is_none_or(|end| end.0 as usize >= self.happened)
        {
            return Wait::RequestOnItsWay(broker);
        }

        let broker = self.state.cluster().broker(broker);
        let parked = broker.and_then(|broker| {
            let leader = broker.leader()?;
            let parked = leader.parked.iter().find(|p| p.request == request)?;
            Some(self.hw_blocker(broker, leader, parked.required))
        });
        parked.unwrap_or(Wait::AnswerOnItsWay)
    }

    fn why_not_committed(&self) -> Wait {
        let cluster = self.state.cluster();
        let partition = &cluster.controller.partition;
        let Some(leader_id) = advertised_leader(cluster).map(|broker| broker.id) else {
            return Wait::NoLeader {
                isr: partition.isr.clone(),
                elr: partition.elr.clone(),
            };
        };
        if cluster
            .broker(leader_id)
            .is_some_and(|broker| !broker.is_up())
        {
            return Wait::LeaderDown(leader_id);
        }
        let Some((broker, leader)) = self.leader() else {
            return Wait::LeaderNotReady(leader_id);
        };

        match broker.log.contains_record(self.record) {
            Some(offset) => self.hw_blocker(broker, leader, offset.plus(1)),
            None => Wait::NotInLeadersLog {
                leader: leader_id,
                has: cluster
                    .brokers
                    .iter()
                    .filter(|b| b.log.contains_record(self.record).is_some())
                    .map(|b| b.id)
                    .collect(),
            },
        }
    }

    fn why_not_visible(&self) -> Wait {
        let cluster = self.state.cluster();
        let settings = &cluster.settings;
        let reads_from = match settings.consumer_reads_from {
            Some(id) if settings.rules.follower_reads => cluster.broker(id),
            _ => None,
        };
        let broker = reads_from.or(self.leader().map(|(broker, _)| broker));
        let Some(broker) = broker else {
            return self.why_not_committed();
        };
        let Some(offset) = broker.log.contains_record(self.record) else {
            return self.why_not_committed();
        };

        if broker.hw() <= offset {
            return Wait::FollowersHw {
                broker: broker.id,
                hw: broker.hw(),
            };
        }
        if settings.isolation == Isolation::ReadCommitted {
            let aborted = |batch| broker.log.producers().is_aborted(batch);
            if let Some(first) = broker.log.first_unstable().filter(|first| *first <= offset) {
                let lso = broker.log.lso();
                return Wait::OpenTransaction { first, lso };
            }
            if broker.log.batch_at(offset).is_some_and(aborted) {
                return Wait::Aborted;
            }
        }
        Wait::NextLook
    }

    fn leader(&self) -> Option<(&'a Broker, &'a Leader)> {
        let broker = self.state.cluster().acting_leader()?;
        Some((broker, broker.leader()?))
    }

    /// Finds why the leader's HW is below `required`.
    fn hw_blocker(&self, broker: &Broker, leader: &Leader, required: Offset) -> Wait {
        let cluster = self.state.cluster();
        let context = Context {
            settings: &cluster.settings,
            now: self.state.simulation.now,
        };
        let (candidate, holders) = match hw_limit(broker, leader, &context) {
            HwLimit::MinIsr(min) => return self.below_min(broker, leader, min),
            HwLimit::Followers { candidate, holders } => (candidate, holders),
        };

        if candidate >= Some(required) {
            return Wait::NextLook;
        }
        if candidate.is_none() {
            return Wait::PositionsUnknown {
                leader: broker.id,
                epoch: leader.epoch,
                start: leader.epoch_start,
                brokers: holders,
            };
        }

        // List every follower that the record waits for, not just the slowest.
        let maximal = leader.maximal_isr(&context);
        let behind = leader.followers.iter().filter(|(id, state)| {
            let counts = maximal.contains(**id) || holders.contains(**id);
            counts && state.leo < Some(required)
        });
        let behind: BrokerSet = behind.map(|(id, _)| *id).collect();

        let has_record = |id: &BrokerId| {
            let broker = cluster.broker(*id).filter(|broker| broker.is_up());
            broker.is_some_and(|broker| broker.log.contains_record(self.record).is_some())
        };
        let lacking: BrokerSet = behind.iter().filter(|id| !has_record(id)).collect();
        if lacking.is_empty() {
            return Wait::NotTold(behind);
        }
        Wait::Lacking {
            brokers: lacking,
            isr: maximal,
            hw: broker.hw(),
            required,
        }
    }

    fn below_min(&self, broker: &Broker, leader: &Leader, min: u32) -> Wait {
        let isr = leader.committed_isr.clone();
        let before_epoch = leader.followers.iter().find(|(id, state)| {
            let before_epoch_start = state.leo.is_some_and(|leo| leo < leader.epoch_start);
            before_epoch_start && !isr.contains(**id)
        });
        let epoch_rule = self.state.cluster().settings.rules.epoch_start_rule;
        match before_epoch {
            Some((follower, _)) if epoch_rule => Wait::BeforeEpochStart {
                isr,
                min,
                follower: *follower,
                epoch: leader.epoch,
                start: leader.epoch_start,
            },
            _ => Wait::BelowMinIsr {
                isr,
                min,
                hw: broker.hw(),
            },
        }
    }
}
