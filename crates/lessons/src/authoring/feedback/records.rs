//! Feedback on a wrong guess of what happens to a record.

use highwater_core::sim::RecordVerdict;
use highwater_i18n::keys::{Key, slot};
use highwater_lab::session::RunResult;

use super::message::Message;
use crate::query::Value;

fn name(record: &RecordVerdict) -> (u16, Value) {
    (slot::record, Value::Records(vec![record.record]))
}

/// Explains that the record is kept because the leader has it, or lost because the leader lacks it. Returns `None` if
/// there is no leader.
pub fn fate(result: &RunResult, record: &RecordVerdict) -> Option<Message> {
    let (key, at) = match record.lost {
        Some(since) => (Key::FeedbackNotKept, result.run.after(since.event)),
        None => (Key::FeedbackNotLost, result.run.end()),
    };
    let leader = result.run.at(at).cluster().controller.partition.leader?;
    Some(Message::new(
        key,
        [name(record), (slot::broker, Value::Broker(Some(leader)))],
    ))
}

/// Explains why "none of them" is wrong by citing `record`. The caller must pass a record of which `fact` is true.
pub fn has(record: &RecordVerdict, fact: &str) -> Message {
    let key = match fact {
        "visible" => Key::FeedbackOneVisible,
        "duplicated" => Key::FeedbackOneDuplicated,
        _ => Key::FeedbackOneMatches,
    };
    Message::new(key, [name(record)])
}

/// Explains that `fact` is false because the record was never appended or, for `duplicated`, was appended only once.
/// Returns `None` if neither applies, and always for the facts `refused` and `unknown`.
pub fn lacks(record: &RecordVerdict, fact: &str) -> Option<Message> {
    let key = match (record.appended.len(), fact) {
        (_, "refused" | "unknown") => return None,
        (0, _) if record.is_refused() => Key::FeedbackRejected,
        (0, _) => Key::FeedbackNeverArrived,
        (1, "duplicated") => Key::FeedbackAppendedOnce,
        _ => return None,
    };
    Some(Message::new(key, [name(record)]))
}
