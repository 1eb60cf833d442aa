//! The output of `highwater import --json`.

use std::collections::BTreeMap;

use highwater_checker::{Failure, LadderReport, Outcome, Query};
use highwater_import::Profile;
use highwater_import::json::{Document, impacts};
use serde::Serialize;
use serde_json::{Value, json};

use super::assessment::Assessment;

#[derive(Serialize)]
pub struct Output<'a> {
    #[serde(flatten)]
    report: Document<'a>,
    durability: Vec<Value>,
    stop: Option<Value>,
    risk: bool,
}

pub fn document(assessment: &Assessment) -> Output<'_> {
    let Assessment {
        report,
        stopped,
        stop_impacts,
        ..
    } = assessment;
    Output {
        report: Document::new(report),
        durability: assessment
            .durability()
            .into_iter()
            .map(durability)
            .collect(),
        stop: (!stopped.is_empty())
            .then(|| json!({"brokers": stopped, "impacts": impacts(report, stop_impacts)})),
        risk: assessment.risk().is_some(),
    }
}

fn durability((profile, ladder): (&Profile, Option<&LadderReport>)) -> Value {
    let object = |query: &Query| json!(BTreeMap::from_iter(query.pairs()));
    let failures = Failure::ALL.map(|failure| {
        let (verdict, script) =
            match ladder.and_then(|ladder| ladder.rung(failure).outcome.as_ref()) {
                Some(Outcome::Safe) => ("safe", None),
                Some(Outcome::Violated { script, .. }) => ("loses_record", script.as_ref()),
                Some(Outcome::NothingAcknowledged) => ("rejects_writes", None),
                _ => ("unknown", None),
            };
        json!({"failure": failure, "verdict": verdict, "scenario": script})
    });
    json!({
        "topics": profile.topics,
        "settings": object(&profile.query),
        "failures": failures,
        "approximate": ladder.is_some_and(|ladder| ladder.approximate),
        "fix": ladder.and_then(|ladder| ladder.fix.as_ref()).map(object),
    })
}
