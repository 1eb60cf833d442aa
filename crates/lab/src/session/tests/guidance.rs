//! The front page, scenario names, and the explanations of the toggles.

use expect_test::expect;
use highwater_i18n::{Key, Text, prevention};
use highwater_summary::Part;
use highwater_summary::answer::Data;
use highwater_summary::prevention::{Prevention, Remedy, main_costs};
use highwater_summary::results::{Effect, Harm};

use super::*;
use crate::link::query_or_front_page;
use crate::session::naming;
use crate::toggle::Toggle;

/// The session after each possible change of a toggle.
pub(super) fn flips(session: &Session, toggle: Toggle) -> Vec<Session> {
    let settings = &session.scenario().settings;
    let others = toggle
        .values(settings)
        .into_iter()
        .filter(|value| *value != toggle.value(settings));
    others
        .map(|value| {
            let mut flipped = session.clone();
            flipped.apply(set(toggle.name(), &value));
            flipped
        })
        .collect()
}

/// The reason that the session gives for "Same result".
fn no_effect(session: &Session) -> Option<Key> {
    Some(session.no_effect()?.reason)
}

#[test]
fn close_but_different_durations_are_only_nearly_the_same_result() {
    let title = |link| Session::from_link(link).no_effect().unwrap().title;
    assert_eq!(
        title("?scenario=empty-disk&min.isr=2&b.min.isr=1&v=1"),
        Key::NoEffectTitleClose
    );
    assert_eq!(
        title("?script=produce&min.isr=2&b.min.isr=1&v=1"),
        Key::NoEffectTitle
    );
}

#[test]
fn a_flip_of_min_isr_by_two_names_the_smallest_isr_that_acked_a_lost_record() {
    let mut session = Session::from_link("?scenario=four-toggles-traffic&min.isr=3&v=1");
    session.apply(set("min.insync.replicas", "1"));
    let reply = session.flip_reply(&Text::english()).concat();
    assert!(reply.contains("just 1 in-sync broker was"), "{reply}");
}

/// Changes a setting together with one that has no effect, so that the change is no flip.
fn change_with_another(session: &mut Session, name: &str, value: &str) {
    let change = [(name, value), ("transaction.timeout.ms", "70000")];
    session.apply(Command::ChangeSettings(change.into_iter().collect()));
}

#[test]
fn any_change_of_settings_gets_its_effects_and_a_fix_its_costs() {
    let stalled = |acks| {
        open(&format!(
            "set client=java acks={acks}\ntraffic every 500ms for 30s\nat 3.2s pause-fetch 2\nat 7.2s kill 1"
        ))
    };
    let story = || Session::new("four-toggles");

    let mut replies = String::new();
    for (mut session, name, value) in [
        (story(), "elr", "on"),
        (story(), "unclean", "false"),
        (story(), "min.insync.replicas", "3"),
        (story(), "acks", "0"),
        (Session::new("gc-pause"), "acks", "all"),
        (stalled("1"), "acks", "all"),
        (stalled("all"), "acks", "1"),
        (stalled("1"), "elr", "off"),
    ] {
        change_with_another(&mut session, name, value);
        let reply = session.flip_reply(&Text::english()).join(" ");
        replies += format!("{name}={value}: {reply}").trim_end();
        replies += "\n";

        session.apply(Command::Undo);
        assert_eq!(session.flip(), None);
    }
    expect![[r#"
        elr=on: With this change, nothing is lost.
        unclean=false: With this change, nothing is lost so far. The cost: writes and reads stay stopped.
        min.insync.replicas=3: With this change, nothing is lost. The cost: m2 is refused instead and writes stay stopped.
        acks=0: With this change, no send fails, but 2 records are lost instead of 1.
        acks=all: With this change, nothing is lost. The cost: m2 fails with an error instead.
        acks=all: With this change, nothing is lost. The cost: writes stop for 12.6 s instead of 8.6 s.
        acks=1: With this change, writes stop for 8.6 s instead of 12.6 s, but 7 records are lost.
        elr=off:
    "#]].assert_eq(&replies);
}

#[test]
fn no_reply_contradicts_the_final_log() {
    let mut checked = 0;
    for entry in test_sample::of(library::entries()) {
        let session = Session::new(entry.id);
        for flipped in Toggle::ALL.into_iter().flat_map(|it| flips(&session, it)) {
            let Some(Effect::Harm {
                harm: Harm::Lost,
                after: 0,
                ..
            }) = flipped.flip().and_then(|flip| flip.gain())
            else {
                continue;
            };
            if flipped.result().answer().data == Data::NothingLostYet {
                continue;
            }

            let mut records = flipped.result().verdict.records.iter();
            let is_missing = records
                .any(|it| it.acknowledged.is_some() && !it.in_final_log && it.deleted.is_none());
            assert!(!is_missing, "{}", flipped.text());
            checked += 1;
        }
    }
    assert!(checked > 0 || test_sample::is_active());
}

/// Asserts that the reply to the fix that was just applied has a gain, and the fix's costs or a price.
fn assert_reply_to_fix(session: &Session, remedy: &Remedy) {
    let text = Text::english();
    let flip = session.flip();
    let flip = flip.unwrap_or_else(|| panic!("{:?}: {}", remedy.change, session.text()));
    assert!(
        flip.gain().is_some(),
        "{:?}: {}",
        remedy.change,
        session.text()
    );

    let needs_costs = !session.has_flip() || (flip.price().is_none() && !remedy.is_trade_off);
    if needs_costs && !remedy.costs.is_empty() {
        let costs = prevention::describe_costs(&text, main_costs(&remedy.costs));
        assert_eq!(session.flip_reply(&text).last(), Some(&costs));
    }
}

#[test]
fn a_listed_change_applies_as_one_edit_and_gives_the_listed_answer() {
    let mut applied = 0;
    for entry in library::entries() {
        let mut session = Session::new(entry.id);
        let before = session.result().clone();
        let found = Prevention::of(before.analyzed());
        for remedy in found.into_iter().flat_map(|found| found.remedies) {
            session.apply(Command::ChangeSettings(remedy.change.clone()));
            assert_reply_to_fix(&session, &remedy);
            let reopened = Session::from_link(&session.link(None));
            assert_eq!(*reopened.result().answer(), remedy.answer, "{}", entry.id);
            session.apply(Command::Undo);
            assert_eq!(session.result().answer(), before.answer());
            applied += 1;
        }
    }
    assert!(applied >= 10, "{applied}");
}

#[test]
fn a_remedy_edits_a_config_step_and_keeps_the_other_lines() {
    let text = "set version=3.2 rf=1 min.isr=1\n# Too high\nthen config min.insync.replicas=2\nthen produce\n";
    let mut session = open(text);
    let before = session.result().clone();
    let remedies = Prevention::of(before.analyzed()).unwrap().remedies;
    let remedy = remedies.iter().find(|it| it.edits_config_steps).unwrap();
    session.apply(Command::ChangeSettingsAndSteps(remedy.change.clone()));
    assert_eq!(*session.result().answer(), remedy.answer);
    assert!(
        session
            .text
            .ends_with("# Too high\nthen config min.insync.replicas=1\nthen produce\n")
    );
    assert_reply_to_fix(&session, remedy);
    session.apply(Command::Undo);
    assert_eq!(&*session.text, text);
}

#[test]
fn only_a_bare_address_opens_the_front_page() {
    let origin = |query| {
        Session::from_link(&query_or_front_page(query))
            .origin()
            .clone()
    };
    for query in [
        "",
        "?",
        "?lang=ko",
        "?utm_source=chat",
        "?theme=dark&fbclid=1",
    ] {
        assert_eq!(
            origin(query),
            Origin::Library("four-toggles-traffic"),
            "{query}"
        );
    }
    for query in ["?v=1", "?lang=ko&v=1", "?acks=all", "?ackz=1"] {
        assert_eq!(
            origin(query),
            Origin::Library("acknowledged-by-one"),
            "{query}"
        );
    }
}

#[test]
fn every_flip_matters_on_landing_and_in_the_offered_example() {
    for toggle in Toggle::ALL {
        for id in ["four-toggles", toggle.example()] {
            let session = Session::new(id);
            assert_eq!(*session.origin(), Origin::Library(id));
            for flipped in flips(&session, toggle) {
                assert_eq!(no_effect(&flipped), None, "{id}");
            }
        }
    }
}

#[test]
fn every_flip_in_the_library_changes_the_verdict_or_says_why_not() {
    let text = Text::english();
    for entry in test_sample::of(library::entries()) {
        let session = Session::new(entry.id);
        let before = session.result().headline(&text);
        for toggle in Toggle::ALL {
            for flipped in flips(&session, toggle) {
                let after = flipped.result().headline(&text);
                let answers = [&session, &flipped].map(|each| each.result().answer());
                assert!(
                    before != after || answers[0] != answers[1] || flipped.no_effect().is_some(),
                    "{} {toggle:?}",
                    entry.id
                );
                assert!(
                    before.title == after.title || no_effect(&flipped).is_none(),
                    "{} {toggle:?}",
                    entry.id
                );
            }
        }
    }
}

#[test]
fn the_reason_for_no_effect_follows_from_the_run() {
    for (script, name, value, reason) in [
        ("at 0ms stop 2", "acks", "1", Key::NoEffectNoRecords),
        (
            "set replication.factor=1\nat 0ms produce",
            "acks",
            "1",
            Key::NoEffectAllCommitted,
        ),
        ("at 0ms produce acks=0", "acks", "1", Key::NoteAcks),
        (
            "at 0ms produce",
            "min.insync.replicas",
            "3",
            Key::NoEffectIsrSufficed,
        ),
        (
            "at 0ms stop 1",
            "unclean.leader.election.enable",
            "true",
            Key::NoEffectSafeLeader,
        ),
        (
            "at 0ms stop 2\nthen stop 3",
            "elr",
            "off",
            Key::NoEffectElrUnused,
        ),
    ] {
        let mut session = open(script);
        session.apply(set(name, value));
        assert_eq!(no_effect(&session), Some(reason), "{script}");
        session.apply(Command::Undo);
        assert_eq!(session.no_effect(), None);
        session.apply(Command::Compare(SettingsChange::of(name, value)));
        assert_eq!(no_effect(&session), Some(reason), "B of {script}");
    }
}

#[test]
fn a_comparison_marks_the_parts_that_differ() {
    for (query, expected) in [
        ("four-toggles&b.elr=on", vec![Part::Data]),
        (
            "state-c&b.min.insync.replicas=1",
            vec![Part::Copies, Part::Writes, Part::Reads],
        ),
        ("state-a&b.min.insync.replicas=1", vec![]),
    ] {
        let session = Session::from_link(&format!("?scenario={query}"));
        let (a, b) = (
            session.result().answer(),
            session.compared().unwrap().result.answer(),
        );
        let differing: Vec<Part> = Part::ALL
            .into_iter()
            .filter(|part| a.differs(b, *part))
            .collect();
        assert_eq!(differing, expected, "{query}");
    }
}

#[test]
fn editing_the_steps_drops_a_built_in_title() {
    let name = |session: &Session| naming::name(&Text::english(), session);
    let untitled = name(&open("at 0ms produce"));
    let mut session = Session::new("state-e");
    let original = name(&session);
    session.apply(set("acks", "1"));
    assert_eq!(name(&session), original);
    for edit in [
        Command::Act(highwater_core::scenario::Action::Check),
        Command::EditText(format!("{}then start 1\n", session.text())),
    ] {
        session.apply(edit);
        assert_eq!(name(&session), untitled);
        assert_eq!(name(&Session::from_link(&session.link(None))), untitled);
        session.apply(Command::Undo);
        assert_eq!(name(&session), original);
    }
    let mut own = open("title Mine\nat 0ms produce\n");
    own.apply(Command::Act(highwater_core::scenario::Action::Check));
    assert_eq!(name(&own), "Mine");
}

#[test]
fn a_comparison_in_steps_opens_at_its_first_difference() {
    let mut clicked = Session::from_link("?view=steps&v=1");
    clicked.apply(Command::Compare(SettingsChange::of("acks", "all")));
    for session in [clicked, Session::from_link("?b.acks=all&view=steps&v=1")] {
        assert_eq!(
            session.playhead().at,
            session.compared().unwrap().comparison.first().unwrap().at()
        );
    }
}

#[test]
fn a_setting_that_invalidates_a_step_is_reported() {
    let mut session = open("at 0ms produce\nat 5ms kill 3\n");
    session.apply(set("replication.factor", "2"));
    assert_eq!(session.errors().len(), 1);
    session.apply(set("replication.factor", "3"));
    assert_eq!(
        (session.errors().len(), session.scenario().steps.len()),
        (0, 2)
    );
}

#[test]
fn featured_scenarios_are_named_by_a_question() {
    for id in library::FEATURED_IDS {
        assert!(
            Text::english()
                .fill(library::find(id).unwrap().name, &[])
                .ends_with('?'),
            "{id}"
        );
    }
}
