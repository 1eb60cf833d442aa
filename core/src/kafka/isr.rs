//! The leader's ISR changes: periodic shrinking, expansion on fetch, and AlterPartition requests
//! (`kafka-rules.md` 3.2 to 3.4).

use super::broker::{Broker, Role};
use super::cause::{Cause, Quantity, Rule};
use super::context::Context;
use super::error::KafkaError;
use super::event::{EventKind, IsrChange};
use super::ids::{BrokerId, BrokerSet, MessageId, Millis};
use super::leader::PendingIsr;
use super::message::{AlterPartitionRequest, AlterPartitionResponse, Body, Node};
use super::rules::ControllerKind;
use super::sink::{Sink, Task};

/// The delay before resending an AlterPartition request that failed as a whole
/// (`DefaultAlterPartitionManager`).
pub const ALTER_PARTITION_RETRY: Millis = Millis(50);

impl Broker {
    /// Proposes removing lagging followers, as the `isr-expiration` task does
    /// (`Partition.maybeShrinkIsr`). Does nothing while a change is pending.
    pub fn maybe_shrink_isr<S: Sink>(&mut self, context: &Context<'_>, sink: &mut S) {
        let leo = self.log.leo();
        let Role::Leader(leader) = &self.role else {
            return;
        };
        if leader.pending.is_some() {
            return;
        }
        let out = leader.out_of_sync(self.id, leo, context);
        if out.is_empty() {
            return;
        }

        let isr = leader.committed_isr.minus(&out);
        let id = self.id;
        let cause = || {
            // Only `replica.lag.max.messages` removes a follower that is within the time limit.
            let limit = context.settings.replica_lag_time_max;
            let mut states = out.iter().filter_map(|it| leader.followers.get(&it));
            let rule = if states.any(|it| it.caught_up_within(context.now, limit)) {
                Rule::LagMessages
            } else {
                Rule::IsrShrink
            };

            let mut cause = Cause::of(rule)
                .number(Quantity::CommittedIsr(id), &leader.committed_isr)
                .number(Quantity::LagTimeMax, limit)
                .number(Quantity::Leo(id), leo);
            for follower in out.iter() {
                let state = leader.followers.get(&follower);
                cause = cause
                    .number(
                        Quantity::FollowerLeo {
                            leader: id,
                            follower,
                        },
                        state.and_then(|s| s.leo),
                    )
                    .number(
                        Quantity::LastCaughtUp {
                            leader: id,
                            follower,
                        },
                        state.and_then(|s| s.last_caught_up),
                    );
            }
            cause
        };
        let cause = cause_if_recorded(sink, cause);

        self.propose(IsrChange::Shrink, isr, out, cause, context, sink);
    }

    /// Proposes adding `follower` to the ISR if it qualifies (`Partition.maybeExpandIsr`).
    pub(super) fn maybe_expand_isr<S: Sink>(
        &mut self,
        context: &Context<'_>,
        follower: BrokerId,
        sink: &mut S,
    ) {
        let hw = self.log.hw();
        let Role::Leader(leader) = &self.role else {
            return;
        };
        if !leader.may_join(follower, hw, &self.metadata, context) {
            return;
        }

        let mut isr = leader.committed_isr.clone();
        isr.insert(follower);
        let id = self.id;
        let cause = || {
            Cause::of(Rule::IsrExpand)
                .number(
                    Quantity::FollowerLeo {
                        leader: id,
                        follower,
                    },
                    leader.followers.get(&follower).and_then(|s| s.leo),
                )
                .number(Quantity::Hw(id), hw)
                .number(Quantity::EpochStart(id), leader.epoch_start)
                .number(Quantity::CommittedIsr(id), &leader.committed_isr)
        };
        let cause = cause_if_recorded(sink, cause);

        self.propose(
            IsrChange::Expand,
            isr,
            [follower].into_iter().collect(),
            cause,
            context,
            sink,
        );
    }

    /// Proposes an ISR chosen by the scenario script. `isr` must either remove ISR members, which
    /// need not be lagging, or add exactly one replica that qualifies to join.
    ///
    /// Returns false and does nothing if `isr` does neither, this broker is not the leader, or a
    /// change is pending.
    pub fn propose_isr<S: Sink>(
        &mut self,
        context: &Context<'_>,
        isr: &BrokerSet,
        sink: &mut S,
    ) -> bool {
        let Role::Leader(leader) = &self.role else {
            return false;
        };

        let gone = leader.committed_isr.minus(isr);
        let new = isr.minus(&leader.committed_isr);
        let (change, members) = match (gone.len(), new.len()) {
            (1.., 0) => (IsrChange::Shrink, gone),
            (0, 1) => (IsrChange::Expand, new),
            _ => return false,
        };

        let hw = self.log.hw();
        let joins = change == IsrChange::Expand;
        let may_join = |id| leader.may_join(id, hw, &self.metadata, context);
        if leader.pending.is_some() || (joins && !members.iter().all(may_join)) {
            return false;
        }

        let cause = Cause::of(Rule::Script);
        self.propose(change, isr.clone(), members, cause, context, sink);
        true
    }

    /// Proposes `isr`, which adds or removes `members`.
    fn propose<S: Sink>(
        &mut self,
        change: IsrChange,
        isr: BrokerSet,
        members: BrokerSet,
        cause: Cause,
        context: &Context<'_>,
        sink: &mut S,
    ) {
        let id = self.id;
        sink.event(|| {
            (
                EventKind::IsrProposed {
                    leader: id,
                    isr: isr.clone(),
                    change,
                    members,
                },
                cause,
            )
        });

        let zookeeper = context.rules().controller == ControllerKind::ZooKeeper;
        if self.alter_partition_in_flight.is_some() && !zookeeper {
            // Only one AlterPartition request can be in flight, even if newer metadata has made it
            // obsolete (`DefaultAlterPartitionManager.submit`).
            return self.alter_partition_failed(KafkaError::OperationNotAttempted, context, sink);
        }

        let Role::Leader(leader) = &mut self.role else {
            return;
        };
        leader.pending = Some(PendingIsr {
            change,
            isr: isr.clone(),
            request: None,
            stuck: false,
        });
        self.send_alter_partition(sink);
    }

    /// Sends or resends the pending ISR proposal.
    fn send_alter_partition<S: Sink>(&mut self, sink: &mut S) {
        let id = self.id;
        let epoch = self.epoch;
        let Role::Leader(leader) = &mut self.role else {
            return;
        };
        let Some(pending) = &leader.pending else {
            return;
        };
        let Some(broker_epoch) = epoch else { return };

        let isr = pending
            .isr
            .iter()
            .map(|member| (member, leader.member_epoch(member, id, epoch)))
            .collect();
        let request = AlterPartitionRequest {
            broker: id,
            broker_epoch,
            leader_epoch: leader.epoch,
            partition_epoch: leader.partition_epoch,
            isr,
            recovery: leader.recovery,
        };

        let sent = sink.request(
            Node::Broker(id),
            Node::Controller,
            Body::AlterPartitionRequest(request),
        );
        if let Some(pending) = &mut leader.pending {
            pending.request = Some(sent);
        }
        self.alter_partition_in_flight = Some(sent);
    }

    /// Resends an AlterPartition request that failed as a whole, once the retry delay has passed.
    pub fn retry_alter_partition<S: Sink>(&mut self, sink: &mut S) {
        let awaits_resend = self
            .leader()
            .and_then(|l| l.pending.as_ref())
            .is_some_and(|p| p.request.is_none() && !p.stuck);
        if awaits_resend {
            self.send_alter_partition(sink);
        } else {
            // Newer metadata has made the ISR proposal obsolete. Kafka would resend it and get a
            // partition epoch error.
            self.alter_partition_in_flight = None;
        }
    }

    /// Handles an AlterPartition response, or a disconnection if `response` is `None`. A response
    /// to an obsolete proposal is ignored, except that it frees the broker to send the next request
    /// (`kafka-rules.md` 3.4).
    ///
    /// A disconnection or STALE_BROKER_EPOCH is a top-level error: the request is resent after 50
    /// ms and the proposal stays pending
    /// (`DefaultAlterPartitionManager.handleAlterPartitionResponse`).
    pub fn alter_partition_answered<S: Sink>(
        &mut self,
        context: &Context<'_>,
        request: MessageId,
        response: Option<&AlterPartitionResponse>,
        sink: &mut S,
    ) {
        if self.alter_partition_in_flight != Some(request) {
            return;
        }

        self.alter_partition_in_flight = None;
        let Role::Leader(leader) = &mut self.role else {
            return;
        };
        let Some(pending) = leader
            .pending
            .as_mut()
            .filter(|p| p.request == Some(request))
        else {
            return;
        };

        match response {
            Some(response) if response.error != Some(KafkaError::StaleBrokerEpoch) => {
                match response.error {
                    None => self.alter_partition_succeeded(response, context, sink),
                    Some(error) => self.alter_partition_failed(error, context, sink),
                }
            }
            _ => {
                // The request counts as in flight until the retry.
                self.alter_partition_in_flight = Some(request);
                pending.request = None;
                let retry_at = context.now.plus(ALTER_PARTITION_RETRY);
                self.schedule(retry_at, Task::AlterPartition, sink);
            }
        }
    }

    /// Adopts the ISR that the controller committed for the pending proposal.
    fn alter_partition_succeeded<S: Sink>(
        &mut self,
        response: &AlterPartitionResponse,
        context: &Context<'_>,
        sink: &mut S,
    ) {
        let id = self.id;
        let Role::Leader(leader) = &mut self.role else {
            return;
        };
        let Some(pending) = &mut leader.pending else {
            return;
        };

        // Even a successful response counts as a failure if its leader epoch differs from the
        // leader's or its partition epoch is older. The proposal then stays pending.
        let mismatch = if response.leader_epoch != leader.epoch {
            Some(KafkaError::FencedLeaderEpoch)
        } else if response.partition_epoch < leader.partition_epoch {
            Some(KafkaError::InvalidUpdateVersion)
        } else {
            None
        };
        if let Some(error) = mismatch.map(|error| context.rules().isr_change_error(error)) {
            pending.stuck = true;
            sink.event(|| {
                (
                    EventKind::IsrAnswered {
                        leader: id,
                        result: Err(error),
                    },
                    Cause::of(Rule::AlterPartitionAnswer),
                )
            });
            return;
        }

        leader.committed_isr = response.isr.clone();
        leader.partition_epoch = response.partition_epoch;
        leader.recovery = response.recovery;
        leader.pending = None;
        sink.event(|| {
            (
                EventKind::IsrAnswered {
                    leader: id,
                    result: Ok(response.isr.clone()),
                },
                Cause::of(isr_commit_rule(context))
                    .number(Quantity::PartitionEpoch, response.partition_epoch),
            )
        });
        self.isr_changed(context, sink);
    }

    /// Drops, keeps or resends the proposed ISR change, depending on the error
    /// (`Partition.handleAlterPartitionError`, `kafka-rules.md` 3.4).
    fn alter_partition_failed<S: Sink>(
        &mut self,
        error: KafkaError,
        context: &Context<'_>,
        sink: &mut S,
    ) {
        let id = self.id;
        sink.event(|| {
            (
                EventKind::IsrAnswered {
                    leader: id,
                    result: Err(error),
                },
                Cause::of(Rule::AlterPartitionError),
            )
        });

        let Role::Leader(leader) = &mut self.role else {
            return;
        };
        match error {
            KafkaError::IneligibleReplica | KafkaError::OperationNotAttempted => {
                leader.pending = None;
                self.complete_parked_produce(context, sink);
            }
            _ if context.rules().leader_writes_isr() || awaits_metadata(error) => {
                if let Some(pending) = &mut leader.pending {
                    pending.stuck = true;
                }
            }
            // Other errors are retried immediately.
            _ => self.send_alter_partition(sink),
        }
    }

    /// Rechecks the HW and the waiting requests after a committed ISR change
    /// (`Partition.handleAlterPartitionUpdate`).
    pub(super) fn isr_changed<S: Sink>(&mut self, context: &Context<'_>, sink: &mut S) {
        if !self.try_hw(context, sink) {
            self.complete_parked_produce(context, sink);
        }
    }
}

/// Builds an event's cause by calling `make`, or returns a placeholder if the sink does not record
/// events.
fn cause_if_recorded<S: Sink>(sink: &S, make: impl FnOnce() -> Cause) -> Cause {
    if sink.records_events() {
        make()
    } else {
        Cause::of(Rule::Script)
    }
}

/// Returns the rule that explains a committed ISR change: the leader's own ZooKeeper write in older
/// releases, or else the controller's AlterPartition response (`kafka-rules.md` 5.8).
fn isr_commit_rule(context: &Context<'_>) -> Rule {
    if context.rules().leader_writes_isr() {
        Rule::ZooKeeperIsr
    } else {
        Rule::AlterPartitionAnswer
    }
}

/// Whether the error shows that the leader's state is stale, so that a retry cannot succeed.
fn awaits_metadata(error: KafkaError) -> bool {
    matches!(
        error,
        KafkaError::InvalidUpdateVersion
            | KafkaError::InvalidRequest
            | KafkaError::FencedLeaderEpoch
            | KafkaError::UnknownTopicId
            | KafkaError::UnknownTopicOrPartition
            | KafkaError::NewLeaderElected
    )
}
