//! The ranges of the axes, which compared runs share.

use highwater_core::kafka::ids::Millis;
use highwater_summary::{ClusterStatus, LONG_WAIT, Service};

use super::passages::Passages;
use super::periods::{Times, intersection};
use super::{Charts, Harm, Lag};
use crate::view::Source;

/// The quiet time that the time axis keeps before an incident, and after it.
const QUIET_BEFORE: Millis = Millis(30_000);
const QUIET_AFTER: Millis = Millis(15_000);
/// The first lengths of the time axis during live play, in ms.
const SHORT_LIVE_AXES: [u64; 4] = [30_000, 60_000, 120_000, 180_000];
/// The next length, which then doubles.
const LONG_LIVE_AXIS: u64 = 300_000;
/// The plot is at least this many records high, so that a normal lag of one record looks small.
const MIN_LAG_AXIS: u64 = 20;
/// The same if each send has a bar, and that lag is what there is to see.
const MIN_LAG_AXIS_OF_FEW_SENDS: u64 = 4;
/// The width of a narrow time axis. A lag that lasts for less than a pixel does not set the scale.
const AXIS_PIXELS: u64 = 300;

/// The shortest time axis of live play that is at least `length` long.
pub fn live_axis_length(length: Millis) -> Millis {
    let short = SHORT_LIVE_AXES.into_iter().find(|end| length.0 <= *end);
    let doublings = length.0.div_ceil(LONG_LIVE_AXIS).next_power_of_two();
    Millis(short.unwrap_or(LONG_LIVE_AXIS.saturating_mul(doublings)))
}

/// The part of finished runs that covers their incidents: all of them, if they have none.
pub(super) fn incident_range(sources: &[Source<'_>], passages: &[Passages], end: Millis) -> Times {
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
) -> Times {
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

    for service in [Service::Writes, Service::Reads] {
        for passage in passages.through(service) {
            let end = passage.lost.or(passage.left).unwrap_or(timeline.end);
            let has_failed = passage.lost.is_some() || passage.has_failed();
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
    pub range: Times,
    /// The number of records from the bottom to the top of the plot.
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

        if self.range.0 == from {
            self.held_lag = earlier.lag;
        }
    }

    pub fn axes(&self) -> Axes {
        let visible = Millis(self.scale_length() as u64 / AXIS_PIXELS);
        let followers = self.runs.iter().flat_map(|run| &run.lag.followers);
        let peaks = followers.flat_map(|follower| {
            // A replica outside the ISR can fall behind without bounds, and would dwarf the rest.
            let lost = follower.areas.iter().filter(|(_, it)| *it == Harm::Lost);
            let lost: Vec<Times> = lost.map(|(times, _)| *times).collect();
            [&follower.in_isr, &lost].map(|periods| {
                let periods = intersection(periods, &[self.range]);
                let peak = |lag: &Lag| lag.peak(&periods, visible);
                peak(&follower.lags.hw).max(peak(&follower.lags.leo))
            })
        });
        let peak = peaks.max().unwrap_or(0);

        let lag = if self.form.is_live() {
            // The run's own peak would change the scale in every frame.
            MIN_LAG_AXIS.saturating_mul(peak.div_ceil(MIN_LAG_AXIS).next_power_of_two())
        } else if self.allows_bars() {
            rounded_up(peak.max(MIN_LAG_AXIS_OF_FEW_SENDS))
        } else {
            rounded_up(peak.max(MIN_LAG_AXIS))
        };
        Axes {
            range: self.range,
            lag: lag.max(self.held_lag),
        }
    }
}

/// Rounds up to one significant digit, or to one and a half: 4, 15, 40, 150.
fn rounded_up(records: u64) -> u64 {
    let power = 10_u64.pow(records.max(1).ilog10());
    let unit = if records < 2 * power {
        power.div_ceil(2)
    } else {
        power
    };
    records.div_ceil(unit).saturating_mul(unit)
}
