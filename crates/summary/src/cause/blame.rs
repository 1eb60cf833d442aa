//! Finds the brokers and the script's faults behind a cause.
//!
//! A client or a record waits for brokers to do a [`Task`]. A fault is relevant only if it
//! [`prevents`] one of those tasks.

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::message::Node;

use super::{WaitCause, WaitReason};
use crate::facts::{Facts, LONG_WAIT, NOTICEABLE, is_missing};
use crate::index::{ClusterStatus, Fault, FaultKind};
use crate::interval::{FOREVER, Interval, Period, total_length, within};
use crate::outages::{Service, ServiceOutage};
use crate::waits::WaitPeriod;

/// The work that a broker must do for a wait to end.
#[derive(Clone, Copy)]
enum Task {
    /// Lead the partition, or be available for an election.
    Lead,
    /// Copy the leader's records.
    Fetch,
    /// Join the ISR, or stay in it.
    StayInSync,
    /// Exchange messages with a client or the controller.
    Reach(Node),
}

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
            fault.end.is_none() && is_blamed(facts, fault, &found.cause, facts.index.last())
        } else {
            time_blamed(facts, fault, &found.cause, &found.periods) >= shortest
        }
    };
    facts.index.faults.iter().filter(applies).collect()
}

/// The faults that began `outage` of `service`, even if they were repaired or replaced before it
/// ended. A slowdown only makes acks late, unless a send that waited then has failed.
pub fn faults_that_began<'a>(
    facts: Facts<'a>,
    service: Service,
    outage: &ServiceOutage,
) -> Vec<&'a Interval<Fault>> {
    let start = outage.period.start;
    let opening = within(&outage.periods, Period::new(start, start.plus(LONG_WAIT)));
    let is_behind = |fault: &Interval<Fault>, periods: &[WaitPeriod]| {
        let shortest = if fault.by.is_slowdown() {
            NOTICEABLE
        } else {
            Millis(1)
        };
        let mut parts = periods.chunks(1);
        parts.any(|part| time_blamed(facts, fault, &part[0].by, part) >= shortest)
    };

    // A repaired fault begins nothing, unless it ended a process without which the ISR is too small.
    let is_missed = |id| {
        let mut reasons = opening.iter().map(|it| &it.by);
        reasons.any(|it| it.unmet_min_isr().is_some() && it.blamed_brokers().contains(id))
    };
    let has_effect = |fault: &Interval<Fault>| {
        let must_rejoin = match fault.by {
            Fault::Broker(id, kind) => kind.ends_process() && is_missed(id),
            Fault::ControllerDown => true,
        };
        must_rejoin || fault.end_or_forever() >= start
    };
    let has_failed_send = facts.impact.writes.iter().any(|write| {
        let wait = write.ack.as_ref().map(Period::from);
        wait.is_some_and(|it| it.contains(start)) && facts.failures.contains_key(&write.send)
    });
    let earlier = facts.index.faults.iter().filter(|it| {
        it.start <= start && has_effect(it) && (has_failed_send || !it.by.is_slowdown())
    });

    // An ack or a record in transit delays the outage by a moment.
    let is_recent = |fault: &Interval<Fault>| fault.start >= start.since(NOTICEABLE);
    let mut faults: Vec<_> = earlier
        .clone()
        .filter(|it| {
            is_behind(it, &opening) || (is_recent(it) && takes_broker_from(facts, service, it))
        })
        .collect();
    let latest = faults.last().map(|it| it.start);
    faults.retain(|it| is_recent(it) || Some(it.start) == latest);

    // Those faults may have been harmless without another recent one, which took away the
    // controller or a member of the ISR.
    let exposes = |fault: &Interval<Fault>| {
        let status = facts.index.at(fault.start);
        let isr = &facts.partition_at(fault.start.since(Millis(1))).isr;
        let removes = |id| prevents(facts, fault, id, Task::StayInSync, status);
        fault.by == Fault::ControllerDown || (!fault.by.is_slowdown() && isr.iter().any(removes))
    };
    let others = earlier.filter(|it| is_recent(it) && Some(it.start) != latest);
    faults.extend(others.filter(|it| exposes(it) || is_behind(it, &outage.periods)));
    faults
}

/// The first cause of an `outage` that outlasts the run, if its last one blames a later fault
/// of other brokers.
pub fn superseded_cause(facts: Facts<'_>, outage: &ServiceOutage) -> Option<WaitCause> {
    let last = outage.causes.first().filter(|it| it.end() == FOREVER)?;
    let period = outage.periods.iter().find(|it| it.length() >= LONG_WAIT)?;
    let first = WaitCause {
        periods: vec![period.clone()],
        ..period.by.clone().into()
    };

    let [earlier, later] = [&first, last].map(|it| it.cause.blamed_brokers());
    let has_later_fault = faults_behind(facts, last)
        .iter()
        .any(|it| it.start > period.start);
    let is_superseded = has_later_fault && earlier.minus(&later) == earlier;
    (is_superseded && !faults_behind(facts, &first).is_empty()).then_some(first)
}

/// The faults behind each period of `outage` that lasted a second, and that none of the `named`
/// faults accounts for.
pub fn faults_that_prolonged<'a>(
    facts: Facts<'a>,
    outage: &ServiceOutage,
    named: &[&Interval<Fault>],
) -> Vec<&'a Interval<Fault>> {
    let mut faults = Vec::new();
    for period in outage.periods.iter().filter(|it| it.length() >= LONG_WAIT) {
        let is_behind = |fault: &&Interval<Fault>| {
            !fault.by.is_slowdown()
                && time_blamed(facts, fault, &period.by, std::slice::from_ref(period)) >= LONG_WAIT
        };
        let behind: Vec<_> = facts.index.faults.iter().filter(is_behind).collect();
        if !behind.iter().any(|fault| named.contains(fault)) {
            faults.extend(behind);
        }
    }
    faults
}

/// Whether `fault` took away a broker that could serve the client of `service`. The client may then
/// wait for something else, which a stale leader or a read replica had hidden from it.
fn takes_broker_from(facts: Facts<'_>, service: Service, fault: &Interval<Fault>) -> bool {
    let Fault::Broker(id, kind) = fault.by else {
        return false;
    };
    let client = service.client();
    let task = kind.peer().map_or(Task::Lead, |_| Task::Reach(client));
    if fault.by.is_slowdown() || !prevents(facts, fault, id, task, facts.index.at(fault.start)) {
        return false;
    }

    facts.serves(id, client, fault.start)
}

/// The faults that kept the first lost record from the ISR, and from the next leader.
pub fn faults_that_began_loss<'a>(facts: Facts<'a>) -> Vec<&'a Interval<Fault>> {
    let first = facts.verdict.records.iter().find_map(|record| {
        let append = record.appended.last().filter(|_| is_missing(record))?;
        let is_loss = record.lost.is_some() || facts.is_unconfirmed(record);
        is_loss.then_some((record.record, append))
    });
    let Some((record, append)) = first else {
        return Vec::new();
    };

    let leader = append.broker;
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
    let Some(successor) = leaders.find(|id| *id != leader) else {
        return Vec::new();
    };

    let followers: BrokerSet = status.partition.isr.iter().chain([successor]).collect();
    let since_append = &facts.run.events[append.since.event.0 as usize..];
    let lacking = followers.minus(&brokers_that_appended(since_append, record));
    // The speed of a follower does not matter if the leader is out of its reach.
    let is_leader_gone = status.is_away(leader) || status.partition.leader != Some(leader);

    let is_obstacle = |fault: &&Interval<Fault>| {
        let stops = |id, task| prevents(facts, fault, id, task, status);
        let Fault::Broker(_, kind) = fault.by else {
            return false;
        };
        let stops_leader = match kind.peer() {
            // The leader's link to a replica outside the ISR does not matter.
            Some(Node::Broker(_)) => false,
            Some(_) => misses_leader_change(facts, fault, facts.index.at(fault.end_or_forever())),
            None => true,
        };
        (stops_leader && stops(leader, Task::Lead))
            || (!(is_leader_gone && fault.by.is_slowdown())
                && lacking.iter().any(|id| stops(id, Task::Fetch)))
    };
    let all = facts.index.faults.iter();
    let in_force = all.filter(|it| it.period().contains(append.since.at));
    in_force.filter(is_obstacle).collect()
}

fn brokers_that_appended(events: &[Event], record: u64) -> BrokerSet {
    let appender = |event: &Event| {
        let EventKind::Appended { broker, .. } = event.kind else {
            return None;
        };
        let (first, count) = event.kind.records()?;
        (first..first + count).contains(&record).then_some(broker)
    };
    events.iter().filter_map(appender).collect()
}

/// The faults that took the other replicas out of the ISR, if `found` is a wait for a leader.
pub fn faults_that_excluded<'a>(facts: Facts<'a>, found: &WaitCause) -> Vec<&'a Interval<Fault>> {
    if !found.cause.lacks_candidate() {
        return Vec::new();
    }
    let partition = facts.partition_at(found.start());
    let replicas: BrokerSet = partition.replicas.iter().copied().collect();
    let excluded = replicas.minus(&partition.isr);

    let has_excluded = |fault: &Interval<Fault>, id| {
        let mut changes = facts.index.partition_changes().iter();
        let exit = changes.rfind(|it| it.at <= found.start() && it.left_isr().contains(id));
        exit.is_some_and(|exit| {
            let status = facts.index.status_after_events(exit.event.0);
            fault.period().contains(exit.at) && prevents(facts, fault, id, Task::StayInSync, status)
        })
    };
    let all = facts.index.faults.iter();
    all.filter(|fault| excluded.iter().any(|id| has_excluded(fault, id)))
        .collect()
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
        .spans_where(&|status| is_blamed(facts, fault, reason, status));
    let parts = shared.iter().flat_map(|it| within(&blamed, it.period()));
    total_length(&parts.collect::<Vec<_>>())
}

/// The faults that keep `brokers` from replicating when the run ends, or will once their other
/// faults are repaired.
pub fn lasting_faults_of<'a>(facts: Facts<'a>, brokers: &BrokerSet) -> Vec<&'a Interval<Fault>> {
    let status = facts.index.last();
    let lasting = facts.index.faults.iter().filter(|it| it.end.is_none());
    let is_broken_by = |fault: &Interval<Fault>, id| match fault.by {
        // A stall delays nobody while its broker is away, but it outlasts that broker's return.
        Fault::Broker(broker, FaultKind::Stall) => {
            broker == id && status.partition.leader != Some(id)
        }
        _ => prevents(facts, fault, id, Task::StayInSync, status),
    };
    lasting
        .filter(|fault| brokers.iter().any(|id| is_broken_by(fault, id)))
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
                ref all_needed,
                ..
            } => awaited.union(all_needed),

            LeaderAway { broker, .. }
            | NoSuccessor(broker)
            | LeaderCutOff(broker)
            | ClientsCutOff(broker)
            | LateMetadata(broker)
            | Handover { from: broker, .. }
            | FollowerHw(broker)
            | ReadReplicaNotFetching(broker)
            | ReadReplicaUnreachable(broker)
            | ConsumerAtStalledFollower(broker)
            | WrongLeader { broker, .. }
            | FailedLeader { broker }
            | ProducerAtUnresponsiveBroker(broker)
            | ProducerAtStaleLeader(broker)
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
            | RemovedLeader(_)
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

/// Whether `fault` prevents a task that a client needs while it waits for `reason`.
fn is_blamed(
    facts: Facts<'_>,
    fault: &Interval<Fault>,
    reason: &WaitReason,
    status: &ClusterStatus,
) -> bool {
    use Node::{Consumer, Controller, Producer};
    use Task::*;
    use WaitReason::*;

    let stops = |brokers: &BrokerSet, task| {
        let mut brokers = brokers.iter();
        brokers.any(|id| prevents(facts, fault, id, task, status))
    };
    let blamed = &reason.blamed_brokers();
    let leader: &BrokerSet = &status.partition.leader.into_iter().collect();
    // A leader needs the controller to remove a follower.
    let prevents_removal = || {
        !fault.by.is_slowdown()
            && !status.can_leader_change_isr()
            && stops(leader, Reach(Controller))
    };

    match reason {
        NoController { .. } | RemovalNeededController(_) if fault.by == Fault::ControllerDown => {
            true
        }
        NoController { .. } | ControllerElection => stops(leader, Lead),
        LeaderSession { .. } | LeaderAway { .. } | LeaderCutOff(_) | Handover { .. } => {
            stops(blamed, Lead)
        }
        LateMetadata(_) => stops(blamed, Lead) || stops(blamed, Reach(Controller)),
        NoCandidate { .. } => stops(&blamed.union(&status.replaced), Lead),
        NoSuccessor(_) | NoReplicaUp | UncleanTimer | NewDisk(_) => {
            stops(&status.partition.replicas.iter().copied().collect(), Lead)
        }
        SmallIsr { .. } | HwFrozen { .. } => {
            stops(&blamed.union(&status.broken_replicas()), StayInSync)
        }
        Followers { .. } | TooFarBehind(_) | JoiningFollowers(_) | RemovalNeededController(_) => {
            stops(blamed, Fetch) || prevents_removal()
        }
        SlowAck(_) | Network if blamed.is_empty() => stops(leader, Reach(Producer)),
        SlowAck(_) => stops(blamed, Fetch),
        ClientsCutOff(_) => stops(blamed, Reach(Producer)) || stops(blamed, Reach(Consumer)),
        Unreachable(_) => stops(blamed, Reach(Producer)),
        ConsumerCutOff(_) | ReadReplicaUnreachable(_) => stops(blamed, Reach(Consumer)),
        WrongLeader { .. }
        | FailedLeader { .. }
        | ProducerAtUnresponsiveBroker(_)
        | ProducerAtStaleLeader(_)
        | Connecting(_) => stops(blamed, Lead) || stops(blamed, Reach(Producer)),
        ConsumerUnanswered { .. } | ConsumerConnecting(_) | ConsumerAtStaleLeader(_) => {
            stops(blamed, Lead) || stops(blamed, Reach(Consumer))
        }
        _ => stops(blamed, StayInSync),
    }
}

/// Whether `fault` stops or slows the `task` of broker `id`, while the cluster has `status`.
fn prevents(
    facts: Facts<'_>,
    fault: &Interval<Fault>,
    id: BrokerId,
    task: Task,
    status: &ClusterStatus,
) -> bool {
    let Fault::Broker(broker, kind) = fault.by else {
        return false;
    };
    let is_slowdown = fault.by.is_slowdown();
    let is_starting = status.registering.contains(id);
    let is_fetching = !status.cannot_reach_leader(id) && !status.paused.contains(id);
    let leader = status.partition.leader;

    match (task, kind.peer()) {
        // A link's latency adds nothing to the wait for a broker that does not respond.
        (Task::Reach(node), peer) => {
            let is_silent = status.is_away(id) || status.is_link_blocked(node, id);
            broker == id && peer == Some(node) && !(is_slowdown && is_silent)
        }
        (_, Some(Node::Producer | Node::Consumer)) => false,

        // A leader need not fetch or be fast, and the links of a stopped one no longer matter.
        (Task::Lead, _) if is_slowdown || kind == FaultKind::Stall => false,
        (Task::Lead, Some(Node::Broker(_))) if status.down.contains(id) || is_starting => false,
        // Only a replica that works can be slowed down.
        (Task::Fetch, _) if is_slowdown && !is_fetching => false,
        (Task::StayInSync, _) if is_slowdown && (!status.can_replicate(id) || is_starting) => false,

        // A link between two followers carries nothing.
        (_, Some(Node::Broker(peer))) => {
            [broker, peer].contains(&id) && leader.is_some_and(|it| it == broker || it == peer)
        }
        _ if broker != id => false,
        // A follower needs the controller only to keep its session, and to learn who leads.
        (Task::Fetch, Some(Node::Controller)) => {
            let last = facts.index.at(fault.end_or_forever().since(Millis(1)));
            let ends_session = !is_slowdown && last.fenced.contains(id);
            is_starting || ends_session || misses_leader_change(facts, fault, status)
        }
        _ => match kind {
            FaultKind::Stall | FaultKind::SlowFetch => leader != Some(id) && !status.is_away(id),
            // A blocked shutdown is harmless while the broker stays in service. It does not if only
            // the controller's response is missing.
            FaultKind::Shutdown => {
                let is_in_service = leader.is_some() && status.partition.isr.contains(id);
                !(status.is_shutdown_blocked(id) && is_in_service)
            }
            FaultKind::Fencing => !matches!(task, Task::Fetch),
            _ => true,
        },
    }
}

/// Whether the leader epoch of `status` began during `fault` of a link to the controller, or so
/// shortly before it that the news may have been in transit.
fn misses_leader_change(facts: Facts<'_>, fault: &Interval<Fault>, status: &ClusterStatus) -> bool {
    let informed_until = fault.start.since(NOTICEABLE);
    let events = &facts.run.events;
    let known = events.partition_point(|it| it.at < informed_until);
    let before = facts.index.status_after_events(known as u32);
    before.partition.leader_epoch != status.partition.leader_epoch
}
