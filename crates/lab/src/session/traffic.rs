//! When a run's `traffic` steps send, and how long the run plays live.

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::Traffic;
use highwater_core::sim::Run;

/// How long a step after the traffic may play. It covers a session timeout, so that a crash plays
/// on to its election.
const LATE_STEP_PLAYS_FOR: Millis = Millis(15_000);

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
pub(super) struct TrafficPeriods(Vec<TrafficPeriod>);

impl TrafficPeriods {
    pub fn of(run: &Run) -> TrafficPeriods {
        let steps = run.scenario.steps.iter().zip(&run.steps).enumerate();
        let periods = steps.filter_map(|(index, (step, record))| {
            Some(TrafficPeriod {
                step: index,
                start: record.began?,
                traffic: step.action.traffic()?,
            })
        });
        TrafficPeriods(periods.collect())
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn begun_by(&self, at: Millis) -> &[TrafficPeriod] {
        &self.0[..self.0.partition_point(|period| period.start <= at)]
    }

    /// The step that has begun by `at` and still has a send to make.
    pub fn running_at(&self, at: Millis) -> Option<TrafficPeriod> {
        let latest = *self.begun_by(at).last()?;
        (at < latest.end()).then_some(latest)
    }

    /// The time by which both the traffic and the last step of `run` have played.
    pub fn live_end(&self, run: &Run) -> Millis {
        let last_send = self.0.last().map_or(run.end, |period| period.end());
        let end = match run.steps.iter().rev().find_map(|step| step.began) {
            Some(last_step) if last_step >= last_send => last_step.plus(LATE_STEP_PLAYS_FOR),
            _ => last_send,
        };
        end.min(run.end)
    }
}
