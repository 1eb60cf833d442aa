//! `cargo xtask evidence`, and the test suites whose results it publishes.

use anyhow::{Result, ensure};
use xshell::{Shell, cmd};

use crate::paths::target;
use crate::report::{Counts, TestReport};
use crate::tools::{self, WASM_TARGET};

/// The reports that the suites write to the target folder.
const REPORTS: [&str; 3] = ["checked.json", "checked-random.json", WASM_REPORT];
const WASM_REPORT: &str = "checked-wasm.json";

/// Writes the evidence page's test results. `as_tested` reuses this commit's last full run.
pub fn run(sh: &Shell, as_tested: bool) -> Result<()> {
    ensure!(
        sh.var_os("HIGHWATER_CASES").is_none(),
        "the page reports the repository's cases; unset HIGHWATER_CASES"
    );
    if !as_tested {
        let mut report = TestReport::default();
        run_full_suites(sh, &mut report);
        report.finish()?;
    }

    let commit = commit(sh);
    let folder = target().join("evidence").join(&commit);
    ensure!(
        folder.is_dir(),
        "found no results for {commit}; run `cargo xtask test --full` first"
    );

    let reports = REPORTS.map(|name| folder.join(name));
    Ok(cmd!(
        sh,
        "cargo run --quiet --locked --bin highwater-evidence -- {commit} {reports...}"
    )
    .run()?)
}

/// The full hash of HEAD, with `-dirty` if there are uncommitted changes. Tags are ignored.
fn commit(sh: &Shell) -> String {
    cmd!(sh, "git describe --always --abbrev=40 --exclude=* --dirty")
        .read()
        .unwrap_or_else(|_| "unknown".to_owned())
}

/// Runs the suites at full size, and keeps their reports if all pass.
pub fn run_full_suites(sh: &Shell, report: &mut TestReport) {
    let folder = target().join("evidence").join(commit(sh));
    let passed = [
        report.tests("conformance cases", || cases(sh)),
        report.tests("random runs", || {
            let command = cmd!(
                sh,
                "cargo test --quiet --locked --profile fuzz --test random_runs --test incidents"
            );
            Counts::of(command, |line| line.starts_with("test result:"))
        }),
        report.tests("wasm against native", || wasm(sh, true)),
    ];

    // The evidence page reports the repository's cases, which `HIGHWATER_CASES` replaces.
    if passed == [true; 3] && sh.var_os("HIGHWATER_CASES").is_none() {
        report.check("keep the results", || {
            sh.create_dir(&folder)?;
            for name in REPORTS {
                sh.copy_file(target().join(name), &folder)?;
            }
            Ok(())
        });
    }
}

/// Runs the conformance cases in an optimized build, which includes the large searches.
pub fn cases(sh: &Shell) -> Result<Counts> {
    let command = cmd!(
        sh,
        "cargo test --locked --profile fuzz --test model conformance::every_case"
    );
    Counts::of(command, |line| line.contains(".json: "))
}

/// Checks that runs give the same digests in wasm as natively.
pub fn wasm(sh: &Shell, full: bool) -> Result<Counts> {
    tools::ensure_wasm_target(sh)?;
    cmd!(sh, "cargo build --quiet --locked --profile wasm-release --target {WASM_TARGET} --package wasm-digest --lib").run()?;

    let module = target()
        .join(WASM_TARGET)
        .join("wasm-release/wasm_digest.wasm");
    let random_runs = if full { "10000" } else { "200" };
    let report = target().join(WASM_REPORT);
    let command = cmd!(
        sh,
        "cargo run --quiet --locked --bin compare-digests -- {module} {random_runs} {report}"
    );
    Counts::of(command, |line| line.starts_with("digests:"))
}
