//! Compares the stops and waits of two runs.

use highwater_core::kafka::ids::Millis;

use crate::answer::{Availability, Period};
use crate::facts::SHORTEST_STALL;
use crate::outages::ServiceOutage;
use crate::trial::{AnalyzedRun, RelativeOutcome};

/// The requests that a [`Slowdown`] affects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Traffic {
    Writes,
    Reads,
    Both,
}

/// A way in which a change of settings delays writes or reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slowdown {
    /// Writes or reads stay unavailable until an operator acts.
    Endless,
    /// Writes or reads are unavailable when the run ends, but a timer would end the outage later.
    Unfinished,
    /// The outages before one that outlasts the run grow to this total.
    EarlierOutages(Millis),
    /// The longest outage grows. `before` is zero if there was none.
    Outage { before: Millis, after: Millis },
    /// The number of outages of a second or more grows to `count`. There is no `total` if the last one outlasts the run.
    MoreOutages { count: usize, total: Option<Millis> },
    /// The total length of the outages grows, although their number does not.
    Total { before: Millis, after: Millis },
    /// The longest wait of a record, for its ack or for the consumer, grows to this duration.
    Late(Millis),
}

impl Slowdown {
    /// Whether two slowdowns are so similar that one phrase can describe both.
    fn is_similar_to(self, other: Slowdown) -> bool {
        use Slowdown::*;
        let is_same = |a, b| RelativeOutcome::compare_durations(a, b) == RelativeOutcome::Same;
        match (self, other) {
            (Late(a), Late(b)) | (EarlierOutages(a), EarlierOutages(b)) => is_same(a, b),
            (
                Outage { before, after },
                Outage {
                    before: b,
                    after: a,
                },
            )
            | (
                Total { before, after },
                Total {
                    before: b,
                    after: a,
                },
            ) => is_same(before, b) && is_same(after, a),
            (
                MoreOutages {
                    count,
                    total: Some(a),
                },
                MoreOutages {
                    count: n,
                    total: Some(b),
                },
            ) => count == n && is_same(a, b),
            _ => self == other,
        }
    }
}

/// Lists the ways in which writes and reads are slower in the second run.
pub(super) fn slowdowns(runs: [AnalyzedRun<'_>; 2]) -> Vec<(Traffic, Slowdown)> {
    let writes =
        compare(runs.map(|run| Stops::new(&run.summary.outages.writes, run.answer().writes)));
    let mut reads =
        compare(runs.map(|run| Stops::new(&run.summary.outages.reads, run.answer().reads)));
    let mut all = Vec::new();
    for how in writes {
        let similar = reads.iter().position(|other| how.is_similar_to(*other));
        let shared = similar.map(|index| reads.remove(index));
        all.push((shared.map_or(Traffic::Writes, |_| Traffic::Both), how));
    }
    all.extend(reads.into_iter().map(|how| (Traffic::Reads, how)));
    all
}

/// The outages of either writes or reads in one run.
struct Stops<'a> {
    /// The longest of the outages that ended.
    longest: Millis,
    /// The total length of the outages that ended.
    total: Millis,
    ongoing: Option<&'a ServiceOutage>,
    availability: Availability,
}

impl Stops<'_> {
    fn new(outages: &[ServiceOutage], availability: Availability) -> Stops<'_> {
        let ended = outages.iter().filter_map(|outage| outage.period.duration());
        Stops {
            longest: ended.clone().max().unwrap_or_default(),
            total: ended.fold(Millis(0), Millis::plus),
            ongoing: outages.iter().find(|outage| outage.period.end.is_none()),
            availability,
        }
    }
}

/// Whether a duration grows by over 10 %.
fn grows(before: Millis, after: Millis) -> bool {
    after.0.saturating_sub(before.0) > before.0 / 10
}

fn compare([old, new]: [Stops<'_>; 2]) -> Vec<Slowdown> {
    let mut all = Vec::new();
    let count = new.availability.count;
    let has_more = count > old.availability.count.max(1);
    if let Some(last) = new.ongoing {
        // Of two outages without an end, the one that starts earlier is worse.
        let is_worse = old.ongoing.is_none_or(|old| {
            (last.endless && !old.endless) || grows(last.period.start, old.period.start)
        });
        if is_worse {
            all.push(if last.endless {
                Slowdown::Endless
            } else {
                Slowdown::Unfinished
            });
        }
        if grows(old.total, new.total) {
            all.push(Slowdown::EarlierOutages(new.total));
        } else if has_more && !is_worse {
            all.push(Slowdown::MoreOutages { count, total: None });
        }
    } else {
        // An outage that ends is shorter than one that outlasts the run.
        let is_comparable = old.ongoing.is_none();
        if is_comparable && grows(old.longest, new.longest) {
            all.push(Slowdown::Outage {
                before: old.longest,
                after: new.longest,
            });
        }
        let is_total_stated = !all.is_empty() && !grows(new.longest, new.total);
        if has_more {
            all.push(Slowdown::MoreOutages {
                count,
                total: Some(new.total),
            });
        } else if is_comparable && grows(old.total, new.total) && !is_total_stated {
            all.push(Slowdown::Total {
                before: old.total,
                after: new.total,
            });
        }
    }
    // A longer wait is left out if an outage that is already listed accounts for it.
    let is_explained = match new.ongoing {
        Some(_) => all.contains(&Slowdown::Endless) || all.contains(&Slowdown::Unfinished),
        None => !all.is_empty() && new.availability.wait_longer_than_outage().is_none(),
    };
    let old_wait = (old.availability.longest_wait).map_or(Millis(0), Period::length);
    if let Some(wait) = new.availability.longest_wait.and_then(Period::duration)
        && wait >= SHORTEST_STALL
        && grows(old_wait, wait)
        && !is_explained
    {
        all.push(Slowdown::Late(wait));
    }
    all
}
