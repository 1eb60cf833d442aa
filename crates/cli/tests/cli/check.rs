//! `highwater check`.

use std::process::Output;

use serde_json::{Value, json};

use crate::support::{highwater, rejection, success};

fn check(line: &str) -> Output {
    highwater("check", &line.split(' ').collect::<Vec<_>>(), "")
}

#[test]
fn a_violation_comes_with_a_script_that_loses_the_record() {
    let line = "--set acks=1 --set min.isr=1 --set elr=off --faults crash=1 --records 1";
    let text = success(check(line));
    assert!(
        text.contains("AckedDurable        violated, shortest way 3 events"),
        "{text}"
    );
    assert!(text.contains("VisibleSurvives     holds"), "{text}");

    let report: Value =
        serde_json::from_str(&success(check(&format!("{line} --json")))).expect("JSON");
    assert_eq!(report["set"]["acks"], "1");
    assert_eq!(report["exhausted"], true);
    let durable = &report["properties"][0];
    assert_eq!(
        (&durable["length"], &durable["fewest_faults"]),
        (&json!(3), &json!(1))
    );
    let replay = success(highwater(
        "run",
        &["-"],
        durable["scenario"].as_str().expect("a script"),
    ));
    assert!(replay.contains("lost: m1"), "{replay}");
}

#[test]
fn a_state_limit_leaves_the_answer_unknown() {
    let line = "--faults crash=unbounded,power=2,fence --epochs 4 --property ackeddurable --states 1 --symmetry --json";
    let report: Value = serde_json::from_str(&success(check(line))).expect("JSON");
    assert_eq!(
        report["faults"],
        json!({"crash": "unbounded", "power_loss": 2, "fence": 1})
    );
    assert_eq!(report["epochs"], 4);
    assert_eq!(
        report["properties"],
        json!([{"name": "AckedDurable", "verdict": "unknown", "none_up_to": 0}])
    );
}

#[test]
fn invalid_options_say_what_was_expected() {
    for (line, expected) in [
        ("--faults fire=1", "expected crash"),
        ("--faults crash=many", "0 to 14 or `unbounded`"),
        ("--records 0", "1..=8"),
        ("--epochs 16", "1..=15"),
        ("--property Safety", "expected one of AckedDurable"),
        ("--set acks=2", "acks=2"),
        ("--set version=2.8", "kraft"),
    ] {
        let message = rejection(check(line));
        assert!(message.contains(expected), "{line}: {message}");
    }
}
