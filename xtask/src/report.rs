//! Adds up the steps of a test run. A failed step does not stop the later ones.

use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};
use std::time::Instant;

use anyhow::{Context, Result, ensure};
use xshell::Cmd;

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Counts {
    pub passed: u64,
    pub failed: u64,
}

impl Counts {
    /// Runs a command and sums the `N passed, N failed` of its output lines that satisfy `is_total`.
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
        counts.failed = counts.failed.max((!child.wait()?.success()).into());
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

#[derive(Default)]
pub struct TestReport {
    total: Counts,
    failed_steps: Vec<&'static str>,
}

impl TestReport {
    /// Runs a step that has no tests to count, and returns whether it succeeded.
    pub fn check(&mut self, name: &'static str, step: impl FnOnce() -> Result<()>) -> bool {
        self.tests(name, || step().map(|()| Counts::default()))
    }

    /// Runs a step of tests, and returns whether all passed.
    pub fn tests(&mut self, name: &'static str, step: impl FnOnce() -> Result<Counts>) -> bool {
        println!("==> {name}");
        let start = Instant::now();
        let counts = step().unwrap_or_else(|error| {
            eprintln!("error: {error:#}");
            Counts {
                passed: 0,
                failed: 1,
            }
        });
        let passed = counts.failed == 0;
        println!(
            "==> {name}: {} in {} s",
            if passed { "ok" } else { "FAILED" },
            start.elapsed().as_secs()
        );
        if !passed {
            self.failed_steps.push(name);
        }
        self.total.add(counts);
        passed
    }

    /// Prints the total as the last line of standard output.
    pub fn finish(self) -> Result<()> {
        println!("{} passed, {} failed", self.total.passed, self.total.failed);
        ensure!(
            self.failed_steps.is_empty(),
            "failed steps: {}",
            self.failed_steps.join(", ")
        );
        ensure!(self.total.passed > 0, "no test ran");
        Ok(())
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
    fn a_failed_step_or_an_empty_run_fails() {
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
