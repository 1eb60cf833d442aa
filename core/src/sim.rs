//! Runs a [scenario](crate::scenario) in simulated time and analyses the result.
//!
//! [`run()`] returns a [`Run`], which holds every event and message.
//!
//! | Question | Use |
//! |---|---|
//! | Which records were acknowledged, lost or duplicated? | [`verdict()`] |
//! | When did writes stop, and how long did each record wait? | [`impact()`] |
//! | Will a stop that outlasts the run end by itself? | [`Run::outlook`] |
//! | What was the state at some instant? | [`Run::at`] |
//! | Why did an event happen? | Its [`Cause`](crate::kafka::cause::Cause) |
//!
//! A run follows one order of events. To explore all orders, use the [checker](crate::check).
//!
//! # Example
//!
//! Find the event that committed a record, its cause, and the cluster's state at that instant:
//!
//! ```
//! use highwater_core::kafka::cause::Rule;
//! use highwater_core::{scenario, sim};
//!
//! let run = sim::run(&scenario::parse("at 1s produce").unwrap());
//! let committed = sim::verdict(&run).records[0].committed.unwrap();
//!
//! let rule = run.events[committed.event.0 as usize].cause.rule;
//! assert_eq!(rule, Rule::LeaderHw);
//! assert_eq!(rule.source(), "Partition.maybeIncrementLeaderHW");
//!
//! // Every replica has the record, but only the leader's high watermark has passed it.
//! let state = run.at(run.after(committed.event));
//! let offsets: Vec<_> = state.cluster().brokers.iter().map(|b| (b.leo().0, b.hw().0)).collect();
//! assert_eq!(offsets, [(1, 1), (1, 0), (1, 0)]);
//! ```

mod agenda;
mod align;
mod blocker;
mod chain;
mod client_links;
mod client_steps;
mod cluster_steps;
#[doc(hidden)]
pub mod compare;
mod conditions;
mod connections;
mod event_log;
mod failover;
pub mod impact;
mod incidents;
#[doc(hidden)]
pub mod initial_records;
mod isr_order;
#[cfg(feature = "json")]
#[doc(hidden)]
pub mod json;
mod judge;
#[doc(hidden)]
pub mod matrix;
mod network;
mod outlook;
mod progress;
#[cfg(feature = "json")]
#[doc(hidden)]
pub mod replay;
mod run;
mod settle;
mod simulation;
mod start;
mod steps;
mod traffic;
mod transaction_state;
mod transactions;
#[doc(hidden)]
pub mod verdict;
mod zookeeper;

pub use agenda::Due;
pub use cluster_steps::latest_at_leader;
pub use event_log::{MessageRecord, Recorder, StepRecord, message_is_idle};
pub use failover::QUORUM_FETCH_TIMEOUT;
pub use impact::{Impact, impact};
pub use judge::verdict;
pub use network::{Gate, Network};
pub use outlook::{Outlook, Recovery};
pub use progress::{ActiveStep, Progress};
pub(crate) use run::state_at_last_step;
pub use run::{EVENT_LIMIT, Instant, Limit, Run, State, run, run_watched};
pub use settle::TAIL_LIMIT;
pub use simulation::Simulation;
pub use transaction_state::RejectedMarker;
pub use verdict::{RecordVerdict, Verdict};
