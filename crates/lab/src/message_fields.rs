//! The fields of each message, named as in Kafka's protocol
//! (`clients/src/main/resources/common/message`).

use std::fmt::Display;

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::ids::{BrokerId, BrokerSet, LeaderEpoch};
use highwater_core::kafka::message::{Body, FetchRequest, FetchResponse, Node};
use highwater_core::kafka::record::{Batch, Payload};
use highwater_core::kafka::rules::{IsrChange, Rules};
use highwater_core::kafka::settings::{Acks, Isolation};

use highwater_i18n::Key;
use highwater_i18n::arg::record_range;

/// A field of a Kafka request or response, with its value and explanation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    /// The field's name in Kafka's protocol.
    pub name: &'static str,
    /// The value as Kafka sends it.
    pub value: String,
    /// The translation key of the sentence that explains the field.
    pub meaning: Key,
}

fn field(name: &'static str, value: impl Display, meaning: Key) -> Field {
    Field {
        name,
        value: value.to_string(),
        meaning,
    }
}

fn field_or_minus_one(name: &'static str, value: Option<impl Display>, meaning: Key) -> Field {
    field(name, or_minus_one(value), meaning)
}

/// The name of a message's type, for display.
pub fn name(body: &Body, rules: &Rules) -> &'static str {
    let [isr_request, isr_response] = match rules.isr_change() {
        IsrChange::ZooKeeperWrite => ["ZooKeeper SetDataRequest", "ZooKeeper SetDataResponse"],
        IsrChange::AlterIsr => ["AlterIsrRequest", "AlterIsrResponse"],
        IsrChange::AlterPartition => ["AlterPartitionRequest", "AlterPartitionResponse"],
    };
    match body {
        Body::ProduceRequest(_) => "ProduceRequest",
        Body::ProduceResponse(_) => "ProduceResponse",
        Body::FetchRequest(_) => "FetchRequest",
        Body::FetchResponse(_) => "FetchResponse",
        Body::OffsetsForLeaderEpochRequest(_) => "OffsetForLeaderEpochRequest",
        Body::OffsetsForLeaderEpochResponse(_) => "OffsetForLeaderEpochResponse",
        Body::ListOffsetsRequest(_) => "ListOffsetsRequest",
        Body::ListOffsetsResponse(_) => "ListOffsetsResponse",
        Body::AlterPartitionRequest(_) => isr_request,
        Body::AlterPartitionResponse(_) => isr_response,
        Body::RegistrationRequest(_) => "BrokerRegistrationRequest",
        Body::RegistrationResponse(_) => "BrokerRegistrationResponse",
        Body::HeartbeatRequest(_) => "BrokerHeartbeatRequest",
        Body::HeartbeatResponse(_) => "BrokerHeartbeatResponse",
        Body::Metadata(_) => "MetadataImage",
        Body::Disconnected => "disconnected",
    }
}

/// The untranslated name of a broker, the controller or a client.
pub fn node(node: Node) -> String {
    match node {
        Node::Broker(broker) => format!("broker {broker}"),
        Node::Controller => "controller".to_owned(),
        Node::Producer => "producer".to_owned(),
        Node::Consumer => "consumer".to_owned(),
    }
}

/// Formats an optional value. `None` becomes -1, as in Kafka's protocol.
pub fn or_minus_one<T: Display>(value: Option<T>) -> String {
    value.map_or_else(|| "-1".to_owned(), |value| value.to_string())
}

/// Returns the translation key of the sentence that explains this type of message.
pub fn purpose(body: &Body, rules: &Rules) -> Key {
    match body {
        Body::AlterPartitionRequest(_) if rules.leader_writes_isr() => Key::ForZooKeeperWrite,
        Body::AlterPartitionResponse(_) if rules.leader_writes_isr() => Key::ForZooKeeperResult,
        Body::ProduceRequest(_) => Key::ForProduceRequest,
        Body::ProduceResponse(_) => Key::ForProduceResponse,
        Body::FetchRequest(_) => Key::ForFetchRequest,
        Body::FetchResponse(_) => Key::ForFetchResponse,
        Body::OffsetsForLeaderEpochRequest(_) => Key::ForEpochRequest,
        Body::OffsetsForLeaderEpochResponse(_) => Key::ForEpochResponse,
        Body::ListOffsetsRequest(_) => Key::ForListOffsetsRequest,
        Body::ListOffsetsResponse(_) => Key::ForListOffsetsResponse,
        Body::AlterPartitionRequest(_) => Key::ForAlterPartitionRequest,
        Body::AlterPartitionResponse(_) => Key::ForAlterPartitionResponse,
        Body::RegistrationRequest(_) => Key::ForRegistrationRequest,
        Body::RegistrationResponse(_) => Key::ForRegistrationResponse,
        Body::HeartbeatRequest(_) => Key::ForHeartbeatRequest,
        Body::HeartbeatResponse(_) => Key::ForHeartbeatResponse,
        Body::Metadata(_) => Key::ForMetadata,
        Body::Disconnected => Key::ForDisconnected,
    }
}

fn error(error: Option<KafkaError>, meaning: Key) -> Field {
    let value = match error {
        Some(error) => format!("{} {}", error.code(), error.name()),
        None => "0 NONE".to_owned(),
    };
    field("errorCode", value, meaning)
}

/// Like [`fields`], but an ISR change that a leader writes to ZooKeeper has those of the partition's
/// state node (`TopicPartitionStateZNode`).
pub fn fields_in_release(body: &Body, rules: &Rules) -> Vec<Field> {
    let version = |epoch| field("version", epoch, Key::FieldZooKeeperVersion);
    match body {
        Body::AlterPartitionRequest(request) if rules.leader_writes_isr() => {
            let isr: BrokerSet = request.isr.iter().map(|(broker, _)| *broker).collect();
            vec![
                field("leader", request.broker, Key::FieldBrokerId),
                field("leader_epoch", request.leader_epoch, Key::FieldLeaderEpoch),
                field("isr", isr, Key::FieldZooKeeperIsr),
                version(request.partition_epoch),
            ]
        }
        Body::AlterPartitionResponse(response) if rules.leader_writes_isr() => {
            let stored = response.error.is_none().then_some(response.partition_epoch);
            stored.into_iter().map(version).collect()
        }
        _ => fields(body),
    }
}

/// Lists the fields that the lab shows for a message, with their values. They are a subset of the
/// protocol's fields.
pub fn fields(body: &Body) -> Vec<Field> {
    match body {
        Body::ProduceRequest(request) => vec![
            field("acks", acks(request.acks), Key::FieldAcks),
            field("timeoutMs", request.timeout, Key::FieldTimeoutMs),
            field("records", batch(&request.batch), Key::FieldProduceRecords),
        ],
        Body::ProduceResponse(response) => vec![
            error(response.result.err(), Key::FieldProduceError),
            field_or_minus_one("baseOffset", response.result.ok(), Key::FieldBaseOffset),
        ],
        Body::FetchRequest(request) => fetch_request_fields(request),
        Body::FetchResponse(response) => fetch_response_fields(response),
        Body::OffsetsForLeaderEpochRequest(request) => vec![
            replica(request.replica),
            current_epoch(request.current_leader_epoch),
            field("leaderEpoch", request.epoch, Key::FieldAskedEpoch),
        ],
        Body::OffsetsForLeaderEpochResponse(response) => vec![
            error(response.error, Key::FieldErrorCode),
            field_or_minus_one(
                "leaderEpoch",
                response.answer.epoch,
                Key::FieldAnsweredEpoch,
            ),
            field_or_minus_one("endOffset", response.answer.end_offset, Key::FieldEndOffset),
        ],
        Body::ListOffsetsRequest(request) => vec![
            replica(request.replica),
            field(
                "isolationLevel",
                isolation(request.isolation),
                Key::FieldIsolation,
            ),
            current_epoch(request.current_leader_epoch),
        ],
        Body::ListOffsetsResponse(response) => vec![
            error(response.error, Key::FieldErrorCode),
            field("offset (earliest)", response.earliest, Key::FieldEarliest),
            field("offset (latest)", response.latest, Key::FieldLatest),
        ],
        Body::AlterPartitionRequest(request) => {
            let members = request
                .isr
                .iter()
                .map(|(broker, epoch)| format!("{broker} (brokerEpoch {})", or_minus_one(*epoch)));
            let members = members.collect::<Vec<_>>().join(", ");
            vec![
                field("brokerId", request.broker, Key::FieldBrokerId),
                field("brokerEpoch", request.broker_epoch, Key::FieldBrokerEpoch),
                field(
                    "leaderEpoch",
                    request.leader_epoch,
                    Key::FieldAlterLeaderEpoch,
                ),
                field(
                    "partitionEpoch",
                    request.partition_epoch,
                    Key::FieldAlterPartitionEpoch,
                ),
                field("newIsrWithEpochs", members, Key::FieldNewIsr),
                field(
                    "leaderRecoveryState",
                    request.recovery.name(),
                    Key::FieldRecovery,
                ),
            ]
        }
        Body::AlterPartitionResponse(response) => vec![
            error(response.error, Key::FieldErrorCode),
            field_or_minus_one("leaderId", response.leader, Key::FieldLeaderId),
            field("leaderEpoch", response.leader_epoch, Key::FieldLeaderEpoch),
            field("isr", &response.isr, Key::FieldIsr),
            field(
                "leaderRecoveryState",
                response.recovery.name(),
                Key::FieldRecovery,
            ),
            field(
                "partitionEpoch",
                response.partition_epoch,
                Key::FieldPartitionEpoch,
            ),
        ],
        Body::Metadata(image) => vec![
            field("offset", image.offset, Key::FieldImageOffset),
            field_or_minus_one("leader", image.partition.leader, Key::FieldLeaderId),
            field(
                "leaderEpoch",
                image.partition.leader_epoch,
                Key::FieldLeaderEpoch,
            ),
            field(
                "partitionEpoch",
                image.partition.partition_epoch,
                Key::FieldPartitionEpoch,
            ),
            field("isr", &image.partition.isr, Key::FieldIsr),
            field("elr", &image.partition.elr, Key::FieldElr),
            field(
                "min.insync.replicas",
                image.min_insync_replicas,
                Key::FieldMinIsr,
            ),
        ],
        Body::RegistrationRequest(request) => vec![
            field("brokerId", request.broker, Key::FieldBrokerId),
            field(
                "incarnationId",
                format!("#{}", request.incarnation),
                Key::FieldIncarnation,
            ),
            field_or_minus_one(
                "previousBrokerEpoch",
                request.previous_broker_epoch,
                Key::FieldPreviousEpoch,
            ),
        ],
        Body::RegistrationResponse(response) => vec![
            error(response.result.err(), Key::FieldErrorCode),
            field_or_minus_one(
                "brokerEpoch",
                response.result.ok(),
                Key::FieldNewBrokerEpoch,
            ),
        ],
        Body::HeartbeatRequest(request) => vec![
            field("brokerId", request.broker, Key::FieldBrokerId),
            field("brokerEpoch", request.broker_epoch, Key::FieldBrokerEpoch),
            field(
                "currentMetadataOffset",
                request.metadata_offset,
                Key::FieldMetadataOffset,
            ),
            field("wantFence", request.want_fence, Key::FieldWantFence),
            field(
                "wantShutDown",
                request.want_shut_down,
                Key::FieldWantShutDown,
            ),
        ],
        Body::HeartbeatResponse(response) => vec![
            error(response.error, Key::FieldErrorCode),
            field("isFenced", response.is_fenced, Key::FieldIsFenced),
            field(
                "shouldShutDown",
                response.should_shut_down,
                Key::FieldShouldShutDown,
            ),
        ],
        Body::Disconnected => Vec::new(),
    }
}

fn replica(replica: Option<BrokerId>) -> Field {
    field_or_minus_one("replicaId", replica, Key::FieldReplicaId)
}

fn current_epoch(epoch: Option<LeaderEpoch>) -> Field {
    field_or_minus_one("currentLeaderEpoch", epoch, Key::FieldCurrentLeaderEpoch)
}

fn fetch_request_fields(request: &FetchRequest) -> Vec<Field> {
    vec![
        replica(request.replica),
        field_or_minus_one("replicaEpoch", request.broker_epoch, Key::FieldReplicaEpoch),
        field("maxWaitMs", request.max_wait, Key::FieldMaxWaitMs),
        field("minBytes", request.min_bytes, Key::FieldMinBytes),
        field("partitionMaxBytes", request.max_bytes, Key::FieldMaxBytes),
        field(
            "isolationLevel",
            isolation(request.isolation),
            Key::FieldIsolation,
        ),
        current_epoch(request.current_leader_epoch),
        field("fetchOffset", request.fetch_offset, Key::FieldFetchOffset),
        field_or_minus_one(
            "lastFetchedEpoch",
            request.last_fetched_epoch,
            Key::FieldLastFetchedEpoch,
        ),
        field_or_minus_one(
            "logStartOffset",
            // A consumer has no log, and sends -1.
            request.replica.map(|_| request.log_start),
            Key::FieldFollowerLogStart,
        ),
    ]
}

fn fetch_response_fields(response: &FetchResponse) -> Vec<Field> {
    let mut fields = vec![
        error(response.error, Key::FieldErrorCode),
        field(
            "highWatermark",
            response.high_watermark,
            Key::FieldHighWatermark,
        ),
        field(
            "lastStableOffset",
            response.last_stable_offset,
            Key::FieldLso,
        ),
        field("logStartOffset", response.log_start, Key::FieldLogStart),
    ];

    if let Some(diverging) = response.diverging {
        let (epoch, end) = (diverging.epoch, diverging.end_offset);
        fields.extend([
            field_or_minus_one("divergingEpoch.epoch", epoch, Key::FieldDivergingEpoch),
            field_or_minus_one("divergingEpoch.endOffset", end, Key::FieldDivergingEnd),
        ]);
    }

    let aborted: Vec<_> = response.aborted.iter().map(ToString::to_string).collect();
    let batches: Vec<_> = response.batches.iter().map(batch).collect();
    let preferred = response.preferred_read_replica;
    fields.extend([
        field("abortedTransactions", aborted.join(", "), Key::FieldAborted),
        field_or_minus_one("preferredReadReplica", preferred, Key::FieldPreferred),
        field("records", batches.join(", "), Key::FieldFetchedRecords),
    ]);
    fields
}

fn acks(acks: Acks) -> &'static str {
    match acks {
        Acks::None => "0",
        Acks::Leader => "1",
        Acks::All => "-1",
    }
}

fn isolation(isolation: Isolation) -> &'static str {
    match isolation {
        Isolation::ReadUncommitted => "0 READ_UNCOMMITTED",
        Isolation::ReadCommitted => "1 READ_COMMITTED",
    }
}

fn batch(batch: &Batch) -> String {
    format!("{}: {}", batch_offsets(batch), batch_content(batch))
}

/// The offset or range of offsets of a batch.
pub fn batch_offsets(batch: &Batch) -> String {
    match batch.count.saturating_sub(1) {
        0 => batch.base.to_string(),
        last => format!("{}–{}", batch.base, batch.base.plus(last)),
    }
}

/// Describes a batch without its offsets, as in "m1–m3, partitionLeaderEpoch 0". Appends the
/// producer's fields, if any.
pub fn batch_content(batch: &Batch) -> String {
    let stamp = batch.producer.map(|stamp| {
        format!(
            " (producerId {}, producerEpoch {}, baseSequence {})",
            stamp.id, stamp.epoch, stamp.first_sequence
        )
    });
    format!(
        "{}, partitionLeaderEpoch {}{}",
        describe_payload(batch),
        batch.epoch,
        stamp.unwrap_or_default()
    )
}

/// Names the records of a batch, or its transaction marker.
pub fn describe_payload(batch: &Batch) -> String {
    match batch.payload {
        Payload::Records { first } => record_range(first, batch.count),
        Payload::Marker { commit } => if commit { "COMMIT" } else { "ABORT" }.to_owned(),
        Payload::Before => "…".to_owned(),
    }
}
