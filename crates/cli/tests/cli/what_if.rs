//! `highwater what-if`, and zones in other commands.

use serde_json::{Value, json};

use crate::support::{highwater, rejection, success};

fn json_of(command: &str, line: &str, input: &str) -> Value {
    let arguments = Vec::from_iter(line.split(' ').chain(["--json"]));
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
    let names = Vec::from_iter(failures.iter().map(|row| &row["failure"]));
    assert_eq!(
        json!(names[..7]),
        json!(["restart", "crash", "silent", "hang", "two", "zone", "split"])
    );
    for row in failures {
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
