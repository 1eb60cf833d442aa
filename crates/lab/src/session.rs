//! The state of a lab: the open script, its run, the playhead, the selection and the undo history.
//!
//! User actions go through [`Session::apply`].

pub mod apply;
pub mod checker_link;
pub mod command;
mod compared_run;
pub mod comparison;
pub mod describe;
mod edit;
mod free_play;
pub mod history;
pub mod hops;
pub mod library;
mod lines;
pub mod link;
mod link_script;
pub mod matrix;
pub mod moments;
pub mod naming;
mod origin;
pub mod outcomes;
mod pace;
pub mod playback;
pub mod player;
mod prompt;
pub mod rewrite;
mod run_cache;
pub mod run_result;
pub mod script;
pub mod state;
mod statements;
pub mod views;
mod waits;
pub mod widget;

pub use command::Command;
pub use run_result::RunResult;
pub use state::{Origin, Session};

#[cfg(test)]
mod tests;
