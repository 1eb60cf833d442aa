//! Finds the times in which the consumer could receive no committed record.

use highwater_core::kafka::event::{Event, EventKind, Incident, LinkState};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::settings::Isolation;
use highwater_core::sim::Recovery;
use highwater_core::sim::impact::{Blocker, OutageKind};

use super::{Service, ServiceOutage, push_endless, stale_leader};
use crate::cause::{HangingTransaction, WaitReason, consumer_exception};
use crate::facts::{Facts, NOTICEABLE, SHORTEST_STALL};
use crate::index::ClusterStatus;
use crate::interval::{
    FOREVER, Gap, Interval, Period, intervals_of_waits, merge_preferring_first, remove_overlaps,
    subtract_intervals, within,
};

/// How much longer than `fetch.max.wait.ms` a fetch may take before it counts as unanswered.
const FETCH_RESPONSE_MARGIN: Millis = Millis(1_000);

pub fn find_outages(facts: Facts<'_>) -> Vec<ServiceOutage> {
    let leaderless = facts.impact.outages.iter();
    let leaderless = leaderless.filter(|outage| outage.kind == OutageKind::NoLeader);
    let leaderless = intervals_of_waits(leaderless.map(|outage| &outage.wait));

    let consumer = blocked_consumer_intervals(facts);
    let mut waits = subtract_intervals(&consumer, &leaderless);
    // After any leader change the consumer backs off once before it finds the new leader, so short
    // waits are ignored.
    waits.retain(|wait| wait.length() > SHORTEST_STALL);

    let reads = &facts.index.read_times;
    let unnoticed = failovers_behind_stale_leader(&consumer, &leaderless);
    let blocked = merge_preferring_first(unnoticed, &remove_overlaps([leaderless, waits].concat()));
    let blocked = subtract_intervals(&blocked, &stale_leader::serving_reads(facts));

    let gaps = Gap::from_intervals(&blocked, reads);
    let mut outages: Vec<ServiceOutage> = gaps
        .iter()
        .filter(|gap| gap.period().length() >= NOTICEABLE)
        .map(|gap| ServiceOutage::new(facts, Service::Reads, gap))
        .collect();
    if let Some(hanging) = hanging_transaction_outage(facts, reads.last().copied()) {
        push_endless(&mut outages, hanging);
    }
    outages
}

/// The times in which the `consumer` polled a stale leader while the real one had failed. It would
/// have got nothing from a working one either.
fn failovers_behind_stale_leader(consumer: &[Interval], leaderless: &[Interval]) -> Vec<Interval> {
    leaderless
        .iter()
        .filter(|it| {
            matches!(
                it.by,
                Blocker::LeaderDown(_) | Blocker::LeaderUnresponsive(_) | Blocker::LeaderChange(_)
            )
        })
        .filter(|it| it.end.is_some())
        .flat_map(|it| within(consumer, it.period()))
        .filter(|it| matches!(it.by, Blocker::WrongLeader(_)) && it.length() > SHORTEST_STALL)
        .collect()
}

/// The permanent outage of reads that a [`HangingTransaction`] causes. Only a `read_committed`
/// consumer has one.
fn hanging_transaction_outage(
    facts: Facts<'_>,
    last_read: Option<Millis>,
) -> Option<ServiceOutage> {
    let HangingTransaction {
        number,
        offset,
        lost_marker,
    } = HangingTransaction::find(facts)?;
    if facts.settings().isolation != Isolation::ReadCommitted {
        return None;
    }

    let (since, cause) = match lost_marker {
        Some(marker) => (marker.at, marker.reason()),
        None => {
            let (ended, _) = facts.index.transaction_ends.get(&number)?;
            (*ended, WaitReason::HangingTransaction { number, offset })
        }
    };
    let start = since.max(last_read.unwrap_or_default());
    Some(ServiceOutage::endless_from(facts, start, cause))
}

/// The periods in which the consumer was waiting for a response that was overdue, was fetching from
/// a replaced leader, was sent to a replica that it cannot reach, or had stopped with an exception.
fn blocked_consumer_intervals(facts: Facts<'_>) -> Vec<Interval> {
    let run = facts.run;
    let requests: Vec<(Millis, BrokerId)> = run
        .messages
        .iter()
        .filter_map(|record| match (record.message.from, record.message.to) {
            (Node::Consumer, Node::Broker(broker)) => Some((record.sent_at, broker)),
            _ => None,
        })
        .collect();
    let replaced = facts.index.spans(|status| {
        let running = status.replaced.minus(&status.down);
        Some(running.minus(&status.registering)).filter(|it| !it.is_empty())
    });

    let mut waits = Vec::new();
    for (index, &(start, broker)) in requests.iter().enumerate() {
        // A request counts until the consumer sends the next one.
        let end = requests.get(index + 1).map(|(next, _)| *next);
        let request = Period::new(start, end).with(Blocker::Unreachable(broker));
        if let Some(replica) = unreachable_redirect(facts, &request) {
            waits.push(request.with(Blocker::Unreachable(replica)));
            continue;
        }

        let unanswered = unanswered_part(facts, &request, broker);
        // A stale leader has nothing new before the fault that ends its responses, either.
        let fault_at = unanswered.as_ref().map_or(FOREVER, |wait| wait.start);
        if let Some(polling) = request.clipped(start, fault_at) {
            waits.extend(parts_at_stale_leader(polling, broker, &replaced));
        }
        waits.extend(unanswered);
    }
    remove_overlaps(waits)
}

/// The replica that the response to `request` sends the consumer to, if the link to it is down.
fn unreachable_redirect(facts: Facts<'_>, request: &Interval) -> Option<BrokerId> {
    // Most runs have no racks, and need no search through each request's events.
    if facts.settings().client_rack.is_empty() {
        return None;
    }
    let mut events = facts.events_during(request).iter();
    events.find_map(|event| match event.kind {
        EventKind::ConsumerSentTo { broker, .. } if Some(event.at) != request.end => {
            let status = facts.index.at(event.at);
            status
                .is_link_blocked(Node::Consumer, broker)
                .then_some(broker)
        }
        _ => None,
    })
}

/// The part of a request to `broker` in which the consumer was blocked. `None` for a normal fetch.
fn unanswered_part(facts: Facts<'_>, request: &Interval, broker: BrokerId) -> Option<Interval> {
    let settings = facts.settings();
    let longest_normal_fetch = settings.consumer_fetch_wait_max.plus(FETCH_RESPONSE_MARGIN);
    let is_late = request.end.unwrap_or(facts.run.end).since(request.start) > longest_normal_fetch;
    let is_last = request.end.is_none();
    if !is_late && !is_last {
        return None;
    }

    let mut wait = request.clone();
    if let Some(fault_at) = first_fault_time(facts, request, broker) {
        // A fetch that was sent to a reachable broker was a normal long poll until the fault.
        let before = facts.index.at(request.start);
        if !before.is_link_blocked(Node::Consumer, broker) && !before.is_unresponsive(broker) {
            wait.start = fault_at;
        }
        wait.end = long_poll_start(facts, &wait).or(wait.end);

        // If the connection closed, the consumer turned to its read replica.
        let after = facts.index.at(fault_at);
        if !after.is_unresponsive_for(Node::Consumer, broker)
            && let Some(replica) = unresponsive_read_replica(facts, after)
        {
            wait.by = Blocker::Unreachable(replica);
        }
        return (is_late || is_consumer_stuck(facts, broker)).then_some(wait);
    }

    // A fetch that was answered in time was a normal long poll until then.
    let answered = first_response_time(facts, request)
        .filter(|at| at.since(request.start) <= longest_normal_fetch);
    wait.start = answered.unwrap_or(wait.start);

    // No fault began during this request. If the link is too fast to explain the delay, an earlier
    // fault, such as a held link, blocked the request.
    if is_late && settings.link_latency < FETCH_RESPONSE_MARGIN {
        return Some(wait);
    }
    if !is_last {
        return None;
    }

    // The last request is usually a normal long poll. It counts only if the consumer is stuck, or
    // has to read from an unresponsive replica.
    if !is_consumer_stuck(facts, broker) {
        wait.by = Blocker::Unreachable(unresponsive_read_replica(facts, facts.index.last())?);
    }
    Some(wait)
}

/// When the leader read an overdue fetch, if only a normal long poll remained of its `wait`.
fn long_poll_start(facts: Facts<'_>, wait: &Interval) -> Option<Millis> {
    let end = wait.end?;
    let is_poll = |event: &&Event| {
        matches!(event.kind, EventKind::FetchParked { broker, by: Node::Consumer, until, .. }
            if end.since(until) < NOTICEABLE && facts.partition_at(end).leader == Some(broker))
    };
    let poll = facts.events_during(wait).iter().rfind(is_poll)?;
    (poll.at > wait.start).then_some(poll.at)
}

fn first_response_time(facts: Facts<'_>, request: &Interval) -> Option<Millis> {
    let messages = &facts.run.messages;
    let mut later = messages[messages.partition_point(|it| it.sent_at <= request.start)..].iter();
    later.find(|it| it.message.to == Node::Consumer)?.arrived_at
}

/// The parts of a request in which its `broker` was one of the `replaced` leaders.
fn parts_at_stale_leader(
    request: Interval,
    broker: BrokerId,
    replaced: &[Interval<BrokerSet>],
) -> Vec<Interval> {
    within(replaced, request.period())
        .iter()
        .filter(|part| part.by.contains(broker))
        .map(|part| part.with(Blocker::WrongLeader(broker)))
        .collect()
}

/// Whether, at the end of the run, the consumer has stopped with an exception, its link to `broker`
/// is cut or held, or it is between requests and will never be served again.
fn is_consumer_stuck(facts: Facts<'_>, broker: BrokerId) -> bool {
    consumer_exception(&facts.run.events).is_some()
        || facts.index.last().is_link_blocked(Node::Consumer, broker)
        || (facts.final_cluster().consumer.in_flight.is_none()
            && Service::Reads.recovery(facts) == Recovery::NeedsRepair)
}

/// The replica that the script tells the consumer to read from, if it is frozen or blackholed.
fn unresponsive_read_replica(facts: Facts<'_>, status: &ClusterStatus) -> Option<BrokerId> {
    let settings = facts.settings();
    let replica = settings.consumer_reads_from?;
    (settings.rules.follower_reads && status.is_unresponsive(replica)).then_some(replica)
}

/// When the first fault during `request` hit the consumer, broker `target` or the link between
/// them.
fn first_fault_time(facts: Facts<'_>, request: &Interval, target: BrokerId) -> Option<Millis> {
    let link = [Node::Consumer, Node::Broker(target)];
    let is_fault = |event: &&Event| match event.kind {
        EventKind::BrokerStopped { broker, .. }
        | EventKind::Incident {
            broker,
            what: Incident::Frozen | Incident::Blackholed,
        } => broker == target,
        EventKind::LinkChanged {
            from,
            to,
            state: LinkState::Cut | LinkState::Held,
        } => link.contains(&from) && link.contains(&to),
        EventKind::ConsumerStopped { .. } => true,
        _ => false,
    };
    Some(facts.events_during(request).iter().find(is_fault)?.at)
}
