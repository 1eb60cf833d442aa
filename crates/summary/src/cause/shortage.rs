//! Finds the times in which too few replicas worked to meet min ISR. Only a repair ends those, so no
//! timeout or election that falls into one decides how long a commit waits.

use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::message::Node;

use super::WaitReason;
use crate::facts::{Facts, LONG_WAIT, NOTICEABLE};
use crate::index::ClusterStatus;
use crate::interval::{Interval, Period, merge_preferring_first, remove_overlaps};
use crate::waits::WaitPeriod;

/// Gives each shortage of replicas the `periods` that it outlasted, if their wait ran into min ISR.
/// A client that waits for another broker would do so with any min ISR, so that period stays.
pub fn absorb_outlasted(facts: Facts<'_>, periods: Vec<WaitPeriod>) -> Vec<WaitPeriod> {
    let minimums = periods.iter().filter_map(|part| part.by.unmet_min_isr());
    let Some(min) = minimums.min().filter(|min| *min > 1) else {
        return periods;
    };
    let is_min_isr = |part: &WaitPeriod| part.by.unmet_min_isr() == Some(min);

    let mut parts = Vec::new();
    for shortage in facts.index.spans(|it| is_short(it, min).then_some(())) {
        let covered = periods
            .iter()
            .filter(|part| part.start < shortage.end_or_forever())
            .filter(|part| part.by.broker_awaited_by_client().is_none())
            .filter(|part| is_min_isr(part) || outlasts(shortage.period(), part))
            .filter_map(|part| part.clipped(shortage.start, part.end_or_forever()));
        // The minimum may have been lower during another shortage.
        if covered.clone().any(|part| is_min_isr(&part)) {
            parts.extend(covered);
        }
    }
    if parts
        .iter()
        .all(|part| is_min_isr(part) || part.length() < LONG_WAIT)
    {
        return periods;
    }

    let faulty = culprits(facts, &parts, min);
    let reason = WaitReason::TooFewReplicas { faulty, min };
    let absorbed = parts.iter().map(|part| part.with(reason.clone()));
    merge_preferring_first(remove_overlaps(absorbed.collect()), &periods)
}

/// Whether a shortage of replicas kept the `wait` for an ack going when its `part` ended. The ISR
/// need not have shrunk yet.
pub fn outlasts_ack_wait(facts: Facts<'_>, part: &WaitPeriod, wait: Period) -> bool {
    let end = part.end_or_forever();
    wait.contains(end.plus(LONG_WAIT))
        && ack_shortages(facts, end)
            .iter()
            .any(|it| outlasts(it.period(), part))
}

/// The times in which too few replicas worked for `acks=all`, with the min ISR of time `at`.
pub fn ack_shortages(facts: Facts<'_>, at: Millis) -> Vec<Interval<u32>> {
    if !facts.uses_acks_all() {
        return Vec::new();
    }
    let min = facts.state_at(at).cluster().controller.effective_min_isr();
    facts
        .index
        .spans(|it| (min > 1 && is_short(it, min)).then_some(min))
}

/// A shorter timeout could have ended a `part` of which half came before the `shortage`. A wait for
/// an eligible replica ends with a repair, which may be the one that ends the shortage.
fn outlasts(shortage: Period, part: &WaitPeriod) -> bool {
    let end = part.end_or_forever();
    if part.by.blames_unclean_setting() && shortage.start <= part.start {
        return shortage.contains(end.since(NOTICEABLE));
    }
    shortage.start <= part.middle() && shortage.contains(end.plus(NOTICEABLE))
}

/// The replicas that had a fault during the `parts` of a shortage. If those that had one throughout
/// explain it alone, the others are left out.
fn culprits(facts: Facts<'_>, parts: &[WaitPeriod], min: u32) -> BrokerSet {
    let mut faults = facts
        .index
        .spans(|status| is_short(status, min).then(|| faulty_replicas(status)));
    faults.retain(|span| parts.iter().any(|part| part.overlaps(span)));
    let all: BrokerSet = faults.iter().flat_map(|span| span.by.iter()).collect();
    let lasting: BrokerSet = all
        .iter()
        .filter(|id| faults.iter().all(|span| span.by.contains(*id)))
        .collect();

    let is_enough = |at| facts.partition_at(at).replicas.len() < lasting.len() + min as usize;
    if faults.iter().all(|span| is_enough(span.start)) {
        lasting
    } else {
        all
    }
}

/// Whether faults leave fewer than `min` replicas, of a partition that has enough.
fn is_short(status: &ClusterStatus, min: u32) -> bool {
    let spare = status.partition.replicas.len().checked_sub(min as usize);
    spare.is_some_and(|spare| faulty_replicas(status).len() > spare)
}

fn faulty_replicas(status: &ClusterStatus) -> BrokerSet {
    let is_away = |id| {
        status.is_away(id)
            || (status.stopping.contains(id) && !status.partition.isr.contains(id))
            || (status.fenced.contains(id) && status.is_link_blocked(Node::Controller, id))
    };
    // A paused follower works again if it is elected.
    let leader = status.partition.leader.filter(|id| !is_away(*id));
    let is_stalled = |id| status.paused.contains(id) && leader.is_some_and(|leader| leader != id);
    let is_faulty = |id: &BrokerId| is_away(*id) || is_stalled(*id);
    status
        .partition
        .replicas
        .iter()
        .copied()
        .filter(is_faulty)
        .collect()
}
