//! Checks that the cause line names the fault that began each outage in the tiles.

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::message::Node;
use highwater_core::scenario::value::StepOutcome;
use highwater_core::scenario::{Action, Scenario, When};
use highwater_summary::answer::Period;
use highwater_summary::{
    Answer, Fault, FaultKind, Finding, LONG_WAIT, NOTICEABLE, NamedFault, OutageFinding, Service,
};

use super::history::History;
use super::window::Window;
use crate::claims::send_step;
use crate::{Case, SummarizedRun};

/// Checks each client's longest outage, if it lasted a second. An outage that ended needs no cause
/// beside one that does not. Returns the number of faults that began with an outage.
///
/// # Errors
///
/// Fails if the outage does not begin without the faults that began with it, lasted a second, are
/// no slowdowns and go unnamed.
pub fn check_named(case: &Case, history: &History<'_>, answer: &Answer) -> Result<u64, String> {
    let is_stopped = answer.writes.has_ongoing_outage() || answer.reads.endless;
    let mut checked = 0;
    for (service, availability) in [
        (Service::Writes, answer.writes),
        (Service::Reads, answer.reads),
    ] {
        let Some(outage) = availability.longest_outage else {
            continue;
        };
        if outage.length() < LONG_WAIT || (is_stopped && outage.end.is_some()) {
            continue;
        }

        let mut faults = faults_at_start(history, outage);
        checked += faults.len() as u64;
        faults.retain(|fault| !is_named(answer, fault) && !only_moves_sends(fault, service));
        if faults.is_empty() {
            continue;
        }

        let mut changed = without(history, &faults);
        let mut is_coincidence = begins_at(case, &changed, service, outage.start);
        if !is_coincidence && service == Service::Writes {
            // A stall may show only once a record reaches the leader, so ask two sends. The first may
            // only refresh the producer's metadata.
            for sent in [outage.start.plus(NOTICEABLE), outage.start] {
                let steps = &history.run.steps;
                let place = steps.partition_point(|it| it.began.is_some_and(|at| at <= sent));
                changed.steps.insert(place, send_step(When::At(sent), None));
            }
            is_coincidence = begins_at(case, &changed, service, outage.start);
        }
        if !is_coincidence {
            return Err(format!(
                "the cause line omits the fault that began an outage: {faults:?} for {service:?} in {outage:?}"
            ));
        }
    }
    Ok(checked)
}

/// A fault, with the step that caused it.
#[derive(Debug)]
struct StepFault {
    step: usize,
    at: Millis,
    fault: Fault,
}

/// The faults that began with `outage`, and lasted a second. An ack or a record in transit can
/// delay the outage by a moment.
fn faults_at_start(history: &History<'_>, outage: Period) -> Vec<StepFault> {
    let events = &history.run.events;
    let window = outage.start.since(NOTICEABLE)..=outage.start;
    let lasting_fault = |event: &Event| {
        let EventKind::Step { step } = event.kind else {
            return None;
        };
        // A step that is skipped, such as the crash of a broker that is down, causes no fault.
        if let StepOutcome::Impossible(_) = history.run.steps[step as usize].outcome {
            return None;
        }
        let fault = stopping_fault(history.action_of(event)?)?;
        let first_second = Period {
            start: event.at.plus(Millis(1)),
            end: Some(event.at.plus(LONG_WAIT).since(Millis(1))),
        };
        let was_repaired = Window::new(history, first_second)
            .at_some_point(|_, next| !history.was_in_force(fault, next));
        (!was_repaired).then_some(StepFault {
            step: step as usize,
            at: event.at,
            fault,
        })
    };
    let opening = events.iter().filter(|event| window.contains(&event.at));
    opening.filter_map(lasting_fault).collect()
}

/// The fault that `action` causes, unless it is only a slowdown.
fn stopping_fault(action: &Action) -> Option<Fault> {
    let (broker, kind) = match *action {
        Action::KillController => return Some(Fault::ControllerDown),
        Action::Kill(id) => (id, FaultKind::Crash),
        Action::PowerLoss { broker, .. } => (broker, FaultKind::PowerLoss),
        Action::Wipe(id) => (id, FaultKind::DiskLoss),
        Action::Stop(id) => (id, FaultKind::Shutdown),
        Action::Freeze(id) => (id, FaultKind::Freeze),
        Action::Blackhole(id) => (id, FaultKind::Blackhole),
        Action::Isolate(id) => (id, FaultKind::Isolation),
        Action::PauseFetch(id) => (id, FaultKind::Stall),
        Action::CutController(id) => (id, FaultKind::Cut(Node::Controller)),
        Action::Cut(from, to) | Action::Hold { from, to } => {
            let ((Node::Broker(id), peer) | (peer, Node::Broker(id))) = (from, to) else {
                return None;
            };
            match action {
                Action::Cut(..) => (id, FaultKind::Cut(peer)),
                _ => (id, FaultKind::HeldLink(peer)),
            }
        }
        _ => return None,
    };
    Some(Fault::Broker(broker, kind))
}

fn is_named(answer: &Answer, wanted: &StepFault) -> bool {
    let is_wanted = |named: &NamedFault| {
        named.fault == wanted.fault && named.at.is_none_or(|at| at == wanted.at)
    };
    answer.reasons.iter().any(|finding| match finding {
        Finding::Outage(OutageFinding::Delayed { faults, .. } | OutageFinding::Faults(faults)) => {
            faults.iter().any(is_wanted)
        }
        _ => false,
    })
}

/// Whether `fault` is on a producer's link, although the outage is the consumer's. It can move the
/// sends away from a stale leader, but keeps no broker from serving reads.
fn only_moves_sends(fault: &StepFault, service: Service) -> bool {
    service == Service::Reads
        && matches!(
            fault.fault,
            Fault::Broker(
                _,
                FaultKind::Cut(Node::Producer) | FaultKind::HeldLink(Node::Producer)
            )
        )
}

/// The run's scenario without `faults`. Every other step keeps its time.
fn without(history: &History<'_>, faults: &[StepFault]) -> Scenario {
    let mut changed = history.run.scenario.clone();
    for (step, record) in changed.steps.iter_mut().zip(&history.run.steps) {
        step.when = record.began.map_or(step.when, When::At);
    }
    for fault in faults {
        changed.steps[fault.step].action = Action::Check;
    }
    changed
}

/// Whether `service` stops at `start` in the `changed` scenario too.
fn begins_at(case: &Case, changed: &Scenario, service: Service, start: Millis) -> bool {
    let outages = SummarizedRun::new(case.run_variant(changed, 5))
        .summary
        .outages;
    let outages = match service {
        Service::Writes => outages.writes,
        Service::Reads => outages.paused_reads,
    };
    outages.iter().any(|outage| {
        let Period { start: from, end } = outage.period;
        from <= start.plus(NOTICEABLE) && end.is_none_or(|end| end > start)
    })
}

#[cfg(test)]
mod tests {
    use highwater_core::scenario::parse;

    use super::*;

    /// Checks the answer of a script under traffic, without the faults that began at `omitted`.
    fn check(settings: &str, steps: &str, omitted: Option<u64>) -> Result<u64, String> {
        let text =
            format!("set client=java {settings} / at 0 traffic every 500ms for 60s / {steps}");
        let case = Case::from(parse(&text.replace(" / ", "\n")).unwrap());
        let run = case.run();
        let mut answer = Answer::of(&run);
        for finding in &mut answer.reasons {
            if let Finding::Outage(
                OutageFinding::Delayed { faults, .. } | OutageFinding::Faults(faults),
            ) = finding
            {
                faults.retain(|it| omitted.is_none() || it.at != omitted.map(Millis));
            }
        }
        check_named(&case, &History::new(&run), &answer)
    }

    #[test]
    fn a_replaced_or_repaired_fault_must_be_named() {
        for (settings, steps, began) in [
            ("", "at 3s stop 3 / at 5s freeze 2 / at 40s kill 2", 5_000),
            (
                "acks=1 elr=on min.isr=2 rf=2",
                "at 4s stop 2 / at 10s kill 1 / at 25s start 1 no-wait",
                10_000,
            ),
        ] {
            assert!(check(settings, steps, Some(began)).is_err(), "{steps}");
            let checked = check(settings, steps, None);
            assert!(checked.as_ref().is_ok_and(|n| *n > 0), "{checked:?}");
        }
    }

    #[test]
    fn a_fault_that_only_coincides_with_an_outage_need_not_be_named() {
        assert_eq!(
            check("", "at 5s cut consumer 3 / at 5s kill 1", None),
            Ok(4)
        );
    }
}
