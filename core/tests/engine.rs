//! Brokers, controller and verdicts: release boundaries, defaults, incidents and reported
//! situations.
//!
//! The header of each file in `scripts/` gives Kafka's outcome and its source.

mod comparison;
mod configs;
mod controller;
mod elections;
mod error_codes;
mod expiry;
mod incidents;
mod outlook;
mod releases;
mod replay;
mod reports;
mod shorthand;
mod simulator;
mod start;
mod support;
mod traffic;
mod verdicts;
mod zones;
mod zookeeper;
