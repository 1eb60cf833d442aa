//! Situations from bug reports and questions, with the outcomes that Kafka gives.

use std::assert_matches;

use crate::engine::support::*;
use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, Offset};
use highwater_core::scenario::value::StepOutcome;
use highwater_core::sim::verdict;

#[test]
fn a_forced_election_among_empty_replicas_loses_everything() {
    let original = script("all-disks-replaced");
    let wiped = original
        .replace("power-loss", "wipe")
        .replace(" keep=0", "");
    for run in [run(&original), run(&wiped)] {
        assert_eq!(leadership(&run), (Some(2), vec![2, 3]));
        assert_eq!(records(&run, |r| r.lost.is_some()), [1, 2, 3, 4, 5]);
        assert_eq!(record(&run, 6).appended[0].offset, Offset(0));
    }
}

#[test]
fn describe_lists_the_isr_in_kafkas_order() {
    assert!(operator(&report("describe-isr-order")).contains("Isr: 3,1,2"));
    assert!(operator(&report("describe-isr-order-after-rejoin")).contains("Isr: 2,3,1"));
}

#[test]
fn a_follower_ahead_of_its_leader_exits_on_1_0() {
    let run = report("exit-on-truncation-1-0");
    assert_eq!(broker(&run, 2).leo(), Offset(8));
    assert_eq!(leadership(&run), (Some(1), vec![1]));
    assert_eq!(verdict(&run).lost_initial_count(), 3);
}

#[test]
fn followers_serve_consumers_from_2_4() {
    let from_follower = |k: &EventKind| {
        matches!(
            k,
            EventKind::Consumed {
                broker: BrokerId(2),
                ..
            }
        )
    };
    assert_eq!(times(&report("release-2-4-rack"), from_follower).len(), 1);
    let old = report("follower-read-before-2-4");
    assert!(times(&old, from_follower).is_empty());
    assert!(
        !times(&old, |k| matches!(
            k,
            EventKind::FetchServed {
                error: Some(KafkaError::NotLeaderForPartition),
                ..
            }
        ))
        .is_empty()
    );
    assert!(!old.cut_off);
}

#[test]
fn a_new_hw_wakes_followers_on_2_5() {
    assert_eq!(
        times(&report("hw-wakes-fetch-rule"), |k| matches!(
            k,
            EventKind::HwChanged { leads: false, .. }
        )),
        [1004, 1004]
    );
}

#[test]
fn error_6_has_its_old_name_on_2_0() {
    assert_eq!(
        record(&report("not-leader-name-before-2-6"), 1)
            .refused
            .unwrap()
            .0
            .name(),
        "NOT_LEADER_FOR_PARTITION"
    );
}

#[test]
fn operator_output_follows_the_release() {
    let on = |release| {
        operator(&run(
            &script("operator-by-version").replace("=0.10.2.2", release)
        ))
    };
    for (before, after, text) in [
        ("=0.11", "=1.0", "UnderMinIsrPartitionCount"),
        ("=2.0", "=2.1", "current ISR Set(1)"),
        ("=2.1", "=2.2", "Out of sync replicas"),
        ("=2.2", "=2.3", "AtMinIsrPartitionCount"),
        ("=3.5", "=3.6", "lastCaughtUpTimeMs"),
        ("=4.0", "=4.1", "current ISR : 1"),
    ] {
        assert!(
            !on(before).contains(text) && on(after).contains(text),
            "{text}"
        );
    }
}

#[test]
fn a_forgotten_producer_is_rejected_on_2_1() {
    let run = report("producer-id-after-retention");
    assert_eq!(
        record(&run, 1).refused.unwrap().0,
        KafkaError::UnknownProducerId
    );
    assert_eq!(broker(&run, 1).leo(), Offset(5));
}

#[test]
fn a_consumer_stays_on_a_lagging_replica_until_3_3_2() {
    for (release, position) in [("2.6.0", 1), ("2.8", 1), ("3.3.1", 1), ("3.3.2", 3)] {
        let run = run(&script("rack-consumer-lagging").replace("2.6.0", release));
        assert_eq!(
            run.last().cluster().consumer.position,
            Offset(position),
            "{release}"
        );
    }
}

#[test]
fn a_broker_that_cannot_register_exits_after_a_minute() {
    let whole = script("registration-never-gives-up");
    for run in [
        run(&whole),
        run(&whole.replace("at 90s start-controller", "")),
    ] {
        assert_eq!(
            times(&run, |k| matches!(k, EventKind::BrokerStopped { .. })).last(),
            Some(&66_000)
        );
        assert!(!broker(&run, 3).is_up());
    }
}

#[test]
fn registration_is_retried_once_per_heartbeat_interval() {
    let attempts = times(&report("registration-retry-pace"), |k| {
        matches!(
            k,
            EventKind::RegistrationRefused { .. } | EventKind::BrokerRegistered { .. }
        )
    });
    assert_eq!(attempts, [2001, 4003, 6005, 8007, 10009]);
}

#[test]
fn a_shrink_bumps_the_epoch_on_3_5() {
    assert_eq!(
        record(&report("release-3-5-epoch-bump"), 2).appended[0]
            .epoch
            .0,
        1
    );
}

#[test]
fn there_is_no_elr_on_3_9() {
    assert_eq!(leadership(&report("release-3-9-has-elr")), (None, vec![1]));
}

#[test]
fn a_fast_roll_rejects_writes_and_loses_none() {
    let run = report("roll-too-fast");
    assert_eq!(records(&run, |r| r.is_refused()), [3]);
    assert_eq!(records(&run, |r| r.in_final_log), [1, 2, 4]);
    assert!(times(&run, |k| matches!(k, EventKind::Truncated { .. })).is_empty());
}

#[test]
fn a_zookeeper_shrink_keeps_the_leader_epoch() {
    for release in ["0.11", "2.4.0", "2.8"] {
        let run = run(&script("slow-leader-disk").replace("2.4.0", release));
        assert_eq!(leadership(&run), (None, vec![1]));
        assert_eq!(broker(&run, 1).log.epochs().entries().len(), 1);
        assert!(
            times(&run, |k| matches!(
                k,
                EventKind::IsrAnswered { result: Err(_), .. }
            ))
            .is_empty()
        );
    }
}

#[test]
fn truncation_does_not_restart_the_backoff_on_3_9() {
    assert_eq!(
        record(&report("truncation-backoff-3-9"), 3)
            .committed
            .unwrap()
            .at
            .0,
        4008
    );
}

#[test]
fn losing_one_of_two_sites_keeps_records_and_stops_writes() {
    let run = report("two-sites");
    assert_eq!(leadership(&run), (Some(3), vec![3, 4]));
    assert_eq!(records(&run, |r| r.in_final_log), [1, 2, 4, 5]);
    assert!(record(&run, 4).committed.unwrap().at > record(&run, 5).sent.at);
}

#[test]
fn three_sites_of_two_survive_the_loss_of_one() {
    let run = run(&script("two-sites")
        .replace("rf=4", "rf=6")
        .replace("isr 3,4", "isr 3,4,5,6"));
    assert_eq!(records(&run, |r| r.acknowledged.is_some()), [1, 2, 3, 4, 5]);
}

#[test]
fn a_restart_within_the_zookeeper_session_fails() {
    let run = report("zookeeper-restart");
    assert_eq!(
        times(&run, |k| matches!(
            k,
            EventKind::RegistrationRefused {
                error: KafkaError::NodeExists,
                ..
            }
        )),
        [2001]
    );
    assert!(!broker(&run, 1).is_up());
    assert_matches!(run.steps[2].outcome, StepOutcome::Impossible(_));
}

#[test]
fn the_state_at_an_event_is_never_from_a_later_checkpoint() {
    let run = report("draining-agenda");
    for event in run
        .events
        .iter()
        .filter(|event| (53_000..55_000).contains(&event.at.0))
    {
        assert_eq!(run.at(run.after(event.id)).simulation.now, event.at);
    }
}

#[test]
fn the_producers_backoff_does_not_delay_the_consumer() {
    let reads = |run| times(&run, |kind| matches!(kind, EventKind::Consumed { .. }));
    let slow = script("consumer-shares-backoff");
    let default = slow.replace(" retry.backoff.ms=5s", "");
    assert_ne!(slow, default);
    assert_eq!(reads(run(&slow)), reads(run(&default)));
}

#[test]
fn a_follower_that_exits_cannot_be_elected_from_0_11() {
    let steps = "replicas=1,2 min.isr=1 / then produce 3 / after 6s stop 2 / then wipe 1 / \
        then await-fenced 1 / then start 1 / then start 2 / \
        after 5s config unclean.leader.election.enable=true / then kill 1 / then await-fenced 1";
    for (version, stays_up) in [("0.10", true), ("0.11", false), ("2.0.0", false)] {
        let run = run(&format!("set version={version} unclean=false {steps}"));
        let exits = times(&run, |it| matches!(it, EventKind::BrokerExited { .. }));
        assert_eq!(exits.len(), 1, "{version}");
        assert_eq!(broker(&run, 2).is_up(), stays_up, "{version}");
        assert_eq!(leadership(&run).0 == Some(2), stays_up, "{version}");
    }
}

#[test]
fn a_removed_replica_stays_in_the_elr_and_is_never_elected() {
    let steps = "set min.isr=3 / then produce / then reassign 1,2 / then kill 1 / \
        then await-fenced 1 / then kill 2 / then await-fenced 2 / then start 1,2";
    let offline = run(steps);
    assert_eq!(partition(&offline).elr.to_string(), "3");
    assert_eq!(leadership(&offline), (None, vec![]));
    assert_eq!(record(&offline, 1).lost, None);

    // An unclean shutdown takes it out of the ELR, which frees the last known leader.
    let freed = run(&format!(
        "{steps} / then kill 3 / then await-fenced 3 / then start 3"
    ));
    assert_eq!(leadership(&freed).0, Some(2));
}
