//! Periods in which a client is blocked, and operations to clip, subtract and merge them.

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::impact::{Blocker, Hold, InitialWait, Wait};

/// Stands in for the end time of a period that outlasts the run.
pub const FOREVER: Millis = Millis(u64::MAX);

/// A half-open period of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Period {
    /// The start of the period, in simulated time since the run began.
    pub start: Millis,
    /// The end of the period, or `None` if it outlasts the run.
    pub end: Option<Millis>,
}

impl Period {
    pub(crate) fn new(start: Millis, end: impl Into<Option<Millis>>) -> Period {
        let end = end.into();
        Period { start, end }
    }

    /// This period with a value, such as a reason for waiting.
    pub(crate) fn with<T>(self, by: T) -> Interval<T> {
        let Period { start, end } = self;
        Interval { start, end, by }
    }

    /// The duration, or `None` if the period outlasts the run.
    pub fn duration(self) -> Option<Millis> {
        self.end.map(|end| end.since(self.start))
    }

    /// The duration, or `u64::MAX` ms if the period has no end, so that such a period compares as
    /// the longest.
    pub fn length(self) -> Millis {
        self.duration().unwrap_or(FOREVER)
    }

    pub(crate) fn end_or_forever(self) -> Millis {
        self.end.unwrap_or(FOREVER)
    }

    pub fn contains(self, at: Millis) -> bool {
        (self.start..self.end_or_forever()).contains(&at)
    }

    /// Joins the `periods` that overlap or touch. They must be in order of their starts.
    pub fn union(mut periods: Vec<Period>) -> Vec<Period> {
        periods.dedup_by(|next, kept| {
            let touches = next.start <= kept.end_or_forever();
            if touches {
                kept.end = kept.end.zip(next.end).map(|(a, b)| a.max(b));
            }
            touches
        });
        periods
    }

    /// The shortest period that contains both.
    pub(crate) fn hull(self, other: Period) -> Period {
        let end = self.end.zip(other.end).map(|(a, b)| a.max(b));
        Period::new(self.start.min(other.start), end)
    }

    pub(crate) fn overlap(self, other: Period) -> Millis {
        let start = self.start.max(other.start);
        let end = self.end_or_forever().min(other.end_or_forever());
        end.since(start)
    }
}

impl From<&Wait> for Period {
    fn from(wait: &Wait) -> Period {
        Period::new(wait.start, wait.end)
    }
}

impl From<&InitialWait> for Period {
    fn from(wait: &InitialWait) -> Period {
        Period::from(&wait.hidden)
    }
}

/// A half-open period with one value, such as a reason for waiting. With a [`Blocker`], it mirrors
/// the core's [`Hold`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Interval<T = Blocker> {
    pub start: Millis,
    /// `None` if the interval outlasts the run.
    pub end: Option<Millis>,
    pub by: T,
}

impl From<&Hold> for Interval {
    fn from(hold: &Hold) -> Interval {
        Period::new(hold.start, hold.end).with(hold.by.clone())
    }
}

impl<T: Clone> Interval<T> {
    pub fn period(&self) -> Period {
        Period::new(self.start, self.end)
    }

    pub fn end_or_forever(&self) -> Millis {
        self.period().end_or_forever()
    }

    pub fn length(&self) -> Millis {
        self.period().length()
    }

    /// The time halfway through the interval. For an interval without an end, this is far beyond
    /// the end of the run.
    pub fn middle(&self) -> Millis {
        self.start.plus(Millis(self.length().0 / 2))
    }

    /// Whether `at` lies in the second half of the interval, including its end.
    pub fn second_half_contains(&self, at: Millis) -> bool {
        (self.middle()..=self.end_or_forever()).contains(&at)
    }

    /// Keeps the end and moves the start earlier, saturating at zero.
    pub fn starting_earlier_by(&self, time: Millis) -> Self {
        Interval {
            start: self.start.since(time),
            ..self.clone()
        }
    }

    /// The same period with another reason.
    pub(crate) fn with<U>(&self, by: U) -> Interval<U> {
        self.period().with(by)
    }

    /// The portion of this interval between `from` and `to`. `None` if that is empty.
    pub fn clipped(&self, from: Millis, to: Millis) -> Option<Self> {
        let start = self.start.max(from);
        let end = self.end_or_forever().min(to);
        (start < end).then(|| Interval {
            start,
            end: (end != FOREVER).then_some(end),
            by: self.by.clone(),
        })
    }

    /// The parts of this interval between the sorted `times`. None is empty.
    pub(crate) fn split_at(&self, times: &[Millis]) -> Vec<Self> {
        let later = &times[times.partition_point(|at| *at <= self.start)..];
        let breaks = later.iter().take_while(|at| **at < self.end_or_forever());

        let mut parts = Vec::new();
        let mut from = self.start;
        // `FOREVER` closes the last part.
        for &to in breaks.chain([&FOREVER]) {
            parts.extend(self.clipped(from, to));
            from = to;
        }
        parts
    }
}

/// Sorts intervals and trims the later of two that overlap: 0..5 and 3..8 become 0..5 and 5..8, or
/// 0..8 if their blockers match.
pub fn remove_overlaps<T: Clone + PartialEq>(mut intervals: Vec<Interval<T>>) -> Vec<Interval<T>> {
    intervals.sort_by_cached_key(|interval| interval.start);
    let mut flat: Vec<Interval<T>> = Vec::new();
    for interval in intervals {
        let reached = flat.last().map_or(Millis(0), Interval::end_or_forever);
        let Some(rest) = interval.clipped(reached, FOREVER) else {
            continue;
        };
        match flat.last_mut() {
            Some(last) if last.by == rest.by && reached == rest.start => last.end = rest.end,
            _ => flat.push(rest),
        }
    }
    flat
}

/// The intervals of all `waits`, sorted and without overlaps. See [`remove_overlaps`].
pub fn intervals_of_waits<'a>(waits: impl Iterator<Item = &'a Wait>) -> Vec<Interval> {
    let holds = waits.flat_map(|wait| &wait.holds);
    remove_overlaps(holds.map(Interval::from).collect())
}

/// The parts of `intervals` outside `covered`. Each list must be sorted and free of overlaps.
pub fn subtract_intervals<T: Clone, U: Clone>(
    intervals: &[Interval<T>],
    covered: &[Interval<U>],
) -> Vec<Interval<T>> {
    let mut parts = Vec::new();
    for interval in intervals {
        let first = covered.partition_point(|cover| cover.end_or_forever() <= interval.start);
        let covers = covered[first..].iter();
        let mut from = interval.start;
        for cover in covers.take_while(|cover| cover.start < interval.end_or_forever()) {
            parts.extend(interval.clipped(from, cover.start));
            from = cover.end_or_forever();
        }
        parts.extend(interval.clipped(from, FOREVER));
    }
    parts
}

/// The parts of `intervals` inside `period`. The list must be sorted and free of overlaps.
pub fn within<T: Clone>(intervals: &[Interval<T>], period: Period) -> Vec<Interval<T>> {
    let first = intervals.partition_point(|part| part.end_or_forever() <= period.start);
    let later = intervals[first..].iter();
    later
        .map_while(|part| part.clipped(period.start, period.end_or_forever()))
        .collect()
}

/// Merges two lists, each sorted and free of overlaps. Where both cover a time, the interval of
/// `first` is kept.
pub fn merge_preferring_first<T: Clone + PartialEq>(
    first: Vec<Interval<T>>,
    second: &[Interval<T>],
) -> Vec<Interval<T>> {
    let rest = subtract_intervals(second, &first);
    remove_overlaps([first, rest].concat())
}

/// One or more adjacent intervals in which a client got no ack or record. It is a candidate for a
/// `ServiceOutage`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gap(Vec<Interval>);

impl Gap {
    /// Joins adjacent intervals into gaps. An ack or read (a time in `served`) ends a gap. Both
    /// slices must be sorted.
    pub fn from_intervals(intervals: &[Interval], served: &[Millis]) -> Vec<Gap> {
        let mut gaps: Vec<Gap> = Vec::new();
        for interval in intervals {
            for part in interval.split_at(served) {
                let unbroken = served.binary_search(&part.start).is_err();
                match gaps.last_mut() {
                    Some(gap) if unbroken && gap.period().end == Some(part.start) => {
                        gap.0.push(part)
                    }
                    _ => gaps.push(Gap(vec![part])),
                }
            }
        }
        gaps
    }

    /// Extends this gap by the `next` one, which begins where it ends.
    pub fn append(&mut self, next: &mut Gap) {
        self.0.append(&mut next.0);
    }

    pub fn intervals(&self) -> &[Interval] {
        &self.0
    }

    pub fn period(&self) -> Period {
        Period::new(self.0[0].start, self.0[self.0.len() - 1].end)
    }
}

pub fn total_length<T: Clone>(intervals: &[Interval<T>]) -> Millis {
    intervals
        .iter()
        .map(Interval::length)
        .fold(Millis(0), Millis::plus)
}

#[cfg(test)]
mod tests {
    use highwater_core::kafka::ids::BrokerId;
    use test_harness::random::Random;

    use super::*;

    /// Times are below this, so checking every millisecond up to it also checks the intervals
    /// without an end.
    const HORIZON: u64 = 40;

    fn random_intervals(random: &mut Random) -> Vec<Interval> {
        let interval = |_| {
            let start = Millis(random.below(25));
            let end = start.plus(Millis(random.below(12)));
            Interval {
                start,
                end: (!random.once_in(8)).then_some(end),
                by: Blocker::LeaderDown(BrokerId(random.below(3) as u32)),
            }
        };
        (0..5).map(interval).collect()
    }

    fn covering(intervals: &[Interval], at: u64) -> Vec<&Interval> {
        let covers =
            |interval: &&Interval| (interval.start.0..interval.end_or_forever().0).contains(&at);
        intervals.iter().filter(covers).collect()
    }

    fn reasons(intervals: &[Interval], at: u64) -> Vec<&Blocker> {
        covering(intervals, at).iter().map(|i| &i.by).collect()
    }

    #[test]
    fn flattening_gives_each_millisecond_to_the_interval_that_began_first() {
        for seed in 0..200 {
            let intervals = random_intervals(&mut Random::new(seed));
            let flat = remove_overlaps(intervals.clone());
            for at in 0..HORIZON {
                let first = covering(&intervals, at).into_iter().min_by_key(|i| i.start);
                let expected: Vec<_> = first.iter().map(|interval| &interval.by).collect();
                assert_eq!(reasons(&flat, at), expected, "seed {seed} at {at}");
            }
        }
    }

    #[test]
    fn overlap_and_clipping_count_the_shared_milliseconds() {
        for seed in 0..200 {
            let intervals = random_intervals(&mut Random::new(seed));
            let (a, b) = (&intervals[0], &intervals[1]);
            let shared = (0..HORIZON).filter(|at| covering(&intervals[..2], *at).len() == 2);
            let shared: Vec<_> = shared.collect();
            let (overlap, clipped) = (
                a.period().overlap(b.period()),
                a.clipped(b.start, b.end_or_forever()),
            );
            assert_eq!(
                clipped.as_ref().map(|part| part.start.0),
                shared.first().copied(),
                "seed {seed}"
            );
            if a.end.is_none() && b.end.is_none() {
                assert!(
                    overlap.0 > HORIZON && clipped.unwrap().end.is_none(),
                    "seed {seed}"
                );
            } else {
                assert_eq!(overlap.0, shared.len() as u64, "seed {seed}");
                assert_eq!(
                    clipped.map_or(Millis(0), |part| part.length()),
                    overlap,
                    "seed {seed}"
                );
            }
        }
    }

    #[test]
    fn the_second_half_of_an_interval_includes_its_end() {
        let interval = Interval {
            start: Millis(10),
            end: Some(Millis(20)),
            by: Blocker::Network,
        };
        let near_end = (0..HORIZON).filter(|at| interval.second_half_contains(Millis(*at)));
        assert_eq!(near_end.collect::<Vec<_>>(), [15, 16, 17, 18, 19, 20]);
        assert_eq!(interval.starting_earlier_by(Millis(30)).start, Millis(0));
    }

    #[test]
    fn an_overlay_prefers_the_first_list() {
        for seed in 0..200 {
            let random = &mut Random::new(seed);
            let [upper, lower] = [(); 2].map(|()| remove_overlaps(random_intervals(random)));
            let both = merge_preferring_first(upper.clone(), &lower);
            for at in 0..HORIZON {
                let mut expected = [reasons(&upper, at), reasons(&lower, at)].concat();
                expected.truncate(1);
                assert_eq!(reasons(&both, at), expected, "seed {seed} at {at}");
            }
        }
    }

    #[test]
    fn gaps_cover_the_blocked_time_and_break_only_where_the_client_was_served() {
        for seed in 0..200 {
            let random = &mut Random::new(seed);
            let blocked = remove_overlaps(random_intervals(random));
            let served: Vec<Millis> = (0..HORIZON)
                .filter(|_| random.once_in(6))
                .map(Millis)
                .collect();
            let gaps = Gap::from_intervals(&blocked, &served);
            let parts: Vec<Interval> = gaps.iter().flat_map(|gap| gap.0.clone()).collect();
            for at in 0..HORIZON {
                assert_eq!(reasons(&parts, at), reasons(&blocked, at), "seed {seed}");
                let is_blocked = |at| !covering(&blocked, at).is_empty();
                let follows_service =
                    at == 0 || !is_blocked(at - 1) || served.contains(&Millis(at));
                let begins = gaps.iter().any(|gap| gap.period().start.0 == at);
                assert_eq!(
                    begins,
                    is_blocked(at) && follows_service,
                    "seed {seed} at {at}"
                );
            }
        }
    }
}
