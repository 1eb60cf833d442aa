//! The recorder as a command, and the recordings that it made.
#![allow(clippy::unwrap_used)]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use highwater_core::scenario::trace;
use highwater_core::sim::replay;

const RECORDER: &str = env!("CARGO_BIN_EXE_highwater-recorder");
const SCRIPTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/scripts");

fn temporary(name: &str) -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).join(name)
}

/// The error message for a script, on a machine without Java.
fn error(name: &str, script: &str, args: &[&str]) -> String {
    let file = temporary(name);
    fs::write(&file, script).unwrap();
    failure(Command::new(RECORDER).arg(file).args(args))
}

fn failure(recorder: &mut Command) -> String {
    let output = recorder.env("PATH", "").output().unwrap();
    assert_eq!(output.status.code(), Some(2));
    String::from_utf8(output.stderr).unwrap()
}

fn committed(name: &str) -> String {
    let folder = if name.starts_with("traffic-") {
        "tests/engine/recordings"
    } else {
        "cases/cluster-traces"
    };
    fs::read_to_string(format!(
        "{}/../../core/{folder}/{name}.json",
        env!("CARGO_MANIFEST_DIR")
    ))
    .unwrap()
}

fn differences(recording: &str) -> Vec<String> {
    let comparisons = replay::report(&trace::read(recording).unwrap())
        .comparisons()
        .into_iter();
    comparisons
        .flat_map(|step| step.differences)
        .map(|difference| difference.name)
        .collect()
}

#[test]
fn missing_tools_are_named() {
    assert!(error("tools.hw", "then produce", &[]).contains("not found on PATH: java, javac, mvn"));
}

#[test]
fn the_controller_test_says_what_to_install() {
    let message = failure(Command::new(RECORDER).args(["--controller", "10"]));
    assert!(
        message.contains("needs Java (JDK 25 or later) and Maven"),
        "{message}"
    );
}

#[test]
fn everything_unsupported_is_listed_before_anything_starts() {
    let message = error(
        "steps.hw",
        "set isr=manual\nthen produce to=2\nthen kill 1\nthen fence 3",
        &[],
    );
    for expected in [
        "isr=manual",
        "step 1 `then produce to=2`",
        "step 3 `then fence 3`",
    ] {
        assert!(message.contains(expected), "{message}");
    }
    assert!(!message.contains("step 2"));
}

#[test]
fn invalid_arguments_are_rejected() {
    for (args, expected) in [
        (["--kafka", "3.8.1"], "expected 3.9 or later"),
        (["--kafka", "../4"], "expected a release"),
        (["-o", "missing/out.json"], "existing directory"),
    ] {
        let message = error("arguments.hw", "then produce", &args);
        assert!(message.contains(expected), "{message}");
    }
}

#[test]
fn timing_failovers_takes_no_script_and_checks_its_arguments_first() {
    assert!(error("both.hw", "then produce", &["--failover"]).contains("cannot be used with"));
    for (args, expected) in [
        (["--kafka", "3.8.1"], "expected 3.9 or later"),
        (["-o", "missing/out.json"], "existing directory"),
        (["--kafka", "4.4"], "not found on PATH"),
    ] {
        let message = failure(Command::new(RECORDER).arg("--failover").args(args));
        assert!(message.contains(expected), "{message}");
    }
}

#[test]
fn every_script_has_a_recording_that_the_model_reproduces() {
    let scripts: Vec<PathBuf> = fs::read_dir(SCRIPTS)
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .collect();
    assert!(scripts.len() >= 20);
    for script in scripts {
        let name = script.file_stem().unwrap().to_str().unwrap();
        assert_eq!(differences(&committed(name)), [""; 0], "{name}");
    }
}

#[test]
fn a_changed_recording_differs_or_is_rejected() {
    let recording = committed("client-commit-flushes");
    for (from, to, name) in [
        (r#""consumed":["m1"]"#, r#""consumed":[]"#, "consumed"),
        (
            r#""result":"NONE""#,
            r#""result":"PRODUCER_FENCED""#,
            "result",
        ),
        ("NONE@0", "pending", "acks/m1"),
    ] {
        assert_eq!(differences(&recording.replacen(from, to, 1)), [name]);
    }
    let errors = trace::read(&recording.replace("abort-transaction", "abort")).unwrap_err();
    assert!(errors[0].path.starts_with("script["), "{errors:?}");
}

#[test]
fn a_changed_result_of_a_batched_send_differs() {
    let recording = committed("traffic-slow-link").replace("NONE@18", "no answer");
    assert_eq!(differences(&recording), ["acks/traffic m19"]);
}

#[test]
#[ignore = "needs Java and Maven, and starts a Kafka cluster"]
fn a_fresh_recording_agrees_with_the_model() {
    let out = temporary("fresh.json");
    let status = Command::new(RECORDER)
        .arg(format!("{SCRIPTS}/client-acks-0-leader-change.hw"))
        .arg("-o")
        .arg(&out)
        .status()
        .unwrap();
    assert!(status.success());
    assert!(
        fs::read_to_string(out)
            .unwrap()
            .contains(r#""consumed":["m1","m3","m4"]"#)
    );
}
