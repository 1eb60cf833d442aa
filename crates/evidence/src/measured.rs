//! `crates/evidence/checked.json`: the results of one full test run, and the commit it ran on.

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::{Result, ensure};
use serde::{Deserialize, Serialize};

use crate::files;

/// The path of the results file, relative to the repository root.
pub const FILE: &str = "crates/evidence/checked.json";

/// The names of the test suites that the evidence page reports separately.
pub mod source {
    /// Cases transcribed from Kafka's own unit tests.
    pub const UNIT_CASES: &str = "kafka-unit-cases.json";
    /// Cases based on public questions and incident reports.
    pub const USER_CASES: &str = "user-cases.json";
    /// The expected results of the model checker's exhaustive searches.
    pub const SEARCHES: &str = "checker-golden.json";
    /// Recordings of real clusters.
    pub const RECORDINGS: &str = "cluster-traces/*.json";
    /// The output of Kafka's tools and logs, captured during the cluster recordings.
    pub const OPERATOR: &str = "operator-output/*.json";
    /// Simulations of randomly generated scenarios.
    pub const RANDOM: &str = "random runs";
    /// The check that the native and wasm builds produce identical output.
    pub const WASM: &str = "wasm and native";
}

/// The results of one full test run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TestResults {
    pub commit: String,
    /// A hash of all files in `core/cases`.
    pub cases: String,
    /// The results of each test suite.
    pub checked: Vec<SuiteResults>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SuiteResults {
    /// The suite's name, such as `user-cases.json`.
    pub source: String,
    pub count: u64,
    pub passed: u64,
    pub failed: u64,
    pub skipped: u64,
    /// The number of individual values compared with their expected values.
    #[serde(default)]
    pub values: u64,
    /// The number of values that were not compared, by reason.
    #[serde(default)]
    pub not_compared: BTreeMap<String, u64>,
    /// The Kafka versions that the expected values apply to.
    #[serde(default)]
    pub kafka: Vec<String>,
    /// Cases that were not run, each with the reason.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub skipped_cases: BTreeMap<String, String>,
    /// Other counts by name, such as events simulated, permitted property violations, or states
    /// searched.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub figures: BTreeMap<String, u64>,
}

impl TestResults {
    /// Reads and validates the file.
    pub fn load(root: &Path) -> Result<TestResults> {
        let measured: TestResults = files::json(&root.join(FILE))?;
        measured.validate()?;
        Ok(measured)
    }

    /// Fails unless every case either passed or was skipped.
    pub fn validate(&self) -> Result<()> {
        ensure!(
            !self.checked.is_empty(),
            "found no test results, expected at least one suite"
        );

        for SuiteResults {
            source,
            count,
            passed,
            failed,
            skipped,
            ..
        } in &self.checked
        {
            ensure!(
                *failed == 0 && passed + skipped == *count,
                "{source}: found {passed} passed, {failed} failed and {skipped} skipped; expected {count} cases and no failure"
            );
        }
        Ok(())
    }

    pub fn suite(&self, source: &str) -> Option<&SuiteResults> {
        self.checked.iter().find(|one| one.source == source)
    }
}
