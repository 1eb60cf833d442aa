//! Finds the brokers and the script's faults behind a cause.

use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::message::Node;

use super::{WaitCause, WaitReason};
use crate::facts::{Facts, LONG_WAIT, NOTICEABLE, is_missing};
use crate::index::{ClusterStatus, Fault, FaultKind};
use crate::interval::{Interval, Period, total_length, within};
use crate::outages::{Service, ServiceOutage};
use crate::waits::WaitPeriod;

/// The faults that brought `found` about, in order. For a cause that outlasts the run, they are
/// those that remain.
pub fn faults_behind<'a>(facts: Facts<'a>, found: &WaitCause) -> Vec<&'a Interval<Fault>> {
    let awaits_session = found.timeout.is_some_and(|it| it.is_session());
    let is_lasting = found.periods.last().is_some_and(|it| it.end.is_none());
    let shortest = Millis(found.duration().0 / 2).clamp(Millis(1), NOTICEABLE);
    let applies = |fault: &&Interval<Fault>| {
        if awaits_session && fault.by.is_slowdown() {
            false
        } else if is_lasting {
            fault.end.is_none() && is_blamed(fault.by, &found.cause, facts.index.last())
        } else {
            time_blamed(facts, fault, &found.cause, &found.periods) >= shortest
        }
    };
    facts.index.faults.iter().filter(applies).collect()
}

/// The faults that began `outage` of `service`, even if they were repaired or replaced before it
/// ended. Slowdowns make acks late, but begin no outage.
pub fn faults_that_began<'a>(
    facts: Facts<'a>,
    service: Service,
    outage: &ServiceOutage,
) -> Vec<&'a Interval<Fault>> {
    let start = outage.period.start;
    let end = Some(start.plus(LONG_WAIT));
    let opening = within(&outage.periods, Period { start, end });

    // An ack or a record in transit delays the outage by a moment.
    let recently = start.since(NOTICEABLE);
    let is_behind_opening = |fault: &Interval<Fault>| {
        let mut periods = opening.chunks(1);
        periods.any(|part| time_blamed(facts, fault, &part[0].by, part) > Millis(0))
    };

    // A repaired fault begins nothing, unless it ended a process, which must then join again.
    let has_effect = |fault: &Interval<Fault>| {
        let ends_process = match fault.by {
            Fault::Broker(_, kind) => kind.ends_process(),
            Fault::ControllerDown => true,
        };
        ends_process || fault.end_or_forever() >= start
    };

    let all = facts.index.faults.iter();
    let earlier = all.filter(|it| it.start <= start && !it.by.is_slowdown() && has_effect(it));
    let is_recent = |fault: &&Interval<Fault>| fault.start >= recently;
    let mut faults: Vec<_> = earlier
        .clone()
        .filter(|it| {
            is_behind_opening(it) || (is_recent(it) && takes_broker_from(facts, service, it))
        })
        .collect();
    let latest = faults.last().map(|it| it.start);
    faults.retain(|it| is_recent(it) || Some(it.start) == latest);

    // Those faults may have been harmless until a later one exposed them.
    faults.extend(earlier.filter(|it| is_recent(it) && Some(it.start) > latest));
    faults
}

/// Whether `fault` took away a broker that could serve the client of `service`. The client may then
/// wait for something else, which a stale leader or a read replica had hidden from it.
fn takes_broker_from(facts: Facts<'_>, service: Service, fault: &Interval<Fault>) -> bool {
    let Fault::Broker(id, kind) = fault.by else {
        return false;
    };
    let client = service.client();
    if kind == FaultKind::Stall || kind.peer().is_some_and(|peer| peer != client) {
        return false;
    }

    let before = facts.index.at(fault.start.since(Millis(1)));
    let messages = &facts.run.messages;
    let sent = &messages[..messages.partition_point(|it| it.sent_at <= fault.start)];
    let last_request = sent.iter().rfind(|it| it.message.from == client);
    before.leaders.contains(id) || last_request.is_some_and(|it| it.message.to == Node::Broker(id))
}

/// The faults that kept the first lost record from the ISR, and from the next leader. A slowdown
/// counts only if nothing else did.
pub fn faults_that_began_loss<'a>(facts: Facts<'a>) -> Vec<&'a Interval<Fault>> {
    let first = facts.verdict.records.iter().find_map(|record| {
        let append = record.appended.last().filter(|_| is_missing(record))?;
        let is_loss = record.lost.is_some() || facts.is_unconfirmed(record);
        is_loss.then_some(append)
    });
    let Some(append) = first else {
        return Vec::new();
    };

    let at = append.since.at;
    let status = facts.index.status_after_events(append.since.event.0);
    let later = facts
        .index
        .elections()
        .filter(|it| it.event > append.since.event);
    let mut leaders = status
        .partition
        .leader
        .into_iter()
        .chain(later.map(|it| it.winner));
    let Some(successor) = leaders.find(|id| *id != append.broker) else {
        return Vec::new();
    };

    let followers = status.partition.isr.iter().chain([successor]);
    let followers: BrokerSet = followers.filter(|id| *id != append.broker).collect();
    let is_obstacle = |fault: Fault| {
        // The leader's link to a replica outside the ISR does not matter.
        let stops_leader = !is_between_brokers(fault) && silences(fault, append.broker, status);
        stops_leader || followers.iter().any(|id| hinders(fault, id, status))
    };
    let in_force = facts
        .index
        .faults
        .iter()
        .filter(|it| it.period().contains(at));
    let (slowdowns, others): (Vec<_>, Vec<_>) = in_force
        .filter(|it| is_obstacle(it.by))
        .partition(|it| it.by.is_slowdown());
    if others.is_empty() { slowdowns } else { others }
}

fn is_between_brokers(fault: Fault) -> bool {
    matches!(fault, Fault::Broker(_, kind) if matches!(kind.peer(), Some(Node::Broker(_))))
}

/// How much of `periods` a client waited for `reason` because of `fault`. A fault can stop mattering
/// before it ends, as when a stalled follower is elected.
fn time_blamed(
    facts: Facts<'_>,
    fault: &Interval<Fault>,
    reason: &WaitReason,
    periods: &[WaitPeriod],
) -> Millis {
    let shared = within(periods, fault.period());
    if shared.is_empty() {
        return Millis(0);
    }

    let blamed = facts
        .index
        .spans(|status| is_blamed(fault.by, reason, status).then_some(()));
    let parts = shared.iter().flat_map(|it| within(&blamed, it.period()));
    total_length(&parts.collect::<Vec<_>>())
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
    let silences = |id| silences(fault, id, status);
    // A link's latency adds nothing to the wait for a broker that does not respond.
    let is_link = |id, peer| {
        matches!(fault, Fault::Broker(own, kind) if own == id && kind.peer() == Some(peer))
            && !(fault.is_slowdown() && (status.is_away(id) || status.is_link_blocked(peer, id)))
    };

    let blamed = reason.blamed_brokers();
    let is_link_of = |client| blamed.iter().any(|id| is_link(id, client));
    let leader = status.partition.leader;
    match reason {
        NoController { .. } | RemovalNeededController(_) if fault == Fault::ControllerDown => true,
        NoController { .. } | ControllerElection => leader.is_some_and(silences),
        LeaderSession { .. } | LeaderAway { .. } | LeaderCutOff(_) => blamed.iter().any(silences),
        LateMetadata(_) => blamed.iter().any(silences) || is_link_of(Node::Controller),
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
                || (!fault.is_slowdown()
                    && !status.can_leader_change_isr()
                    && leader.is_some_and(|id| is_link(id, Node::Controller)))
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

/// Whether `fault` keeps `id` from leading. A leader need not fetch or be fast, and the links of a
/// stopped one no longer matter.
fn silences(fault: Fault, id: BrokerId, status: &ClusterStatus) -> bool {
    let Fault::Broker(_, kind) = fault else {
        return false;
    };
    let is_idle_link =
        is_between_brokers(fault) && (status.down.contains(id) || status.registering.contains(id));
    kind != FaultKind::Stall && !fault.is_slowdown() && !is_idle_link && hinders(fault, id, status)
}

/// Whether `fault` stops or slows the replica `id`. A link between two followers carries nothing.
fn hinders(fault: Fault, id: BrokerId, status: &ClusterStatus) -> bool {
    let Fault::Broker(broker, kind) = fault else {
        return false;
    };
    // Only a replica that works can be slowed down.
    if fault.is_slowdown() && (!status.can_replicate(id) || status.registering.contains(id)) {
        return false;
    }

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
