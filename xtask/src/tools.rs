//! Finds or installs the tools that builds and tests need.

use std::env;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use xshell::{Cmd, Shell, cmd};

pub const WASM_TARGET: &str = "wasm32-unknown-unknown";
const TRUNK_VERSION: &str = "0.21.14";
const SEMVER_CHECKS_VERSION: &str = "0.51.0";

/// Trunk, with the matching wasm-bindgen on its PATH so that it downloads nothing.
pub fn trunk(sh: &Shell) -> Result<Cmd<'_>> {
    wasm_target(sh)?;
    let id = cmd!(sh, "cargo pkgid --locked wasm-bindgen").read()?;
    let (_, version) = id
        .rsplit_once('@')
        .context("Cargo.lock has no wasm-bindgen version")?;
    let mut bindgen = cargo_tool(sh, "wasm-bindgen-cli", "wasm-bindgen", version)?;
    bindgen.pop();
    let path = env::join_paths(
        [bindgen]
            .into_iter()
            .chain(env::split_paths(&sh.var("PATH")?)),
    )?;
    let trunk = cargo_tool(sh, "trunk", "trunk", TRUNK_VERSION)?;
    // Trunk rejects the usual NO_COLOR=1.
    Ok(cmd!(sh, "{trunk} --skip-version-check")
        .env("PATH", path)
        .env_remove("NO_COLOR"))
}

pub fn semver_checks(sh: &Shell) -> Result<PathBuf> {
    let name = "cargo-semver-checks";
    cargo_tool(sh, name, name, SEMVER_CHECKS_VERSION)
}

/// Uses the program on PATH if it has the right version, and otherwise builds it once into the user's cache.
fn cargo_tool(sh: &Shell, package: &str, program: &str, version: &str) -> Result<PathBuf> {
    let matches = |path: &Path| {
        let output = cmd!(sh, "{path} --version").read().unwrap_or_default();
        output.split_whitespace().any(|word| word == version)
    };
    if let Some(found) = which::which_all(program)?.find(|path| matches(path)) {
        return Ok(found);
    }
    let home = cache()?.join(format!("{package}-{version}"));
    let cached = home.join("bin").join(program);
    if !matches(&cached) {
        // An optimized build of Trunk alone takes a quarter of an hour on two cores.
        cmd!(
            sh,
            "cargo install {package}@{version} --locked --bin {program} --root {home}"
        )
        .env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0")
        .env("CARGO_PROFILE_RELEASE_LTO", "off")
        .env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16")
        .run()?;
    }
    Ok(cached)
}

fn cache() -> Result<PathBuf> {
    let variable = |name| {
        env::var_os(name)
            .filter(|value| !value.is_empty())
            .map(PathBuf::from)
    };
    let user_cache = variable("XDG_CACHE_HOME").or_else(|| Some(env::home_dir()?.join(".cache")));
    variable("HIGHWATER_TOOLS")
        .or_else(|| Some(user_cache?.join("highwater/tools")))
        .context("found no home directory; set HIGHWATER_TOOLS to a folder for the tools")
}

/// Adds the wasm target unless the toolchain has it.
pub fn wasm_target(sh: &Shell) -> Result<()> {
    if !sh.path_exists(cmd!(sh, "rustc --print target-libdir --target {WASM_TARGET}").read()?) {
        cmd!(sh, "rustup target add {WASM_TARGET}").run()?;
    }
    Ok(())
}

pub fn npm() -> Result<PathBuf> {
    which::which("npm").context("install Node.js 20 or newer, with npm")
}

/// Installs the packages of `e2e/package-lock.json` unless they are up to date.
pub fn node_packages(sh: &Shell) -> Result<()> {
    const STAMP: &str = "e2e/node_modules/.highwater-lock";
    let lock = sh.read_file("e2e/package-lock.json")?;
    if sh.read_file(STAMP).ok().as_ref() != Some(&lock) {
        let npm = npm()?;
        cmd!(
            sh,
            "{npm} ci --prefix e2e --ignore-scripts --no-audit --no-fund"
        )
        .run()?;
        sh.write_file(STAMP, lock)?;
    }
    Ok(())
}

/// Finds a program by its environment variable or its usual names. Root on Debian gets `packages` installed.
pub fn system_program(
    sh: &Shell,
    variable: &str,
    names: &[&str],
    packages: &[&str],
) -> Result<PathBuf> {
    if let Some(name) = env::var_os(variable).filter(|name| !name.is_empty()) {
        return which::which(&name)
            .with_context(|| format!("{variable}: found {name:?}, expected a program"));
    }
    let find = || names.iter().find_map(|name| which::which(name).ok());
    let is_root = || cmd!(sh, "id -u").read().is_ok_and(|id| id == "0");
    if find().is_none() && is_root() && which::which("apt-get").is_ok() {
        cmd!(sh, "apt-get -qq update").run()?;
        cmd!(
            sh,
            "apt-get -qq install --no-install-recommends {packages...}"
        )
        .env("DEBIAN_FRONTEND", "noninteractive")
        .run()?;
    }
    match find() {
        Some(path) => Ok(path),
        None => bail!(
            "a program is missing: set {variable}, or install it (Debian: {})",
            packages.join(" ")
        ),
    }
}
