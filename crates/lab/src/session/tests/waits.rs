//! Playback that stops before a timeout.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::scenario::Action;
use highwater_diagram::part::Parts;
use highwater_diagram::view::TimelineView;

use super::playback::{click, controls, finish, new_cluster, view};
use super::set;
use crate::link::Tab;
use crate::session::{Command, Session};

const SEND: (Node, &str) = (Node::Producer, "Send a record");
const CRASH_LEADER: (Node, &str) = (Node::Broker(BrokerId(1)), "Crash");

fn pause(id: u32) -> (Node, &'static str) {
    (Node::Broker(BrokerId(id)), "Stall")
}

fn click_and_watch(session: &mut Session, clicks: &[(Node, &str)]) {
    for (node, label) in clicks {
        click(session, *node, label);
        finish(session);
    }
}

/// A cluster whose followers both hold up a record.
fn stalled(acks: &str, timeline_view: TimelineView) -> Session {
    let mut session = new_cluster();
    session.apply(set("acks", acks));
    session.apply(Command::OpenTab(Some(Tab::Timeline(timeline_view))));
    click_and_watch(&mut session, &[pause(2), pause(3), SEND]);
    session
}

#[test]
fn the_leader_can_be_crashed_before_the_isr_shrinks() {
    for timeline_view in TimelineView::ALL {
        let mut session = stalled("1", timeline_view);
        assert_eq!(view(&session).partition.isr.len(), 3);
        assert!(session.time_to_timeout() > Some(Millis(30_000)));
        click_and_watch(&mut session, &[CRASH_LEADER]);
        let times = &session.result().times;
        assert_eq!(*times, [900, 1_800, 2_700, 3_600].map(Millis));
        assert_eq!(session.result().verdict.acknowledged_lost().count(), 1);
        assert_eq!(view(&session).partition.leader, Some(BrokerId(2)));
    }
}

#[test]
fn a_follower_that_is_paused_during_a_wait_misses_the_next_record() {
    let mut session = new_cluster();
    click_and_watch(&mut session, &[pause(3), SEND, pause(2), SEND]);
    let snapshot = view(&session);
    let ends: Vec<u64> = snapshot.brokers.iter().map(|broker| broker.leo.0).collect();
    assert_eq!(ends[1..], [1, 0]);
    assert!(snapshot.at < Millis(5_000));
}

#[test]
fn the_button_lets_one_timeout_pass_and_play_all_of_them() {
    let mut session = stalled("all", TimelineView::Story);
    let mut played = session.clone();
    let mut waits = 0;
    while let Some(wait) = session.time_to_timeout() {
        let timeout = session.playhead().at.plus(wait);
        session.apply(Command::LetTimePass);
        assert_eq!(session.time_to_timeout(), None);
        finish(&mut session);
        assert!(session.playhead().at >= timeout);
        waits += 1;
    }
    assert!(waits > 1);
    assert_eq!(view(&session).partition.isr.len(), 1);

    played.apply(Command::PlayPause);
    finish(&mut played);
    assert_eq!(played.playhead(), session.playhead());
}

#[test]
fn a_link_reopens_a_wait_in_the_lab_but_not_in_a_widget() {
    for clicks in [&[][..], &[CRASH_LEADER]] {
        let mut session = stalled("1", TimelineView::Story);
        click_and_watch(&mut session, clicks);
        let link = session.link(None);

        assert!(session.time_to_timeout().is_some());
        assert_eq!(
            Session::from_link(&link).time_to_timeout(),
            session.time_to_timeout()
        );
        assert_eq!(Session::of_widget(&link).0.time_to_timeout(), None);
    }
}

#[test]
fn a_toggle_keeps_the_wait_and_a_seek_ends_it() {
    let mut session = stalled("1", TimelineView::Story);
    session.apply(set("min.insync.replicas", "1"));
    assert!(session.time_to_timeout().is_some());
    session.apply(Command::Seek(session.next_button_target()));
    assert_eq!(session.time_to_timeout(), None);
}

#[test]
fn a_crash_plays_on_to_the_election_through_an_earlier_timeout() {
    let mut session = new_cluster();
    session.apply(set("request.timeout.ms", "4000"));
    click_and_watch(&mut session, &[pause(3), SEND]);
    assert!(session.time_to_timeout().is_some());
    click_and_watch(&mut session, &[(Node::Broker(BrokerId(2)), "Crash")]);
    assert!(!view(&session).partition.isr.contains(BrokerId(2)));
}

#[test]
fn no_click_lets_a_followers_or_a_clients_timeout_pass() {
    let mut waits = 0;
    for seed in test_sample::of(1..=40_usize) {
        let mut session = new_cluster();
        session.apply(set("acks", ["1", "all"][seed % 2]));
        for turn in 1..=6 {
            let nodes = view(&session).rows(Parts::ALL).into_iter();
            let mut offered: Vec<_> = nodes.flat_map(|node| controls(&session, node)).collect();
            // Every other click is a send, because an idle cluster waits for little.
            offered.retain(|control| turn % 2 == 1 || control.label == SEND.1);
            // A slow follower's fetches take long without any timeout.
            offered.retain(|control| {
                !matches!(control.command, Command::Act(Action::SlowFetch { .. }))
            });
            let before = session.playhead().at;
            session.apply(
                offered[(seed * 31 + turn * 17) % offered.len()]
                    .command
                    .clone(),
            );
            finish(&mut session);
            // The limit allows for a broker's session of 9 s, and is below the clients' and
            // followers' 30 s.
            let passed = session.playhead().at.since(before);
            assert!(passed < Millis(20_000), "{passed} in\n{}", session.text());
            waits += usize::from(session.time_to_timeout().is_some());
        }
    }
    assert!(waits > test_sample::floor(20), "{waits}");
}
