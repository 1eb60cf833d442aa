//! Tests of the readers and the analysis, through the public API.

mod analysis;
mod mutation;
mod reading;
mod support;
