//! Playback, the walk-through and free play.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::scenario::print_action;
use highwater_core::scenario::value::StepOutcome;
use highwater_core::sim::Instant;
use highwater_diagram::cluster::{COLUMNS, Parts, Snapshot};
use highwater_i18n::Text;

use crate::controls::{Control, Controls};
use crate::session::{Command, Session, library};

const LEADER: Node = Node::Broker(BrokerId(1));

/// Plays until playback stops, and returns the playhead of every 100 ms frame.
fn finish(session: &mut Session) -> Vec<Instant> {
    let mut frames = Vec::new();
    while session.playing() {
        assert!(frames.len() < 20_000, "playback does not end");
        session.apply(Command::Tick(100.0));
        frames.push(session.playhead());
    }
    frames
}

fn view(session: &Session) -> Snapshot {
    Snapshot::new(&session.result().run, session.playhead(), COLUMNS)
}

fn controls(session: &Session, node: Node) -> Vec<Control> {
    let offer = Controls::ALL.offer(&Text::english(), &view(session), node);
    [offer.buttons, offer.menu].concat()
}

fn click(session: &mut Session, node: Node, label: &str) {
    let control = controls(session, node)
        .into_iter()
        .find(|control| control.label == label)
        .expect(label);
    session.apply(Command::Act(control.action));
}

fn loss() -> Session {
    Session::new("acknowledged-by-one")
}

fn new_cluster() -> Session {
    let mut session = loss();
    session.apply(Command::New);
    session
}

#[test]
fn play_starts_from_the_beginning_unless_the_playhead_was_moved() {
    let mut session = loss();
    assert!(session.playhead() > Instant::default());
    let mut moved = session.clone();
    session.apply(Command::PlayPause);
    assert_eq!(session.playhead(), Instant::default());

    moved.apply(Command::NextEvent);
    let chosen = moved.playhead();
    moved.apply(Command::PlayPause);
    assert_eq!(moved.playhead(), chosen);
    finish(&mut moved);
    moved.apply(Command::PlayPause);
    assert_eq!(moved.playhead(), Instant::default());
}

#[test]
fn playback_captions_every_cause_of_the_verdict() {
    for entry in library::entries() {
        let mut session = Session::new(entry.id);
        session.apply(Command::PlayPause);
        let mut frames = finish(&mut session);
        assert!(frames.is_sorted());
        frames.dedup();
        let captions: Vec<_> = frames
            .into_iter()
            .filter_map(|frame| {
                session.apply(Command::Seek(frame));
                session.caption().events[0]
            })
            .collect();
        assert!(
            session
                .result()
                .verdict
                .chain
                .iter()
                .all(|cause| captions.contains(cause)),
            "{}",
            entry.id
        );
    }
}

#[test]
fn idle_time_is_skipped_and_speed_scales_the_rest() {
    let frames = |gap: &str, speed| {
        let mut session = loss();
        session.apply(Command::OpenText(format!(
            "at 0ms produce\nat {gap} kill 3"
        )));
        session.apply(Command::SetSpeed(speed));
        session.apply(Command::PlayPause);
        finish(&mut session).len()
    };
    assert_eq!(frames("10s", 1.0), frames("100s", 1.0));
    assert!(frames("10s", 4.0) * 3 < frames("10s", 1.0));
    assert_eq!(frames("10s", f64::NAN), frames("10s", 1.0));
}

#[test]
fn a_bound_survives_a_pause() {
    let mut session = loss();
    let bound = session.playhead();
    session.apply(Command::Play {
        from: Some(Instant::default()),
        to: Some(bound),
    });
    session.apply(Command::Tick(5_000.0));
    session.apply(Command::Pause);
    session.apply(Command::PlayPause);
    assert_eq!(finish(&mut session).last(), Some(&bound));
}

#[test]
fn stepping_back_retraces_the_scenes_of_one_run_or_two() {
    for mut session in [loss(), Session::from_link("?acks=1&b.acks=all&v=1")] {
        session.apply(Command::First);
        for _ in 0..20 {
            let from = session.playhead();
            session.apply(Command::Seek(session.next_scene()));
            assert!(session.playhead() > from);
            assert_eq!(session.previous_scene(), from);
        }
    }
}

#[test]
fn the_walk_through_follows_the_chain_and_ends_when_the_run_changes() {
    let mut session = loss();
    let result = session.result().clone();
    for (step, cause) in result.verdict.chain.iter().enumerate() {
        session.apply(Command::Walk(Some(step)));
        assert_eq!(
            (session.playhead(), session.caption().events[0]),
            (result.run.after(*cause), Some(*cause))
        );
    }
    assert!(session.walk_step().is_some());
    session.apply(Command::SetSetting {
        name: "acks".into(),
        value: "all".into(),
    });
    assert_eq!(session.walk_step(), None);
}

#[test]
fn new_send_crash_restart_is_an_ordinary_script_however_fast_the_clicks() {
    for patient in [true, false] {
        let mut session = new_cluster();
        for (node, label) in [
            (Node::Producer, "Send a record"),
            (LEADER, "Crash"),
            (LEADER, "Restart"),
        ] {
            click(&mut session, node, label);
            assert!(session.playing());
            if patient {
                finish(&mut session);
            }
        }
        finish(&mut session);
        let steps: Vec<_> = session
            .scenario()
            .steps
            .iter()
            .map(|step| print_action(&step.action))
            .collect();
        assert_eq!(steps, ["produce", "kill 1", "start 1"]);
        let partition = view(&session).partition;
        assert_eq!(
            (partition.leader, partition.isr.len()),
            (Some(BrokerId(2)), 3)
        );
        assert_eq!(
            Session::from_link(&session.link(None)).scenario(),
            session.scenario()
        );
        session.apply(Command::Undo);
        assert_eq!(session.scenario().steps.len(), 2);
    }
}

#[test]
fn pausing_the_followers_before_a_crash_loses_an_acknowledged_record() {
    let mut session = new_cluster();
    session.apply(super::set("acks", "1"));
    click(&mut session, Node::Producer, "Send a record");
    finish(&mut session);
    for id in [2, 3] {
        click(&mut session, Node::Broker(BrokerId(id)), "Pause");
    }
    click(&mut session, Node::Producer, "Send a record");
    session.apply(Command::Seek(
        session
            .result()
            .settle(session.playhead().at.plus(Millis(2))),
    ));
    click(&mut session, LEADER, "Crash");
    assert_eq!(session.result().verdict.acknowledged_lost().count(), 1);
}

#[test]
fn every_offered_action_can_be_performed_and_keeps_the_past() {
    for seed in 1..=12_usize {
        let mut session = new_cluster();
        click(&mut session, Node::Producer, "Send a record");
        for turn in 1..=8 {
            for _ in 0..seed * turn % 7 {
                session.apply(Command::Tick(5_000.0));
            }
            let offered: Vec<_> = view(&session)
                .rows(Parts::ALL)
                .into_iter()
                .flat_map(|node| controls(&session, node))
                .collect();
            let action = offered[(seed * 31 + turn * 17) % offered.len()]
                .action
                .clone();
            let before = session.result().clone();
            let seen = before.run.events_before(session.playhead());
            session.apply(Command::Act(action.clone()));
            let (run, script) = (&session.result().run, session.text());
            assert_eq!(run.steps.len(), turn + 1, "{action:?} after\n{script}");
            // A step may still fail later, as when a restarted broker cannot reach the controller.
            let step = &run.steps[turn];
            assert!(
                step.done != step.began || !matches!(step.outcome, StepOutcome::Impossible(_)),
                "{script}"
            );
            assert!(run.events[..seen] == before.run.events[..seen], "{script}");
        }
    }
}

#[test]
fn a_send_after_a_crash_and_a_restart_succeeds() {
    for patient in [true, false] {
        let mut session = Session::from_address("");
        session.apply(Command::New);
        let settings = &session.scenario().settings;
        assert!(settings.elr && !settings.unclean_leader_election);
        let send = (Node::Producer, "Send a record");
        for (node, label) in [send, (LEADER, "Crash"), (LEADER, "Restart"), send] {
            click(&mut session, node, label);
            if patient {
                finish(&mut session);
            }
        }
        let records = session.result().verdict.records.iter();
        let written = records.filter(|record| {
            record.acknowledged.is_some() && record.in_final_log && !record.duplicated
        });
        assert_eq!(written.count(), 2, "{}", session.text());
    }
}

#[test]
fn a_record_sent_from_the_first_screen_is_replicated() {
    let mut session = Session::from_address("");
    click(&mut session, Node::Producer, "Send a record");
    let record = &session.result().verdict.records[3];
    assert!(record.acknowledged.is_some() && record.committed.is_some());
}

#[test]
fn steady_traffic_plays_in_about_a_minute() {
    let mut session = Session::new("stalled-follower");
    session.apply(Command::PlayPause);
    assert!((300..700).contains(&finish(&mut session).len()));
}

#[test]
fn a_paused_follower_of_an_idle_cluster_stays_in_the_isr() {
    let mut session = new_cluster();
    click(&mut session, Node::Broker(BrokerId(3)), "Pause");
    finish(&mut session);
    assert_eq!(view(&session).partition.isr.len(), 3);
}
