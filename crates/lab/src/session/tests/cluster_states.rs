//! States with different consequences look different in the cluster view.

use std::sync::Arc;

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::message::{Body, Node};
use highwater_core::scenario::Script;
use highwater_core::sim::Instant;
use highwater_diagram::charts::{IncidentKind, Lanes};
use highwater_diagram::cluster::labels;
use highwater_diagram::marks::RecordMark;
use highwater_diagram::part::Parts;
use highwater_diagram::view::Source;
use highwater_i18n::{Text, every_language};

use super::cluster_marks::{at, broker, draw_at_end, status};
use crate::controls::Controls;
use crate::session::RunResult;

fn simulate(script: &str) -> Arc<RunResult> {
    RunResult::of_script(Script::parse(script).unwrap())
}

/// The SVG of the cluster at the end of the run.
fn picture(text: &Text, script: &str) -> String {
    let result = simulate(script);
    let (figure, _) = draw_at_end(text, &result);
    figure.markup
}

#[test]
fn a_stopped_broker_says_how_it_last_stopped() {
    for (script, words) in [
        ("kill 3", ["crashed", "비정상 종료", "已崩溃"]),
        ("stop 3", ["shut down", "정상 종료", "正常关闭"]),
        ("power-loss 3 keep=0", ["lost power", "정전", "已断电"]),
        (
            "stop 3\nstart 3\nkill 3",
            ["crashed", "비정상 종료", "已崩溃"],
        ),
    ] {
        for (text, words) in every_language().iter().zip(words) {
            assert!(
                picture(text, script).contains(&format!(">{words}<")),
                "{script}: {words}"
            );
        }
    }

    assert!(status(&at("stop 3\nstart 3", None), broker(3)).is_empty());
}

#[test]
fn a_failed_start_is_not_called_a_shutdown() {
    let script = "at 0ms kill 3\nat 1s kill-controller\nat 2s start 3 no-wait\nat 70s check";
    assert_eq!(status(&at(script, None), broker(3))[0], "down");
}

#[test]
fn a_silent_connection_does_not_look_closed() {
    for (fault, label, class) in [
        ("blackhole 1", "silent", "cl-open"),
        ("freeze 1", "silent", "cl-open"),
        ("kill 1", "✕ write", "cl-broken"),
    ] {
        let snapshot = at(
            &format!("at 0ms produce\nat 1s {fault}\nat 3s check"),
            Some(2_000),
        );
        let link = snapshot
            .links
            .iter()
            .find(|link| link.from == Node::Producer)
            .unwrap();

        assert_eq!(labels::link_label(&Text::english(), link), label);
        assert_eq!(labels::link_class(link.state), class);
    }
}

#[test]
fn the_elr_does_not_look_like_the_isr() {
    let snapshot = at("set elr=on\nstop 3\nstop 2", None);
    let class = |node, term| {
        let roles = labels::role_labels(&Text::english(), &snapshot, node, Parts::ALL);
        roles
            .iter()
            .find(|label| label.term == Some(term))
            .unwrap()
            .tone
            .class()
    };

    assert_ne!(class(broker(2), "elr"), class(broker(1), "isr"));
    assert_eq!(class(broker(2), "elr"), class(Node::Controller, "elr"));
}

#[test]
fn a_picture_has_one_hw_line_and_one_leo_line_for_each_log() {
    let picture = picture(&Text::english(), "produce");
    for class in ["cl-hw", "cl-leo"] {
        assert_eq!(
            picture.matches(&format!("<rect class=\"{class}\"")).count(),
            3
        );
    }
}

#[test]
fn the_leader_keeps_its_lso_in_a_run_with_transactions() {
    let first_mark = |script, row: usize| {
        labels::offset_marks(&at(script, None).brokers[row], Parts::ALL)[0].label()
    };
    let committed = "begin-transaction\nproduce transactional\ncommit-transaction\nafter 2s check";

    assert_eq!(first_mark(committed, 0), "LSO 2");
    assert_eq!(first_mark(committed, 1), "HW 2");
    assert_eq!(first_mark("produce", 0), "HW 1");
}

#[test]
fn a_record_is_struck_out_only_once_the_hw_passes_its_abort_marker() {
    let script = "at 0ms begin-transaction\nat 100ms produce transactional\nat 1s pause-fetch 3\n\
        at 2s abort-transaction\nat 4s resume-fetch 3";

    for (ms, hw, mark) in [
        (Some(3_000), 1, RecordMark::Undecided),
        (None, 2, RecordMark::Aborted),
    ] {
        let leader = &at(script, ms).brokers[0];
        assert_eq!((leader.hw.0, leader.leo.0), (hw, 2));
        assert_eq!(leader.cells[0].mark, Some(mark));
    }
}

#[test]
fn a_response_names_its_epoch_from_kip_279_on() {
    for (version, expected) in [
        ("1.1", "ends at offset 1"),
        ("2.0", "epoch 0 ends at offset 1"),
        ("4.1", "diverged: epoch 0 ends at offset 1"),
    ] {
        let result = simulate(&format!(
            "set version={version} replicas=1,2 acks=1\nproduce\nafter 1s pause-fetch 2\nafter 1s produce\n\
            kill 1\nawait-fenced 1\nafter 1s produce\nstart 1"
        ));
        let response = result
            .run
            .messages
            .iter()
            .rfind(|record| match &record.message.body {
                Body::OffsetsForLeaderEpochResponse(_) => true,
                Body::FetchResponse(response) => response.diverging.is_some(),
                _ => false,
            })
            .unwrap();

        let snapshot = result.cluster_snapshot(result.run.after(response.sent_event), false);
        let flight = snapshot
            .flights
            .iter()
            .find(|flight| flight.id == response.id)
            .unwrap();
        assert_eq!(
            labels::in_flight_message_label(&Text::english(), flight, Parts::ALL).text,
            expected
        );
    }
}

#[test]
fn a_record_that_was_read_is_not_also_called_invisible() {
    let result =
        simulate("set retries=3 enable.idempotence=off client=java\nproduce lose=response");
    let mut snapshots = result
        .run
        .events
        .iter()
        .map(|event| result.cluster_snapshot(result.run.after(event.id), false));
    let retried = snapshots
        .find(|snapshot| snapshot.has_duplicates())
        .unwrap();

    assert!(retried.brokers[0].hw < retried.brokers[0].leo);
    assert_eq!(status(&retried, Node::Consumer), ["read m1"]);
}

#[test]
fn a_voter_becomes_active_only_after_its_election() {
    let script = "set broker.rack=1:a,2:b,3:c voters=zone:a:active,zone:b,zone:c\nat 1s kill zone:a\nat 4s check";
    let result = simulate(script);
    let mut active_zones: Vec<_> = result
        .run
        .events
        .iter()
        .filter(|event| !event.idle)
        .map(|event| {
            let zones = result
                .cluster_snapshot(result.run.after(event.id), false)
                .zones;
            zones.all.iter().position(|zone| zone.active.is_some())
        })
        .skip_while(|zone| *zone == Some(0))
        .collect();
    active_zones.dedup();

    assert_eq!(active_zones, [None, Some(1)]);
    assert_eq!(
        status(&at(script, Some(2_000)), Node::Controller),
        ["no active voter yet", "2 of 3 voters"]
    );
}

#[test]
fn a_lane_says_no_leader_only_once_no_broker_has_the_badge() {
    let lanes = Lanes {
        panels: Parts::ALL,
        incidents: vec![IncidentKind::NoLeader],
        range: (0, 20_000),
    };

    for (fault, ms, expected) in [
        ("kill 1", 5_000, "leader down"),
        ("kill 1", 19_000, "leader down for"),
        ("blackhole 1", 5_000, "leader silent"),
        ("kill 1,2,3", 5_000, "leader down"),
        ("kill 1,2,3", 19_000, "no leader"),
    ] {
        let result = simulate(&format!("at 1s {fault}\nat 20s check"));
        let timeline = result.timeline(Some(Instant::end_of(Millis(ms))));
        let source = Source {
            run: &result.run,
            index: result.index(),
            timeline: &timeline,
            name: String::new(),
        };

        let labels = lanes
            .charts(&[source], Millis(ms), &Text::english())
            .describe(None, &Text::english());
        assert!(labels.contains(expected), "{fault} at {ms}: {labels}");
    }
}

#[test]
fn an_open_menu_follows_the_running_cluster() {
    let result = simulate("traffic every 500ms for 8s\nat 6s kill 1");
    for text in every_language().iter() {
        let [opened, later, crashed] = [2_200, 4_200, 7_000].map(|ms| {
            let snapshot = result.cluster_snapshot(result.settle(Millis(ms)), false);
            Controls::All.node_controls(text, &snapshot, broker(1))
        });

        assert_ne!(opened.menu, later.menu);
        for (index, item) in opened.menu.iter().enumerate() {
            assert_eq!(later.current_menu_item(item), Some(&later.menu[index]));
        }
        let shut_down = &opened.menu[0];
        assert_eq!(crashed.current_menu_item(shut_down), None);
    }
}

#[test]
fn live_play_skips_only_snapshots_that_look_the_same() {
    let result = simulate(
        "set client=java\ntraffic every 500ms for 20s\nat 2s pause-fetch 3\nat 3s kill 1\nat 15s start 1",
    );
    let mut instants = Vec::new();
    for tick in 0..200 {
        let now = Instant::end_of(Millis(tick * 100));
        let changed = result.last_cluster_change(now);
        let [exact, reused] = [now, changed].map(|instant| {
            let mut snapshot = result.cluster_snapshot(instant, false);
            snapshot.keep_only_held_messages();
            snapshot.at = now.at;
            snapshot
        });
        assert_eq!(exact, reused, "at tick {tick}");
        instants.push(changed);
    }

    instants.dedup();
    assert!(instants.len() < 150, "{} snapshots", instants.len());
}

#[test]
fn a_broker_that_is_shutting_down_does_not_offer_that_again() {
    let session = super::one_account::incident("", "at 3s stop 1");
    let offers_shutdown = |ms| {
        let snapshot = session.result().cluster_snapshot(super::at(ms), false);
        assert!(snapshot.brokers[0].is_up());
        let controls = Controls::All.node_controls(&Text::english(), &snapshot, broker(1));
        controls.menu.iter().any(|item| item.label == "Shut down")
    };
    assert_eq!([2_900, 3_100].map(offers_shutdown), [true, false]);
}
