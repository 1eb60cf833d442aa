//! Groups partitions by the effect that an outage has on them.

use std::collections::BTreeMap;

use crate::finding::{OutageEffect, OutageImpact, PartitionHealth, Status};
use crate::partition::ReplicaRole;
use crate::scenario::Outage;
use crate::simulator::Simulator;

/// Simulates an outage of `brokers`, which must be sorted, and groups the indexes of `findings` by
/// effect, worst first.
pub fn impacts<'a>(
    findings: impl Iterator<Item = (usize, &'a PartitionHealth)>,
    simulator: &mut Simulator,
    outage: Outage,
    brokers: &[u32],
) -> Vec<OutageImpact> {
    let mut groups: BTreeMap<OutageEffect, Vec<usize>> = BTreeMap::new();
    for (index, finding) in findings {
        let effects = finding
            .states()
            .map(|state| effect(state, simulator, outage, brokers));
        if let Some(worst) = effects.min() {
            groups.entry(worst).or_default().push(index);
        }
    }
    groups
        .into_iter()
        .map(|(effect, partitions)| OutageImpact { effect, partitions })
        .collect()
}

/// The effect on one state of a partition. `Unknown` if an unknown setting decides the risk.
fn effect(
    finding: &PartitionHealth,
    simulator: &mut Simulator,
    outage: Outage,
    brokers: &[u32],
) -> OutageEffect {
    let replicas = finding.partition.replicas.iter().copied();
    let brokers: Vec<_> = replicas
        .filter(|id| brokers.binary_search(id).is_ok())
        .collect();
    // The roles up to `InSync` are the leader and its in-sync followers.
    let shrinks_isr = brokers
        .iter()
        .any(|broker| finding.partition.role(*broker) <= ReplicaRole::InSync);

    match finding.status {
        Status::Offline => OutageEffect::Unchanged,
        Status::NotSimulated => OutageEffect::NotSimulated,
        _ if !shrinks_isr => OutageEffect::Unchanged,
        _ => {
            // There is one effect for each combination of the unknown settings' values. The first
            // is for the values that the report shows.
            let effects = simulator.run(finding.profile, &finding.partition, outage, &brokers);
            let risks = effects.iter().map(|effect| effect.is_risk());
            simulator
                .record_and_merge_results(finding.profile, risks)
                .map_or(OutageEffect::Unknown, |_| effects[0])
        }
    }
}
