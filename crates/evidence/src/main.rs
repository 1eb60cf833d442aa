//! Writes `crates/evidence/checked.json` from test reports. Run
//! `highwater-evidence COMMIT REPORT...` in the repo root.

use std::hash::Hasher;
use std::path::Path;
use std::{env, fs};

use anyhow::{Context, Result};
use highwater_evidence::files;
use highwater_evidence::measured::{FILE, SuiteResults, TestResults};

#[derive(serde::Deserialize)]
struct TestReport {
    checked: Vec<SuiteResults>,
}

fn main() -> Result<()> {
    let mut arguments = env::args().skip(1);
    let commit = arguments.next().context("expected a commit")?;
    let mut checked = Vec::new();
    for path in arguments {
        checked.extend(files::json::<TestReport>(Path::new(&path))?.checked);
    }

    let mut digest = fnv::FnvHasher::default();
    for path in files::below(Path::new(files::CASES))? {
        digest.write(&fs::read(path)?);
    }

    let measured = TestResults {
        commit,
        cases: format!("{:016x}", digest.finish()),
        checked,
    };
    measured.validate()?;
    fs::write(FILE, serde_json::to_string_pretty(&measured)? + "\n")?;
    println!("Wrote {FILE}");
    Ok(())
}
