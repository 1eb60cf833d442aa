//! A widget's session: its time range, its question and host messages.

use std::cell::Cell;

use highwater_i18n::Text;
use proptest::prelude::{ProptestConfig, prop_assert, proptest};

use super::*;
use crate::link::fuzz::mutated;
use crate::link::message::{MAX_LENGTH, read as message};
use crate::toggle::Toggle;

fn open(query: &str) -> (Session, Vec<(String, String)>) {
    let (session, options) = Session::of_widget(query);
    let errors = options
        .mistakes
        .into_iter()
        .map(|one| (one.part, one.found));
    (session, errors.collect())
}

fn at(at: u64) -> Instant {
    Instant {
        at: Millis(at),
        position: 0,
    }
}

#[test]
fn the_playhead_stays_within_the_range() {
    let (mut session, errors) = open("?scenario=acknowledged-by-one&start=520ms&end=560ms");
    assert_eq!(errors, []);
    assert_eq!(session.shown(), Some((Millis(520), Millis(560))));
    session.apply(Command::First);
    assert_eq!(session.playhead(), at(520));
    session.apply(Command::Seek(at(3)));
    assert_eq!(session.playhead(), at(520));
    session.apply(Command::Last);
    assert_eq!(session.playhead().at, Millis(560));
    session.apply(Command::NextEvent);
    assert_eq!(session.playhead().at, Millis(560));
    // The slider covers only this range.
    assert_eq!(session.slider_position(Millis(520), 10_000), 0);
    assert_eq!(session.slider_position(Millis(560), 10_000), 10_000);
    assert_eq!(session.instant_at_slider(0, 10_000).at, Millis(520));
    // In a folded pause, one slider position covers many milliseconds.
    assert!((550..=560).contains(&session.instant_at_slider(10_000, 10_000).at.0));
}

#[test]
fn playback_stops_at_the_end_of_the_range() {
    for speed in [1.0, 4.0] {
        let (mut session, _) = open("?scenario=acknowledged-by-one&start=500ms&end=540ms");
        session.apply(Command::SetSpeed(speed));
        session.apply(Command::Last);
        session.apply(Command::PlayPause);
        assert_eq!(session.playhead(), at(500));
        for _ in 0..3_000 {
            session.apply(Command::Tick(100.0));
            assert!(session.playhead().at <= Millis(540));
        }
        assert!(!session.playing());
    }
}

#[test]
fn a_range_outside_the_run_is_reported() {
    let (session, errors) = open("?scenario=state-e&start=20h&end=21h");
    assert_eq!(
        errors,
        [
            ("start".to_owned(), "72000s".to_owned()),
            ("end".to_owned(), "75600s".to_owned())
        ]
    );
    assert_eq!(session.shown(), None);
    let (_, errors) = open("?scenario=state-e&start=600&end=500");
    assert_eq!(errors, [("end".to_owned(), "500ms".to_owned())]);
}

#[test]
fn a_question_hides_what_comes_after_it_until_it_is_answered() {
    let (mut session, errors) = open("?scenario=acknowledged-by-one&question=lost");
    assert_eq!(errors, []);
    let until = session.until().expect("a question");
    let lost = session
        .result()
        .verdict
        .lost()
        .next()
        .expect("a loss")
        .lost
        .expect("a loss")
        .at;
    assert!(until.at < lost, "{until:?} {lost:?}");
    assert_eq!((session.selected(), session.playhead()), (None, until));
    session.apply(Command::Last);
    assert_eq!(session.playhead(), until);
    session.reveal_outcome();
    assert_eq!(session.until(), None);
    assert_eq!(session.selected(), Some(3));
    session.apply(Command::Last);
    assert_eq!(session.playhead(), session.result().end());
    assert!(session.question().is_none());
}

#[test]
fn an_author_can_word_and_place_the_question() {
    let (session, _) = open("?scenario=acknowledged-by-one&at=12.1&question=leader:Who%3F");
    let prompt = session.question().expect("a question");
    assert_eq!(prompt.wording(&Text::english()), "Who?");
    assert_eq!(
        session.until(),
        Some(Instant {
            position: 1,
            ..at(12)
        })
    );
}

#[test]
fn host_requests_change_the_session() {
    let (mut session, _) = open("?scenario=state-e");
    for text in [
        "highwater:1?at=10",
        "highwater:1?unclean=true",
        "highwater:1?acks=7",
        "highwater:1?play=off",
    ] {
        for asked in message(text).expect("a message") {
            session.apply_host_request(asked);
        }
    }
    assert_eq!(session.playhead(), at(10));
    assert_eq!(session.result().verdict.acknowledged_lost().count(), 1);
}

/// For a longer run: `PROPTEST_CASES=1000000 cargo test fuzzed_messages`.
#[test]
fn fuzzed_messages_are_obeyed_or_ignored() {
    let count = test_sample::count(20_000);
    let messages = mutated(
        &[
            "highwater:1?theme=dark",
            "highwater:1?at=530.2&play=on",
            "highwater:1?lang=ko&at=end",
            // Most edits of a long number leave a valid time.
            "highwater:1?at=0000000000012",
            "highwater:1?acks=all&elr=off&min.insync.replicas=2",
            "highwater:1?start=5&__proto__=1&constructor.prototype=%EB%86%92",
        ],
        b"?&=%.;:+#12e-\0",
    );
    let (session, _) = open("?scenario=state-a&start=5ms");
    let before = session.playhead();
    let [obeyed, moved, set] = [0, 0, 0].map(Cell::new);
    proptest!(ProptestConfig::with_cases(count), |(text in messages)| {
        let Some(asked) = message(&text) else {
            return Ok(());
        };
        obeyed.update(|n| n + 1);
        prop_assert!(text.len() <= MAX_LENGTH && !asked.is_empty());

        for asked in asked {
            let is_setting = matches!(asked, HostRequest::Set(..));
            // Each setting reruns the simulation, so limit their number.
            if is_setting && set.get() >= 2_000 {
                continue;
            }
            set.update(|n| n + u32::from(is_setting));

            let mut session = session.clone();
            session.apply_host_request(asked);
            moved.update(|n| n + u32::from(session.playhead() != before));
            let (from, to) = (Millis(5), session.result().end().at);
            prop_assert!((from..=to).contains(&session.playhead().at));
        }
    });

    let (obeyed, moved) = (obeyed.get(), moved.get());
    assert!(obeyed > count / 50, "{obeyed} of {count}");
    assert!(
        moved > test_sample::floor(count / 200),
        "{moved} of {count}"
    );
}

#[test]
fn one_invalid_setting_rejects_the_message() {
    let session = Session::default();
    let accepts = |text: &str| session.can_apply_host_requests(&message(text).expect(text));
    assert!(accepts("highwater:1?acks=0&at=0"));
    for wrong in ["highwater:1?acks=9&at=0", "highwater:1?at=10&acks=9"] {
        assert!(!accepts(wrong), "{wrong}");
    }
}

#[test]
fn a_setting_that_breaks_the_script_rejects_the_message() {
    let (session, _) = open("?scenario=four-toggles-traffic");
    let accepts = |text: &str| session.can_apply_host_requests(&message(text).expect(text));
    assert!(accepts("highwater:1?acks=1"));
    // Traffic needs cached metadata.
    assert!(!accepts("highwater:1?producer.metadata=fresh"));
}

#[test]
fn a_toggle_changes_the_runs_until_it_is_set_back() {
    for id in ["four-toggles", "acks-with-retries", "state-e&b.acks=0"] {
        let (original, _) = open(&format!("?scenario={id}"));
        let settings = &original.scenario().settings;
        for toggle in Toggle::ALL {
            let own = toggle.value(settings);
            let mut session = original.clone();
            for value in toggle.values(settings).into_iter().chain([own.clone()]) {
                session.apply_host_request(HostRequest::Set(toggle.name(), value.clone()));
                assert_eq!(
                    session.has_same_settings(&original),
                    value == own,
                    "{id}: {toggle:?} {value}"
                );
            }
        }
    }
}

#[test]
fn the_messages_view_draws_messages_unless_the_figure_needs_timelines() {
    for (query, has_messages) in [
        ("view=messages", true),
        ("view=messages&hide=consumer&answer=off", true),
        ("view=story", false),
        ("view=messages&show=acks", false),
        ("view=messages&show=cluster", false),
        ("view=messages&question=lost", false),
        ("view=messages&rows=acks=1|acks=all", false),
    ] {
        let (_, options) = Session::of_widget(&format!("?{query}&v=1"));
        let parts = options.figure.parts;
        assert_eq!(parts.has(FigurePart::Requests), has_messages, "{query}");
        assert!(!(has_messages && parts.has(FigurePart::Acks)), "{query}");
    }
}

#[test]
fn a_value_of_view_or_show_that_belongs_to_the_other_is_pointed_there() {
    for (query, instead) in [
        ("view=cluster", Some("show=cluster")),
        ("view=lag", Some("show=lag")),
        ("show=charts", Some("view=charts")),
        ("show=story", Some("view=story")),
        ("show=clustr", Some("cluster")),
        ("view=nothing", None),
    ] {
        let (_, options) = Session::of_widget(&format!("?{query}&v=1"));
        let suggested: Vec<_> = options
            .mistakes
            .iter()
            .map(|it| it.instead.as_deref())
            .collect();
        assert_eq!(suggested, [instead], "{query}");
    }
}
