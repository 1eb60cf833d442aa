//! Limits that keep any input of an accepted size within 1 GB of memory.

use serde::{Deserialize, Serialize};

/// A kind of size limit on the input. [`InputLimit::max`] gives its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum InputLimit {
    /// Lines of one source that are not blank.
    Lines,
    /// Partitions, or topics.
    Partitions,
    /// Replicas of all partitions.
    Replicas,
    /// Distinct broker ids.
    Brokers,
    /// Values of imported settings.
    Settings,
    /// Distinct combinations of topic settings.
    Profiles,
    /// Values in YAML and JSON, with aliases expanded.
    Values,
    /// The length of a Terraform file, or of a YAML or JSON item that the parser must buffer.
    ItemLength,
}

impl InputLimit {
    pub fn max(self) -> usize {
        match self {
            InputLimit::Lines => 2_000_000,
            InputLimit::Partitions | InputLimit::Settings => 500_000,
            InputLimit::Replicas => 2_000_000,
            InputLimit::Brokers => 10_000,
            InputLimit::Profiles => 200,
            InputLimit::Values => 2_500_000,
            InputLimit::ItemLength => 1_000_000,
        }
    }
}
