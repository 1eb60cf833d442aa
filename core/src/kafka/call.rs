//! A produce call in the script, and the producer that makes it.

use super::event::Outcome;
use super::ids::{BrokerId, LeaderEpoch, MessageId, Millis, ProducerId, SendId};
use super::record::{Batch, ProducerStamp};
use super::settings::Acks;

/// Where a produce call is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CallState {
    /// It waits for a leader, for a free place among the requests in flight, or for its back-off to end.
    Waiting,
    /// A request is on its way or parked.
    InFlight(MessageId),
    /// The producer knows, or has given up.
    Done(Outcome),
}

/// A produce call of the script.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Call {
    /// Its number.
    pub send: SendId,
    /// When it was made.
    pub called_at: Millis,
    /// The batch; base offset and epoch are the leader's.
    pub batch: Batch,
    /// acks.
    pub acks: Acks,
    /// The request's timeout.
    pub timeout: Millis,
    /// The broker that the script named, if it did.
    pub to: Option<BrokerId>,
    /// Whether the script chose the sequence number: then it stays.
    pub own_sequence: bool,
    /// The attempt that is on its way or was last, from 1; 0 = none yet.
    pub attempt: u32,
    /// Attempts that may still follow.
    pub retries_left: u32,
    /// The earliest instant of the next attempt.
    pub not_before: Millis,
    /// Where it is.
    pub state: CallState,
    /// The index of its idempotent producer.
    pub(crate) identity: Option<usize>,
    /// Whether it is a hand-made request with a connection of its own.
    pub(crate) standalone: bool,
    /// Whether its sequence number has been assigned.
    pub(crate) sequenced: bool,
    /// Whether its sequence number changed after the last attempt was sent.
    pub(crate) renumbered: bool,
    pub(crate) expires_at: Millis,
    /// The leader epoch in the client's metadata at the last attempt.
    pub(crate) leader_epoch: LeaderEpoch,
    /// The last request and its connection.
    pub(crate) request: Option<(MessageId, ConnectionId)>,
}

/// An idempotent producer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Identity {
    /// Its id.
    pub id: ProducerId,
    /// Its epoch.
    pub epoch: u32,
    /// The next sequence number.
    pub next_sequence: u32,
}

/// What a produce call asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CallSpec {
    /// The number of the first record.
    pub first_record: u64,
    /// How many records.
    pub count: u64,
    /// acks.
    pub acks: Acks,
    /// The request's timeout.
    pub timeout: Millis,
    /// The broker that the script named.
    pub to: Option<BrokerId>,
    /// The stamp of an idempotent batch.
    pub stamp: Option<ProducerStamp>,
    /// Whether the script chose its sequence number.
    pub own_sequence: bool,
}

/// A connection from a producer to a broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ConnectionId(pub u32);

/// Calls with the same key come from the same producer and share its queue and connections.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct ClientKey {
    acks: Acks,
    identity: Option<usize>,
    to: Option<BrokerId>,
    pub standalone: Option<SendId>,
}

impl Call {
    /// Whether the call has not completed yet.
    pub fn is_open(&self) -> bool {
        !matches!(self.state, CallState::Done(_))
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
