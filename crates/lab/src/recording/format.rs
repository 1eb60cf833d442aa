//! The JSON files that the site serves. The format is internal: the build derives it from the
//! cluster traces.

use std::sync::Arc;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde::{Deserialize, Serialize};

/// The path of the index that lists all recordings, relative to the site root.
pub const INDEX_PATH: &str = "traces/index.json";

/// Returns `traces/<id>.json`, relative to the site root.
pub fn path(id: &str) -> String {
    const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_');
    format!("traces/{}.json", utf8_percent_encode(id, ESCAPED))
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IndexEntry {
    /// The recording's id, as used in links.
    pub id: String,
    /// The Kafka version of the cluster.
    pub kafka: String,
    /// The recording's name in the scenario picker.
    pub title: String,
}

/// A value recorded on a real cluster and the model's value for the same step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordedValue {
    /// The index of the step in the script, or `None` for the initial state.
    pub step: Option<usize>,
    /// The name of the value, such as `isr` or `leo/2`. Empty if the real cluster's state was not
    /// recorded for the step.
    pub name: String,
    /// The recorded value and the model's, or `None` if they were not compared.
    pub values: Option<(String, String)>,
}

impl RecordedValue {
    /// Whether the values were compared and are not equal.
    pub fn differs(&self) -> bool {
        self.values
            .as_ref()
            .is_some_and(|(recorded, model)| recorded != model)
    }
}

/// Counts of all values in a recording, including the unchanged values that the comparison table
/// omits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Totals {
    /// The number of recorded values that were compared with the simulator's.
    pub compared: usize,
    /// The number of recorded values that differ from the simulator's.
    pub differing: usize,
    /// The number of recorded values that were not compared with the simulator's.
    pub omitted: usize,
    /// The number of steps for which the real cluster's state was not recorded.
    pub unobserved_steps: usize,
}

/// A script that ran on a real cluster, and the values observed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recording {
    /// The recording's id, as used in links. Empty if the user opened the recording from a local
    /// file.
    #[serde(skip)]
    pub id: String,
    /// The Kafka version of the cluster.
    pub kafka: String,
    /// How many times the script ran on the real cluster. The recording keeps only the values that
    /// were equal every time.
    pub times: u64,
    /// The text of the script that replays the recording in the lab.
    pub text: Arc<str>,
    #[serde(default)]
    pub totals: Totals,
    /// The rows of the table that compares recorded and simulated values, in step order.
    #[serde(default)]
    pub rows: Vec<RecordedValue>,
}

impl Recording {
    /// Parses the file of the recording `id`.
    ///
    /// # Errors
    /// Returns the position and cause if the file is not a recording.
    pub fn read(id: &str, file: &str) -> serde_json::Result<Recording> {
        Ok(Recording {
            id: id.to_owned(),
            ..serde_json::from_str(file)?
        })
    }
}
