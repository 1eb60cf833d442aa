//! A partition's health, and the effects of an outage on it.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::{swap, take};

use serde::{Deserialize, Serialize};

use crate::location::Location;
use crate::partition::Partition;

/// A partition's health now, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Status {
    /// The partition has no working leader.
    Offline,
    /// The partition rejects acks=all writes.
    BelowMinIsr,
    /// One crash would take it offline or below min ISR, or lose committed records.
    OneFailureAway,
    /// Whether it is at risk depends on a setting that the input does not show.
    Unknown,
    /// It is outside the model's limits, or its state is inconsistent.
    NotSimulated,
    /// A replica is out of sync, but it would survive a crash.
    UnderReplicated,
    /// Every replica is in sync, and the partition would survive a crash.
    /// [`OutageEffect::LosesLatest`] is still possible.
    Healthy,
}

impl Status {
    /// Whether the status is anything but `Healthy` or `UnderReplicated`. `Unknown` and
    /// `NotSimulated` count as risks.
    pub fn is_risk(self) -> bool {
        self <= Status::NotSimulated
    }
}

/// The effect of an outage on a partition, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OutageEffect {
    /// An out-of-sync replica is elected.
    LosesCommitted,
    /// No replica can lead.
    Offline,
    /// The ISR ends up below `min.insync.replicas`.
    BelowMinIsr,
    /// A record that only the leader had is lost, and the producer receives no error.
    LosesLatest,
    /// See [`Status::Unknown`].
    Unknown,
    /// See [`Status::NotSimulated`].
    NotSimulated,
    /// Another replica becomes the leader, and no record is lost.
    LeaderMoves,
    /// The outage changes neither the partition's leader nor its availability. The partition may be
    /// offline already.
    Unchanged,
}

impl OutageEffect {
    /// Whether the partition is known to go offline, fall below min ISR or lose records.
    pub fn is_outage_or_loss(self) -> bool {
        self <= OutageEffect::LosesLatest
    }

    /// Like [`OutageEffect::is_outage_or_loss`], but also true if the effect is unknown or was not
    /// simulated.
    pub fn is_risk(self) -> bool {
        self <= OutageEffect::NotSimulated
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PartitionHealth {
    /// The partition's state as the input describes it, or an invented healthy state if `at` is
    /// `None`.
    pub partition: Partition,
    /// The line that describes the partition. `None` for an [example](PartitionHealth::is_example).
    pub at: Option<Location>,
    /// The index in [`crate::ImportReport::profiles`] of the partition's settings.
    pub profile: usize,
    pub status: Status,
    /// The in-sync broker whose crash would do the most harm, with the crash's effect (never
    /// `LosesLatest`). Set for `OneFailureAway` partitions, and for `BelowMinIsr` partitions that a
    /// crash would make worse.
    pub weakest: Option<(u32, OutageEffect)>,
    /// The partition's other states in the input. None of them has a worse status.
    pub other_states: Vec<PartitionHealth>,
}

impl PartitionHealth {
    /// Whether the partition is invented. An example stands in for a topic whose partitions are not
    /// in the input.
    pub fn is_example(&self) -> bool {
        self.at.is_none()
    }

    /// Whether the status is in doubt, because it rests on a broker that only counts as down, or a
    /// later state is better.
    pub(crate) fn is_presumed(&self) -> bool {
        self.partition.stale_members().next().is_some()
            || self.other_states.iter().any(|other| other.at > self.at)
    }

    /// This state and the [others](Self::other_states), any of which may be the current one.
    pub(crate) fn states(&self) -> impl Iterator<Item = &PartitionHealth> {
        [self].into_iter().chain(&self.other_states)
    }

    /// The brokers that hold a replica in any state, ascending.
    pub(crate) fn hosts(&self) -> BTreeSet<u32> {
        let replicas = self.states().flat_map(|state| &state.partition.replicas);
        replicas.copied().collect()
    }
}

/// Leaves one finding for each partition that has several states: the worst, and of equally bad
/// ones the last.
pub(crate) fn merge_states(findings: Vec<PartitionHealth>) -> Vec<PartitionHealth> {
    let mut merged: Vec<PartitionHealth> = Vec::with_capacity(findings.len());
    let mut indexes = BTreeMap::new();
    for mut finding in findings {
        let key = (finding.partition.topic.clone(), finding.partition.number);
        let index = *indexes.entry(key).or_insert(merged.len());
        // Partitions without a topic's name may belong to different topics.
        match merged.get_mut(index) {
            Some(known) if !finding.partition.topic.is_empty() => {
                if finding.status <= known.status {
                    finding.other_states = take(&mut known.other_states);
                    swap(known, &mut finding);
                }
                known.other_states.push(finding);
            }
            _ => merged.push(finding),
        }
    }
    merged
}

/// The real partitions, without invented examples, each with its index in `findings`.
pub(crate) fn described_partitions(
    findings: &[PartitionHealth],
) -> impl Iterator<Item = (usize, &PartitionHealth)> {
    findings
        .iter()
        .enumerate()
        .filter(|(_, finding)| !finding.is_example())
}

/// A group of partitions on which an outage has the same effect.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OutageImpact {
    pub effect: OutageEffect,
    /// Indexes in [`crate::ImportReport::findings`]; never empty.
    pub partitions: Vec<usize>,
}
