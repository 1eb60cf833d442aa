//! The expression language of claims, questions and challenge goals. See `lessons/README.md`.

pub mod anchor;
mod condition;
pub mod eval;
pub mod fetch;
mod mismatch;
mod operator;
pub mod value;

pub use condition::{Condition, holds};
pub use mismatch::Mismatch;
pub use value::{Value, response_label};
