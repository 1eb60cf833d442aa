//! Runs the scripts of the table tests.

use highwater_core::scenario::parse;
use highwater_core::sim;

use crate::{Analysis, Summary};

/// Summarizes `steps`, which have " / " between them, under a retrying producer's traffic.
pub fn under_traffic(settings: &str, steps: &str) -> Summary {
    let script = format!("set client=java {settings} / at 0 traffic every 1s for 60s / {steps}");
    let scenario = parse(&script.replace(" / ", "\n")).expect("a valid script");
    Analysis::of(&sim::run(&scenario)).summary
}

/// The name of an enum's variant.
pub fn variant(value: &impl std::fmt::Debug) -> String {
    let text = format!("{value:?}");
    text.chars().take_while(char::is_ascii_alphabetic).collect()
}
