//! Checks `highwater-core` as other crates see it.

use anyhow::{Context, Result, ensure};
use xshell::{Shell, cmd};

use crate::report::Counts;
use crate::{LAST_RELEASE_COMMIT, paths, tools};

/// Fails if the git history lacks the last release, as in a shallow clone or a copy of the files.
pub fn ensure_last_release(sh: &Shell) -> Result<()> {
    let commit = format!("{LAST_RELEASE_COMMIT}^{{commit}}");
    let lookup = cmd!(sh, "git cat-file -e {commit}");
    ensure!(
        lookup.quiet().ignore_stderr().run().is_ok(),
        "the git history lacks the last release, commit {LAST_RELEASE_COMMIT}; \
         fetch or push the project's whole history"
    );
    Ok(())
}

/// Runs the checks of `cargo semver-checks`. One fails if a program written against the last
/// release could stop compiling.
pub fn test_api(sh: &Shell) -> Result<Counts> {
    ensure_last_release(sh)?;
    let tool = tools::SEMVER_CHECKS.find_or_install(sh)?;
    let command = cmd!(
        sh,
        "{tool} semver-checks --color never --package highwater-core --baseline-rev {LAST_RELEASE_COMMIT} --release-type minor"
    );
    let output = command.ignore_status().output()?;
    let log = String::from_utf8_lossy(&output.stderr);
    print!("{log}{}", String::from_utf8_lossy(&output.stdout));

    ensure!(
        output.status.success(),
        "the API check ended with {}",
        output.status
    );
    Ok(Counts {
        passed: passed_api_checks(&log)?,
        failed: 0,
    })
}

/// Reads the number of passed checks from a line such as
/// `Checked [0.2s] 196 checks: 196 pass, 58 skip`.
fn passed_api_checks(log: &str) -> Result<u64> {
    let count = |line: &str| {
        let (_, results) = line.split_once(" checks: ")?;
        let (passed, _) = results.split_once(" pass")?;
        passed.parse().ok()
    };
    let passed = log.lines().find_map(count).filter(|passed| *passed > 0);
    passed.context("cargo-semver-checks ran no check")
}

/// Builds the API docs with warnings denied.
pub fn check_docs(sh: &Shell) -> Result<()> {
    Ok(cmd!(
        sh,
        "cargo doc --quiet --locked --no-deps --package highwater-core"
    )
    .env("RUSTDOCFLAGS", "-D warnings")
    .run()?)
}

/// Runs the released programs in a crate outside the checkout that depends on the last commit
/// through git.
pub fn test_as_dependency(sh: &Shell) -> Result<Counts> {
    // Pin other versions than `Cargo.lock` has, to check that the core's dependency requirements
    // are not too narrow.
    let manifest = format!(
        r#"[package]
name = "dependent"
edition = "2024"

[dependencies]
highwater-core = {{ git = "{}" }}
serde = "=1.0.220"
serde_json = "=1.0.140"
smallvec = "=1.13.2"
"#,
        paths::git_url()
    );
    let programs = sh.read_file("core/tests/released_programs.rs")?;

    let folder = sh.create_temp_dir()?;
    let _dir = sh.push_dir(folder.path());
    sh.write_file("Cargo.toml", manifest)?;
    sh.write_file("tests/programs.rs", programs)?;
    Counts::of(cmd!(sh, "cargo test --quiet"), |line| {
        line.starts_with("test result:")
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_api_check_that_checked_nothing_fails() {
        let log =
            |summary| format!("    Checking highwater-core\n     Checked [   0.2s] {summary}\n");
        let passed = |summary| passed_api_checks(&log(summary)).ok();
        assert_eq!(passed("196 checks: 196 pass, 58 skip"), Some(196));
        assert_eq!(passed("0 checks: 0 pass, 254 skip"), None);
        assert_eq!(passed(""), None);
    }
}
