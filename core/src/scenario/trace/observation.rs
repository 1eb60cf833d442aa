//! The state of a real cluster, as observed after one step of a recording.

use std::collections::{BTreeMap, BTreeSet};

use crate::kafka::error::KafkaError;
use crate::kafka::ids::{BrokerId, BrokerSet, LeaderEpoch, Offset, PartitionEpoch};
use crate::kafka::partition::Recovery;
use crate::sim::replay::named_values;

use super::TraceStep;

/// A record in a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LogEntry {
    /// The record's number (3 for the record named `m3`), or `None` for a transaction marker.
    pub record: Option<u64>,
    /// The leader epoch of the append, if it was recorded.
    pub epoch: Option<LeaderEpoch>,
}

/// The result of asking the leader for the latest offset.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// The end offset that the leader returned, exclusive.
    At(Offset),
    /// There was no leader to ask, or its process was dead.
    NoLeader,
    /// The leader did not respond.
    NoAnswer,
    /// The leader returned this error.
    Error(KafkaError),
}

/// The outcome of a produce call in a recording of a real cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ack {
    /// There is no response yet.
    Pending,
    /// Success, with the base offset.
    Success(Offset),
    /// The produce call failed with this error.
    Error(KafkaError),
    /// No response is expected, because of `acks=0`.
    NoneExpected,
    /// The broker died or dropped the connection.
    ConnectionClosed,
    /// The client closed the connection before the response.
    NoAnswer,
    /// Nothing was sent, because there was no leader.
    NoLeader,
}

/// The observed state of a cluster: either all values, or only those that changed since the
/// previous observation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Observation {
    /// The leader according to the controller. `Some(None)` means that there is none.
    pub leader: Option<Option<BrokerId>>,
    /// The leader epoch.
    pub leader_epoch: Option<LeaderEpoch>,
    /// The partition epoch.
    pub partition_epoch: Option<PartitionEpoch>,
    /// The ISR.
    pub isr: Option<BrokerSet>,
    /// The ELR.
    pub elr: Option<BrokerSet>,
    /// The last known ELR.
    pub last_known_elr: Option<Vec<BrokerId>>,
    /// The leader recovery state (KIP-704).
    pub recovery: Option<Recovery>,
    /// LEO by replica.
    pub leo: BTreeMap<BrokerId, Offset>,
    /// HW by replica.
    pub hw: BTreeMap<BrokerId, Offset>,
    /// Each replica's leader epoch cache, as pairs of epoch and start offset.
    pub epochs: BTreeMap<BrokerId, Vec<(LeaderEpoch, Offset)>>,
    /// Records by replica, in offset order.
    pub logs: BTreeMap<BrokerId, Vec<LogEntry>>,
    /// The fenced brokers or, before Kafka 3.0, the brokers that are not registered in ZooKeeper.
    pub fenced: Option<BrokerSet>,
    /// Brokers whose process is alive.
    pub running: Option<BrokerSet>,
    /// The latest offset for a `read_uncommitted` consumer.
    pub consumer_end: Option<End>,
    /// The latest offset for a `read_committed` consumer.
    pub read_committed_end: Option<End>,
    /// The outcome of each send, by its id.
    pub acks: BTreeMap<String, Ack>,
    /// The records that the consumer's application has received, in order.
    pub consumed: Option<Vec<LogEntry>>,
}

impl Observation {
    /// Updates this state with every value that is present in `difference`.
    pub fn merge(&mut self, difference: &Observation) {
        fn take<T: Clone>(to: &mut Option<T>, from: &Option<T>) {
            if from.is_some() {
                to.clone_from(from);
            }
        }
        fn each<K: Ord + Clone, V: Clone>(to: &mut BTreeMap<K, V>, from: &BTreeMap<K, V>) {
            to.extend(from.iter().map(|(k, v)| (k.clone(), v.clone())));
        }

        take(&mut self.leader, &difference.leader);
        take(&mut self.leader_epoch, &difference.leader_epoch);
        take(&mut self.partition_epoch, &difference.partition_epoch);
        take(&mut self.isr, &difference.isr);
        take(&mut self.elr, &difference.elr);
        take(&mut self.last_known_elr, &difference.last_known_elr);
        take(&mut self.recovery, &difference.recovery);
        each(&mut self.leo, &difference.leo);
        each(&mut self.hw, &difference.hw);
        each(&mut self.epochs, &difference.epochs);
        each(&mut self.logs, &difference.logs);
        take(&mut self.fenced, &difference.fenced);
        take(&mut self.running, &difference.running);
        take(&mut self.consumer_end, &difference.consumer_end);
        take(&mut self.read_committed_end, &difference.read_committed_end);
        take(&mut self.consumed, &difference.consumed);
        each(&mut self.acks, &difference.acks);
    }

    /// Lists the names of the values that are present, such as `leader`, `hw/2` and `acks/p1`.
    pub fn names(&self) -> Vec<String> {
        named_values(self)
            .into_iter()
            .map(|(name, _)| name)
            .collect()
    }
}

/// The recorded state at a step, accumulated from the observations so far.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Known {
    /// The latest observed values. Those listed in `unknown` are stale.
    pub state: Observation,
    /// The names of the values that are not known at this step, in the form of
    /// [`Observation::names`].
    pub unknown: BTreeSet<String>,
}

impl Known {
    /// Returns the state before the first step of a trace.
    pub fn at_start(trace: &super::Trace) -> Known {
        let names = trace.hw_not_recorded.iter().map(|b| format!("hw/{b}"));
        Known {
            state: trace.start.clone(),
            unknown: names.collect(),
        }
    }

    /// Merges a step's observation into the state. The HWs of the brokers in `hw_not_recorded` stay
    /// unknown.
    pub fn after(&mut self, trace: &super::Trace, step: &TraceStep) {
        self.state.merge(&step.observed);
        for name in step.observed.names() {
            self.unknown.remove(&name);
        }
        self.unknown.extend(step.varies.iter().cloned());
        let names = trace.hw_not_recorded.iter().map(|b| format!("hw/{b}"));
        self.unknown.extend(names);
    }
}
