//! The answers of reported incidents and of random scripts. The CLI's snapshots have those of the
//! built-in scenarios.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::Script;
use highwater_core::sim::impact::Blocker;
use highwater_core::sim::{self, Run};
use highwater_i18n::answer::{Answer, format_explanation, format_tiles};
use highwater_i18n::because::because;
use highwater_i18n::entry::{describe_forecast, format_list};
use highwater_i18n::headline::headline;
use highwater_i18n::transcript::{Detail, transcript};
use highwater_i18n::{Text, every_language};
use highwater_summary::answer::Period;
use highwater_summary::forecast::Forecast;
use highwater_summary::prevention::Problem;
use highwater_summary::trial::AnalyzedRun;
use highwater_summary::{Analysis, Part, Severity};
use test_harness::random;

/// Reads a file of `scenarios/` or `tests/reports/` with these settings, or a script with " / "
/// between its lines.
fn read(script: &str, settings: &str) -> Script {
    let root = env!("CARGO_MANIFEST_DIR");
    let read = |folder| std::fs::read_to_string(format!("{root}/{folder}/{script}.hw"));
    let text = read("../../scenarios").or(read("tests/reports"));
    let script = Script::parse(&text.unwrap_or(script.replace(" / ", "\n"))).unwrap();
    let settings: Vec<_> = settings
        .split(' ')
        .filter_map(|it| it.split_once('='))
        .collect();
    script.with_settings(&settings).unwrap()
}

fn run(script: &str, settings: &str) -> Run {
    sim::run(read(script, settings).scenario())
}

/// The tiles, the result's list with its closing lines, and the forecast.
fn words(script: &str, settings: &str) -> String {
    let (text, script) = (Text::english(), read(script, settings));
    let run = sim::run(script.scenario());
    let analysis = Analysis::of(&run);
    let forecast = Forecast::of(AnalyzedRun::new(&script, &analysis), &run);

    let mut lines = format_tiles(&text, &analysis.summary.answer);
    lines.extend(format_explanation(&text, &analysis.summary.answer));
    lines.extend(forecast.map(|it| describe_forecast(&text, &it)));
    lines.join(" | ")
}

fn full_verdict(script: &str, settings: &str) -> String {
    let (text, answer) = (Text::english(), Answer::of(&run(script, settings)));
    let full = headline(&text, &answer);
    let lines = [
        vec![full.title],
        format_list(&text, &answer.entries),
        full.details,
    ];
    lines.concat().join(" | ")
}

/// Checks that the answer has these phrases, separated by " … ", in order.
#[track_caller]
fn assert_answer(script: &str, settings: &str, phrases: &str) {
    assert_phrases(&words(script, settings), phrases);
}

/// Like [`assert_answer`], for the answer followed by the full verdict.
#[track_caller]
fn assert_in_full(script: &str, settings: &str, phrases: &str) {
    let all = [words(script, settings), full_verdict(script, settings)];
    assert_phrases(&all.join(" | "), phrases);
}

#[track_caller]
fn assert_phrases(answer: &str, expected: &str) {
    let mut phrases = expected.split(" … ");
    let rest = phrases.try_fold(answer, |rest, phrase| Some(rest.split_once(phrase)?.1));
    assert!(rest.is_some(), "expected {expected:?} in {answer:?}");
}

#[test]
fn durations_are_those_of_the_application() {
    for (script, phrases) in [
        (
            "silent-leader",
            "Writes: stopped for 31 s … request.timeout.ms = 30 s",
        ),
        (
            "two-stalls-in-a-row",
            "Writes: stopped for 18 s … Leader 1 crashes … Broker 3 stalls",
        ),
        (
            "consumer-on-dead-host",
            "Reads: stopped for 29.8 s … the consumer's request.timeout.ms = 30 s",
        ),
        (
            "consumer-on-stale-leader",
            "Reads: stopped for 288.9 s … keeps polling old leader 1",
        ),
        (
            "produce / after 1s kill 2 / then await-fenced 2",
            "Writes: unavailable for 9.1 s (nothing was sent then) | Reads: never",
        ),
        (
            "slow 1 2 400ms / repeat 9 after 500ms produce",
            "Writes: acks took up to",
        ),
    ] {
        assert_in_full(script, "", phrases);
    }
}

#[test]
fn an_outage_is_endless_idle_or_repeated_where_that_is_so() {
    const NO_QUORUM: &str = "set client=java voters=1,2,3 / then produce";
    for fault in [
        "kill 2,3",
        "freeze 2,3",
        "blackhole 2,3",
        "cut producer 1",
        "hold 1 producer",
    ] {
        for sends in ["", " / then produce / after 10m check"] {
            let answer = Answer::of(&run(&format!("{NO_QUORUM} / then {fault}{sends}"), ""));
            assert!(answer.writes.endless, "{fault}{sends}");
            assert_eq!(answer.severity(Part::Writes), Severity::Loss);
        }
    }
    for (script, phrases) in [
        // The restarted follower cannot register, and so cannot fetch, until its old session
        // expires.
        (
            "at 1s kill 3 / at 2s start 3",
            "Writes: unavailable for 9 s … Broker 3 crashes … still counts as in sync … broker.session.timeout.ms",
        ),
        (
            "endless-stop",
            "Writes: still stopped (it lasts until repaired … for as long as the controller is down",
        ),
        (
            "set client=java / at 1s cut producer 1 / at 2s produce / at 10m heal-link producer 1",
            "Writes: stopped for 599 s",
        ),
        (
            "one-broker-missing",
            "Writes: unavailable for 18.9 s … Broker 3 crashes",
        ),
        (
            "at 1s blackhole 1",
            "Writes: unavailable for … (nothing was sent then)",
        ),
        (
            "at 1s stop 2,3 / at 5s start 2",
            "Writes: unavailable for … (nothing was sent then)",
        ),
        (
            "at 1s kill 1 / at 15s start 1 / at 20s kill 2 / at 21s produce",
            "Reads: stopped twice, longest",
        ),
        (
            "set acks=1 / at 0 pause-fetch 2,3 / at 1s produce / at 2s kill 1 / at 20s kill 2,3",
            "m1 lost … still stopped (the latest of 2 outages … With acks=1 … still held up at the end … each of brokers 2 and 3, because the whole ELR crashed",
        ),
        // The consumer's next metadata refresh would end this one.
        (
            "at 1s isolate 1 / at 20s check",
            "Reads: still stopped (it ends by itself) … metadata.max.age.ms, by default 300 s",
        ),
    ] {
        assert_answer(script, "", phrases);
    }
}

#[test]
fn an_outage_that_outlasts_the_run_needs_repair_or_names_the_timer_that_ends_it() {
    const UNCLEAN: &str = "set version=4.4 elr=off / then stop 2,3 / then kill 1 / then await-fenced 1 / then start 2 \
        / then config unclean.leader.election.enable=true";
    let rack = include_str!("reports/rack-consumer-frees-itself.hw");
    for (script, settings, needs_repair, phrases) in [
        (
            "endless-stop-not-told",
            "",
            true,
            "Writes: still stopped (it lasts until repaired) … Reads: still stopped (it lasts until repaired)",
        ),
        (
            rack,
            "",
            false,
            "Reads: records still hidden (the wait ends by itself) … follower 3 … metadata.max.age.ms, by default 300 s",
        ),
        (
            &rack.replace("after 50s", "after 6m"),
            "",
            false,
            "Reads: up to 297.1 s late … follower 3 … metadata.max.age.ms, by default 300 s",
        ),
        (
            "then stop 1 / then start 1 / then await-isr 1,2,3 / then cut producer 2",
            "auto.leader.rebalance.enable=true",
            false,
            "Writes: still stopped … ends by itself) … cannot reach leader 2 … writes resume at 300 s",
        ),
        (
            UNCLEAN,
            "min.insync.replicas=1",
            false,
            "Writes: still stopped … ends by itself) … unclean.leader.election.interval.ms = 300 s",
        ),
        (
            UNCLEAN,
            "min.insync.replicas=2",
            true,
            "until repaired) … Reads: still stopped … ends by itself) … To write again, restart broker",
        ),
    ] {
        assert_answer(script, settings, phrases);
        let analysis = highwater_summary::Analysis::of(&run(script, settings));
        let problem = Problem::of(&analysis.summary.answer, &analysis.verdict);
        let is_stalled = matches!(problem, Some(Problem::Stall { .. }));
        assert_eq!(is_stalled, needs_repair, "{script} {settings}");
    }
}

#[test]
fn a_rejected_marker_is_shown_and_explains_the_wait_of_the_next_transaction() {
    const OPEN: &str = "set client=java / then begin-transaction / then produce transactional";
    const NEXT: &str = "then begin-transaction / then produce transactional";
    let text = Text::english();
    for (script, rejection, is_pending) in [
        (
            "abort-below-min-isr".to_owned(),
            "At 5.8 s, broker 1 rejected the ABORT marker of transaction 1 with NOT_ENOUGH_REPLICAS",
            true,
        ),
        // The marker is appended, but the ISR shrinks before it is committed.
        (
            format!("{OPEN} / then kill 2,3 / then commit-transaction / {NEXT}"),
            "broker 1 rejected the COMMIT marker of transaction 1",
            true,
        ),
        (
            format!("{OPEN} / then stop 2,3 / after 80s check"),
            "broker 1 rejected the ABORT marker of transaction 1",
            true,
        ),
        (
            format!("{OPEN} / then stop 2,3 / then commit-transaction / {NEXT} / after 5s start 2"),
            "broker 1 rejected the COMMIT marker of transaction 1",
            false,
        ),
    ] {
        let run = run(&script, "");
        let answer = Answer::of(&run);
        let verdict = headline(&text, &answer).details.join(" ");
        assert!(verdict.contains(rejection), "{script}: {verdict}");
        assert_eq!(
            verdict.contains("has not completed"),
            is_pending,
            "{script}"
        );
        assert_eq!(
            words(&script, "").contains(rejection),
            is_pending,
            "{script}"
        );
        let mut captions = run
            .events
            .iter()
            .map(|event| because(&text, &run, event).text);
        assert!(
            captions.any(|caption| caption.contains(rejection)),
            "{script}"
        );
        if let Some(second) = sim::impact(&run).record(2) {
            let reason = second.ack.as_ref().unwrap().held_by();
            assert_eq!(reason, Some(&Blocker::PreviousTransaction(1)), "{script}");
            let is_explained =
                verdict.contains("until the marker of its transaction 1 is committed");
            assert_eq!(is_explained, is_pending, "{script}: {verdict}");
        }
    }
}

#[test]
fn the_cause_names_what_caused_the_problem() {
    for (script, phrases) in [
        (
            "marker-lost-in-unclean-election",
            "Data: commit marker lost … Reads: still stopped … until repaired … Without the marker … no timeout",
        ),
        (
            "at 3s restart-consumer 0 epoch=2",
            "Reads: still stopped … until repaired … a newer leader epoch than the partition",
        ),
        (
            "full-disks-on-0-10",
            "3 records lost (m1–m3) … truncates its log to its own, stale HW … unclean election",
        ),
        (
            "rack-read-one-second",
            "follower 2 … replica.fetch.wait.max.ms = 500 ms",
        ),
        (
            "set version=3.2 broker.rack=1:a,2:b client.rack=b fetch.max.wait.ms=5s / at 1s produce",
            "up to 4 s late … fetch.max.wait.ms = 5 s",
        ),
        (
            "set fetch.min.bytes=1000 fetch.max.wait.ms=5s / at 1s produce / at 9s check",
            "up to 4 s late … fetch.max.wait.ms = 5 s",
        ),
        (
            "set client=java min.insync.replicas=3 / at 2.8s kill 1 / at 12.2s produce / at 13.6s start 1",
            "stopped for 11.9 s … Leader 1 crashes. Nobody leads … Writes need 3 in sync (min.insync.replicas)",
        ),
    ] {
        assert_answer(script, "", phrases);
    }
}

#[test]
fn a_loss_without_an_election_blames_none() {
    let wiped = "set version=3.9 rf=2 / then produce / then wipe 1 / after 100ms stop 2";
    assert_answer(
        wiped,
        "",
        "m1 lost … Leader 1 loses its disk … Every copy of m1 is on a broker that cannot be elected",
    );
    let reused = "then produce producer=x seq=0 / then produce producer=x seq=0";
    assert_answer(reused, "", "m2 lost … as a retry without an append");
}

#[test]
fn a_request_timeout_decides_even_if_the_election_takes_most_of_it() {
    let script = "set version=2.8 client=java / at 1s blackhole 1 / at 1.1s produce / at 40s check";
    let answer = Answer::of(&run(script, ""));
    let settings = [answer.writes, answer.reads].map(|part| part.timeout.unwrap().setting);
    assert_eq!(
        settings,
        ["request.timeout.ms", "consumer.request.timeout.ms"]
    );
}

#[test]
fn a_timeout_that_the_model_fixes_is_named_as_kafkas_default() {
    let election = "controller.quorum.fetch.timeout.ms, by default 2 s";
    for broker in [1, 3] {
        let script = format!(
            "set client=java voters={broker}:active,2,4 brokers=1,2,3,4 replicas=1,2,3 / at 1s kill {broker}"
        );
        let phrases = format!("{election} … broker.session.timeout.ms = 9 s");
        assert_answer(&script, "", &phrases);
    }
    let setup = "socket.connection.setup.timeout.ms, by default 10 s";
    let silent = "set client=java / at 1s blackhole 1 / at 1.1s produce / at 40s check";
    assert_in_full(
        silent,
        "request.timeout.ms=5000",
        &format!("The producer … {setup}"),
    );
    assert_in_full(
        silent,
        "consumer.request.timeout.ms=1000 broker.session.timeout.ms=4000",
        &format!("consumer … {setup}"),
    );
}

#[test]
fn data_and_copies_name_what_happened() {
    for (script, settings, phrases) in [
        (
            "timeout-duplicates",
            "",
            "up to 4 copies … Writes: still stopped … request.timeout.ms (1 s)",
        ),
        (
            "wiped-last-isr",
            "version=0.11",
            "8 records lost (m1–m8; only stopped broker 2 has m1–m5)",
        ),
        (
            "first-back-leads",
            "",
            "4 records lost … m3–m6 … elects broker 3",
        ),
        (
            "wait 1s",
            "",
            "nothing sent … nothing was acked … never stopped",
        ),
    ] {
        assert_answer(script, settings, phrases);
    }
}

fn random_runs() -> impl Iterator<Item = (u64, Run)> {
    test_sample::of(0..300).map(|seed| (seed, sim::run(&random::scenario(seed))))
}

fn is_inside(outage: Option<Period>, at: Millis) -> bool {
    outage.is_some_and(|outage| outage.start < at && outage.end.is_none_or(|end| at < end))
}

#[test]
fn random_answers_agree_with_their_runs() {
    let (languages, mut outages, mut acks) = (every_language(), 0, 0);
    for (seed, run) in random_runs() {
        let (answer, verdict) = (Answer::of(&run), sim::verdict(&run));
        let calls = &run.last().cluster().producer.calls;
        for record in &verdict.records {
            let is_exempt = answer.only_acks_all && calls[record.send.0 as usize].acks != Acks::All;
            let ack = record.acknowledged.filter(|_| !is_exempt);
            assert!(
                !ack.is_some_and(|ack| is_inside(answer.writes.longest_outage, ack.at)),
                "seed {seed}"
            );
        }
        for event in &run.events {
            let is_read = matches!(event.kind, EventKind::Consumed { .. });
            assert!(
                !(is_read && is_inside(answer.reads.longest_outage, event.at)),
                "seed {seed}"
            );
        }
        for text in &languages {
            assert!(
                ![
                    format_tiles(text, &answer),
                    format_explanation(text, &answer)
                ]
                .concat()
                .concat()
                .contains(['{', '}']),
                "seed {seed}"
            );
        }
        outages += usize::from(
            answer.writes.longest_outage.is_some() && answer.reads.longest_outage.is_some(),
        );
        acks += usize::from(answer.copies.is_some());
    }
    assert!(
        outages > test_sample::floor(30) && acks > test_sample::floor(30),
        "only {outages} runs with stops and {acks} with acks"
    );
}

#[test]
fn a_send_that_was_appended_before_its_retry_was_rejected_is_not_called_rejected() {
    let settings =
        "retries=1 min.insync.replicas=2 enable.idempotence=false request.timeout.ms=15s";
    assert_answer(
        "at 1s kill 2,3 / at 2s produce",
        settings,
        "it is in the log … 1 send failed",
    );
    assert_answer(
        "at 1s kill 2,3 / at 20s produce",
        settings,
        "1 send was rejected",
    );
    let both = Answer::of(&run(
        "at 1s kill 2,3 / at 2s produce / at 20s produce",
        settings,
    ));
    let full = format!(
        "{:?}",
        highwater_i18n::headline::headline(&Text::english(), &both)
    );
    assert!(
        full.contains("m1 and m2 failed with NOT_ENOUGH_REPLICAS")
            && full.contains("rejected attempts to write them: 1 replica in sync"),
        "{full}"
    );
}

#[test]
fn failed_sends_are_grouped_by_the_error_that_the_application_gets() {
    assert_in_full(
        "failed-sends",
        "",
        "producer unsure of 5 records (m10–m14; … 171 sends failed, 5 with an unknown result … \
         m10–m180 failed with TimeoutException after up to 120 s (delivery.timeout.ms). … \
         The leader had rejected attempts to write them: 2 replicas in sync, min.insync.replicas=3 (NOT_ENOUGH_REPLICAS). … \
         An attempt to send m10–m14 ended without showing \
         the producer whether they were written.",
    );
    assert_in_full(
        "failed-sends-first-only",
        "",
        "31 sends failed … failed (NOT_ENOUGH_REPLICAS, NOT_LEADER_OR_FOLLOWER). … \
         m6–m35 were rejected: 1 replica in sync, min.insync.replicas=2 (NOT_ENOUGH_REPLICAS).",
    );
}

#[test]
fn min_isr_is_named_only_if_it_rejected_most_of_the_failed_sends() {
    let script = |before: u32, after: u32| {
        format!(
            "set client=java / at 1s stop 2,3 / at 2s produce {before} / at 3s kill 1 / at 4s produce {after}"
        )
    };
    assert_in_full(
        &script(2, 1),
        "",
        "m1–m3 failed with TimeoutException … rejected attempts to write m1 and m2: 1 replica in sync",
    );
    let full = headline(&Text::english(), &Answer::of(&run(&script(1, 2), "")));
    assert!(!full.details.concat().contains("rejected"), "{full:?}");
}

#[test]
fn sends_that_are_rejected_until_they_expire_have_a_known_result() {
    let answer = words("set client=java / at 1s stop 2,3 / at 2s produce 3", "");
    assert!(answer.contains("3 sends were rejected"), "{answer}");
    assert!(!answer.contains("unknown"), "{answer}");
}

#[test]
fn a_leader_is_new_only_if_it_replaced_another_broker() {
    let restart = "at 1s produce / at 3s stop 1 / at 5s start 1";
    assert_answer(restart, "", "nothing lost (new leader 2");
    let alone = format!("set replication.factor=1 min.insync.replicas=1 / {restart}");
    assert_answer(&alone, "", "Data: nothing lost | ");
}

#[test]
fn a_failed_send_names_the_limit_that_ran_out() {
    const SMALL_ISR: &str = "at 1s stop 2,3 / at 2s produce";
    for (script, settings, phrases) in [
        (
            "no-retries-left",
            "",
            "m2 failed with NOT_LEADER_FOR_PARTITION … left (retries=0)",
        ),
        (
            "acks-0-to-all",
            "acks=all",
            "declares broker 1 dead … m2 … (retries=0)",
        ),
        (
            SMALL_ISR,
            "retries=3",
            "1 send … rejected … m1 … (retries=3)",
        ),
        (
            SMALL_ISR,
            "min.isr=5",
            "m1 was rejected … min.insync.replicas=5, capped at the 3 replicas",
        ),
        (
            SMALL_ISR,
            "retries=1000",
            "1 send … rejected … TimeoutException after 120 s (delivery.timeout.ms)",
        ),
        (
            "at 1s kill 1,2,3 / at 2s produce",
            "",
            "1 send … not delivered … (delivery.timeout.ms)",
        ),
    ] {
        assert_in_full(script, settings, phrases);
    }
    // No setting would have made the producer retry these.
    for script in [
        &format!("set producer.metadata=fresh / {SMALL_ISR}"),
        "then produce producer=x seq=0 / then produce producer=x seq=5",
    ] {
        let full = headline(&Text::english(), &Answer::of(&run(script, "")));
        let answer = full.title + &full.details.concat();
        assert!(
            answer.contains("rejected") && !answer.contains("retries"),
            "{answer}"
        );
    }
}

#[test]
fn a_lost_record_that_was_never_committed_says_what_kept_it_uncommitted() {
    for (script, settings, phrases) in [
        (
            "uncommitted",
            "",
            "Broker 2 shuts down … With acks=1, leader 1 acks m1, which broker 2 never gets … eligible (ELR). Broker 2 lacks m1",
        ),
        (
            "uncommitted",
            "acks=0",
            "With acks=0, the producer sends m1, which broker 2 never gets … Broker 2 lacks m1 … restart broker 3.",
        ),
        (
            "at 0 pause-fetch 2 / at 1s produce / at 2s kill 1",
            "acks=1",
            "Broker 2 stalls … With acks=1 … which broker 2 never gets",
        ),
        // The reason keeps its place beside a second cause.
        (
            "reads-said-twice",
            "",
            "Leader 1 is cut off … acks 17 records, which broker 2 never gets … lacks 17 acked records",
        ),
    ] {
        assert_answer(script, settings, phrases);
    }
}

#[test]
fn the_cause_line_explains_the_two_largest_losses() {
    assert_answer(
        "set client=java acks=0 min.isr=1 / at 0 traffic every 500ms for 90s / at 7.8s stop 1 / at 11.7s isolate 2",
        "",
        "158 records lost, never acked (m16 and m24–m180; … lacks 15 records … Old leader 2 … takes 142 records",
    );
}

#[test]
fn data_says_which_lost_records_were_never_acknowledged() {
    assert_answer("acks-0-to-all", "", "Data: m2 lost, never acked |");
    assert_answer(
        "at 0 pause-fetch 2,3 / at 1s produce acks=1 / at 2s produce acks=0 / at 3s kill 1 / at 20s check",
        "",
        "Data: m1 … m2 lost (m2 was never acked",
    );
}

#[test]
fn a_reset_is_the_cause_of_the_records_that_it_skips() {
    let verdict = |settings| {
        let answer = Answer::of(&run("consumer-reset", settings));
        headline(&Text::english(), &answer).details.join(" ")
    };
    let (latest, earliest) = (verdict(""), verdict("auto.offset.reset=earliest"));
    assert!(latest.contains("reset to the end, offset 7"), "{latest}");
    assert!(!earliest.contains("reset to the end"), "{earliest}");
    assert!(
        earliest.contains("reset to offset 0 and read m1–m5 again"),
        "{earliest}"
    );
    assert!(!latest.contains("again"), "{latest}");
}

#[test]
fn an_outage_that_outlasts_the_run_has_its_start_in_the_full_verdict() {
    for (script, settings, start) in [
        ("state-e", "", "600 ms"),
        ("endless-stop", "", "1.3 s"),
        ("endless-stop-not-told", "", "804 ms"),
        ("at 1s isolate 1 / at 20s check", "", "10.1 s"),
        ("four-toggles", "min.insync.replicas=3", "8 ms"),
    ] {
        let full = full_verdict(script, settings);
        let forms = [format!("stopped since {start}."), format!(" {start}  ")];
        assert!(forms.iter().any(|it| full.contains(it)), "{script}: {full}");
    }
}

#[test]
fn an_outage_below_hidden_records_is_told_apart_from_them() {
    assert_answer(
        "set acks=1 / at 1s kill 1 / at 15s stop 3 / at 20s produce",
        "",
        "Reads: nothing new becomes readable (1 in sync, min.insync.replicas=2; there was also an outage of",
    );
}

#[test]
fn reads_says_one_thing_about_the_end_of_the_run() {
    const FROZEN: &str = "Reads: nothing new becomes readable (2 in sync, min.insync.replicas=3) |";
    for (script, settings, phrases) in [
        (
            "reads-said-twice",
            "",
            "Reads: still stopped (it ends by itself) |",
        ),
        ("reads-said-twice", "min.insync.replicas=3", FROZEN),
        (
            "at 1s stop 3 / at 2s produce",
            "acks=1 min.insync.replicas=3",
            FROZEN,
        ),
        (
            "at 1s stop 3 / at 2s cut consumer 1",
            "min.insync.replicas=3",
            "Reads: still stopped (it lasts until repaired) |",
        ),
    ] {
        assert_answer(script, settings, phrases);
    }
}

#[test]
fn reads_says_that_min_isr_holds_the_hw_although_no_record_waits() {
    const SCRIPT: &str = "set acks=1 / then produce / then stop 2,3";
    assert_answer(
        SCRIPT,
        "",
        "Reads: nothing new becomes readable (1 in sync, min.insync.replicas=2)",
    );
    let answer = Answer::of(&run(SCRIPT, ""));
    assert_eq!(answer.severity(Part::Reads), Severity::Warning);
    assert_eq!(answer.reads.longest_outage, None);

    for script in [
        format!("set version=3.6 / {SCRIPT}"),
        // The clients still use the former leader, which is alone in its ISR and commits.
        "set acks=1 unclean=true replicas=1 brokers=1,2,3 / then cut-controller 1 / then reassign 1,2".to_owned(),
        format!("{SCRIPT} / then start 2"),
    ] {
        assert_answer(&script, "", "Reads: never stopped");
        assert!(answer.differs(&Answer::of(&run(&script, "")), Part::Reads));
    }
}

#[test]
fn an_ignored_unclean_setting_is_not_quoted_as_off() {
    assert_answer(
        "setting-misquoted",
        "",
        "broker 1, which was in sync last (ISR).",
    );
    assert_answer(
        "set version=3.9 / then stop 2,3 / then kill 1 / then await-fenced 1 / then start 2",
        "",
        "broker 1, which was in sync last (ISR). Broker 2 is up but out of sync, and unclean election is off",
    );
}

#[test]
fn an_ignored_unclean_setting_makes_no_copy_electable() {
    for (version, data) in [
        ("3.8", "Data: m1 lost"),
        ("3.9", "Data: nothing lost so far"),
    ] {
        let steps = "then produce / then stop 2,3 / then wipe 1 / then await-fenced 1";
        assert_answer(
            &format!("set version={version} unclean=true / {steps}"),
            "",
            data,
        );
    }
}

#[test]
fn a_wait_behind_earlier_batches_is_called_the_models() {
    let slow =
        |sends| format!("set client=java / at 0 slow-fetch 2,3 200ms / repeat {sends} produce");
    assert_answer(
        &slow("60 after 50ms"),
        "",
        "Writes: acks took up to … s in this model (a real producer batches queued sends, as the “traffic” step does)",
    );
    // Batching shortens neither a wait for requests in flight nor an election.
    for script in [
        &slow("4 after 50ms"),
        &slow("20 after 1s"),
        "set client=java / at 0 kill 1 / repeat 60 after 200ms produce",
    ] {
        assert!(!words(script, "").contains("model"), "{script}");
    }
}

#[test]
fn an_isr_change_that_moves_the_leader_is_called_committed() {
    for version in ["3.0", "4.1"] {
        let run = run(
            &format!("set version={version} brokers=1,2,3,4 / then reassign 2,3,4"),
            "",
        );
        let events = transcript(&Text::english(), &run, Detail::Everything);
        assert!(
            events.contains("committed the change, and elected another leader"),
            "{events}"
        );
        assert!(!events.contains("proposal fails"), "{events}");
    }
}

#[test]
fn a_stale_leader_that_serves_every_send_causes_no_outage() {
    for (count, interval) in [(10, "2s"), (4, "5s"), (60, "300ms")] {
        let script = format!(
            "set defaults=kafka min.isr=1 / start leader=1 isr=1 / at 0 isolate 1 / repeat {count} after {interval} produce"
        );
        let phrases = "Writes: not stopped yet | Reads: not stopped yet … went on acknowledging";
        assert_answer(&script, "", phrases);
        assert_answer(
            &script,
            "acks=0",
            "Writes: not stopped yet | Reads: not stopped yet",
        );
    }
    assert_answer(
        "split-brain-min-isr-1",
        "unclean.leader.election.enable=true",
        "10 records lost (m1–m10) … Writes: never stopped | Reads: never stopped … does not know that it is replaced, and acks m6–m10",
    );
}

#[test]
fn a_stale_leader_hides_no_outage_that_it_did_not_prevent() {
    let fenced = "set defaults=kafka min.isr=1 / start leader=1 isr=1 / at 0 isolate 1";
    for (steps, phrases) in [
        (
            "at 1s produce / at 320s heal 1",
            "Writes: unavailable for 20 s",
        ),
        (
            "at 15s produce / at 16s kill 1",
            "Writes: still stopped … Reads: still stopped",
        ),
        (
            "at 1s cut consumer 1 / at 15s produce",
            "Writes: not stopped yet | Reads: still stopped",
        ),
    ] {
        assert_answer(&format!("{fenced} / {steps}"), "", phrases);
    }
}

#[test]
fn an_outage_that_begins_after_the_run_is_a_warning_without_a_duration() {
    let script = "set rf=1 brokers=1,2,3 / at 1s isolate 1 / at 15s produce";
    assert_answer(
        script,
        "",
        "Writes: not stopped yet | Reads: not stopped yet … former leader 1 … metadata.max.age.ms",
    );

    let answer = Answer::of(&run(script, ""));
    for (part, service) in [(Part::Writes, answer.writes), (Part::Reads, answer.reads)] {
        assert_eq!(answer.severity(part), Severity::Warning);
        assert_eq!(service.longest_outage, None);
    }

    let only_broker = script.replace(" brokers=1,2,3", "");
    assert_answer(
        &only_broker,
        "",
        "Writes: never stopped | Reads: never stopped",
    );
}

#[test]
fn a_record_that_the_consumer_never_received_is_hidden() {
    assert_answer(
        "never-received",
        "",
        "Reads: records still hidden … follower 3",
    );
    assert!(Answer::of(&run("never-received", "")).records_stay_hidden);
}

#[test]
fn writes_do_not_resume_while_acks_are_too_slow() {
    for retries in ["retries=0", "retries=3"] {
        assert_answer(
            "false-resume",
            retries,
            "Writes: still stopped … broker 3 in sync … 303 ms … request.timeout.ms = 100 ms",
        );
    }
    assert_answer(
        "false-resume",
        "",
        "No ack arrived within request.timeout.ms",
    );

    let repaired = include_str!("reports/false-resume.hw").to_owned() + "at 20s slow 1 3 1ms";
    assert_answer(
        &repaired,
        "retries=0",
        "Writes: stopped for 18 s … broker 3 in sync",
    );
}

#[test]
fn a_slow_cluster_stops_writes_exactly_if_the_next_send_fails_too() {
    for settings in [
        "retries=0",
        "retries=3",
        "retries=3 acks=1",
        "retries=3 enable.idempotence=true",
        "retries=99 enable.idempotence=true delivery.timeout.ms=1500",
        "producer.metadata=fresh",
    ] {
        for fault in [
            "slow 1 3",
            "slow 3 1",
            "slow-fetch 3",
            "slow producer 1",
            "slow 1 producer",
        ] {
            for time in ["20ms", "300ms", "2s"] {
                let script = format!(
                    "set request.timeout.ms=100 {settings} / at 1s {fault} {time} / at 2s produce"
                );
                let next = sim::verdict(&run(&format!("{script} / at 20s produce"), ""));
                assert_eq!(
                    Answer::of(&run(&script, "")).writes.has_ongoing_outage(),
                    next.records[1].acknowledged.is_none(),
                    "{script}"
                );
            }
        }
    }
}

#[test]
fn a_table_gives_the_length_of_an_idle_outage() {
    let answer = Answer::of(&run("at 1s kill 1 / at 20s produce", ""));
    let cell = highwater_i18n::answer::format_table_cell(&Text::english(), &answer, Part::Writes);
    assert_eq!(cell.value, "unavailable for 9.1 s");
}

#[test]
fn no_fetch_timeout_is_blamed_for_a_follower_that_stays_paused() {
    assert_answer(
        "set replicas=3,1,2 brokers=1,2,3,4 / at 45ms pause-fetch 2 / then reassign 3,1,4",
        "",
        "Broker 2 stalls. With acks=all, writes wait for broker 2, which still counts as in sync.",
    );
}

#[test]
fn a_misdirected_send_stops_writes_only_until_a_later_one_is_acknowledged() {
    assert_answer(
        "start leader=1 isr=1,2 / at 0 blackhole 3 / at 1s produce to=3 / at 3s produce / at 9s produce",
        "",
        "Writes: stopped for 2 s",
    );
}

#[test]
fn a_skipped_record_is_not_late_behind_an_abandoned_fetch() {
    let answer = words(
        "set replicas=2,1 / at 3236ms produce / after 18ms restart-consumer 1",
        "version=2.5 replica.fetch.min.bytes=1000 fetch.max.wait.ms=5000 consumer.reads.from=1",
    );
    assert_phrases(&answer, "m1 never read … Reads: up to 280 ms late");
    assert!(!answer.contains("fetch.max.wait.ms"), "{answer}");
}

#[test]
fn a_copy_in_transit_outlasts_the_leaders_power_failure() {
    let answer = words(
        "set replicas=2,1 min.isr=1 / then produce 3 to=2 / then produce 3 / after 0ms kill 1 \
        / after 18ms start 1 / after 0ms power-loss 2 keep=5",
        "",
    );
    assert_phrases(
        &answer,
        "m6 lost after its ack (an unclean election would recover it from broker 1)",
    );
    assert!(!answer.contains("no copy on any broker"), "{answer}");
}

#[test]
fn a_follower_that_lags_by_records_is_not_blamed_on_the_time_limit() {
    for (records, limit) in [
        (2, "replica.lag.max.messages"),
        (9, "replica.lag.time.max.ms"),
    ] {
        let run = run(
            "at 1s pause-fetch 2 / at 2s produce 5 timeout=60s",
            &format!("rule.replica.lag.max.messages={records}"),
        );
        let mut events = run.events.iter();
        let removal = events.find(|it| matches!(it.kind, EventKind::IsrProposed { .. }));
        let sentence = because(&Text::english(), &run, removal.unwrap()).text;
        assert_phrases(&sentence, limit);
    }
}
