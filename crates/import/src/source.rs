//! The input of an import, and the reasons for rejecting it.

use serde::{Deserialize, Serialize};

use crate::limit::InputLimit;
use crate::location::Location;
use crate::problem::Problem;

/// The size limit of all sources together: about 300,000 partitions.
pub const MAX_BYTES: usize = 32_000_000;

/// A pasted text or a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Source {
    /// The name shown beside line numbers. May be empty.
    pub name: String,
    /// The full text, exactly as it was pasted or read.
    pub text: std::sync::Arc<str>,
}

/// Why there is no report. `text::error` gives the full, translated message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum ImportError {
    /// The sources exceed [`MAX_BYTES`].
    #[error("the input exceeds {MAX_BYTES} bytes")]
    TooLarge,
    /// The sources exceed another limit.
    #[error("the input exceeds the limit on {0:?}")]
    Exceeds(InputLimit),
    /// The text contains no supported format.
    #[error("no supported format was recognized")]
    Unrecognized,
    /// A format was recognized, but nothing in it was valid. These are the source, line and kind of
    /// the first problem.
    #[error("line {} is invalid", .1.line)]
    Invalid(String, Location, Problem),
}
