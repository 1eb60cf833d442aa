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
