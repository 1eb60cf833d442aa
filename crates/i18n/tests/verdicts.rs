//! The verdicts of reported incidents and of random scripts.

use highwater_core::kafka::rules::ControllerKind;
use highwater_core::scenario::parse;
use highwater_core::sim::{self, Run};
use highwater_i18n::entry::format_list;
use highwater_i18n::headline::headline;
use highwater_i18n::transcript::{Detail, transcript};
use highwater_i18n::{Text, every_language};
use highwater_summary::{Answer, Finding, OutcomeFinding, Part, Severity};
use test_harness::random;

fn read(path: &str) -> String {
    std::fs::read_to_string(format!("{}/../../{path}.hw", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

fn report(name: &str) -> String {
    read(&format!("core/tests/engine/scripts/{name}"))
}

/// Runs a script in which " / " also separates lines.
fn run(script: &str) -> Run {
    sim::run(&parse(&script.replace(" / ", "\n")).unwrap())
}

fn words(text: &Text, answer: &Answer) -> String {
    let headline = headline(text, answer);
    let entries = format_list(text, &answer.entries);
    text.sentences([vec![headline.title], entries, headline.details].concat())
}

/// Checks that the verdict has these phrases, separated by " … ", in order.
#[track_caller]
fn assert_verdict(script: &str, phrases: &str) {
    let answer = Answer::of(&run(script));
    let verdict = words(&Text::english(), &answer);
    let rest = phrases
        .split(" … ")
        .try_fold(&*verdict, |rest, phrase| Some(rest.split_once(phrase)?.1));
    assert!(rest.is_some(), "expected {phrases:?} in {verdict:?}");
}

#[test]
fn with_unclean_election_no_particular_replica_is_awaited() {
    let script = read("crates/i18n/tests/reports/first-back-leads");
    assert_verdict(
        &script,
        "Nobody leads: the controller has no broker to elect",
    );
}

#[test]
fn a_crash_is_an_outage_and_a_clean_handover_is_not() {
    assert_verdict(
        "at 0 produce / at 10 kill 1",
        "Nothing was lost. Writes were unavailable for 10.1 s (nothing was sent then). … declares broker 1 dead (broker.session.timeout.ms = 9 s",
    );
    assert_verdict(
        "set version=2.2 / at 0 produce / at 10 kill 1",
        "(zookeeper.session.timeout.ms = 9 s",
    );
    assert_verdict(
        "at 0 produce / at 10 stop 1",
        "survived … clean handover to broker 2",
    );
}

#[test]
fn replacing_a_leader_that_was_cut_off_is_not_a_clean_handover() {
    for (step, phrases) in [
        (
            "isolate 1",
            "Leader 1 is cut off … cannot replicate … 10.1 s … (broker.session.timeout.ms",
        ),
        (
            "cut-controller 1",
            "Leader 1 is cut off from the controller",
        ),
    ] {
        let script = format!("then produce / then {step} / after 20s check");
        assert_verdict(&script, phrases);
        let verdict = words(&Text::english(), &Answer::of(&run(&script)));
        assert!(
            !verdict.contains("handover") && !verdict.contains("no outage"),
            "{verdict}"
        );
    }
}

#[test]
fn a_stall_is_explained_across_retries() {
    for (steps, phrases) in [
        (
            "then pause-fetch 3 / then produce",
            "Writes stopped for … wait for broker 3 … (replica.lag.time.max.ms = 30 s",
        ),
        (
            "then kill-controller / then kill 3 / then produce / after 60s start-controller",
            "Writes stopped for … wait for broker 3, which counts as in sync for as long as the controller is down",
        ),
        (
            "then kill-controller / then pause-fetch 3 / then produce",
            "for as long as the controller is down",
        ),
    ] {
        assert_verdict(
            &format!("set defaults=kafka / then produce / {steps}"),
            phrases,
        );
    }
}

#[test]
fn the_session_timeout_is_blamed_only_if_it_decided_the_outage() {
    let script = |wait| {
        format!("set defaults=kafka rf=1 / then produce / then kill 1 / after {wait} start 1")
    };
    assert_verdict(
        &script("12s"),
        "then). … the controller waits for broker 1, which has the only replica.",
    );
    assert_verdict(&script("1s"), "broker.session.timeout.ms");
}

#[test]
fn a_stall_that_ends_below_min_isr_is_one_outage() {
    let script =
        read("scenarios/stalled-follower").replacen("\nset ", "\nset min.insync.replicas=3 ", 1);
    assert_verdict(
        &script,
        "stopped for 14.1 s … stops counting broker 3 as in sync … need 3 in sync (min.insync.replicas)",
    );
}

#[test]
fn a_silent_loss_has_its_own_cause() {
    assert_verdict(
        "set acks=0 / then produce / at 1s stop 1 / at 1.1s produce",
        "silently lost: m2. … Leader 1 shuts down … does not lead rejects m2",
    );
    assert_verdict(
        "set acks=0 / then produce / at 1.1s produce to=2",
        "silently lost: m2. … A broker that does not lead rejects m2",
    );
    assert_verdict(
        "set acks=0 / then produce / at 1.1s produce lose=request",
        "silently lost: m2. 1.1 s  No leader appends m2",
    );
    assert_verdict(
        "set acks=0 / then pause-fetch 2 / then pause-fetch 3 / after 1s produce / after 10ms kill 1",
        "m1, which broker 2 never gets … in sync, but lacks m1",
    );
    assert_verdict(
        "set acks=0 / then pause-fetch 2 / after 1s produce / after 10ms kill 1",
        "Broker 2 stalls … m1, which broker 2 never gets",
    );
}

#[test]
fn reported_incidents_get_their_answer() {
    for (name, phrases) in [
        (
            "latest-offset-goes-back",
            "went back from 4 to 3 … Before Kafka 2.2",
        ),
        (
            "no-error-below-min-isr",
            "m2–m4 were rejected … failed with TimeoutException after 300 s (delivery.timeout.ms) … retried NOT_ENOUGH_REPLICAS",
        ),
        (
            "open-transaction-hides",
            "still hidden … Transaction 1 … LSO at 0 … times out at 70 s",
        ),
        (
            "rf2-rolling-upgrade",
            "Writes stopped for 61.7 s … waits for broker 1, which was in sync last",
        ),
        (
            "new-broker-id",
            "have been stopped since … waits for broker 1001",
        ),
        (
            "reassign-target-dies",
            "reassignment still waits for broker 3",
        ),
    ] {
        assert_verdict(&report(name), phrases);
    }
    assert_verdict(
        &report("wipe-last-isr"),
        "loses its disk … new disk triggers no election",
    );
}

#[test]
fn standing_causes_are_named() {
    for (script, phrases) in [
        (
            "then produce / then kill-controller / then kill 1",
            "have been stopped since … quorum",
        ),
        (
            "then produce / then kill-controller",
            "The controller quorum has no majority",
        ),
        (
            "set version=3.6 replication.factor=1 / then produce",
            "need 2 in sync (min.insync.replicas), but the partition has only 1 replica",
        ),
        (
            "set acks=1 / then stop 2 / then stop 3 / then produce",
            "m1 is still hidden … New records stay hidden until 2 are in sync",
        ),
        (
            "then cut consumer 1 / then produce",
            "cannot reach leader 1",
        ),
    ] {
        assert_verdict(script, phrases);
    }
}

#[test]
fn only_a_record_that_may_have_been_appended_is_unknown() {
    for script in [
        "set replication.factor=1 / then stop 1 / then produce",
        "set retries=1000 / then stop 2 / then stop 3 / then produce",
    ] {
        assert!(!sim::verdict(&run(script)).records[0].unknown, "{script}");
        assert_verdict(script, "m1 … failed with TimeoutException");
    }
    assert_verdict(
        "then produce lose=response",
        "cannot tell whether m1 … It is in the log",
    );
}

#[test]
fn a_send_to_a_former_leader_blames_the_cache_and_retries() {
    assert_verdict(
        "then produce / then kill 1 / then await-fenced 1 / then start 1 / then await-isr 1,2,3 / then produce",
        "m2 failed with NOT_LEADER_OR_FOLLOWER … cached metadata … retries=0",
    );
}

#[test]
fn a_read_replica_hides_a_record_until_it_learns_the_hw() {
    assert_verdict(
        "set consumer.reads.from=2 / at 10 pause-fetch 3 / at 20 produce / at 30 resume-fetch 3",
        "m1 was hidden from consumers … follower 2",
    );
}

#[test]
fn an_aborted_record_has_not_survived() {
    assert_verdict(
        "set defaults=kafka / then begin-transaction / then produce transactional / then abort-transaction",
        "Nothing was lost. m1 was aborted",
    );
}

#[test]
fn a_power_loss_is_named_as_the_cause() {
    assert_verdict(
        "set replication.factor=1 / then produce / then power-loss 1 keep=0 / then start 1",
        "lost: m1 … loses power. Every copy of m1 is gone",
    );
}

#[test]
fn retries_are_folded_unless_everything_is_asked_for() {
    let run = run(&report("no-error-below-min-isr"));
    let plain = transcript(&Text::english(), &run, Detail::Plain);
    assert!(plain.lines().count() < 70, "{plain}");
    assert!(
        plain.contains("Repeats 2941 more times") && plain.contains("gives up on m2–m4"),
        "{plain}"
    );
    let all = transcript(&Text::english(), &run, Detail::Everything);
    assert_eq!(all.matches("rejects m2–m4").count(), 2942);
}

#[test]
fn a_wiped_log_is_not_intact() {
    let told = |script| transcript(&Text::english(), &run(script), Detail::Plain);
    assert!(told("then produce / then kill 1").contains("intact"));
    assert!(!told("then produce / then wipe 1").contains("intact"));
}

#[test]
fn random_verdicts_are_consistent_and_fit_their_release() {
    let languages = every_language();
    for seed in test_sample::of(0..120) {
        let run = sim::run(&random::scenario(seed));
        let (answer, verdict, impact) = (Answer::of(&run), sim::verdict(&run), sim::impact(&run));
        let lost = verdict.lost().next().is_some() || !verdict.lost_initial.is_empty();
        assert!(
            !lost || answer.severity(Part::Data) == Severity::Loss,
            "seed {seed}"
        );
        let states_loss = matches!(
            answer.full.title[0],
            Finding::Outcome(
                OutcomeFinding::Lost(_)
                    | OutcomeFinding::LostVisible(_)
                    | OutcomeFinding::LostInitial(_)
            )
        );
        assert_eq!(states_loss, lost, "seed {seed}");
        // A run that was cut off claims nothing about its last second.
        let last_outage = impact.outages.last().map(|outage| outage.wait.start);
        let is_young = last_outage.is_some_and(|start| run.end.since(start).0 < 1_000);
        if impact.downtime().is_none() && !(run.cut_off && is_young) {
            assert!(answer.writes.has_ongoing_outage(), "seed {seed}");
        }
        if matches!(
            answer.full.title[0],
            Finding::Outcome(OutcomeFinding::Survived(_))
        ) {
            assert!(
                verdict.records.iter().all(|r| r.in_final_log)
                    && !impact.writes.iter().any(|w| w.aborted),
                "seed {seed}"
            );
        }
        for text in &languages {
            let headline = headline(text, &answer);
            for sentence in &headline.details {
                let repeated = headline.title.contains(sentence);
                assert!(
                    !repeated && !sentence.contains('{') && !sentence.contains("  "),
                    "seed {seed}: {sentence}"
                );
            }
        }
        let rules = &run.scenario.settings.rules;
        let told = words(&languages[0], &answer) + &transcript(&languages[0], &run, Detail::Plain);
        // The only thing to say about ELR in an older release is that it has none.
        let told = told.replace("this release has no ELR", "");
        let starts_with_elr = run
            .scenario
            .start
            .as_ref()
            .is_some_and(|start| !start.elr.is_empty());
        let kraft = rules.controller != ControllerKind::ZooKeeper;
        for (exists, term) in [
            (rules.elr_available || starts_with_elr, "ELR"),
            (rules.delivery_timeout, "delivery.timeout.ms"),
            (rules.idempotence, "idempoten"),
            (rules.transactions, "LSO"),
            (kraft, "broker.session.timeout.ms"),
            (kraft, "quorum"),
            (!kraft, "ZooKeeper"),
        ] {
            assert_eq!(
                told.lines().find(|line| !exists && line.contains(term)),
                None,
                "seed {seed}"
            );
        }
    }
}

#[test]
fn a_timeout_of_zero_does_not_make_a_healthy_follower_too_slow() {
    assert_verdict(
        "set delivery.timeout.ms=0 / at 0 pause-fetch 3 / at 0 produce / at 5s resume-fetch 3",
        "still counts as in sync … TimeoutException after 0 ms (delivery.timeout.ms)",
    );
}

#[test]
fn a_transcript_says_that_a_step_was_skipped() {
    let run = run("at 4.1s stop 1\nat 4.6s start 1");
    let told = transcript(&Text::english(), &run, Detail::Plain);
    assert!(
        told.contains("Restart broker 1. The step was skipped"),
        "{told}"
    );
}
