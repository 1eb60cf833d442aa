//! Position validation, offset resets and timeouts.

use super::*;
use highwater_core::kafka::message::Node;

#[test]
fn the_consumer_returns_to_where_the_logs_diverge() {
    assert_eq!(fetched(&case("truncation")), [0, 1, 2, 3, 1, 2, 3]);
}

#[test]
fn without_kip_320_the_reset_policy_decides() {
    let read = |settings| fetched(&case_with("truncation", settings)).split_off(4);
    assert_eq!(read("consumer.validate.position=off"), [3]);
    assert_eq!(read("version=2.2"), [3]);
    assert_eq!(
        read("consumer.validate.position=off auto.offset.reset=earliest"),
        [0, 1, 2, 3]
    );
}

#[test]
fn without_a_reset_policy_the_consumer_stops() {
    for truncated in [true, false] {
        let run = case_with(
            "truncation",
            &format!("auto.offset.reset=none consumer.validate.position={truncated}"),
        );
        let stopped = EventKind::ConsumerStopped {
            position: Offset(4),
            truncated,
        };
        assert!(run.events.iter().any(|event| event.kind == stopped));
        assert_eq!(fetched(&run), [0, 1, 2, 3]);
    }
}

#[test]
fn a_committed_offset_is_validated_against_its_epoch() {
    for (epoch, expected) in [
        ("epoch=0", 2_000_000_000),
        ("epoch=2", 2_005_000_000),
        ("", 2_005_000_000),
    ] {
        let run = of(&format!(
            "{}then restart-consumer 2005000000 {epoch}",
            script("epoch-zero-committed")
        ));
        let first = run.events.iter().find_map(|event| match event.kind {
            EventKind::Consumed { from, .. } => Some(from.0),
            _ => None,
        });
        assert_eq!(first, Some(expected));
    }
}

#[test]
fn the_consumer_leaves_an_unresponsive_leader_after_its_request_timeout() {
    assert_eq!(fetched(&case("leader-network-down")), [0, 1, 2]);
    assert_eq!(
        fetched(&case_with(
            "leader-network-down",
            "consumer.request.timeout.ms=1h"
        )),
        [0]
    );
}

#[test]
fn before_follower_reads_the_consumer_falls_back_to_the_leader() {
    assert_eq!(
        fetched(&of("set version=2.0 consumer.reads.from=2\nat 1s produce")),
        [0]
    );
}

/// The consumer is at offset 1 from 3 s on, while a paused follower holds the HW at 0.
const AHEAD_OF_HW: &str = "at 1s pause-fetch 3\nat 2s produce 2 acks=1\nat 3s restart-consumer 1";

/// The number of responses to the consumer's fetches from offset 1.
fn responses_at_offset_1(run: &Run) -> usize {
    let is_response = |kind: &&EventKind| {
        matches!(
            kind,
            EventKind::FetchServed {
                by: Node::Consumer,
                offset: Offset(1),
                ..
            }
        )
    };
    run.events
        .iter()
        .map(|event| &event.kind)
        .filter(is_response)
        .count()
}

#[test]
fn a_fetch_ahead_of_the_hw_waits_before_3_8() {
    for (version, expected) in [("0.10", 4..6), ("3.7", 4..6), ("3.8", 990..1_010)] {
        let run = of(&format!(
            "set version={version}\n{AHEAD_OF_HW}\nat 5s resume-fetch 3"
        ));
        let responses = responses_at_offset_1(&run);
        assert!(expected.contains(&responses), "{version}: {responses}");
        assert_eq!(fetched(&run), [1], "{version}");
    }
}

#[test]
fn traffic_spaces_out_empty_fetches_without_delaying_a_read() {
    let first_read = |run: &Run| {
        let mut events = run.events.iter();
        events
            .find(|event| matches!(event.kind, EventKind::Consumed { .. }))
            .unwrap()
            .at
            .0
    };
    for end in ["resume-fetch 3", "stop 3", "kill 1", "freeze 1"] {
        let steps = format!("{AHEAD_OF_HW}\nat 5.2s {end}\nat 6s resume-fetch 3");
        let busy = of(&steps);
        let paced = of(&format!("at 0 traffic every 40s for 40s\n{steps}"));
        assert!(responses_at_offset_1(&paced) < 12, "{end}");
        assert!(first_read(&paced).abs_diff(first_read(&busy)) <= 2, "{end}");
    }
}
