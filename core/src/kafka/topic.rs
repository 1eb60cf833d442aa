//! Admin requests for the topic: changes to its two configs, and elections.

use super::ids::BrokerId;

/// The topic's configs as the active controller resolves them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TopicConfig {
    /// `min.insync.replicas` as configured, not capped at the replication factor.
    pub min_insync_replicas: u32,
    /// `unclean.leader.election.enable`.
    pub unclean_leader_election: bool,
}

/// A config change (`IncrementalAlterConfigs` of the topic).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ConfigChange {
    /// `min.insync.replicas` of the topic.
    MinInsyncReplicas(u32),
    /// `unclean.leader.election.enable` of the topic.
    UncleanLeaderElection(bool),
}

/// The kind of election that an operator or a script requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ElectionKind {
    /// ElectLeaders with the preferred election type.
    Preferred,
    /// ElectLeaders with the unclean election type.
    Unclean,
    /// A clean election of the given broker, which must be in the ISR, or in the ELR if the ISR is
    /// empty.
    Named(BrokerId),
}
