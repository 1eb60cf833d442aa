//! Reads the recordings.

use std::path::PathBuf;

use highwater_core::kafka::ids::{BrokerId, LeaderEpoch, PartitionEpoch};
use highwater_core::kafka::partition::{PartitionState, Recovery};
use serde_json::Value;

use crate::support::CORE_DIR;

pub fn small(value: &Value) -> u32 {
    let number = value.as_u64().and_then(|n| u32::try_from(n).ok());
    number.unwrap_or(u32::MAX)
}

pub fn ids(value: &Value) -> Vec<BrokerId> {
    let list = value.as_array().expect("a list of brokers");
    list.iter().map(|id| BrokerId(small(id))).collect()
}

pub fn partition(record: &Value, replicas: &[BrokerId]) -> PartitionState {
    PartitionState {
        replicas: replicas.to_vec(),
        isr: ids(&record["isr"]).into_iter().collect(),
        elr: ids(&record["elr"]).into_iter().collect(),
        last_known_elr: ids(&record["last_known_elr"]),
        leader: (record["leader"] != -1).then(|| BrokerId(small(&record["leader"]))),
        leader_epoch: LeaderEpoch(small(&record["leader_epoch"])),
        partition_epoch: PartitionEpoch(small(&record["partition_epoch"])),
        recovery: if record["recovery"] == "RECOVERING" {
            Recovery::Recovering
        } else {
            Recovery::Recovered
        },
        ..PartitionState::default()
    }
}

/// Every recording in the directory, sorted by name.
pub fn all() -> Vec<Value> {
    let cases = match std::env::var_os("HIGHWATER_CASES") {
        Some(named) => PathBuf::from(named),
        None => PathBuf::from(CORE_DIR).join("cases"),
    };
    let directory = cases.join("cluster-traces");
    let mut files: Vec<_> = std::fs::read_dir(&directory)
        .unwrap_or_else(|error| panic!("{}: {error}", directory.display()))
        .map(|entry| entry.expect("a file").path())
        .filter(|path| path.extension().is_some_and(|e| e == "json"))
        .collect();
    files.sort();
    let read = |path: &PathBuf| {
        let text = std::fs::read_to_string(path).expect("a recording");
        serde_json::from_str(&text).expect("a recording in JSON")
    };
    // Only raw recordings have a partition history.
    let is_raw = |recording: &Value| recording["script"].is_null();
    files.iter().map(read).filter(is_raw).collect()
}
