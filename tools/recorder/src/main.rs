//! Runs a scenario on a real Kafka cluster, writes a recording, and compares it with the model.

mod controller;
mod java;
mod plan;
mod recording;
mod support;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::UNIX_EPOCH;

use anyhow::{Context, Result, anyhow, ensure};
use clap::Parser;
use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::{self, ScriptError, names};
use highwater_evidence::longest_ack::LongestAck;

/// Runs a scenario on real Kafka and prints where the model differs. Needs a JDK (25 or later) and
/// Maven.
///
/// Exits with 0 if the model agrees, 1 if it differs, and 2 on an error.
#[derive(Parser)]
#[command(bin_name = "cargo xtask record")]
struct Args {
    /// The script to run
    #[arg(value_name = "FILE.hw", required_unless_present_any = ["failover", "controller"])]
    file: Option<PathBuf>,
    /// Instead of running a script, time the failures of What if on three combined nodes (about 25
    /// minutes)
    #[arg(long, conflicts_with_all = ["file", "describe"])]
    failover: bool,
    /// Instead of running a script, compare COUNT random sequences of operations on the classes of
    /// Kafka's controller with the model
    #[arg(long, value_name = "COUNT", conflicts_with_all = ["file", "failover", "kafka", "describe"])]
    controller: Option<u64>,
    /// The seed of the first sequence [default: the time]
    #[arg(long, requires = "controller")]
    seed: Option<u64>,
    /// The Kafka release, 3.9 or later [default: the script's]
    #[arg(long, value_name = "VERSION")]
    kafka: Option<String>,
    /// Where to write the recording [default: FILE.kafka-VERSION.json in the current directory]
    #[arg(short, long)]
    out: Option<PathBuf>,
    /// Save the output of `kafka-topics.sh --describe` at the Nth `check` step as
    /// DIR/describe-N.txt
    #[arg(long, value_name = "DIR")]
    describe: Option<PathBuf>,
}

fn main() -> ExitCode {
    let mut args = Args::parse();
    let agrees = match (args.file.take(), args.controller) {
        (Some(file), _) => record(&file, args),
        (None, Some(count)) => compare_controllers(count, args),
        (None, None) => measure_failover_times(args).map(|()| true),
    };
    match agrees {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::from(1),
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::from(2)
        }
    }
}

/// Records the script on a real cluster, and returns whether the simulator agrees with the
/// recording.
fn record(file: &Path, args: Args) -> Result<bool> {
    let bytes = fs::read(file).with_context(|| format!("cannot read {}", file.display()))?;
    let (text, _, had_errors) = encoding_rs::UTF_8.decode(&bytes);
    scenario::file::check_encoding(&text, had_errors).map_err(|error| invalid(file, &[error]))?;
    let mut scenario = scenario::parse(&text).map_err(|errors| invalid(file, &errors))?;
    let release = choose_release(args.kafka, &scenario.settings)?;
    support::check(&scenario)?;
    names::set(&mut scenario.settings, "kafka.version", &release)
        .map_err(|_| anyhow!("the model does not know Kafka {release}"))?;
    let scenario = plan::prepare(scenario);
    let plan = plan::Plan::new(&scenario)?;

    let out = checked_output_path(args.out, &stem(file), &release)?;
    ensure!(
        out.canonicalize().ok() != file.canonicalize().ok(),
        "the recording would overwrite the script"
    );

    if let Some(folder) = &args.describe {
        fs::create_dir_all(folder)
            .with_context(|| format!("cannot create {}", folder.display()))?;
    }

    let observed = java::Runtime::install(&release)?.run(&plan, args.describe.as_deref())?;
    let text = recording::to_json(&stem(&out), &release, &scenario, &observed);
    write_output(&out, &text)?;
    let trace = scenario::trace::read(&text).map_err(|errors| invalid(&out, &errors))?;
    let mut agrees = recording::report(&trace);
    if let Some(kafka) = observed.longest_ack_ms {
        let longest = LongestAck::fit(kafka, &scenario);
        println!("{longest}");
        agrees &= longest.agrees();
    }
    Ok(agrees)
}

fn compare_controllers(count: u64, args: Args) -> Result<bool> {
    let now = UNIX_EPOCH.elapsed()?.as_millis() as u64;
    controller::compare(args.seed.unwrap_or(now), count, args.out.as_deref())
}

fn measure_failover_times(args: Args) -> Result<()> {
    let release = choose_release(args.kafka, &Settings::default())?;
    let out = checked_output_path(args.out, "failover", &release)?;
    let output = java::Runtime::install(&release)?.measure_failover_times()?;
    write_output(&out, &recording::failovers_to_json(&release, &output))
}

fn choose_release(chosen: Option<String>, settings: &Settings) -> Result<String> {
    let version = chosen.or_else(|| names::get(settings, "kafka.version"));
    support::release(&version.unwrap_or_default())
}

/// Returns `chosen` or `NAME.kafka-RELEASE.json`. A bad path is rejected up front, because
/// recording takes minutes.
fn checked_output_path(chosen: Option<PathBuf>, name: &str, release: &str) -> Result<PathBuf> {
    let out = chosen.unwrap_or_else(|| format!("{name}.kafka-{release}.json").into());
    let writable = !out.is_dir()
        && std::path::absolute(&out)?
            .parent()
            .is_some_and(Path::is_dir);
    ensure!(
        writable,
        "cannot write {}: expected a file in an existing directory",
        out.display()
    );
    Ok(out)
}

fn write_output(out: &Path, text: &str) -> Result<()> {
    fs::write(out, text).with_context(|| format!("cannot write {}", out.display()))?;
    println!("Wrote {}", out.display());
    Ok(())
}

fn stem(path: &Path) -> String {
    path.file_stem()
        .unwrap_or_default()
        .to_string_lossy()
        .into_owned()
}

fn invalid(file: &Path, errors: &[ScriptError]) -> anyhow::Error {
    let lines: Vec<String> = errors
        .iter()
        .map(|error| format!("{}: {error}", file.display()))
        .collect();
    anyhow!(lines.join("\n"))
}
