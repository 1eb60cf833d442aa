//! Kind `log`: one log without a role.

use highwater_core::kafka::broker::Broker;
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::ids::{BrokerEpoch, BrokerId};
use highwater_core::kafka::ids::{LeaderEpoch, Offset, ProducerId};
use highwater_core::kafka::log::{Appended, Log};
use highwater_core::kafka::partition::PartitionState;
use highwater_core::kafka::record::{Batch, Payload, ProducerStamp};
use highwater_core::kafka::settings::Settings;
use serde_json::{Map, Value, json};

use crate::conformance::case::Fields;
use crate::conformance::epoch_cache::entries;
use crate::conformance::properties;
use crate::conformance::{Answer, Machine};

struct Runner {
    log: Log,
    /// The number of the next record.
    next: u64,
}

/// A log that begins at `log_start` with `log`: single-record batches, written as [epoch, count].
pub fn start(given: &Fields) -> Result<Box<dyn Machine>, String> {
    let mut runner = Runner {
        log: Log::new(Offset(given.number_or("log_start", 0)?)),
        next: 1,
    };
    for (epoch, count) in given.epochs("log")? {
        for _ in 0..count {
            let payload = Payload::Records { first: runner.next };
            runner.next += 1;
            let appended = runner.log.append_leader(1, epoch, None, payload);
            appended.map_err(|error| format!("the given log: {error}"))?;
        }
    }
    Ok(Box::new(runner))
}

/// The producer stamp of an append. A marker's sequence number, -1, is ignored.
pub fn stamp(op: &Fields) -> Result<Option<ProducerStamp>, String> {
    if op.get("producer").is_none() {
        return Ok(None);
    }
    let producer = op.object("producer")?;
    producer.only(&["id", "epoch", "seq"])?;
    Ok(Some(ProducerStamp {
        id: ProducerId(producer.number("id")?),
        epoch: producer.small("epoch")?,
        first_sequence: producer.maybe_small("seq")?.unwrap_or(0),
        transactional: op.flag_or("transactional", false)? || op.get("control").is_some(),
    }))
}

/// The offset count and payload of an append: one marker, or records numbered from `first`.
pub fn records(op: &Fields, first: u64) -> Result<(u64, Payload), String> {
    if op.get("control").is_none() {
        return Ok((op.number("n")?, Payload::Records { first }));
    }
    let commit = op.word("control", &[("commit", true), ("abort", false)])?;
    Ok((op.number_or("n", 1)?, Payload::Marker { commit }))
}

impl Runner {
    fn records(&mut self, op: &Fields) -> Result<(u64, Payload), String> {
        let (count, payload) = records(op, self.next)?;
        self.next += count;
        Ok((count, payload))
    }

    fn append_leader(&mut self, op: &Fields, told: &mut Map<String, Value>) -> Result<(), String> {
        let (count, payload) = self.records(op)?;
        let epoch = LeaderEpoch(op.small("epoch")?);
        let (base, end, duplicate) = match self.log.append_leader(count, epoch, stamp(op)?, payload)
        {
            Ok(Appended::Batch(batch)) => (batch.base, batch.end(), false),
            Ok(Appended::Duplicate { base, end }) => (base, end, true),
            Err(error) => {
                told.insert("result".into(), json!(error.name()));
                return Ok(());
            }
        };
        told.insert("result".into(), json!("NONE"));
        told.insert("base_offset".into(), json!(base.0));
        told.insert("last_offset".into(), json!(end.0 - 1));
        told.insert("duplicate".into(), json!(duplicate));
        Ok(())
    }

    fn append_follower(
        &mut self,
        op: &Fields,
        told: &mut Map<String, Value>,
    ) -> Result<(), String> {
        let (count, payload) = self.records(op)?;
        let batch = Batch {
            base: Offset(op.number("base_offset")?),
            count,
            epoch: LeaderEpoch(op.small("epoch")?),
            producer: stamp(op)?,
            payload,
        };
        if !self.log.append_follower(batch) {
            // `UnexpectedAppendOffsetException` has no error code.
            told.insert(
                "result".into(),
                json!(KafkaError::UnknownServerError.name()),
            );
            return Ok(());
        }
        told.insert("result".into(), json!("NONE"));
        told.insert("base_offset".into(), json!(batch.base.0));
        told.insert("last_offset".into(), json!(batch.end().0 - 1));
        Ok(())
    }
}

impl Machine for Runner {
    fn cluster(&self) -> Option<Cluster> {
        let mut broker = Broker::new(BrokerId(1), BrokerEpoch(1));
        broker.log = self.log.clone();
        let partition = PartitionState {
            replicas: vec![broker.id],
            ..PartitionState::default()
        };
        Some(properties::cluster(
            &Settings::default(),
            partition,
            vec![broker],
        ))
    }

    fn apply(&mut self, op: &Fields) -> Answer {
        let mut told = Map::new();
        let offset = || op.number("offset").map(Offset);
        match op.op() {
            "append_leader" => self.append_leader(op, &mut told)?,
            "append_follower" => self.append_follower(op, &mut told)?,
            "inc_hw" => {
                self.log.raise_hw(offset()?);
            }
            "set_hw" => {
                self.log.set_hw(offset()?);
            }
            "follower_update_hw" => {
                let moved = self.log.set_hw(offset()?);
                told.insert("updated_hw".into(), json!(moved.then_some(self.log.hw().0)));
            }
            "truncate_to" => {
                told.insert("truncated".into(), json!(self.log.truncate_to(offset()?)));
            }
            "truncate_fully" => self.log.truncate_fully(offset()?),
            "assign_epoch" => {
                // An election assigns it at the LEO.
                let start = Offset(op.number_or("offset", self.log.leo().0)?);
                self.log
                    .assign_epoch(LeaderEpoch(op.small("epoch")?), start);
            }
            "delete_records" => {
                let result = self.log.delete_records(offset()?);
                told.insert(
                    "result".into(),
                    json!(result.map_or_else(|e| e.name(), |()| "NONE")),
                );
            }
            other => return Err(format!("no such operation: {other}")),
        }
        let log = &self.log;
        told.insert("hw".into(), json!(log.hw().0));
        told.insert("leo".into(), json!(log.leo().0));
        told.insert("lso".into(), json!(log.lso().0));
        told.insert("log_start".into(), json!(log.log_start().0));
        told.insert(
            "first_unstable".into(),
            json!(log.first_unstable().map(|o| o.0)),
        );
        told.insert("epoch_cache".into(), entries(log.epochs()));
        Ok(told)
    }
}
