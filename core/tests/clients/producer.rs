//! Connections, back-off, timeouts and sequence numbers.

use super::*;
use highwater_core::kafka::error::KafkaError::*;
use highwater_core::kafka::event::Outcome::{ConnectionClosed, NoAnswer, Refused};
use highwater_core::sim::verdict;

#[test]
fn acks_0_loses_one_record_to_a_leader_change() {
    assert_eq!(log(&case("acks0-leader-change")), "m1 m3 m4");
}

#[test]
fn a_batch_waits_in_the_client_while_the_leader_is_unreachable() {
    for acks in ["0", "1"] {
        let run = of(&format!(
            "set acks={acks}\nat 0 cut producer 1\nat 1s produce\nat 9s heal-all"
        ));
        assert_eq!(log(&run), "m1");
    }
}

#[test]
fn a_broken_connection_fails_every_request_in_flight() {
    // `RecordAccumulator.reenqueue` reverses the retries unless they have sequence numbers.
    for (idempotence, expected) in [(false, "m2 m1"), (true, "m1 m2")] {
        let run = case_with(
            "broken-connection",
            &format!("enable.idempotence={idempotence}"),
        );
        assert_eq!(attempts(&run, 0)[0], (110, ConnectionClosed));
        assert_eq!(attempts(&run, 1)[0], (110, ConnectionClosed));
        assert_eq!(log(&run), expected);
    }
    assert_eq!(
        log(&case_with("broken-connection", "max.in.flight=1")),
        "m1 m2"
    );
}

#[test]
fn a_broker_handles_one_request_per_connection() {
    assert_eq!(log(&case("one-request-at-a-time")), "m1 m2");
    let two_producers =
        script("one-request-at-a-time").replace("2s produce", "2s produce producer=B");
    assert_eq!(log(&of(&two_producers)), "m1 m2 m3");
}

#[test]
fn a_retry_is_read_after_the_batch_that_overtook_it() {
    let run = case("reorder-on-failover");
    assert_eq!(log(&run), "m1 m3 m2");
    let records = verdict(&run).records;
    assert_eq!(
        records[1].appended[0].since.at,
        records[2].committed.unwrap().at
    );
}

#[test]
fn the_client_times_out_before_the_broker() {
    for (version, error) in [("2.8.2", NetworkException), ("3.5", RequestTimedOut)] {
        let run = of(&script("client-timeout-before-3-5").replace("2.8.2", version));
        assert_eq!(attempts(&run, 1), [(4_000, Refused(error))]);
    }
}

#[test]
fn a_retry_at_a_new_leader_skips_the_backoff_since_3_7() {
    for (version, at) in [("version=3.6", 2_106), ("version=3.7", 2_006)] {
        assert_eq!(
            attempts(&case_with("retry-at-new-leader", version), 1)[1],
            (at, ok(1))
        );
    }
}

#[test]
fn the_backoff_doubles_since_3_7() {
    for (version, expected) in [("3.6", [2, 104, 206, 308]), ("3.7", [2, 104, 306, 708])] {
        let run = of(&format!(
            "set version={version} retries=3\nat 0 produce to=2"
        ));
        let times: Vec<u64> = attempts(&run, 0).iter().map(|(at, _)| *at).collect();
        assert_eq!(times, expected);
    }
}

#[test]
fn a_run_lasts_until_every_send_has_expired() {
    for (settings, at) in [
        ("version=4.4", 122_000),
        ("delivery.timeout.ms=10m", 602_000),
        ("version=2.0", 32_000),
    ] {
        let run = case_with("delivery-timeout", settings);
        assert_eq!(attempts(&run, 1), [(at, NoAnswer)]);
        assert!(!run.cut_off);
    }
}

#[test]
fn an_idle_producer_refreshes_its_metadata_every_five_minutes() {
    assert_eq!(log(&of("at 1s elect 2\nat 299s produce")), "");
    assert_eq!(log(&of("at 1s elect 2\nat 301s produce")), "m1");
}

#[test]
fn an_expired_batch_bumps_the_producer_epoch() {
    assert_eq!(outcomes(&case("sequence-after-failed-batch"), 2), [ok(1)]);
}

#[test]
fn an_old_client_takes_a_new_producer_id_after_a_sequence_error() {
    let run = case("sequence-before-2-5");
    assert_eq!(outcomes(&run, 2), [Refused(OutOfOrderSequenceNumber); 3]);
    assert_eq!(outcomes(&run, 3), [ok(1)]);
}

#[test]
fn an_old_client_restarts_its_sequence_after_retention() {
    let run = of(
        "set version=2.1 enable.idempotence=true retries=5\nthen produce 5\nthen retention 5\nthen produce",
    );
    assert_eq!(outcomes(&run, 1), [Refused(UnknownProducerId), ok(5)]);
}

#[test]
fn a_batch_that_fails_at_its_deadline_does_not_fail_the_next_one() {
    let script = include_str!("no-epoch-bump-at-deadline.hw");
    for (version, is_bumped) in [("2.4", false), ("2.5", true), ("3.5", true), ("4.4", true)] {
        // One of these deadlines is the very millisecond in which an error arrives.
        let mut errors_at_deadline = 0;
        for deadline in (4_995..5_005).chain(4_510..4_520) {
            let settings =
                format!("version={version} defaults=kafka acks=all enable.idempotence=true");
            let script = (script.replace("version=3.5 defaults=kafka", &settings))
                .replace("timeout.ms=5000", &format!("timeout.ms={deadline}"));
            let run = super::of(&script);
            assert_eq!(log(&run), "m1 m3 m4", "{version} {deadline}");
            assert_eq!(outcomes(&run, 2), [ok(1)], "{version} {deadline}");
            if outcomes(&run, 1).last() != Some(&Outcome::NoAnswer) {
                errors_at_deadline += 1;
                let epoch = run.last().cluster().producer.identities[0].epoch;
                assert_eq!(epoch, u32::from(is_bumped), "{version}");
            }
        }
        assert_eq!(errors_at_deadline, 1, "{version}");
    }
}
