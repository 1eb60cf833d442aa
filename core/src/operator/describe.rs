//! Generates the output of `kafka-topics.sh --describe` (Kafka's `TopicCommand.TopicDescription`
//! and `PartitionDescription`; `docs/kafka-rules.md`, section 10.1).

use super::topic::Topic;
use crate::kafka::broker::{Broker, Process};
use crate::kafka::ids::BrokerId;
use crate::kafka::message::MetadataImage;
use crate::kafka::rules::{ControllerKind, Version};
use crate::sim::Simulation;

/// The output of `kafka-topics.sh --describe`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Described {
    /// The topic line and the partition line, with tab-separated fields.
    Lines(Vec<String>),
    /// The tool fails because no broker is available to connect to.
    NoBroker,
    /// The tool times out because no available broker can reach the controller, which it needs to
    /// list reassignments. Observed on 4.4.
    NoAnswer,
}

/// The output of `kafka-topics.sh --describe` when it connects to the broker with the newest
/// metadata.
pub fn describe(simulation: &Simulation, topic: &Topic) -> Described {
    let serving = || serving(simulation);
    let Some(newest) = serving().max_by_key(|broker| broker.metadata.offset) else {
        return Described::NoBroker;
    };

    let settings = &simulation.cluster.settings;
    let kraft = settings.rules.controller == ControllerKind::KRaft;
    if kraft && !serving().any(|broker| simulation.reaches_controller(broker.id)) {
        return Described::NoAnswer;
    }
    Described::Lines(of_broker(simulation, newest, topic))
}

/// The brokers that clients can talk to; one that is registering does not listen yet.
pub fn serving(simulation: &Simulation) -> impl Iterator<Item = &Broker> {
    let brokers = simulation.cluster.brokers.iter();
    brokers.filter(|broker| {
        broker.is_up()
            && broker.process != Process::Registering
            && !simulation.is_unresponsive(broker.id)
    })
}

/// The topic line and the partition line, according to this broker's metadata.
pub fn of_broker(simulation: &Simulation, broker: &Broker, topic: &Topic) -> Vec<String> {
    let version = simulation.cluster.settings.release.version;
    let isr = simulation.isr_order.list(&broker.metadata.partition.isr);
    vec![
        topic_line(&broker.metadata, topic, version),
        partition_line(&broker.metadata, &isr, topic, version),
    ]
}

/// Whether `kafka-topics.sh` reads from ZooKeeper rather than from a broker, as it did up to Kafka
/// 2.1.
fn reads_zookeeper(version: Version) -> bool {
    version <= Version::V2_1
}

fn topic_line(image: &MetadataImage, topic: &Topic, version: Version) -> String {
    let gap = if version < Version::V2_4 { "" } else { " " };
    let mut line = format!("Topic:{gap}{}\t", topic.name);
    // KIP-516: topics have ids since 2.8.
    if version >= Version::V2_8 {
        line.push_str(&format!("TopicId: {}\t", topic.id));
    }

    let replicas = image.partition.original_replicas().len();
    let min_isr = image.min_insync_replicas;
    let unclean = image.unclean_leader_election;
    line.push_str(&format!(
        "PartitionCount:{gap}1\tReplicationFactor:{gap}{replicas}\t\
         Configs:{gap}min.insync.replicas={min_isr},unclean.leader.election.enable={unclean}"
    ));
    line
}

fn partition_line(
    image: &MetadataImage,
    isr: &[BrokerId],
    topic: &Topic,
    version: Version,
) -> String {
    let partition = &image.partition;
    // The tool does not show a fenced broker as leader.
    let live = |broker: &BrokerId| image.broker(*broker).is_some_and(|b| !b.fenced);
    let leader = match partition.leader.filter(live) {
        Some(leader) => leader.to_string(),
        None if reads_zookeeper(version) => "-1".to_owned(),
        None => "none".to_owned(),
    };

    let name = &topic.name;
    let mut line = format!(
        "\tTopic: {name}\tPartition: 0\tLeader: {leader}\tReplicas: {}\tIsr: {}",
        joined(&partition.replicas),
        joined(isr)
    );

    if partition.is_reassigning() && version >= Version::V2_4 {
        line.push_str(&format!(
            "\tAdding Replicas: {}\tRemoving Replicas: {}",
            joined(&partition.adding),
            joined(&partition.removing)
        ));
    }

    // `kafka-topics.sh` prints `Elr` and `LastKnownElr` since 3.8, even with ELR off (KIP-966).
    if version >= Version::V3_8 {
        line.push_str(&format!(
            "\tElr: {}\tLastKnownElr: {}",
            partition.elr,
            joined(&partition.stored_last_known_elr())
        ));
    }
    line
}

/// Joins broker ids with commas.
pub(super) fn joined(brokers: &[impl ToString]) -> String {
    let ids: Vec<String> = brokers.iter().map(ToString::to_string).collect();
    ids.join(",")
}
