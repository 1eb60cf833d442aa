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
                "since 5.2 s. The producer kept using former leader 1",
                "metadata.max.age.ms",
            ][..],
        ),
        ("lost-quorum-unsaid", &["quorum has no majority"]),
        (
            "reorder-hides-min-isr",
            &["Broker 3 crashed", "min.insync.replicas=2"],
        ),
        (
            "absent-replica-unnamed",
            &["Broker 2 shut down at 3 s. Broker 1 shut down at 10 s"],
        ),
        (
            "min-isr-blamed-for-isr-wait",
            &["Broker 3 stalled, and writes and reads waited for it, because it was in the ISR.\n"],
        ),
        (
            "fencing-unnamed",
            &["fenced brokers 1 and 2", "fenced broker 3"],
        ),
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
            &["Reads have been stopped since 5 s"],
        ),
        (
            "crashed-elr-wording",
            &["each of brokers 1 and 2, because the whole ELR crashed."],
        ),
        (
            "former-leader-unexplained",
            &["no working leader, and only former leader 1 has m6–m120"],
        ),
        ("idle-stall-listed", &["broker 2 stalled at 20 s. "]),
        (
            "links-and-broker",
            &["To write again, bring back broker 2, and restore its links."],
        ),
        (
            "minor-loss-told-first",
            &["\nm24–m120 went to silent broker 2"],
        ),
        (
            "onset-still-the-leader",
            &["Broker 1 froze at 5 s, and broker 1 crashed at 30 s."],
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
            &["\nBroker 1 shut down, and the wait was due to the handover to new leader 2.\n"],
        ),
        (
            "one-copy-price",
            &["min.insync.replicas=2 (a committed record may then have only 2 copies)"],
        ),
        (
            "only-reads-waited",
            &["crashed at 2.2 s, and writes and reads waited for the controller"],
        ),
        ("second-fault-hidden", &["broker 3 stalled at 5 s"]),
        (
            "single-replica-unsaid",
            &["broker 1, which has the only replica"],
        ),
        (
            "stale-hw-join-unsaid",
            &["Broker 3 joined the ISR at a new leader's stale HW"],
        ),
        ("stall-omitted", &["broker 2 stalled at 12.8 s"]),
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
            &[
                "Broker 3 stalled at 3 s, and reads waited for it",
                "since 3 s. The consumer now",
            ],
        ),
        ("no-leader-but-acks-go-on", &["went on acknowledging sends"]),
        (
            "slow-follower-unnamed",
            &["\nBroker 2 slowed down, and writes and reads waited for it"],
        ),
        (
            "preferred-election-unnamed",
            &["because of a preferred leader election"],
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
            "reads-number-from-unnamed-fault",
            &["Broker 3 stalled at 25 s, and reads waited"],
        ),
        (
            "acks0-loss-early-and-unexplained",
            &["has m5–m15", "broker 2 had not fetched them"],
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
    for detail in &verdict.details {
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
