//! The cluster view against the engine.

use std::ops::Range;

use highwater_core::kafka::cause::{Quantity, Rule, Value};
use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, Millis, Offset};
use highwater_core::kafka::message::Node;
use highwater_core::scenario::parse;
use highwater_core::sim::{Instant, Run, run, verdict};
use highwater_diagram::cluster::{
    COLUMNS, ClusterSnapshot, FlightState, LinkState, SendState, TimerKind, TreeBox, labels,
    tree_levels,
};
use highwater_diagram::marks::{RecordMark, logs_have_epochs};
use highwater_diagram::part::Parts;
use highwater_i18n::Text;
use test_harness::random;

use crate::session::library;

fn simulate(script: &str) -> Run {
    run(&parse(script).unwrap())
}

fn status(snapshot: &ClusterSnapshot, node: Node) -> Vec<String> {
    let labels = labels::status_labels(&Text::english(), snapshot, node, Parts::ALL);
    labels.into_iter().map(|label| label.text).collect()
}

fn names(snapshot: &ClusterSnapshot, row: usize) -> String {
    let cells = labels::cell_labels(&Text::english(), &snapshot.brokers[row], Parts::ALL);
    cells
        .into_iter()
        .map(|cell| cell.name + " ")
        .collect::<String>()
        .trim()
        .to_owned()
}

/// Takes a snapshot and compares its brokers and controller with the engine's state.
fn checked(run: &Run, instant: Instant) -> ClusterSnapshot {
    let (snapshot, state) = (ClusterSnapshot::new(run, instant, COLUMNS), run.at(instant));
    let cluster = state.cluster();
    let place = format!("{} at {instant:?}", run.scenario.title);
    assert_eq!(snapshot.partition, cluster.controller.partition, "{place}");
    let order: Vec<_> = snapshot.brokers.iter().map(|replica| replica.id).collect();
    assert!(
        order.starts_with(&run.scenario.settings.replicas),
        "{place}"
    );
    assert!(
        snapshot
            .partition
            .replicas
            .iter()
            .all(|id| order.contains(id)),
        "{place}"
    );
    for replica in &snapshot.brokers {
        let broker = cluster.broker(replica.id).unwrap();
        let fenced = cluster
            .controller
            .brokers
            .get(&replica.id)
            .is_none_or(|known| known.fenced);
        assert_eq!(
            (replica.is_up(), replica.fenced),
            (broker.is_up(), fenced),
            "{place}"
        );
        let markers = [replica.lso, replica.hw, replica.leo]
            .map(|offset| replica.cells[replica.column(offset)].offsets.start);
        assert_eq!(
            markers,
            [broker.log.lso(), broker.hw(), broker.leo()].map(|offset| offset.min(broker.leo())),
            "{place}"
        );
        for cell in &replica.cells {
            let Range { start, end } = cell.offsets;
            let is_held = start >= broker.log.log_start() && end <= broker.leo();
            let is_right = match cell.mark {
                None | Some(RecordMark::Dropped | RecordMark::Expired) => !is_held,
                Some(RecordMark::Committed) => is_held && end <= broker.hw(),
                Some(RecordMark::CommittedElsewhere | RecordMark::Uncommitted) => {
                    is_held && start >= broker.hw()
                }
                Some(RecordMark::Offline) => is_held && !broker.is_up(),
                Some(_) => is_held,
            };
            assert!(is_right, "{cell:?} in {place}");
        }
        for (cell, above) in replica.cells.iter().zip(&snapshot.brokers[0].cells) {
            assert_eq!(cell.offsets, above.offsets, "{place}");
            if let Some(record) = cell.record()
                && (replica.log_start..replica.leo).contains(&cell.offsets.start)
            {
                assert!(
                    broker
                        .log
                        .offsets_of_record(record)
                        .any(|offset| offset == cell.offsets.start),
                    "{place}"
                );
                assert_eq!(
                    cell.epoch,
                    broker
                        .log
                        .epoch_at(cell.offsets.start)
                        .filter(|_| logs_have_epochs(&cluster.settings)),
                    "{place}"
                );
            }
        }
    }
    snapshot
}

#[test]
fn the_view_matches_the_engine_at_every_event_of_every_built_in_scenario() {
    for entry in test_sample::of(library::entries()) {
        let run = simulate(entry.text);
        let verdict = verdict(&run);
        // Steady traffic repeats itself, so a sample of its events is enough.
        let stride = if verdict.records.len() > 20 { 17 } else { 1 };
        let mut consumed = 0;
        let is_read = |kind: &EventKind| matches!(kind, EventKind::Consumed { .. });
        for event in run
            .events
            .iter()
            .filter(|event| event.id.0 % stride == 0 || is_read(&event.kind))
        {
            let snapshot = checked(&run, run.after(event.id));
            let place = (entry.id, event);
            match event.kind {
                EventKind::Consumed {
                    from, to, skipped, ..
                } => {
                    consumed += to.since(from) - skipped;
                    assert_eq!(
                        snapshot
                            .consumer
                            .read
                            .iter()
                            .map(|range| range.count)
                            .sum::<u64>(),
                        consumed,
                        "{place:?}"
                    );
                }
                EventKind::MessageArrived { message } => assert!(
                    snapshot.flights.iter().all(|flight| flight.id != message),
                    "{place:?}"
                ),
                EventKind::MessageSent { message } if !event.idle => {
                    let sent = &run.messages[message.0 as usize].message;
                    let mut routes = snapshot
                        .flights
                        .iter()
                        .map(|flight| (flight.message.from, flight.message.to));
                    assert!(
                        routes.any(|route| route == (sent.from, sent.to)),
                        "{place:?}"
                    );
                }
                _ => {}
            }
            for sent in &snapshot.sends {
                let record = verdict
                    .records
                    .iter()
                    .find(|record| Some(record.record) == sent.records.first)
                    .unwrap();
                if record.acknowledged.is_none_or(|since| since.at != event.at) {
                    // A script can send the same records twice.
                    let shown = snapshot
                        .sends
                        .iter()
                        .filter(|other| other.records == sent.records)
                        .any(|sent| {
                            matches!(sent.state, SendState::Acknowledged(_) | SendState::Missing)
                        });
                    assert_eq!(
                        shown,
                        record.acknowledged.is_some_and(|since| since.at < event.at),
                        "{place:?}"
                    );
                }
            }
        }
    }
}

#[test]
fn messages_show_what_they_carry_and_idle_connections_what_they_are_for() {
    let run = simulate("at 100ms produce");
    let at = |ms| checked(&run, Instant::end_of(Millis(ms)));
    let flights = |ms| -> Vec<_> {
        at(ms)
            .flights
            .iter()
            .map(|flight| {
                labels::in_flight_message_label(&Text::english(), flight, Parts::ALL).text
            })
            .collect()
    };
    let links = at(99).links.into_iter();
    let links: Vec<_> = links
        .map(|link| (labels::link_label(&Text::english(), &link), link.to))
        .collect();
    let leader = Node::Broker(BrokerId(1));
    assert_eq!(
        links,
        ["fetch", "fetch", "write", "read"].map(|name| (name.to_owned(), leader))
    );
    assert_eq!(flights(100), ["m1"]);
    assert_eq!(flights(101), ["m1, HW 0", "m1, HW 0"]);
    assert_eq!(status(&at(101), Node::Consumer), ["m1 not visible yet"]);
    assert_eq!(flights(102), ["fetch offset 1", "fetch offset 1"]);
    assert_eq!(flights(103), ["✓ ack", "m1, HW 1"]);
    assert_eq!(status(&at(103), Node::Producer), ["m1 waiting…"]);
    assert_eq!(status(&at(104), Node::Producer), ["✓ m1"]);
}

#[test]
fn held_and_lost_messages_are_marked() {
    for (script, ms, state) in [
        ("at 6ms stop 2\nat 12ms produce", 13, FlightState::Lost),
        ("at 100ms produce lose=request", 100, FlightState::Lost),
        (
            "at 99ms hold producer 1\nat 100ms produce\nat 300ms release producer 1",
            200,
            FlightState::Held,
        ),
    ] {
        assert_eq!(
            checked(&simulate(script), Instant::end_of(Millis(ms))).flights[0].state,
            state
        );
    }
}

#[test]
fn a_truncated_record_stays_visible_as_removed() {
    let run = simulate(
        "set acks=1\nat 0ms pause-fetch 2\nthen pause-fetch 3\nthen produce\nthen kill 1\nthen await-fenced 1\nthen start 1",
    );
    let end = checked(&run, run.end());
    let cell = &end.brokers[0].cells[0];
    assert_eq!(
        (cell.record(), cell.mark),
        (Some(1), Some(RecordMark::Dropped))
    );
    assert_eq!(end.brokers[1].cells[0].mark, None);
    assert_eq!(status(&end, Node::Producer), ["m1 acked, not on leader"]);
}

#[test]
fn a_crash_shows_the_timer_then_the_decision_then_the_new_leader() {
    for version in ["4.1", "2.8"] {
        let run = simulate(&format!(
            "set version={version}\nat 100ms kill 1\nat 60s check"
        ));
        let mut stages: Vec<_> = run
            .events
            .iter()
            .filter(|event| !event.idle && event.at.0 > 0)
            .map(|event| {
                let snapshot = ClusterSnapshot::new(&run, run.after(event.id), COLUMNS);
                let roles = labels::role_labels(
                    &Text::english(),
                    &snapshot,
                    Node::Broker(BrokerId(2)),
                    Parts::ALL,
                );
                let timer = snapshot.timer_shown_on(Node::Controller, Parts::ALL);
                (
                    timer.map(|timer| timer.broker.0),
                    status(&snapshot, Node::Controller).remove(0),
                    roles[0].text.clone(),
                )
            })
            .collect();
        stages.dedup();
        let elected = "elected broker 2 from the ISR";
        let expected = [
            (Some(1), "leader 1", "follower"),
            (None, elected, "elected"),
            (None, elected, "leader"),
        ];
        let expected =
            expected.map(|(timer, decision, role)| (timer, decision.to_owned(), role.to_owned()));
        assert!(stages.ends_with(&expected), "{version}: {stages:?}");
    }
}

/// The brokers whose timeout `event` acts on.
fn expired(event: &Event) -> Vec<(TimerKind, BrokerId)> {
    match (&event.kind, event.cause.rule) {
        (EventKind::BrokerFenced { broker, .. }, Rule::SessionExpired) => {
            vec![(TimerKind::Session, *broker)]
        }
        (EventKind::IsrProposed { members, .. }, Rule::IsrShrink) => members
            .iter()
            .map(|id| (TimerKind::Lag, id))
            .collect::<Vec<_>>(),
        _ => Vec::new(),
    }
}

#[test]
fn timers_agree_with_what_the_controller_and_the_leader_then_do() {
    let built_in = library::entries().map(|entry| simulate(entry.text));
    let random = (0..40).map(|seed| run(&random::scenario(seed)));
    let (mut shown, mut acted_on) = (0, 0);
    for run in built_in.chain(random).filter(|run| !run.cut_off) {
        let settings = &run.scenario.settings;
        let is_sample = |event: &&Event| {
            matches!(event.kind, EventKind::Step { .. }) || !expired(event).is_empty()
        };
        let samples: Vec<_> = run.events.iter().filter(is_sample).collect();
        for event in samples.iter().rev().take(12).filter(|event| event.at.0 > 0) {
            let snapshot =
                ClusterSnapshot::new(&run, Instant::end_of(event.at.since(Millis(1))), COLUMNS);
            let place = format!(
                "{} at {}: {:?}",
                run.scenario.title, event.at, snapshot.timers
            );
            for timer in &snapshot.timers {
                shown += 1;
                let mut before_deadline = samples
                    .iter()
                    .filter(|later| (event.at..=timer.deadline).contains(&later.at));
                let is_early = |later: &&Event| {
                    let is_stale_leader = matches!(later.kind, EventKind::IsrProposed { leader, .. } if Some(leader) != snapshot.partition.leader);
                    !is_stale_leader && expired(later).contains(&(timer.kind, timer.broker))
                };
                assert!(!before_deadline.any(is_early), "{place}");
                let overdue = snapshot.at.since(timer.deadline);
                assert!(
                    timer.kind == TimerKind::Lag || overdue <= settings.session_check_period(),
                    "{place}"
                );
            }
            let deadline = |quantity, limit| match event.cause.value(quantity) {
                Some(Value::Millis(Some(since))) => Some(since.plus(limit)),
                _ => None,
            };
            for (kind, broker) in expired(event) {
                let expected = match event.kind {
                    EventKind::IsrProposed { leader, .. } => {
                        let is_timed = snapshot.partition.leader == Some(leader)
                            && settings.rules.replica_lag_max_messages.is_none();
                        deadline(
                            Quantity::LastCaughtUp {
                                leader,
                                follower: broker,
                            },
                            settings.replica_lag_time_max,
                        )
                        .filter(|_| is_timed)
                    }
                    _ => deadline(Quantity::LastContact(broker), settings.session_timeout)
                        .filter(|_| snapshot.controller_up),
                };
                if expected.is_some() && snapshot.replica(Node::Broker(broker)).is_some() {
                    acted_on += 1;
                    let timer = snapshot
                        .timers
                        .iter()
                        .find(|timer| (timer.kind, timer.broker) == (kind, broker));
                    assert_eq!(timer.map(|timer| timer.deadline), expected, "{place}");
                }
            }
        }
    }
    assert!(shown > 50 && acted_on > 20, "{shown} {acted_on}");
}

#[test]
fn a_healthy_cluster_has_no_timer_and_no_spare_slots() {
    let run = simulate("repeat 8 after 3s produce");
    for event in run.events.iter().filter(|event| !event.idle) {
        assert_eq!(checked(&run, run.after(event.id)).timers, []);
    }
    let later = Instant::end_of(run.end.plus(Millis(60_000)));
    assert_eq!(ClusterSnapshot::new(&run, later, COLUMNS).timers, []);
    let end = checked(&run, run.end());
    assert_eq!(names(&end, 0), "m1 m2 m3 m4 m5 m6 m7 m8");
    assert_eq!(end.brokers[0].cells.len(), 9);
}

#[test]
fn folds_end_where_an_epoch_does() {
    let run =
        simulate("start leader=1 isr=1 epoch=2\n  broker 1 log=0:20,1:10,2:10 hw=40\nat 0ms check");
    let start = checked(&run, Instant::default());
    let rows = labels::band_rows(&Text::english(), &start, &start.brokers[0], Parts::ALL);
    let bands: Vec<_> = rows[0]
        .iter()
        .map(|(columns, band)| (columns.start, &*band.text))
        .collect();
    assert_eq!(bands, [(0, "epoch 0"), (1, "epoch 1"), (2, "epoch 2")]);
    let failover = simulate("produce\nstop 1\nproduce");
    let end = checked(&failover, failover.end());
    assert_ne!(end.brokers[1].cells[0].epoch, end.brokers[1].cells[1].epoch);
    assert!(!end.are_epochs_relevant());
}

#[test]
fn long_logs_fold_around_every_marker() {
    let run = simulate(
        "start leader=1 isr=1\n  broker 1 log=0:1239742830 hw=1239742800\n  broker 2 log=0:7 hw=5\nat 0ms check",
    );
    let start = checked(&run, Instant::default());
    let slots: Vec<_> = start.brokers[0].cells.iter().map(|it| it.slots).collect();
    assert_eq!(slots, [1, 1, 4, 3, 1]);
    assert_eq!(start.brokers[0].leo, Offset(1_239_742_830));
    let cells = labels::cell_labels(&Text::english(), &start.brokers[1], Parts::ALL);
    assert_eq!(names(&start, 1), "⋯ ⋯");
    assert_eq!([&cells[0].offset, &cells[1].offset], ["0–4", "5–6"]);
    assert!(cells[1].tooltip.ends_with(", leader epoch 0"));
}

#[test]
fn every_replication_factor_has_a_row_per_replica() {
    for factor in 1..=5 {
        let run = simulate(&format!(
            "set replication.factor={factor}\nat 0ms produce 20"
        ));
        let end = checked(&run, run.end());
        assert_eq!(end.brokers.len(), factor);
        assert_eq!(names(&end, factor - 1), "⋯ m16 m17 m18 m19 m20");
        assert_eq!(
            end.rows(Parts::leader_log_only()),
            [Node::Broker(BrokerId(1))]
        );
    }
}

#[test]
fn a_read_committed_consumer_stops_at_the_lso_and_skips_aborted_records() {
    let run = simulate(
        "set isolation.level=read_committed\nat 0ms begin-transaction\nat 100ms produce transactional\nat 200ms produce\nat 2s abort-transaction",
    );
    let open = checked(&run, Instant::end_of(Millis(1_900)));
    assert!(open.in_transaction);
    assert_eq!(status(&open, Node::Consumer), ["m1–m2 not visible yet"]);
    let end = checked(&run, run.end());
    assert_eq!(names(&end, 0), "m1 m2 A");
    assert_eq!(
        [0, 1].map(|column| end.brokers[0].cells[column].mark),
        [RecordMark::Aborted, RecordMark::Committed].map(Some)
    );
    assert_eq!(status(&end, Node::Consumer), ["read m2"]);
}

#[test]
fn a_fetch_abandoned_at_a_leader_change_is_not_drawn() {
    let run = simulate(library::find("acknowledged-by-one").unwrap().text);
    assert!(
        checked(&run, run.end())
            .flights
            .iter()
            .all(|flight| flight.state != FlightState::Held)
    );
}

#[test]
fn the_hw_of_a_broker_that_lost_records_is_within_its_log() {
    let run = simulate("at 0ms produce 2\nat 6s power-loss 1 keep=1");
    let replica = &checked(&run, run.end()).brokers[0];
    assert_eq!((replica.hw, replica.leo), (Offset(1), Offset(1)));
    assert_eq!(
        labels::describe_log(&Text::english(), replica, Parts::leader_log_only()),
        "on a broker that is down: m1; dropped: m2"
    );
}

#[test]
fn the_tree_follows_the_leader() {
    let levels = |script: &str| {
        let run = simulate(script);
        let snapshot = ClusterSnapshot::new(&run, run.end(), COLUMNS);
        let levels = tree_levels(&Text::english(), &snapshot, Parts::ALL.with_tree_layout(3));
        let branch = |branch: TreeBox| (branch.node, branch.arrow.map(|(state, _)| state));
        levels.map(|level| level.into_iter().map(branch).collect::<Vec<_>>())
    };
    let (broker, open) = (|id| Some(Node::Broker(BrokerId(id))), Some(LinkState::Open));
    assert_eq!(
        levels("produce\nstop 1\nproduce"),
        [
            vec![(Some(Node::Producer), open), (None, open)],
            vec![(broker(2), None)],
            vec![(broker(1), None), (broker(3), open)]
        ]
    );
    let leaderless = levels("stop 3\nstop 2\nstop 1").concat();
    assert_eq!(leaderless.len(), 5);
    assert!(
        leaderless.iter().all(|(_, arrow)| arrow.is_none()),
        "{leaderless:?}"
    );
    assert_eq!(Parts::ALL.with_tree_layout(4), Parts::ALL);
}

#[test]
fn only_the_records_of_an_open_transaction_are_marked() {
    let steps = "set client=java\nbegin-transaction\nproduce transactional\ncommit-transaction\n\
        begin-transaction\nproduce 2 transactional\nproduce\nat 5s commit-transaction";
    let run = simulate(steps);
    let marked = |instant| {
        let snapshot = ClusterSnapshot::new(&run, instant, COLUMNS);
        let cells = snapshot.brokers[0].cells.iter();
        cells
            .filter(|cell| cell.mark == Some(RecordMark::Undecided))
            .filter_map(|cell| cell.record())
            .collect::<Vec<_>>()
    };
    let before_commit = Instant {
        at: Millis(4_900),
        position: 0,
    };
    assert_eq!(marked(before_commit), [2, 3]);
    assert_eq!(marked(run.end()), [0_u64; 0]);
}

#[test]
fn in_the_tree_the_leader_says_whom_an_ack_waits_for() {
    let parts = Parts::ALL.with_tree_layout(3);
    let words = |acks: &str, at: u64| {
        let steps = "at 0ms pause-fetch 3\nat 1s produce\nat 3s resume-fetch 3\nat 5s check";
        let run = simulate(&format!("set acks={acks}\n{steps}"));
        let instant = Instant {
            at: Millis(at),
            position: 0,
        };
        labels::describe_cluster(
            &Text::english(),
            &ClusterSnapshot::new(&run, instant, COLUMNS),
            parts,
        )
    };
    let waiting = words("all", 2_000);
    assert!(
        waiting.contains("Producer: acks=all; m1 waiting"),
        "{waiting}"
    );
    assert!(
        waiting.contains("writes need ISR ≥ 2; ack waits for broker 3;"),
        "{waiting}"
    );
    assert!(!words("all", 4_000).contains("ack waits"));
    let weak = words("1", 2_000);
    assert!(
        !weak.contains("ack waits") && !weak.contains("writes need"),
        "{weak}"
    );
}

#[test]
fn the_needed_isr_is_capped_only_in_releases_that_cap_it() {
    for (version, needed) in [("4.2", 2), ("2.8", 3)] {
        let run = simulate(&format!(
            "set version={version} replication.factor=2 min.insync.replicas=3\nproduce"
        ));
        assert_eq!(
            ClusterSnapshot::new(&run, run.end(), COLUMNS).needed_isr,
            needed
        );
        assert_eq!(verdict(&run).records[0].acknowledged.is_some(), needed == 2);
    }
}

#[test]
fn the_consumer_is_wired_to_the_replica_that_it_reads_from() {
    for (settings, broker) in [
        ("client.rack=none", 1),
        ("broker.rack=1:a,2:b,3:c client.rack=b", 2),
        ("consumer.reads.from=3", 3),
    ] {
        let run = simulate(&format!("set {settings}\nproduce\nafter 2s check"));
        let consumer = ClusterSnapshot::new(&run, run.end(), COLUMNS).consumer;
        assert_eq!(consumer.source, Some(BrokerId(broker)), "{settings}");
    }
}
