//! A release produces only its own error codes. `trial` checks that for every run, including the
//! random ones.

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::release::{Release, Version};

use crate::engine::support::run;

/// The release in whose `Errors.java` each name first appears. The model's other codes are in
/// 0.10.2.
const FIRST_RELEASES: &str = "\
    0.11 OUT_OF_ORDER_SEQUENCE_NUMBER DUPLICATE_SEQUENCE_NUMBER INVALID_PRODUCER_EPOCH INVALID_TXN_STATE OPERATION_NOT_ATTEMPTED
    1.0 KAFKA_STORAGE_ERROR UNKNOWN_PRODUCER_ID
    2.1 FENCED_LEADER_EPOCH UNKNOWN_LEADER_EPOCH
    2.2 STALE_BROKER_EPOCH OFFSET_NOT_AVAILABLE PREFERRED_LEADER_NOT_AVAILABLE
    2.4 ELIGIBLE_LEADERS_NOT_AVAILABLE ELECTION_NOT_NEEDED NO_REASSIGNMENT_IN_PROGRESS
    2.6 NOT_LEADER_OR_FOLLOWER
    2.7 PRODUCER_FENCED INVALID_UPDATE_VERSION
    2.8 UNKNOWN_TOPIC_ID DUPLICATE_BROKER_REGISTRATION BROKER_ID_NOT_REGISTERED
    3.3 INELIGIBLE_REPLICA NEW_LEADER_ELECTED
    3.8 TRANSACTION_ABORTABLE";

#[test]
fn every_error_begins_with_its_release() {
    for &error in KafkaError::ALL {
        let row = FIRST_RELEASES
            .lines()
            .find(|row| row.split(' ').any(|name| name == error.name()));
        let first = Version::ALL
            .into_iter()
            .find(|&version| Release::from(version).has_error(error));
        assert_eq!(
            first.map(Version::name),
            row.unwrap_or("0.10").split_whitespace().next(),
            "{error}"
        );
    }
}

#[test]
fn the_same_failure_has_the_error_of_its_release() {
    let transaction = "begin-transaction / produce transactional";
    for (script, old, new, error) in [
        ("elect preferred", "2.3", "2.4", "ElectionNotNeeded"),
        (
            "stop 1 / elect preferred",
            "2.1",
            "2.2",
            "PreferredLeaderNotAvailable",
        ),
        (
            "stop 2 / elect 2",
            "2.3",
            "2.4",
            "EligibleLeadersNotAvailable",
        ),
        ("consume 0 epoch=5", "2.0", "2.1", "UnknownLeaderEpoch"),
        (
            "set brokers=1,2,3,4 / reassign 2,3,4",
            "3.2",
            "3.3",
            "NewLeaderElected",
        ),
        (
            "set replica.lag.time.max.ms=2000 / hold-metadata 1 / stop 3 / produce / wait 5s",
            "2.6",
            "2.7",
            "FencedLeaderEpoch",
        ),
        (
            &format!(
                "set transaction.timeout.ms=1000 / {transaction} / after 15s commit-transaction"
            ),
            "2.6",
            "2.7",
            "ProducerFenced",
        ),
        (
            &format!("stop 2,3 / {transaction} / commit-transaction"),
            "3.7",
            "3.8",
            "TransactionAbortable",
        ),
    ] {
        for (version, expected) in [("0.11", false), (old, false), (new, true)] {
            let run = run(&format!("set version={version} / {script}"));
            let mut kinds = run.events.iter().map(|event| format!("{:?}", event.kind));
            assert_eq!(
                kinds.any(|kind| kind.contains(error)),
                expected,
                "{version}: {script}"
            );
        }
    }
}
