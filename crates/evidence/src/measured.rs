//! `evidence/checked.json`: the results of one full test run, and the commit it ran on.

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::{Result, ensure};
use serde::{Deserialize, Serialize};

use crate::files;

/// The file, from the root of the repository.
pub const FILE: &str = "evidence/checked.json";

/// Names of the sources that are told apart on the page.
pub mod source {
    /// Kafka's own unit tests.
    pub const UNIT_CASES: &str = "kafka-unit-cases.json";
    /// What users asked and reported in public.
    pub const USER_CASES: &str = "user-cases.json";
    /// The table of the exhaustive searches.
    pub const SEARCHES: &str = "checker-golden.json";
    /// Recordings of real clusters.
    pub const RECORDINGS: &str = "cluster-traces/*.json";
    /// What tools and logs said during the recordings.
    pub const OPERATOR: &str = "operator-output/*.json";
    /// Random runs.
    pub const RANDOM: &str = "random runs";
    /// The same bytes natively and in wasm.
    pub const WASM: &str = "wasm and native";
}

/// What was measured.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Measured {
    /// The commit whose sources were measured.
    pub commit: String,
    /// A digest of every file in the folder of cases.
    pub cases: String,
    /// Source by source.
    pub checked: Vec<Checked>,
}

/// One source.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Checked {
    /// Its name.
    pub source: String,
    /// How many cases it has.
    pub count: u64,
    /// Of those, how many hold.
    pub passed: u64,
    /// How many do not.
    pub failed: u64,
    /// How many were not run.
    pub skipped: u64,
    /// How many single values were compared.
    #[serde(default)]
    pub values: u64,
    /// What was not compared, by reason.
    #[serde(default)]
    pub not_compared: BTreeMap<String, u64>,
    /// The versions of Kafka that the expectations are of.
    #[serde(default)]
    pub kafka: Vec<String>,
    /// Cases that were not run, each with the reason.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub skipped_cases: BTreeMap<String, String>,
    /// More figures by name: events of random runs, violations that were allowed, states of a search.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub figures: BTreeMap<String, u64>,
}

impl Measured {
    /// Reads and validates the file.
    pub fn load(root: &Path) -> Result<Measured> {
        let measured: Measured = files::json(&root.join(FILE))?;
        measured.validate()?;
        Ok(measured)
    }

    /// Fails unless every case either passed or was skipped.
    pub fn validate(&self) -> Result<()> {
        for Checked {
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

    /// The results of one source.
    pub fn of(&self, source: &str) -> Option<&Checked> {
        self.checked.iter().find(|one| one.source == source)
    }
}
