//! Leader-only state and the calculations on it: follower positions, the ISR with any pending
//! proposal, and delayed produce requests.

use super::context::Context;
use super::delayed_produce::{EnoughReplicas, PartitionStatus};
use super::error::KafkaError;
use super::event::IsrChange;
use super::ids::{
    BrokerEpoch, BrokerId, BrokerSet, LeaderEpoch, MessageId, Millis, Offset, PartitionEpoch,
    SendId,
};
use super::message::MetadataImage;
use super::partition::Recovery;
use super::rules::ControllerKind;
use crate::kafka::map::Map;

/// The leader's view of a follower (`Replica`, `ReplicaState`). `None` means unknown (-1) or never.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct FollowerState {
    /// The follower's LEO.
    pub leo: Option<Offset>,
    /// The follower's log start offset.
    pub log_start: Option<Offset>,
    /// When the follower was last caught up.
    pub last_caught_up: Option<Millis>,
    /// When the follower last fetched.
    pub last_fetch: Option<Millis>,
    /// The leader's LEO at the follower's last fetch.
    pub last_fetch_leader_leo: Option<Offset>,
    /// Whether the follower has fetched from this leader.
    pub fetched: bool,
    /// The HW sent in response to the follower's last fetch. Tracked only in Kafka 2.4 and 2.5,
    /// where a new HW completes a waiting fetch.
    pub last_sent_hw: Offset,
    /// The broker epoch in the follower's last fetch, if it sent one.
    pub broker_epoch: Option<BrokerEpoch>,
}

/// An ISR proposal in flight (`PendingExpandIsr`, `PendingShrinkIsr`).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PendingIsr {
    /// Whether the proposed change shrinks or expands the ISR.
    pub change: IsrChange,
    /// The proposed ISR.
    pub isr: BrokerSet,
    /// The id of the AlterPartition request, or `None` while it waits to be sent or resent.
    pub request: Option<MessageId>,
    /// Whether the proposed ISR change failed with an error that is not retried. It then stays
    /// pending until new metadata arrives.
    pub stuck: bool,
}

/// A produce request that waits for the HW (`DelayedProduce`).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ParkedProduce {
    /// The id of the waiting request.
    pub request: MessageId,
    /// The id of the produce call.
    pub send: SendId,
    /// The attempt number, starting at 1.
    pub attempt: u32,
    /// The batch's base offset.
    pub base: Offset,
    /// The offset that the HW must reach before the produce request completes.
    pub required: Offset,
    /// When the request times out.
    pub until: Millis,
    /// Whether the produce request still waits for replication, and the error to return if it
    /// completes now.
    pub status: PartitionStatus,
}

impl ParkedProduce {
    /// The result to send if the request completes now: the base offset or an error.
    pub fn result(&self) -> Result<Offset, KafkaError> {
        self.status.error.map_or(Ok(self.base), Err)
    }
}

/// A leader's state for the partition (`Partition`).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Leader {
    /// The leader epoch.
    pub epoch: LeaderEpoch,
    /// LEO at election (`leaderEpochStartOffset`).
    pub epoch_start: Offset,
    /// The partition epoch.
    pub partition_epoch: PartitionEpoch,
    /// The partition's assigned replicas.
    pub replicas: Vec<BrokerId>,
    /// The ISR that the controller agreed to.
    pub committed_isr: BrokerSet,
    /// The ISR change that the leader has proposed but not yet seen committed.
    pub pending: Option<PendingIsr>,
    /// The leader recovery state (KIP-704) to send in the next AlterPartition request.
    pub recovery: Recovery,
    /// The state of each follower.
    pub followers: Map<BrokerId, FollowerState>,
    /// Produce requests that are waiting for the HW.
    pub parked: Vec<ParkedProduce>,
}

impl Default for FollowerState {
    /// Matches `ReplicaState.EMPTY`, where `last_fetch_leader_leo` is 0 rather than unknown.
    fn default() -> FollowerState {
        FollowerState {
            leo: None,
            log_start: None,
            last_caught_up: None,
            last_fetch: None,
            last_fetch_leader_leo: Some(Offset(0)),
            fetched: false,
            last_sent_hw: Offset(0),
            broker_epoch: None,
        }
    }
}

impl FollowerState {
    /// Whether the follower is at the leader's LEO now, or was last caught up at most
    /// `lag_time_max` ago (`ReplicaState.isCaughtUp`, `kafka-rules.md` 3.1).
    pub fn is_caught_up(&self, leader_leo: Offset, now: Millis, lag_time_max: Millis) -> bool {
        self.leo == Some(leader_leo) || self.caught_up_within(now, lag_time_max)
    }

    pub(super) fn caught_up_within(&self, now: Millis, time: Millis) -> bool {
        self.last_caught_up.is_some_and(|at| now.since(at) <= time)
    }

    /// Records a fetch and returns whether the follower's LEO changed
    /// (`Replica.updateFetchStateOrThrow`, `kafka-rules.md` 2.3). `registered` is the follower's
    /// broker epoch in the leader's metadata.
    ///
    /// # Errors
    ///
    /// NOT_LEADER_OR_FOLLOWER if the fetch has an older broker epoch. The state is then unchanged.
    pub fn update(
        &mut self,
        fetch: FetchPosition,
        leader_leo: Offset,
        now: Millis,
        registered: Option<BrokerEpoch>,
    ) -> Result<bool, KafkaError> {
        if let (Some(sent), Some(known)) = (fetch.broker_epoch, registered)
            && known > sent
        {
            return Err(KafkaError::NotLeaderOrFollower);
        }

        if fetch.offset >= leader_leo {
            self.last_caught_up = self.last_caught_up.max(Some(now));
        } else if self
            .last_fetch_leader_leo
            .is_some_and(|leo| fetch.offset >= leo)
        {
            // The follower now has everything that the leader had at its previous fetch.
            self.last_caught_up = self.last_caught_up.max(self.last_fetch);
        }

        let changed = self.leo != Some(fetch.offset);
        self.leo = Some(fetch.offset);
        self.log_start = Some(fetch.log_start);
        self.fetched = true;
        self.broker_epoch = fetch.broker_epoch;
        self.last_fetch_leader_leo = self.last_fetch_leader_leo.max(Some(leader_leo));
        self.last_fetch = Some(now);
        Ok(changed)
    }

    /// Resets the state for a new leader epoch. Only an ISR member counts as caught up
    /// (`Replica.resetReplicaState`, `kafka-rules.md` 6.1).
    pub fn reset(&mut self, leader_leo: Offset, new_leader: bool, in_isr: bool, now: Millis) {
        self.last_caught_up = in_isr.then_some(now);
        if new_leader {
            self.leo = None;
            self.log_start = None;
            self.last_fetch_leader_leo = None;
            self.last_fetch = None;
            self.fetched = false;
            self.broker_epoch = None;
        } else {
            self.last_fetch_leader_leo = Some(leader_leo);
            self.last_fetch = in_isr.then_some(now);
        }
    }
}

/// The position that a follower reports in a fetch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FetchPosition {
    /// The request's `fetchOffset`, which is the follower's LEO.
    pub offset: Offset,
    /// The follower's log start offset.
    pub log_start: Offset,
    /// The follower's broker epoch, if it sent one.
    pub broker_epoch: Option<BrokerEpoch>,
}

impl Leader {
    /// Checks whether the HW has reached `required` (`Partition.checkEnoughReplicasReachOffset`).
    /// If it has, but the size of the maximal ISR is below `min`, the result is
    /// NOT_ENOUGH_REPLICAS_AFTER_APPEND.
    pub fn enough_replicas(
        &self,
        hw: Offset,
        required: Offset,
        isr_size: u32,
        min: u32,
    ) -> EnoughReplicas {
        let enough = hw >= required;
        let error = (enough && isr_size < min).then_some(KafkaError::NotEnoughReplicasAfterAppend);
        EnoughReplicas { enough, error }
    }

    /// The ISR used for the HW and for acknowledgements (`maximalIsr`, `kafka-rules.md` 1.2). It
    /// includes replicas whose addition or removal is pending.
    ///
    /// Pending additions count with ZooKeeper too: `Partition.maybeExpandIsr` holds
    /// `leaderIsrUpdateLock` during the write, so nothing commits under the old ISR meanwhile.
    pub fn maximal_isr(&self, context: &Context<'_>) -> BrokerSet {
        let rules = context.rules();
        let counts_additions = rules.maximal_isr || rules.controller == ControllerKind::ZooKeeper;
        match &self.pending {
            Some(pending) if pending.change == IsrChange::Expand && counts_additions => {
                self.committed_isr.union(&pending.isr)
            }
            _ => self.committed_isr.clone(),
        }
    }

    /// Whether a replica may be in the ISR (`Partition.isReplicaIsrEligible`, `kafka-rules.md`
    /// 3.3).
    pub fn is_eligible(
        &self,
        replica: BrokerId,
        metadata: &MetadataImage,
        context: &Context<'_>,
    ) -> bool {
        let Some(state) = self.followers.get(&replica) else {
            return false;
        };
        let Some(image) = metadata.broker(replica) else {
            return !context.rules().fenced_kept_out_of_isr;
        };

        let rules = context.rules();
        if rules.fenced_kept_out_of_isr && (image.fenced || image.in_controlled_shutdown) {
            return false;
        }
        if !rules.checks_broker_epoch() {
            return true;
        }
        state.fetched && state.broker_epoch.is_none_or(|epoch| epoch == image.epoch)
    }

    /// Whether the HW must wait for a replica outside the ISR, because that replica is caught up
    /// and eligible to join (`kafka-rules.md` 1.2).
    pub fn counts_outside_isr(
        &self,
        replica: BrokerId,
        leo: Offset,
        metadata: &MetadataImage,
        context: &Context<'_>,
    ) -> bool {
        self.followers.get(&replica).is_some_and(|state| {
            state.is_caught_up(leo, context.now, context.settings.replica_lag_time_max)
        }) && self.is_eligible(replica, metadata, context)
    }

    /// Returns the highest HW that the replicas' LEOs allow, and the followers that limit it
    /// (`Partition.maybeIncrementLeaderHW`). The HW is `None` if a required LEO is unknown. The
    /// caller checks min ISR.
    pub fn hw_candidate(
        &self,
        leo: Offset,
        metadata: &MetadataImage,
        context: &Context<'_>,
    ) -> (Option<Offset>, BrokerSet) {
        let maximal = self.maximal_isr(context);
        let mut candidate = Some(leo);
        let mut holders = BrokerSet::new();
        for (&replica, state) in &self.followers {
            if state.leo >= Some(leo)
                || !(maximal.contains(replica)
                    || self.counts_outside_isr(replica, leo, metadata, context))
            {
                continue;
            }

            // None (unknown) sorts below every offset, as -1 does in Kafka.
            if state.leo < candidate {
                candidate = state.leo;
                holders = BrokerSet::new();
            }
            if state.leo == candidate {
                holders.insert(replica);
            }
        }
        (candidate, holders)
    }

    /// The followers in the ISR that are not caught up (`Partition.getOutOfSyncReplicas`, rules
    /// 3.2). Empty while a change is pending.
    pub fn out_of_sync(&self, own: BrokerId, leo: Offset, context: &Context<'_>) -> BrokerSet {
        if self.pending.is_some() {
            return BrokerSet::new();
        }

        let max_lag_records = context.rules().replica_lag_max_messages;
        self.committed_isr
            .iter()
            .filter(|&member| member != own)
            .filter(|member| {
                let Some(state) = self.followers.get(member) else {
                    return true;
                };
                let idle = context.rules().idle_follower_stays && state.leo == Some(leo);
                let late = !idle
                    && !state.caught_up_within(context.now, context.settings.replica_lag_time_max);
                // Before KIP-16, a follower that lagged by too many records was removed, even if it
                // had just fetched.
                let far_behind = max_lag_records
                    .is_some_and(|most| leo.since(state.leo.unwrap_or_default()) > most);
                late || far_behind
            })
            .collect()
    }

    /// Marks followers as lagging until they next catch up. Used when a script forces them out of
    /// the ISR.
    pub fn take_as_late(&mut self, late: &BrokerSet) {
        for follower in late.iter() {
            if let Some(state) = self.followers.get_mut(&follower) {
                state.last_caught_up = None;
            }
        }
    }

    /// Whether a follower may join the ISR now (`Partition.maybeExpandIsr`, `kafka-rules.md` 3.3).
    pub fn may_join(
        &self,
        replica: BrokerId,
        hw: Offset,
        metadata: &MetadataImage,
        context: &Context<'_>,
    ) -> bool {
        let Some(leo) = self.followers.get(&replica).and_then(|state| state.leo) else {
            return false;
        };
        self.pending.is_none()
            && !self.committed_isr.contains(replica)
            && self.is_eligible(replica, metadata, context)
            && leo >= hw
            && (!context.rules().epoch_start_rule || leo >= self.epoch_start)
    }

    /// The broker epoch to send in AlterPartition for an ISR member. A follower's is taken from its
    /// last fetch, and is `None` if it has not fetched (`Partition.addBrokerEpochToIsr`).
    pub fn member_epoch(
        &self,
        member: BrokerId,
        own: BrokerId,
        own_epoch: Option<BrokerEpoch>,
    ) -> Option<BrokerEpoch> {
        if member == own {
            own_epoch
        } else {
            self.followers
                .get(&member)
                .and_then(|state| state.broker_epoch)
        }
    }
}
