mod labels;
mod live;
mod upcoming;

use highwater_core::check::random;
use highwater_core::scenario::parse;
use highwater_core::sim::{self, Run};
use highwater_summary::Analysis;

use super::*;
use crate::part::Parts;
use crate::timeline::Timeline;

/// m2 waits for two paused followers, the leader crashes, and the producer gives up two minutes
/// later.
const LONG_WAIT: &str = "set acks=all client=java\nat 0 produce\nat 1.4s pause-fetch 2\n\
    at 2.3s pause-fetch 3\nat 3.2s produce\nat 4.1s kill 1";

fn run(script: &str) -> Run {
    sim::run(&parse(script).expect("a valid script"))
}

fn build(run: &Run, charts: impl Fn(&[Source<'_>], &Text) -> Charts) -> Charts {
    let Analysis {
        verdict,
        impact,
        summary,
    } = Analysis::of(run);
    let source = Source {
        run,
        index: &summary.index,
        timeline: &Timeline::new(run, &verdict, &impact, &summary, None),
        name: String::new(),
    };
    charts(&[source], &Text::english())
}

fn charts(run: &Run) -> Charts {
    build(run, |sources, text| {
        Charts::new(sources, &TimelineOptions::default(), text)
    })
}

/// The drawing at each size, from the largest to the smallest.
fn drawings(charts: &Charts, width: u32) -> impl Iterator<Item = ChartDrawing> {
    let sizes = std::iter::successors(Some(ChartSize::default()), |size| {
        charts.smaller_size(*size, 1_000)
    });
    sizes.map(move |size| charts.svg_at_size(0, width, size))
}

/// The drawing that the page ends with in a view of this size.
fn fitted(charts: &Charts, width: u32, height: u32) -> ChartDrawing {
    let drawing = charts.svg_within(0, width, height);
    assert!(drawing.height <= height, "no size fits {width}×{height}");
    drawing
}

fn assert_no_overlap(drawing: &ChartDrawing, context: &str) {
    for (index, a) in drawing.texts.iter().enumerate() {
        let element = &drawing.markup[a.bytes.clone()];
        let is_inside = a.x.start.min(a.y.start) >= 0
            && a.x.end <= drawing.width as i32
            && a.y.end <= drawing.height as i32;
        assert!(is_inside, "{context}: {element}");

        for b in &drawing.texts[..index] {
            let overlaps = [(&a.x, &b.x), (&a.y, &b.y)]
                .iter()
                .all(|(a, b)| a.start < b.end && b.start < a.end);
            assert!(
                !overlaps,
                "{context}: {element} and {}",
                &drawing.markup[b.bytes.clone()]
            );
        }
    }
}

/// The values of the lag plot's line with this CSS class.
fn lag_line(charts: &Charts, class: &str) -> Vec<u64> {
    let all = charts.sides[0].charts[1].series.iter();
    let own = all.filter(|series| series.class.trim() == class);
    own.flat_map(|series| &series.points)
        .map(|point| point.value)
        .collect()
}

fn draws(drawing: &ChartDrawing, label: &str) -> bool {
    drawing.markup.replace('\u{a0}', " ").contains(label)
}

#[test]
fn a_wait_that_fails_or_stays_open_has_its_length_at_every_size() {
    for drawing in drawings(&charts(&run(LONG_WAIT)), 640) {
        for label in [
            "result unknown after 120 s",
            "still not readable after 120 s",
        ] {
            assert!(draws(&drawing, label), "{label}: {}", drawing.markup);
        }
    }
}

#[test]
fn the_strips_fold_last_and_every_timeline_stays() {
    let charts = charts(&run(LONG_WAIT));
    let drawings: Vec<_> = drawings(&charts, 640).collect();
    for drawing in &drawings {
        assert_eq!(drawing.plots.len(), 3);
        assert!(draws(drawing, "chart-time"));
        assert_eq!(draws(drawing, "crashed"), !drawing.is_folded);
    }
    assert!(drawings.is_sorted_by_key(|drawing| drawing.is_folded));

    // Published widgets may leave only this much.
    assert!(drawings.last().unwrap().height <= 228);
}

#[test]
fn strips_in_which_nothing_happens_are_the_first_to_go() {
    let charts = charts(&run("at 1s pause-fetch 3\nat 2s produce"));
    let names = |drawing| [">Broker 1<", ">Broker 3<", ">Partition<"].map(|it| draws(&drawing, it));
    let mut shown: Vec<_> = drawings(&charts, 640).map(names).collect();
    shown.dedup();
    assert_eq!(shown, [[true; 3], [false, true, false], [false; 3]]);
}

#[test]
fn a_followers_lag_goes_on_while_it_is_down() {
    let charts = charts(&run(
        "produce\nat 2s stop 3\nat 9s produce\nrepeat 9 after 1s produce",
    ));
    let expected: Vec<u64> = (0..=10).collect();
    assert_eq!(lag_line(&charts, "chart-dashed chart-broker-3"), expected);
    assert!(draws(&charts.svg(0, 640), "Broker 3: HW 10 behind"));
}

#[test]
fn a_steady_lag_of_one_record_is_a_line() {
    for interval in ["250ms", "600ms", "1s"] {
        let charts = charts(&run(&format!("repeat 40 after {interval} produce")));
        assert_eq!(lag_line(&charts, "chart-broker-2"), [0, 1, 0], "{interval}");
        assert!(lag_line(&charts, "chart-thin chart-broker-2").is_empty());
    }
}

#[test]
fn the_lag_plot_names_a_follower_that_holds_the_hw_for_a_second() {
    for (delay, is_named) in [("3s", true), ("200ms", false)] {
        let script = format!("set acks=1\nslow-fetch 3 {delay}\nrepeat 20 after 500ms produce");
        let drawing = charts(&run(&script)).svg(0, 640);
        assert!(draws(&drawing, "in sync · slow"));
        assert_eq!(draws(&drawing, "HW waited for broker 3"), is_named);
    }
}

#[test]
fn late_acks_have_one_time_only_if_they_came_together() {
    let drawing = |fault| {
        let script = format!(
            "set client=java\n{fault}\nrepeat 12 after 250ms produce\nat 5s resume-fetch 3"
        );
        charts(&run(&script)).svg(0, 900)
    };
    assert!(draws(&drawing("pause-fetch 3"), "waited, acked at 5 s"));
    assert!(draws(
        &drawing("pause-fetch 3\nslow 1 3 100ms"),
        "waited, acked by"
    ));
}

#[test]
fn the_axis_of_lanes_counts_from_their_start() {
    let lanes = Lanes {
        panels: Parts::ALL,
        incidents: Vec::new(),
        range: (3_200, 16_200),
    };
    let charts = build(&run(LONG_WAIT), |sources, text| {
        lanes.charts(sources, Millis(16_200), text)
    });
    let drawing = charts.svg(0, 600);
    assert!(draws(&drawing, ">0<") && draws(&drawing, ">12 s<") && !draws(&drawing, ">14 s<"));
    let labels = [2_200, 3_200, 16_200].map(|at| charts.time_label(Millis(at)));
    assert_eq!(labels, ["−1\u{a0}s", "0\u{a0}ms", "13\u{a0}s"]);
}

#[test]
fn no_text_touches_another_or_the_playhead() {
    let mut hidden_labels = 0;
    for seed in test_sample::of(0..40) {
        let run = sim::run_watched(&random::scenario(seed), 3_000, &mut |_, _| {});
        let charts = charts(&run);
        for drawing in drawings(&charts, 340 + 20 * seed as u32) {
            assert_no_overlap(&drawing, &format!("seed {seed}"));
            let rest = drawing.upper_labels();
            let all_labels = drawing.bottom_labels_beside(None);
            let layers = [drawing.shapes(), rest.clone(), all_labels].concat();
            let [layered, whole] = [&layers, &drawing.markup].map(|markup| {
                let mut elements: Vec<_> = markup.split('<').collect();
                elements.sort_unstable();
                elements
            });
            assert_eq!(layered, whole);
            for fraction in (0..=20).map(|step| f64::from(step) / 20.0) {
                let x = drawing.x(fraction);
                let line = drawing.line_at(x);
                assert!(!line.is_empty(), "seed {seed}");
                let handle = drawing.handle_at(x, &charts.time_label(charts.time(fraction)));
                assert!(handle.contains(&x) && handle.end <= drawing.width as i32);
                let labels = drawing.bottom_labels_beside(Some(&handle));
                for text in &drawing.texts {
                    let element = &drawing.markup[text.bytes.clone()];
                    if !rest.contains(element) && !labels.contains(element) {
                        assert!(element.contains("chart-time"), "seed {seed}: {element}");
                        hidden_labels += 1;
                        continue;
                    }
                    let is_struck = text.x.contains(&x)
                        && line
                            .iter()
                            .any(|y| y.start < text.y.end && text.y.start < y.end);
                    let is_covered = text.y.start > drawing.bottom_axis()
                        && handle.start < text.x.end
                        && text.x.start < handle.end;
                    assert!(!is_struck && !is_covered, "seed {seed}: {element}");
                }
            }
        }
    }
    assert!(hidden_labels > test_sample::floor(100), "{hidden_labels}");
}

#[test]
fn the_producers_and_the_consumers_waits_share_a_scale() {
    let script = "set acks=1 replica.lag.time.max.ms=10000\nat 0 pause-fetch 3\n\
        repeat 20 after 250ms produce";
    let drawing = charts(&run(script)).svg(0, 640);

    // The labels of a y axis end left of the plot. The two scales have the same ones.
    let labels_of = |plot: &std::ops::Range<i32>| -> Vec<_> {
        let labels = drawing
            .texts
            .iter()
            .filter(|text| text.x.end < drawing.axis.start && plot.contains(&text.y.start));
        labels
            .map(|text| (text.x.clone(), plot.end - text.y.start))
            .collect()
    };
    let [acks, lag, visibility] = [0, 1, 2].map(|index| labels_of(&drawing.plots[index]));
    assert_eq!(acks, visibility);
    assert_ne!(acks, lag);
}
