//! Data for the site's evidence page: test results, and claims about Kafka that are checked against
//! cluster recordings. Used at build time only.

pub mod claim;
pub mod facts;
pub mod failover;
pub mod files;
pub mod history;
pub mod measured;
pub mod sources;
pub mod zone;
