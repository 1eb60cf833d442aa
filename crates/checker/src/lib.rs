//! Answers "can these settings lose a record?" with the exhaustive search of
//! `highwater_core::check`, and "for how long do writes and reads stop?" with simulated runs.
//!
//! [`Search`], [`LossChecks`] and [`what_if::WhatIf`] are iterators. Each item does a slice of the
//! work and reports the state so far, so a caller shows progress by iterating and cancels by
//! dropping.

mod failure;
mod guidance;
mod ids;
pub mod layout;
mod loss_checks;
mod query;
mod retell;
mod search;
mod shared;
pub mod text;
mod unacknowledged;
pub mod what_if;
mod zones;

pub use failure::Failure;
pub use loss_checks::{BOUNDS, LossChecks, LossReport};
pub use query::{InvalidParameter, SettingOverrides};
pub use search::{LossCondition, Outcome, Search, SearchReport};
pub use shared::SharedSearches;
