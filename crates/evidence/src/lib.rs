//! Data for the site's evidence page: test results, and claims about Kafka that are checked against
//! cluster recordings. Used only by the site's build and by the recorder.

pub mod claim;
pub mod controller;
pub mod facts;
pub mod failover;
pub mod files;
pub mod history;
pub mod longest_ack;
pub mod measured;
pub mod sources;
pub mod traffic;
pub mod zone;
