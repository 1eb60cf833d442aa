//! Rules that depend on the controller and not only on the release.

use crate::engine::support::*;
use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::message::Body;
use highwater_core::kafka::partition::Recovery;
use highwater_core::kafka::rules::ControllerKind;
use highwater_core::scenario::value::StepOutcome;
use highwater_core::scenario::{Script, names, notices, parse, print};
use highwater_core::sim::Run;

fn on(release: &str, name: &str) -> Run {
    let text = script(name);
    let (before, rest) = text.split_once("set version=").unwrap();
    let (_, after) = rest.split_once(" defaults=").unwrap();
    run(&format!("{before}set version={release} defaults={after}"))
}

fn lost(run: &Run) -> Vec<u64> {
    records(run, |record| record.lost.is_some())
}

fn replicas(run: &Run) -> Vec<u32> {
    partition(run).replicas.iter().map(|b| b.0).collect()
}

fn is_refused(run: &Run) -> bool {
    let refusal = StepOutcome::Error(KafkaError::InvalidReplicaAssignment);
    run.steps.iter().any(|step| step.outcome == refusal)
}

#[test]
fn enabling_unclean_election_elects_at_once_from_2_1() {
    for release in ["2.1", "2.8", "3.9 rule.controller=zookeeper"] {
        assert_eq!(
            lost(&on(release, "wiped-last-isr-rescue")),
            [6, 7, 8],
            "{release}"
        );
    }
    assert_eq!(lost(&on("2.0", "wiped-last-isr-rescue")).len(), 8);
    assert_eq!(lost(&report("wiped-last-isr")).len(), 8);
}

#[test]
fn only_kraft_retries_an_unclean_election() {
    let leader = |controller| {
        leadership(&run(&format!(
            "set version=3.9 rule.controller={controller} unclean=true unclean.leader.election.interval.ms=1000 \
             / start leader=none isr=1 / broker 1 down / at 5s check"
        )))
        .0
    };
    assert_eq!((leader("kraft"), leader("zookeeper")), (Some(2), None));
}

#[test]
fn a_reassignment_waits_for_every_target() {
    let is_stuck =
        |release| partition(&on(release, "reassign-blocked-zookeeper-3x")).is_reassigning();
    for release in [
        "2.8",
        "3.0 rule.controller=zookeeper",
        "3.6 rule.controller=zookeeper",
    ] {
        assert!(is_stuck(release), "{release}");
    }
    assert!(!is_stuck("3.6"));
}

/// Broker 3 leads while the move from brokers 1 and 2 waits for broker 4, which does not fetch.
fn during_reassignment(release: &str, steps: &str) -> Run {
    run(&format!(
        "set version={release} replicas=1,2 brokers=1,2,3,4,5,6 / then produce 2 / then stop 6 / \
         then pause-fetch 4 / then reassign 3,4 / then elect preferred / then {steps}"
    ))
}

#[test]
fn a_replacing_reassignment_removes_the_added_replicas_at_once() {
    for release in ["2.4", "2.8", "3.4 rule.controller=zookeeper"] {
        for (target, leader, isr, assigned) in [
            ("4,5", None, vec![1, 2], vec![4, 5, 1, 2]),
            ("3,5", Some(3), vec![3, 5], vec![3, 5]),
            // These two are complete at once, and so elect.
            ("2", Some(2), vec![2], vec![2]),
            ("2,1", Some(2), vec![1, 2], vec![2, 1]),
        ] {
            let run = during_reassignment(release, &format!("reassign {target}"));
            assert_eq!(leadership(&run), (leader, isr), "{release} {target}");
            assert_eq!(replicas(&run), assigned, "{release} {target}");
            assert_eq!(
                broker(&run, 3).leo().0,
                if leader == Some(3) { 2 } else { 0 }
            );
        }
    }

    let kraft = during_reassignment("3.9", "reassign 4,5");
    assert_eq!(leadership(&kraft), (Some(3), vec![1, 2, 3, 5]));
}

#[test]
fn a_removed_leader_is_replaced_after_a_failure_but_not_after_a_start() {
    for (step, has_leader) in [
        ("start 6", false),
        ("config unclean.leader.election.enable=true", false),
        ("stop 5", true),
        ("elect unclean", true),
    ] {
        let run = during_reassignment("2.8", &format!("reassign 4,5 / then {step}"));
        assert_eq!(leadership(&run).0, has_leader.then_some(1), "{step}");
    }
}

#[test]
fn a_cancellation_is_a_reassignment_to_the_original_replicas() {
    let on = |release: &str| script("zookeeper-cancel").replace("2.8", release);
    for release in ["2.4", "2.8", "3.9 rule.controller=zookeeper"] {
        let cancelled = run(&on(release));
        assert!(!is_refused(&cancelled), "{release}");
        assert_eq!(lost(&cancelled), [2, 3], "{release}");
        assert_eq!(replicas(&cancelled), [1, 2], "{release}");

        let moved_back = run(&on(release).replace("cancel-reassignment", "reassign 1,2"));
        assert_eq!(partition(&cancelled), partition(&moved_back), "{release}");
    }

    let kraft = run(&on("3.9"));
    assert!(is_refused(&kraft) && lost(&kraft).is_empty());
}

#[test]
fn a_cancellation_elects_only_from_the_isr() {
    let in_sync = during_reassignment("2.8", "cancel-reassignment");
    assert_eq!(leadership(&in_sync), (Some(1), vec![1, 2]));
    assert!(lost(&in_sync).is_empty());

    // Unlike KRaft, it does not force an original replica into the ISR.
    let steps =
        "stop 1 / then stop 2 / then pause-fetch 1 / then start 1 / then cancel-reassignment";
    let behind = during_reassignment("2.8 unclean=true", steps);
    assert_eq!(
        (leadership(&behind).0, replicas(&behind)),
        (None, vec![1, 2])
    );
}

#[test]
fn a_cancellation_restores_the_order_of_the_removed_replicas() {
    let run = run(
        "set version=2.8 replicas=2,1 brokers=1,2,3,4 / then pause-fetch 4 / \
                   then reassign 3,4 / then cancel-reassignment",
    );
    assert_eq!(replicas(&run), [2, 1]);
}

#[test]
fn a_broker_that_is_not_alive_cannot_be_added_from_2_4() {
    let on = |release| run(&script("zookeeper-dead-target").replace("2.8", release));
    for release in ["2.4", "2.8", "3.9 rule.controller=zookeeper"] {
        let run = on(release);
        assert!(is_refused(&run), "{release}");
        assert_eq!(replicas(&run), [1, 2], "{release}");
    }
    for release in ["2.3", "3.9"] {
        assert_eq!(replicas(&on(release)), [2, 3], "{release}");
    }
}

#[test]
fn only_an_added_broker_without_a_session_is_refused() {
    for (steps, expected) in [
        ("reassign 3,6", true),
        // Broker 4 is still being added.
        ("stop 4 / then reassign 4,5", true),
        ("stop 2 / then reassign 2,5", false),
        ("kill 5 / then reassign 3,5", false),
        ("kill 5 / then await-fenced 5 / then reassign 3,5", true),
        ("stop 1 / then cancel-reassignment", false),
    ] {
        let run = during_reassignment("2.8", steps);
        assert_eq!(is_refused(&run), expected, "{steps}");
    }
}

#[test]
fn a_reassignment_to_the_same_replicas_begins_an_epoch_from_2_4() {
    let epoch = |release| {
        let run = run(&format!("set version={release} / then reassign 1,2,3"));
        partition(&run).leader_epoch.0
    };
    assert_eq!([epoch("2.3"), epoch("2.4"), epoch("3.9")], [0, 1, 0]);
}

#[test]
fn a_stale_replica_leads_only_with_unclean_election() {
    assert_eq!(lost(&report("first-back-leads")), [3, 4, 5, 6]);
    let clean = script("first-back-leads").replace("enable=true", "enable=false");
    assert!(lost(&run(&clean)).is_empty());
}

#[test]
fn an_unclean_leader_recovers_from_3_2() {
    let recovers = |release| {
        let run = on(release, "wiped-last-isr-rescue");
        assert_eq!(partition(&run).recovery, Recovery::Recovered);
        let recovering = |kind: &EventKind| matches!(kind, EventKind::PartitionChanged { after, .. } if after.recovery == Recovery::Recovering);
        !times(&run, recovering).is_empty()
    };
    assert!(recovers("3.2 rule.controller=zookeeper"));
    assert!(!recovers("3.1 rule.controller=zookeeper"));
}

#[test]
fn leaders_are_rebalanced_on_3_0() {
    let leader = |controller| {
        let script = format!(
            "set version=3.0 rule.controller={controller} auto.leader.rebalance.enable=true \
             leader.imbalance.check.interval.seconds=10 / then restart 1 / then wait 20s"
        );
        let warned = !notices::missing_features(&scenario(&script)).is_empty();
        (leadership(&run(&script)).0, warned)
    };
    assert_eq!(leader("zookeeper"), (Some(1), false));
    assert_eq!(leader("kraft"), (Some(2), true));
}

#[test]
fn broker_epochs_are_not_compared() {
    let names_epoch = |controller| {
        let run = run(&format!(
            "set version=3.6 rule.controller={controller} / then produce"
        ));
        let mut bodies = run.messages.iter().map(|sent| &sent.message.body);
        bodies.any(|body| matches!(body, Body::FetchRequest(fetch) if fetch.broker_epoch.is_some()))
    };
    assert!(names_epoch("kraft") && !names_epoch("zookeeper"));
}

#[test]
fn the_default_session_timeout_is_the_controllers() {
    let zookeeper = scenario("set version=3.6 defaults=kafka rule.controller=zookeeper");
    assert_eq!(zookeeper.settings.session_timeout.0, 18_000);
    assert_eq!(parse(&print(&zookeeper)).unwrap(), zookeeper);
    let kraft = scenario("set version=3.6 defaults=kafka");
    assert_eq!(kraft.settings.session_timeout.0, 9_000);
}

#[test]
fn a_change_of_release_keeps_the_chosen_controller() {
    let mut settings = scenario("set version=3.6 rule.controller=zookeeper").settings;
    names::set(&mut settings, "version", "3.9").unwrap();
    assert_eq!(settings.rules.controller, ControllerKind::ZooKeeper);

    let upgraded = |text| {
        let mut script = Script::parse(text).unwrap();
        script.set("version", "3.6").unwrap();
        script.settings().rules.controller
    };
    assert_eq!(
        upgraded("set version=2.8 rule.controller=zookeeper"),
        ControllerKind::ZooKeeper
    );
    assert_eq!(upgraded("set version=2.8"), ControllerKind::KRaft);
}

fn partition_changes(run: &Run) -> Vec<u64> {
    times(run, |kind| {
        matches!(kind, EventKind::PartitionChanged { .. })
    })
}

#[test]
fn nothing_changes_while_no_broker_can_be_the_controller() {
    for release in ["0.10", "2.0", "2.8", "3.9 rule.controller=zookeeper"] {
        for (fault, remedy) in [
            ("kill", "start"),
            ("freeze", "thaw"),
            ("blackhole", "heal"),
            ("isolate", "heal"),
        ] {
            for first in 1..=3 {
                let script = format!(
                    "set version={release} defaults=kafka / then produce / then {fault} 1,2,3 / after 1s elect 2 \
                     / at 60s {remedy} {first} / after 5s check"
                );
                let run = run(&script);
                assert!(partition_changes(&run)[0] >= 60_000, "{script}");
                assert_eq!(leadership(&run).0, Some(first), "{script}");
            }
        }
    }
    let run = report("zookeeper-all-down");
    assert_eq!(leadership(&run), (Some(1), vec![1, 2]));
    assert!(record(&run, 4).acknowledged.is_some());
}

#[test]
fn a_controller_that_resumes_handles_the_sessions_that_ended_meanwhile() {
    for release in ["2.0", "2.8"] {
        let run = run(&format!(
            "set version={release} / at 0 kill 1 / at 6s freeze 2,3 / at 12s thaw 2,3"
        ));
        assert_eq!(partition_changes(&run), [12_000]);
        assert_eq!(leadership(&run), (Some(2), vec![2, 3]));
    }
}

#[test]
fn a_broker_without_a_replica_can_be_the_controller() {
    let run = run("set version=2.8 brokers=1,2,3,4 / then kill 1,2,3");
    assert_eq!(leadership(&run), (None, vec![3]));
}
