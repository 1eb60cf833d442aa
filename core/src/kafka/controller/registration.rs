//! Broker registration and unclean shutdown detection (`kafka-rules.md` 5.3).

use super::{Controller, Registration, Step, because};
use crate::kafka::cause::{Cause, Quantity, Rule};
use crate::kafka::context::Context;
use crate::kafka::error::KafkaError;
use crate::kafka::event::{ChangeReason, EventKind};
use crate::kafka::ids::{BrokerEpoch, BrokerId, EventId, MetadataOffset, Millis};
use crate::kafka::message::{RegistrationRequest, RegistrationResponse};
use crate::kafka::release::Feature;
use crate::kafka::settings::Settings;
use crate::kafka::sink::Sink;

impl Controller {
    /// Whether the broker has a session, and has made contact within `broker.session.timeout.ms`
    /// (`BrokerHeartbeatManager.hasValidSession`).
    pub fn has_valid_session(&self, settings: &Settings, now: Millis, broker: BrokerId) -> bool {
        self.brokers.get(&broker).is_some_and(|registration| {
            let since_contact = now.since(registration.last_contact);
            registration.has_session() && since_contact <= settings.session_timeout
        })
    }

    /// Registers a broker (`ClusterControlManager.registerBroker`). A restarted broker is rejected
    /// while its previous session is valid. With KRaft, a newly registered broker stays fenced
    /// until a heartbeat shows that its metadata has caught up.
    pub(super) fn register<S: Sink>(
        &mut self,
        step: &mut Step<'_, S>,
        request: &RegistrationRequest,
    ) -> RegistrationResponse {
        let broker = request.broker;
        let existing = self.brokers.get(&broker).cloned();
        let same_process = existing
            .as_ref()
            .filter(|r| r.incarnation == request.incarnation);
        if let Some(old) = &existing
            && same_process.is_none()
            && self.has_valid_session(step.settings, step.now, broker)
        {
            return refuse_duplicate(step, broker, old);
        }

        let stored_epoch = existing.as_ref().map(|r| r.epoch);
        let clean = stored_epoch.is_some() && request.previous_broker_epoch == stored_epoch;
        if same_process.is_none() && self.revokes_eligibility(step, clean) {
            let (built, _) = self.removal_from_isr_and_elr(step, broker);
            if let Err(error) = self.check_winner(built.as_ref()) {
                return refuse(step, broker, error, Cause::of(Rule::WinnerHasNoReplica));
            }
        }

        let epoch = match same_process {
            Some(old) if step.kraft_has(Feature::RegistrationKeepsEpoch) => old.epoch,
            _ => BrokerEpoch(self.offset.0.saturating_add(1)),
        };
        let last_contact = match same_process {
            Some(old) if step.kraft_has(Feature::FencedBrokerKeepsSession) => old.last_contact,
            _ => step.now,
        };
        // A process that registers again keeps its session, and its fencing and shutdown state.
        let registration = Registration {
            epoch,
            incarnation: request.incarnation,
            fenced: same_process.map_or(!step.zookeeper(), |r| r.fenced),
            in_controlled_shutdown: same_process.is_some_and(|r| r.in_controlled_shutdown),
            controlled_shutdown_offset: None,
            metadata_offset: MetadataOffset(0),
            registered_at: MetadataOffset(epoch.0),
            last_contact,
            is_tracked: same_process.is_some_and(|r| r.is_tracked),
            kept_fenced: same_process.is_some_and(|r| r.kept_fenced),
        };

        let trigger = step.sink.event(|| {
            let kind = EventKind::BrokerRegistered {
                broker,
                epoch,
                clean,
            };
            let cause = Cause::of(Rule::Registration)
                .number(Quantity::BrokerEpoch(broker), stored_epoch)
                .number(Quantity::RequestEpoch, request.previous_broker_epoch);
            (kind, cause)
        });

        let new_incarnation = same_process.is_none();
        self.brokers.insert(broker, registration);
        if step.zookeeper() {
            self.zookeeper_broker_started(
                step,
                broker,
                Cause::of(Rule::Registration).after(trigger),
            );
        } else if new_incarnation {
            self.shutdown_detected(step, broker, clean, trigger);
        }

        self.advance_offset();
        // The registration record comes after the partition changes that it caused.
        if let Some(registration) = self.brokers.get_mut(&broker) {
            registration.registered_at = self.offset;
        }
        RegistrationResponse { result: Ok(epoch) }
    }

    /// Removes a restarted broker from the ISR, and also from the ELR if its shutdown was unclean
    /// (`ReplicationControlManager.handleBrokerShutdown`).
    pub(super) fn shutdown_detected<S: Sink>(
        &mut self,
        step: &mut Step<'_, S>,
        broker: BrokerId,
        clean: bool,
        trigger: Option<EventId>,
    ) {
        let reason = ChangeReason::Registered { broker, clean };
        let why = because(reason, Rule::ShutdownDetection, trigger);
        if self.revokes_eligibility(step, clean) {
            self.leave_isr_and_elr(step, broker, why);
        } else {
            self.remove_from_isr(step, broker, why);
        }
    }

    /// Whether a broker that registers after such a shutdown leaves the ELR.
    fn revokes_eligibility<S>(&self, step: &Step<'_, S>, clean: bool) -> bool {
        self.elr_enabled && !clean && step.rules.unclean_registration_leaves_elr
    }

    /// Applies the partition change for a clean or unclean shutdown without registering the broker.
    pub fn detect_shutdown<S: Sink>(
        &mut self,
        context: &Context<'_>,
        broker: BrokerId,
        clean: bool,
        sink: &mut S,
    ) {
        self.act(context, sink, |controller, step| {
            controller.shutdown_detected(step, broker, clean, None);
        });
    }
}

fn refuse_duplicate<S: Sink>(
    step: &mut Step<'_, S>,
    broker: BrokerId,
    old: &Registration,
) -> RegistrationResponse {
    let error = if step.zookeeper() {
        KafkaError::NodeExists
    } else {
        KafkaError::DuplicateBrokerRegistration
    };
    let cause = Cause::of(Rule::DuplicateRegistration)
        .number(Quantity::BrokerEpoch(broker), old.epoch)
        .number(Quantity::LastContact(broker), old.last_contact)
        .number(Quantity::Waited, step.now.since(old.last_contact))
        .number(Quantity::SessionTimeout, step.settings.session_timeout);
    refuse(step, broker, error, cause)
}

fn refuse<S: Sink>(
    step: &mut Step<'_, S>,
    broker: BrokerId,
    error: KafkaError,
    cause: Cause,
) -> RegistrationResponse {
    step.sink
        .event(|| (EventKind::RegistrationRefused { broker, error }, cause));
    RegistrationResponse { result: Err(error) }
}
