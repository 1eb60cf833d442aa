//! Small programs written against `c0ceb99`. They pin types and meanings, which `cargo semver-checks` does not compare.
//!
//! Fix the library, not this file, when one fails. `cargo xtask test --full` also runs them as an outside crate.

use std::ops::Range;

use highwater_core::check::{Answer, Bounds, Budget, Checker, Fault, Property, Question};
use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::ids::{BrokerId, EventId, Millis, Offset};
use highwater_core::kafka::release::{Feature, Release, Version};
use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::{self, Action, Scenario, ScriptError};
use highwater_core::sim::matrix::{self, Cell, Toggles, Worst};
use highwater_core::sim::verdict::{CutOff, Since, Unavailable};
use highwater_core::sim::{self, Instant, RecordVerdict, Run, State, Verdict};

const LEADER_CRASH: &str = "
    set acks=1
    at 0ms pause-fetch 2
    at 0ms pause-fetch 3
    at 1s produce
    after 10ms kill 1
    then await-fenced 1
";

const _: fn(&str) -> Result<Scenario, Vec<ScriptError>> = scenario::parse;
const _: fn(&Scenario) -> String = scenario::print;
const _: fn(&Scenario) -> Run = sim::run;
const _: fn(&Run) -> Verdict = sim::verdict;
const _: fn(&Run, Instant) -> State = Run::at;
const _: fn(&Settings) -> Vec<Toggles> = matrix::combinations;
const _: fn(&Scenario, Toggles) -> Cell = matrix::cell;
const _: [Version; 28] = Version::ALL;
const _: &[Feature] = Feature::ALL;
const _: [Property; 14] = Property::ALL;
const _: [Fault; 10] = Fault::ALL;

fn parse(script: &str) -> Scenario {
    scenario::parse(script).expect("the script is valid")
}

#[test]
fn a_verdict_is_destructured_in_full() {
    let Verdict {
        records,
        unavailable,
        chain,
        lost_initial,
        cut_off,
    } = sim::verdict(&sim::run(&parse(LEADER_CRASH)));
    let _: (Vec<EventId>, Vec<Range<Offset>>, Option<CutOff>) = (chain, lost_initial, cut_off);
    assert_eq!(unavailable, None);

    let record: &RecordVerdict = &records[0];
    let time = |since: Option<Since>| since.map(|Since { at, event: _ }| at);
    assert_eq!(record.record, 1_u64);
    assert_eq!(time(record.acknowledged), Some(Millis(1002_u64)));
    assert_eq!(
        (record.appended[0].broker, record.appended[0].offset),
        (BrokerId(1_u32), Offset(0_u64))
    );
    assert!(record.lost.is_some() && record.committed.is_none() && !record.in_final_log);
}

#[test]
fn a_rejection_has_its_error_and_reason() {
    let script = "set acks=all min.insync.replicas=2\nat 0ms stop 2\nthen stop 3\nafter 1s produce";
    let verdict = sim::verdict(&sim::run(&parse(script)));
    let sizes: Option<(u32, u32)> = verdict.unavailable.and_then(|reason| match reason {
        Unavailable::BelowMinIsr { isr, min } => Some((isr, min)),
        Unavailable::NoLeader { isr: _, elr: _ }
        | Unavailable::LeaderDown(_)
        | Unavailable::LeaderUnresponsive(_) => None,
    });
    assert_eq!(sizes, Some((1, 2)));
    assert!(matches!(
        verdict.records[0].refused,
        Some((KafkaError::NotEnoughReplicas, _))
    ));
}

#[test]
fn outcomes_are_matched_exhaustively_and_keep_their_order() {
    let grade = |script| {
        let scenario = parse(script);
        match matrix::cell(&scenario, Toggles::of(&scenario.settings)).worst {
            Worst::Lost | Worst::Duplicated | Worst::Reordered | Worst::Skipped => "fail",
            Worst::Incomplete | Worst::Unavailable | Worst::Refused => "warn",
            Worst::Safe => "pass",
        }
    };
    assert_eq!(grade(LEADER_CRASH), "fail");
    // An outage that has ended does not count.
    assert_eq!(
        grade("at 0ms produce\nafter 1s kill 1\nthen await-fenced 1"),
        "pass"
    );
    assert_eq!(
        [Worst::Lost, Worst::Unavailable, Worst::Safe].map(|worst| worst as u8),
        [0, 5, 7]
    );
}

#[test]
fn versions_and_defaults_keep_their_meaning() {
    assert_eq!(Version::V4_2.name(), "4.2");
    assert_eq!(Version::of_release("4.4.0"), Some(Version::V4_4));
    let release = Release {
        version: Version::V3_9,
        patch: None,
        unknown_line: None,
    };
    assert_eq!(Release::parse("3.9"), Some(release));
    let spelled_out = parse("set version=4.4 acks=all min.insync.replicas=2 retries=0");
    assert_eq!(Settings::default(), spelled_out.settings);
}

#[test]
fn scripts_round_trip_and_errors_count_from_one() {
    let script = parse(LEADER_CRASH);
    assert_eq!(script.steps[3].action, Action::Kill(BrokerId(1)));
    assert_eq!(parse(&scenario::print(&script)), script);
    assert_eq!(
        scenario::from_json(&scenario::to_json(&script)).ok(),
        Some(script)
    );
    let errors =
        scenario::parse("at 0ms produce\nthen explode 1").expect_err("there is no such action");
    assert_eq!((errors[0].line, errors[0].column), (2_u32, 6_u32));
}

#[test]
fn the_checker_tells_acks_1_from_acks_all() {
    let can_lose = |settings| {
        let question = Question {
            faults: Budget::NONE.with(Fault::Crash, 1),
            bounds: Bounds {
                records: 1,
                epochs: 2,
            },
            ..Question::of(parse(settings).settings)
        };
        let mut checker = Checker::new(question).expect("the question is valid");
        checker.run();
        match checker.answer(Property::AckedDurable) {
            Answer::Violated { length: _ } => Some(true),
            Answer::Holds {
                diameter: _,
                hit: _,
            } => Some(false),
            Answer::Unknown { none_up_to: _ } => None,
        }
    };
    assert_eq!(can_lose("set acks=1"), Some(true));
    assert_eq!(can_lose("set acks=all"), Some(false));
}
