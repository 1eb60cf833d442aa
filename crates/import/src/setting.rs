//! The settings of a report, where each comes from, and the user's corrections.

use std::collections::BTreeSet;

use highwater_core::scenario::{Expected, SettingError, names};
use serde::{Deserialize, Serialize};

use crate::keys::{self, REPLICATION_FACTOR, SEPARATE_VOTERS, VOTERS};
use crate::location::Location;

/// The values that an [`Edit`] replaces.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Target {
    /// The value for brokers and clients. Topics that set their own keep it.
    Cluster,
    /// The topic overrides that share this value in the input, such as every topic with
    /// `min.insync.replicas=1` for `"1"`.
    Topics(String),
    /// Like `Topics`, for only these topics. A topic that is added later keeps its own value.
    NamedTopics(String, BTreeSet<String>),
    /// The cluster-wide value and every topic's override.
    Everywhere,
}

/// The user's correction of a setting.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Edit {
    pub target: Target,
    /// Kafka's name for the setting.
    pub name: String,
    pub value: String,
}

impl Edit {
    pub fn validate(&self) -> Result<(), SettingError> {
        // Each partition's replicas and brokers come from the input, so they cannot be edited.
        if ["replicas", "brokers"].contains(&self.canonical_name()) {
            return Err(SettingError::new(
                &self.name,
                Expected::OneOf(&[REPLICATION_FACTOR]),
            ));
        }
        if self.name == VOTERS && self.value == SEPARATE_VOTERS {
            return Ok(());
        }
        keys::validate(&self.name, &self.value)
    }

    /// Whether the edit names a topic that sets `name` to `value` in the input.
    pub(crate) fn names_topic(&self, topic: &str, name: &str, value: &str) -> bool {
        matches!(&self.target, Target::NamedTopics(read, topics) if read == value && topics.contains(topic))
            && self.canonical_name() == name
    }

    pub(crate) fn canonical_name(&self) -> &str {
        names::find(&self.name).map_or(&self.name, |setting| setting.name)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Origin {
    /// Stated on this line.
    Read(Location),
    /// Guessed from this line.
    Inferred(Location),
    /// The default of the image, chart, service, library or framework that this line uses.
    SoftwareDefault(Location),
    /// Kafka's default for the release.
    Default,
    /// The value of a typical topic, because the input has only client settings.
    Typical,
    /// The input does not show it. The row has the first of the plausible values.
    Unknown,
    Edited,
}

/// A value in force. Topics that set the same value share a row.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettingRow {
    /// Kafka's name for the setting.
    pub name: String,
    /// The value in force, as Kafka spells it. With [`Origin::Unknown`], it is only one of the
    /// plausible values.
    pub value: String,
    /// The source of the value. If several topics share the row, it is the source of the first
    /// topic's value.
    pub origin: Origin,
    /// [`Target::Cluster`], or [`Target::Topics`] with the value in the input.
    pub target: Target,
    /// The topics that set it; empty for a cluster-wide value.
    pub topics: Vec<String>,
}

impl SettingRow {
    /// The edit that gives this row another value.
    pub fn correction(&self, value: &str) -> Edit {
        let target = match &self.target {
            Target::Topics(read) => {
                Target::NamedTopics(read.clone(), self.topics.iter().cloned().collect())
            }
            other => other.clone(),
        };
        Edit {
            target,
            name: self.name.clone(),
            value: value.to_owned(),
        }
    }

    /// Whether neither the input nor the user stated the value.
    pub fn is_assumed(&self) -> bool {
        !matches!(self.origin, Origin::Read(_) | Origin::Edited)
    }

    /// The value, unless it is only one of several plausible ones.
    pub fn known_value(&self) -> Option<&str> {
        (self.origin != Origin::Unknown).then_some(&self.value)
    }

    /// The line that states the value.
    pub(crate) fn line(&self) -> Option<Location> {
        match self.origin {
            Origin::Read(at) => Some(at),
            _ => None,
        }
    }
}
