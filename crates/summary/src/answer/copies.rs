//! Counts the replicas that held each record when the leader sent its ack.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, EventId, Millis, Offset};
use highwater_core::kafka::map::Map;
use highwater_core::kafka::record::{Batch, Payload};
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::{RecordVerdict, Run};

use crate::facts::Facts;

/// How well the run's least replicated record was replicated when the leader acknowledged it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Copies {
    /// The number of brokers, running or stopped, whose log had the record when the leader sent the ack.
    pub fewest: usize,
    /// The partition's replication factor when the ack was sent, raised to `fewest` if more brokers than that had the record.
    pub replicas: usize,
}

impl Copies {
    /// Whether a record had at most one copy when it was acknowledged, although the partition had several replicas.
    pub fn is_at_risk(self) -> bool {
        self.fewest <= 1 && self.replicas > 1
    }
}

/// The ack of the record that had the fewest copies when it was acknowledged. In a tie, the earliest ack.
#[derive(Clone, Copy)]
pub(super) struct WeakestAck {
    pub record: u64,
    pub acks: Acks,
    /// When the leader sent the ack.
    pub at: Millis,
    pub copies: Copies,
}

impl WeakestAck {
    pub fn of(facts: Facts<'_>) -> Option<WeakestAck> {
        let (fewest, record, sent) = find_ack_with_fewest_copies(facts)?;
        let at = facts.run.events.get(sent.0 as usize)?.at;
        let replicas = facts.partition_at(at).replicas.len().max(fewest);
        let copies = Copies { fewest, replicas };
        let verdict = facts.verdict.records.iter().find(|r| r.record == record)?;
        let acks = facts.acks(verdict)?;
        Some(WeakestAck {
            record,
            acks,
            at,
            copies,
        })
    }
}

/// Finds the [`WeakestAck`]. Returns the number of copies, the record's number, and the event that sent the ack.
fn find_ack_with_fewest_copies(facts: Facts<'_>) -> Option<(usize, u64, EventId)> {
    let run = facts.run;
    let records = facts.verdict.records.iter();
    let mut acks: Vec<(EventId, u64)> = records
        .filter_map(|record| Some((ack_sent_event(run, record)?, record.record)))
        .collect();
    acks.sort();
    let mut logs: Map<BrokerId, ReplayedLog> = Map::new();
    let mut events = run.events.iter().peekable();
    let counts = acks.into_iter().map(|(sent, record)| {
        while let Some(event) = events.next_if(|event| event.id <= sent) {
            match event.kind {
                EventKind::Appended { broker, batch, .. } => {
                    logs.entry(broker).or_default().append(batch)
                }
                EventKind::Truncated {
                    broker, from, to, ..
                } => {
                    // A truncation to a higher offset means that the follower emptied its log and restarted it at `to`.
                    let end = if to > from { Offset(0) } else { to };
                    logs.entry(broker).or_default().truncate(end)
                }
                EventKind::BrokerStopped { broker, leo, .. }
                | EventKind::BrokerStarted { broker, leo, .. } => {
                    logs.entry(broker).or_default().truncate(leo)
                }
                _ => {}
            }
        }
        let holders = logs.iter().filter(|(_, log)| log.holds(record));
        (holders.count(), record, sent)
    });
    counts.min_by_key(|(copies, ..)| *copies)
}

/// The event in which the leader sent a record's ack. Falls back to the event in which the producer received the ack.
fn ack_sent_event(run: &Run, record: &RecordVerdict) -> Option<EventId> {
    let received = record.acknowledged?.event;
    let response = || {
        let trigger = run.events.get(received.0 as usize)?.cause.trigger?;
        match run.events.get(trigger.0 as usize)?.kind {
            EventKind::MessageArrived { message } => run.messages.get(message.0 as usize),
            _ => None,
        }
    };
    Some(response().map_or(received, |response| response.sent_event))
}

/// One broker's log, rebuilt from the run's events.
#[derive(Default)]
struct ReplayedLog {
    batches: Vec<Batch>,
    /// The number of times that each record occurs in the log, indexed by record number.
    occurrences: Vec<u32>,
}

impl ReplayedLog {
    fn holds(&self, record: u64) -> bool {
        self.occurrences
            .get(record as usize)
            .is_some_and(|n| *n > 0)
    }

    fn append(&mut self, batch: Batch) {
        self.occurrences_mut(batch).iter_mut().for_each(|n| *n += 1);
        self.batches.push(batch);
    }

    fn truncate(&mut self, end: Offset) {
        while let Some(batch) = self.batches.pop_if(|batch| batch.end() > end) {
            self.occurrences_mut(batch).iter_mut().for_each(|n| *n -= 1);
            if let Some(kept) = batch.up_to(end) {
                self.append(kept);
            }
        }
    }

    fn occurrences_mut(&mut self, batch: Batch) -> &mut [u32] {
        let Payload::Records { first } = batch.payload else {
            return &mut [];
        };
        let (first, end) = (first as usize, (first + batch.count) as usize);
        self.occurrences.resize(self.occurrences.len().max(end), 0);
        &mut self.occurrences[first..end]
    }
}
