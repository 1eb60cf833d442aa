//! Position validation, offset resets and timeouts.

use super::*;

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
