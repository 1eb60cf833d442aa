//! What the three charts say about typical incidents under traffic.

use std::assert_matches;

use highwater_core::kafka::ids::BrokerId;

use super::*;
use crate::side::Side;

const TRAFFIC: &str = "at 0 traffic every 500ms for 40s";

pub(super) fn incident(settings: &str, steps: &str) -> Charts {
    let script = format!("set client=java {settings} / {TRAFFIC} / {steps}");
    charts(&run(&script.replace(" / ", "\n")))
}

/// The labels of a client's chart, as they are drawn if there is room.
pub(super) fn labels(charts: &Charts, panel: Panel) -> Vec<String> {
    let labels = charts.chart(Side::A, panel).unwrap().label_texts.iter();
    labels
        .map(|it| it.wordings[0].replace('\u{a0}', " "))
        .collect()
}

/// The words of each segment of a strip that lasts a second or more.
pub(super) fn lane(charts: &Charts, index: usize) -> Vec<String> {
    let segments = charts.strips(Side::A)[index].segments.iter();
    let lasting = segments.filter(|it| it.to.since(it.from) >= Millis(1_000));
    lasting
        .map(|segment| {
            let facts = segment.facts.iter().map(|fact| fact.in_full());
            facts.collect::<Vec<_>>().join(" / ")
        })
        .collect()
}

/// The numbers in a broker's lane.
pub(super) fn numbers(charts: &Charts, broker: usize) -> Vec<&str> {
    let labels = charts.strips(Side::A)[broker].lag_labels.iter();
    labels.map(|label| label.text.as_str()).collect()
}

fn has_state(segment: &Segment, state: &HwState) -> bool {
    matches!(&segment.state, State::Hw(own, _) if own == state)
}

#[test]
fn a_stalled_follower_blocks_the_hw_and_with_acks_1_only_the_consumer_waits() {
    let charts = incident("acks=1", "at 6.2s pause-fetch 3 / at 22.2s resume-fetch 3");
    assert_eq!(labels(&charts, Panel::Acks), ["acked in 2 ms"]);
    assert_eq!(labels(&charts, Panel::Visibility), ["nothing new for 16 s"]);
    assert_eq!(lane(&charts, 0), ["rising", "waits for broker 3", "rising"]);
    assert_eq!(
        lane(&charts, 3),
        [
            "in sync",
            "stalled, but still in the ISR / blocks the HW",
            "in sync",
        ]
    );
    assert_eq!(numbers(&charts, 3), ["31 not copied", "HW 1 behind"]);
    // The burst after the stall is levelled.
    assert_eq!(
        charts.strips(Side::A)[2].peak_lag(charts.range, charts.range.1),
        1
    );

    let level = charts
        .counts(Side::A, Panel::Visibility)
        .unwrap()
        .at(Millis(20_000));
    assert_eq!((level.counted, level.waiting), (12, 28));
}

#[test]
fn a_removal_that_ends_a_wait_is_named() {
    let charts = incident("replica.lag.time.max.ms=10000", "at 5.2s pause-fetch 2");
    assert!(lane(&charts, 2)[2].starts_with("stalled / left the ISR"));

    let crashed = incident("", "at 5.2s kill 3");
    assert!(lane(&crashed, 3)[1].starts_with("crashed, but still in the ISR / blocks the HW"));
}

#[test]
fn a_former_leader_has_no_lag_until_it_fetches_again() {
    let charts = incident("", "at 8.2s kill 1 / at 30.2s start 1");
    assert_eq!(
        lane(&charts, 0),
        [
            "rising / 3 in sync",
            "no leader",
            "rising / 2 in sync",
            "rising / 3 in sync"
        ]
    );
    let mut words = lane(&charts, 1);
    words.dedup();
    assert_eq!(words, ["leader", "crashed", "in sync"]);
    assert_eq!(numbers(&charts, 1), ["HW 1 behind"]);
    assert_eq!(charts.strips(Side::A)[1].following[0].0.0 / 1_000, 30);
}

#[test]
fn a_follower_that_is_shut_down_falls_behind_and_delays_nobody() {
    let charts = incident("", "at 8.2s stop 3 / at 27.2s start 3");
    assert_eq!(
        lane(&charts, 0),
        [3, 2, 3].map(|n| format!("rising / {n} in sync"))
    );
    assert_eq!(lane(&charts, 3)[1], "shut down");
    assert_eq!(numbers(&charts, 3), ["38 not copied", "HW 1 behind"]);
    assert_matches!(charts.labels(Side::A, Panel::Acks), [Label::Prompt(..)]);
}

#[test]
fn rejected_sends_are_marked_and_never_wait() {
    let settings = "min.isr=3 retries=0 enable.idempotence=false";
    let charts = incident(settings, "at 10.2s stop 3 / at 22.2s start 3");
    assert_eq!(
        labels(&charts, Panel::Acks),
        ["25 rejected", "stopped for 12.5 s"]
    );
    assert_eq!(
        labels(&charts, Panel::Visibility),
        ["25 never readable", "nothing new for 12.5 s"]
    );
    assert_eq!(
        lane(&charts, 0),
        [
            "rising / 3 in sync",
            "2 in sync, 3 required",
            "rising / 3 in sync"
        ]
    );

    let acks = charts.counts(Side::A, Panel::Acks).unwrap();
    assert_eq!(
        (acks.failures.len(), acks.at(Millis(20_200)).waiting),
        (25, 0)
    );
}

#[test]
fn the_hw_rises_below_min_isr_before_kafka_3_7() {
    let lane_of = |version| {
        lane(
            &incident(&format!("acks=1 min.isr=3 {version}"), "at 9s stop 3"),
            0,
        )
    };
    assert_eq!(
        lane_of("kafka.version=3.6"),
        ["rising / 3 in sync", "rising / 2 in sync"]
    );
    assert_eq!(lane_of(""), ["rising / 3 in sync", "2 in sync, 3 required"]);
}

#[test]
fn an_unclean_election_names_the_records_that_its_winner_lacks() {
    let front = charts(&run(FRONT_PAGE));
    assert_eq!(
        labels(&front, Panel::Acks),
        ["10 acked, then lost", "stopped for 15.5 s"]
    );
    assert_eq!(
        labels(&front, Panel::Visibility)[0],
        "10 readable, then lost"
    );
    assert_eq!(
        lane(&front, 0),
        [
            "rising / 3 in sync",
            "rising / 2 in sync",
            "1 in sync, 2 required",
            "no leader",
            "rising / 2 in sync",
            "rising / 3 in sync"
        ]
    );
    assert_eq!(
        lane(&front, 2).last().unwrap(),
        "leader: unclean election / lacks 10 acked records"
    );
    // The lag keeps its last value while there is no leader.
    assert_eq!(front.strips(Side::A)[2].lags.hw.at(Millis(20_000)), 11);

    let losses = &front.counts(Side::A, Panel::Acks).unwrap().losses;
    assert_eq!(
        losses.iter().map(|it| it.ranks.clone()).collect::<Vec<_>>(),
        [Some(8..18)]
    );

    let saved = charts(&run(&FRONT_PAGE.replace("replicas=off", "replicas=on")));
    assert_eq!(
        lane(&saved, 3).last().unwrap(),
        "leader: elected from the ELR"
    );
    assert!(!draws(&saved.svg(Side::A, 930), "chart-lost"));
}

#[test]
fn a_stale_leaders_losses_are_one_shape_and_its_successor_lacks_only_the_first() {
    let charts = incident("acks=1", "at 6.2s isolate 1 / at 28.2s heal 1");
    assert_eq!(
        labels(&charts, Panel::Visibility)[0],
        "44 lost, never readable"
    );
    assert_eq!(
        lane(&charts, 0),
        [
            "rising / 3 in sync",
            "leader cut off / 3 in sync",
            "producer still sends to broker 1 / 2 in sync",
            "rising / 2 in sync",
            "rising / 3 in sync"
        ]
    );
    assert_eq!(
        lane(&charts, 2),
        [
            "in sync",
            "in the ISR",
            "leader / lacks 19 acked records at its election"
        ]
    );
    assert_eq!(numbers(&charts, 2)[0], "19 not copied");

    for panel in [Panel::Acks, Panel::Visibility] {
        let losses = &charts.counts(Side::A, panel).unwrap().losses;
        let shapes: Vec<_> = losses
            .iter()
            .map(|it| (it.records, it.until.0 / 1_000))
            .collect();
        assert_eq!(shapes, [(44, 28)]);
    }
}

#[test]
fn a_producer_sends_to_a_stale_leader_only_until_its_last_send_ends() {
    let periods = |script: &str| -> Vec<(u64, u64)> {
        let charts = charts(&run(&script.replace(" / ", "\n")));
        let sending = HwState::ProducerAtStaleLeader(BrokerId(1));
        let segments = charts.strips(Side::A)[0].segments.iter();
        segments
            .filter(|it| has_state(it, &sending) && it.to.since(it.from) >= Millis(1_000))
            .map(|it| (it.from.0 / 1_000, it.to.0 / 1_000))
            .collect()
    };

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
    let [hw, stale, ..] = charts.strips(Side::A) else {
        panic!("the strips are missing");
    };
    let waiting = HwState::WaitsFor([BrokerId(1)].into_iter().collect());
    let wait = hw
        .segments
        .iter()
        .find(|it| has_state(it, &waiting))
        .unwrap();

    let segment = stale.segment_at(wait.from).unwrap();
    assert_matches!(segment.state, State::Broker(own) if own.blocks_hw);
    assert!(
        segment
            .facts
            .iter()
            .any(|it| it.name == "thinks it still leads")
    );
}

#[test]
fn a_lasting_outage_is_not_labelled_with_an_earlier_shorter_wait() {
    let charts = incident("", "at 8s kill 2 / at 20s kill 3");
    assert_eq!(labels(&charts, Panel::Acks), ["41 failed"]);
    assert_eq!(
        labels(&charts, Panel::Visibility),
        ["40 never readable", "1 waiting"]
    );
}

#[test]
fn an_election_in_the_last_moment_of_a_run_is_named_for_screen_readers() {
    let run = run(include_str!("../../../../../scenarios/four-toggles.hw"));
    let description = charts(&run).describe(Side::A);
    assert!(description.contains("leader: unclean election, lacks 1 acked record"));
}

#[test]
fn with_acks_0_the_producers_line_counts_sends() {
    let charts = incident("acks=0", "at 50s check");
    assert_eq!(
        charts
            .counts(Side::A, Panel::Acks)
            .unwrap()
            .at(Millis(50_000))
            .counted,
        80
    );
    assert_eq!(labels(&charts, Panel::Acks), [""; 0]);
    assert!(draws(
        &charts.svg(Side::A, 900),
        "records sent so far (acks=0)"
    ));
}

#[test]
fn only_an_outage_through_which_the_line_rises_is_shaded() {
    let is_shaded = |steps| draws(&incident("", steps).svg(Side::A, 900), "chart-band");
    assert!(is_shaded("at 10s cut consumer 1 / at 25s heal-all"));
    assert!(!is_shaded("at 10s kill 1"));
    assert!(!is_shaded("at 10s pause-fetch 2 / at 25s resume-fetch 2"));
}

#[test]
fn the_hw_is_not_called_rising_while_nothing_reaches_the_leader() {
    let charts = incident("", "at 10s cut producer 1 / at 25s heal-all");
    assert_eq!(lane(&charts, 0), ["rising", "", "rising"]);
}

#[test]
fn problems_that_a_count_hides_get_a_label() {
    let steps = "at 3.2s pause-fetch 3 / at 6.2s kill 1 / at 7s resume-fetch 3";
    let duplicated = incident("enable.idempotence=false", steps);
    assert!(labels(&duplicated, Panel::Visibility)[0].ends_with(" duplicated"));
}

#[test]
fn the_axes_cover_the_incident() {
    let long = |steps| {
        charts(&run(&format!(
            "set client=java acks=1\ntraffic every 1s for 300s\n{steps}"
        )))
    };
    let late = long("at 195.5s pause-fetch 2\nat 200.5s kill 1");
    assert_eq!(late.range.0, Millis(165_500));
    assert!(
        (Millis(220_000)..Millis(270_000)).contains(&late.range.1),
        "{:?}",
        late.range
    );
    assert_eq!(late.first_count(), 165);
    assert_eq!(labels(&late, Panel::Acks)[0], "5 acked, then lost");

    assert_eq!(late.mark_at(Millis(165_500)), Some(0.0));
    assert_eq!(
        [100_000, 290_000].map(|at| late.mark_at(Millis(at))),
        [None; 2]
    );

    let healthy = long("");
    assert!(healthy.range.0 == Millis(0) && healthy.range.1 >= Millis(299_000));
}

#[test]
fn a_given_range_is_kept() {
    let range = (Millis(0), Millis(200_000));
    let options = TimelineOptions {
        range: Some(range),
        ..TimelineOptions::default()
    };
    let run = run("traffic every 2s for 200s\nat 100s stop 3");
    assert_eq!(
        build(&run, |sources, text| Charts::new(sources, &options, text)).range,
        range
    );
}

#[test]
fn the_number_of_elements_and_points_does_not_grow_with_the_records() {
    let markup = |interval| {
        let script = format!(
            "set client=java acks=1\ntraffic every {interval} for 20s\nat 3s pause-fetch 2\nat 6s kill 1"
        );
        charts(&run(&script)).svg(Side::A, 700).markup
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
    let bars = charts(&run(script));
    assert_eq!(lane(&bars, 0)[0], "waits for broker 3 / 3 in sync");
    assert_eq!(numbers(&bars, 3)[0], "400 not copied");
    assert!(draws(&bars.svg(Side::A, 700), "offsets 1100–1199: 45 s"));

    let counted = charts(&run(&format!("{script}\nat 50s traffic every 1s for 20s")));
    let counts = counted.counts(Side::A, Panel::Visibility).unwrap();
    let levels = [30_000, 46_000].map(|at| counts.at(Millis(at)));
    assert_eq!(
        levels.map(|it| (it.waiting, it.counted)),
        [(100, 0), (0, 100)]
    );
    assert_eq!(
        labels(&counted, Panel::Visibility).last().unwrap(),
        "from the start: offsets 1100–1199"
    );
}

#[test]
fn a_shaded_outage_has_no_second_duration() {
    let charts = incident("", "at 10s cut consumer 1 / at 25s heal-all");
    assert_matches!(charts.labels(Side::A, Panel::Visibility), [Label::Delay(_)]);
    assert_eq!(labels(&charts, Panel::Visibility).len(), 1);
}
