//! Generates the checkpoint files and the clean shutdown file in a broker's log directory
//! (`docs/kafka-rules.md`, section 10.2).

use super::journal::Journal;
use super::topic::Topic;
use crate::kafka::broker::{Broker, Process};
use crate::kafka::context::Context;
use crate::kafka::ids::{BrokerId, Offset};
use crate::kafka::rules::Version;
use crate::sim::Simulation;

/// A file of a broker's log directory.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct File {
    /// The broker that owns the file.
    pub broker: BrokerId,
    /// The path, relative to the log directory.
    pub path: String,
    /// The file's content.
    pub text: String,
}

/// The current files of every replica, ordered by broker. `journal` must have processed the events
/// so far.
///
/// `replication-offset-checkpoint` lags by up to `replica.high.watermark.checkpoint.interval.ms`.
/// The others show current values: Kafka writes epoch entries immediately, and the recovery point
/// and log start rarely change between their writes (every minute, at truncation and at clean
/// shutdown).
pub fn files(simulation: &Simulation, journal: &Journal, topic: &Topic) -> Vec<File> {
    let cluster = &simulation.cluster;
    let context = simulation.context();
    let replicas = &cluster.controller.partition.replicas;
    cluster
        .brokers
        .iter()
        .filter(|broker| replicas.contains(&broker.id))
        .flat_map(|broker| of_broker(broker, &context, journal, topic))
        .collect()
}

fn of_broker(
    broker: &Broker,
    context: &Context<'_>,
    journal: &Journal,
    topic: &Topic,
) -> Vec<File> {
    let version = context.settings.release.version;
    let file = |path: String, text: String| File {
        broker: broker.id,
        path,
        text,
    };
    let offset_file = |name: &str, offset: Offset| file(name.to_owned(), offsets(topic, offset));

    let mut files = Vec::new();
    if version >= Version::V0_11 {
        let path = format!("{}/leader-epoch-checkpoint", topic.partition());
        files.push(file(path, epochs(broker.log.epochs().entries())));
    }

    let hw = broker.checkpointed_hw(context);
    files.push(offset_file("replication-offset-checkpoint", hw));
    let flushed = journal
        .broker_state(broker.id)
        .map_or(broker.log.log_start(), |state| state.recovery_point);
    files.push(offset_file("recovery-point-offset-checkpoint", flushed));
    if version >= Version::V0_11 {
        files.push(match broker.log.log_start() {
            // Kafka lists a partition in this file only once its log start offset has moved past
            // the start of its first segment.
            Offset(0) => file("log-start-offset-checkpoint".to_owned(), empty_checkpoint()),
            start => offset_file("log-start-offset-checkpoint", start),
        });
    }

    if broker.process == Process::Down
        && let Some(epoch) = broker.clean_shutdown
    {
        // `.kafka_cleanshutdown` holds the broker epoch since 3.7 (KIP-966), and was empty before.
        let text = if version >= Version::V3_7 {
            format!("{{\"version\":0,\"brokerEpoch\":{epoch}}}")
        } else {
            String::new()
        };
        files.push(file(".kafka_cleanshutdown".to_owned(), text));
    }
    files
}

/// Formats a `LeaderEpochCheckpointFile`: the version, the entry count, then each epoch and its
/// start offset.
pub fn epochs(entries: &[(crate::kafka::ids::LeaderEpoch, Offset)]) -> String {
    let lines = entries
        .iter()
        .map(|(epoch, start)| format!("{epoch} {start}\n"));
    format!("0\n{}\n{}", entries.len(), lines.collect::<String>())
}

/// Formats an `OffsetCheckpointFile` with a single partition.
pub fn offsets(topic: &Topic, offset: Offset) -> String {
    format!("0\n1\n{} 0 {offset}\n", topic.name)
}

/// Formats an `OffsetCheckpointFile` that has no entries.
fn empty_checkpoint() -> String {
    "0\n0\n".to_owned()
}
