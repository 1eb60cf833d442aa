//! Replays a recording of a timed script. Each step's resulting state is compared just before the
//! next step begins.

use super::compare::compare_state;
use super::driver::{Driver, Observe, Watch};
use super::report::StepReport;
use super::{expiry_order, step_result};
use crate::kafka::ids::{BrokerId, Millis};
use crate::scenario::Scenario;
use crate::scenario::trace::{Known, Trace};
use crate::sim::{Run, run};

/// Returns the step reports, and the order of fencing tied sessions that best fits the recording
/// (empty for the default).
pub(super) fn replay(
    trace: &Trace,
    scenario: &Scenario,
    observe: &mut Observe<'_>,
    watch: &mut Watch<'_>,
) -> (Vec<StepReport>, Vec<BrokerId>) {
    // Run the whole script first, to learn when each step begins and what its final outcome is. A
    // transaction's commit can still fail after later steps have begun.
    let run = run(scenario);
    let order = best_expiry_order(trace, &run);
    (
        replay_with_expiry_order(&order, trace, &run, observe, watch),
        order,
    )
}

fn best_expiry_order(trace: &Trace, run: &Run) -> Vec<BrokerId> {
    let differing = |order: &[BrokerId]| {
        let steps = replay_with_expiry_order(order, trace, run, &mut |_, _| {}, &mut |_, _, _| {});
        steps.iter().flat_map(StepReport::differences).count()
    };
    let alternatives = expiry_order::alternative_orders(run);
    if alternatives.is_empty() || differing(&[]) == 0 {
        return Vec::new();
    }

    let orders = std::iter::once(Vec::new()).chain(alternatives);
    orders
        .min_by_key(|order| differing(order))
        .unwrap_or_default()
}

fn replay_with_expiry_order(
    expiry_order: &[BrokerId],
    trace: &Trace,
    run: &Run,
    observe: &mut Observe<'_>,
    watch: &mut Watch<'_>,
) -> Vec<StepReport> {
    let mut driver = Driver::new(&run.scenario, observe);
    driver.expiry_order = expiry_order;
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
