//! Computes the counters behind the JMX metrics from a run's events.

use crate::kafka::cause::Rule;
use crate::kafka::event::{Election, Event, EventKind};
use crate::kafka::ids::{BrokerId, MessageId};
use crate::kafka::map::Map;
use crate::kafka::message::{Body, Node};
use crate::kafka::metrics::IsrMetrics;
use crate::kafka::partition::Recovery;
use crate::sim::MessageRecord;

/// The counters behind the JMX metrics, accumulated over a run.
#[derive(Clone, Debug, Default)]
pub struct Counts {
    /// The number of unclean elections, including elections of the last known leader. As in Kafka's
    /// `TopicDelta`, an election counts as unclean if it leaves the partition RECOVERING.
    pub unclean: u64,
    /// The number of elections that chose a leader from the ELR.
    pub from_elr: u64,
    /// The number of AlterPartition requests that reached the controller.
    pub alter_partition: u64,
    brokers: Map<BrokerId, BrokerCounts>,
}

/// A broker's metric counters since its process started.
#[derive(Clone, Debug, Default)]
pub struct BrokerCounts {
    /// The numbers of the broker's ISR shrinks, expansions and failed updates.
    pub isr: IsrMetrics,
    /// The number of produce requests that timed out while waiting for replication.
    pub produce_expired: u64,
    /// The number of follower fetches that waited at this broker until their maximum wait time
    /// expired.
    pub follower_fetch_expired: u64,
    /// The number of consumer fetches that waited at this broker until their maximum wait time
    /// expired.
    pub consumer_fetch_expired: u64,
    /// The leader that this follower last fetched from, and how many records the follower is behind
    /// the HW in that leader's response.
    pub lag: Option<(BrokerId, u64)>,
}

impl Counts {
    /// Accumulates the counters over `events`.
    pub fn of(events: &[Event], messages: &[MessageRecord]) -> Counts {
        let mut counts = Counts::default();
        for event in events {
            counts.count(event, messages);
        }
        counts
    }

    /// The counts of a broker since its process started.
    pub fn of_broker(&self, broker: BrokerId) -> BrokerCounts {
        self.brokers.get(&broker).cloned().unwrap_or_default()
    }

    fn count(&mut self, event: &Event, messages: &[MessageRecord]) {
        match &event.kind {
            EventKind::PartitionChanged {
                before,
                after,
                election,
                ..
            } => {
                let recovering = after.recovery == Recovery::Recovering;
                self.unclean += u64::from(recovering && before.leader_epoch != after.leader_epoch);
                self.from_elr += u64::from(*election == Election::FromElr);
            }
            EventKind::MessageArrived { message } => self.arrived(*message, messages),
            // A restarted broker's metric counters start again from zero.
            EventKind::BrokerStarted { broker, .. } => {
                self.brokers.insert(*broker, BrokerCounts::default());
            }
            EventKind::IsrProposed { leader, .. } | EventKind::IsrAnswered { leader, .. } => {
                self.broker_mut(*leader).isr.note(&event.kind);
            }
            EventKind::ProduceCompleted {
                broker,
                timed_out: true,
                ..
            } => self.broker_mut(*broker).produce_expired += 1,
            EventKind::FetchServed { broker, by, .. }
                if event.cause.rule == Rule::DelayedFetchExpired =>
            {
                match by {
                    Node::Broker(_) => self.broker_mut(*broker).follower_fetch_expired += 1,
                    _ => self.broker_mut(*broker).consumer_fetch_expired += 1,
                }
            }
            EventKind::BecameLeader { broker, .. } => self.broker_mut(*broker).lag = None,
            _ => {}
        }
    }

    fn arrived(&mut self, message: MessageId, messages: &[MessageRecord]) {
        let Some(record) = messages.get(message.0 as usize) else {
            return;
        };
        match (&record.message.body, record.message.from, record.message.to) {
            (Body::AlterPartitionRequest(_), ..) => self.alter_partition += 1,
            (Body::FetchResponse(answer), Node::Broker(leader), Node::Broker(broker))
                if answer.error.is_none() =>
            {
                let records: u64 = answer.batches.iter().map(|batch| batch.count).sum();
                let next = answer.fetch_offset.plus(records);
                self.broker_mut(broker).lag = Some((leader, answer.high_watermark.since(next)));
            }
            _ => {}
        }
    }

    fn broker_mut(&mut self, broker: BrokerId) -> &mut BrokerCounts {
        self.brokers.entry(broker).or_default()
    }
}
