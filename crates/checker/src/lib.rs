//! Answers "can these settings lose a record?" with the exhaustive search of `highwater_core::check`.
//!
//! [`Search`] and [`Ladder`] are iterators. Each item is a few milliseconds of work and reports the state so far, so
//! a caller shows progress by iterating and cancels by dropping.

mod failure;
mod fix;
mod ladder;
mod query;
mod search;
mod shared;
pub mod text;
mod unacknowledged;

pub use failure::Failure;
pub use ladder::{BOUNDS, Ladder, LadderReport};
pub use query::{InvalidParameter, Query};
pub use search::{Outcome, Search, SearchReport};
pub use shared::SharedSearches;
