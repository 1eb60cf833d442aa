//! `cargo xtask build`.

use anyhow::Result;
use xshell::{Shell, cmd};

use crate::tools::{self, WASM_TARGET};

/// Adds the flag from `.cargo/config.toml` to the variables that would otherwise replace it.
pub fn keep_erased_components(sh: &Shell) {
    for (variable, separator) in [("RUSTFLAGS", " "), ("CARGO_ENCODED_RUSTFLAGS", "\x1f")] {
        if let Ok(flags) = sh.var(variable) {
            let separator = if flags.is_empty() { "" } else { separator };
            sh.set_var(
                variable,
                format!("{flags}{separator}--cfg=erase_components"),
            );
        }
    }
}

/// Builds the site into `dist/`.
pub fn release(sh: &Shell) -> Result<()> {
    let trunk = tools::trunk(sh)?;
    // Trunk would link the binaries one after another, each on one core.
    cmd!(
        sh,
        "cargo build --locked --bins --profile wasm-release --target {WASM_TARGET}"
    )
    .run()?;
    Ok(trunk.args(["build", "--release", "--locked"]).run()?)
}

/// Builds the site and adds `.br` and `.gz` copies of its files.
pub fn compressed(sh: &Shell) -> Result<()> {
    release(sh)?;
    Ok(cmd!(sh, "node tools/compress.mjs dist").run()?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_users_rustflags_are_extended() {
        let sh = Shell::new().unwrap();
        sh.set_var("RUSTFLAGS", "-D warnings");
        keep_erased_components(&sh);
        assert_eq!(
            sh.var("RUSTFLAGS").unwrap(),
            "-D warnings --cfg=erase_components"
        );
    }
}
