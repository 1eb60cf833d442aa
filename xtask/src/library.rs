//! Checks `highwater-core` as other crates see it.

use anyhow::Result;
use xshell::{Shell, cmd};

use crate::report::Counts;
use crate::{paths, tools};

const LAST_RELEASE_COMMIT: &str = "2f23872f";

/// Fails if a program written against the last release could stop compiling.
pub fn check_api(sh: &Shell) -> Result<()> {
    let tool = tools::find_or_install_semver_checks(sh)?;
    Ok(cmd!(sh, "{tool} semver-checks --package highwater-core --baseline-rev {LAST_RELEASE_COMMIT} --release-type minor").run()?)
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

/// Runs the released programs in a crate outside the checkout that depends on the last commit through git.
pub fn test_as_dependency(sh: &Shell) -> Result<Counts> {
    // Pin other versions than `Cargo.lock` has, to check that the core's dependency requirements are not too narrow.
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
