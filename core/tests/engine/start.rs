//! The start section: its defaults, and what the first leader knows.

use crate::engine::support::*;
use highwater_core::kafka::event::EventKind;
use highwater_core::scenario::{from_json, parse, print};

#[test]
fn a_follower_that_diverges_does_not_count_for_an_ack() {
    assert_eq!(record(&report("follower-ahead-of-leader"), 1).lost, None);

    // Broker 2 is ahead of the leader, or has other records at the same offsets.
    for (leader, follower) in [("0:3", "0:5"), ("0:3,2:2", "0:5"), ("0:3,2:2", "0:3,1:9")] {
        let run = run(&format!(
            "set min.isr=1 / start leader=1 epoch=2 isr=1,2,3 / broker 1 log={leader} hw=3 / \
             broker 2 log={follower} hw=3 / broker 3 log=0:3 hw=3 / \
             at 0 hold 2 1 / at 0 produce / at 1s release 2 1"
        ));
        let commits = times(&run, |kind| matches!(kind, EventKind::Consumed { .. }));
        assert!(commits[0] > 1_000, "{leader} and {follower}: {commits:?}");
    }
}

#[test]
fn the_default_isr_has_the_replicas_that_can_be_in_sync() {
    for (start, isr) in [
        ("start leader=2", "1,2,3"),
        ("set rf=2 / start leader=2", "1,2"),
        ("start leader=2 elr=1", "2,3"),
        ("start leader=2 last-known-elr=3", "1,2"),
        ("start leader=2 / broker 1 / broker 3 down", "1,2"),
        ("start leader=2 isr=2", "2"),
        ("start epoch=3", "none"),
        ("start leader=none elr=1", "none"),
    ] {
        let printed = print(&scenario(start));
        let mut words = printed.split_whitespace();
        assert_eq!(
            words.find_map(|word| word.strip_prefix("isr=")),
            Some(isr),
            "{start}"
        );
    }

    assert_eq!(
        from_json(r#"{"start": {"leader": 2, "brokers": [{"broker": 3, "down": true}]}}"#),
        parse("start leader=2 isr=1,2\nbroker 3 down")
    );
    assert!(parse("start leader=2 isr=none").is_err());

    let run = run("start leader=2 / then produce");
    assert_eq!(leadership(&run), (Some(2), vec![1, 2, 3]));
    assert!(record(&run, 1).in_final_log);
}

#[test]
fn the_controller_elects_if_the_start_section_has_no_running_leader() {
    let reported = report("start-leader-down");
    assert_eq!(leadership(&reported), (Some(2), vec![2, 3]));
    assert_eq!(records(&reported, |r| r.acknowledged.is_some()), [1, 2]);

    let unclean = "set unclean.leader.election.enable=true";
    for (start, leader) in [
        ("start leader=none isr=1,2,3", Some(1)),
        ("start leader=none isr=1,2,3 / broker 1 down", Some(2)),
        ("start leader=none elr=2,3 / broker 2 down", Some(3)),
        (
            "start leader=1 isr=1,2,3 / broker 1 down / broker 2 down",
            Some(3),
        ),
        ("start leader=1 isr=1 / broker 1 down", None),
        ("set version=2.8 / start leader=1 / broker 1 down", Some(2)),
        ("set version=2.8 / start leader=none isr=3", Some(3)),
        (
            "set voters=1,2,3 / start leader=1 / broker 1 down / broker 2 down",
            None,
        ),
        (
            &format!("{unclean} / start leader=1 isr=1 / broker 1 down"),
            Some(2),
        ),
        (
            &format!("{unclean} / start leader=none isr=1 / broker 1 down"),
            None,
        ),
    ] {
        let run = run(&format!("{start} / then check"));
        let running = leadership(&run).0.filter(|id| broker(&run, *id).is_up());
        assert_eq!(running, leader, "{start}");
    }
}

#[test]
fn only_an_isr_member_that_agrees_with_the_leader_skips_its_truncation_to_the_hw() {
    for (isr, follower, step, truncations) in [
        ("1,2", "0:2", "check", vec![]),
        ("1,2", "0:2", "bounce 2", vec![1_000]),
        ("1", "0:2", "check", vec![0]),
        ("1,2", "0:3", "check", vec![0]),
        ("1,2", "0:1,1:1", "check", vec![0]),
    ] {
        let run = run(&format!(
            "set version=0.10 rf=2 min.isr=1 fetch=manual / start leader=1 epoch=2 isr={isr} / \
             broker 1 log=0:2 hw=2 / broker 2 log={follower} hw=1 / at 1s {step}"
        ));
        let found = times(&run, |kind| matches!(kind, EventKind::Truncated { .. }));
        assert_eq!(found, truncations, "isr={isr} log={follower} {step}");
    }
}

#[test]
fn an_error_suggests_the_form_that_a_post_meant() {
    for (script, instead) in [
        ("start leader=1\nbroker 1 leo=9", Some("log=0:9")),
        ("start leader=1\nbroker 1 log=0:5 hw 5", Some("hw=5")),
        ("start leader=1\nbroker 1 LEO = 9", Some("log=0:9")),
        ("start leader=1\nbroker 1 leo=many", None),
        (
            "start leader=1\nbroker 1 log=3:5\nbroker 2 log=3:2,4:1",
            Some("start … epoch=4"),
        ),
        ("then delete-records 5", Some("retention")),
        ("delete-records 5", Some("then retention")),
    ] {
        let errors = parse(script).unwrap_err();
        assert_eq!(errors[0].instead.as_deref(), instead, "{script}");
    }
}
