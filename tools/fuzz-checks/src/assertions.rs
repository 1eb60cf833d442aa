//! Assertions on parsed scenarios and parse errors, shared by the fuzz targets.

use highwater_core::scenario::{
    Scenario, ScriptError, check, from_json, normalize, parse, print, to_json,
};
use highwater_core::sim::{EVENT_LIMIT, run_watched};

/// The event limit for simulating a parsed scenario. It is enough for a failover.
const MOST_EVENTS: u32 = 300;

/// Only one in this many parsed scenarios is simulated, because these targets test the parsers and
/// a simulation costs about a hundred parses. `cargo xtask fuzz --runs` tests the simulator itself.
const RUN_ONE_IN: u32 = 16;

/// Asserts that rejected input has at least one error, and that every error points at a line of
/// `text`.
pub fn assert_errors_have_valid_lines(text: &str, errors: &[ScriptError]) {
    let lines = normalize::line_ends(text).split('\n').count();
    assert!(!errors.is_empty(), "refused without a reason");
    for error in errors {
        let line = error.line as usize;
        assert!(
            (1..=lines).contains(&line),
            "{error} is beyond {lines} lines"
        );
        assert!(error.column >= 1, "{error} has no column");
        assert!(!error.to_string().is_empty());
    }
}

/// Asserts that a parsed scenario is valid and round-trips through text and JSON. Also simulates a
/// sample of scenarios.
pub fn assert_round_trips(scenario: &Scenario) {
    assert_eq!(
        check::check(scenario),
        vec![],
        "it was read, and is not valid"
    );
    let text = print(scenario);
    assert_eq!(parse(&text).as_ref(), Ok(scenario), "{text}");
    let json = to_json(scenario);
    assert_eq!(from_json(&json).as_ref(), Ok(scenario), "{json}");
    const { assert!(MOST_EVENTS < EVENT_LIMIT) };
    let sum = text.bytes().fold(0_u32, |sum, byte| {
        sum.wrapping_mul(31).wrapping_add(u32::from(byte))
    });
    if sum.is_multiple_of(RUN_ONE_IN) {
        run_watched(scenario, MOST_EVENTS, &mut |_, _| {});
    }
}
