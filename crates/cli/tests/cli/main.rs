//! Tests of the `highwater` binary.

mod check;
mod docs;
mod general;
mod lesson;
mod picture;
mod run;
mod support;
