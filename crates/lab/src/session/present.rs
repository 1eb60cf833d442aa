//! Describes one instant of live play: the answer's tiles, the entries, the caption and the announcements for
//! screen readers. None of them mentions anything later.

mod caption;
mod service;

use highwater_core::kafka::ids::EventId;
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::Instant;
use highwater_i18n::answer::{Part, PartText};
use highwater_i18n::{Arg, Text, say};
use highwater_summary::results::{Harm, Results};
use highwater_summary::{History, Service, ServiceState};

use super::RunResult;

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

/// The words of one tile.
struct Status {
    /// Names the state, in words that stay the same while it lasts.
    state: String,
    /// The state with its growing count or time, if it has one.
    counted: Option<String>,
    note: Option<String>,
}

impl Status {
    fn new(state: String) -> Status {
        Status {
            state,
            counted: None,
            note: None,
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
        let results = self.result.results(Some(self.instant));
        let (name, status) = self.named_status(&results, part);
        PartText {
            name,
            value: status.counted.unwrap_or(status.state),
            note: status.note.unwrap_or_default(),
            severity: results.severity(part),
        }
    }

    /// A tile for screen readers, such as "Writes: stopped". It changes only with the state.
    pub fn announcement(self, part: Part) -> String {
        let results = self.result.results(Some(self.instant));
        let (name, status) = self.named_status(&results, part);
        say!(self.text, AnswerLine, name, value = status.state)
    }

    /// Whether nothing has gone wrong yet. A view with buttons then suggests a fault to try.
    pub fn is_before_any_fault(self) -> bool {
        let index = self.result.index();
        let faults = index.spans_until(self.next_event.0, |status| {
            let mut replicas = status.partition.replicas.iter();
            let has_fault = replicas.any(|id| status.fault_of(*id).is_some());
            (has_fault || status.controller_down).then_some(())
        });
        faults.is_empty() && self.is_running()
    }

    fn is_running(self) -> bool {
        [Service::Writes, Service::Reads]
            .iter()
            .all(|service| self.history.state(*service, self.instant.at) == ServiceState::Running)
    }

    /// Says what `acks` waits for, while there is nothing else to tell.
    pub fn describe_acks(self) -> String {
        match self.result.run.scenario.settings.acks {
            Acks::All => say!(self.text, NowAcksAll),
            Acks::Leader => say!(self.text, NowAcksLeader),
            Acks::None => say!(self.text, NowAcksNone),
        }
    }

    /// The facts whose events have happened.
    fn so_far<T: Copy>(self, facts: &[(EventId, T)]) -> Vec<T> {
        let past = facts.iter().filter(|(event, _)| *event < self.next_event);
        past.map(|(_, fact)| *fact).collect()
    }

    fn named_status(self, results: &Results, part: Part) -> (String, Status) {
        let text = self.text;
        match part {
            Part::Data => (say!(text, AnswerData), self.data(results)),
            Part::Copies => (say!(text, AnswerCopies), self.copies(results)),
            Part::Writes => (say!(text, AnswerWrites), self.writes(results)),
            Part::Reads => (say!(text, AnswerReads), self.reads(results)),
        }
    }

    fn data(self, results: &Results) -> Status {
        let text = self.text;
        let losses = &self.result.summary.losses;
        Status::new(match results.harms.worst() {
            Some(Harm::Lost) => {
                let n = results.harms.count(Harm::Lost);
                let lost = self.so_far(&losses.records);
                let records = Arg::RecordList(&lost);
                return Status {
                    state: say!(text, LiveLost),
                    counted: Some(say!(text, AnswerLostCount, n)),
                    note: (!lost.is_empty()).then(|| say!(text, LiveLostRecords, records)),
                };
            }
            Some(Harm::MarkerLost) if losses.marker_before(self.next_event) == Some(true) => {
                say!(text, AnswerCommitMarkerLost)
            }
            Some(Harm::MarkerLost) => say!(text, AnswerAbortMarkerLost),
            Some(_) => {
                let duplicated = self.so_far(&self.history.duplicated);
                let records = Arg::RecordList(&duplicated);
                say!(text, AnswerDuplicated, records)
            }
            None => say!(text, LiveNoLoss),
        })
    }

    fn copies(self, results: &Results) -> Status {
        let text = self.text;
        Status::new(match results.copies {
            Some(it) => say!(text, AnswerCopiesOf, n = it.fewest, total = it.replicas),
            None => say!(text, LiveNoAck),
        })
    }
}
