//! Tracks how far the script has run, and the produce calls, producers and transactions that its
//! steps created.

use crate::kafka::ids::{Millis, SendId};
use crate::kafka::map::Map;
use crate::kafka::producer::Producer;
use crate::kafka::record::ProducerStamp;

/// A step that is still in progress, such as `wait`, `await-isr` or `fetch`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActiveStep {
    /// The step's index in the script.
    pub step: usize,
    /// When the step ends if it is a `wait`, or times out if it is any other step.
    pub deadline: Millis,
}

/// How far the script has run: its current step, and the records and transactions that it has
/// created.
#[derive(Clone, Debug, Default)]
pub struct Progress {
    /// The index of the next script step to run.
    pub next: usize,
    /// The script step that has begun but not finished, if any.
    pub active: Option<ActiveStep>,
    /// When the most recent step finished.
    pub done_at: Millis,
    /// The number that the next produced record gets. Records are numbered from 1.
    pub next_record: u64,
    /// The produce calls that the script named with `id=`.
    pub named: Map<String, SendId>,
    /// The index in `Producer::identities` of each named producer.
    pub producers: Map<String, usize>,
    /// The index in `Producer::identities` of the open transaction's producer, if a transaction is
    /// open.
    pub transaction: Option<usize>,
    /// The number of transactions begun so far.
    pub transactions: u32,
}

impl Progress {
    /// Opens the transaction that is declared in the script's initial state, and returns the
    /// producer id, epoch and sequence number of its first record. The script's next commit or
    /// abort ends it.
    pub(super) fn open_transaction(&mut self, producer: &mut Producer) -> ProducerStamp {
        let index = self.begin_transaction();
        let identity = producer.identity(index);
        identity.next_sequence = 1;
        ProducerStamp {
            id: identity.id,
            epoch: identity.epoch,
            first_sequence: 0,
            transactional: true,
        }
    }

    /// Begins a transaction, and returns the index of its entry in `Producer::identities`.
    pub(super) fn begin_transaction(&mut self) -> usize {
        self.transactions += 1;
        let index = self.producer_index(format!("transaction {}", self.transactions));
        self.transaction = Some(index);
        index
    }

    /// The index of a named producer, assigned on first use. Index 0 is the default producer.
    pub(super) fn producer_index(&mut self, name: String) -> usize {
        let next = self.producers.len() + 1;
        *self.producers.entry(name).or_insert(next)
    }
}
