//! `highwater what-if`, and zones in other commands.

use std::sync::LazyLock;

use serde_json::{Value, json};

use crate::support::{assert_has_shape, highwater, rejection, success};

const ONE_REPLICA: &str = "--set rf=1 --set min.isr=1 --set acks=1 --set broker.rack=1:a";
static ONE_REPLICA_TABLE: LazyLock<Value> = LazyLock::new(|| json_of("what-if", ONE_REPLICA, ""));

fn json_of(command: &str, line: &str, input: &str) -> Value {
    let arguments: Vec<_> = line.split(' ').chain(["--json"]).collect();
    serde_json::from_str(&success(highwater(command, &arguments, input))).expect("JSON")
}

#[test]
fn each_scenario_gives_its_answer() {
    let table = json_of(
        "what-if",
        "--set broker.rack=1:a,2:a,3:b --set voters=1,2,3 --set acks=1",
        "",
    );
    let failures = table["failures"].as_array().expect("a list");
    let names: Vec<_> = failures.iter().map(|row| &row["failure"]).collect();
    assert_eq!(
        json!(names[..7]),
        json!(["restart", "crash", "silent", "hang", "two", "zone", "split"])
    );
    for row in test_sample::of(failures) {
        let run = json_of("run", "-", row["scenario"].as_str().expect("a script"));
        let mut answer = run["answer"].as_object().expect("an answer").clone();
        answer.retain(|key, _| !key.starts_with("prevented_by"));
        assert_eq!(json!(answer), row["answer"], "{}", row["failure"]);
    }
    assert_eq!(failures[1]["search"]["result"], "violated");
    assert_eq!(failures[5]["answer"]["writes_stopped_ms"], Value::Null);
    assert_eq!(table["advice"][0]["change"], json!({ "acks": "all" }));
}

#[test]
fn the_released_json_keeps_its_keys_and_types() {
    let names = |table: &Value| {
        let rows = table["failures"].as_array().expect("a list");
        rows.iter()
            .map(|row| row["failure"].clone())
            .collect::<Vec<_>>()
    };
    let parse = |text| serde_json::from_str::<Value>(text).expect("JSON");
    let mut one_replica = parse(include_str!("what-if-653ca528.json"));
    // That release reported an endless stop for an isolated broker that serves every send.
    for key in ["writes_stopped_ms", "reads_stopped_ms"] {
        one_replica["failures"][5]["answer"][key] = json!(0);
    }
    for (old, line) in [
        (
            parse(include_str!("what-if-bd2b9009.json")),
            "--set broker.rack=1:a,2:b,3:c --set voters=1,2,3",
        ),
        (one_replica, ONE_REPLICA),
    ] {
        let new = json_of("what-if", line, "");
        assert_has_shape(&new, &old, "");
        assert_eq!(names(&old), names(&new));
    }
}

#[test]
fn a_single_replica_that_loses_only_the_controller_stops_nothing() {
    let row = &ONE_REPLICA_TABLE["failures"][5];
    assert_eq!(row["failure"], "network_partition");
    assert_eq!(row["answer"]["writes_stopped_ms"], 0);
    assert_eq!(row["answer"]["reads_stopped_ms"], 0);
}

#[test]
fn advice_can_be_appended_to_the_command() {
    let mut line = ONE_REPLICA.to_owned();
    let table = &*ONE_REPLICA_TABLE;
    let advice = table["advice"].as_array().and_then(|all| all.last());
    let advice = advice.expect("advice");
    assert_eq!(table["advice"][0]["problem"], "loss");
    assert_eq!(table["advice"][0]["change"], advice["change"]);
    assert_eq!(advice["failure"], "zone");
    assert_eq!(advice["problem"], "outage");
    assert_eq!(advice["also_prevents_outage"], "zone");
    for (name, value) in advice["change"].as_object().expect("settings") {
        line += &format!(" --set {name}={}", value.as_str().expect("text"));
    }
    let zone = &json_of("what-if", &line, "")["failures"][5];
    assert!(zone["answer"]["writes_stopped_ms"].is_u64(), "{line}");
    assert_eq!(zone["lagging"]["result"], "two_zones", "{line}");
}

#[test]
fn a_parameter_of_a_custom_search_is_no_setting() {
    let error = rejection(highwater("what-if", &["--set", "records=3"], ""));
    assert!(error.starts_with("--set records=3: "), "{error}");
}

#[test]
fn voters_must_be_brokers_or_zones() {
    let error = rejection(highwater("what-if", &["--set", "voters=1,2,9"], ""));
    assert_eq!(
        error.trim(),
        "--set voters=1,2,9: found `9`, expected a broker of the cluster: 1, 2 or 3"
    );
}

#[test]
fn set_applies_before_zones_are_expanded() {
    let stop = |options: &str| {
        let script = "set broker.rack=1:a,2:b,3:c\nat 1s kill zone:a";
        json_of("run", options, script)["answer"]["reads_stopped_ms"].clone()
    };
    assert!(stop("- --set voters=1,2,3").is_u64());
    assert!(stop("- --set voters=1,2,3 --set broker.rack=1:a,2:a,3:b").is_null());
}

#[test]
fn idempotence_for_sarama_comes_with_its_in_flight_limit() {
    let output = success(highwater("what-if", &["--set", "client=sarama"], ""));
    assert!(output.contains("enable.idempotence=true"), "{output}");
    assert!(output.contains("Net.MaxOpenRequests=1"), "{output}");
}
