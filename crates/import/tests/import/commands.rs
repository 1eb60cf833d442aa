//! A typed command that is not known to be harmless rules out "safe", wherever it is.

use std::assert_matches;

use highwater_import::{ImportAnswer, Reason, assess_shutdown};
use proptest::prelude::*;
use proptest::sample::{Index, select, subsequence};

use crate::support::{import, seeded};

/// A query and its healthy output.
type Query = (&'static str, &'static str);

const TOPICS: Query = (
    "kafka-topics.sh --bootstrap-server kafka-1:9092 --describe",
    "Topic: orders\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n\
     \tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\tElr: \tLastKnownElr: \n\
     \tTopic: orders\tPartition: 1\tLeader: 2\tReplicas: 2,3,1\tIsr: 2,3,1\tElr: \tLastKnownElr: ",
);

const OTHER_QUERIES: &[Query] = &[
    (
        "kafka-metadata-quorum.sh --bootstrap-server kafka-1:9092 describe --replication",
        "NodeId\tLogEndOffset\tLag\tLastFetchTimestamp\tLastCaughtUpTimestamp\tStatus\n\
         1\t100\t0\t90000\t90000\tLeader\n2\t100\t0\t89900\t89900\tFollower\n3\t100\t0\t89900\t89900\tFollower",
    ),
    (
        "kafka-cluster.sh list-endpoints --bootstrap-server kafka-1:9092",
        "ID HOST PORT RACK STATE ENDPOINT_TYPE\n1 kafka-1 9092 a unfenced broker\n\
         2 kafka-2 9092 b unfenced broker\n3 kafka-3 9092 c unfenced broker",
    ),
    (
        "kafka-configs.sh --bootstrap-server kafka-1:9092 --describe --topic orders",
        "Dynamic configs for topic orders are:\n  min.insync.replicas=2 sensitive=false synonyms={}",
    ),
    (
        "kafka-features.sh --bootstrap-server kafka-1:9092 describe",
        "Feature: metadata.version SupportedMinVersion: 3.3-IV3 SupportedMaxVersion: 4.3-IV0 \
         FinalizedVersionLevel: 4.3-IV0 Epoch: 33",
    ),
];

const PROMPTS: &[&str] = &[
    "$ ",
    "# ",
    "% ",
    "> ",
    "+ ",
    "❯ ",
    "λ ",
    "/ # ",
    "bash-5.2# ",
    "bastion% ",
    "kafka-1:~ # ",
    "ops@kafka-1 ~ » ",
    "~/kafka \u{e0b0} ",
    "ops@bastion:~$ ",
    "ops@bastion: ~$ ",
    "ops@bastion ~> ",
    "root@bastion ~ # ",
    "[root@kafka-1 ~]# ",
    "[ops@kafka-1 ~]$",
    "(venv) ops@laptop kafka % ",
    "➜  kafka git:(main) ✗ ",
    "PS C:\\kafka> ",
    "C:\\kafka>",
    "kafka1> ",
    "kafka1>",
    "kafka1: ",
    "[prod] ",
    "12:01:33 prod -> ",
    "☁ prod (eu) → ",
];

/// `{}` stands for a command. Each wrapper is harmless around a harmless command.
const WRAPPERS: &[&str] = &[
    "sudo {}",
    "sudo -u kafka {}",
    "ssh kafka-3 {}",
    "ssh -p 2222 ops@kafka-3 '{}'",
    "docker exec -i kafka-3 {}",
    "kubectl -n kafka exec kafka-2 -- {}",
    "sh -c \"{}\"",
    "{} 2>&1 | tee log",
    "{} | grep -E 'a|b'",
    "echo yes|{}",
    "grep -l 'a ' hosts | {}",
    "cd /opt && {}",
    "{} && date",
    "ls || {}",
    "sleep 5; {}",
    "sleep 5 & {}",
    "({})",
    "echo $({})",
    "cat <({})",
    "for i in 1 2; do {}; done",
];

const HARMLESS: &[&str] = &[
    "date",
    "ls -l /data",
    "/usr/bin/tail -1 server.log",
    "kubectl get pods",
    "systemctl status kafka",
    "pwd",
    "docker logs kafka-1",
    "BS=kafka-1:9092",
    "kafka-topics.sh --bootstrap-server kafka-1:9092 --list",
];

const UNKNOWN: &[&str] = &[
    "virsh destroy kafka-3",
    "helm uninstall kafka",
    "terraform destroy",
    "kubectl rollout undo sts/kafka",
    "kubectl cordon get",
    "docker network disconnect net kafka-3",
    "docker compose up -d",
    "systemctl mask --now kafka",
    "rm -r /data",
    "bash roll.sh",
    "source env.sh",
    "date=today ./roll.sh",
    "./roll.sh --help",
    "kafka-topics.sh --bootstrap-server kafka-1:9092 --delete --topic orders",
];

fn wrapped(command: impl Strategy<Value = String>) -> impl Strategy<Value = String> {
    (command, prop::collection::vec(select(WRAPPERS), 0..3)).prop_map(|(command, wrappers)| {
        let wrap = |command: String, wrapper: &&str| wrapper.replace("{}", &command);
        wrappers.iter().fold(command, wrap)
    })
}

fn unknown_command() -> impl Strategy<Value = String> {
    wrapped(prop_oneof![
        select(UNKNOWN).prop_map(str::to_owned),
        "(\\./)?[a-z]{3,6}[0-9]( -{0,2}[a-z]{1,2}){0,3}",
    ])
}

/// A prompt, and the lines of a healthy paste that starts with a query.
fn healthy_paste() -> impl Strategy<Value = (&'static str, Vec<String>)> {
    let others = subsequence(OTHER_QUERIES, 0..=OTHER_QUERIES.len());
    let queries = others.prop_map(|others| [others, vec![TOPICS]].concat());
    (select(PROMPTS), queries.prop_shuffle()).prop_map(|(prompt, queries)| {
        let run = |(query, output): &Query| format!("{prompt}{query}\n{output}\n");
        let text: String = queries.iter().map(run).collect();
        (prompt, text.lines().map(str::to_owned).collect())
    })
}

/// Whether one crash, and the stop of broker 2, are reported as safe.
fn are_safe(lines: &[String]) -> [bool; 2] {
    let report = import(&(lines.join("\n") + "\n"));
    let stop = assess_shutdown(&report, &[2]).assessment;
    [&report.assessment, &stop].map(|assessment| assessment.answer() == ImportAnswer::Safe)
}

#[test]
fn the_first_query_does_not_continue_the_command_above_it() {
    let (query, output) = TOPICS;
    for prompt in test_sample::of(PROMPTS) {
        for wrapper in WRAPPERS {
            let above = wrapper.replace("{}", "ls /data");
            let paste = [format!("{prompt}{above}\n{prompt}{query}\n{output}")];
            assert_eq!(are_safe(&paste), [true; 2], "{}", paste[0]);
        }
    }
}

#[test]
fn each_of_two_commands_that_were_pasted_at_once_counts() {
    let (query, output) = TOPICS;
    // The first query is the paste's longest line, as a wrapped one would be.
    let long = format!("{query} --command-config /etc/kafka/secrets/production/admin.properties");
    for query in [long.as_str(), query] {
        for (command, is_safe) in [
            ("docker kill kafka-3", false),
            ("podman stop kafka-3", false),
            ("virsh destroy kafka-3", false),
            ("./roll 3", false),
            ("bin/kafka-server-stop.sh", false),
            ("reboot", false),
            ("date", true),
        ] {
            for paste in [
                format!("$ {command}\n{query}\n{output}"),
                format!("$ {query}\n{command}\n{output}"),
                format!("$ cd /opt/kafka\n{command}\n{query}\n{output}"),
            ] {
                assert_eq!(
                    are_safe(std::slice::from_ref(&paste)),
                    [is_safe; 2],
                    "{paste}"
                );
            }
        }
    }
}

#[test]
fn a_pipeline_that_root_may_have_run_after_a_harmless_command_is_not_safe() {
    let (query, output) = TOPICS;
    let mut paste = vec![format!("$ {query}\n{output}\n$ date")];
    assert_eq!(are_safe(&paste), [true; 2]);
    paste.push("# echo y | virsh destroy kafka-3".to_owned());
    assert_eq!(are_safe(&paste), [false; 2]);
}

#[test]
fn a_kill_above_the_first_query_counts_with_any_prompt() {
    let (query, output) = TOPICS;
    for prompt in test_sample::of(PROMPTS) {
        for wrapper in ["", "sudo ", "docker exec -i kafka-1 ", "cd /opt && bin/"] {
            let paste = [format!(
                "{prompt}podman kill kafka-3\n{prompt}{wrapper}{query}\n{output}"
            )];
            assert_eq!(are_safe(&paste), [false; 2], "{}", paste[0]);
        }
    }
}

#[test]
fn a_stop_counts_after_the_prompt_has_changed() {
    let (query, output) = TOPICS;
    for (first, second) in [
        ("kafka1>", "kafka1 [1]>"),
        ("kafka →", "kafka (main) →"),
        ("[10:01 kafka]", "[10:02 bin]"),
    ] {
        for (command, is_safe) in [
            ("docker stop kafka-3", false),
            ("./kafka-server-stop.sh", false),
            ("systemctl status kafka", true),
        ] {
            let paste = [format!("{first} {query}\n{output}\n{second} {command}\n")];
            assert_eq!(are_safe(&paste), [is_safe; 2], "{}", paste[0]);
        }
    }
}

#[test]
fn no_start_cancels_a_kill() {
    let (query, output) = TOPICS;
    for commands in [
        "$ systemctl kill kafka\n$ systemctl start kafka\nJob for kafka.service failed.",
        "$ ssh k3\n$ systemctl kill kafka\n$ logout\n$ systemctl start kafka",
        "$ docker kill -s KILL kafka-3 > log\n$ sudo docker compose up -d grafana kafka-3",
        "$ docker pause kafka-3; docker unpause kafka-3",
        "$ ssh kafka-3 'sudo systemctl kill kafka'\n$ ssh kafka-3 systemctl start kafka",
        "$ ssh k3 'date; systemctl kill kafka'\n$ ssh k3 'date; systemctl start kafka'",
        "ops@k3:~$ systemctl kill kafka\nroot@k3:/opt# systemctl start kafka",
        "$ ssh kafka-3 poweroff\n$ ssh kafka-3 docker compose up",
        "$ kill -9 4242\n$ docker compose up -d",
        "$ docker -H east kill $(cat broker)\n$ docker -H east start $(cat broker)",
        "$ ./kill-broker.sh 3\n$ ./start-broker.sh 3",
    ] {
        let report = import(&format!("{commands}\n$ {query}\n{output}\n"));
        let stop = assess_shutdown(&report, &[2]).assessment;

        for reasons in [report.assessment.reasons, stop.reasons] {
            assert_matches!(
                reasons[..],
                [Reason::Changed(_)] | [Reason::Changed(_), Reason::UnreadOutput(_)],
                "{commands}: {reasons:?}"
            );
        }
    }
}

/// Asserts the answers for a command above the description, and below it.
#[track_caller]
fn check_command(command: &str, is_safe: bool) {
    let (query, output) = TOPICS;
    for paste in [
        format!("$ {command}\n$ {query}\n{output}"),
        format!("$ {query}\n{output}\n$ {command}"),
    ] {
        assert_eq!(
            are_safe(std::slice::from_ref(&paste)),
            [is_safe; 2],
            "{paste}"
        );
    }
}

#[test]
fn a_wrapped_pipeline_is_not_the_log_of_a_compose_service() {
    let (query, output) = TOPICS;
    for (program, is_safe) in [("tee out", true), ("grep -v payments", false)] {
        let paste = [format!(
            "$ {query} --command-config \\\nadmin.conf | {program}\n{output}"
        )];
        assert_eq!(are_safe(&paste), [is_safe; 2], "{program}");
    }
}

#[test]
fn a_later_description_excuses_no_command() {
    for command in [
        "kubectl delete pod kafka-2 --force",
        "docker compose down kafka-3",
        "iptables -A INPUT -s 10.0.0.3 -j DROP",
        "kafka-server-stop.sh --help",
        "kafka-configs.sh --bootstrap-server a:9092 --alter --topic orders --delete-config min.insync.replicas",
        "kafka-topics.sh --bootstrap-server a:9092 --delete --topic list",
        "kafka-reassign-partitions.sh --bootstrap-server a:9092 --execute",
        "kafka-storage.sh format -t abc -c server.properties",
        "docker compose exec kafka-3 reboot",
        "MODE=\"ls -l\" ./roll.sh",
        "RESULT=$(docker rm -f kafka-3)",
        "source <(curl -s example/roll)",
        "source ~/.kafka-env",
        ". ./env.sh",
        "docker exec kafka-1 kafka-console-consumer --bootstrap-server a:9092 --topic a",
        "docker compose -p logs down",
        "kubectl delete pod logs",
        // These shells are not interactive.
        "echo reboot | ssh kafka-3",
        "cat roll.txt | sudo bash",
        "ssh kafka-3 < roll.txt",
        "ssh kafka-3 '",
        "su kafka -c reboot",
        "bash -x roll.sh",
    ] {
        check_command(command, false);
    }
}

#[test]
fn shells_assignments_and_kafkas_reading_commands_are_harmless() {
    for command in [
        "ssh ops@bastion",
        "ssh -J bastion kafka-1",
        "sudo -i",
        "sudo su - kafka",
        "bash",
        "docker exec -it kafka-1 /bin/bash",
        "docker compose exec -u root kafka-1 sh",
        "kubectl -n kafka exec -it kafka-0 -- bash -l",
        "whoami",
        "which kafka-broker-api-versions.sh\n/opt/kafka/bin/kafka-broker-api-versions.sh",
        "docker compose -f prod.yml logs --tail 5 kafka-1",
        "kubectl -n kafka logs kafka-0",
        "set -o pipefail",
        // The output below the longest line may be taken for its wrapped end.
        "kubectl -n production exec shop-kafka-0 -c kafka -- bin/kafka-topics.sh --bootstrap-server a:9092 --list\norders",
        "ssh kafka-3 systemctl is-active kafka",
        "A=1 B=$(hostname)",
        "A=1 2>&1 | tee log",
        "OPTS=\"--bootstrap-server a:9092 --command-config admin.properties\"",
        "KAFKA_OPTS='-Xmx1g -Da=b' bin/kafka-acls.sh --bootstrap-server a:9092 --list",
        "kafka-consumer-groups --bootstrap-server a:9092 --describe --all-groups",
        "docker compose exec kafka-1 kafka-get-offsets --bootstrap-server a:9092",
        "kafka-cluster.sh cluster-id --bootstrap-server a:9092",
        "bin\\windows\\kafka-topics.bat --version",
    ] {
        check_command(command, true);
    }
}

proptest! {
    #![proptest_config(seeded(256))]

    #[test]
    fn an_unknown_command_is_never_safe(
        (prompt, mut lines) in healthy_paste(),
        command in unknown_command(),
        position: Index,
    ) {
        lines.insert(position.index(lines.len() + 1), format!("{prompt}{command}"));
        prop_assert_eq!(are_safe(&lines), [false; 2], "{}", lines.join("\n"));
    }

    #[test]
    fn a_stop_is_never_safe_although_its_prompt_differs_or_is_missing(
        (_, mut lines) in healthy_paste(),
        prompt in select(&["", "# ", "λ ", "kafka-3:/opt # "][..]),
        command in select(&["sudo systemctl stop kafka", "docker stop kafka-3", "kill -9 4242"][..]),
    ) {
        lines.push(format!("{prompt}{command}"));
        prop_assert_eq!(are_safe(&lines), [false; 2], "{}", lines.join("\n"));
    }

    #[test]
    fn harmless_commands_above_and_below_the_output_are_safe(
        (prompt, mut lines) in healthy_paste(),
        harmless in select(HARMLESS),
        wrapper in select(WRAPPERS),
    ) {
        let command = format!("{prompt}{}", wrapper.replace("{}", harmless));
        lines.insert(0, command.clone());
        lines.push(command);
        prop_assert_eq!(are_safe(&lines), [true; 2], "{}", lines.join("\n"));
    }
}
