//! Lists of periods, each of which is in order and free of overlaps.

use highwater_core::kafka::ids::Millis;
use highwater_summary::Interval;

/// The start of a period, and its end.
pub type Times = (Millis, Millis);

pub(super) fn overlap(a: Times, b: Times) -> Millis {
    a.1.min(b.1).since(a.0.max(b.0))
}

/// The periods that are in both lists.
pub(super) fn intersection(a: &[Times], b: &[Times]) -> Vec<Times> {
    let pairs = a
        .iter()
        .flat_map(|a| b.iter().map(|b| (a.0.max(b.0), a.1.min(b.1))));
    pairs.filter(|(from, to)| from < to).collect()
}

/// Divides the time up to `end` at `changes`, and joins neighbours that have the same state.
pub(super) fn divide<T: PartialEq>(
    changes: impl Iterator<Item = Millis>,
    end: Millis,
    mut state_in: impl FnMut(Millis, Millis) -> T,
) -> Vec<(Millis, Millis, T)> {
    let mut starts: Vec<Millis> = changes.filter(|at| *at <= end).chain([Millis(0)]).collect();
    starts.sort();
    starts.dedup();

    let ends = starts.iter().skip(1).chain([&end]);
    let periods = starts.iter().zip(ends);
    joined(periods.map(|(&from, &to)| (from, to, state_in(from, to))))
}

/// Joins neighbours that have the same state.
pub(super) fn joined<T: PartialEq>(
    periods: impl Iterator<Item = (Millis, Millis, T)>,
) -> Vec<(Millis, Millis, T)> {
    let mut joined: Vec<(Millis, Millis, T)> = Vec::new();
    for (from, to, state) in periods {
        let earlier = joined.pop_if(|last| last.2 == state);
        joined.push((earlier.map_or(from, |it| it.0), to, state));
    }
    joined
}

/// The value at `at` of adjacent `intervals`, the first of which begins with the run.
pub(super) fn value_at<T>(intervals: &[Interval<T>], at: Millis) -> &T {
    &intervals[intervals.partition_point(|it| it.start <= at) - 1].by
}
