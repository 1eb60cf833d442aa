//! Tests of the statuses and effects that the simulator finds.

use highwater_core::{scenario, sim};
use highwater_import::{Edit, Outage, OutageEffect, Status, Target, assess_shutdown, samples};

use crate::support::{import, try_import};

#[test]
fn status_and_the_effect_of_losing_broker_7() {
    use OutageEffect::{
        BelowMinIsr, LeaderMoves, LosesCommitted, LosesLatest, NotSimulated, Offline, Unchanged,
    };
    let (min_2, unclean) = (
        "min.insync.replicas=2",
        "unclean.leader.election.enable=true",
    );
    let cases = [
        (
            "7 Replicas: 7,0,9 Isr: 7,0",
            min_2,
            Status::OneFailureAway,
            BelowMinIsr,
            BelowMinIsr,
        ),
        (
            "7 Replicas: 7,0,9 Isr: 7,0,9",
            min_2,
            Status::Healthy,
            LeaderMoves,
            LeaderMoves,
        ),
        (
            "0 Replicas: 7,0,9 Isr: 7,0,9",
            min_2,
            Status::Healthy,
            Unchanged,
            Unchanged,
        ),
        (
            "7 Replicas: 7,0,9 Isr: 7,0,9",
            "acks=1",
            Status::Healthy,
            LeaderMoves,
            LosesLatest,
        ),
        (
            "7 Replicas: 7,9,0 Isr: 7,0",
            "",
            Status::UnderReplicated,
            LeaderMoves,
            LeaderMoves,
        ),
        (
            "7 Replicas: 7,9,0 Isr: 7,0",
            unclean,
            Status::UnderReplicated,
            LeaderMoves,
            LeaderMoves,
        ),
        (
            "0 Replicas: 7,0,9 Isr: 7,0",
            min_2,
            Status::OneFailureAway,
            BelowMinIsr,
            BelowMinIsr,
        ),
        (
            "0 Replicas: 7,0,9 Isr: 0,9",
            min_2,
            Status::OneFailureAway,
            Unchanged,
            Unchanged,
        ),
        (
            "7 Replicas: 7 Isr: 7",
            "",
            Status::OneFailureAway,
            Offline,
            Offline,
        ),
        (
            "7 Replicas: 7,0 Isr: 7",
            unclean,
            Status::OneFailureAway,
            LosesCommitted,
            LosesCommitted,
        ),
        (
            "7 Replicas: 7,0 Isr: 7 Offline: 0",
            unclean,
            Status::OneFailureAway,
            Offline,
            Offline,
        ),
        (
            "7 Replicas: 7,0,9 Isr: 7",
            min_2,
            Status::BelowMinIsr,
            Offline,
            Offline,
        ),
        (
            "0 Replicas: 7,0,9 Isr: 0",
            min_2,
            Status::BelowMinIsr,
            Unchanged,
            Unchanged,
        ),
        (
            "-1 Replicas: 7,0 Isr: 0",
            "",
            Status::Offline,
            Unchanged,
            Unchanged,
        ),
        (
            "7 Replicas: 1,2,3,4,5,6,7,8 Isr: 7",
            "",
            Status::NotSimulated,
            NotSimulated,
            NotSimulated,
        ),
    ];
    let mut wrong = Vec::new();
    for release in [
        "Kafka version: 1.1.1",
        "Kafka version: 2.8.2",
        "Kafka version: 3.5.0\nzookeeper.connect=z",
        "",
        "Kafka version: 4.4.0",
    ] {
        for (state, setting, status, stop, crash) in cases {
            let report = import(&format!(
                "{release}\nacks=all\nmin.insync.replicas=1\nunclean.leader.election.enable=false\n{setting}\nLeader: {state}"
            ));
            let broker = report
                .brokers
                .iter()
                .find(|broker| broker.id == 7)
                .expect("broker 7");
            let found = (
                report.findings[0].status,
                broker.stop[0].effect,
                broker.crash[0].effect,
            );
            if found != (status, stop, crash) {
                wrong.push(format!("{release}, {state}, {setting}: {found:?}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn an_eligible_replica_takes_over() {
    let report = import("min.insync.replicas=2\nLeader: 1 Replicas: 1,2,3 Isr: 1 Elr: 3");
    assert_eq!(
        assess_shutdown(&report, &[1]).impacts[0].effect,
        OutageEffect::BelowMinIsr
    );
    assert_eq!(
        assess_shutdown(&report, &[1, 3]).impacts[0].effect,
        OutageEffect::Offline
    );
}

#[test]
fn every_answer_has_a_script_that_shows_it() {
    for report in [samples::LAGGING_BROKER, samples::OUTAGE].map(import) {
        for broker in test_sample::of(&report.brokers) {
            for (impact, index) in broker
                .crash
                .iter()
                .flat_map(|impact| impact.partitions.iter().map(move |index| (impact, *index)))
            {
                let finding = &report.findings[index];
                let script = report
                    .script(finding, Outage::Crash, &[broker.id])
                    .expect("a script");
                let scenario = scenario::parse(&script).expect(&script);
                assert!(
                    scenario
                        .settings
                        .replicas
                        .iter()
                        .map(|id| &id.0)
                        .eq(&finding.partition.replicas)
                );
                let verdict = sim::verdict(&sim::run(&scenario));
                let harmed = verdict.unavailable.is_some() || !verdict.lost_initial.is_empty();
                assert_eq!(
                    harmed,
                    impact.effect.is_risk() || finding.status <= Status::BelowMinIsr,
                    "{script}"
                );
            }
        }
    }
}

#[test]
fn a_checkpoint_becomes_the_log() {
    let report = import("0\n2\n14 3100000000\n17 3100004200\n");
    let script = report
        .script(&report.findings[0], Outage::Crash, &[])
        .expect("a script");
    assert!(
        script.contains("log=14:4200,17:2") && script.contains("log-start=3100000000"),
        "{script}"
    );
}

#[test]
fn edits_respect_their_target() {
    for (target, orders, clicks) in [
        (Target::Cluster, 2, 3),
        (Target::Topics("2".into()), 3, 1),
        (Target::Everywhere, 3, 3),
    ] {
        let edit = Edit {
            target,
            name: "min.isr".into(),
            value: "3".into(),
        };
        let report = try_import(samples::LAGGING_BROKER, &[edit]).expect("a report");
        assert_eq!(
            [0, 4].map(|index| report.profiles[report.findings[index].profile].min_isr),
            [orders, clicks]
        );
    }
}

#[test]
fn a_correction_does_not_spread_to_a_topic_that_is_added_later() {
    let topic = |name, isr| {
        format!(
            "Topic: {name} PartitionCount: 1 ReplicationFactor: 3 Configs: min.insync.replicas=2\n\
             Topic: {name} Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: {isr}\n"
        )
    };
    let payments = topic("payments", "1,2,3");
    let settings = import(&payments).settings;
    let row = settings.iter().find(|row| row.topics == ["payments"]);
    let edits = [row.expect("its min ISR").correction("1")];

    let report = try_import(&(payments + &topic("orders", "1,2")), &edits).expect("a report");
    let rows = report
        .settings
        .iter()
        .filter(|row| row.name == "min.insync.replicas");
    let rows: Vec<_> = rows
        .map(|row| format!("{:?}={}", row.topics, row.value))
        .collect();
    assert_eq!(rows, [r#"["orders"]=2"#, r#"["payments"]=1"#]);
    assert_eq!(
        report.findings[1].status,
        highwater_import::Status::OneFailureAway
    );
}

#[test]
fn more_partitions_need_no_more_simulations() {
    let cluster = |count: usize| {
        let line = |n: usize| {
            let [a, b, c] = [0, 7, 19].map(|step| (n + step) % 50);
            format!(
                "Topic: t{} Partition: {} Leader: {b} Replicas: {a},{b},{c} Isr: {a},{b}\n",
                n / 10,
                n % 10
            )
        };
        import(&(0..count).map(line).collect::<String>())
    };
    let large = cluster(10_000);
    assert_eq!((large.findings.len(), large.brokers.len()), (10_000, 50));
    assert_eq!(large.simulations, cluster(1).simulations);
}
