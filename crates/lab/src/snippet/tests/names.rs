//! The names of a figure's records and brokers.

use highwater_core::kafka::ids::BrokerId;
use highwater_diagram::view::TimelineView;

use super::*;
use crate::session::views;

const START: &str =
    "start_leader=1~broker_1_log=0:7_hw=7~broker_2_log=0:7_hw=7~broker_3_log=0:7_hw=7";
const LOSS: &str = "0_pause-fetch_2,3~10_produce_2~20_kill_1&acks=1";

fn open(steps: &str) -> Session {
    let session = Session::from_link(&format!("?script={START}~{steps}&v=1"));
    assert_eq!(**session.errors(), [], "{steps}");
    session
}

/// Everything that a reader gets without the widget: the picture, its alt text and the summary.
fn published_words(session: &Session, change: impl Fn(&mut EmbedForm)) -> [String; 3] {
    let text = Text::english();
    let mut form = EmbedForm::first_choices(session, FigureKind::Story, Locale::En);
    change(&mut form);
    let embed = Embed::new(session, &text, SITE, form).with_fallback_text(session, &text);

    let picture = embed.picture(session, &text);
    let elements = picture.svg.split('<');
    let content: Vec<_> = elements
        .filter(|it| !it.starts_with("style") && !it.starts_with("metadata"))
        .filter_map(|it| Some(it.split_once('>')?.1))
        .collect();
    [content.join(" "), picture.alt, embed.summary.join(" ")]
}

#[test]
fn every_text_of_a_worked_example_calls_a_record_by_its_offset() {
    // The last records wait for a leader before they have an offset.
    for steps in [".produce_2", LOSS, "0_kill_1~1s_produce_2&client=java"] {
        let session = open(steps);
        for answer in [AnswerLength::Off, AnswerLength::Short, AnswerLength::Full] {
            for view in [TimelineView::Story, TimelineView::Steps] {
                let [picture, alt, summary] = published_words(&session, |form| {
                    form.figure.answer = answer;
                    form.timeline_view = view;
                });
                assert!(picture.contains("#7–8") && alt.contains("#7–8"), "{alt}");
                for words in [picture, alt, summary] {
                    assert!(!words.contains("m1") && !words.contains("m2"), "{words}");
                }
            }
        }
    }
}

#[test]
fn records_keep_their_names_unless_each_has_an_offset_of_its_own() {
    let reused = LOSS.replace('&', "~15s_produce&");
    for (steps, keeps_names) in [
        (".produce_2~.kill_1~.await-fenced_1~.produce", false),
        (LOSS, false),
        (&reused, true),
        // The offsets are the same in both runs.
        (".produce_2&b.acks=1", false),
        // Only run A rejects m1, so m2 has another offset in each run.
        (
            ".stop_2,3~.produce~.start_2,3~.await-isr_1,2,3~.produce&b.acks=1",
            true,
        ),
    ] {
        let session = open(steps);
        let form = EmbedForm::first_choices(&session, FigureKind::Story, Locale::En);
        assert_eq!(
            form.figure.parts.has(FigurePart::Names),
            keeps_names,
            "{steps}"
        );
        let is_offered = form.hideable_parts(&session).contains(&FigurePart::Names);
        assert_eq!(is_offered, !keeps_names, "{steps}");

        // A published figure may hide the names all the same.
        let hidden = Parts::ALL.without([FigurePart::Names]);
        let cells = views::cluster_parts(&session, hidden);
        assert_eq!(cells.has(FigurePart::Names), keeps_names, "{steps}");
        let [picture, ..] = published_words(&session, |form| {
            form.figure.parts.set(FigurePart::Names, false);
        });
        assert_eq!(picture.contains("m1"), keeps_names, "{steps}");
        assert_eq!(picture.contains("#7"), !keeps_names, "{steps}");
    }
}

#[test]
fn a_record_that_replaces_one_of_the_start_section_keeps_its_name() {
    let link = |log_end: u32| {
        let logs = format!("broker_1_log=0:{log_end}_hw=3~broker_2_log=0:3~broker_3_log=0:3");
        format!("?script=start_leader=1~{logs}~0_kill_1~15s_produce&hide=names&v=1")
    };
    for (log_end, name) in [(3, "#3"), (4, "m1")] {
        let (session, options) = Session::of_widget(&link(log_end));
        let text = options.figure.named_text(&Text::english(), &session);
        assert_eq!(text.record_name(1), name);
    }
}

#[test]
fn an_invalid_broker_name_is_marked_and_not_published() {
    for (typed, invalid, published) in [
        (["Leader", "F1", ""], vec![1], "2:F1"),
        ([" L ", " ", "2F"], vec![3], "1:L"),
        (["L", "F", "F "], vec![2, 3], "1:L"),
        (["L,2:X", "", "리더"], vec![1, 3], ""),
    ] {
        let embed = embed(Platform::Html, |form| {
            for (id, name) in (1..).zip(typed) {
                form.set_broker_name(BrokerId(id), name.into());
            }
        });
        let figure = &embed.form.figure;
        let marked: Vec<_> = (1..=3)
            .filter(|id| figure.has_invalid_name(BrokerId(*id)))
            .collect();
        assert_eq!(marked, invalid, "{typed:?}");
        assert_eq!(
            link::query::plain(&embed.frame_url(), "broker-names"),
            published
        );
        assert!(
            embed
                .errors(&Session::from_link(LAB), &Text::english())
                .is_empty()
        );
    }
}
