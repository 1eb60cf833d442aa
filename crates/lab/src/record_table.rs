//! Builds the record table, which has a row for each record and a column for each fact, such as
//! committed or lost.

use highwater_core::kafka::event::Outcome;
use highwater_core::sim::impact::{Delivery, Impact};
use highwater_core::sim::verdict::{RecordVerdict, Since};
use highwater_i18n::arg::millis;
use highwater_i18n::difference::outcome_words;
use highwater_i18n::{Key, Text, say};

/// The translation keys of the record table's column headings, in the order of [`cells`].
pub const COLUMNS: [Key; 7] = [
    Key::ColumnAppended,
    Key::ColumnAcknowledged,
    Key::ColumnCommitted,
    Key::ColumnVisible,
    Key::ColumnLost,
    Key::ColumnDuplicated,
    Key::ColumnUnknown,
];

/// The meaning of a cell's value, which selects its colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CellTone {
    /// No emphasis. Used for routine facts, such as a record's offset.
    Plain,
    /// A "no", or a send that expects no acknowledgement (`acks=0`).
    Muted,
    /// The cell reports a success.
    Good,
    /// The cell reports an error or an uncertain outcome.
    Warning,
    /// The cell reports a lost record.
    Bad,
}

impl CellTone {
    /// The CSS class that colours the cell. Empty for plain text.
    pub fn class(self) -> &'static str {
        match self {
            CellTone::Plain => "",
            CellTone::Muted => "tone-muted",
            CellTone::Good => "tone-good",
            CellTone::Warning => "tone-warning",
            CellTone::Bad => "tone-bad",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordCell {
    /// The cell's main text. Only this field is compared between runs A and B.
    pub value: String,
    /// The formatted time of the event that the cell reports, or empty.
    pub timing: String,
    /// Selects the cell's colour.
    pub tone: CellTone,
}

impl RecordCell {
    fn new(value: String, tone: CellTone) -> RecordCell {
        RecordCell {
            value,
            timing: String::new(),
            tone,
        }
    }
}

/// Returns notes on a record, one per line, if it was reordered, skipped by the consumer or deleted
/// by retention.
pub fn remarks(text: &Text, record: &RecordVerdict) -> String {
    let all = [
        (record.reordered, Key::CellReordered),
        (record.skipped, Key::CellSkipped),
        (record.deleted.is_some(), Key::RemarkDeleted),
    ];
    all.into_iter()
        .filter(|(applies, _)| *applies)
        .map(|(_, key)| text.fill(key, &[]))
        .collect::<Vec<_>>()
        .join("\n")
}

/// Builds a record's table row. `baseline` is the same record in the other run of a comparison. If
/// it is given, the acknowledgement cell also shows the time difference between the runs.
pub fn cells(
    text: &Text,
    record: &RecordVerdict,
    impact: &Impact,
    baseline: Option<&RecordVerdict>,
) -> [RecordCell; 7] {
    let no = || RecordCell::new(say!(text, CellNo), CellTone::Muted);
    let since = |since: Option<Since>, key, tone| {
        since.map_or_else(no, |since| RecordCell {
            value: text.fill(key, &[]),
            timing: millis(since.at),
            tone,
        })
    };
    let flag = |set| {
        if set {
            RecordCell::new(say!(text, CellYes), CellTone::Warning)
        } else {
            no()
        }
    };

    [
        appended_cell(text, record).unwrap_or_else(no),
        timeout_cell(text, record, impact)
            .unwrap_or_else(|| acknowledgement_cell(text, record, baseline)),
        since(record.committed, Key::CellYes, CellTone::Plain),
        since(record.visible, Key::CellYes, CellTone::Plain),
        since(record.lost, Key::CellLost, CellTone::Bad),
        flag(record.duplicated),
        flag(record.unknown),
    ]
}

/// Lists the offset and epoch of each append, one per line. `None` if there was no append.
fn appended_cell(text: &Text, record: &RecordVerdict) -> Option<RecordCell> {
    let lines = record.appended.iter().map(|append| {
        let offset = say!(text, CellPlace, offset = append.offset);
        let epoch = say!(text, CellEpoch, epoch = append.epoch);
        say!(text, ListMore, a = offset, b = epoch)
    });
    let value = lines.reduce(|a, b| format!("{a}\n{b}"))?;
    Some(RecordCell::new(value, CellTone::Plain))
}

/// Returns the acknowledgement cell of a send that timed out, or `None` for any other send. The
/// cell shows the exception that the application receives, not the last error that the producer
/// retried.
fn timeout_cell(text: &Text, record: &RecordVerdict, impact: &Impact) -> Option<RecordCell> {
    let write = impact.record(record.record)?;
    let wait = write.ack.as_ref()?.duration()?;
    if write.delivery != Delivery::TimedOut || record.acknowledged.is_some() {
        return None;
    }

    Some(RecordCell {
        value: "TimeoutException".to_owned(),
        timing: say!(text, CellAfter, wait),
        tone: CellTone::Warning,
    })
}

fn acknowledgement_cell(
    text: &Text,
    record: &RecordVerdict,
    baseline: Option<&RecordVerdict>,
) -> RecordCell {
    let (value, tone, since) = match (record.acknowledged, record.refused, record.last_outcome) {
        (Some(since), ..) => (say!(text, CellOk), CellTone::Good, since),
        (_, Some((error, since)), _) => (error.name().to_owned(), CellTone::Warning, since),
        (.., Some((Outcome::NoAnswerExpected, _))) => {
            return RecordCell::new(say!(text, CellNoPromise), CellTone::Muted);
        }
        (.., Some((outcome, since))) => (outcome_words(text, outcome), CellTone::Warning, since),
        (.., None) => return RecordCell::new(say!(text, CellWaiting), CellTone::Warning),
    };

    let wait = say!(text, CellAfter, wait = since.at.since(record.sent.at));
    let acks = record
        .acknowledged
        .zip(baseline.and_then(|record| record.acknowledged));
    let timing = match acks.and_then(|(here, there)| here.at.0.checked_signed_diff(there.at.0)) {
        None | Some(0) => wait,
        Some(delay) => format!("{wait} ({delay:+} ms)"),
    };
    RecordCell {
        value,
        timing,
        tone,
    }
}
