//! Properties of the table over random clusters. `PROPTEST_CASES` and `PROPTEST_RNG_SEED` try more of them.

use highwater_checker::what_if::text::{self, RowText};
use highwater_checker::what_if::{
    self, Advice, AdviceGoal, Incident, LaggingOutcome, RowChange, SimulatedRun, WhatIf,
    WhatIfReport, WhatIfRow,
};
use highwater_checker::{Outcome, Query};
use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::{Script, Voter};
use highwater_i18n::answer::Severity;
use highwater_i18n::{Text, every_language};
use highwater_summary::Part;
use highwater_summary::trial::RelativeOutcome;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::{Config, RngSeed};

use crate::query;

/// Ends a search of four or more replicas after its first slice.
const MAX_STATES: u64 = 1;

fn seeded(cases: u32) -> Config {
    let mut config = Config {
        failure_persistence: None,
        max_shrink_iters: 0,
        ..Config::default()
    };
    if std::env::var_os("PROPTEST_CASES").is_none() {
        config.cases = cases;
    }
    if config.rng_seed == RngSeed::Random {
        config.rng_seed = RngSeed::Fixed(1);
    }
    config
}

/// Up to six brokers in up to three zones, with any kind of voters.
fn placements() -> impl Strategy<Value = String> {
    let zones = prop::collection::vec(select(&["a", "b", "east"][..]), 6);
    (1..=4_usize, 0..=2_usize, 0..=1_usize, zones, 0..5, 0..6).prop_map(
        |(factor, spare, first, zones, racks, voters)| {
            let ids = Vec::from_iter((first..first + factor + spare).map(|id| id.to_string()));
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
                words += &format!(" broker.rack={}", Vec::from_iter(racks).join(","));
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
        ]),
        any(&["", "", "defaults=kafka", "defaults=lab", "client=sarama"]),
        any(&["", "", "acks=1", "acks=0"]),
        any(&["", "", "min.isr=1", "min.isr=3"]),
        any(&["", "", "unclean=true"]),
        any(&["", "elr=off"]),
    ];
    (parts, placements()).prop_map(|(parts, placement)| format!("{} {placement}", parts.join(" ")))
}

fn reports(query: &Query) -> WhatIf {
    WhatIf::new(query.clone(), MAX_STATES).expect("valid settings")
}

fn row(report: &WhatIfReport, incident: Incident) -> Option<&WhatIfRow> {
    report.rows.iter().find(|row| row.incident == incident)
}

/// The time in a Writes or Reads cell.
fn delay(row: &WhatIfRow, part: Part) -> Millis {
    let script = row.worst_script_for(part).unwrap_or(&row.script);
    SimulatedRun::of(script)
        .expect("a valid script")
        .delay(part)
}

fn has_ongoing_write_outage(row: &WhatIfRow) -> bool {
    delay(row, Part::Writes) == Millis(u64::MAX)
}

/// Builds the table for the user's settings with the advice's `change`, and checks that it shows what the advice
/// promised.
fn assert_kept(given: &Query, before: &WhatIfReport, advice: &Advice) {
    let is_decided = |report: &WhatIfReport| {
        let rung = advice.incident.failure_deciding_loss(&report.ladder);
        let has_rows = row(report, Incident::CrashesAndPowerLoss).is_some();
        has_rows
            && (advice.problem == AdviceGoal::Outage
                || rung.is_some_and(|rung| report.ladder.search_report(rung).outcome.is_some()))
    };
    let applied: Query = given.pairs().chain(advice.change.pairs()).collect();
    let after = reports(&applied).find(is_decided).expect("a table");
    let promised = row(&after, advice.incident).expect("the row");
    match advice.problem {
        AdviceGoal::Loss => {
            let rung = advice.incident.failure_deciding_loss(&after.ladder);
            let outcome = &after.ladder.search_report(rung.expect("a search")).outcome;
            assert_eq!(*outcome, Some(Outcome::Safe), "{advice:?}");
        }
        AdviceGoal::Outage => {
            assert!(!has_ongoing_write_outage(promised), "{advice:?}");
            let is_spread = promised.lagging == Some(LaggingOutcome::Spread);
            assert_eq!(is_spread, advice.incident == Incident::Zone, "{advice:?}");
        }
    }
    for old in &before.rows {
        let Some(new) = row(&after, old.incident) else {
            continue;
        };
        let is_listed = |effect| advice.costs.contains(&(effect, old.incident));
        let is_worse = |part| {
            RelativeOutcome::compare_durations(delay(old, part), delay(new, part))
                == RelativeOutcome::Worse
        };
        let of_writes = match has_ongoing_write_outage(new) {
            true => RowChange::WritesStayStopped,
            false => RowChange::WritesSlower,
        };
        assert_eq!(is_listed(of_writes), is_worse(Part::Writes), "{advice:?}");
        assert_eq!(
            is_listed(RowChange::ReadsSlower),
            is_worse(Part::Reads),
            "{advice:?}"
        );
    }
    let cluster = what_if::cluster(&applied).expect("valid settings");
    assert!(
        !text::warnings(&Text::english(), &cluster)
            .concat()
            .contains("broker.rack")
    );
}

/// The words that must appear for one pair of a change, in every language.
fn mentions(name: &str, value: &str, before: &Script, after: &Script) -> Vec<String> {
    let (old, new) = (before.settings(), after.settings());
    match name {
        "eligible.leader.replicas" => vec![
            "upgrade --feature eligible.leader.replicas.version=1".to_owned(),
            format!("min.insync.replicas={}", new.min_insync_replicas),
        ],
        "kafka.version" => vec![format!("Kafka {value}")],
        "rule.controller" => vec!["KRaft".to_owned()],
        "replicas" | "replication.factor" => (new.replicas.iter().map(ToString::to_string))
            .chain(["kafka-reassign-partitions.sh".to_owned()])
            .collect(),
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
                Some("kraft") => "controller.quorum.voters".to_owned(),
                _ => "ZooKeeper".to_owned(),
            }])
            .collect(),
        _ => vec![format!("{name}={value}")],
    }
}

fn assert_named(given: &Query, advice: &Advice) {
    let [before, after] = [given.clone(), given.with(&advice.change)]
        .map(|query| what_if::cluster(&query).expect("valid settings"));
    for language in every_language() {
        let steps = text::describe_advice(&language, given, advice)
            .expect("words")
            .steps
            .join(" ");
        for (name, value) in advice.change.pairs() {
            for words in mentions(name, value, &before, &after) {
                assert!(
                    steps.contains(&words),
                    "{name}={value}: no `{words}` in {steps}"
                );
            }
        }
        for ours in [
            "replicas=on",
            "replication.factor",
            "kafka.version",
            "voters=",
            "rule.",
            "zone:",
        ] {
            assert!(!steps.contains(ours), "{steps}");
        }
    }
}

const ZONE_AND_BROKER: [(Incident, Incident); 2] = [
    (Incident::Zone, Incident::Crash),
    (Incident::Split, Incident::NetworkPartition),
];

proptest! {
    #![proptest_config(seeded(4))]

    #[test]
    fn advice_works_as_printed_and_a_zone_loses_what_its_brokers_do(settings in settings()) {
        let (given, english) = (query(&settings), Text::english());
        let report = reports(&given).last().expect("a table");
        for advice in &report.advice {
            assert_kept(&given, &report, advice);
            assert_named(&given, advice);
        }
        let cluster = what_if::cluster(&given).expect("valid settings");
        let data = |incident| {
            let words = RowText::new(&english, &cluster, row(&report, incident)?)?;
            words.data(&english, &report.ladder).severity
        };
        for (zone, broker) in ZONE_AND_BROKER {
            let of_zone = data(zone).unwrap_or(Severity::Loss);
            prop_assert!(Some(of_zone) >= data(broker), "{zone:?}");
        }
    }
}

proptest! {
    #![proptest_config(seeded(8))]

    #[test]
    fn a_zone_stops_writes_and_reads_as_long_as_its_brokers_do(settings in settings()) {
        let cluster = what_if::cluster(&query(&settings)).expect("valid settings");
        let possible = Incident::possible_in(&cluster);
        for (zone, broker) in ZONE_AND_BROKER.into_iter().filter(|(zone, _)| possible.contains(zone)) {
            let [of_zone, of_broker] = [zone, broker].map(|of| WhatIfRow::new(of, &cluster).expect("a row"));
            for part in [Part::Writes, Part::Reads] {
                let change = RelativeOutcome::compare_durations(delay(&of_broker, part), delay(&of_zone, part));
                prop_assert_ne!(change, RelativeOutcome::Better, "{:?} {:?}", zone, part);
            }
        }
    }
}
