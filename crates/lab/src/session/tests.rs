//! Tests of the commands and of undo.
#![allow(clippy::unwrap_used)]

mod axes_and_flips;
mod buttons;
mod capped_min_isr;
mod charts;
mod clock;
mod cluster;
mod cluster_live;
mod cluster_marks;
mod cluster_states;
mod comparison;
mod editing;
mod flips;
mod gallery;
mod guidance;
mod live;
mod live_links;
mod live_properties;
mod matrix;
mod named_settings;
mod one_account;
mod one_incident;
mod playback;
mod present_cause;
mod recipe;
mod record_rows;
mod scenarios;
mod stage;
mod traffic;
mod waits;
mod zones;

use std::assert_matches;

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::value::{Action, Scenario};
use highwater_core::scenario::{parse, print};
use highwater_core::sim::Instant;
use highwater_summary::trial::SettingsChange;

use super::editing::history::UndoPoint;
use super::state::{CommandError, Origin};
use super::{Command, Session, library};

fn set(name: &str, value: &str) -> Command {
    Command::SetSetting {
        name: name.into(),
        value: value.into(),
    }
}

fn at(ms: u64) -> Instant {
    Instant {
        at: Millis(ms),
        position: 0,
    }
}

fn open(text: &str) -> Session {
    let mut session = Session::default();
    session.apply(Command::EditText(text.into()));
    session.apply(Command::FinishTyping);
    assert_eq!(**session.errors(), [], "{text}");
    session
}

#[test]
fn every_scenario_of_the_library_can_be_read_and_printed_back() {
    for entry in library::entries() {
        let scenario =
            parse(entry.text).unwrap_or_else(|errors| panic!("{}: {errors:?}", entry.id));
        assert_eq!(parse(&print(&scenario)).as_ref(), Ok(&scenario));
        // Short links rely on a header that prints back unchanged.
        let header = print(&Scenario {
            steps: Vec::new(),
            ..scenario.clone()
        });
        assert!(entry.text.starts_with(&header), "{}: {header}", entry.id);
        let session = Session::new(entry.id);
        assert_eq!(*session.origin(), Origin::Library(entry.id));
        assert_eq!(**session.scenario(), scenario);
    }
}

#[test]
fn library_ids_are_unique() {
    let mut ids: Vec<&str> = library::entries().map(|entry| entry.id).collect();
    let count = ids.len();
    ids.sort_unstable();
    ids.dedup();
    assert_eq!(ids.len(), count);
}

#[test]
fn what_an_author_wrote_several_to_a_line_stays_when_a_toggle_or_a_step_is_added() {
    let text =
        "# my incident\nset acks=all min.insync.replicas=2 # keep this\nat 0 produce # hello\n";
    let mut session = open(text);
    session.apply(Command::SetSetting {
        name: "unclean.leader.election.enable".to_owned(),
        value: "true".to_owned(),
    });
    let changed = "# my incident\nset acks=all min.insync.replicas=2 # keep this\nset unclean.leader.election.enable=true\nat 0 produce # hello\n";
    assert_eq!(**session.text(), *changed);
    session.apply(Command::SetSetting {
        name: "min.insync.replicas".to_owned(),
        value: "1".to_owned(),
    });
    assert_eq!(
        **session.text(),
        *changed.replace("replicas=2", "replicas=1")
    );
}

#[test]
fn a_toggle_writes_its_line_and_keeps_the_playhead_and_the_comments() {
    let mut session =
        open("# mine\ntitle A\nset acks=1\n# then\nat 5ms produce # m1\nat 9ms kill 1\n");
    session.apply(Command::Seek(at(6)));
    session.apply(set("acks", "0"));
    assert_eq!(session.scenario().settings.acks, Acks::None);
    assert_eq!(
        &**session.text(),
        "# mine\ntitle A\nset acks=0\n# then\nat 5ms produce # m1\nat 9ms kill 1\n"
    );
    assert_eq!(session.playhead(), at(6));
    session.apply(set("acks", "all"));
    assert_eq!(
        &**session.text(),
        "# mine\ntitle A\n# then\nat 5ms produce # m1\nat 9ms kill 1\n"
    );
    for (name, value) in [
        ("min.insync.replicas", "1"),
        ("unclean.leader.election.enable", "true"),
        ("eligible.leader.replicas", "off"),
    ] {
        session.apply(set(name, value));
        assert!(session.text().contains(&format!("set {name}={value}\n")));
        assert!(session.text().contains("# mine\n"));
    }
}

#[test]
fn a_setting_that_cannot_be_is_refused_with_its_reason_and_changes_nothing() {
    let mut session = Session::default();
    let before = session.undo_point();
    session.apply(set("retries", "many"));
    assert_matches!(
        session.error(),
        Some(CommandError::Setting { name, .. }) if name == "retries"
    );
    assert_eq!(session.undo_point(), before);
    assert!(!session.can_undo());
    session.apply(set("no.such.setting", "1"));
    assert_matches!(session.error(), Some(CommandError::Setting { .. }));
    session.apply(set("retries", "2"));
    assert_eq!(session.error(), None);
}

#[test]
fn wrong_text_stays_as_typed_and_the_last_good_run_goes_on() {
    let mut session = open("title A\nat 5ms produce\n");
    let good = session.scenario().clone();
    let wrong = "title A\nat 5ms prodcue\nat 9ms kill 1\n";
    session.apply(Command::EditText(wrong.into()));
    assert_eq!(&**session.text(), wrong);
    assert_eq!(session.scenario(), &good);
    let error = session.errors().first().unwrap().clone();
    assert_eq!(
        (error.line, error.column, error.instead.as_deref()),
        (2, 8, Some("produce"))
    );
    // An action is rejected, so that it cannot overwrite the typed text.
    session.apply(Command::Act(Action::Kill(BrokerId(1))));
    assert_eq!(session.error(), Some(&CommandError::InvalidScript));
    assert_eq!(&**session.text(), wrong);
    // A toggle still applies, both to the text and to the run.
    session.apply(set("acks", "1"));
    assert_eq!(session.scenario().settings.acks, Acks::Leader);
    assert_eq!(
        &**session.text(),
        "title A\nset acks=1\nat 5ms prodcue\nat 9ms kill 1\n"
    );
    assert_eq!(session.errors().len(), 1);
    session.apply(Command::Undo);
    assert_eq!(&**session.text(), wrong);
    assert_eq!(session.errors().len(), 1);
    session.apply(Command::EditText(wrong.replace("prodcue", "produce")));
    assert_eq!(session.errors().len(), 0);
    assert_eq!(session.scenario().steps.len(), 2);
}

#[test]
fn absurd_text_is_kept_and_answered() {
    let mut session = Session::default();
    let good = session.scenario().clone();
    for text in [
        "at -1ms kill 1".to_owned(),
        "at 5ms kill 99".to_owned(),
        "\u{0}\u{fffd}".to_owned(),
        "at 99999999999999999999s kill 1".to_owned(),
        "((((".repeat(10_000),
        "at 0ms produce\n".repeat(700_000),
    ] {
        session.apply(Command::EditText(text.clone()));
        assert_eq!(&**session.text(), text.as_str());
        assert!(!session.errors().is_empty());
        assert_eq!(session.scenario(), &good);
    }
    session.apply(Command::Undo);
    assert_eq!(session.errors().len(), 0);
}

#[test]
fn an_action_that_would_make_the_script_invalid_is_rejected() {
    let mut session = open("at 5ms produce\n");
    let before = session.undo_point();
    session.apply(Command::Act(Action::Kill(BrokerId(9))));
    assert_matches!(session.error(), Some(CommandError::Step(_)));
    assert_eq!(session.undo_point(), before);
}

#[test]
fn loading_another_scenario_can_be_undone() {
    let mut session = open("title Mine\nat 5ms produce\n");
    let mine = session.undo_point();
    session.apply(Command::LoadScenario("state-e".into()));
    assert_eq!(*session.origin(), Origin::Library("state-e"));
    session.apply(Command::LoadScenario("no-such".into()));
    assert_eq!(*session.origin(), Origin::Library("state-e"));
    session.apply(Command::Undo);
    assert_eq!(session.undo_point(), mine);
    session.apply(Command::LoadTrace {
        id: "x".into(),
        file: "nonsense".into(),
    });
    assert_matches!(session.error(), Some(CommandError::Recording(_)));
    assert_eq!(session.undo_point(), mine);
}

#[test]
fn looking_is_not_an_edit() {
    let mut session = Session::default();
    let before = session.undo_point();
    for command in [
        Command::Select(None),
        Command::ToggleFold(Millis(9)),
        Command::First,
        Command::Last,
        Command::NextEvent,
        Command::PreviousEvent,
        Command::Seek(at(3)),
        Command::PlayPause,
        Command::Tick(16.0),
        Command::Tick(f64::NAN),
    ] {
        session.apply(command);
    }
    assert_eq!(session.undo_point(), before);
    assert!(!session.can_undo());
}

#[test]
fn events_are_stepped_through_in_order_and_scrubbing_back_is_exact() {
    let mut session = Session::default();
    session.apply(Command::First);
    let mut forward = Vec::new();
    for _ in 0..session.result().moments.len() {
        session.apply(Command::NextEvent);
        forward.push((session.playhead(), session.event_id().unwrap()));
    }
    assert!(forward.len() > 10);
    assert!(forward.is_sorted());
    forward.dedup();
    assert_eq!(forward.len(), session.result().moments.len());
    for (instant, event) in forward.iter().rev().skip(1) {
        session.apply(Command::PreviousEvent);
        assert_eq!(
            (session.playhead(), session.event_id().unwrap()),
            (*instant, *event)
        );
    }
    session.apply(Command::PreviousEvent);
    assert_eq!(session.event_id(), None);
}

#[test]
fn each_link_of_the_proof_selects_its_own_event() {
    for entry in library::entries() {
        let mut session = Session::from_link(&format!("?scenario={}&view=steps&v=1", entry.id));
        let opened = session.event_id();
        let chain = session.result().verdict.chain.clone();
        assert!(chain.is_empty() || opened.is_some_and(|event| chain.contains(&event)));
        for event in chain {
            session.apply(Command::SeekEvent(event));
            assert_eq!(session.event_id(), Some(event), "{}", entry.id);
        }
    }
}

#[test]
fn playing_goes_to_the_end_stops_there_and_starts_over() {
    for speed in [1.0, 4.0] {
        let mut session = Session::default();
        session.apply(Command::First);
        session.apply(Command::SetSpeed(speed));
        session.apply(Command::PlayPause);
        assert!(session.playing());
        let mut last = session.playhead();
        let mut frames = 0;
        while session.playing() {
            session.apply(Command::Tick(100.0));
            assert!(session.playhead() >= last);
            last = session.playhead();
            frames += 1;
            assert!(frames < 10_000, "it does not end");
        }
        assert!(session.result().moments.next(last).is_none());
        session.apply(Command::PlayPause);
        assert!(session.playing());
        assert_eq!(session.playhead(), Instant::default());
    }
}

/// Every edit, then undo, then redo: undo is its inverse, redo does it again.
#[test]
fn undo_and_redo_are_inverse() {
    let edits: &[fn(u64) -> Command] = &[
        |n| Command::Act(Action::Kill(BrokerId(1 + (n % 3) as u32))),
        |n| {
            Command::Act(Action::Produce(highwater_core::scenario::value::Produce {
                records: 1 + n % 4,
                ..Default::default()
            }))
        },
        |_| Command::FinishTyping,
        |n| set("acks", ["0", "1", "all"][(n % 3) as usize]),
        |n| set("min.insync.replicas", ["1", "2", "3"][(n % 3) as usize]),
        |n| set("replication.factor", ["3", "5"][(n % 2) as usize]),
        |n| Command::EditText(format!("title T{n}\n# c\nat {}ms produce\n", n % 50)),
        |n| Command::EditText(format!("title T{n}\nat {}ms prodcue\n", n % 50)),
        |n| Command::LoadScenario(library::entries().nth((n % 9) as usize).unwrap().id.into()),
        |n| Command::Seek(at(n % 700)),
    ];
    let steps = proptest::collection::vec((0..edits.len(), 0..1_u64 << 31), 1..25);
    proptest::proptest!(proptest::test_runner::Config::with_cases(test_sample::count(16)), |(steps in steps)| {
        let mut session = Session::default();
        let mut stack: Vec<UndoPoint> = Vec::new();
        for (edit, argument) in steps {
            let before = session.undo_point();
            session.apply(edits[edit](argument));
            // Each edit is one of its own here.
            session.apply(Command::FinishTyping);
            if session.undo_point() != before {
                stack.push(before);
            }
        }
        let end = session.undo_point();
        for before in stack.iter().rev() {
            session.apply(Command::Undo);
            // An edit that left everything as it was (a text typed again) may stand between.
            while session.undo_point() != *before && session.can_undo() {
                session.apply(Command::Undo);
            }
            assert_eq!(session.undo_point(), *before);
        }
        while session.can_redo() {
            session.apply(Command::Redo);
        }
        assert_eq!(session.undo_point(), end);
    });
}
