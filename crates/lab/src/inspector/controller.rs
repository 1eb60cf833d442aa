//! Tables of the controller's state.

use highwater_core::kafka::cluster::Cluster;
use highwater_i18n::Key;

use super::table::InspectorTable;
use crate::message_fields::or_minus_one;

pub fn partition_table(cluster: &Cluster) -> InspectorTable {
    let controller = &cluster.controller;
    let partition = &controller.partition;
    let config = &controller.config;

    let fields = [
        (
            "controller running",
            controller.running.to_string(),
            Key::MeansProcess,
        ),
        ("replicas", ids(&partition.replicas), Key::MeansReplicas),
        ("addingReplicas", ids(&partition.adding), Key::MeansAdding),
        (
            "removingReplicas",
            ids(&partition.removing),
            Key::MeansRemoving,
        ),
        ("isr", partition.isr.to_string(), Key::FieldIsr),
        ("elr", partition.elr.to_string(), Key::FieldElr),
        (
            "lastKnownElr",
            ids(&partition.stored_last_known_elr()),
            Key::MeansLastKnownElr,
        ),
        ("leader", or_minus_one(partition.leader), Key::FieldLeaderId),
        (
            "leaderRecoveryState",
            partition.recovery.name().to_owned(),
            Key::FieldRecovery,
        ),
        (
            "leaderEpoch",
            partition.leader_epoch.to_string(),
            Key::FieldLeaderEpoch,
        ),
        (
            "partitionEpoch",
            partition.partition_epoch.to_string(),
            Key::FieldPartitionEpoch,
        ),
        (
            "min.insync.replicas",
            config.min_insync_replicas.to_string(),
            Key::FieldMinIsr,
        ),
        (
            "effective min ISR",
            controller.effective_min_isr().to_string(),
            Key::MeansEffectiveMin,
        ),
        (
            "unclean.leader.election.enable",
            config.unclean_leader_election.to_string(),
            Key::MeansUnclean,
        ),
    ];

    InspectorTable::from_fields(
        "controller: PartitionRegistration",
        Key::AboutPartition,
        &fields,
    )
}

pub fn broker_sessions_table(cluster: &Cluster) -> InspectorTable {
    let columns = [
        ("broker", Key::FieldBrokerId),
        ("state", Key::MeansState),
        ("brokerEpoch", Key::FieldBrokerEpoch),
        ("fenced", Key::FieldIsFenced),
        ("inControlledShutdown", Key::MeansShutdown),
        ("metadata offset", Key::FieldMetadataOffset),
        ("lastContact ms", Key::MeansLastContact),
        ("session ends ms", Key::MeansSessionEnd),
    ];

    let rows = cluster.controller.brokers.iter().map(|(id, broker)| {
        let state = cluster.controller.broker_state(*id);
        let expiry = broker.last_contact.plus(cluster.settings.session_timeout);
        [
            id.to_string(),
            state.map_or("-", |state| state.name()).to_owned(),
            broker.epoch.to_string(),
            broker.fenced.to_string(),
            broker.in_controlled_shutdown.to_string(),
            broker.metadata_offset.to_string(),
            broker.last_contact.to_string(),
            if broker.has_session() {
                expiry.to_string()
            } else {
                "-".to_owned()
            },
        ]
    });

    let name = "controller: BrokerRegistration, BrokerHeartbeatManager";
    InspectorTable::new(name, Key::AboutSessions, columns, rows)
}

fn ids(ids: &[impl ToString]) -> String {
    let ids: Vec<String> = ids.iter().map(ToString::to_string).collect();
    ids.join(",")
}
