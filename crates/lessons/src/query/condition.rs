//! Conditions such as `isr = 1,2` and `count of acknowledged > count of visible`.

use highwater_core::sim::Instant;
use highwater_lab::session::RunResult;

use super::eval::value;
use super::mismatch::Mismatch;
use super::value::Value;

/// Whether a condition is true at an instant. Its right side is a literal or a second query.
pub fn holds(result: &RunResult, at: Instant, condition: &str) -> Result<bool, Mismatch> {
    let (operator, (left, right)) = [" = ", " < ", " > "]
        .into_iter()
        .find_map(|operator| Some((operator.trim(), condition.split_once(operator)?)))
        .ok_or_else(|| Mismatch::new(condition, "a comparison with `=`, `<` or `>`"))?;
    let actual = value(result, at, left)?;
    let wanted = right
        .trim()
        .parse()
        .map(Value::Number)
        .or_else(|_| value(result, at, right));
    if operator == "=" {
        return Ok(actual.matches(right) || wanted == Ok(actual));
    }
    match (actual, wanted?) {
        (Value::Number(a), Value::Number(b)) => Ok(if operator == "<" { a < b } else { a > b }),
        _ => Err(Mismatch::new(condition, "numbers on both sides")),
    }
}
