//! The lab and the checker run the same protocol. Changing any rule or setting that
//! `checker-golden.json` names changes both the checker's result and the lab's run of the
//! counterexample.

use std::assert_matches;

use highwater_core::check::{Answer, Bounds, Budget, Checker, Fault, Property, Question};
use highwater_core::kafka::rules::{LastKnownLeader, Truncation};
use highwater_core::kafka::settings::{Acks, Settings};
use highwater_core::sim::run;

use crate::support::golden::{self, replayed};

/// The question of the row `id`.
fn row(id: &str) -> Question {
    let text = include_str!("../cases/checker-golden.json");
    let rows = golden::rows(text).expect("a list of rows");
    let found = rows.into_iter().flatten().find(|row| row.id == id);
    found.unwrap_or_else(|| panic!("no row {id}")).question
}

/// Asserts that the property holds with `holds` and is violated with `breaks`. The lab must replay
/// the counterexample through the same states, and behave differently when the same scenario uses
/// `holds`.
fn assert_switch(
    question: Question,
    property: Property,
    breaks: fn(&mut Settings),
    holds: fn(&mut Settings),
) {
    let search = |switch: fn(&mut Settings)| {
        let mut question = question.clone();
        question.properties = [property].into_iter().collect();
        switch(&mut question.settings);
        let mut checker = Checker::new(question).expect("a question that can be asked");
        checker.run();
        checker
    };
    let with = search(holds).answer(property);
    assert_matches!(with, Answer::Holds { .. }, "{with:?}");
    let without = search(breaks);
    let found = without.found().first().expect("a violation");
    let (scenario, _) = replayed(&without, found).unwrap_or_else(|why| panic!("{why}"));
    let mut switched = scenario.clone();
    holds(&mut switched.settings);
    assert_ne!(scenario, switched);
    let counterexample = without.counterexample(found);
    assert!(
        counterexample
            .difference(&switched, &run(&switched))
            .is_some(),
        "the lab does the same when it is switched"
    );
}

#[test]
fn acks() {
    assert_switch(
        row("R1"),
        Property::AckedDurable,
        |s| s.acks = Acks::Leader,
        |s| s.acks = Acks::All,
    );
}

#[test]
fn min_insync_replicas() {
    assert_switch(
        row("R10"),
        Property::VisibleSurvives,
        |s| s.min_insync_replicas = 1,
        |s| s.min_insync_replicas = 2,
    );
}

#[test]
#[ignore = "searches a large state space"]
fn eligible_leader_replicas() {
    assert_switch(
        row("R7"),
        Property::CandidatesComplete,
        |s| s.elr = false,
        |s| s.elr = true,
    );
}

#[test]
fn unclean_leader_election() {
    assert_switch(
        row("R12"),
        Property::AckedDurable,
        |s| s.unclean_leader_election = true,
        |s| s.unclean_leader_election = false,
    );
}

#[test]
fn idempotence() {
    assert_switch(
        row("X12"),
        Property::NoDupVisible,
        |s| s.idempotence = false,
        |s| (s.idempotence, s.retries) = (true, 1),
    );
}

#[test]
#[ignore = "searches a large state space"]
fn hw_gated_by_min_isr() {
    assert_switch(
        row("R7"),
        Property::VisibleSurvives,
        |s| s.rules.hw_gated_by_min_isr = false,
        |s| s.rules.hw_gated_by_min_isr = true,
    );
}

#[test]
#[ignore = "searches a large state space"]
fn epoch_start_rule() {
    assert_switch(
        row("R18b"),
        Property::AckedDurable,
        |s| s.rules.epoch_start_rule = false,
        |s| s.rules.epoch_start_rule = true,
    );
}

#[test]
#[ignore = "searches a large state space"]
fn broker_epoch_check() {
    assert_switch(
        row("R19"),
        Property::AckedDurable,
        |s| s.rules.broker_epoch_check = false,
        |s| s.rules.broker_epoch_check = true,
    );
}

#[test]
fn maximal_isr() {
    assert_switch(
        row("R20"),
        Property::AckedDurable,
        |s| s.rules.maximal_isr = false,
        |s| s.rules.maximal_isr = true,
    );
}

#[test]
fn epoch_recorded_at_election() {
    assert_switch(
        row("R16c"),
        Property::AckedDurable,
        |s| s.rules.epoch_recorded_at_election = false,
        |s| s.rules.epoch_recorded_at_election = true,
    );
}

/// The fallback election causes the loss: without it the property holds.
#[test]
#[ignore = "searches a large state space"]
fn last_known_leader() {
    assert_switch(
        row("R8"),
        Property::AckedDurable,
        |s| s.rules.last_known_leader = LastKnownLeader::ByLeader,
        |s| s.rules.last_known_leader = LastKnownLeader::Off,
    );
}

#[test]
fn truncation_to_the_high_watermark() {
    assert_switch(
        row("R15b"),
        Property::AckedDurable,
        |s| s.rules.truncation = Truncation::HighWatermark,
        |s| s.rules.truncation = Truncation::InFetch,
    );
}

#[test]
#[ignore = "searches a large state space"]
fn truncation_by_leader_epoch_alone() {
    assert_switch(
        row("R16"),
        Property::LogsAgreeBelowHw,
        |s| s.rules.truncation = Truncation::LeaderEpoch,
        |s| s.rules.truncation = Truncation::InFetch,
    );
}

/// This is the largest row. Two moves and three epochs are enough to show the effect of fencing.
#[test]
#[ignore = "searches a large state space"]
fn epoch_fencing() {
    let question = Question {
        faults: Budget::NONE.with(Fault::Move, 2),
        bounds: Bounds {
            records: 2,
            epochs: 3,
        },
        ..row("R17")
    };
    assert_switch(
        question,
        Property::LogEpochsMonotone,
        |s| s.rules.epoch_fencing = false,
        |s| s.rules.epoch_fencing = true,
    );
}
