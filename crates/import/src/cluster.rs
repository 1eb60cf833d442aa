//! Facts about the cluster as a whole, which the model of one partition does not cover.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::config::Config;
use crate::finding::PartitionHealth;
use crate::keys::{CONTROLLED_SHUTDOWN, VOTERS};
use crate::location::Location;
use crate::problem::Problem;
use crate::reading::{DeploymentId, Pool, Reading};
use crate::scenario::Outage;

/// The nodes of the cluster, and how they stop.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cluster {
    /// Every node id that the input mentions, ascending.
    pub nodes: Vec<u32>,
    /// The voters of the controller quorum; empty if the input does not name them.
    pub voters: Vec<u32>,
    /// The rack of each node whose rack is known.
    pub racks: BTreeMap<u32, String>,
    /// The replicas' brokers and the voters whose rack is not known, ascending.
    pub without_rack: Vec<u32>,
    /// A rack that was read from a file of unknown software.
    pub unverified_rack: Option<Location>,
    /// The voters that have fallen behind the quorum's leader.
    pub lagging_voters: Vec<u32>,
    /// Whether a node is known to be both broker and controller.
    pub combined_nodes: bool,
    /// Whether controlled shutdown is disabled.
    pub stops_abruptly: bool,
    /// A line which shows that only some topics or partitions were requested.
    pub filtered: Option<Location>,
}

impl Cluster {
    /// Collects the facts, and warns about the dangerous ones.
    pub(crate) fn inspect(
        reading: &mut Reading,
        config: &Config,
        findings: &[PartitionHealth],
    ) -> Cluster {
        let voters = config.row(VOTERS);
        let ids = voters.iter().flat_map(|row| row.value.split(','));
        let ids: Vec<u32> = ids.filter_map(|id| id.parse().ok()).collect();
        let hosts_voter = |finding: &PartitionHealth| {
            finding.at.is_some() && ids.iter().any(|id| finding.partition.replicas.contains(id))
        };
        let combined_nodes = reading.combined_nodes || findings.iter().any(hosts_voter);
        if let Some(at) = voters
            .and_then(|row| row.line())
            .filter(|_| combined_nodes && ids.len() < 3)
        {
            reading.warn(at, Problem::FragileQuorum(ids.len()));
        }

        let disabled = config
            .row(CONTROLLED_SHUTDOWN)
            .filter(|row| row.value == "false");
        if let Some(at) = disabled.and_then(|row| row.line()) {
            reading.warn(at, Problem::NoControlledShutdown);
        }

        let examples = findings
            .iter()
            .filter(|finding| finding.at.is_none())
            .map(|finding| &finding.partition);
        let factor = examples
            .filter_map(|example| config.replication_factor(&example.topic))
            .max();
        for (id, pools) in std::mem::take(&mut reading.deployments) {
            check_deployment(&id, &Vec::from_iter(pools.into_values()), factor, reading);
        }

        let unverified_rack = reading.racks.unverified;
        let racks = std::mem::take(&mut reading.racks).resolve();
        reading.brokers.extend(ids.iter().chain(racks.keys()));
        let racks = racks.into_iter().filter_map(|(id, rack)| Some((id, rack?)));
        let racks: BTreeMap<u32, String> = racks.collect();
        let read = findings.iter().filter(|finding| finding.at.is_some());
        let mut without_rack = BTreeSet::new();
        without_rack.extend(
            read.flat_map(|finding| &finding.partition.replicas)
                .chain(&ids)
                .filter(|id| !racks.contains_key(id)),
        );
        Cluster {
            racks,
            without_rack: without_rack.into_iter().collect(),
            unverified_rack,
            nodes: reading.brokers.iter().copied().collect(),
            voters: ids,
            lagging_voters: reading.lagging_voters.iter().copied().collect(),
            combined_nodes,
            stops_abruptly: disabled.is_some(),
            filtered: reading.filtered,
        }
    }

    /// Without controlled shutdown, a stop is a crash to the rest of the cluster.
    pub(crate) fn actual(&self, outage: Outage) -> Outage {
        if self.stops_abruptly {
            Outage::Crash
        } else {
            outage
        }
    }
}

/// Warns if a deployment has fewer brokers than `factor`, or a quorum that cannot spare a broker.
fn check_deployment(
    id: &DeploymentId,
    pools: &[Pool],
    factor: Option<usize>,
    reading: &mut Reading,
) {
    let total = |has_role: fn(&Pool) -> bool| {
        let pools = || pools.iter().filter(|pool| has_role(pool));
        let count = pools()
            .map(|pool| pool.count)
            .fold(0, usize::saturating_add);
        pools().map(|pool| pool.at).min().map(|at| (at, count))
    };
    if let Some(((at, count), factor)) = total(|pool| pool.is_broker).zip(factor)
        && count < factor
    {
        // Like a `server.properties`, a Compose file with one broker may be one host's part of a cluster.
        let problem = match (id, count) {
            (DeploymentId::Compose(_), 1) => Problem::OtherBrokersAssumed(factor),
            _ => Problem::TooFewBrokers(count, factor),
        };
        reading.warn(at, problem);
    }
    if let Some((at, 1..)) = total(|pool| pool.is_broker && pool.is_controller)
        && let Some((_, voters @ ..3)) = total(|pool| pool.is_controller)
    {
        reading.warn(at, Problem::FragileQuorum(voters));
    }
}
