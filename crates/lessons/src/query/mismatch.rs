//! The error of an invalid expression.

/// An invalid input, and a description of what was expected instead.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("found `{found}`, expected {expected}")]
pub struct Mismatch {
    /// The input.
    pub found: String,
    /// The words that follow "expected" in the message, such as "a number".
    pub expected: String,
}

impl Mismatch {
    pub fn new(found: impl Into<String>, expected: impl Into<String>) -> Mismatch {
        Mismatch {
            found: found.into(),
            expected: expected.into(),
        }
    }
}
