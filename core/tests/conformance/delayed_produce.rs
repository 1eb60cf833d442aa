//! Kind `delayed_produce`: a parked produce request over several partitions.

use std::collections::BTreeMap;

use highwater_core::kafka::delayed_produce::{EnoughReplicas, PartitionStatus};
use highwater_core::kafka::error::KafkaError;
use serde_json::{Map, Value, json};

use crate::conformance::case::Fields;
use crate::conformance::{Answer, Machine};

struct Runner(BTreeMap<String, PartitionStatus>);

/// The error in a field. `NONE` or a missing field means no error.
pub fn error(fields: &Fields, name: &str) -> Result<Option<KafkaError>, String> {
    if fields.get(name).is_none_or(|value| value == "NONE") {
        return Ok(None);
    }
    let word = fields.text(name)?;
    let known = KafkaError::from_name(word).map(Some);
    known.ok_or_else(|| {
        format!("`{name}` is `{word}`; expected NONE or the name of an error of Kafka")
    })
}

/// The name of an error, or `NONE`.
pub fn name(error: Option<KafkaError>) -> &'static str {
    error.map_or("NONE", KafkaError::name)
}

/// Creates a request from each partition's result of the local append.
pub fn start(given: &Fields) -> Result<Box<dyn Machine>, String> {
    let partitions = given.object("partitions")?;
    let statuses = partitions
        .iter()
        .map(|(name, _)| {
            Ok((
                name.clone(),
                PartitionStatus::after_append(error(&partitions, name)?),
            ))
        })
        .collect::<Result<_, String>>()?;
    Ok(Box::new(Runner(statuses)))
}

impl Machine for Runner {
    fn apply(&mut self, op: &Fields) -> Answer {
        let given = op.object("replies")?;
        for (name, _) in given.iter() {
            let reply = given.object(name)?;
            reply.only(&["enough", "error"])?;
            let answer = EnoughReplicas {
                enough: reply.flag_or("enough", false)?,
                error: error(&reply, "error")?,
            };
            if let Some(status) = self.0.get_mut(name) {
                status.check(answer);
            }
        }
        let completed = self.0.values().all(|status| !status.acks_pending);
        let statuses = self.0.iter();
        let errors: Map<String, Value> = statuses
            .map(|(partition, status)| (partition.clone(), json!(name(status.error))))
            .collect();
        let mut told = Map::new();
        told.insert("completed".into(), json!(completed));
        told.insert("errors".into(), errors.into());
        Ok(told)
    }
}
