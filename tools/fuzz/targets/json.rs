//! Fuzzes the JSON scenario parser.
#![no_main]

use highwater_core::scenario::from_json;
use highwater_fuzz::{assert_errors_have_valid_lines, assert_round_trips};
use libfuzzer_sys::fuzz_target;

fuzz_target!(|text: &str| {
    match from_json(text) {
        Ok(scenario) => assert_round_trips(&scenario),
        Err(errors) => assert_errors_have_valid_lines(text, &errors),
    }
});
