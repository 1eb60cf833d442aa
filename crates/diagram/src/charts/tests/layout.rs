//! The arrangement of the tracks, and the room that their words get.

use highwater_i18n::every_language;
use test_harness::random;

use super::super::client::Rank;
use super::*;
use crate::part::FigurePart;

/// The boxes that Charts has on phones, in a post, on a laptop and on a desktop.
const BOXES: [(u32, u32); 8] = [
    (304, 0),
    (340, 230),
    (366, 480),
    (560, 0),
    (676, 190),
    (676, 330),
    (1_318, 190),
    (1_360, 600),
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

pub(super) fn front_page_with(toggles: &str) -> String {
    let steps = FRONT_PAGE.lines().filter(|line| !line.starts_with("set "));
    let steps: Vec<_> = steps.collect();
    format!("set client=java {toggles}\n{}", steps.join("\n"))
}

pub(super) fn compared(scripts: [&str; 2], names: [&str; 2], text: &Text) -> Charts {
    let runs = scripts.map(Finished::of);
    let sources = [0, 1].map(|index| Source {
        name: names[index].to_owned(),
        ..runs[index].source()
    });
    Charts::new(&sources, &TimelineOptions::default(), text)
}

/// Checks that no texts overlap, and that leaving out a client's fact is not how that is avoided.
fn assert_readable(charts: &Charts, context: &str) {
    for (width, height) in BOXES {
        let drawing = within(charts, width, height);
        let context = format!("{context}, {width}×{height}");
        assert_no_overlap(&drawing, &context);

        let has_bars = drawing.markup().contains("chart-row");
        for area in &drawing.areas {
            let Track::Timeline(panel) = area.track else {
                continue;
            };
            let track = charts.tracks(area.side).client(panel);
            let captions = track.into_iter().flat_map(|it| it.captions.iter().take(2));
            for caption in captions.filter(|it| it.rank == Rank::Required) {
                let texts = caption.wordings.iter().flat_map(|it| find(&drawing, it));
                let own =
                    texts.filter(|it| (area.y.start - 19..area.y.end - 4).contains(&it.y.start));
                let own = own.filter(|it| width < 560 || area.y.start <= it.y.start + 1);
                let expected = usize::from(!(has_bars && caption.is_prompt));
                assert_eq!(own.count(), expected, "{context}: {caption:?}");
            }
        }
    }
}

#[test]
fn each_clients_worst_two_facts_are_printed_once_under_any_toggles() {
    for toggles in test_sample::of(toggle_combinations()) {
        let finished = Finished::of(&front_page_with(&toggles));
        for text in every_language() {
            assert_readable(
                &finished.charts(&text),
                &format!("{toggles}, {:?}", text.locale()),
            );
        }
    }
}

#[test]
fn so_they_are_in_random_runs() {
    for seed in test_sample::of(0..150) {
        let run = sim::run_watched(&random::scenario(seed), 3_000, &mut |_, _| {});
        let finished = Finished::of_run(run);
        for text in every_language() {
            assert_readable(
                &finished.charts(&text),
                &format!("seed {seed}, {:?}", text.locale()),
            );
        }
    }
}

#[test]
fn neither_the_playhead_nor_its_handle_touches_a_text() {
    let charts = charts(FRONT_PAGE);
    for (width, height) in BOXES {
        let drawing = within(&charts, width, height);
        let layers = [drawing.upper_labels(), drawing.axis_labels_beside(None)];
        assert_eq!(
            drawing.shapes.len() + layers.concat().len(),
            drawing.markup().len()
        );

        for x in drawing.axis.clone().step_by(7) {
            let pieces = drawing.line_at(x);
            let handle = drawing.handle_at(x, "10.125 s");
            let beside = drawing.axis_labels_beside(Some(&handle));
            assert!(handle.contains(&x) && handle.end <= width as i32);
            for text in drawing.texts.iter().filter(|text| text.x.contains(&x)) {
                let is_crossed = pieces
                    .iter()
                    .any(|y| y.start < text.y.end && text.y.start < y.end);
                assert!(
                    !is_crossed && !beside.contains(&text.markup),
                    "{}",
                    text.markup
                );
            }
        }
    }
}

#[test]
fn three_brokers_need_190_px_and_then_fill_their_box() {
    let charts = charts(FRONT_PAGE);
    assert!(charts.heights(Frame::of_width(1_318)).least <= 190);
    for width in [366, 676, 1_318] {
        let Heights { least, natural } = charts.heights(Frame::of_width(width));
        assert_eq!(
            within(&charts, width, natural),
            super::natural(&charts, width)
        );
        for height in (least..900).step_by(13) {
            let drawing = within(&charts, width, height);
            assert_eq!((drawing.height, drawing.lacks_plot), (height, false));
        }
    }
}

#[test]
fn spare_height_goes_to_the_plot_then_to_the_clients_and_to_the_plot_again() {
    let charts = charts(FRONT_PAGE);
    let heights = |spare| {
        let least = charts.heights(Frame::of_width(1_000)).least;
        let areas = within(&charts, 1_000, least + spare).areas;
        [1, 2].map(|index| areas[index].y.len())
    };
    assert_eq!([0, 14, 42].map(heights), [[26, 41], [26, 55], [40, 55]]);
    assert_eq!(heights(140)[0], 40);
}

#[test]
fn a_box_that_is_too_low_loses_the_plot_and_no_track() {
    let charts = charts(FRONT_PAGE);
    let drawing = within(&charts, 676, 160);
    assert!(drawing.lacks_plot && drawing.height <= 160 && drawing.areas.len() == 4);
    assert!(says(&drawing, "stuck: no leader") && !drawing.shapes.contains("chart-line"));
}

#[test]
fn the_titles_are_in_a_gutter_from_560_px() {
    let charts = charts(FRONT_PAGE);
    for (width, is_above) in [(559, true), (560, false)] {
        let drawing = natural(&charts, width);
        let title = find(&drawing, "Producer acks")[0];
        assert_eq!(title.y.end <= drawing.areas[1].y.start, is_above);
        assert_eq!(title.x.end > drawing.axis.start, is_above);
    }
}

#[test]
fn a_figure_without_the_lag_keeps_its_brokers_and_fills_its_box() {
    let options = TimelineOptions {
        panels: Parts::ALL.without([FigurePart::Lag]),
        ..TimelineOptions::default()
    };
    let finished = Finished::of(FRONT_PAGE);
    let charts = Charts::new(&[finished.source()], &options, &Text::english());
    let drawing = within(&charts, 1_100, 300);
    assert!(says(&drawing, "lacks 10 acked records") && !says(&drawing, "Follower HW lag"));
    assert!(drawing.height > 295 && !drawing.lacks_plot);
}

#[test]
fn one_to_six_replicas_are_readable() {
    for replicas in 1..=6 {
        let script =
            format!("set rf={replicas} min.isr=1 / traffic every 1s for 20s / at 5s kill 1");
        assert_readable(&charts(&script), &format!("{replicas} replicas"));
    }
}

#[test]
fn each_track_has_a_above_b_and_the_runs_are_named_at_every_size() {
    let steps = "at 5.2s pause-fetch 2 / at 11.2s kill 1";
    let scripts = ["acks=1", "acks=all"].map(|acks| traffic(acks, steps));
    let short = ["A: acks=1", "B: acks=all"];
    let long = ["A: acks=1, Unclean election on, ELR off", "B: acks=all"];
    for (text, names) in every_language().into_iter().zip([short, long, short]) {
        let charts = compared([&scripts[0], &scripts[1]], names, &text);
        assert_readable(&charts, names[0]);
        for (width, _) in BOXES {
            let drawing = natural(&charts, width);
            let sides: Vec<Side> = drawing.areas.iter().map(|area| area.side).collect();
            assert_eq!(sides, Side::BOTH.repeat(4));
            assert!(names.iter().all(|name| says(&drawing, name)), "{width} px");
        }
    }
}

#[test]
fn a_switch_between_the_runs_moves_no_track() {
    let charts = compared(["produce", FOUR_TOGGLES], ["A", "B"], &Text::english());
    let [a, b] = Side::BOTH.map(|side| {
        let frame = Frame {
            side: Some(side),
            ..Frame::of_width(366)
        };
        let areas = charts.svg(frame).areas.into_iter();
        areas.map(|area| area.y).collect::<Vec<_>>()
    });
    assert_eq!((a.len(), &a), (4, &b));
}

#[test]
fn buttons_get_26_px_beside_each_of_run_as_ribbons() {
    let charts = compared(
        [FRONT_PAGE; 2],
        ["A: ELR off", "B: ELR on"],
        &Text::english(),
    );
    let drawing = charts.svg(Frame {
        height: Some(0),
        buttons_width: 210,
        ..Frame::of_width(676)
    });
    let [a, b] = [0, 1].map(|index| &drawing.areas[index].y);
    assert_eq!([a.len(), b.len()], [3 * 28 - 2, 3 * 17 - 2]);
    assert!(drawing.axis.start > 210 && says(&drawing, "A: ELR off"));
    let mut beside = drawing.texts.iter().filter(|it| a.contains(&it.y.start));
    assert!(beside.all(|text| text.x.start > 210));
}

#[test]
fn a_fault_is_named_where_it_begins() {
    let charts = incident("acks=1", "at 4301ms pause-fetch 2 / at 7301ms kill 1");
    for (width, height) in BOXES {
        let drawing = within(&charts, width, height);
        let start = drawing.x_of(charts.fraction(Millis(4_301)));
        let word = drawing
            .texts
            .iter()
            .find(|it| content(it).starts_with("stalled"));
        assert!(
            (0..=8).contains(&(word.unwrap().x.start - start)),
            "{width} px"
        );
    }
}

#[test]
fn a_stalled_follower_is_never_called_in_sync() {
    let stalled = charts(
        "set replicas=1,2 / at 0 pause-fetch 2 / at 0 traffic every 1s for 60s / at 12s kill 2",
    );
    for width in (340..1_400).step_by(40) {
        assert!(!says(&natural(&stalled, width), "in sync"), "{width}");
    }
}

#[test]
fn the_key_explains_only_the_terms_in_use() {
    let drawn = |script: &str| {
        let drawing = natural(&charts(script), 1_100);
        ["ISR: in-sync replicas", "ELR: eligible leader replicas"].map(|it| says(&drawing, it))
    };
    assert_eq!(drawn(FRONT_PAGE), [false, false]);
    assert_eq!(drawn(&front_page_with("elr=on")), [false, true]);
    assert_eq!(
        drawn("traffic every 1s for 20s / at 2s pause-fetch 2"),
        [true, false]
    );
}
