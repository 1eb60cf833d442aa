use highwater_core::kafka::ids::BrokerId;

use super::*;

fn forecast(settings: &str, steps: &str, cut: Option<u64>) -> Option<Forecast> {
    let text = format!("set client=java {settings} / at 0 traffic every 1s for 60s / {steps}");
    let script = Script::parse(&text.replace(" / ", "\n")).expect("a valid script");
    let run = sim::run(script.scenario());
    let wait = match cut {
        Some(ms) => OpenWait {
            service: Service::Writes,
            cut: Some(Millis(ms)),
        },
        None => OpenWait::at_end(&Answer::of(&run))?,
    };
    ForecastSearch::new(&script, &run, wait).finish()
}

fn repairs(settings: &str, steps: &str) -> Vec<Repair> {
    match forecast(settings, steps, None) {
        Some(Forecast::Needs { repairs, .. }) => repairs,
        _ => Vec::new(),
    }
}

#[test]
fn a_repair_has_only_the_steps_that_are_needed() {
    for (settings, steps, expected) in [
        ("", "at 2s stop 2,3", "start 2 | start 3"),
        (
            "min.isr=3",
            "at 2s stop 2 / at 5s pause-fetch 3",
            "start 2, resume-fetch 3",
        ),
        (
            "",
            "at 2s stop 2 / at 3s cut producer 1",
            "heal-link 1 producer",
        ),
        (
            "min.isr=1 elr=off",
            "at 2s stop 2,3 / at 9s kill 1",
            "start 1",
        ),
        (
            "",
            "at 2s kill-controller / at 3s kill 1",
            "start-controller",
        ),
        // A voter's restart brings the controller back.
        (
            "voters=1,2,3 min.isr=1",
            "at 2s kill 1,2",
            "start 1 | start 2",
        ),
        // Whether a repair works depends on the pauses between its steps.
        (
            "",
            "at 1s freeze 3 / at 13s kill 2 / at 13s kill-controller / at 25s stop 1",
            "",
        ),
        // No fault is to blame.
        ("version=3.6 min.isr=4", "at 2s stop 2", ""),
    ] {
        let describe = |repair: &Repair| {
            let actions = repair.steps.iter().flat_map(|step| step.actions());
            let steps: Vec<_> = actions.map(|it| print_action(&it)).collect();
            steps.join(", ").replace(" no-wait", "")
        };
        let found: Vec<_> = repairs(settings, steps).iter().map(describe).collect();
        assert_eq!(found.join(" | "), expected, "{steps}");
    }
}

#[test]
fn the_repair_that_loses_least_is_first() {
    let found = repairs(
        "min.isr=1 unclean=on elr=off",
        "at 2s stop 1 / at 6s stop 3 / at 20s stop 2",
    );
    assert_eq!(found[0].steps, [RepairStep::Restart(BrokerId(2))]);
    assert_eq!(found[0].lost, 0);

    let steps = "at 8.5s stop 2 / at 10.5s wipe 1 / at 25s start 2";
    let found = repairs("version=3.6 rf=2 min.isr=1 retries=0", steps);
    assert_eq!(found[0].steps, [RepairStep::ElectUnclean]);
    assert!(found[0].lost < found[1].lost, "{found:?}");
}

#[test]
fn live_play_is_told_of_the_timer_and_not_of_a_later_step() {
    let alone = forecast("", "at 5.2s pause-fetch 3", Some(6_200));
    let Some(Forecast::Resumes { at, timeout, .. }) = alone else {
        panic!("{alone:?}");
    };
    assert_eq!(
        (at.0 / 1_000, timeout.map(|it| it.setting)),
        (45, Some("replica.lag.time.max.ms"))
    );

    let repaired = forecast(
        "",
        "at 5.2s pause-fetch 3 / at 9s resume-fetch 3",
        Some(6_200),
    );
    assert_eq!(repaired, alone);
}
