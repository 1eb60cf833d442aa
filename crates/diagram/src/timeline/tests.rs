use highwater_core::kafka::broker::Process;
use highwater_core::kafka::event::EventKind;
use highwater_core::scenario::parse;
use highwater_core::sim;
use highwater_i18n::Text;
use test_harness::random;

use super::*;
use crate::charts::{Charts, Frame};
use crate::side::Side;
use crate::steps::Steps;
use crate::view::{Source, TimelineOptions};
use highwater_summary::Analysis;

const FOUR_TOGGLES: &str = include_str!("../../../../scenarios/four-toggles.hw");

fn run(script: &str) -> Run {
    sim::run(&parse(script).expect("a valid script"))
}

fn summary(run: &Run) -> Summary {
    Analysis::of(run).summary
}

fn timeline(run: &Run, until: Option<Instant>) -> Timeline {
    Timeline::new(
        run,
        &sim::verdict(run),
        &sim::impact(run),
        &summary(run),
        until,
    )
}

fn views(runs: &[&Run], until: Option<Instant>) -> (Steps, Charts) {
    let timelines: Vec<_> = runs.iter().map(|run| timeline(run, until)).collect();
    let indexes: Vec<_> = runs.iter().map(|run| summary(run).index).collect();
    let pairs = runs.iter().zip(&timelines).zip(&indexes);
    let sources: Vec<_> = pairs
        .map(|((run, timeline), index)| Source {
            run,
            index,
            timeline,
            name: String::new(),
        })
        .collect();
    let (options, text) = (TimelineOptions::default(), Text::english());
    (
        Steps::new(&sources, &options, &text),
        Charts::new(&sources, &options, &text),
    )
}

/// The rows as lines such as `4 | ✓ m1 acked in 4 ms`.
fn lines(run: &Run, until: Option<Instant>) -> Vec<String> {
    let (steps, text) = (views(&[run], until).0, Text::english());
    let lines = steps.rows().map(|row| {
        let gap = row.gap.as_ref().map_or("", |gap| &gap.text);
        format!("{} | {gap} {}", row.at, row.sides[0].describe(&text)).replace('\u{a0}', " ")
    });
    lines.collect()
}

#[track_caller]
fn assert_says(lines: &[String], at: u64, phrase: &str) {
    let found = lines
        .iter()
        .any(|line| line.starts_with(&format!("{at} |")) && line.contains(phrase));
    assert!(found, "no {phrase:?} at {at} ms in\n{}", lines.join("\n"));
}

fn random_runs() -> impl Iterator<Item = (u64, Run)> {
    test_sample::of(0..120).map(|seed| {
        (
            seed,
            sim::run_watched(&random::scenario(seed), 3_000, &mut |_, _| {}),
        )
    })
}

#[test]
fn lags_and_faults_match_the_simulators_states() {
    let mut lagging = 0;
    for (seed, run) in random_runs() {
        let timeline = timeline(&run, None);
        let edges = timeline
            .spans
            .iter()
            .flat_map(|span| [span.start, span.end.unwrap_or(run.end).since(Millis(1))]);
        let times: std::collections::BTreeSet<_> = edges.filter(|at| *at < run.end).collect();
        for at in times {
            let state = run.at(Instant::end_of(at));
            let (cluster, partition) = (state.cluster(), &state.cluster().controller.partition);
            let leader = partition
                .leader
                .and_then(|id| cluster.broker(id))
                .filter(|broker| broker.leader().is_some());
            for broker in timeline.brokers.iter().filter_map(|id| cluster.broker(*id)) {
                let mut expected = Vec::new();
                if !broker.is_up() {
                    expected.push(SpanKind::Fault(BrokerFault::Down));
                } else if broker.leader().is_some() {
                    expected.push(SpanKind::Leader);
                } else if partition.replicas.contains(&broker.id) {
                    let is_starting = broker.process == Process::Registering
                        && cluster
                            .controller
                            .brokers
                            .get(&broker.id)
                            .is_none_or(|it| it.incarnation != broker.incarnation);
                    let is_in_sync = partition.isr.contains(broker.id) && !is_starting;
                    expected.push(SpanKind::Follower(is_in_sync));
                    if let Some(leader) = leader {
                        expected.push(SpanKind::HwLag(leader.hw().since(broker.hw())));
                        expected.push(SpanKind::LeoLag(leader.leo().since(broker.leo())));
                        lagging += usize::from(leader.hw() > broker.hw());
                    }
                }
                if broker.process == Process::ShuttingDown {
                    expected.push(SpanKind::ShuttingDown);
                }
                if state.simulation.is_frozen(broker.id) {
                    expected.push(SpanKind::Fault(BrokerFault::Frozen));
                }
                let found: Vec<_> = timeline
                    .spans
                    .iter()
                    .filter(|span| {
                        span.lane == Lane::Broker(broker.id)
                            && span.start <= at
                            && span.end.is_none_or(|end| at < end)
                    })
                    .map(|span| span.kind)
                    .filter(|kind| {
                        // The random runs check the other faults, on the strips.
                        !matches!(kind, SpanKind::Fault(fault)
                            if ![BrokerFault::Down, BrokerFault::Frozen].contains(fault))
                    })
                    .collect();
                // A stopped broker keeps no HW, so only the presence of its lag is compared.
                if !broker.is_up() && leader.is_some() && partition.replicas.contains(&broker.id) {
                    let lag = found
                        .iter()
                        .find(|kind| matches!(kind, SpanKind::HwLagWhileDown(_)));
                    expected.push(*lag.expect("a lag while the replica is down"));
                    let lag = found
                        .iter()
                        .find(|kind| matches!(kind, SpanKind::LeoLag(_)));
                    expected.push(*lag.expect("an LEO lag while the replica is down"));
                }
                if found.contains(&SpanKind::HoldsHw) {
                    assert!(
                        leader.is_some_and(|leader| leader.id != broker.id),
                        "seed {seed} at {at}"
                    );
                    expected.push(SpanKind::HoldsHw);
                }
                let same = found.len() == expected.len()
                    && expected.iter().all(|kind| found.contains(kind));
                assert!(
                    same,
                    "seed {seed}, broker {} at {at}: {found:?}, expected {expected:?}",
                    broker.id
                );
            }
        }
    }
    assert!(
        lagging > test_sample::floor(100),
        "only {lagging} lags were checked"
    );
}

#[test]
fn durations_match_the_events() {
    let mut checked = 0;
    for (seed, run) in random_runs() {
        let (timeline, verdict) = (timeline(&run, None), sim::verdict(&run));
        let answer = highwater_summary::Answer::of(&run);
        let reads_from_leader = run.scenario.settings.consumer_reads_from.is_none()
            && !run
                .events
                .iter()
                .any(|event| matches!(event.kind, EventKind::ConsumerSentTo { .. }));
        for record in &verdict.records {
            let context = format!("seed {seed}, m{}", record.record);
            let kinds_at = |at| {
                let marks = timeline.marks_at(at).iter();
                marks
                    .filter(|mark| {
                        mark.records
                            .is_some_and(|records| records.contains(record.record))
                    })
                    .map(|mark| &mark.kind)
            };
            let send = timeline
                .sends
                .iter()
                .find(|send| send.records.contains(record.record))
                .expect(&context);
            let ack = run.events.iter().find(
                |event| matches!(event.kind, EventKind::ProduceAnswered { send, outcome: Outcome::Ok(_), .. } if send == record.send),
            );
            assert_eq!(
                send.ack.ok(),
                ack.map(|ack| ack.at.since(record.sent.at)),
                "{context}"
            );
            assert_eq!(
                send.loss.is_some(),
                answer.data.lost_records().contains(&record.record),
                "{context}"
            );
            if let (Some(ack), Ok(wait)) = (ack, send.ack) {
                assert!(kinds_at(ack.at).any(|kind| matches!(*kind, MarkKind::Acked((min, max)) if min <= wait && wait <= max)), "{context}");
            }
            if reads_from_leader && let Some(visible) = record.visible {
                let wait = visible.at.since(record.appended[0].since.at);
                assert_eq!(
                    send.readable,
                    Ok(visible.at.since(record.sent.at)),
                    "{context}"
                );
                assert!(kinds_at(visible.at).any(|kind| matches!(*kind, MarkKind::Readable((min, max)) if min <= wait && wait <= max)), "{context}");
                checked += 1;
            }
        }
        let (_, charts) = views(&[&run], None);
        assert!(
            charts
                .svg(Frame::of_width(360))
                .markup()
                .contains("Follower HW lag")
        );
    }
    assert!(
        checked > test_sample::floor(100),
        "only {checked} records were checked"
    );
}

#[test]
fn a_cut_timeline_holds_nothing_from_later() {
    for (seed, run) in random_runs() {
        for event in run
            .events
            .iter()
            .filter(|event| Prominence::Activity.is_reached_by(event))
            .step_by(17)
            .take(6)
        {
            let cut = timeline(&run, Some(run.after(event.id)));
            for mark in &cut.marks {
                assert!(
                    mark.last <= event.at && mark.event <= Some(event.id),
                    "seed {seed}: {mark:?}"
                );
            }
            for span in &cut.spans {
                assert!(
                    span.end.unwrap_or(span.start) <= event.at,
                    "seed {seed}: {span:?}"
                );
            }
        }
    }
}

#[test]
fn runs_with_different_futures_look_the_same_at_a_question() {
    let past = "at 0ms produce\nat 6ms pause-fetch 3\nat 8ms produce\nat 30ms produce\n";
    let [a, b] =
        ["at 90ms resume-fetch 3", "at 70ms kill 1"].map(|future| run(&format!("{past}{future}")));
    for event in a.events.iter().take_while(|event| event.at < Millis(70)) {
        let until = Some(a.after(event.id));
        assert_eq!(views(&[&a], until), views(&[&b], until));
    }
}

#[test]
fn the_first_screen_prints_its_story() {
    let lines = lines(&run(FOUR_TOGGLES), None);
    assert_says(&lines, 4, "m1 acked in 4 ms");
    assert_says(&lines, 3, "Broker 3: 1 record behind for 11 ms");
    assert_says(&lines, 13, "waiting for broker 3");
    assert_says(&lines, 15, "m2 readable hidden for 2 ms");
    assert_says(
        &lines,
        26,
        "NOT_ENOUGH_REPLICAS ISR {1} is below the required 2",
    );
    assert_says(&lines, 10_125, "8.1 s later: broker 1's session expires");
    assert_says(&lines, 10_125, "Unclean election: broker 2");
    assert_says(&lines, 10_126, "Broker 2 leads without m2");
}

#[test]
fn a_fetch_wait_and_a_duplicate_are_named() {
    let lines = lines(
        &run(include_str!("../../../../scenarios/input-lost-response.hw")),
        None,
    );
    assert_says(&lines, 504, "500 ms later: a waiting fetch returns");
    assert_says(&lines, 601, "m1 duplicated");
}

#[test]
fn a_stale_leaders_write_is_not_written_off_during_a_question() {
    let run = run(include_str!("../../../../scenarios/gc-pause.hw"));
    assert_says(&lines(&run, None), 12_000, "m2 never readable");
    assert!(
        !lines(&run, Some(Instant::end_of(Millis(12_000))))
            .concat()
            .contains("never")
    );
}

#[test]
fn batches_and_retries_are_folded() {
    assert_says(&lines(&run("at 0ms produce 500"), None), 4, "m1–m500 acked");
    let retrying = run("set retries=2147483647\nat 0ms stop 2\nat 10ms stop 3\nat 20ms produce");
    let retries = retrying
        .events
        .iter()
        .filter(|event| matches!(event.kind, EventKind::ProduceAnswered { retry: true, .. }))
        .count();
    let lines = lines(&retrying, None);
    assert!(
        retries > 100 && lines.len() < 15,
        "{retries} retries in {lines:#?}"
    );
    assert_says(&lines, 22, &format!("m1 retried {retries} times"));
}

#[test]
fn a_comparison_shows_its_common_start_once() {
    let (a, b) = (
        run(FOUR_TOGGLES),
        run(&FOUR_TOGGLES.replace("replicas=off", "replicas=on")),
    );
    let starts = |steps: Steps| {
        steps
            .sections
            .iter()
            .map(|section| (section.rows[0].at.0, section.rows[0].sides.len()))
            .collect::<Vec<_>>()
    };
    assert_eq!(starts(views(&[&a, &b], None).0), [(0, 1), (20, 2)]);
    assert_eq!(starts(views(&[&a, &a], None).0), [(0, 1)]);
}

#[test]
fn charts_show_that_acks_1_spares_only_the_producer() {
    let traffic = |count| "after 250ms produce\n".repeat(count);
    let script = format!(
        "set replica.lag.time.max.ms=10000\n{}after 100ms pause-fetch 3\n{}",
        traffic(16),
        traffic(64)
    );
    let charts = views(
        &[&run(&script), &run(&format!("set acks=1\n{script}"))],
        None,
    )
    .1;
    let [all, one] = Side::BOTH.map(|side| {
        charts
            .describe(Some(side), &Text::english())
            .replace('\u{a0}', " ")
    });
    assert!(all.contains("ISR shrinks to {1, 2}"), "{all}");
    assert!(
        all.contains("Broker 3: holds the HW back for 10.7 s"),
        "{all}"
    );
    assert!(all.contains("Producer acks: stopped for 10.9 s"), "{all}");
    assert!(one.contains("Producer acks: acked in 2 ms"), "{one}");
    assert!(
        one.contains("Consumer visibility: waited up to 10.7 s"),
        "{one}"
    );
}

#[test]
fn charts_name_incidents_and_the_records_that_have_no_value() {
    let summary = views(&[&run(FOUR_TOGGLES)], None)
        .1
        .describe(None, &Text::english());
    for fact in [
        "Broker 2 shuts down",
        "Broker 1: crashed",
        "1 acked, then lost",
        "1 rejected",
        "1 never readable",
    ] {
        assert!(summary.contains(fact), "{summary}");
    }
}

#[test]
fn charts_mark_both_leaving_and_rejoining_the_isr() {
    let run = run(include_str!("../../../../scenarios/stalled-follower.hw"));
    let summary = views(&[&run], None).1.describe(None, &Text::english());
    for change in ["ISR shrinks to {1, 2}", "ISR grows to {1, 2, 3}"] {
        assert!(summary.contains(change), "{summary}");
    }
}

#[test]
fn charts_show_a_duplicate_and_the_followers_lag() {
    let run = run(include_str!("../../../../scenarios/input-lost-response.hw"));
    let summary = views(&[&run], None)
        .1
        .describe(None, &Text::english())
        .replace('\u{a0}', " ");
    assert!(summary.contains("appended again"), "{summary}");
    assert!(
        summary.contains("Follower HW lag: learns the HW one fetch late"),
        "{summary}"
    );
}

#[test]
fn chart_values_give_a_reason_in_place_of_a_missing_latency() {
    let run = run(FOUR_TOGGLES);
    let (timeline, charts) = (timeline(&run, None), views(&[&run], None).1);
    let values = |at| {
        charts
            .values_at(Side::A, &timeline, Millis(at), None, &Text::english())
            .replace('\u{a0}', " ")
    };
    assert!(
        values(0).starts_with("m1: ack 4 ms, readable 3 ms"),
        "{}",
        values(0)
    );
    assert!(
        values(25).starts_with("m3: rejected, never readable"),
        "{}",
        values(25)
    );
}

#[test]
fn a_replaced_leader_stops_leading() {
    assert_says(&lines(&run("at 1s elect 2"), None), 1_001, "stops leading");
}

#[test]
fn charts_account_for_the_whole_time_from_a_shutdown_to_the_restart() {
    let script = include_str!("../../../../scenarios/crash-or-shutdown.hw");
    let charts = views(&[&run(script)], None).1;
    let words = charts
        .describe(None, &Text::english())
        .replace('\u{a0}', " ");
    let expected = "Broker 1: shutting down for 2.9 s; Broker 1: down for 2.1 s";
    assert!(words.contains(expected), "{words}");
}

fn chart_words(script: &str) -> String {
    let run = run(&script.replace(" / ", "\n"));
    views(&[&run], None)
        .1
        .describe(None, &Text::english())
        .replace('\u{a0}', " ")
}

#[test]
fn charts_show_a_stop_that_is_no_outage_of_the_partition() {
    let words =
        chart_words("set client=java / at 1s cut producer 1 / at 2s produce / at 6s heal-all");
    assert!(words.contains("Producer acks: stopped for 5 s"), "{words}");
}

#[test]
fn charts_do_not_reveal_a_stop_that_a_question_hides() {
    let run = run(FOUR_TOGGLES);
    let words = |until| views(&[&run], until).1.describe(None, &Text::english());
    assert!(words(None).contains("writes stop"));
    assert!(!words(Some(Instant::end_of(Millis(5_000)))).contains("writes"));
}

#[test]
fn a_state_that_something_else_cuts_short_has_no_duration() {
    let stall = "set acks=1 / at 0 pause-fetch 3 / at 1s produce";
    for (script, state, end, interruption) in [
        ("at 1s freeze 3", "frozen", "thaw 3", "kill 3"),
        (stall, "stalled", "resume-fetch 3", "stop 3"),
        (stall, "holds the HW back", "resume-fetch 3", "kill 1,2"),
        (
            "at 1s cut 3 1",
            "cut off from broker 1",
            "heal-all",
            "elect 2",
        ),
        ("stop 2 / then stop 3", "below min ISR", "start 2", "kill 1"),
    ] {
        let has_duration = |step| {
            let words = chart_words(&format!("{script} / at 5s {step}"));
            assert!(words.contains(state), "{words}");
            words.contains(&format!("{state} for"))
        };
        assert!(has_duration(end) && !has_duration(interruption), "{state}");
    }
}
