//! The words that explain a run: its entries, and the lines that follow them.

use highwater_core::kafka::ids::EventId;
use highwater_core::sim::Instant;
use highwater_i18n::entry::{self, EntryText, describe_key_entry, describe_list};
use highwater_i18n::headline::paragraph;
use highwater_i18n::{Text, say};
use highwater_summary::entry::EntryList;
use highwater_summary::forecast::OpenWait;
use highwater_summary::{Finding, NoteFinding, Part};

use crate::session::present::Present;
use crate::session::{RunResult, Session};

/// With more entries, the full verdict lists only those of the result.
const MAX_FULL_ENTRIES: usize = 30;

/// A cause as translated text. Each function here describes the `present` of live play if there is
/// one, and else the whole run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cause {
    /// The reply to a flip. It stands above the rest, and replaces it where there is little room.
    pub reply: Vec<String>,
    /// The key entry, if a reply that replaces the rest would not mention a bad result.
    pub lead: Option<String>,
    pub entries: Vec<EntryText>,
    /// The key entry with its deciding setting, which replaces a list that does not fit.
    pub key: Option<String>,
    /// The sentences without a time.
    pub lines: Vec<String>,
}

impl Cause {
    pub fn of_lines(lines: Vec<String>) -> Cause {
        Cause {
            lines,
            ..Cause::default()
        }
    }

    /// The list of the tile of `part`, or in live play of the present incident.
    pub fn of_result(text: &Text, run: &RunResult, present: Option<Instant>, part: Part) -> Cause {
        if present.is_some() {
            let list = list(run, present, part);
            let key = statement(text, run, present, part);
            if list.entries.is_empty() {
                return Cause::of_lines(key.into_iter().collect());
            }
            return Cause {
                entries: describe_list(text, &list),
                key,
                ..Cause::default()
            };
        }

        let mut explanation = run.answer().explain(part);
        // The tile counts the failed sends, and the full verdict explains them.
        let lead = usize::from(explanation.is_led_by_finding || explanation.list.key.is_none());
        let closing = explanation.closing.iter().enumerate();
        let closing =
            closing.filter(|(index, it)| *index < lead || !matches!(it, Finding::Failure(_)));
        explanation
            .list
            .key
            .take_if(|_| explanation.is_led_by_finding);
        Cause {
            entries: describe_list(text, &explanation.list),
            key: describe_key_entry(text, &explanation.list),
            lines: closing.map(|(_, it)| paragraph(text, it)).collect(),
            ..Cause::default()
        }
    }

    /// The list for the data and both clients, and every finding.
    pub fn in_full(text: &Text, run: &RunResult, present: Option<Instant>) -> Cause {
        let answer = run.answer();
        let (mut list, mut lines) = match present {
            Some(now) => (run.entries_until(now), Vec::new()),
            None => (answer.entries.clone(), run.headline(text).details),
        };

        let n = list.entries.len();
        if n > MAX_FULL_ENTRIES {
            list = match present {
                Some(_) => list.of_latest_incident(),
                None => answer.explain(answer.main_part()).list,
            };
            lines.insert(0, say!(text, EntriesInStory, n));
        }
        Cause {
            entries: describe_list(text, &list),
            lines,
            ..Cause::default()
        }
    }

    /// The entries with their times, as one paragraph.
    pub fn run_on(&self, text: &Text) -> String {
        let timed =
            |it: &EntryText| say!(text, AnswerLine, name = it.time(), value = it.words(text));
        text.sentences(self.entries.iter().map(timed))
    }
}

/// The entries of the tile of `part`, or in live play of the present incident.
pub fn list(run: &RunResult, present: Option<Instant>, part: Part) -> EntryList {
    match present {
        Some(now) => run.entries_until(now).of_latest_incident(),
        None => run.answer().explain(part).list,
    }
}

/// The cause of the tile of `part` in one statement, for a place that has no room for a list.
pub fn statement(
    text: &Text,
    run: &RunResult,
    present: Option<Instant>,
    part: Part,
) -> Option<String> {
    let Some(now) = present else {
        // A figure has no control for the hint to send a record.
        let is_hint = run.answer().closing == [Finding::Note(NoteFinding::SendHint)];
        return entry::main_statement(text, run.answer(), part).filter(|_| !is_hint);
    };

    let entries = run.entries_until(now);
    let loss = (part == Part::Data).then(|| describe_key_entry(text, &entries.of_losses()));
    let newest = || describe_key_entry(text, &entries.of_latest_incident());
    loss.flatten()
        .or_else(newest)
        .or_else(|| Some(Present::new(text, run, now).describe_acks()))
}

impl RunResult {
    /// Every entry that live play knows at `now`.
    pub fn entries_until(&self, now: Instant) -> EntryList {
        let next_event = EventId(self.run.events_before(now) as u32);
        let losses = &self.summary.losses;
        self.answer().entries.until(losses, now.at, next_event)
    }
}

impl Session {
    /// The wait of a single run whose end a forecast should tell.
    pub fn open_wait(&self) -> Option<OpenWait> {
        if self.compared().is_some() || !self.errors().is_empty() {
            return None;
        }
        match self.present() {
            Some(now) => OpenWait::in_live_play(&self.result().entries_until(now).entries),
            None => OpenWait::at_end(self.result().answer()),
        }
    }
}

/// Whether a count of lost records grows with every send. Screen readers must not hear each one.
pub fn is_counting(run: &RunResult, now: Instant) -> bool {
    let mut losses = run.answer().entries.effects().filter_map(|it| it.loss());
    losses.any(|loss| loss.written.is_none() && loss.period.contains(now.at))
}
