//! Groups partitions by the effect that an outage has on them.

use std::collections::BTreeMap;

use crate::finding::{Effect, Impact, PartitionHealth, Status};
use crate::partition::Role;
use crate::scenario::Outage;
use crate::simulator::Simulator;

/// `brokers` must be sorted.
pub fn impacts<'a>(
    findings: impl Iterator<Item = (usize, &'a PartitionHealth)>,
    simulator: &mut Simulator,
    outage: Outage,
    brokers: &[u32],
) -> Vec<Impact> {
    let mut groups: BTreeMap<Effect, Vec<usize>> = BTreeMap::new();
    for (index, finding) in findings {
        let replicas = finding.partition.replicas.iter().copied();
        let brokers = Vec::from_iter(replicas.filter(|id| brokers.binary_search(id).is_ok()));
        let shrinks_isr = brokers
            .iter()
            .any(|broker| finding.partition.role(*broker) <= Role::InSync);
        // Trouble that the partition already has is not the outage's doing.
        let effect = match finding.status {
            Status::Offline => Effect::Unchanged,
            Status::NotSimulated => Effect::NotSimulated,
            _ if !shrinks_isr => Effect::Unchanged,
            _ => {
                let effects = simulator.run(finding.profile, &finding.partition, outage, &brokers);
                let risks = effects.iter().map(|effect| effect.is_risk());
                simulator
                    .agree(finding.profile, risks)
                    .map_or(Effect::Unknown, |_| effects[0])
            }
        };
        groups.entry(effect).or_default().push(index);
    }
    groups
        .into_iter()
        .map(|(effect, partitions)| Impact { effect, partitions })
        .collect()
}
