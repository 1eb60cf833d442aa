//! A deterministic model of Kafka's replication protocol, for one partition.
//!
//! - [`kafka`]: the replication state machines, driven by `Cluster::step`.
//! - [`scenario`]: the script language.
//! - [`sim`]: runs a scenario and reports the outcome of each record.
//! - [`operator`]: the tool output, logs and metrics that an operator would see.
//! - [`check`]: named properties, and an exhaustive search for violations.
//! - [`clients`]: the producer defaults of common client libraries.
//!
//! A run depends only on its scenario: there is no clock, randomness, float or hash order.
//!
//! # Example
//!
//! With `acks=1`, a leader that crashes before its followers fetch loses an acknowledged record.
//!
//! ```
//! use highwater_core::{scenario, sim};
//!
//! let script = "
//!     set acks=1
//!     at 0ms pause-fetch 2
//!     at 0ms pause-fetch 3
//!     at 1s produce
//!     after 10ms kill 1
//!     then await-fenced 1
//! ";
//! let scenario = scenario::parse(script).expect("the script is valid");
//! let verdict = sim::verdict(&sim::run(&scenario));
//! assert!(verdict.records[0].lost.is_some());
//! ```

pub mod check;
pub mod clients;
pub mod kafka;
pub mod operator;
pub mod scenario;
pub mod sim;
