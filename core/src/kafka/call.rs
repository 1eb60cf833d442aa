//! Produce calls (batches that a scenario script passes to a producer) and the producers that send
//! them.

use super::event::Outcome;
use super::ids::{BrokerId, LeaderEpoch, MessageId, Millis, ProducerId, SendId};
use super::record::{Batch, ProducerStamp};
use super::settings::Acks;

/// The progress of a produce call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CallState {
    /// The batch is queued until a leader is known, another request may be in flight, and any retry
    /// back-off has ended.
    Waiting,
    /// The batch was sent in this request, which awaits a response.
    InFlight(MessageId),
    /// The produce call has completed, successfully or not.
    Done(Outcome),
}

/// One batch that the scenario script passed to a producer, with its delivery and retry state.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Call {
    /// The id of the produce call.
    pub send: SendId,
    /// When the batch's first record was passed to the producer.
    pub called_at: Millis,
    /// The batch to send. The leader assigns its base offset and epoch.
    pub batch: Batch,
    /// The producer's `acks` setting.
    pub acks: Acks,
    /// The produce request's timeout.
    pub timeout: Millis,
    /// The broker to send to, if the scenario names one. Otherwise the producer looks up the
    /// leader.
    pub to: Option<BrokerId>,
    /// Whether the scenario gave the batch an explicit sequence number, which the producer then
    /// never changes.
    pub own_sequence: bool,
    /// The number of times that the batch has been sent so far.
    pub attempt: u32,
    /// The number of retries that the producer has left for this batch.
    pub retries_left: u32,
    /// The earliest time at which the batch may be sent again.
    pub not_before: Millis,
    /// Whether the batch is queued, in flight or complete.
    pub state: CallState,
    /// The index of the sending producer in `Producer::identities`. `None` if the producer is not
    /// idempotent.
    pub(crate) identity: Option<usize>,
    /// Whether this produce call has its own queue and connection, instead of sharing them with the
    /// producer's other calls.
    pub(crate) standalone: bool,
    /// Whether later sends of a `traffic` step may join the batch.
    pub(crate) is_traffic: bool,
    /// Whether the batch's sequence number has been assigned.
    pub(crate) sequenced: bool,
    /// Whether the batch's sequence number changed after the last attempt was sent.
    pub(crate) renumbered: bool,
    /// When the batch expires in the producer. Before KIP-91, each retry renews this deadline.
    pub(crate) expires_at: Millis,
    /// The leader epoch in the producer's metadata when the batch was last sent.
    pub(crate) leader_epoch: LeaderEpoch,
    /// The id of the last request sent for this call, and the connection that carried it.
    pub(crate) request: Option<(MessageId, ConnectionId)>,
}

/// The id, epoch and next sequence number of an idempotent producer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Identity {
    /// The producer id.
    pub id: ProducerId,
    /// The producer epoch.
    pub epoch: u32,
    /// The next sequence number.
    pub next_sequence: u32,
}

/// The parameters of a produce call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CallSpec {
    /// The id of the batch's first record. Records are numbered from 1 as they are produced,
    /// independently of log offsets.
    pub first_record: u64,
    /// The number of records in the batch.
    pub count: u64,
    /// The producer's `acks` setting.
    pub acks: Acks,
    /// The produce request's timeout.
    pub timeout: Millis,
    /// The broker to send to, if the scenario names one. Otherwise the producer looks up the
    /// leader.
    pub to: Option<BrokerId>,
    /// The producer id, epoch and sequence number of an idempotent batch.
    pub stamp: Option<ProducerStamp>,
    /// Whether the scenario gave the batch an explicit sequence number, instead of letting the
    /// producer assign one.
    pub own_sequence: bool,
}

/// A connection from a producer to a broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ConnectionId(pub u32);

/// Identifies a producer client. Produce calls with the same key share a send queue and
/// connections.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct ClientKey {
    acks: Acks,
    identity: Option<usize>,
    to: Option<BrokerId>,
    /// The only call of this client, if that call has its own queue and connection.
    pub standalone: Option<SendId>,
}

impl Call {
    /// Whether this produce call is still queued or in flight.
    pub fn is_open(&self) -> bool {
        !matches!(self.state, CallState::Done(_))
    }

    /// Whether the batch collects the sends of a `traffic` step, each with one record.
    pub fn is_traffic(&self) -> bool {
        self.is_traffic
    }

    pub(super) fn client(&self) -> ClientKey {
        ClientKey {
            acks: self.acks,
            identity: self.identity,
            to: self.to,
            standalone: self.standalone.then_some(self.send),
        }
    }
}
