//! The frames of live play.

use std::assert_matches;

use proptest::prelude::*;
use proptest::sample::select;

use super::*;

const END: Millis = Millis(40_000);

/// The frame of one run, or of two compared runs.
pub(super) fn frame(runs: &[&Finished], ms: u64) -> Charts {
    let timelines: Vec<_> = runs.iter().map(|it| it.timeline_at(ms)).collect();
    let sides = runs.iter().zip(&timelines);
    let sources: Vec<_> = sides
        .map(|(finished, timeline)| Source {
            timeline,
            ..finished.source()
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

        prop_assert!(frame(&[&a, &b], now) == frame(&[&b, &a], now));
        let frames = [&a, &b].map(|it| (frame(&[it], now), it.timeline_at(now)));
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
        let dots = &charts.runs[0].acks.dots;
        let crosses = dots.iter().filter(|dot| dot.is_lost).count();

        let acks = records.iter().filter_map(|record| record.acknowledged);
        let losses = records.iter().filter_map(|record| record.lost);
        let acked = acks.filter(|ack| ack.at.0 <= ms).count();
        let lost = losses.filter(|loss| loss.at.0 <= ms).count();
        assert_eq!([dots.len(), crosses], [acked, lost], "{ms} ms");
        assert_eq!(
            charts.describe(None, &Text::english()).contains("lacks"),
            lost > 0
        );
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
    let first_label = |ms| frame(&[&finished], ms).runs[0].acks.labels[0];
    assert_matches!(first_label(10_000), Label::Prompt(..));
    assert_matches!(first_label(10_400), Label::Delay(_));
    assert_eq!(
        [10_500, 20_000].map(first_label),
        [Label::Waiting(3), Label::Waiting(22)]
    );
}

#[test]
fn pointing_at_a_track_gives_its_exact_values() {
    let finished = Finished::of(FRONT_PAGE);
    let values = |panel| {
        let charts = finished.charts(&Text::english());
        charts.values_at(
            Side::A,
            &finished.timeline,
            Millis(12_000),
            Some(Track::Timeline(panel)),
            &Text::english(),
        )
    };
    let (lags, acks) = (values(Panel::Lag), values(Panel::Acks));
    assert!(
        lags.contains("Broker 2: shut down, HW lag 11, LEO lag 10"),
        "{lags}"
    );
    assert!(acks.ends_with("18 acked so far, 6 waiting"), "{acks}");
}

#[test]
fn the_layout_is_the_same_in_every_frame() {
    let lossy = Finished::of(FRONT_PAGE);
    let saved = Finished::of(&FRONT_PAGE.replace("replicas=off", "replicas=on"));
    for runs in [&[&lossy][..], &[&lossy, &saved]] {
        for (width, height) in [(340, 200), (340, 600), (676, 300), (1_318, 190)] {
            let first = within(&frame(runs, 0), width, height);
            for ms in (1_000..END.0).step_by(2_900) {
                let context = format!("{ms} ms, {width}×{height}");
                let drawing = within(&frame(runs, ms), width, height);
                assert_no_overlap(&drawing, &context);
                assert_eq!(
                    (&drawing.axis, &drawing.areas),
                    (&first.axis, &first.areas),
                    "{context}"
                );
            }
        }
    }
}

#[test]
fn labels_do_not_move_from_frame_to_frame() {
    let finished = Finished::of(FRONT_PAGE);
    let places = |ms| -> Vec<_> {
        let drawing = natural(&frame(&[&finished], ms), 1_300);
        // The number of a growing backlog stays at its end.
        let texts = drawing.texts.iter();
        texts
            .filter(|text| !content(text).ends_with(" not copied"))
            .map(|text| (text.x.start, text.y.start))
            .collect()
    };

    // Healthy traffic, no leader, and a lag that grows. In that, the room for "leader (unclean)"
    // moves the loss after it, once.
    for (start, expected) in [(2_700, 0), (21_500, 0), (28_000, 1)] {
        let frames: Vec<_> = (start..start + 1_200).step_by(100).map(places).collect();
        let pairs = frames.array_windows();
        let moved = pairs.flat_map(|[first, next]| first.iter().filter(|it| !next.contains(it)));
        assert_eq!(moved.count(), expected, "{start} ms");
    }
}

#[test]
fn a_band_that_has_not_ended_counts_its_waiting_records() {
    let charts = frame(&[&Finished::of(FRONT_PAGE)], 20_000);
    let [band] = charts.runs[0].acks.bands[..] else {
        panic!("one band");
    };
    assert_eq!((band.times.1, band.released), (Millis(20_000), None));

    let drawing = natural(&charts, 1_300);
    let start = drawing.x_of(charts.fraction(band.times.0));
    assert_eq!(find(&drawing, "22 waiting")[0].x.start, start + 4);
}

#[test]
fn a_later_election_does_not_move_the_start_of_an_outage() {
    let past = "set client=java\nat 0ms traffic every 500ms for 10s\nat 267ms pause-fetch 3\n";
    let [a, b] = [4_112, 6_002].map(|at| Finished::of(&format!("{past}at {at}ms kill 1")));
    assert_eq!(frame(&[&a, &b], 4_111), frame(&[&b, &a], 4_111));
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
        charts.runs[0]
            .acks
            .labels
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
fn a_state_is_named_as_soon_as_it_begins() {
    let front = Finished::of(FRONT_PAGE);
    for (ms, state) in [
        (300, "leader"),
        (300, "in sync"),
        (4_400, "shut down"),
        (14_300, "crashed"),
    ] {
        assert!(says(&natural(&frame(&[&front], ms), 340), state), "{ms} ms");
    }
}

#[test]
fn what_a_leader_lacks_is_named_soon_after_its_election() {
    let drawing = natural(&frame(&[&Finished::of(FRONT_PAGE)], 24_200), 900);
    assert!(says(&drawing, "lacks 10 acked records"));
}

#[test]
fn the_number_not_copied_includes_a_record_that_was_just_appended() {
    // Broker 2 stops with 8 records, and a record is sent every 500 ms.
    let front = Finished::of(FRONT_PAGE);
    for (ms, missed) in [(6_950, 5), (7_010, 6), (7_090, 6), (7_400, 6)] {
        let drawing = natural(&frame(&[&front], ms), 1_360);
        assert!(
            says(&drawing, &format!("broker 2: {missed} not copied")),
            "{ms} ms"
        );
    }
}
