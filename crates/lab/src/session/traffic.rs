//! When a run's `traffic` steps send, and how long the run plays live.

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::Traffic;
use highwater_core::sim::{Impact, Run};
use highwater_summary::LONG_WAIT;

/// How long a step after the traffic may play. It covers a session timeout, so that a crash plays
/// on to its election.
const LATE_STEP_PLAYS_FOR: Millis = Millis(15_000);
/// How long after the last send playback may go on for records that still wait.
const WAITS_PLAY_FOR: Millis = Millis(60_000);

/// A `traffic` step that ran.
#[derive(Clone, Copy, Debug)]
pub(super) struct TrafficPeriod {
    /// The step's index in the scenario.
    pub step: usize,
    pub start: Millis,
    pub traffic: Traffic,
}

impl TrafficPeriod {
    /// The time from the step to its last send at or before `at`. Zero if there is none.
    pub fn duration_until(self, at: Millis) -> Millis {
        let elapsed = at.since(self.start).min(self.traffic.duration()).0;
        Millis(elapsed - elapsed % self.traffic.interval().0.max(1))
    }

    /// The time of the last send, unless a later step replaces this one.
    pub fn end(self) -> Millis {
        self.start.plus(self.duration_until(Millis(u64::MAX)))
    }
}

/// The `traffic` steps of a run, in order.
#[derive(Clone, Debug)]
pub(super) struct TrafficPeriods {
    periods: Vec<TrafficPeriod>,
    /// The time by which the traffic, the waits of its records and the last step have played.
    pub live_end: Millis,
}

impl TrafficPeriods {
    pub fn of(run: &Run, impact: &Impact) -> TrafficPeriods {
        let steps = run.scenario.steps.iter().zip(&run.steps).enumerate();
        let periods = steps.filter_map(|(index, (step, record))| {
            Some(TrafficPeriod {
                step: index,
                start: record.began?,
                traffic: step.action.traffic()?,
            })
        });
        let periods: Vec<_> = periods.collect();

        let last_send = periods.last().map_or(run.end, |period| period.end());
        let waits_end =
            end_of_long_waits(run, impact).clamp(last_send, last_send.plus(WAITS_PLAY_FOR));
        let end = match run.steps.iter().rev().find_map(|step| step.began) {
            Some(last_step) if last_step >= last_send => {
                waits_end.max(last_step.plus(LATE_STEP_PLAYS_FOR))
            }
            _ => waits_end,
        };
        TrafficPeriods {
            periods,
            live_end: end.min(run.end),
        }
    }

    pub fn is_empty(&self) -> bool {
        self.periods.is_empty()
    }

    pub fn begun_by(&self, at: Millis) -> &[TrafficPeriod] {
        &self.periods[..self.periods.partition_point(|period| period.start <= at)]
    }

    /// The step that has begun by `at` and still has a send to make.
    pub fn running_at(&self, at: Millis) -> Option<TrafficPeriod> {
        let latest = *self.begun_by(at).last()?;
        (at < latest.end()).then_some(latest)
    }
}

/// When the last record stops waiting for its ack or to become readable. The few ms that every
/// record takes do not count.
fn end_of_long_waits(run: &Run, impact: &Impact) -> Millis {
    let waits = impact.writes.iter().flat_map(|write| {
        let ack = write.ack.as_ref().map(|wait| (wait.start, wait.end));
        let hidden = write.hidden.as_ref();
        ack.into_iter()
            .chain(hidden.map(|wait| (wait.start, wait.end.or(write.discarded_at()))))
    });
    let ends = waits.filter_map(|(start, end)| match end {
        Some(end) => (end.since(start) >= LONG_WAIT).then_some(end),
        None => Some(run.end),
    });
    ends.max().unwrap_or_default()
}
