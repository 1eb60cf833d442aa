//! Checks that the full verdict names each timeout that decided the length of an outage. `claims`
//! checks the converse, that a named timeout decided something.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::rules::ControllerKind;
use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::{Action, When, names};
use highwater_core::sim::{Instant, Run};
use highwater_summary::answer::Period;
use highwater_summary::{Finding, LONG_WAIT, Service};

use crate::{Case, SummarizedRun};

/// The time from a repair until service resumes, at most: a heartbeat, a back-off and some round
/// trips.
const REPAIR_DELAY: Millis = Millis(3_500);

/// Runs the scenario again with a quarter of each session, lag or request timeout that fired during
/// a client's longest outage, unless a step ended that outage. Returns the number of timeouts that
/// shortened it by a quarter.
///
/// # Errors
///
/// Fails if the full verdict does not name such a timeout.
pub fn check_deciding_timeouts_are_named(case: &Case) -> Result<u64, String> {
    let Some(before) = SummarizedRun::simulate(case, case) else {
        return Ok(0);
    };
    let full = &before.summary.answer.full;
    let timeouts = full
        .title
        .iter()
        .chain(&full.details)
        .filter_map(Finding::timeout);
    let named: Vec<&str> = timeouts.map(|timeout| timeout.setting).collect();

    let mut deciding = 0;
    for service in [Service::Writes, Service::Reads] {
        let longest = long_outages(&before, service).max_by_key(|period| period.length());
        let Some(Period {
            start,
            end: Some(end),
        }) = longest
        else {
            continue;
        };
        if has_step_before(&before.run, end) {
            continue;
        }

        let during = before
            .run
            .events
            .iter()
            .filter(|event| (start..=end).contains(&event.at))
            .filter(|event| !is_proposal_of_replaced_leader(&before.run, event))
            .filter(|event| !is_refusal_that_outlasts(&before.run, event, end));
        let mut fired: Vec<_> = during
            .filter_map(|event| timeout_behind(event, &case.settings))
            .collect();
        fired.sort();
        fired.dedup();
        for (setting, value) in fired {
            let Some(after) = run_with(case, &before.run, setting, Millis(value.0 / 4)) else {
                continue;
            };
            // A shorter timeout can also fire in an earlier fault, and the outage is then another.
            if changes_before(&after.run, start) != changes_before(&before.run, start) {
                continue;
            }
            let remaining: u64 = long_outages(&after, service)
                .map(|outage| {
                    let until = outage.end.map_or(end, |until| until.min(end));
                    until.since(outage.start.max(start)).0
                })
                .sum();
            if remaining * 4 > end.since(start).0 * 3 {
                continue;
            }
            if !named.contains(&setting) {
                return Err(format!(
                    "the verdict omits {setting}, a quarter of which leaves {remaining} ms of the outage from {start} to {end}"
                ));
            }
            deciding += 1;
        }
    }
    Ok(deciding)
}

fn long_outages(run: &SummarizedRun, service: Service) -> impl Iterator<Item = Period> {
    let outages = match service {
        Service::Writes => &run.summary.outages.writes,
        Service::Reads => &run.summary.outages.reads,
    };
    let periods = outages.iter().map(|outage| outage.period);
    periods.filter(|period| period.length() >= LONG_WAIT)
}

/// The setting and value of the timeout that ran out in `event`, with an effect.
pub(crate) fn expiry(run: &Run, event: &Event) -> Option<(&'static str, Millis)> {
    if is_proposal_of_replaced_leader(run, event)
        || matches!(event.kind, EventKind::RegistrationRefused { .. })
    {
        return None;
    }
    timeout_behind(event, &run.scenario.settings)
}

/// The controller ignores such a proposal, so its timeout ends nothing.
fn is_proposal_of_replaced_leader(run: &Run, event: &Event) -> bool {
    let EventKind::IsrProposed { leader, .. } = event.kind else {
        return false;
    };
    let state = run.at(Instant::end_of(event.at));
    state.cluster().controller.partition.leader != Some(leader)
}

/// Whether `event` refuses a broker that has still not registered at `end`. Its old session has then
/// not run out, so something else ended the outage.
fn is_refusal_that_outlasts(run: &Run, event: &Event, end: Millis) -> bool {
    let EventKind::RegistrationRefused {
        broker: refused, ..
    } = event.kind
    else {
        return false;
    };
    let mut later = run
        .events
        .iter()
        .filter(|it| (event.at..=end).contains(&it.at));
    !later.any(
        |it| matches!(it.kind, EventKind::BrokerRegistered { broker, .. } if broker == refused),
    )
}

/// The changes of the partition before time `at`.
fn changes_before(run: &Run, at: Millis) -> Vec<&EventKind> {
    let earlier = run.events.iter().take_while(|event| event.at < at);
    let kinds = earlier.map(|event| &event.kind);
    kinds
        .filter(|kind| matches!(kind, EventKind::PartitionChanged { .. }))
        .collect()
}

/// Whether a step other than a send or a check began so shortly before `end` that it may have ended
/// the outage.
fn has_step_before(run: &Run, end: Millis) -> bool {
    let mut steps = run.scenario.steps.iter().zip(&run.steps);
    steps.any(|(step, record)| {
        !matches!(
            step.action,
            Action::Produce(_) | Action::Traffic(_) | Action::Check | Action::Wait(_)
        ) && record
            .began
            .is_some_and(|at| (end.since(REPAIR_DELAY)..=end).contains(&at))
    })
}

/// The setting and value of the timeout that fired in `event`.
fn timeout_behind(event: &Event, settings: &Settings) -> Option<(&'static str, Millis)> {
    let session = match settings.rules.controller {
        ControllerKind::ZooKeeper => "zookeeper.session.timeout.ms",
        _ => "broker.session.timeout.ms",
    };
    Some(match (&event.kind, event.cause.rule) {
        (_, Rule::Script) => return None,
        (
            EventKind::BrokerFenced {
                session_expired: true,
                ..
            }
            | EventKind::RegistrationRefused { .. },
            _,
        ) => (session, settings.session_timeout),
        (EventKind::IsrProposed { .. }, Rule::IsrShrink) => {
            ("replica.lag.time.max.ms", settings.replica_lag_time_max)
        }
        (_, Rule::ProducerRequestTimeout) => ("request.timeout.ms", settings.request_timeout),
        (_, Rule::ConsumerRequestTimeout) => (
            "consumer.request.timeout.ms",
            settings.consumer_request_timeout,
        ),
        _ => return None,
    })
}

/// Runs the scenario of `original` with another value of `setting`. Each step keeps its time.
fn run_with(case: &Case, original: &Run, setting: &str, value: Millis) -> Option<SummarizedRun> {
    let mut changed = original.scenario.clone();
    names::set(&mut changed.settings, setting, &value.0.to_string()).ok()?;
    for (step, record) in changed.steps.iter_mut().zip(&original.steps) {
        step.when = record.began.map_or(step.when, When::At);
    }
    SummarizedRun::simulate(case, &changed)
}
