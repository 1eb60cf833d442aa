//! The "Prevented by" line of built-in scenarios and reported incidents.
#![allow(clippy::unwrap_used)] // A test that fails may panic.

use highwater_core::scenario::Script;
use highwater_core::sim;
use highwater_i18n::{Text, every_language, prevention};
use highwater_summary::Answer;
use highwater_summary::prevention::Prevention;

/// Before 0.11, two brokers die in turn, and the first to return truncates to its stale HW.
const FULL_DISKS: &str = "set version=0.10 defaults=kafka rf=2 brokers=1,2,3 / then produce 3 / then kill 2 / \
                          after 10s kill 1 / then start 2 / after 30s start 1";

/// Searches a file of `scenarios/`, or a script with " / " between its lines.
fn search(script: &str) -> Option<Prevention> {
    let file = format!("{}/../../scenarios/{script}.hw", env!("CARGO_MANIFEST_DIR"));
    let text = std::fs::read_to_string(file).unwrap_or(script.replace(" / ", "\n"));
    let script = Script::parse(&text).unwrap();
    let run = sim::run(script.scenario());
    Prevention::of(&script, &sim::verdict(&run), &Answer::of(&run))
}

fn assert_lines(cases: &[(&str, &str)]) {
    let found = cases.iter().map(|(script, _)| {
        let found = search(script).unwrap();
        for text in every_language() {
            assert!(
                !prevention::prevented_by_line(&text, &found).contains('{'),
                "{script}"
            );
        }
        prevention::prevented_by_line(&Text::english(), &found)
    });
    let expected = cases
        .iter()
        .map(|(_, line)| format!("Prevented by: {line}"));
    assert_eq!(Vec::from_iter(found), Vec::from_iter(expected));
}

#[test]
fn changes_are_listed_cheapest_first_with_their_costs() {
    assert_lines(&[
        (
            "four-toggles",
            "ELR on (no cost in this run) · Unclean election off (writes and reads stay stopped) · \
             min.insync.replicas=3 (m2 is refused instead, writes stay stopped)",
        ),
        ("empty-disk", "ELR on (no cost in this run)"),
        (
            "acknowledged-by-one",
            "acks=all (m3 is then not acknowledged)",
        ),
        ("gc-pause", "acks=all (m2 is then not acknowledged)"),
        (
            "input-lost-response",
            "enable.idempotence=true + retries≥1 (no cost in this run)",
        ),
        (
            FULL_DISKS,
            "Unclean election off (writes and reads stop for 30.8 s instead of 5.2 s) · \
             Kafka 0.11 (writes and reads stop for 30.8 s instead of 5.2 s)",
        ),
    ]);
}

#[test]
fn a_newer_release_can_help_apart_from_its_defaults() {
    // Without `defaults=kafka`, unclean election stays on in 0.11.
    let script = FULL_DISKS.replace("defaults=kafka", "unclean=true acks=1 min.isr=1");
    let remedies = search(&script).unwrap().remedies;
    let mut changes = remedies.iter().map(|remedy| &remedy.change);
    assert!(changes.any(|change| change.pairs().eq([("kafka.version", "0.11")])));
}

#[test]
fn settings_are_combined_only_if_none_helps_alone() {
    assert_lines(&[
        (
            "set acks=1 min.isr=1 / then stop 2 / then stop 3 / then produce / then wipe 1 / then await-fenced 1 / then start 1",
            "acks=all + min.insync.replicas=2 (m1 is refused instead, writes stay stopped)",
        ),
        (
            "set version=0.10 / at 0 produce id=p lose=response / at 600 produce retry-of=p",
            "enable.idempotence=true + retries≥1 + Kafka 4.4 (no cost in this run)",
        ),
        (
            "set acks=1 max.in.flight=8 / at 0 produce id=p lose=response / at 600 produce retry-of=p",
            "enable.idempotence=true + acks=all + retries≥1 + max.in.flight.requests.per.connection=5 (no cost in this run)",
        ),
    ]);
}

#[test]
fn an_endless_outage_is_traded_for_a_risk() {
    assert_lines(&[
        (
            "then stop 2 / then stop 3 / then produce",
            "min.insync.replicas=1 (an ack with only 1 copy) · acks=1 (records stay hidden, an ack with only 1 copy)",
        ),
        (
            "set elr=off min.isr=1 / then stop 2 / then stop 3 / then produce / then kill 1 / then start 2",
            "Unclean election on (m1 is lost)",
        ),
    ]);
}

#[test]
fn a_lost_marker_is_a_harm() {
    let script = "set defaults=kafka rf=2 unclean=true isolation.level=read_committed / then begin-transaction / \
                  then produce transactional / then stop 2 / then commit-transaction / then stop 1 / then start 2";
    let line = prevention::prevented_by_line(&Text::english(), &search(script).unwrap());
    assert!(line.contains("Unclean election off (writes"), "{line}");
}

#[test]
fn a_weaker_setting_is_never_free() {
    let script = "set client=java / at 0ms produce / at 1s stop 3 / at 5s kill 2 / then await-fenced 2 / \
                  then power-loss 1 keep=0 / then await-fenced 1 / then start 2 / then start 1 / then start 3";
    let line = prevention::prevented_by_line(&Text::english(), &search(script).unwrap());
    assert!(
        line.contains("Unclean election on (more risk of loss in other failures)"),
        "{line}"
    );
}

#[test]
fn it_says_when_nothing_helps_and_when_it_does_not_know() {
    let wiped = "then wipe 1 / then await-fenced 1 / then start 1";
    assert_lines(&[
        (
            &format!("set rf=1 / then produce / {wiped}"),
            "none of the changes tried (the four main settings, idempotence, a newer Kafka)",
        ),
        (
            &format!("set rf=1 fetch.max.wait.ms=1 / then produce / after 100s check / {wiped}"),
            "unknown, because the search reached its limit of work",
        ),
    ]);
}

#[test]
fn a_harm_that_passes_needs_no_prevention() {
    for script in [
        "then produce",
        "then produce / then kill 1 / then produce",
        "set isolation.level=read_committed client=java / then begin-transaction / then produce",
    ] {
        assert_eq!(search(script), None, "{script}");
    }
}
