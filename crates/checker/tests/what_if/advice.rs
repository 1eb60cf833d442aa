//! The advice under the table, checked against the tables that following it gives.

use highwater_checker::what_if::text::{self, AdviceText, CellText, RowText};
use highwater_checker::what_if::{
    self, Advice, AdviceGoal, Incident, Interruption, LaggingOutcome, WhatIf, WhatIfReport,
};
use highwater_checker::{Outcome, SettingOverrides};
use highwater_core::scenario::Voter;
use highwater_i18n::Text;
use highwater_i18n::answer::Severity;

use crate::{SITES, TWO_AND_TWO, query, table};

/// The table for `query` as far as its last search. A search of four or more replicas ends after
/// its first slice.
fn table_without_advice(query: &SettingOverrides) -> WhatIfReport {
    let mut reports = WhatIf::new(query.clone(), 1).expect("valid settings");
    reports
        .find(|report| report.loss_report.done)
        .expect("a table")
}

/// The English Data, Writes and Reads cells of a row.
fn cells(query: &SettingOverrides, table: &WhatIfReport, incident: Incident) -> [CellText; 3] {
    let (english, cluster) = (Text::english(), what_if::cluster(query).expect("valid"));
    let row = table.row(incident).expect("the row");
    let words = RowText::new(&english, &cluster, row).expect("valid scripts");
    [words.data(&english, table), words.writes, words.reads]
}

/// The seconds that a cell states. `None` if it leaves the time open. Panics on a cell that it
/// cannot read.
fn seconds(cell: &CellText) -> Option<f64> {
    if cell.depends_on_client || cell.severity == Some(Severity::Loss) {
        return None;
    }
    if cell.value.starts_with("still ") {
        return Some(f64::INFINITY);
    }
    let value = match cell.note.split_once("older records: ") {
        Some((_, older)) => older,
        None if cell.value == "nothing new becomes readable" => "never stopped",
        None => &cell.value,
    };
    let is_only_failures = value.contains(" send") && !value.contains("wait");
    if ["never stopped", "pause briefly"].contains(&value) || is_only_failures {
        return Some(0.0);
    }
    let words: Vec<_> = value.split_whitespace().collect();
    let time = words.windows(2).find_map(|pair| match pair[1] {
        "s" => pair[0].parse().ok(),
        "ms" => pair[0].parse().ok().map(|millis: f64| millis / 1000.0),
        _ => None,
    });
    Some(time.unwrap_or_else(|| panic!("no time in `{}`", cell.value)))
}

/// For each cell that reads worse in `new`, the words with which advice must say so.
fn required_words(old: &[CellText; 3], new: &[CellText; 3]) -> Vec<&'static str> {
    let is_endless = |cell: &CellText| cell.value.starts_with("stay ");
    let is_longer = |at: usize| {
        (seconds(&old[at]).zip(seconds(&new[at]))).is_some_and(|(old, new)| new > old * 1.15)
    };
    let becomes =
        |at: usize, words| new[at].value.contains(words) && !old[at].value.contains(words);
    let was_good = old[0].severity == Some(Severity::Good);
    let fails = |cell: &CellText| cell.note == "sends can fail";
    let checks = [
        (becomes(0, "can lose"), "A record can then be lost"),
        (becomes(0, "can duplicate") && was_good, "be duplicated"),
        (becomes(0, "Unfinished") && was_good, "unfinished"),
        (becomes(0, "reorder") || becomes(0, "miss"), "out of order"),
        (was_good && new[0].note.contains("in sync"), "be offline"),
        (
            !is_endless(&old[1]) && is_endless(&new[1]),
            "Writes then stay stopped",
        ),
        (
            becomes(1, "lost") || becomes(1, "vanish"),
            "keep being lost",
        ),
        (is_longer(1), "Writes then stop for longer"),
        (
            fails(&new[1]) && !fails(&old[1]) && !is_endless(&old[1]),
            "Sends can then fail",
        ),
        (
            !is_endless(&old[2]) && is_endless(&new[2]),
            "Reads then stay stopped",
        ),
        (becomes(2, "hidden") && !is_endless(&old[2]), "stay hidden"),
        (is_longer(2), "Reads then wait longer"),
    ];
    let required = checks.into_iter().filter(|(is_worse, _)| *is_worse);
    required.map(|(_, words)| words).collect()
}

fn words(given: &SettingOverrides, advice: &Advice) -> AdviceText {
    text::describe_advice(&Text::english(), given, advice).expect("valid advice")
}

/// Follows `pieces` by appending their changes to the user's settings, and checks that the new
/// table keeps their promises and has no worse cell that they do not mention.
fn assert_honest(given: &SettingOverrides, before: &WhatIfReport, pieces: &[Advice]) {
    let changes = pieces.iter().flat_map(|advice| advice.change.pairs());
    let applied: SettingOverrides = given.pairs().chain(changes).collect();
    let after = table_without_advice(&applied);
    let goals = pieces.iter().flat_map(|advice| {
        let outage = advice
            .also_prevents_outage
            .map(|incident| (advice, AdviceGoal::Outage, incident));
        [(advice, advice.problem, advice.incident)]
            .into_iter()
            .chain(outage)
    });
    for (advice, problem, incident) in goals {
        let row = after.row(incident).expect("the row");
        if problem == AdviceGoal::Loss {
            let failure = incident.failure_deciding_loss(&after.loss_report);
            let outcome = &after
                .loss_report
                .search_report(failure.expect("a search"))
                .outcome;
            assert_eq!(*outcome, Some(Outcome::Safe), "{advice:?}");
            assert!(!row.shows_loss(), "{advice:?}");
        } else {
            assert_ne!(row.problems.writes, Interruption::Endless, "{advice:?}");
            let is_spread = row.lagging == Some(LaggingOutcome::Spread);
            assert_eq!(is_spread, incident == Incident::Zone, "{advice:?}");
        }
    }
    let costs: Vec<_> = pieces.iter().map(|it| words(given, it).costs).collect();
    let costs = costs.join(" ");
    let alone = costs.split("Following both").next().unwrap_or_default();
    for incident in before.rows.iter().map(|row| row.incident) {
        if after.row(incident).is_none() {
            continue;
        }
        let name = format!("“{}”", text::incident_name(&Text::english(), incident));
        let says = |costs: &str, words: &str| {
            let mut sentences = costs.split(". ");
            sentences.any(|sentence| sentence.contains(words) && sentence.contains(&name))
        };
        let (old, new) = (
            cells(given, before, incident),
            cells(&applied, &after, incident),
        );
        for words in required_words(&old, &new) {
            let costs = if pieces.len() == 1 { alone } else { &costs };
            assert!(
                says(costs, words),
                "{applied:?}: {name} needs `{words}` in: {costs}"
            );
        }
        for (cell, longer) in [(&new[1], "stop for longer"), (&new[2], "wait longer")] {
            let is_lasting = pieces.len() == 1 && cell.severity == Some(Severity::Loss);
            assert!(!(is_lasting && says(alone, longer)), "{name}: {costs}");
        }
    }
}

/// Checks each piece of advice alone, and both together.
pub fn assert_advice_is_honest(given: &SettingOverrides, report: &WhatIfReport) {
    let cluster = |query: &SettingOverrides| what_if::cluster(query).expect("valid settings");
    let is_dedicated = |query: &SettingOverrides| {
        let is_separate = |voter: &Voter| matches!(voter, Voter::Zone(_));
        cluster(query).placement().voters().iter().all(is_separate)
    };
    for advice in test_sample::of(&report.advice) {
        assert_honest(given, report, std::slice::from_ref(advice));
        let applied = given.with(&advice.change);
        assert!(is_dedicated(&applied) || !is_dedicated(given), "{advice:?}");
        let [before, after] = [given, &applied].map(cluster);
        assert!(
            after.settings().replicas.len() >= before.settings().replicas.len(),
            "{advice:?}"
        );
        let warnings = text::warnings(&Text::english(), &cluster(&applied));
        assert!(!warnings.concat().contains("broker.rack"), "{advice:?}");
    }
    if let [first, second] = &report.advice[..] {
        assert_ne!(first.change, second.change);
        let [one_way, other_way] = [(first, second), (second, first)]
            .map(|(a, b)| cluster(&given.with(&a.change).with(&b.change)));
        assert_eq!(one_way.to_string(), other_way.to_string());
        assert_honest(given, report, &report.advice);
    }
}

/// The advice for `settings` in English, after checking it.
fn checked_advice(settings: &str) -> Vec<(SettingOverrides, String)> {
    let (given, report) = (query(settings), table(settings));
    assert_advice_is_honest(&given, &report);
    let describe = |advice: &Advice| words(&given, advice).paragraph(&Text::english());
    let advice = report.advice.iter();
    advice.map(|it| (it.change.clone(), describe(it))).collect()
}

#[test]
fn an_upgrade_does_not_bring_unclean_election_into_effect() {
    let (change, words) = checked_advice("version=3.6 unclean=true").remove(0);
    assert_eq!(change, query("unclean=false version=4.1 elr=on"));
    for expected in [
        "Nothing in the table gets worse.",
        "for the whole cluster before ELR is enabled or an upgrade is finalized",
        "“Upgrading” (for any releases on the way)",
    ] {
        assert!(words.contains(expected), "{words}");
    }
}

#[test]
fn one_dedicated_zookeeper_server_moves_to_a_third_zone() {
    let settings = "version=2.8 acks=all broker.rack=1:a,2:b,3:a voters=zone:a,zone:a,zone:b";
    let (change, words) = checked_advice(settings).remove(1);
    let expected = "broker.rack=1:a,2:b,3:c voters=zone:a,zone:b,zone:c";
    assert_eq!(change, query(expected));
    assert!(words.contains("3 ZooKeeper servers, on machines of their own in zones a, b and c"));
}

#[test]
fn two_pieces_put_a_new_broker_in_the_same_zone() {
    let advice = checked_advice("version=4.0 rf=2 min.isr=1 broker.rack=1:a,2:b voters=1,2");
    assert_eq!(advice.len(), 2);
    for (_, words) in &advice {
        assert!(words.contains("A new broker 3 in zone c"), "{words}");
    }
    assert!(advice[1].1.contains("Only a dynamic quorum"));
}

#[test]
fn advice_avoids_an_endless_stop_if_it_can() {
    let advice = table("rf=2 acks=1").advice.remove(0);
    assert_eq!(advice.change, query("acks=all rf=3"));
}

#[test]
fn advice_against_an_outage_avoids_a_loss_if_it_can() {
    let advice = table("rf=1 acks=1 min.isr=1 unclean=true").advice.remove(1);
    assert_eq!(advice.change, query("acks=all unclean=false rf=3"));
}

#[test]
fn an_upgrade_leaves_a_producer_that_starts() {
    let (change, words) = checked_advice("version=3.9 rf=2 max.in.flight=10").remove(0);
    assert_eq!(change, query("version=4.1 elr=on max.in.flight=5"));
    assert!(
        words.contains("max.in.flight.requests.per.connection=5 in the producer"),
        "{words}"
    );
    assert!(words.contains("ELR needs no newer clients"), "{words}");
    assert!(words.contains("Java clients of 2.1 or later"), "{words}");
}

#[test]
fn no_zone_advice_drops_a_replica() {
    let report = table(&format!("version=4.1 {TWO_AND_TWO} {SITES}"));
    assert!(
        report
            .advice
            .iter()
            .all(|advice| advice.incident != Incident::Zone),
        "{:?}",
        report.advice
    );
}

#[test]
fn one_change_for_two_goals_is_advised_once() {
    let advice = checked_advice("version=4.3 acks=1 broker.rack=1:a,2:b,3:c");
    let [(change, words)] = &advice[..] else {
        panic!("{advice:?}");
    };
    assert_eq!(*change, query("acks=all"));
    assert!(
        words.contains("no loss") && words.contains("any one zone"),
        "{words}"
    );
}

#[test]
fn idempotence_is_advised_against_a_new_duplicate() {
    let (change, words) = checked_advice("version=2.8 acks=1 min.isr=1").remove(0);
    assert_eq!(change, query("acks=all enable.idempotence=true"));
    assert!(
        words.contains("enable.idempotence=true in the producer"),
        "{words}"
    );
    assert!(!words.contains("duplicated"), "{words}");
}

#[test]
fn a_new_duplicate_is_a_cost_in_a_release_without_idempotence() {
    let (_, words) =
        checked_advice("version=0.10 acks=1 retries=3 replica.lag.time.max.ms=30000").remove(0);
    assert!(
        words.contains("be duplicated after “A follower hangs”"),
        "{words}"
    );
}

#[test]
fn an_upgrade_keeps_named_settings_and_another_clients_defaults() {
    for (settings, kept) in test_sample::of([
        (
            "version=2.4 rf=2 replica.lag.time.max.ms=10000",
            "replica.lag.time.max.ms",
        ),
        (
            "version=2.8 rf=2 enable.idempotence=false",
            "enable.idempotence",
        ),
        ("version=2.8 rf=2 client=librdkafka", "enable.idempotence"),
        ("version=2.0 rf=2 client=sarama acks=all", "retries"),
    ]) {
        let (given, change) = (query(settings), table(settings).advice.remove(0).change);
        assert!(change.has("kafka.version"), "{settings}");
        let [before, after] = [&given, &given.with(&change)]
            .map(|query| what_if::cluster(query).expect("valid settings").get(kept));
        assert_eq!(before, after, "{settings}");
    }
}

#[test]
fn advice_fits_the_chosen_client() {
    let (change, words) = checked_advice("client=kafka-go rf=2 min.isr=1").remove(0);
    assert!(!change.has("enable.idempotence"));
    assert!(words.contains("its equivalent in kafka-go"), "{words}");
    assert!(words.contains("needs another client"), "{words}");

    let (_, words) = checked_advice("version=3.9 rf=2 client=kafkajs").remove(0);
    assert!(words.contains("Check that KafkaJS"), "{words}");
    assert!(!words.contains("another client"), "{words}");
}
