//! The two series in a follower's lane, and the words around them.

use std::assert_matches;

use highwater_core::kafka::ids::BrokerId;

use super::incidents::{incident, lane, numbers};
use super::layout::{toggle_combinations, traffic};
use super::*;
use crate::side::Side;

/// The left edge of the first text that ends in `word`.
fn place_of(drawing: &ChartDrawing, word: &str) -> Option<i32> {
    let mut texts = drawing.texts.iter();
    let text = texts.find(|it| drawing.markup[it.bytes.clone()].contains(&format!("{word}<")))?;
    Some(text.x.start)
}

#[test]
fn on_the_front_page_a_leader_lacks_the_acked_records_that_it_had_not_copied() {
    let mut compared = 0;
    for toggles in toggle_combinations() {
        let charts = charts(&traffic(&toggles));
        for strip in charts.strips(Side::A) {
            let lack = strip.segments.iter().find_map(|it| match it.state {
                State::Broker(state) => state.lack.filter(|lack| lack.are_all_acked),
                State::Hw(..) => None,
            });
            let Some(lack) = lack else { continue };

            let label = &strip.lag_labels[0];
            assert_matches!(label.place, LagPlace::NotCopied { .. }, "{toggles}");
            assert_eq!(label.records, lack.records, "{toggles}");
            assert!(draws(&charts.svg(Side::A, 1_100), &label.text), "{toggles}");
            compared += 1;
        }
    }
    assert!(compared >= 8, "{compared}");
}

#[test]
fn a_lag_that_is_too_brief_to_be_drawn_does_not_set_the_scale() {
    // The waiting sends reach the re-elected leader in one burst, which the followers copy at once.
    for unclean in [true, false] {
        let charts = charts(&traffic(&format!(
            "elr=off unclean.leader.election.enable={unclean}"
        )));
        assert_eq!(charts.axes().lag, 20, "{unclean}");
    }

    let stalled = incident("acks=1", "at 6.2s pause-fetch 3 / at 22.2s resume-fetch 3");
    assert_eq!(stalled.axes().lag, 31);
}

#[test]
fn a_stalled_followers_backlog_stays_until_its_election() {
    let charts = incident("acks=1", "at 5.2s pause-fetch 2 / at 11.2s kill 1");
    let lags = &charts.strips(Side::A)[2].lags;
    assert_eq!(
        [lags.hw.at(Millis(18_000)), lags.leo.at(Millis(18_000))],
        [0, 11]
    );
    assert_eq!(numbers(&charts, 2), ["11 not copied", "HW 1 behind"]);
    assert_eq!(
        lane(&charts, 2).last().unwrap(),
        "leader / lacks 11 acked records"
    );
}

#[test]
fn a_fault_is_named_where_it_begins() {
    let charts = incident("acks=1", "at 4301ms pause-fetch 2 / at 7301ms kill 1");
    for (width, height) in [(340, 200), (676, 134), (700, 300), (1_100, 300)] {
        let drawing = charts.svg_within(Side::A, width, height);
        let start = drawing.plots[1].x_of(charts.fraction(Millis(4_301)));
        let word = place_of(&drawing, "stalled").expect("the fault's word");
        assert!((0..=6).contains(&(word - start)), "{width} px");
    }
}

#[test]
fn a_restarted_broker_says_so_until_it_rejoins() {
    let front = charts(&run(FRONT_PAGE));
    assert_eq!(lane(&front, 3)[..3], ["in sync", "shut down", "restarted"]);
    assert_eq!(lane(&front, 3).last().unwrap(), "in sync");
}

#[test]
fn a_hw_that_rises_in_steps_is_slowed() {
    let charts = charts(&run(
        "set client=java\nat 0 slow-fetch 2,3 800ms\nat 0 traffic every 500ms for 20s\nat 5100ms kill 1",
    ));
    let both = [BrokerId(2), BrokerId(3)].into_iter().collect();
    let segment = charts.strips(Side::A)[0].segment_at(Millis(4_000)).unwrap();
    assert_eq!(segment.state, State::Hw(HwState::SlowedBy(both), Some(3)));
    assert!(draws(&charts.svg(Side::A, 1_600), "slowed by B2, B3"));

    let steps = "at 2s slow-fetch 3 3s / at 15s pause-fetch 3 / at 30s resume-fetch 3";
    let then_stalled = lane(&incident("acks=1", steps), 0);
    assert_eq!(
        then_stalled[1..3],
        ["slowed by broker 3", "waits for broker 3"]
    );
}

#[test]
fn the_hw_lane_counts_a_shrinking_isr() {
    let charts = charts(&run(include_str!(
        "../../../../i18n/tests/posts/isr-3-2-1.hw"
    )));
    for width in [360, 700, 1_100] {
        let drawing = charts.svg(Side::A, width);
        let places = ["3 in sync", "2 in sync"].map(|word| place_of(&drawing, word));
        assert!(places[0].is_some() && places[0] < places[1], "{width} px");
        assert!(draws(&drawing, ">1 in sync"), "{width} px");
    }
}

#[test]
fn a_backlog_beyond_the_axis_is_labelled_with_its_value_at_the_edge() {
    let options = TimelineOptions {
        range: Some((Millis(0), Millis(15_200))),
        ..TimelineOptions::default()
    };
    let run = run("set client=java\ntraffic every 500ms for 40s\nat 5.2s stop 3");
    let charts = build(&run, |sources, text| Charts::new(sources, &options, text));
    assert_eq!(numbers(&charts, 3)[0], "20 not copied");
}

#[test]
fn a_low_lane_keeps_the_lack_the_fault_and_the_backlog() {
    let drawing = charts(&run(FRONT_PAGE)).svg_within(Side::A, 1_400, 100);
    assert!(drawing.plots[1].y.len() < 4 * 20);
    for word in ["lacks 10 acked records", "shut down", "10 not copied"] {
        assert!(draws(&drawing, word), "{word}");
    }
}

#[test]
fn an_incident_without_a_duration_is_a_triangle_at_its_time() {
    let lanes = Lanes {
        panels: Parts::ALL,
        incidents: vec![IncidentKind::IsrChange],
        range: (0, 20_000),
    };
    let run =
        run("set replica.lag.time.max.ms=10s\nat 0 pause-fetch 3\nat 1s produce\nat 20s check");
    let charts = build(&run, |sources, text| {
        lanes.charts(sources, Millis(20_000), text)
    });

    let drawing = charts.svg(Side::A, 800);
    let (at, _) = charts.sides[0].incidents[0].intervals[0];
    let x = drawing.plots[0].x_of(charts.fraction(at));
    let triangle = format!(r#"chart-instant" d="M{x} 20h-5l5 5l5-5z""#);
    assert!(draws(&drawing, "ISR shrinks") && draws(&drawing, &triangle));
}
