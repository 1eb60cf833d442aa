//! Fetch from follower (KIP-392; `kafka-rules.md` 7): which replica the consumer is sent to, and
//! what it can read there.

use std::assert_matches;

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, Offset};
use highwater_core::scenario::parse;
use highwater_core::sim::{Run, impact, run};

/// An event that the consumer observed.
#[derive(Debug, PartialEq, Eq)]
enum Seen {
    SentTo(u32, u32),
    Read(u64, u64, u32),
    Failed(KafkaError, u64),
}

fn play(script: &str) -> Run {
    match parse(script) {
        Ok(scenario) => run(&scenario),
        Err(errors) => panic!("{errors:?}"),
    }
}

fn seen(run: &Run) -> Vec<Seen> {
    run.events
        .iter()
        .filter_map(|event| match event.kind {
            EventKind::ConsumerSentTo { broker, by, .. } => Some(Seen::SentTo(by.0, broker.0)),
            EventKind::Consumed {
                from, to, broker, ..
            } => Some(Seen::Read(from.0, to.0, broker.0)),
            EventKind::ConsumerFailed { error, position } => Some(Seen::Failed(error, position.0)),
            _ => None,
        })
        .collect()
}

#[test]
fn the_leader_sends_a_consumer_to_the_replica_of_its_rack() {
    let run = play("set broker.rack=1:a,2:b,3:c client.rack=b\nat 0ms produce\nat 2s produce\n");
    assert_eq!(
        seen(&run),
        [Seen::SentTo(1, 2), Seen::Read(0, 1, 2), Seen::Read(1, 2, 2)]
    );
}

#[test]
fn nobody_is_sent_anywhere_without_a_rack_of_their_own() {
    for set in [
        "broker.rack=1:a,2:b,3:c",
        "client.rack=b",
        "broker.rack=1:a,2:b,3:c client.rack=a",
        "broker.rack=1:a,2:b,3:c client.rack=d",
        "version=2.0 broker.rack=1:a,2:b,3:c client.rack=b",
        "broker.rack=1:a,2:b,3:c client.rack=b rule.preferred.read.replica=off",
    ] {
        let run = play(&format!("set {set}\nat 0ms produce\n"));
        assert_eq!(seen(&run), [Seen::Read(0, 1, 1)], "{set}");
    }
}

#[test]
fn a_dead_replica_is_left_and_not_offered_again() {
    let run = play(
        "set broker.rack=1:a,2:b,3:c client.rack=b min.insync.replicas=1\nat 0ms produce\nat 1s kill 2\n\
         at 20s produce\n",
    );
    let mut seen = seen(&run);
    let tries = seen.len();
    seen.dedup();
    assert_eq!(
        seen,
        [
            Seen::SentTo(1, 2),
            Seen::Read(0, 1, 2),
            // The leader keeps naming that follower until its session expires, and then serves the
            // consumer itself.
            Seen::SentTo(1, 2),
            Seen::Read(1, 2, 1)
        ]
    );
    assert!(
        tries < 20,
        "an unreachable broker is tried once a second, not {tries} times"
    );
}

#[test]
fn a_reader_at_a_follower_is_bounded_by_that_followers_hw() {
    let in_rack = |rack: &str| {
        play(&format!(
            "set broker.rack=1:a,2:b,3:c client.rack={rack}\nat 0ms produce\nat 600ms produce\n"
        ))
    };
    let (near, far) = (in_rack("a"), in_rack("b"));
    let when = |run: &Run| {
        run.events.iter().rev().find_map(|event| match event.kind {
            EventKind::Consumed { to: Offset(2), .. } => Some(event.at),
            _ => None,
        })
    };
    let (near, far) = (when(&near), when(&far));
    assert!(near.is_some() && far.is_some());
    // The follower learns the HW from its next response, which takes replica.fetch.wait.max.ms on a
    // quiet partition.
    assert!(far > near, "{near:?} {far:?}");
}

#[test]
fn an_offset_that_a_follower_lacks_resets_nothing() {
    // The consumer first reads from the leader, and is then sent to broker 3, which lags.
    let run = play(
        "set consumer.reads.from=3 replica.lag.time.max.ms=600000\nat 0ms pause-fetch 3\nat 10ms produce\n\
         at 20ms kill 3\nat 12s produce\nat 14s start 3\nat 30s produce\n",
    );
    let seen = seen(&run);
    assert!(
        !seen.windows(2).any(|pair| matches!(
            pair,
            [Seen::Read(_, to, _), Seen::Read(from, ..)] if from < to
        )),
        "{seen:?}"
    );
    assert!(
        seen.iter().all(|one| !matches!(one, Seen::Failed(_, 0))),
        "{seen:?}"
    );
    let last = run.last();
    assert_eq!(last.cluster().consumer.position, Offset(3), "{seen:?}");
    assert!(last.cluster().broker(BrokerId(3)).is_some());
}

#[test]
fn a_follower_wakes_a_waiting_consumer_from_3_3_2() {
    let script = include_str!("engine/scripts/rack-read-one-second.hw");
    for (version, wakes) in [
        ("2.4", false),
        ("2.8", false),
        ("3.3.1", false),
        ("3.3.2", true),
        ("3.4", true),
    ] {
        let run = play(&script.replace(
            "version=3.2.3",
            &format!("version={version} fetch.max.wait.ms=10000"),
        ));
        let hidden = impact(&run).writes.remove(0).hidden;
        let readable = hidden.and_then(|wait| wait.end).map_or(0, |end| end.0);
        let mut events = run.events.iter();
        let read = events.find(|event| matches!(event.kind, EventKind::Consumed { .. }));
        // The record is sent at 5 s, and the consumer's fetch expires after 10 s.
        let expected = if wakes { 5_000..5_600 } else { 10_000..10_100 };
        assert!(
            read.is_some_and(|read| expected.contains(&read.at.0)),
            "{version}"
        );
        assert!(expected.contains(&readable), "{version}: {readable}");
    }
}

#[test]
fn before_3_3_2_an_error_does_not_send_the_consumer_back_to_the_leader() {
    // Broker 2 misses the epoch that broker 3's shutdown begins, and so rejects every fetch.
    let run = play(
        "set version=3.2 broker.rack=1:a,2:b,3:c client.rack=b\n\
         at 1s hold-metadata 2\nat 2s stop 3\nat 3s restart-consumer 0\nat 8s check\n",
    );
    let redirects = seen(&run)
        .into_iter()
        .filter(|it| *it == Seen::SentTo(1, 2));
    assert_eq!(redirects.count(), 2);
}

/// The second in which the consumer reads m2, and the broker. Brokers 2 and 3 share its rack, and it
/// reads from broker 3 until `fault`.
fn second_read(version: &str, fault: &str) -> (u64, u32) {
    let run = play(&format!(
        "set version={version} acks=1 broker.rack=1:a,2:b,3:b client.rack=b\n\
         at 0 produce\n{fault}\nat 6m check\n"
    ));
    assert_eq!(seen(&run)[..2], [Seen::SentTo(1, 3), Seen::Read(0, 1, 3)]);
    let read = run.events.iter().find_map(|event| match event.kind {
        EventKind::Consumed {
            to: Offset(2),
            broker,
            ..
        } => Some((event.at.0 / 1_000, broker.0)),
        _ => None,
    });
    read.unwrap()
}

#[test]
fn before_3_3_2_a_consumer_keeps_a_replica_that_it_cannot_reach() {
    // Broker 3 stays in the ISR and in the metadata, but broker 2 is the more caught-up one.
    let cut = "at 2s slow-fetch 3 2s\nat 5s cut consumer 3\nat 6s produce";
    assert_eq!(second_read("3.3.1", cut), (300, 2));
    assert_matches!(second_read("3.3.2", cut), (..15, 2));
}

#[test]
fn an_old_consumer_leaves_a_dead_replica_when_the_metadata_shows_it_offline() {
    // Broker 3 leaves the ISR before it dies. With ZooKeeper, neither begins a leader epoch.
    let kill = "at 2s pause-fetch 3\nat 3s produce\nat 60s kill 3";
    assert_matches!(second_read("2.8", kill), (68..72, 2));
}

/// Observed on 3.2.3 with ZooKeeper, on six partitions of six.
#[test]
fn an_old_consumer_leaves_a_removed_replica_because_the_leader_epoch_changes() {
    let run = play(
        "set version=3.2 brokers=1,2,3,4 broker.rack=1:a,2:b,3:c,4:b client.rack=b\n\
         at 10s produce\nat 15s reassign 1,4,3\nat 20s produce\n",
    );
    assert_eq!(seen(&run).last(), Some(&Seen::Read(1, 2, 4)));
    let last_read = run
        .events
        .iter()
        .rfind(|event| matches!(event.kind, EventKind::Consumed { .. }));
    assert!(last_read.unwrap().at.0 < 21_000);
}
