//! Replays a recording of a timed script. Each step's resulting state is compared just before the next step begins.

use super::compare::compare_state;
use super::driver::{Driver, Observe, Watch};
use super::report::StepReport;
use super::step_result;
use crate::kafka::ids::Millis;
use crate::scenario::Scenario;
use crate::scenario::trace::{Known, Trace};
use crate::sim::run;

pub(super) fn replay(
    trace: &Trace,
    scenario: &Scenario,
    observe: &mut Observe<'_>,
    watch: &mut Watch<'_>,
) -> Vec<StepReport> {
    // Run the whole script first, to learn when each step begins and what its final outcome is. A transaction's commit
    // can still fail after later steps have begun.
    let run = run(scenario);
    let mut driver = Driver::new(scenario, observe);
    let mut known = Known::at_start(trace);
    watch(None, &driver.simulation, &driver.recorder);
    let mut reports = vec![compare_state(trace, None, &known, &driver.simulation)];
    for (index, step) in trace.steps.iter().enumerate() {
        let next = run.steps.get(index + 1).and_then(|next| next.began);
        driver.run_until(next.map_or(run.end, |at| at.since(Millis(1))));
        known.after(trace, step);
        let simulation = &driver.simulation;
        watch(Some(step.index), simulation, &driver.recorder);
        let mut report = compare_state(trace, Some(step), &known, simulation);
        if let Some(recorded) = &step.result {
            report.values.push(step_result::compare(
                recorded,
                run.steps.get(index),
                &[],
                simulation,
            ));
        }
        reports.push(report);
    }
    reports
}
