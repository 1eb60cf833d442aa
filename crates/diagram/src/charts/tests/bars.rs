//! The bars of a run with few sends, and a lesson's lanes.

use super::*;

/// m2 waits for two paused followers, the leader crashes, and the producer gives up two minutes
/// later.
const LONG_WAIT: &str = "set acks=all client=java / at 0 produce / at 1.4s pause-fetch 2 \
    / at 2.3s pause-fetch 3 / at 3.2s produce / at 4.1s kill 1";

fn lanes(script: &str, incidents: &[IncidentKind], range: (u64, u64)) -> Charts {
    let lanes = Lanes {
        panels: Parts::ALL,
        incidents: incidents.to_vec(),
        range,
    };
    lanes.charts(
        &[Finished::of(script).source()],
        Millis(range.1),
        &Text::english(),
    )
}

#[test]
fn a_few_sends_have_a_bar_each_if_all_fit() {
    let few = natural(&charts(FOUR_TOGGLES), 1_318);
    for words in [
        "m2: 4 ms, then lost",
        "1 acked, then lost",
        "Broker 3: HW 11 ms late",
    ] {
        assert!(says(&few, words), "{words}");
    }

    let eight = charts("repeat 8 after 10ms produce");
    assert!(says(&within(&eight, 1_318, 500), "m8: 4 ms"));
    let low = within(&eight, 1_318, 190);
    assert!(says(&low, "acked in 4 ms") && !says(&low, "m8: 4 ms"));
}

#[test]
fn a_wait_that_fails_or_stays_open_is_named_with_bars_and_with_dots() {
    let charts = charts(LONG_WAIT);
    let bars = natural(&charts, 640);
    assert!(says(&bars, "m2: result unknown after 120 s"));
    assert!(says(&bars, "m2: still not readable after 120 s"));

    let dots = within(&charts, 640, 190);
    assert!(says(&dots, "1 failed, result unknown") && says(&dots, "1 waiting"));
}

#[test]
fn a_run_without_sends_has_placeholders() {
    let drawing = natural(&charts("at 1s check"), 600);
    assert_eq!(find(&drawing, "no record sent").len(), 2);
    assert!(says(&drawing, "no follower's HW lags"));
}

#[test]
fn without_traffic_only_an_outage_is_a_band() {
    let handover = charts("at 0ms produce / at 1s stop 1 / at 5s produce");
    assert_eq!(handover.runs[0].acks.bands, []);
    assert_eq!(charts(FOUR_TOGGLES).runs[0].acks.bands.len(), 1);

    // This one begins after the run's end, when a broker receives the last metadata.
    let late =
        charts("set kafka.version=2.7 metadata.latency=30ms / then config min.insync.replicas=4");
    assert!(says(&natural(&late, 600), "writes stay stopped"));
}

#[test]
fn without_traffic_or_bars_a_long_wait_is_a_band_too() {
    let charts = charts(include_str!("../../../../../scenarios/stalled-follower.hw"));
    let [band] = charts.runs[0].reads.bands[..] else {
        panic!("one band");
    };
    assert_eq!(band.times.1.since(band.times.0).0 / 1_000, 10);
}

#[test]
fn lanes_count_from_their_start_and_have_no_brokers() {
    let charts = lanes(LONG_WAIT, &[], (3_200, 16_200));
    let drawing = natural(&charts, 600);
    assert!(says(&drawing, "0") && says(&drawing, "12 s") && !says(&drawing, "14 s"));
    assert!(
        drawing
            .areas
            .iter()
            .all(|area| area.track != Track::Brokers)
    );

    let labels = [2_200, 3_200, 16_200].map(|at| plain(&charts.time_label(Millis(at))));
    assert_eq!(labels, ["−1 s", "0 ms", "13 s"]);
}

#[test]
fn lanes_keep_the_height_that_lessons_were_written_for() {
    // Two sends, and a lag of each follower.
    let charts = lanes("produce / at 20ms produce / at 2s check", &[], (0, 2_000));
    assert_eq!(natural(&charts, 600).height, 3 * (36 + 2 * 21) + 18);
}

#[test]
fn lanes_show_an_outage_only_if_it_was_chosen() {
    let bands = |incidents| {
        lanes(LONG_WAIT, incidents, (0, 20_000)).runs[0]
            .acks
            .bands
            .len()
    };
    assert_eq!([bands(&[]), bands(&[IncidentKind::Outages])], [0, 1]);
}

#[test]
fn an_incident_without_a_duration_is_a_triangle_at_its_time() {
    let script =
        "set replica.lag.time.max.ms=10s / at 0 pause-fetch 3 / at 1s produce / at 20s check";
    let charts = lanes(script, &[IncidentKind::IsrChange], (0, 20_000));

    let drawing = natural(&charts, 800);
    let (at, _) = charts.runs[0].incidents[0].intervals[0];
    let x = drawing.x_of(charts.fraction(at));
    assert_eq!(
        path(&drawing, "chart-instant"),
        format!("M{x} 20h-5l5 5l5-5z")
    );
    assert!(says(&drawing, "ISR shrinks to {1, 2}"));
}
