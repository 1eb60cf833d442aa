//! Converts partition records from and to the cases' format.

use highwater_core::kafka::ids::{BrokerId, BrokerSet, LeaderEpoch, PartitionEpoch};
use highwater_core::kafka::partition::{PartitionState, Recovery};
use serde_json::{Map, Value, json};

use crate::conformance::case::{Fields, or_minus_one};

/// Broker ids in the order of the file.
pub fn brokers(fields: &Fields, name: &str) -> Result<Vec<BrokerId>, String> {
    Ok(fields.smalls(name)?.into_iter().map(BrokerId).collect())
}

pub fn broker_set(fields: &Fields, name: &str) -> Result<BrokerSet, String> {
    Ok(brokers(fields, name)?.into_iter().collect())
}

/// The recovery state, which defaults to RECOVERED.
pub fn recovery(fields: &Fields) -> Result<Recovery, String> {
    let states = [Recovery::Recovered, Recovery::Recovering].map(|state| (state.name(), state));
    fields.word_or_first("recovery", &states)
}

/// Reads a partition. Missing lists are empty.
pub fn read(fields: &Fields) -> Result<PartitionState, String> {
    fields.only(&[
        "replicas",
        "isr",
        "elr",
        "last_known_elr",
        "leader",
        "leader_epoch",
        "partition_epoch",
        "recovery",
        "adding",
        "removing",
    ])?;
    Ok(PartitionState {
        replicas: brokers(fields, "replicas")?,
        isr: broker_set(fields, "isr")?,
        elr: broker_set(fields, "elr")?,
        last_known_elr: brokers(fields, "last_known_elr")?,
        last_known_is_nobody: false,
        leader: fields.maybe_small("leader")?.map(BrokerId),
        leader_epoch: LeaderEpoch(fields.small_or("leader_epoch", 0)?),
        partition_epoch: PartitionEpoch(fields.small_or("partition_epoch", 0)?),
        recovery: recovery(fields)?,
        adding: brokers(fields, "adding")?,
        removing: brokers(fields, "removing")?,
    })
}

/// The leader's id, or -1.
pub fn leader(leader: Option<BrokerId>) -> Value {
    or_minus_one(leader.map(|b| b.0.into()))
}

pub fn list<'a>(brokers: impl IntoIterator<Item = &'a BrokerId>) -> Value {
    brokers.into_iter().map(|b| json!(b.0)).collect()
}

pub fn set(brokers: &BrokerSet) -> Value {
    brokers.iter().map(|b| json!(b.0)).collect()
}

/// Every field of a partition.
pub fn tell(partition: &PartitionState) -> Map<String, Value> {
    let mut told = Map::new();
    let mut say = |key: &str, value: Value| told.insert(key.to_string(), value);
    say("replicas", list(&partition.replicas));
    say("isr", set(&partition.isr));
    say("elr", set(&partition.elr));
    say("last_known_elr", list(&partition.last_known_elr));
    say("leader", leader(partition.leader));
    say("leader_epoch", json!(partition.leader_epoch.0));
    say("partition_epoch", json!(partition.partition_epoch.0));
    say("recovery", json!(partition.recovery.name()));
    say("adding", list(&partition.adding));
    say("removing", list(&partition.removing));
    told
}
