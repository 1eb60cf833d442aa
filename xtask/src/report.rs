//! Times and adds up the phases of a test run. A failed phase does not stop the later ones.

use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use xshell::{Cmd, Shell};

use crate::phases::format_minutes_and_seconds;

/// Prints a warning. GitHub Actions also lists it on the run's summary page.
pub fn warn(sh: &Shell, message: &str) {
    if sh.var_os("GITHUB_ACTIONS").is_some() {
        println!("::warning::{}", message.replace('%', "%25"));
    } else {
        println!("warning: {message}");
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Counts {
    pub passed: u64,
    pub failed: u64,
}

impl Counts {
    /// Runs a command and sums the `N passed, N failed` of its output lines that satisfy
    /// `is_total`.
    pub fn of(command: Cmd<'_>, is_total: fn(&str) -> bool) -> Result<Counts> {
        let mut child = Command::from(command).stdout(Stdio::piped()).spawn()?;
        let mut counts = Counts::default();
        for line in BufReader::new(child.stdout.take().context("no output pipe")?).split(b'\n') {
            let line = String::from_utf8_lossy(&line?).into_owned();
            println!("{line}");
            if is_total(&line) {
                counts.add(Counts::parse(&line));
            }
        }

        // A compile error or a crash leaves no total.
        if !child.wait()?.success() {
            counts.failed = counts.failed.max(1);
        }
        Ok(counts)
    }

    fn parse(line: &str) -> Counts {
        let before = |word| line.split_once(word)?.0.rsplit(' ').next()?.parse().ok();
        Counts {
            passed: before(" passed").unwrap_or(0),
            failed: before(" failed").unwrap_or(0),
        }
    }

    fn add(&mut self, other: Counts) {
        self.passed += other.passed;
        self.failed += other.failed;
    }
}

struct PhaseResult {
    name: &'static str,
    counts: Counts,
    time: Duration,
}

impl PhaseResult {
    fn outcome(&self) -> &'static str {
        if self.counts.failed == 0 {
            "ok"
        } else {
            "FAILED"
        }
    }
}

#[derive(Default)]
pub struct TestReport {
    phases: Vec<PhaseResult>,
}

impl TestReport {
    /// Runs a phase that has no tests to count, and returns whether it succeeded.
    pub fn check(&mut self, name: &'static str, run: impl FnOnce() -> Result<()>) -> bool {
        self.tests(name, || run().map(|()| Counts::default()))
    }

    /// Runs a phase of tests, and returns whether all passed.
    pub fn tests(&mut self, name: &'static str, run: impl FnOnce() -> Result<Counts>) -> bool {
        println!("==> {name}");
        let start = Instant::now();
        let counts = run().unwrap_or_else(|error| {
            eprintln!("error: {error:#}");
            Counts {
                passed: 0,
                failed: 1,
            }
        });

        let time = start.elapsed();
        let phase = PhaseResult { name, counts, time };
        println!("==> {name}: {} in {} s", phase.outcome(), time.as_secs());
        self.phases.push(phase);
        counts.failed == 0
    }

    /// Prints the table of phases, then the total as the last line of standard output.
    pub fn finish(self) -> Result<()> {
        let total = self.total().counts;
        println!("\n{}", self.table());
        println!("{} passed, {} failed", total.passed, total.failed);

        let failed: Vec<&str> = self
            .phases
            .iter()
            .filter(|phase| phase.counts.failed > 0)
            .map(|phase| phase.name)
            .collect();
        ensure!(failed.is_empty(), "failed phases: {}", failed.join(", "));
        ensure!(total.passed > 0, "no test ran");
        Ok(())
    }

    fn total(&self) -> PhaseResult {
        let mut total = PhaseResult {
            name: "total",
            counts: Counts::default(),
            time: Duration::ZERO,
        };
        for phase in &self.phases {
            total.counts.add(phase.counts);
            total.time += phase.time;
        }
        total
    }

    fn table(&self) -> String {
        let total = self.total();
        let rows: Vec<&PhaseResult> = self.phases.iter().chain([&total]).collect();
        let width = rows.iter().map(|row| row.name.len()).max().unwrap_or(0);

        let mut table = format!("{:width$}  Result    Time\n", "Phase");
        for row in rows {
            let time = format_minutes_and_seconds(row.time);
            table += &format!("{:width$}  {:6}  {time:>6}\n", row.name, row.outcome());
        }
        table
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn totals_are_read_from_cargo_and_from_case_files() {
        for line in [
            "test result: FAILED. 12 passed; 3 failed; 1 ignored",
            "user-cases.json: 12 passed, 3 failed, 0 skipped",
        ] {
            assert_eq!(
                Counts::parse(line),
                Counts {
                    passed: 12,
                    failed: 3
                }
            );
        }
    }

    #[test]
    fn the_table_has_each_phase_and_the_total() {
        let phase = |name, failed, seconds| PhaseResult {
            name,
            counts: Counts { passed: 1, failed },
            time: Duration::from_secs(seconds),
        };
        let report = TestReport {
            phases: vec![phase("native tests", 0, 605), phase("clippy", 1, 7)],
        };
        let expected = "\
Phase         Result    Time
native tests  ok       10:05
clippy        FAILED    0:07
total         FAILED   10:12
";
        assert_eq!(report.table(), expected);
    }

    #[test]
    fn a_failed_phase_or_an_empty_run_fails() {
        assert!(TestReport::default().finish().is_err());
        let mut report = TestReport::default();
        assert!(report.tests("tests", || Ok(Counts {
            passed: 2,
            failed: 0
        })));
        assert!(!report.check("lints", || anyhow::bail!("a warning")));
        assert!(report.finish().is_err());
    }
}
