//! The lines, areas and words of the plot.

use super::layout::{front_page_with, toggle_combinations};
use super::*;

fn words(charts: &Charts) -> Vec<&str> {
    charts.runs[0].lag.describe()
}

fn follower(charts: &Charts, broker: usize) -> &Follower {
    &charts.runs[0].lag.followers[broker - 1]
}

fn harms(charts: &Charts, broker: usize) -> Vec<Harm> {
    let areas = follower(charts, broker).areas.iter();
    areas.map(|(_, harm)| *harm).collect()
}

/// The values of a broker's drawn HW lag.
fn hw_lags(charts: &Charts, broker: usize) -> Vec<u64> {
    let changes = follower(charts, broker).lags.hw.changes().iter();
    changes.map(|(_, value)| *value).collect()
}

#[test]
fn an_area_is_amber_in_the_isr_grey_outside_it_and_red_once_lost() {
    let left = incident(
        "acks=1 replica.lag.time.max.ms=10000",
        "at 5.2s pause-fetch 2",
    );
    assert_eq!(harms(&left, 2), [Harm::InIsr, Harm::None]);

    let elected = incident("acks=1", "at 5.2s pause-fetch 2 / at 11.2s kill 1");
    assert_eq!(harms(&elected, 2), [Harm::Lost]);
    assert_eq!(words(&elected)[0], "broker 2: 11 not copied");

    // Most of what broker 3 lacks survives the election.
    let further = incident(
        "acks=1",
        "at 2.2s stop 3 / at 9.2s pause-fetch 2 / at 11.2s kill 1",
    );
    assert_eq!(
        [2, 3].map(|id| harms(&further, id)),
        [[Harm::Lost], [Harm::None]]
    );
}

#[test]
fn equal_areas_share_a_label() {
    let charts = incident("acks=1", "at 6.2s isolate 1 / at 28.2s heal 1");
    assert_eq!(charts.runs[0].lag.backlogs.len(), 1);
    assert!(says(
        &natural(&charts, 1_300),
        "brokers 2 and 3: 19 not copied"
    ));
    assert!(says(&natural(&charts, 700), "B2, B3: 19 not copied"));
}

#[test]
fn on_the_front_page_a_leader_lacks_the_acked_records_that_it_had_not_copied() {
    let mut compared = 0;
    for toggles in toggle_combinations() {
        let charts = charts(&front_page_with(&toggles));
        for ribbon in &charts.runs[0].brokers {
            let mut lacks = ribbon
                .segments
                .iter()
                .filter_map(|it| it.state.broker()?.lack);
            let Some(lack) = lacks.find(|lack| lack.are_all_acked) else {
                continue;
            };

            let backlog = &charts.runs[0].lag.backlogs[0];
            assert_eq!(
                (backlog.records, backlog.harm),
                (lack.records, Harm::Lost),
                "{toggles}"
            );
            assert!(
                says(&natural(&charts, 1_100), &backlog.wordings[0]),
                "{toggles}"
            );
            compared += 1;
        }
    }
    assert!(compared >= 8, "{compared}");
}

#[test]
fn the_scale_is_round_and_ignores_a_lag_that_is_too_brief_to_be_drawn() {
    // The waiting sends reach the re-elected leader in one burst, which the followers copy at once.
    assert_eq!(charts(&front_page_with("elr=off")).axes().lag, 20);
    let stalled = incident("acks=1", "at 6.2s pause-fetch 3 / at 22.2s resume-fetch 3");
    assert_eq!(stalled.axes().lag, 40);
    assert_eq!(charts(FOUR_TOGGLES).axes().lag, 4);
}

#[test]
fn a_replica_outside_the_isr_is_cut_at_the_top_and_its_label_gives_the_count() {
    let charts = incident("", "at 2.2s stop 3");
    assert_eq!(charts.axes().lag, 20);
    let backlog = &charts.runs[0].lag.backlogs[0];
    assert!(backlog.records > 20 && says(&natural(&charts, 1_100), &backlog.wordings[0]));
}

#[test]
fn a_former_leader_has_no_lag_until_it_fetches_again() {
    let charts = incident("", "at 8.2s kill 1 / at 30.2s start 1");
    assert_eq!(follower(&charts, 1).following[0].0.0 / 1_000, 30);
    assert_eq!(charts.runs[0].lag.backlogs, []);
}

#[test]
fn a_followers_line_goes_on_dashed_while_it_is_down() {
    let charts = incident("", "at 8.2s stop 3 / at 27.2s start 3");
    assert_eq!(follower(&charts, 3).lags.hw.at(Millis(27_100)), 39);
    assert_eq!(
        words(&charts),
        ["broker 3: 38 not copied", "learns the HW one fetch late"]
    );

    let drawing = natural(&charts, 1_000);
    let start = path(&drawing, "chart-broker-3 chart-dashed")[1..]
        .split('.')
        .next();
    let x: i32 = start.unwrap().parse().unwrap();
    assert!((x - drawing.x_of(charts.fraction(Millis(8_200)))).abs() <= 1);
}

#[test]
fn a_steady_lag_of_one_record_is_level_and_equal_lines_are_2_px_apart() {
    for interval in ["250ms", "400ms", "500ms"] {
        let charts = charts(&format!("repeat 40 after {interval} produce"));
        assert_eq!(hw_lags(&charts, 2).iter().sum::<u64>(), 1, "{interval}");

        let drawing = natural(&charts, 1_000);
        let [a, b] = [2, 3].map(|id| {
            let line = path(&drawing, &format!("chart-line chart-broker-{id}"));
            line.rsplit(' ').next().unwrap().parse::<f64>().unwrap()
        });
        assert!((a - b - 2.0).abs() < 0.01, "{interval}");
    }
}

#[test]
fn a_flat_lag_under_a_stuck_hw_is_explained() {
    let note = "no HW lag grows while the leader's HW is stuck";
    let stall = "at 5.2s pause-fetch 2 / at 30s resume-fetch 2";
    assert!(says(&natural(&incident("", stall), 1_000), note));
    assert!(!words(&incident("acks=1", stall)).contains(&note));
}

#[test]
fn a_hw_that_rises_in_steps_is_slowed_and_not_stuck() {
    let steps = "at 2s slow-fetch 3 3s / at 15s pause-fetch 3 / at 30s resume-fetch 3";
    assert_eq!(
        ribbon(&incident("acks=1", steps), 0)[1..3],
        ["slowed by broker 3", "stuck: waits for broker 3"]
    );
    assert_eq!(
        ribbon(&incident("acks=1", "at 0 slow-fetch 3 200ms"), 0),
        ["rising"]
    );
}

#[test]
fn the_hws_ribbon_counts_a_shrinking_isr() {
    let charts = charts(include_str!("../../../../i18n/tests/posts/isr-3-2-1.hw"));
    let texts: Vec<String> = natural(&charts, 1_100).texts.iter().map(content).collect();
    let place = |n| {
        texts
            .iter()
            .position(|it| it.contains(&format!("{n} in sync")))
    };
    assert!(place(2).is_some() && place(2) < place(1), "{texts:?}");
}

#[test]
fn a_backlog_beyond_the_axis_is_labelled_with_its_value_at_the_edge() {
    let options = TimelineOptions {
        range: Some((Millis(0), Millis(15_200))),
        ..TimelineOptions::default()
    };
    let finished = Finished::of(&traffic("", "at 5.2s stop 3"));
    let charts = Charts::new(&[finished.source()], &options, &Text::english());
    assert_eq!(words(&charts)[0], "broker 3: 20 not copied");
}
