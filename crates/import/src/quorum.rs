//! The controller quorum: its voters, their state, and whether a majority remains when nodes go down.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::config::Config;
use crate::finding::{PartitionHealth, described_partitions};
use crate::keys::VOTERS;
use crate::location::Location;
use crate::node_values::NodeValues;
use crate::problem::Problem;
use crate::reading::Reading;

/// The fewest voters with which a quorum keeps its majority after losing one.
pub const MIN_VOTERS: usize = 3;

/// Whether more than half of the voters are running. Ordered worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Majority {
    /// No more than half of the voters run.
    Lost,
    /// The running voters are a majority only if one that may be down is counted. See `Quorum::behind` and `suspects`.
    InDoubt,
    /// The majority cannot be counted, because the input does not say which nodes are voters.
    Uncounted,
    /// More than half of the voters run. Also assumed if the input has neither voters nor combined broker-controller nodes.
    Kept,
}

/// The facts about the quorum that the readers collect. The voters' ids are not here, but in the [`VOTERS`] setting.
#[derive(Default)]
pub struct QuorumReading {
    /// Whether the output of `kafka-metadata-quorum.sh` in the input lists the voters.
    pub is_described: bool,
    /// The voters that `kafka-metadata-quorum.sh describe --replication` shows as behind.
    pub lagging: BTreeSet<u32>,
    pub fenced: BTreeSet<u32>,
    /// The leader named by each `kafka-metadata-quorum.sh describe --status` output that reports lag. Such output does not
    /// say which follower lags. An entry is `None` if the leader is not named either.
    pub leaders_with_lag: BTreeSet<Option<u32>>,
    /// The longest `controller.quorum.bootstrap.servers` list: its line and its number of addresses. The number is 0 if the
    /// value is a variable.
    pub bootstrap: Option<(Location, usize)>,
    /// The `process.roles` of each node.
    pub roles: NodeValues,
    /// Whether any node is both broker and controller.
    pub has_combined_nodes: bool,
    /// Whether a deployment's controller count or a dynamic quorum's settings suggest fewer than [`MIN_VOTERS`] voters.
    pub may_be_small: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quorum {
    /// The voters' node ids. Empty if the input does not name them.
    pub voters: Vec<u32>,
    pub down: Vec<u32>,
    /// The voters that are not known to be down but may be. Each lags behind the quorum's leader, is fenced, or is missing
    /// from the ISRs of its partitions.
    pub behind: Vec<u32>,
    /// At least one of these voters is behind, and the input does not show which.
    pub suspects: Vec<u32>,
    /// Whether the input has `kafka-metadata-quorum.sh` output that lists the voters, and so would show any lag.
    pub shows_lag: bool,
    /// The brokers that are down or behind. Set only if some brokers are also voters but the input does not say which.
    absent_brokers: Option<Vec<u32>>,
    /// Whether the input does not list the voters, and there may be fewer than three.
    may_be_small: bool,
}

impl Quorum {
    pub(crate) fn inspect(
        reading: &Reading,
        config: &Config,
        findings: &[PartitionHealth],
    ) -> Quorum {
        let facts = &reading.quorum;
        let ids = config.row(VOTERS).into_iter();
        let ids = ids.flat_map(|row| row.value.split(','));
        let voters = BTreeSet::from_iter(ids.filter_map(|id| id.parse::<u32>().ok()));
        let mut quorum = Quorum {
            voters: voters.iter().copied().collect(),
            shows_lag: facts.is_described,
            may_be_small: voters.is_empty() && facts.may_be_small,
            ..Quorum::default()
        };
        if voters.is_empty() && !facts.has_combined_nodes {
            return quorum;
        }
        let (down, mut behind) = absent_brokers(reading, findings);
        behind.extend(facts.lagging.union(&facts.fenced));
        if voters.is_empty() {
            quorum.absent_brokers = Some(down.union(&behind).copied().collect());
            return quorum;
        }
        // `--replication` lists every lagging voter, which explains the lag that `--status` reports without a node id.
        let is_explained = !facts.lagging.is_empty();
        let follows = |id: &u32| {
            let mut leaders = facts.leaders_with_lag.iter();
            !is_explained && leaders.any(|leader| *leader != Some(*id))
        };
        let mut suspects = BTreeSet::from_iter(voters.iter().copied().filter(follows));
        if suspects.len() == 1 {
            behind.append(&mut suspects);
        }
        quorum.down = voters.intersection(&down).copied().collect();
        quorum.behind = (&voters - &down).intersection(&behind).copied().collect();
        quorum.suspects = suspects.into_iter().collect();
        quorum
    }

    /// Whether the quorum keeps its majority if `nodes` go down, in addition to the voters that are down already.
    pub fn majority_without(&self, nodes: &[u32]) -> Majority {
        if self.voters.is_empty() {
            return self.majority_with_unlisted_voters(nodes);
        }
        let needed = self.voters.len() / 2 + 1;
        let remaining = || {
            let voters = self.voters.iter();
            voters.filter(|id| !nodes.contains(id) && !self.down.contains(id))
        };
        let current = || remaining().filter(|id| !self.behind.contains(id));
        // The quorum had a leader when it reported the lag, so the suspects that are down are at most a minority of voters.
        let suspects = current().filter(|id| self.suspects.contains(id)).count();
        let suspects = suspects.min(self.voters.len() - needed);
        let loses_voter = self.voters.iter().any(|id| nodes.contains(id));
        if remaining().count() < needed {
            Majority::Lost
        } else if current().count() < needed + if loses_voter { suspects } else { 0 } {
            Majority::InDoubt
        } else {
            Majority::Kept
        }
    }

    /// [`Quorum::majority_without`] for an input that does not list the voters. If a node is both broker and controller,
    /// any broker may be a voter, so losing a node is safe only if no other is absent and there are at least three voters.
    fn majority_with_unlisted_voters(&self, nodes: &[u32]) -> Majority {
        let (Some(absent), [first, ..]) = (&self.absent_brokers, nodes) else {
            return Majority::Kept;
        };
        if self.may_be_small || nodes.iter().chain(absent).any(|id| id != first) {
            Majority::Uncounted
        } else {
            Majority::Kept
        }
    }

    /// Whether the quorum keeps its majority if any one more node fails.
    pub(crate) fn majority_after_one_failure(&self) -> Majority {
        let has_absent = self.absent_brokers.iter().flatten().next().is_some();
        if self.may_be_small || has_absent {
            return Majority::Uncounted;
        }
        let majorities = self.voters.iter().map(|id| self.majority_without(&[*id]));
        majorities.min().unwrap_or(Majority::Kept)
    }

    /// The number of voters if it is one or two, so that losing any of them loses the majority.
    pub(crate) fn voter_count_if_too_few(&self) -> Option<usize> {
        Some(self.voters.len()).filter(|count| (1..MIN_VOTERS).contains(count))
    }
}

/// Returns two sets: the brokers that are known to be down, and those that are out of sync. A broker is out of sync if it
/// hosts replicas but is in no ISR (stricter if a partition is repeated). A leaderless partition's ISR counts as empty.
fn absent_brokers(
    reading: &Reading,
    findings: &[PartitionHealth],
) -> (BTreeSet<u32>, BTreeSet<u32>) {
    // If a partition was described more than once, some ISRs may be out of date. A broker then counts as in sync only if
    // it is in the ISR of every partition that it hosts.
    let mut problems = reading.problems.iter();
    let is_repeated = problems.any(|(_, problem)| matches!(problem, Problem::RepeatedPartition(_)));
    let (mut down, mut in_sync) = (BTreeSet::new(), BTreeMap::new());
    for (_, finding) in described_partitions(findings) {
        let partition = &finding.partition;
        down.extend(&partition.offline);
        for id in &partition.replicas {
            let is_in_isr = partition.leader.is_some() && partition.isr.contains(id);
            let known = in_sync.entry(*id).or_insert(is_in_isr);
            *known = if is_repeated {
                *known && is_in_isr
            } else {
                *known || is_in_isr
            };
        }
    }
    in_sync.retain(|_, is_in_sync| !*is_in_sync);
    (down, in_sync.into_keys().collect())
}
