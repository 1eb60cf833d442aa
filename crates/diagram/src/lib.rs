//! The views of a run, without a browser.
//!
//! [`timeline`] models a run's producer acks, follower HW lag and consumer visibility. [`story`]
//! shows these three timelines with a row for each of the [scenes](highwater_summary::scenes),
//! [`steps`] with a row for each change, and [`charts`] on a linear time axis. [`messages`] is a
//! sequence diagram, [`cluster`] shows one instant and [`outcomes`] compares a few runs. [`marks`]
//! has the record styles and legend that they share, and [`part`] selects the parts to draw.
//! [`picture`], [`file`](mod@file) and [`style`] write exported pictures.

pub mod charts;
mod checkpoint;
pub mod clock;
pub mod cluster;
pub mod file;
pub mod marks;
pub mod messages;
pub mod outcomes;
pub mod part;
mod pause;
pub mod picture;
pub mod side;
pub mod steps;
pub mod story;
pub mod style;
pub mod svg;
pub mod timeline;
pub mod view;

pub use steps::labels::{clock_time, with_non_breaking_durations};
