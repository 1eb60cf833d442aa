//! `cargo xtask fuzz`.

use anyhow::{Context, Result};
use clap::{ArgGroup, Args, value_parser};
use xshell::{Shell, cmd};

/// The targets in `tools/fuzz`, each with its maximum input length in bytes.
const FUZZ_TARGETS: [(&str, &str); 5] = [
    ("scenario", "512"),
    ("json", "768"),
    ("trace", "1536"),
    ("message", "256"),
    ("import", "2048"),
];

#[derive(Args)]
#[command(group(ArgGroup::new("mode").required(true)))]
pub struct Options {
    /// Run this many random scenarios; a failing one is shrunk and printed
    #[arg(long, group = "mode", value_parser = value_parser!(u64).range(1..))]
    runs: Option<u64>,
    /// The first seed
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// [default: one per core]
    #[arg(long)]
    threads: Option<u64>,
    /// Fuzz a reader instead (needs cargo-fuzz)
    #[arg(long, group = "mode", value_parser = FUZZ_TARGETS.map(|(name, _)| name))]
    target: Option<String>,
    /// The number of inputs for --target
    #[arg(long, default_value_t = 100_000)]
    executions: u64,
}

pub fn run(sh: &Shell, options: &Options) -> Result<()> {
    if let Some((target, max_input_bytes)) = FUZZ_TARGETS
        .iter()
        .find(|(name, _)| options.target.as_deref() == Some(name))
    {
        return fuzz_parser(sh, target, max_input_bytes, &options.executions.to_string());
    }

    // The arguments are positional: `RUNS SEED [THREADS]`.
    let numbers = [options.runs, Some(options.seed), options.threads]
        .into_iter()
        .flatten()
        .map(|n| n.to_string());
    Ok(cmd!(
        sh,
        "cargo run --quiet --locked --profile fuzz --bin random-runs -- {numbers...}"
    )
    .run()?)
}

/// The fuzz targets are in a separate workspace, so `cargo clippy --workspace` skips them.
pub fn type_check_targets(sh: &Shell) -> Result<()> {
    Ok(cmd!(
        sh,
        "cargo check --quiet --locked --manifest-path tools/fuzz/Cargo.toml --target-dir target"
    )
    .run()?)
}

fn fuzz_parser(sh: &Shell, target: &str, max_input_bytes: &str, executions: &str) -> Result<()> {
    let _dir = sh.push_dir("tools/fuzz");
    cmd!(sh, "cargo fuzz --version")
        .ignore_stderr()
        .read()
        .context("run `cargo install cargo-fuzz --locked` first")?;

    sh.create_dir(format!("found/{target}"))?;
    // Safe Rust needs no sanitizer, and so no nightly compiler. Branch coverage alone runs twice as fast.
    cmd!(
        sh,
        "cargo fuzz run --fuzz-dir . --sanitizer none --no-trace-compares
         {target} found/{target} corpus/{target}
         -- -runs={executions} -max_len={max_input_bytes} -timeout=20 -dict=words.dict -print_final_stats=1"
    )
    .run()?;
    Ok(())
}

#[cfg(test)]
mod tests {
    /// The targets have their own workspace, which only `--full` builds.
    #[test]
    fn the_lock_file_of_the_targets_has_the_projects_version() {
        let lock = include_str!("../../tools/fuzz/Cargo.lock");
        let mut entry = lock
            .lines()
            .skip_while(|line| *line != r#"name = "fuzz-checks""#);
        let expected = format!(r#"version = "{}""#, env!("CARGO_PKG_VERSION"));
        assert_eq!(
            entry.nth(1),
            Some(expected.as_str()),
            "run `cargo update --workspace` in tools/fuzz"
        );
    }
}
