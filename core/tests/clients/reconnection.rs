//! Clients that time out at an unresponsive leader before it has been replaced.

use super::*;
use highwater_core::kafka::ids::BrokerId;
use highwater_core::sim::impact::Blocker;
use highwater_core::sim::{impact, verdict};

fn unresponsive_leader(settings: &str, steps: &str) -> Run {
    of(&format!(
        "set retries=100 {settings}\nat 1s blackhole 1\nat 1s produce\n{steps}"
    ))
}

/// The whole seconds from the fault to the acknowledgement.
fn seconds_to_ack(run: &Run) -> u64 {
    (verdict(run).records[0].acknowledged.unwrap().at.0 - 1_000) / 1_000
}

#[test]
fn a_short_request_timeout_adds_the_connection_setup_timeout() {
    for (settings, steps, seconds) in [
        ("request.timeout.ms=5000", "", 15),
        ("request.timeout.ms=5000 version=2.7", "", 15),
        (
            "request.timeout.ms=5000 broker.session.timeout.ms=18000",
            "",
            25,
        ),
        ("request.timeout.ms=12000", "", 12),
        ("request.timeout.ms=30000", "", 30),
        ("request.timeout.ms=5000", "at 8s heal 1", 7),
        // The model lacks the operating system's timeout, which applied before KIP-601.
        ("request.timeout.ms=5000 version=2.6", "", 9),
    ] {
        assert_eq!(
            seconds_to_ack(&unresponsive_leader(settings, steps)),
            seconds,
            "{settings} {steps}"
        );
    }
}

#[test]
fn the_wait_after_the_election_is_for_the_connection() {
    let run = unresponsive_leader("request.timeout.ms=5000", "");
    let wait = impact(&run).writes.remove(0).ack.unwrap();
    let long = wait
        .holds
        .into_iter()
        .filter(|hold| hold.length().0 > 1_000);
    assert_eq!(
        long.map(|hold| hold.by).collect::<Vec<_>>(),
        [
            Blocker::LeaderUnresponsive(BrokerId(1)),
            Blocker::Connecting(BrokerId(1))
        ]
    );
}

#[test]
fn the_consumer_waits_for_its_connection_too() {
    let run = unresponsive_leader(
        "request.timeout.ms=10000 consumer.request.timeout.ms=5000",
        "",
    );
    let mut events = run.events.iter();
    let read = events.find(|event| matches!(event.kind, EventKind::Consumed { .. }));
    assert_eq!(read.unwrap().at.0 / 1_000, 15);
}

#[test]
fn a_metadata_request_that_no_broker_answered_stays_pending() {
    const ALL_DOWN: &str =
        "then stop 3\nthen stop 2\nthen kill 1\nthen await-fenced 1\nthen start 2\nthen start 3";
    const CUT_OFF: &str =
        "then cut producer 2\nthen cut producer 3\nthen stop 1\nthen heal-link producer 2";
    for (settings, steps) in [
        ("version=4.4", ALL_DOWN),
        ("version=4.4 metadata.latency=300ms", ALL_DOWN),
        ("version=3.9 unclean.leader.election.enable=true", ALL_DOWN),
        ("version=2.8 unclean.leader.election.enable=true", ALL_DOWN),
        ("version=4.4", CUT_OFF),
    ] {
        let run = super::of(&format!(
            "set {settings} retries=0\nthen produce\n{steps}\nafter 1s start 1\nthen await-isr 1,2,3\nthen produce"
        ));
        assert_eq!(
            super::outcomes(&run, 1),
            [super::ok(1)],
            "{settings}: {steps}"
        );
    }
}

/// Every order of three replicas. The first one leads.
const REPLICA_ORDERS: [[u32; 3]; 6] = [
    [1, 2, 3],
    [1, 3, 2],
    [2, 1, 3],
    [2, 3, 1],
    [3, 1, 2],
    [3, 2, 1],
];

#[test]
fn an_idle_producer_follows_a_clean_handover_whatever_the_ids() {
    for version in ["0.10", "2.8", "3.9 rule.controller=zookeeper", "4.4"] {
        for [a, b, c] in REPLICA_ORDERS {
            let run = of(&format!(
                "set version={version} acks=0 replicas={a},{b},{c}\n\
                 at 0 produce\nat 1s stop {a}\nat 10s start {a}\nat 30s produce"
            ));
            assert_eq!(log(&run), "m1 m2", "{version}: {a},{b},{c}");
        }
    }
}

#[test]
fn brokers_that_crash_together_answer_no_metadata_request_whatever_the_ids() {
    for [a, b, c] in REPLICA_ORDERS {
        let run = of(&format!(
            "set version=2.8 acks=0 replicas={a},{b},{c}\n\
             at 0 produce\nat 1s kill 1,2,3\nat 20s start {b}\nat 25s start {a},{c}\nat 30s produce"
        ));
        assert_eq!(log(&run), "m1 m2", "{a},{b},{c}");
    }
}
