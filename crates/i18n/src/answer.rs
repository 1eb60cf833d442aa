//! Formats a run's [`Answer`], its four-part summary (Data, Copies, Writes and Reads), as
//! translated text.

use highwater_core::kafka::ids::{BrokerSet, Millis};
use highwater_summary::answer::{Availability, Data, FrozenHw, Keepers, Period};
use highwater_summary::logs::LogDifference;
use highwater_summary::results::Interruption;
pub use highwater_summary::{Answer, AnswerJson, Part, Severity, Timeout};
use highwater_summary::{ClientDelay, DelayKind, SendFailure, Service};

use crate::arg::{Arg, broker_list, list};
use crate::entry::{format_list, main_statement};
use crate::headline::paragraph;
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
        Part::Reads => (say!(text, AnswerReads), describe_reads(text, answer)),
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
    if answer.failed == 0 {
        return None;
    }
    Some(match answer.failure {
        Some(SendFailure::NotDelivered) => say!(text, AnswerSendsNotDelivered, n = answer.failed),
        Some(SendFailure::Rejected) => say!(text, AnswerSendsRejected, n = answer.failed),
        Some(SendFailure::Unknown) | None => {
            count_failed_sends(text, answer.failed, answer.failed_with_unknown_result)
        }
    })
}

/// Counts failed sends, and among them the `unknown` ones, which the timelines call "result
/// unknown".
pub fn count_failed_sends(text: &Text, total: u64, unknown: u64) -> String {
    match unknown {
        0 => say!(text, AnswerFailed, n = total),
        n if n == total => say!(text, AnswerFailedUnknown, n),
        n => say!(text, AnswerFailedSomeUnknown, total, n),
    }
}

/// Like [`format_part`], but worded for a table that compares runs. The table has no column for the
/// cause, so the note in the Writes cell gives it, such as "below min ISR".
pub fn format_table_cell(text: &Text, answer: &Answer, of: Part) -> PartText {
    let mut words = format_part(text, answer, of);
    match of {
        Part::Data if matches!(answer.data, Data::Lost { .. }) => words.note.clear(),
        Part::Reads if answer.reads.endless || answer.reads.frozen_hw.is_some() => {
            words.note.clear()
        }
        Part::Writes => reword_writes_for_table(text, answer, &mut words),
        Part::Copies => words.value = copies_as_fraction(text, answer),
        _ => {}
    }
    words
}

/// For example "2 of 3", for a cell that has no room for the tile's phrase.
fn copies_as_fraction(text: &Text, answer: &Answer) -> String {
    match answer.copies {
        Some(copies) => say!(
            text,
            AnswerCopiesFraction,
            n = copies.fewest,
            total = copies.replicas
        ),
        None => say!(text, AnswerNoAck),
    }
}

fn reword_writes_for_table(text: &Text, answer: &Answer, words: &mut PartText) {
    let why = answer
        .writes_blocked_by
        .as_ref()
        .map(|by| blocker(text, by));
    match (answer.writes.endless, answer.rejection) {
        (true, Some(error)) => {
            words.value = say!(text, TableRejected);
            words.note = error.name().to_owned();
        }
        (true, None) => {
            words.value = say!(text, TableUnavailable);
            words.note = why.unwrap_or_default();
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
                words.note = say!(text, TableOneCopy);
                words.severity = Severity::Warning;
            }
        }
        _ => {}
    }

    // Prefix "acks=all writes", because the column's heading is just "Writes" and other writes were
    // not blocked.
    if answer.only_acks_all {
        words.value = say!(text, AnswerLine, name = words.name, value = words.value);
    }
}

/// Formats a line such as "Writes: stopped for 10.1 s" for the grid that compares combinations of
/// settings. The Writes line is empty if writes were unaffected.
pub fn format_grid_line(text: &Text, answer: &Answer, of: Part) -> String {
    let words = format_part(text, answer, of);
    match of {
        Part::Copies => say!(
            text,
            AnswerShortCopies,
            value = copies_as_fraction(text, answer)
        ),
        Part::Writes if has_failures_without_delay(answer) => words.value,
        Part::Writes if is_uninterrupted(answer.writes) => String::new(),
        _ => say!(text, AnswerLine, name = words.name, value = words.value),
    }
}

/// Formats the answer's Data, Copies, Writes and Reads, one per line.
pub fn format_tiles(text: &Text, answer: &Answer) -> Vec<String> {
    Part::ALL
        .map(|part| format_part(text, answer, part).line(text))
        .into()
}

/// The [tiles](format_tiles), and then the [cause](short_cause) if there is one.
pub fn format_lines(text: &Text, answer: &Answer) -> Vec<String> {
    let mut lines = format_tiles(text, answer);
    lines.extend(main_statement(text, answer, answer.main_part()));
    lines
}

/// Formats the list of the run's result and its closing lines, one per line.
pub fn format_explanation(text: &Text, answer: &Answer) -> Vec<String> {
    let explanation = answer.explain(answer.main_part());
    let closing = explanation.closing.iter().map(|it| paragraph(text, it));
    format_list(text, &explanation.list)
        .into_iter()
        .chain(closing)
        .collect()
}

/// The cause of the run's result in one statement. Empty if there is nothing to explain.
pub fn short_cause(text: &Text, answer: &Answer) -> String {
    main_statement(text, answer, answer.main_part()).unwrap_or_default()
}

/// A result such as "stopped for 10.1 s", and its notes, such as "1 send was rejected".
type ValueAndNotes = (String, Vec<String>);

fn describe_data(text: &Text, answer: &Answer) -> ValueAndNotes {
    // A range of records is counted, and the first note names it.
    let mut range = None;
    let mut names = |records| {
        let (short, long) = count_first(text, records);
        range = long;
        short
    };

    let (value, note) = match &answer.data {
        Data::Lost {
            records,
            initial,
            unacknowledged,
            kept_by,
            keepers,
            kept,
        } => {
            let (value, mut notes) = describe_loss(text, records, *initial, unacknowledged);
            let held = if *initial > 0 {
                Arg::Said(Key::AnswerKeptCopies)
            } else if kept != records {
                Arg::RecordList(kept)
            } else if kept.len() == 1 {
                Arg::Said(Key::AnswerKeptIt)
            } else {
                Arg::Said(Key::AnswerKeptThem)
            };
            notes.extend(describe_keepers(text, kept_by, *keepers, held));
            return (value, notes);
        }
        &Data::MarkerLost {
            transaction,
            commit,
        } => (
            if commit {
                say!(text, AnswerCommitMarkerLost)
            } else {
                say!(text, AnswerAbortMarkerLost)
            },
            Some(say!(text, AnswerTransactionHangs, n = transaction)),
        ),
        Data::LogsDiffer(difference) => {
            let offsets = differing_offsets(text, difference);
            let n = difference.count();
            (say!(text, AnswerLogsDiffer, n, offsets), None)
        }
        Data::Incomplete => (
            say!(text, AnswerIncomplete),
            Some(say!(text, AnswerHitLimit)),
        ),
        Data::Duplicated(records, copies) => (
            say!(text, AnswerDuplicated, records = names(records)),
            (*copies > 2).then(|| say!(text, AnswerTimes, n = copies)),
        ),
        Data::Reordered(records) => (say!(text, AnswerReordered, records = names(records)), None),
        Data::Skipped(records) => (say!(text, AnswerSkipped, records = names(records)), None),
        Data::Unknown(records, survived) => {
            let fate = match *survived {
                0 => say!(text, AnswerUnknownAbsent, n = records.len()),
                n if n == records.len() => say!(text, AnswerUnknownPresent, n),
                _ => say!(text, AnswerUnknownMixed),
            };
            let no_loss = (!answer.has_endangered_records()).then(|| say!(text, AnswerNoAckedLoss));
            let note = join_notes(text, [fate].into_iter().chain(no_loss));
            (
                say!(text, AnswerUnknown, records = names(records)),
                Some(note),
            )
        }
        Data::NothingLostYet => (say!(text, AnswerNothingLostYet), None),
        Data::Unconfirmed => (
            say!(text, AnswerNothingLost),
            Some(say!(text, AnswerUnconfirmed)),
        ),
        Data::NothingLost if answer.copies.is_none() => (say!(text, AnswerNothingLost), None),
        Data::NothingLost => (
            say!(text, AnswerNothingLost),
            answer
                .new_leader
                .map(|broker| say!(text, AnswerNewLeader, broker)),
        ),
        Data::NothingSent => (say!(text, AnswerNothingSent), None),
    };
    (value, range.into_iter().chain(note).collect())
}

/// Names one or two records. More are counted, and their names are returned apart.
fn count_first<'a>(text: &Text, records: &'a [u64]) -> (Arg<'a>, Option<String>) {
    let names = Arg::RecordList(records);
    if records.len() <= 2 {
        (names, None)
    } else {
        (
            Arg::SomeRecords(records.len() as u64),
            Some(names.write(text)),
        )
    }
}

/// Lists where logs differ, such as "11–20 and 25". Beyond three ranges, the rest is counted.
pub(crate) fn differing_offsets(text: &Text, difference: &LogDifference) -> String {
    let ranges = difference.offsets.iter().map(Arg::from);
    let mut names: Vec<String> = ranges.clone().map(|it| it.write(text)).take(4).collect();
    if names.len() <= 3 {
        return list(text, names);
    }

    names.truncate(2);
    let list = text.join(Key::ListMore, &mut names.into_iter());
    let n: u64 = ranges.skip(2).map(|it| it.count()).sum();
    say!(text, ListOthers, list, n)
}

/// The `initial` records predate the script and have no names, so such a loss is only counted.
fn describe_loss(text: &Text, lost: &[u64], initial: u64, unacked: &[u64]) -> ValueAndNotes {
    let (records, range) = count_first(text, lost);
    let is_never_acked = initial == 0 && unacked == lost;
    let value = if initial > 0 {
        let n = initial.saturating_add(lost.len() as u64);
        say!(text, AnswerLostCount, n)
    } else if is_never_acked {
        say!(text, AnswerLostNeverAcked, records)
    } else if unacked.is_empty() && range.is_none() {
        say!(text, AnswerLostAcked, records)
    } else {
        say!(text, AnswerLost, records)
    };

    let mut notes = Vec::new();
    if initial == 0 {
        notes.extend(range);
    }
    if !is_never_acked && !unacked.is_empty() {
        let records = Arg::RecordList(unacked);
        notes.push(say!(text, AnswerNeverAcked, records));
    }
    (value, notes)
}

/// Names the brokers that still have the `held` part of a loss, and why that does not help.
fn describe_keepers(
    text: &Text,
    kept_by: &BrokerSet,
    keepers: Keepers,
    held: Arg<'_>,
) -> Option<String> {
    let brokers = broker_list(kept_by);
    let state = Arg::Said(match keepers {
        Keepers::Crashed => Key::AnswerKeeperCrashed,
        Keepers::Stopped => Key::AnswerKeeperStopped,
        Keepers::NotLeading => Key::AnswerKeeperNotLeading,
        Keepers::Electable => return Some(say!(text, AnswerRecoverable, brokers, held)),
    });
    (!brokers.is_empty()).then(|| say!(text, AnswerKept, state, brokers, held))
}

fn describe_copies(text: &Text, answer: &Answer) -> ValueAndNotes {
    let Some(copies) = answer.copies else {
        return (say!(text, AnswerNoAck), Vec::new());
    };
    let note = answer.acks_exception.map(|(record, acks)| {
        say!(
            text,
            AnswerCopiesAcks,
            record = text.record_name(record),
            acks
        )
    });
    let value = say!(
        text,
        AnswerCopiesOf,
        n = copies.fewest,
        total = copies.replicas
    );
    (value, note.into_iter().collect())
}

/// If true, the Writes line leads with "1 send failed", because "never stopped" would hide the
/// problem.
fn has_failures_without_delay(answer: &Answer) -> bool {
    answer.failed > 0 && is_uninterrupted(answer.writes)
}

fn is_uninterrupted(of: Availability) -> bool {
    of.delay() == Millis(0) && !of.has_outage_ahead()
}

fn describe_writes(text: &Text, answer: &Answer) -> ValueAndNotes {
    let interruption = answer.interruption(Service::Writes);
    let (value, mut notes) = describe_interruption(text, answer, Service::Writes, interruption);
    match describe_failed_sends(text, answer) {
        Some(failed) if has_failures_without_delay(answer) => {
            let note = (!answer.hit_limit).then(|| say!(text, AnswerButNoOutage));
            (failed, note.into_iter().collect())
        }
        failed => {
            notes.extend(failed);
            (value, notes)
        }
    }
}

fn describe_reads(text: &Text, answer: &Answer) -> ValueAndNotes {
    let interruption = answer.interruption(Service::Reads);
    let (value, mut notes) = describe_interruption(text, answer, Service::Reads, interruption);

    let is_about_pause = matches!(
        interruption,
        Interruption::FrozenHw(_) | Interruption::NothingNewSince(_)
    );
    if let Some(pause) = answer.read_pause
        && !answer.has_traffic
        && !is_about_pause
    {
        let time = duration(pause.period.length());
        let gap = say!(text, AnswerNothingNewFor, time);
        let min_isr = pause
            .is_below_min_isr
            .then(|| say!(text, AnswerCountingMinIsr));
        notes.push(text.join(Key::AnswerNotes, &mut [gap].into_iter().chain(min_isr)));
    }
    (value, notes)
}

/// Words `interruption` as the value of a tile. The notes have the client's other trouble.
fn describe_interruption(
    text: &Text,
    answer: &Answer,
    service: Service,
    interruption: Interruption,
) -> ValueAndNotes {
    let of = answer.shown_availability(service);
    let (value, mut notes) = match interruption {
        Interruption::None if !answer.hit_limit => (say!(text, AnswerNeverStopped), Vec::new()),
        Interruption::None | Interruption::Ahead(None) => {
            return (say!(text, AnswerNotStoppedYet), Vec::new());
        }
        Interruption::Ended(delay) | Interruption::Ahead(Some(delay)) => {
            if answer.client_delay(service).is_some() {
                describe_under_traffic(text, delay, of)
            } else {
                describe_without_traffic(text, delay, of, wait_messages(answer, service))
            }
        }
        Interruption::Stopped(_) | Interruption::StoppedSince(_) => {
            let outlook = describe_outlook(text, of);
            (
                say!(text, AnswerStillStopped),
                outlook.into_iter().collect(),
            )
        }
        Interruption::Waiting => {
            let ends = of
                .ends_by_itself
                .then(|| say!(text, AnswerWaitEndsByItself));
            let notes = ends.into_iter().chain(describe_past_outages(text, of));
            let pending = wait_messages(answer, service).pending;
            (text.fill(pending, &[]), notes.collect())
        }
        Interruption::FrozenHw(FrozenHw {
            in_sync: n,
            min,
            capped_from,
        }) => {
            let min = match capped_from {
                Some(value) => say!(text, MinIsrCappedAt, value, min),
                None => min.to_string(),
            };
            let mut notes = vec![say!(text, AnswerTooFewInSync, n, min)];
            notes.extend(describe_past_outages(text, of));
            return (say!(text, AnswerNothingNewReadable), notes);
        }
        Interruption::NothingNewSince(at) => {
            let value = say!(text, AnswerNothingNewSince, at = duration(at));
            if !answer.has_traffic && of.delay() > Millis(0) {
                let (lesser, notes) =
                    describe_interruption(text, answer, service, of.interruption(service));
                return (value, [lesser].into_iter().chain(notes).collect());
            }
            (value, Vec::new())
        }
    };
    notes.extend(of.has_outage_ahead().then(|| say!(text, AnswerOutageAhead)));
    (value, notes)
}

/// Words a client's duration as its tile does, such as "nothing new for 14.8 s".
pub fn describe_delay(text: &Text, delay: ClientDelay) -> String {
    let time = duration(delay.length());
    match delay.kind {
        DelayKind::Stopped { count: ..2 } => say!(text, AnswerStopped, time),
        DelayKind::Stopped { count: 2 } => say!(text, AnswerStoppedTwice, time),
        DelayKind::Stopped { count: n } => say!(text, AnswerStoppedOften, n, time),
        DelayKind::Unavailable => say!(text, AnswerUnavailable, time),
        DelayKind::NothingNew => say!(text, AnswerNothingNewFor, time),
        DelayKind::SlowAcks => say!(text, AnswerAcksLate, time),
        DelayKind::LateRecords => say!(text, AnswerReadsLate, time),
    }
}

/// Gives a client's one duration, with notes that have no other.
fn describe_under_traffic(text: &Text, delay: ClientDelay, of: Availability) -> ValueAndNotes {
    let n = of.count;
    let outages = match delay.kind {
        DelayKind::Stopped { .. } => None,
        DelayKind::SlowAcks if n == 1 => Some(say!(text, AnswerOneOutage)),
        _ => (n > 1).then(|| say!(text, AnswerOutageCount, n)),
    };
    let notes = [
        (delay.kind == DelayKind::Unavailable).then(|| say!(text, AnswerNothingSentThen)),
        outages,
        (delay.is_wait() && of.is_wait_unbatched).then(|| say!(text, AnswerRealBatching)),
    ];
    let notes = notes.into_iter().flatten().collect();
    (describe_delay(text, delay), notes)
}

/// The messages for a record that waited longer than any outage lasted.
struct WaitMessages {
    /// For a wait that outlasts the run.
    pending: Key,
    /// For a wait that ended, as the result.
    late: Key,
    /// The same, as a note below an outage.
    late_note: Key,
    /// The same, if a real producer's batching would have shortened it.
    unbatched: Key,
}

const ACK_WAIT: WaitMessages = WaitMessages {
    pending: Key::AnswerAcksPending,
    late: Key::AnswerAcksLate,
    late_note: Key::AnswerAcksLate,
    unbatched: Key::AnswerAcksUnbatched,
};

const READ_WAIT: WaitMessages = WaitMessages {
    pending: Key::AnswerStillHidden,
    late: Key::AnswerReadsLate,
    late_note: Key::AnswerReadsLateNote,
    unbatched: Key::AnswerReadsUnbatched,
};

/// For records of the start section that waited, but never became readable.
const DROPPED_WAIT: WaitMessages = WaitMessages {
    late: Key::AnswerHiddenThenDropped,
    late_note: Key::AnswerHiddenThenDropped,
    ..READ_WAIT
};

fn wait_messages(answer: &Answer, service: Service) -> &'static WaitMessages {
    let wait = answer.shown_availability(service).longest_wait;
    match service {
        Service::Writes => &ACK_WAIT,
        Service::Reads if wait.is_some() && wait == answer.dropped_wait => &DROPPED_WAIT,
        Service::Reads => &READ_WAIT,
    }
}

/// Describes an outage or a wait that has ended. A record that waited longer than the outage
/// lasted is a note.
fn describe_without_traffic(
    text: &Text,
    delay: ClientDelay,
    of: Availability,
    messages: &WaitMessages,
) -> ValueAndNotes {
    let describe_wait = |key, wait: Period| {
        let key = if of.is_wait_unbatched {
            messages.unbatched
        } else {
            key
        };
        text.fill(key, &[(slot::time, Arg::from(&duration(wait.length())))])
    };
    let wait = of.wait_longer_than_outage();
    let batching = (wait.is_some() && of.is_wait_unbatched).then(|| say!(text, AnswerRealBatching));
    if delay.is_wait() {
        let value = describe_wait(messages.late, delay.period);
        return (value, batching.into_iter().collect());
    }

    let n = of.count;
    let notes = [
        of.is_idle.then(|| say!(text, AnswerNothingSentThen)),
        (of.is_idle && n > 1).then(|| say!(text, AnswerLongestOutage, n)),
        wait.map(|wait| describe_wait(messages.late_note, wait)),
        batching,
    ];
    let notes = notes.into_iter().flatten().collect();
    (describe_delay(text, delay), notes)
}

/// Mentions the outages that ended, as a note below a problem that has not.
fn describe_past_outages(text: &Text, of: Availability) -> Option<String> {
    let time = duration(of.longest_outage?.duration()?);
    Some(match of.count {
        ..2 => say!(text, AnswerAlsoOutage, time),
        n => say!(text, AnswerAlsoOutages, n, time),
    })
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
