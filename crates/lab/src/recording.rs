//! Recordings of real clusters, in the form that the lab loads and compares with the model.

pub mod comparison;
mod convert;
mod format;

pub use convert::{file, from_trace, index};
pub use format::{INDEX_PATH, IndexEntry, Observed, Recording, path};
