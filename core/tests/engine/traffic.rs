//! The `traffic` step: its syntax, its timing among other steps, and the batching of its sends.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::scenario::value::StepOutcome;
use highwater_core::scenario::{Action, from_json, notices, parse, print, to_json};
use highwater_core::sim::compare::{Kind, compare};
use highwater_core::sim::impact::Delivery;
use highwater_core::sim::verdict::Unavailable;
use highwater_core::sim::{self, Run, impact, verdict};
use test_harness::random::Random;

use crate::engine::support::{records, report, run, scenario, times};

fn send_times(run: &Run) -> Vec<u64> {
    times(run, |kind| matches!(kind, EventKind::ProduceCalled { .. }))
}

fn batch_sizes(run: &Run) -> Vec<u64> {
    let calls = &run.last().cluster().producer.calls;
    calls.iter().map(|call| call.batch.count).collect()
}

#[test]
fn every_spelling_prints_as_the_same_step() {
    for text in [
        "traffic every 300ms for 10s",
        "Traffic For 10 seconds, every 0.3 s",
        "then traffic every=300 for=10s",
    ] {
        let scenario = scenario(text);
        assert_eq!(print(&scenario), "then traffic every 300ms for 10s\n");

        let json = to_json(&scenario);
        assert!(json.contains(r#"{"do":"traffic","every":300,"for":10000}"#));
        assert_eq!(from_json(&json), Ok(scenario));
    }
}

#[test]
fn an_error_names_its_line_and_what_was_expected() {
    for (text, message) in [
        (
            "\ntraffic every 0ms for 1s",
            "`0ms`, expected a time from 1ms",
        ),
        ("\ntraffic every 1s", "expected the argument for"),
        ("\ntraffic every 1s for", "nothing, expected a time"),
        ("\ntraffic 1s", "expected every or for"),
        ("\ntraffic every 9s for 1s", "`1s`, expected a time from 9s"),
        ("\ntraffic every 1ms for 24h", "at most 5000 sends"),
        ("\nat 2h traffic every 1h for 23h", "at most 86400s"),
        (
            "traffic every 1ms for 5s\ntraffic every 1s for 1s",
            "`5001`",
        ),
        (
            "set producer.metadata=fresh\ntraffic every 1s for 1s",
            "expected producer.metadata=cached",
        ),
        (
            "\nproduce producer=\"\" timeout=1s seq=1000",
            "expected a name",
        ),
    ] {
        let error = &parse(text).unwrap_err()[0];
        assert_eq!(error.line, 2, "{text}");
        assert!(error.to_string().contains(message), "{text}: {error}");
    }
}

#[test]
fn an_error_in_the_arguments_shows_the_form_and_a_valid_example() {
    for text in [
        "traffic every 500ms for 60s acks=1",
        "traffic every 1s",
        "at 0 traffic every 500ms for 60s\nat 20s traffic off",
        "traffic 2/s for 30s",
        "traffic",
        "repeat 2 after 1s traffic evry 1s for 2s",
    ] {
        let error = &parse(text).unwrap_err()[0];
        let message = error.to_string();
        assert!(
            message.contains("`traffic every TIME for TIME`"),
            "{text}: {message}"
        );
        assert!(scenario(error.usage.unwrap().example()).has_traffic());
    }
    assert_eq!(parse("kil 1").unwrap_err()[0].usage, None);

    let json = |step| highwater_core::scenario::from_json(&format!(r#"{{"steps": [{step}]}}"#));
    let usage = json(r#"{"do": "traffic", "rate": 2}"#).unwrap_err()[0].usage;
    assert!(json(usage.unwrap().example()).unwrap().has_traffic());
}

#[test]
fn traffic_uses_the_default_producer() {
    let old = run("set version=0.10.2 / traffic every 1s for 1s");
    assert_eq!(notices::missing_features(&old.scenario), []);
    assert_eq!(old.last().cluster().producer.calls[0].batch.producer, None);
}

#[test]
fn sends_neither_wait_for_a_step_nor_interrupt_one() {
    let run = run(
        "set client=java / traffic every 70ms for 14s / at 1s restart 1 / then wait 333ms / after 0 check",
    );
    let expected: Vec<u64> = (1..=200).map(|n| n * 70).collect();
    assert_eq!(send_times(&run), expected);
    assert!(
        run.steps
            .iter()
            .all(|step| step.outcome == StepOutcome::Done)
    );
    assert_eq!(
        times(&run, |kind| matches!(kind, EventKind::Step { .. })).len(),
        5
    );
}

#[test]
fn a_later_step_replaces_the_traffic_and_wins_a_tie() {
    for when in ["at 3s", "after 0 wait 3s / after 0"] {
        let run = run(&format!(
            "traffic every 1s for 60s / {when} traffic every 200ms for 500ms"
        ));
        assert_eq!(send_times(&run), [1_000, 2_000, 3_200, 3_400], "{when}");
    }
}

#[test]
fn then_waits_only_for_the_partition_to_settle() {
    let run =
        run("traffic every 100ms for 19s / at 1s stop 3 / at 15s start 3 no-wait / then check");
    let changes = times(&run, |kind| {
        matches!(kind, EventKind::PartitionChanged { .. })
    });
    let rejoined = Millis(*changes.last().unwrap());
    assert!(rejoined > Millis(15_000));
    assert_eq!(
        run.steps[3].began,
        Some(rejoined.plus(run.scenario.settings.settle))
    );
}

#[test]
fn waits_and_the_leader_alias_see_the_traffic() {
    // An idle follower would stay in the ISR, and become the leader.
    let run = run(
        "set client=java / traffic every 1s for 70s / at 5s pause-fetch 2 / then await-isr 1,3 / at 50s stop 1 / at 65s stop leader",
    );
    assert_eq!(run.steps[2].outcome, StepOutcome::Done);
    assert_eq!(run.scenario.steps[4].action, Action::Stop(BrokerId(3)));
}

#[test]
fn a_slow_link_delays_acks_as_on_kafka() {
    let run = report("traffic-slow-link");
    assert_eq!(records(&run, |r| r.acknowledged.is_some()).len(), 120);

    let longest = impact(&run).longest_ack().unwrap().1.length();
    assert!(longest.0.abs_diff(11_900) < 600, "{longest}");
}

#[test]
fn a_batch_ends_when_it_is_full_or_a_plain_send_follows() {
    let run = run(
        "set client=java record.bytes=4096 / at 0 cut producer 1 / at 0 traffic every 100ms for 1s / at 650ms produce / at 2s heal-all",
    );
    assert_eq!(batch_sizes(&run), [4, 2, 1, 4]);
    assert_eq!(records(&run, |r| r.in_final_log && !r.reordered).len(), 11);
}

#[test]
fn a_batch_that_waits_for_its_retry_does_not_grow() {
    let run = run(
        "set retries=9 retry.backoff.ms=1s / at 0 lose-next producer 1 / at 0 traffic every 100ms for 500ms",
    );
    assert_eq!(batch_sizes(&run), [1, 4]);
}

#[test]
fn a_send_keeps_its_time_and_shares_the_deadline_of_its_batch() {
    let run = run(
        "set request.timeout.ms=1s delivery.timeout.ms=3s / at 0 cut producer 1 / at 0 traffic every 1s for 4s",
    );
    let mut waits = Vec::new();
    for write in impact(&run).writes {
        assert_eq!(write.delivery, Delivery::TimedOut);
        let wait = write.ack.unwrap();
        waits.push(wait.start.0..wait.end.unwrap().0);
    }
    assert_eq!(
        waits,
        [1_000..4_000, 2_000..4_000, 3_000..4_000, 4_000..7_000]
    );
}

#[test]
fn runs_that_only_batch_differently_have_the_same_outcome() {
    let [a, b] = [1, 5].map(|limit| run(&format!("set max.in.flight.requests.per.connection={limit} / at 0 slow 3 1 1s / at 0 traffic every 200ms for 4s")));
    assert_ne!(batch_sizes(&a).len(), batch_sizes(&b).len());

    for (a, b) in [(&a, &b), (&b, &a)] {
        let differences = compare((a, &verdict(a)), (b, &verdict(b))).differences;
        assert!(!differences.is_empty());
        assert!(differences.iter().all(|d| d.kind != Kind::Outcome));
    }
}

#[test]
fn two_crashes_lose_nothing_and_leave_writes_stopped() {
    let verdict = verdict(&report("traffic-two-crashes"));
    assert_eq!(verdict.cut_off, None);
    assert_eq!(verdict.lost().count(), 0);
    assert_eq!(
        verdict.unavailable,
        Some(Unavailable::BelowMinIsr { isr: 1, min: 2 })
    );
}

/// Up to five crashes, shutdowns, restarts and pauses in a minute of traffic, with random toggles.
fn random_faults(seed: u64) -> String {
    let mut random = Random::new(seed);
    let mut script = format!(
        "set client=java acks={} min.isr={} unclean.leader.election.enable={} elr={} / at 0 traffic every 500ms for 60s",
        random.pick(&["all", "1", "0"]).unwrap(),
        1 + random.below(3),
        random.once_in(2),
        random.once_in(2),
    );

    let mut at = 0;
    for _ in 0..=random.below(5) {
        at += random.below(15_000);
        let fault = random
            .pick(&["kill", "stop", "restart", "pause-fetch", "freeze"])
            .unwrap();
        script += &format!(" / at {at} {fault} {}", 1 + random.below(3));
    }
    script
}

#[test]
fn random_faults_under_traffic_finish_within_the_limits() {
    let scripts = test_sample::of(0..200).map(random_faults);
    let cut_off: Vec<String> = scripts
        .filter(|script| sim::run(&scenario(script)).cut_off)
        .collect();
    assert!(cut_off.is_empty(), "{cut_off:#?}");
}
