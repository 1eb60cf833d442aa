//! Helpers shared by several test files.

pub mod arbitrary;
pub mod golden;
pub mod notation;
