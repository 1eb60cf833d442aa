//! Compares a case's expected values with a runner's, key by key.

use serde_json::{Map, Value};

/// Lists under these keys are unordered.
const SETS: &[&str] = &[
    "isr",
    "elr",
    "maximal_isr",
    "proposed_isr",
    "out_of_sync",
    "remote_replicas",
];

/// Objects under these keys must match completely. Others are compared only on the expected keys.
const COMPLETE: &[&str] = &["change", "completed"];

/// Objects under these keys have an entry per broker or request, and null expects the entry to be
/// absent.
const BY_NAME: &[&str] = &[
    "replica",
    "proposed_isr_epochs",
    "broker_min_isr",
    "completed",
];

/// One sentence for each key that differs.
pub fn differences(expected: &Map<String, Value>, actual: &Map<String, Value>) -> Vec<String> {
    let mut found = Vec::new();
    for (key, wanted) in expected {
        compare(key, key, wanted, actual.get(key), &mut found);
    }
    found
}

fn compare(path: &str, key: &str, wanted: &Value, actual: Option<&Value>, found: &mut Vec<String>) {
    // A missing key is a failure, even if null is expected.
    let Some(actual) = actual else {
        found.push(format!(
            "{path}: expected {wanted}, the runner does not tell it"
        ));
        return;
    };
    match (wanted, actual) {
        (Value::Object(wanted), Value::Object(actual)) => {
            for (name, value) in wanted {
                if value.is_null() && BY_NAME.contains(&key) && !actual.contains_key(name) {
                    continue;
                }
                compare(
                    &format!("{path}.{name}"),
                    name,
                    value,
                    actual.get(name),
                    found,
                );
            }
            if COMPLETE.contains(&key) {
                for (name, value) in actual
                    .iter()
                    .filter(|(name, _)| !wanted.contains_key(*name))
                {
                    found.push(format!("{path}.{name}: expected nothing, is {value}"));
                }
            }
        }
        (Value::Array(wanted_list), Value::Array(actual_list)) if SETS.contains(&key) => {
            if sorted(wanted_list) != sorted(actual_list) {
                found.push(format!("{path}: expected the set {wanted}, is {actual}"));
            }
        }
        _ if wanted == actual || (is_none(key, wanted) && is_none(key, actual)) => {}
        _ => found.push(format!("{path}: expected {wanted}, is {actual}")),
    }
}

/// Both -1 and null mean "none", except for a broker epoch: there -1 is a fetch without one, and
/// null is no fetch yet.
fn is_none(key: &str, value: &Value) -> bool {
    value.is_null() || (key != "broker_epoch" && value.as_i64() == Some(-1))
}

fn sorted(list: &[Value]) -> Vec<String> {
    let mut texts: Vec<String> = list.iter().map(Value::to_string).collect();
    texts.sort_unstable();
    texts
}

#[test]
fn sets_have_no_order_and_lists_have_one() {
    let object = |text: &str| serde_json::from_str::<Map<String, Value>>(text).expect("an object");
    let isr = object(r#"{"isr": [1, 2]}"#);
    assert!(differences(&isr, &object(r#"{"isr": [2, 1], "more": 1}"#)).is_empty());
    assert_eq!(differences(&isr, &object(r#"{"isr": [2, 1, 1]}"#)).len(), 1);
    let entries = object(r#"{"entries": [1, 2]}"#);
    assert_eq!(
        differences(&entries, &object(r#"{"entries": [2, 1]}"#)).len(),
        1
    );
    assert_eq!(differences(&entries, &object("{}")).len(), 1);
}

#[test]
fn only_change_and_completed_forbid_what_is_not_listed() {
    let object = |text: &str| serde_json::from_str::<Map<String, Value>>(text).expect("an object");
    let actual =
        object(r#"{"change": {"leader": 1, "isr": [1]}, "after": {"leader": 1, "isr": [1]}}"#);
    assert!(differences(&object(r#"{"after": {"leader": 1}}"#), &actual).is_empty());
    assert_eq!(
        differences(&object(r#"{"change": {"leader": 1}}"#), &actual).len(),
        1
    );
    assert_eq!(
        differences(&object(r#"{"change": null}"#), &actual).len(),
        1
    );
}

#[test]
fn no_epoch_is_minus_one_or_null_but_a_fetch_without_one_is_a_fetch() {
    let object = |text: &str| serde_json::from_str::<Map<String, Value>>(text).expect("an object");
    let none = object(r#"{"latest_epoch": null}"#);
    assert!(differences(&none, &object(r#"{"latest_epoch": -1}"#)).is_empty());
    assert_eq!(
        differences(&none, &object(r#"{"latest_epoch": 0}"#)).len(),
        1
    );
    let never = object(r#"{"broker_epoch": null}"#);
    assert_eq!(
        differences(&never, &object(r#"{"broker_epoch": -1}"#)).len(),
        1
    );
}

#[test]
fn null_is_no_broker_but_no_answer_to_an_unknown_key() {
    let object = |text: &str| serde_json::from_str::<Map<String, Value>>(text).expect("an object");
    let actual = object(r#"{"replica": {"2": {"leo": 1}}}"#);
    assert!(differences(&object(r#"{"replica": {"3": null}}"#), &actual).is_empty());
    assert_eq!(
        differences(&object(r#"{"replica": {"2": null}}"#), &actual).len(),
        1
    );
    let unknown = object(r#"{"replica": {"2": {"end": null}}}"#);
    assert_eq!(differences(&unknown, &actual).len(), 1);
}
