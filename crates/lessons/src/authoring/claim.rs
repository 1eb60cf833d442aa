//! Named runs, and claims about them: `RUN, INSTANT: QUERY = VALUE`. The default is the end of the
//! first run.

use std::collections::BTreeMap;
use std::sync::Arc;

use highwater_core::kafka::ids::EventId;
use highwater_lab::session::RunResult;

use super::diagnostic::Source;
use super::spec::Expression;
use crate::query::{Mismatch, Value, anchor, eval};

/// The runs of a lesson by name.
pub type Runs = BTreeMap<String, Arc<RunResult>>;

/// The claims of a TOML file by name.
pub type Claims = BTreeMap<String, Expression>;

/// Checks the claims and returns their values by name.
pub fn check_all(claims: &Claims, runs: &Runs, source: &mut Source) -> BTreeMap<String, Value> {
    let values = claims.iter().map(|(name, claim)| {
        let value = match evaluate(runs, claim.get_ref()) {
            Ok((value, None)) => value,
            // A correction of the model can change a duration in a folder that was right when it
            // was written. The prose quotes the run's value, so it stays true.
            Ok((value @ Value::Millis(_), Some(mismatch))) => {
                source.warn_at(claim, format!("claim `{name}`: {mismatch}"));
                value
            }
            Ok((_, Some(error))) | Err(error) => {
                source.error_at(claim, format!("claim `{name}`: {error}"));
                // A placeholder, so that each use in the prose is not reported again.
                Value::Word(String::new())
            }
        };
        (name.clone(), value)
    });
    values.collect()
}

/// The run's value for a claim, and the mismatch if the claim has another.
fn evaluate(runs: &Runs, claim: &str) -> Result<(Value, Option<Mismatch>), Mismatch> {
    let (left, claimed) = claim
        .split_once(" = ")
        .ok_or_else(|| Mismatch::new(claim, "`RUN, INSTANT: QUERY = VALUE`"))?;
    let (scope, query) = left.split_once(':').unwrap_or(("", left));
    let (name, when) = scope.split_once(',').unwrap_or((scope, "end"));

    let result = run(runs, name.trim())?;
    let actual = eval::value(
        result,
        anchor::instant(result, when)?,
        &query.trim().parse()?,
    )?;
    let mismatch = (!actual.matches(claimed)).then(|| {
        let expected = format!("{}, the run's `{}`", actual.literal(), query.trim());
        Mismatch::new(claimed, expected)
    });
    Ok((actual, mismatch))
}

/// Looks up a run. An empty name is the first one.
pub fn run<'a>(runs: &'a Runs, name: &str) -> Result<&'a Arc<RunResult>, Mismatch> {
    let found = if name.is_empty() {
        runs.values().next()
    } else {
        runs.get(name)
    };
    found.ok_or_else(|| {
        let names: Vec<&str> = runs.keys().map(String::as_str).collect();
        Mismatch::new(name, format!("one of the runs {}", names.join(", ")))
    })
}

/// Looks up events such as `m1.lost`, in the default run, or `B: m1.lost`.
pub fn events(
    list: &[Expression],
    runs: &Runs,
    default: &str,
    source: &mut Source,
) -> Vec<(String, EventId)> {
    let events = list.iter().filter_map(|expression| {
        let text = expression.get_ref();
        let (name, event) = text.split_once(':').unwrap_or((default, text));
        let name = if name.trim().is_empty() {
            default
        } else {
            name.trim()
        };
        let event = run(runs, name).and_then(|result| anchor::event(result, event));
        Some((name.to_owned(), source.take(expression, event)?))
    });
    events.collect()
}
