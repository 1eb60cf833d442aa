//! The views of a run, without a browser.
//!
//! [`timeline`] is the model behind the three timelines, which [`steps`] shows as rows and [`charts`] to scale.
//! [`messages`] is a sequence diagram and [`cluster`] shows one instant. [`figure`], [`file`](mod@file) and [`style`]
//! write exported pictures.

pub mod charts;
pub mod clock;
pub mod cluster;
pub mod figure;
pub mod file;
pub mod messages;
mod pause;
pub mod steps;
pub mod style;
pub mod svg;
pub mod timeline;
pub mod view;
