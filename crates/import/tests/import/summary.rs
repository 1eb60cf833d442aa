//! The causes that findings share.

use highwater_i18n::Text;
use highwater_import::{
    AssessmentBasis, CommonCause, ImportReport, ImportSummary, assess_shutdown, samples, text,
};

use crate::cases::read;
use crate::support::import;

#[test]
fn causes_name_the_broker_or_the_topics() {
    let names = |name: &str| vec![name.to_owned()];
    let topic = |state: &str| {
        format!(
            "Topic: t PartitionCount: 1 Configs: min.insync.replicas=2\nTopic: t Partition: 0 Leader: 1 {state}"
        )
    };
    for (text, stopped, causes) in [
        (
            samples::LAGGING_BROKER.to_owned(),
            &[][..],
            vec![CommonCause::Behind(3, 3), CommonCause::UncleanElection],
        ),
        (
            samples::LAGGING_BROKER.to_owned(),
            &[3],
            vec![CommonCause::Behind(3, 3)],
        ),
        (
            topic("Replicas: 1,2,3 Isr: 1,2 Offline: 3"),
            &[2],
            vec![CommonCause::Down(3, 1)],
        ),
        (
            topic("Replicas: 1,2,3,4 Isr: 1"),
            &[],
            vec![CommonCause::ManyBehind(vec![2, 3, 4])],
        ),
        (
            topic("Replicas: 1 Isr: 1"),
            &[],
            vec![CommonCause::SingleReplica(names("t"))],
        ),
        (
            topic("Replicas: 1,2 Isr: 1,2"),
            &[2],
            vec![CommonCause::NoSpareReplica(names("t"))],
        ),
        (
            topic("Replicas: 1,2,3 Isr: 1,2,3"),
            &[1, 2],
            vec![CommonCause::StoppedTogether(1)],
        ),
        (topic("Replicas: 1,2,3 Isr: 1,2,3"), &[], vec![]),
    ] {
        let report = import(&text);
        let stop = (!stopped.is_empty()).then(|| assess_shutdown(&report, stopped));
        assert_eq!(
            ImportSummary::new(&report, stop.as_ref()).causes,
            causes,
            "{text}"
        );
    }
}

#[test]
fn an_offline_partition_waits_for_its_last_in_sync_replica() {
    let one = read("offline-last-replica.txt");
    let report = import(&one);
    let causes = ImportSummary::new(&report, None).causes;
    assert_eq!(causes, [CommonCause::Down(4, 3)]);
    assert_eq!(
        text::collect_advice(
            &Text::english(),
            &report,
            &causes,
            &report.assessment,
            |_| None
        ),
        ["Start broker 4, and wait until it is back in its ISRs."]
    );

    let three = one
        .replace("3,4,1\tIsr: 4", "3,5,1\tIsr: 5")
        .replace("4,1,2\tIsr: 4", "6,1,2\tIsr: 6");
    assert_eq!(
        ImportSummary::new(&import(&three), None).causes,
        [CommonCause::ManyDown(vec![4, 5, 6])]
    );
}

#[test]
fn examples_come_from_different_topics() {
    let report = import(samples::LAGGING_BROKER);
    let examples = ImportSummary::new(&report, None).examples;
    assert_eq!(
        report.names(&examples).collect::<Vec<_>>(),
        ["clicks-0", "orders-0", "orders-1"]
    );
}

#[test]
fn the_basis_tells_a_cluster_from_files() {
    let texts = [
        samples::LAGGING_BROKER,
        samples::SPRING_AND_STRIMZI,
        samples::OUTAGE,
    ];
    assert_eq!(
        texts.map(|text| import(text).basis),
        [
            AssessmentBasis::Cluster,
            AssessmentBasis::Files,
            AssessmentBasis::Both
        ]
    );
}

#[test]
fn writes_are_not_said_to_work_when_min_isr_is_unknown() {
    let report = import(include_str!("../cases/kcat-isr-one-unknown-min-isr.txt"));
    let remarks = text::remarks(&Text::english(), &report, &report.findings[0]);
    assert!(remarks.contains("may already fail"), "{remarks}");
}

#[test]
fn brokers_that_are_behind_share_one_next_step() {
    let report = import(include_str!("../cases/kcat-isr-one-unknown-min-isr.txt"));
    let causes = ImportSummary::new(&report, None).causes;
    assert_eq!(
        causes,
        [CommonCause::Behind(2, 1), CommonCause::Behind(3, 1)]
    );
    let steps = text::collect_advice(
        &Text::english(),
        &report,
        &causes,
        &report.assessment,
        |_| None,
    );
    assert_eq!(steps.len(), 1, "{steps:?}");
}

#[test]
fn a_terraform_resource_is_not_a_client() {
    let report = import(include_str!("../cases/confluent-terraform-no-client.tf"));
    assert!(
        text::describe_assumed_settings(&Text::english(), &report)
            .contains("default Java producer")
    );
}

fn steps(report: &ImportReport) -> String {
    let (english, causes) = (Text::english(), ImportSummary::new(report, None).causes);
    let for_reason = |reason: &_| text::advice_for_reason(&english, report, reason);
    text::collect_advice(&english, report, &causes, &report.assessment, for_reason).join(" ")
}

#[test]
fn the_next_step_fits_the_input_and_asks_for_nothing_that_is_set() {
    let describe =
        "For a real answer, add the output of kafka-topics.sh --bootstrap-server HOST --describe.";
    for (input, step) in [
        (
            include_str!("../cases/msk-attached.tf"),
            "Set unclean.leader.election.enable=false.",
        ),
        (
            include_str!("../cases/controllers-omit-factor.yml"),
            "Set default.replication.factor=3 on the controllers as well as on the brokers. Keep the brokers' logs on persistent volumes. In a running cluster, copy each node's data first, or it restarts with an empty log. Change one node at a time, and let it catch up.",
        ),
        (include_str!("../cases/msk-module.tf"), describe),
        (include_str!("../cases/good-server.properties"), describe),
        (
            include_str!("../cases/transaction-min-isr.properties"),
            "Set transaction.state.log.min.isr=2. The price is that an acknowledged record may have only two copies.",
        ),
        (
            include_str!("../cases/share-state-one-replica.yml"),
            "Set share.coordinator.state.topic.min.isr=2, share.coordinator.state.topic.replication.factor=3.",
        ),
        (
            "node.id=1\nmin.insync.replicas=2",
            "Set default.replication.factor=3. That needs at least 3 brokers.",
        ),
        (
            "kafka-topics.sh --create --topic t --replication-factor 3 --config min.insync.replicas=3",
            "Set min.insync.replicas=2. The price is that an acknowledged record may have only two copies.",
        ),
        (
            "kafka-topics.sh --create --topic t --replication-factor 2 --config min.insync.replicas=2",
            "Use replication factor 3. An existing topic gets more replicas by a reassignment. That needs at least 3 brokers.",
        ),
    ] {
        assert_eq!(steps(&import(input)), step, "{input}");
    }
    let chart = import(include_str!("../cases/helm-wrapped-one-broker.yaml"));
    assert!(steps(&chart).contains("helm template"));
    assert!(steps(&import("kafka.acks=all")).contains("ProducerConfig values"));
}

#[test]
fn a_default_of_the_service_is_named_as_the_cause() {
    let report = import(include_str!("../cases/msk-attached.tf"));
    assert_eq!(
        ImportSummary::new(&report, None).causes,
        [CommonCause::UncleanByDefault]
    );
}

#[test]
fn the_headline_names_the_voter_where_the_input_shows_it() {
    for (input, start) in [
        (
            include_str!("../cases/quorum-only.txt"),
            "Voter 3 is behind",
        ),
        (
            include_str!("../cases/status-lag.txt"),
            "At least one of voters 102 and 103 is behind",
        ),
    ] {
        let report = import(input);
        let headline = text::headline(&Text::english(), &report);
        assert!(headline.starts_with(start), "{headline}");
        assert_eq!(report.basis, AssessmentBasis::Cluster);
    }
}

#[test]
fn an_observer_is_not_told_to_catch_up() {
    let report = import(include_str!("../cases/confluent-observers.txt"));
    let causes = ImportSummary::new(&report, None).causes;
    assert_eq!(causes, [CommonCause::Observers(vec![4])]);
    assert_eq!(steps(&report), "");
}

#[test]
fn a_broker_that_stopped_fetching_is_named_as_the_cause() {
    let report = import(include_str!("../cases/observer-stale.txt"));
    let causes = ImportSummary::new(&report, None).causes;
    assert_eq!(
        text::describe_cause(&Text::english(), &causes[0]),
        "Broker 3 last fetched metadata 8 s ago. It counts as down, although 1 ISR still lists it."
    );
}

#[test]
fn a_counted_quorum_is_not_called_unchecked() {
    let report = import(include_str!("../cases/one-node-pool.yaml"));
    let quorum = text::describe_quorum(&Text::english(), &report, &report.assessment);
    assert_eq!(quorum, "");
}

#[test]
fn strimzi_has_no_elr_below_metadata_4_and_may_lack_it_later() {
    let resource = include_str!("../cases/strimzi-upgrade.yaml");
    for (line, elr) in [
        ("metadataVersion: 3.9-IV0", Some("off")),
        ("metadataVersion: '3.8'", Some("off")),
        ("metadataVersion: 4.0-IV3", None),
        ("metadataVersion: 4.1-IV1", None),
        ("", None),
    ] {
        let report = import(&resource.replace("metadataVersion: 3.9-IV0", line));
        let row = report
            .settings
            .iter()
            .find(|row| row.name == "eligible.leader.replicas");
        assert_eq!(row.expect("a row").known_value(), elr, "{line}");
    }
}

#[test]
fn files_that_pass_only_with_elr_say_that_it_is_assumed() {
    for is_unclean in [false, true] {
        let report = import(&format!(
            "Kafka version: 4.1.0\nnode.id=1\ndefault.replication.factor=3\nmin.insync.replicas=2\n\
             unclean.leader.election.enable={is_unclean}\n"
        ));
        let assumptions =
            text::config_only_assumptions(&Text::english(), &report).expect("no risk");
        assert_eq!(assumptions.contains("ELR is on"), is_unclean);
    }
}

#[test]
fn existing_topics_are_reassigned_before_min_isr_is_raised() {
    for input in [
        include_str!("../cases/advice-breaks-existing-topics.properties"),
        "services:\n  kafka:\n    image: bitnami/kafka:3.6\n    environment: {KAFKA_CFG_NODE_ID: 1}",
        "kafka-topics.sh --create --topic t --replication-factor 1 --config min.insync.replicas=1",
    ] {
        let steps = steps(&import(input));
        let (before, _) = steps.split_once("min.insync.replicas=2").expect(&steps);
        assert!(
            before.contains("first reassign the existing topics"),
            "{steps}"
        );
    }
}

#[test]
fn a_withdrawn_image_gets_no_advice_to_move_its_mount() {
    let file = include_str!("../cases/wurstmeister-zk-346.yml");
    for file in [file, &file.replace("zookeeper:3.4.6", "zookeeper")] {
        let steps = steps(&import(file));
        assert!(
            !steps.contains("Mount") && !steps.contains("/opt/"),
            "{steps}"
        );
    }
}

#[test]
fn an_isr_that_was_cut_is_no_cause() {
    let start = "Topic: t\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n\
        \tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\tElr: \tLastKnownElr: \n\
        \tTopic: t\tPartition: 1\tLeader: 2\tReplicas: 2,3,4\tIsr:";
    for end in ["", " ", "\n", " 2", " 2,", " 2,3,\n", "\n$ "] {
        let report = import(&format!("{start}{end}"));
        let stop = assess_shutdown(&report, &[1]);
        assert_eq!(ImportSummary::new(&report, None).causes, [], "{end:?}");
        assert_eq!(
            ImportSummary::new(&report, Some(&stop)).causes,
            [],
            "{end:?}"
        );
        assert_eq!(
            stop.assessment.reasons[0],
            highwater_import::Reason::Damaged,
            "{end:?}"
        );
    }
}

#[test]
fn a_warning_says_which_min_isr_each_check_uses() {
    let input = "overrideConfiguration: {default.replication.factor: 3, min.insync.replicas: 2}\n\
        controller:\n  overrideConfiguration: {min.insync.replicas: 1}\n";
    let report = import(input);
    let warnings = text::warnings_by_kind(&Text::english(), &report, &report.assessment).join(" ");
    assert!(
        warnings.contains(
            "Data loss is checked with the lowest, and availability with the highest, 2."
        ),
        "{warnings}"
    );
    let profile = &report.profiles[0];
    assert_eq!((profile.lowest_min_isr, profile.min_isr), (1, 2));

    // No disagreement is left once the user has given the value.
    let edit = highwater_import::Edit {
        target: highwater_import::Target::Everywhere,
        name: "min.insync.replicas".to_owned(),
        value: "1".to_owned(),
    };
    let report = crate::support::try_import(input, &[edit]).expect("a report");
    assert_eq!(report.problems, []);
}
