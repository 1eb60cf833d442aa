//! Explains what a record is waiting for at an instant, with the reasons that [`Impact`] records.

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::impact::{Delivery, Wait};
use highwater_core::sim::verdict::Since;
use highwater_core::sim::{Impact, Instant, RecordVerdict, Run};

use crate::describe::describe_send_result;
use crate::impact::blocker;
use crate::{Text, say};

/// Explains why a record is not yet acknowledged, committed or visible, or says that it is all
/// three. Also reports a failure or a loss up to that instant.
pub fn explain_record_wait(
    text: &Text,
    run: &Run,
    impact: &Impact,
    verdict: &RecordVerdict,
    instant: Instant,
) -> Vec<String> {
    let happened = run.events_before(instant);
    let has_happened =
        |since: Option<Since>| since.is_some_and(|since| (since.event.0 as usize) < happened);
    let is_over = |wait: &Wait| wait.end.is_some_and(|end| end <= instant.at);

    let record = text.record_name(verdict.record);
    let fact = |facts: String| {
        let sentence = say!(text, RecordLine, records = record.clone(), facts);
        say!(text, FullStop, sentence)
    };
    let write = impact.record(verdict.record);
    let Some(write) = write.filter(|_| has_happened(Some(verdict.sent))) else {
        return vec![say!(text, WaitNotProduced, record, at = verdict.sent.at)];
    };

    let mut sentences = Vec::new();
    if !has_happened(verdict.acknowledged) {
        sentences.push(match &write.ack {
            None => say!(
                text,
                WaitAcknowledged,
                record,
                why = say!(text, WaitNoPromise)
            ),
            Some(wait) if is_over(wait) && write.delivery != Delivery::Acknowledged => {
                fact(describe_send_result(text, verdict, Some(write)))
            }
            Some(wait) => say!(
                text,
                WaitAcknowledged,
                record,
                why = reason(text, wait, instant.at)
            ),
        });
    }

    let is_appended = has_happened(verdict.appended.first().map(|append| append.since));
    match write.hidden.as_ref().filter(|_| is_appended) {
        None => sentences.push(say!(
            text,
            WaitCommitted,
            record,
            why = say!(text, WaitInNoLog)
        )),
        Some(wait) if is_over(wait) && has_happened(verdict.visible) => {}
        Some(wait) => {
            let why = reason(text, wait, instant.at);
            sentences.push(if has_happened(verdict.committed) {
                say!(text, WaitVisible, record, why)
            } else {
                say!(text, WaitCommitted, record, why)
            });
        }
    }

    if let Some(lost) = verdict.lost.filter(|lost| has_happened(Some(*lost))) {
        sentences.push(fact(say!(text, FactLost, at = lost.at)));
    }
    if sentences.is_empty() {
        sentences.push(say!(text, WaitNothing, record));
    }
    sentences
}

/// The reason for `wait` at the time `at`. A wait of 0 ms has none.
fn reason(text: &Text, wait: &Wait, at: Millis) -> String {
    match wait.holds.iter().rfind(|hold| hold.start <= at) {
        Some(hold) => blocker(text, &hold.by),
        None => say!(text, WaitNextLook),
    }
}

#[cfg(test)]
mod tests;
