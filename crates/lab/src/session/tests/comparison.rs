//! A and B: what makes a B, what it follows, and that all of it can be taken back.

use std::assert_matches;

use highwater_core::kafka::settings::Acks;
use highwater_core::sim::compare::{Kind, Subject};
use highwater_diagram::side::Side;
use highwater_i18n::{Key, Text};
use highwater_summary::trial::SettingsChange;

use super::{at, open, set};
use crate::session::state::CommandError;
use crate::session::{Command, Session, naming};
use crate::toggle::Toggle;

fn with(name: &str, value: &str) -> Command {
    Command::Compare(SettingsChange::of(name, value))
}

fn acks_of_b(session: &Session) -> Acks {
    session
        .compared()
        .unwrap()
        .result
        .run
        .scenario
        .settings
        .acks
}

#[test]
fn one_value_makes_a_b_and_the_first_difference_is_an_outcome() {
    let mut session = Session::default();
    session.apply(with("acks", "all"));
    let compared = session.compared().unwrap().clone();
    assert_eq!(compared.result.run.scenario.steps, session.scenario().steps);
    assert_eq!(
        compared.changed_settings(&session.result().script),
        [("acks", "1".to_owned(), "all".to_owned())]
    );
    // m1 and m2 are answered ok in both, later in B: that is no difference in outcome.
    let first = compared.comparison.first().unwrap();
    assert_matches!(first.subject, Subject::Answer { send, .. } if send.0 == 2);
    let timings = compared.comparison.differences.iter();
    assert!(timings.filter(|d| d.kind != Kind::Outcome).count() >= 2);
    session.apply(Command::FirstDifference);
    assert_eq!(session.playhead().at, first.at());
    let mut seen = vec![session.playhead()];
    for _ in 0..40 {
        session.apply(Command::NextDifference);
        seen.push(session.playhead());
    }
    assert!(seen.iter().collect::<std::collections::BTreeSet<_>>().len() >= 2);
    assert!(
        seen.iter().skip(1).any(|place| *place == seen[0]),
        "after the last comes the first"
    );
}

#[test]
fn b_keeps_its_toggles_and_follows_a_in_everything_else() {
    let mut session = Session::default();
    session.apply(with("acks", "all"));
    session.apply(set("acks", "0"));
    session.apply(set("retries", "4"));
    session.apply(set("min.insync.replicas", "1"));
    let b = &session.compared().unwrap().result.run.scenario.settings;
    assert_eq!(
        (b.acks, b.retries, b.min_insync_replicas),
        (Acks::All, 4, 2)
    );
    session.apply(Command::EditText("at 5ms produce\n".into()));
    assert_eq!(
        session.compared().unwrap().result.run.scenario.steps.len(),
        1
    );
    assert_eq!(acks_of_b(&session), Acks::All);
    // Another scenario has no B; taking it back brings B back.
    session.apply(Command::LoadScenario("state-e".into()));
    assert!(session.compared().is_none());
    session.apply(Command::Undo);
    assert_eq!(acks_of_b(&session), Acks::All);
}

#[test]
fn changing_swapping_and_closing_can_be_undone_and_done_again() {
    let mut session = open("# mine\ntitle A\nset acks=1\nat 5ms produce\n");
    session.apply(with("acks", "0"));
    let first = session.undo_point();
    session.apply(Command::Swap);
    assert_eq!(session.scenario().settings.acks, Acks::None);
    assert_eq!(acks_of_b(&session), Acks::Leader);
    assert_eq!(
        &**session.text(),
        "# mine\ntitle A\nset acks=0\nat 5ms produce\n"
    );
    session.apply(with("acks", "0"));
    assert_eq!(acks_of_b(&session), Acks::None);
    assert!(
        session
            .compared()
            .unwrap()
            .comparison
            .differences
            .is_empty()
    );
    session.apply(with("acks", "all"));
    session.apply(Command::Swap);
    assert_eq!(session.scenario().settings.acks, Acks::All);
    session.apply(Command::CloseB);
    assert!(session.compared().is_none());
    let last = session.undo_point();
    for _ in 0..5 {
        session.apply(Command::Undo);
    }
    assert_eq!(session.undo_point(), first);
    session.apply(Command::Undo);
    assert!(session.compared().is_none());
    for _ in 0..6 {
        session.apply(Command::Redo);
    }
    assert_eq!(session.undo_point(), last);
}

#[test]
fn what_cannot_be_is_refused_and_changes_nothing() {
    let mut session = Session::default();
    session.apply(with("acks", "7"));
    assert_matches!(session.error(), Some(CommandError::Setting { name, .. }) if name == "acks");
    assert!(session.compared().is_none() && !session.can_undo());
    for command in [Command::Swap, Command::CloseB, Command::NextDifference] {
        session.apply(command);
    }
    assert!(session.compared().is_none() && !session.can_undo());
    session.apply(with("acks", "all"));
    session.apply(Command::EditText("at 5ms prodcue\n".into()));
    session.apply(Command::Swap);
    assert_eq!(session.error(), Some(&CommandError::InvalidScript));
    assert_eq!(&**session.text(), "at 5ms prodcue\n");
}

#[test]
fn a_cell_sets_all_four_and_the_playhead_reaches_the_end_of_the_longer_run() {
    let mut session = Session::default();
    let values = ["all", "3", "true", "off"];
    let cell = Toggle::ALL.map(Toggle::name).into_iter().zip(values);
    let cell = cell.map(|(name, value)| (name.to_owned(), value.to_owned()));
    session.apply(Command::Compare(cell.collect()));
    let b = session.compared().unwrap();
    let overrides: Vec<&str> = b.overrides.pairs().map(|(_, value)| value).collect();
    assert_eq!(overrides, values);
    let longer = session.result().run.end.max(b.result.run.end);
    session.apply(Command::Last);
    assert_eq!(session.playhead().at, longer);
    session.apply(Command::First);
    for _ in 0..500 {
        session.apply(Command::NextEvent);
    }
    assert_eq!(session.playhead().at, longer);
    session.apply(Command::Seek(at(1)));
    session.apply(Command::CloseB);
    assert_eq!(session.playhead().at.0, 1);
}

#[test]
fn a_link_carries_b_and_says_which_of_its_settings_cannot_be() {
    let mut session = Session::default();
    session.apply(with("acks", "all"));
    let link = session.link(None);
    assert!(link.contains("b.acks=all"), "{link}");
    let opened = Session::from_link(&link);
    assert_eq!(
        opened.compared().unwrap().overrides,
        session.compared().unwrap().overrides
    );
    assert!(!opened.can_undo());
    session.apply(Command::CloseB);
    session.apply(Command::Compare(SettingsChange::default()));
    let opened = Session::from_link(&session.link(None));
    assert!(opened.compared().unwrap().comparison.differences.is_empty());
    session.apply(Command::CloseB);
    assert!(Session::from_link(&session.link(None)).compared().is_none());
    let wrong = Session::from_link("v=1&b.acks=7&b.retries=3");
    let mistakes = &wrong.opened().unwrap().mistakes;
    assert_eq!(
        mistakes.iter().map(|m| m.part.as_str()).collect::<Vec<_>>(),
        ["b.acks"]
    );
    assert_eq!(
        wrong
            .compared()
            .unwrap()
            .result
            .run
            .scenario
            .settings
            .retries,
        3
    );
}

#[test]
fn a_new_comparison_forgets_the_earlier_b() {
    let mut session = Session::from_link("?script=0_produce&version=0.10&b.version=0.11&v=1");
    session.apply(Command::StartComparison(SettingsChange::of("acks", "0")));
    let changed = session
        .compared()
        .unwrap()
        .changed_settings(&session.result().script);
    assert_eq!(changed, [("acks", "all".to_owned(), "0".to_owned())]);
}

#[test]
fn elr_without_effect_on_an_old_release_is_blamed_on_the_release() {
    let mut session = Session::from_link("?script=0_produce&version=0.10&v=1");
    session.apply(with("elr", "off"));
    let reason = session.no_effect().map(|it| it.reason);
    assert_eq!(reason, Some(Key::NoEffectNoElr));
}

#[test]
fn the_saved_script_of_each_run_reproduces_it() {
    for link in [
        "?scenario=four-toggles&b.elr=on&v=1",
        "?scenario=two-restarts&b.version=0.11&v=1",
        "?scenario=four-toggles-traffic&acks=1&b.acks=all&b.client=librdkafka&v=1",
        "?script=produce~.kill_leader&b.replicas=2,1,3&v=1",
    ] {
        let session = Session::from_link(link);
        assert_ne!(
            session.script_of_run(Side::A),
            session.script_of_run(Side::B),
            "{link}"
        );
        for (side, result) in Side::enumerate(session.runs()) {
            let saved = Session::of_script(&session.script_of_run(side));
            assert_eq!(saved.scenario().settings, *result.script.settings());
            assert!(saved.result().run.events == result.run.events, "{link}");
        }
    }
}

#[test]
fn run_b_is_saved_under_its_own_name_with_the_comments_and_the_errors() {
    let mut session = Session::of_script("title Mine\nset acks=1 # why\nproduce\n");
    let name = |session: &Session, side| naming::file_name(&Text::english(), session, side);
    assert_eq!(name(&session, Side::A), "Mine.hw");

    session.apply(with("acks", "0"));
    assert_eq!(
        [name(&session, Side::A), name(&session, Side::B)],
        ["Mine-A.hw", "Mine-B.hw"]
    );
    assert_eq!(
        session.script_of_run(Side::B),
        "title Mine\nset acks=0 # why\nproduce\n"
    );

    session.apply(Command::EditText("set acks=1\nkil 1\n".to_owned()));
    assert_eq!(session.script_of_run(Side::B), "set acks=0\nkil 1\n");
}
