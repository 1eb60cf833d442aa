//! Kind `epoch_cache`: the leader epoch cache alone.

use highwater_core::kafka::epoch_cache::EpochCache;
use highwater_core::kafka::ids::{LeaderEpoch, Offset};
use serde_json::{Map, Value, json};
use test_harness::epoch_for_offset;

use crate::conformance::case::{Fields, or_minus_one};
use crate::conformance::{Answer, Machine};

struct Runner(EpochCache);

/// A cache with the given entries, assigned in order.
pub fn start(given: &Fields) -> Result<Box<dyn Machine>, String> {
    let mut cache = EpochCache::default();
    for (epoch, start) in given.epochs("entries")? {
        cache.assign(epoch, Offset(start));
    }
    Ok(Box::new(Runner(cache)))
}

/// The entries as the cases write them.
pub fn entries(cache: &EpochCache) -> Value {
    cache
        .entries()
        .iter()
        .map(|(epoch, start)| json!([epoch.0, start.0]))
        .collect()
}

impl Machine for Runner {
    fn apply(&mut self, op: &Fields) -> Answer {
        let mut told = Map::new();
        let cache = &mut self.0;
        let epoch = op.maybe_small("epoch")?.map(LeaderEpoch);
        match op.op() {
            "assign" => {
                cache.assign(
                    LeaderEpoch(op.small("epoch")?),
                    Offset(op.number("offset")?),
                );
            }
            "end_offset_for" => {
                let answer = cache.end_offset_for(epoch, Offset(op.number("leo")?));
                told.insert(
                    "epoch".into(),
                    or_minus_one(answer.epoch.map(|e| e.0.into())),
                );
                told.insert(
                    "end_offset".into(),
                    or_minus_one(answer.end_offset.map(|o| o.0)),
                );
            }
            "truncate_from_end" => {
                cache.truncate_from_end(op.number_or_none("offset")?.map(Offset));
            }
            "truncate_from_start" => {
                cache.truncate_from_start(op.number_or_none("offset")?.map(Offset));
            }
            "clear" => cache.clear(),
            "previous_epoch" | "next_epoch" | "epoch_for_offset" => {
                // The model needs only the first of these, so read the others from its entries.
                let mut epochs = cache.entries().iter().map(|&(known, _)| known);
                let found = match op.op() {
                    "previous_epoch" => cache.previous_epoch(epoch),
                    "next_epoch" => epochs.find(|known| Some(*known) > epoch),
                    _ => epoch_for_offset(cache, Offset(op.number("offset")?)),
                };
                told.insert("epoch".into(), json!(found.map(|e| e.0)));
            }
            other => return Err(format!("no such operation: {other}")),
        }
        told.insert("entries".into(), entries(cache));
        told.insert("latest_epoch".into(), json!(cache.latest().map(|e| e.0)));
        Ok(told)
    }
}
