//! Lets a copy of this program take the place of a tool on Trunk's PATH, where Trunk has no option
//! to change how it calls that tool.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use anyhow::{Result, ensure};

use crate::{bindgen_cache, paths};

/// The environment variable that tells the copy where the real tool is.
pub const REAL_TOOL_VARIABLE: &str = "HIGHWATER_WRAPPED_TOOL";

/// Copies this program under the name `tool`, and returns the folder to put on PATH.
pub fn install(tool: &str) -> Result<PathBuf> {
    let folder = paths::target().join("wrappers").join(tool);
    fs::create_dir_all(&folder)?;
    let copy = folder.join(tool).with_extension(env::consts::EXE_EXTENSION);
    fs::copy(env::current_exe()?, copy)?;
    Ok(folder)
}

/// Runs the wrapped tool. Returns `None` unless this process is a copy that [`install`] made.
pub fn run() -> Option<Result<()>> {
    let tool = PathBuf::from(env::var_os(REAL_TOOL_VARIABLE)?);
    let arguments: Vec<_> = env::args_os().skip(1).collect();
    match env::current_exe().ok()?.file_stem()?.to_str()? {
        "cargo" => Some(cargo_in_workspace(&tool, &arguments)),
        "wasm-bindgen" => Some(bindgen_cache::run(&tool, &arguments)),
        _ => None,
    }
}

/// Adds `--workspace` to a build. Trunk selects the worker's package alone, which gives its
/// dependencies other features than the app's, so Cargo would compile the model a second time.
fn cargo_in_workspace(cargo: &Path, arguments: &[OsString]) -> Result<()> {
    let mut command = Command::new(cargo);
    command.args(arguments);
    if arguments.first().is_some_and(|name| name == "build") {
        command.arg("--workspace");
    }

    let status = command.status()?;
    ensure!(status.success(), "cargo ended with {status}");
    Ok(())
}
