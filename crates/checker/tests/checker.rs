//! The answers of the data-loss checks, and the page's query parameters.

use std::assert_matches;

use highwater_checker::{
    Failure, LossChecks, LossReport, Outcome, Search, SettingOverrides, SharedSearches,
};
use highwater_core::check::Fault;
use highwater_core::{scenario, sim};

fn query(text: &str) -> SettingOverrides {
    text.split('&')
        .filter_map(|pair| pair.split_once('='))
        .collect()
}

fn printed(query: &SettingOverrides) -> String {
    let pairs: Vec<_> = query
        .pairs()
        .map(|(name, value)| format!("{name}={value}"))
        .collect();
    pairs.join(", ")
}

fn run_checks(settings: &str) -> LossReport {
    LossChecks::new(query(settings).cluster().expect("valid settings"), 1)
        .last()
        .expect("a report")
}

/// One character per failure: `.` safe, `x` a loss that its script reproduces, `?` anything else.
fn outcome_marks(report: &LossReport) -> String {
    let mark = |failure| match &report.search_report(failure).outcome {
        Some(Outcome::Safe) => '.',
        Some(Outcome::Violated {
            script: Some(script),
            ..
        }) => {
            let verdict =
                sim::verdict(&sim::run(&scenario::parse(script).expect("a valid script")));
            let mut missing = verdict.records.iter().filter(|record| !record.in_final_log);
            assert!(
                missing.any(|record| report.unacknowledged || record.acknowledged.is_some()),
                "{script}"
            );
            'x'
        }
        _ => '?',
    };
    Failure::ALL.into_iter().map(mark).collect()
}

#[test]
fn each_weak_setting_fails_its_check_and_gets_its_fix() {
    for (settings, expected, fix) in test_sample::of([
        ("", "....x", ""),
        ("acks=1", "xxxxx", "acks=all"),
        ("acks=0", "xxxxx", "acks=all"),
        ("acks=0&rf=1", "xxxxx", "acks=all"),
        (
            "unclean=true",
            "..x.x",
            "unclean.leader.election.enable=false",
        ),
        (
            "elr=off&replicas=1013,7,0",
            "...xx",
            "eligible.leader.replicas=on",
        ),
        (
            "rf=2&min.isr=1&unclean=true",
            "xxxxx",
            "unclean.leader.election.enable=false",
        ),
        (
            "version=3.5",
            "...xx",
            "kafka.version=4.1, eligible.leader.replicas=on",
        ),
        (
            "rf=1&min.isr=1",
            "...xx",
            "min.insync.replicas=2, replication.factor=3",
        ),
        (
            "version=2.8&rf=2",
            "...xx",
            "rule.controller=kraft, kafka.version=4.1, eligible.leader.replicas=on",
        ),
    ]) {
        let report = run_checks(settings);
        assert_eq!(outcome_marks(&report), expected, "{settings}");
        assert_eq!(report.approximate, settings.contains("2.8"));
        assert_eq!(printed(&report.fix.unwrap_or_default()), fix, "{settings}");
    }
}

#[test]
fn a_vacuous_or_unfinished_search_is_not_called_safe() {
    let rejecting = run_checks("version=3.6&rf=2&min.isr=3");
    assert_eq!(
        rejecting.checks[0].outcome,
        Some(Outcome::NothingAcknowledged)
    );
    assert_eq!(search("acks=0", u64::MAX), Outcome::NothingAcknowledged);
    assert_matches!(search("records=3", 1), Outcome::Unknown(_));
    assert_matches!(search("kafka.version=2.8", 1), Outcome::Unsupported(_));
}

fn search(parameters: &str, max_states: u64) -> Outcome {
    let search = Search::new(
        query(parameters).question().expect("a valid query"),
        max_states,
    );
    search
        .last()
        .and_then(|report| report.outcome)
        .expect("an outcome")
}

#[test]
fn a_leader_keeps_working_after_its_shrink_starts_a_new_epoch() {
    let outcome = search("version=3.5&faults=power=1&epochs=6", u64::MAX);
    assert_matches!(
        outcome,
        Outcome::Violated {
            script: Some(_),
            ..
        },
        "{outcome:?}"
    );
}

#[test]
fn released_parameters_keep_their_meaning() {
    let link = "min.insync.replicas=1&eligible.leader.replicas=true&faults=power=1&rule.higher.epoch.batches.skipped=false";
    assert_matches!(
        search(link, u64::MAX),
        Outcome::Violated {
            events: 5,
            script: Some(_)
        }
    );
    assert_eq!(
        search(
            "acks=1&faults=&records=1&epochs=2&property=ackeddurable",
            u64::MAX
        ),
        Outcome::Safe
    );
}

#[test]
fn edits_replace_aliases_and_keep_other_faults() {
    let mut query = query("min.isr=1&replicas=4,5");
    assert!(!query.is_custom());
    query.set("min.insync.replicas", "3");
    query.set("rf", "4");
    query.set_fault(Fault::Crash, "unbounded");
    query.set_fault(Fault::Fence, "0");
    assert_eq!(
        printed(&query),
        "min.insync.replicas=3, replication.factor=4, faults=crash=unbounded,power_loss=1"
    );
}

#[test]
fn an_invalid_parameter_is_named() {
    for pair in [
        "faults=crsh=1",
        "faults=crash=15",
        "records=0",
        "epochs=x",
        "property=Safe",
        "acks=2",
        "ack=1",
    ] {
        let error = query(pair).question().expect_err(pair);
        assert!(pair.starts_with(&format!("{}=", error.name)), "{error}");
    }
}

#[test]
fn a_loss_that_depends_on_an_unknown_setting_is_not_certain() {
    let cluster = query("rf=2&elr=off").cluster().expect("valid settings");
    let report = LossChecks::new(cluster, 1)
        .with_most_durable_changes(query("elr=on"))
        .last()
        .expect("a report");
    assert_eq!(outcome_marks(&report), "...?x");
    assert_eq!(
        report.search_report(Failure::PowerLoss).outcome,
        Some(Outcome::DependsOn(vec!["eligible.leader.replicas".into()]))
    );
}

#[test]
fn shared_searches_change_no_result() {
    let shared = SharedSearches::default();
    let results = |report: LossReport| (report.checks.map(|check| check.outcome), report.fix);
    for settings in ["rf=2&acks=1", "rf=2", "replicas=7,4&min.isr=3"] {
        let loss_checks = LossChecks::new(query(settings).cluster().expect("valid settings"), 1);
        assert_eq!(
            results(loss_checks.finish(&shared)),
            results(run_checks(settings)),
            "{settings}"
        );
    }
}
