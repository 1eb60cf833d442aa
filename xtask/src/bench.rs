//! `cargo xtask bench`. `e2e/bench/README.md` describes the method.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use clap::Args;
use xshell::{Cmd, Shell, cmd};

use crate::figures::Budget::{self, AtLeast, AtMost, TimesBaseline, TimesFigure};
use crate::figures::{self, Samples};
use crate::{LAST_RELEASE_COMMIT, browser, build, import_bench, paths, tools};

const ROUNDS: usize = 5;
const MODEL_BENCHMARK: &str = "core/examples/benchmark.rs";
const PAGE_BENCHMARKS: &str = "e2e/bench/run.js";
/// The page benchmarks whose budgets need no baseline, each with its number of rounds. Memory does
/// not depend on the machine's load, so one round settles it.
const WITHOUT_BASELINE: [(&str, usize); 2] =
    [("runningCluster", ROUNDS), ("runningClusterMemory", 1)];

/// The budget of a measurement that must not get worse than the baseline. It leaves room for the
/// noise that `--against-itself` shows.
const NO_REGRESSION: Budget = TimesBaseline(1.25);
/// The same for frame times, whose 95th percentiles vary more than medians do.
const NO_SLOWER_FRAMES: Budget = TimesBaseline(1.5);
const ENGINE_BUDGET: (&str, Budget) = ("engine, long run (ms)", NO_REGRESSION);
const CHECKER_BUDGET: (&str, Budget) = ("checker (µs per state)", NO_REGRESSION);
const LAB_LINK: &str = "lab link to answer (ms)";
const LATER_TOGGLE: &str = "later toggle to paint, lab link (ms)";
const SCRUBBING_CHARTS: &str = "scrubbing Charts, p95 frame (ms)";
const PAGE_BUDGETS: &[(&str, Budget)] = &[
    ("gallery figure readable (ms)", AtMost(1500.0)),
    ("first toggle to paint, lab link (ms)", NO_REGRESSION),
    (LATER_TOGGLE, NO_REGRESSION),
    ("later toggle to paint, widget (ms)", NO_REGRESSION),
    ("toggle to paint, 600 sends (ms)", NO_REGRESSION),
    ("toggle to paint, 1,200 sends (ms)", NO_REGRESSION),
    ("main thread after a toggle (ms)", NO_REGRESSION),
    // The front page loads half as much as the lab. This holds against any baseline.
    ("front page interactive (ms)", TimesFigure(0.65, LAB_LINK)),
    // The download dominates this time, so it varies little.
    (LAB_LINK, TimesBaseline(1.1)),
    ("widget to answer (ms)", NO_REGRESSION),
    ("lesson LCP (ms)", NO_REGRESSION),
    ("scrubbing Steps, p95 frame (ms)", NO_SLOWER_FRAMES),
    (SCRUBBING_CHARTS, NO_SLOWER_FRAMES),
    ("dragging lanes, p95 frame (ms)", NO_SLOWER_FRAMES),
    ("walkthrough, p95 frame (ms)", NO_SLOWER_FRAMES),
    ("long run, wasm memory (MB)", NO_REGRESSION),
    ("six widgets, renderer memory (MB)", NO_REGRESSION),
    ("What if, every duration (ms)", NO_REGRESSION),
    ("What if, first search (ms)", NO_REGRESSION),
    ("import, 10,000 partitions (ms)", NO_REGRESSION),
    ("import, wasm memory (MB)", NO_REGRESSION),
    (
        "click to paint, traffic (ms)",
        TimesFigure(2.0, LATER_TOGGLE),
    ),
    (
        "toggle to paint, traffic (ms)",
        TimesFigure(2.0, LATER_TOGGLE),
    ),
    (
        "playing traffic, p95 frame (ms)",
        TimesFigure(1.0, SCRUBBING_CHARTS),
    ),
    ("five minutes, wasm memory (MB)", AtMost(100.0)),
];

#[derive(Args)]
pub struct Options {
    /// Only the engine and the checker
    #[arg(long)]
    model: bool,
    /// Only the checker
    #[arg(long)]
    check: bool,
    /// Only `highwater import`
    #[arg(long)]
    import: bool,
    /// Only the Lighthouse scores
    #[arg(long)]
    lighthouse: bool,
    /// Use this build as the baseline too, which shows how noisy the machine is
    #[arg(long)]
    against_itself: bool,
}

pub fn run(sh: &Shell, options: &Options) -> Result<()> {
    if options.lighthouse {
        return lighthouse(sh);
    }
    let checkout = if options.against_itself {
        paths::root()
    } else {
        check_out_baseline(sh)?
    };
    if options.import {
        return import(sh, &checkout);
    }

    let mut budgets = if options.check {
        vec![CHECKER_BUDGET]
    } else {
        vec![ENGINE_BUDGET, CHECKER_BUDGET]
    };
    let mut pairs = vec![(
        model_benchmark_command(sh, &paths::root()),
        model_benchmark_command(sh, &checkout),
    )];
    let mut unpaired = Vec::new();

    if !options.model && !options.check {
        browser::prepare(sh)?;
        build::compressed(sh)?;
        if !checkout.join("dist/index.html.br").is_file() {
            let _dir = sh.push_dir(&checkout);
            cmd!(sh, "cargo xtask build")
                .env_remove("CARGO_TARGET_DIR")
                .run()?;
        }
        budgets.extend(PAGE_BUDGETS);
        for name in cmd!(sh, "node {PAGE_BENCHMARKS}").read()?.lines() {
            pairs.push((
                page_benchmark_command(sh, &paths::dist(), name)?,
                page_benchmark_command(sh, &checkout.join("dist"), name)?,
            ));
        }
        for (name, rounds) in WITHOUT_BASELINE {
            unpaired.push((page_benchmark_command(sh, &paths::dist(), name)?, rounds));
        }
    }

    compare(&budgets, &pairs, &unpaired, |command| Ok(command.read()?))
}

/// Measures each `(current, baseline)` pair in alternation, which exposes both to the same
/// background load. Each of `unpaired` has no baseline, and takes part in its number of rounds.
fn compare<T>(
    budgets: &[(&str, Budget)],
    pairs: &[(T, T)],
    unpaired: &[(T, usize)],
    measure: impl Fn(&T) -> Result<String>,
) -> Result<()> {
    let mut current = Samples::default();
    let mut baseline = Samples::default();
    for round in 1..=ROUNDS {
        println!("Round {round} of {ROUNDS}");
        for (ours, theirs) in pairs {
            current.add(&measure(ours)?)?;
            baseline.add(&measure(theirs)?)?;
        }
        for (ours, _) in unpaired.iter().filter(|(_, rounds)| round <= *rounds) {
            current.add(&measure(ours)?)?;
        }
    }
    figures::judge(budgets, &current, &baseline)
}

fn import(sh: &Shell, baseline: &Path) -> Result<()> {
    let build = |checkout: &Path| -> Result<PathBuf> {
        let _dir = sh.push_dir(checkout);
        cmd!(
            sh,
            "cargo build --locked --release --package highwater-cli --target-dir target"
        )
        .run()?;
        Ok(checkout.join("target/release/highwater"))
    };

    let budgets = [
        ("CLI import, stop answer (ms)", NO_REGRESSION),
        ("CLI import, full report (ms)", NO_REGRESSION),
    ];
    let pair = (build(&paths::root())?, build(baseline)?);
    compare(&budgets, &[pair], &[], |cli| import_bench::measure(sh, cli))
}

fn check_out_baseline(sh: &Shell) -> Result<PathBuf> {
    let folder = paths::target().join(format!("baseline-{LAST_RELEASE_COMMIT}"));
    if !folder.join("Cargo.toml").is_file() {
        let archive = cmd!(sh, "git archive {LAST_RELEASE_COMMIT}")
            .output()
            .context("the benchmarks need the full git history")?;
        sh.create_dir(&folder)?;
        cmd!(sh, "tar -xf - -C {folder}")
            .stdin(archive.stdout)
            .run()?;
    }

    // The baseline runs the current benchmark, so that both sides measure the same work.
    for file in [MODEL_BENCHMARK, "core/examples/long-run.hw"] {
        sh.write_file(folder.join(file), sh.read_file(file)?)?;
    }
    Ok(folder)
}

/// Uses the `fuzz` profile (optimized, with overflow checks), because the baseline commit defines
/// it identically.
fn model_benchmark_command<'a>(sh: &'a Shell, checkout: &Path) -> Cmd<'a> {
    let manifest = checkout.join("core/Cargo.toml");
    cmd!(
        sh,
        "cargo run --quiet --locked --manifest-path {manifest} --profile fuzz --example benchmark"
    )
    .env_remove("CARGO_TARGET_DIR")
}

fn page_benchmark_command<'a>(sh: &'a Shell, site: &Path, name: &str) -> Result<Cmd<'a>> {
    Ok(browser::node(sh, site)?.args([PAGE_BENCHMARKS, name]))
}

fn lighthouse(sh: &Shell) -> Result<()> {
    browser::prepare(sh)?;
    build::compressed(sh)?;
    let npm = tools::npm()?;
    let packages = sh.create_dir(paths::target().join("lighthouse"))?;
    cmd!(
        sh,
        "{npm} install --no-audit --no-fund --ignore-scripts --prefix {packages} lighthouse@13.9.1"
    )
    .run()?;

    let output = browser::node(sh, &paths::dist())?
        .arg("e2e/bench/lighthouse.mjs")
        .arg(packages)
        .read()?;
    let mut samples = Samples::default();
    for line in output.lines() {
        let (page, scores) = line
            .split_once(' ')
            .context("expected a page and its scores")?;
        for (name, score) in ["performance", "accessibility", "best practices", "SEO"]
            .iter()
            .zip(scores.split(' '))
        {
            samples.add(&format!("{page} {name}: {score}"))?;
        }
    }

    let perfect = [
        "lab accessibility",
        "lab best practices",
        "lab SEO",
        "widget accessibility",
        "lesson accessibility",
        "lesson SEO",
        "lessons accessibility",
    ];
    let mut budgets = Vec::from(perfect.map(|name| (name, AtLeast(100.0))));
    budgets.extend([
        ("lesson performance", AtLeast(95.0)),
        ("lessons performance", AtLeast(95.0)),
    ]);
    figures::judge(&budgets, &samples, &Samples::default())
}
