//! The restart guard of `highwater import`, against a real cluster.
#![allow(clippy::unwrap_used)]

use std::fs;
use std::path::Path;
use std::process::Command;

use highwater_import::{ImportAnswer, Source, assess_shutdown, import};
use serde_json::Value;

const SCRIPT: &str = "
set acks=all min.insync.replicas=2
then check
then stop 1
then await-fenced 1
then produce id=first
then check
then stop 2
then await-fenced 2
then produce id=second
";

#[test]
#[ignore = "needs Java and Maven, and starts a Kafka cluster"]
fn the_guard_passes_the_first_stop_and_refuses_the_second() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("guard");
    if folder.exists() {
        fs::remove_dir_all(&folder).unwrap();
    }
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("guard.hw"), SCRIPT).unwrap();
    let status = Command::new(env!("CARGO_BIN_EXE_highwater-recorder"))
        .args(["guard.hw", "--out", "guard.json", "--describe", "."])
        .current_dir(&folder)
        .status()
        .unwrap();
    assert!(status.success());

    let read = |name: &str| fs::read_to_string(folder.join(name)).unwrap();
    let guard = |name: &str, broker| {
        let source = Source {
            name: name.to_owned(),
            text: read(name).into(),
        };
        assess_shutdown(&import(&[source], &[]).unwrap(), &[broker])
            .assessment
            .answer()
    };
    let recording: Value = serde_json::from_str(&read("guard.json")).unwrap();
    let mut steps = recording["steps"].as_array().unwrap().iter().rev();
    let writes = &steps.find_map(|step| step.get("observed")).unwrap()["acks"];

    assert_eq!(guard("describe-1.txt", 1), ImportAnswer::Safe);
    assert_eq!(writes["first"], "NONE@0");
    assert_eq!(guard("describe-2.txt", 2), ImportAnswer::Risk);
    assert_eq!(writes["second"], "NOT_ENOUGH_REPLICAS");
}
