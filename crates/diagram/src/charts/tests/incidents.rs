//! The clients' tracks and the ribbons in typical incidents under traffic.

use std::assert_matches;

use super::*;

/// The facts of the producer's track, and of the consumer's.
fn facts(charts: &Charts) -> [Vec<String>; 2] {
    let Tracks { acks, reads, .. } = &charts.runs[0];
    [acks, reads].map(|track| track.describe().into_iter().map(plain).collect())
}

/// The seconds of each band, and the records that it releases.
fn bands(track: &ClientTrack) -> Vec<(u64, u64, Option<u64>)> {
    let seconds = |it: &Band| (it.times.0.0 / 1_000, it.times.1.0 / 1_000, it.released);
    track.bands.iter().map(seconds).collect()
}

fn losses(charts: &Charts, broker: usize) -> Vec<&str> {
    let losses = charts.runs[0].brokers[broker - 1].losses.iter();
    losses.map(|(_, fact)| fact.in_full()).collect()
}

#[test]
fn with_acks_1_a_stalled_follower_delays_only_the_consumer() {
    let charts = incident("acks=1", "at 6.2s pause-fetch 3 / at 22.2s resume-fetch 3");
    assert_eq!(
        facts(&charts),
        [["acked in 2 ms"], ["nothing new for 16 s"]]
    );
    assert_eq!(
        ribbon(&charts, 0),
        ["rising", "stuck: waits for broker 3", "rising"]
    );
    assert_eq!(
        ribbon(&charts, 3),
        ["in sync", "stalled · still in the ISR", "in sync"]
    );
    assert_eq!(bands(&charts.runs[0].acks), []);
    assert_eq!(bands(&charts.runs[0].reads), [(6, 22, Some(32))]);
}

#[test]
fn a_stalled_follower_is_elected_and_the_healthy_one_drops_its_copies() {
    let charts = incident("acks=1", "at 5.2s pause-fetch 2 / at 11.2s kill 1");
    assert_eq!(
        facts(&charts),
        [
            ["11 acked, then lost", "stopped for 8 s"],
            ["11 lost, never readable", "nothing new for 14 s"]
        ]
    );
    assert_eq!(losses(&charts, 2), ["lacks 11 acked records"]);
    assert_eq!(losses(&charts, 3), ["dropped its 11 copies"]);

    let drawing = natural(&charts, 1_300);
    for words in [
        "acked in 2 ms",
        "new leader",
        "dropped its 11 copies",
        "16 waiting records acked",
        "17 waiting records arrive",
    ] {
        assert!(says(&drawing, words), "{words}");
    }
    assert_eq!(path(&drawing, "chart-crosses").matches('M').count(), 11);
}

#[test]
fn a_truncation_of_records_that_are_sent_again_is_no_loss() {
    let charts = incident(
        "",
        "at 5.2s pause-fetch 2 / at 11.2s kill 1 / at 12s resume-fetch 2",
    );
    assert_eq!(losses(&charts, 3), [""; 0]);
}

#[test]
fn a_lost_disk_and_a_handover_to_a_dead_broker_are_named() {
    assert_eq!(
        ribbon(&incident("", "at 5.2s wipe 3"), 3)[2],
        "disk lost · left the ISR"
    );

    let charts = incident("", "at 5.2s kill 2 / at 7.2s stop 1");
    assert_eq!(ribbon(&charts, 2)[2], "elected, but cannot lead · crashed");
    let led = ribbon(&incident("", "at 5.2s kill 1"), 1);
    assert!(!led.concat().contains("elected"), "{led:?}");
}

#[test]
fn neighbours_with_room_only_for_the_same_word_say_it_once() {
    let charts = incident("", "at 5.2s kill 3");
    for width in (320..1_400).step_by(40) {
        assert!(
            find(&natural(&charts, width), "crashed").len() <= 1,
            "{width}"
        );
    }
}

#[test]
fn a_removal_that_ends_a_wait_is_named() {
    let charts = incident("replica.lag.time.max.ms=10000", "at 5.2s pause-fetch 2");
    assert_eq!(ribbon(&charts, 2)[2], "stalled · left the ISR");
    assert_eq!(
        ribbon(&incident("", "at 5.2s kill 3"), 3)[1],
        "crashed · still in the ISR"
    );
}

#[test]
fn a_leaders_crash_stops_both_clients_until_the_election() {
    let charts = incident("", "at 8.2s kill 1 / at 30.2s start 1");
    assert_eq!(
        ribbon(&charts, 0),
        [
            "rising · 3 in sync",
            "stuck: no leader",
            "rising · 2 in sync",
            "rising · 3 in sync"
        ]
    );
    let turns: Vec<u64> = charts.runs[0]
        .brokers
        .iter()
        .flat_map(Ribbon::turning_points)
        .map(|at| at.0 / 1_000)
        .collect();
    let [(from, to, released)] = bands(&charts.runs[0].acks)[..] else {
        panic!("one band");
    };
    assert_eq!(turns, [from, to, to]);
    assert!(released > Some(10));
}

#[test]
fn a_follower_that_is_shut_down_delays_nobody() {
    let charts = incident("", "at 8.2s stop 3 / at 27.2s start 3");
    assert_eq!(
        ribbon(&charts, 0),
        [3, 2, 3].map(|n| format!("rising · {n} in sync"))
    );
    assert_eq!(ribbon(&charts, 3)[1], "shut down");
    assert_matches!(charts.runs[0].acks.labels[..], [Label::Prompt(..)]);
    assert_eq!(path(&natural(&charts, 900), "chart-band"), "");
}

#[test]
fn rejected_sends_are_marked_and_never_wait() {
    let settings = "min.isr=3 retries=0 enable.idempotence=false";
    let charts = incident(settings, "at 10.2s stop 3 / at 22.2s start 3");
    assert_eq!(
        facts(&charts),
        [
            ["25 rejected", "stopped for 12.5 s"],
            ["25 never readable", "nothing new for 12.5 s"]
        ]
    );
    assert_eq!(ribbon(&charts, 0)[1], "stuck: 2 in sync, 3 required");
    assert_eq!(charts.runs[0].acks.failures.len(), 25);
    assert_eq!(bands(&charts.runs[0].acks), [(10, 22, None)]);
}

#[test]
fn the_hw_rises_below_min_isr_before_kafka_3_7() {
    let second = |version| {
        let charts = incident(&format!("acks=1 min.isr=3 {version}"), "at 9s stop 3");
        ribbon(&charts, 0).remove(1)
    };
    assert_eq!(second("kafka.version=3.6"), "rising · 2 in sync");
    assert_eq!(second(""), "stuck: 2 in sync, 3 required");
}

#[test]
fn an_unclean_election_names_the_records_that_its_winner_lacks() {
    let front = charts(FRONT_PAGE);
    assert_eq!(
        facts(&front),
        [
            ["10 acked, then lost", "stopped for 15.5 s"],
            ["10 readable, then lost", "nothing new for 15.5 s"]
        ]
    );
    assert_eq!(
        ribbon(&front, 2)[1..],
        ["shut down", "restarted", "leader: unclean election"]
    );
    assert_eq!(losses(&front, 2), ["lacks 10 acked records"]);
    assert_eq!(
        [1, 3].map(|id| losses(&front, id)),
        [["dropped its 10 copies"]; 2]
    );

    let saved = charts(&FRONT_PAGE.replace("replicas=off", "replicas=on"));
    assert_eq!(
        ribbon(&saved, 3).last().unwrap(),
        "leader: elected from the ELR"
    );
    assert!(!natural(&saved, 930).markup().contains("chart-loss"));
}

#[test]
fn a_stale_leaders_losses_are_one_band_and_its_successor_lacks_only_the_first() {
    let charts = incident("acks=1", "at 6.2s isolate 1 / at 28.2s heal 1");
    assert_eq!(facts(&charts)[1][0], "44 lost, never readable");
    assert_eq!(
        ribbon(&charts, 0)[1..3],
        [
            "stuck: leader cut off",
            "stuck: producer still sends to broker 1"
        ]
    );
    assert_eq!(
        losses(&charts, 2),
        ["lacks 19 acked records at its election"]
    );
    assert_eq!(losses(&charts, 1), ["dropped its 44 copies"]);
    assert_eq!(charts.runs[0].acks.losses().count(), 1);
}

/// The seconds of each period in which the HW is in `state` for a second or more.
fn hw_periods(charts: &Charts, state: &HwState) -> Vec<(u64, u64)> {
    let has_state = |it: &Segment| matches!(&it.state, State::Hw(own, _) if own == state);
    let segments = charts.runs[0].lag.hw.segments.iter();
    segments
        .filter(|it| has_state(it) && it.to.since(it.from) >= Millis(1_000))
        .map(|it| (it.from.0 / 1_000, it.to.0 / 1_000))
        .collect()
}

#[test]
fn a_producer_sends_to_a_stale_leader_only_until_its_last_send_ends() {
    let sending = HwState::ProducerAtStaleLeader(BrokerId(1));
    let periods = |script| hw_periods(&charts(script), &sending);

    // Broker 2 is elected at 10 s, and the request times out after 30 s.
    let unanswered = "at 1.2s blackhole 1 / at 3s produce / at 90s check";
    assert_eq!(periods(unanswered), [(10, 33)]);

    // The time between two sends is no pause, but the end of the traffic is.
    let acked = "set acks=1 / at 0 traffic every 500ms for 20s / at 1.2s isolate 1 / at 90s check";
    assert_eq!(periods(acked), [(10, 20)]);

    // The new leader's HW rises once in between, when broker 3 leaves the ISR.
    let interrupted = "set min.isr=1 / at 1ms produce / at 25ms freeze 1 / at 5.7s blackhole 3 \
        / at 6.5s produce";
    assert_eq!(periods(interrupted), [(10, 13), (13, 36)]);
}

#[test]
fn a_stale_leader_blocks_the_hw_of_its_successor() {
    let steps = "at 5s hold-metadata 1 / at 6.2s reassign 2,1,3 / at 7.2s elect preferred \
        / at 8.2s cut producer 1";
    let charts = incident("", steps);
    let (from, _) = hw_periods(
        &charts,
        &HwState::WaitsFor([BrokerId(1)].into_iter().collect()),
    )[0];

    let stale = charts.runs[0].brokers[0].segment_at(Millis((from + 1) * 1_000));
    let segment = stale.unwrap();
    assert_matches!(segment.state, State::Broker(own) if own.blocks_hw);
    assert_eq!(
        segment.facts.last().unwrap().in_full(),
        "thinks it still leads"
    );
}

#[test]
fn a_lasting_outage_is_not_labelled_with_an_earlier_shorter_wait() {
    let [acks, reads] = facts(&incident("", "at 8s kill 2 / at 20s kill 3"));
    assert_eq!(acks, ["41 failed", "writes stay stopped"]);
    assert_eq!(reads[..2], ["40 never readable", "1 waiting"]);
}

#[test]
fn an_election_in_the_last_moment_of_a_run_is_named_for_screen_readers() {
    let description = charts(FOUR_TOGGLES).describe(None, &Text::english());
    assert!(description.contains("leader: unclean election, lacks 1 acked record"));
}

#[test]
fn with_acks_0_the_producers_dots_are_sends() {
    let charts = incident("acks=0", "at 50s check");
    assert_eq!(charts.runs[0].acks.dots.len(), 80);
    assert_eq!(facts(&charts)[0], [""; 0]);
    let drawing = natural(&charts, 900);
    assert!(says(&drawing, "acks=0") && says(&drawing, "sent, no ack requested"));
    assert!(says(&within(&charts, 900, 0), "sent, no ack requested"));
}

#[test]
fn a_consumer_that_is_cut_off_has_no_dot_until_it_reads_again() {
    let inside = |charts: &Charts| {
        let reads = &charts.runs[0].reads;
        let (from, to) = reads.bands[0].times;
        let band = from.plus(Millis(100))..to.since(Millis(100));
        reads.dots.iter().filter(|it| band.contains(&it.at)).count()
    };
    assert_eq!(
        inside(&incident("", "at 7.2s isolate 1 / at 42.2s heal 1")),
        0
    );

    let charts = incident("", "at 10s cut consumer 1 / at 25s heal-all");
    let reads = &charts.runs[0].reads;
    assert!(inside(&charts) == 0 && reads.bands[0].released >= Some(30));
    assert_matches!(reads.labels[..], [Label::Delay(_)]);
    assert_eq!(facts(&charts)[1].len(), 1);
}

#[test]
fn the_hw_is_not_called_rising_while_nothing_reaches_the_leader() {
    let charts = incident("", "at 10s cut producer 1 / at 25s heal-all");
    assert_eq!(ribbon(&charts, 0), ["rising", "", "rising"]);
}

#[test]
fn a_duplicate_has_a_label_and_a_mark() {
    let steps = "at 3.2s pause-fetch 3 / at 6.2s kill 1 / at 7s resume-fetch 3";
    let charts = incident("enable.idempotence=false", steps);
    assert!(facts(&charts)[1][0].ends_with(" duplicated"));

    let drawing = natural(&charts, 1_300);
    assert!(says(&drawing, "a resent batch is appended again"));
    assert_ne!(path(&drawing, "chart-instant"), "");
}

#[test]
fn the_time_axis_covers_the_incident_unless_it_is_given() {
    let long = |steps| {
        Finished::of(&format!(
            "set acks=1 client=java / traffic every 1s for 300s / {steps}"
        ))
    };
    let text = Text::english();
    let finished = long("at 195.5s pause-fetch 2 / at 200.5s kill 1");
    let late = finished.charts(&text);
    assert_eq!(late.range.0, Millis(165_500));
    assert!((220_000..270_000).contains(&late.range.1.0));
    assert_eq!(facts(&late)[0][0], "5 acked, then lost");
    assert_eq!(
        [100_000, 165_500, 290_000].map(|at| late.mark_at(Millis(at))),
        [None, Some(0.0), None]
    );

    assert!(natural(&late, 700).markup().contains("the run ends at 3"));

    let healthy = long("").charts(&text);
    assert!(!natural(&healthy, 700).markup().contains("the run ends"));
    assert!(healthy.range.0 == Millis(0) && healthy.range.1 >= Millis(299_000));

    let range = (Millis(0), Millis(200_000));
    let options = TimelineOptions {
        range: Some(range),
        ..TimelineOptions::default()
    };
    assert_eq!(
        Charts::new(&[finished.source()], &options, &text).range,
        range
    );
}

#[test]
fn the_number_of_elements_and_points_does_not_grow_with_the_records() {
    let markup = |interval| {
        let script = format!(
            "set client=java acks=1 / traffic every {interval} for 20s / at 3s pause-fetch 2 / at 6s kill 1"
        );
        natural(&charts(&script), 700).markup()
    };
    let [few, many] = ["100ms", "20ms"].map(markup);
    assert!(many.matches('<').count() <= few.matches('<').count() + 4);
    assert!(
        many.len() < 2 * few.len(),
        "{} and {}",
        few.len(),
        many.len()
    );
}

#[test]
fn a_start_sections_waiting_records_are_named_by_their_offsets() {
    let script = include_str!("../../../../i18n/tests/posts/400-behind.hw");
    let bars = charts(script);
    assert_eq!(ribbon(&bars, 0)[0], "stuck: waits for broker 3");
    assert!(says(&natural(&bars, 700), "offsets 1100–1199: 45 s"));

    let dots = charts(&format!("{script}\nat 50s traffic every 1s for 20s"));
    let first = dots.runs[0].reads.dots[0];
    assert_eq!((first.at.0 / 1_000, first.records), (45, 100));
    assert_eq!(
        facts(&dots)[1].last().unwrap(),
        "from the start: offsets 1100–1199"
    );
}

#[test]
fn the_ribbons_are_in_the_order_of_the_clusters_zones() {
    let script = "set broker.rack=1:a,2:b,3:a\ntraffic every 1s for 12s";
    let parsed = highwater_core::scenario::Script::parse(script).unwrap();
    let charts = charts(script).in_zone_order(parsed.placement());
    let order = charts.runs[0].brokers.iter().map(|it| it.broker.unwrap().0);
    assert_eq!(order.collect::<Vec<_>>(), [1, 3, 2]);
}
