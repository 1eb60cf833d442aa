//! The data of the evidence page: test results, and findings derived from recordings. Used at build time only.

pub mod facts;
pub mod files;
pub mod finding;
pub mod history;
pub mod measured;
pub mod sources;
