//! One state for each node, from all of the input. Partitions, zones and the controller quorum all
//! use it.
//!
//! An ISR lists a dead broker until its session expires, so any sign of trouble outweighs it.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::location::Location;
use crate::partition::{Partition, union};
use crate::transcript::Transcript;

/// Why a node cannot be relied on. Of several signs, the first in this order is reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum NodeTrouble {
    /// A tool lists its replicas as offline. With any other sign, the node may still run and vote.
    Down,
    Fenced,
    /// A connection to it failed.
    Unreachable,
    /// It last fetched from the quorum's leader this many seconds ago.
    Silent(u64),
    /// It has not caught up with the quorum's leader.
    Lagging,
    /// A list of the running nodes omits it.
    Unlisted,
    /// It is in no ISR, has left one, or was not elected although it could have been.
    OutOfSync,
}

impl NodeTrouble {
    /// Whether the node is behind the controller quorum's leader.
    pub(crate) fn is_lag(self) -> bool {
        matches!(self, NodeTrouble::Silent(_) | NodeTrouble::Lagging)
    }
}

/// The evidence about nodes that the readers collect.
#[derive(Default)]
pub struct NodeSigns {
    troubles: BTreeMap<u32, NodeTrouble>,
    /// The lists in which a tool names every running broker.
    node_lists: Vec<(Location, BTreeSet<u32>)>,
    /// For each topic and partition number, the brokers that the logs show to have left the ISR and
    /// not returned.
    logged_exits: BTreeMap<(String, u32), Vec<u32>>,
}

impl NodeSigns {
    pub fn add(&mut self, node: u32, trouble: NodeTrouble) {
        let known = self.troubles.entry(node).or_insert(trouble);
        *known = trouble.min(*known);
    }

    pub fn has_lagged(&self, node: u32) -> bool {
        self.troubles.get(&node).is_some_and(|it| it.is_lag())
    }

    pub fn add_node_list(&mut self, at: Location, nodes: BTreeSet<u32>) {
        self.node_lists.push((at, nodes));
    }

    pub fn add_logged_change(&mut self, partition: &Partition) {
        let key = (partition.topic.clone(), partition.number);
        let exits = self.logged_exits.entry(key).or_default();
        *exits = union(exits, &partition.replicas);
        exits.retain(|id| !partition.isr.contains(id));
    }

    /// Compares two descriptions of one partition. Either may be the newer one.
    pub fn add_isr_difference(&mut self, first: &Partition, second: &Partition) {
        for &id in &first.replicas {
            if second.replicas.contains(&id) && first.isr.contains(&id) != second.isr.contains(&id)
            {
                self.add(id, NodeTrouble::OutOfSync);
            }
        }
    }

    /// Returns the nodes in trouble, and marks their replicas as offline wherever a partition would
    /// rely on them.
    pub fn resolve(
        mut self,
        partitions: &mut [(Location, Partition)],
        transcript: &mut Transcript,
    ) -> BTreeMap<u32, NodeTrouble> {
        let hosts = self.add_partition_signs(partitions);
        self.add_unlisted(&hosts, transcript);

        for (_, partition) in partitions {
            for id in &partition.replicas {
                let is_offline = self.troubles.get(id).is_some_and(|trouble| {
                    *trouble == NodeTrouble::Down || partition.isr.contains(id)
                });
                if is_offline && !partition.offline.contains(id) {
                    partition.offline.push(*id);
                }
            }
        }
        self.troubles
    }

    /// Adds the signs in the partitions' own state, and returns the brokers that hold a replica.
    fn add_partition_signs(&mut self, partitions: &[(Location, Partition)]) -> BTreeSet<u32> {
        // Whether each broker is in an ISR. `None` if only observers or damaged lines name it.
        let mut in_sync: BTreeMap<u32, Option<bool>> = BTreeMap::new();
        for (_, partition) in partitions {
            for &id in &partition.offline {
                self.add(id, NodeTrouble::Down);
            }
            let is_consistent = partition.is_consistent();
            for id in &partition.replicas {
                let is_known = is_consistent && !partition.is_observer(*id);
                let is_in_sync = is_known.then(|| partition.isr.contains(id));
                let known = in_sync.entry(*id).or_default();
                // `None < Some(false) < Some(true)`, so membership of one ISR is enough.
                *known = is_in_sync.max(*known);
            }
            for id in self.contradicted_members(partition) {
                self.add(id, NodeTrouble::OutOfSync);
            }
        }

        for (id, _) in in_sync.iter().filter(|(_, state)| **state == Some(false)) {
            self.add(*id, NodeTrouble::OutOfSync);
        }
        in_sync.into_keys().collect()
    }

    /// The electable replicas of a partition without a leader, or else the ISR members that the
    /// logs show to have left.
    fn contradicted_members(&self, partition: &Partition) -> Vec<u32> {
        if partition.leader.is_none() {
            return union(&partition.isr, &partition.elr);
        }
        if self.logged_exits.is_empty() {
            return Vec::new();
        }

        let key = (partition.topic.clone(), partition.number);
        let exits = self.logged_exits.get(&key).into_iter().flatten().copied();
        exits.filter(|id| partition.isr.contains(id)).collect()
    }

    /// Marks the `hosts` that an unfiltered list of the running nodes omits.
    fn add_unlisted(&mut self, hosts: &BTreeSet<u32>, transcript: &mut Transcript) {
        let mut listed = hosts.clone();
        for (at, node_list) in &self.node_lists {
            if transcript.command_above(*at).is_filtered {
                if !hosts.is_subset(node_list) {
                    transcript.partial_node_list.get_or_insert(*at);
                }
            } else if node_list.is_disjoint(hosts) {
                // Some broker described the partitions, so a list without any of them does not show
                // which are down.
                transcript.node_list_without_brokers.get_or_insert(*at);
            } else {
                listed.retain(|id| node_list.contains(id));
            }
        }

        for &id in hosts.difference(&listed) {
            self.add(id, NodeTrouble::Unlisted);
        }
    }
}
