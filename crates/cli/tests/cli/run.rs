//! `highwater run`.

use std::path::Path;

use serde_json::Value;

use crate::support::{assert_has_shape, highwater, rejection, repository, success};

fn printed(arguments: &[&str]) -> String {
    success(highwater("run", arguments, ""))
}

fn refused(arguments: &[&str]) -> String {
    rejection(highwater("run", arguments, ""))
}

/// A file for one test; removed by the next build only, so that a failure can be looked at.
fn file(name: &str, content: impl AsRef<[u8]>) -> String {
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join("run");
    std::fs::create_dir_all(&directory).expect("a directory");
    let path = directory.join(name);
    std::fs::write(&path, content).expect("a file");
    path.to_str().expect("UTF-8").to_owned()
}

const LOST: &str = "\
title Acknowledged by one
set acks=1
at 0ms produce id=p1
at 500ms pause-fetch 2
at 500ms pause-fetch 3
at 520ms produce
after 8ms kill 1
then await-fenced 1
";

const TRACE: &str = "core/cases/cluster-traces/acks-1-lost-on-crash.elr.json";

#[test]
fn a_script_prints_its_transcript_and_then_its_verdict() {
    let out = printed(&[&file("lost.scenario", LOST)]);
    let lines: Vec<&str> = out.lines().collect();
    assert_eq!(lines[0], "Acknowledged by one");
    let kill = "    528 ms  Crash broker 1.";
    let place = lines.iter().position(|line| *line == kill);
    assert!(place.is_some(), "{out}");
    let verdict = lines
        .iter()
        .position(|line| *line == "1 acknowledged record was lost: m2.");
    assert!(verdict > place, "{out}");
    let m2 = "m2: sent at 520 ms, appended at offset 1 in epoch 0, acknowledged at 522 ms, never committed, \
              never visible, lost at 10.126 s";
    assert!(
        lines.contains(&m2)
            && lines.contains(&"Writes: unavailable for 9.6 s (nothing was sent then)"),
        "{out}"
    );
    let reads = "Reads: nothing new becomes readable (1 in sync, min.insync.replicas=2; \
                 there was also an outage of 9.6 s)";
    assert!(lines.contains(&reads), "{out}");
}

#[test]
fn story_prints_the_scenes_and_the_answer_in_any_language() {
    let name = file("story.scenario", LOST);
    let out = printed(&[&name, "--story"]);
    for line in [
        "4. Broker 1 crashes",
        "   Producer acks: ✕ m2 lost silently; writes could resume after 9.6 s",
        "Fewest copies at an ack: 1 of 3 brokers had it",
    ] {
        assert!(out.lines().any(|found| found == line), "{line} in {out}");
    }
    assert!(
        out.contains("\nThe loss would be prevented by: acks=all ("),
        "{out}"
    );
    assert!(printed(&[&name, "--story", "--lang", "ko"]).contains("4. 브로커 1 비정상 종료"));
    assert!(printed(&[&name, "--lang", "zh"]).contains("读取：新消息均不可读"));
}

#[test]
fn json_has_the_answer() {
    let script = format!(
        "{}/../../scenarios/four-toggles.hw",
        env!("CARGO_MANIFEST_DIR")
    );
    let answer = |more: &[&str]| {
        let out = printed(&[&[script.as_str(), "--json"], more].concat());
        serde_json::from_str::<serde_json::Value>(&out).unwrap()["answer"].take()
    };
    let expected = serde_json::json!({
        "data": "lost", "lost": [2], "fewest_copies": 2, "writes_stopped_ms": 10110, "reads_stopped_ms": 10096, "reads_late_ms": 3,
        "reads_late_from_send_ms": 3, "reads_delay_ms": 10096, "logs_differ": []
    });
    let mut found = answer(&[]);
    let keys = found.as_object_mut().unwrap();
    let docs =
        std::fs::read_to_string(crate::support::repository().join("docs/run-json.md")).unwrap();
    let (_, section) = docs.split_once("### Answer").unwrap();
    let (section, _) = section.split_once("\n#").unwrap();
    let remedy_keys = keys["prevented_by"][0].as_object().unwrap().keys();
    for key in keys.keys().chain(remedy_keys) {
        assert!(section.contains(&format!("`{key}`")), "{key}");
    }
    assert_eq!(keys.remove("prevented_by_complete").unwrap(), true);
    assert_eq!(
        keys.remove("prevented_by_config").unwrap(),
        serde_json::json!([])
    );
    let remedies = keys.remove("prevented_by").unwrap();
    assert_eq!(found, expected);
    let mut fixed = answer(&["--set", "eligible.leader.replicas=on"]);
    let keys = fixed.as_object_mut().unwrap();
    // ELR saves m2, but m3 is still rejected.
    assert_eq!(
        keys.remove("prevented_by").unwrap()[0]["set"],
        serde_json::json!(["retries=2147483647"])
    );
    keys.remove("prevented_by_complete");
    keys.remove("prevented_by_config");
    assert_eq!(
        remedies[0],
        serde_json::json!({ "set": ["eligible.leader.replicas=on"], "trade": false, "answer": fixed })
    );
    assert!(answer(&["--set", "unclean=false"])["writes_stopped_ms"].is_null());
    assert!(answer(&["--set", "acks=0"])["fewest_copies"].is_null());
}

#[test]
fn the_answer_names_what_became_of_the_records() {
    let initial_loss = "set unclean.leader.election.enable=true elr=off
        start leader=1 isr=1
          broker 1 log=0:5 hw=5
          broker 2 log=0:2 hw=2 down
          broker 3 log=0:2 hw=2 down
        then kill 1
        then start 2
        after 15s check";
    let late_loss = "set acks=1\nat 3h pause-fetch 2,3\nafter 1s produce\nafter 10ms kill 1";
    let retried = "set client=java enable.idempotence=off\nproduce lose=response\nafter 60s check";

    for (script, expected) in [
        (initial_loss, "lost"),
        (late_loss, "cut_off"),
        (retried, "duplicated"),
        ("produce lose=response\nafter 60s check", "unknown"),
        ("produce\nafter 1s kill 1,2,3", "nothing_lost_yet"),
        ("set acks=0\nproduce", "unconfirmed"),
        ("produce", "nothing_lost"),
        ("kill 2", "nothing_sent"),
    ] {
        let printed = success(highwater("run", &["-", "--json"], script));
        let run: Value = serde_json::from_str(&printed).unwrap();
        assert_eq!(run["answer"]["data"], expected, "{script}");
        assert_eq!(run["answer"]["lost"], serde_json::json!([]), "{script}");
    }
}

#[test]
fn the_answer_keeps_its_released_keys_and_types() {
    for (scenario, released) in [
        (
            "scenarios/four-toggles.hw",
            include_str!("answer-5091a75d.json"),
        ),
        ("scenarios/state-e.hw", include_str!("answer-2f23872f.json")),
        (
            "crates/lab/tests/released/13d9045a/saved.hw",
            include_str!("answer-13d9045a.json"),
        ),
        (
            "crates/lab/tests/released/c8d69f6c/saved.hw",
            include_str!("answer-c8d69f6c.json"),
        ),
        (
            "crates/lab/tests/released/a9b5a6ae/saved.hw",
            include_str!("answer-a9b5a6ae.json"),
        ),
        (
            "crates/lab/tests/released/57cec148/saved.hw",
            include_str!("answer-57cec148.json"),
        ),
        (
            "crates/lab/tests/released/7b64aeda/saved.hw",
            include_str!("answer-7b64aeda.json"),
        ),
        (
            "crates/lab/tests/released/56e80974/saved.hw",
            include_str!("answer-56e80974.json"),
        ),
        (
            "crates/lab/tests/released/425c4bb1/saved.hw",
            include_str!("answer-425c4bb1.json"),
        ),
    ] {
        let script = crate::support::repository().join(scenario);
        let run: serde_json::Value =
            serde_json::from_str(&printed(&[script.to_str().unwrap(), "--json"])).unwrap();
        let released = serde_json::from_str(released).unwrap();
        assert_has_shape(&run["answer"], &released, "answer");
    }
}

#[test]
fn a_released_run_keeps_its_keys_and_its_script_reproduces_it() {
    let run =
        |script: &str| -> Value { serde_json::from_str(&printed(&[script, "--json"])).unwrap() };
    let released: Value = serde_json::from_str(include_str!("run-425c4bb1.json")).unwrap();
    let now = run("crates/lab/tests/released/425c4bb1/small.hw");
    assert_has_shape(&now, &released, "run");

    let script = file("released.hw", released["script"].as_str().unwrap());
    assert_eq!(run(&script)["events"], now["events"]);
}

#[test]
fn an_output_without_comments_omits_that_of_the_title() {
    let name = file("title-comment.hw", "title Outage # INC-4711\nproduce\n");
    for output in [
        printed(&[&name]),
        printed(&[&name, "--story"]),
        printed(&[&name, "--json"]),
        success(highwater("link", &[&name, "--set", "acks=1"], "")),
    ] {
        assert!(output.contains("Outage"), "{output}");
        assert!(!output.contains("INC-4711"), "{output}");
    }
    assert!(success(highwater("link", &[&name], "")).contains("INC-4711"));
}

#[test]
fn the_transcript_says_that_a_reassignment_was_refused() {
    let told = printed(&["core/tests/engine/scripts/zookeeper-dead-target.hw"]);
    let refusal = "Reassign to 2,3. The step failed with INVALID_REPLICA_ASSIGNMENT.";
    assert!(told.contains(refusal), "{told}");
}

#[test]
fn all_adds_messages_and_idle_events() {
    let name = file("all.scenario", LOST);
    let (plain, all) = (printed(&[&name]), printed(&[&name, "--all"]));
    assert!(all.lines().count() > 2 * plain.lines().count());
    for line in plain.lines() {
        assert!(all.lines().any(|other| other == line), "{line}");
    }
}

#[test]
fn json_is_the_same_scenario() {
    let json = r#"{"title": "Acknowledged by one", "settings": {"acks": "1"}, "steps": [
        {"at": 0, "do": "produce", "id": "p1"},
        {"at": 500, "do": "pause-fetch", "broker": 2}, {"at": 500, "do": "pause-fetch", "broker": 3},
        {"at": 520, "do": "produce"}, {"after": 8, "do": "kill", "broker": 1}, {"do": "await-fenced", "broker": 1}]}"#;
    let script = printed(&[&file("same.scenario", LOST)]);
    // Told apart by the content, whatever the name.
    assert_eq!(script, printed(&[&file("same.txt", json)]));
}

#[test]
fn a_changed_setting_changes_the_run() {
    let name = file("set.scenario", LOST);
    let all = printed(&[&name, "--set", "acks=all", "--set=min.insync.replicas=1"]);
    assert!(all.contains("No acknowledged record was lost"), "{all}");
    assert!(all.contains("with acks=all"), "{all}");
}

#[test]
fn a_recording_is_held_against_the_model() {
    let out = printed(&[TRACE]);
    let summary = out
        .lines()
        .find(|line| line.starts_with("Recorded on Kafka"))
        .expect("a summary");
    assert!(
        summary.starts_with("Recorded on Kafka 4.4.0: "),
        "{summary}"
    );
    assert!(
        summary.ends_with(" values compared, all as recorded."),
        "{summary}"
    );
    let kill = out.lines().find(|line| line.starts_with("step 6, kill "));
    assert!(
        kill.is_some_and(|line| line.ends_with(" 24 values, as recorded")),
        "{out}"
    );
}

#[test]
fn a_recording_under_other_settings_says_what_differs() {
    let out = printed(&[TRACE, "--set", "min.insync.replicas=3"]);
    let different = "    acks/p3: recorded NONE@2, model NOT_ENOUGH_REPLICAS";
    assert!(out.lines().any(|line| line == different), "{out}");
    assert!(!out.contains("all as recorded"), "{out}");
}

#[test]
fn an_operator_looks_at_an_instant() {
    let name = file("operator.scenario", LOST);
    let end = printed(&[&name, "--operator"]);
    assert!(
        end.contains("\tLeader: 2\tReplicas: 1,2,3\tIsr: 2\tElr: 3\t"),
        "{end}"
    );
    assert!(
        end.contains("# broker 2: orders-0/leader-epoch-checkpoint\n0\n2\n0 0\n1 1\n"),
        "{end}"
    );
    let early = printed(&[&name, "--operator", "--at", "529ms"]);
    assert!(
        early.contains("\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\t"),
        "{early}"
    );
    assert!(!early.contains("Fencing broker"), "{early}");
    assert!(printed(&[TRACE, "--operator"]).contains("# controller: controller.log"));
}

#[test]
fn json_is_the_whole_run() {
    let out = printed(&[TRACE, "--json"]);
    let run: Value = serde_json::from_str(&out).expect("JSON");
    assert_eq!(run["form"], "highwater-run/1");
    assert_eq!(run["settings"]["min.insync.replicas"], "2");
    let events = run["events"].as_array().expect("events");
    for (place, event) in events.iter().enumerate() {
        assert_eq!(event["id"], place);
        let earlier = |id: &Value| id.is_null() || id.as_u64() < Some(place as u64);
        assert!(earlier(&event["cause"]["trigger"]), "{event}");
        for number in event["cause"]["numbers"].as_array().expect("numbers") {
            assert!(earlier(&number["set_by"]), "{event}");
        }
    }
    let records = run["verdict"]["records"].as_array().expect("records");
    let lost: Vec<&Value> = records.iter().filter(|r| !r["lost"].is_null()).collect();
    assert_eq!(lost.len(), 1);
    assert_eq!(lost[0]["record"], 3);
    let steps = run["recording"]["steps"].as_array().expect("steps");
    assert_eq!(steps[0]["step"], Value::Null);
    let differs = |step: &Value| step["differences"].as_array().is_none_or(|d| !d.is_empty());
    assert!(!steps.iter().any(differs));
}

#[test]
fn a_wrong_script_is_refused_with_line_column_found_and_expected() {
    let name = file("wrong.scenario", "set acks=2\nat 0 produce\nat 5ms kil 1\n");
    assert_eq!(
        refused(&[&name]),
        format!(
            "{name}: line 1, column 10: found `2`, expected all, 1 or 0\n\
             {name}: line 3, column 8: found `kil`, expected an action such as produce, kill or pause-fetch; \
             write `kill`?\n"
        )
    );
}

#[test]
fn wrong_json_is_refused_with_its_path() {
    let name = file(
        "wrong.json",
        "{\"steps\": [\n {\"at\": 5, \"do\": \"kill\", \"broker\": 9}]}",
    );
    let said = refused(&[&name]);
    assert!(
        said.starts_with(&format!("{name}: line 2, column ")),
        "{said}"
    );
    assert!(
        said.contains("steps[0].broker: found `9`, expected a broker of the cluster: 1, 2 or 3")
    );
    let name = file("broken.json", "{\"steps\": [:]}");
    let said = refused(&[&name]);
    assert!(
        said.contains("line 1, column 12: found nothing, expected JSON"),
        "{said}"
    );
}

#[test]
fn a_wrong_recording_is_refused_with_its_place() {
    let whole = std::fs::read_to_string(repository().join(TRACE)).expect("the recording");
    let name = file(
        "wrong-trace.json",
        whole.replace("\"do\": \"kill\"", "\"do\": \"kil\""),
    );
    let said = refused(&[&name]);
    assert!(
        said.contains(": line ") && said.contains("found `kil`"),
        "{said}"
    );
}

#[test]
fn every_command_honours_a_byte_order_mark() {
    let topic = "Topic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n";
    for (command, text) in [("run", LOST), ("link", LOST), ("import", topic)] {
        let output = |bytes: Vec<u8>| success(highwater(command, &[&file("marked", bytes)], ""));
        let plain = output(text.into());

        let marked = format!("\u{feff}{text}");
        for unit in [u16::to_le_bytes, u16::to_be_bytes] {
            let bytes = marked.encode_utf16().flat_map(unit).collect();
            assert_eq!(output(bytes), plain, "{command}");
        }
        assert_eq!(output(marked.into()), plain, "{command}");
    }
}

#[test]
fn broken_utf_8_is_refused_with_its_place() {
    let name = file("latin1.scenario", b"at 0 produce\ntitle caf\xe9\n");
    assert_eq!(
        refused(&[&name]),
        format!(
            "{name}: line 2, column 10: found `\u{fffd}`, expected UTF-8, or UTF-16 with a byte order mark\n"
        )
    );
}

#[test]
fn too_much_and_too_deep_is_refused() {
    let name = file("long.scenario", vec![b'#'; 2_000_000]);
    let said = refused(&[&name]);
    assert!(said.contains("found `2000000 bytes`, expected a text of at most 1000000 bytes"));
    let name = file("huge.scenario", vec![b' '; 10_485_760]);
    let said = refused(&[&name]);
    assert!(said.contains("found 10485760 bytes, expected a file of at most 10000000 bytes"));
    let name = file("deep.json", format!("{{\"steps\": {}", "[".repeat(500_000)));
    let said = refused(&[&name]);
    assert!(said.contains("recursion limit exceeded"), "{said}");
}

#[test]
fn wrong_settings_are_refused() {
    let name = file("settings.scenario", LOST);
    assert_eq!(
        refused(&[&name, "--set", "ack=all"]),
        "--set ack=all: found `ack`, expected the name of a setting; write `acks`?\n"
    );
    assert_eq!(
        refused(&[&name, "--set", "min.insync.replicas=0"]),
        "--set min.insync.replicas=0: found `0`, expected a whole number from 1 to 2147483647\n"
    );
    assert_eq!(
        refused(&[&name, "--set", "replication.factor=2"]),
        format!(
            "{name} with --set: step 3 (`at 500ms pause-fetch 3`): found `3`, expected a broker of the cluster: 1 or 2\n"
        )
    );
    assert!(refused(&[&name, "--set", "acks"]).contains("expected NAME=VALUE"));
}

#[test]
fn what_cannot_be_read_is_refused() {
    assert!(refused(&["no-such-file"]).starts_with("no-such-file: cannot be read: "));
    assert_eq!(
        refused(&["core"]),
        "core: cannot be read: it is a directory, expected a file\n"
    );
    assert!(refused(&[]).contains("<FILE>"));
    assert!(refused(&[TRACE, "--at", "5ms"]).contains("--operator"));
    assert!(refused(&[TRACE, "--operator", "--at", "soon"]).contains("expected a time"));
}

#[test]
fn what_an_operator_sees_is_json_too() {
    let path = file("operator-json.scenario", LOST);
    let told = printed(&[&path, "--operator", "--at", "11ms"]);
    let out = printed(&[&path, "--operator", "--at", "11ms", "--json"]);
    let seen: Value = serde_json::from_str(&out).expect("JSON");
    assert_eq!(seen["form"], "highwater-operator/1");
    assert_eq!(seen["at"], 11);
    let sections = seen["sections"].as_array().expect("sections");
    assert!(sections.len() > 3, "{seen}");
    for section in sections {
        let text = section["text"].as_str().expect("a text");
        assert!(told.contains(text), "{text}");
    }
}

#[test]
fn a_setting_that_is_not_in_force_is_said_under_the_verdict() {
    let script = LOST.replace(
        "set acks=1",
        "set acks=all enable.idempotence=true retries=0",
    );
    let out = printed(&[&file("retries.scenario", script)]);
    let last = out.lines().last().unwrap_or_default();
    assert!(last.contains("enable.idempotence is not in force"), "{out}");
}

#[test]
fn a_script_that_pauses_its_traffic_gets_a_warning() {
    let script = "repeat 3 after 100ms produce\nafter 50ms stop 1\nrepeat 3 after 100ms produce";
    let warning = "Line 2 (stop 1) delays the following sends";

    assert!(success(highwater("run", &["-"], script)).contains(warning));

    let json = highwater("run", &["-", "--json"], script);
    assert!(String::from_utf8_lossy(&json.stderr).contains(warning));
}

#[test]
fn a_story_says_that_a_new_leader_lacks_only_earlier_appends() {
    let story = |file| success(highwater("run", &[file, "--story", "--set", "acks=0"], ""));

    let sent_later = story("scenarios/crash-or-shutdown.hw");
    assert!(
        sent_later.contains("m13 lost") && !sent_later.contains("without m13"),
        "{sent_later}"
    );
    let unreplicated = story("scenarios/acks-with-retries.hw");
    assert!(unreplicated.contains("leader without m2"), "{unreplicated}");
}
