//! Ranks side effects, to order remedies and to choose the side effects that a reader sees.

use std::cmp::Reverse;

use super::{ChangeCost, Slowdown};

/// The kinds of side effect, from the mildest to the most serious.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    /// The run itself is no worse.
    OutsideRun,
    Delay,
    FewerCopies,
    /// Other sends fail, or another failure could lose committed records.
    OtherFailures,
    /// The affected records are not saved, but the producer gets no ack for them.
    NotSaved,
    Hidden,
    EndlessOutage,
    /// Records are duplicated, reordered or skipped.
    Misdelivered,
    Loss,
}

/// The kind of a side effect, and its size within that kind.
fn weight(cost: &ChangeCost) -> (Rank, u64) {
    match cost {
        ChangeCost::Lost(data) => (Rank::Loss, data.lost_records().len() as u64),
        ChangeCost::LostUnacknowledged(records) => (Rank::Loss, records.len() as u64),
        ChangeCost::Duplicated(_) | ChangeCost::Reordered(_) | ChangeCost::Skipped(_) => {
            (Rank::Misdelivered, 0)
        }
        ChangeCost::Slower(_, Slowdown::Endless | Slowdown::EndlessAfterRun) => {
            (Rank::EndlessOutage, 0)
        }
        ChangeCost::UnreadableRecords | ChangeCost::NewRecordsHidden => (Rank::Hidden, 0),
        ChangeCost::Refused(records)
        | ChangeCost::FailureReported(records)
        | ChangeCost::Unacknowledged(records) => (Rank::NotSaved, records.len() as u64),
        ChangeCost::FailedSends(count) => (Rank::OtherFailures, *count),
        ChangeCost::MayElectStaleReplica => (Rank::OtherFailures, 0),
        // Fewer copies weigh more.
        ChangeCost::MayAckOneCopy => (Rank::FewerCopies, u64::from(u32::MAX)),
        ChangeCost::MayHaveCopies(copies) => (Rank::FewerCopies, u64::from(u32::MAX - copies)),
        ChangeCost::FewerCopies(copies) => {
            (Rank::FewerCopies, (copies.replicas - copies.fewest) as u64)
        }
        ChangeCost::Slower(_, how) => (Rank::Delay, how.length().0),
        ChangeCost::MoreBrokers(count) => (Rank::OutsideRun, *count as u64),
        ChangeCost::WeakerDurability
        | ChangeCost::NoSpareReplica
        | ChangeCost::SlowerUnderTraffic { .. }
        | ChangeCost::AnotherClient(_)
        | ChangeCost::NewReplicaMustReachLeader => (Rank::OutsideRun, 0),
    }
}

/// Returns a key that sorts remedies by their most serious side effect, then by the next, the
/// mildest remedy first.
pub(super) fn sort_key(costs: &[ChangeCost]) -> impl Ord + use<> {
    let mut weights: Vec<_> = costs.iter().map(weight).collect();
    weights.sort_by_cached_key(|weight| Reverse(*weight));
    weights
}

/// The side effects to show, in their original order. Of the delays that end, only the worst is.
pub fn main_costs(costs: &[ChangeCost]) -> Vec<&ChangeCost> {
    let longest = costs.iter().rev().max_by_key(|cost| delay_weight(cost));
    let is_shown = |cost: &&ChangeCost| delay_weight(cost).is_none() || Some(*cost) == longest;
    costs.iter().filter(is_shown).collect()
}

/// How much a delay that ends matters to a reader. `None` for any other side effect.
pub(super) fn delay_weight(cost: &ChangeCost) -> Option<u64> {
    use Slowdown::*;
    let how = match *cost {
        ChangeCost::Slower(_, how) => how,
        ChangeCost::SlowerUnderTraffic { .. } => return Some(u64::MAX - 1),
        _ => return None,
    };
    match how {
        Endless | EndlessAfterRun | Unfinished => None,
        // Other delays of such a run are the model's too.
        UnbatchedExpiry(_) => Some(u64::MAX),
        Outage { .. } | MoreOutages { .. } => Some(how.length().0),
        // An outage says more than the wait of one record, unless that is twice as long.
        Late(time) => Some(time.0 / 2),
        // These are shown without a duration.
        Total(_) | Unbatched(_) => Some(0),
    }
}

#[cfg(test)]
mod tests {
    use highwater_core::kafka::ids::Millis;

    use super::*;
    use crate::prevention::Traffic;

    #[test]
    fn only_the_longest_delay_is_shown() {
        let costs = [
            ChangeCost::Slower(Traffic::Writes, Slowdown::Late(Millis(900))),
            ChangeCost::Slower(Traffic::Reads, Slowdown::Late(Millis(5_000))),
            ChangeCost::FailedSends(1),
        ];
        assert_eq!(main_costs(&costs), [&costs[1], &costs[2]]);
    }

    #[test]
    fn record_problems_and_endless_outages_are_never_dropped() {
        let costs = [
            ChangeCost::Refused(vec![1]),
            ChangeCost::Duplicated(vec![2]),
            ChangeCost::Slower(Traffic::Writes, Slowdown::Endless),
            ChangeCost::UnreadableRecords,
            ChangeCost::FailedSends(1),
        ];
        assert!(main_costs(&costs).into_iter().eq(&costs));
        assert!(main_costs(&costs[1..]).into_iter().eq(&costs[1..]));
    }
}
