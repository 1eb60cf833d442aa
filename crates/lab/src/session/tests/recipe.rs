//! The hints that lead through a loss in live play.

use highwater_i18n::Text;
use highwater_summary::prevention::Problem;

use super::*;
use crate::controls::{Button, Buttons};
use crate::session::recipe::Hint;

fn running(settings: &str) -> Session {
    let mut session = open(&format!(
        "set client=java {settings}\ntraffic every 500ms for 60s"
    ));
    session.cue_live_play();
    session
}

fn hint_at(session: &mut Session, seconds: u64) -> String {
    session.apply(Command::Seek(at(seconds * 1_000)));
    let hint = session.hint(&Text::english(), Buttons::of(&Button::ALL), true);
    words(hint)
}

/// A hint with its link in brackets.
fn words(hint: Option<Hint>) -> String {
    hint.map_or_default(|hint| match hint.acks {
        Some(acks) => format!("{}[acks={acks}]", hint.words),
        None => hint.words,
    })
}

#[test]
fn following_the_hints_loses_records_and_saves_them() {
    for (settings, follower, leader) in [("", 2, 1), ("replicas=2,3,1", 3, 2)] {
        let mut session = running(settings);
        assert!(hint_at(&mut session, 1).ends_with("first set [acks=1]"));

        session.apply(set("acks", "1"));
        let stall = format!("To lose records, start by stalling broker {follower}.");
        assert_eq!(hint_at(&mut session, 3), stall);

        session.apply(Command::Act(Action::PauseFetch(BrokerId(follower))));
        let crash = format!("Now crash the leader, broker {leader}.");
        assert_eq!(hint_at(&mut session, 7), crash);

        session.apply(Command::Act(Action::Kill(BrokerId(leader))));
        assert_eq!(hint_at(&mut session, 9), "");
        assert!(hint_at(&mut session, 22).ends_with("this incident with [acks=all]"));
        assert!(session.result().verdict.acknowledged_lost().count() > 0);

        session.apply(set("acks", "all"));
        assert_eq!(hint_at(&mut session, 23), "");
        let result = session.result();
        assert_eq!(Problem::of(result.answer(), &result.verdict), None);
    }
}

#[test]
fn stalling_the_other_follower_leaves_the_step_open() {
    let mut session = running("acks=1");
    session.apply(Command::Act(Action::PauseFetch(BrokerId(3))));
    assert_eq!(
        hint_at(&mut session, 3),
        "To lose records, start by stalling broker 2."
    );
}

#[test]
fn there_is_no_hint_without_a_follower_or_beside_run_b() {
    assert_eq!(hint_at(&mut running("rf=1 min.isr=1"), 2), "");

    let mut compared = running("");
    compared.apply(Command::Compare(SettingsChange::of("acks", "1")));
    assert_eq!(hint_at(&mut compared, 2), "");
}

#[test]
fn no_hint_names_a_button_or_a_toggle_that_the_reader_lacks() {
    let hint = |session: &Session, buttons: &[Button], has_acks| {
        let hint = session.hint(&Text::english(), Buttons::of(buttons), has_acks);
        words(hint)
    };
    let both = [Button::Crash, Button::Pause];

    let mut session = running("");
    session.apply(Command::Seek(at(3_000)));
    assert_eq!(
        hint(&session, &both, false),
        "Try crashing the leader, or stalling a follower."
    );
    session.apply(set("acks", "1"));
    for lacking in [[Button::Crash, Button::Stop], [Button::Pause, Button::Stop]] {
        assert_eq!(hint(&session, &lacking, true), "");
    }

    session.apply(Command::Act(Action::PauseFetch(BrokerId(2))));
    session.apply(Command::Seek(at(7_000)));
    session.apply(Command::Act(Action::Kill(BrokerId(1))));
    session.apply(Command::Seek(at(22_000)));
    assert!(hint(&session, &both, true).ends_with("this incident with [acks=all]"));
    assert_eq!(hint(&session, &both, false), "");
}
