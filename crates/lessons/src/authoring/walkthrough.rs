//! Resolves and checks the `walkthrough` lists of a step.
//!
//! A walkthrough ties each sentence to a *moment*: an instant and a subject to highlight. Moments
//! must be in order. The *lead-up* is the sentences before the step's question, and the rest tell
//! the outcome.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::sim::Instant;
use highwater_diagram::cluster::history;
use highwater_diagram::side::Side;
use highwater_lab::session::RunResult;
use toml::Spanned;

use super::diagnostic::Source;
use super::question::{AnswerKey, QuestionKind};
use super::requests::{Requests, response_to};
use super::spec::{self, Expression};
use crate::clip::LessonClip;
use crate::query::{Mismatch, Query, anchor, eval};
use crate::walkthrough::{Item, MAX_SENTENCES, Moment, Subject, Walkthrough};

/// The one or two runs of a step.
pub struct StepRuns<'a> {
    pub names: &'a [String],
    pub results: &'a [&'a RunResult],
}

/// Resolves the sentences of a step that opens at `opening`, and asks its question, if any, at
/// `question`.
pub fn resolve(
    spec: &spec::Step,
    runs: &StepRuns<'_>,
    opening: Instant,
    question: Option<Instant>,
    key: Option<&AnswerKey>,
    source: &mut Source,
) -> Option<Walkthrough> {
    let last = spec.sentences().last()?;
    if let Some(excess) = spec.sentences().nth(MAX_SENTENCES) {
        let found = format!("{} sentences", spec.sentences().count());
        let expected = format!("at most {MAX_SENTENCES} in a step");
        source.error_at(excess, Mismatch::new(found, expected));
    }
    if let (Some(until), None) = (&spec.until, &spec.ask) {
        source.error_at(until, "the last sentence of `walkthrough` replaces `until`");
    }

    let (lead_up, opening) = match question {
        Some(question) if spec.walkthrough.is_empty() => (0, question),
        Some(_) => (spec.walkthrough.len(), opening),
        None => (0, opening),
    };
    let question_limit = question.map(|instant| Limit {
        instant,
        name: "the question",
    });
    let mut earliest = Limit {
        instant: opening,
        name: "the step's opening",
    };

    let mut moments = Vec::new();
    for (index, sentence) in spec.sentences().enumerate() {
        if index == lead_up
            && let Some(question) = question_limit
        {
            earliest = question;
        }

        let mut moment = runs.moment(sentence, earliest.instant, source)?;
        let mut at = runs.settle(moment.at);
        if at < earliest.instant {
            source.error_at(sentence, misplaced(moment.at, "earlier", earliest));
            return None;
        }
        if index < lead_up
            && let Some(question) = question_limit
        {
            if at > runs.settle(question.instant) {
                source.error_at(sentence, misplaced(at, "later", question));
                return None;
            }
            at = at.min(question.instant);
        }

        moment.at = at;
        earliest = Limit {
            instant: at,
            name: "the previous sentence",
        };
        moments.push(moment);
    }

    // The sentences that tell the outcome must leave something to play.
    if lead_up < moments.len() && earliest.instant == question.unwrap_or(opening) {
        let found = format!("{}ms", earliest.instant.at.0);
        let expected = "a last moment after the one at which the step waits";
        source.error_at(last, Mismatch::new(found, expected));
    }

    let answer = key.and_then(|key| answer_position(key, &moments[lead_up..], runs.results[0]));
    Some(Walkthrough {
        opening,
        moments,
        lead_up,
        answer: answer.map(|position| lead_up + position),
    })
}

/// Finds the moment that shows a question's answer: the first to reach the instant that it is
/// about, or else the last.
fn answer_position(key: &AnswerKey, outcome: &[Moment], result: &RunResult) -> Option<usize> {
    let position = outcome
        .iter()
        .position(|moment| moment.at >= key.at)
        .or(outcome.len().checked_sub(1))?;

    // The run may have another value at that moment than at the question's instant.
    let at = outcome[position].at;
    let agrees =
        |query: &Query| eval::value(result, at, query) == eval::value(result, key.at, query);
    let shows_answer = match &key.kind {
        // An order takes several sentences.
        QuestionKind::Order => false,
        QuestionKind::Broker => agrees(&"leader".parse().ok()?),
        kind => kind.query().is_none_or(agrees),
    };
    shows_answer.then_some(position)
}

/// The earliest or latest instant that a sentence may have, and its name in an error message.
#[derive(Clone, Copy)]
struct Limit {
    instant: Instant,
    name: &'static str,
}

/// The error for a moment that is "earlier" or "later" than `limit`. Within one millisecond, it
/// tells the two apart by their events.
fn misplaced(found: Instant, direction: &str, limit: Limit) -> Mismatch {
    let name = limit.name;
    let [found, limit] = [found, limit.instant].map(|instant| {
        if found.at != limit.instant.at {
            format!("{}ms", instant.at.0)
        } else if instant == Instant::end_of(instant.at) {
            format!("the end of {}ms", instant.at.0)
        } else {
            format!("event {} of {}ms", instant.position, instant.at.0)
        }
    });
    Mismatch::new(
        found,
        format!("a moment no {direction} than {name}, at {limit}"),
    )
}

/// Reports each sentence whose subject the step's picture does not show at its moment.
pub fn check_subjects(
    spec: &spec::Step,
    clip: &LessonClip,
    runs: &[&RunResult],
    source: &mut Source,
) {
    let Some(walkthrough) = &clip.walkthrough else {
        return;
    };

    for (index, (sentence, moment)) in spec.sentences().zip(&walkthrough.moments).enumerate() {
        if !clip.is_animated() {
            return source.error_at(
                sentence,
                "`walkthrough` needs \"cluster\" as the first view",
            );
        }

        let parts = clip.cluster_parts_at(index < walkthrough.lead_up, moment.at);
        let mut own = Side::enumerate(runs.iter()).filter(|(side, _)| moment.is_in(*side));
        let is_drawn = own.all(|(_, result)| {
            let snapshot = result.cluster_snapshot(moment.at, runs.len() > 1);
            moment.is_drawn(&result.run, &snapshot, parts)
        });
        if !is_drawn {
            let (found, rule) = match &sentence.get_ref().subject {
                Some(subject) => (
                    subject.get_ref().as_str(),
                    "a node needs its part, and a record needs a cell of its own",
                ),
                None => (
                    "a message",
                    "it needs `messages` and both of its nodes in `parts`, and must not show a value that the question hides",
                ),
            };
            let at = moment.at.at.0;
            let expected = format!("a subject that is drawn at {at}ms: {rule}");
            source.error_at(sentence, Mismatch::new(found, expected));
        }
    }
}

impl StepRuns<'_> {
    fn moment(
        &self,
        sentence: &Spanned<spec::Sentence>,
        previous: Instant,
        source: &mut Source,
    ) -> Option<Moment> {
        let spec::Sentence {
            at,
            subject,
            request,
            response,
            ..
        } = sentence.get_ref();
        match (at, subject, request, response) {
            (Some(at), Some(subject), None, None) => {
                let (side, at) = source.take(at, self.instant(at))?;
                let names = subject.get_ref().split(' ');
                let items = source.take(subject, names.map(item).collect::<Result<_, _>>())?;
                Some(Moment {
                    at,
                    side,
                    subject: Subject::Items(items),
                })
            }
            (None, None, Some(name), None) | (None, None, None, Some(name)) => {
                self.message(name, response.is_some(), previous, source)
            }
            _ => {
                let message =
                    "a sentence needs `at` with `subject`, or `request` alone, or `response` alone";
                source.error_at(sentence, message);
                None
            }
        }
    }

    /// The arrival or loss of a request, or of the response to it.
    fn message(
        &self,
        name: &spec::RequestName,
        is_response: bool,
        previous: Instant,
        source: &mut Source,
    ) -> Option<Moment> {
        let requests = Requests::parse(&name.api, &name.from, source)?;
        let (side, at) = match &name.at {
            Some(at) => source.take(at, self.instant(at))?,
            None => (None, previous),
        };
        let side = side.unwrap_or(Side::A);
        let run = &self.results[side].run;
        let exchange = requests.find(run, at).ok_or_else(|| requests.not_found());
        let request = &run.messages[source.take(&name.from, exchange)?.request];

        let (record, expected) = if is_response {
            (
                response_to(run, request),
                "one whose response arrives or is lost",
            )
        } else {
            (Some(request), "one that arrives or is lost")
        };
        let end = record.and_then(|record| Some((record.id, record.end_event?)));
        let found = format!("the request sent at {}ms", request.sent_at.0);
        let (id, end) = source.take(&name.api, end.ok_or(Mismatch::new(found, expected)))?;

        Some(Moment {
            at: run.after(end),
            side: Some(side),
            subject: Subject::Message(id.0 as usize),
        })
    }

    /// Splits `B: truncated 2` into the side of the run, if one is named, and the rest.
    pub fn split_run<'t>(&self, text: &'t str) -> Result<(Option<Side>, &'t str), Mismatch> {
        let Some((run, rest)) = text.split_once(':') else {
            return Ok((None, text));
        };

        let expected = format!("a run of this step: {}", self.names.join(", "));
        let side = Side::of_runs(self.names.len()).find(|side| self.names[*side] == run.trim());
        Ok((Some(side.ok_or(Mismatch::new(run, expected))?), rest.trim()))
    }

    /// Reads `truncated 2` or `B: truncated 2`. Returns the side of the run if it is named.
    fn instant(&self, expression: &Expression) -> Result<(Option<Side>, Instant), Mismatch> {
        let text = expression.get_ref().as_str();
        let (side, name) = self.split_run(text)?;
        let instant = anchor::instant(self.results[side.unwrap_or(Side::A)], name)?;

        let ends = self.results.iter().map(|result| result.run.end);
        let end = ends.max().unwrap_or_default();
        if instant.at > end {
            let expected = format!("a moment of the run, which ends at {}ms", end.0);
            return Err(Mismatch::new(text, expected));
        }
        Ok((side, instant))
    }

    /// Moves an instant past the events that its picture already shows, so that instants with one
    /// picture are equal.
    fn settle(&self, instant: Instant) -> Instant {
        match self.results {
            [result] => {
                let last = history::events(&result.run, instant).last();
                let settled = last.map_or(instant, |event| result.run.after(event.id));
                settled.max(instant).min(result.end())
            }
            // Two runs may order the events of one millisecond differently.
            _ => {
                let end = self.results.iter().map(|result| result.end()).max();
                Instant::end_of(instant.at).min(end.unwrap_or(instant))
            }
        }
    }
}

fn item(name: &str) -> Result<Item, Mismatch> {
    let item = match (name, name.split_once('@')) {
        ("producer", _) => Some(Item::Producer),
        ("consumer", _) => Some(Item::Consumer),
        ("controller", _) => Some(Item::Controller),
        (_, Some((record, broker))) => anchor::record_number(record)
            .zip(broker.parse().ok())
            .map(|(number, broker)| Item::Record(number, Some(BrokerId(broker)))),
        (_, None) => match anchor::record_number(name) {
            Some(number) => Some(Item::Record(number, None)),
            None => name.parse().ok().map(BrokerId).map(Item::Broker),
        },
    };
    let expected =
        "producer, consumer, controller, a broker's id, or a record such as `m2` or `m2@3`";
    item.ok_or_else(|| Mismatch::new(name, expected))
}
