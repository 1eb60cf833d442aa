//! Feedback on a wrong guess of what happens to a record.

use highwater_core::sim::RecordVerdict;
use highwater_i18n::keys::{Key, slot};
use highwater_lab::session::RunResult;

use super::message::Message;
use crate::query::Value;

fn name(record: &RecordVerdict) -> (u16, Value) {
    (slot::record, Value::Records(vec![record.record]))
}

/// Explains why a record is kept or lost: the leader has it, or lacks it. Returns `None` if there is no leader.
pub fn kept_or_lost(result: &RunResult, record: &RecordVerdict) -> Option<Message> {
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

/// Refutes the choice "none of them" by citing `record`, which must be in the state `fact`, such as `visible`.
pub fn counterexample(record: &RecordVerdict, fact: &str) -> Message {
    let key = match fact {
        "visible" => Key::FeedbackOneVisible,
        "duplicated" => Key::FeedbackOneDuplicated,
        _ => Key::FeedbackOneMatches,
    };
    Message::new(key, [name(record)])
}

/// Explains why a record is not in the state `fact`, if its number of appends is the reason. For `duplicated`, for example: "The
/// leader appended m2 only once."
pub fn too_few_appends(record: &RecordVerdict, fact: &str) -> Option<Message> {
    let key = match (record.appended.len(), fact) {
        (_, "refused" | "unknown") => return None,
        (0, _) if record.is_refused() => Key::FeedbackRejected,
        (0, _) => Key::FeedbackNeverArrived,
        (1, "duplicated") => Key::FeedbackAppendedOnce,
        _ => return None,
    };
    Some(Message::new(key, [name(record)]))
}
