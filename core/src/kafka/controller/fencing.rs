//! Fencing, unfencing and controlled shutdown (`kafka-rules.md` 5.3).

use super::{Controller, Exclusions, Step, because};
use crate::kafka::cause::{Cause, Quantity, Rule};
use crate::kafka::change_builder::BuiltChange;
use crate::kafka::context::Context;
use crate::kafka::error::KafkaError;
use crate::kafka::event::{ChangeReason, EventKind};
use crate::kafka::ids::{BrokerId, EventId, Millis, Offset};
use crate::kafka::settings::Settings;
use crate::kafka::sink::Sink;

impl Controller {
    /// Fences the brokers whose sessions have expired, oldest first, committing each change before
    /// the next (`ReplicationControlManager.maybeFenceOneStaleBroker`). Call it every eighth of
    /// `broker.session.timeout.ms` (`QuorumController.maybeFenceStaleBrokerPeriodNs`).
    pub fn check_sessions<S: Sink>(&mut self, context: &Context<'_>, sink: &mut S) {
        while let Some(broker) = self.oldest_expired_broker(context.settings, context.now) {
            let fenced = self.act(context, sink, |controller, step| {
                controller.expire_session(step, broker)
            });
            // A stopped controller fences nobody, so the loop would never end.
            if fenced.is_none() {
                return;
            }
        }
    }

    pub(super) fn expire_session<S: Sink>(&mut self, step: &mut Step<'_, S>, broker: BrokerId) {
        let last = self.brokers.get(&broker).map(|r| r.last_contact);
        let cause = Cause::of(Rule::SessionExpired)
            .number(Quantity::LastContact(broker), last)
            .number(Quantity::Waited, step.now.since(last.unwrap_or(step.now)))
            .number(Quantity::SessionTimeout, step.settings.session_timeout);
        self.fence_now(step, broker, true, cause);
    }

    pub(super) fn oldest_expired_broker(
        &self,
        settings: &Settings,
        now: Millis,
    ) -> Option<BrokerId> {
        self.brokers
            .iter()
            .filter(|(_, r)| {
                r.has_session() && now.since(r.last_contact) > settings.session_timeout
            })
            .min_by_key(|(id, r)| (r.last_contact, **id))
            .map(|(id, _)| *id)
    }

    /// Fences a broker at a scenario script's request. The broker stays fenced until
    /// [`Controller::unfence`] or a restart.
    pub fn fence<S: Sink>(
        &mut self,
        context: &Context<'_>,
        broker: BrokerId,
        sink: &mut S,
    ) -> Result<(), KafkaError> {
        if !self.brokers.contains_key(&broker) {
            return Err(KafkaError::BrokerIdNotRegistered);
        }
        self.act(context, sink, |controller, step| {
            controller.fence_and_keep_fenced(step, broker)
        })
        .ok_or(KafkaError::RequestTimedOut)
    }

    pub(super) fn fence_and_keep_fenced<S: Sink>(
        &mut self,
        step: &mut Step<'_, S>,
        broker: BrokerId,
    ) {
        if let Some(registration) = self.brokers.get_mut(&broker) {
            registration.kept_fenced = true;
        }
        // A script's fencing is reported as an expired session.
        self.fence_now(step, broker, true, Cause::of(Rule::Script));
    }

    /// Allows the broker's next heartbeat to unfence it.
    pub fn unfence(&mut self, broker: BrokerId) -> Result<(), KafkaError> {
        let registration = self
            .brokers
            .get_mut(&broker)
            .ok_or(KafkaError::BrokerIdNotRegistered)?;
        registration.kept_fenced = false;
        Ok(())
    }

    /// Fences a broker, removes it from the ISR and replaces it as leader (`handleBrokerFenced`).
    ///
    /// Fencing a fenced broker holds another election if it is still the last ISR member. That is
    /// reported only if it changes the partition.
    pub(super) fn fence_now<S: Sink>(
        &mut self,
        step: &mut Step<'_, S>,
        broker: BrokerId,
        session_expired: bool,
        cause: Cause,
    ) -> Option<EventId> {
        let registration = self.brokers.get_mut(&broker)?;
        registration.controlled_shutdown_offset = None;
        if session_expired {
            registration.is_tracked = false;
        }
        let was_fenced = core::mem::replace(&mut registration.fenced, true);
        if was_fenced && (step.zookeeper() || self.removal_from_isr(step, broker).is_none()) {
            return None;
        }

        let trigger = step.sink.event(|| {
            let kind = EventKind::BrokerFenced {
                broker,
                session_expired,
            };
            (kind, cause)
        });

        let reason = if session_expired {
            ChangeReason::SessionExpired(broker)
        } else {
            ChangeReason::ControlledShutdown(broker)
        };
        if step.zookeeper() {
            self.zookeeper_broker_failed(step, broker, reason, trigger);
        } else {
            self.remove_from_isr(step, broker, because(reason, Rule::Fence, trigger));
        }
        self.advance_offset();
        trigger
    }

    /// Unfences a broker and holds an election if there is no leader (`handleBrokerUnfenced`).
    /// Unfencing does not restore ISR membership.
    pub(super) fn unfence_now<S: Sink>(
        &mut self,
        step: &mut Step<'_, S>,
        broker: BrokerId,
        cause: Cause,
    ) -> Result<(), KafkaError> {
        // A broker reports a new log directory just after it is unfenced, and that report triggers
        // no election (`ReplicationControlManager.handleAssignReplicasToDirs`, `kafka-rules.md` 5.4).
        let exclusions = Exclusions {
            unfenced: Some(broker),
            new_disk: self.new_disks.contains(broker).then_some(broker),
            ..Exclusions::default()
        };
        let election = match self.partition.leader {
            Some(_) => None,
            None => self.leader_and_isr_update(step, exclusions),
        };
        self.check_winner(election.as_ref())?;

        self.update_registration(broker, |r| r.fenced = false);
        self.new_disks.remove(broker);
        self.advance_offset();

        let skipped_for_new_disk = self.stays_leaderless_for_new_disk(step, exclusions);
        let cause = if skipped_for_new_disk {
            cause.number(Quantity::Leo(broker), Offset(0))
        } else {
            cause
        };

        let trigger = step.sink.event(|| {
            (
                EventKind::BrokerUnfenced {
                    broker,
                    skipped_for_new_disk,
                },
                cause,
            )
        });
        let why = because(ChangeReason::Unfenced(broker), Rule::Unfence, trigger);
        self.commit(step, election, why);
        Ok(())
    }

    /// Whether the partition stays leaderless only because the broker in `exclusions.new_disk` had
    /// its disk replaced.
    fn stays_leaderless_for_new_disk<S>(&self, step: &Step<'_, S>, exclusions: Exclusions) -> bool {
        let elects = |exclusions| {
            self.leader_and_isr_update(step, exclusions)
                .is_some_and(|built| built.change.leader.flatten().is_some())
        };
        exclusions.new_disk.is_some() && elects(Exclusions::default()) && !elects(exclusions)
    }

    /// Marks a broker as shutting down, removes it from the ISR and replaces it as leader
    /// (`handleBrokerInControlledShutdown`).
    pub(super) fn enter_controlled_shutdown<S: Sink>(
        &mut self,
        step: &mut Step<'_, S>,
        broker: BrokerId,
    ) {
        let Some(registration) = self.brokers.get_mut(&broker) else {
            return;
        };

        registration.in_controlled_shutdown = true;
        self.advance_offset();
        let leader = self.partition.leader;
        let trigger = step.sink.event(|| {
            let cause = Cause::of(Rule::ControlledShutdown).number(Quantity::Leader, leader);
            (EventKind::ControlledShutdownBegan { broker }, cause)
        });

        let reason = ChangeReason::ControlledShutdown(broker);
        let why = because(reason, Rule::ControlledShutdown, trigger);
        self.remove_from_isr(step, broker, why);

        // The broker may stop once all active brokers have applied these records
        // (`QuorumController`'s processBatchEndOffset).
        let written = self.offset;
        if let Some(registration) = self.brokers.get_mut(&broker) {
            registration
                .controlled_shutdown_offset
                .get_or_insert(written);
        }
    }

    /// Puts a broker into controlled shutdown, as a leader's heartbeat with `wantShutDown` does.
    pub fn begin_controlled_shutdown<S: Sink>(
        &mut self,
        context: &Context<'_>,
        broker: BrokerId,
        sink: &mut S,
    ) {
        self.act(context, sink, |controller, step| {
            controller.enter_controlled_shutdown(step, broker);
        });
    }

    pub(super) fn remove_from_isr<S: Sink>(
        &mut self,
        step: &mut Step<'_, S>,
        broker: BrokerId,
        why: super::ChangeCause,
    ) {
        self.commit(step, self.removal_from_isr(step, broker), why);
    }

    /// Builds the change that removes a broker from the ISR, if it is a member.
    fn removal_from_isr<S>(&self, step: &Step<'_, S>, broker: BrokerId) -> Option<BuiltChange> {
        if !self.partition.isr.contains(broker) {
            return None;
        }
        let exclusions = Exclusions {
            remove: Some(broker),
            ..Exclusions::default()
        };
        self.leader_and_isr_update(step, exclusions)
    }
}
