//! The reply to a flip, and the short answer around it.

use expect_test::expect;
use highwater_diagram::part::Parts;
use highwater_i18n::{Text, every_language};

use super::guidance::flips;
use super::*;
use crate::short_answer::ShortAnswer;
use crate::toggle::Toggle;

/// Acks are early, broker 2 stalls, and the leader crashes.
const INCIDENT: &str =
    "set client=java acks=1\ntraffic every 500ms for 60s\nat 3.2s pause-fetch 2\nat 7.2s kill 1";

/// Opens a built-in scenario or a script of `tests/flips`.
fn load(name: &str) -> Session {
    let path = format!("{}/tests/flips/{name}.hw", env!("CARGO_MANIFEST_DIR"));
    match library::find(name) {
        Some(entry) => Session::new(entry.id),
        None => open(&std::fs::read_to_string(path).unwrap()),
    }
}

fn reply(session: &Session) -> String {
    session.flip_reply(&Text::english()).join(" ")
}

fn live_at(script: &str, ms: u64) -> Session {
    let mut session = open(script);
    session.cue_live_play();
    session.apply(Command::Seek(at(ms)));
    assert!(session.is_live());
    session
}

fn short_answer(session: &Session) -> String {
    let short = ShortAnswer::for_lab(&Text::english(), session);
    let results = short.results.into_iter().map(|(words, _)| words);
    let lines = results.chain([short.clients, short.reason.join(" ")]);
    let lines: Vec<String> = lines.filter(|line| !line.is_empty()).collect();
    lines.join(" | ") + "\n"
}

#[test]
fn each_mechanism_is_told_in_both_directions() {
    let mut replies = String::new();
    for (script, name, values) in [
        ("leader-isolated", "acks", ["1", "all"]),
        ("acknowledged-by-one", "acks", ["1", "all"]),
        ("leader-freezes", "acks", ["all", "0"]),
        ("lost-ack", "acks", ["all", "0"]),
        ("follower-stops-at-min-isr-3", "acks", ["all", "1"]),
        ("follower-restarts", "acks", ["all", "1"]),
        ("four-toggles-traffic", "min.isr", ["2", "3"]),
        ("four-toggles-traffic", "min.isr", ["2", "1"]),
        ("follower-stops-with-acks-1", "min.isr", ["2", "3"]),
        ("elr-member-lacks-records", "min.isr", ["1", "3"]),
        ("four-toggles-traffic", "unclean", ["true", "false"]),
        ("state-e", "unclean", ["false", "true"]),
        ("four-toggles-traffic", "elr", ["off", "on"]),
        ("crashed-replicas-return", "elr", ["off", "on"]),
        ("four-toggles", "elr", ["off", "on"]),
    ] {
        let mut session = load(script);
        session.apply(set(name, values[0]));
        replies += &format!("{script}\n");
        for value in [values[1], values[0]] {
            session.apply(set(name, value));
            replies += &format!("  {}\n", reply(&session));
        }
    }
    expect![[r#""#]].assert_eq(&replies);
}

#[test]
fn giving_up_idempotence_is_the_mechanism_of_a_duplicate() {
    let mut session = open("set client=java\nat 10ms produce lose=response");
    session.apply(set("acks", "1"));
    expect![[r#""#]].assert_eq(&reply(&session));
}

#[test]
fn a_rejection_of_the_settings_comes_first() {
    let mut session = open("set enable.idempotence=true retries=3\nat 0 produce");
    session.apply(set("acks", "1"));
    assert!(reply(&session).starts_with("Kafka would reject these settings. With acks=1"));
}

#[test]
fn nine_in_ten_flips_of_the_library_get_a_mechanism() {
    let languages = every_language();
    let (mut changed, mut explained) = (0, 0);
    for entry in library::entries() {
        let session = Session::new(entry.id);
        for flipped in Toggle::ALL.into_iter().flat_map(|it| flips(&session, it)) {
            let Some(flip) = flipped.flip() else {
                continue;
            };
            changed += 1;
            explained += usize::from(flip.mechanism.is_some());

            assert_eq!(*flipped.reply(), Default::default(), "{}", entry.id);
            assert!(reply(&flipped).split(' ').count() <= 40, "{}", entry.id);
            for text in &languages {
                assert!(!flipped.flip_reply(text).concat().contains(['{', '}']));
            }
        }
    }
    println!("{explained} of {changed}");
    assert!(explained * 10 >= changed * 9, "{explained} of {changed}");
}

#[test]
fn a_comparison_of_one_toggle_gets_the_reply_about_run_b() {
    let mut flipped = Session::new("four-toggles");
    flipped.apply(set("elr", "on"));
    let compared = |query: &str| Session::from_link(&format!("?scenario=four-toggles&{query}&v=1"));

    assert_eq!(reply(&compared("b.elr=on")), reply(&flipped));
    assert_eq!(reply(&compared("b.elr=on&b.acks=1")), "");
    assert_eq!(reply(&compared("b.retries=3")), "");

    let figure = ShortAnswer::for_figure(&Text::english(), &compared("b.elr=on"), Parts::ALL);
    assert_eq!((figure.results.len(), figure.reason.len()), (2, 0));
}

#[test]
fn a_live_reply_grows_with_what_has_happened() {
    let mut session = live_at(INCIDENT, 0);
    session.apply(set("acks", "all"));

    let mut replies = String::new();
    for ms in [0, 2_000, 6_000, 12_000, 22_000] {
        session.apply(Command::Seek(at(ms)));
        replies += &format!("{ms}: {}", short_answer(&session));
    }
    expect![[r#""#]].assert_eq(&replies);

    let reopened = Session::from_link(&session.link(None));
    assert_eq!(reply(&reopened), reply(&session));

    session.apply(Command::Act(Action::Kill(BrokerId(3))));
    assert_eq!(reply(&session), "");
}

#[test]
fn the_result_is_the_worst_tile_or_the_one_that_a_flip_changed() {
    let mut answers = String::new();
    for (script, flip) in [
        ("four-toggles", None),
        ("four-toggles", Some(("elr", "on"))),
        ("four-toggles", Some(("unclean", "false"))),
        ("stalled-follower", None),
        ("lost-ack", None),
    ] {
        let mut session = load(script);
        if let Some((name, value)) = flip {
            session.apply(set(name, value));
        }
        answers += &short_answer(&session);
    }
    for ms in [2_000, 12_000, 22_000] {
        answers += &short_answer(&live_at(INCIDENT, ms));
    }
    for query in ["scenario=four-toggles&b.elr=on", "script=produce~kil_1"] {
        answers += &short_answer(&Session::from_link(&format!("?{query}&v=1")));
    }
    expect![[r#""#]].assert_eq(&answers);
}

#[test]
fn a_list_of_faults_never_stands_alone() {
    let session = open("at 0 produce\nat 1s kill 2,3\nat 15s produce");
    let figure = ShortAnswer::for_figure(&Text::english(), &session, Parts::ALL);
    expect![[r#""#]].assert_eq(&figure.reason.join(" "));
    expect![[r#""#]].assert_eq(&short_answer(&session));
}

#[test]
fn the_reason_is_about_an_endless_outage_rather_than_a_duplicate() {
    let session = open("set retries=3\nat 0 produce lose=response\nat 40s kill 1,2,3");
    expect![[r#""#]].assert_eq(&short_answer(&session));
}

#[test]
#[ignore]
fn zz_sweep() {
    for entry in library::entries() {
        let session = Session::new(entry.id);
        for flipped in Toggle::ALL.into_iter().flat_map(|it| flips(&session, it)) {
            let differs = highwater_summary::trial::AnswerDiff::new(
                session.result().answer(),
                flipped.result().answer(),
            )
            .most_serious_differing_part();
            match flipped.flip() {
                Some(f) => println!(
                    "{} {}: {}",
                    if f.mechanism.is_some() {
                        "OK"
                    } else {
                        "NOMECH"
                    },
                    entry.id,
                    reply(&flipped)
                ),
                None if differs.is_some() => {
                    println!("NOREPLY {} {differs:?} {:?}", entry.id, flipped.link(None))
                }
                None => {}
            }
        }
    }
}
