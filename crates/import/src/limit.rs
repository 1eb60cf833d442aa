//! Limits that keep any input of an accepted size within 1 GB of memory.

use serde::{Deserialize, Serialize};

/// Something that an input can have too much of.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Limit {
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

impl Limit {
    /// The most that is accepted.
    pub fn max(self) -> usize {
        match self {
            Limit::Lines => 2_000_000,
            Limit::Partitions | Limit::Settings => 500_000,
            Limit::Replicas => 2_000_000,
            Limit::Brokers => 10_000,
            Limit::Profiles => 200,
            Limit::Values => 2_500_000,
            Limit::ItemLength => 1_000_000,
        }
    }
}
