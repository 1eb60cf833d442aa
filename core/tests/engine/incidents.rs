//! The incident steps and their library scenarios.

use std::assert_matches;

use crate::engine::support::*;
use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, Offset};
use highwater_core::scenario::value::StepOutcome;
use highwater_core::sim::verdict;
use highwater_core::sim::verdict::Unavailable;

fn library(name: &str) -> String {
    read(&format!("scenarios/{name}.hw"))
}

#[test]
fn a_thawed_leader_loses_an_acks_1_write() {
    let script = library("gc-pause");
    let long = run(&script);
    assert_eq!(records(&long, |r| r.lost.is_some()), [2]);
    assert_eq!(leadership(&long), (Some(2), vec![1, 2, 3]));
    assert_eq!(
        records(&run(&script.replace("acks=1", "acks=all")), |r| r
            .acknowledged
            .is_some()),
        [1]
    );
    let short = run(&script.replace("12s", "5s"));
    assert_eq!(partition(&short).partition_epoch.0, 0);
    assert_eq!(record(&short, 2).acknowledged.unwrap().at.0, 5001);
}

#[test]
fn a_woken_leader_acknowledges_the_whole_backlog_before_it_learns_of_the_election() {
    let run = run(
        "set client=java acks=1 / at 0 traffic every 1s for 40s / at 4.4s freeze 1 / at 19.4s thaw 1",
    );
    let lost = records(&run, |r| r.acknowledged.is_some() && r.lost.is_some());
    assert_eq!(lost, (5..=19).collect::<Vec<_>>());
}

#[test]
fn only_a_metadata_fetch_that_timed_out_is_repeated() {
    for (settings, pause, delay) in [
        ("version=4.4", 1_500, 0),
        ("version=4.4", 2_500, 100),
        ("version=2.8", 2_500, 0),
    ] {
        let run = run(&format!(
            "set {settings} / at 1s freeze 2 / at 1s reassign 1,2 / at {} thaw 2",
            1_000 + pause
        ));
        let applied = times(
            &run,
            |kind| matches!(kind, EventKind::MetadataApplied { broker, .. } if broker.0 == 2),
        );
        assert_eq!(applied[1], 1_000 + pause + delay, "{settings} {pause}");
    }
}

#[test]
fn a_frozen_broker_can_be_killed_but_not_stopped() {
    let run = run("then freeze 1 / then stop 1 / then kill 1 / then start 1");
    assert_matches!(run.steps[1].outcome, StepOutcome::Impossible(_));
    assert_eq!(leadership(&run), (Some(2), vec![1, 2, 3]));
}

#[test]
fn a_frozen_leader_that_is_not_replaced_is_unavailable() {
    assert_eq!(
        verdict(&run("then kill-controller / then freeze 1")).unavailable,
        Some(Unavailable::LeaderUnresponsive(BrokerId(1)))
    );
}

#[test]
fn a_frozen_leader_takes_no_marker() {
    let run = run(
        "then begin-transaction / then produce transactional / then freeze 1 / then commit-transaction",
    );
    assert_eq!(
        (broker(&run, 1).leo(), broker(&run, 2).log.lso()),
        (Offset(1), Offset(2))
    );
}

#[test]
fn clients_notice_a_silent_outage_by_timeout() {
    let run = run(&library("silent-outage"));
    assert!((32_000..33_000).contains(&record(&run, 2).acknowledged.unwrap().at.0));
    assert!(times(&run, |k| matches!(k, EventKind::Consumed { .. }))[1] < 40_000);
    assert_eq!(leadership(&run), (Some(2), vec![1, 2, 3]));
    assert_eq!(broker(&run, 1).leo(), Offset(2));
}

#[test]
fn elr_keeps_an_empty_disk_from_leading() {
    let script = library("empty-disk");
    assert_eq!(records(&run(&script), |r| r.lost.is_some()), [1, 2]);
    let safe = run(&script.replace("=off", "=on"));
    assert_eq!(records(&safe, |r| r.in_final_log), [1, 2]);
    assert_eq!(broker(&safe, 1).leo(), Offset(2));
}

#[test]
fn a_reassignment_moves_the_data_and_the_leader() {
    for release in ["0.10", "2.8", "3.5", "4.4"] {
        let run = run(&format!(
            "set version={release}\n{}",
            library("reassignment")
        ));
        assert_eq!(leadership(&run), (Some(2), vec![2, 3, 4]), "{release}");
        assert_eq!(
            (broker(&run, 1).leo(), broker(&run, 4).leo()),
            (Offset(0), Offset(3))
        );
        assert!(!partition(&run).is_reassigning());
    }
}

#[test]
fn cancelling_restores_the_original_replicas() {
    let moving =
        "set brokers=1,2,3,4,5 / then produce / then stop 4 / then stop 5 / then reassign 4,5,1";
    let during = run(moving);
    let state = partition(&during);
    assert_eq!(state.replicas, [4, 5, 1, 2, 3].map(BrokerId));
    assert_eq!(state.adding, [4, 5].map(BrokerId));
    assert_eq!(state.removing, [2, 3].map(BrokerId));
    assert!(!broker(&during, 1).is_under_replicated());
    assert_eq!(
        partition(&run(&format!(
            "{moving} / then cancel-reassignment / then reassign 1"
        )))
        .replicas,
        [BrokerId(1)]
    );
    let cancelled = run(&library("reassignment-cancelled"));
    assert_eq!(partition(&cancelled).replicas, [1, 2, 3].map(BrokerId));
    assert_eq!(broker(&cancelled, 4).leo(), Offset(0));
}

#[test]
fn cancelling_needs_a_reassignment_and_an_original_replica_in_sync() {
    let run = run(
        "set rf=1 brokers=1,2,3 / then cancel-reassignment / then stop 3
        then reassign 2,3 / then stop 1 / then cancel-reassignment",
    );
    assert_eq!(
        run.steps[0].outcome,
        StepOutcome::Error(KafkaError::NoReassignmentInProgress)
    );
    assert_eq!(
        run.steps[4].outcome,
        StepOutcome::Error(KafkaError::InvalidReplicaAssignment)
    );
}

#[test]
fn deleted_records_are_skipped_but_not_lost() {
    let run = run(&library("retention"));
    assert_eq!(records(&run, |r| r.deleted.is_some()), [1, 2, 3]);
    assert_eq!(records(&run, |r| r.skipped), [2, 3]);
    assert_eq!(verdict(&run).lost().count(), 0);
}

#[test]
fn retention_stops_at_the_hw_and_a_stale_follower_starts_over() {
    let run = run(
        "then stop 3 / then produce 2 / then pause-fetch 2 / then produce acks=1
        then retention 99 / then resume-fetch 2 / then start 3",
    );
    for id in 1..=3 {
        let log = &broker(&run, id).log;
        assert_eq!((log.log_start(), log.leo()), (Offset(2), Offset(3)));
    }
}

#[test]
fn a_fast_rolling_restart_rejects_a_write() {
    assert_eq!(
        records(&run(&library("rolling-restart")), |r| r.is_refused()),
        [3]
    );
}

#[test]
fn followers_fetch_again_from_a_bounced_leader() {
    let run = run("at 0 traffic every 500ms for 20s / at 2.8s bounce 1");
    assert_eq!(records(&run, |r| r.acknowledged.is_some()).len(), 40);
    assert_eq!(leadership(&run), (Some(1), vec![1, 2, 3]));
}

#[test]
fn a_run_waits_for_an_acks_0_request_in_transit() {
    let arrives = run("set acks=0 / at 0 slow producer 1 3s / at 1s produce");
    assert!(record(&arrives, 1).in_final_log && !arrives.cut_off);
    assert!(run("set acks=0 / at 0 slow producer 1 200s / at 1s produce").cut_off);
}
