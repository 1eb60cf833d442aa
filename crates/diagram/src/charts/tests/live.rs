//! The frames of live play.

use std::assert_matches;

use highwater_core::sim::Instant;
use proptest::prelude::*;
use proptest::sample::select;

use super::*;
use crate::side::Side;

const END: Millis = Millis(40_000);

struct Finished {
    run: Run,
    analysis: Analysis,
    timeline: Timeline,
}

impl Finished {
    fn of(script: &str) -> Finished {
        let run = run(script);
        let analysis = Analysis::of(&run);
        let Analysis {
            verdict,
            impact,
            summary,
        } = &analysis;
        let timeline = Timeline::new(&run, verdict, impact, summary, None);
        Finished {
            run,
            analysis,
            timeline,
        }
    }

    fn at(&self, ms: u64) -> Timeline {
        let present = Instant {
            at: Millis(ms),
            position: u32::MAX,
        };
        self.timeline.up_to(&self.run, present)
    }
}

/// The frame of one run, or of two compared runs.
fn frame(runs: &[&Finished], ms: u64) -> Charts {
    let timelines: Vec<_> = runs.iter().map(|finished| finished.at(ms)).collect();
    let sides = runs.iter().zip(&timelines);
    let sources: Vec<_> = sides
        .map(|(finished, timeline)| Source {
            run: &finished.run,
            index: &finished.analysis.summary.index,
            timeline,
            name: String::new(),
        })
        .collect();
    Charts::live(&sources, &TimelineOptions::default(), END, &Text::english())
}

/// Up to three clicks, each with its delay in ms after the previous one.
fn clicks() -> impl Strategy<Value = Vec<(u64, String)>> {
    let verb = select(vec![
        "kill",
        "kill",
        "start",
        "pause-fetch",
        "resume-fetch",
        "stop",
    ]);
    let action = (verb, 1..=3).prop_map(|(verb, broker)| format!("{verb} {broker}"));
    prop::collection::vec((1..6_000_u64, action), 0..4)
}

/// Appends `clicks` from time `at` on, and returns the time of the last.
fn append(script: &mut String, mut at: u64, clicks: &[(u64, String)]) -> u64 {
    for (delay, action) in clicks {
        at += delay;
        *script += &format!("at {at}ms {action}\n");
    }
    at
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::with_cases(test_sample::count(40)) })]

    #[test]
    fn scripts_that_differ_only_after_the_playhead_draw_the_same_frame(
        acks in select(vec!["all", "1", "0"]),
        unclean: bool,
        past in clicks(),
        pause in 0..12_000_u64,
        futures in [clicks(), clicks()],
    ) {
        let mut script = format!(
            "set client=java acks={acks} unclean.leader.election.enable={unclean}\n\
             at 0ms traffic every 500ms for 40s\n"
        );
        let now = append(&mut script, 0, &past) + pause;
        let [a, b] = futures.map(|future| {
            let mut script = script.clone();
            append(&mut script, now, &future);
            Finished::of(&script)
        });

        prop_assert_eq!(frame(&[&a], now).describe(Side::A), frame(&[&b], now).describe(Side::A));
        prop_assert!(frame(&[&a, &b], now) == frame(&[&b, &a], now));
        let frames = [&a, &b].map(|it| (frame(&[it], now), it.at(now)));
        for at in (0..END.0).step_by(500) {
            let [a, b] = frames.each_ref().map(|(charts, timeline)| {
                charts.values_at(Side::A, timeline, Millis(at), None, &Text::english())
            });
            prop_assert_eq!(a, b);
        }
    }
}

#[test]
fn a_frame_has_exactly_the_acks_and_losses_up_to_its_time() {
    let finished = Finished::of(FRONT_PAGE);
    let records = &finished.analysis.verdict.records;
    for ms in (0..END.0).step_by(250) {
        let charts = frame(&[&finished], ms);
        let counts = charts.counts(Side::A, Panel::Acks).unwrap();
        let drawn_lost: u64 = counts.losses.iter().map(|it| it.records).sum();

        let acks = records.iter().filter_map(|record| record.acknowledged);
        let losses = records.iter().filter_map(|record| record.lost);
        let acked = acks.filter(|ack| ack.at.0 <= ms).count();
        let lost = losses.filter(|loss| loss.at.0 <= ms).count();
        assert_eq!(
            [counts.at(Millis(ms)).counted, drawn_lost],
            [acked as u64, lost as u64],
            "{ms} ms"
        );
        assert_eq!(charts.describe(Side::A).contains("lacks"), lost > 0);
    }
}

#[test]
fn a_follower_does_not_hold_the_hw_during_a_failover() {
    let finished = Finished::of(
        "set client=java acks=1\nat 0 traffic every 500ms for 40s\nat 1ms pause-fetch 3\nat 2200ms kill 1",
    );
    let spans = finished.timeline.spans.iter();
    let holds: Vec<_> = spans
        .filter(|span| span.kind == crate::timeline::SpanKind::HoldsHw)
        .collect();
    assert_eq!(holds.len(), 2);
    assert_eq!(holds[0].end, Some(Millis(2_200)));
    assert!(holds[1].start > Millis(9_000));
}

#[test]
fn the_backlog_grows_and_gets_a_label_after_a_second() {
    let finished = Finished::of(FRONT_PAGE);
    let first_label = |ms| frame(&[&finished], ms).labels(Side::A, Panel::Acks)[0];
    assert_matches!(first_label(10_000), Label::Prompt(..));
    assert_matches!(first_label(10_400), Label::Delay(_));
    assert_eq!(
        [10_500, 20_000].map(first_label),
        [Label::Waiting(3), Label::Waiting(22)]
    );
}

#[test]
fn pointing_at_a_chart_gives_its_exact_values() {
    let finished = Finished::of(FRONT_PAGE);
    let values = |panel| {
        let charts = charts(&finished.run);
        charts.values_at(
            Side::A,
            &finished.timeline,
            Millis(12_000),
            Some(panel),
            &Text::english(),
        )
    };
    let (lanes, acks) = (values(Panel::Lag), values(Panel::Acks));
    assert!(
        lanes.contains("Broker 2: shut down, HW lag 11, LEO lag 10"),
        "{lanes}"
    );
    assert!(acks.ends_with("(acks=all): 18, 6 waiting"), "{acks}");
}

#[test]
fn the_layout_is_the_same_in_every_frame() {
    let lossy = Finished::of(FRONT_PAGE);
    let saved = Finished::of(&FRONT_PAGE.replace("replicas=off", "replicas=on"));
    for width in [336, 900] {
        let layouts = |ms| -> Vec<_> {
            drawings(&frame(&[&lossy, &saved], ms), width)
                .inspect(|drawing| assert_no_overlap(drawing, &format!("{ms} ms, {width} px")))
                .map(|drawing| (drawing.height, drawing.plots))
                .collect()
        };
        let first = layouts(0);
        for ms in (1_000..END.0).step_by(2_900) {
            assert_eq!(layouts(ms), first, "{ms} ms, {width} px");
        }
    }
}

#[test]
fn labels_do_not_move_from_frame_to_frame() {
    let finished = Finished::of(FRONT_PAGE);
    let places = |ms| -> Vec<_> {
        let drawing = frame(&[&finished], ms).svg(Side::A, 900);
        // The number of a growing backlog stays at its end.
        let texts = drawing.texts.iter();
        texts
            .filter(|text| !drawing.markup[text.bytes.clone()].contains(" not copied<"))
            .filter(|text| text.y.start < drawing.bottom_axis() + 22)
            .map(|text| (text.x.start, text.y.start))
            .collect()
    };

    // Healthy traffic, waiting sends, no leader, and a lag that grows.
    for start in [2_700, 11_000, 21_500, 28_000] {
        let first = places(start);
        for ms in (start..start + 1_200).step_by(100) {
            let later = places(ms);
            assert!(first.iter().all(|it| later.contains(it)), "{ms} ms");
        }
    }
}

#[test]
fn a_later_election_does_not_move_the_start_of_an_outage() {
    let past = "set client=java\nat 0ms traffic every 500ms for 10s\nat 267ms pause-fetch 3\n";
    let [a, b] = [4_112, 6_002].map(|at| Finished::of(&format!("{past}at {at}ms kill 1")));
    assert_eq!(frame(&[&a, &b], 4_111), frame(&[&b, &a], 4_111));
}

#[test]
fn charts_in_a_box_fill_it_and_keep_their_layout() {
    let finished = Finished::of(FRONT_PAGE);
    for (width, height) in [(340, 200), (340, 360), (520, 114), (676, 134), (676, 300)] {
        let first = frame(&[&finished], 0).svg_within(Side::A, width, height);
        assert!(
            (height - 3..=height).contains(&first.height),
            "{width}×{height}"
        );

        for ms in (0..END.0).step_by(2_900) {
            let drawing = frame(&[&finished], ms).svg_within(Side::A, width, height);
            assert_no_overlap(&drawing, &format!("{ms} ms, {width}×{height}"));
            assert_eq!(drawing.plots, first.plots);
        }
    }
}

#[test]
fn the_y_axes_of_live_play_stay_while_the_traffic_does() {
    let finished = Finished::of(FRONT_PAGE);
    for ms in (0..=END.0).step_by(2_000) {
        assert_eq!(frame(&[&finished], ms).axes().records, 80, "{ms} ms");
    }
}

#[test]
fn a_late_first_fault_moves_the_start_of_the_axis_until_a_rewind_passes_it() {
    let finished = Finished::of("set client=java\ntraffic every 2s for 200s\nat 101s kill 1");
    assert_eq!(frame(&[&finished], 100_000).range.0, Millis(0));
    let incident = frame(&[&finished], 140_000).axes();
    assert_eq!(incident.range, (Millis(71_000), Millis(191_000)));

    let rewound = |ms| {
        let mut charts = frame(&[&finished], ms);
        charts.hold_axes(incident);
        charts.axes()
    };
    assert_eq!([rewound(110_000), rewound(80_000)], [incident; 2]);
    assert_eq!(rewound(30_000).range.0, Millis(0));
}

#[test]
fn a_frame_gives_the_current_or_last_duration() {
    let finished = Finished::of(
        "set client=java\nat 0 traffic every 500ms for 40s\nat 2s pause-fetch 3\nat 12s resume-fetch 3\n\
         at 20s pause-fetch 3\nat 24s resume-fetch 3",
    );
    let seconds = |ms| {
        let charts = frame(&[&finished], ms);
        charts
            .labels(Side::A, Panel::Acks)
            .iter()
            .find_map(|label| match label {
                Label::Delay(delay) => Some((delay.length().0 + 500) / 1_000),
                _ => None,
            })
    };
    assert_eq!(
        [1_500, 7_700, 15_000, 30_000].map(seconds),
        [None, Some(5), Some(10), Some(4)]
    );
}

#[test]
fn what_a_leader_lacks_is_named_soon_after_its_election() {
    let drawing = frame(&[&Finished::of(FRONT_PAGE)], 24_200).svg(Side::A, 900);
    assert!(draws(&drawing, "lacks 10 acked records"));
}

/// Points along the lines of HW lag, close enough together to find one inside a word.
pub(super) fn lag_line_points(drawing: &ChartDrawing) -> Vec<(f64, f64)> {
    let paths = drawing.markup.split(r#"chart-lag-line " d=""#).skip(1);
    let pieces = paths.flat_map(|path| path.split('"').next().unwrap().split('M'));
    let point = |text: &str| -> Option<(f64, f64)> {
        let (x, y) = text.split_once(' ')?;
        Some((x.parse().ok()?, y.parse().ok()?))
    };

    let mut points = Vec::new();
    for piece in pieces {
        let corners: Vec<_> = piece.split('L').filter_map(point).collect();
        for [a, b] in corners.array_windows() {
            let shares = (0..=50).map(|step| f64::from(step) / 50.0);
            points.extend(shares.map(|it| (a.0 + (b.0 - a.0) * it, a.1 + (b.1 - a.1) * it)));
        }
    }
    points
}

#[test]
fn the_hw_lags_line_stays_clear_of_the_number_not_copied() {
    let front = Finished::of(FRONT_PAGE);
    let mut labels = 0;
    for ms in (9_000..30_000).step_by(1_000) {
        let charts = frame(&[&front], ms);
        for height in [200, 220, 240, 300] {
            let drawing = charts.svg_within(Side::A, 1_360, height);
            let points = lag_line_points(&drawing);
            assert!(!points.is_empty());

            let mut texts = drawing.texts.iter();
            let is_label =
                |it: &&drawing::TextBox| drawing.markup[it.bytes.clone()].contains("10 not copied");
            let Some(label) = texts.find(is_label) else {
                continue;
            };
            let across = f64::from(label.x.start)..f64::from(label.x.end);
            let down = f64::from(label.baseline() - 9)..f64::from(label.baseline() + 3);
            let touches = |(x, y): &(f64, f64)| across.contains(x) && down.contains(y);
            assert!(!points.iter().any(touches), "{ms} ms, {height} px");
            labels += 1;
        }
    }
    assert!(labels >= 60, "{labels}");
}

#[test]
fn the_number_not_copied_includes_a_record_that_was_just_appended() {
    // Broker 2 stops with 8 records, and a record is sent every 500 ms.
    let front = Finished::of(FRONT_PAGE);
    for (ms, missed) in [(6_950, 5), (7_010, 6), (7_090, 6), (7_400, 6)] {
        let drawing = frame(&[&front], ms).svg(Side::A, 1_360);
        assert!(draws(&drawing, &format!("{missed} not copied")), "{ms} ms");
    }
}
