//! Worked examples from public posts, typed in with their own numbers, and other start sections.

use std::assert_matches;

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::Offset;
use highwater_core::scenario::Script;
use highwater_core::sim::{self, Run};
use highwater_i18n::{Text, answer, prevention};
use highwater_summary::logs::matches_leader_after;
use highwater_summary::prevention::Prevention;
use highwater_summary::trial::AnalyzedRun;
use highwater_summary::{Analysis, Part, Severity};

struct Example {
    script: Script,
    run: Run,
    analysis: Analysis,
}

/// Runs `text`, whose lines may also be separated by " / ", with other `settings`.
fn example(text: &str, settings: &[(&str, &str)]) -> Example {
    let script = Script::parse(&text.replace(" / ", "\n")).unwrap();
    let script = script.with_settings(settings).unwrap();
    let run = sim::run(script.scenario());
    let analysis = Analysis::of(&run);
    Example {
        script,
        run,
        analysis,
    }
}

fn source(name: &str) -> String {
    let path = format!("{}/tests/posts/{name}.hw", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(path).unwrap()
}

fn post(name: &str, settings: &[(&str, &str)]) -> Example {
    example(&source(name), settings)
}

impl Example {
    /// Requires the answer or its fixes to contain each of `phrases`.
    #[track_caller]
    fn says(&self, phrases: &[&str]) -> &Example {
        let told = self.told();
        for phrase in phrases {
            assert!(told.contains(phrase), "no “{phrase}” in:\n{told}");
        }
        self
    }

    fn told(&self) -> String {
        let text = Text::english();
        let found = &self.analysis.summary.answer;
        let mut lines = answer::format_tiles(&text, found);
        lines.extend(answer::format_explanation(&text, found));
        if let Some(found) = Prevention::of(AnalyzedRun::new(&self.script, &self.analysis)) {
            lines.extend(prevention::format_remedy_lines(&text, &found));
        }
        lines.join("\n") + "\n"
    }

    /// Each truncation's broker, its LEO before and after, and whether the log then matches.
    fn truncations(&self) -> Vec<(u32, u64, u64, bool)> {
        let all = self.run.events.iter().filter_map(|event| match event.kind {
            EventKind::Truncated {
                broker, from, to, ..
            } if from != to => {
                let matches = matches_leader_after(&self.run, event);
                Some((broker.0, from.0, to.0, matches))
            }
            _ => None,
        });
        all.collect()
    }

    /// The offsets of each initial wait, the second in which it ends, and whether they are dropped.
    fn waits(&self) -> Vec<(u64, u64, Option<u64>, bool)> {
        let waits = self.analysis.impact.initial.iter();
        let all = waits.map(|wait| {
            let second = wait.hidden.end.map(|end| end.0 / 1_000);
            (
                wait.offsets.start.0,
                wait.offsets.end.0,
                second,
                wait.is_dropped,
            )
        });
        all.collect()
    }
}

const UNEVENTFUL: [&str; 2] = ["Data: nothing lost", "Reads: never stopped"];

#[test]
fn a_follower_that_is_400_records_behind_holds_the_hw() {
    let example = post("400-behind", &[]);
    assert_eq!(example.waits(), [(1100, 1200, Some(45), false)]);
    example.says(&[
        "Writes: never stopped",
        "Reads: up to 45 s late",
        "Broker 3 stalls. Reads wait for broker 3, which still counts as in sync",
        "Offsets 1100–1199 were hidden from consumers for 45 s.",
    ]);
}

#[test]
fn logs_that_end_at_6_4_and_5_hide_two_records() {
    let example = post("logs-6-4-5", &[]);
    assert_eq!(example.waits(), [(4, 6, Some(45), false)]);
    example.says(&["Reads: up to 45 s late", "Broker 2 stalls", "Offsets 4–5"]);
}

#[test]
fn a_follower_truncates_to_where_its_epoch_ends() {
    for (name, truncation) in [
        ("epoch-6-ends-at-5", (2, 8, 5, true)),
        ("forked-log", (0, 3, 1, true)),
        ("truncate-10042", (2, 10_987, 10_042, true)),
    ] {
        let example = post(name, &[]);
        assert_eq!(example.says(&UNEVENTFUL).truncations(), [truncation]);
    }
}

#[test]
fn writes_stop_longest_with_one_replica_in_sync() {
    post("isr-3-2-1", &[]).says(&[
        "Writes: stopped twice, longest 27 s\n",
        "Reads: nothing new for 27 s\n",
        "25.2 s  Broker 2 stalls",
        "Writes need 2 in sync (min.insync.replicas)",
    ]);
}

#[test]
fn logs_differ_before_kip_279() {
    let old = post("kip-279", &[]);
    assert_eq!(old.truncations(), [(2, 26, 21, false)]);
    assert_eq!(
        old.analysis.summary.answer.severity(Part::Data),
        Severity::Loss
    );
    old.says(&[
        "Data: logs differ at offsets 11–20\n",
        "Broker 2 is in the ISR, but has other records than leader 1",
        "(KIP-279)",
        "Differing logs would be prevented by: Kafka 2.0\n",
    ]);

    let new = post("kip-279", &[("version", "2.0")]);
    assert_eq!(new.says(&UNEVENTFUL).truncations(), [(2, 26, 11, true)]);
}

#[test]
fn a_record_of_another_epoch_is_no_copy() {
    let script = source("kip-279") + "then kill 1\n";
    example(&script, &[]).says(&["(only crashed broker 1 has copies)"]);
}

#[test]
fn the_last_replica_standing_loses_records_only_without_elr() {
    post("kip-966", &[]).says(&["Data: m3 and m4 lost"]);
    post("kip-966", &[("elr", "on")]).says(&["Data: nothing lost"]);
}

#[test]
fn a_restart_truncates_to_the_hw_only_before_0_11() {
    let old = post("truncate-to-hw", &[]);
    assert_eq!(
        old.says(&["Data: 1 record lost"]).truncations()[0],
        (2, 2, 1, true)
    );
    assert_eq!(old.analysis.verdict.lost_initial, [Offset(1)..Offset(2)]);
    let mut events = old.run.events.iter();
    let first = events.find(|it| {
        matches!(
            it.kind,
            EventKind::Truncated { .. } | EventKind::BrokerStopped { .. }
        )
    });
    assert_matches!(first.unwrap().kind, EventKind::BrokerStopped { .. });

    post("truncate-to-hw", &[("version", "0.11")]).says(&["Data: nothing lost"]);
}

#[test]
fn the_second_fetch_raises_both_hws() {
    let example = post("two-fetch-rounds", &[]);
    let hws_before = |step: usize| {
        let run = &example.run;
        let state = run.at(run.after(run.steps[step].event.unwrap()));
        let brokers = state.cluster().brokers.iter();
        brokers
            .map(|it| (it.leo().0, it.hw().0))
            .collect::<Vec<_>>()
    };
    assert_eq!(hws_before(2), [(1, 0), (1, 0)]);
    assert_eq!(hws_before(4), [(1, 1), (1, 1)]);
    example.says(&["Data: nothing lost", "2 of 2"]);
}

const BILLIONS: &str = "start leader=1 / broker 1 log=0:9000000000 hw=4000000000 \
                        / broker 2 log=0:4000000000 / broker 3 log=0:6000000000";

#[test]
fn a_brief_wait_is_no_problem() {
    let example = example(BILLIONS, &[]);
    assert!(!example.says(&UNEVENTFUL).told().contains("hidden"));
}

#[test]
fn billions_of_records_wait_as_ranges() {
    let steps = "at 0 pause-fetch 2,3 / at 2s resume-fetch 2 / at 7s resume-fetch 3";
    let example = example(&format!("{BILLIONS} / {steps}"), &[]);
    example.says(&["up to 7 s late", "Offsets 6000000000–8999999999"]);
    assert_eq!(
        example.waits(),
        [
            (4_000_000_000, 6_000_000_000, Some(2), false),
            (6_000_000_000, 9_000_000_000, Some(7), false),
        ]
    );
}

#[test]
fn records_that_the_next_leader_lacks_wait_until_its_election() {
    let steps = "at 0 pause-fetch 2,3 / at 20s kill 1 / at 25s resume-fetch 2,3";
    example(&format!("{BILLIONS} / {steps}"), &[]).says(&[
        "Data: nothing lost",
        "s, then dropped)",
        "Offsets 4000000000–8999999999 were hidden from consumers for 2",
    ]);
}

#[test]
fn a_leader_with_a_forked_log_drops_only_the_records_that_it_lacks() {
    let script = "start leader=1 epoch=3 / broker 1 log=1:2,3:4 / broker 2 log=1:1,2:1,3:4 \
                  / broker 3 log=1:1 / at 0 kill 1";
    let waits = [(0, 1, false), (1, 2, true), (2, 6, false)];
    let expected = waits.map(|(start, end, is_dropped)| (start, end, Some(10), is_dropped));
    assert_eq!(example(script, &[]).waits(), expected);
}

#[test]
fn records_stay_hidden_below_min_isr() {
    let script = format!("{BILLIONS} / at 0 pause-fetch 2,3");
    example(&script, &[]).says(&[
        "Reads: nothing new becomes readable",
        "Offsets 4000000000–8999999999 are still hidden",
    ]);
}

#[test]
fn read_committed_waits_from_the_lso() {
    let script = "start leader=1 open-transaction=3 / broker 1 log=0:6 hw=6 \
                  / broker 2 log=0:6 hw=6 / broker 3 log=0:6 hw=6 / at 2s abort-transaction";
    assert_eq!(example(script, &[]).waits(), []);

    let committed = example(script, &[("isolation.level", "read_committed")]);
    assert_eq!(
        committed.waits(),
        [(3, 4, Some(2), true), (4, 6, Some(2), false)]
    );
    committed.says(&["transaction", "Offsets 4–5 were hidden"]);
}

#[test]
fn no_release_is_blamed_for_logs_that_differ_on_every_release() {
    let script = "start leader=1 epoch=3 / broker 1 log=1:5,3:5 / broker 2 log=1:4,2:1,3:5 \
                  / broker 3 log=1:5,3:5";
    for version in ["1.1", "4.4"] {
        example(script, &[("version", version)]).says(&[
            "Data: logs differ at offset 4\n",
            "HW.\nThe logs already differed there at the start",
            "found no safeguard",
        ]);
    }
}

#[test]
fn sent_records_can_differ_too() {
    let script = "set version=1.1 min.insync.replicas=1 unclean=true / at 0 pause-fetch 2,3 \
                  / at 1s produce / at 2s kill 1 / at 15s produce / at 16s kill 2,3 \
                  / at 30s start 1 / at 35s produce / at 40s start 2 / at 40s resume-fetch 2";
    example(script, &[]).says(&["logs differ at offset 0", "(KIP-279)", "by: Kafka 2.0"]);
}

#[test]
fn one_late_ack_does_not_end_an_outage() {
    let script = include_str!("reports/late-ack-splits-outage.hw");
    for second_stall in ["at 16s", "at 10s"] {
        example(&script.replace("at 16s", second_stall), &[]).says(&[
            "\nWrites: still stopped (it lasts until repaired;",
            " 5 s  Broker 3 stalls. With acks=all, writes wait",
        ]);
    }
}
