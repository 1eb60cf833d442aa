//! How far a follower's HW and LEO are behind the leader's, over time.

use std::ops::RangeInclusive;

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::map::Map;
use highwater_summary::answer::Period;
use highwater_summary::{LONG_WAIT, NOTICEABLE};

use super::periods::{Times, overlap};
use crate::timeline::{SpanKind, Timeline};

/// A number of records over time. Each value holds until the next, also while there is no leader
/// to be behind. The times ascend.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lag(Vec<(Millis, u64)>);

impl Lag {
    pub fn changes(&self) -> &[(Millis, u64)] {
        &self.0
    }

    /// The value after all events of the millisecond `at`.
    pub fn at(&self, at: Millis) -> u64 {
        let count = self.0.partition_point(|(time, _)| *time <= at);
        self.0[..count].last().map_or(0, |(_, value)| *value)
    }

    /// The value at the start of a period, and its changes before the end.
    pub(super) fn during(&self, (from, to): Times) -> impl Iterator<Item = (Millis, u64)> {
        let later = &self.0[self.0.partition_point(|(at, _)| *at <= from)..];
        let inside = later.iter().copied().take_while(move |(at, _)| *at < to);
        [(from, self.at(from))].into_iter().chain(inside)
    }

    /// The ms for which the lag has each value within `periods`. The last one holds until `end`.
    pub(super) fn totals(&self, periods: &[Times], end: Millis) -> Map<u64, u64> {
        let mut totals = Map::new();
        for (from, to, value) in self.steps(end) {
            let overlaps = periods.iter().map(|times| overlap(*times, (from, to)).0);
            *totals.entry(value).or_default() += overlaps.sum::<u64>();
        }
        totals
    }

    /// The highest value that the lag has or exceeds for more than `least` in all, within `periods`.
    pub(super) fn peak(&self, periods: &[Times], least: Millis) -> u64 {
        let end = periods.last().map_or(Millis(0), |(_, end)| *end);
        let totals = self.totals(periods, end);

        let mut total = 0;
        let peak = totals.into_iter().rfind(|(_, time)| {
            total += time;
            total > least.0
        });
        peak.map_or(0, |(value, _)| value)
    }

    /// Each value with its period. The last one holds until `end`.
    fn steps(&self, end: Millis) -> impl Iterator<Item = (Millis, Millis, u64)> {
        let changes = self.0.iter().enumerate();
        changes.map(move |(index, &(from, value))| (from, self.end_of(index, end), value))
    }

    /// The unbroken periods in which the value is above zero.
    pub(super) fn backlogs(&self, end: Millis) -> Vec<Times> {
        self.periods_within(1..=u64::MAX, end)
    }

    /// The unbroken periods in which the value is one of `values`.
    pub(super) fn periods_within(&self, values: RangeInclusive<u64>, end: Millis) -> Vec<Times> {
        let mut periods: Vec<Times> = Vec::new();
        for (from, to, _) in self.steps(end).filter(|(.., value)| values.contains(value)) {
            let earlier = periods.pop_if(|last| last.1 == from);
            periods.push((earlier.map_or(from, |it| it.0), to));
        }
        periods
    }

    /// Makes the value zero from `from` until `to`.
    fn clear(&mut self, from: Millis, to: Option<Millis>) {
        let resumed = to.map(|at| (at, self.at(at)));
        let first = self.0.partition_point(|(at, _)| *at < from);
        let last = self
            .0
            .partition_point(|(at, _)| to.is_none_or(|to| *at <= to));
        self.0
            .splice(first..last, [(from, 0)].into_iter().chain(resumed));
    }

    fn end_of(&self, index: usize, end: Millis) -> Millis {
        self.0.get(index + 1).map_or(end, |(at, _)| *at)
    }

    /// Drops the changes that each send causes for a few round trips.
    fn without_flicker(&self, end: Millis) -> Lag {
        let is_lasting =
            |index: &usize| self.end_of(*index, end).since(self.0[*index].0) >= NOTICEABLE;

        let mut kept = Vec::new();
        let mut first = 0;
        while first < self.0.len() {
            let lasting = (first..self.0.len()).find(is_lasting);
            let next = lasting.unwrap_or(self.0.len());
            // Under fast traffic, every value is brief.
            let settled = lasting.map_or(end, |index| self.0[index].0);
            if settled.since(self.0[first].0) >= NOTICEABLE {
                kept.extend(&self.0[first..next]);
                kept.extend(self.0.get(next));
            } else if let Some(&(_, value)) = self.0.get(next) {
                // A backlog must not outlast the moment at which the follower first caught up.
                kept.extend(self.0[first..=next].iter().find(|it| it.1 == value));
            }
            first = next + 1;
        }
        kept.dedup_by_key(|(_, value)| *value);
        Lag(kept)
    }

    /// Levels each peak in which the follower has every record, and only waits for the fetch response
    /// with the new HW, as after any burst of writes.
    fn level_bursts(&mut self, leo: &Lag, end: Millis) {
        for index in 0..self.0.len() {
            let ((from, value), to) = (self.0[index], self.end_of(index, end));
            let neighbours = [index.wrapping_sub(1), index + 1].map(|it| self.0.get(it));
            let around = neighbours.into_iter().flatten().map(|it| it.1).max();
            let around = around.unwrap_or(0);

            if value > around.max(1)
                && to.since(from) < LONG_WAIT
                && leo.during((from, to)).any(|(_, lag)| lag == 0)
            {
                self.0[index].1 = around;
            }
        }
    }
}

/// One broker's lags.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lags {
    /// How far its HW is behind the leader's.
    pub hw: Lag,
    /// The records that it has not copied.
    pub leo: Lag,
}

impl Lags {
    /// The exact lags, which are zero in the broker's [`terms`].
    pub(super) fn exact(timeline: &Timeline, broker: BrokerId) -> Lags {
        let mut lags = Lags::default();
        for span in timeline.spans_of(broker) {
            match span.kind {
                SpanKind::HwLag(n) | SpanKind::HwLagWhileDown(n) => lags.hw.0.push((span.start, n)),
                SpanKind::LeoLag(n) => lags.leo.0.push((span.start, n)),
                SpanKind::Leader => lags.leo.0.push((span.start, 0)),
                _ => {}
            }
        }

        for term in terms(timeline, broker) {
            lags.hw.clear(term.start, term.end);
            lags.leo.clear(term.start, term.end);
        }
        lags
    }

    /// The lags as they are drawn, without the steps and peaks that the next fetch removes.
    pub(super) fn levelled(timeline: &Timeline, broker: BrokerId) -> Lags {
        let exact = Lags::exact(timeline, broker);
        let mut hw = exact.hw.without_flicker(timeline.end);
        hw.level_bursts(&exact.leo, timeline.end);

        // A backlog's last step may be brief only because the timeline ends, and so is no flicker.
        let mut leo = exact.leo.without_flicker(timeline.end);
        let backlog = leo.at(timeline.end);
        if backlog > 0 {
            let last = exact.leo.0.last();
            leo.0.extend(last.filter(|it| it.1 != backlog));
        }
        Lags { hw, leo }
    }
}

/// The periods in which a broker has no lag: from when it becomes leader until it fetches again, or
/// holds its successor's HW back. Until then, its log may differ from its successor's.
pub(super) fn terms(timeline: &Timeline, broker: BrokerId) -> impl Iterator<Item = Period> {
    let terms = timeline.progress.terms.iter();
    terms
        .filter(move |it| it.0 == broker)
        .map(move |&(_, term)| {
            let mut spans = timeline.spans_of(broker);
            let hold = spans.find(|it| it.kind == SpanKind::HoldsHw && term.contains(it.start));
            Period {
                end: hold.map(|it| it.start).or(term.end),
                ..term
            }
        })
}
