//! Conditions such as `isr = 1,2` and `count of acknowledged > count of visible`.

use std::cmp::Ordering;

use highwater_core::scenario::time;
use highwater_core::sim::Instant;
use highwater_lab::session::RunResult;

use super::eval::value;
use super::mismatch::Mismatch;
use super::value::Value;

/// The three parts of a condition.
#[derive(Clone, Copy, Debug)]
pub struct Condition<'a> {
    /// The query on the left.
    pub query: &'a str,
    /// How the value of `query` must compare with `target`: `=`, `<` or `>`.
    pub ordering: Ordering,
    /// A literal or a second query.
    pub target: &'a str,
}

impl<'a> Condition<'a> {
    /// Splits a condition at its operator.
    pub fn parse(condition: &'a str) -> Result<Condition<'a>, Mismatch> {
        [
            (" = ", Ordering::Equal),
            (" < ", Ordering::Less),
            (" > ", Ordering::Greater),
        ]
        .into_iter()
        .find_map(|(operator, ordering)| {
            let (query, target) = condition.split_once(operator)?;
            Some(Condition {
                query: query.trim(),
                ordering,
                target: target.trim(),
            })
        })
        .ok_or_else(|| Mismatch::new(condition, "a comparison with `=`, `<` or `>`"))
    }
}

/// Whether a condition is true at an instant.
pub fn holds(result: &RunResult, at: Instant, condition: &str) -> Result<bool, Mismatch> {
    let Condition {
        query,
        ordering,
        target,
    } = Condition::parse(condition)?;
    let actual = value(result, at, query)?;
    let literal = match actual {
        Value::Millis(_) => time::read(target).map(Value::Millis),
        _ => target.parse().ok().map(Value::Number),
    };
    let wanted = literal.map_or_else(|| value(result, at, target), Ok);
    if ordering.is_eq() {
        return Ok(actual.matches(target) || wanted == Ok(actual));
    }
    match (actual, wanted?) {
        (Value::Number(a), Value::Number(b)) => Ok(a.cmp(&b) == ordering),
        (Value::Millis(a), Value::Millis(b)) => Ok(a.cmp(&b) == ordering),
        _ => Err(Mismatch::new(
            condition,
            "numbers or durations on both sides",
        )),
    }
}
