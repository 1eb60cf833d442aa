//! Finds the brokers and the script's faults behind a cause.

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

impl WaitReason {
    /// The brokers that a client waits for. The answer looks for faults among them, and the views
    /// highlight them.
    pub fn blamed_brokers(&self) -> BrokerSet {
        use WaitReason::*;
        match *self {
            LeaderSession { ref brokers, .. }
            | Followers { ref brokers, .. }
            | TooFarBehind(ref brokers)
            | JoiningFollowers(ref brokers)
            | RemovalNeededController(ref brokers) => brokers.clone(),
            SmallIsr { ref missing, .. } | HwFrozen { ref missing, .. } => missing.clone(),
            SlowAck(ref slow) => slow.followers.clone(),
            NoCandidate {
                ref awaited,
                ref crashed_elr,
                ..
            } => awaited.union(crashed_elr),

            LeaderAway { broker, .. }
            | NoSuccessor(broker)
            | LeaderCutOff(broker)
            | ClientsCutOff(broker)
            | LateMetadata(broker)
            | FollowerHw(broker)
            | ReadReplicaNotFetching(broker)
            | ReadReplicaUnreachable(broker)
            | ConsumerAtStalledFollower(broker)
            | WrongLeader { broker, .. }
            | FailedLeader { broker }
            | ProducerAtUnresponsiveBroker(broker)
            | Unreachable(broker)
            | Connecting(broker)
            | ConsumerConnecting(broker)
            | ConsumerAtStaleLeader(broker)
            | ConsumerUnanswered { broker, .. }
            | ConsumerCutOff(broker) => [broker].into_iter().collect(),

            // The client waits for the controller, for a transaction, or for itself.
            NoController { .. }
            | ControllerElection
            | NoReplicaUp
            | NewDisk(_)
            | UncleanTimer
            | ImpossibleMinIsr { .. }
            | Transaction { .. }
            | MarkerLost { .. }
            | HangingTransaction { .. }
            | PreviousTransaction(_)
            | SequenceGap
            | RetryBackoff
            | ConsumerEpochAhead
            | ConsumerStopped { .. }
            | ConsumerFetchWait
            | NextFetch
            | ConnectionQueue(_)
            | Network
            | ProducerQueue => BrokerSet::new(),
        }
    }
}

/// Whether `fault` is of the kind that makes a client wait for `reason`.
fn is_blamed(fault: Fault, reason: &WaitReason, status: &ClusterStatus) -> bool {
    use WaitReason::*;
    let hinders = |id| hinders(fault, id, status);
    let is_link = |id, peer| matches!(fault, Fault::Broker(own, kind) if own == id && kind.peer() == Some(peer));
    // A broker that is awaited as a leader need not fetch.
    let is_fetch = matches!(
        fault,
        Fault::Broker(_, FaultKind::Stall | FaultKind::SlowFetch)
    );
    let silences = |id| !is_fetch && hinders(id);

    let blamed = reason.blamed_brokers();
    let is_link_of = |client| blamed.iter().any(|id| is_link(id, client));
    let leader = status.partition.leader;
    match reason {
        NoController { .. } | RemovalNeededController(_) if fault == Fault::ControllerDown => true,
        NoController { .. } | ControllerElection => leader.is_some_and(silences),
        LeaderSession { .. } | LeaderAway { .. } | LeaderCutOff(_) | LateMetadata(_) => {
            blamed.iter().any(silences)
        }
        NoCandidate { .. } => blamed.union(&status.replaced).iter().any(silences),
        NoSuccessor(_) | NoReplicaUp | UncleanTimer | NewDisk(_) => {
            status.partition.replicas.iter().copied().any(silences)
        }
        SmallIsr { .. } | HwFrozen { .. } => {
            blamed.union(&status.broken_replicas()).iter().any(hinders)
        }
        Followers { .. } | TooFarBehind(_) | JoiningFollowers(_) | RemovalNeededController(_) => {
            // A leader needs the controller to remove a follower.
            blamed.iter().any(hinders)
                || leader.is_some_and(|id| {
                    is_link(id, Node::Controller) && !status.can_leader_change_isr()
                })
        }
        SlowAck(_) | Network if blamed.is_empty() => {
            leader.is_some_and(|id| is_link(id, Node::Producer))
        }
        ClientsCutOff(_) => is_link_of(Node::Producer) || is_link_of(Node::Consumer),
        Unreachable(_) => is_link_of(Node::Producer),
        ConsumerCutOff(_) | ReadReplicaUnreachable(_) => is_link_of(Node::Consumer),
        WrongLeader { .. }
        | FailedLeader { .. }
        | ProducerAtUnresponsiveBroker(_)
        | Connecting(_) => blamed.iter().any(silences) || is_link_of(Node::Producer),
        ConsumerUnanswered { .. } | ConsumerConnecting(_) | ConsumerAtStaleLeader(_) => {
            blamed.iter().any(silences) || is_link_of(Node::Consumer)
        }
        _ => blamed.iter().any(hinders),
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
