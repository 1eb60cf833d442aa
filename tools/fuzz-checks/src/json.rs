//! Checks the JSON scenario parser.

use highwater_core::scenario::from_json;

use crate::assertions::{assert_errors_have_valid_lines, assert_round_trips};

pub fn check(bytes: &[u8]) {
    let text = &String::from_utf8_lossy(bytes);
    match from_json(text) {
        Ok(scenario) => assert_round_trips(&scenario),
        Err(errors) => assert_errors_have_valid_lines(text, &errors),
    }
}
