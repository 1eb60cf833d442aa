//! Checks that a setting which changes no event changes no duration in the answer.

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::settings::ProducerMetadata;
use highwater_core::scenario::{Scenario, When, names};
use highwater_core::sim::{self, Run, impact::Blocker};
use highwater_summary::answer::Period;
use highwater_summary::{Service, Summary};

use crate::claims::send_step;
use crate::{Case, SummarizedRun};

/// Enough sends for a producer whose sequence number has wrapped to reach that of a short script.
const SENDS_TO_CATCH_UP: usize = 50;

/// Reruns the scenario with a higher value of each back-off and timeout. Returns the number of
/// reruns that had the same events.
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
        ("replica.lag.time.max.ms", settings.replica_lag_time_max),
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

        let after = SummarizedRun::new(run);
        let runs = [&before, &after];
        let compare = |periods: fn(&Summary) -> Vec<Period>| {
            let [old, new] = runs.map(|it| periods(&it.summary));
            let same = old.iter().zip(&new).take_while(|(a, b)| a == b).count();
            match (old.get(same), new.get(same)) {
                (None, None) => Ok(()),
                (old, new) => Err(format!(
                    "{name} changes no event, but turns {old:?} into {new:?}"
                )),
            }
        };
        compare(measured_periods)?;

        let mut derived = compare(derived_tile_periods);
        // A back-off moves the producer's connection attempts, which are causes but not events.
        if waits_for_connection(&before).eq(waits_for_connection(&after)) {
            derived = derived.and_then(|()| compare(cause_periods));
        }
        if let Err(difference) = derived
            && !changes_unmade_send(case, runs)
        {
            return Err(difference);
        }
        compared += 1;
    }
    Ok(compared)
}

/// Whether the changed setting affects a send that the run never made, but the answer covers.
fn changes_unmade_send(case: &Case, runs @ [before, after]: [&SummarizedRun; 2]) -> bool {
    // The lag limit decides how long a send to an idle partition would have waited.
    let [old_limit, new_limit] = runs.map(|it| it.run.scenario.settings.replica_lag_time_max);
    // An outage that outlasts the run is a claim about the next send.
    let is_stopped = before.summary.answer.writes.has_ongoing_outage();

    old_limit != new_limit || (is_stopped && changes_next_send(case, &after.run))
}

/// When the simulator's producer was connecting to a broker that did not answer.
fn waits_for_connection(run: &SummarizedRun) -> impl Iterator<Item = (Millis, Option<Millis>)> {
    let waits = run.impact.writes.iter().flat_map(|write| &write.ack);
    waits
        .flat_map(|wait| &wait.holds)
        .filter(|hold| matches!(hold.by, Blocker::Connecting(_)))
        .map(|hold| (hold.start, hold.end))
}

/// Whether a send after the end of the run is acknowledged with only one of the two settings.
fn changes_next_send(case: &Case, changed: &Run) -> bool {
    let when = When::At(changed.last().simulation.now.plus(Millis(1)));
    // The low-level client may first have to catch up with the leader's sequence number.
    let is_low_level = case.settings.producer_metadata == ProducerMetadata::Fresh;
    let more = if is_low_level { SENDS_TO_CATCH_UP } else { 0 };
    let acks = |scenario: &Scenario| -> Vec<bool> {
        let mut scenario = scenario.clone();
        scenario.steps.push(send_step(when, None));
        let later = (0..more).map(|_| send_step(When::Settled, None));
        scenario.steps.extend(later);
        let records = sim::verdict(&case.run_variant(&scenario, 2)).records;
        let added = records.iter().rev().take(1 + more);
        added.map(|it| it.acknowledged.is_some()).collect()
    };
    acks(case) != acks(&changed.scenario)
}

/// The waits of the run's own records, and the consumer's outage.
fn measured_periods(summary: &Summary) -> Vec<Period> {
    let answer = &summary.answer;
    let periods = [
        answer.writes.longest_wait,
        answer.reads.longest_wait,
        answer.reads_since_send().longest_wait,
        answer.reads.longest_outage,
    ];
    periods.into_iter().flatten().collect()
}

/// The tiles' periods that can include sends which were never made.
fn derived_tile_periods(summary: &Summary) -> Vec<Period> {
    let answer = &summary.answer;
    let pause = answer.read_pause.map(|pause| pause.period);
    let periods = [answer.writes.longest_outage, pause];
    periods.into_iter().flatten().collect()
}

/// The periods in which the clients waited for one reason.
fn cause_periods(summary: &Summary) -> Vec<Period> {
    let waits = Service::BOTH
        .into_iter()
        .flat_map(|it| summary.waits.periods(it));
    let phases = Service::BOTH
        .into_iter()
        .flat_map(|it| summary.answer.entries.phases(it));
    waits
        .map(|it| it.period())
        .chain(phases.map(|it| it.period))
        .collect()
}
