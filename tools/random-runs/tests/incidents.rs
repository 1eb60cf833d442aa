//! Regression tests: runs the experiments on fault sequences that the random generators seldom produce.

use highwater_core::scenario::{Scenario, parse};
use random_runs::claims::{check_hypothetical_waits, check_recovery_claims};

/// Parses a script with " / " between its lines.
fn script(text: &str) -> Scenario {
    parse(&text.replace(" / ", "\n")).expect("a valid script")
}

#[test]
fn outages_without_an_end_are_reported() {
    for text in [
        "set client=java voters=1,2,3 / then produce / then kill 2,3 / then produce",
        "set client=java / then cut producer 1 / then produce",
        "then cut consumer 1 / then produce",
        "set client=java rf=2 min.insync.replicas=1 unclean.leader.election.enable=true isolation.level=read_committed \
         / then begin-transaction / then produce transactional / then stop 2 / then cut consumer 1 \
         / then commit-transaction / then stop 1 / then start 2",
    ] {
        let checked = check_recovery_claims(&script(text));
        assert!(
            checked.as_ref().is_ok_and(|n| *n > 0),
            "{text}: {checked:?}"
        );
    }
}

#[test]
fn only_a_wait_with_a_known_end_is_given_as_the_longest() {
    for (fault, claims) in [
        ("kill 1", 1),
        ("kill 3", 1),
        ("blackhole 1", 0),
        ("isolate 1", 0),
    ] {
        let scenario = script(&format!("set client=java / at 1s {fault}"));
        assert_eq!(check_hypothetical_waits(&scenario), Ok(claims), "{fault}");
    }
}
