//! Recordings of real Kafka clusters, which the lab plays back and compares with the simulator's
//! results.

mod convert;
mod format;
mod playback;

pub use convert::{file, from_trace, index};
pub use format::{INDEX_PATH, IndexEntry, RecordedValue, Recording, Totals, path};
