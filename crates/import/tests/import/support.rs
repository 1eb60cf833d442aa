//! Fixtures.

use std::fs;

use highwater_import::json::ReportJson;
use highwater_import::{Edit, ImportError, ImportReport, Source};
use proptest::test_runner::Config;
use serde_json::Value;

/// The seed comes from `PROPTEST_RNG_SEED`, which `.cargo/config.toml` sets.
pub fn seeded(cases: u32) -> Config {
    Config {
        failure_persistence: None,
        ..Config::with_cases(test_sample::count(cases))
    }
}

pub fn try_import(text: &str, edits: &[Edit]) -> Result<ImportReport, ImportError> {
    highwater_import::import(
        &[Source {
            name: String::new(),
            text: text.into(),
        }],
        edits,
    )
}

pub fn import(text: &str) -> ImportReport {
    try_import(text, &[]).unwrap_or_else(|error| panic!("{error:?}:\n{text}"))
}

pub fn document(text: &str) -> Value {
    serde_json::to_value(ReportJson::new(&import(text))).expect("JSON")
}

/// Each text in `pastes/` with its expected reading.
pub fn pastes() -> Vec<(String, Value)> {
    let folder =
        fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/pastes")).expect("the folder");
    let mut paths: Vec<_> = folder
        .map(|entry| entry.expect("an entry").path())
        .collect();
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "txt"));
    paths.sort();
    assert!(paths.len() >= 11);
    let read = |path| fs::read_to_string(path).expect("a file");
    paths
        .into_iter()
        .map(|path| {
            (
                read(path.clone()),
                serde_json::from_str(&read(path.with_extension("expected.json"))).expect("JSON"),
            )
        })
        .collect()
}
