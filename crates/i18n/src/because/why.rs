//! Explains in one sentence why an event happened: the replication rule that applied and the values
//! that it read.

use highwater_core::kafka::cause::{Cause, Quantity, Rule, Value};
use highwater_core::kafka::event::{
    ChangeReason, Election, Event, EventKind, Outcome, TransactionState,
};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, LeaderEpoch, Millis, Offset, SendId};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::settings::ProducerMetadata;

use super::Narrator;
use super::clients::is_failed_by_producer;
use super::numbers::recorded_value;
use crate::headline::rejected_marker;
use crate::say;

impl Narrator<'_> {
    /// Whether the event is the error with which the controller reports that it committed an ISR
    /// change and moved the leadership. The code does not tell, because early KRaft releases lack
    /// `NEW_LEADER_ELECTED`.
    pub(super) fn is_error_for_committed_isr(&self, event: &Event) -> bool {
        let EventKind::IsrAnswered {
            leader,
            result: Err(_),
        } = event.kind
        else {
            return false;
        };

        // Search back for a change that this leader requested, but not past its latest proposal.
        let mut earlier = self.run.events.iter().take(event.id.0 as usize).rev();
        let has_moved = earlier.find_map(|other| match &other.kind {
            EventKind::IsrProposed { leader: own, .. } if *own == leader => Some(false),
            EventKind::PartitionChanged { after, reason, .. }
                if *reason == ChangeReason::AlterPartition(leader) =>
            {
                Some(after.leader != Some(leader))
            }
            _ => None,
        });
        event.cause.rule == Rule::AlterPartitionError && has_moved == Some(true)
    }

    /// Explains an event. Returns `None` if its caption already gives the reason.
    pub(super) fn why(&self, event: &Event) -> Option<String> {
        // These events need more than the usual sentence for their rule, or another one.
        match event.kind {
            EventKind::ProduceAnswered { retry: true, .. } => {
                return Some(self.explain_retry(&event.cause));
            }
            EventKind::ProduceAnswered {
                send,
                outcome: Outcome::Ok(_) | Outcome::Refused(_),
                ..
            } if !is_failed_by_producer(event) => {
                return self.explain_produce_response(event, send);
            }
            EventKind::PartitionChanged {
                ref before,
                ref after,
                reason,
                election: Election::FromIsr | Election::FromElr,
            } if before.leader != after.leader => {
                if after
                    .leader
                    .is_some_and(|leader| self.was_unresponsive(leader, event))
                {
                    return Some(say!(self.text, WhyElectDown));
                }
                if matches!(reason, ChangeReason::NamedElection(_)) {
                    return Some(say!(self.text, WhyElectNamed));
                }
            }
            EventKind::PartitionChanged {
                reason: ChangeReason::NamedElection(_),
                election: Election::Unclean,
                ..
            } => return Some(say!(self.text, WhyElectNamedUnclean)),
            EventKind::IsrAnswered { .. } if self.is_error_for_committed_isr(event) => {
                return Some(say!(self.text, WhyAlterNewLeader));
            }
            EventKind::ConfigSet {
                name: "min.insync.replicas",
                result: Ok(()),
                ..
            } if self.settings().rules.hw_gated_by_min_isr => {
                return Some(say!(self.text, WhyMinIsrChanged));
            }
            EventKind::TransactionChanged { transaction, state }
                if state != TransactionState::Began
                    && let Some(marker) = self
                        .run
                        .rejected_markers()
                        .find(|marker| marker.transaction == transaction) =>
            {
                let rule = self.explain_client_rule(event.cause.rule);
                let rejection = rejected_marker(self.text, &marker);
                return Some(self.text.sentences(rule.into_iter().chain([rejection])));
            }
            _ => {}
        }

        if caption_gives_reason(event) || event.removes_nothing() {
            return None;
        }
        self.explain_rule(event)
    }

    /// The usual explanation of an event: that of the rule that caused it.
    fn explain_rule(&self, event: &Event) -> Option<String> {
        Some(match event.cause.rule {
            Rule::TargetElr if is_registration_after_crash(&event.kind) => {
                say!(self.text, WhyElrUnproven)
            }
            Rule::TargetElr
                if let EventKind::PartitionChanged { after, .. } = &event.kind
                    && !after.stale_elr().is_empty() =>
            {
                say!(self.text, WhyStaleElr)
            }
            Rule::Fence if is_clean_shutdown(&event.kind) => say!(self.text, WhyLeavesCleanly),
            Rule::LeaderHw => self.explain_leader_hw_advance(event),
            Rule::UnstableOffset => self.explain_lso(&event.cause),
            Rule::FetchRead if is_client_fetch(&event.kind) => return None,
            rule => self
                .explain_zookeeper_rule(rule)
                .or_else(|| self.explain_producer_rule(rule, &event.cause))
                .or_else(|| self.explain_incident_rule(rule))
                .or_else(|| self.explain_leader_rule(rule, event))
                .or_else(|| self.explain_follower_rule(rule, &event.cause))
                .or_else(|| self.explain_controller_rule(rule, &event.cause))
                .or_else(|| self.explain_client_rule(rule))?,
        })
    }

    /// Explains a produce response by finding the earlier event in which the broker completed or
    /// rejected the request.
    fn explain_produce_response(&self, event: &Event, of: SendId) -> Option<String> {
        let before = self.run.events.get(..event.id.0 as usize)?;
        let decided = before.iter().rev().find(|event| match event.kind {
            EventKind::ProduceCompleted { send, .. } | EventKind::AppendRefused { send, .. } => {
                send == of
            }
            _ => false,
        })?;

        let settings = self.settings();
        let call = self.run.last().cluster().producer.calls.get(of.0 as usize);
        // Blame the producer's stale metadata if it ran out of retries while still sending to a
        // non-leader.
        if decided.cause.rule == Rule::NotLeader
            && settings.producer_metadata == ProducerMetadata::Cached
            && call.is_some_and(|call| call.to.is_none() && call.retries_left == 0)
        {
            return Some(say!(self.text, SendStaleMetadata, n = settings.retries));
        }
        self.why(decided)
    }

    fn explain_retry(&self, cause: &Cause) -> String {
        let text = self.text;
        match cause.rule {
            Rule::ProducerEpochBump => say!(text, WhyProducerEpochBump),
            Rule::ProducerNewLeader => say!(text, WhyProducerNewLeader),
            Rule::ProducerSequenceRestart => say!(text, WhyProducerSequenceRestart),
            _ => match cause.millis(Quantity::Backoff) {
                Some(backoff) => say!(text, WhyProducerRetryAfter, backoff),
                None => say!(text, RetryFollows),
            },
        }
    }

    fn explain_producer_rule(&self, rule: Rule, cause: &Cause) -> Option<String> {
        let text = self.text;
        Some(match rule {
            Rule::Script => say!(text, WhyScript),
            Rule::Link => say!(text, WhyLink, wait = cause.millis(Quantity::Waited)?),
            Rule::LinkBroken => say!(text, WhyLinkBroken),
            Rule::AcksNone => say!(text, WhyAcksNone),
            Rule::AcksLeader => say!(text, WhyAcksLeader),
            Rule::AcksAll => say!(text, WhyAcksAll),
            Rule::ProducerSend => say!(text, WhyProducerSend),
            Rule::ProducerAnswer => say!(text, WhyProducerAnswer),
            Rule::ProducerRetry => match cause.millis(Quantity::Backoff) {
                Some(backoff) => say!(text, WhyProducerRetryAfter, backoff),
                None => say!(text, WhyProducerRetry),
            },
            Rule::ProducerRequestTimeout => {
                let timeout = cause.millis(Quantity::RequestTimeout);
                let timeout = timeout.unwrap_or(self.settings().request_timeout);
                say!(text, WhyRequestTimeout, timeout)
            }
            Rule::ProducerDeliveryTimeout => {
                let timeout = cause.millis(Quantity::DeliveryTimeout);
                let timeout = timeout.unwrap_or(self.settings().delivery_timeout);
                say!(text, WhyDeliveryTimeout, timeout)
            }
            _ => return None,
        })
    }

    /// Explains why the leader's HW advanced. Names the ISR, and the follower that was the last to
    /// fetch the records.
    fn explain_leader_hw_advance(&self, event: &Event) -> String {
        let text = self.text;
        let cause = &event.cause;
        let isr = recorded_value(cause, |q| matches!(q, Quantity::MaximalIsr(_)))
            .or_else(|| recorded_value(cause, |q| matches!(q, Quantity::CommittedIsr(_))));
        let Some(Value::Brokers(isr)) = isr else {
            return say!(text, WhyLeaderHwPlain);
        };

        // The HW also waited for any follower outside the ISR whose LEO the rule read.
        let others: Vec<BrokerId> = followers_with_recorded_leo(cause)
            .filter(|broker| !isr.contains(*broker))
            .collect();
        if !others.is_empty() {
            return say!(text, WhyLeaderHwOthers, isr, others);
        }
        if isr.len() == 1 {
            return say!(text, WhyLeaderHwAlone);
        }
        match last_follower_to_fetch(cause, isr) {
            Some(last) => say!(text, WhyLeaderHwLast, isr, last),
            None => say!(text, WhyLeaderHw, isr),
        }
    }

    fn explain_lso(&self, cause: &Cause) -> String {
        match cause.value(Quantity::FirstUnstable) {
            Some(Value::Offset(None)) => say!(self.text, WhyLsoFollowsHw),
            _ => say!(self.text, WhyUnstable),
        }
    }

    fn explain_leader_rule(&self, rule: Rule, event: &Event) -> Option<String> {
        let text = self.text;
        let cause = &event.cause;
        Some(match rule {
            Rule::LeaderAppend => say!(text, WhyLeaderAppend),
            Rule::MinIsrGate => {
                let isr = cause.count(Quantity::IsrSize)?;
                let min = cause.count(Quantity::MinIsr)?;
                match self.configured_min_isr(event) {
                    value if value == min => say!(text, WhyMinIsrGate, isr, min),
                    value => say!(text, WhyEffectiveMinIsrGate, value, isr, min),
                }
            }
            Rule::NotLeader => say!(text, WhyNotLeader),
            Rule::Duplicate => say!(text, WhyDuplicate),
            Rule::SequenceCheck => say!(text, WhySequence),
            Rule::ProducerEpochCheck => say!(text, WhyProducerEpoch),
            Rule::HwFreeze => say!(text, WhyHwFreeze),
            Rule::DelayedProduceCheck => {
                let hw = recorded_offset(cause, |q| matches!(q, Quantity::Hw(_)))?;
                let required = cause.offset(Quantity::RequiredOffset)?;
                say!(text, WhyHwReached, hw, required)
            }
            Rule::DelayedProduceExpired => {
                let required = cause.offset(Quantity::RequiredOffset)?;
                say!(text, WhyProduceExpired, required)
            }
            Rule::DelayedProduceNotLeader => say!(text, WhyProduceNotLeader),
            Rule::NotEnoughAfterAppend => say!(text, WhyNotEnoughAfterAppend),
            Rule::FetchRead => say!(text, WhyFetchRead),
            Rule::FetchEpochCheck => {
                let request = recorded_epoch(cause, |q| *q == Quantity::RequestEpoch);
                let own = recorded_epoch(cause, |q| matches!(q, Quantity::BrokerLeaderEpoch(_)));
                match (request, own) {
                    (Some(request), Some(own)) => say!(text, WhyFetchEpoch, request, own),
                    _ => say!(text, WhyFetchEpochDiffers),
                }
            }
            Rule::FetchNotLeader => say!(text, WhyFetchNotLeader),
            Rule::FetchOutOfRange => say!(text, WhyFetchOutOfRange),
            Rule::FetchDiverging => say!(text, WhyFetchDiverging),
            Rule::DelayedFetch => match event.kind {
                EventKind::FetchParked { .. } => say!(text, WhyFetchWaits),
                _ => say!(text, WhyFetchWoken),
            },
            Rule::DelayedFetchExpired => say!(text, WhyFetchExpired),
            Rule::FollowerState => say!(text, WhyFollowerState),
            Rule::PreviousFetch => say!(text, WhyPreviousFetch),
            Rule::IsrShrink => self.explain_isr_shrink(cause),
            Rule::IsrExpand => {
                let leo = recorded_offset(cause, |q| matches!(q, Quantity::FollowerLeo { .. }));
                let hw = recorded_offset(cause, |q| matches!(q, Quantity::Hw(_)));
                match (leo, hw) {
                    (Some(leo), Some(hw)) => say!(text, WhyIsrExpandAt, leo, hw),
                    _ => say!(text, WhyIsrExpand),
                }
            }
            Rule::LagMessages => say!(text, WhyLagMessages),
            Rule::AlterPartitionAnswer => say!(text, WhyAlterAnswer),
            Rule::AlterPartitionError => say!(text, WhyAlterError),
            Rule::ZooKeeperIsr => say!(text, WhyZooKeeperIsr),
            _ => return None,
        })
    }

    fn explain_isr_shrink(&self, cause: &Cause) -> String {
        let settings = self.settings();
        let max = cause
            .millis(Quantity::LagTimeMax)
            .unwrap_or(settings.replica_lag_time_max);
        let caught_up: Vec<Option<Millis>> = cause
            .numbers
            .iter()
            .filter(|n| matches!(n.quantity, Quantity::LastCaughtUp { .. }))
            .map(|n| match n.value {
                Value::Millis(at) => at,
                _ => None,
            })
            .collect();

        match caught_up.as_slice() {
            [Some(at)] => say!(self.text, WhyIsrShrinkSince, at, max),
            several => say!(self.text, WhyIsrShrink, n = several.len().max(1), max),
        }
    }

    fn explain_follower_rule(&self, rule: Rule, cause: &Cause) -> Option<String> {
        let text = self.text;
        Some(match rule {
            Rule::MakeLeader => say!(text, WhyMakeLeader),
            Rule::MakeFollower => say!(text, WhyMakeFollower),
            Rule::ApplyMetadata => say!(text, WhyApplyMetadata),
            Rule::FollowerAppend => say!(text, WhyFollowerAppend),
            Rule::FollowerHw => say!(text, WhyFollowerHw),
            Rule::FollowerTruncate => say!(text, WhyFollowerTruncate),
            Rule::TruncateToHw => say!(text, WhyTruncateToHw),
            Rule::FollowerOutOfRange => say!(text, WhyFollowerOutOfRange),
            Rule::FetchBackoff => {
                let wait = cause.millis(Quantity::Backoff);
                let wait = wait.unwrap_or(self.settings().replica_fetch_backoff);
                say!(text, WhyFetchBackoff, wait)
            }
            Rule::TruncationDelay => {
                let wait = cause.millis(Quantity::Backoff);
                say!(text, WhyTruncationDelay, wait = wait.unwrap_or_default())
            }
            Rule::PartitionFenced => say!(text, WhyPartitionFenced),
            Rule::LogLoad => say!(text, WhyLogLoad),
            Rule::HwCheckpoint => say!(text, WhyHwCheckpoint),
            Rule::PowerLoss => say!(text, WhyPowerLoss),
            Rule::EpochEntry => say!(text, WhyEpochEntry),
            _ => return None,
        })
    }

    fn explain_controller_rule(&self, rule: Rule, cause: &Cause) -> Option<String> {
        let text = self.text;
        Some(match rule {
            Rule::Registration => say!(text, WhyRegistration),
            Rule::DuplicateRegistration => say!(text, WhyDuplicateRegistration),
            Rule::WinnerHasNoReplica => say!(text, WhyWinnerHasNoReplica),
            Rule::ShutdownDetection => say!(text, WhyShutdownDetection),
            Rule::SessionExpired => {
                let max = cause.millis(Quantity::SessionTimeout);
                let max = max.unwrap_or(self.settings().session_timeout);
                say!(text, WhySessionExpired, max)
            }
            Rule::Fence => say!(text, WhyFence),
            Rule::Unfence => say!(text, WhyUnfence),
            Rule::ControlledShutdown => say!(text, WhyControlledShutdown),
            Rule::ShutdownNow => say!(text, WhyShutdownNow),
            Rule::AlterPartitionValidation => say!(text, WhyAlterValidation),
            Rule::IneligibleReplica => say!(text, WhyIneligible),
            Rule::ElectFromIsr => say!(text, WhyElectIsr),
            Rule::ElectFromElr => say!(text, WhyElectElr),
            Rule::ElectLastKnownLeader => say!(text, WhyElectLastKnown),
            Rule::ElectUnclean => say!(text, WhyElectUnclean),
            Rule::ElectPreferred => say!(text, WhyElectPreferred),
            Rule::ElectNobody => say!(text, WhyElectNobody),
            Rule::TargetElr => say!(text, WhyTargetElr),
            Rule::ClearElr => say!(text, WhyClearElr),
            Rule::UncleanTimer => say!(text, WhyUncleanTimer),
            Rule::RebalanceTimer => say!(text, WhyRebalanceTimer),
            Rule::ElectLeaders => say!(text, WhyElectLeaders),
            Rule::AlterConfig => say!(text, WhyAlterConfig),
            _ => return None,
        })
    }

    fn explain_client_rule(&self, rule: Rule) -> Option<String> {
        let text = self.text;
        Some(match rule {
            Rule::ConsumerLso if !self.settings().rules.transactions => {
                say!(text, WhyConsumerHw)
            }
            Rule::ConsumerHw => say!(text, WhyConsumerHw),
            Rule::ConsumerLso => say!(text, WhyConsumerLso),
            Rule::ConsumerReset => say!(text, WhyConsumerReset),
            Rule::PreferredReadReplica => say!(text, WhyPreferredReadReplica),
            Rule::ConsumerAsksLeader => say!(text, WhyConsumerAsksLeader),
            Rule::ListOffsets if !self.settings().rules.offset_not_available => {
                say!(text, WhyStaleLatest)
            }
            Rule::ListOffsets => say!(text, WhyListOffsets),
            Rule::EpochEnd => say!(text, WhyEpochEnd),
            Rule::Transaction => say!(text, WhyTransaction),
            Rule::TransactionTimeout => say!(text, WhyTransactionTimeout),
            Rule::OneRequestAtATime => say!(text, WhyOneRequestAtATime),
            Rule::ProducerDisconnect => say!(text, WhyProducerDisconnect),
            Rule::AcksNoneDisconnect => say!(text, WhyAcksNoneDisconnect),
            Rule::ProducerNewLeader => say!(text, WhyProducerNewLeader),
            Rule::ProducerSequenceRestart => say!(text, WhyProducerSequenceRestart),
            Rule::ProducerBatchExpiry => say!(text, WhyProducerBatchExpiry),
            Rule::TransactionUnusable => say!(text, WhyTransactionUnusable),
            Rule::TransactionSendFailed => say!(text, WhyTransactionSendFailed),
            Rule::TransactionFenced => say!(text, WhyTransactionFenced),
            Rule::TransactionEmpty => say!(text, WhyTransactionEmpty),
            Rule::ConsumerValidation => say!(text, WhyConsumerValidation),
            Rule::ConsumerCommittedOffset => say!(text, WhyConsumerCommittedOffset),
            Rule::ConsumerNoReset => say!(text, WhyConsumerNoReset),
            Rule::ConsumerRequestTimeout => say!(text, WhyConsumerRequestTimeout),
            _ => return None,
        })
    }
}

/// Whether the sentence that describes the event already says why it happened, so no explanation
/// needs to follow.
fn caption_gives_reason(event: &Event) -> bool {
    match (&event.kind, event.cause.rule) {
        (
            EventKind::Step { .. }
            | EventKind::BrokerStopped { .. }
            | EventKind::Incident { .. }
            | EventKind::ControllerStopped
            | EventKind::ControllerStarted { .. }
            | EventKind::LinkChanged { .. }
            | EventKind::ProduceCalled { .. },
            Rule::Script,
        ) => true,
        (
            EventKind::MessageLost { .. }
            | EventKind::MessageHeld { .. }
            | EventKind::MessageIgnored { .. }
            | EventKind::BrokerExited { .. },
            _,
        ) => true,
        (EventKind::BrokerStarted { clean, .. }, Rule::LogLoad) => *clean,
        (EventKind::TransactionChanged { state, .. }, Rule::Transaction) => {
            *state == TransactionState::Began
        }
        (EventKind::IsrLearned { .. }, Rule::MakeLeader)
        | (EventKind::BrokerUnfenced { .. }, Rule::Registration)
        | (EventKind::QueryAnswered { .. }, Rule::FetchRead)
        | (EventKind::HwHeld { .. }, Rule::LeaderHw)
        | (EventKind::Appended { .. }, Rule::LeaderAppend)
        | (EventKind::ProduceAnswered { .. }, Rule::ProducerAnswer) => true,
        _ => false,
    }
}

fn is_clean_shutdown(kind: &EventKind) -> bool {
    matches!(
        kind,
        EventKind::PartitionChanged {
            reason: ChangeReason::ControlledShutdown(_),
            ..
        }
    )
}

fn is_client_fetch(kind: &EventKind) -> bool {
    match kind {
        EventKind::FetchServed { by, .. } | EventKind::FetchParked { by, .. } => {
            !matches!(by, Node::Broker(_))
        }
        _ => false,
    }
}

fn followers_with_recorded_leo(cause: &Cause) -> impl Iterator<Item = BrokerId> + '_ {
    cause.numbers.iter().filter_map(|n| match n.quantity {
        Quantity::FollowerLeo { follower, .. } => Some(follower),
        _ => None,
    })
}

/// The ISR member whose fetch let the HW advance: its LEO is the most recently changed input of the
/// rule.
fn last_follower_to_fetch(cause: &Cause, isr: &BrokerSet) -> Option<BrokerId> {
    let newest = cause
        .numbers
        .iter()
        .filter(|n| n.set_by.is_some())
        .max_by_key(|n| n.set_by)?;
    match newest.quantity {
        Quantity::FollowerLeo { follower, .. } if isr.contains(follower) => Some(follower),
        _ => None,
    }
}

fn recorded_offset(cause: &Cause, matches: fn(&Quantity) -> bool) -> Option<Offset> {
    match recorded_value(cause, matches)? {
        Value::Offset(offset) => *offset,
        _ => None,
    }
}

fn recorded_epoch(cause: &Cause, matches: fn(&Quantity) -> bool) -> Option<LeaderEpoch> {
    match recorded_value(cause, matches)? {
        Value::LeaderEpoch(epoch) => *epoch,
        _ => None,
    }
}

fn is_registration_after_crash(kind: &EventKind) -> bool {
    matches!(
        kind,
        EventKind::PartitionChanged {
            reason: ChangeReason::Registered { clean: false, .. },
            ..
        }
    )
}
