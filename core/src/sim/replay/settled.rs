//! Replays a recording whose steps have no scheduled times: the real cluster was left to settle
//! after each step.
//!
//! Recorded times matter only where they decide the order of two timeouts.

use super::compare::compare_state;
use super::driver::{Driver, Observe, Watch};
use super::observation::ack;
use super::report::StepReport;
use super::step_result;
use crate::kafka::error::KafkaError;
use crate::kafka::ids::Millis;
use crate::kafka::rules::ControllerKind;
use crate::scenario::trace::{Ack, Known, Trace, TraceStep};
use crate::scenario::value::{AWAIT_LIMIT, Action, Scenario};

/// A send that failed with REQUEST_TIMED_OUT.
struct Timeout<'a> {
    id: &'a String,
    /// When the send timed out, in the recording's time rather than the simulation's.
    at: Millis,
}

/// Performs the recorded steps one by one. Returns a report for the start and for each step.
pub(super) fn replay(
    trace: &Trace,
    mut scenario: Scenario,
    observe: &mut Observe<'_>,
    watch: &mut Watch<'_>,
) -> Vec<StepReport> {
    scenario.steps.clear();
    let mut driver = Driver::new(&scenario, observe);
    let mut known = Known::at_start(trace);
    driver.settle();
    watch(None, &driver.simulation, &driver.recorder);
    let mut reports = vec![compare_state(trace, None, &known, &driver.simulation)];

    let mut previous_at = Millis(0);
    for (index, step) in trace.steps.iter().enumerate() {
        let next = trace.steps.get(index + 1);
        preserve_fencing_order(&mut driver, step, step.at.since(previous_at));
        previous_at = step.at;

        // Sends must time out on the same side of the step as they did in the recording.
        let (before, after): (Vec<_>, Vec<_>) =
            timeouts(trace, step).partition(|timeout| timeout.at < step.at);
        await_timeouts(&mut driver, &before);
        align_with_timeouts(&mut driver, &after, step.at);

        let first_event = driver.recorder.events.len();
        driver.perform(&step.actions);
        if let Some(wait) = heartbeat_wait(trace, step) {
            driver.run_until(driver.simulation.now.plus(wait));
        }
        known.after(trace, step);

        let compare = |driver: &Driver<'_>| compare_step(trace, step, &known, driver, first_event);
        // If the recording may show the state before the metadata arrived, accept that state when
        // it matches.
        let observed_early =
            may_precede_metadata(trace, step, next) && compare(&driver).differences().count() == 0;
        if !observed_early {
            driver.settle_for(quiet_time(trace, step, next));
            await_timeouts(&mut driver, &after);
        }

        watch(Some(step.index), &driver.simulation, &driver.recorder);
        reports.push(compare(&driver));
    }
    reports
}

/// Compares the state after `step`, and its result. The step's events begin at `first_event`.
fn compare_step(
    trace: &Trace,
    step: &TraceStep,
    known: &Known,
    driver: &Driver<'_>,
    first_event: usize,
) -> StepReport {
    let Driver {
        simulation,
        recorder,
        ..
    } = driver;
    let mut report = compare_state(trace, Some(step), known, simulation);
    if let Some(recorded) = &step.result {
        let events = &recorder.events[first_event..];
        report.values.push(step_result::compare(
            recorded,
            recorder.steps.last(),
            events,
            simulation,
        ));
    }
    report
}

/// Returns the time between `step` and `next` in the recording, if it may have been too short for
/// the real cluster to reach a stable state.
pub fn short_pause(trace: &Trace, step: &TraceStep, next: &TraceStep) -> Option<Millis> {
    if may_precede_metadata(trace, step, Some(next)) {
        return Some(Millis(0));
    }
    Some(quiet_time(trace, step, Some(next))).filter(|quiet| *quiet < trace.settings.settle)
}

/// How long the cluster must be quiet after `step`: the `settle` time, capped by the recorded gap
/// before `next`.
fn quiet_time(trace: &Trace, step: &TraceStep, next: Option<&TraceStep>) -> Millis {
    let gap = next
        .map(|next| next.at.since(step.at))
        .filter(|gap| *gap > Millis(0));
    gap.map_or(trace.settings.settle, |gap| gap.min(trace.settings.settle))
}

/// Whether the state after `step` may have been recorded before a restarted broker received its
/// metadata.
///
/// A ZooKeeper controller sends the metadata some time after the broker registers. If the next step
/// waits for the ISR, the recording may have moved on by then.
fn may_precede_metadata(trace: &Trace, step: &TraceStep, next: Option<&TraceStep>) -> bool {
    trace.settings.rules.controller == ControllerKind::ZooKeeper
        && matches!(step.actions[..], [Action::Start { .. }])
        && next.is_some_and(|next| matches!(next.actions[..], [Action::AwaitIsr(_)]))
}

/// Waits one heartbeat interval before killing a broker, if another dead broker is not yet fenced
/// and the recording paused at least that long.
///
/// Sessions expire in the order of their last heartbeats, so the broker that died first is then
/// fenced first.
fn preserve_fencing_order(driver: &mut Driver<'_>, step: &TraceStep, recorded_pause: Millis) {
    let kills = |action: &Action| matches!(action, Action::Kill(_) | Action::PowerLoss { .. });
    let cluster = &driver.simulation.cluster;
    let heartbeat = cluster.settings.heartbeat_interval;
    let is_fenced = |id| cluster.controller.brokers.get(&id).is_none_or(|b| b.fenced);
    let undetected = cluster
        .brokers
        .iter()
        .any(|b| !b.is_up() && !is_fenced(b.id));

    if undetected && recorded_pause >= heartbeat && step.actions.iter().any(kills) {
        driver.run_until(driver.simulation.now.plus(heartbeat));
    }
}

/// The time to wait after `step` if it restores a broker's links. A real broker sends its queued
/// heartbeat as soon as it reconnects, while the model's next one can fall after the observation.
pub fn heartbeat_wait(trace: &Trace, step: &TraceStep) -> Option<Millis> {
    matches!(step.actions[..], [Action::Heal(_)]).then_some(trace.settings.heartbeat_interval)
}

/// Delays a step until the pending sends are as close to their timeouts as they were in the
/// recording.
///
/// Otherwise, if the step kills a broker, the session expiry and a send's timeout could occur in
/// the wrong order.
fn align_with_timeouts(driver: &mut Driver<'_>, timeouts: &[Timeout<'_>], step_at: Millis) {
    let simulation = &driver.simulation;
    let starts = timeouts.iter().filter_map(|timeout| {
        let send = simulation.progress.named.get(timeout.id)?;
        let call = simulation.cluster.producer.calls.get(send.0 as usize)?;
        let deadline = call.called_at.plus(call.timeout);
        deadline.0.checked_sub(timeout.at.since(step_at).0)
    });
    if let Some(start) = starts.min() {
        driver.run_until(Millis(start));
    }
}

/// Returns the sends that the recording first shows as timed out after `step`.
fn timeouts<'a>(trace: &'a Trace, step: &'a TraceStep) -> impl Iterator<Item = Timeout<'a>> {
    let deadline = move |id: &String| {
        trace
            .steps
            .iter()
            .find_map(|sent| match sent.actions.first() {
                Some(Action::Produce(produce)) if produce.id.as_ref() == Some(id) => Some(
                    sent.at
                        .plus(produce.timeout.unwrap_or(trace.settings.request_timeout)),
                ),
                _ => None,
            })
    };

    let acks = step.observed.acks.iter();
    acks.filter(|(_, ack)| **ack == Ack::Error(KafkaError::RequestTimedOut))
        .map(move |(id, _)| Timeout {
            id,
            at: deadline(id).unwrap_or(step.at),
        })
}

/// Runs until none of these sends is pending, then lets the cluster settle.
fn await_timeouts(driver: &mut Driver<'_>, timeouts: &[Timeout<'_>]) {
    if timeouts.is_empty() {
        return;
    }
    let limit = driver.simulation.now.plus(AWAIT_LIMIT);
    for timeout in timeouts {
        while ack(&driver.simulation, timeout.id) == Some(Ack::Pending) && driver.advance(limit) {}
    }
    driver.settle();
}
