//! The state of a lab: the open script, its run, the playhead, the selection and the undo history.
//!
//! User actions go through [`Session::apply`].
//!
//! *Run A* is the run of the open script. In a comparison, *run B* is the same script with some
//! settings overridden. The *playhead* is the instant that the views show, and a *scene* is the
//! group of events in one row of the Story view.
//!
//! `command` lists the actions, and `editing` rewrites the script for them, with undo. `playback`
//! moves the playhead, `present` describes an instant of live play, and `views` builds the
//! diagrams.

pub mod apply;
pub mod axes;
pub mod checker_link;
pub mod command;
mod compared_run;
pub mod comparison;
pub mod describe;
pub mod editing;
mod flip;
pub mod library;
pub mod link;
mod link_live;
mod link_script;
pub mod matrix;
pub mod naming;
mod opening;
pub mod outcomes;
pub mod playback;
pub mod present;
pub mod recipe;
mod record_rows;
mod run_cache;
pub mod run_names;
pub mod run_result;
pub mod state;
pub mod tiles;
mod traffic;
pub mod views;
pub mod widget;

pub use command::Command;
pub use run_result::RunResult;
pub use state::{Origin, Session};

#[cfg(test)]
mod tests;
