//! Ranks side effects, to order remedies and to choose the side effects that a reader sees.

use std::cmp::Reverse;

use super::{ChangeCost, Slowdown, Traffic};

/// The number of side effects to show for one change, unless more are essential.
const SHOWN_COSTS: usize = 2;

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
        ChangeCost::MayHaveCopies(copies) => (Rank::FewerCopies, u64::from(u32::MAX - copies)),
        ChangeCost::FewerCopies(copies) => {
            (Rank::FewerCopies, (copies.replicas - copies.fewest) as u64)
        }
        ChangeCost::Slower(_, how) => (Rank::Delay, how.length().0),
        ChangeCost::MoreBrokers(count) => (Rank::OutsideRun, *count as u64),
        ChangeCost::WeakerDurability | ChangeCost::AnotherClient(_) => (Rank::OutsideRun, 0),
    }
}

/// Returns a key that sorts remedies by their most serious side effect, then by the next, the
/// mildest remedy first.
pub(super) fn sort_key(costs: &[ChangeCost]) -> impl Ord + use<> {
    let mut weights: Vec<_> = costs.iter().map(weight).collect();
    weights.sort_by_key(|weight| Reverse(*weight));
    weights
}

/// The side effects to show, in their original order: the essential ones, filled up to two with the
/// most serious others.
pub fn main_costs(costs: &[ChangeCost]) -> Vec<&ChangeCost> {
    // A count of further failures adds least to a cost that already names failed records.
    let names_failures = costs.iter().any(|cost| !cost.failed_records().is_empty());
    let importance = |cost: &ChangeCost| match cost {
        ChangeCost::FailedSends(_) if names_failures => None,
        _ => Some(weight(cost)),
    };

    let mut shown: Vec<&ChangeCost> = costs
        .iter()
        .filter(|cost| !is_covered(cost, costs))
        .collect();
    while shown.len() > SHOWN_COSTS {
        let optional = (0..shown.len()).filter(|index| !is_essential(shown[*index]));
        let Some(mildest) = optional.min_by_key(|index| importance(shown[*index])) else {
            break;
        };
        shown.remove(mildest);
    }
    shown
}

/// Whether `cost` is a delay of requests for which `costs` has a longer one.
fn is_covered(cost: &ChangeCost, costs: &[ChangeCost]) -> bool {
    let ChangeCost::Slower(traffic, how) = *cost else {
        return false;
    };
    costs.iter().any(|other| match *other {
        // This wait is shown without a duration, so it cannot stand in for an outage.
        ChangeCost::Slower(_, Slowdown::Unbatched(_)) => false,
        ChangeCost::Slower(of, other) => {
            (of == traffic || of == Traffic::Both) && other.length() > how.length()
        }
        _ => false,
    })
}

/// Whether a side effect harms records or puts them at risk, has no end, or rules the change out
/// for the user's client. The note that sends fail only in this model is essential too.
fn is_essential(cost: &ChangeCost) -> bool {
    let (rank, _) = weight(cost);
    rank >= Rank::NotSaved
        || matches!(
            cost,
            ChangeCost::Slower(_, Slowdown::Unfinished | Slowdown::UnbatchedExpiry(_))
                | ChangeCost::MayHaveCopies(_)
                | ChangeCost::MayElectStaleReplica
                | ChangeCost::WeakerDurability
                | ChangeCost::AnotherClient(_)
        )
}

#[cfg(test)]
mod tests {
    use highwater_core::kafka::ids::Millis;

    use super::*;

    #[test]
    fn the_two_most_serious_side_effects_are_shown() {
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
        assert!(main_costs(&costs).into_iter().eq(&costs[..4]));
    }
}
