//! The states that a record can reach, such as `committed` and `lost`.

use std::str::FromStr;

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::RecordVerdict;
use highwater_core::sim::verdict::Since;

use super::mismatch::Mismatch;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fact {
    Acknowledged,
    Committed,
    Visible,
    Lost,
    Refused,
    Duplicated,
    /// The producer does not know whether the record was written.
    Unknown,
    /// The record is in the final log.
    Kept,
}

const NAMES: [(&str, Fact); 8] = [
    ("acknowledged", Fact::Acknowledged),
    ("committed", Fact::Committed),
    ("visible", Fact::Visible),
    ("lost", Fact::Lost),
    ("refused", Fact::Refused),
    ("duplicated", Fact::Duplicated),
    ("unknown", Fact::Unknown),
    ("kept", Fact::Kept),
];

impl FromStr for Fact {
    type Err = Mismatch;

    fn from_str(name: &str) -> Result<Fact, Mismatch> {
        let found = NAMES.iter().find(|(known, _)| *known == name);
        found
            .map(|(_, fact)| *fact)
            .ok_or_else(|| Mismatch::new(name, NAMES.map(|(known, _)| known).join(", ")))
    }
}

impl Fact {
    /// Whether a record has reached this state by the time `when`. `unknown` and `kept` describe
    /// the end of the run and ignore `when`. `refused`, `lost` and `duplicated` must also still
    /// hold at the end.
    pub fn holds(self, record: &RecordVerdict, when: Millis) -> bool {
        let has_begun = self.since(record).is_some_and(|since| since.at <= when);
        match self {
            Fact::Acknowledged | Fact::Committed | Fact::Visible | Fact::Lost | Fact::Refused => {
                has_begun
            }
            Fact::Duplicated => record.duplicated && has_begun,
            Fact::Unknown => record.unknown,
            Fact::Kept => record.in_final_log,
        }
    }

    /// The event at which the fact became true of a record for which it holds.
    pub fn since(self, record: &RecordVerdict) -> Option<Since> {
        match self {
            Fact::Acknowledged => record.acknowledged,
            Fact::Committed => record.committed,
            Fact::Visible => record.visible,
            Fact::Lost => record.lost,
            Fact::Refused => record.refused.map(|(_, since)| since),
            Fact::Duplicated => record.appended.last().map(|copy| copy.since),
            Fact::Unknown => record.last_outcome.map(|(_, since)| since),
            Fact::Kept => None,
        }
    }
}
