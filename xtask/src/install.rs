//! Installs a Rust program into a cache folder: prebuilt through micromamba or cargo-binstall, or
//! else from source.

use std::env;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use semver::Version;
use xshell::{Cmd, Shell, cmd};

/// A program from crates.io at a pinned version.
pub struct Tool<'a> {
    /// The package's name, on crates.io and on conda-forge.
    pub package: &'a str,
    pub program: &'a str,
    pub version: &'a str,
    /// A later version to build from source instead. With one, `version` is only a minimum, but
    /// still names the folder.
    pub source_version: Option<&'a str>,
    /// Further options for `cargo install`.
    pub source_options: &'a [&'a str],
    /// The page on which the program's makers publish binaries.
    pub releases: &'a str,
    /// Whether a build from source is optimized. An optimized Trunk takes 15 minutes to build on
    /// two cores.
    pub optimized: bool,
}

impl Tool<'_> {
    /// Returns the path of a usable version of the program, from PATH or [`tools_folder`]. Installs
    /// one if neither has it.
    pub fn find_or_install(&self, sh: &Shell) -> Result<PathBuf> {
        let Tool {
            package,
            program,
            version,
            releases,
            ..
        } = *self;
        if let Some(found) = find_on_path(sh, program).find(|path| self.is_installed_at(sh, path)) {
            return Ok(found);
        }

        let folder = tools_folder(sh)?;
        let suffix = if self.optimized { "-optimized" } else { "" };
        let name = format!("{package}-{version}{suffix}");
        // Use separate folders, because micromamba refuses to install into a folder that another
        // installer has written to.
        let cargo_root = folder.join(&name);
        let conda_root = folder.join("conda");
        let conda_prefix = conda_root.join("envs").join(&name);
        let [cargo_program, conda_program] =
            [&cargo_root, &conda_prefix].map(|root| root.join("bin").join(program));

        let installed = || {
            let mut programs = [&cargo_program, &conda_program].into_iter();
            programs
                .find(|path| self.is_installed_at(sh, path))
                .cloned()
        };
        if let Some(found) = installed() {
            return Ok(found);
        }

        let downloads = [
            (
                "micromamba",
                self.micromamba_command(sh, &conda_root, &conda_prefix),
            ),
            ("cargo binstall", self.binstall_command(sh, &cargo_root)),
        ];
        for (manager, download) in downloads {
            let Some(download) = download else { continue };
            // Test the installed program instead of the exit status, because a prebuilt binary may
            // not run on this system.
            let _ = download.output();
            if let Some(found) = installed() {
                println!("Installed {package} {version} with {manager}");
                return Ok(found);
            }
            println!("{manager} has no usable {package} {version}");
        }

        self.cargo_install_command(sh, &cargo_root).run().with_context(|| {
            format!(
                "cannot install {package}. Download a prebuilt {program} {version} from {releases} \
                 and put it on PATH, or install cargo-binstall, and run this command again.\n\
                 The build from source failed"
            )
        })?;
        Ok(cargo_program)
    }

    fn is_installed_at(&self, sh: &Shell, path: &Path) -> bool {
        let output = cmd!(sh, "{path} --version").ignore_stderr().read();
        output.is_ok_and(|output| self.accepts(&output))
    }

    /// Whether the output of `--version` names this program and a usable version. Unrelated
    /// programs are called `trunk` too.
    fn accepts(&self, output: &str) -> bool {
        let mut words = output.split_whitespace();
        let is_program = words.next() == Some(self.program);
        let found = words.next().unwrap_or_default();
        let (Ok(found), Ok(wanted)) = (Version::parse(found), Version::parse(self.version)) else {
            return false;
        };
        // A requirement such as that of Trunk.toml refuses every pre-release.
        let is_later = self.source_version.is_some() && found > wanted && found.pre.is_empty();
        is_program && (found == wanted || is_later)
    }

    fn micromamba_command<'s>(&self, sh: &'s Shell, root: &Path, prefix: &Path) -> Option<Cmd<'s>> {
        let (package, version) = (self.package, self.version);
        let micromamba = find_on_path(sh, "micromamba").next()?;
        let command = cmd!(
            sh,
            "{micromamba} create --yes --root-prefix {root} --prefix {prefix} --override-channels --channel conda-forge {package}=={version}"
        );
        Some(
            command
                .env("CONDA_PKGS_DIRS", root.join("pkgs"))
                .env("XDG_CACHE_HOME", root.join("cache"))
                .env("MAMBA_REMOTE_MAX_RETRIES", "0"),
        )
    }

    /// Returns `None` if binstall is not on PATH. `--strategies crate-meta-data` rules out
    /// third-party builds.
    fn binstall_command<'s>(&self, sh: &'s Shell, root: &Path) -> Option<Cmd<'s>> {
        let (package, version) = (self.package, self.version);
        let binstall = find_on_path(sh, "cargo-binstall").next()?;
        Some(cmd!(
            sh,
            "{binstall} --no-confirm --force --no-discover-github-token --strategies crate-meta-data --root {root} {package}@{version}"
        ))
    }

    fn cargo_install_command<'s>(&self, sh: &'s Shell, root: &Path) -> Cmd<'s> {
        let (package, program, options) = (self.package, self.program, self.source_options);
        let version = self.source_version.unwrap_or(self.version);
        // `--force` overwrites a prebuilt binary that was downloaded but does not run on this
        // system.
        let command = cmd!(
            sh,
            "cargo install {package}@{version} --locked --force {options...} --bin {program} --root {root}"
        );
        command
            .env(
                "CARGO_PROFILE_RELEASE_OPT_LEVEL",
                if self.optimized { "2" } else { "0" },
            )
            .env("CARGO_PROFILE_RELEASE_LTO", "off")
            .env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16")
    }
}

fn find_on_path(sh: &Shell, program: &str) -> impl Iterator<Item = PathBuf> {
    let found = which::which_in_all(program, sh.var_os("PATH"), sh.current_dir());
    found.into_iter().flatten()
}

fn tools_folder(sh: &Shell) -> Result<PathBuf> {
    let variable = |name| {
        sh.var_os(name)
            .filter(|value| !value.is_empty())
            .map(PathBuf::from)
    };
    let user_cache = variable("XDG_CACHE_HOME").or_else(|| Some(env::home_dir()?.join(".cache")));
    let folder = variable("HIGHWATER_TOOLS")
        .or_else(|| Some(user_cache?.join("highwater/tools")))
        .context("found no home directory; set HIGHWATER_TOOLS to a folder for the tools")?;
    Ok(sh.current_dir().join(folder))
}

#[cfg(test)]
#[cfg(unix)]
mod tests {
    use std::fs::{self, Permissions};
    use std::os::unix::fs::PermissionsExt;

    use super::*;

    const TOOL: Tool = Tool {
        package: "demo-cli",
        program: "demo",
        version: "1.2.3",
        source_version: None,
        source_options: &[],
        releases: "https://example.org/releases",
        optimized: false,
    };
    const WITH_MINIMUM: Tool = Tool {
        source_version: Some("1.3.0"),
        ..TOOL
    };
    const CARGO_ROOT: &str = "tools/demo-cli-1.2.3";
    const CONDA_PREFIX: &str = "tools/conda/envs/demo-cli-1.2.3";

    /// A script that installs a `demo` of this version.
    fn installs(root: &str, version: &str) -> String {
        format!(
            "PATH=/usr/bin:/bin; mkdir -p {root}/bin; cd {root}/bin; printf '#!/bin/sh\\necho demo {version}' > demo; chmod +x demo"
        )
    }

    /// Asks for the tool twice, with only these scripts on PATH. Returns the scripts that ran and
    /// the tool's folder.
    fn install_with(tool: &Tool, scripts: &[(&str, &str)]) -> Result<(String, PathBuf)> {
        let sh = Shell::new().unwrap();
        let temporary = sh.create_temp_dir().unwrap();
        let folder = temporary.path();
        sh.change_dir(folder);
        sh.set_var("PATH", folder);
        sh.set_var("HIGHWATER_TOOLS", "tools");
        for (name, script) in scripts {
            let path = folder.join(name);
            fs::write(&path, format!("#!/bin/sh\necho {name} >> log\n{script}\n")).unwrap();
            fs::set_permissions(path, Permissions::from_mode(0o755)).unwrap();
        }
        let program = tool.find_or_install(&sh)?;
        assert_eq!(tool.find_or_install(&sh)?, program);
        let root = program.strip_prefix(folder).unwrap().ancestors().nth(2);
        let log = sh.read_file("log").unwrap();
        Ok((log.trim().replace('\n', " "), root.unwrap().to_owned()))
    }

    #[test]
    fn the_first_installer_that_delivers_the_version_is_used_once() {
        let (good, conda) = (
            &installs(CARGO_ROOT, "1.2.3"),
            &installs(CONDA_PREFIX, "1.2.3"),
        );
        let outdated = &installs(CARGO_ROOT, "1.2.2");
        for (micromamba, binstall, expected, root) in [
            (Some(&**conda), Some(&**good), "micromamba", CONDA_PREFIX),
            (None, Some(good), "cargo-binstall", CARGO_ROOT),
            (None, None, "cargo", CARGO_ROOT),
            (
                Some("exit 1"),
                Some(outdated),
                "micromamba cargo-binstall cargo",
                CARGO_ROOT,
            ),
        ] {
            let mut scripts = vec![("cargo", &**good)];
            scripts.extend(micromamba.map(|script| ("micromamba", script)));
            scripts.extend(binstall.map(|script| ("cargo-binstall", script)));
            assert_eq!(
                install_with(&TOOL, &scripts).unwrap(),
                (expected.to_owned(), root.into())
            );
        }

        // These share one test, because a script cannot run while another thread is writing one.
        let cargo = format!("echo $2 >> log; {}", installs(CARGO_ROOT, "1.3.0"));
        let (log, _) = install_with(&WITH_MINIMUM, &[("cargo", &cargo)]).unwrap();
        assert_eq!(log, "cargo demo-cli@1.3.0");

        let error = install_with(&TOOL, &[("cargo", "exit 1")]).unwrap_err();
        let advice = "prebuilt demo 1.2.3 from https://example.org/releases";
        assert!(error.to_string().contains(advice), "{error}");
    }

    #[test]
    fn a_later_version_is_accepted_only_above_a_minimum() {
        for (output, if_pinned, if_minimum) in [
            ("demo 1.2.3", true, true),
            ("demo 1.2.3 (abc123)", true, true),
            ("demo 1.10.0", false, true),
            ("demo 1.2.2", false, false),
            ("demo 1.3.0-beta.1", false, false),
            ("other 1.2.3", false, false),
            ("1.25.0", false, false),
        ] {
            assert_eq!(TOOL.accepts(output), if_pinned, "{output}");
            assert_eq!(WITH_MINIMUM.accepts(output), if_minimum, "{output}");
        }
    }
}
