//! The timeouts in the plot, and the room that the plot takes.

use super::live::frame;
use super::*;

const STALL: &str = "at 5.2s pause-fetch 3 / at 60s check";
const LAG_LIMIT: &str = "replica.lag.time.max.ms = 30 s";
const STUCK: &str = "no HW lag grows while the leader's HW is stuck";

/// The setting, the start, the deadline and the end of each bracket, in tenths of a second.
fn brackets(charts: &Charts) -> Vec<(&str, [u64; 3])> {
    let all = charts.runs[0].lag.brackets.iter().map(|it| it.countdown);
    all.map(|it| {
        let times = [it.start, it.deadline(), it.noticed];
        (it.timeout.setting, times.map(|at| at.0 / 100))
    })
    .collect()
}

#[test]
fn the_lag_limit_counts_from_the_last_fetch_and_ends_at_the_next_check() {
    let charts = incident("", STALL);
    assert_eq!(
        brackets(&charts),
        [("replica.lag.time.max.ms", [50, 350, 450])]
    );

    let drawing = natural(&charts, 1_100);
    assert!(says(&drawing, LAG_LIMIT) && says(&drawing, "next check") && !says(&drawing, STUCK));
}

#[test]
fn a_session_counts_from_the_last_heartbeat() {
    let charts = incident("", "at 9.2s kill 1");
    let [("broker.session.timeout.ms", [start, deadline, end])] = brackets(&charts)[..] else {
        panic!("one bracket");
    };
    assert_eq!([start, deadline], [80, 170]);
    assert_eq!(end / 10, charts.runs[0].acks.bands[0].times.1.0 / 1_000);
}

#[test]
fn sessions_that_expire_together_have_one_bracket() {
    let steps = "at 9.1s stop 3 / at 20.1s kill 2 / at 21.8s kill 1 / at 25s start 2 no-wait";
    let charts = incident("acks=1 min.isr=3 unclean=true elr=off", steps);
    assert_eq!(brackets(&charts).len(), 1);
}

#[test]
fn a_timeout_that_ends_no_wait_has_no_bracket() {
    assert_eq!(
        brackets(&incident(
            "",
            "at 5.2s pause-fetch 3 / at 25s resume-fetch 3"
        )),
        []
    );
    assert_eq!(brackets(&incident("", "at 5s stop 3")), []);
}

#[test]
fn a_short_bracket_has_its_label_beside_it_and_none_lies_on_an_area() {
    let short = incident("replica.lag.time.max.ms=2750", "at 5.2s pause-fetch 3");
    assert!(says(
        &natural(&short, 700),
        "replica.lag.time.max.ms = 2.75 s"
    ));

    let rising = incident("acks=1", STALL);
    assert!(!says(&within(&rising, 1_100, 200), LAG_LIMIT));
}

#[test]
fn live_play_has_a_bracket_once_its_timeout_has_ended_the_wait() {
    let finished = Finished::of(&traffic("", "at 9.2s kill 1"));
    let counts = [16_000, 19_000].map(|ms| brackets(&frame(&[&finished], ms)).len());
    assert_eq!(counts, [0, 1]);
}

#[test]
fn a_plot_with_only_the_usual_lag_keeps_its_least_height() {
    let healthy = incident("", "at 50s check");
    let plot = |charts: &Charts| within(charts, 1_100, 320).areas[2].y.len();
    assert!(plot(&healthy) + 40 < plot(&incident("", STALL)));
    assert!(says(
        &natural(&healthy, 1_100),
        "learns the HW one fetch late"
    ));
}
