//! Describes one instant of live play: the answer's tiles, the line under them, the caption and the announcements for
//! screen readers. None of them mentions anything later.

mod caption;
mod cause;
mod faults;
mod line;
mod service;
mod words;

use highwater_core::kafka::ids::EventId;
use highwater_core::sim::Instant;
use highwater_i18n::answer::{Part, PartText, Severity};
use highwater_i18n::{Arg, Text, say};
use highwater_summary::History;

use super::RunResult;
pub use cause::{Ending, PresentCause};
pub use faults::HarmlessFaults;

/// A run as far as it has got by an instant.
#[derive(Clone, Copy, Debug)]
pub struct Present<'a> {
    text: &'a Text,
    result: &'a RunResult,
    history: &'a History,
    instant: Instant,
    /// The first event that has not happened.
    next_event: EventId,
}

/// The content of one tile.
struct Status {
    /// Names the state, in words that stay the same while it lasts.
    state: String,
    /// The state with its growing count or time, if it has one.
    counted: Option<String>,
    note: Option<String>,
    severity: Severity,
}

impl Status {
    fn new(severity: Severity, state: String) -> Status {
        Status {
            state,
            counted: None,
            note: None,
            severity,
        }
    }
}

impl<'a> Present<'a> {
    pub fn new(text: &'a Text, result: &'a RunResult, instant: Instant) -> Present<'a> {
        Present {
            text,
            result,
            history: result.history(),
            instant,
            next_event: EventId(result.run.events_before(instant) as u32),
        }
    }

    /// One of the answer's tiles, such as "Writes: stopped for 3 s".
    pub fn tile(self, part: Part) -> PartText {
        let (name, status) = self.named_status(part);
        PartText {
            name,
            value: status.counted.unwrap_or(status.state),
            note: status.note.unwrap_or_default(),
            severity: status.severity,
        }
    }

    /// A tile for screen readers, such as "Writes: stopped". It changes only with the state.
    pub fn announcement(self, part: Part) -> String {
        let (name, status) = self.named_status(part);
        say!(self.text, AnswerLine, name, value = status.state)
    }

    /// The facts whose events have happened.
    fn so_far<T: Copy>(self, facts: &[(EventId, T)]) -> Vec<T> {
        let past = facts.iter().filter(|(event, _)| *event < self.next_event);
        past.map(|(_, fact)| *fact).collect()
    }

    fn named_status(self, part: Part) -> (String, Status) {
        let text = self.text;
        match part {
            Part::Data => (say!(text, AnswerData), self.data()),
            Part::Copies => (say!(text, AnswerCopies), self.copies()),
            Part::Writes => (say!(text, AnswerWrites), self.writes()),
            Part::Reads => (say!(text, AnswerReads), self.reads()),
        }
    }

    fn data(self) -> Status {
        let text = self.text;
        let losses = &self.result.summary.losses;
        let n = losses.count_before(self.next_event);
        if n > 0 {
            let lost = self.so_far(&losses.records);
            let records = Arg::RecordList(&lost);
            return Status {
                counted: Some(say!(text, AnswerLostCount, n)),
                note: (!lost.is_empty()).then(|| say!(text, LiveLostRecords, records)),
                ..Status::new(Severity::Loss, say!(text, LiveLost))
            };
        }
        if let Some(is_commit) = losses.marker_before(self.next_event) {
            let marker = if is_commit {
                say!(text, AnswerCommitMarkerLost)
            } else {
                say!(text, AnswerAbortMarkerLost)
            };
            return Status::new(Severity::Loss, marker);
        }

        let duplicated = self.so_far(&self.history.duplicated);
        if duplicated.is_empty() {
            return Status::new(Severity::Good, say!(text, LiveNoLoss));
        }
        let records = Arg::RecordList(&duplicated);
        Status::new(Severity::Warning, say!(text, AnswerDuplicated, records))
    }

    fn copies(self) -> Status {
        let text = self.text;
        let Some(copies) = self.history.fewest_copies_before(self.next_event) else {
            return Status::new(Severity::Neutral, say!(text, LiveNoAck));
        };
        let state = say!(
            text,
            AnswerCopiesOf,
            n = copies.fewest,
            total = copies.replicas
        );
        Status::new(copies.severity(), state)
    }
}
