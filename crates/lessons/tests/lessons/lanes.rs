//! The lanes under a step's cluster.

use highwater_diagram::charts::Frame;
use highwater_diagram::side::Side;
use highwater_diagram::view::Panel;
use highwater_i18n::Text;
use highwater_lessons::content::Step;

use super::{PAGES, lesson, lessons, prose};

/// The labels of the lanes of one run, once the step has played.
fn finished_labels(step: &Step, side: Side) -> String {
    let lanes = step.clip.lanes.as_ref().unwrap();
    let charts = lanes.finished(&step.clip.session(true), &Text::english());
    charts
        .describe(Some(side), &Text::english())
        .replace('\u{a0}', " ")
}

#[test]
fn the_opening_lesson_names_each_timeline_as_it_arrives_and_sums_up_with_all_three() {
    for text in highwater_i18n::every_language() {
        let pages = super::COURSE.pages(&text);
        let steps = &lessons(&pages).next().unwrap().steps;
        let has = |step: &Step, panel: Panel| {
            step.clip
                .lanes
                .as_ref()
                .is_some_and(|lanes| lanes.lanes.panels.has(panel))
        };
        let arrivals = Panel::ALL.map(|panel| {
            let index = steps.iter().position(|step| has(step, panel)).unwrap();
            let html = prose(&steps[index]);
            let words: String = html
                .split('<')
                .filter_map(|tag| Some(tag.split_once('>')?.1))
                .collect();
            assert!(words.contains(&panel.title(&text)), "{words}");
            index + 1
        });
        assert_eq!(arrivals, [6, 9, 10]);
        let summary = &steps[11];
        assert!(Panel::ALL.into_iter().all(|panel| has(summary, panel)));
    }
}

#[test]
fn a_number_in_the_text_is_the_number_on_the_bar() {
    for (slug, number, side, bar, in_text) in [
        ("first-ten-minutes", 7, Side::A, "m2: ", "13 s"),
        ("first-ten-minutes", 7, Side::B, "m2: ", "8 ms"),
        ("first-ten-minutes", 9, Side::A, "Broker 3: ", "504 ms"),
        ("first-ten-minutes", 10, Side::A, "m2: ", "13 s"),
        ("committed-but-not-yet-visible", 2, Side::B, "m2: ", "52 ms"),
        (
            "committed-but-not-yet-visible",
            4,
            Side::B,
            "m1: ",
            "516 ms",
        ),
        ("unclean-election", 4, Side::A, "leader down for ", "9.4 s"),
    ] {
        let step = &lesson(slug).steps[number - 1];
        let labels = finished_labels(step, side);
        assert!(labels.contains(&format!("{bar}{in_text}")), "{labels}");
        let prose = prose(step).replace('\u{a0}', " ");
        assert!(prose.contains(in_text), "{prose}");
    }
}

#[test]
fn a_write_that_fails_keeps_its_bar() {
    let labels = finished_labels(&lesson("refused-before-or-after").steps[0], Side::A);
    assert!(labels.contains("m2: result unknown after 9 s"), "{labels}");
}

#[test]
fn the_lanes_of_an_open_question_end_at_it_and_have_no_scale() {
    let (text, mut count) = (Text::english(), 0);
    for step in lessons(&PAGES).flat_map(|lesson| &lesson.steps) {
        let Some(lanes) = step
            .clip
            .lanes
            .as_ref()
            .filter(|_| step.prediction.is_some())
        else {
            continue;
        };
        let (session, pause) = (step.clip.session(false), step.clip.pause);
        let open = lanes.charts(&session, &lanes.timelines(&session, pause), pause.at, &text);
        let finished = lanes.finished(&session, &text);
        let heading = &step.heading;
        assert!(
            open.bar_edges().iter().all(|at| *at <= pause.at),
            "{heading}"
        );
        let [before, after] =
            [&open, &finished].map(|it| (it.describe(Some(Side::A), &text), it.bar_edges()));
        assert_ne!(before, after, "{heading}");
        assert!(
            finished
                .svg(Frame::of_width(600))
                .markup()
                .contains("chart-time"),
            "{heading}"
        );
        assert!(
            !open
                .without_scale()
                .svg(Frame::of_width(600))
                .markup()
                .contains("chart-time"),
            "{heading}"
        );
        count += 1;
    }
    assert!(count > 15, "{count}");
}
