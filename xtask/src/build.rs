//! `cargo xtask build`.

use anyhow::Result;
use xshell::{Shell, cmd};

use crate::tools;

/// Builds the site into `dist/`.
pub fn release(sh: &Shell) -> Result<()> {
    Ok(tools::trunk(sh)?
        .args(["build", "--release", "--locked"])
        .run()?)
}

/// Builds the site and adds `.br` and `.gz` copies of its files.
pub fn compressed(sh: &Shell) -> Result<()> {
    release(sh)?;
    Ok(cmd!(sh, "node tools/compress.mjs dist").run()?)
}
