//! Checks the text scenario parser.

use highwater_core::scenario::{Script, print, print_step};

use crate::assertions::{assert_errors_have_valid_lines, assert_round_trips};

pub fn check(bytes: &[u8]) {
    let input = String::from_utf8_lossy(bytes);
    match Script::parse(&input) {
        Ok(script) => {
            let scenario = script.scenario();
            assert!((0..scenario.steps.len()).all(|step| script.statement_of(step).is_some()));
            assert_round_trips(scenario);
            // The printed script must contain every step exactly as `print_step` formats it.
            let text = print(scenario);
            for step in &scenario.steps {
                assert!(text.contains(&print_step(step)), "{text}");
            }
        }
        Err(errors) => assert_errors_have_valid_lines(&input, &errors),
    }
}
