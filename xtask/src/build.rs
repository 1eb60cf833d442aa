//! Builds the site into `dist/`.

use std::io::{BufRead, BufReader};
use std::panic::resume_unwind;
use std::process::{Command, Stdio};
use std::thread;

use anyhow::{Context, Result, ensure};
use xshell::{Shell, cmd};

use crate::phases::Phases;
use crate::tools::{self, Trunk, WASM_TARGET};

/// A Trunk warning that is hidden from the build output. Trunk 0.21's minifier cannot parse
/// `export { … as default }` in wasm-bindgen's scripts, so it warns and copies them unchanged.
/// Trunk has no option to skip those scripts.
const IGNORED_MINIFIER_WARNING: &str =
    "Failed to minify JS: RequiredTokenNotFound(Identifier) [token=Some(KeywordDefault)]";

/// One Cargo build of wasm programs.
struct WasmBuild {
    phase: &'static str,
    /// Selects the same packages as Trunk does. Another selection has other features, and Trunk
    /// would compile again.
    selection: &'static [&'static str],
    profile: &'static str,
}

const PREVIEW: WasmBuild = WasmBuild {
    phase: "Compile the app and the worker to wasm",
    selection: &[
        "--workspace",
        "--bin=front",
        "--bin=lab",
        "--bin=widget",
        "--bin=pages",
        "--bin=worker",
    ],
    profile: "wasm-preview",
};
const RELEASE_APP: WasmBuild = WasmBuild {
    phase: "Compile the app to wasm",
    selection: &["--bin=front", "--bin=lab", "--bin=widget", "--bin=pages"],
    profile: "wasm-release",
};
const RELEASE_WORKER: WasmBuild = WasmBuild {
    phase: "Compile the worker",
    selection: &["--package=highwater-worker", "--bin=worker"],
    profile: "wasm-worker",
};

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

/// Builds the site for publishing, with the smallest downloads.
pub fn release(sh: &Shell) -> Result<()> {
    build_site(sh, &[RELEASE_APP, RELEASE_WORKER], |trunk| {
        run_trunk(sh, &trunk, &["--release"])
    })
}

/// Builds the site for local use and tests. It is optimized, but compiles faster than [`release`].
pub fn preview(sh: &Shell) -> Result<()> {
    build_site(sh, &[PREVIEW], |trunk| {
        let trunk = trunk.wrapping("cargo", which::which("cargo")?)?;
        // With `--release`, the profiles that index.html names would take precedence.
        run_trunk(
            sh,
            &trunk,
            &["--minify", "--cargo-profile", PREVIEW.profile],
        )
    })
}

/// Compiles everything that the site needs, and then calls `bundle`.
///
/// Trunk would compile the wasm binaries one at a time, leaving cores idle during each link. To
/// save time, Cargo compiles them beforehand, in parallel with installing Trunk and compiling the
/// page renderer.
fn build_site(
    sh: &Shell,
    builds: &[WasmBuild],
    bundle: impl FnOnce(Trunk) -> Result<()>,
) -> Result<()> {
    tools::ensure_wasm_target(sh)?;
    let phases = &Phases::new(builds.len() + 3);
    let trunk = thread::scope(|scope| {
        // Each profile has its own folder, so no build waits for another's lock.
        let wasm: Vec<_> = (1..)
            .zip(builds)
            .map(|(number, build)| {
                let sh = shell_without_progress_bar(sh);
                scope.spawn(move || phases.run(number, build.phase, || compile_wasm(&sh, build)))
            })
            .collect();

        let sh = &shell_without_progress_bar(sh);
        let trunk = phases.run(builds.len() + 1, "Set up Trunk and wasm-bindgen", || {
            Trunk::find_or_install(sh)
        })?;
        phases.run(builds.len() + 2, "Compile the page renderer", || {
            Ok(cmd!(sh, "cargo build --locked --bin highwater-site").run()?)
        })?;

        for build in wasm {
            build.join().unwrap_or_else(|panic| resume_unwind(panic))?;
        }
        anyhow::Ok(trunk)
    })?;

    phases.run(builds.len() + 3, "Bundle and render the pages", || {
        bundle(trunk)
    })?;
    println!("{}", phases.summary());
    Ok(())
}

/// For Cargo processes that run in parallel, whose progress bars would overwrite each other.
fn shell_without_progress_bar(sh: &Shell) -> Shell {
    let sh = sh.clone();
    sh.set_var("CARGO_TERM_PROGRESS_WHEN", "never");
    sh
}

fn compile_wasm(sh: &Shell, build: &WasmBuild) -> Result<()> {
    let WasmBuild {
        selection, profile, ..
    } = *build;
    Ok(cmd!(
        sh,
        "cargo build --locked {selection...} --profile {profile} --target {WASM_TARGET}"
    )
    .run()?)
}

fn run_trunk(sh: &Shell, trunk: &Trunk, options: &[&str]) -> Result<()> {
    let command = trunk.command(sh).args(["build", "--locked"]).args(options);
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
