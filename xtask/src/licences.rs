//! Collects the licences of the crates that the site's wasm is built with.

use std::path::PathBuf;

use anyhow::Result;
use xshell::{Shell, cmd};

use crate::{paths, tools};

/// Tells the page renderer where the collected licences are.
pub const FILE_VARIABLE: &str = "HIGHWATER_CRATE_LICENCES";

/// Writes the licences into one file, and returns its path. The app's dependencies include the
/// worker's.
pub fn collect(sh: &Shell) -> Result<PathBuf> {
    let tool = tools::CARGO_ABOUT.find_or_install(sh)?;
    let file = sh.create_dir(paths::target())?.join("crate-licences.txt");

    // With `--frozen`, the result depends only on the crates, so all of them must be downloaded.
    cmd!(sh, "cargo fetch --locked").run()?;
    cmd!(
        sh,
        "{tool} generate --frozen --fail --config xtask/licences/about.toml --output-file {file} xtask/licences/about.hbs"
    )
    .run()?;
    Ok(file)
}
