//! Numbers and times the phases of a build. Phases may run at the same time.

use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use anyhow::{Context, Result};

pub struct Phases {
    count: usize,
    start: Instant,
    /// For each finished phase, its number and the line that reports its duration.
    finished: Mutex<Vec<(usize, String)>>,
}

impl Phases {
    pub fn new(count: usize) -> Phases {
        Phases {
            count,
            start: Instant::now(),
            finished: Mutex::default(),
        }
    }

    /// Runs `work` as phase `number`, counted from 1. Prints a line at the start and, on success,
    /// one with the duration.
    pub fn run<T>(&self, number: usize, name: &str, work: impl FnOnce() -> Result<T>) -> Result<T> {
        let label = format!("[{number}/{}] {name}", self.count);
        println!("{label} ...");
        let start = Instant::now();
        let value = work().with_context(|| format!("{label} failed"))?;

        let line = format!("{label}: {}", format_minutes_and_seconds(start.elapsed()));
        println!("{line}");
        let mut finished = self.finished.lock().unwrap_or_else(PoisonError::into_inner);
        finished.push((number, line));
        Ok(value)
    }

    /// Returns the total time and repeats each phase's time, because Cargo's output scrolls the
    /// earlier lines off the screen.
    pub fn summary(&self) -> String {
        let mut finished = self.finished.lock().unwrap_or_else(PoisonError::into_inner);
        finished.sort();
        let lines: String = finished
            .iter()
            .map(|(_, line)| format!("\n  {line}"))
            .collect();
        format!(
            "Built in {}{lines}",
            format_minutes_and_seconds(self.start.elapsed())
        )
    }
}

pub fn format_minutes_and_seconds(time: Duration) -> String {
    format!("{}:{:02}", time.as_secs() / 60, time.as_secs() % 60)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_summary_is_in_the_order_of_the_numbers_and_an_error_names_its_phase() {
        let phases = Phases::new(3);
        phases.run(2, "second", || Ok(())).unwrap();
        phases.run(1, "first", || Ok(())).unwrap();
        let error = phases.run::<()>(3, "third", || anyhow::bail!("no linker"));
        assert_eq!(
            format!("{:#}", error.unwrap_err()),
            "[3/3] third failed: no linker"
        );
        let summary = phases.summary();
        let labels = summary.lines().filter_map(|line| line.split_once(": "));
        let labels: Vec<_> = labels.map(|(label, _)| label.trim()).collect();
        assert_eq!(labels, ["[1/3] first", "[2/3] second"]);
        assert_eq!(
            format_minutes_and_seconds(Duration::from_secs(605)),
            "10:05"
        );
    }
}
