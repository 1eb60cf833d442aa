//! Kafka caps `min.insync.replicas` at the number of replicas. No text may give the capped value as
//! the setting.

use highwater_diagram::view::TimelineView;
use highwater_i18n::answer::Part;
use highwater_i18n::because::Narrator;
use highwater_i18n::{Locale, Text};

use super::{open, set};
use crate::export::{Export, ExportOptions};
use crate::figure::AnswerLength;
use crate::link::Tab;
use crate::session::Session;

/// Scripts whose setting is higher than their 2 replicas.
const SCRIPTS: [&str; 3] = [
    "set client=java rf=2 min.insync.replicas=3\nat 0 produce\nat 1s stop 2\nat 2s produce",
    "set rf=2 min.isr=5 acks=1\nat 0 produce\nat 1s kill 2\nat 15s produce\nat 20s start 2",
    "set rf=2 min.isr=1\nconfig min.insync.replicas=4\nat 1s stop 2\nat 2s produce",
];

#[track_caller]
fn assert_does_not_name_the_cap(words: &str) {
    let compact: String = words.split_whitespace().collect();
    for name in ["min.insync.replicas", "minISR", "최소ISR", "最小ISR"] {
        for link in ["", "=", ":", ",", "is"] {
            assert!(!compact.contains(&format!("{name}{link}2")), "{words}");
        }
    }
    assert!(!words.contains("(min.insync.replicas)"), "{words}");
}

/// Story, Steps and Charts, without the answer.
fn drawings(session: &Session, text: &Text) -> [String; 3] {
    let mut options = ExportOptions::default();
    options.figure.answer = AnswerLength::Off;
    [
        TimelineView::Story,
        TimelineView::Steps,
        TimelineView::Charts,
    ]
    .map(|view| {
        let mut session = session.clone();
        session.tab = Some(Tab::Timeline(view));
        Export::of(&session, text, &options).svg
    })
}

#[test]
fn no_view_or_event_gives_the_capped_value_as_the_setting() {
    for script in SCRIPTS {
        let session = open(script);
        let run = &session.result().run;
        for text in Locale::ALL.map(Text::bundled) {
            for drawing in drawings(&session, &text) {
                assert_does_not_name_the_cap(&drawing);
            }

            for part in Part::ALL {
                assert_does_not_name_the_cap(&session.tile(&text, part).a.line(&text));
            }

            let narrator = Narrator::new(&text, run);
            for event in &run.events {
                assert_does_not_name_the_cap(&narrator.because(event).text);
                for number in narrator.numbers(&event.cause) {
                    assert_does_not_name_the_cap(&format!("{} {}", number.label, number.value));
                }
            }
        }
    }
}

#[test]
fn a_rejection_gives_the_setting_and_what_is_needed() {
    let (session, text) = (open(SCRIPTS[0]), Text::english());
    let run = &session.result().run;
    let narrator = Narrator::new(&text, run);
    let expected = "min.insync.replicas is 3, but an acks=all write needs 2 in-sync replicas here";
    let mut sentences = run.events.iter().map(|it| narrator.because(it).text);
    assert!(sentences.any(|it| it.contains(expected)));
}

#[test]
fn the_reply_to_a_flip_names_the_value_that_was_chosen() {
    let mut session = open(&SCRIPTS[0].replace("replicas=3", "replicas=1"));
    session.apply(set("min.insync.replicas", "3"));
    let reply = session.flip_reply(&Text::english()).join(" ");
    assert!(reply.contains("min.insync.replicas=3"), "{reply}");
    assert_does_not_name_the_cap(&reply);
}
