//! Replays a recording of a real cluster step by step, and compares the model's state with the
//! recorded one.
//!
//! [`report()`] lists every value, compared or not.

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
pub(crate) use notation::named_values;
pub use observation::observe;
pub use report::{ComparedValue, Omission, Report, StepComparison, StepReport};
pub use settled::{heartbeat_wait, short_pause};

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
