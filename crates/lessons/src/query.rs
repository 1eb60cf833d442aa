//! The expression language of claims, questions and challenge goals. See `lessons/README.md`.

pub mod anchor;
mod condition;
pub mod eval;
mod fact;
pub mod fetch;
mod mismatch;
mod operator;
mod syntax;
pub mod value;

pub use condition::Condition;
pub use fact::Fact;
pub use mismatch::Mismatch;
pub use syntax::{ClusterValue, Direction, Quantity, Query, ReplicaValue, RunValue};
pub use value::{Value, response_label};
