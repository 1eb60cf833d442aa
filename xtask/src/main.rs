//! Development commands. `cargo xtask help` lists them.

mod bench;
mod bindgen_cache;
mod browser;
mod build;
mod evidence;
mod figures;
mod fuzz;
mod import_bench;
mod install;
mod lesson_preview;
mod library;
mod licences;
mod package;
mod paths;
mod phases;
mod report;
mod screenshots;
mod serve;
mod server;
mod size;
mod test;
mod tools;
mod wrapper;

use std::ffi::OsString;
use std::process::{self, ExitCode};

use anyhow::Result;
use clap::{Args, Parser, Subcommand};
use xshell::Shell;

/// The baseline of the benchmark.
const LAST_RELEASE_COMMIT: &str = "688f0d7f";

/// Builds, serves, tests and measures Highwater.
///
/// Exit status: 0 success, 1 failure, 2 invalid arguments or input. See CONTRIBUTING.md.
#[derive(Parser)]
#[command(bin_name = "cargo xtask")]
enum Command {
    /// Build the site and serve it on 127.0.0.1
    Serve(serve::Options),
    /// Run the lints and tests
    Test(test::Options),
    /// Build the site into dist/, with compressed copies
    Build,
    /// Write an archive of the site for any static server
    Package,
    /// Compare download sizes with their budgets
    Size,
    /// Compare speed and memory with their budgets
    Bench(bench::Options),
    /// Run random scenarios, or fuzz an input reader
    Fuzz(fuzz::Options),
    /// Measure the figures of the evidence page and write crates/evidence/checked.json
    Evidence {
        /// Reuse the results of the last `test --full` of this commit
        #[arg(long)]
        as_tested: bool,
    },
    /// Take the manual's screenshots and write them to docs/images (needs Node.js, Chromium,
    /// pngquant and img2webp)
    Screenshots(screenshots::Options),
    /// Check or preview the lessons
    #[command(subcommand)]
    Lesson(Lesson),
    /// Run a scenario or a recording
    Run(Forwarded),
    /// Search every order of events for a lost record
    Check(Forwarded),
    /// Print what each failure does to data, writes and reads
    WhatIf(Forwarded),
    /// Export a view as SVG or PNG
    Picture(Forwarded),
    /// Turn a script into a link
    Link(Forwarded),
    /// Assess a cluster from Kafka tool output and config files
    Import(Forwarded),
    /// Run a scenario on real Kafka (needs Java and Maven)
    Record(Forwarded),
}

#[derive(Subcommand)]
enum Lesson {
    /// Check the lessons, or one of them, against the model
    Check { slug: Option<OsString> },
    /// Serve the site and reload it when a lesson changes
    Serve {
        /// Render only this lesson or challenge after an edit, which is much faster
        #[arg(value_parser = lesson_preview::parse_slug)]
        slug: Option<String>,
        #[command(flatten)]
        port: serve::Port,
    },
}

#[derive(Args)]
#[command(disable_help_flag = true)]
struct Forwarded {
    /// Pass --help to list the options
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    arguments: Vec<OsString>,
}

fn main() -> ExitCode {
    match wrapper::run().unwrap_or_else(|| run(Command::parse())) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run(command: Command) -> Result<()> {
    let sh = &Shell::new()?;
    sh.change_dir(paths::root());
    build::add_erase_components_to_rustflags(sh);
    sh.set_var(test_sample::ALL_CASES_VARIABLE, "1");

    let cli = |name, rest: Forwarded| forward("highwater", &[name], &rest.arguments);
    match command {
        Command::Serve(options) => serve::run(sh, &options),
        Command::Test(options) => test::run(sh, &options),
        Command::Build => build::compressed(sh),
        Command::Package => package::run(sh),
        Command::Size => size::run(sh),
        Command::Bench(options) => bench::run(sh, &options),
        Command::Fuzz(options) => fuzz::run(sh, &options),
        Command::Evidence { as_tested } => evidence::run(sh, as_tested),
        Command::Screenshots(options) => screenshots::run(sh, &options),
        Command::Lesson(Lesson::Serve { slug, port }) => match slug {
            Some(slug) => lesson_preview::run(sh, &slug, &port),
            None => serve::watch(sh, &port, "lessons/"),
        },
        Command::Lesson(Lesson::Check { slug }) => {
            std::env::set_current_dir(paths::root())?;
            forward("highwater", &["lesson", "check"], slug.as_slice())
        }
        Command::Run(rest) => cli("run", rest),
        Command::Check(rest) => cli("check", rest),
        Command::WhatIf(rest) => cli("what-if", rest),
        Command::Picture(rest) => cli("picture", rest),
        Command::Link(rest) => cli("link", rest),
        Command::Import(rest) => cli("import", rest),
        Command::Record(rest) => forward("highwater-recorder", &[], &rest.arguments),
    }
}

/// Runs a workspace binary with the caller's directory and standard streams, and exits with its
/// status.
fn forward(binary: &str, command: &[&str], arguments: &[OsString]) -> Result<()> {
    let status = process::Command::new("cargo")
        .args([
            "run",
            "--quiet",
            "--locked",
            "--bin",
            binary,
            "--manifest-path",
        ])
        .arg(paths::root().join("Cargo.toml"))
        .arg("--")
        .args(command)
        .args(arguments)
        .status()?;
    process::exit(status.code().unwrap_or(1))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> Result<Command, clap::Error> {
        Command::try_parse_from(["xtask"].into_iter().chain(line.split(' ')))
    }

    #[test]
    fn released_command_lines_are_accepted() {
        for line in [
            "serve --port 9000 --watch",
            "build",
            "size",
            "lesson check",
            "lesson check five-states",
            "lesson serve --port=9000",
            "lesson serve five-states --port=9000",
            "test --native",
            "test --cases",
            "test --wasm",
            "test --browser --as-built -- --project=phone lab",
            "fuzz --runs 5 --seed 2 --threads 1",
            "fuzz --target json --executions 9",
            "bench --model --check --lighthouse",
            "evidence --as-tested",
            "picture ?v=1 -o a.svg",
            "check --json",
        ] {
            assert!(parse(line).is_ok(), "{line}");
        }
    }

    #[test]
    fn invalid_command_lines_exit_with_2() {
        for line in [
            "nothing",
            "serve --port 0",
            "lesson serve no-such-lesson",
            "test --native --wasm",
            "fuzz",
            "fuzz --runs 0",
            "fuzz --runs 1 --target json",
        ] {
            assert_eq!(
                parse(line).err().map(|error| error.exit_code()),
                Some(2),
                "{line}"
            );
        }
    }

    #[test]
    fn forwarded_arguments_are_untouched() {
        let Ok(Command::Run(rest)) = parse("run --help - --set acks=1") else {
            panic!("expected `run`")
        };
        assert_eq!(rest.arguments, ["--help", "-", "--set", "acks=1"]);
    }
}
