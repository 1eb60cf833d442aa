use highwater_core::check::random;
use highwater_core::scenario::{Script, parse};
use highwater_core::sim::{self, Run};
use highwater_summary::Analysis;
use highwater_summary::scenes::Scenes;

use super::*;
use crate::part::Parts;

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
    let script = Script::from(run.scenario.clone());
    let scenes = Scenes::new(&script, run, &verdict, &impact, &summary);
    charts(&[source], &Text::english()).with_causes([&scenes].into_iter())
}

fn charts(run: &Run) -> Charts {
    build(run, |sources, text| {
        Charts::new(sources, &TimelineOptions::default(), text)
    })
}

/// The drawing at each size, from the largest to the smallest.
fn drawings(charts: &Charts, width: u32) -> impl Iterator<Item = ChartDrawing> {
    let sizes = std::iter::successors(Some(ChartSize::default()), |size| {
        charts.smaller_size(*size, 1)
    });
    sizes.map(move |size| charts.svg_at_size(0, width, size))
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
fn the_fault_that_causes_the_result_is_the_last_to_fold() {
    let charts = charts(&run(&LONG_WAIT.replace("acks=all", "acks=1")));
    for width in [340, 640] {
        assert!(drawings(&charts, width).any(|drawing| drawing.folded_incidents > 3));
        for drawing in drawings(&charts, width) {
            assert!(draws(&drawing, "Broker 1: crashed"), "{}", drawing.markup);
        }
    }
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
fn the_playhead_never_touches_a_text() {
    let mut hidden_labels = 0;
    for seed in 0..40 {
        let run = sim::run_watched(&random::scenario(seed), 3_000, &mut |_, _| {});
        let charts = charts(&run);
        for drawing in drawings(&charts, 340 + 20 * seed as u32) {
            let rest = drawing.markup_without_bottom_labels();
            let all_labels = drawing.bottom_labels_beside(None);
            assert_eq!(drawing.markup.replace(&all_labels, ""), rest);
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
    assert!(hidden_labels > 100, "{hidden_labels}");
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
