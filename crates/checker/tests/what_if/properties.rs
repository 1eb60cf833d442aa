//! Properties of the table over random clusters. `PROPTEST_CASES` and `PROPTEST_RNG_SEED` try more
//! of them.

use highwater_checker::what_if::text::{self, RowText};
use highwater_checker::what_if::{self, Advice, Incident, WhatIf, WhatIfRow};
use highwater_checker::{Outcome, SettingOverrides};
use highwater_core::scenario::{Script, Voter};
use highwater_i18n::answer::Severity;
use highwater_i18n::{Text, every_language};
use highwater_summary::trial::RelativeOutcome;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::Config;

use crate::advice::assert_advice_is_honest;
use crate::query;

/// Ends a search of four or more replicas after its first slice.
const MAX_STATES: u64 = 1;

fn with_cases(cases: u32) -> Config {
    let mut config = Config {
        failure_persistence: None,
        max_shrink_iters: 0,
        ..Config::default()
    };
    if std::env::var_os("PROPTEST_CASES").is_none() {
        config.cases = test_sample::count(cases);
    }
    config
}

/// Up to six brokers in up to three zones, with any kind of voters.
fn placements() -> impl Strategy<Value = String> {
    let zones = prop::collection::vec(select(&["a", "b", "east"][..]), 6);
    (1..=4_usize, 0..=2_usize, 0..=1_usize, zones, 0..5, 0..6).prop_map(
        |(factor, spare, first, zones, racks, voters)| {
            let ids: Vec<_> = (first..first + factor + spare)
                .map(|id| id.to_string())
                .collect();
            let mut words = match (first, spare) {
                (1, 0) => format!("rf={factor}"),
                _ => format!(
                    "replicas={} brokers={}",
                    ids[spare..].join(","),
                    ids.join(",")
                ),
            };
            if racks > 0 {
                let racks = ids
                    .iter()
                    .zip(zones)
                    .map(|(id, zone)| format!("{id}:{zone}"));
                words += &format!(" broker.rack={}", racks.collect::<Vec<_>>().join(","));
            }
            words
                + &match voters {
                    0 | 1 => format!(" voters={}", ids[..ids.len().min(3)].join(",")),
                    2 => " voters=zone:a,zone:a,zone:b".to_owned(),
                    3 => " voters=zone:a,zone:b,zone:east".to_owned(),
                    _ => String::new(),
                }
        },
    )
}

fn settings() -> impl Strategy<Value = String> {
    let any = |choices: &'static [&'static str]| select(choices);
    let parts = [
        any(&[
            "",
            "version=4.0",
            "version=3.7",
            "version=3.7 rule.controller=zookeeper",
            "version=2.8",
            "version=1.0",
            "version=0.10",
        ]),
        any(&["", "", "defaults=kafka", "defaults=lab", "client=sarama"]),
        any(&["", "", "acks=1", "acks=0"]),
        any(&["", "", "min.isr=1", "min.isr=3"]),
        any(&["", "", "unclean=true"]),
        any(&["", "elr=off"]),
    ];
    (parts, placements()).prop_map(|(parts, placement)| format!("{} {placement}", parts.join(" ")))
}

/// The words that must appear for one pair of a change, in every language.
fn mentions(name: &str, value: &str, before: &Script, after: &Script) -> Vec<String> {
    let (old, new) = (before.settings(), after.settings());
    match name {
        "eligible.leader.replicas" => vec![
            "eligible.leader.replicas.version=1".to_owned(),
            "min.insync.replicas".to_owned(),
            "“Eligible Leader Replicas”".to_owned(),
        ],
        "kafka.version" => vec![format!("Kafka {value}"), "“Upgrading”".to_owned()],
        "rule.controller" => vec!["KRaft".to_owned()],
        "replicas" | "replication.factor" => new.replicas.iter().map(ToString::to_string).collect(),
        "brokers" => (new.brokers.iter().filter(|id| !old.brokers.contains(id)))
            .map(ToString::to_string)
            .collect(),
        "broker.rack" => (new
            .broker_racks
            .iter()
            .filter(|rack| !old.broker_racks.contains(rack)))
        .flat_map(|(id, zone)| [id.to_string(), format!("broker.rack={zone}")])
        .collect(),
        "voters" => (after.placement().voters().iter())
            .map(|voter| match voter {
                Voter::Zone(zone) => zone.clone(),
                broker => broker.to_string(),
            })
            .chain([match after.get("rule.controller").as_deref() {
                Some("kraft") => "kraft.version=1".to_owned(),
                _ => "ZooKeeper".to_owned(),
            }])
            .collect(),
        _ => vec![format!("{name}={value}")],
    }
}

fn assert_named(given: &SettingOverrides, advice: &Advice) {
    let [before, after] = [given.clone(), given.with(&advice.change)]
        .map(|query| what_if::cluster(&query).expect("valid settings"));
    for language in every_language() {
        let words = text::describe_advice(&language, given, advice).expect("words");
        let states = words.states.join(" ") + &words.guidance;
        for (name, value) in advice.change.pairs() {
            for words in mentions(name, value, &before, &after) {
                assert!(
                    states.contains(&words),
                    "{name}={value}: no `{words}` in {states}"
                );
            }
        }
        // Neither the script language nor a procedure belongs in advice.
        for unwanted in [
            ".sh",
            "controller.quorum.voters",
            "replicas=on",
            "replication.factor",
            "kafka.version",
            "voters=",
            "rule.",
            "zone:",
        ] {
            assert!(!states.contains(unwanted), "{states}");
        }
    }
}

const ZONE_AND_BROKER: [(Incident, Incident); 2] = [
    (Incident::Zone, Incident::Crash),
    (Incident::Split, Incident::NetworkPartition),
];

proptest! {
    #![proptest_config(with_cases(6))]

    #[test]
    fn advice_works_as_printed_and_a_zone_loses_what_its_brokers_do(settings in settings()) {
        let (given, english) = (query(&settings), Text::english());
        let report = WhatIf::new(given.clone(), MAX_STATES).expect("valid settings").last().expect("a table");
        assert_advice_is_honest(&given, &report);
        for advice in &report.advice {
            assert_named(&given, advice);
        }
        // The headline comes from the searches, so no simulated run may refute one.
        for row in report.rows.iter().filter(|row| row.shows_loss()) {
            let search = row.incident.failure_deciding_loss(&report.loss_report);
            let outcome = search.and_then(|failure| report.loss_report.search_report(failure).outcome.as_ref());
            prop_assert_ne!(outcome, Some(&Outcome::Safe), "{}", row.script);
        }
        let cluster = what_if::cluster(&given).expect("valid settings");
        let data = |incident| {
            let words = RowText::new(&english, &cluster, report.row(incident)?)?;
            words.data(&english, &report).severity
        };
        for (zone, broker) in ZONE_AND_BROKER {
            let of_zone = data(zone).unwrap_or(Severity::Loss);
            prop_assert!(Some(of_zone) >= data(broker), "{zone:?}");
        }
    }
}

proptest! {
    #![proptest_config(with_cases(8))]

    #[test]
    fn a_zone_stops_writes_and_reads_as_long_as_its_brokers_do(settings in settings()) {
        let cluster = what_if::cluster(&query(&settings)).expect("valid settings");
        let possible = Incident::possible_in(&cluster);
        for (zone, broker) in ZONE_AND_BROKER.into_iter().filter(|(zone, _)| possible.contains(zone)) {
            let [of_zone, of_broker] = [zone, broker].map(|of| WhatIfRow::new(of, &cluster).expect("a row"));
            let (of_zone, of_broker) = (of_zone.problems, of_broker.problems);
            prop_assert_ne!(of_broker.writes.compare(of_zone.writes), RelativeOutcome::Better, "{:?}", zone);
            prop_assert_ne!(of_broker.reads.compare(of_zone.reads), RelativeOutcome::Better, "{:?}", zone);
        }
    }

    #[test]
    fn a_rows_script_plays_the_failure_that_it_names(settings in settings()) {
        let cluster = what_if::cluster(&query(&settings)).expect("valid settings");
        for incident in Incident::possible_in(&cluster) {
            let step = match incident {
                Incident::Zone => " kill zone:",
                Incident::Split => " isolate zone:",
                Incident::PowerLoss | Incident::CrashesAndPowerLoss => " power-loss ",
                _ => continue,
            };
            let script = WhatIfRow::new(incident, &cluster).expect("a row").script;
            prop_assert!(script.contains(step), "{}", script);
        }
    }
}
