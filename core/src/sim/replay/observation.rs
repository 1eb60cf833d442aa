//! Converts a simulation's state to the format of a real cluster's recording, so that the two can
//! be compared.

use crate::kafka::broker::Broker;
use crate::kafka::error::KafkaError;
use crate::kafka::event::Outcome;
use crate::kafka::producer::CallState;
use crate::kafka::record::{Batch, Payload};
use crate::kafka::settings::Isolation;
use crate::scenario::trace::{Ack, End, LogEntry, Observation};
use crate::sim::{Simulation, latest_at_leader};

/// Returns the values that a recording of a real cluster would contain for this state.
pub fn observe(simulation: &Simulation) -> Observation {
    let cluster = &simulation.cluster;
    let partition = &cluster.controller.partition;
    let context = simulation.context();
    let replicas = || {
        cluster
            .brokers
            .iter()
            .filter(|b| partition.replicas.contains(&b.id))
    };
    let epochs = |broker: &Broker| broker.log.epochs().entries().to_vec();

    Observation {
        leader: Some(partition.leader),
        leader_epoch: Some(partition.leader_epoch),
        partition_epoch: Some(partition.partition_epoch),
        isr: Some(partition.isr.clone()),
        elr: Some(partition.elr.clone()),
        last_known_elr: Some(partition.last_known_elr.clone()),
        recovery: Some(partition.recovery),
        leo: replicas().map(|b| (b.id, b.leo())).collect(),
        hw: replicas()
            .map(|b| (b.id, b.checkpointed_hw(&context)))
            .collect(),
        epochs: replicas().map(|b| (b.id, epochs(b))).collect(),
        logs: replicas()
            .map(|b| (b.id, batch_entries(b.log.batches())))
            .collect(),
        fenced: Some(
            cluster
                .controller
                .brokers
                .iter()
                .filter(|(_, r)| r.fenced)
                .map(|(id, _)| *id)
                .collect(),
        ),
        running: Some(
            cluster
                .brokers
                .iter()
                .filter(|b| b.is_up())
                .map(|b| b.id)
                .collect(),
        ),
        consumer_end: Some(readable_end(simulation, Isolation::ReadUncommitted)),
        read_committed_end: Some(readable_end(simulation, Isolation::ReadCommitted)),
        consumed: Some(
            cluster
                .consumer
                .received()
                .map(|number| LogEntry {
                    record: Some(number),
                    epoch: None,
                })
                .collect(),
        ),
        acks: simulation
            .progress
            .named
            .keys()
            .filter_map(|id| Some((id.clone(), ack(simulation, id)?)))
            .chain(traffic_acks(simulation))
            .collect(),
    }
}

/// Converts an error to its name in the latest Kafka release, which is the name that recordings
/// use.
pub(super) fn as_recorded(error: KafkaError) -> KafkaError {
    if error.is_not_leader() {
        KafkaError::NotLeaderOrFollower
    } else {
        error
    }
}

fn readable_end(simulation: &Simulation, isolation: Isolation) -> End {
    match latest_at_leader(simulation, isolation) {
        None => End::NoLeader,
        Some(Ok(offset)) => End::At(offset),
        Some(Err(error)) => End::Error(as_recorded(error)),
    }
}

/// The result so far of the send that the script named `id`.
pub(super) fn ack(simulation: &Simulation, id: &str) -> Option<Ack> {
    let send = simulation.progress.named.get(id)?;
    let call = simulation.cluster.producer.calls.get(send.0 as usize)?;
    Some(record_ack(call.state, 0))
}

/// The result so far of each send of a `traffic` step, under a name such as `traffic m3`.
fn traffic_acks(simulation: &Simulation) -> Vec<(String, Ack)> {
    let mut acks = Vec::new();
    for call in &simulation.cluster.producer.calls {
        if call.is_traffic()
            && let Payload::Records { first } = call.batch.payload
        {
            for index in 0..call.batch.count {
                acks.push((
                    format!("traffic m{}", first + index),
                    record_ack(call.state, index),
                ));
            }
        }
    }
    acks
}

/// The result for the record at `index` of a batch.
fn record_ack(batch: CallState, index: u64) -> Ack {
    match batch {
        CallState::Waiting | CallState::InFlight(_) => Ack::Pending,
        CallState::Done(outcome) => match outcome {
            Outcome::Ok(base) => Ack::Success(base.plus(index)),
            Outcome::Refused(error) => Ack::Error(as_recorded(error)),
            Outcome::NoAnswer | Outcome::ResponseLost => Ack::NoAnswer,
            Outcome::ConnectionClosed => Ack::ConnectionClosed,
            Outcome::LeaderDown => Ack::Error(KafkaError::NetworkException),
            Outcome::NoLeader => Ack::NoLeader,
            Outcome::NoAnswerExpected => Ack::NoneExpected,
        },
    }
}

/// The maximum number of records listed for one batch. A script's initial state can declare
/// billions of records.
const MAX_BATCH_ENTRIES: u64 = 10_000;

/// Lists batches record by record. Records that were in the log before the run are numbered from 1.
pub(super) fn batch_entries(batches: &[Batch]) -> Vec<LogEntry> {
    let mut list = Vec::new();
    let mut before = 0;
    for batch in batches {
        for index in 0..batch.count.min(MAX_BATCH_ENTRIES) {
            let record = match batch.payload {
                Payload::Records { first } => Some(first.saturating_add(index)),
                Payload::Marker { .. } => None,
                Payload::Before => {
                    before += 1;
                    Some(before)
                }
            };
            list.push(LogEntry {
                record,
                epoch: Some(batch.epoch),
            });
        }
    }
    list
}
