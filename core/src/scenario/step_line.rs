//! Parses the time, action and arguments of a step.

use super::arguments::arguments;
use super::convert::action_of;
use super::error::{Expected, ScriptError};
use super::form::Kind;
use super::lexer::{Mark, Token};
use super::value::{Action, When};
use super::verbs::{self, RESTART, VERBS};
use super::words::nearest;
use super::{shorthand, time};

/// The keywords that can begin a step's line. They say when the step runs.
pub(super) const TIMES: &[&str] = &["at", "after", "then"];

/// One parsed step line, before shorthand such as `restart` or a broker list is expanded into several steps.
pub(super) struct StepLine {
    pub when: When,
    /// One action, or one for each listed broker.
    pub actions: Vec<Action>,
    /// Whether the verb is `restart`. If so, `actions` holds only the `start` actions, and the parser adds a `stop` for
    /// each broker that is running.
    pub restarts: bool,
    /// The source position of the time (`when`), the verb (`do`) and each argument, for error messages.
    pub marks: Vec<(&'static str, Mark)>,
}

impl StepLine {
    /// Reads a step whose `first` word is one of [`TIMES`].
    pub fn read(first: &Token<'_>, rest: &[Token<'_>], end: Mark) -> Result<Self, ScriptError> {
        let (when, when_mark, rest) = when(first, rest, end)?;
        let Some((word, rest)) = rest.split_first() else {
            return Err(end.error("", Expected::Action));
        };
        let verb = verbs::find_in_script(word.text).ok_or_else(|| unknown_action(word))?;
        let restarts = verb.word == RESTART.word;
        let action = if restarts { "start" } else { verb.word };
        let (mut actions, mut marks) = (Vec::new(), Vec::new());
        for tokens in shorthand::per_broker(verb, rest)? {
            let (form, argument_marks) = arguments(verb, &tokens, end)?;
            actions.push(action_of(action, &form).map_err(|expected| end.error("", expected))?);
            marks = argument_marks;
        }
        marks.extend([("when", when_mark), ("do", word.mark)]);
        Ok(StepLine {
            when,
            actions,
            restarts,
            marks,
        })
    }
}

type Timed<'t, 'a> = (When, Mark, &'t [Token<'a>]);

fn when<'t, 'a>(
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
    error.instead =
        nearest(token.text, VERBS.iter().chain([&RESTART]).map(|v| v.word)).map(str::to_owned);
    error
}
