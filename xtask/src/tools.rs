//! Finds or installs the tools that builds and tests need.

use std::env;
use std::ffi::{OsStr, OsString};
use std::path::PathBuf;

use anyhow::{Context, Result, bail};
use xshell::{Cmd, Shell, cmd};

use crate::install::Tool;
use crate::wrapper;

pub const WASM_TARGET: &str = "wasm32-unknown-unknown";

const TRUNK: Tool = Tool {
    package: "trunk",
    program: "trunk",
    // The minimum in Trunk.toml, which conda-forge has prebuilt.
    version: "0.21.14",
    // GCC 16 rejects the libdeflate that 0.21.14 locks.
    source_version: Some("0.22.1"),
    // It needs one of its TLS features.
    source_options: &["--no-default-features", "--features=rustls"],
    releases: "https://github.com/trunk-rs/trunk/releases",
    optimized: false,
};

pub const CARGO_ABOUT: Tool = Tool {
    package: "cargo-about",
    program: "cargo-about",
    version: "0.9.3",
    source_version: None,
    source_options: &["--features=cli"],
    releases: "https://github.com/EmbarkStudios/cargo-about/releases",
    optimized: false,
};

/// The Trunk program, and the wasm-bindgen that matches `Cargo.lock`.
pub struct Trunk {
    program: PathBuf,
    bindgen: PathBuf,
    /// The PATH that Trunk runs with. It starts with wasm-bindgen's folder, so that Trunk does not
    /// download its own copy.
    path: OsString,
    /// The real tool behind the [`wrapper`] on `path`, if there is one.
    wrapped: Option<PathBuf>,
}

impl Trunk {
    /// Finds or installs Trunk and wasm-bindgen. A tool built from source is unoptimized, so that
    /// it installs quickly.
    pub fn find_or_install(sh: &Shell) -> Result<Trunk> {
        Trunk::find_or_install_tools(sh, false)
    }

    /// Finds or installs Trunk and wasm-bindgen for `--watch`, where rebuild speed matters more
    /// than install time. A wasm-bindgen built from source is optimized, and its wrapper
    /// skips unchanged modules.
    pub fn find_or_install_for_watch(sh: &Shell) -> Result<Trunk> {
        let trunk = Trunk::find_or_install_tools(sh, true)?;
        let bindgen = trunk.bindgen.clone();
        trunk.wrapping("wasm-bindgen", bindgen)
    }

    /// Makes Trunk call a [`wrapper`] in place of the tool `name`, which is at `real`.
    pub fn wrapping(self, name: &str, real: PathBuf) -> Result<Trunk> {
        Ok(Trunk {
            path: prepend_to_path(&self.path, wrapper::install(name)?)?,
            wrapped: Some(real),
            ..self
        })
    }

    fn find_or_install_tools(sh: &Shell, optimize_bindgen: bool) -> Result<Trunk> {
        let id = cmd!(sh, "cargo pkgid --locked wasm-bindgen").read()?;
        let (_, version) = id
            .rsplit_once('@')
            .context("Cargo.lock has no wasm-bindgen version")?;

        let bindgen = Tool {
            package: "wasm-bindgen-cli",
            program: "wasm-bindgen",
            version,
            source_version: None,
            source_options: &["--no-default-features"],
            releases: "https://github.com/wasm-bindgen/wasm-bindgen/releases",
            optimized: optimize_bindgen,
        }
        .find_or_install(sh)?;
        let path = prepend_to_path(sh.var("PATH")?.as_ref(), bindgen.with_file_name(""))?;
        let program = TRUNK.find_or_install(sh)?;
        Ok(Trunk {
            program,
            bindgen,
            path,
            wrapped: None,
        })
    }

    pub fn command<'a>(&self, sh: &'a Shell) -> Cmd<'a> {
        sh.cmd(&self.program)
            .arg("--skip-version-check")
            .env("PATH", &self.path)
            .envs(
                self.wrapped
                    .iter()
                    .map(|tool| (wrapper::REAL_TOOL_VARIABLE, tool)),
            )
            // Trunk 0.21 rejects the usual NO_COLOR=1.
            .env_remove("NO_COLOR")
    }
}

fn prepend_to_path(path: &OsStr, first: PathBuf) -> Result<OsString> {
    Ok(env::join_paths(
        [first].into_iter().chain(env::split_paths(path)),
    )?)
}

/// Adds the wasm target unless the toolchain has it.
pub fn ensure_wasm_target(sh: &Shell) -> Result<()> {
    if !sh.path_exists(cmd!(sh, "rustc --print target-libdir --target {WASM_TARGET}").read()?) {
        cmd!(sh, "rustup target add {WASM_TARGET}").run()?;
    }
    Ok(())
}

pub fn npm() -> Result<PathBuf> {
    which::which("npm").context("install Node.js 26 or newer, with npm")
}

/// Installs the packages of `folder`'s `package-lock.json` unless they are up to date.
pub fn ensure_node_packages(sh: &Shell, folder: &str) -> Result<()> {
    let stamp = format!("{folder}/node_modules/.highwater-lock");
    let lock = sh.read_file(format!("{folder}/package-lock.json"))?;
    if sh.read_file(&stamp).ok().as_ref() != Some(&lock) {
        let npm = npm()?;
        cmd!(
            sh,
            "{npm} ci --prefix {folder} --ignore-scripts --no-audit --no-fund"
        )
        .run()?;
        sh.write_file(stamp, lock)?;
    }
    Ok(())
}

/// Finds the first of `names` on PATH. The environment variable `variable` overrides the search.
/// When run as root, tries to install a missing program with `apt-get install PACKAGES`.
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
    if find().is_none() {
        install_debian_packages(sh, packages)?;
    }

    match find() {
        Some(path) => Ok(path),
        None => bail!(
            "a program is missing: set {variable}, or install it (Debian: {})",
            packages.join(" ")
        ),
    }
}

/// Installs any of `packages` that is missing. Does nothing except as root on a system with APT.
pub fn install_debian_packages(sh: &Shell, packages: &[&str]) -> Result<()> {
    let is_root = || cmd!(sh, "id -u").read().is_ok_and(|id| id == "0");
    let are_installed = || {
        let status = cmd!(sh, "dpkg --status {packages...}");
        status.ignore_stderr().read().is_ok()
    };
    if which::which("apt-get").is_err() || !is_root() || are_installed() {
        return Ok(());
    }

    cmd!(sh, "apt-get -qq update").run()?;
    Ok(cmd!(
        sh,
        "apt-get -qq install --no-install-recommends {packages...}"
    )
    .env("DEBIAN_FRONTEND", "noninteractive")
    .run()?)
}
