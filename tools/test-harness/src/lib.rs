//! Test support for the model.
//!
//! - [`random`] generates scenarios from seeds, and [`shrink()`] reduces one that fails.
//! - [`trial()`] runs a scenario, and checks the model's invariants in every state.
//! - [`observe`] reports which safety properties a run violates, and [`must_hold`] which of them
//!   its settings and faults guarantee.

mod error_codes;
mod faults;
mod ghosts;
mod guard;
mod intervals;
mod invariant;
mod observer;
mod predicate;
pub mod random;
mod shrink;
mod trial;

pub use faults::{Faults, must_hold};
pub use ghosts::Ghosts;
pub use guard::Guard;
pub use intervals::Intervals;
pub use invariant::{broken_invariant, epoch_for_offset};
pub use observer::{Observer, Violation, observe};
pub use predicate::violated;
pub use shrink::shrink;
pub use trial::{Trial, same_again, trial};
