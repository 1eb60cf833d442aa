//! Parses the time, action and arguments of a step.

use std::sync::Arc;

use super::arguments::arguments;
use super::convert::action_of;
use super::error::{Expected, ScriptError};
use super::form::Kind;
use super::lexer::{Mark, Token};
use super::placement::Placement;
use super::usage::Usage;
use super::value::{Action, When};
use super::verbs::{self, RESTART};
use super::words::{nearest, verb_for_tool};
use super::{shorthand, time};
use crate::kafka::ids::BrokerId;

/// The keywords that can begin a step's line. They say when the step runs.
pub(super) const TIMES: &[&str] = &["at", "after", "then"];

/// One parsed step line, before shorthand such as `restart` or a broker list is expanded into
/// several steps.
pub(super) struct StepLine {
    pub when: When,
    /// The action and its arguments as written.
    pub text: Arc<str>,
    /// One target for each listed broker or zone. A step without a list has one [`Target::Single`].
    pub targets: Vec<Target>,
    /// Whether the verb is `restart`. If so, `targets` holds only the `start` actions.
    pub restarts: bool,
    /// The source position of the time (`when`), the verb (`do`) and each argument, for error
    /// messages.
    pub marks: Vec<(&'static str, Mark)>,
}

/// One broker or zone that a step lists, with its actions. `kill 1,zone:b` has a `Single` and a
/// `Zone` target.
pub(super) enum Target {
    Single(Action),
    Zone {
        name: String,
        /// The action with a placeholder broker id. It is applied to the zone's dedicated
        /// controllers, which have no broker id.
        action: Action,
        /// The action for each of the zone's brokers.
        each: Vec<Action>,
    },
}

impl Target {
    pub fn action(&self) -> &Action {
        match self {
            Target::Single(action) | Target::Zone { action, .. } => action,
        }
    }
}

impl StepLine {
    /// Reads a step whose `first` word is one of [`TIMES`].
    pub fn read(
        first: &Token<'_>,
        rest: &[Token<'_>],
        end: Mark,
        placement: &Placement,
    ) -> Result<Self, ScriptError> {
        let (when, when_mark, words) = read_when(first, rest, end)?;
        let Some((word, rest)) = words.split_first() else {
            return Err(end.error("", Expected::Action));
        };
        let verb = verbs::find_in_script(word.text).ok_or_else(|| unknown_action(word))?;
        let restarts = verb.word == RESTART.word;
        let name = if restarts { "start" } else { verb.word };

        let mut tokens = shorthand::expand_zones_in_lists(verb, rest, placement)?;
        let mut marks = Vec::new();
        // Parses the action for one broker of a list, so `kill 1,2` with broker 2 is read as
        // `kill 2`. `None` means no list.
        let mut action = |broker: Option<BrokerId>| {
            if let Some(broker) = broker {
                tokens[0].value = broker.to_string().into();
            }
            let (form, argument_marks) =
                arguments(verb, &tokens, end).map_err(|error| ScriptError {
                    usage: (verb.word == "traffic").then_some(Usage::Traffic),
                    ..error
                })?;
            marks = argument_marks;
            action_of(name, &form).map_err(|expected| end.error("", expected))
        };

        let list = match rest.first() {
            Some(argument) => shorthand::read_broker_list(verb, argument, placement)?,
            None => None,
        };
        let mut targets = Vec::new();
        for item in list.unwrap_or_default() {
            let each = item.brokers.into_iter().map(|broker| action(Some(broker)));
            let each = each.collect::<Result<Vec<_>, _>>()?;
            match item.zone {
                Some(zone) => targets.push(Target::Zone {
                    name: zone.to_owned(),
                    action: action(Some(BrokerId::default()))?,
                    each,
                }),
                None => targets.extend(each.into_iter().map(Target::Single)),
            }
        }
        if targets.is_empty() {
            targets.push(Target::Single(action(None)?));
        }

        marks.extend([("when", when_mark), ("do", word.mark)]);
        let texts: Vec<&str> = words.iter().map(|word| word.text).collect();
        Ok(StepLine {
            when,
            text: texts.join(" ").into(),
            targets,
            restarts,
            marks,
        })
    }
}

/// A step's time, its source position, and the tokens after it.
type Timed<'t, 'a> = (When, Mark, &'t [Token<'a>]);

fn read_when<'t, 'a>(
    first: &Token<'a>,
    rest: &'t [Token<'a>],
    end: Mark,
) -> Result<Timed<'t, 'a>, ScriptError> {
    if first.text == "then" {
        return Ok((When::Settled, first.mark, rest));
    }

    let expected = Kind::Time(0).expected();
    let Some((token, rest)) = rest.split_first() else {
        return Err(end.error("", expected));
    };
    let time = time::read(token.text).filter(|t| *t <= time::LONGEST);
    let time = time.ok_or_else(|| token.mark.error(token.text, expected))?;

    let when = match first.text {
        "at" => When::At(time),
        _ => When::After(time),
    };
    Ok((when, token.mark, rest))
}

fn unknown_action(token: &Token<'_>) -> ScriptError {
    let mut error = token.mark.error(token.text, Expected::Action);
    let verbs = verbs::keywords().chain([RESTART.word]);
    error.instead = verb_for_tool(token.text)
        .or_else(|| nearest(token.text, verbs))
        .map(str::to_owned);
    error
}
