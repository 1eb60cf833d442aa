//! Formats a run's [`Answer`], its four-part summary (Data, Copies, Writes and Reads), as translated text.

use highwater_core::kafka::ids::Millis;
use highwater_summary::answer::{Availability, Data, Period};
pub use highwater_summary::{Answer, AnswerJson, Limit, Part, Severity};
use highwater_summary::{HypotheticalSend, SendFailure, ServiceOutage};

use crate::arg::{Arg, broker_list, record_range};
use crate::headline::{cause_clause, sentence};
use crate::impact::{blocker, duration};
use crate::keys::slot;
use crate::{Key, Text, say};

/// One line of a run's summary (Data, Copies, Writes or Reads) as translated text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartText {
    /// The heading, such as "Writes".
    pub name: String,
    /// The result, such as "stopped for 10.1 s".
    pub value: String,
    /// A qualification of the result, such as "1 send was rejected". May be empty.
    pub note: String,
    /// The severity, which decides the result's colour.
    pub severity: Severity,
}

impl PartText {
    /// For example, "stopped for 10.1 s (1 send was rejected)".
    pub fn value_with_note(&self, text: &Text) -> String {
        match self.note.as_str() {
            "" => self.value.clone(),
            note => say!(text, AnswerWithNote, value = self.value, note),
        }
    }

    /// The part on one line, such as "Writes: stopped for 10.1 s (1 send was rejected)".
    pub fn line(&self, text: &Text) -> String {
        let value = self.value_with_note(text);
        say!(text, AnswerLine, name = self.name, value)
    }
}

pub fn format_part(text: &Text, answer: &Answer, part: Part) -> PartText {
    let (name, (value, notes)) = match part {
        Part::Data => (say!(text, AnswerData), describe_data(text, answer)),
        Part::Copies => (say!(text, AnswerCopies), describe_copies(text, answer)),
        Part::Writes if answer.only_acks_all => (
            say!(text, AnswerWritesAcksAll),
            describe_writes(text, answer),
        ),
        Part::Writes => (say!(text, AnswerWrites), describe_writes(text, answer)),
        Part::Reads => (
            say!(text, AnswerReads),
            describe_availability(text, answer, answer.reads, &READ_WAIT),
        ),
    };
    PartText {
        name,
        value,
        note: join_notes(text, notes),
        severity: answer.severity(part),
    }
}

fn join_notes(text: &Text, notes: impl IntoIterator<Item = String>) -> String {
    text.join(Key::AnswerClauses, &mut notes.into_iter())
}

fn describe_failed_sends(text: &Text, answer: &Answer) -> Option<String> {
    (answer.failed > 0).then(|| match answer.failure {
        Some(SendFailure::NotDelivered) => say!(text, AnswerSendsNotDelivered, n = answer.failed),
        Some(SendFailure::Rejected) => say!(text, AnswerSendsRejected, n = answer.failed),
        Some(SendFailure::Unknown) | None => say!(text, AnswerFailed, n = answer.failed),
    })
}

/// Like [`format_part`], but worded for a table that compares runs. The table has no column for the cause, so the note in
/// the Writes cell gives it, such as "below min ISR".
pub fn format_table_cell(text: &Text, answer: &Answer, of: Part) -> PartText {
    let mut words = format_part(text, answer, of);
    let is_lost = matches!(answer.data, Data::Lost { .. });
    if (of == Part::Reads && answer.reads.endless) || (of == Part::Data && is_lost) {
        words.note.clear();
    }
    if of != Part::Writes {
        return words;
    }
    let why = (answer.writes_blocked_by.as_ref()).map(|by| blocker(text, by));
    match (answer.writes.endless, answer.rejection) {
        (true, Some(error)) => {
            (words.value, words.note) = (say!(text, TableRejected), error.name().to_owned())
        }
        (true, None) => {
            (words.value, words.note) = (say!(text, TableUnavailable), why.unwrap_or_default())
        }
        // Beside rows that are "unavailable", the point is that writes resume.
        _ if let Some(time) = idle_outage_length(answer.writes) => {
            words.value = say!(text, TableResumed, time = duration(time));
        }
        _ if why.is_some() => {
            words.note = join_notes(
                text,
                why.into_iter().chain(describe_failed_sends(text, answer)),
            );
        }
        _ if words.severity == Severity::Good && answer.copies.is_some() => {
            words.value = say!(text, TableAcked);
            if answer.severity(Part::Copies) == Severity::Warning {
                (words.note, words.severity) = (say!(text, TableOneCopy), Severity::Warning);
            }
        }
        _ => {}
    }
    // Prefix "acks=all writes", because the column's heading is just "Writes" and other writes were not blocked.
    if answer.only_acks_all {
        words.value = say!(text, AnswerLine, name = words.name, value = words.value);
    }
    words
}

/// The length of the longest outage, if nothing was sent during it and nothing worse happened to writes.
fn idle_outage_length(writes: Availability) -> Option<Millis> {
    let has_worse = writes.wait_longer_than_outage().is_some() || writes.has_outage_ahead();
    if has_worse || writes.hypothetical != Some(HypotheticalSend::Waits) {
        return None;
    }
    writes.longest_outage?.duration()
}

/// Formats a line such as "Writes: stopped for 10.1 s" for the grid that compares combinations of settings. The Writes line
/// is empty if writes were unaffected.
pub fn format_grid_line(text: &Text, answer: &Answer, of: Part) -> String {
    let words = format_part(text, answer, of);
    match of {
        Part::Copies => say!(text, AnswerShortCopies, value = words.value),
        Part::Writes if has_failures_without_delay(answer) => words.value,
        Part::Writes if is_uninterrupted(answer.writes) => String::new(),
        _ => say!(text, AnswerLine, name = words.name, value = words.value),
    }
}

/// Explains the run's worst problem and any outage that outlasts the run. Empty if there is nothing to explain.
pub fn explain_cause(text: &Text, answer: &Answer) -> String {
    text.sentences(answer.reasons.iter().map(|found| sentence(text, found)))
}

/// Describes an outage's main cause with [`cause_clause`]. `None` if the outage has no recorded cause.
pub fn describe_outage_cause(text: &Text, outage: &ServiceOutage) -> Option<String> {
    outage.causes.first().map(|cause| cause_clause(text, cause))
}

/// Formats the answer's Data, Copies, Writes and Reads, one per line, then a line with the cause if there is one.
pub fn format_lines(text: &Text, answer: &Answer) -> Vec<String> {
    let mut lines: Vec<_> = Part::ALL
        .map(|each| format_part(text, answer, each).line(text))
        .into();
    lines.extend(Some(explain_cause(text, answer)).filter(|cause| !cause.is_empty()));
    lines
}

/// A result such as "stopped for 10.1 s", and its notes, such as "1 send was rejected".
type ValueAndNotes = (String, Vec<String>);

fn describe_data(text: &Text, answer: &Answer) -> ValueAndNotes {
    let names = Arg::RecordList;
    let (value, note) = match &answer.data {
        Data::Lost {
            records,
            initial,
            unacknowledged,
            kept_by,
            kept,
        } => {
            let mut notes = Vec::new();
            let is_never_acked = *initial == 0 && unacknowledged == records;
            let value = if *initial > 0 {
                let n = initial.saturating_add(records.len() as u64);
                say!(text, AnswerLostCount, n)
            } else if unacknowledged.is_empty() {
                say!(text, AnswerLostAcked, records = names(records))
            } else if is_never_acked {
                say!(text, AnswerLostNeverAcked, records = names(records))
            } else {
                say!(text, AnswerLost, records = names(records))
            };
            if !is_never_acked && !unacknowledged.is_empty() {
                notes.push(say!(
                    text,
                    AnswerNeverAcked,
                    records = names(unacknowledged)
                ));
            }
            let brokers = broker_list(kept_by);
            if !brokers.is_empty() {
                notes.push(match kept == records || kept.is_empty() {
                    true => say!(text, AnswerKept, brokers),
                    false => say!(text, AnswerKeptSome, records = names(kept), brokers),
                });
            }
            return (value, notes);
        }
        &Data::MarkerLost {
            transaction,
            commit,
        } => (
            match commit {
                true => say!(text, AnswerCommitMarkerLost),
                false => say!(text, AnswerAbortMarkerLost),
            },
            Some(say!(text, AnswerTransactionHangs, n = transaction)),
        ),
        Data::Incomplete => (say!(text, AnswerIncomplete), Some(say!(text, AnswerCutOff))),
        Data::Duplicated(records, copies) => (
            say!(text, AnswerDuplicated, records = names(records)),
            (*copies > 2).then(|| say!(text, AnswerTimes, n = copies)),
        ),
        Data::Reordered(records) => (say!(text, AnswerReordered, records = names(records)), None),
        Data::Skipped(records) => (say!(text, AnswerSkipped, records = names(records)), None),
        Data::Unknown(records, found) => (
            say!(text, AnswerUnknown, records = names(records)),
            Some(match *found {
                0 => say!(text, AnswerUnknownAbsent, n = records.len()),
                n if n == records.len() => say!(text, AnswerUnknownPresent, n),
                _ => say!(text, AnswerUnknownMixed),
            }),
        ),
        Data::NothingLostYet => (say!(text, AnswerNothingLostYet), None),
        Data::Unconfirmed => (
            say!(text, AnswerNothingLost),
            Some(say!(text, AnswerUnconfirmed)),
        ),
        Data::NothingLost if answer.copies.is_none() => (say!(text, AnswerNothingLost), None),
        Data::NothingLost => (
            say!(text, AnswerNothingLost),
            (answer.new_leader).map(|broker| say!(text, AnswerNewLeader, broker)),
        ),
        Data::NothingSent => (say!(text, AnswerNothingSent), None),
    };
    (value, Vec::from_iter(note))
}

fn describe_copies(text: &Text, answer: &Answer) -> ValueAndNotes {
    let Some(copies) = answer.copies else {
        return (say!(text, AnswerNoAck), Vec::new());
    };
    let note = (answer.acks_exception).map(|(record, acks)| {
        say!(
            text,
            AnswerCopiesAcks,
            record = record_range(record, 1),
            acks
        )
    });
    let (n, total) = (copies.fewest, copies.replicas);
    (say!(text, AnswerCopiesOf, n, total), Vec::from_iter(note))
}

/// If true, the Writes line leads with "1 send failed", because "never stopped" would hide the problem.
fn has_failures_without_delay(answer: &Answer) -> bool {
    answer.failed > 0 && is_uninterrupted(answer.writes)
}

fn is_uninterrupted(of: Availability) -> bool {
    of.delay().0 == 0 && !of.has_outage_ahead()
}

fn describe_writes(text: &Text, answer: &Answer) -> ValueAndNotes {
    let (value, mut notes) = describe_availability(text, answer, answer.writes, &ACK_WAIT);
    match describe_failed_sends(text, answer) {
        Some(failed) if has_failures_without_delay(answer) => {
            let note = (!answer.cut_off).then(|| say!(text, AnswerButNoOutage));
            (failed, Vec::from_iter(note))
        }
        failed => {
            notes.extend(failed);
            (value, notes)
        }
    }
}

/// The messages for a record that waited longer than any outage lasted.
struct WaitMessages {
    /// For a wait that outlasts the run.
    pending: Key,
    /// For a wait that ended, as the result.
    late: Key,
    /// The same, as a note below an outage.
    late_note: Key,
}

const ACK_WAIT: WaitMessages = WaitMessages {
    pending: Key::AnswerAcksPending,
    late: Key::AnswerAcksLate,
    late_note: Key::AnswerAcksLate,
};

const READ_WAIT: WaitMessages = WaitMessages {
    pending: Key::AnswerStillHidden,
    late: Key::AnswerReadsLate,
    late_note: Key::AnswerReadsLateNote,
};

/// Describes how writes or reads fared in the run, and warns of an outage that begins after it.
fn describe_availability(
    text: &Text,
    answer: &Answer,
    of: Availability,
    messages: &WaitMessages,
) -> ValueAndNotes {
    if of.has_outage_ahead() && of.delay().0 == 0 {
        return (say!(text, AnswerNotStoppedYet), Vec::new());
    }

    let (value, mut notes) = describe_delays(text, answer, of, messages);
    if of.has_outage_ahead() {
        notes.push(say!(text, AnswerOutageAhead));
    }
    (value, notes)
}

/// Describes the outages of writes or of reads, and a record that waited longer than any of them.
fn describe_delays(
    text: &Text,
    answer: &Answer,
    of: Availability,
    messages: &WaitMessages,
) -> ValueAndNotes {
    if of.has_ongoing_outage() {
        let note = describe_outlook(text, of);
        return (say!(text, AnswerStillStopped), Vec::from_iter(note));
    }
    let n = of.count;
    let outage = of.longest_outage.map(Period::length);
    let wait = of.wait_longer_than_outage();
    // A wait that outlasts the run matters more than an outage that has ended, so it is the result.
    if wait.is_some_and(|wait| wait.end.is_none()) {
        let ends = (of.ends_by_itself).then(|| say!(text, AnswerWaitEndsByItself));
        let earlier = outage.map(|time| match of.hypothetical {
            Some(send) => describe_hypothetical_send(text, send, time),
            None if n > 1 => say!(text, AnswerAlsoOutages, n, time = duration(time)),
            None => say!(text, AnswerAlsoOutage, time = duration(time)),
        });
        let notes = ends.into_iter().chain(earlier).collect();
        return (text.fill(messages.pending, &[]), notes);
    }
    let late = |key| {
        let time = duration(wait?.length());
        Some(match of.is_wait_unbatched {
            true => say!(text, AnswerAcksUnbatched, time),
            false => text.fill(key, &[(slot::time, Arg::from(&time))]),
        })
    };
    let batching = (wait.is_some() && of.is_wait_unbatched).then(|| say!(text, AnswerRealBatching));
    let Some(time) = outage else {
        let value = late(messages.late).unwrap_or_else(|| match answer.cut_off {
            true => say!(text, AnswerNotStoppedYet),
            false => say!(text, AnswerNeverStopped),
        });
        return (value, Vec::from_iter(batching));
    };
    let value = match (of.hypothetical, n) {
        (Some(send), _) => describe_hypothetical_send(text, send, time),
        (None, ..2) => say!(text, AnswerStopped, time = duration(time)),
        (None, 2) => say!(text, AnswerStoppedTwice, time = duration(time)),
        (None, _) => say!(text, AnswerStoppedOften, n, time = duration(time)),
    };
    let others = (of.hypothetical.is_some() && n > 1).then(|| say!(text, AnswerLongestOutage, n));
    let notes = [others, late(messages.late_note), batching];
    (value, notes.into_iter().flatten().collect())
}

/// Says whether an outage that outlasts the run will end, and whether there were others before it.
fn describe_outlook(text: &Text, of: Availability) -> Option<String> {
    Some(match of.count {
        ..2 if of.endless => say!(text, AnswerUntilRepaired),
        ..2 if of.ends_by_itself => say!(text, AnswerEndsByItself),
        ..2 => return None,
        n if of.endless => say!(text, AnswerLatestUntilRepaired, n),
        n if of.ends_by_itself => say!(text, AnswerLatestEndsByItself, n),
        n => say!(text, AnswerLatestOutage, n),
    })
}

/// Describes what would have happened to a send during a write outage in which the script sent nothing.
pub(crate) fn describe_hypothetical_send(
    text: &Text,
    send: HypotheticalSend,
    time: Millis,
) -> String {
    let time = duration(time);
    match send {
        HypotheticalSend::Waits => say!(text, AnswerWouldWait, time),
        HypotheticalSend::WaitsLonger => say!(text, AnswerWouldWaitLonger, time),
        HypotheticalSend::Rejected => say!(text, AnswerWouldBeRejected, time),
    }
}
