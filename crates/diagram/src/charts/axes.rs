//! The ranges of the axes, which the clients' charts and compared runs share.

use highwater_core::kafka::ids::Millis;
use highwater_summary::{ClusterStatus, LONG_WAIT};

use super::Charts;
use super::counts::Passages;
use crate::timeline::Pace;
use crate::view::{Panel, Source};

/// The quiet time that the time axis keeps before an incident, and after it.
const QUIET_BEFORE: Millis = Millis(30_000);
const QUIET_AFTER: Millis = Millis(15_000);
/// The first lengths of the time axis during live play, in ms.
const SHORT_LIVE_AXES: [u64; 4] = [30_000, 60_000, 120_000, 180_000];
/// The next length, which then doubles.
const LONG_LIVE_AXIS: u64 = 300_000;
/// A lane is at least this many records high, so that a normal lag of one record looks small.
const MIN_LAG_AXIS: u64 = 20;
/// The same if each send has a bar, and that lag is what there is to see.
const MIN_LAG_AXIS_OF_FEW_SENDS: u64 = 4;

/// The shortest time axis of live play that is at least `length` long.
pub fn live_axis_length(length: Millis) -> Millis {
    let short = SHORT_LIVE_AXES.into_iter().find(|end| length.0 <= *end);
    let doublings = length.0.div_ceil(LONG_LIVE_AXIS).next_power_of_two();
    Millis(short.unwrap_or(LONG_LIVE_AXIS.saturating_mul(doublings)))
}

/// The part of finished runs that covers their incidents: all of them, if they have none.
pub(super) fn incident_range(
    sources: &[Source<'_>],
    passages: &[Passages],
    end: Millis,
) -> (Millis, Millis) {
    let times: Vec<Millis> = sources
        .iter()
        .zip(passages)
        .flat_map(incident_times)
        .collect();
    match times.iter().min().zip(times.iter().max()) {
        Some((first, last)) => (first.since(QUIET_BEFORE), last.plus(QUIET_AFTER).min(end)),
        None => (Millis(0), end),
    }
}

/// The time axis of a frame at `now`. It reaches to `end` unless a late incident moves its start.
pub(super) fn live_range(
    sources: &[Source<'_>],
    passages: &[Passages],
    now: Millis,
    end: Millis,
) -> (Millis, Millis) {
    let first = sources.iter().zip(passages).flat_map(incident_times).min();
    match first.map(|at| at.since(QUIET_BEFORE)) {
        None | Some(Millis(0)) => (Millis(0), end),
        Some(from) => (from, live_end(from, now)),
    }
}

fn live_end(from: Millis, now: Millis) -> Millis {
    let needed = now.since(from).max(QUIET_BEFORE.plus(QUIET_AFTER));
    from.plus(live_axis_length(needed))
}

/// When a fault, the leader or the ISR changed, and when a record failed or waited long.
fn incident_times((source, passages): (&Source<'_>, &Passages)) -> Vec<Millis> {
    let timeline = source.timeline;
    let faults = |status: &ClusterStatus| -> Vec<_> {
        let brokers = timeline.brokers.iter();
        brokers
            .filter_map(|id| Some((*id, status.fault_of(*id)?)))
            .collect()
    };
    let states = source
        .index
        .spans_until(timeline.event_count as u32, |status| {
            let partition = &status.partition;
            let others = (status.controller_down, status.stopping.clone());
            Some((
                faults(status),
                others,
                partition.leader,
                partition.isr.clone(),
            ))
        });
    let begins_with_fault = !states[0].by.0.is_empty();
    let changes = states.iter().skip(usize::from(!begins_with_fault));
    let mut times: Vec<Millis> = changes.map(|state| state.start).collect();

    for panel in [Panel::Acks, Panel::Visibility] {
        for passage in passages.through(panel) {
            let end = passage.lost.or(passage.left).unwrap_or(timeline.end);
            let has_failed = passage.lost.is_some() || passage.left.and(passage.failure).is_some();
            if has_failed || end.since(passage.sent) >= LONG_WAIT {
                times.extend([passage.sent, end]);
            }
        }
    }
    for outage in timeline
        .outages
        .writes
        .iter()
        .chain(&timeline.outages.reads)
    {
        if outage.period.length() >= LONG_WAIT {
            times.extend([
                outage.period.start,
                outage.period.end.unwrap_or(timeline.end),
            ]);
        }
    }
    times.extend(timeline.progress.problems.iter().map(|(at, ..)| *at));
    times
}

/// The extent of every axis.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Axes {
    /// The first and the last millisecond of the time axis.
    pub range: (Millis, Millis),
    /// The number of records from the bottom to the top of a client's chart.
    pub records: u64,
    /// The lag that fills a broker's lane.
    pub lag: u64,
}

impl Charts {
    /// Keeps the axes of an `earlier` frame of live play, except where these charts exceed them.
    pub fn hold_axes(&mut self, earlier: Axes) {
        // A rewind to before the incident keeps the axis, unless it goes beyond its start.
        let (from, to) = earlier.range;
        if let Some(now) = self.present()
            && self.is_cropped
            && (Millis(1)..=now).contains(&from)
        {
            let own = Some(self.range.0).filter(|at| *at > Millis(0));
            let from = own.map_or(from, |own| own.min(from));
            self.range = (from, live_end(from, now).max(to));
        }

        let is_same_start = self.range.0 == from;
        self.held_axes = is_same_start.then_some(earlier);
    }

    pub fn axes(&self) -> Axes {
        let charts = self.sides.iter().flat_map(|side| &side.charts);
        let peak = charts.map(|chart| chart.counts.peak(self.range)).max();
        let records = peak.unwrap_or(0).saturating_sub(self.first_count());
        let strips = self.sides.iter().flat_map(|side| &side.strips);
        let scale = Millis(self.scale_length() as u64);
        let lags = strips.map(|it| it.peak_lag(self.range, scale));
        let lag = lags.max().unwrap_or(0);

        // The run's own peaks would make the axes of live play change in every frame.
        let (records, lag) = if self.form.is_live() {
            let Pace {
                interval,
                records: batch,
            } = self.sides.first().map(|it| it.pace).unwrap_or_default();
            let sends = self.range.1.since(self.range.0).0.checked_div(interval.0);
            let expected = rounded_up(sends.unwrap_or(0).saturating_mul(batch));
            // The sends at both ends of the axis are one more than it has room for.
            let needed = records.saturating_sub(batch);
            (doubled(expected, needed), doubled(MIN_LAG_AXIS, lag))
        } else if self.shows_each_send() {
            (rounded_up(records), lag.max(MIN_LAG_AXIS_OF_FEW_SENDS))
        } else {
            (rounded_up(records), lag.max(MIN_LAG_AXIS))
        };

        let held = self.held_axes.unwrap_or_default();
        Axes {
            range: self.range,
            records: records.max(held.records),
            lag: lag.max(held.lag),
        }
    }

    /// The count at which the y axis starts: that of the lowest line at the left edge.
    pub(super) fn first_count(&self) -> u64 {
        let charts = self.sides.iter().flat_map(|side| &side.charts);
        let clients = charts.filter(|chart| chart.panel != Panel::Lag);
        let counts = clients.map(|chart| chart.counts.before(self.range.0).counted);
        counts.min().unwrap_or(0)
    }
}

/// Rounds up to a number whose half is round too, for the label in the middle of the axis.
fn rounded_up(records: u64) -> u64 {
    let unit = 2 * 10_u64.pow((records / 3).max(1).ilog10());
    records.max(1).div_ceil(unit).saturating_mul(unit)
}

fn doubled(first: u64, needed: u64) -> u64 {
    first.saturating_mul(needed.div_ceil(first).next_power_of_two())
}
