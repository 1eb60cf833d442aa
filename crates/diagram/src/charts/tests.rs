mod incidents;
mod lab;
mod lanes;
mod layout;
mod live;
mod upcoming;

use highwater_core::scenario::parse;
use highwater_core::sim::{self, Run};
use highwater_summary::Analysis;
use test_harness::random;

use super::*;
use crate::part::Parts;
use crate::side::Side;
use crate::timeline::Timeline;

const FRONT_PAGE: &str = include_str!("../../../../scenarios/four-toggles-traffic.hw");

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
    sizes.map(move |size| charts.svg_at_size(Side::A, width, size))
}

/// The drawing that the page ends with in a view of this size.
fn fitted(charts: &Charts, width: u32, height: u32) -> ChartDrawing {
    let shrink = |mut size| loop {
        let drawing = charts.svg_at_size(Side::A, width, size);
        match drawing.height.saturating_sub(height) {
            0 => return (size, drawing),
            excess => size = charts.smaller_size(size, excess).expect("a size that fits"),
        }
    };
    let (size, drawing) = shrink(ChartSize::default());
    shrink(charts.stretched_size(size, height - drawing.height)).1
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

fn draws(drawing: &ChartDrawing, label: &str) -> bool {
    // A label may take two rows.
    let markup = &drawing.markup;
    let contents = drawing.texts.iter().filter_map(|text| {
        let (_, content) = markup[text.bytes.clone()].split_once('>')?;
        content.strip_suffix("</text>")
    });
    let joined = contents.collect::<Vec<_>>().join(" ");
    let plain = |text: &str| text.replace('\u{a0}', " ");
    plain(markup).contains(&plain(label)) || plain(&joined).contains(&plain(label))
}

#[test]
fn a_wait_that_fails_or_stays_open_is_named_at_every_size() {
    for drawing in drawings(&charts(&run(LONG_WAIT)), 640) {
        let labels = if draws(&drawing, "chart-row") {
            [
                "result unknown after 120 s",
                "still not readable after 120 s",
            ]
        } else {
            ["1 failed", "1 waiting"]
        };
        for label in labels {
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
    let with_bars = drawings.iter().filter(|it| draws(it, "chart-row"));
    assert!(with_bars.is_sorted_by_key(|drawing| drawing.is_folded));

    // Published widgets may leave only this much.
    assert!(drawings.last().unwrap().height <= 228);
}

#[test]
fn strips_in_which_nothing_happens_are_the_first_to_go() {
    let charts = charts(&run("at 1s pause-fetch 3\nat 2s produce"));
    let names = |drawing| [">Broker 1<", ">Broker 3<", ">HW<"].map(|it| draws(&drawing, it));
    let mut shown: Vec<_> = drawings(&charts, 640).map(names).collect();
    shown.dedup();
    assert_eq!(shown, [[true; 3], [false, true, true], [false; 3]]);
}

/// The values of a broker's drawn HW lag.
fn hw_lags(charts: &Charts, broker: usize) -> Vec<u64> {
    let changes = charts.strips(Side::A)[broker].lags.hw.changes().iter();
    changes.map(|(_, value)| *value).collect()
}

#[test]
fn a_followers_lag_goes_on_while_it_is_down() {
    let charts = charts(&run(
        "produce\nat 2s stop 3\nat 9s produce\nrepeat 9 after 1s produce\nafter 1s check",
    ));
    assert!(hw_lags(&charts, 3).ends_with(&[0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10]));

    // The axis ends before the last sends.
    let at_edge = charts.strips(Side::A)[3]
        .lags
        .leo
        .at(charts.range.1.since(Millis(1)));
    assert!((8..10).contains(&at_edge));
    assert!(draws(
        &charts.svg(Side::A, 640),
        &format!("{at_edge} not copied")
    ));
}

#[test]
fn a_steady_lag_of_one_record_is_level() {
    for interval in ["250ms", "400ms", "500ms"] {
        let charts = charts(&run(&format!("repeat 40 after {interval} produce")));
        assert_eq!(hw_lags(&charts, 2).iter().sum::<u64>(), 1, "{interval}");
    }
}

#[test]
fn a_follower_is_amber_if_it_holds_the_hw_for_a_second() {
    for (delay, is_named) in [("3s", true), ("200ms", false)] {
        let script = format!("set acks=1\nslow-fetch 3 {delay}\nrepeat 20 after 500ms produce");
        let drawing = charts(&run(&script)).svg(Side::A, 1_000);
        assert!(draws(&drawing, "slow"));
        assert_eq!(draws(&drawing, "slowed by broker 3"), is_named);
        assert_eq!(draws(&drawing, "blocks the HW"), is_named);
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
    let drawing = charts.svg(Side::A, 600);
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
                let lines: Vec<_> = (0..3)
                    .filter_map(|axis| drawing.line_at(axis, fraction))
                    .collect();
                assert!(!lines[0].1.is_empty(), "seed {seed}");
                let label = charts.time_label(charts.time(fraction));
                let handle = drawing.handle_at(fraction, &label).unwrap();
                assert!(
                    handle.contains(&lines[lines.len() / 2].0)
                        && handle.end <= drawing.width as i32
                );
                let labels = drawing.bottom_labels_beside(Some(&handle));
                for text in &drawing.texts {
                    let element = &drawing.markup[text.bytes.clone()];
                    if !rest.contains(element) && !labels.contains(element) {
                        assert!(element.contains("chart-time"), "seed {seed}: {element}");
                        hidden_labels += 1;
                        continue;
                    }
                    let is_struck = lines.iter().any(|(x, pieces)| {
                        let is_last_resort = matches!(&pieces[..], [only] if only.len() < 12);
                        let margin = if is_last_resort { 0 } else { 4 };
                        let crosses = |y: &std::ops::Range<i32>| {
                            y.start < text.y.end + margin && text.y.start - margin < y.end
                        };
                        text.x.contains(x) && pieces.iter().any(crosses)
                    });
                    let is_covered = (1..22).contains(&(text.y.start - drawing.bottom_axis()))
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
fn the_producers_and_the_consumers_counts_share_a_scale() {
    let script = "set acks=1\ntraffic every 500ms for 40s\nat 6.2s isolate 1\nat 28.2s heal 1";
    let drawing = charts(&run(script)).svg(Side::A, 900);
    let values = drawing.texts.iter().filter_map(|text| {
        let element = &drawing.markup[text.bytes.clone()];
        let (_, value) = element
            .split_once('>')
            .filter(|_| element.contains("chart-value"))?;
        Some((value, text.y.start))
    });
    let values: Vec<_> = values.collect();
    assert_eq!(values.len(), 6);
    assert_eq!(values[..3], values[3..]);
}
