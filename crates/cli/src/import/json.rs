//! The output of `highwater import --json`.

use std::collections::BTreeMap;

use highwater_checker::{Failure, LossReport, Outcome, SettingOverrides};
use highwater_import::json::{ImpactJson, ReportJson, impacts};
use highwater_import::{ImportAnswer, Profile, Reason};
use serde::Serialize;
use serde_json::{Value, json};

use super::results::ImportResults;
use super::summary;

#[derive(Serialize)]
pub struct ImportJson<'a> {
    #[serde(flatten)]
    report: ReportJson<'a>,
    durability: Vec<Value>,
    stop: Option<PlannedShutdownJson<'a>>,
    /// True for an "unknown" answer too, as with `--fail-on-risk`.
    risk: bool,
    answer: ImportAnswer,
    reasons: Vec<Value>,
}

#[derive(Serialize)]
struct PlannedShutdownJson<'a> {
    brokers: &'a [u32],
    zones: &'a [String],
    impacts: Vec<ImpactJson<'a>>,
    voters: Option<Vec<u32>>,
}

pub fn to_json(results: &ImportResults) -> ImportJson<'_> {
    let report = &results.report;
    let assessment = results.assessment();
    let reason = |reason: &Reason| {
        let setting = match reason {
            Reason::UnknownSetting(name) => Some(name),
            _ => None,
        };
        json!({"answer": reason.answer(), "message": summary::describe_reason(report, reason), "setting": setting})
    };

    ImportJson {
        report: ReportJson::new(report),
        durability: results
            .profiles_most_fragile_first()
            .into_iter()
            .map(durability)
            .collect(),
        stop: results.stop.as_ref().map(|stop| PlannedShutdownJson {
            brokers: &stop.brokers,
            zones: &stop.zones,
            impacts: impacts(report, &stop.impacts),
            voters: results.stopped_voters(),
        }),
        risk: assessment.answer() != ImportAnswer::Safe,
        answer: assessment.answer(),
        reasons: assessment.reasons.iter().map(reason).collect(),
    }
}

fn failure_json(failure: Failure, loss_report: Option<&LossReport>) -> Value {
    let outcome =
        loss_report.and_then(|loss_report| loss_report.search_report(failure).outcome.as_ref());
    let (verdict, script) = match outcome {
        Some(Outcome::Safe) => ("safe", None),
        Some(Outcome::Violated { script, .. }) => ("loses_record", script.as_ref()),
        Some(Outcome::NothingAcknowledged) => ("rejects_writes", None),
        _ => ("unknown", None),
    };

    let assumes_elr =
        loss_report.is_some_and(|loss_report| loss_report.needs_assumed_elr.contains(&failure));
    json!({"failure": failure, "verdict": verdict, "scenario": script, "assumes_elr": assumes_elr})
}

/// The results of the data-loss checks for the topics that share one profile of settings.
fn durability((profile, loss_report): (&Profile, Option<&LossReport>)) -> Value {
    let object = |query: &SettingOverrides| json!(query.pairs().collect::<BTreeMap<_, _>>());
    let failures = Failure::ALL.map(|failure| failure_json(failure, loss_report));
    let settings = profile.loss_check_settings().map(|(weakest, _)| weakest);
    json!({
        "topics": profile.topics,
        "settings": object(settings.as_ref().unwrap_or(&profile.query)),
        "unknown": profile.unknown.iter().cloned().collect::<BTreeMap<_, _>>(),
        "failures": failures,
        "approximate": loss_report.is_some_and(|loss_report| loss_report.approximate),
        "fix": loss_report.and_then(|loss_report| loss_report.fix.as_ref()).map(object),
    })
}
