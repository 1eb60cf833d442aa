//! Facts about the cluster as a whole, which the model of one partition does not cover.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::answer::Reason;
use crate::config::Config;
use crate::finding::{PartitionHealth, described_partitions};
use crate::keys::{self, CONTROLLED_SHUTDOWN, RACK, VOTERS};
use crate::location::Location;
use crate::nodes::NodeTrouble;
use crate::parsed_input::{ConfigVisibility, DeploymentId, ParsedInput, Pool};
use crate::problem::Problem;
use crate::quorum::{MIN_VOTERS, Majority, Quorum};
use crate::scenario::Outage;
use crate::setting::Origin;
use crate::zookeeper;

/// The cluster's nodes, racks and controller quorum, and whether controlled shutdown is enabled.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cluster {
    /// Every node id that the input mentions, ascending.
    pub nodes: Vec<u32>,
    /// How many brokers hold a replica or are declared in a deployment. The cluster may have more.
    pub known_brokers: usize,
    pub quorum: Quorum,
    /// The number of nodes in the smallest ZooKeeper ensemble that the input defines.
    pub(crate) zookeeper_nodes: Option<usize>,
    /// The rack of each node whose rack is known.
    pub racks: BTreeMap<u32, String>,
    /// The replica hosts and quorum voters whose rack is unknown, ascending.
    pub without_rack: Vec<u32>,
    /// The first line that sets a rack through unrecognized software, which may not pass the rack
    /// on to Kafka.
    pub unverified_rack: Option<Location>,
    /// Whether controlled shutdown is disabled.
    pub stops_abruptly: bool,
    /// The nodes that cannot be relied on.
    pub troubles: BTreeMap<u32, NodeTrouble>,
    /// Whether one of [`Quorum::suspects`] holds a replica, so that an ISR may list a broker that
    /// is down.
    pub(crate) has_suspect_host: bool,
    /// Whether some output shows trouble that later output does not. The trouble still counts.
    pub(crate) shows_recovery: bool,
    /// Why the tools' output may not show the cluster as it is.
    pub(crate) doubts: Vec<Reason>,
    /// The further doubts that matter only for a stop.
    pub(crate) doubts_about_stop: Vec<Reason>,
}

impl Cluster {
    /// Builds the cluster from the parsed input, and warns about dangers such as a quorum that
    /// cannot lose a voter. Empties `parsed.deployments` and `parsed.racks`.
    pub(crate) fn inspect(
        parsed: &mut ParsedInput,
        config: &Config,
        findings: &[PartitionHealth],
        troubles: BTreeMap<u32, NodeTrouble>,
    ) -> Cluster {
        let largest = largest_example_factor(config, findings);
        let declared_brokers = parsed.min_declared_brokers().unwrap_or(0);
        for (id, pools) in std::mem::take(&mut parsed.deployments) {
            let pools: Vec<_> = pools.into_values().collect();
            check_deployment(&id, &pools, largest, parsed);
        }

        let quorum = Quorum::inspect(&parsed.quorum, config, &troubles);
        if let Some(count) = quorum.voter_count_if_too_few()
            && let Some(Origin::Read(at) | Origin::Inferred(at)) =
                config.row(VOTERS).map(|row| row.origin)
        {
            parsed.warn(at, Problem::FragileQuorum(count));
        }

        let disabled = config
            .row(CONTROLLED_SHUTDOWN)
            .filter(|row| row.value == "false");
        if let Some(at) = disabled.and_then(|row| row.line()) {
            parsed.warn(at, Problem::NoControlledShutdown);
        }

        let racks = take_racks(parsed, config);
        parsed
            .brokers
            .extend(quorum.voters.iter().chain(racks.keys()));
        let racks = racks.into_iter().filter_map(|(id, rack)| Some((id, rack?)));
        let racks: BTreeMap<u32, String> = racks.collect();

        let mut hosts = BTreeSet::new();
        for (_, finding) in described_partitions(findings) {
            hosts.extend(finding.partition.replicas.iter().copied());
        }
        let mut without_rack = hosts.clone();
        without_rack.extend(&quorum.voters);
        without_rack.retain(|id| !racks.contains_key(id));

        Cluster {
            zookeeper_nodes: zookeeper::check(parsed, config),
            racks,
            without_rack: without_rack.into_iter().collect(),
            unverified_rack: parsed.unverified_rack,
            nodes: parsed.brokers.iter().copied().collect(),
            known_brokers: hosts.len().max(declared_brokers),
            has_suspect_host: quorum.suspects.iter().any(|id| hosts.contains(id)),
            quorum,
            stops_abruptly: disabled.is_some(),
            troubles,
            shows_recovery: parsed.transcript.shows_recovery,
            doubts: output_doubts(parsed, findings, hosts.len()),
            doubts_about_stop: parsed.transcript.doubts_about_stop(),
        }
    }

    /// Whether the voters are unknown, and the quorum would lose its majority if the brokers were
    /// the voters. Without `stopped` nodes, this is about the failure of any one.
    pub(crate) fn needs_voters(&self, stopped: &[u32]) -> bool {
        let may_end_majority = match stopped.first() {
            None => !self.troubles.is_empty(),
            Some(first) => {
                let mut absent = stopped.iter().chain(self.troubles.keys());
                self.nodes.len().max(self.known_brokers) < MIN_VOTERS
                    || absent.any(|id| id != first)
            }
        };
        may_end_majority && self.quorum.voters.is_empty() && self.quorum.may_include_brokers
    }

    /// Whether the quorum keeps its majority if one broker goes down.
    pub(crate) fn majority_without_broker(&self, id: u32) -> Majority {
        if self.needs_voters(&[id]) {
            Majority::Uncounted
        } else {
            self.quorum.majority_without(&[id])
        }
    }

    /// Returns the outage to simulate. Without controlled shutdown, stopping a broker has the
    /// effect of a crash.
    pub(crate) fn effective_outage(&self, outage: Outage) -> Outage {
        if self.stops_abruptly {
            Outage::Crash
        } else {
            outage
        }
    }
}

/// The highest replication factor of an example partition, with its topic. In a tie, a user's topic
/// wins over an internal one.
fn largest_example_factor<'a>(
    config: &Config,
    findings: &'a [PartitionHealth],
) -> Option<(usize, &'a str)> {
    let examples = findings.iter().filter(|finding| finding.is_example());
    let factors = examples.filter_map(|example| {
        let topic = example.partition.topic.as_str();
        Some((config.replication_factor(topic)?, topic))
    });
    factors.max_by_key(|(factor, topic)| (*factor, keys::internal_topic(topic).is_none()))
}

/// Each node's rack, or `None` if it is unusable. The user's `broker.rack` overrides the input.
fn take_racks(parsed: &mut ParsedInput, config: &Config) -> BTreeMap<u32, Option<String>> {
    let mut racks = std::mem::take(&mut parsed.racks).resolve();
    let given = config
        .row(RACK)
        .and_then(|row| keys::parse_racks(&row.value));
    for (id, rack) in given.into_iter().flatten() {
        racks.insert(id, Some(rack.to_owned()));
    }
    racks
}

/// Why the tools' output may not show the cluster as it is. Empty if it describes no partition.
fn output_doubts(parsed: &ParsedInput, findings: &[PartitionHealth], hosts: usize) -> Vec<Reason> {
    if described_partitions(findings).next().is_none() {
        return Vec::new();
    }

    let shows_configs = described_partitions(findings).all(|(_, finding)| {
        let topic = parsed.topics.get(finding.partition.topic.as_str());
        topic.is_some_and(|topic| topic.configs != ConfigVisibility::Hidden)
    });
    parsed.transcript.doubts(shows_configs, hosts)
}

/// Warns if a deployment has fewer brokers than `largest` (the highest replication factor and its
/// topic), or too few voters to survive losing one. Too few voters also sets
/// `parsed.quorum.may_be_small`.
fn check_deployment(
    id: &DeploymentId,
    pools: &[Pool],
    largest: Option<(usize, &str)>,
    parsed: &mut ParsedInput,
) {
    // The first line that declares nodes with a role, and the number of those nodes.
    let total = |has_role: fn(&Pool) -> bool| {
        let pools = || pools.iter().filter(|pool| has_role(pool));
        let count = pools()
            .map(|pool| pool.count)
            .fold(0, usize::saturating_add);
        pools().map(|pool| pool.at).min().map(|at| (at, count))
    };

    if let Some((at, count)) = total(|pool| pool.roles.is_broker)
        && !parsed.uncounted_deployments.contains(id)
        && let Some((factor, topic)) = largest
        && count < factor
    {
        let problem = if id.may_be_partial(count) {
            Problem::OtherBrokersAssumed(factor)
        } else if keys::internal_topic(topic).is_some() {
            Problem::TooFewForInternal(topic.to_owned(), count, factor)
        } else {
            Problem::TooFewBrokers(count, factor)
        };
        parsed.warn(at, problem);
    }

    let controllers = total(|pool| pool.roles.is_controller);
    if let Some((_, count @ 1..)) = controllers {
        let fewest = parsed.quorum.controller_count.get_or_insert(count);
        *fewest = count.min(*fewest);
    }
    // The deployment's controller count only estimates the voters, so ignore it if a tool has
    // listed the real ones.
    if let Some((at, voters @ 1..MIN_VOTERS)) = controllers
        && !parsed.quorum.is_described
    {
        parsed.quorum.may_be_small = true;
        parsed.warn(at, Problem::FragileQuorum(voters));
    }
}
