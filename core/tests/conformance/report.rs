//! The results of a file of cases, as text and as JSON.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write as _;
use std::path::Path;

use serde_json::{Value, json};

/// The results of one file or folder.
#[derive(Default)]
pub struct Report {
    pub file: String,
    /// Whether the file is missing.
    pub absent: bool,
    /// The number of cases that passed.
    pub passed: usize,
    /// The failed cases, each with the reason.
    pub failed: Vec<String>,
    /// Cases that were not run, each with the reason.
    pub skipped: Vec<(String, String)>,
    /// The number of parts of cases that were not compared, by reason.
    pub left_out: BTreeMap<String, usize>,
    /// The number of values compared.
    values: usize,
    /// The Kafka versions that the values are from.
    versions: BTreeSet<String>,
    /// Remarks to print with the report.
    notes: Vec<String>,
    /// Other counts, by name.
    figures: BTreeMap<String, u64>,
}

impl Report {
    pub fn of(file: &str) -> Report {
        Report {
            file: file.to_owned(),
            ..Report::default()
        }
    }

    /// Counts a passed case and the values that it compared.
    pub fn passes(&mut self, values: usize) {
        self.passed += 1;
        self.values += values;
    }

    pub fn fails(&mut self, case: &str, why: String) {
        self.failed.push(format!("{case}: {why}"));
    }

    pub fn skips(&mut self, case: &str, why: &str) {
        self.skipped.push((case.to_owned(), why.to_owned()));
    }

    /// Counts parts of a case that were not compared.
    pub fn leaves_out(&mut self, why: &str, count: usize) {
        *self.left_out.entry(why.to_owned()).or_default() += count;
    }

    pub fn notes(&mut self, what: String) {
        self.notes.push(what);
    }

    /// Adds to a named figure.
    pub fn figure(&mut self, name: &str, value: u64) {
        *self.figures.entry(name.to_owned()).or_default() += value;
    }

    /// Adds a Kafka version that the values come from.
    pub fn kafka(&mut self, version: &str) {
        self.versions.insert(version.to_owned());
    }

    /// Prints the report, bypassing the test harness's output capture, so that a passing run shows
    /// what it skipped.
    pub fn print(&self) {
        let mut lines = vec![if self.absent {
            format!("{}: not there", self.file)
        } else {
            format!(
                "{}: {} passed, {} failed, {} skipped; {} values compared",
                self.file,
                self.passed,
                self.failed.len(),
                self.skipped.len(),
                self.values
            )
        }];
        let failed = self.failed.iter();
        lines.extend(failed.map(|failure| format!("  failed: {failure}")));
        let mut reasons: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for (case, why) in &self.skipped {
            reasons.entry(why).or_default().push(case);
        }
        let reasons = reasons.into_iter();
        lines.extend(
            reasons.map(|(why, cases)| {
                format!("  skipped: {}: {why}: {}", cases.len(), cases.join(" "))
            }),
        );
        let left_out = self.left_out.iter();
        lines.extend(left_out.map(|(why, count)| format!("  not compared: {count}: {why}")));
        lines.extend(self.notes.iter().map(|note| format!("  {note}")));
        let mut past_the_harness = std::io::stdout();
        for line in lines {
            writeln!(past_the_harness, "{line}").unwrap();
        }
    }

    fn data(&self) -> Value {
        json!({
            "source": self.file,
            "count": self.passed + self.failed.len() + self.skipped.len(),
            "passed": self.passed,
            "failed": self.failed.len(),
            "skipped": self.skipped.len(),
            "values": self.values,
            "not_compared": self.left_out,
            "kafka": self.versions,
            "skipped_cases": self.skipped.iter().cloned().collect::<BTreeMap<_, _>>(),
            "figures": self.figures,
        })
    }
}

/// Writes the results as JSON.
pub fn write(reports: &[Report]) {
    let there = reports.iter().filter(|report| !report.absent);
    let data = json!({ "checked": there.map(Report::data).collect::<Vec<_>>() });
    // The tests' temporary folder is inside the target folder.
    let target = Path::new(env!("CARGO_TARGET_TMPDIR")).parent().unwrap();
    let text = serde_json::to_string_pretty(&data).unwrap();
    // An unoptimized build skips the large searches, so its figures must not reach the evidence
    // page.
    let name = if cfg!(debug_assertions) {
        "checked-unoptimised.json"
    } else {
        "checked.json"
    };
    std::fs::write(target.join(name), text + "\n").unwrap();
}
