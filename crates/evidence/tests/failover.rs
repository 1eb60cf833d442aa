//! Holds the times of the What if table against those of three combined Kafka nodes.
#![allow(clippy::unwrap_used)] // A test that fails may panic.

use highwater_checker::what_if::{Incident, SimulatedRun, WhatIfRow};
use highwater_core::kafka::ids::Millis;
use highwater_evidence::failover::{
    FailoverRecording, KnownDifference, NodeFault, OutageDurations,
};

fn recording() -> FailoverRecording {
    FailoverRecording::load("../..".as_ref()).unwrap()
}

#[test]
fn each_time_of_the_model_is_near_kafkas_median_or_explained() {
    let cases = recording().cases().unwrap();
    assert_eq!(cases.len(), 12);
    for case in cases {
        for times in [&case.writes, &case.reads] {
            assert_eq!(times.kafka.len(), 3, "{case:?}");
            // An explanation counts only if it fits the data.
            let all_within = |from, to| {
                let mut all = times.kafka.iter().chain([&times.model]);
                all.all(|time| (from..=to).contains(time))
            };
            let holds = match case.difference {
                None => times.is_within_tolerance(),
                Some(KnownDifference::Handover) => {
                    all_within(Millis(0), Millis(3_000)) && times.model < times.median()
                }
                Some(KnownDifference::LagCheck { shortest, longest }) => {
                    all_within(shortest, longest) && times.model >= times.median()
                }
            };
            assert!(holds, "{case:?}");
        }
    }
}

#[test]
fn each_row_of_the_table_is_the_worst_of_its_recorded_cases() {
    let recording = recording();
    let (cluster, cases) = (
        recording.cluster_script("1,2,3").unwrap(),
        recording.cases().unwrap(),
    );
    for (incident, faults) in [
        (Incident::Restart, &[NodeFault::Stop][..]),
        (Incident::Crash, &[NodeFault::Kill]),
        (Incident::Unreachable, &[NodeFault::Blackhole]),
        (Incident::Hang, &[NodeFault::Freeze, NodeFault::PauseFetch]),
    ] {
        let row = SimulatedRun::of(&WhatIfRow::new(incident, &cluster).unwrap().script).unwrap();
        let own = cases.iter().filter(|case| faults.contains(&case.fault));
        let worst = own.map(|case| case.writes.model).max().unwrap();
        let shown = row.answer.writes.delay();
        assert!(
            shown.0.abs_diff(worst.0) <= 200,
            "{incident:?}: {shown} in the table, {worst} on the evidence page"
        );
    }
}

#[test]
fn no_send_failed_and_only_the_active_controllers_loss_caused_an_election() {
    for measurement in recording().measurements {
        let is_lost = measurement.active && measurement.fault != NodeFault::PauseFetch;
        assert_eq!(
            (measurement.election, measurement.failed),
            (is_lost, 0),
            "{measurement:?}"
        );
    }
}

#[test]
fn the_tolerance_is_a_fifth_of_the_median_or_a_second_and_a_half() {
    for (median, model, agrees) in [
        (1_500, 0, true),
        (1_501, 0, false),
        (10_000, 12_000, true),
        (10_000, 12_001, false),
        (10_000, 7_999, false),
    ] {
        let times = OutageDurations {
            kafka: [0, median, 99_000].map(Millis).into(),
            model: Millis(model),
        };
        assert_eq!(times.is_within_tolerance(), agrees, "{times:?}");
    }
}
