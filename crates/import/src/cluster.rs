//! Facts about the cluster as a whole, which the model of one partition does not cover.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::config::Config;
use crate::finding::{PartitionHealth, described_partitions};
use crate::keys::{self, CONTROLLED_SHUTDOWN, VOTERS};
use crate::location::Location;
use crate::problem::Problem;
use crate::quorum::{MIN_VOTERS, Quorum};
use crate::reading::{DeploymentId, Pool, Reading};
use crate::scenario::Outage;
use crate::setting::Origin;

/// The cluster's nodes, racks and controller quorum, and whether controlled shutdown is enabled.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cluster {
    /// Every node id that the input mentions, ascending.
    pub nodes: Vec<u32>,
    pub quorum: Quorum,
    /// The rack of each node whose rack is known.
    pub racks: BTreeMap<u32, String>,
    /// The replica hosts and quorum voters whose rack is unknown, ascending.
    pub without_rack: Vec<u32>,
    /// The first line that sets a rack through unrecognized software, which may not pass the rack on to Kafka.
    pub unverified_rack: Option<Location>,
    /// Whether controlled shutdown is disabled.
    pub stops_abruptly: bool,
    /// A line which shows that only some topics or partitions were requested.
    pub filtered: Option<Location>,
}

impl Cluster {
    /// Builds the cluster from the parsed input, and warns about dangers such as a quorum that cannot lose a voter. Empties
    /// `reading.deployments` and `reading.racks`.
    pub(crate) fn inspect(
        reading: &mut Reading,
        config: &Config,
        findings: &[PartitionHealth],
    ) -> Cluster {
        let examples = findings.iter().filter(|finding| finding.is_example());
        let factors = examples.filter_map(|example| {
            let topic = example.partition.topic.as_str();
            Some((config.replication_factor(topic)?, topic))
        });
        let largest =
            factors.max_by_key(|(factor, topic)| (*factor, keys::internal_topic(topic).is_none()));
        for (id, pools) in std::mem::take(&mut reading.deployments) {
            check_deployment(&id, &Vec::from_iter(pools.into_values()), largest, reading);
        }

        let quorum = Quorum::inspect(reading, config, findings);
        if let Some(count) = quorum.voter_count_if_too_few()
            && let Some(Origin::Read(at) | Origin::Inferred(at)) =
                config.row(VOTERS).map(|row| row.origin)
        {
            reading.warn(at, Problem::FragileQuorum(count));
        }

        let disabled = config
            .row(CONTROLLED_SHUTDOWN)
            .filter(|row| row.value == "false");
        if let Some(at) = disabled.and_then(|row| row.line()) {
            reading.warn(at, Problem::NoControlledShutdown);
        }

        let racks = std::mem::take(&mut reading.racks).resolve();
        reading
            .brokers
            .extend(quorum.voters.iter().chain(racks.keys()));
        let racks = racks.into_iter().filter_map(|(id, rack)| Some((id, rack?)));
        let racks: BTreeMap<u32, String> = racks.collect();
        let replicas =
            described_partitions(findings).flat_map(|(_, finding)| &finding.partition.replicas);
        let mut without_rack = BTreeSet::new();
        without_rack.extend((replicas.chain(&quorum.voters)).filter(|id| !racks.contains_key(id)));
        Cluster {
            racks,
            without_rack: without_rack.into_iter().collect(),
            unverified_rack: reading.unverified_rack,
            nodes: reading.brokers.iter().copied().collect(),
            quorum,
            stops_abruptly: disabled.is_some(),
            filtered: reading.filtered,
        }
    }

    /// Returns the outage to simulate. Without controlled shutdown, stopping a broker has the effect of a crash.
    pub(crate) fn effective_outage(&self, outage: Outage) -> Outage {
        if self.stops_abruptly {
            Outage::Crash
        } else {
            outage
        }
    }
}

/// Warns if a deployment has fewer brokers than `largest` (the highest replication factor and its topic), or too few voters to
/// survive losing one. Too few voters also sets `reading.quorum.may_be_small`.
fn check_deployment(
    id: &DeploymentId,
    pools: &[Pool],
    largest: Option<(usize, &str)>,
    reading: &mut Reading,
) {
    let total = |has_role: fn(&Pool) -> bool| {
        let pools = || pools.iter().filter(|pool| has_role(pool));
        let count = pools()
            .map(|pool| pool.count)
            .fold(0, usize::saturating_add);
        pools().map(|pool| pool.at).min().map(|at| (at, count))
    };
    if let Some(((at, count), (factor, topic))) = total(|pool| pool.roles.is_broker).zip(largest)
        && count < factor
    {
        let problem = if id.may_be_partial(count) {
            Problem::OtherBrokersAssumed(factor)
        } else if keys::internal_topic(topic).is_some() {
            Problem::TooFewForInternal(topic.to_owned(), count, factor)
        } else {
            Problem::TooFewBrokers(count, factor)
        };
        reading.warn(at, problem);
    }
    // The deployment's controller count only estimates the voters, so ignore it if a tool has listed the real ones.
    if let Some((at, voters @ 1..MIN_VOTERS)) = total(|pool| pool.roles.is_controller)
        && !reading.quorum.is_described
    {
        reading.quorum.may_be_small = true;
        reading.warn(at, Problem::FragileQuorum(voters));
    }
}
