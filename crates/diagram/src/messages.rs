//! The Messages view: a sequence diagram of requests and responses, styled by `style/arrows.css`.
//!
//! Idle polling and heartbeats (see [`idle`]) are hidden by default. A run is laid out once, and [`Diagram::markup`]
//! writes only the visible range.

pub mod arrow;
pub mod idle;
mod labels;
mod lanes;
mod layout;
mod margin;
pub mod summary;
#[cfg(test)]
mod tests;
mod write;

pub use lanes::HEADING_HEIGHT;
pub use layout::{Diagram, Layout};
pub use margin::Pause;
