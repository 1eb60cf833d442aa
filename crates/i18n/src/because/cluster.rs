//! Captions for role changes, follower events, controller events, consumer events, queries and
//! transactions.

use highwater_core::kafka::cause::{Quantity, Rule};
use highwater_core::kafka::event::{
    ChangeReason, Election, Event, EventKind, QueryAnswer, TransactionState,
};
use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::partition::PartitionState;
use highwater_core::kafka::record::Payload;

use super::Narrator;
use crate::say;

impl Narrator<'_> {
    pub(super) fn role_or_follower_caption(&self, event: &Event) -> Option<String> {
        let text = self.text;
        Some(match &event.kind {
            EventKind::BecameLeader {
                broker,
                epoch,
                epoch_start,
                hw,
                isr,
                ..
            } => say!(
                text,
                BecameLeader,
                broker,
                epoch,
                start = epoch_start,
                hw,
                isr,
            ),
            EventKind::IsrLearned { leader, isr, .. } => say!(text, IsrLearned, leader, isr),
            EventKind::BecameFollower {
                broker,
                leader: Some(leader),
                epoch,
                ..
            } => say!(text, BecameFollower, broker, leader, epoch),
            EventKind::BecameFollower { broker, epoch, .. } => {
                say!(text, BecameLeaderless, broker, epoch)
            }
            EventKind::MetadataApplied { broker, offset } => {
                say!(text, MetadataApplied, broker, offset)
            }
            EventKind::Diverged {
                broker,
                epoch,
                end,
                cut,
            } => match (epoch, end) {
                (Some(epoch), Some(end)) => say!(text, Diverged, broker, cut, epoch, end),
                _ => say!(text, DivergedUnknown, broker, cut),
            },
            EventKind::FetchBackedOff {
                broker,
                error,
                until,
            } => match error {
                Some(error) => say!(text, BackedOffError, broker, error, until),
                None if event.cause.rule == Rule::TruncationDelay => {
                    say!(text, BackedOffAgain, broker, until)
                }
                None => say!(text, BackedOffBroken, broker, until),
            },
            EventKind::FetchFailed { broker, error } => say!(text, FetchFailed, broker, error),
            _ => return None,
        })
    }

    pub(super) fn controller_caption(&self, event: &Event) -> Option<String> {
        let text = self.text;
        Some(match &event.kind {
            EventKind::PartitionChanged {
                before,
                after,
                reason,
                election,
            } => {
                let change = self.describe_partition_change(before, after, *election);
                let reason = self.describe_change_reason(event, *reason);
                say!(text, ReasonAndText, text = change, reason)
            }
            EventKind::AlterPartitionRefused { broker, error } => {
                say!(text, AlterRefused, broker, error)
            }
            EventKind::BrokerRegistered {
                broker,
                epoch,
                clean: true,
            } => say!(text, RegisteredClean, broker, epoch),
            EventKind::BrokerRegistered { broker, epoch, .. } => {
                say!(text, RegisteredUnclean, broker, epoch)
            }
            EventKind::RegistrationRefused { broker, error } => {
                say!(text, RegistrationRefused, broker, error)
            }
            EventKind::BrokerFenced {
                broker,
                session_expired: true,
            } if event.cause.rule != Rule::Script => say!(text, FencedExpired, broker),
            EventKind::BrokerFenced { broker, .. } => say!(text, Fenced, broker),
            EventKind::BrokerUnfenced { broker, .. } => say!(text, Unfenced, broker),
            EventKind::ControlledShutdownBegan { broker } => say!(text, ShutdownBegan, broker),
            _ => return None,
        })
    }

    /// Describes a change to the partition's state. Omits the final period, because the caller
    /// appends the reason.
    fn describe_partition_change(
        &self,
        before: &PartitionState,
        after: &PartitionState,
        election: Election,
    ) -> String {
        let text = self.text;
        if before.replicas != after.replicas || before.is_reassigning() != after.is_reassigning() {
            return self.assignment_change(after);
        }

        let has_new_leader_or_epoch =
            before.leader_epoch != after.leader_epoch || before.leader != after.leader;
        match after.leader {
            Some(leader)
                if has_new_leader_or_epoch
                    && before.leader == Some(leader)
                    && election == Election::None =>
            {
                say!(text, ChangeEpoch, leader, epoch = after.leader_epoch)
            }
            Some(leader) if has_new_leader_or_epoch => {
                let epoch = after.leader_epoch;
                let isr = &after.isr;
                match election {
                    Election::Unclean | Election::LastKnownLeader => {
                        say!(text, ChangeUnclean, leader, epoch, isr)
                    }
                    _ => say!(text, ChangeElected, leader, epoch, isr),
                }
            }
            None if has_new_leader_or_epoch && after.elr.is_empty() => say!(
                text,
                ChangeLeaderlessNoElr,
                epoch = after.leader_epoch,
                isr = &after.isr
            ),
            None if has_new_leader_or_epoch => {
                say!(
                    text,
                    ChangeLeaderless,
                    epoch = after.leader_epoch,
                    isr = &after.isr,
                    elr = &after.elr
                )
            }
            _ => match (before.isr != after.isr, before.elr != after.elr) {
                (true, true) => say!(text, ChangeIsrElr, isr = &after.isr, elr = &after.elr),
                (true, false) => say!(text, ChangeIsr, isr = &after.isr),
                (false, true) => say!(text, ChangeElr, elr = &after.elr),
                (false, false) => say!(text, ChangeOther, epoch = after.partition_epoch),
            },
        }
    }

    pub(super) fn describe_change_reason(&self, event: &Event, reason: ChangeReason) -> String {
        let text = self.text;
        match reason {
            ChangeReason::SessionExpired(broker) => match self.time_without_heartbeat(event) {
                Some(waited) => say!(text, ReasonSessionExpiredAfter, broker, waited),
                None => say!(text, ReasonSessionExpired, broker),
            },
            ChangeReason::ControlledShutdown(broker) => {
                say!(text, ReasonControlledShutdown, broker)
            }
            ChangeReason::Registered {
                broker,
                clean: true,
            } => say!(text, ReasonRegisteredClean, broker),
            ChangeReason::Registered { broker, .. } => say!(text, ReasonRegisteredUnclean, broker),
            ChangeReason::Reassignment => say!(text, ReasonReassignment),
            ChangeReason::ReassignmentCancelled => say!(text, ReasonReassignmentCancelled),
            ChangeReason::Unfenced(broker) if self.uses_zookeeper() => {
                say!(text, ReasonZooKeeperBack, broker)
            }
            ChangeReason::Unfenced(broker) => say!(text, ReasonUnfenced, broker),
            ChangeReason::AlterPartition(broker) => say!(text, ReasonAlterPartition, broker),
            ChangeReason::PreferredElection => say!(text, ReasonPreferred),
            ChangeReason::UncleanElection => say!(text, ReasonUnclean),
            ChangeReason::UncleanElectionTimer => say!(text, ReasonUncleanTimer),
            ChangeReason::LeaderRebalance => say!(text, ReasonRebalance),
            ChangeReason::ElrCleared => say!(text, ReasonElrCleared),
            ChangeReason::NamedElection(broker) => say!(text, ReasonNamed, broker),
        }
    }

    /// Reads the time from a partition change, or else from the fencing that triggered it.
    fn time_without_heartbeat(&self, change: &Event) -> Option<Millis> {
        change.cause.millis(Quantity::Waited).or_else(|| {
            let fencing = self.run.events.get(change.cause.trigger?.0 as usize)?;
            fencing.cause.millis(Quantity::Waited)
        })
    }

    pub(super) fn read_or_transaction_caption(&self, kind: &EventKind) -> Option<String> {
        let text = self.text;
        Some(match kind {
            EventKind::Consumed {
                from,
                to,
                broker,
                skipped,
            } => {
                let offsets = *from..*to;
                if *skipped == 0 {
                    say!(text, Consumed, offsets, broker)
                } else {
                    say!(text, ConsumedSkipping, offsets, broker, n = skipped)
                }
            }
            EventKind::ConsumerFailed { error, position } => {
                say!(text, ConsumerFailed, error, position)
            }
            EventKind::ConsumerSentTo { broker, by, .. } => {
                say!(text, ConsumerSentTo, broker, leader = by)
            }
            EventKind::QueryAnswered { answer, .. } => self.describe_query_answer(answer),
            EventKind::TransactionChanged { transaction, state } => match state {
                TransactionState::Began => say!(text, TransactionBegan, transaction),
                TransactionState::Committed => say!(text, TransactionCommitted, transaction),
                TransactionState::Aborted => say!(text, TransactionAborted, transaction),
            },
            _ => return None,
        })
    }

    fn describe_query_answer(&self, answer: &QueryAnswer) -> String {
        let text = self.text;
        match answer {
            QueryAnswer::Fetch {
                error: Some(error), ..
            }
            | QueryAnswer::EpochEnd {
                error: Some(error), ..
            }
            | QueryAnswer::Latest(Err(error)) => say!(text, QueryError, error),
            QueryAnswer::Fetch {
                hw,
                lso,
                aborted,
                batches,
                ..
            } => {
                let n = batches
                    .iter()
                    .filter(|batch| !matches!(batch.payload, Payload::Marker { .. }))
                    .fold(0_u64, |sum, batch| sum.saturating_add(batch.count));
                if !self.settings().rules.transactions {
                    say!(text, QueryFetchNoLso, n, hw)
                } else if *aborted == 0 {
                    say!(text, QueryFetch, n, hw, lso)
                } else {
                    say!(text, QueryFetchAborted, n, hw, lso, aborted)
                }
            }
            QueryAnswer::Latest(Ok(offset)) => say!(text, QueryLatest, offset),
            QueryAnswer::EpochEnd {
                epoch: Some(epoch),
                end: Some(end),
                ..
            } => say!(text, QueryEpoch, epoch, end),
            QueryAnswer::EpochEnd { .. } => say!(text, QueryEpochUnknown),
            QueryAnswer::NoLeader => say!(text, QueryNoLeader),
        }
    }
}
