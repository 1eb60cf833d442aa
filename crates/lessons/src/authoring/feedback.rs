//! Derives from a run why each wrong choice is wrong.

mod answers;
mod brokers;
mod message;
pub mod offsets;
pub mod reason;
pub mod records;
