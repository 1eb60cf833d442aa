//! Tests of the partitions and settings that are read from each format.

use std::assert_matches;

use highwater_core::kafka::release::Release;
use highwater_import::{
    ImportError, InputLimit, MAX_BYTES, Origin, Outage, Problem, looks_like_kafka_text, samples,
};
use serde_json::{Value, json};

use crate::support::{document, import, pastes, try_import};

#[test]
fn pastes_are_read_however_they_were_copied() {
    for (text, expected) in test_sample::of(pastes()) {
        let prefixed = |prefix: &str| {
            text.lines()
                .map(|line| [prefix, line, "\n"].concat())
                .collect::<String>()
        };
        for variant in [
            text.clone(),
            text.replace('\n', "\r\n"),
            text.replace('\n', "\u{2028}"),
            text.replace('\n', " \n\n"),
            text.replace('\t', " "),
            text.replace(' ', "\u{a0}").replace(':', "："),
            format!("\u{feff}Hello, is this safe?\n```text\n{text}\n```\nThanks!\n"),
            prefixed("    "),
            prefixed("> "),
            prefixed("\u{1b}[36mkafka-1  |\u{1b}[0m "),
        ] {
            let found = document(&variant);
            for (key, value) in expected.as_object().expect("an object") {
                assert_eq!(&found[key], value, "{variant}");
            }
            assert_eq!(found["warnings"], json!([]), "{variant}");
            assert!(looks_like_kafka_text(&variant), "{variant}");
        }
    }
}

#[test]
fn an_unfinished_escape_code_hides_no_line() {
    for code in ["\u{1b}", "\u{1b}[3", "\u{1b}]0;제목"] {
        let report = import(&format!("{code}\nacks=\u{1b}[1;31m1\u{1b}[m\u{1b}[K\n"));
        let acks = report.settings.iter().find(|row| row.name == "acks");
        let origin = acks.map(|row| (row.value.as_str(), row.origin));
        assert_matches!(origin, Some(("1", Origin::Read(at))) if at.line == 2,
            "{code:?}"
        );
    }
}

#[test]
fn any_two_pastes_can_be_combined() {
    let pastes = pastes();
    for ((first, a), (second, b)) in test_sample::of(
        pastes
            .iter()
            .flat_map(|a| pastes.iter().map(move |b| (a, b))),
    ) {
        let text = format!(
            "{}\n{second}",
            first.replace("parcels", "a").replace("stock-moves", "b")
        );
        let found = document(&text);
        let count = |value: &Value| value["partitions"].as_array().map_or(0, Vec::len);
        assert_eq!(count(&found), count(a) + count(b), "{text}");
        for name in [a, b]
            .iter()
            .filter_map(|value| value["settings"].as_object())
            .flat_map(|settings| settings.keys())
        {
            assert!(found["settings"][name].is_string(), "{name} in {text}");
        }
    }
}

#[test]
fn describe_survives_wrapping_at_any_column() {
    let lines = [
        "Topic: MyTopic  TopicId: a-B_c  PartitionCount: 2  ReplicationFactor: 3  Configs: cleanup.policy=compact,delete,min.insync.replicas=2,segment.bytes=1024",
        "  Topic: MyTopic  Partition: 0  Leader: 1011  Replicas: 1011,1012,1013  Isr: 1011  Elr: 1012  LastKnownElr: N/A",
        "  Topic: MyTopic  Partition: 1  Leader: none  Replicas: 1012,1013,1011  Isr: 1013  Adding Replicas: 1011",
    ];
    let whole = document(&lines.join("\n"));
    assert_eq!(whole["partitions"][0]["elr"], json!([1012]));
    let wrap = |width| {
        lines
            .iter()
            .flat_map(|line| line.as_bytes().chunks(width))
            .map(String::from_utf8_lossy)
            .collect::<Vec<_>>()
            .join("\n")
    };
    for text in (20..100).map(wrap).chain([lines.join(" ")]) {
        let found = document(&text);
        assert_eq!(
            (&found["partitions"], &found["settings"]),
            (&whole["partitions"], &whole["settings"]),
            "{text}"
        );
    }
}

#[test]
fn every_era_and_vendor_gives_the_same_partition() {
    for text in [
        "topic: t\tpartition: 4\tleader: 0\treplicas: 0,1,2\tisr: 0,1",
        "Topic:t Partition:4 Leader:0 Replicas:0, 1, 2 Isr:0, 1   <-- 2 is missing",
        "Topic: t Partition: 4 Leader: 0 Replicas: 0,1,2 Isr: 0,1 Offline: 2 Observers: 2 MarkedForDeletion: true",
        "Topic: t Partition: 4 PreferredLeader: 2 Leader: 0 LeaderEpoch: 7 Replicas: [0,1,2] ISR: [0,1] Tier State: on",
        "Topic: t\nPartition: 4\nLeader: 0\nReplicas: 0,1,2\nIsr: 0,1",
        "Topic: t PartitionCount: 1\n  Partition: 4 Leader: 0 Replicas: 0,1,2 Isr: 0,1",
        "  Topic | Partition | Leader | Replicas | ISR\n+---+---+\n  t | 4 | 0 | [0 1 2] | [0 1]",
        "Name: t\nPartitions:\n  Partition  High Watermark  Leader  Replicas  ISR\n  ----  ---\n  4  99  0  [0 1 2]  [0 1]",
        "[2017-01-01 10:00:00,000] INFO Partition [t,4] on broker 0: Shrinking ISR for partition [t,4] from 0,1,2 to 0,1 (kafka.cluster.Partition)",
        "[Partition t-4 broker=0] Shrinking ISR from 0,1,2 to 0\n[Partition t-4 broker=0] ISR updated to [0,1] and version updated to [9]",
        "Topic: t Partition: 4 Leader: 0 Replicas: 0,1,2 Isr: 0,1\n[Partition t-4 broker=2] Expanding ISR from 2 to 2,1",
    ] {
        let report = import(text);
        let [finding] = &report.findings[..] else {
            panic!("{text}")
        };
        let found = &finding.partition;
        assert_eq!(
            (
                found.name().as_str(),
                found.leader,
                &found.replicas[..],
                &found.isr[..]
            ),
            ("t-4", Some(0), &[0, 1, 2][..], &[0, 1][..]),
            "{text}"
        );
        assert!(
            report
                .problems
                .iter()
                .all(|(_, problem)| *problem == Problem::MissingHeader),
            "{text}"
        );
    }
}

#[test]
fn min_isr_is_found_among_look_alikes() {
    for text in [
        "min.insync.replicas: 2\n! min.insync.replicas=3\ntransaction.state.log.min.isr=1",
        "min.insync.replicas 2",
        "min.insync.replicas=\\\n  2 # was min.insync.replicas=1",
        "config/server.properties:12:min.insync.replicas=2\nconfig/server.properties:13:#min.insync.replicas=1",
        "export KAFKA_MIN_INSYNC_REPLICAS=\"2\"\nCONNECT_CONFIG_STORAGE_REPLICATION_FACTOR=1\nKAFKA_REQUEST_TIMEOUT_MS=5",
        "docker run -e KAFKA_MIN_INSYNC_REPLICAS=${MIN:-2} \\\n -e KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1 apache/kafka",
        "All configs for topic t are:\n  min.insync.replicas=2 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:min.insync.replicas=2,\nDEFAULT_CONFIG:min.insync.replicas=1}",
        "Configs for topic 't' are retention.ms=1,min.insync.replicas=2\nmin.insync.replicas=1",
        "Dynamic configs for broker 1 are:\n  min.insync.replicas=2 sensitive=false\nmin.insync.replicas=1",
        "INFO KafkaConfig values:\n\tmin.insync.replicas = 2\n\trequest.timeout.ms = 30000",
        "x-env: &env\n  KAFKA_MIN_INSYNC_REPLICAS: 2\nservices:\n  kafka:\n    environment:\n      <<: *env\n    healthcheck:\n      retries: 5",
        "env:\n- name: KAFKA_CFG_MIN_INSYNC_REPLICAS\n  value: \"2\"",
        "kind: Kafka\nspec:\n  kafka:\n    replicas: 9\n    config: {min.insync.replicas: 2, offsets.topic.replication.factor: 3}",
        "data:\n  server.properties: |\n    log.dirs=/data\n    min.insync.replicas=2",
        r#"{"kind": "KafkaTopic", "spec": {"config": {"min.insync.replicas": 2}}}"#,
    ] {
        assert_eq!(
            document(text)["settings"],
            json!({"min.insync.replicas": "2"}),
            "{text}"
        );
    }
}

#[test]
fn only_the_producer_sets_producer_settings() {
    for text in [
        "ProducerConfig values:\n\tacks = 1\nAdminClientConfig values:\n\tretries = 5\nConsumerConfig values:\n\trequest.timeout.ms = 9",
        r#"{"message":"ProducerConfig values: \n\tacks = 1\n\tbatch.size = 5\n"}"#,
        "spring.kafka.producer.properties[acks]=1\nspring.kafka.consumer.properties.request.timeout.ms=9\nhttp.retries=3",
        "spring.kafka:\n\tproducer:\n\t\tacks: ${ACKS:1}",
        "spring.cloud.stream.kafka.binder:\n  requiredAcks: 1",
        "services:\n  consumer:\n    environment:\n      SPRING_KAFKA_PRODUCER_ACKS: 1",
        "mp.messaging.outgoing.orders.acks=1",
        "request.required.acks=1",
    ] {
        assert_eq!(document(text)["settings"], json!({"acks": "1"}), "{text}");
    }
    let config_map = "data:\n  application.yml: |\n    spring.kafka:\n      producer:\n        retries: 7\n  other: x";
    assert_eq!(document(config_map)["settings"], json!({"retries": "7"}));
}

#[test]
fn assumptions_are_the_defaults_of_the_release() {
    for (hint, version, acks, unclean, elr) in [
        ("", "4.4", "all", "false", "off"),
        ("image: apache/kafka:4.1.0", "4.1.0", "all", "false", "on"),
        (
            "image: confluentinc/cp-kafka:6.2.1",
            "2.8",
            "1",
            "false",
            "off",
        ),
        (
            "image: quay.io/strimzi/kafka:0.46.0-kafka-4.0.0",
            "4.0.0",
            "all",
            "false",
            "off",
        ),
        (
            "[me@host kafka_2.11-0.10.2.2]$ cat server.properties",
            "0.10.2.2",
            "1",
            "true",
            "off",
        ),
        ("zookeeper.connect=zk:2181", "3.9", "all", "false", "off"),
    ] {
        let found = document(&format!("{hint}\nbroker.id=1"));
        assert_eq!(found["kafka_version"], version);
        let names = [
            "acks",
            "unclean.leader.election.enable",
            "eligible.leader.replicas",
            "min.insync.replicas",
        ];
        assert_eq!(
            names.map(|name| &found["assumed"][name]),
            [acks, unclean, elr, "1"],
            "{hint}"
        );
    }
}

#[test]
fn values_and_problems_carry_their_line() {
    let report = import(
        "\nacks=0\nspring.kafka:\n\n  producer:\n    acks: all\nacks=-1\nreplica.lag.time.max.ms=30,000\n\
         Topic: t PartitionCount: 3\nTopic: t Partition: 0 Leader: 1 Replicas: 1,x Isr: 1\n\
         Topic: t Partition: 1 Leader: 9 Replicas: 1,2 Isr: 1\n0\n2\n5 10\n4 20",
    );
    let acks = report
        .settings
        .iter()
        .find(|row| row.name == "acks")
        .expect("a row");
    assert_matches!(acks.origin, Origin::Read(at) if at.line == 7);
    let problems: Vec<_> = report
        .problems
        .into_iter()
        .map(|(at, problem)| (at.line, problem))
        .collect();
    assert_eq!(
        problems,
        [
            (7, Problem::Conflict("acks".into())),
            (
                8,
                Problem::InvalidSetting("replica.lag.time.max.ms".into(), "…".into())
            ),
            (9, Problem::MissingPartitions("t".into(), 1, 3)),
            (10, Problem::InvalidField("Replicas".into())),
            (11, Problem::Inconsistent("t-1".into())),
            (15, Problem::InvalidCheckpoint),
        ]
    );
}

#[test]
fn hosts_and_passwords_reach_no_output() {
    let text = format!(
        "{}ssl.key.password=hunter2\nacks=hunter2\nsasl.jaas.config=x password=\"hunter2\";",
        samples::OUTAGE
    );
    let report = import(&text);
    let script = report
        .script(&report.findings[1], Outage::Crash, &[101])
        .expect("a script");
    let output = format!("{report:?}{script}{}", document(&text));
    assert!(
        ["hunter2", ".example", "localhost"]
            .iter()
            .all(|secret| !output.contains(secret)),
        "{output}"
    );
}

#[test]
fn other_text_is_rejected() {
    for text in [
        "",
        "Dear team: hello",
        "a=b",
        "Topic: lunch",
        "health:\n  retries: 3",
        &"{[".repeat(50_000),
    ] {
        assert_eq!(try_import(text, &[]), Err(ImportError::Unrecognized));
    }
    assert_eq!(
        try_import(&" ".repeat(MAX_BYTES + 1), &[]),
        Err(ImportError::TooLarge)
    );
}

#[test]
fn utf16_without_its_mark_is_rejected_for_its_encoding() {
    let text: String = "min.insync.replicas=2\n"
        .chars()
        .flat_map(|c| [c, '\0'])
        .collect();
    let result = try_import(&text, &[]);
    assert_matches!(
        result,
        Err(ImportError::Invalid(_, _, Problem::Encoding)),
        "{result:?}"
    );
}

#[test]
fn scenarios_stay_in_the_lab() {
    for folder in ["scenarios", "core/tests/typed"] {
        for entry in std::fs::read_dir(format!("{}/../../{folder}", env!("CARGO_MANIFEST_DIR")))
            .expect("the folder")
        {
            let bytes = std::fs::read(entry.expect("an entry").path()).expect("a file");
            let (text, ..) = encoding_rs::UTF_8.decode(&bytes);
            assert!(!looks_like_kafka_text(&text), "{text}");
        }
    }
    for text in [
        "acks=2",
        "acks=1\nmin.insync.replicas=2",
        "title Isr: 1\nat 0 prduce",
    ] {
        assert!(!looks_like_kafka_text(text), "{text}");
    }
}

#[test]
fn explicit_idempotence_needs_acks_all() {
    for (input, expected) in [
        ("acks=1\nenable.idempotence=true", true),
        ("acks=0\nenable.idempotence=true", true),
        ("acks=-1\nenable.idempotence=true", false),
        ("acks=1\nenable.idempotence=false", false),
        ("acks=1", false),
    ] {
        let warned = import(input)
            .problems
            .iter()
            .any(|(_, problem)| *problem == Problem::IdempotenceNeedsAcksAll);
        assert_eq!(warned, expected, "{input}");
    }
}

#[test]
fn aliases_that_multiply_the_input_are_refused() {
    let levels = (1..40).map(|level| format!("a{level}: &a{level} [*a{0}, *a{0}]\n", level - 1));
    let text = format!("a0: &a0 [x]\n{}", levels.collect::<String>());
    assert_eq!(
        try_import(&text, &[]),
        Err(ImportError::Exceeds(InputLimit::Values))
    );
}

#[test]
fn the_older_of_two_release_lines_counts_in_either_order() {
    let lines: Vec<_> = Release::all().map(|line| format!("{line}.0")).collect();
    for [older, newer] in lines.array_windows() {
        for (first, second) in [(older, newer), (newer, older)] {
            let found = document(&format!(
                "Kafka version: {first}\nKafka version: {second}\nLeader: 1 Replicas: 1,2 Isr: 1,2"
            ));
            assert_eq!(found["kafka_version"], *older, "{first}, then {second}");
        }
    }
}
