//! Rules that the differential test found in Kafka's own controller classes, as scripts reach them.

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::BrokerId;
use highwater_core::sim::{self, Run};

use crate::engine::support::{run, scenario, script, times};

fn run_file(name: &str) -> Run {
    sim::run(&scenario(&script(name)))
}

fn registrations(run: &Run) -> Vec<u64> {
    times(run, |it| matches!(it, EventKind::BrokerRegistered { .. }))
}

#[test]
fn a_clean_restart_waits_for_the_old_session() {
    // The last heartbeat is at 1.305 s, and the broker tries again every 2 s from 2.307 s.
    assert_eq!(registrations(&run_file("restart-within-session")), [10_315]);
}

#[test]
fn a_registration_that_would_elect_a_removed_replica_fails_until_that_broker_is_fenced() {
    let stuck = run_file("removed-last-known-leader");
    let is_failure = |kind: &EventKind| matches!(kind, EventKind::RegistrationRefused { error, .. } if *error == KafkaError::UnknownServerError);
    assert!(times(&stuck, is_failure).len() > 1);
    assert_eq!(registrations(&stuck), [0; 0]);
    let state = stuck.last();
    let partition = &state.cluster().controller.partition;
    assert_eq!(partition.leader, None);
    assert_eq!(partition.last_known_elr, [BrokerId(2)]);

    let text =
        script("removed-last-known-leader").replace("then start 1", "then stop 2\nthen start 1");
    let freed = sim::run(&scenario(&text));
    assert_eq!(
        freed.last().cluster().controller.partition.leader,
        Some(BrokerId(1))
    );
}

#[test]
fn a_cancellation_without_a_leader_stores_minus_one_as_the_last_known_leader() {
    let run = run_file("last-known-leader-minus-one");
    let state = run.last();
    let partition = &state.cluster().controller.partition;
    assert_eq!(partition.stored_last_known_elr(), [-1]);
    assert_eq!(partition.last_known_elr, []);
}

#[test]
fn a_broker_that_stops_before_it_registers_keeps_its_clean_shutdown() {
    for (step, is_clean) in [
        ("kill 2", true),
        ("stop 2", true),
        ("power-loss 2 keep=0", false),
    ] {
        let run = run(&format!(
            "then produce / then stop 2 / then cut-controller 2 / after 0 start 2 no-wait / after 15s {step} \
             / after 1s heal-controller 2 / then start 2"
        ));
        let registered = times(
            &run,
            |kind| matches!(kind, EventKind::BrokerRegistered { clean, .. } if *clean == is_clean),
        );
        assert_eq!(registered.len(), 1, "{step}");
    }
}
