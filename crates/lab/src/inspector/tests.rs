use std::collections::BTreeSet;

use highwater_core::kafka::ids::Millis;
use highwater_core::{scenario, sim};

use super::*;

const FAILOVER: &str = "set acks=1\nat 0ms produce 2\nat 500ms pause-fetch 2\nat 500ms pause-fetch 3\n\
    at 520ms produce\nafter 8ms kill 1\nthen await-fenced 1\nafter 500ms start 1\n";

fn run(script: &str) -> Run {
    sim::run(&scenario::parse(script).expect("a valid script"))
}

fn after(at: u64) -> Instant {
    Instant {
        at: Millis(at),
        position: u32::MAX,
    }
}

fn rows(script: &str, at: u64, name: &str) -> Vec<Vec<String>> {
    let tables = tables(&Text::english(), &run(script), after(at));
    tables
        .into_iter()
        .find(|table| table.name == name)
        .expect(name)
        .rows
}

#[test]
fn a_log_has_no_epochs_before_kafka_0_11() {
    let log = rows(
        "set kafka.version=0.10\nat 0 produce",
        1_000,
        "broker 1: UnifiedLog",
    );
    assert_eq!(log, [["0", "m1", "< HW"]]);
}

#[test]
fn logs_are_shown_as_of_the_instant() {
    let early = rows(FAILOVER, 522, "broker 1: UnifiedLog");
    assert_eq!(early[0], ["0–1", "m1–m2, partitionLeaderEpoch 0", "< HW"]);
    assert_eq!(early[1], ["2", "m3, partitionLeaderEpoch 0", "≥ HW"]);
    let late = rows(FAILOVER, 11_500, "broker 2: UnifiedLog");
    assert_eq!(late[1], ["LeaderEpochFileCache", "0 0, 1 2", ""]);
}

#[test]
fn a_follower_outside_the_isr_has_a_reason() {
    let name = "broker 1: Replica (remote)";
    let slow = "at 0ms produce\nat 500ms pause-fetch 2\nat 520ms produce\nat 60s resume-fetch 2\n";
    let followers = rows(slow, 50_000, name);
    assert_eq!(followers[0][6], "eligible, but still behind: LEO 1, HW 2");
    assert_eq!(followers[1][6], "eligible and in the ISR");
    let followers = rows("at 0ms produce\nat 20ms kill 3\n", 30_000, name);
    assert_eq!(followers[1][6], "not eligible: fenced by the controller");
}

#[test]
fn a_message_in_flight_has_no_arrival_time_yet() {
    let run = run(FAILOVER);
    for (at, times) in [(520, "520 ms …"), (521, "520 ms → 521 ms")] {
        let expected = format!("{times} · producer → broker 1: ProduceRequest");
        let recent = recent_messages(&run, after(at));
        assert!(
            recent.iter().any(|message| message.summary == expected),
            "{recent:?}"
        );
    }
}

#[test]
fn an_operator_sees_the_new_leader_and_each_file_once() {
    let outputs = operator_outputs(&run(FAILOVER), after(120_000));
    assert!(
        outputs[0]
            .content
            .contains("\tLeader: 2\tReplicas: 1,2,3\t")
    );
    let titles: BTreeSet<_> = outputs.iter().map(|output| output.title.as_str()).collect();
    assert!(titles.contains("broker 1: orders-0/leader-epoch-checkpoint"));
    assert_eq!(titles.len(), outputs.len());
}

#[test]
fn long_output_keeps_its_end() {
    let tail = |content| {
        Output {
            title: String::new(),
            content,
        }
        .tail()
    };
    let end = "new\n".repeat(TAIL_LINES);
    assert_eq!(tail(end.clone()), end);
    assert_eq!(tail(format!("old\n{end}")), format!("…\n{end}"));
}
