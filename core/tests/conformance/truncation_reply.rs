//! Kind `truncation_reply`: where a follower truncates when the leader reports a divergence.

use highwater_core::kafka::ids::{LeaderEpoch, Offset};
use highwater_core::kafka::message::DivergingEpoch;
use highwater_core::kafka::truncation::decide;
use serde_json::{Map, json};

use crate::conformance::case::Fields;
use crate::conformance::{Answer, Machine};

struct Runner {
    fetch_offset: Offset,
    leo: Offset,
    /// The follower's own epoch and end offset, by requested epoch.
    own: Fields,
}

/// A follower that fetches from `fetch_offset`.
pub fn start(given: &Fields) -> Result<Box<dyn Machine>, String> {
    Ok(Box::new(Runner {
        fetch_offset: Offset(given.number("fetch_offset")?),
        leo: Offset(given.number("leo")?),
        own: given.object_or_empty("follower_end_offset_for")?,
    }))
}

/// An epoch and its end offset, where -1 means none.
fn epoch_end(fields: &Fields) -> Result<DivergingEpoch, String> {
    Ok(DivergingEpoch {
        epoch: fields.maybe_small("epoch")?.map(LeaderEpoch),
        end_offset: fields.maybe_number("end_offset")?.map(Offset),
    })
}

impl Machine for Runner {
    fn apply(&mut self, op: &Fields) -> Answer {
        let answer = epoch_end(op)?;
        let asked = answer
            .epoch
            .map(|epoch| epoch.to_string())
            .unwrap_or_default();
        let own = match self.own.get(&asked) {
            Some(own) => epoch_end(&Fields::of(own)?)?,
            None => DivergingEpoch {
                epoch: None,
                end_offset: None,
            },
        };
        let truncate = decide(answer, own, self.leo, self.fetch_offset);
        let mut told = Map::new();
        told.insert("truncate_to".into(), json!(truncate.to.0));
        told.insert("completed".into(), json!(truncate.completed));
        Ok(told)
    }
}
