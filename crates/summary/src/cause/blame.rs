//! Finds the script's faults behind a cause.

use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::message::Node;

use super::{WaitCause, WaitReason};
use crate::facts::{Facts, LONG_WAIT, NOTICEABLE};
use crate::index::{ClusterStatus, Fault, FaultKind};
use crate::interval::Interval;
use crate::waits::WaitPeriod;

/// The faults that brought `found` about, in order. For a cause that outlasts the run, they are
/// those that remain.
pub fn faults_behind<'a>(facts: Facts<'a>, found: &WaitCause) -> Vec<&'a Interval<Fault>> {
    let applies = |fault: &Interval<Fault>, period: &WaitPeriod| {
        let Some(shared) = period.clipped(fault.start, fault.end_or_forever()) else {
            return false;
        };
        let is_blamed_at = |at| is_blamed(fault.by, &found.cause, facts.index.at(at));
        match (period.end, shared.end) {
            (None, end) => end.is_none() && is_blamed_at(facts.run.end),
            _ => {
                // A fault can stop mattering before it ends, as when a stalled follower is elected.
                let early = shared.middle().min(shared.start.plus(LONG_WAIT));
                shared.length() >= NOTICEABLE.min(Millis(found.duration().0 / 2))
                    && (is_blamed_at(early) || is_blamed_at(shared.middle()))
            }
        }
    };
    let faults = facts.index.faults.iter();
    faults
        .filter(|fault| found.periods.iter().any(|period| applies(fault, period)))
        .collect()
}

/// The faults that keep `brokers` from replicating when the run ends.
pub fn lasting_faults_of<'a>(facts: Facts<'a>, brokers: &BrokerSet) -> Vec<&'a Interval<Fault>> {
    let status = facts.index.last();
    let lasting = facts.index.faults.iter().filter(|it| it.end.is_none());
    lasting
        .filter(|it| brokers.iter().any(|id| hinders(it.by, id, status)))
        .collect()
}

fn is_blamed(fault: Fault, reason: &WaitReason, status: &ClusterStatus) -> bool {
    use WaitReason::*;

    let hinders = |id| hinders(fault, id, status);
    let is_link = |id, client| matches!(fault, Fault::Broker(own, kind) if own == id && kind.peer() == Some(client));
    // A broker that is awaited as a leader need not fetch.
    let is_fetch = matches!(
        fault,
        Fault::Broker(_, FaultKind::Stall | FaultKind::SlowFetch)
    );
    let silences = |id| !is_fetch && hinders(id);
    let leader = status.partition.leader;

    match *reason {
        NoController { .. } | RemovalNeededController(_) if fault == Fault::ControllerDown => true,
        NoController { .. } | ControllerElection => leader.is_some_and(silences),
        LeaderSession { ref brokers, .. } => brokers.iter().any(silences),
        LeaderAway { broker, .. } | LeaderCutOff(broker) | LateMetadata(broker) => silences(broker),
        NoCandidate {
            ref awaited,
            ref crashed_elr,
            ..
        } => awaited
            .union(crashed_elr)
            .union(&status.replaced)
            .iter()
            .any(silences),
        NoSuccessor(_) | NoReplicaUp | UncleanTimer | NewDisk(_) => {
            status.partition.replicas.iter().copied().any(silences)
        }

        SmallIsr { ref missing, .. } | HwFrozen { ref missing, .. } => {
            status.broken_replicas().union(missing).iter().any(hinders)
        }
        Followers { ref brokers, .. }
        | TooFarBehind(ref brokers)
        | JoiningFollowers(ref brokers)
        | RemovalNeededController(ref brokers) => {
            // A leader needs the controller to remove a follower.
            brokers.iter().any(hinders)
                || leader.is_some_and(|id| {
                    is_link(id, Node::Controller) && !status.can_leader_change_isr()
                })
        }
        SlowAck(ref slow) if !slow.followers.is_empty() => slow.followers.iter().any(hinders),
        FollowerHw(id) | ReadReplicaNotFetching(id) | ConsumerAtStalledFollower(id) => hinders(id),

        SlowAck(_) | Network => leader.is_some_and(|id| is_link(id, Node::Producer)),
        ClientsCutOff(id) => is_link(id, Node::Producer) || is_link(id, Node::Consumer),
        Unreachable(id) => is_link(id, Node::Producer),
        ConsumerCutOff(id) | ReadReplicaUnreachable(id) => is_link(id, Node::Consumer),
        WrongLeader { broker, .. }
        | FailedLeader { broker, .. }
        | ProducerAtUnresponsiveBroker(broker)
        | Connecting(broker) => silences(broker) || is_link(broker, Node::Producer),
        ConsumerUnanswered { broker, .. }
        | ConsumerConnecting(broker)
        | ConsumerAtStaleLeader(broker) => silences(broker) || is_link(broker, Node::Consumer),
        _ => false,
    }
}

/// Whether `fault` stops or slows the replica `id`. A link between two followers carries nothing.
fn hinders(fault: Fault, id: BrokerId, status: &ClusterStatus) -> bool {
    let Fault::Broker(broker, kind) = fault else {
        return false;
    };
    let leader = status.partition.leader;
    match (kind, kind.peer()) {
        (_, Some(Node::Producer | Node::Consumer)) => false,
        (_, Some(Node::Broker(peer))) => {
            [broker, peer].contains(&id) && leader.is_some_and(|it| it == broker || it == peer)
        }
        (FaultKind::Stall | FaultKind::SlowFetch, _) => broker == id && leader != Some(id),
        (FaultKind::Shutdown, _) => broker == id && !status.is_shutdown_blocked(id),
        _ => broker == id,
    }
}
