//! Checks the text scenario parser.

use highwater_core::scenario::{normalize, parse_bytes, print, print_step};

use crate::assertions::{assert_errors_have_valid_lines, assert_round_trips};

pub fn check(bytes: &[u8]) {
    match parse_bytes(bytes) {
        Ok(parsed) => {
            assert_eq!(parsed.step_lines.len(), parsed.scenario.steps.len());
            assert_round_trips(&parsed.scenario);
            // The printed script must contain every step exactly as `print_step` formats it.
            let text = print(&parsed.scenario);
            for step in &parsed.scenario.steps {
                assert!(text.contains(&print_step(step)), "{text}");
            }
        }
        Err(errors) => assert_errors_have_valid_lines(&normalize::decode(bytes), &errors),
    }
}
