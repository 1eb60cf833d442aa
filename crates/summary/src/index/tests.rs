use highwater_core::kafka::broker::{Broker, Process};
use highwater_core::kafka::ids::{BrokerId, BrokerSet};
use highwater_core::kafka::message::Node;
use highwater_core::scenario::parse;
use highwater_core::sim;
use test_harness::random;

use super::*;

fn index(script: &str) -> RunIndex {
    RunIndex::new(&sim::run(&parse(&script.replace(" / ", "\n")).unwrap()))
}

/// Each span as its start, end and value.
fn spans<T: PartialEq>(
    index: &RunIndex,
    property: impl Fn(&ClusterStatus) -> Option<T>,
) -> Vec<(u64, Option<u64>, T)> {
    let parts = |span: Interval<T>| (span.start.0, span.end.map(|end| end.0), span.by);
    index.spans(property).into_iter().map(parts).collect()
}

#[test]
fn a_broker_that_starts_down_is_down_before_the_first_event() {
    let index =
        index("start leader=1 isr=1,2 / broker 1 / broker 2 / broker 3 down / at 1s start 3");
    let roles = [1, 2, 3].map(|id| index.status_after_events(0).role_of(BrokerId(id)));
    assert_eq!(
        roles,
        [ReplicaRole::Leader, ReplicaRole::InSync, ReplicaRole::Down]
    );
    assert_eq!(index.last().role_of(BrokerId(3)), ReplicaRole::InSync);
}

#[test]
fn spans_join_equal_values_and_end_where_the_fault_does() {
    let index = index("at 1s pause-fetch 3 / at 2s kill 2 / at 3s freeze 3 / at 4s thaw 3");
    assert_eq!(
        spans(&index, |status| status.fault_of(BrokerId(3))),
        [
            (1_000, Some(3_000), BrokerFault::Paused),
            (3_000, Some(4_000), BrokerFault::Frozen),
            (4_000, None, BrokerFault::Paused),
        ]
    );
}

#[test]
fn a_fault_that_ends_in_its_millisecond_has_no_span() {
    let index = index("at 1s freeze 3 / at 1s thaw 3");
    assert_eq!(spans(&index, |status| status.fault_of(BrokerId(3))), []);
}

#[test]
fn releasing_held_messages_does_not_heal_a_link() {
    let index = index("at 1s hold 2 1 / at 2s cut 2 1 / at 3s release 2 1");
    assert_eq!(
        index.at(Millis(3_000)).fault_of(BrokerId(2)),
        Some(BrokerFault::CutFrom(Node::Broker(BrokerId(1))))
    );
}

#[test]
fn an_isolated_leader_is_stale_until_it_is_healed() {
    let index = index("at 1s isolate 1 / at 20s heal 1");
    let (early, late) = (index.at(Millis(2_000)), index.at(Millis(19_000)));
    assert_eq!(early.fault_of(BrokerId(1)), Some(BrokerFault::Isolated));
    assert_eq!(early.fault_of(BrokerId(2)), None);
    assert_eq!(late.role_of(BrokerId(1)), ReplicaRole::StaleLeader);
    assert_eq!(late.role_of(BrokerId(2)), ReplicaRole::Leader);
    assert!(late.replaced.contains(BrokerId(1)) && index.last().replaced.is_empty());
}

#[test]
fn the_index_agrees_with_the_simulator_after_every_input() {
    for seed in test_sample::of(0..150) {
        let mut expected = Vec::new();
        let run = sim::run_watched(&random::scenario(seed), 2_000, &mut |state, events| {
            let brokers = |has: &dyn Fn(&Broker) -> bool| -> BrokerSet {
                let all = state.cluster.brokers.iter();
                all.filter(|broker| has(broker)).map(|b| b.id).collect()
            };
            let sets = [
                brokers(&|broker| !broker.is_up()),
                brokers(&|broker| broker.leader().is_some()),
                brokers(&|broker| broker.process == Process::ShuttingDown),
                brokers(&|broker| state.is_frozen(broker.id)),
                brokers(&|broker| state.is_blackholed(broker.id)),
            ];
            let cuts: Vec<_> = state.network.cuts().collect();
            let partition = state.cluster.controller.partition.clone();
            expected.push((events.len() as u32, sets, cuts, partition));
        });
        let index = RunIndex::new(&run);
        for (events, sets, cuts, partition) in expected {
            let s = index.status_after_events(events);
            let found = [&s.down, &s.leaders, &s.stopping, &s.frozen, &s.blackholed];
            assert_eq!(found, sets.each_ref(), "seed {seed}, event {events}");
            assert_eq!(s.partition, partition, "seed {seed}, event {events}");
            assert!(cuts.iter().all(|(a, b)| s.is_cut(*a, *b)), "seed {seed}");
        }
    }
}

/// Every fault of brokers 1, 2 and 3 after the steps, which all happen at 1 s.
fn faults(steps: &str) -> [Vec<BrokerFault>; 3] {
    let index = index(&format!("at 1s {}", steps.replace(" / ", " / at 1s ")));
    [1, 2, 3].map(|id| index.at(Millis(1_000)).faults_of(BrokerId(id)))
}

#[test]
fn the_fault_of_a_link_is_shown_on_one_broker() {
    use BrokerFault::*;
    let [one, two, three] = [1, 2, 3].map(|id| Node::Broker(BrokerId(id)));
    for (steps, expected) in [
        ("slow 1 3 2s", [vec![], vec![], vec![SlowLink(one)]]),
        ("slow 3 1 2s", [vec![], vec![], vec![SlowLink(one)]]),
        ("slow 3 1 2s / slow 3 1 1ms", [vec![], vec![], vec![]]),
        ("hold 3 1", [vec![], vec![], vec![HeldLink(one)]]),
        ("hold 1 2", [vec![], vec![HeldLink(one)], vec![]]),
        ("cut 2 3", [vec![], vec![], vec![CutFrom(two)]]),
        (
            "cut 1 2 / cut 1 3",
            [vec![CutFromFollowers], vec![], vec![]],
        ),
        (
            "cut 1 2 / cut 2 3",
            [vec![], vec![CutFrom(one), CutFrom(three)], vec![]],
        ),
        (
            "cut consumer 1",
            [vec![CutFrom(Node::Consumer)], vec![], vec![]],
        ),
        ("isolate 1", [vec![Isolated], vec![], vec![]]),
    ] {
        assert_eq!(faults(steps), expected, "{steps}");
    }
}

#[test]
fn a_restarted_broker_is_not_in_sync_before_it_registers() {
    let index = index("at 1s kill 1 / at 2s start 1 no-wait");
    let role = |ms| index.at(Millis(ms)).role_of(BrokerId(1));
    assert_eq!(role(5_000), ReplicaRole::Starting);
    assert_eq!(index.last().role_of(BrokerId(1)), ReplicaRole::InSync);
}

#[test]
fn each_election_has_its_kind_and_predecessor() {
    use ElectionKind::*;
    let all_stop = "then produce / then stop 3 / then stop 2 / then kill 1";
    for (script, expected) in [
        ("then stop 1".to_owned(), (Handover, 1, 2)),
        ("then kill 1".to_owned(), (FromIsr, 1, 2)),
        (format!("{all_stop} / after 15s start 2"), (FromElr, 1, 2)),
        (
            format!(
                "set elr=off unclean.leader.election.enable=true / {all_stop} / after 15s start 2"
            ),
            (Unclean, 1, 2),
        ),
        (
            format!("set min.isr=1 / {all_stop} / after 15s start 1"),
            (LastKnownLeader, 1, 1),
        ),
    ] {
        let found: Vec<_> = index(&script)
            .elections()
            .map(|it| (it.kind, it.predecessor.unwrap().0, it.winner.0))
            .collect();
        assert_eq!(found, [expected], "{script}");
    }
}

#[test]
fn only_faults_that_stop_replication_break_a_replica() {
    for (steps, broken) in [
        ("kill 3", "3"),
        ("freeze 3", "3"),
        ("isolate 3", "3"),
        ("pause-fetch 3", "3"),
        ("cut 1 3", "3"),
        ("hold 1 3", "3"),
        ("cut-controller 3", "3"),
        ("pause-fetch 1", ""),
        ("cut 2 3", ""),
        ("cut producer 1", ""),
        ("slow-fetch 3 50ms", ""),
        ("pause-fetch 3 / at 1s kill 1", "1"),
        ("kill-controller / at 1s stop 3", ""),
    ] {
        let index = crate::test_runs::under_traffic("", &format!("at 1s {steps}")).index;
        let status = index.at(Millis(2_000));
        let found: String = status
            .partition
            .replicas
            .iter()
            .filter(|id| !status.can_replicate(**id))
            .map(|id| id.to_string())
            .collect();
        assert_eq!(found, broken, "{steps}");
    }
}
