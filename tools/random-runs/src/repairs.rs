//! Performs each repair that a forecast names, with other pauses than its search used, and checks
//! that service resumes.

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::{Scenario, Script, Step, When};
use highwater_core::sim::{self, Run};
use highwater_summary::forecast::{Forecast, ForecastSearch, OpenWait, Repair};
use highwater_summary::{LONG_WAIT, Service};

use crate::{Case, SummarizedRun};

/// Enough for the periodic unclean election, and for the clients to refresh their metadata.
const RECOVERY_TIME: Millis = Millis(330_000);
/// Enough for a send to give up on a silent broker, and to succeed at another.
const PROBE_TIME: Millis = Millis(60_000);

/// Checks the repairs of the forecast of `case`. Returns their number.
///
/// # Errors
///
/// Fails if the client that was said to need a repair does not work after it.
pub fn check_named_repairs(case: &Case) -> Result<u64, String> {
    let Some(before) = SummarizedRun::of_case(case) else {
        return Ok(0);
    };
    let script = Script::from(Scenario::clone(case));
    let search = OpenWait::at_end(&before.summary.answer)
        .map(|it| ForecastSearch::new(&script, &before.run, it));
    let Some(Forecast::Needs {
        service, repairs, ..
    }) = search.and_then(ForecastSearch::finish)
    else {
        return Ok(0);
    };

    let mut checked = 0;
    for repair in repairs {
        let after = case.run_variant(&repaired(case, &before, &repair), 5);
        if after.cut_off {
            continue;
        }
        if !has_resumed(&after, service) {
            return Err(format!(
                "service does not resume after the named repair: {repair:?}"
            ));
        }
        checked += 1;
    }
    Ok(checked)
}

/// The scenario with the repair after its end, and much later two sends.
fn repaired(case: &Case, before: &SummarizedRun, repair: &Repair) -> Scenario {
    let mut scenario = Scenario::clone(case);
    let mut now = before.run.end;
    let mut add = |pause: Millis, action| {
        now = now.plus(pause);
        let when = When::At(now);
        scenario.steps.push(Step { when, action });
    };

    for action in repair.steps.iter().flat_map(|step| step.actions()) {
        add(LONG_WAIT.plus(LONG_WAIT), action);
    }
    for pause in [RECOVERY_TIME, PROBE_TIME] {
        add(pause, before.probe_send_step(When::Settled).action);
    }
    scenario
}

/// Whether the last send of `run` got through.
fn has_resumed(run: &Run, service: Service) -> bool {
    let verdict = sim::verdict(run);
    let probe = verdict.records.last().expect("the added send");
    match service {
        Service::Reads => verdict.unavailable.is_none(),
        Service::Writes => probe.acknowledged.is_some() || probe.in_final_log,
    }
}
