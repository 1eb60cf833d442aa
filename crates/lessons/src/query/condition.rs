//! Conditions such as `isr = 1,2` and `count of acknowledged > count of visible`.

use std::cmp::Ordering;

use highwater_core::scenario::time;
use highwater_core::sim::Instant;
use highwater_lab::session::RunResult;
use serde::{Deserialize, Serialize};

use super::eval::value;
use super::mismatch::Mismatch;
use super::syntax::Query;
use super::value::Value;

const OPERATORS: [(&str, Ordering); 3] = [
    (" = ", Ordering::Equal),
    (" < ", Ordering::Less),
    (" > ", Ordering::Greater),
];

/// A valid condition. It is serialized as its text.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Condition {
    text: String,
    /// The query on the left.
    pub query: Query,
    /// How the value of `query` must compare with the target: `=`, `<` or `>`.
    pub ordering: Ordering,
    /// The right side, as a literal.
    pub target: String,
    /// The right side as a second query, or the reason why it is none.
    pub target_query: Result<Query, Mismatch>,
}

impl TryFrom<String> for Condition {
    type Error = Mismatch;

    fn try_from(text: String) -> Result<Condition, Mismatch> {
        let ((query, target), ordering) = OPERATORS
            .into_iter()
            .find_map(|(operator, ordering)| Some((text.split_once(operator)?, ordering)))
            .ok_or_else(|| Mismatch::new(&text, "a comparison with `=`, `<` or `>`"))?;
        Ok(Condition {
            query: query.trim().parse()?,
            ordering,
            target: target.trim().to_owned(),
            target_query: target.trim().parse(),
            text,
        })
    }
}

impl From<Condition> for String {
    fn from(condition: Condition) -> String {
        condition.text
    }
}

impl Condition {
    /// Whether the condition is true at an instant.
    pub fn holds(&self, result: &RunResult, at: Instant) -> Result<bool, Mismatch> {
        let actual = value(result, at, &self.query)?;
        let literal = match actual {
            Value::Millis(_) => time::read(&self.target).map(Value::Millis),
            _ => self.target.parse().ok().map(Value::Number),
        };
        let wanted = literal.map_or_else(|| value(result, at, &self.target_query.clone()?), Ok);

        if self.ordering.is_eq() {
            // A literal such as `1,2` or `none` is not a query, so `wanted` may be an error here.
            return Ok(actual.matches(&self.target) || wanted == Ok(actual));
        }
        match (actual, wanted?) {
            (Value::Number(a), Value::Number(b)) => Ok(a.cmp(&b) == self.ordering),
            (Value::Millis(a), Value::Millis(b)) => Ok(a.cmp(&b) == self.ordering),
            _ => Err(Mismatch::new(
                &self.text,
                "numbers or durations on both sides",
            )),
        }
    }
}
