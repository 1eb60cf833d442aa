//! The headline, the zones and the restart guard agree about the controller quorum, on random
//! clusters.

use std::cell::Cell;

use highwater_import::text::ids;
use highwater_import::{
    ImportAnswer, Majority, Reason, Status, assess_shutdown, assess_zone_shutdown,
};
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use proptest::test_runner::TestRunner;

use crate::support::{import, seeded};

const BROKERS: &[u32] = &[1, 2, 3, 4];
/// Combined nodes, dedicated controllers, and both. The first voter leads.
const QUORUMS: &[&[u32]] = &[
    &[1],
    &[7],
    &[1, 7],
    &[1, 2, 3],
    &[1, 2, 3],
    &[7, 8, 9],
    &[7, 8, 9],
    &[1, 2, 3, 4],
    &[7, 1, 2, 8, 9],
];

#[derive(Clone, Copy, Debug, PartialEq)]
enum Evidence {
    Replication,
    Status,
    StaticConfig,
    DynamicConfig,
}

const EVIDENCE: &[Evidence] = &[
    Evidence::Replication,
    Evidence::Status,
    Evidence::StaticConfig,
    Evidence::DynamicConfig,
];

#[derive(Clone, Debug)]
struct Cluster {
    voters: &'static [u32],
    /// The followers that are an hour behind the quorum's leader.
    lagging: Vec<u32>,
    /// A broker that is down.
    down: Option<u32>,
    min_isr: usize,
    partitions: Vec<Vec<u32>>,
    evidence: Evidence,
    /// The zone of each node, by its id.
    zones: [u8; 10],
}

fn cluster() -> impl Strategy<Value = Cluster> {
    select(QUORUMS).prop_flat_map(|voters| {
        let parts = (
            subsequence(&voters[1..], 0..=(voters.len() - 1) / 2),
            prop::option::weighted(0.3, select(&BROKERS[1..])),
            1..3_usize,
            prop::collection::vec(subsequence(BROKERS, 3).prop_shuffle(), 1..3),
            select(EVIDENCE),
            prop::array::uniform10(0..5_u8),
        );
        parts.prop_map(
            move |(lagging, down, min_isr, partitions, evidence, zones)| {
                // A quorum that answers `--status` has a leader, and so a majority.
                let is_possible = |down: &u32| {
                    let missing = voters
                        .iter()
                        .filter(|id| *id == down || lagging.contains(id));
                    evidence != Evidence::Status || 2 * missing.count() < voters.len()
                };
                let down = down.filter(|id| partitions[0].contains(id) && is_possible(id));
                Cluster {
                    voters,
                    lagging,
                    down,
                    min_isr,
                    partitions,
                    evidence,
                    zones,
                }
            },
        )
    })
}

impl Cluster {
    fn nodes(&self) -> Vec<u32> {
        let dedicated = self.voters.iter().filter(|id| !BROKERS.contains(id));
        BROKERS.iter().chain(dedicated).copied().collect()
    }

    fn describe(&self) -> String {
        let (count, min_isr) = (self.partitions.len(), self.min_isr);
        let lines = self.partitions.iter().enumerate().map(|(number, replicas)| {
            let (down, isr): (Vec<u32>, Vec<u32>) =
                replicas.iter().partition(|id| Some(**id) == self.down);
            let (leader, replicas, isr, down) = (isr[0], ids(replicas), ids(&isr), ids(&down));
            format!("Topic: t Partition: {number} Leader: {leader} Replicas: {replicas} Isr: {isr} Offline: {down}\n")
        });
        format!(
            "Kafka version: 3.9.0\nTopic: t PartitionCount: {count} Configs: min.insync.replicas={min_isr}\n{}",
            lines.collect::<String>()
        )
    }

    fn quorum(&self) -> String {
        let (leader, voters) = (self.voters[0], ids(self.voters));
        let row = |id: &u32| match (*id == leader, self.lagging.contains(id)) {
            (true, _) => format!("{id} 9000 0 7200000 7200000 Leader\n"),
            (_, true) => format!("{id} 1800 7200 3600000 3600000 Follower\n"),
            _ if !self.voters.contains(id) => format!("{id} 9000 0 7199900 7199900 Observer\n"),
            _ => format!("{id} 8999 1 7199900 7199500 Follower\n"),
        };
        let config = |id: u32| {
            let roles = match (BROKERS.contains(&id), self.voters.contains(&id)) {
                (true, true) => "broker,controller",
                (true, false) => "broker",
                _ => "controller",
            };
            format!(
                "---\nnode.id={id}\nprocess.roles={roles}\ncontroller.quorum.bootstrap.servers=q:9093\n"
            )
        };
        let lag = if self.lagging.is_empty() { 1 } else { 7200 };
        match self.evidence {
            Evidence::Replication => format!(
                "NodeId LogEndOffset Lag LastFetchTimestamp LastCaughtUpTimestamp Status\n{}",
                self.nodes().iter().map(row).collect::<String>()
            ),
            Evidence::Status => format!(
                "LeaderId: {leader}\nMaxFollowerLag: {lag}\nMaxFollowerLagTimeMs: {}\nCurrentVoters: [{voters}]\n",
                lag * 500
            ),
            Evidence::StaticConfig => format!("controller.quorum.voters={voters}\n"),
            Evidence::DynamicConfig => self.nodes().into_iter().map(config).collect(),
        }
    }

    fn racks(&self) -> String {
        let row = |id: u32| format!("{id} h 9092 z{}\n", self.zones[id as usize]);
        let rows: String = self.nodes().into_iter().map(row).collect();
        format!("ID HOST PORT RACK\n{rows}")
    }

    /// Whether a majority is left without these nodes, and without the voters that the input shows
    /// to be missing.
    fn keeps_majority(&self, stopped: &[u32]) -> bool {
        let shows_lag = matches!(self.evidence, Evidence::Replication | Evidence::Status);
        let is_missing = |id: &u32| {
            stopped.contains(id)
                || self.down == Some(*id)
                || (shows_lag && self.lagging.contains(id))
        };
        2 * self.voters.iter().filter(|id| !is_missing(id)).count() > self.voters.len()
    }
}

proptest! {
    #![proptest_config(seeded(64))]

    #[test]
    fn the_headline_is_safe_exactly_if_stopping_each_node_is(cluster in cluster()) {
        let text = cluster.describe() + &cluster.quorum();
        let report = import(&text);
        let mut all_are_safe = true;
        for node in cluster.nodes() {
            let stop = assess_shutdown(&report, &[node]).assessment;
            all_are_safe &= stop.answer() == ImportAnswer::Safe;
            let doubts_quorum = stop.reasons.iter().any(|reason| matches!(reason, Reason::Quorum(..)));
            // `--status` does not show how many voters lag, so some safe shutdowns may not be
            // reported as safe.
            let is_exact = cluster.evidence != Evidence::Status || cluster.lagging.is_empty();
            if is_exact || !cluster.keeps_majority(&[node]) {
                prop_assert_eq!(doubts_quorum, !cluster.keeps_majority(&[node]), "stop {}: {}", node, text);
            }
        }
        prop_assert_eq!(report.assessment.answer() == ImportAnswer::Safe, all_are_safe, "{}", text);
    }
}

#[test]
fn the_zone_summary_agrees_with_stopping_the_zone() {
    // The number of zones compared whose loss is harmless, and the number whose loss is not.
    let (spared, harmed) = (Cell::new(0), Cell::new(0));
    let outcome = TestRunner::new(seeded(64)).run(&cluster(), |cluster| {
        let plain = cluster.describe() + &cluster.quorum();
        let text = plain.clone() + &cluster.racks();
        let report = import(&text);
        prop_assert_eq!(&report.assessment, &import(&plain).assessment);
        prop_assert!(!report.zones.is_empty());
        // The stop of any zone is refused during an outage, and while an unnamed voter may hold
        // stale replicas.
        let is_working = report
            .findings
            .iter()
            .all(|finding| finding.status > Status::BelowMinIsr);
        let are_isrs_certain = !report
            .cluster
            .quorum
            .suspects
            .iter()
            .any(|id| BROKERS.contains(id));
        for zone in &report.zones {
            let stop =
                assess_zone_shutdown(&report, std::slice::from_ref(&zone.name), &[]).assessment;
            let majorities = stop.reasons.iter().filter_map(|reason| match reason {
                Reason::Quorum(_, majority) => Some(*majority),
                _ => None,
            });
            let majority = majorities.min().unwrap_or(Majority::Kept);
            prop_assert_eq!(zone.majority, majority, "{}: {}", zone.name, text);
            let is_harmed = zone.may_cause_outage();
            let is_refused = stop.answer() != ImportAnswer::Safe;
            if is_working && are_isrs_certain {
                prop_assert_eq!(is_harmed, is_refused, "{}: {}", zone.name, text);
                let count = if is_harmed { &harmed } else { &spared };
                count.set(count.get() + 1);
            } else {
                prop_assert!(is_refused || !is_harmed, "{}: {}", zone.name, text);
            }
        }
        Ok(())
    });
    outcome.unwrap();
    assert!(
        spared.get() > test_sample::floor(29) && harmed.get() > test_sample::floor(29),
        "{spared:?} {harmed:?}"
    );
}
