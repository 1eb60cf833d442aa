//! Finds the times in which too few replicas worked to meet min ISR. Only a repair ends those, so no
//! timeout or election that falls into one decides how long a commit waits.

use highwater_core::kafka::ids::{BrokerId, BrokerSet};
use highwater_core::kafka::message::Node;

use super::WaitReason;
use crate::facts::{Facts, LONG_WAIT, NOTICEABLE};
use crate::index::ClusterStatus;
use crate::interval::{merge_preferring_first, remove_overlaps};
use crate::waits::WaitPeriod;

/// Gives each shortage of replicas the `periods` that it outlasted, if their wait ran into min ISR.
pub fn absorb_outlasted(facts: Facts<'_>, periods: Vec<WaitPeriod>) -> Vec<WaitPeriod> {
    let minimums = periods.iter().filter_map(|part| part.by.unmet_min_isr());
    let Some(min) = minimums.min().filter(|min| *min > 1) else {
        return periods;
    };
    let is_min_isr = |part: &WaitPeriod| part.by.unmet_min_isr() == Some(min);

    let mut parts = Vec::new();
    for shortage in facts.index.spans(|it| is_short(it, min).then_some(())) {
        // A shorter timeout could have ended a period of which half came before the shortage.
        let is_outlasted = |part: &WaitPeriod| {
            shortage.start <= part.middle()
                && shortage
                    .period()
                    .contains(part.end_or_forever().plus(NOTICEABLE))
        };
        let covered = periods
            .iter()
            .filter(|part| part.start < shortage.end_or_forever())
            .filter(|part| is_min_isr(part) || is_outlasted(part))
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

    let faults = facts.index.spans(|status| Some(faulty_replicas(status)));
    let faulty = faults
        .iter()
        .filter(|span| parts.iter().any(|part| part.overlaps(span)))
        .flat_map(|span| span.by.iter())
        .collect();
    let reason = WaitReason::TooFewReplicas { faulty, min };
    let absorbed = parts.iter().map(|part| part.with(reason.clone()));
    merge_preferring_first(remove_overlaps(absorbed.collect()), &periods)
}

/// The min ISR that any leader would have lacked the replicas for, while an outage with these
/// `periods` waited because unclean election was off.
pub fn min_isr_behind_election(facts: Facts<'_>, periods: &[WaitPeriod]) -> Option<u32> {
    let waits = periods.iter().filter(|it| it.by.blames_unclean_setting());
    let at = waits
        .max_by_key(|it| it.length())?
        .middle()
        .min(facts.run.end);
    let min = facts.state_at(at).cluster().controller.effective_min_isr();
    (facts.uses_acks_all() && min > 1 && is_short(facts.index.at(at), min)).then_some(min)
}

/// Whether faults leave fewer than `min` replicas, of a partition that has enough.
fn is_short(status: &ClusterStatus, min: u32) -> bool {
    let spare = status.partition.replicas.len().checked_sub(min as usize);
    spare.is_some_and(|spare| faulty_replicas(status).len() > spare)
}

fn faulty_replicas(status: &ClusterStatus) -> BrokerSet {
    let is_away = |id| {
        status.down.contains(id)
            || status.is_unresponsive(id)
            || status.is_cut_off_from_cluster(id)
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
