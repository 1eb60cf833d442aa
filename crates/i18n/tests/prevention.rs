//! The "Prevented by" line of built-in scenarios and reported incidents.

use highwater_core::scenario::Script;
use highwater_core::sim;
use highwater_i18n::{Text, every_language, prevention};
use highwater_summary::Analysis;
use highwater_summary::prevention::Prevention;
use highwater_summary::trial::AnalyzedRun;

/// Before 0.11, two brokers die in turn, and the first to return truncates to its stale HW.
const FULL_DISKS: &str = "set version=0.10 defaults=kafka rf=2 brokers=1,2,3 / then produce 3 / then kill 2 / \
                          after 10s kill 1 / then start 2 / after 30s start 1";

/// Searches a file of `scenarios/`, `remedies/` or `reports/`, or a script with " / " between its lines.
fn search(script: &str) -> Option<Prevention> {
    let read = |folder| {
        std::fs::read_to_string(format!(
            "{}/{folder}/{script}.hw",
            env!("CARGO_MANIFEST_DIR")
        ))
    };
    let text = read("../../scenarios")
        .or_else(|_| read("tests/remedies"))
        .or_else(|_| read("tests/reports"));
    let text = text.unwrap_or(script.replace(" / ", "\n"));
    let script = Script::parse(&text).unwrap();
    let run = sim::run(script.scenario());
    Prevention::of(AnalyzedRun::new(&script, &Analysis::of(&run)))
}

/// Compares each script's lines, joined by " / ".
fn assert_lines(cases: &[(&str, &str)]) {
    let mut wrong = String::new();
    for (script, expected) in cases {
        let found = search(script).unwrap();
        let lines = |text: &Text| prevention::format_remedy_lines(text, &found).join(" / ");
        for text in every_language() {
            assert!(!lines(&text).contains('{'), "{script}");
        }
        let english = lines(&Text::english()).replace('\u{a0}', " ");
        if english != *expected {
            wrong += &format!("{script}\n  found:    {english}\n  expected: {expected}\n");
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
}

#[test]
fn safeguards_are_listed_cheapest_first_with_their_costs() {
    assert_lines(&[
        (
            "four-toggles",
            "The loss would be prevented by: ELR on · Unclean election off (writes and reads stay stopped) · \
             min.insync.replicas=3 (m2 is refused instead, writes stay stopped)",
        ),
        ("empty-disk", "The loss would be prevented by: ELR on"),
        (
            "acknowledged-by-one",
            "The loss would be prevented by: acks=all (m3 fails with an error instead)",
        ),
        (
            "gc-pause",
            "The loss would be prevented by: acks=all (m2 fails with an error instead)",
        ),
        (
            "input-lost-response",
            "The duplicate would be prevented by: enable.idempotence=true + retries≥1",
        ),
    ]);
}

#[test]
fn costs_cover_every_outage_of_the_run() {
    let two_isolations = "set unclean=true client=java / at 0ms produce / at 1.4s pause-fetch 3 / at 2.3s produce 3 / \
                          at 46.3s isolate 1 / at 56s isolate 2";
    assert_lines(&[
        (
            "second-stop-is-a-cost",
            "The loss would be prevented by: Unclean election off (writes stop 2 times for up to 7.9 s each) · \
             min.insync.replicas=2 (m2 is readable and then lost without an ack, \
             m3–m5 are refused instead, writes stop for 15.8 s instead of 7.9 s)",
        ),
        (
            &format!("{two_isolations} / at 65s heal 1 / at 66.9s heal 2"),
            "The loss would be prevented by: Unclean election off · \
             min.insync.replicas=3 (writes stop for 67.2 s instead of 43.6 s, \
             restarting any replica then stops writes)",
        ),
        (
            two_isolations,
            "The loss would be prevented by: Unclean election off (writes and reads stay stopped) · \
             min.insync.replicas=3 (m2–m4 fail with an error instead, nothing new becomes readable, \
             writes stay stopped)",
        ),
    ]);
}

#[test]
fn a_loss_that_becomes_a_reported_failure_says_so() {
    assert_lines(&[(
        "acks-0-to-all",
        "The loss would be prevented by: acks=all (m2 fails with an error instead) · \
         acks=1 (m2 fails with an error instead)",
    )]);
}

#[test]
fn a_release_is_not_offered_for_ignoring_or_capping_a_setting() {
    assert_lines(&[
        (
            "release-ignores-the-setting",
            "The loss would be prevented by: Unclean election off · \
             Kafka 3.7 + ZooKeeper (m2 fails with an error instead)",
        ),
        (
            "set version=3.2 / then reassign 1 / then produce",
            "Highwater found no safeguard that prevents this outage. / \
             To keep writing, with a trade-off: min.insync.replicas=1 (a record may then have one copy) · \
             acks=1 (a record may then have one copy)",
        ),
    ]);
}

#[test]
fn remedies_start_from_the_values_of_config_steps() {
    assert_lines(&[
        (
            "min-isr-set-by-a-step",
            "The lasting outage would be prevented by: replication factor 2 (restarting any replica then stops writes, 1 more broker is needed) / \
             To keep writing, with a trade-off: min.insync.replicas=1, also in the script's config steps (a record may then have one copy) · \
             acks=1 (a record may then have one copy)",
        ),
        (
            "set elr=off min.isr=1 / then config unclean.leader.election.enable=true / \
             then stop 2,3 / then produce / then stop 1 / then start 2",
            "The loss would be prevented by: Unclean election off, also in the script's config steps (writes and reads stay stopped) · \
             min.insync.replicas=2 (m1 is refused instead, writes stay stopped)",
        ),
    ]);
}

#[test]
fn nothing_weaker_is_a_remedy_for_a_loss() {
    assert_lines(&[(
        "weaker-settings-offered",
        "The loss would be prevented by: acks=all (m1 fails with an error instead, writes stay stopped)",
    )]);
}

#[test]
fn a_release_is_not_offered_for_its_defaults_or_for_what_it_lacks() {
    assert_lines(&[
        (
            "explicit-default-dropped",
            "The loss would be prevented by: acks=all (writes take up to 19.5 s)",
        ),
        (
            "upgrade-changes-the-client",
            "The loss would be prevented by: acks=all (writes take up to 19.5 s)",
        ),
        (
            "set version=2.8 defaults=kafka / then isolate 1 / then produce / then kill 1",
            "The loss would be prevented by: acks=all (writes take up to 19.5 s)",
        ),
        (
            "upgrade-to-a-missing-feature",
            "The loss would be prevented by: Unclean election off · \
             min.insync.replicas=2 (m1 is refused instead, writes stop for 2.4 s instead of 802 ms)",
        ),
    ]);
}

#[test]
fn a_release_is_offered_for_a_fix_or_a_feature() {
    assert_lines(&[
        (
            FULL_DISKS,
            "The loss would be prevented by: Unclean election off (writes and reads stop for 30.8 s instead of 5.2 s) · \
             Kafka 0.11 (writes and reads stop for 30.8 s instead of 5.2 s)",
        ),
        (
            "zookeeper-kept-on-4",
            "The loss would be prevented by: ELR on + KRaft + Kafka 4.1",
        ),
    ]);
}

#[test]
fn safeguards_are_combined_only_if_none_helps_alone() {
    assert_lines(&[(
        "set acks=1 min.isr=1 / then stop 2 / then stop 3 / then produce / then wipe 1 / then await-fenced 1 / then start 1",
        "The loss would be prevented by: acks=all + min.insync.replicas=2 (m1 is refused instead, writes and reads stay stopped)",
    )]);
}

#[test]
fn a_single_setting_with_a_long_run_is_not_passed_over_for_a_combination() {
    let remedies = search("remedy-dropped").unwrap().remedies;
    let changes: Vec<_> = remedies.iter().flat_map(|it| it.change.pairs()).collect();
    assert_eq!(changes, [("min.insync.replicas", "2")]);
}

#[test]
fn idempotence_comes_with_its_prerequisites() {
    let retry = "at 0 produce id=p lose=response / at 600 produce retry-of=p";
    assert_lines(&[
        (
            &format!("set version=0.10 / {retry}"),
            "The duplicate would be prevented by: enable.idempotence=true + retries≥1 + max.in.flight.requests.per.connection=1 + \
             Kafka 0.11",
        ),
        (
            &format!("set acks=1 max.in.flight=8 / {retry}"),
            "The duplicate would be prevented by: enable.idempotence=true + acks=all + retries≥1 + \
             max.in.flight.requests.per.connection=5",
        ),
    ]);
}

#[test]
fn an_outage_gets_more_replicas_first_and_weaker_settings_as_trade_offs() {
    const TRADE_OFFS: &str = "To keep writing, with a trade-off: min.insync.replicas=1 (a record may then have one copy) · acks=1";
    assert_lines(&[
        (
            "third-replica-not-offered",
            &format!(
                "The lasting outage would be prevented by: replication factor 3 / \
                 {TRADE_OFFS} (nothing new becomes readable, a record may then have one copy)"
            ),
        ),
        (
            "acks-1-hides-records",
            &format!(
                "The lasting outage would be prevented by: replication factor 4 (1 more broker is needed) / \
                 {TRADE_OFFS} (nothing new becomes readable, a record may then have one copy)"
            ),
        ),
        // Before 3.7, the HW advances below min ISR.
        (
            "set version=3.6 broker.rack=1:a,2:b,3:b / then produce / then stop zone:b",
            &format!(
                "The lasting outage would be prevented by: replication factor 4 + racks 1:a,2:b,3:b,4:a (1 more broker is needed) / \
                 {TRADE_OFFS} (a record may then have one copy)"
            ),
        ),
    ]);
}

#[test]
fn a_trade_off_is_offered_only_if_it_loses_nothing_in_this_run() {
    let script = |send| {
        format!("set elr=off min.isr=1 / then stop 2,3 / then {send} / then kill 1 / then start 2")
    };
    assert_lines(&[
        (
            &script("produce"),
            "The lasting outage would be prevented by: replication factor 4 (writes and reads still stop for up to 9.1 s, 1 more broker is needed)",
        ),
        (
            &script("check"),
            "The lasting outage would be prevented by: replication factor 4 (writes and reads still stop for up to 8.5 s, 1 more broker is needed) / \
             To keep writing, with a trade-off: Unclean election on (writes and reads still stop for up to 8.8 s, \
             an out-of-date replica may then lead and lose committed records)",
        ),
    ]);
}

#[test]
fn hidden_records_get_a_lower_min_isr_as_a_trade_off() {
    assert_lines(&[(
        "set acks=1 / then stop 2,3 / then produce",
        "Hidden records would be prevented by: replication factor 4 (1 more broker is needed) / To keep reading, with a trade-off: min.insync.replicas=1 (a committed record may then have only 1 copy)",
    )]);
}

#[test]
fn each_problem_gets_its_standard_cure() {
    assert_lines(&[
        (
            "remedy-untried",
            "Hidden records would be prevented by: replication factor 3 (1 more broker is needed) / To keep reading, with a trade-off: min.insync.replicas=1 (a committed record may then have only 1 copy)",
        ),
        (
            "set retries=5 / at 1s produce lose=request / after 0 produce",
            "The reordering would be prevented by: enable.idempotence=true",
        ),
    ]);
}

#[test]
fn a_remedy_may_leave_an_outage_that_ends_at_the_next_metadata_refresh() {
    let found = search("set rf=1 brokers=1,2,3 / at 1s isolate 1 / at 15s produce").unwrap();
    let line = prevention::format_remedy_lines(&Text::english(), &found).concat();
    assert!(
        line.starts_with("The lasting outage would be prevented by: replication factor 3"),
        "{line}"
    );
    assert!(
        line.contains("reads resume by themselves only after the run"),
        "{line}"
    );
}

#[test]
fn a_lost_marker_is_a_loss() {
    let script = "set defaults=kafka rf=2 unclean=true isolation.level=read_committed / then begin-transaction / \
                  then produce transactional / then stop 2 / then commit-transaction / then stop 1 / then start 2";
    let line = prevention::format_remedy_lines(&Text::english(), &search(script).unwrap()).concat();
    assert!(
        line.starts_with("The loss") && line.contains("Unclean election off (writes"),
        "{line}"
    );
}

#[test]
fn it_says_when_nothing_helps_and_when_it_does_not_know() {
    let wiped = "then wipe 1 / then await-fenced 1 / then start 1";
    assert_lines(&[
        (
            &format!("set rf=1 / then produce / {wiped}"),
            "Highwater found no safeguard that prevents this loss.",
        ),
        (
            &format!(
                "set rf=1 elr=off fetch.max.wait.ms=1 / then produce / after 100s check / {wiped}"
            ),
            "The loss would be prevented by: unknown, because the search reached its limit of work",
        ),
    ]);
}

#[test]
fn a_problem_that_passes_or_that_retention_caused_gets_no_line() {
    for script in [
        "then produce",
        "then produce / then kill 1 / then produce",
        "set isolation.level=read_committed client=java / then begin-transaction / then produce",
        "retention",
    ] {
        assert_eq!(search(script), None, "{script}");
    }
}

#[test]
fn a_safeguard_that_the_client_lacks_says_so() {
    let steps = "at 0 slow-fetch 2,3 50ms / at 1s produce / after 10ms kill 1";
    let script = |client| format!("set defaults=kafka client={client} acks=all / {steps}");
    let line = "The duplicate would be prevented by: enable.idempotence=true";
    assert_lines(&[
        (
            &script("kafka-go"),
            &format!(
                "{line} (another client is needed, because kafka-go 0.4.51 has no idempotence)"
            ),
        ),
        (&script("librdkafka"), line),
    ]);
}

#[test]
fn a_cost_quotes_no_wait_that_batching_would_shorten() {
    assert_lines(&[(
        "acks1-planned-move",
        "The loss would be prevented by: acks=all (writes take longer)",
    )]);
}

#[test]
fn sends_that_expire_for_lack_of_batching_are_charged_to_the_model() {
    let script = "set defaults=kafka acks=1 / at 0 slow-fetch 2,3 1s / repeat 200 after 50ms produce / after 0 stop 1";
    let line = prevention::format_remedy_lines(&Text::english(), &search(script).unwrap()).concat();
    assert!(
        line.contains("this model does not batch") && !line.contains("writes stop"),
        "{line}"
    );
}

#[test]
fn a_trade_off_that_also_lowers_min_isr_hides_no_records() {
    assert_lines(&[(
        "set replicas=2,1 enable.idempotence=true retries=1 producer.metadata=fresh / \
         at 12.909s cut 2 1 / after 0 produce / then produce 2 lose=request",
        "Highwater found no safeguard that prevents this outage. / \
         To keep writing, with a trade-off: min.insync.replicas=1 + acks=1 (a record may then have one copy)",
    )]);
}

#[test]
fn a_trial_gets_more_time_while_a_follower_catches_up() {
    let found = search("remedy-cut-off").unwrap();
    let line = prevention::format_remedy_lines(&Text::english(), &found).concat();
    assert!(found.is_complete, "{line}");
    assert!(
        line.starts_with("The loss would be prevented by: Unclean election off ("),
        "{line}"
    );
    assert!(line.contains("checked in a longer run"), "{line}");
}

#[test]
fn a_remedy_for_hidden_records_says_when_they_arrive() {
    assert_lines(&[
        (
            "stalled-read-replica",
            "Hidden records would be prevented by: Kafka 3.4 (records arrive up to 39.1 s late)",
        ),
        (
            "set acks=1 min.isr=3 / at 1s pause-fetch 3 / at 2s produce",
            "Hidden records would be prevented by: replication factor 4 (records arrive up to 43 s late, 1 more broker is needed) / To keep reading, with a trade-off: min.insync.replicas=2 (records arrive up to 43 s late, a committed record may then have only 2 copies)",
        ),
        // The record waits in the producer until the election.
        (
            "set client=java acks=1 min.isr=3 / at 1s kill 1 / at 2s produce",
            "Hidden records would be prevented by: replication factor 4 (records arrive up to 8.2 s late, 1 more broker is needed) / To keep reading, with a trade-off: min.insync.replicas=2 (records arrive up to 8.2 s late, a committed record may then have only 2 copies)",
        ),
        (
            "set version=3.2 broker.rack=1:a,2:b,3:c client.rack=c acks=1 / at 1s hold-metadata 3 / at 1s cut 1 3 / at 2s produce",
            "Hidden records would be prevented by: Kafka 3.4 (the consumer's wait ends only after the run)",
        ),
    ]);
}

#[test]
fn a_remedy_says_one_thing_about_reads_at_the_end() {
    assert_lines(&[(
        "reads-said-twice",
        "The loss would be prevented by: acks=all (writes stop for 30 s, reads resume by themselves only after the run)",
    )]);
}

#[test]
fn failed_sends_get_retries_a_longer_timeout_or_more_replicas() {
    const PREVENTED: &str = "Failed sends would be prevented by:";
    assert_lines(&[
        (
            "failed-sends-no-fix",
            &format!("{PREVENTED} delivery.timeout.ms=120000 (writes wait longer)"),
        ),
        (
            "failed-sends-first-only",
            &format!(
                "{PREVENTED} enable.idempotence=true + retries=2147483647 (writes wait longer)"
            ),
        ),
        // Without idempotence, the longer timeout would duplicate a record.
        (
            "set client=librdkafka delivery.timeout.ms=2050ms request.timeout.ms=2s / at 1s pause-fetch 3 / at 2s produce",
            &format!("{PREVENTED} enable.idempotence=true + delivery.timeout.ms=120000"),
        ),
        // No timeout that is tried outlasts this outage.
        (
            "set client=java rf=2 / at 1s stop 2 / at 2s produce / at 20m start 2",
            &format!("{PREVENTED} replication factor 3 (1 more broker is needed)"),
        ),
        (
            "set producer.metadata=fresh / at 1s produce lose=request",
            "Highwater found no safeguard that lets every send succeed.",
        ),
    ]);
}

#[test]
fn a_remedy_for_an_outage_says_that_the_consumer_still_waits() {
    let script = "set isolation.level=read_committed client=java / after 15s stop 3 / \
                  after 15s begin-transaction / then produce transactional / then blackhole 1";
    let found = search(script).unwrap();
    let note = prevention::side_effects_note(&Text::english(), &found.remedies[0]);
    assert!(note.contains("wait ends only after the run"), "{note}");
}

#[test]
fn a_remedy_for_hidden_records_says_if_it_stops_writes() {
    let script = "set client=java acks=1 min.isr=3 / at 0 traffic every 500ms for 60s / at 11.4s kill 3 / \
                  at 23.8s isolate 2 / at 25.6s start 3 no-wait / at 32.9s isolate 3 / at 46.4s freeze 1 / \
                  at 55.5s thaw 1 / at 57.3s heal 3";
    let found = search(&format!("set elr=off / {script}")).unwrap();
    let line = prevention::format_remedy_lines(&Text::english(), &found).concat();
    assert!(line.contains("factor 4 (writes stop"), "{line}");
}

#[test]
fn a_rejected_send_needs_no_acks_all_that_would_stop_writes() {
    let script =
        "set client=java acks=0 min.isr=3 / at 0 traffic every 500ms for 10s / at 4.1s stop 1";
    let line = prevention::format_remedy_lines(&Text::english(), &search(script).unwrap()).concat();
    assert!(
        line.starts_with("The loss would be prevented by: acks=1"),
        "{line}"
    );
}

#[test]
fn a_remedy_promises_no_more_than_its_run_shows() {
    let traffic = "set client=java acks=0 elr=off / at 0 traffic every 500ms for 90s";
    assert_lines(&[
        (
            &format!(
                "set unclean=on / {traffic} / at 3.4s kill 1 / at 12s freeze 2 / at 24.3s pause-fetch 3 / at 39s thaw 2"
            ),
            "The loss would be prevented by: acks=all (reads wait longer)",
        ),
        // With ELR, the records stay on the isolated broker, and the next election decides.
        (
            &format!(
                "set min.isr=3 / {traffic} / at 13s isolate 1 / at 23.6s stop 2 / at 35.5s isolate 3 / \
                 at 36.3s start 2 no-wait / at 37.9s kill 2 / at 67.4s start 2 no-wait"
            ),
            "The loss would be prevented by: acks=all (m31–m180 are refused instead, m26–m30 fail with an error \
             instead, writes and reads stay stopped)",
        ),
    ]);
}

#[test]
fn a_lower_min_isr_is_not_charged_with_the_price_of_acks() {
    let line = |acks| {
        let script = format!("set rf=4 min.isr=4 acks={acks} / then stop 2 / then produce");
        prevention::format_remedy_lines(&Text::english(), &search(&script).unwrap()).concat()
    };
    for acks in ["0", "1", "all"] {
        let price = "min.insync.replicas=3 (a committed record may then have only 3 copies)";
        assert!(line(acks).contains(price), "{}", line(acks));
    }
}

#[test]
fn a_remedy_that_leaves_no_spare_replica_says_so() {
    let script = "set version=3.6 client=java brokers=1,2,3,4 rf=2 min.isr=3 / then produce";
    assert_lines(&[(
        script,
        "The lasting outage would be prevented by: replication factor 3 (restarting any replica then stops writes) / \
         To keep writing, with a trade-off: min.insync.replicas=2 (a committed record may then have only 2 copies, \
         restarting any replica then stops writes) · acks=1 (a record may then have one copy)",
    )]);

    let restarted = script.replace("rf=2", "rf=3") + " / then stop 3 / then produce";
    assert!(search(&restarted).unwrap().problem.is_outage());
}

#[test]
fn an_outage_that_ends_does_not_hide_the_lack_of_a_spare_replica() {
    for (script, fix) in [
        (
            "set version=3.9 replicas=4,2 min.isr=1 acks=all unclean=true / at 0 produce 5 / \
             at 1s stop 2 / at 3s produce 3 / at 6s kill 4 / at 20s start 2 / at 40s start 4 / \
             then produce",
            "min.insync.replicas=2 (",
        ),
        (
            "set version=3.9 min.isr=2 unclean=true / at 0 produce / at 1s stop 3 / \
             at 3s produce / at 5s stop 2 / at 6s kill 1 / at 20s start 3 / at 40s start 1 / \
             at 41s start 2 / at 60s produce",
            "min.insync.replicas=3 (",
        ),
    ] {
        let lines = prevention::format_remedy_lines(&Text::english(), &search(script).unwrap());
        let lines = lines.concat();
        let (_, costs) = lines.split_once(fix).expect(&lines);
        let (costs, _) = costs.split_once(')').unwrap();
        assert!(
            costs.ends_with("restarting any replica then stops writes"),
            "{lines}"
        );
    }
}

#[test]
fn acks_1_is_offered_if_it_saves_what_acks_0_loses() {
    let script = "set client=java acks=0 / at 0 traffic every 1s for 10s / at 2.5s stop 1";
    assert_lines(&[(script, "The loss would be prevented by: acks=all · acks=1")]);
}

#[test]
fn elr_is_no_fix_if_only_a_crashed_member_has_the_records() {
    let offers_elr = |steps: &str| {
        let script = format!("set client=java elr=off {steps}");
        let remedies = search(&script).unwrap().remedies;
        remedies
            .iter()
            .any(|it| it.change.get("eligible.leader.replicas").is_some())
    };
    let lagging =
        "/ then produce / then stop 3 / then pause-fetch 2 / then produce 3 / after 1s produce";
    let outage = "/ after 4s isolate 2 / after 20s check";

    for acks in [0, 1] {
        let crash = format!("acks={acks} {lagging} / after 1s kill 1");
        assert!(!offers_elr(&format!("{crash} {outage}")), "{acks}");
        // Broker 2 will be elected as the last known leader.
        assert!(!offers_elr(&format!("{crash} / after 4s kill 2")), "{acks}");
        // A member that stopped cleanly can still be elected.
        let stop = format!("acks={acks} {lagging} / after 1s stop 1 / after 0 isolate 2");
        assert!(offers_elr(&format!("{stop} / after 20s check")), "{acks}");
    }
}
