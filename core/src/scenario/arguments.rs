//! Parses the arguments that follow an action's keyword (its verb, such as `kill`) in a script
//! line.

use super::error::{Expected, ScriptError};
use super::form::{Form, Kind, Param, Syntax, Value};
use super::lexer::{Mark, Token};
use super::unmodelled;
use super::verbs::Verb;
use super::words::nearest;

/// The expected input after a verb's positional arguments: its options, or the end of the line.
pub(super) fn option_words(verb: &Verb) -> Expected {
    let options = verb.params.iter();
    let words: Vec<&'static str> = options
        .filter(|p| !p.syntax.is_positional())
        .map(|p| p.name)
        .collect();
    if words.is_empty() {
        Expected::EndOfLine
    } else {
        Expected::Words(words)
    }
}

/// The parsed arguments and their source positions.
pub(super) type Arguments = (Form, Vec<(&'static str, Mark)>);

/// Parses the tokens after a verb according to its parameters.
/// A missing argument is reported at `end`, the end of the line.
pub(super) fn arguments(
    verb: &'static Verb,
    tokens: &[Token<'_>],
    end: Mark,
) -> Result<Arguments, ScriptError> {
    let mut form = Form::default();
    let mut marks: Vec<(&'static str, Mark)> = Vec::new();
    let mut positions = verb.params.iter().filter(|p| p.syntax.is_positional());

    let mut tokens = tokens.iter();
    while let Some(token) = tokens.next() {
        let is_keyword = |p: &&Param| p.syntax == Syntax::Keyword && p.name == token.text;
        let (param, value, mark) = match verb.params.iter().find(is_keyword) {
            Some(param) => {
                let (text, mark) = tokens
                    .next()
                    .map_or(("", end), |next| (next.text, next.mark));
                (param, read_value(param, text, mark)?, mark)
            }
            None => read_argument(verb, token, tokens.clone().next(), &mut positions)?,
        };
        if form.get(param.name).is_some() {
            return Err(token.mark.error(token.text, Expected::Once));
        }
        form = form.with(param.name, value);
        marks.push((param.name, mark));
    }

    let missing = verb
        .params
        .iter()
        .find(|p| p.syntax.is_required() && form.get(p.name).is_none());
    match missing {
        Some(param) => Err(end.error("", missing_argument(param))),
        None => Ok((form, marks)),
    }
}

/// Reads a flag, a `name=value` pair, or the value of the next parameter in `positions`.
fn read_argument(
    verb: &'static Verb,
    token: &Token<'_>,
    next: Option<&Token<'_>>,
    positions: &mut impl Iterator<Item = &'static Param>,
) -> Result<(&'static Param, Value, Mark), ScriptError> {
    let is_flag = |p: &&Param| {
        p.kind == Kind::Flag && token.key.is_none() && !token.quoted && p.name == token.text
    };
    if let Some(param) = verb.params.iter().find(is_flag) {
        return Ok((param, Value::Bool(true), token.mark));
    }

    let (param, mark) = match token.key {
        Some(key) => {
            let is_named = |p: &&Param| p.name == key && p.kind != Kind::Flag;
            (verb.params.iter().find(is_named), token.value_mark)
        }
        None => (positions.next(), token.mark),
    };
    let param = param.ok_or_else(|| unknown_option(verb, token, next))?;
    Ok((param, read_value(param, &token.value, mark)?, mark))
}

fn read_value(param: &Param, text: &str, mark: Mark) -> Result<Value, ScriptError> {
    param
        .kind
        .read(text)
        .map_err(|expected| mark.error(text, expected))
}

fn missing_argument(param: &Param) -> Expected {
    match param.syntax {
        Syntax::RequiredNamed | Syntax::Keyword => Expected::Argument(param.name),
        _ => param.kind.expected(),
    }
}

fn unknown_option(verb: &Verb, token: &Token<'_>, next: Option<&Token<'_>>) -> ScriptError {
    let word = token.key.unwrap_or(token.text);
    // With `SettingName`, the message says that the setting exists but is not modelled.
    if verb.word == "config" && unmodelled::find(word).is_some() {
        return token.mark.error(word, Expected::SettingName);
    }

    let mut error = token.mark.error(token.text, option_words(verb));
    // In `hw 5`, the next word is the value.
    let value = match token.key {
        Some(_) => Some(&*token.value),
        None => next.filter(|it| it.key.is_none()).map(|it| it.text),
    };
    error.instead = suggest_option(verb, word, value);
    error
}

fn suggest_option(verb: &Verb, word: &str, value: Option<&str>) -> Option<String> {
    // Posts give a log by its end offset, but a script lists its records by epoch.
    if verb.word == "broker" && word.eq_ignore_ascii_case("leo") {
        let records: u64 = value?.parse().ok()?;
        return Some(format!("log=0:{records}"));
    }

    let name = nearest(word, verb.params.iter().map(|p| p.name))?;
    let param = verb.params.iter().find(|p| p.name == name)?;
    if param.kind == Kind::Flag || param.syntax == Syntax::Keyword {
        return Some(name.to_owned());
    }
    Some(format!("{name}={}", value.unwrap_or("…")))
}
