//! `highwater import`.

use highwater_lab::session::Session;
use serde_json::{Value, json};

use crate::support::{highwater, rejection, success};

const DEGRADED: &str = "Topic: t PartitionCount: 1 Configs:\n\
    Topic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1 Elr:\n";
const HEALTHY: &str = "Topic: t PartitionCount: 1 Configs:\n\
    Topic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2 Elr:\n";
/// A stop of one of two brokers is safe only if they are not the voters.
const SEPARATE_VOTERS: &str = "--assume=controller.quorum.voters=separate";

#[test]
fn fail_on_risk_guards_a_restart() {
    let truncated = format!("{HEALTHY}Topic: t Partition: 1 Leader: 2 Repl");
    let partial = HEALTHY.replace("Count: 1", "Count: 2");
    for (input, options, code) in [
        (HEALTHY, "", 0),
        (HEALTHY, "--stop 1", 0),
        (HEALTHY, "--stop 1 --no-ladders", 0),
        (HEALTHY, "--set acks=1 --no-ladders", 1),
        (HEALTHY, "--stop 1,2", 1),
        (HEALTHY, "--stop 2 --assume min.insync.replicas=2", 1),
        (HEALTHY, "--set acks=1", 1),
        (DEGRADED, "", 1),
        (DEGRADED, "--stop 1", 1),
        (DEGRADED, "--stop 2", 0),
        (&truncated, "--stop 1", 1),
        (&partial, "--stop 1", 1),
        (HEALTHY, "--stop 2 --set acks=1", 0),
        (
            HEALTHY,
            "--stop 2 --set acks=1 --set min.insync.replicas=2",
            1,
        ),
        (
            DEGRADED,
            "--stop 2 --set acks=0 --set min.insync.replicas=2",
            1,
        ),
        (HEALTHY, "--stop 12", 2),
        (HEALTHY, "--set acks=2", 2),
        ("acks=all", "--stop 1", 2),
        ("", "--stop 1", 2),
    ] {
        let arguments: Vec<&str> = ["-", "--fail-on-risk", SEPARATE_VOTERS]
            .into_iter()
            .chain(options.split_whitespace())
            .collect();
        let output = highwater("import", &arguments, input);
        assert_eq!(
            output.status.code(),
            Some(code),
            "{input} {options}: {output:?}"
        );
    }
}

#[test]
fn the_answer_comes_first_and_then_the_shared_cause() {
    let lines =
        (0..240).map(|n| format!("Topic: t Partition: {n} Leader: 1 Replicas: 1,2,3 Isr: 1,2\n"));
    let header = "Topic: t PartitionCount: 240 Configs: min.insync.replicas=2\n";
    let input = header.to_owned() + &lines.collect::<String>();
    let output = success(highwater(
        "import",
        &["-", "--stop", "2", "--no-ladders"],
        &input,
    ));
    assert!(
        output.starts_with(
            "At risk. The stop harms 240 partitions.\nCause: Broker 3 is missing from 240 ISRs.\nNext: "
        ),
        "{output}"
    );
    assert_eq!(output.matches("Leader: 1").count(), 3, "{output}");

    let all = success(highwater("import", &["-", "--all", "--no-ladders"], &input));
    assert!(all.starts_with("At risk. "), "{all}");
    assert_eq!(all.matches("Leader: 1").count(), 240);
    assert_eq!(all.matches("is stopped or crashes").count(), 3);
}

#[test]
fn the_summary_has_at_most_30_lines() {
    let mut input = "CurrentVoters: [1]\nacks=${ACKS}\nretries=x\nError while executing\n\
        controlled.shutdown.enable=false\nkafka.min.insync.replicas=1\nID HOST PORT RACK\n"
        .to_owned();
    input.extend((1..=20).map(|id| format!("{id} host 9092 zone{id}\n")));
    for id in 1..=20 {
        let leader = if id % 5 == 0 { -1 } else { id };
        let isr = if id % 2 == 0 { "" } else { ",21" };
        input += &format!("Topic: t{id} PartitionCount: 2 Configs: min.insync.replicas=2\n");
        input += &format!(
            "Topic: t{id} Partition: 0 Leader: {leader} Replicas: {id},21 Isr: {id}{isr}\n"
        );
    }
    for stop in [&[][..], &["--stop", "zone:zone1,3,7"]] {
        let arguments = [&["-", "--links", "--ignore-topic", "t1?"], stop].concat();
        let output = success(highwater("import", &arguments, &input));
        assert!((20..=30).contains(&output.lines().count()), "{output}");
    }
}

#[test]
fn a_safe_answer_says_that_a_loss_takes_a_worse_failure() {
    for arguments in [&["-"][..], &["-", "--all"]] {
        let output = success(highwater("import", arguments, HEALTHY));
        assert!(
            output.starts_with("Safe") && output.contains(" a worse failure "),
            "{output}"
        );
        assert!(output.contains("Zones were not checked"), "{output}");
    }
}

#[test]
fn files_pass_without_being_called_safe() {
    let file = "crates/import/tests/cases/spring-no-settings.yml";
    let arguments = [file, "--fail-on-risk", "--no-ladders"];
    let output = success(highwater("import", &arguments, ""));
    let lines: Vec<_> = output.lines().collect();
    assert!(
        lines[0].starts_with("No risk found in these files. The input has no topic")
            && lines[0].contains("does not set acks")
            && lines[1].contains("kafka-topics.sh")
            && !output.to_lowercase().contains("safe"),
        "{output}"
    );
    let json = success(highwater(
        "import",
        &[&arguments[..], &["--json"]].concat(),
        "",
    ));
    assert!(json.contains(r#""answer": "safe""#));
}

#[test]
fn a_present_outage_comes_before_the_effect_of_a_stop() {
    let input = "Topic: orders PartitionCount: 1 Configs: min.insync.replicas=2\n\
        Topic: orders Partition: 2 Leader: 1 Replicas: 1,2,3 Isr: 1\n";
    for stop in [&[][..], &["--stop", "1"]] {
        let arguments = [&["-", "--no-ladders"], stop].concat();
        let output = success(highwater("import", &arguments, input));
        assert!(
            output.starts_with("At risk. orders-2 is rejecting writes now"),
            "{output}"
        );
    }
}

#[test]
fn the_manuals_guard_passes_a_healthy_cluster() {
    // Real output of the guard's two commands.
    let output = include_str!("../../../import/tests/cases/kafka43-before-kill.txt");
    let properties = "crates/import/tests/cases/good-server.properties";
    let listing = "$ docker compose ps --all\nNAME      STATUS\n\
        kafka-1   Up 2 hours\nkafka-2   Up 2 hours (healthy)\nkafka-3   Up 2 hours\n";
    let arguments = [
        "-",
        properties,
        "--stop",
        "2",
        "--fail-on-risk",
        "--no-ladders",
    ];
    for input in [output.to_owned(), format!("{output}{listing}")] {
        let report = success(highwater("import", &arguments, &input));
        assert!(report.starts_with("Safe"), "{report}");
    }
}

#[test]
fn a_stop_that_affects_no_partition_says_why() {
    let file = "crates/import/tests/cases/kcat-idle-broker.txt";
    for (options, is_idle) in [("4", true), ("4 --all", true), ("3,4", false)] {
        let mut arguments = vec![file, "--no-ladders", "--stop"];
        arguments.extend(options.split(' '));
        let report = success(highwater("import", &arguments, ""));
        let sentence = if is_idle {
            "Broker 4 holds no replica"
        } else {
            "no replica"
        };
        assert_eq!(report.contains(sentence), is_idle, "{report}");
    }
}

#[test]
fn a_zone_can_be_stopped() {
    let file = "crates/import/tests/cases/two-replicas-in-one-zone.txt";
    let run = |options: &[&str]| {
        let arguments = [&[file, "--no-ladders", "--fail-on-risk"], options].concat();
        highwater("import", &arguments, "")
    };
    assert!(
        success(run(&[]))
            .contains("If zone az1 is lost: 1 partition rejects acks=all writes: orders-2")
    );
    let stop = run(&["--stop", "zone:az1"]);
    assert_eq!(stop.status.code(), Some(1));
    let report = String::from_utf8_lossy(&stop.stdout);
    assert_eq!(report.matches("rejects acks=all").count(), 1, "{report}");
    assert_eq!(
        run(&["--stop", "zone:az3", SEPARATE_VOTERS]).status.code(),
        Some(0)
    );
    assert!(rejection(run(&["--stop", "zone:az9"])).contains("az1, az2, az3"));
    let without_racks = highwater("import", &["-", "--stop", "zone:az1"], HEALTHY);
    assert!(rejection(without_racks).contains("found no racks"));
}

#[test]
fn json_combines_several_inputs() {
    let spring = "crates/import/tests/pastes/spring-application-yml.txt";
    let output = success(highwater(
        "import",
        &["-", spring, "--json", "--stop", "1"],
        DEGRADED,
    ));
    let report: Value = serde_json::from_str(&output).expect("JSON");
    assert_eq!(
        report["partitions"],
        json!([{"topic": "t", "partition": 0, "leader": 1, "replicas": [1, 2], "isr": [1]}])
    );
    assert_eq!(report["settings"]["acks"], "1");
    assert_eq!(report["findings"][0]["status"], "one_failure_away");
    assert_eq!(
        report["stop"]["impacts"],
        json!([{"effect": "offline", "count": 1, "partitions": ["t-0"]}])
    );
    assert_eq!(report["durability"][0]["fix"], json!({"acks": "all"}));
    assert_eq!(report["risk"], true);
    assert_eq!(report["answer"], "risk");
}

#[test]
fn links_open_in_the_lab() {
    let output = success(highwater("import", &["-", "--links", "--all"], DEGRADED));
    let links: Vec<&str> = output
        .lines()
        .map(str::trim)
        .filter(|line| line.starts_with("http"))
        .collect();
    assert!(links.len() >= 5, "{output}");
    for link in links {
        let session = Session::from_link(link);
        assert!(
            session.errors().is_empty() && session.text().contains("defaults=kafka"),
            "{link}"
        );
    }
}

#[test]
fn unrecognized_text_gets_one_message() {
    let message = rejection(highwater("import", &["-"], "hello\nworld\n"));
    assert!(
        message.lines().count() == 1 && message.contains("kcat -L"),
        "{message}"
    );
}

#[test]
fn an_unknown_answer_fails_and_says_what_settles_it() {
    let input = HEALTHY.replace(" Elr:", "");
    let mut arguments = vec![
        "-",
        "--stop",
        "1",
        "--fail-on-risk",
        "--no-ladders",
        "--json",
    ];
    let output = highwater("import", &arguments, &input);
    let report: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    assert_eq!(output.status.code(), Some(1));
    assert_eq!(report["answer"], "unknown");
    assert_eq!(report["durability"], json!([]));
    assert!(String::from_utf8_lossy(&output.stderr).contains("--assume min.insync.replicas="));
    arguments.extend(["--assume", "min.insync.replicas=1"]);
    let output = highwater("import", &arguments, &input);
    assert_eq!(output.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&output.stderr).contains("--assume controller.quorum.voters="));
    arguments.push(SEPARATE_VOTERS);
    assert!(success(highwater("import", &arguments, &input)).contains(r#""answer": "safe""#));
}

#[test]
fn ignored_topics_are_listed() {
    let file = "crates/import/tests/cases/rf1-scratch-topic.txt";
    let arguments = [
        file,
        "--stop=2",
        "--fail-on-risk",
        "--no-ladders",
        "--ignore-topic=s*",
    ];
    assert!(success(highwater("import", &arguments, "")).contains("Ignored topics: scratch\n"));
}

#[test]
fn the_zones_of_controllers_can_be_given_as_the_next_step_says() {
    let file = "crates/import/tests/cases/zone-dedicated-controllers.txt";
    let mut arguments = vec![file, "--stop=zone:a", "--no-ladders"];
    let output = success(highwater("import", &arguments, ""));
    assert!(
        output.contains("--assume broker.rack=101:ZONE,102:ZONE,103:ZONE")
            && !output.contains("list-endpoints")
            && !output.contains("No voter"),
        "{output}"
    );
    arguments.extend(["--assume", "broker.rack=101:a,102:b,103:c"]);
    let output = success(highwater("import", &arguments, ""));
    assert!(
        output.starts_with("Safe") && output.contains("Voters that stop: 101."),
        "{output}"
    );
}

#[test]
fn the_summary_names_a_milder_failure_whose_result_is_unknown() {
    let output = success(highwater(
        "import",
        &["crates/import/tests/cases/msk.tf"],
        "",
    ));
    assert!(
        output.contains("Power loss on one broker: Unknown"),
        "{output}"
    );
}

#[test]
fn the_loss_is_that_of_the_worst_topic() {
    let input = "Topic: orders PartitionCount: 1 Configs: min.insync.replicas=2\n\
        Topic: orders Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3 Elr: N/A\n\
        Topic: traces PartitionCount: 1 Configs:\n\
        Topic: traces Partition: 0 Leader: 2 Replicas: 2 Isr: 2 Elr: N/A\n";
    let printed = success(highwater("import", &["-"], input));
    assert!(
        printed.contains("traces (replication factor 1)"),
        "{printed}"
    );
    assert!(!printed.contains("both followers"), "{printed}");
}

#[test]
fn a_result_that_rests_on_assumed_elr_says_so() {
    let input =
        "Kafka version: 4.1.0\nnode.id=1\ndefault.replication.factor=2\nmin.insync.replicas=2\n";
    let qualified_lines = |arguments: &[&str]| -> Vec<String> {
        success(highwater("import", arguments, input))
            .lines()
            .filter(|line| line.contains("if ELR is on"))
            .map(str::to_owned)
            .collect()
    };

    for arguments in [&["-"][..], &["-", "--all"]] {
        let lines = qualified_lines(arguments).concat();
        assert!(lines.contains("Power loss on one broker"), "{lines}");
        assert!(!lines.contains("One crash"), "{lines}");
    }
    assert!(qualified_lines(&["-", "--all", "--assume", "elr=on"]).is_empty());

    let one_replica = success(highwater("import", &["-"], &input.replace("=2", "=1")));
    assert!(
        one_replica.contains("This assumes that ELR is on"),
        "{one_replica}"
    );
}

#[test]
fn the_smallest_change_names_all_that_an_old_single_broker_needs() {
    let file = "crates/import/tests/cases/old-compose.yml";
    let output = success(highwater("import", &[file, "--all"], ""));
    let fix = output
        .lines()
        .find(|line| line.contains("The smallest change"))
        .expect("a fix");

    assert!(fix.contains("acks=all"), "{fix}");
    assert!(fix.contains("at least 3 brokers"), "{fix}");
}

#[test]
fn helm_values_without_a_kafka_key_ask_for_the_rendered_chart() {
    let values = "kafka:\n  replicaCount: 3\n  persistence:\n    size: 20Gi\n";
    let alone = rejection(highwater("import", &["-"], values));
    assert!(alone.contains("helm template"), "{alone}");

    let other = "crates/import/tests/cases/healthy-describe.txt";
    let together = success(highwater("import", &["-", other, "--no-ladders"], values));
    assert!(together.contains("helm template"), "{together}");
}

#[test]
fn an_old_metadata_version_loses_a_record_to_a_power_loss() {
    let file = "crates/import/tests/cases/strimzi-upgrade.yaml";
    let output = success(highwater("import", &[file], ""));

    assert!(
        output.contains("Power loss on one broker can lose"),
        "{output}"
    );
    assert!(
        output.contains("ELR needs metadata.version 4.0"),
        "{output}"
    );
}

#[test]
fn the_worst_case_can_be_the_new_topics() {
    let file = "crates/import/tests/cases/blank-worst-case.yaml";
    let output = success(highwater("import", &[file], ""));
    assert!(
        output.contains("The worst case is new topics ("),
        "{output}"
    );
}
