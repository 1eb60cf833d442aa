//! Labels fit in every language.

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::Instant;

use super::super::class::Look;
use super::super::clock::Segment;
use super::super::frame::Room;
use super::super::label::{self, Label, Rank, Taken};
use super::super::shape::{Bounds, Form, Point, Shape, ShapeId, at, px};
use super::super::view::{Mode, Panel, View};
use super::super::{measure, overlay};
use super::{at_every_event, draw, samples, views};
use highwater_i18n::Text;

fn label(rank: Rank, spot: Point, words: &str) -> Label {
    Label::new(ShapeId::default(), rank, Look::Note, spot, words.to_owned())
}

fn placed(labels: Vec<Label>, taken: &mut Taken) -> Vec<(String, i32)> {
    let shapes = label::place(&labels, taken, px(1_000));
    let said = shapes.into_iter().filter_map(|s| match s.form {
        Form::Text { at, words, .. } => Some((words, at.y)),
        _ => None,
    });
    said.collect()
}

#[test]
fn the_lower_rank_moves_down_a_line_then_goes() {
    let spot = at(0, px(100));
    let labels = vec![
        label(Rank::Quiet, spot, "quiet"),
        label(Rank::Name, spot, "name"),
        label(Rank::Outcome, spot, "outcome"),
    ];
    let said = placed(labels, &mut Taken::default());
    assert_eq!(
        said,
        [
            ("outcome".to_owned(), px(100)),
            ("name".to_owned(), px(114))
        ]
    );
}

#[test]
fn words_keep_off_marks_and_cross_an_edge_only_when_they_must() {
    let mut taken = Taken::default();
    let edge = super::super::shape::edges(0, px(96), px(500), px(98));
    taken.add_edge(edge);
    let said = placed(vec![label(Rank::Name, at(0, px(100)), "name")], &mut taken);
    assert_eq!(said, [("name".to_owned(), px(114))]);
    let mut crowded = Taken::default();
    crowded.add_edge(edge);
    crowded.add(super::super::shape::edges(0, px(104), px(500), px(130)));
    let said = placed(
        vec![label(Rank::Name, at(0, px(100)), "name")],
        &mut crowded,
    );
    assert_eq!(said, [("name".to_owned(), px(100))]);
}

#[test]
fn lines_break_at_spaces_underscores_and_between_han() {
    let lines = |words: &str, room| label(Rank::Name, at(0, 0), words).wrapped(room).lines;
    assert_eq!(lines("only 1 has m3", px(44)), ["only 1", "has m3"]);
    assert_eq!(
        lines("NOT_ENOUGH_REPLICAS", px(90)),
        ["NOT_ENOUGH_", "REPLICAS"]
    );
    assert_eq!(lines("只有 1 有 m3", px(30)), ["只有", "1 有", "m3"]);
    assert_eq!(
        lines("m3는 한 번도 읽히지 않음", px(50)),
        ["m3는 한", "번도", "읽히지", "않음"]
    );
}

#[test]
fn cjk_is_measured_as_wide_as_it_is() {
    assert_eq!(measure::width(Look::WordOk, "가나"), 240);
    assert!(measure::width(Look::WordOk, "ii") < 100);
    let cut = measure::fit(Look::WordOk, "生产者应答很长", px(50));
    assert!(
        cut.ends_with('…') && measure::width(Look::WordOk, &cut) <= px(50),
        "{cut}"
    );
}

#[test]
fn words_that_the_playhead_moves_leave_others_readable() {
    let mut moved = 0;
    at_every_event(|picture, over, place| {
        let tag = tag_in(over);
        let texts = picture
            .shapes
            .iter()
            .filter(|s| matches!(s.form, Form::Text { .. }));
        let others: Vec<&Shape> = texts.filter(|s| !s.reach().overlaps(&tag)).collect();
        for step in over.iter().filter(|s| s.id.part == "stepmoved") {
            moved += 1;
            let area = step.form.bounds();
            let meets = |other: &&&Shape| other.form.bounds().overlaps(&area);
            let met = others.iter().find(meets).map(|s| s.id.to_string());
            assert_eq!(met, None, "{place}");
        }
    });
    assert!(moved > 20, "{moved}");
}

#[test]
fn words_that_the_playhead_moves_keep_off_a_pause_where_they_can() {
    let script = include_str!("../../../../scenarios/state-e.hw");
    let view = View {
        mode: Mode::for_width(658, Panel::Lag),
        playhead: Some(Instant {
            at: Millis(600),
            position: 1,
        }),
        ..View::wide(658)
    };
    let (_, picture) = draw(script, &view);
    let over = overlay::over(&picture, &view, &Text::english());
    let moved = over.iter().find(|s| s.id.part == "stepmoved");
    let moved = moved.expect("the tag covers a step").form.bounds();
    let pauses: Vec<&Segment> = picture.clock.folds().collect();
    let meets =
        |pause: &&Segment| pause.top + px(3) < moved.bottom && moved.top < pause.bottom - px(3);
    assert!(pauses.len() > 3 && !pauses.iter().any(meets));
}

fn tag_in(over: &[Shape]) -> Bounds {
    let tag = over.iter().find(|s| s.class.look == Look::PlayTag);
    tag.expect("a tag").form.bounds()
}

/// A pause is mostly crossed by a playhead that is dragged: there is no event in it.
#[test]
fn how_long_a_pause_is_can_be_read_wherever_the_playhead_stands() {
    let mut hidden = 0;
    for (name, script) in samples::ALL {
        for view in views() {
            let (_, picture) = draw(script, &view);
            let folds = picture.clock.folds();
            let heights = folds.flat_map(|f| (f.top - px(20)..f.bottom + px(20)).step_by(50));
            for playhead in heights.map(|y| picture.clock.instant(y)) {
                let place = format!("{name} at {}, {}", view.width, playhead.at.0);
                let playhead = Some(playhead);
                let view = View {
                    playhead,
                    ..view.clone()
                };
                let over = overlay::over(&picture, &view, &Text::english());
                let tag = tag_in(&over);
                let times = picture.shapes.iter().filter(|s| s.id.part == "foldtime");
                for time in times.filter(|s| s.reach().overlaps(&tag)) {
                    hidden += 1;
                    let moved = over.iter().find(|s| s.id == time.id);
                    let moved = moved.unwrap_or_else(|| panic!("{place}: {}", time.id));
                    assert!(!moved.form.bounds().overlaps(&tag), "{place}");
                }
            }
        }
    }
    assert!(hidden > 100, "{hidden}");
}

#[test]
fn the_tag_of_the_playhead_covers_no_end_of_words_in_any_font() {
    let mut hidden = 0;
    at_every_event(|picture, over, place| {
        let tag = tag_in(over);
        let covers: Vec<Bounds> = over
            .iter()
            .filter(|s| s.class.look == Look::Cover)
            .map(|s| s.form.bounds())
            .collect();
        for step in picture.shapes.iter().filter(|s| s.id.part == "step") {
            let words = step.reach();
            if words.overlaps(&tag) {
                hidden += 1;
                // All of it is said elsewhere, and nothing of it is left over.
                let whole = |cover: &&Bounds| {
                    cover.left <= words.left
                        && cover.top <= words.top
                        && cover.right >= words.right
                        && cover.bottom >= words.bottom
                };
                assert!(covers.iter().any(|c| whole(&c)), "{} {place}", step.id);
            }
        }
    });
    assert!(hidden > 20, "{hidden}");
}

#[test]
fn names_in_one_line_end_where_the_picture_does_in_any_font() {
    let mut seen = 0;
    for width in (300..900).step_by(20) {
        let mode = Mode::for_width(width, Panel::Visibility);
        let view = View {
            mode,
            ..View::wide(width)
        };
        let (_, picture) = draw(samples::LOST, &view);
        // With two lines for them they may reach into the margin of the page.
        if matches!(picture.room, Room::Full | Room::Middle) {
            continue;
        }
        for name in picture.heads.iter().filter(|s| s.id.part == "title") {
            seen += 1;
            let right = name.reach().right;
            assert!(right <= picture.width, "{} at {width}", name.id);
        }
    }
    assert!(seen > 20, "{seen}");
}
