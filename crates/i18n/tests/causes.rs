//! The explanations of runs that no built-in scenario resembles. The CLI's snapshots have those of
//! the built-in ones.

use std::fs;
use std::path::{Path, PathBuf};

use expect_test::expect_file;
use highwater_core::scenario::{Script, parse};
use highwater_core::sim;
use highwater_i18n::answer::{
    Answer, Part, Severity, format_explanation, format_part, short_cause,
};
use highwater_i18n::entry::{describe_forecast, describe_list};
use highwater_i18n::{Text, every_language};
use highwater_summary::Analysis;
use highwater_summary::forecast::Forecast;
use highwater_summary::trial::AnalyzedRun;

const LEADER_RETURNS_LAST: &str = "set client=java min.isr=3 / at 0 traffic every 1s for 45s / \
    at 2.5s stop 2 / at 5.5s stop 3 / at 8.5s kill 1 / at 10s start 2,3 / at 40s start 1";

fn test_file(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("tests")
        .join(name)
}

/// Runs a script with " / " between its lines.
fn answer_of(script: &str) -> Answer {
    let scenario = parse(&script.replace(" / ", "\n")).expect("a valid script");
    Answer::of(&sim::run(&scenario))
}

fn explanation(answer: &Answer) -> String {
    format_explanation(&Text::english(), answer).join("\n")
}

/// The result, its list and closing lines, the forecast, and the key entry by itself.
fn report(text: &Text, source: &str) -> String {
    let script = Script::parse(&source.replace(" / ", "\n")).expect("a valid script");
    let run = sim::run(script.scenario());
    let analysis = Analysis::of(&run);
    let answer = &analysis.summary.answer;
    let forecast = Forecast::of(AnalyzedRun::new(&script, &analysis), &run);

    let mut lines = vec![format_part(text, answer, answer.main_part()).line(text)];
    lines.extend(format_explanation(text, answer));
    lines.extend(forecast.map(|it| describe_forecast(text, &it)));
    lines.push(format!("> {}", short_cause(text, answer)));
    lines.join("\n")
}

/// The explanation of `steps` under steady traffic.
fn cause_under_traffic(settings: &str, steps: &str) -> String {
    let script = format!("set client=java {settings} / at 0 traffic every 500ms for 60s / {steps}");
    explanation(&answer_of(&script))
}

/// Runs `steps` under a retrying producer's traffic, and returns the report with the answer.
fn under_traffic(settings: &str, steps: &str) -> (String, Answer) {
    let script = format!("set client=java {settings} / at 0 traffic every 500ms for 90s / {steps}");
    (report(&Text::english(), &script), answer_of(&script))
}

/// Each `$` line of the file is a script or the name of one. Add a line to add a case.
#[test]
fn the_stored_reports_are_current() {
    let path = test_file("causes.txt");
    let stored = fs::read_to_string(&path).unwrap();
    let describe = |case: &str| {
        let file = fs::read_to_string(test_file(case));
        format!(
            "$ {case}\n{}\n",
            report(&Text::english(), file.as_deref().unwrap_or(case))
        )
    };
    let cases = stored.lines().filter_map(|line| line.strip_prefix("$ "));
    expect_file![path].assert_eq(&cases.map(describe).collect::<Vec<_>>().join("\n"));
}

/// The header of each incident has a right list (model-labelled). The run's may have more entries.
#[test]
fn an_incident_has_the_entries_of_its_header_in_every_language() {
    let numbers = |words: &str| -> Vec<String> {
        let parts = words.split(|c: char| !c.is_ascii_digit());
        parts
            .filter(|it| !it.is_empty())
            .map(str::to_owned)
            .collect()
    };

    for file in fs::read_dir(test_file("incidents")).unwrap() {
        let path = file.unwrap().path();
        let source = fs::read_to_string(&path).unwrap();
        let answer = answer_of(&source);
        let list = answer.explain(answer.main_part()).list;
        let header = source
            .lines()
            .filter_map(|it| it.strip_prefix('#')?.trim().split_once(" s  "));
        assert!(header.clone().count() >= 2, "{path:?}");

        for text in every_language() {
            let mut entries = describe_list(&text, &list).into_iter();
            for (seconds, expected) in header.clone() {
                let broker = &numbers(expected)[0];
                let is_found = entries.any(|it| {
                    it.time() == format!("{seconds} s")
                        && numbers(&it.words(&text)).contains(broker)
                });
                assert!(is_found, "{path:?}: {expected}\n{}", report(&text, &source));
            }
        }
    }
}

#[test]
fn a_leader_that_a_reassignment_removed_is_named() {
    let answer = answer_of(
        "set version=2.8 replicas=1,2 brokers=1,2,3,4,5 / then produce / then pause-fetch 4 / \
         then reassign 3,4 / then elect preferred / then reassign 4,5",
    );
    let cause = explanation(&answer);
    assert!(
        cause.contains("a reassignment has removed broker 3"),
        "{cause}"
    );
}

#[test]
fn reads_count_min_isr_although_the_records_that_it_hid_longest_are_lost() {
    let tile = |settings: &str| {
        let script = format!("set {settings} / {LEADER_RETURNS_LAST}").replace(" / ", "\n");
        let answer = Answer::of(&sim::run(&parse(&script).expect("a valid script")));
        let text = Text::english();
        format_part(&text, &answer, Part::Reads).value_with_note(&text)
    };

    // The ISR shrinks at 2.5 s, and broker 1 returns at 40 s.
    let held = tile("acks=1 unclean=true");
    assert_eq!(held, "nothing new for 37.5 s");
    // Min ISR holds the HW only since Kafka 3.7.
    let old = tile("acks=1 unclean=true version=2.6");
    assert_eq!(old, "nothing new for 9.6 s");
}

#[test]
fn reads_give_one_duration_under_traffic() {
    for (script, expected) in [
        (
            "set client=java / TRAFFIC / at 5s pause-fetch 3 / at 11s kill 1 / at 12s resume-fetch 3",
            "nothing new for 14.2 s",
        ),
        (
            "set delivery.timeout.ms=3s request.timeout.ms=2s / TRAFFIC / at 5s cut producer 1 / at 25s heal-link producer 1",
            "nothing new for 20 s",
        ),
        (
            "set version=3.6 rf=2 / TRAFFIC / at 1300ms stop 2",
            "nothing new since 1.3 s",
        ),
        ("TRAFFIC / at 5s cut producer 1", "nothing new since 5 s"),
        // Nobody sends from 40 s until the repair.
        (
            "set version=3.6 rf=2 / TRAFFIC / at 30s stop 2 / at 90s start 2",
            "nothing new for 10 s",
        ),
        (
            "set version=3.6 rf=2 / TRAFFIC / at 50s stop 2",
            "never stopped",
        ),
    ] {
        let answer = answer_of(&script.replace("TRAFFIC", "at 0 traffic every 500ms for 40s"));
        let text = Text::english();
        let tile = format_part(&text, &answer, Part::Reads);
        assert_eq!(tile.value_with_note(&text), expected, "{script}");
        let is_good = tile.severity == Severity::Good;
        assert_eq!(is_good, expected == "never stopped", "{script}");
    }
}

#[test]
fn an_outage_begins_with_the_first_send_after_an_idle_stall() {
    for (fault, first_send, start) in [
        ("pause-fetch 2", "1.5s", 1_000),
        ("pause-fetch 2", "5s", 5_000),
        ("cut 2 1", "5s", 5_000),
        ("pause-fetch 2 / at 3s pause-fetch 3", "5s", 5_000),
        // A session runs out whether or not anything is sent.
        ("kill 2", "5s", 1_000),
    ] {
        let script = format!(
            "at 1s {fault} / at {first_send} produce / at 9s resume-fetch 2,3 / at 9s heal-all"
        );
        let writes = answer_of(&script).writes;
        let outage = writes.longest_outage.expect("an outage");
        assert_eq!((outage.start.0, writes.count), (start, 1), "{script}");
    }
}

#[test]
fn records_of_the_last_known_leader_are_not_lost_while_it_may_be_elected() {
    let leaderless = "set acks=1 min.isr=3\nat 1s kill 3\nat 2s kill 1\nat 20s produce\n\
                      at 21s kill 2\nat 40s start 2 no-wait\n";
    let repairs = "at 50s start 1 no-wait\nat 51s start 3 no-wait";
    for (rest, expected) in [("", "nothing lost so far"), (repairs, "nothing lost")] {
        let scenario = parse(&format!("{leaderless}{rest}")).expect("a valid script");
        let answer = Answer::of(&sim::run(&scenario));
        assert_eq!(
            format_part(&Text::english(), &answer, Part::Data).value,
            expected
        );
    }
}

#[test]
fn reads_stop_when_the_leader_does_and_not_with_the_last_fetch() {
    let script =
        "set client=java acks=1\nat 0 traffic every 500ms for 30s\nat 7.5s kill 2\nat 12.4s stop 1";
    let answer = Answer::of(&sim::run(&parse(script).unwrap()));
    let start = answer.reads.longest_outage.unwrap().start.0;
    assert!((12_400..12_410).contains(&start), "{start}");
}

#[test]
fn a_long_poll_after_a_thaw_is_no_part_of_the_read_outage() {
    let scenario = parse("at 17.9s freeze 1\nat 22.4s thaw 1").expect("a valid script");
    let outage = Answer::of(&sim::run(&scenario))
        .reads
        .longest_outage
        .unwrap();
    assert_eq!((outage.start.0, outage.end.unwrap().0), (17_900, 22_400));
}

#[test]
fn data_does_not_vouch_for_records_that_only_a_stale_leader_has() {
    let script = "set client=java min.isr=1 unclean=on elr=off / at 0 traffic every 500ms for 60s / \
                  at 10.4s isolate 3 / at 19.3s freeze 2 / at 28.5s freeze 1 / at 33s thaw 2 / at 38.4s kill 2";
    let data = format_part(&Text::english(), &answer_of(script), Part::Data);
    assert!(data.note.ends_with("in the log"), "{}", data.note);
}

#[test]
fn a_record_that_was_read_from_the_new_leader_does_not_excuse_the_stale_one() {
    let script = "set client=java / at 1s isolate 1 / at 181s produce / at 6m check";
    let outage = answer_of(script).reads.longest_outage.unwrap();
    assert_eq!(outage.start.0, 10_125);
}

#[test]
fn a_start_during_a_shutdown_is_reported_if_the_broker_stays_down() {
    for (start, is_ignored) in [("19s", true), ("21s", false)] {
        let steps = format!("at 2s stop 3 / at 17s stop 1 / at {start} start 1 no-wait");
        let line = cause_under_traffic("", &steps);
        assert_eq!(
            line.contains("restart at 19 s did nothing"),
            is_ignored,
            "{line}"
        );
    }
}

#[test]
fn a_lost_quorum_is_a_closing_line_even_beside_a_loss() {
    for steps in [
        "at 5s stop 3 / at 10s stop 2",
        "at 2s pause-fetch 2,3 / at 5.2s kill 1 / at 30s kill 3",
    ] {
        let answer = answer_of(&format!(
            "set client=java acks=1 min.isr=1 voters=1,2,3 / at 0 traffic every 1s for 40s / {steps}"
        ));
        let short = explanation(&answer);
        assert!(short.contains("quorum has no majority"), "{short}");
    }
}

#[test]
fn a_candidate_is_warned_of_exactly_if_its_election_loses_records() {
    let steps = "at 3s stop 2 / at 6s stop 3 / at 25s stop 1";
    for (settings, is_risky) in [
        ("acks=0 min.isr=3", true),
        ("acks=1 min.isr=3", true),
        ("acks=all min.isr=3", false),
        ("min.isr=1 unclean=true elr=off", true),
        ("min.isr=1 elr=off", false),
    ] {
        let (_, answer) = under_traffic(settings, steps);
        let cause = explanation(&answer);
        let warning = "Only broker 1 has all of m7–m50, so electing broker 2 or 3 would lose data.";
        assert_eq!(cause.contains("would lose data"), is_risky, "{cause}");
        assert_eq!(cause.contains(warning), is_risky, "{cause}");

        for (broker, loses) in [(1, false), (2, is_risky), (3, is_risky)] {
            let (_, after) = under_traffic(settings, &format!("{steps} / at 40s start {broker}"));
            let has_loss = after.severity(Part::Data) == Severity::Loss;
            assert_eq!(has_loss, loses, "{settings}, broker {broker}");
        }
    }
}

#[test]
fn a_stall_is_named_if_it_outlasts_the_repair_of_its_broker() {
    for (fault, repair) in [("kill", "start"), ("freeze", "thaw"), ("isolate", "heal")] {
        let steps = format!("at 2s {fault} 3 / at 5s pause-fetch 3 / at 20s stop 2");
        let (cause, _) = under_traffic("", &steps);
        assert!(
            cause.contains("let broker 3 fetch normally") || cause.contains("restart broker 2"),
            "{cause}"
        );

        let steps = format!("{steps} / at 30s {repair} 3");
        assert!(under_traffic("", &steps).1.writes.endless, "{fault}");
        let steps = format!("{steps} / after 1s resume-fetch 3");
        assert!(!under_traffic("", &steps).1.writes.endless, "{fault}");
    }
}

#[test]
fn the_only_replica_is_named_in_every_release() {
    for version in ["0.10", "1.0", "2.8", "4.1"] {
        let settings = format!("version={version} rf=1 min.isr=1 unclean=true");
        let (cause, _) = under_traffic(&settings, "at 2s kill 1 / at 60s start 1");
        assert!(cause.contains("which has the only replica"), "{cause}");
    }
}

#[test]
fn a_join_at_a_stale_hw_is_blamed_only_where_the_release_allows_it() {
    for (version, is_allowed) in [("0.11", true), ("1.1", true), ("2.1", false)] {
        let answer = answer_of(&format!(
            "set version={version} replicas=2,3,1 fetch=manual / start leader=1 epoch=0 isr=1,2 /   \
             broker 1 log=0:9 hw=9 /   broker 2 log=0:9 hw=9 /   broker 3 log=0:9 hw=9 / \
             then produce 3 / then fetch 2 / then fetch 2 lose=response / then elect preferred / \
             then fetch 3 lose=response / then kill 2 / then await-fenced 2"
        ));
        let cause = explanation(&answer);
        assert_eq!(cause.contains("KAFKA-7128"), is_allowed, "{cause}");
        assert_eq!(answer.data.lost_records().len() == 3, is_allowed, "{cause}");
    }
}

#[test]
fn a_list_has_the_election_between_its_entries() {
    let cause = cause_under_traffic("", "at 6s kill 1 / at 14.7s pause-fetch 3");
    assert!(cause.contains("elects broker 2"), "{cause}");
}

#[test]
fn a_longer_outage_of_the_other_client_is_told() {
    let steps = "at 9s pause-fetch 3 / at 19.1s kill 1 / at 30.8s resume-fetch 3";
    let cause = cause_under_traffic("acks=1", steps);
    assert!(cause.contains("starting when broker 3 stalls"), "{cause}");
}
