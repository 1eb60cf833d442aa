//! The frames of live play.

use highwater_core::sim::Instant;
use proptest::prelude::*;
use proptest::sample::select;

use super::*;

const FRONT_PAGE: &str = include_str!("../../../../../scenarios/four-toggles-traffic.hw");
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

        prop_assert_eq!(frame(&[&a], now).describe(0), frame(&[&b], now).describe(0));
        prop_assert!(frame(&[&a, &b], now) == frame(&[&b, &a], now));
        let timelines = [a.at(now), b.at(now)];
        for at in (0..END.0).step_by(500) {
            let [a, b] = timelines.each_ref().map(|it| values_at(it, Millis(at), &Text::english()));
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
        let count = |class| -> usize {
            let series = charts.sides[0].charts[0].series.iter();
            series
                .filter(|it| it.class == class)
                .map(|it| it.points.len())
                .sum()
        };

        let acks = records.iter().filter_map(|record| record.acknowledged);
        let losses = records.iter().filter_map(|record| record.lost);
        let acked = acks.filter(|ack| ack.at.0 <= ms).count();
        let lost = losses.filter(|loss| loss.at.0 <= ms).count();
        assert_eq!(
            [count("chart-ack"), count("chart-lost")],
            [acked - lost, lost],
            "{ms} ms"
        );
        assert_eq!(charts.describe(0).contains("leads without"), lost > 0);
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
fn a_waiting_sends_stem_grows() {
    let finished = Finished::of(FRONT_PAGE);
    let tallest = |ms| frame(&[&finished], ms).sides[0].charts[0].maximum();
    assert_eq!(
        [10_500, 12_000, 20_000].map(tallest),
        [1_000, 2_500, 10_500]
    );
}

#[test]
fn pointing_at_a_dashed_line_gives_its_value() {
    let values = values_at(
        &Finished::of(FRONT_PAGE).timeline,
        Millis(12_000),
        &Text::english(),
    );
    assert!(values.contains("Broker 2: down, HW lag 11"), "{values}");
}

#[test]
fn the_layout_is_the_same_in_every_frame() {
    let lossy = Finished::of(FRONT_PAGE);
    let saved = Finished::of(&FRONT_PAGE.replace("replicas=off", "replicas=on"));
    for width in [336, 900] {
        let layouts = |ms| -> Vec<_> {
            drawings(&frame(&[&lossy, &saved], ms), width)
                .inspect(|drawing| assert_no_overlap(drawing, &format!("{ms} ms, {width} px")))
                .map(|drawing| (drawing.height, drawing.axis, drawing.plots))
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
        let texts = frame(&[&finished], ms).svg(0, 900).texts;
        texts
            .iter()
            .map(|text| (text.x.start, text.y.start))
            .collect()
    };

    // Healthy traffic, waiting sends, no leader, and a lag that grows.
    for start in [2_700, 11_000, 21_500, 28_000] {
        let first = places(start);
        for ms in (start..start + 1_200).step_by(100) {
            assert_eq!(places(ms), first, "{ms} ms");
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
fn columns_line_up_and_keep_their_layout_with_one_label_at_most() {
    let finished = Finished::of(FRONT_PAGE);
    for (width, height) in [
        (200, 230),
        (218, 125),
        (218, 90),
        (340, 72),
        (340, 50),
        (676, 300),
    ] {
        let size = ColumnSize { width, height };
        let first = frame(&[&finished], 0).column(0, Panel::Acks, size);
        assert!(first.bottom_axis() < height as i32);

        for ms in (0..END.0).step_by(2_900) {
            let charts = frame(&[&finished], ms);
            for column in Panel::ALL.map(|panel| charts.column(0, panel, size)) {
                assert_no_overlap(&column, &format!("{ms} ms, {size:?}"));
                assert_eq!((&column.axis, &column.plots), (&first.axis, &first.plots));

                let count = |class| column.markup.matches(class).count();
                let words = column.texts.len() - count("chart-value") - count("chart-time");
                assert!(words <= 3, "a title, a unit and a label: {}", column.markup);
                assert_eq!(count("chart-segment"), 0);
            }
        }
    }
}

#[test]
fn a_column_names_its_crosses_and_the_lagging_broker() {
    let finished = Finished::of(FRONT_PAGE);
    let size = ColumnSize {
        width: 218,
        height: 125,
    };
    for (ms, panel, label) in [
        (12_000, Panel::Lag, "Broker 2: HW 11 behind"),
        (30_000, Panel::Acks, "lost</text>"),
    ] {
        let column = frame(&[&finished], ms).column(0, panel, size);
        assert!(draws(&column, label), "{}", column.upper_labels());
    }
}

#[test]
fn every_y_axis_has_a_value_above_zero() {
    let finished = Finished::of(FRONT_PAGE);
    let frames = [0, 12_000, 39_000].map(|ms| frame(&[&finished], ms));
    for charts in frames.into_iter().chain([charts(&finished.run)]) {
        for drawing in drawings(&charts, 676) {
            for plot in &drawing.plots {
                let values = drawing.texts.iter().filter(|text| {
                    plot.contains(&text.y.start)
                        && drawing.markup[text.bytes.clone()].contains("chart-value")
                });
                assert!(values.count() >= 2, "{}", drawing.upper_labels());
            }
        }
    }
}

#[test]
fn the_acks_column_marks_a_handover_once_it_has_happened() {
    let size = ColumnSize {
        width: 340,
        height: 66,
    };
    for (fault, ms, is_marked) in [
        ("stop 1", 2_900, false),
        ("stop 1", 5_000, true),
        ("stop 2", 5_000, false),
        ("kill 1", 19_000, false),
    ] {
        let script = format!("set client=java\nat 0 traffic every 500ms for 20s\nat 3s {fault}");
        let column = frame(&[&Finished::of(&script)], ms).column(0, Panel::Acks, size);
        assert_eq!(
            draws(&column, "clean handover"),
            is_marked,
            "{fault}, {ms} ms"
        );
    }
}
