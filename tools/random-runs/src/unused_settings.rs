//! Checks that a setting which changes no event changes no duration in the answer.

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::{Action, Produce, Scenario, Step, When, names};
use highwater_core::sim;
use highwater_summary::answer::Period;
use highwater_summary::{Finding, Service, Summary};

use crate::{Case, SummarizedRun};

/// Reruns the scenario with a higher value of each back-off and timeout. Returns the number of
/// reruns that had the same events.
///
/// The lag limit is not among them. On an idle partition it changes no event, but decides how long a
/// send would have waited, which the Writes tile reports.
///
/// # Errors
///
/// Fails if such a rerun has another outage, wait or period of a cause.
pub fn check_unused_settings(case: &Case) -> Result<u64, String> {
    let Some(before) = SummarizedRun::simulate(case, case) else {
        return Ok(0);
    };
    let settings = &case.settings;

    let mut compared = 0;
    for (name, Millis(value)) in [
        ("retry.backoff.ms", settings.retry_backoff),
        ("retry.backoff.max.ms", settings.retry_backoff_max),
        ("request.timeout.ms", settings.request_timeout),
        ("delivery.timeout.ms", settings.delivery_timeout),
        (
            "consumer.request.timeout.ms",
            settings.consumer_request_timeout,
        ),
        ("replica.fetch.backoff.ms", settings.replica_fetch_backoff),
        ("transaction.timeout.ms", settings.transaction_timeout),
    ] {
        let mut changed = Scenario::clone(case);
        if names::set(&mut changed.settings, name, &(value + 4_900).to_string()).is_err() {
            continue;
        }
        let run = case.run_variant(&changed, 2);
        let [old, new] =
            [&before.run, &run].map(|it| it.events.iter().map(|event| (event.at, &event.kind)));
        if run.cut_off || run.end != before.run.end || old.ne(new) {
            continue;
        }

        let [old, new] = [&before.summary, &SummarizedRun::new(run).summary].map(periods);
        if old != new {
            // An outage that outlasts the run is a claim about the next send, which the setting may
            // decide.
            if before.summary.answer.writes.has_ongoing_outage()
                && changes_next_send(case, &changed)
            {
                continue;
            }
            return Err(format!(
                "{name} changes no event, but turns {old:?} into {new:?}"
            ));
        }
        compared += 1;
    }
    Ok(compared)
}

/// Whether one more send is acknowledged with only one of the two settings.
fn changes_next_send(case: &Case, changed: &Scenario) -> bool {
    let is_acked = |scenario: &Scenario| {
        let mut scenario = scenario.clone();
        scenario.steps.push(Step {
            when: When::Settled,
            action: Action::Produce(Produce {
                records: 1,
                ..Produce::default()
            }),
        });
        let records = sim::verdict(&case.run_variant(&scenario, 2)).records;
        records.last().is_some_and(|it| it.acknowledged.is_some())
    };
    is_acked(case) != is_acked(changed)
}

/// The periods behind the tiles, the live line and the causes.
fn periods(summary: &Summary) -> Vec<Period> {
    let answer = &summary.answer;
    let tiles = [answer.writes, answer.reads, answer.reads_since_send()];
    let tiles = tiles
        .iter()
        .flat_map(|it| [it.longest_outage, it.longest_wait]);
    let pause = answer.read_pause.map(|pause| pause.period);

    let live = [Service::Writes, Service::Reads].map(|service| summary.waits.periods(service));
    let findings = answer.reasons.iter().chain(&answer.full.details);
    let causes = findings
        .filter_map(Finding::wait_cause)
        .flat_map(|it| &it.periods);
    let waits = live.into_iter().flatten().chain(causes);
    tiles
        .flatten()
        .chain(pause)
        .chain(waits.map(|it| it.period()))
        .collect()
}
