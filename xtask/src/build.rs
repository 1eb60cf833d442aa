//! `cargo xtask build`.

use std::io::{BufRead, BufReader};
use std::panic::resume_unwind;
use std::process::{Command, Stdio};
use std::thread;

use anyhow::{Context, Result, ensure};
use xshell::{Shell, cmd};

use crate::phases::Phases;
use crate::tools::{self, Trunk, WASM_TARGET};

/// A Trunk warning that is hidden from the build output. Trunk's minifier cannot parse
/// `export { … as default }` in wasm-bindgen's scripts, so it warns and copies them unchanged.
/// Trunk has no option to skip those scripts.
const IGNORED_MINIFIER_WARNING: &str =
    "Failed to minify JS: RequiredTokenNotFound(Identifier) [token=Some(KeywordDefault)]";

/// Selects the app as Trunk does, without `--package`. Another selection has other features, and
/// Trunk would compile again.
const APP_BINARIES: &[&str] = &["--bin=lab", "--bin=widget", "--bin=pages"];
/// Trunk builds the worker from its own manifest, which selects only that package.
const WORKER_BINARY: &[&str] = &["--package=highwater-worker", "--bin=worker"];

/// Keeps `--cfg=erase_components` in effect when the user sets `RUSTFLAGS` or
/// `CARGO_ENCODED_RUSTFLAGS`. Either variable makes Cargo ignore the flags in `.cargo/config.toml`.
pub fn add_erase_components_to_rustflags(sh: &Shell) {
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

/// Builds the release site into `dist/`.
///
/// Trunk would compile the wasm binaries one at a time, leaving cores idle during each link. To
/// save time, Cargo compiles them beforehand, in parallel with installing Trunk and compiling the
/// page renderer.
pub fn release(sh: &Shell) -> Result<()> {
    tools::ensure_wasm_target(sh)?;
    let phases = &Phases::new(5);
    let trunk = thread::scope(|scope| {
        // Each profile has its own folder, so neither build waits for the other's lock.
        let wasm = [
            (1, "Compile the app to wasm", APP_BINARIES, "wasm-release"),
            (2, "Compile the worker", WORKER_BINARY, "wasm-worker"),
        ]
        .map(|(number, name, selection, profile)| {
            let sh = shell_without_progress_bar(sh);
            scope.spawn(move || phases.run(number, name, || compile_wasm(&sh, selection, profile)))
        });

        let sh = &shell_without_progress_bar(sh);
        let trunk = phases.run(3, "Set up Trunk and wasm-bindgen", || {
            Trunk::find_or_install(sh)
        })?;
        phases.run(4, "Compile the page renderer", || {
            Ok(cmd!(sh, "cargo build --locked --bin highwater-site").run()?)
        })?;

        for build in wasm {
            build.join().unwrap_or_else(|panic| resume_unwind(panic))?;
        }
        anyhow::Ok(trunk)
    })?;

    phases.run(5, "Bundle and render the pages", || bundle(sh, &trunk))?;
    println!("{}", phases.summary());
    Ok(())
}

/// For Cargo processes that run in parallel, whose progress bars would overwrite each other.
fn shell_without_progress_bar(sh: &Shell) -> Shell {
    let sh = sh.clone();
    sh.set_var("CARGO_TERM_PROGRESS_WHEN", "never");
    sh
}

fn compile_wasm(sh: &Shell, selection: &[&str], profile: &str) -> Result<()> {
    Ok(cmd!(
        sh,
        "cargo build --locked {selection...} --profile {profile} --target {WASM_TARGET}"
    )
    .run()?)
}

fn bundle(sh: &Shell, trunk: &Trunk) -> Result<()> {
    let command = trunk.command(sh).args(["build", "--release", "--locked"]);
    let mut child = Command::from(command).stdout(Stdio::piped()).spawn()?;
    for line in BufReader::new(child.stdout.take().context("no output pipe")?).split(b'\n') {
        let line = String::from_utf8_lossy(&line?).into_owned();
        if !line.contains(IGNORED_MINIFIER_WARNING) {
            println!("{line}");
        }
    }

    let status = child.wait()?;
    ensure!(status.success(), "`trunk build` ended with {status}");
    Ok(())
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
        add_erase_components_to_rustflags(&sh);
        assert_eq!(
            sh.var("RUSTFLAGS").unwrap(),
            "-D warnings --cfg=erase_components"
        );
    }
}
