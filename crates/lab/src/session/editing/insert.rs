//! Inserts a step into a scenario at a given simulated time.
//!
//! An `after` or `then` step is timed relative to the previous step, so inserting a step before it
//! would shift it. To prevent that, it becomes an `at` step with its start time in the last run.

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::value::{Action, Scenario, Step, When};
use highwater_core::scenario::{Counted, Expected, ScriptError};
use highwater_core::sim::StepRecord;

pub fn exceeds_step_limit(errors: &[ScriptError]) -> bool {
    errors.iter().any(|error| {
        matches!(
            error.expected,
            Expected::AtMost {
                what: Counted::Steps,
                ..
            }
        )
    })
}

/// Returns the start time of each step. A step that never ran gets its `at` time, or else the
/// previous step's time.
pub fn times(scenario: &Scenario, records: &[StepRecord]) -> Vec<Millis> {
    let mut last = Millis(0);
    let mut times = Vec::with_capacity(scenario.steps.len());
    for (index, step) in scenario.steps.iter().enumerate() {
        let began = records.get(index).and_then(|record| record.began);
        last = match (began, step.when) {
            (Some(at), _) | (None, When::At(at)) => at,
            _ => last,
        };
        times.push(last);
    }
    times
}

/// Inserts a step at `at`, after any others in that millisecond. Returns its index.
pub fn add(scenario: &mut Scenario, times: &[Millis], mut action: Action, at: Millis) -> usize {
    let place = times.iter().take_while(|time| **time <= at).count();
    if let (Some(next), Some(time)) = (scenario.steps.get_mut(place), times.get(place))
        && !matches!(next.when, When::At(_))
    {
        next.when = When::At(*time);
    }

    // A `start` step inserted before a send must not wait for its broker. The send would interrupt
    // the wait, which would be reported as a timeout.
    if let Action::Start { wait, .. } = &mut action
        && let Some(Step {
            action: Action::Produce(_),
            ..
        }) = scenario.steps.get(place)
    {
        *wait = false;
    }

    let step = Step {
        when: When::At(at),
        action,
    };
    let place = place.min(scenario.steps.len());
    scenario.steps.insert(place, step);
    place
}

#[cfg(test)]
mod tests {
    use super::*;
    use highwater_core::kafka::ids::BrokerId;

    fn scenario(whens: &[When]) -> (Scenario, Vec<Millis>) {
        let mut clock = Millis(0);
        let mut times = Vec::new();
        let mut steps = Vec::new();
        for (index, when) in whens.iter().enumerate() {
            clock = match when {
                When::At(at) => *at,
                When::After(pause) => clock.plus(*pause),
                When::Settled => clock.plus(Millis(800)),
            };
            times.push(clock);
            steps.push(Step {
                when: *when,
                action: Action::Kill(BrokerId(index as u32)),
            });
        }
        let scenario = Scenario {
            steps,
            ..Scenario::default()
        };
        (scenario, times)
    }

    fn order(scenario: &Scenario) -> Vec<(u32, When)> {
        scenario
            .steps
            .iter()
            .map(|step| match step.action {
                Action::Kill(BrokerId(id)) => (id, step.when),
                _ => (99, step.when),
            })
            .collect()
    }

    #[test]
    fn inserting_before_a_relative_step_pins_it() {
        let (mut s, times) = scenario(&[When::At(Millis(0)), When::Settled]);
        assert_eq!(add(&mut s, &times, Action::Check, Millis(100)), 1);
        assert_eq!(
            order(&s),
            [
                (0, When::At(Millis(0))),
                (99, When::At(Millis(100))),
                (1, When::At(Millis(800)))
            ]
        );
    }
}
