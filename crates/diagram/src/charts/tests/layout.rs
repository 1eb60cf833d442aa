//! The layout of the traffic scenario, under each combination of its four toggles.

use highwater_i18n::every_language;

use super::*;
use crate::part::FigurePart;
use crate::side::Side;

/// The width and height that Charts has on phones, in a comparison, on a laptop and on a desktop.
const VIEWS: [(u32, u32); 6] = [
    (336, 330),
    (366, 900),
    (440, 300),
    (780, 310),
    (930, 600),
    (1_400, 800),
];

pub(super) fn toggle_combinations() -> impl Iterator<Item = String> {
    (0..36).map(|index: usize| {
        format!(
            "acks={} min.insync.replicas={} unclean.leader.election.enable={} elr={}",
            ["all", "1", "0"][index % 3],
            [2, 1, 3][index / 3 % 3],
            ["true", "false"][index / 9 % 2],
            ["off", "on"][index / 18],
        )
    })
}

pub(super) fn traffic(toggles: &str) -> Run {
    let steps: Vec<_> = FRONT_PAGE
        .lines()
        .filter(|line| !line.starts_with("set "))
        .collect();
    run(&format!("set client=java {toggles}\n{}", steps.join("\n")))
}

fn assert_readable(toggles: &str) {
    let run = traffic(toggles);
    for text in every_language() {
        let charts = build(&run, |sources, _| {
            Charts::new(sources, &TimelineOptions::default(), &text)
        });
        assert_eq!(charts.range, (Millis(0), run.end), "{toggles}");
        for (width, height) in VIEWS {
            let context = format!("{toggles}, {:?}, {width}×{height}", text.locale());
            for drawing in [
                fitted(&charts, width, height),
                charts.svg_within(Side::A, width, height),
            ] {
                assert_no_overlap(&drawing, &context);

                // Leaving a label out must not be how the overlap is avoided.
                for chart in &charts.sides[0].charts {
                    let Some(label) = chart.label_texts.first() else {
                        continue;
                    };
                    let is_drawn = label.wordings.iter().any(|it| draws(&drawing, it));
                    assert!(is_drawn, "{context}: {label:?}");
                }
            }
        }
    }
}

#[test]
fn no_labels_overlap_in_a_sample_of_the_toggles() {
    toggle_combinations()
        .step_by(11)
        .for_each(|toggles| assert_readable(&toggles));
}

#[test]
#[ignore = "slow: draws 36 runs in three languages at six sizes"]
fn no_labels_overlap_under_any_toggles() {
    toggle_combinations().for_each(|toggles| assert_readable(&toggles));
}

#[test]
fn stacked_plots_fill_the_height_of_their_view() {
    let charts = charts(&run(FRONT_PAGE));
    for height in (320..900).step_by(40) {
        let spare = height - fitted(&charts, 600, height).height;
        assert!(spare < 20, "{spare} of {height}");
    }
}

#[test]
fn one_run_stands_side_by_side_from_640_px() {
    let charts = charts(&run(FRONT_PAGE));
    let [narrow, wide] = [639, 640].map(|width| charts.svg(Side::A, width).plots);
    assert!(narrow.iter().all(|plot| plot.x == narrow[0].x));
    assert!(wide.iter().all(|plot| plot.y == wide[0].y));

    let [acks, lag, visibility] = [0, 1, 2].map(|index| wide[index].x.len());
    assert!(acks.abs_diff(visibility) <= 1 && (140..190).contains(&(100 * lag / acks)));
}

#[test]
fn a_figure_without_the_lag_chart_has_the_strips_above_it() {
    let options = TimelineOptions {
        panels: Parts::ALL.without([FigurePart::Lag]),
        ..TimelineOptions::default()
    };
    let charts = build(&run(FRONT_PAGE), |sources, text| {
        Charts::new(sources, &options, text)
    });
    let drawing = charts.svg(Side::A, 900);
    assert!(draws(&drawing, "lacks 10 acked records") && !draws(&drawing, "not copied"));
    assert!(drawing.plots[0].y.start > 80 && drawing.plots[0].x == drawing.plots[1].x);

    assert!(!draws(
        &charts.svg_within(Side::A, 900, 200),
        "chart-segment"
    ));
}

#[test]
fn each_of_one_to_six_replicas_has_a_lane_of_16_px() {
    for replicas in 1..=6 {
        let script = format!("set rf={replicas} min.isr=1\ntraffic every 1s for 20s\nat 5s kill 1");
        let charts = charts(&run(&script));
        for (width, height) in [(340, 170), (676, 100), (900, 500)] {
            let drawing = charts.svg_within(Side::A, width, height);
            assert_no_overlap(&drawing, &format!("{replicas} replicas at {width} px"));
            assert!(drawing.plots[1].y.len() >= 17 * (replicas + 1));
        }
    }
}

#[test]
fn a_fault_that_spans_several_segments_is_named_once() {
    let markup = charts(&traffic("elr=on")).svg(Side::A, 1_400).markup;
    assert_eq!(markup.matches(">crashed<").count(), 1);
}

#[test]
fn a_stalled_follower_is_never_called_in_sync() {
    let stalled = charts(&run(
        "set replicas=1,2\nat 0 pause-fetch 2\nat 0 traffic every 1s for 60s\nat 12s kill 2",
    ));
    for width in (340..1_400).step_by(40) {
        let drawing = stalled.svg(Side::A, width);
        assert!(
            draws(&drawing, "stalled") && !draws(&drawing, ">in sync<"),
            "{width}"
        );
    }
}

#[test]
fn the_legend_explains_only_the_terms_in_use() {
    let drawn = |run: Run| {
        let drawing = charts(&run).svg(Side::A, 930);
        ["ISR: in-sync replicas", "ELR: eligible leader replicas"].map(|it| draws(&drawing, it))
    };
    assert_eq!(drawn(run(FRONT_PAGE)), [false, false]);
    assert_eq!(drawn(traffic("elr=on")), [false, true]);
    assert_eq!(
        drawn(run("traffic every 1s for 20s\nat 2s pause-fetch 2")),
        [true, false]
    );
}
