//! The short answer: one result and its reason. The lab and `answer=short` share it.

use highwater_diagram::charts::Chip;
use highwater_diagram::side::Side;
use highwater_i18n::answer::{Part, PartText, Severity};
use highwater_i18n::prevention::traffic_name;
use highwater_i18n::{Text, say};
use highwater_summary::Service;
use highwater_summary::flip::Flip;
use highwater_summary::forecast::OpenWait;
use highwater_summary::prevention::Traffic;
use highwater_summary::results::{Harm, Interruption, Results};

use crate::cause::{self, Cause};
use crate::figure::AnswerLength;
use crate::session::{RunResult, Session};

/// One tile of a session's runs, and why it says what it does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShortAnswer {
    /// The result of run A, and of any run B.
    pub results: Vec<(String, Severity)>,
    /// One line on the clients that are not the result. A figure and a comparison have none.
    pub clients: String,
    /// The cause, and the reply to a flip.
    pub reason: Cause,
    /// The wait whose forecast follows the reason.
    pub open_wait: Option<OpenWait>,
    /// Whether a count in the reason grows as live play goes on. Screen readers must not hear each.
    pub is_counting: bool,
    /// Whether the session has a [flip](Session::flip).
    pub has_reply: bool,
}

impl ShortAnswer {
    /// The lab's answer, whose results are headlines.
    pub fn for_lab(text: &Text, session: &Session) -> ShortAnswer {
        let flip = session.flip();
        let part = main_part(session, flip.as_ref());
        let result = |run| {
            let tile = session.tile_of_run(text, run, part);
            (headline(text, session, run, &tile, part), tile.severity)
        };

        ShortAnswer {
            results: session.runs().map(result).collect(),
            clients: describe_clients(text, session, part),
            reason: explain(text, session, flip.as_ref(), part),
            open_wait: session.open_wait(),
            is_counting: is_counting(session, flip.as_ref()),
            has_reply: flip.is_some(),
        }
    }

    /// A figure's answer. Each result is a whole tile on one line.
    pub fn for_figure(text: &Text, session: &Session, length: AnswerLength) -> ShortAnswer {
        let flip = session.flip();
        let part = main_part(session, flip.as_ref());
        let result = |run| {
            let tile = session.tile_of_run(text, run, part);
            (tile.line(text), tile.severity)
        };

        let has_list = length == AnswerLength::Why;
        let reason = if session.compared().is_some() {
            Cause::default()
        } else if has_list || !session.errors().is_empty() {
            explain(text, session, flip.as_ref(), part)
        } else if flip.is_some() {
            let Cause { lead, reply, .. } = explain(text, session, flip.as_ref(), part);
            Cause::of_lines(lead.into_iter().chain(reply).collect())
        } else {
            let key = cause::statement(text, session.result(), session.present(), part);
            Cause::of_lines(key.into_iter().collect())
        };
        // A published `answer=short` has no room for another line.
        let has_forecast = has_list || (session.is_live() && flip.is_none());
        ShortAnswer {
            results: session.runs().map(result).collect(),
            clients: String::new(),
            reason,
            open_wait: has_forecast.then(|| session.open_wait()).flatten(),
            is_counting: is_counting(session, flip.as_ref()),
            has_reply: flip.is_some(),
        }
    }
}

impl Session {
    /// The times of the answer's list, for Charts. `None` if the answer has no list.
    pub fn chips(&self) -> Option<Vec<Chip>> {
        if self.compared().is_some() || !self.errors().is_empty() {
            return None;
        }
        let part = main_part(self, self.flip().as_ref());
        let list = cause::list(self.result(), self.present(), part);
        Some(Chip::of_list(&list))
    }
}

/// Chooses the tile that is the result: a red one, else the one that `flip` changed most, else an
/// amber one. In live play it is harm to the data, else a client that is stopped now.
fn main_part(session: &Session, flip: Option<&Flip>) -> Part {
    let present = session.present();
    let runs: Vec<Results> = session.runs().map(|it| it.results(present)).collect();
    let rank = |part: &Part| runs.iter().filter_map(|it| it.rank(*part)).max();
    let worst = Part::ALL
        .into_iter()
        .filter(|it| rank(it).is_some())
        .max_by_key(rank);
    let red = worst.filter(|part| runs.iter().any(|it| it.severity(*part) == Severity::Loss));

    let part = if !session.errors().is_empty() {
        None
    } else if present.is_some() {
        let is_stopped = |service| {
            let mut interruptions = runs.iter().map(|it| it.interruption(service));
            interruptions.any(|it| matches!(it, Interruption::Stopped(_)))
        };
        let is_harmed = runs.iter().any(|it| it.harms.worst().is_some());
        let mut clients = [Service::Writes, Service::Reads].into_iter();
        let stopped = clients.find(|it| !is_harmed && is_stopped(*it));
        stopped.map(Part::from)
    } else {
        red.or(flip.map(Flip::part)).or(worst)
    };
    part.unwrap_or(Part::Data)
}

/// A tile without its note. Data needs no heading, unless it says no more than "unknown".
fn headline(
    text: &Text,
    session: &Session,
    run: &RunResult,
    tile: &PartText,
    part: Part,
) -> String {
    let results = run.results(session.present());
    if !session.errors().is_empty() || (part == Part::Data && results.is_unknown) {
        return tile.line(text);
    }

    // A loss that the last change of settings left alone reads "Still 14 records lost".
    let n = results.harms.count(Harm::Lost);
    let lost_before = || {
        let before = session.run_before_change()?.results(session.present());
        Some(before.harms.count(Harm::Lost))
    };
    if part == Part::Data && n > 0 && lost_before() == Some(n) {
        return say!(text, AnswerStillLost, n);
    }

    let PartText { name, value, .. } = tile;
    match (part, results.harms.worst()) {
        (Part::Data, None | Some(Harm::MarkerLost | Harm::LogsDiffer)) => {
            say!(text, AnswerHeadline, value)
        }
        // These begin with a count, or with a name such as "m2", which takes no capital.
        (Part::Data, Some(_)) => value.clone(),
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

/// The cause of the tile of `part`, and the reply to any `flip`.
fn explain(text: &Text, session: &Session, flip: Option<&Flip>, part: Part) -> Cause {
    if !session.errors().is_empty() {
        return Cause::default();
    }

    let mut cause = cause_of_runs(text, session, part);
    if let Some(flip) = flip {
        // A reply that does not mention a bad result would pass for its cause.
        let run = session.compared().map_or(session.result(), |b| &b.result);
        let is_bad = run.results(session.present()).severity(part) >= Severity::Warning;
        if is_bad && flip.gain_and_price().all(|it| it.part() != part) {
            cause.lead = cause::statement(text, run, session.present(), part);
        }
        cause.reply = session.describe_flip(text, flip);
    }
    cause
}

/// The cause of the session's runs. Runs with different causes get one statement each.
fn cause_of_runs(text: &Text, session: &Session, part: Part) -> Cause {
    let present = session.present();
    let Some(b) = session.compared() else {
        return Cause::of_result(text, session.result(), present, part);
    };

    let statements =
        [session.result(), &b.result].map(|run| cause::statement(text, run, present, part));
    let lines = match statements {
        [a, b] if a == b => a.into_iter().collect(),
        both => Side::enumerate(both)
            .filter_map(|(side, words)| Some(say!(text, InRun, run = side.letter(), text = words?)))
            .collect(),
    };
    Cause::of_lines(lines)
}

fn is_counting(session: &Session, flip: Option<&Flip>) -> bool {
    let Some(now) = session.present() else {
        return false;
    };
    match flip {
        Some(flip) => flip.can_grow(),
        None => session.runs().any(|run| cause::is_counting(run, now)),
    }
}
