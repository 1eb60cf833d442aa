//! Computes the choices and the solution of a lesson's question from its run.
//!
//! Saved answers are choice indices, so the order of the choices must stay as it is.

use std::fmt;

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::ids::{BrokerId, EventId, Millis};
use highwater_core::scenario::time;
use highwater_core::sim::{Instant, RecordVerdict};
use highwater_lab::question::Mode;
use highwater_lab::session::RunResult;
use toml::Spanned;

use super::claim::{self, Runs};
use super::diagnostic::Source;
use super::offset_choices::offset_choices;
use super::spec::{self, Ask, Expression};
use crate::query::eval::{self, OUTCOMES, outcome_word};
use crate::query::{Fact, Mismatch, Query, Value, anchor, fetch, value};

/// The kind of value that a question asks the reader to predict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum QuestionKind {
    /// The offset that this query returns.
    Offset(Query),
    /// The record that has a fact, such as `lost`.
    Record(Query),
    /// Whether a record is kept or lost.
    Fate,
    /// The response to a produce request.
    Answer,
    /// The response to a fetch.
    Reply,
    /// The order of several events.
    Order,
    /// The leader.
    Broker,
    /// The members of a set, such as the ISR.
    Brokers(Query),
    Duration,
    /// A number, from those that the author lists.
    Value(Query),
}

impl QuestionKind {
    /// The query for the answer, if the step's picture could print it.
    pub fn query(&self) -> Option<&Query> {
        match self {
            Self::Offset(query)
            | Self::Record(query)
            | Self::Brokers(query)
            | Self::Value(query) => Some(query),
            Self::Fate
            | Self::Answer
            | Self::Reply
            | Self::Order
            | Self::Broker
            | Self::Duration => None,
        }
    }
}

/// The meaning of a choice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ChoiceValue {
    Offset(u64),
    Record(Option<u64>),
    Kept,
    Lost,
    /// A response or a number, as written in `among`.
    Literal(String),
    Duration(Millis),
    /// An event, and its name as written in `order`.
    Event(EventId, String),
    Broker(Option<BrokerId>),
}

/// Writes the choice as a lesson's files name it, such as `2`, `m3`, `lost` or `m1.committed`.
impl fmt::Display for ChoiceValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ChoiceValue::Offset(offset) => write!(f, "{offset}"),
            ChoiceValue::Record(Some(record)) => write!(f, "m{record}"),
            ChoiceValue::Broker(Some(broker)) => write!(f, "{}", broker.0),
            ChoiceValue::Record(None) | ChoiceValue::Broker(None) => f.write_str("none"),
            ChoiceValue::Kept => f.write_str("kept"),
            ChoiceValue::Lost => f.write_str("lost"),
            ChoiceValue::Duration(duration) => f.write_str(&time::print(*duration)),
            ChoiceValue::Literal(name) | ChoiceValue::Event(_, name) => f.write_str(name),
        }
    }
}

/// One choice of a question. In a question about order, all are correct.
pub struct Candidate {
    pub pick: ChoiceValue,
    correct: bool,
}

/// A question's choices and solution, in no particular language.
pub struct AnswerKey {
    pub kind: QuestionKind,
    /// The name in `[runs]` of the run that the question is about.
    pub run: String,
    /// The instant that the question is about.
    pub at: Instant,
    /// The last instant of the run that the reader can see after answering.
    pub reveal: Instant,
    /// The events that explain the answer, each with the name of its run.
    pub because: Vec<(String, EventId)>,
    pub choices: Vec<Candidate>,
}

impl AnswerKey {
    pub fn mode(&self) -> Mode {
        match self.kind {
            QuestionKind::Order => Mode::Order,
            QuestionKind::Brokers(_) => Mode::Many,
            _ => Mode::One,
        }
    }

    /// The indices of the correct choices. Events are in the order in which they happen.
    pub fn solution(&self) -> Vec<usize> {
        let mut solution: Vec<usize> = (0..self.choices.len())
            .filter(|index| self.choices[*index].correct)
            .collect();
        solution.sort_by_key(|index| match self.choices[*index].pick {
            ChoiceValue::Event(id, _) => Some(id),
            _ => None,
        });
        solution
    }

    /// Whether a reader can get this choice wrong.
    pub fn can_be_wrong(&self, choice: &Candidate) -> bool {
        self.mode() != Mode::One || !choice.correct
    }
}

/// Resolves `[step.ask]` for a step that shows `default_run` up to `until`.
pub fn resolve(
    table: &Spanned<Ask>,
    runs: &Runs,
    default_run: &str,
    until: Option<Instant>,
    source: &mut Source,
) -> Option<AnswerKey> {
    let ask = table.get_ref();
    let run = ask
        .run
        .as_ref()
        .map(|name| name.get_ref().as_str())
        .filter(|name| !name.is_empty())
        .unwrap_or(default_run);
    let result = source.take(table, claim::run(runs, run))?;

    let [at, reveal] = [&ask.at, &ask.reveal].map(|expression| match expression {
        Some(expression) => source.take(expression, anchor::instant(result, expression.get_ref())),
        None => Some(result.run.end()),
    });
    let (at, reveal) = (at?, reveal?);
    let until = source.take(
        table,
        until.ok_or("a step with a question needs `until` or `press`"),
    )?;

    let (kind, choices, decided) = Builder {
        result,
        at,
        among: spec::words(&ask.among),
    }
    .build(table, source)?;
    if decided <= until {
        source.error_at(
            table,
            "the answer is shown before it is asked; make `until` earlier",
        );
    }
    if reveal < decided {
        source.error_at(table, "`reveal` ends before the answer happens");
    }

    let because = claim::events(&ask.because, runs, run, source);
    let key = AnswerKey {
        kind,
        run: run.to_owned(),
        at: at.max(decided),
        reveal,
        because,
        choices,
    };
    if key.mode() == Mode::One && key.solution().len() != 1 {
        source.error_at(
            table,
            format!(
                "{} choices are correct, expected exactly one",
                key.solution().len()
            ),
        );
        return None;
    }
    Some(key)
}

/// The kind, the choices, and the instant at which the run shows the answer.
type BuiltQuestion = (QuestionKind, Vec<Candidate>, Instant);

struct Builder<'a> {
    result: &'a RunResult,
    at: Instant,
    /// The choices that the author listed, if any.
    among: Vec<&'a str>,
}

fn candidate(pick: ChoiceValue, correct: bool) -> Candidate {
    Candidate { pick, correct }
}

impl Builder<'_> {
    fn build(&self, table: &Spanned<Ask>, source: &mut Source) -> Option<BuiltQuestion> {
        let ask = table.get_ref();
        let mut kind =
            |field: &Option<Expression>,
             build: fn(&Self, &str) -> Result<BuiltQuestion, Mismatch>| {
                field
                    .as_ref()
                    .map(|field| source.take(field, build(self, field.get_ref())))
            };
        // An entry is `None` if its key is absent, and `Some(None)` if its error was reported.
        let kinds = [
            kind(&ask.offset, Self::offset_question),
            kind(&ask.record, Self::which_record_question),
            kind(&ask.fate, Self::kept_or_lost_question),
            kind(&ask.answer, Self::produce_or_fetch_question),
            kind(&ask.broker, Self::leader_question),
            kind(&ask.brokers, Self::broker_set_question),
            kind(&ask.duration, Self::duration_question),
            kind(&ask.value, Self::number_question),
            ask.order
                .as_ref()
                .map(|events| source.take(table, self.order_question(events))),
        ];

        let mut given: Vec<_> = kinds.into_iter().flatten().collect();
        if given.len() != 1 {
            source.error_at(table, "a question has exactly one of offset, record, fate, answer, order, broker, brokers, duration and value");
            return None;
        }
        given.pop()?
    }

    fn offset_question(&self, text: &str) -> Result<BuiltQuestion, Mismatch> {
        let query = text.parse()?;
        let Value::Number(actual) = eval::value(self.result, self.at, &query)? else {
            return Err(Mismatch::new(text, "a query for an offset"));
        };
        let offsets = offset_choices(&self.result.run).into_iter();
        let choices = offsets.map(|guess| candidate(ChoiceValue::Offset(guess), guess == actual));
        Ok((QuestionKind::Offset(query), choices.collect(), self.at))
    }

    fn which_record_question(&self, text: &str) -> Result<BuiltQuestion, Mismatch> {
        let records: Vec<&RecordVerdict> = match &self.among[..] {
            [] => self.result.verdict.records.iter().collect(),
            names => names
                .iter()
                .map(|name| anchor::record(self.result, name))
                .collect::<Result<_, _>>()?,
        };

        let fact: Fact = text.parse()?;
        let query: Query = text.parse()?;
        let holds = |record: &RecordVerdict| fact.holds(record, self.at.at);
        let actual = records.iter().find(|record| holds(record));
        let event = actual.and_then(|record| Some(fact.since(record)?.event));

        let choices = records
            .iter()
            .map(|record| candidate(ChoiceValue::Record(Some(record.record)), holds(record)));
        let none = candidate(ChoiceValue::Record(None), actual.is_none());
        let decided = event.map_or(self.at, |event| self.result.run.after(event));
        Ok((
            QuestionKind::Record(query),
            choices.chain([none]).collect(),
            decided,
        ))
    }

    fn kept_or_lost_question(&self, name: &str) -> Result<BuiltQuestion, Mismatch> {
        let record = anchor::record(self.result, name)?;
        let decided = match record.lost {
            Some(since) => self.result.run.after(since.event),
            None if record.in_final_log => self.result.run.end(),
            None => return Err(Mismatch::new(name, "a record that is either kept or lost")),
        };

        let lost = record.lost.is_some();
        let choices = vec![
            candidate(ChoiceValue::Kept, !lost),
            candidate(ChoiceValue::Lost, lost),
        ];
        Ok((QuestionKind::Fate, choices, decided))
    }

    fn produce_or_fetch_question(&self, name: &str) -> Result<BuiltQuestion, Mismatch> {
        if name.starts_with("step ") {
            return self.fetch_response_question(name);
        }

        let record = anchor::record(self.result, name)?;
        let (outcome, since) = record
            .last_outcome
            .ok_or_else(|| Mismatch::new(name, "a record with an outcome"))?;
        let choices = self.literals(outcome_word(outcome), |word| {
            check_response(word, &OUTCOMES)
        })?;
        Ok((
            QuestionKind::Answer,
            choices,
            self.result.run.after(since.event),
        ))
    }

    fn fetch_response_question(&self, step: &str) -> Result<BuiltQuestion, Mismatch> {
        let reply = fetch::answered(self.result, step)
            .and_then(|event| Some((event, fetch::reply(event)?)));
        let (event, actual) = reply.ok_or_else(|| Mismatch::new(step, "a `consume` step"))?;
        let choices = self.literals(actual, |word| {
            check_response(word, &[value::RECORDS, value::NO_RECORDS, "no leader"])
        })?;
        Ok((
            QuestionKind::Reply,
            choices,
            self.result.run.after(event.id),
        ))
    }

    fn number_question(&self, text: &str) -> Result<BuiltQuestion, Mismatch> {
        let query = text.parse()?;
        let Value::Number(actual) = eval::value(self.result, self.at, &query)? else {
            return Err(Mismatch::new(text, "a query for a number"));
        };
        let choices = self.literals(&actual.to_string(), |word| {
            let number = word.parse::<u64>();
            number
                .map(drop)
                .map_err(|_| Mismatch::new(word, "a number"))
        })?;
        Ok((QuestionKind::Value(query), choices, self.at))
    }

    /// The choice that is nearest to the duration is correct.
    fn duration_question(&self, text: &str) -> Result<BuiltQuestion, Mismatch> {
        let query = text.parse()?;
        let Value::Millis(actual) = eval::value(self.result, self.at, &query)? else {
            return Err(Mismatch::new(text, "a query for a duration"));
        };
        let read =
            |word: &str| time::read(word).ok_or_else(|| Mismatch::new(word, "a time such as `2s`"));
        let guesses = self
            .among
            .iter()
            .map(|word| read(word))
            .collect::<Result<Vec<_>, _>>()?;

        let distance = |guess: &Millis| guess.0.abs_diff(actual.0);
        let nearest = guesses.iter().map(distance).min();
        let choices = guesses.iter().map(|guess| {
            candidate(
                ChoiceValue::Duration(*guess),
                Some(distance(guess)) == nearest,
            )
        });
        Ok((QuestionKind::Duration, choices.collect(), self.at))
    }

    /// The choices listed in `among`.
    fn literals(
        &self,
        actual: &str,
        check: impl Fn(&str) -> Result<(), Mismatch>,
    ) -> Result<Vec<Candidate>, Mismatch> {
        if !self.among.contains(&actual) {
            return Err(Mismatch::new(
                self.among.join(", "),
                format!("`among` to include the answer, `{actual}`"),
            ));
        }

        self.among
            .iter()
            .map(|&word| {
                check(word)?;
                Ok(candidate(
                    ChoiceValue::Literal(word.to_owned()),
                    word == actual,
                ))
            })
            .collect()
    }

    fn order_question(&self, events: &[Expression]) -> Result<BuiltQuestion, Mismatch> {
        let names = spec::words(events);
        let ids = names
            .iter()
            .map(|name| anchor::event(self.result, name))
            .collect::<Result<Vec<_>, _>>()?;

        let mut sorted = ids.clone();
        sorted.sort();
        sorted.dedup();
        let has_repeats = sorted.len() < ids.len();
        let is_shuffled = sorted != ids;
        if ids.len() < 3 || has_repeats || !is_shuffled {
            return Err(Mismatch::new(
                names.join(", "),
                "three or more different events, shuffled",
            ));
        }

        let choices = ids
            .iter()
            .zip(&names)
            .map(|(id, name)| candidate(ChoiceValue::Event(*id, (*name).to_owned()), true));
        // The second event reveals which one came first.
        Ok((
            QuestionKind::Order,
            choices.collect(),
            self.result.run.after(sorted[1]),
        ))
    }

    fn leader_question(&self, text: &str) -> Result<BuiltQuestion, Mismatch> {
        let query = text.parse()?;
        let Value::Broker(actual) = eval::value(self.result, self.at, &query)? else {
            return Err(Mismatch::new(text, "`leader`"));
        };

        let settings = &self.result.run.scenario.settings;
        let read = |word: &str| {
            let known = settings
                .brokers
                .iter()
                .copied()
                .find(|id| word.parse() == Ok(id.0));
            known.ok_or_else(|| Mismatch::new(word, "a broker of the cluster"))
        };
        let offered = match &self.among[..] {
            [] => settings.replicas.clone(),
            words => words
                .iter()
                .map(|word| read(word))
                .collect::<Result<_, _>>()?,
        };

        let picks = offered.into_iter().map(Some).chain([None]);
        let choices = picks.map(|pick| candidate(ChoiceValue::Broker(pick), pick == actual));
        Ok((QuestionKind::Broker, choices.collect(), self.at))
    }

    fn broker_set_question(&self, text: &str) -> Result<BuiltQuestion, Mismatch> {
        let query = text.parse()?;
        let Value::Brokers(actual) = eval::value(self.result, self.at, &query)? else {
            return Err(Mismatch::new(text, "`isr` or `elr`"));
        };
        let replicas = self.result.run.scenario.settings.replicas.iter();
        let choices =
            replicas.map(|id| candidate(ChoiceValue::Broker(Some(*id)), actual.contains(*id)));
        Ok((QuestionKind::Brokers(query), choices.collect(), self.at))
    }
}

fn check_response(word: &str, others: &[&str]) -> Result<(), Mismatch> {
    if others.contains(&word) || KafkaError::from_name(word).is_some() {
        return Ok(());
    }
    Err(Mismatch::new(
        word,
        format!("a Kafka error, {}", others.join(", ")),
    ))
}
