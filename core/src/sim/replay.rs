//! Replays a recording of a real cluster step by step, and compares the model's state with the
//! recorded one.
//!
//! [`report`] lists every value, compared or not. [`replay`] and its variants keep only counts and
//! differences.

mod compare;
mod driver;
mod expiry_order;
mod notation;
mod observation;
mod report;
mod scheduled;
mod settled;
mod step_result;

pub use compare::compare_state;
pub use observation::observe;
pub use report::{ComparedValue, Difference, Omission, Report, StepComparison, StepReport};
pub use settled::short_pause;

use super::event_log::Recorder;
use super::simulation::Simulation;
use crate::kafka::ids::Millis;
use crate::scenario::trace::Trace;
use driver::{Observe, Watch};

/// How many timings of the leader's periodic check for lagging followers a replay tries, to find
/// the best fit.
pub const TICK_PHASES: u64 = 8;

/// Replays a recording of a real cluster, timing the periodic ISR check so that the model fits it
/// best.
///
/// A recording does not show when a broker's `isr-expiration` task ran, yet that decides whether
/// followers leave the ISR together or one by one. Of the timings tried, the first with the fewest
/// differences is used.
pub fn report(trace: &Trace) -> Report {
    let period = trace.settings.lag_check_period().0;
    let with_phase = |index: u64| {
        report_with(
            trace,
            Millis(period * index / TICK_PHASES),
            &mut |_, _| {},
            &mut |_, _, _| {},
        )
    };

    let mut best = with_phase(0);
    for index in 1..TICK_PHASES {
        if best.differing() == 0 {
            break;
        }
        let candidate = with_phase(index);
        if candidate.differing() < best.differing() {
            best = candidate;
        }
    }
    best
}

/// Replays a recording with a given time shift (phase) of the periodic ISR check.
///
/// `observe` is called with the initial state and after every input. `watch` is called with each
/// state that is compared and its step's index, which is `None` for the initial state.
pub fn report_with(
    trace: &Trace,
    isr_tick_phase: Millis,
    observe: &mut Observe<'_>,
    watch: &mut Watch<'_>,
) -> Report {
    let mut scenario = trace.scenario();
    scenario.settings.isr_tick_phase = isr_tick_phase;
    let (steps, expiry_order) = if trace.schedule.is_empty() {
        (settled::replay(trace, scenario, observe, watch), Vec::new())
    } else {
        scheduled::replay(trace, &scenario, observe, watch)
    };
    Report {
        isr_tick_phase,
        steps,
        expiry_order,
        partition_records: trace.partition_history.len(),
    }
}

/// Replays a recording of a real cluster, and compares the model with it at the start and after
/// each step.
pub fn replay(trace: &Trace) -> Vec<StepComparison> {
    report(trace).comparisons()
}

/// Like [`replay`], and also returns the time shift of the periodic ISR check that fitted best.
pub fn replay_best(trace: &Trace) -> (Millis, Vec<StepComparison>) {
    let report = report(trace);
    (report.isr_tick_phase, report.comparisons())
}

/// Like [`replay`], with a given time shift of the periodic ISR check.
pub fn replay_with(trace: &Trace, isr_tick_phase: Millis) -> Vec<StepComparison> {
    replay_watched(trace, isr_tick_phase, |_, _, _| ())
}

/// Like [`replay_with`], with the `watch` callback of [`report_with`].
pub fn replay_watched(
    trace: &Trace,
    isr_tick_phase: Millis,
    watch: impl FnMut(Option<u64>, &Simulation, &Recorder),
) -> Vec<StepComparison> {
    replay_observed(trace, isr_tick_phase, &mut |_, _| {}, watch)
}

/// Like [`replay_with`], with both callbacks of [`report_with`].
pub fn replay_observed(
    trace: &Trace,
    isr_tick_phase: Millis,
    observe: &mut Observe<'_>,
    mut watch: impl FnMut(Option<u64>, &Simulation, &Recorder),
) -> Vec<StepComparison> {
    report_with(trace, isr_tick_phase, observe, &mut watch).comparisons()
}
