//! Plain-text descriptions of records and config values.

use highwater_core::kafka::cause::Value;
use highwater_core::kafka::event::Outcome;
use highwater_core::sim::impact::{Delivery, Write};
use highwater_core::sim::{Impact, RecordVerdict};

use super::because::value;

use crate::{Key, Text, say};

/// Formats a config value. Booleans stay `true` and `false` in every language.
pub fn config_value(text: &Text, of: &Value) -> String {
    match of {
        Value::Flag(on) => on.to_string(),
        other => value(text, other),
    }
}

/// One record's facts in a line:
/// `m3: sent at 522 ms, acknowledged at 524 ms, never committed, lost at 5.53 s`.
pub fn record_line(text: &Text, record: &RecordVerdict, impact: &Impact) -> String {
    let facts = record_facts(text, record, impact);
    let facts = text.join(Key::ListMore, &mut facts.into_iter());
    let records = text.record_name(record.record);
    say!(text, RecordLine, records, facts)
}

pub(crate) fn describe_send_result(
    text: &Text,
    record: &RecordVerdict,
    write: Option<&Write>,
) -> String {
    if let Some(ack) = record.acknowledged {
        return say!(text, FactAcknowledged, at = ack.at);
    }
    let Some(write) = write else {
        return say!(text, FactNotAcknowledged);
    };

    let at = write
        .ack
        .as_ref()
        .and_then(|wait| wait.end)
        .unwrap_or_default();
    match write.delivery {
        Delivery::TimedOut => say!(text, FactFailed, error = "TimeoutException", at),
        // Without an attempt, the error came from the producer itself.
        Delivery::Failed(Outcome::Refused(error)) if write.attempts > 0 => {
            if record.is_refused() {
                say!(text, FactRefused, error, at)
            } else {
                say!(text, FactFailed, error, at)
            }
        }
        Delivery::Unconfirmed => say!(text, FactNoPromise),
        _ => say!(text, FactNotAcknowledged),
    }
}

/// Short phrases for a record's history, from its send to its final state.
fn record_facts(text: &Text, record: &RecordVerdict, impact: &Impact) -> Vec<String> {
    let mut facts = vec![say!(text, FactSent, at = record.sent.at)];
    for append in &record.appended {
        facts.push(say!(
            text,
            FactAppended,
            offset = append.offset,
            epoch = append.epoch
        ));
    }
    if record.appended.is_empty() {
        facts.push(say!(text, FactNotAppended));
    }

    let write = impact.record(record.record);
    facts.push(describe_send_result(text, record, write));
    facts.push(match record.committed {
        Some(since) => say!(text, FactCommitted, at = since.at),
        None => say!(text, FactNotCommitted),
    });
    facts.push(match record.visible {
        Some(since) => say!(text, FactVisible, at = since.at),
        None => say!(text, FactNotVisible),
    });

    if let Some(since) = record.lost {
        facts.push(say!(text, FactLost, at = since.at));
    }
    if let Some(since) = record.deleted {
        facts.push(say!(text, FactDeleted, at = since.at));
    }
    if write.is_some_and(|write| write.aborted) {
        facts.push(say!(text, BlockerAborted));
    }
    if record.reordered {
        facts.push(say!(text, FactReordered));
    }
    if record.skipped {
        facts.push(say!(text, FactSkipped));
    }
    if record.duplicated {
        facts.push(say!(text, FactDuplicated));
    }
    if record.unknown {
        facts.push(say!(text, FactUnknown));
    }
    facts
}
