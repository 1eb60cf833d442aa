//! Adds, moves and removes steps without shifting the others.
//!
//! An `after` or `then` step moves with its predecessor. If it gets a different predecessor, it is pinned to the
//! time at which it last ran.

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::value::{Action, Scenario, Step, When};
use highwater_core::scenario::{Counted, Expected, ScriptError};
use highwater_core::sim::StepRecord;

/// Whether a script was rejected for having too many steps.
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

/// Returns the start time of each step. A step that never ran gets its `at` time, or else the previous step's time.
pub fn times(scenario: &Scenario, records: &[StepRecord]) -> Vec<Millis> {
    let mut last = Millis(0);
    (0..scenario.steps.len())
        .map(|index| {
            let began = records.get(index).and_then(|record| record.began);
            let written = match scenario.steps.get(index).map(|step| step.when) {
                Some(When::At(at)) => Some(at),
                _ => None,
            };
            last = began.or(written).unwrap_or(last);
            last
        })
        .collect()
}

/// Inserts a step at `at`, after any others in that millisecond. Returns its index.
pub fn add(scenario: &mut Scenario, times: &[Millis], mut action: Action, at: Millis) -> usize {
    let place = times.iter().take_while(|time| **time <= at).count();
    pin(scenario, times, place);
    // A `start` step inserted before a send must not wait for its broker. The send would interrupt the wait, which
    // would be reported as a timeout.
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

/// Moves the step at `index` to `at`. Returns its new index, or `None` if there is no such step.
pub fn move_to(
    scenario: &mut Scenario,
    times: &[Millis],
    index: usize,
    at: Millis,
) -> Option<usize> {
    if index >= scenario.steps.len() {
        return None;
    }
    // If the move keeps the steps in order, change only this step's time. The `after` and `then` steps that follow it
    // move too: for example, `then await-fenced 1` stays right after `kill 1`.
    let fixed = |(step, time): (&Step, &Millis)| matches!(step.when, When::At(_)).then_some(*time);
    let rest = scenario.steps.iter().zip(times).skip(index + 1);
    let next = rest.filter_map(fixed).next();
    let before = index.checked_sub(1).and_then(|last| times.get(last));
    if before.is_none_or(|before| *before <= at) && next.is_none_or(|next| at <= next) {
        scenario.steps[index].when = When::At(at);
        return Some(index);
    }
    pin(scenario, times, index.saturating_add(1));
    let step = scenario.steps.remove(index);
    let mut others = times.to_vec();
    if index < others.len() {
        others.remove(index);
    }
    // If other steps already run at the new time, keep the moved step's original order relative to them.
    let earlier = others.iter().take_while(|time| **time < at).count();
    let same = others
        .iter()
        .skip(earlier)
        .take_while(|time| **time == at)
        .count();
    let place = index
        .clamp(earlier, earlier.saturating_add(same))
        .min(scenario.steps.len());
    pin(scenario, &others, place);
    scenario.steps.insert(
        place,
        Step {
            when: When::At(at),
            action: step.action,
        },
    );
    Some(place)
}

/// Removes the step at `index`. Returns whether it existed.
pub fn remove(scenario: &mut Scenario, times: &[Millis], index: usize) -> bool {
    if index >= scenario.steps.len() {
        return false;
    }
    pin(scenario, times, index.saturating_add(1));
    scenario.steps.remove(index);
    true
}

/// Turns a relative step into an `at` step, at the time when it last ran.
fn pin(scenario: &mut Scenario, times: &[Millis], index: usize) {
    let (Some(step), Some(time)) = (scenario.steps.get_mut(index), times.get(index)) else {
        return;
    };
    if !matches!(step.when, When::At(_)) {
        step.when = When::At(*time);
    }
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
    fn a_dragged_step_passes_its_neighbours_and_becomes_a_time() {
        let (mut s, times) = scenario(&[
            When::At(Millis(0)),
            When::Settled,
            When::After(Millis(5)),
            When::At(Millis(2000)),
        ]);
        assert_eq!(move_to(&mut s, &times, 1, Millis(2500)), Some(3));
        assert_eq!(
            order(&s),
            [
                (0, When::At(Millis(0))),
                (2, When::At(Millis(805))), // pinned, because its predecessor moved
                (3, When::At(Millis(2000))),
                (1, When::At(Millis(2500))),
            ]
        );
    }

    #[test]
    fn relative_steps_move_with_their_predecessor() {
        let at = |ms| When::At(Millis(ms));
        let (mut s, times) = scenario(&[at(0), at(500), When::Settled, at(9000)]);
        assert_eq!(move_to(&mut s, &times, 1, Millis(3000)), Some(1));
        assert_eq!(
            order(&s),
            [(0, at(0)), (1, at(3000)), (2, When::Settled), (3, at(9000))]
        );
    }

    #[test]
    fn a_step_stays_on_its_side_within_a_millisecond() {
        let at = When::At(Millis(7));
        let (mut s, times) = scenario(&[at, at, at]);
        assert_eq!(move_to(&mut s, &times, 1, Millis(7)), Some(1));
        assert_eq!(order(&s), [(0, at), (1, at), (2, at)]);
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

    #[test]
    fn removing_keeps_the_times_of_the_others_and_refuses_what_is_not_there() {
        let (mut s, times) = scenario(&[When::At(Millis(0)), When::Settled, When::Settled]);
        assert!(remove(&mut s, &times, 0));
        assert_eq!(order(&s), [(1, When::At(Millis(800))), (2, When::Settled)]);
        assert!(!remove(&mut s, &times, 9));
        assert_eq!(move_to(&mut s, &times, 9, Millis(1)), None);
    }
}
