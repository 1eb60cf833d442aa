//! Snapshots of what visitors read: every built-in scenario with each flip of a toggle, seeded
//! sessions in the running cluster, reported incidents, and What if's default table.
//!
//! `UPDATE_EXPECT=1 cargo test --test snapshots` rewrites the files. Check each difference against
//! the events, which `highwater run scenarios/NAME.hw --set NAME=VALUE` prints, before you commit
//! it. A session's snapshot begins with its script.

mod sessions;

use std::fs;
use std::path::Path;
use std::process::Command;

use expect_test::expect_file;
use highwater_core::kafka::settings::Settings;
use highwater_i18n::Text;
use highwater_i18n::entry::format_list;
use highwater_lab::session::{Session, library};
use highwater_lab::toggle::Toggle;

/// The scenarios whose snapshots have every combination of the toggles.
const FULLY_COMBINED: [&str; 2] = ["four-toggles", "four-toggles-traffic"];

const SESSION_COUNT: u64 = 40;

/// The toggles that differ from the scenario's own values, each as `name=value`.
type Flips = Vec<String>;

#[test]
fn built_in_scenarios() {
    for entry in test_sample::of(library::entries()) {
        assert_snapshot(entry.id, &describe_scenario(entry.id));
    }
}

#[test]
fn seeded_sessions() {
    for seed in test_sample::of(1..=SESSION_COUNT) {
        let script = sessions::script(seed);
        let file = format!("{}/session-{seed}.hw", env!("CARGO_TARGET_TMPDIR"));
        fs::write(&file, &script).expect("a writable folder");

        let (_, answer) = story_and_answer(&file, &[]);
        let name = format!("sessions/{seed:02}");
        let json = json_answer(&file);
        assert_snapshot(&name, &format!("{script}\n{answer}{json}"));
    }
}

#[test]
fn reported_incidents() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/snapshots/reports");
    let entries = fs::read_dir(folder).expect("a folder");
    let mut scripts: Vec<_> = entries.map(|entry| entry.expect("a file").path()).collect();
    scripts.retain(|path| path.extension().is_some_and(|it| it == "hw"));
    scripts.sort();

    for script in test_sample::of(scripts) {
        let output = highwater(&["run", &script.to_string_lossy(), "--story"]);
        expect_file![script.with_extension("txt")].assert_eq(&output);
    }
}

/// The facts that a rewritten snapshot must keep.
#[test]
fn reported_incidents_keep_their_corrections() {
    for (name, facts) in [
        (
            "producer-stuck-at-former-leader",
            &[
                "Writes: still stopped (it ends by itself",
                "The producer keeps using old leader 1",
                "metadata.max.age.ms",
            ][..],
        ),
        ("lost-quorum-unsaid", &["quorum has no majority"]),
        (
            "reorder-hides-min-isr",
            &["Broker 3 crashes", "need 2 in sync (min.insync.replicas)"],
        ),
        (
            "absent-replica-unnamed",
            &["3 s  Broker 2 shuts down", "10 s  Leader 1 shuts down"],
        ),
        (
            "min-isr-blamed-for-isr-wait",
            &["Broker 3 stalls. With acks=all, writes wait for broker 3"],
        ),
        ("fencing-unnamed", &["fences brokers 1, 2 and 3"]),
        (
            "retries-alone-not-offered",
            &["prevented by: retries=2147483647\n"],
        ),
        (
            "min-isr-fix-not-found",
            &[
                "prevented by: replication factor 4",
                "trade-off: min.insync.replicas=2",
            ],
        ),
        (
            "reads-stopped-since-fencing",
            &["5 s  Leader 1 is cut off from the cluster. Reads wait"],
        ),
        (
            "crashed-elr-wording",
            &["each of brokers 1 and 2, because the whole ELR crashed."],
        ),
        (
            "former-leader-unexplained",
            &["no working leader, and only former leader 1 has m6–m120"],
        ),
        ("idle-stall-listed", &["20 s  Broker 2 stalls.\n"]),
        (
            "links-and-broker",
            &["To write again, reconnect broker 2 and then restart broker 2."],
        ),
        (
            "minor-loss-told-first",
            &["Silent broker 2 never appends 97 records"],
        ),
        (
            "onset-still-the-leader",
            &["5 s  Leader 1 freezes", "30 s  Broker 1 crashes"],
        ),
        ("same-fix-twice", &["writes stay stopped) · acks=1 ("]),
        (
            "retries-expose-differing-logs",
            &["prevented by: retries=2147483647 (the logs then differ"],
        ),
        ("acks-one-not-offered", &["prevented by: acks=1 · "]),
        (
            "consumer-rereads-unsaid",
            &["out of range, so it reset to offset 0 and read m1–m6 again"],
        ),
        (
            "elr-choice-loses",
            &["Only broker 1 has all of m11–m40, so electing broker 3 would lose data."],
        ),
        (
            "fix-leaves-no-spare-replica",
            &["replication factor 2 (restarting any replica then stops writes)"],
        ),
        (
            "handover-blames-healthy-follower",
            &["broker 2 takes over. Reads wait for messages that are in transit"],
        ),
        (
            "one-copy-price",
            &["min.insync.replicas=2 (a committed record may then have only 2 copies)"],
        ),
        (
            "only-reads-waited",
            &["Writes also stop from 2.2 s to 11.3 s, starting when leader 1 crashes"],
        ),
        ("second-fault-hidden", &["5 s  Broker 3 stalls"]),
        (
            "single-replica-unsaid",
            &["broker 1, which has the only replica"],
        ),
        (
            "stale-hw-join-unsaid",
            &["Broker 3 got in sync at a stale HW"],
        ),
        ("stall-omitted", &["12.8 s  Broker 2 stalls"]),
        (
            "elr-keeps-removed-replicas",
            &["Writes: still stopped", "a removed replica in the ELR"],
        ),
        (
            "follower-exits",
            &["Writes: still stopped", "Brokers 2 and 3 exited"],
        ),
        ("elr-only-postpones-the-loss", &["prevented by: acks=all"]),
        (
            "since-has-a-later-cause",
            &["3 s  Broker 3 stalls", "keeps polling old leader 1"],
        ),
        ("no-leader-but-acks-go-on", &["went on acknowledging sends"]),
        (
            "slow-follower-unnamed",
            &["Broker 2 slows down. With acks=all, writes wait for broker 2"],
        ),
        (
            "preferred-election-unnamed",
            &["in a preferred leader election"],
        ),
        (
            "kill-all-fix-adds-replica",
            &[
                "Brokers 1, 2 and 3 exited, because a restart must wait",
                "zookeeper.session.timeout.ms = 18 s",
                "prevented by: KRaft + Kafka 3.9 (writes and reads still stop for up to 8.3 s)\n",
            ],
        ),
        (
            "acks0-loss-early-and-unexplained",
            &[
                "2 s  Broker 2 stalls",
                "Every copy of 11 records is on a broker",
            ],
        ),
    ] {
        let file = format!("crates/cli/tests/snapshots/reports/{name}.hw");
        let (_, answer) = story_and_answer(&file, &[]);
        for fact in facts {
            assert!(answer.contains(fact), "{name} lacks {fact:?}:\n{answer}");
        }
        assert!(!answer.contains("limit of work"), "{name}");
        assert!(!answer.contains("assumed to survive"), "{name}");
    }
}

#[test]
fn the_whole_list_explains_the_other_clients_tile() {
    let file = "crates/cli/tests/snapshots/reports/reads-number-from-unnamed-fault.hw";
    let output = highwater(&["run", file]);
    assert!(
        output.contains("25 s  Broker 3 stalls. Reads wait"),
        "{output}"
    );
}

#[test]
fn story_gives_reads_the_duration_of_their_tile() {
    let (story, answer) = story_and_answer("scenarios/four-toggles-traffic.hw", &[]);
    assert!(answer.contains("Reads: nothing new for 15.5 s"), "{answer}");
    assert!(
        story
            .replace('\u{a0}', " ")
            .contains("reads resume after 15.5 s"),
        "{story}"
    );
}

#[test]
fn only_a_java_producer_has_invalid_configs_in_the_json() {
    let file = "crates/cli/tests/snapshots/reports/java-check-on-librdkafka.hw";
    for (client, is_invalid) in [("client=librdkafka", false), ("client=java", true)] {
        let json = highwater(&[
            "run",
            file,
            "--json",
            "--set",
            client,
            "--set",
            "delivery.timeout.ms=20000",
        ]);
        assert_eq!(json.contains("ConfigException"), is_invalid, "{client}");
    }
}

#[test]
fn default_what_if_table() {
    assert_snapshot("what-if", &highwater(&["what-if"]));
}

fn assert_snapshot(name: &str, actual: &str) {
    let path = format!("{}/tests/snapshots/{name}.txt", env!("CARGO_MANIFEST_DIR"));
    expect_file![path].assert_eq(actual);
}

/// The scenario's story and full verdict, then each distinct answer below the flips that give it.
fn describe_scenario(id: &str) -> String {
    let session = Session::new(id);
    let file = format!("scenarios/{id}.hw");
    let (story, own_answer) = story_and_answer(&file, &[]);
    let verdict = session.result().headline(&Text::english());

    let most_flips = if FULLY_COMBINED.contains(&id) {
        Toggle::ALL.len()
    } else {
        1
    };
    let mut answers = vec![("## As written\n".to_owned(), own_answer)];
    for flips in combinations(&session.scenario().settings, most_flips) {
        let heading = format!("## {}\n", flips.join(" "));
        let (_, answer) = story_and_answer(&file, &flips);
        match answers.iter_mut().find(|(_, known)| *known == answer) {
            Some((headings, _)) => headings.push_str(&heading),
            None => answers.push((heading, answer)),
        }
    }

    let mut snapshot = format!("# {story}\n\n## Full verdict\n{}\n", verdict.title);
    let entries = format_list(&Text::english(), &session.result().answer().entries);
    for detail in entries.iter().chain(&verdict.details) {
        snapshot.push_str(&format!("{detail}\n"));
    }
    for (headings, answer) in answers {
        snapshot.push_str(&format!("\n{headings}{answer}"));
    }
    snapshot + &json_answer(&file)
}

/// The `answer` of `run --json`, which no change of wording may alter.
fn json_answer(file: &str) -> String {
    let output = highwater(&["run", file, "--json"]);
    let run: serde_json::Value = serde_json::from_str(&output).expect("JSON");
    format!("\n## JSON\n{}\n", run["answer"])
}

/// Every way to flip from one to `most_flips` of the toggles that the lab shows, the fewest flips
/// first.
fn combinations(settings: &Settings, most_flips: usize) -> Vec<Flips> {
    let mut combinations = vec![Flips::new()];
    for toggle in Toggle::ALL {
        if !toggle.exists_in(settings) {
            continue;
        }

        let mut values = toggle.values(settings);
        values.retain(|value| *value != toggle.value(settings));
        for earlier in combinations.clone() {
            for value in &values {
                let mut flips = earlier.clone();
                flips.push(format!("{}={value}", toggle.name()));
                combinations.push(flips);
            }
        }
    }

    combinations.retain(|flips| (1..=most_flips).contains(&flips.len()));
    combinations.sort_by_key(Vec::len);
    combinations
}

/// Splits the output of `run --story`. The answer includes the remedies and warnings.
fn story_and_answer(file: &str, flips: &[String]) -> (String, String) {
    let mut arguments = vec!["run", file, "--story"];
    for flip in flips {
        arguments.extend(["--set", flip]);
    }

    let output = highwater(&arguments);
    let (story, answer) = output
        .rsplit_once("\n\n")
        .expect("a blank line before the answer");
    (story.to_owned(), answer.to_owned())
}

fn highwater(arguments: &[&str]) -> String {
    let output = Command::new(env!("CARGO_BIN_EXE_highwater"))
        .args(arguments)
        .current_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../.."))
        .output()
        .expect("the binary starts");
    assert!(output.status.success(), "{arguments:?}: {output:?}");
    String::from_utf8(output.stdout).expect("UTF-8")
}
