//! A deterministic model of Kafka's replication protocol, for one partition.
//!
//! Describe a failure as a script, simulate it, and find out which records survived and how long
//! clients waited. A run depends only on its script, never on a clock or on randomness.
//!
//! # From a script to a verdict and its impact
//!
//! By default a script runs on three replicas, and broker 1 leads. Here it acknowledges a record
//! with `acks=1` and crashes before its followers fetch it.
//!
//! ```
//! use highwater_core::kafka::ids::{BrokerId, Millis};
//! use highwater_core::sim::impact::Blocker;
//! use highwater_core::{scenario, sim};
//!
//! let script = "
//!     set acks=1
//!     at 0ms pause-fetch 2
//!     at 0ms pause-fetch 3
//!     at 1s produce
//!     at 2s kill 1
//! ";
//! let scenario = scenario::parse(script).expect("the script is valid");
//!
//! // The run holds every event, and can restore the state at any instant.
//! let run = sim::run(&scenario);
//! assert_eq!(run.last().cluster().controller.partition.leader, Some(BrokerId(2)));
//!
//! // The verdict gives the outcome of each record.
//! let record = &sim::verdict(&run).records[0];
//! assert!(record.acknowledged.is_some() && record.lost.is_some());
//!
//! // The impact lists outages and waits. Writes stopped until broker 1's session expired.
//! let outage = &sim::impact(&run).outages[0].wait;
//! assert_eq!(outage.start, Millis(2_000));
//! assert_eq!(outage.held_by(), Some(&Blocker::LeaderDown(BrokerId(1))));
//! assert!(outage.duration() > Some(Millis(7_000)));
//! ```
//!
//! # Checking every order of events
//!
//! A run shows one order of events. Would `acks=all` keep the record whenever the crash happens?
//! The checker tries every order within its bounds, by default one record and three leader epochs.
//!
//! ```
//! use highwater_core::check::{Answer, Budget, Checker, Fault, Property, Question};
//! use highwater_core::kafka::settings::{Acks, Settings};
//!
//! let durability = |acks| {
//!     let mut question = Question::of(Settings { acks, ..Settings::default() });
//!     question.faults = Budget::NONE.with(Fault::Crash, 1);
//!     let mut checker = Checker::new(question).expect("the question is within the limits");
//!     checker.run();
//!     checker.answer(Property::AckedDurable)
//! };
//! assert!(matches!(durability(Acks::Leader), Answer::Violated { .. }));
//! assert!(matches!(durability(Acks::All), Answer::Holds { .. }));
//! ```
//!
//! # Where to go next
//!
//! - [`scenario`]: parse, build and print scripts.
//! - [`sim`]: inspect and explain runs.
//! - [`check`]: search for violations and replay counterexamples.
//! - [`operator`]: the tool output, logs and metrics that an operator would see.
//! - [`clients`]: the producer defaults of common client libraries.
//! - [`kafka`]: the replication state machines, and a glossary.
//!
//! The `json` feature, on by default, adds JSON scenarios and runs, and the replay of recordings
//! from real clusters.
//!
//! # Stability
//!
//! The examples in this documentation keep working from one release to the next. All other public
//! items exist for Highwater's own crates, and may change in any release. The documentation omits
//! the modules that no example needs.

#![warn(missing_docs)]

pub mod check;
pub mod clients;
pub mod kafka;
pub mod operator;
pub mod scenario;
pub mod sim;
