//! Recordings of real clusters, in the form that the lab plays and shows beside the model.

mod convert;
mod format;
mod playback;

pub use convert::{file, from_trace, index};
pub use format::{INDEX_PATH, IndexEntry, Recording, Row, Totals, path};
