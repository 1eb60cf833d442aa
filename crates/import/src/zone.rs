//! Simulates the loss of each zone. A zone is the set of nodes that share a value of `broker.rack`.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::cluster::Cluster;
use crate::finding::{OutageEffect, OutageImpact, PartitionHealth, described_partitions};
use crate::impacts::impacts;
use crate::profile::Profile;
use crate::quorum::Majority;
use crate::scenario::Outage;
use crate::simulator::Simulator;

/// The effect of a crash of all nodes in one zone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ZoneLoss {
    /// The zone's value of `broker.rack`.
    pub name: String,
    /// The zone's nodes, in ascending order.
    pub nodes: Vec<u32>,
    /// The effects of the zone's crash on the partitions with a replica in it, worst first.
    pub impacts: Vec<OutageImpact>,
    /// The zone's nodes that vote in the controller quorum.
    pub voters: Vec<u32>,
    /// Whether the controller quorum keeps its majority without the zone's voters.
    pub majority: Majority,
}

impl ZoneLoss {
    /// Whether losing the zone would or might cause partition [`outages`](Self::outages) or cost
    /// the quorum its majority.
    pub fn may_cause_outage(&self) -> bool {
        self.majority != Majority::Kept || self.outages().next().is_some()
    }

    /// The impacts that would or might make partitions unavailable or lose committed records.
    /// [`OutageEffect::LosesLatest`] is left out, because a crash of the leader alone causes it
    /// too.
    pub fn outages(&self) -> impl Iterator<Item = &OutageImpact> {
        self.impacts
            .iter()
            .filter(|impact| impact.effect.is_risk() && impact.effect != OutageEffect::LosesLatest)
    }
}

#[derive(Default)]
struct Zone {
    nodes: Vec<u32>,
    /// The indexes of the findings with a replica in the zone.
    hosted: Vec<usize>,
}

/// Simulates a crash of each zone. The results are sorted worst first: by quorum majority, then by
/// effect on partitions.
pub(crate) fn simulate_zone_losses(
    findings: &[PartitionHealth],
    profiles: &[Profile],
    cluster: &Cluster,
) -> Vec<ZoneLoss> {
    let mut zones: BTreeMap<&str, Zone> = BTreeMap::new();
    for (node, rack) in &cluster.racks {
        zones.entry(rack).or_default().nodes.push(*node);
    }
    if zones.is_empty() {
        return Vec::new();
    }

    for (index, finding) in described_partitions(findings) {
        for rack in finding
            .hosts()
            .iter()
            .filter_map(|id| cluster.racks.get(id))
        {
            let hosted = &mut zones.entry(rack).or_default().hosted;
            if hosted.last() != Some(&index) {
                hosted.push(index);
            }
        }
    }

    // A simulator records which unknown settings affect its results. Use a new one here, so that a
    // setting which matters only when a zone fails does not change the cluster's overall
    // assessment.
    let mut simulator = Simulator::new(profiles);
    let zone = |(name, Zone { nodes, hosted }): (&str, Zone)| {
        let hosted = hosted.into_iter().map(|index| (index, &findings[index]));
        let voters = cluster.quorum.voters.iter().copied();
        ZoneLoss {
            name: name.to_owned(),
            impacts: impacts(hosted, &mut simulator, Outage::Crash, &nodes),
            majority: cluster.quorum.majority_without(&nodes),
            voters: voters.filter(|id| nodes.contains(id)).collect(),
            nodes,
        }
    };

    let mut zones: Vec<_> = zones.into_iter().map(zone).collect();
    zones.sort_by_key(|zone| {
        let worst = zone.outages().next().map(|impact| impact.effect);
        (zone.majority, worst.unwrap_or(OutageEffect::Unchanged))
    });
    zones
}
