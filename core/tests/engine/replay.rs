//! The comparison with recordings notices every altered value, and counts those that it leaves out.

use std::collections::BTreeSet;

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::scenario::trace;
use highwater_core::sim::replay::{Omission, Report, report_with};
use serde_json::{Value, json};

use crate::engine::support::read;

fn compare(recording: &Value) -> Report {
    let trace = trace::read(&recording.to_string()).unwrap();
    report_with(&trace, Millis(0), &mut |_, _| {}, &mut |_, _, _| {})
}

fn recordings() -> impl Iterator<Item = Value> {
    let folder = std::fs::read_dir("../cases/cluster-traces").unwrap();
    let names: BTreeSet<_> = folder
        .map(|file| file.unwrap().file_name().into_string().unwrap())
        .collect();
    let names = names.into_iter().filter(|name| name.ends_with(".json"));
    names.map(|name| {
        serde_json::from_str(&read(&format!("core/cases/cluster-traces/{name}"))).unwrap()
    })
}

/// A different value of the same type.
fn altered(value: &Value) -> Option<Value> {
    Some(match value {
        Value::Number(number) => json!(number.as_i64()? + 1),
        Value::Array(items) => json!(items.split_last()?.1),
        Value::String(word) if word == "RECOVERING" => json!("RECOVERED"),
        Value::String(word) if word == "RECOVERED" => json!("RECOVERING"),
        Value::String(_) => json!("KAFKA_STORAGE_ERROR"),
        _ => return None,
    })
}

/// The paths of all values in nested objects.
fn paths(value: &Value, path: String) -> Vec<String> {
    match value.as_object() {
        Some(object) => object
            .iter()
            .flat_map(|(key, value)| paths(value, format!("{path}/{key}")))
            .collect(),
        None => vec![path],
    }
}

#[test]
fn altering_any_kind_of_value_makes_it_differ() {
    let mut kinds = BTreeSet::new();
    for recording in recordings() {
        for (index, step) in recording["steps"].as_array().unwrap().iter().enumerate() {
            for path in paths(step, String::new()) {
                let (name, kind) = match path.strip_prefix("/observed/") {
                    Some(name) => (name, name.split('/').next().unwrap().to_owned()),
                    None if path.starts_with("/result") => {
                        ("result", format!("{}{path}", step["do"]))
                    }
                    None => continue,
                };
                let Some(value) = altered(step.pointer(&path).unwrap()) else {
                    continue;
                };
                if !kinds.insert((recording["script"].is_array(), kind)) {
                    continue;
                }
                let differs = |recording| {
                    compare(recording).steps[index + 1]
                        .differences()
                        .any(|value| value.name == name)
                };
                let mut changed = recording.clone();
                *changed["steps"][index].pointer_mut(&path).unwrap() = value;
                assert!(
                    !differs(&recording) && differs(&changed),
                    "{} step {index}{path}",
                    recording["id"]
                );
            }
        }
    }
    let (results, states): (BTreeSet<_>, BTreeSet<_>) = kinds
        .iter()
        .map(|(_, kind)| kind)
        .partition(|kind| kind.contains("result"));
    assert_eq!(states.len(), 17, "the fields of Observation: {states:?}");
    assert!(results.len() >= 17, "{results:?}");
}

fn raw(steps: Value) -> Value {
    json!({"id": "a", "kafka": "4.4.0", "config": {"replicas": [1, 2, 3]}, "start": {"leader": 1}, "steps": steps})
}

fn scripted(line: &str, step: Value) -> Value {
    json!({"id": "a", "title": "", "kafka": "4.4.0", "script": [line], "start": {"leader": 1}, "steps": [step]})
}

#[test]
fn no_result_matches_by_default() {
    let pending = json!([
        {"step": 0, "do": "kill", "broker": 3},
        {"step": 1, "do": "txn_begin"},
        {"step": 2, "do": "txn_produce", "n": 1, "result": {"error": "REQUEST_TIMED_OUT", "base_offset": -1}},
    ]);
    let no_epoch = json!({"error": "NONE", "offset": 0, "epoch": -1});
    for (recording, model) in [
        (
            scripted("then await-fenced 1", json!({"t_ms": 0, "result": "NONE"})),
            "never finished",
        ),
        (
            raw(json!([{"step": 0, "do": "fence", "broker": 1, "result": "NONE"}])),
            "never finished",
        ),
        (
            raw(json!([{"step": 0, "do": "start", "broker": 1, "result": "no broker"}])),
            "the broker is running",
        ),
        (
            raw(json!([{"step": 0, "do": "list_offset_latest", "result": no_epoch}])),
            "NONE offset 0 epoch 0",
        ),
        (raw(pending), "pending"),
    ] {
        let last = compare(&recording).steps.pop().unwrap();
        assert_eq!(
            last.differences()
                .map(|value| &value.model)
                .collect::<Vec<_>>(),
            [model]
        );
    }
}

#[test]
fn omitted_values_and_steps_are_counted() {
    let report = compare(&scripted("then check", json!({"t_ms": 0})));
    assert_eq!((report.compared(), report.unobserved_steps()), (1, 1));
    assert_eq!(
        report.omissions().collect::<Vec<_>>(),
        [(Omission::StepNotObserved, 1)]
    );

    let mut recording = raw(json!([
        {"step": 0, "do": "check", "observed": {"read_committed_end": 0}, "varies": ["leader"]},
        {"step": 1, "do": "kill", "broker": 1, "observed": {"consumer_end": "no leader"}},
    ]));
    recording["hw_not_recorded"] = json!([2]);
    assert_eq!(
        compare(&recording).omissions().collect::<Vec<_>>(),
        [
            (Omission::Unknown, 2),
            (Omission::HwNotRecorded, 3),
            (Omission::NoLeaderToAsk, 1)
        ]
    );
}

fn replay_of(name: &str) -> Report {
    let text = read(&format!("core/tests/engine/recordings/{name}.json"));
    compare(&serde_json::from_str(&text).unwrap())
}

#[test]
fn a_send_expires_before_the_then_step_that_waited_for_it() {
    let report = replay_of("then-before-expiry");
    assert_eq!((report.differing(), report.expiry_order()), (0, None));
}

#[test]
fn replay_fits_and_names_the_order_of_simultaneous_expiries() {
    let report = replay_of("two-sessions-expire");
    assert_eq!(report.differing(), 0);
    assert_eq!(report.expiry_order(), Some(&[BrokerId(2), BrokerId(1)][..]));
}
