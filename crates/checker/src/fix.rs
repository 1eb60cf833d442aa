//! Changes of settings that may prevent a loss. The ladder checks each one before suggesting it.

use highwater_core::kafka::rules::ControllerKind;
use highwater_core::kafka::settings::{Acks, Settings};

use crate::query::Query;

/// Every combination of the applicable changes, smallest first. An upgrade of Kafka is the last resort.
pub fn candidates(settings: &Settings) -> Vec<Query> {
    let elr = ("eligible.leader.replicas", "on");
    let min_isr = ("min.insync.replicas", "2");
    let third_replica = ("replication.factor", "3");
    let clean_election = ("unclean.leader.election.enable", "false");
    let changes = [
        (settings.acks != Acks::All, ("acks", "all")),
        (settings.min_insync_replicas < 2, min_isr),
        (settings.unclean_leader_election, clean_election),
        (settings.rules.elr_available && !settings.elr, elr),
        (settings.replicas.len() < 3, third_replica),
    ];
    let mut subsets = vec![Vec::new()];
    for (_, change) in changes.into_iter().filter(|(applies, _)| *applies) {
        let extended: Vec<_> = subsets
            .iter()
            .map(|subset| [subset.as_slice(), &[change]].concat())
            .collect();
        subsets.extend(extended);
    }
    // Without a third replica, min.insync.replicas=2 would stop writes at every restart.
    subsets.retain(|subset| {
        settings.replicas.len() >= 3
            || !subset.contains(&min_isr)
            || subset.contains(&third_replica)
    });
    subsets.sort_by_key(Vec::len);
    let mut candidates: Vec<Query> = subsets[1..].iter().cloned().map(Query::from_iter).collect();
    if !settings.rules.elr_available {
        let mut upgrade = vec![("kafka.version", "4.1"), elr];
        if settings.rules.controller == ControllerKind::ZooKeeper {
            upgrade.insert(0, ("rule.controller", "kraft"));
        }
        // An upgrade would put unclean election into effect where the controller has ignored it so far.
        if settings.unclean_leader_election && !settings.rules.reads_unclean_config() {
            subsets.retain(|subset| subset.contains(&clean_election));
        }
        candidates.extend(
            subsets
                .into_iter()
                .map(|subset| subset.into_iter().chain(upgrade.clone()).collect()),
        );
    }
    candidates
}
