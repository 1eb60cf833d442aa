//! Replays the committed fuzz corpus, which does not need cargo-fuzz.

use std::path::Path;
use std::{fs, io, panic};

fn replay(target: &str, check: fn(&[u8])) -> io::Result<()> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../fuzz/corpus")
        .join(target);
    let files = fs::read_dir(folder)?.collect::<io::Result<Vec<_>>>()?;
    assert!(!files.is_empty(), "the corpus of `{target}` is empty");

    for file in files {
        let bytes = fs::read(file.path())?;
        let outcome = panic::catch_unwind(|| check(&bytes));
        assert!(outcome.is_ok(), "{} fails", file.path().display());
    }
    Ok(())
}

#[test]
fn the_import_corpus_passes() -> io::Result<()> {
    replay("import", fuzz_checks::import::check)
}

#[test]
fn the_json_corpus_passes() -> io::Result<()> {
    replay("json", fuzz_checks::json::check)
}

#[test]
fn the_message_corpus_passes() -> io::Result<()> {
    replay("message", fuzz_checks::message::check)
}

#[test]
fn the_scenario_corpus_passes() -> io::Result<()> {
    replay("scenario", fuzz_checks::scenario::check)
}

#[test]
fn the_trace_corpus_passes() -> io::Result<()> {
    replay("trace", fuzz_checks::trace::check)
}
