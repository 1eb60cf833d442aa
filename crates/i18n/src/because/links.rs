//! Links from a simulated replication rule to its origin: Kafka's source at a pinned commit, its
//! docs or a KIP.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{Event, EventKind, Stop};

/// A link to Kafka's source, its documentation or a KIP.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SourceLink {
    /// The link's text: a `Class.method` in Kafka's source, a config name or `KIP-n`.
    pub label: String,
    pub url: String,
}

/// The apache/kafka commit (2026-08-23, Kafka 4.4) that the rules follow. Pinning it keeps the
/// links valid.
const COMMIT: &str = "d79bd502ec7fa49335afa422f442af80ed0ab8f6";

/// The files of the apache/kafka repository that explanations link to.
const SOURCE_FILES: &[&str] = &[
    "core/src/main/scala/kafka/cluster/Partition.scala",
    "core/src/main/scala/kafka/server/ReplicaManager.scala",
    "core/src/main/scala/kafka/server/AbstractFetcherThread.scala",
    "core/src/main/scala/kafka/server/ReplicaFetcherThread.scala",
    "core/src/main/scala/kafka/server/DelayedFetch.scala",
    "core/src/main/scala/kafka/coordinator/transaction/TransactionCoordinator.scala",
    "server/src/main/java/org/apache/kafka/server/replica/Replica.java",
    "server/src/main/java/org/apache/kafka/server/purgatory/DelayedProduce.java",
    "storage/src/main/java/org/apache/kafka/storage/internals/log/UnifiedLog.java",
    "storage/src/main/java/org/apache/kafka/storage/internals/log/LocalLog.java",
    "storage/src/main/java/org/apache/kafka/storage/internals/log/LogLoader.java",
    "storage/src/main/java/org/apache/kafka/storage/internals/log/ProducerStateManager.java",
    "storage/src/main/java/org/apache/kafka/storage/internals/log/ProducerAppendInfo.java",
    "storage/src/main/java/org/apache/kafka/storage/internals/log/ProducerStateEntry.java",
    "storage/src/main/java/org/apache/kafka/storage/internals/epoch/LeaderEpochFileCache.java",
    "metadata/src/main/java/org/apache/kafka/controller/PartitionChangeBuilder.java",
    "metadata/src/main/java/org/apache/kafka/controller/ReplicationControlManager.java",
    "metadata/src/main/java/org/apache/kafka/controller/ClusterControlManager.java",
    "metadata/src/main/java/org/apache/kafka/controller/BrokerHeartbeatManager.java",
    "metadata/src/main/java/org/apache/kafka/controller/ConfigurationControlManager.java",
    "metadata/src/main/java/org/apache/kafka/metadata/PartitionRegistration.java",
    "clients/src/main/java/org/apache/kafka/clients/NetworkClient.java",
    "clients/src/main/java/org/apache/kafka/clients/producer/KafkaProducer.java",
    "clients/src/main/java/org/apache/kafka/clients/producer/internals/Sender.java",
    "clients/src/main/java/org/apache/kafka/clients/producer/internals/ProducerBatch.java",
    "clients/src/main/java/org/apache/kafka/clients/producer/internals/RecordAccumulator.java",
    "clients/src/main/java/org/apache/kafka/clients/producer/internals/TransactionManager.java",
    "clients/src/main/java/org/apache/kafka/clients/consumer/internals/ConsumerUtils.java",
    "clients/src/main/java/org/apache/kafka/clients/consumer/internals/FetchCollector.java",
    "clients/src/main/java/org/apache/kafka/clients/consumer/internals/SubscriptionState.java",
    "clients/src/main/java/org/apache/kafka/clients/consumer/internals/Fetcher.java",
];

/// Links to the Kafka source behind an event. For a send, a lost message or a scripted broker stop,
/// the links point to the code that handles it.
pub fn for_event(event: &Event) -> Vec<SourceLink> {
    match (&event.kind, event.cause.rule) {
        (EventKind::ProduceCalled { .. }, _) => links_for_source("KafkaProducer.send", None),
        (EventKind::MessageLost { .. }, _) => {
            links_for_source("NetworkClient.processDisconnection", None)
        }
        (EventKind::BrokerStopped { how, .. }, Rule::Script) => links_for_rule(match how {
            Stop::Clean => Rule::HwCheckpoint,
            _ => Rule::SessionExpired,
        }),
        (_, rule) => links_for_rule(rule),
    }
}

fn links_for_rule(rule: Rule) -> Vec<SourceLink> {
    links_for_source(rule.source(), rule.kip())
}

/// Links to a Kafka method or config, if `source` names one, and to the KIP, if any.
fn links_for_source(source: &str, kip: Option<u32>) -> Vec<SourceLink> {
    let mut links = Vec::new();
    if let Some(path) = source
        .split_once('.')
        .and_then(|(class, _)| source_path(class))
    {
        links.push(SourceLink {
            label: source.to_owned(),
            url: format!("https://github.com/apache/kafka/blob/{COMMIT}/{path}"),
        });
    } else if source.contains('.') {
        // A dotted name that begins with no known class is a config.
        links.push(SourceLink {
            label: source.to_owned(),
            url: format!("https://kafka.apache.org/documentation/#brokerconfigs_{source}"),
        });
    }

    if let Some(kip) = kip {
        links.push(SourceLink {
            label: format!("KIP-{kip}"),
            url: format!(
                "https://cwiki.apache.org/confluence/dosearchsite.action?queryString=KIP-{kip}"
            ),
        });
    }
    links
}

fn source_path(class: &str) -> Option<&'static str> {
    // Kafka's `Processor` class is defined inside another class's source file.
    if class == "Processor" {
        return Some("core/src/main/scala/kafka/network/SocketServer.scala");
    }
    let file = format!("/{class}.");
    SOURCE_FILES.iter().copied().find(|it| it.contains(&file))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_rule_of_kafka_has_a_link_to_its_class() {
        for rule in Rule::ALL {
            let links = links_for_rule(*rule);
            let outside = ["script", "start", "link"].contains(&rule.source());
            assert_eq!(links.is_empty(), outside, "{rule:?}");
            if !outside {
                let first = links.first().expect("it is not empty");
                assert_eq!(first.label, rule.source());
                // Class names begin with a capital, and config names do not.
                let class = rule.source().starts_with(|c: char| c.is_ascii_uppercase());
                assert_eq!(
                    first
                        .url
                        .starts_with("https://github.com/apache/kafka/blob/"),
                    class,
                    "{rule:?}"
                );
            }
        }
    }

    #[test]
    fn a_rule_of_a_kip_names_it() {
        let labels: Vec<String> = links_for_rule(Rule::ElectFromElr)
            .into_iter()
            .map(|l| l.label)
            .collect();
        assert_eq!(labels, ["PartitionChangeBuilder.electAnyLeader", "KIP-966"]);
    }
}
