//! The short answer: one result and its reason. The lab and `answer=short` share it.

use highwater_diagram::side::Side;
use highwater_i18n::answer::{self, Part, PartText, Severity};
use highwater_i18n::prevention::traffic_name;
use highwater_i18n::{Text, say};
use highwater_summary::flip::Interruption;
use highwater_summary::prevention::Traffic;
use highwater_summary::trial::AnswerDiff;
use highwater_summary::{Finding, NoteFinding, Service};

use crate::session::present::Present;
use crate::session::{RunResult, Session};

/// One tile of a session's runs, and why it says what it does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShortAnswer {
    /// The result of run A, and of any run B.
    pub results: Vec<(String, Severity)>,
    /// One line on the clients that are not the result. A figure and a comparison have none.
    pub clients: String,
    /// The sentences of the cause, or of the reply to a flip.
    pub reason: Vec<String>,
    /// Whether a count in the reason grows as live play goes on. Screen readers must not hear each.
    pub is_counting: bool,
}

impl ShortAnswer {
    /// The lab's answer, whose results are headlines.
    pub fn for_lab(text: &Text, session: &Session) -> ShortAnswer {
        let part = main_part(text, session);
        let result = |run| {
            let tile = session.tile_of_run(text, run, part);
            (headline(text, &tile, part), tile.severity)
        };

        ShortAnswer {
            results: session.runs().map(result).collect(),
            clients: describe_clients(text, session, part),
            reason: reply(text, session).unwrap_or_else(|| cause_of_runs(text, session)),
            is_counting: is_counting(text, session),
        }
    }

    /// A figure's answer. Each result is a whole tile on one line.
    pub fn for_figure(text: &Text, session: &Session) -> ShortAnswer {
        let part = main_part(text, session);
        let result = |run| {
            let tile = session.tile_of_run(text, run, part);
            (tile.line(text), tile.severity)
        };

        // A figure has no control for the hint to send a record.
        let own = session.result();
        let has_reason = session.compared().is_none()
            && own.answer().reasons != [Finding::Note(NoteFinding::SendHint)];
        let reason = if has_reason {
            let statement = || main_statement(text, session, own).into_iter().collect();
            reply(text, session).unwrap_or_else(statement)
        } else {
            Vec::new()
        };
        ShortAnswer {
            results: session.runs().map(result).collect(),
            clients: String::new(),
            reason,
            is_counting: is_counting(text, session),
        }
    }
}

/// Chooses the tile that is the result.
fn main_part(text: &Text, session: &Session) -> Part {
    let worst_of = |parts: &[Part], severity| {
        let has_it = |part| {
            let mut tiles = session.runs().map(|it| session.tile_of_run(text, it, part));
            tiles.any(|tile| tile.severity == severity)
        };
        parts.iter().copied().find(|part| has_it(*part))
    };

    if let Some(now) = session.present() {
        let harm = [Severity::Loss, Severity::Warning]
            .into_iter()
            .find_map(|severity| worst_of(&[Part::Data], severity));
        let is_stopped = |service| {
            let mut runs = session.runs().filter_map(|it| it.known_until(Some(now)));
            runs.any(|it| matches!(it.interruption(service), Interruption::Stopped(_)))
        };
        let mut clients = [Service::Writes, Service::Reads].into_iter();
        let stopped = || clients.find(|it| is_stopped(*it)).map(Part::from);
        return harm.or_else(stopped).unwrap_or(Part::Data);
    }

    // A lesser problem would suggest that the data is safe, which errors leave unknown.
    let parts = AnswerDiff::PARTS_BY_SERIOUSNESS;
    if !session.errors().is_empty() {
        return worst_of(&parts, Severity::Loss).unwrap_or(Part::Data);
    }

    let changed = || Some(session.flip()?.part);
    worst_of(&parts, Severity::Loss)
        .or_else(changed)
        .or_else(|| worst_of(&parts, Severity::Warning))
        .unwrap_or(Part::Data)
}

/// A tile without its note. Data needs no heading, unless it says no more than "unknown".
fn headline(text: &Text, tile: &PartText, part: Part) -> String {
    let PartText { name, value, .. } = tile;
    if *value == say!(text, AnswerIncomplete) {
        return tile.line(text);
    }

    // "m2" is a name.
    let is_name = value
        .strip_prefix('m')
        .is_some_and(|rest| rest.starts_with(|next: char| next.is_ascii_digit()));
    match part {
        Part::Data if is_name => value.clone(),
        Part::Data => say!(text, AnswerHeadline, value),
        _ => say!(text, AnswerLine, name, value),
    }
}

fn describe_clients(text: &Text, session: &Session, result: Part) -> String {
    if session.compared().is_some() || !session.errors().is_empty() {
        return String::new();
    }

    let line = |name: &str, value: &str| say!(text, AnswerLine, name, value);
    let [writes, reads] = [Part::Writes, Part::Reads]
        .map(|part| (part != result).then(|| session.tile_of_run(text, session.result(), part)));
    match (writes, reads) {
        (Some(writes), Some(reads)) if writes.value == reads.value => {
            let both = say!(text, AnswerHeadline, value = traffic_name(Traffic::Both));
            line(&both, &writes.value)
        }
        (writes, reads) => {
            let tiles = writes.into_iter().chain(reads);
            let lines: Vec<String> = tiles.map(|it| line(&it.name, &it.value)).collect();
            lines.join(" · ")
        }
    }
}

/// The reply to a flip, which takes the place of the cause. A script with errors has neither.
fn reply(text: &Text, session: &Session) -> Option<Vec<String>> {
    let reply = session.flip_reply(text);
    (!reply.is_empty() || !session.errors().is_empty()).then_some(reply)
}

/// The cause of the session's runs. Runs with different causes get one statement each.
fn cause_of_runs(text: &Text, session: &Session) -> Vec<String> {
    let own = main_sentences(text, session, session.result());
    let other = session.compared();
    if other.is_none_or(|b| main_sentences(text, session, &b.result) == own) {
        return own;
    }

    let lines = Side::enumerate(session.runs()).filter_map(|(side, result)| {
        let statement = main_statement(text, session, result)?;
        Some(say!(text, InRun, run = side.letter(), text = statement))
    });
    lines.collect()
}

fn main_sentences(text: &Text, session: &Session, run: &RunResult) -> Vec<String> {
    let Some(now) = session.present() else {
        return answer::main_sentences(text, run.answer());
    };
    let sentences = Present::new(text, run, now).cause().into_iter();
    sentences.take(answer::MAX_SHORT_SENTENCES).collect()
}

fn main_statement(text: &Text, session: &Session, run: &RunResult) -> Option<String> {
    if session.present().is_some() {
        main_sentences(text, session, run).into_iter().next()
    } else {
        answer::main_statement(text, run.answer())
    }
}

fn is_counting(text: &Text, session: &Session) -> bool {
    let Some(now) = session.present() else {
        return false;
    };
    match session.flip() {
        Some(flip) => flip.can_grow(),
        None => session
            .runs()
            .any(|run| Present::new(text, run, now).is_counting()),
    }
}
