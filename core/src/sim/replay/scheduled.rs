//! Replays a recorded script at its own times and compares the state just before each following step.

use super::compare::compare;
use super::words::Words;
use super::{Difference, Observe, StepComparison, pass};
use crate::kafka::ids::Millis;
use crate::scenario::trace::{Known, StepResult, Trace};
use crate::scenario::value::StepOutcome;
use crate::sim::{Recorder, Simulation, run};

pub(super) fn replay(
    trace: &Trace,
    isr_tick_phase: Millis,
    observe: &mut Observe<'_>,
    mut watch: impl FnMut(Option<u64>, &Simulation, &Recorder),
) -> Vec<StepComparison> {
    let mut scenario = trace.scenario();
    scenario.settings.isr_tick_phase = isr_tick_phase;
    // A first run tells when each step begins and how it ends; a commit can fail after later steps have begun.
    let run = run(&scenario);
    let mut recorder = Recorder::default();
    let mut simulation = Simulation::new(&scenario, &mut recorder);
    let mut known = Known::at_start(trace);
    observe(&simulation, &recorder.events);
    watch(None, &simulation, &recorder);
    let mut comparisons = vec![compare(None, &simulation, &recorder, &known, None)];
    for (index, (step, record)) in trace.steps.iter().zip(&run.steps).enumerate() {
        let next = run.steps.get(index + 1).and_then(|next| next.began);
        pass(
            next.map_or(run.end, |at| at.since(Millis(1))),
            &mut simulation,
            &mut recorder,
            observe,
        );
        known.after(trace, step);
        watch(Some(step.index), &simulation, &recorder);
        let mut comparison = compare(Some(step.index), &simulation, &recorder, &known, None);
        if let Some(recorded) = &step.result {
            let model = match record.outcome {
                StepOutcome::Impossible(reason) => reason.to_owned(),
                StepOutcome::Error(error) => StepResult::Done(Some(error)).words(),
                _ => StepResult::Done(None).words(),
            };
            comparison.compared += 1;
            if recorded.words() != model {
                comparison.differences.push(Difference {
                    name: "result".to_owned(),
                    recorded: recorded.words(),
                    model,
                });
            }
        }
        comparisons.push(comparison);
    }
    comparisons
}
