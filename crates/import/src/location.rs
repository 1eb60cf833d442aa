//! Positions in the input.

use serde::{Deserialize, Serialize};

/// A line of the input.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Location {
    /// The index of the source.
    pub source: usize,
    /// The line, from 1.
    pub line: usize,
}
