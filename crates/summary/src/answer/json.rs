//! The answer as the command line prints it. `docs/run-json.md` describes the format.

use serde::Serialize;

use super::{Answer, Period};

/// The JSON form of an [`Answer`]. A duration is `None` if the outage or wait outlasts the run, and
/// zero if there was none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct AnswerJson {
    lost: Vec<u64>,
    fewest_copies: Option<usize>,
    writes_stopped_ms: Option<u64>,
    reads_stopped_ms: Option<u64>,
    reads_late_ms: Option<u64>,
    reads_late_from_send_ms: Option<u64>,
}

impl From<&Answer> for AnswerJson {
    fn from(answer: &Answer) -> AnswerJson {
        let ms = |period: Option<Period>| match period {
            Some(period) => period.duration().map(|time| time.0),
            None => Some(0),
        };
        AnswerJson {
            lost: answer.data.lost_records().to_vec(),
            fewest_copies: answer.copies.map(|copies| copies.fewest),
            writes_stopped_ms: ms(answer.writes.longest_outage),
            reads_stopped_ms: ms(answer.reads.longest_outage),
            reads_late_ms: ms(answer.reads.longest_wait),
            reads_late_from_send_ms: ms(answer.longest_send_to_read),
        }
    }
}
