//! Tests of the whole picture on runs of the engine.

mod any;
mod clock;
mod golden;
mod incidents;
mod joined;
mod marks;
mod readable;
mod recorded;
pub mod samples;
mod words;

use super::shape::{Bounds, Form, Shape, Tenths, px};
use super::view::{Mode, Panel, Target, View};
use super::{Picture, overlay};
use highwater_core::check::trial;
use highwater_core::sim::{EVENT_LIMIT, Instant, Run, verdict};

/// Every width and mode that the page has.
fn views() -> Vec<View> {
    let mut views: Vec<View> = [600, 680, 976, 1072, 1440].map(View::wide).to_vec();
    views.extend(Panel::ALL.map(|panel| View {
        mode: Mode::OneOpen(panel),
        ..View::wide(366)
    }));
    views
}

fn draw(script: &str, view: &View) -> (Run, Picture) {
    let scenario = highwater_core::scenario::parse(script).expect("a sample parses");
    let run = trial(&scenario, EVENT_LIMIT).expect("what must hold").run;
    let text = highwater_i18n::Text::english();
    let picture = Picture::new(&run, &verdict(&run), &text, view);
    (run, picture)
}

/// Every sample at every width, with what lies over it while the playhead stands at each event of its run. The last says
/// where that is.
fn at_every_event(mut check: impl FnMut(&Picture, &[Shape], &dyn core::fmt::Display)) {
    for (_, script) in samples::ALL {
        for view in views() {
            let (run, picture) = draw(script, &view);
            for event in &run.events {
                let playhead = Some(Instant {
                    at: event.at,
                    position: 0,
                });
                let view = View {
                    playhead,
                    ..view.clone()
                };
                let over = overlay::over(&picture, &view, &highwater_i18n::Text::english());
                check(&picture, &over, &format_args!("{script} at {}", event.at.0));
            }
        }
    }
}

/// The boxes of all words, with the words.
fn boxes(shapes: &[Shape]) -> Vec<(Bounds, String)> {
    let texts = shapes.iter().filter_map(|s| match &s.form {
        Form::Text { strong, words, .. } => Some((s.form.bounds(), format!("{strong} {words}"))),
        _ => None,
    });
    texts.collect()
}

/// No coordinate lies outside of the picture by more than a mark's width, and every shape knows its extent.
fn assert_within(picture: &Picture, name: &str) {
    let margin = px(24);
    let (right, bottom) = (picture.width + margin, picture.height + margin);
    let lists = [
        &picture.heads,
        &picture.grounds,
        &picture.shapes,
        &picture.names,
    ];
    for shape in lists.into_iter().flatten() {
        let b = shape.form.bounds();
        let inside =
            b.left >= -margin && b.right <= right && b.top >= -margin && b.bottom <= bottom;
        assert!(
            inside,
            "{name}: {} {:?} outside {right} x {bottom}",
            shape.id, b
        );
        assert!(
            b.left <= b.right && b.top <= b.bottom,
            "{name}: {} {b:?}",
            shape.id
        );
        assert_eq!(shape.extent, (b.top, b.bottom), "{name}: {}", shape.id);
    }
}

/// No two lines of words share any room.
fn assert_apart(picture: &Picture, name: &str) {
    let mut all = boxes(&picture.shapes);
    all.extend(boxes(&picture.names));
    all.extend(boxes(&picture.heads));
    for (place, (a, one)) in all.iter().enumerate() {
        for (b, other) in all.iter().skip(place + 1) {
            assert!(!a.overlaps(b), "{name}: {one:?} and {other:?}");
        }
    }
}

#[test]
fn every_sample_stays_inside_at_every_width() {
    for (name, script) in samples::ALL {
        for view in views() {
            let (_, picture) = draw(script, &view);
            assert_within(&picture, &format!("{name} at {}", view.width));
        }
    }
}

#[test]
fn no_words_overlap_in_any_sample_at_any_width() {
    for (name, script) in samples::ALL {
        for view in views() {
            let (_, picture) = draw(script, &view);
            assert_apart(&picture, &format!("{name} at {}", view.width));
        }
    }
}

#[test]
fn each_step_is_taken_by_its_own_words_or_beside_those_of_others() {
    for (name, script) in samples::ALL {
        for view in views() {
            let (run, picture) = draw(script, &view);
            let steps = picture.targets.iter().filter_map(|t| match t.target {
                Target::Step(number) => Some((number, t.area)),
                _ => None,
            });
            let steps: Vec<(u32, Bounds)> = steps.collect();
            assert_eq!(steps.len(), run.steps.len(), "{name}");
            for (place, (number, area)) in steps.iter().enumerate() {
                let said = format!("{name} at {}, step {number}", view.width);
                let tall = area.bottom - area.top >= px(8) && area.left < area.right;
                assert!(tall, "{said}: {area:?}");
                let own = |s: &&Shape| s.id.part == "step" && s.subject.step == Some(*number);
                if let Some(words) = picture.shapes.iter().find(own) {
                    let b = words.form.bounds();
                    let covered = area.top <= b.top && b.bottom <= area.bottom;
                    assert!(covered && b.right <= area.right, "{said}: {area:?}, {b:?}");
                }
                for (other, below) in steps.iter().skip(place + 1) {
                    assert!(!area.overlaps(below), "{said} and {other}");
                }
            }
        }
    }
}

#[test]
fn where_steps_crowd_a_fault_keeps_its_words() {
    for view in views() {
        let (run, picture) = draw(samples::CROWDED, &view);
        let words = picture.shapes.iter().filter(|s| s.id.part == "step");
        let words: Vec<(u32, Tenths)> = words
            .filter_map(|s| Some((s.subject.step?, s.extent.0)))
            .collect();
        assert!(words.len() < run.steps.len());
        assert!(words.is_sorted_by_key(|(_, y)| *y), "in order: {words:?}");
        for fault in [4, 9] {
            let told = words.iter().any(|(step, _)| *step == fault);
            assert!(told, "step {fault} at {}: {words:?}", view.width);
        }
    }
}

#[test]
fn a_record_is_one_column_in_every_panel() {
    for (name, script) in samples::ALL {
        for view in views() {
            let (_, picture) = draw(script, &view);
            for span in picture.spans.iter().filter(|s| s.offset.is_some()) {
                let areas: Vec<Bounds> = picture
                    .targets
                    .iter()
                    .filter(|t| t.target == Target::Record(span.record))
                    .map(|t| t.area)
                    .collect();
                assert_eq!(areas.len(), 3, "{name}: m{}", span.record);
                for (area, panel) in areas.iter().zip(&picture.panels) {
                    assert!(
                        panel.left <= area.left && area.right <= panel.right,
                        "{name}"
                    );
                    assert_eq!(area.top, picture.clock.y(span.sent), "{name}");
                }
            }
        }
    }
}

#[test]
fn the_three_panels_stand_side_by_side_without_touching() {
    for (name, script) in samples::ALL {
        for view in views() {
            let (_, picture) = draw(script, &view);
            let mut end: Tenths = picture.strip.1;
            for panel in &picture.panels {
                assert!(
                    end <= panel.left && panel.left < panel.right,
                    "{name} at {}",
                    view.width
                );
                end = panel.right;
            }
            assert!(end <= picture.width, "{name} at {}", view.width);
        }
    }
}

#[test]
fn a_click_finds_the_record_in_each_panel() {
    let (_, picture) = draw(samples::LOST, &View::wide(1072));
    for record in 1..=3 {
        let target = Target::Record(record);
        let areas = picture.targets.iter().filter(|t| t.target == target);
        for area in areas.map(|t| t.area) {
            let middle = super::shape::at((area.left + area.right) / 2, area.top + px(4));
            let hit = picture.hit(middle).expect("something is there");
            assert_eq!(hit.target, target);
        }
    }
}
