//! Counts the replicas that held each batch when the leader sent its ack.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, EventId, LeaderEpoch, Offset};
use highwater_core::kafka::map::Map;
use highwater_core::kafka::record::{Batch, Payload};

use super::ack::Ack;
use crate::Severity;
use crate::facts::Facts;

/// How well the run's least replicated record was replicated when the leader acknowledged it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Copies {
    /// The number of brokers, running or stopped, whose log had the acknowledged batch when the
    /// leader sent the ack. Another append of the same records, at another offset or in another
    /// epoch, is no copy.
    pub fewest: usize,
    /// The partition's replication factor when the ack was sent, raised to `fewest` if more brokers
    /// than that had the record.
    pub replicas: usize,
}

impl Copies {
    /// The copies at each ack of a run, with the event in which the producer received that ack.
    pub(crate) fn at_each_ack(facts: Facts<'_>) -> Vec<(EventId, Copies)> {
        let acks = copies_at_each_ack(facts).into_iter();
        acks.map(|(copies, ack)| (ack.received, copies)).collect()
    }

    pub fn severity(self) -> Severity {
        if self.is_at_risk() {
            Severity::Warning
        } else if self.fewest <= 1 {
            Severity::Neutral
        } else {
            Severity::Good
        }
    }

    /// Whether a record had at most one copy when it was acknowledged, although the partition had
    /// several replicas.
    pub fn is_at_risk(self) -> bool {
        self.fewest <= 1 && self.replicas > 1
    }
}

/// The ack of the record that had the fewest copies when it was acknowledged. In a tie, the
/// earliest ack.
pub(super) fn weakest_ack(facts: Facts<'_>) -> Option<(Copies, Ack)> {
    let acks = copies_at_each_ack(facts).into_iter();
    acks.min_by_key(|(copies, _)| copies.fewest)
}

/// Every ack with the copies of its batch, in the order in which the acks were sent.
fn copies_at_each_ack(facts: Facts<'_>) -> Vec<(Copies, Ack)> {
    let acks_by_sending: Map<_, _> = facts
        .run
        .infrequent_events()
        .filter_map(|event| Ack::received_in(facts, event))
        .map(|ack| (ack.sent.event, ack))
        .collect();

    // The map orders the acks by the event that sent them, so one replay of the logs serves all.
    let mut logs = ReplayedLogs::default();
    let mut events = facts.run.events.iter().peekable();
    let counts = acks_by_sending.into_iter().map(|(sent, ack)| {
        while let Some(event) = events.next_if(|event| event.id <= sent) {
            logs.apply(&event.kind);
        }
        let fewest = logs.count_copies(ack);
        let replicas = facts.partition_at(ack.sent.at).replicas.len().max(fewest);
        (Copies { fewest, replicas }, ack)
    });
    counts.collect()
}

/// The batches that each broker has appended during the run and still has.
#[derive(Default)]
struct ReplayedLogs(Map<BrokerId, Vec<Batch>>);

impl ReplayedLogs {
    fn apply(&mut self, kind: &EventKind) {
        match *kind {
            EventKind::Appended { broker, batch, .. } => {
                self.0.entry(broker).or_default().push(batch)
            }
            // A truncation to a higher offset means that the follower emptied its log and restarted
            // it at `to`.
            EventKind::Truncated {
                broker, from, to, ..
            } if to > from => self.truncate(broker, Offset(0)),
            // A log can also shrink across a stop, as in a power loss.
            EventKind::Truncated {
                broker, to: leo, ..
            }
            | EventKind::BrokerStopped { broker, leo, .. }
            | EventKind::BrokerStarted { broker, leo, .. } => self.truncate(broker, leo),
            _ => {}
        }
    }

    fn truncate(&mut self, broker: BrokerId, end: Offset) {
        let log = self.0.entry(broker).or_default();
        while let Some(batch) = log.pop_if(|batch| batch.end() > end) {
            log.extend(batch.up_to(end));
        }
    }

    fn count_copies(&self, ack: Ack) -> usize {
        // A leader that mistakes new records for a retry acknowledges them without having them.
        let Some(epoch) = self.epoch_of_copy(ack.broker, ack) else {
            return 0;
        };
        self.0
            .keys()
            .filter(|broker| self.epoch_of_copy(**broker, ack) == Some(epoch))
            .count()
    }

    /// The epoch of the last acknowledged record in a broker's log, if it is at the acknowledged
    /// offset.
    fn epoch_of_copy(&self, broker: BrokerId, ack: Ack) -> Option<LeaderEpoch> {
        let last = ack.count.saturating_sub(1);
        let offset = ack.base.plus(last);
        let record = Payload::Records {
            first: ack.first_record + last,
        };

        let log = self.0.get(&broker)?;
        let batch = log.get(log.partition_point(|batch| batch.end() <= offset))?;
        let rest = batch.starting_at(offset)?;
        (rest.base == offset && rest.payload == record).then_some(rest.epoch)
    }
}
