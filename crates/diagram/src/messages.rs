//! The Messages view: a sequence diagram with a row for each request and response, styled by
//! `style/arrows.css`.
//!
//! Idle polling, heartbeats and repeated failures (see [`idle`]) are hidden by default. A run is
//! laid out once, and [`Diagram::markup`] writes only the visible range. Lengths are whole pixels.

mod changes;
pub mod idle;
mod layout;
mod retries;
mod rows;
#[cfg(test)]
mod tests;
mod write;

pub use changes::BrokerRoles;
pub use layout::{Diagram, Layout};
pub use retries::Retries;
pub use rows::{Arrow, ArrowEnd, MessageRow, RowKind};
