//! Requests and responses between nodes, with the fields that matter for replication.

use super::error::KafkaError;
use super::ids::{
    BrokerEpoch, BrokerId, BrokerSet, LeaderEpoch, MessageId, MetadataOffset, Millis, Offset,
    PartitionEpoch, SendId,
};
use super::partition::{PartitionState, Recovery};
use super::record::Batch;
use super::settings::{Acks, Isolation};

/// A sender or receiver of messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Node {
    /// A broker.
    Broker(BrokerId),
    /// The active controller.
    Controller,
    /// All producers, modelled as a single network node.
    Producer,
    /// The consumer.
    Consumer,
}

/// A message between two nodes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct Message {
    /// The sender.
    pub from: Node,
    /// The receiver.
    pub to: Node,
    /// For a response, the id of its request.
    pub reply_to: Option<MessageId>,
    /// The content of a message.
    #[cfg_attr(feature = "json", serde(flatten))]
    pub body: Body,
}

/// The content of a message.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
#[cfg_attr(feature = "json", serde(tag = "kind", content = "fields"))]
pub enum Body {
    /// A Produce request, from a producer to a broker.
    ProduceRequest(ProduceRequest),
    /// A Produce response, from a broker to a producer.
    ProduceResponse(ProduceResponse),
    /// Follower or consumer to broker.
    FetchRequest(FetchRequest),
    /// Broker to follower or consumer.
    FetchResponse(FetchResponse),
    /// Follower to leader (truncation before 2.8) or client to broker.
    OffsetsForLeaderEpochRequest(OffsetsForLeaderEpochRequest),
    /// The response to OffsetsForLeaderEpoch.
    OffsetsForLeaderEpochResponse(OffsetsForLeaderEpochResponse),
    /// Follower to leader after OFFSET_OUT_OF_RANGE, or client to broker.
    ListOffsetsRequest(ListOffsetsRequest),
    /// The response to ListOffsets.
    ListOffsetsResponse(ListOffsetsResponse),
    /// Leader to controller.
    AlterPartitionRequest(AlterPartitionRequest),
    /// Controller to leader.
    AlterPartitionResponse(AlterPartitionResponse),
    /// Broker to controller.
    RegistrationRequest(RegistrationRequest),
    /// Controller to broker.
    RegistrationResponse(RegistrationResponse),
    /// Broker to controller.
    HeartbeatRequest(HeartbeatRequest),
    /// Controller to broker.
    HeartbeatResponse(HeartbeatResponse),
    /// Controller to broker: the metadata up to an offset. Real brokers fetch it; the model pushes
    /// it.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::image"))]
    Metadata(Box<MetadataImage>),
    /// Notifies a requester that the connection broke before the response.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::empty"))]
    Disconnected,
}

impl Body {
    /// The produce call that a produce request or response belongs to.
    pub fn send(&self) -> Option<SendId> {
        match self {
            Body::ProduceRequest(request) => Some(request.send),
            Body::ProduceResponse(response) => Some(response.send),
            _ => None,
        }
    }
}

/// Produce (API key 0).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct ProduceRequest {
    /// The id of the produce call that this request belongs to.
    pub send: SendId,
    /// The attempt number, starting at 1.
    pub attempt: u32,
    /// The producer's `acks`.
    pub acks: Acks,
    /// How long the broker may wait for replication.
    pub timeout: Millis,
    /// The batch; its base offset and epoch are set by the leader.
    pub batch: Batch,
}

/// The response to a produce request. With `acks=0`, the broker sends no response.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct ProduceResponse {
    /// The id of the produce call that this response belongs to.
    pub send: SendId,
    /// The attempt number, starting at 1.
    pub attempt: u32,
    /// The batch's base offset, or the error that failed the request. A duplicate gets the original
    /// batch's offset.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::result"))]
    pub result: Result<Offset, KafkaError>,
}

/// Fetch (API key 1).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct FetchRequest {
    /// The follower, or `None` for a consumer (`replicaId` -1).
    pub replica: Option<BrokerId>,
    /// The follower's broker epoch (`replicaEpoch`).
    pub broker_epoch: Option<BrokerEpoch>,
    /// The longest time that the broker may wait for data (`maxWaitMs`).
    pub max_wait: Millis,
    /// The number of bytes that the broker waits for before responding (`minBytes`).
    pub min_bytes: u64,
    /// `partitionMaxBytes`; the first batch is returned even when larger.
    pub max_bytes: u64,
    /// `isolationLevel`. Ignored for a follower.
    pub isolation: Isolation,
    /// `currentLeaderEpoch`. `None` skips the epoch check.
    pub current_leader_epoch: Option<LeaderEpoch>,
    /// The offset to read from (`fetchOffset`).
    pub fetch_offset: Offset,
    /// `lastFetchedEpoch`; sent by followers since 2.8.
    pub last_fetched_epoch: Option<LeaderEpoch>,
    /// `logStartOffset` of the follower.
    pub log_start: Offset,
    /// Whether the client can read from a follower (Fetch v11+, KIP-392).
    pub client_metadata: bool,
}

/// The response to a fetch.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct FetchResponse {
    /// The error, if any.
    pub error: Option<KafkaError>,
    /// The offset that the request asked for.
    pub fetch_offset: Offset,
    /// The leader epoch of the request, which the follower uses to detect an outdated response.
    pub request_leader_epoch: Option<LeaderEpoch>,
    /// `highWatermark`, as read before this fetch updated the follower's position.
    pub high_watermark: Offset,
    /// `lastStableOffset`.
    pub last_stable_offset: Offset,
    /// `logStartOffset`.
    pub log_start: Offset,
    /// `divergingEpoch`: the largest epoch not above `lastFetchedEpoch`, and its exclusive end
    /// offset.
    pub diverging: Option<DivergingEpoch>,
    /// The fetched record batches.
    pub batches: Vec<Batch>,
    /// The first offsets of the aborted transactions in `batches`, for `read_committed`.
    pub aborted: Vec<Offset>,
    /// `preferredReadReplica`: the broker that the consumer should read from. If set, `batches` is
    /// empty (KIP-392).
    pub preferred_read_replica: Option<BrokerId>,
    /// How long the request waited at the broker.
    pub parked: Millis,
}

/// A leader epoch and the offset at which it ends in a log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct DivergingEpoch {
    /// The epoch, or `None` if undefined (-1).
    pub epoch: Option<LeaderEpoch>,
    /// The epoch's exclusive end offset, or `None` if undefined (-1).
    pub end_offset: Option<Offset>,
}

/// OffsetsForLeaderEpoch (API key 23).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct OffsetsForLeaderEpochRequest {
    /// The follower, or `None` for a client.
    pub replica: Option<BrokerId>,
    /// `currentLeaderEpoch`. `None` skips the epoch check.
    pub current_leader_epoch: Option<LeaderEpoch>,
    /// The leader epoch whose end offset is requested.
    pub epoch: LeaderEpoch,
}

/// The response to OffsetsForLeaderEpoch.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct OffsetsForLeaderEpochResponse {
    /// The error, if any.
    pub error: Option<KafkaError>,
    /// The leader epoch whose end offset was requested.
    pub asked: LeaderEpoch,
    /// The leader epoch that the request carried.
    pub request_leader_epoch: Option<LeaderEpoch>,
    /// The largest epoch not above the requested one, and its end offset.
    pub answer: DivergingEpoch,
}

/// ListOffsets (API key 2), for the latest or the earliest offset.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct ListOffsetsRequest {
    /// The requesting follower, or `None` for a client. A follower gets the LEO, and a client the
    /// HW or LSO.
    pub replica: Option<BrokerId>,
    /// The client's isolation level.
    pub isolation: Isolation,
    /// `currentLeaderEpoch`. `None` skips the epoch check.
    pub current_leader_epoch: Option<LeaderEpoch>,
}

/// The response to ListOffsets.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct ListOffsetsResponse {
    /// The error, if any.
    pub error: Option<KafkaError>,
    /// The leader epoch that the request carried.
    pub request_leader_epoch: Option<LeaderEpoch>,
    /// The log start offset.
    pub earliest: Offset,
    /// The latest offset: the LEO for a follower, or the HW or LSO for a client.
    pub latest: Offset,
}

/// AlterPartition (API key 56).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct AlterPartitionRequest {
    /// The leader that proposes the ISR change.
    pub broker: BrokerId,
    /// The sender's broker epoch.
    pub broker_epoch: BrokerEpoch,
    /// The sender's leader epoch.
    pub leader_epoch: LeaderEpoch,
    /// The partition epoch that the proposed ISR change is based on.
    pub partition_epoch: PartitionEpoch,
    /// The proposed ISR, with the broker epoch of each member's last fetch. `None` (-1) skips the
    /// epoch check.
    pub isr: Vec<(BrokerId, Option<BrokerEpoch>)>,
    /// The leader recovery state (KIP-704).
    pub recovery: Recovery,
}

/// The response to AlterPartition.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct AlterPartitionResponse {
    /// An error of the whole request or of the partition.
    pub error: Option<KafkaError>,
    /// The leader after the request was handled.
    pub leader: Option<BrokerId>,
    /// The leader epoch after the controller handled the request.
    pub leader_epoch: LeaderEpoch,
    /// The partition epoch after the controller handled the request.
    pub partition_epoch: PartitionEpoch,
    /// The ISR after the controller handled the request.
    pub isr: BrokerSet,
    /// The leader recovery state (KIP-704) after the controller handled the request.
    pub recovery: Recovery,
}

/// BrokerRegistration (API key 62).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct RegistrationRequest {
    /// The broker.
    pub broker: BrokerId,
    /// How many times the broker's process has restarted.
    pub incarnation: u32,
    /// `previousBrokerEpoch`, from the clean-shutdown file if there is one.
    pub previous_broker_epoch: Option<BrokerEpoch>,
}

/// The response to BrokerRegistration.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct RegistrationResponse {
    /// The new broker epoch, or DUPLICATE_BROKER_REGISTRATION.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::result"))]
    pub result: Result<BrokerEpoch, KafkaError>,
}

/// BrokerHeartbeat (API key 63).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct HeartbeatRequest {
    /// The broker.
    pub broker: BrokerId,
    /// The broker epoch.
    pub broker_epoch: BrokerEpoch,
    /// The metadata offset that the broker has applied.
    pub metadata_offset: MetadataOffset,
    /// Whether the broker asks to be fenced (`wantFence`).
    pub want_fence: bool,
    /// Whether the broker asks for a controlled shutdown (`wantShutDown`).
    pub want_shut_down: bool,
}

/// The response to BrokerHeartbeat.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct HeartbeatResponse {
    /// The error, if any.
    pub error: Option<KafkaError>,
    /// Whether the broker is fenced (`isFenced`).
    pub is_fenced: bool,
    /// Whether the broker may now complete its controlled shutdown (`shouldShutDown`).
    pub should_shut_down: bool,
}

/// A snapshot of the cluster metadata at one offset.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct MetadataImage {
    /// The position in the controller's metadata log.
    pub offset: MetadataOffset,
    /// The partition's replicas, leader, ISR and epochs.
    pub partition: PartitionState,
    /// The registered brokers, ascending by id.
    pub brokers: Vec<BrokerImage>,
    /// The topic's `min.insync.replicas`.
    pub min_insync_replicas: u32,
    /// `unclean.leader.election.enable`. Up to Kafka 2.0.0, a follower that is ahead of its leader
    /// reads it to decide whether to truncate or exit.
    pub unclean_leader_election: bool,
}

impl MetadataImage {
    /// The registration of `broker`, if there is one.
    pub fn broker(&self, broker: BrokerId) -> Option<&BrokerImage> {
        self.brokers.iter().find(|b| b.id == broker)
    }
}

/// A broker's registration as other brokers see it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct BrokerImage {
    /// The broker.
    pub id: BrokerId,
    /// The broker epoch.
    pub epoch: BrokerEpoch,
    /// Whether the broker is fenced.
    pub fenced: bool,
    /// Whether the broker is in controlled shutdown.
    pub in_controlled_shutdown: bool,
}
