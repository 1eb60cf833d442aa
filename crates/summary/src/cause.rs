//! Why a client waited during an outage or a record's wait.
//!
//! The core divides each wait into intervals, and gives each a [`Blocker`] such as "the leader is
//! down". [`refine`] gives each moment a [`WaitReason`], from the faults of that moment. A [`Phase`]
//! joins the moments with one reason, and has the timeout that ended them.

mod clients;
mod eligibility;
mod followers;
mod leader;
mod phase;
mod reason;
mod timeouts;
mod transaction;

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::message::Node;
use highwater_core::sim::impact::Blocker;

pub(crate) use clients::{consumer_exception, epoch_ahead_periods};
pub use eligibility::{Candidacy, Exclusion, ExclusionReason};
pub(crate) use leader::electable;
pub use phase::Phase;
pub(crate) use phase::is_major_part;
pub use reason::{FollowerFault, WaitReason};
pub(crate) use timeouts::{expired_session, removal_rule};
pub(crate) use transaction::HangingTransaction;

use crate::facts::Facts;
use crate::interval::{Interval, remove_overlaps};
use crate::outages::rejects_as_stale_leader;
use crate::waits::WaitPeriod;

/// The consumer's `retry.backoff.ms`. A script's setting of that name is the producer's.
const CONSUMER_BACKOFF: Millis = Millis(100);

/// Gives the reason that an interval's blocker held a client up at one time in it. It must read no
/// later event. `None` if no [`WaitReason`] fits.
type ReasonAt = fn(Facts<'_>, &Interval, Millis) -> Option<WaitReason>;

/// Divides `intervals` into periods that each have one reason.
pub(crate) fn refine(
    facts: Facts<'_>,
    intervals: Vec<Interval>,
    reason_at: ReasonAt,
) -> Vec<WaitPeriod> {
    let mut periods = Vec::new();
    for interval in remove_overlaps(intervals) {
        let events = facts.events_during(&interval).iter();
        let mut changes: Vec<Millis> = events
            .filter_map(|event| next_change(facts, event))
            .collect();
        changes.sort();

        for part in interval.split_at(&changes) {
            let reason = reason_at(facts, &interval, part.start);
            periods.extend(reason.map(|reason| part.with(reason)));
        }
    }
    remove_overlaps(periods)
}

/// When `event` can change the reason behind a blocker, if it can.
fn next_change(facts: Facts<'_>, event: &Event) -> Option<Millis> {
    match event.kind {
        EventKind::BrokerStopped { .. }
        | EventKind::BrokerStarted { .. }
        | EventKind::BrokerRegistered { .. }
        | EventKind::BrokerFenced { .. }
        | EventKind::BrokerUnfenced { .. }
        | EventKind::ControlledShutdownBegan { .. }
        | EventKind::ControllerStopped
        | EventKind::ControllerStarted { .. }
        | EventKind::PartitionChanged { .. }
        | EventKind::BecameLeader { .. }
        | EventKind::BecameFollower { .. }
        | EventKind::IsrProposed { .. }
        | EventKind::Incident { .. }
        | EventKind::LinkChanged { .. }
        | EventKind::ConfigSet { .. }
        | EventKind::TransactionChanged { .. }
        | EventKind::ConsumerMoved { .. }
        | EventKind::ConsumerSentTo { .. }
        | EventKind::ConsumerStopped { .. } => Some(event.at),
        // A connection attempt has no event. It begins after the back-off.
        EventKind::ClientDisconnected {
            client: Node::Consumer,
            ..
        } => Some(event.at.plus(CONSUMER_BACKOFF)).filter(|at| *at <= facts.run.end),
        _ => None,
    }
}

/// The [`ReasonAt`] of a send that waits, or would wait.
pub(crate) fn send_reason(facts: Facts<'_>, interval: &Interval, at: Millis) -> Option<WaitReason> {
    let status = facts.index.at(at);
    Some(match interval.by {
        // The core counts a restarted broker as down until its registration is answered, but under
        // ZooKeeper the registration itself can elect it.
        Blocker::LeaderDown(broker) if status.is_up_without_leading(broker) => {
            WaitReason::LateMetadata(broker)
        }
        Blocker::LeaderDown(broker) => WaitReason::LeaderAway { broker, dead: true },
        // ZooKeeper can keep listing a leader whose session has ended (KAFKA-3143).
        Blocker::LeaderUnresponsive(broker) if status.fenced.contains(broker) => {
            leader::no_candidate_reason(facts, &status.partition.isr, at)
        }
        Blocker::LeaderUnresponsive(broker) if status.is_unresponsive(broker) => {
            WaitReason::LeaderAway {
                broker,
                dead: false,
            }
        }
        Blocker::LeaderUnresponsive(broker) => WaitReason::ClientsCutOff(broker),
        Blocker::ControllerDown => leader::no_controller_reason(facts, at),
        Blocker::NoEligibleLeader(ref awaited) => leader::no_candidate_reason(facts, awaited, at),
        Blocker::LeaderChange(broker) => WaitReason::LateMetadata(broker),
        Blocker::BelowMinIsr {
            ref isr,
            min,
            ref missing,
            ..
        } => {
            let replicas = isr.len() + missing.len();
            if replicas < min as usize {
                WaitReason::ImpossibleMinIsr { replicas, min }
            } else {
                let missing = missing.clone();
                WaitReason::SmallIsr { missing, min }
            }
        }
        Blocker::Followers(ref brokers) if !brokers.is_empty() => {
            followers::held_hw_reason(facts, interval, at)
        }
        Blocker::WrongLeader(broker)
            if facts.expects_no_acks() && status.is_unresponsive_for(Node::Producer, broker) =>
        {
            WaitReason::ProducerAtUnresponsiveBroker(broker)
        }
        Blocker::WrongLeader(broker) if rejects_as_stale_leader(facts, broker, at) => {
            WaitReason::ProducerAtStaleLeader(broker)
        }
        Blocker::WrongLeader(broker) => WaitReason::WrongLeader { broker },
        Blocker::Unreachable(broker) => WaitReason::Unreachable(broker),
        Blocker::Connecting(broker) => WaitReason::Connecting(broker),
        Blocker::PreviousTransaction(number) => WaitReason::PreviousTransaction(number),
        Blocker::Network => WaitReason::Network,
        Blocker::ProducerQueue => WaitReason::ProducerQueue,
        _ => return None,
    })
}

/// The [`ReasonAt`] of an appended record that the consumer has not received.
pub(crate) fn hidden_record_reason(
    facts: Facts<'_>,
    interval: &Interval,
    at: Millis,
) -> Option<WaitReason> {
    Some(match interval.by {
        Blocker::BelowMinIsr { min, .. } => WaitReason::HwFrozen {
            missing: interval.by.brokers(),
            min,
        },
        Blocker::OpenTransaction {
            transaction,
            offset,
            ..
        } => transaction::held_lso_reason(facts, transaction, offset, at),
        Blocker::FollowerHw(broker) => followers::stale_read_replica_reason(facts, broker, at),
        Blocker::FetchWait(_) => WaitReason::ConsumerFetchWait,
        Blocker::Network => WaitReason::NextFetch,
        _ => return send_reason(facts, interval, at),
    })
}

/// The [`ReasonAt`] of an outage of reads: either the partition has no leader, or the consumer does
/// not fetch from it.
pub(crate) fn read_outage_reason(
    facts: Facts<'_>,
    interval: &Interval,
    at: Millis,
) -> Option<WaitReason> {
    match interval.by {
        Blocker::Unreachable(broker) => Some(clients::missing_response_reason(facts, broker, at)),
        Blocker::WrongLeader(broker) if facts.index.at(at).is_unresponsive(broker) => {
            Some(clients::missing_response_reason(facts, broker, at))
        }
        Blocker::WrongLeader(broker) => Some(WaitReason::ConsumerAtStaleLeader(broker)),
        _ => send_reason(facts, interval, at),
    }
}
