//! When queued batches expire before Kafka 2.1 (`RecordAccumulator.expiredBatches`).

use crate::engine::support::*;
use highwater_core::kafka::event::EventKind;
use highwater_core::sim::Run;

fn expiries(run: &Run) -> Vec<u64> {
    times(run, |kind| {
        matches!(kind, EventKind::DeliveryTimedOut { .. })
    })
}

#[test]
fn sends_outlast_their_timeout_behind_a_single_request_and_its_retries() {
    let run = report("muted-expiry");
    assert_eq!(expiries(&run), [0; 0]);
    assert_eq!(records(&run, |r| r.in_final_log).len(), 25);
    assert!(!run.cut_off);
}

#[test]
fn only_a_limit_of_one_request_mutes_the_partition() {
    // The requests in flight have longer timeouts than the send that waits behind them.
    let script = |limit| {
        format!(
            "set version=2.0 max.in.flight={limit} / at 0 hold 1 producer / \
             repeat {limit} after 0 produce / at 1s produce timeout=1s / at 5s release 1 producer"
        )
    };
    assert_eq!(expiries(&run(&script(1))), [0; 0]);
    assert_eq!(expiries(&run(&script(2))), [2_000]);
}

#[test]
fn an_overdue_batch_expires_with_the_one_ahead_of_it() {
    let run = run(
        "set version=2.0 rf=1 / at 0 kill 1 / at 1s produce timeout=5s / at 2s produce timeout=1s",
    );
    assert_eq!(expiries(&run), [6_000, 6_000]);
}

#[test]
fn an_overdue_batch_expires_when_the_request_ends_and_it_cannot_be_sent() {
    let run = run(
        "set version=2.0 rf=1 max.in.flight=1 / at 0 freeze 1 / at 1s produce timeout=5s / \
         at 2s produce timeout=1s",
    );
    assert_eq!(expiries(&run), [6_000]);
}
