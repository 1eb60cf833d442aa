//! Checks `highwater-core` as other crates see it.

use anyhow::{Context, Result};
use xshell::{Shell, cmd};

use crate::paths;

/// Builds the API docs with warnings denied.
pub fn check_docs(sh: &Shell) -> Result<()> {
    Ok(cmd!(
        sh,
        "cargo doc --quiet --locked --no-deps --package highwater-core"
    )
    .env("RUSTDOCFLAGS", "-D warnings")
    .run()?)
}

/// Runs the core's first example in a package outside the checkout that depends on the last commit
/// through git.
pub fn test_as_dependency(sh: &Shell) -> Result<()> {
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
"#,
        paths::git_url()
    );
    let example = first_example(&sh.read_file("core/src/lib.rs")?)?;

    let folder = sh.create_temp_dir()?;
    let _dir = sh.push_dir(folder.path());
    sh.write_file("Cargo.toml", manifest)?;
    sh.write_file("src/main.rs", format!("fn main() {{{example}}}"))?;
    Ok(cmd!(sh, "cargo run --quiet").run()?)
}

/// Returns the first code block of a crate's documentation.
fn first_example(source: &str) -> Result<String> {
    let block = source.split("```").nth(1);
    let block = block.context("the core's documentation has no example")?;
    Ok(block.replace("\n//!", "\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_example_loses_its_comment_markers() {
        let source = "//! Text.\n//! ```\n//! first();\n//! ```\n//! ```\n//! second();\n//! ```";
        assert_eq!(first_example(source).unwrap().trim(), "first();");
        assert!(first_example("//! Text.").is_err());
    }
}
