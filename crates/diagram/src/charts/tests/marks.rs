//! No label hides a mark, or lies on an area that it is not about. These tests read the SVG.

use std::ops::Range;

use proptest::prelude::*;
use proptest::sample::select;

use super::layout::compared;
use super::*;

const THREE_FAULTS: &str = "at 5.2s pause-fetch 3 / at 12.2s isolate 1 / at 26.2s kill 2 \
    / at 38.2s heal 1 / at 48.2s resume-fetch 3 / at 55.2s start 2 no-wait";

/// The pieces of every path whose class has `class`, each as its points. Relative commands are
/// ignored.
fn shapes(drawing: &ChartDrawing, class: &str) -> Vec<Vec<(f64, f64)>> {
    let elements = drawing.shapes.split('<').filter(|it| it.contains(class));
    let paths = elements.map(|it| it.rsplit('"').nth(1).expect("path data"));
    let point = |text: &str| {
        let mut numbers = text.split(|c: char| !c.is_ascii_digit() && c != '.');
        Some((numbers.next()?.parse().ok()?, numbers.next()?.parse().ok()?))
    };
    let pieces = paths.flat_map(|path| path.split('M').skip(1));
    pieces
        .map(|piece| piece.split('L').filter_map(point).collect())
        .collect()
}

/// The points at which the marks of `class` in the rows `y` begin.
fn marks(drawing: &ChartDrawing, class: &str, y: &Range<i32>) -> Vec<(i32, i32)> {
    let starts = shapes(drawing, class).into_iter().map(|it| it[0]);
    let starts = starts.map(|(x, y)| (x as i32, y as i32));
    starts.filter(|it| y.contains(&it.1)).collect()
}

fn assert_marks_are_seen(charts: &Charts, drawing: &ChartDrawing, area: &TrackArea) {
    let Track::Timeline(panel) = area.track else {
        return;
    };
    let Some(track) = charts.tracks(area.side).client(panel) else {
        return;
    };
    let crosses = marks(drawing, "chart-crosses", &area.y);
    let dots = marks(drawing, "chart-dots", &area.y);

    for dot in &track.dots {
        let Some(x) = charts.mark_at(dot.at).map(|it| drawing.x_of(it)) else {
            continue;
        };
        // Crosses that would overlap are one, close dots are one line, and a dot gives way to a cross.
        let cross = |reach: Range<i32>| crosses.iter().find(|it| reach.contains(&(it.0 - x)));
        let mark = if dot.is_lost {
            cross(-9..1).map(|it| it.1 + 2)
        } else if cross(-15..4).is_some() {
            continue;
        } else {
            dots.iter().rfind(|it| it.0 <= x).map(|it| it.1)
        };
        let y = mark.unwrap_or_else(|| panic!("{dot:?} has no mark in {area:?}"));

        let covers = |it: &&TextBox| it.y.contains(&y) && it.x.start - 3 < x && x < it.x.end + 3;
        let text = drawing.texts.iter().find(covers);
        assert_eq!(text, None, "a text covers {dot:?}");
    }
}

/// The top of each area of `class` at `x`, in the rows `y`.
fn tops_at(drawing: &ChartDrawing, class: &str, x: f64, y: &Range<i32>) -> Vec<f64> {
    let top = |outline: Vec<(f64, f64)>| {
        let mut edges = outline.array_windows();
        let [a, b] = edges.find(|[a, b]| a.0 < x && x <= b.0)?;
        Some(a.1 + (b.1 - a.1) * (x - a.0) / (b.0 - a.0))
    };
    let tops = shapes(drawing, class).into_iter().filter_map(top);
    tops.filter(|top| y.contains(&(*top as i32))).collect()
}

/// Returns the number of labels that it has checked.
fn assert_labels_are_on_their_areas(
    charts: &Charts,
    drawing: &ChartDrawing,
    area: &TrackArea,
) -> usize {
    let backlogs = &charts.tracks(area.side).lag.backlogs;
    let is_label =
        |text: &&TextBox| area.y.contains(&text.y.start) && content(text).contains("not copied");
    let labels = drawing.texts.iter().filter(is_label);
    let labels: Vec<_> = labels
        .filter(|it| it.x.start >= drawing.axis.start)
        .collect();

    let bottom = f64::from(area.y.end - 1);
    let grid = marks(drawing, "chart-grid", &area.y);
    for label in &labels {
        let height = bottom - f64::from(grid[0].1 + 1);
        let is_on_it = |backlog: &Backlog| {
            let end = drawing.x_of(charts.fraction(backlog.at));
            let class = match backlog.harm {
                Harm::None => "chart-area",
                Harm::InIsr => "chart-band",
                Harm::Lost => "chart-loss-band",
            };
            let tops = |class| tops_at(drawing, class, f64::from(end - 1), &area.y);

            let scale = charts.axes().lag;
            let unit = height / scale as f64;
            let counted = bottom - unit * backlog.records.min(scale) as f64;
            let has_count = |top: &f64| (top - counted).abs() <= 2.0 + height / 10.0;
            let Some(own) = tops(class).into_iter().find(has_count) else {
                return false;
            };

            let others = ["chart-area", "chart-band", "chart-loss-band"].map(tops);
            let sticks_out = f64::from(label.y.start) < own - 1.0;
            let is_on_higher = sticks_out && others.iter().flatten().any(|it| *it < own - 2.0);
            backlog
                .wordings
                .iter()
                .any(|it| plain(it) == content(label))
                && (label.x.start - 4..=label.x.end + 4).contains(&end)
                && f64::from(label.y.end) > own - 7.0
                && !is_on_higher
        };
        assert!(backlogs.iter().any(is_on_it), "{label:?} in {backlogs:?}");
    }
    labels.len()
}

/// Checks drawings of `charts` in the `boxes`, and returns the number of their areas' labels.
fn assert_truthful(charts: &Charts, boxes: &[(u32, u32)]) -> usize {
    let mut labels = 0;
    for &(width, height) in boxes {
        let drawing = within(charts, width, height);
        assert_no_overlap(&drawing, &format!("{width}×{height}"));
        if drawing.markup().contains("chart-row") {
            continue;
        }
        for area in &drawing.areas {
            assert_marks_are_seen(charts, &drawing, area);
            if area.track == Track::Timeline(Panel::Lag) {
                labels += assert_labels_are_on_their_areas(charts, &drawing, area);
            }
        }
    }
    labels
}

/// Two to five faults and repairs.
fn steps() -> impl Strategy<Value = String> {
    let verbs = "kill start pause-fetch pause-fetch resume-fetch stop isolate heal wipe";
    let step = (
        1..9_000_u64,
        select(verbs.split(' ').collect::<Vec<_>>()),
        1..=3,
    );
    prop::collection::vec(step, 2..6).prop_map(|steps| {
        let mut at = 0;
        let lines = steps.iter().map(|(delay, verb, broker)| {
            at += delay;
            let no_wait = if *verb == "start" { "no-wait" } else { "" };
            format!("at {at}ms {verb} {broker} {no_wait}")
        });
        lines.collect::<Vec<_>>().join(" / ")
    })
}

fn settings() -> impl Strategy<Value = String> {
    let acks = select(vec!["all", "1", "1", "0"]);
    (acks, 1..=2, any::<bool>())
        .prop_map(|(acks, min, unclean)| format!("acks={acks} min.isr={min} unclean={unclean}"))
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::with_cases(test_sample::count(60)) })]

    #[test]
    fn every_mark_is_seen_and_every_label_is_on_its_area(
        steps in steps(),
        settings in [settings(), settings()],
        boxes in prop::collection::vec((300..1_400_u32, 150..700_u32), 4),
    ) {
        let [a, b] = settings.map(|it| traffic(&it, &steps));
        assert_truthful(&charts(&a), &boxes);
        assert_truthful(&compared([&a, &b], ["A: first", "B: second"], &Text::english()), &boxes);
    }
}

#[test]
fn a_low_comparison_of_few_sends_keeps_every_mark() {
    let script = include_str!("../../../../../scenarios/two-restarts.hw");
    let newer = script.replace("0.10", "0.11");
    let charts = compared([script, &newer], ["A", "B"], &Text::english());
    let drawing = within(&charts, 1_360, 340);
    assert_eq!(shapes(&drawing, "chart-crosses").len(), 2);
    assert_truthful(&charts, &[(1_360, 340)]);
}

#[test]
fn a_burst_in_the_runs_last_moment_gets_no_label() {
    let charts = incident("min.isr=1", "at 1ms stop 3 / at 2ms pause-fetch 2");
    assert_truthful(&charts, &[(792, 254), (1_279, 525)]);
}

#[test]
fn of_two_overlapping_areas_each_has_its_own_label() {
    let charts = incident("acks=1", THREE_FAULTS);
    assert!(assert_truthful(&charts, &[(1_360, 420), (700, 420)]) >= 2);
}

#[test]
fn records_that_are_acked_together_and_lost_get_a_red_bar_and_no_green_words() {
    let steps =
        "at 5.2s freeze 1 / at 20s hold-metadata 1 / at 20.2s thaw 1 / at 22s deliver-metadata 1";
    let drawing = natural(&incident("acks=1", steps), 1_100);
    assert_eq!(shapes(&drawing, "chart-release chart-loss").len(), 1);
    assert!(!drawing.markup().contains("waiting records acked"));

    let bar = shapes(&drawing, "chart-release chart-loss")[0][0].0 as i32;
    let mut texts = drawing.texts.iter();
    let words = texts.find(|it| content(it).ends_with("acked, then lost"));
    assert!((0..12).contains(&(words.unwrap().x.start - bar)));
}

#[test]
fn in_a_comparisons_gutter_no_fact_stands_between_the_names() {
    let steps = "at 5.2s pause-fetch 2 / at 11.2s kill 1";
    let [a, b] = ["acks=1", "acks=all"].map(|acks| traffic(acks, steps));
    let drawing = within(&compared([&a, &b], ["A", "B"], &Text::english()), 700, 0);
    let mut facts = drawing
        .texts
        .iter()
        .filter(|it| it.markup.contains("chart-fact"));
    assert!(facts.clone().count() >= 6 && facts.all(|it| it.x.start >= drawing.axis.start));
}
