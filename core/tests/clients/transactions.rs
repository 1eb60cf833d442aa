//! Commit, abort, timeouts and markers.

use super::*;
use highwater_core::kafka::error::KafkaError::*;
use highwater_core::scenario::value::StepOutcome;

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
