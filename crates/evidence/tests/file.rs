//! The published results must cover the cases in the repository. Nothing here depends on the
//! engine's output.

use std::path::{Path, PathBuf};

use highwater_evidence::files;
use highwater_evidence::measured::{TestResults, source};

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

#[test]
fn results_cover_every_case() {
    let measured = TestResults::load(&root()).unwrap();
    let cases = |name| {
        files::json::<Vec<serde_json::Value>>(&root().join(files::CASES).join(name))
            .unwrap()
            .len()
    };
    for (name, count) in [
        (source::UNIT_CASES, cases(source::UNIT_CASES)),
        (source::SEARCHES, cases(source::SEARCHES)),
        (
            source::RECORDINGS,
            files::recordings(&root()).unwrap().len(),
        ),
    ] {
        assert_eq!(
            measured.suite(name).unwrap().passed,
            count as u64,
            "{name}: run `cargo xtask evidence`"
        );
    }
}

#[test]
fn failed_or_inconsistent_results_are_rejected() {
    let valid = TestResults::load(&root()).unwrap();
    let mut failed = valid.clone();
    failed.checked[0].failed = 1;
    assert!(failed.validate().is_err());
    let mut inconsistent = valid;
    inconsistent.checked[0].count += 1;
    assert!(inconsistent.validate().is_err());
}

#[test]
fn empty_results_are_rejected() {
    let mut empty = TestResults::load(&root()).unwrap();
    empty.checked.clear();
    assert!(empty.validate().is_err());
}
