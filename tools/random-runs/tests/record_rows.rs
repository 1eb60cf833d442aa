//! Applies the random runs' check of the record rows to incidents that are sure to have each mark.

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::Script;
use highwater_core::sim::Instant;
use highwater_diagram::cluster::labels::describe_cluster;
use highwater_diagram::part::Parts;
use highwater_i18n::Text;
use highwater_lab::session::RunResult;
use random_runs::views::live::check_rows;

/// Settings, steps, and words that the rows must have at some time.
const INCIDENTS: &[(&str, &str, &str)] = &[
    (
        "acks=1",
        "at 3.2s pause-fetch 2 / at 10.2s kill 1",
        "truncated 13 records",
    ),
    (
        "acks=1",
        "at 3.2s isolate 1 / at 25s heal 1",
        "thinks it still leads",
    ),
    ("acks=0", "at 3.2s kill 1", "sent with acks=0"),
    (
        "retries=0 enable.idempotence=false",
        "at 3.2s stop 2 / at 6.2s stop 3",
        "failed",
    ),
    (
        "retries=0 enable.idempotence=false",
        "at 3.2s pause-fetch 2 / at 6.2s kill 1",
        "result unknown",
    ),
    (
        "enable.idempotence=false",
        "at 3.2s pause-fetch 3 / at 6.2s kill 1 / at 7s resume-fetch 3",
        "duplicated",
    ),
    (
        "enable.idempotence=false retry.backoff.ms=1s",
        "at 3.2s produce lose=request / at 3.2s produce acks=1",
        "out of order",
    ),
    (
        "rf=1 min.isr=1 unclean=true version=3.6",
        "at 5.2s kill 1 / at 6s wipe 1 / at 7s start 1",
        "lacks 10 records",
    ),
];

#[test]
fn every_kind_of_mark_agrees_with_the_events_and_the_tiles() {
    let text = Text::english();
    for (settings, steps, words) in INCIDENTS {
        let script =
            format!("set client=java {settings} / at 0 traffic every 500ms for 30s / {steps}");
        let result = RunResult::of_script(Script::parse(&script.replace(" / ", "\n")).unwrap());

        let mut frames = Vec::new();
        for ms in (0..result.run.end.0.min(32_000)).step_by(1_250) {
            let now = Instant::end_of(Millis(ms));
            assert_eq!(check_rows(&result, now), Ok(()), "{script}, at {ms}");
            let snapshot = result.record_snapshot(now, &result.row_context(now.at, 0));
            frames.push(describe_cluster(&text, &snapshot, Parts::ALL));
        }
        assert!(frames.concat().contains(words), "{script}: {frames:#?}");
    }
}
