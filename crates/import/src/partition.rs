//! A partition's state as a tool printed it.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::keys::MAX_LISTED_REPLICAS;

/// The state of one partition. Brokers are listed in the order of the input.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Partition {
    /// The topic; empty if the input does not name it.
    pub topic: String,
    pub number: u32,
    pub leader: Option<u32>,
    /// The assigned replicas.
    pub replicas: Vec<u32>,
    /// The in-sync replicas.
    pub isr: Vec<u32>,
    /// The eligible leader replicas.
    pub elr: Vec<u32>,
    /// The last known ELR.
    pub last_known_elr: Vec<u32>,
    /// The replicas that count as down. The ISR may still list them.
    pub offline: Vec<u32>,
    /// Confluent's observers, which stay out of the ISR by design.
    pub observers: Box<[u32]>,
    pub reassigning: bool,
    /// Whether the state comes from broker logs. Logs may not mention every replica, so `replicas`
    /// may be incomplete.
    pub from_log: bool,
}

/// A replica's role in its partition. The order matters: roles up to `InSync` are in the ISR.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ReplicaRole {
    Leader,
    InSync,
    Eligible,
    Lagging,
}

impl Partition {
    /// A partition on brokers 1 to `replicas`, all of them in sync.
    pub(crate) fn healthy(topic: &str, replicas: usize) -> Partition {
        let replicas: Vec<u32> = (1..).take(replicas).collect();
        Partition {
            topic: topic.to_owned(),
            leader: Some(1),
            isr: replicas.clone(),
            replicas,
            ..Partition::default()
        }
    }

    /// The partition's name in Kafka's notation, such as `orders-0`. An unnamed topic is shown as
    /// `topic`.
    pub fn name(&self) -> String {
        let topic = if self.topic.is_empty() {
            "topic"
        } else {
            &self.topic
        };
        format!("{topic}-{}", self.number)
    }

    pub(crate) fn role(&self, broker: u32) -> ReplicaRole {
        if self.leader == Some(broker) {
            ReplicaRole::Leader
        } else if self.isr.contains(&broker) {
            ReplicaRole::InSync
        } else if self.elr.contains(&broker) {
            ReplicaRole::Eligible
        } else {
            ReplicaRole::Lagging
        }
    }

    pub(crate) fn is_observer(&self, broker: u32) -> bool {
        self.observers.contains(&broker) && !self.isr.contains(&broker)
    }

    /// Whether every replica that should be in sync is.
    pub(crate) fn is_fully_replicated(&self) -> bool {
        let is_in_sync = |id: &u32| self.isr.contains(id) && !self.offline.contains(id);
        self.replicas
            .iter()
            .all(|id| is_in_sync(id) || self.is_observer(*id))
    }

    /// The members of a working partition's ISR that count as down.
    pub(crate) fn stale_members(&self) -> impl Iterator<Item = u32> {
        let offline = self.offline.iter().copied();
        offline.filter(|id| self.leader.is_some() && self.isr.contains(id))
    }

    /// The state after the controller has removed the [stale members](Self::stale_members). `None`
    /// if there are none.
    pub(crate) fn after_fencing(&self) -> Option<Partition> {
        self.stale_members().next()?;

        let is_live = |id: &u32| self.isr.contains(id) && !self.offline.contains(id);
        let mut candidates = self.leader.iter().chain(&self.replicas).copied();
        let leader = candidates.find(is_live);

        let mut isr = self.isr.clone();
        // The last member stays listed.
        isr.retain(|id| is_live(id) || (leader.is_none() && self.leader == Some(*id)));
        Some(Partition {
            leader,
            isr,
            ..self.clone()
        })
    }

    /// Whether the leader, the replicas and the members of the ISR are the same.
    pub(crate) fn has_same_state(&self, other: &Partition) -> bool {
        self.leader == other.leader
            && self.replicas == other.replicas
            && self.isr.iter().collect::<BTreeSet<_>>() == other.isr.iter().collect()
    }

    /// Merges in another description of the same state, because not every tool prints offline
    /// replicas, the ELR or reassignments.
    pub(crate) fn merge_details(&mut self, other: &Partition) {
        self.offline = union(&self.offline, &other.offline);
        self.elr = union(&self.elr, &other.elr);
        self.last_known_elr = union(&self.last_known_elr, &other.last_known_elr);
        self.observers = union(&self.observers, &other.observers).into();
        self.reassigning |= other.reassigning;
    }

    /// Whether it has a leader or an ISR member that was missing in the `earlier` state.
    pub(crate) fn has_recovered_from(&self, earlier: &Partition) -> bool {
        let was_missing = |id| earlier.replicas.contains(id) && !earlier.isr.contains(id);
        self.isr.iter().any(was_missing) || (self.leader.is_some() && earlier.leader.is_none())
    }

    /// Whether Kafka can be in this state.
    pub(crate) fn is_consistent(&self) -> bool {
        let is_unique = |ids: &[u32]| {
            ids.iter()
                .enumerate()
                .all(|(index, id)| !ids[..index].contains(id))
        };
        let are_replicas = |ids: &[u32]| ids.iter().all(|id| self.replicas.contains(id));
        !self.replicas.is_empty()
            && is_unique(&self.replicas)
            && is_unique(&self.isr)
            && is_unique(&self.elr)
            && !self.elr.iter().any(|id| self.isr.contains(id))
            && are_replicas(&self.isr)
            && are_replicas(&self.elr)
            && are_replicas(&self.last_known_elr)
            && self.leader.is_none_or(|leader| self.isr.contains(&leader))
    }
}

/// Broker ids as Kafka's tools list them.
pub fn ids(ids: &[u32]) -> String {
    ids.iter().map(u32::to_string).collect::<Vec<_>>().join(",")
}

/// The ids of `first`, then the new ones of `second`.
pub fn union(first: &[u32], second: &[u32]) -> Vec<u32> {
    let new = second.iter().filter(|id| !first.contains(id));
    first
        .iter()
        .chain(new)
        .copied()
        .take(MAX_LISTED_REPLICAS)
        .collect()
}
