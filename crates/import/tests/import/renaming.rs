//! The name of a project, a topic or a host changes no verdict.

use highwater_import::ImportAnswer::{Risk, Safe, Unknown};
use highwater_import::assess_shutdown;
use proptest::prelude::*;
use proptest::sample::select;

use crate::cases::read;
use crate::support::{import, seeded};

/// Words that mean something to a reader elsewhere in the input.
const LOADED_WORDS: &[&str] = &[
    "job",
    "jobboard",
    "init",
    "infinity",
    "setup",
    "create",
    "topics",
    "seed",
    "migration",
    "running",
    "exited",
    "healthy",
    "kafka",
    "broker",
    "controller",
    "leader",
    "error",
    "stop",
    "kill",
];

const DESCRIPTION: &str = "ops@<host>:~/<project>$ kafka-topics.sh --bootstrap-server <host>:9092 --describe\n\
    Topic: <topic>\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n\
    \tTopic: <topic>\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: <isr>\tElr: \tLastKnownElr: \n";

const CONTAINER: [&str; 2] = ["Up 2 hours", "Exited (0) 2 seconds ago"];
const POD: [&str; 2] = ["1/1   Running", "0/1   Completed"];

/// Listings, each with its state for running and for finished.
const LISTINGS: [(&str, [&str; 2]); 8] = [
    (
        "$ docker compose ps -a\nNAME   SERVICE   STATUS\n<project>-<service>-1   <service>   <state>\n",
        CONTAINER,
    ),
    (
        "$ docker compose -p <project> ps -a\nNAME   STATUS\n<project>_<service>_1   <state>\n",
        CONTAINER,
    ),
    (
        "$ docker ps -a\nCONTAINER ID   IMAGE   STATUS   PORTS   NAMES\n\
      0a1b2c3d4e5f   <project>   <state>      <project>-<service>-1\n",
        CONTAINER,
    ),
    (
        "0a1b2c3d4e5f   <project>/image   <state>   <project>-<service>-1\n",
        CONTAINER,
    ),
    ("<project>-<service>-1   <state>\n", CONTAINER),
    ("<project>-<service>-1 <state>\n", CONTAINER),
    (
        "$ kubectl get pods -A -o wide\nNAMESPACE   NAME   READY   STATUS   NODE\n\
      <project>   <project>-<service>   <state>   <host>\n",
        POD,
    ),
    (
        "ns-<project>   <project>-<service>   <state>   <host>.internal\n",
        POD,
    ),
];

fn any_name() -> impl Strategy<Value = String> {
    let word = prop_oneof![3 => select(LOADED_WORDS).prop_map(str::to_owned), 1 => "[a-z]{3,8}"];
    prop::collection::vec(word, 1..=2).prop_map(|words| words.join("-"))
}

proptest! {
    #![proptest_config(seeded(96))]

    #[test]
    fn names_do_not_change_the_verdict_on_a_stop(
        project in any_name(),
        topic in any_name(),
        host in any_name(),
        (listing, [running, finished]) in select(&LISTINGS[..]),
    ) {
        for (isr, service, state, expected) in [
            ("1,2,3", "kafka-3", running, Safe),
            ("1,2,3", "kafka-3", finished, Unknown),
            ("1,2,3", "kafka", finished, Unknown),
            ("1,2,3", "kafka-init", finished, Safe),
            ("1,2", "kafka-3", running, Risk),
        ] {
            // A listing of the cluster needs a row for each broker.
            let row = listing.lines().last().unwrap_or_default().replace("<project>", "shop");
            let others = ["broker-1", "broker-2", "broker-3"]
                .map(|name| row.replace("<service>", name).replace("<state>", running) + "\n");
            let text = format!("{DESCRIPTION}{listing}{}", others.concat())
                .replace("<project>", &project)
                .replace("<topic>", &topic)
                .replace("<host>", &host)
                .replace("<isr>", isr)
                .replace("<service>", service)
                .replace("<state>", state);
            let assessment = assess_shutdown(&import(&text), &[2]).assessment;
            prop_assert_eq!(assessment.answer(), expected, "{}{:?}", text, assessment);
        }
    }

    #[test]
    fn names_do_not_change_the_verdict_on_files(
        project in any_name(),
        topic in any_name(),
        host in any_name(),
        file in select(&[
            "blank-worst-case.yaml",
            "duplicate-node-id.yml",
            "profiles-named-network.yml",
            "strimzi-storage-variable.yaml",
            "strimzi-without-controllers.yaml",
        ][..]),
        is_repaired: bool,
    ) {
        let mut text = read(file);
        if is_repaired {
            text = text.replace("[full]", "[]").replace("${STORAGE}", "persistent-claim");
        }
        let renamed = text
            .replace("kafka-", &format!("{host}-"))
            .replace("depot", &project)
            .replace("orders", &topic);
        prop_assert_eq!(import(&renamed).assessment, import(&text).assessment, "{}", renamed);
    }
}
