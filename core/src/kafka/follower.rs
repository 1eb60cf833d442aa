//! A follower's state for the partition (`PartitionFetchState`).

use super::ids::{BrokerId, LeaderEpoch, MessageId, Millis, Offset, PartitionEpoch};
use super::partition::PartitionState;

/// The state of the follower's fetcher.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// There is no leader to fetch from.
    Idle,
    /// Truncating before the first fetch, either by leader epoch (before 2.8) or to the HW.
    Truncating,
    /// Fetching normally.
    Fetching,
    /// The follower is asking the leader for its start and end offsets after OFFSET_OUT_OF_RANGE.
    OutOfRange,
    /// Stopped by an error, such as an outdated leader epoch, until the leader epoch changes
    /// (`onPartitionFenced`).
    Failed,
}

/// A follower's state for the partition.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Follower {
    /// The leader, or `None` if the partition has none.
    pub leader: Option<BrokerId>,
    /// The leader epoch.
    pub epoch: LeaderEpoch,
    /// The partition epoch.
    pub partition_epoch: PartitionEpoch,
    /// The state of the follower's fetcher.
    pub phase: Phase,
    /// The id of the follower's request that awaits the leader's response.
    pub in_flight: Option<MessageId>,
    /// The number of fetcher restarts. Timers set before the latest restart are ignored.
    pub generation: u32,
    /// When the follower's back-off before its next fetch ends.
    pub backoff_until: Option<Millis>,
    /// The leader's HW from the last diverging-epoch fetch response, which the follower ignored.
    /// Later empty responses omit the partition, so the follower's HW stays stale until the
    /// leader's HW changes (KIP-227, `FetchSession.CachedPartition.maybeUpdateResponseData`).
    pub passed_over_hw: Option<Offset>,
    /// Whether the partition still stores the back-off of a failed fetch
    /// (`PartitionFetchState.delay`). Kafka clears it only when records arrive, or at the first
    /// response in a leader epoch.
    pub keeps_delay: bool,
    /// Whether a fetch has succeeded in this leader epoch (`PartitionFetchState.lag` is known).
    pub answered: bool,
}

impl Follower {
    /// Creates the state of a follower that is not fetching yet.
    pub fn new(partition: &PartitionState, generation: u32) -> Follower {
        Follower {
            leader: partition.leader,
            epoch: partition.leader_epoch,
            partition_epoch: partition.partition_epoch,
            phase: Phase::Idle,
            in_flight: None,
            generation,
            backoff_until: None,
            passed_over_hw: None,
            keeps_delay: false,
            answered: false,
        }
    }
}
