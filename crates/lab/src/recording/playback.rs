//! Writes a trace as an ordinary script, which the lab can play and edit.

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::trace::{Ack, Known, Trace};
use highwater_core::scenario::{Action, Scenario, Step, When};
use highwater_core::sim::{self, Instant, replay};

pub(super) struct Playback {
    pub scenario: Scenario,
    /// For each step of the trace, the index of its last step in the script.
    pub last_steps: Vec<usize>,
}

impl Playback {
    /// Keeps the recorder's short pauses only if they bring the run closer to the recording.
    pub fn of(trace: &Trace, isr_tick_phase: Millis) -> Playback {
        let [settled, hurried] =
            [false, true].map(|short_pauses| script(trace, isr_tick_phase, short_pauses));
        match settled.differences(trace) {
            count @ 1.. if hurried.differences(trace) < count => hurried,
            _ => settled,
        }
    }

    /// Counts the recorded values that the run does not have just before the following step.
    fn differences(&self, trace: &Trace) -> usize {
        let run = sim::run(&self.scenario);
        let mut known = Known::at_start(trace);
        let mut count = 0;
        for (step, last) in trace.steps.iter().zip(&self.last_steps) {
            known.after(trace, step);
            let next = run
                .steps
                .get(last + 1)
                .and_then(|next| run.events.get(next.event?.0 as usize));
            let state = run.at(next.map_or(run.end(), |event| Instant {
                at: event.at,
                position: event.sequence,
            }));
            count += replay::compare_state(trace, Some(step), &known, &state.simulation)
                .differences()
                .count();
        }
        count
    }
}

fn script(trace: &Trace, isr_tick_phase: Millis, short_pauses: bool) -> Playback {
    let mut scenario = trace.scenario();
    scenario.settings.isr_tick_phase = isr_tick_phase;
    if !trace.schedule.is_empty() {
        return Playback {
            scenario,
            last_steps: (0..trace.steps.len()).collect(),
        };
    }
    scenario.steps.clear();
    let mut last_steps = Vec::new();
    let mut previous = None;
    for step in &trace.steps {
        let mut pause = previous
            .replace(step)
            .filter(|_| short_pauses)
            .and_then(|previous| replay::short_pause(trace, previous, step));
        // The script waits for a timeout at the step after which it was first observed.
        let timed_out = step
            .observed
            .acks
            .iter()
            .filter(|(_, ack)| **ack == Ack::Error(KafkaError::RequestTimedOut));
        let waits = timed_out.map(|(id, _)| Action::AwaitAck(id.clone()));
        for action in step.actions.iter().cloned().chain(waits) {
            let when = pause.take().map_or(When::Settled, When::After);
            scenario.steps.push(Step { when, action });
        }
        last_steps.push(scenario.steps.len().saturating_sub(1));
    }
    // Lets the last step settle too.
    scenario.steps.push(Step {
        when: When::Settled,
        action: Action::Check,
    });
    Playback {
        scenario,
        last_steps,
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use highwater_core::scenario::trace;

    use super::*;

    #[test]
    fn the_played_run_passes_through_every_recorded_state() {
        let mut differing = Vec::new();
        for entry in fs::read_dir("../../core/cases/cluster-traces").unwrap() {
            let path = entry.unwrap().path();
            if path
                .extension()
                .is_some_and(|extension| extension == "json")
            {
                let trace = trace::read(&fs::read_to_string(path).unwrap()).unwrap();
                let playback = Playback::of(&trace, replay::report(&trace).isr_tick_phase);
                if playback.differences(&trace) > 0 {
                    differing.push(trace.id);
                }
            }
        }
        assert!(differing.is_empty(), "{differing:?}");
    }
}
