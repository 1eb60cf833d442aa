//! Parses pasted `--describe` lines and checkpoint files, and reports errors in them.

mod checkpoint;
#[deprecated(note = "reads only the model's own format; `highwater import` reads real output")]
mod described;
#[cfg(test)]
mod tests;

pub use checkpoint::{OffsetEntry, read_epochs, read_offsets};
#[allow(deprecated)]
pub use described::{
    Contradiction, PartitionLine, TopicLine, read_describe, read_partition, read_topic,
};

/// An error in pasted text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadError {
    /// The number of the line with the error, starting at 1.
    pub line: usize,
    /// The invalid text.
    pub found: String,
    /// A description of the expected text.
    pub expected: &'static str,
}

/// The former name of [`ReadError`].
#[deprecated(note = "renamed to `ReadError`")]
pub type Mistake = ReadError;

impl std::error::Error for ReadError {}

impl core::fmt::Display for ReadError {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        let ReadError {
            line,
            found,
            expected,
        } = self;
        write!(f, "line {line}: found `{found}`, expected {expected}")
    }
}

/// The maximum number of characters quoted in an error.
const MAX_QUOTED: usize = 60;

fn read_error(line: usize, found: &str, expected: &'static str) -> ReadError {
    ReadError {
        line,
        found: found.chars().take(MAX_QUOTED).collect(),
        expected,
    }
}
