//! Tests of the `highwater` binary.

mod check;
mod docs;
mod fonts;
mod general;
mod import;
mod lesson;
mod picture;
mod released;
mod run;
mod support;
mod what_if;
