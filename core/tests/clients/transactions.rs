//! Commit, abort, timeouts and markers.

use super::*;
use highwater_core::kafka::error::KafkaError::*;
use highwater_core::scenario::value::StepOutcome;
use highwater_core::sim::{impact, verdict};

#[test]
fn commit_and_abort_wait_for_batches_in_flight() {
    let run = case("commit-flushes");
    assert_eq!(log(&run), "m1 commit m2");
    assert_eq!(fetched(&run), [0, 1, 2]);
    assert_eq!(
        log(&of(&script("commit-flushes").replace("commit-", "abort-"))),
        "m1 abort m2"
    );
}

#[test]
fn an_empty_transaction_has_no_marker() {
    assert_eq!(log(&case("empty-transaction")), "m1");
}

#[test]
fn a_marker_is_resent_to_the_new_leader() {
    let run = case("marker-lost-with-leader");
    assert_eq!(log(&run), "m1 commit m2");
    assert_eq!(fetched(&run), [0, 1, 2]);
}

#[test]
fn a_timeout_fences_the_producer() {
    for version in ["version=2.8", "version=4.4"] {
        let run = case_with("send-after-transaction-timeout", version);
        assert_eq!(log(&run), "m1 abort");
        assert_eq!(outcomes(&run, 1), [Outcome::Refused(InvalidProducerEpoch)]);
        assert_eq!(
            run.steps[3].outcome,
            StepOutcome::Error(InvalidProducerEpoch)
        );
    }
}

#[test]
fn the_timeout_starts_with_the_first_send() {
    assert_eq!(
        log(&of(
            "at 0 begin-transaction\nat 50s produce transactional\nat 100s commit-transaction"
        )),
        "m1 commit"
    );
}

#[test]
fn after_a_failed_send_only_an_abort_succeeds() {
    let run = of(
        "then begin-transaction\nthen produce transactional\nthen produce transactional lose=request\n\
        after 0 commit-transaction\nthen produce transactional\nthen abort-transaction\n\
        after 0 begin-transaction\nafter 0 produce transactional\nafter 0 commit-transaction",
    );
    assert_eq!(
        run.steps[3].outcome,
        StepOutcome::Error(TransactionAbortable)
    );
    assert_eq!(log(&run), "m1 abort m4 commit");
}

#[test]
fn a_late_write_leaves_a_hanging_transaction_before_kip_890() {
    let steps = "at 0 begin-transaction\nat 0 produce transactional\nat 1s hold producer 1\n\
        at 2s produce transactional\nat 40s abort-transaction\nat 41s release producer 1";
    assert_eq!(
        log(&of(&format!("set version=2.8\n{steps}"))),
        "m1 abort m2"
    );
    assert_eq!(log(&of(&format!("set version=3.6\n{steps}"))), "m1 abort");
}

#[test]
fn the_next_marker_decides_a_hanging_transaction() {
    let ends = [("commit", true), ("abort", false)];
    for version in test_sample::of(["2.0", "3.9", "4.4"]) {
        for ((lost, _), (next, commits)) in ends.into_iter().flat_map(|a| ends.map(|b| (a, b))) {
            let text =
                script("next-transaction").replacen("commit-transaction", "LOST-transaction", 1);
            let text = text
                .replace("commit-", &format!("{next}-"))
                .replace("LOST", lost);
            let run = of(&format!("set version={version}\n{text}"));
            assert_eq!(log(&run), format!("m1 m2 m3 m4 {next}"), "{version}");
            let received: Vec<_> = run.last().cluster().consumer.received().collect();
            assert!(
                received.contains(&3) && received.contains(&4) == commits,
                "{version} {text}"
            );
            let aborted = impact(&run).writes.into_iter().map(|write| write.aborted);
            assert_eq!(
                aborted.collect::<Vec<_>>(),
                [false, !commits, false, !commits],
                "{version} {text}"
            );
        }
    }
}

/// The producer id, epoch and first sequence number of each batch of records.
fn stamps(script: &str) -> Vec<(u64, u32, u32)> {
    let run = of(script);
    let batches = run.last().cluster().acting_leader().unwrap().log.batches();
    let records = batches
        .iter()
        .filter(|batch| matches!(batch.payload, Payload::Records { .. }));
    let stamps = records.filter_map(|batch| batch.producer);
    stamps
        .map(|stamp| (stamp.id.0, stamp.epoch, stamp.first_sequence))
        .collect()
}

#[test]
fn a_producer_keeps_its_id_and_takes_a_new_epoch_only_when_it_must() {
    let send = "after 0 begin-transaction\nafter 0 produce transactional";
    for (version, between, second) in [
        ("3.9", "after 0 commit-transaction", (2, 0, 1)),
        ("3.9", "then abort-transaction", (2, 0, 1)),
        ("4.4", "after 0 commit-transaction", (2, 1, 0)),
        (
            "3.9",
            "then produce transactional lose=request\nthen abort-transaction",
            (2, 1, 0),
        ),
        ("3.9", "then wait 80s", (2, 1, 0)),
        ("4.4", "after 80s abort-transaction", (2, 1, 0)),
        // The first transaction is still open, so the second has its own producer.
        ("3.9", "then check", (3, 0, 0)),
    ] {
        let script = format!("set version={version}\n{send}\n{between}\n{send}");
        assert_eq!(stamps(&script), [(2, 0, 0), second], "{script}");
    }
}

#[test]
fn a_lagging_follower_does_not_abort_the_next_transaction() {
    let run = of(
        "set isolation.level=read_committed min.insync.replicas=1\nthen pause-fetch 3\nthen propose-isr 1,2\n\
        then begin-transaction\nthen produce transactional\nthen abort-transaction\nthen begin-transaction\n\
        then produce transactional\nthen catch-up 3\nthen commit-transaction",
    );
    let visible = verdict(&run)
        .records
        .into_iter()
        .map(|record| record.visible.is_some());
    assert_eq!(visible.collect::<Vec<_>>(), [false, true]);
}
