//! Finds the times in which the application could get no ack.
//!
//! A partition outage is only one cause. A follower can block every ack while the partition has a
//! leader, and a producer can wait for an unresponsive broker long after it was replaced as leader.

use highwater_core::kafka::event::{Event, EventKind, Outcome};
use highwater_core::kafka::ids::{BrokerSet, Millis, SendId};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::settings::{Acks, FetchMode};
use highwater_core::sim::impact::{Blocker, Delivery, Write};

use super::{Service, ServiceOutage, push_endless, sequence_gap, slow_acks, stale_leader};
use crate::facts::{Facts, LONG_WAIT, NOTICEABLE, SHORTEST_STALL};
use crate::index::ClusterStatus;
use crate::interval::{
    FOREVER, Gap, Interval, Period, intervals_of_waits, merge_preferring_first, remove_overlaps,
    subtract_intervals, within,
};

pub fn find_outages(facts: Facts<'_>) -> Vec<ServiceOutage> {
    let counts = counts_for_outages(facts);
    let writes = facts.impact.writes.iter();
    let writes: Vec<&Write> = writes.filter(|write| counts(write.send)).collect();
    let sends: Vec<Period> = writes
        .iter()
        .map(|write| send_period(facts, write))
        .collect();

    let stalls = stalled_follower_intervals(facts);
    let outage = |gap: &Gap| {
        let period = gap.period();
        let has_send = sends
            .iter()
            .any(|send| period.overlap(*send) > Millis(0) || period.contains(send.start));
        let mut outage = ServiceOutage::new(facts, Service::Writes, gap);
        outage.is_idle = !has_send;
        outage
    };

    let endless = sequence_gap::find_outage(facts);
    let rejected_from = endless.as_ref().map_or(FOREVER, |it| it.period.start);
    let mut outages = outage_gaps(facts, &writes, &stalls, rejected_from)
        .iter()
        .map(outage)
        .collect();
    if let Some(endless) = endless {
        push_endless(&mut outages, endless);
    }
    outages
}

/// Tells whether a send counts. In a run that uses `acks=all`, a weaker one does not.
fn counts_for_outages(facts: Facts<'_>) -> impl Fn(SendId) -> bool {
    let waits_for_isr = facts.uses_acks_all();
    let calls = facts.calls();
    move |send| !waits_for_isr || calls[send.0 as usize].acks == Acks::All
}

/// The time from a send's call to its result. An `acks=0` send has none, and counts as 1 ms.
fn send_period(facts: Facts<'_>, write: &Write) -> Period {
    if let Some(wait) = &write.ack {
        return wait.into();
    }
    let start = facts.record(write.records.start).sent.at;
    Period::new(start, start.plus(Millis(1)))
}

/// The periods without an ack that are worth reporting as outages. `stalls` are the
/// [`stalled_follower_intervals`]. From `rejected_from`, the leader rejects every send at once, however
/// slow an ack would be.
fn outage_gaps(
    facts: Facts<'_>,
    writes: &[&Write],
    stalls: &[Interval],
    rejected_from: Millis,
) -> Vec<Gap> {
    let unavailable = unavailable_partition_intervals(facts);
    let acks: Vec<Millis> = received_acks(facts).map(|(_, at)| at).collect();
    let too_slow = slow_acks::intervals(facts, writes, &acks);
    let too_slow = within(&too_slow, Period::new(Millis(0), rejected_from));
    let mut blocked = blocked_producer_intervals(facts, writes, &unavailable, stalls, &too_slow);
    let served = stale_leader::serving_writes(facts);
    let faults = [
        stalls,
        &too_slow,
        &waits_for_stalled_follower(facts, writes),
    ]
    .concat();

    // A stall that prolongs an outage can join it to a later one, whose end is then checked too.
    let mut gaps = loop {
        let mut gaps = Gap::from_intervals(&subtract_intervals(&blocked, &served), &acks);
        gaps.retain(|gap| is_outage(gap, &acks, &unavailable, &faults));

        let prolonged = merge_preferring_first(blocked.clone(), &stalls_after(&gaps, stalls));
        if prolonged == blocked {
            break gaps;
        }
        blocked = prolonged;
    };

    if facts.run.scenario.has_traffic() {
        gaps.dedup_by(|next, gap| {
            let lasts = gap.period().end == Some(next.period().start)
                && ends_with_leftover_ack(gap.period(), writes);
            if lasts {
                gap.append(next);
            }
            lasts
        });
    }
    gaps
}

/// The rest of each unbroken series of `stalls` in which a long gap ends. A stall on an idle
/// partition begins no outage, but writes do not resume while a send would wait for it.
fn stalls_after(gaps: &[Gap], stalls: &[Interval]) -> Vec<Interval> {
    let long = gaps
        .iter()
        .map(Gap::period)
        .filter(|gap| gap.length() >= LONG_WAIT);
    let ends: Vec<Millis> = long.filter_map(|gap| gap.end).collect();

    let mut rest = Vec::new();
    for unbroken in stalls.chunk_by(|a, b| a.end == Some(b.start)) {
        let is_stalled = |at: &&Millis| unbroken.iter().any(|it| it.period().contains(**at));
        if let Some(&from) = ends.iter().find(is_stalled) {
            rest.extend(unbroken.iter().filter_map(|it| it.clipped(from, FOREVER)));
        }
    }
    rest
}

/// Whether the only acks at the end of `outage` are late ones, for sends from about its start. They
/// show nothing about later sends, so they do not end an outage that otherwise lasts.
fn ends_with_leftover_ack(outage: Period, writes: &[&Write]) -> bool {
    let mut acked = writes
        .iter()
        .filter(|write| write.delivery == Delivery::Acknowledged)
        .filter_map(|write| write.ack.as_ref())
        .filter(|wait| wait.end == outage.end);
    acked.all(|wait| wait.start.since(outage.start) <= LONG_WAIT && wait.length() >= LONG_WAIT)
}

/// The periods in which the partition has no leader or, for `acks=all`, is below min ISR.
fn unavailable_partition_intervals(facts: Facts<'_>) -> Vec<Interval> {
    let outages = facts
        .impact
        .outages
        .iter()
        .filter(|outage| outage.stops_writes);
    intervals_of_waits(outages.map(|outage| &outage.wait))
}

/// The periods in which a send waited or would have waited, each with the blocker that says most
/// about the fault.
fn blocked_producer_intervals(
    facts: Facts<'_>,
    writes: &[&Write],
    unavailable: &[Interval],
    stalls: &[Interval],
    too_slow: &[Interval],
) -> Vec<Interval> {
    let (waits_with_fault, other_waits) =
        ack_waits(facts, writes).into_iter().partition(names_fault);
    let by_priority = [
        remove_overlaps(waits_with_fault),
        unreachable_leader_intervals(facts),
        stale_leader::stuck_at_former_leader(facts),
        intervals_blocked_by_failed_sends(facts, writes),
        too_slow.to_vec(),
        follower_faults_that_block_sends(facts, stalls),
        remove_overlaps(other_waits),
    ];

    let mut blocked = unavailable.to_vec();
    for intervals in &by_priority {
        blocked = merge_preferring_first(blocked, intervals);
    }
    blocked
}

/// Whether a wait's blocker is a fault, and not just the place where the send waited.
fn names_fault(wait: &Interval) -> bool {
    !matches!(
        wait.by,
        Blocker::Network | Blocker::ProducerQueue | Blocker::PreviousTransaction(_)
    )
}

/// Each ack that the producer received, in order. A resend has no [`Write`], so this reads the events.
fn received_acks(facts: Facts<'_>) -> impl Iterator<Item = (SendId, Millis)> {
    let ack = |event: &Event| match event.kind {
        EventKind::ProduceAnswered {
            send,
            outcome: Outcome::Ok(_),
            ..
        } => Some((send, event.at)),
        _ => None,
    };
    let counts = counts_for_outages(facts);
    let acks = facts.run.infrequent_events().filter_map(ack);
    acks.filter(move |(send, _)| counts(*send))
}

/// Whether `gap` is an outage, and not a brief pause or an ack that is merely slow.
fn is_outage(gap: &Gap, acks: &[Millis], unavailable: &[Interval], faults: &[Interval]) -> bool {
    let period = gap.period();
    let overlaps = |intervals: &[Interval], min_overlap: Millis| {
        intervals
            .iter()
            .any(|other| other.period().overlap(period) >= min_overlap)
    };
    if period.length() < SHORTEST_STALL {
        return overlaps(unavailable, NOTICEABLE);
    }

    // Without a fault, a slow follower or link makes acks late, but does not stop them.
    let has_fault = overlaps(unavailable, Millis(1))
        || overlaps(faults, Millis(1))
        || gap.intervals().iter().any(is_misdirected);
    let ends_with_ack = acks.binary_search(&period.end_or_forever()).is_ok();
    has_fault || (!ends_with_ack && period.length() >= LONG_WAIT)
}

fn is_misdirected(part: &Interval) -> bool {
    matches!(
        part.by,
        Blocker::WrongLeader(_) | Blocker::Unreachable(_) | Blocker::Connecting(_)
    )
}

/// The overlapping periods in which sends waited for their results. A send that is misdirected or
/// backs off counts only until a later send is acknowledged, because writes then work.
fn ack_waits(facts: Facts<'_>, writes: &[&Write]) -> Vec<Interval> {
    let mut acks = received_acks(facts).peekable();
    let mut waits = Vec::new();
    for write in writes {
        while acks.next_if(|(send, _)| *send <= write.send).is_some() {}
        let overtaken_at = acks.peek().map_or(FOREVER, |(_, at)| *at);
        for part in intervals_of_waits(write.ack.iter()) {
            if is_misdirected(&part) || part.by == Blocker::ProducerQueue {
                waits.extend(part.clipped(part.start, overtaken_at));
            } else {
                waits.push(part);
            }
        }
    }
    waits
}

/// The periods in which the producer's link to the leader is cut, or is held in either direction.
fn unreachable_leader_intervals(facts: Facts<'_>) -> Vec<Interval> {
    facts.index.spans(|status| {
        let leader = status.leader_blocked_for(Node::Producer)?;
        Some(Blocker::Unreachable(leader))
    })
}

/// The periods in which the record of a failed send was still waiting for followers to replicate
/// it. The next `acks=all` send would have waited behind that record, so the outage continues after
/// the failure.
fn intervals_blocked_by_failed_sends(facts: Facts<'_>, writes: &[&Write]) -> Vec<Interval> {
    if !waits_for_followers(facts) {
        return Vec::new();
    }

    let failed = writes
        .iter()
        .filter(|w| w.delivery != Delivery::Acknowledged);
    let mut held = intervals_of_waits(failed.flat_map(|write| &write.hidden));
    held.retain(|interval| matches!(interval.by, Blocker::Followers(_)));
    held
}

/// Whether the run uses `acks=all` and followers fetch automatically. With manual fetching, the
/// script decides when a write completes.
pub(super) fn waits_for_followers(facts: Facts<'_>) -> bool {
    facts.uses_acks_all() && facts.settings().fetch_mode != FetchMode::Manual
}

/// The periods in which a follower in the leader's ISR cannot fetch from it. Empty unless the run
/// uses `acks=all`. With manual fetching, a follower whose fetching is paused does not count.
fn stalled_follower_intervals(facts: Facts<'_>) -> Vec<Interval> {
    if !facts.uses_acks_all() {
        return Vec::new();
    }

    let counts_pauses = waits_for_followers(facts);
    facts.index.spans(|status: &ClusterStatus| {
        let followers = status.leader_isr.without(status.partition.leader?);
        let stalled = stalled_among(&followers, status, counts_pauses);
        (!stalled.is_empty()).then_some(Blocker::Followers(stalled))
    })
}

/// The periods in which a send waited for a follower that cannot fetch. That follower need not be in
/// the ISR: the leader's HW also waits for one that caught up recently.
fn waits_for_stalled_follower(facts: Facts<'_>, writes: &[&Write]) -> Vec<Interval> {
    let counts_pauses = waits_for_followers(facts);
    let mut waits = intervals_of_waits(writes.iter().flat_map(|write| &write.ack));
    waits.retain(|wait| {
        let Blocker::Followers(followers) = &wait.by else {
            return false;
        };
        !stalled_among(followers, facts.index.at(wait.start), counts_pauses).is_empty()
    });
    waits
}

fn stalled_among(followers: &BrokerSet, status: &ClusterStatus, counts_pauses: bool) -> BrokerSet {
    let is_paused = |id| counts_pauses && status.paused.contains(id);
    let is_stalled = |id: &_| status.cannot_reach_leader(*id) || is_paused(*id);
    followers.iter().filter(is_stalled).collect()
}

/// The periods in which a follower's fault would have held up an `acks=all` send, even if the
/// script sent nothing.
fn follower_faults_that_block_sends(facts: Facts<'_>, stalls: &[Interval]) -> Vec<Interval> {
    // An idle partition can keep a stalled follower in the ISR indefinitely, but a send would have
    // made the leader remove the follower within `max_isr_shrink_delay`. So a longer stall does not
    // count as an outage.
    let settings = facts.settings();
    let max_isr_shrink_delay = settings
        .replica_lag_time_max
        .plus(settings.lag_check_period())
        .plus(NOTICEABLE);

    // The exception is a KRaft controller outage: the ISR cannot shrink, so a stall blocks sends
    // for that whole time.
    let controller_outages = if facts.uses_zookeeper() {
        Vec::new()
    } else {
        facts.index.spans_where(&|status| status.controller_down)
    };

    let mut blocking = Vec::new();
    for stall in stalls {
        if stall.length() <= max_isr_shrink_delay {
            blocking.push(stall.clone());
        } else {
            blocking.extend(part_before_prompt_send(facts, stall));
        }
        for outage in &controller_outages {
            blocking.extend(part_without_controller(
                stall,
                outage.period(),
                max_isr_shrink_delay,
            ));
        }
    }
    subtract_intervals(&remove_overlaps(blocking), &idle_starts(facts, stalls))
}

/// The parts of `stalls` before their first send, if that comes more than a second later. A follower
/// that keeps its session has delayed nothing until then, because it only begins to lag with a send.
fn idle_starts(facts: Facts<'_>, stalls: &[Interval]) -> Vec<Interval> {
    let mut idle = Vec::new();
    for unbroken in stalls.chunk_by(|a, b| a.end == Some(b.start)) {
        let start = unbroken[0].start;
        let end = unbroken[unbroken.len() - 1].end_or_forever();
        let mut sends = facts.verdict.records.iter().map(|record| record.sent.at);
        let first = sends.find(|at| (start..end).contains(at));
        if let Some(first) = first.filter(|at| at.since(start) > LONG_WAIT) {
            idle.extend(unbroken.iter().filter_map(|it| it.clipped(start, first)));
        }
    }

    let sessions = facts.index.spans_where(&|status| {
        let mut isr = status.leader_isr.iter();
        isr.any(|id| status.misses_heartbeats(id))
    });
    subtract_intervals(&idle, &sessions)
}

/// The start of a `stall`, if a send follows within a second. The partition is not idle then, and the
/// stall can still be long, because an election restarts the lag limit.
fn part_before_prompt_send(facts: Facts<'_>, stall: &Interval) -> Option<Interval> {
    let mut sends = facts.verdict.records.iter().map(|record| record.sent.at);
    let first = sends.find(|at| *at >= stall.start)?;
    stall
        .clipped(stall.start, first)
        .filter(|part| part.length() <= LONG_WAIT)
}

/// The part of a stall during an `outage` of the controller. It includes the rest of the stall if
/// that ends within `shrink_delay` of the controller's return.
fn part_without_controller(
    stall: &Interval,
    outage: Period,
    shrink_delay: Millis,
) -> Option<Interval> {
    if stall.period().overlap(outage) == Millis(0) {
        return None;
    }

    let end = match outage.end {
        Some(returned) if stall.end_or_forever() > returned.plus(shrink_delay) => returned,
        _ => stall.end_or_forever(),
    };
    stall.clipped(outage.start, end)
}
