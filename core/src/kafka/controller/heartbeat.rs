//! Heartbeat handling: the broker state machine (`BrokerHeartbeatManager.calculateNextBrokerState`)
//! and its effects.

use super::{Controller, Registration, Step};
use crate::kafka::cause::{Cause, Quantity, Rule};
use crate::kafka::error::KafkaError;
use crate::kafka::ids::{BrokerId, MetadataOffset};
use crate::kafka::message::{HeartbeatRequest, HeartbeatResponse};
use crate::kafka::release::Feature;
use crate::kafka::sink::Sink;

/// A broker's state as the controller sees it (`BrokerControlState`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum BrokerState {
    /// The broker cannot lead or join the ISR.
    Fenced,
    /// The broker may lead and join the ISR.
    Unfenced,
    /// The broker is handing over its leaderships before it stops.
    ControlledShutdown,
    /// The broker may stop. It counts as fenced.
    ShutdownNow,
}

impl BrokerState {
    /// The state's name in Kafka.
    pub fn name(self) -> &'static str {
        match self {
            BrokerState::Fenced => "FENCED",
            BrokerState::Unfenced => "UNFENCED",
            BrokerState::ControlledShutdown => "CONTROLLED_SHUTDOWN",
            BrokerState::ShutdownNow => "SHUTDOWN_NOW",
        }
    }

    /// Whether a broker in this state is fenced.
    pub fn fenced(self) -> bool {
        matches!(self, BrokerState::Fenced | BrokerState::ShutdownNow)
    }
}

impl Controller {
    /// The state of a registered broker (`currentBrokerState`).
    pub fn broker_state(&self, broker: BrokerId) -> Option<BrokerState> {
        let registration = self.brokers.get(&broker)?;
        Some(if registration.controlled_shutdown_offset.is_some() {
            BrokerState::ControlledShutdown
        } else if registration.fenced {
            BrokerState::Fenced
        } else {
            BrokerState::Unfenced
        })
    }

    /// The lowest metadata offset among the active brokers, if there are any.
    pub fn lowest_active_offset(&self) -> Option<MetadataOffset> {
        self.brokers
            .values()
            .filter(|r| !r.fenced && r.controlled_shutdown_offset.is_none())
            .map(|r| r.metadata_offset)
            .min()
    }

    /// The state of a registered broker after this heartbeat (`calculateNextBrokerState`).
    pub fn next_broker_state(
        &self,
        request: &HeartbeatRequest,
        leads: bool,
    ) -> Option<BrokerState> {
        let registration = self.brokers.get(&request.broker)?;
        let caught_up = request.metadata_offset >= registration.registered_at;
        let stays_fenced = request.want_fence || registration.kept_fenced || !caught_up;
        Some(match self.broker_state(request.broker)? {
            BrokerState::Fenced if request.want_shut_down => BrokerState::ShutdownNow,
            BrokerState::Fenced if stays_fenced => BrokerState::Fenced,
            BrokerState::Fenced => BrokerState::Unfenced,
            BrokerState::Unfenced if request.want_shut_down && (request.want_fence || !leads) => {
                BrokerState::ShutdownNow
            }
            BrokerState::Unfenced if request.want_shut_down => BrokerState::ControlledShutdown,
            BrokerState::Unfenced if request.want_fence => BrokerState::Fenced,
            BrokerState::Unfenced => BrokerState::Unfenced,
            BrokerState::ControlledShutdown if leads => BrokerState::ControlledShutdown,
            BrokerState::ControlledShutdown => {
                // Every active broker must first learn that this one no longer leads.
                let waits = self
                    .lowest_active_offset()
                    .is_some_and(|lowest| registration.controlled_shutdown_offset > Some(lowest));
                if waits {
                    BrokerState::ControlledShutdown
                } else {
                    BrokerState::ShutdownNow
                }
            }
            BrokerState::ShutdownNow => BrokerState::ShutdownNow,
        })
    }

    /// Handles a heartbeat (`ReplicationControlManager.processBrokerHeartbeat`).
    pub(super) fn heartbeat<S: Sink>(
        &mut self,
        step: &mut Step<'_, S>,
        request: &HeartbeatRequest,
    ) -> HeartbeatResponse {
        let broker = request.broker;
        let has_current_epoch = self
            .brokers
            .get(&broker)
            .is_some_and(|r| r.epoch == request.broker_epoch);
        let leads = self.partition.leader == Some(broker);
        let state = self.broker_state(broker);
        let (current, next) = match state.zip(self.next_broker_state(request, leads)) {
            Some(transition) if has_current_epoch => transition,
            _ => {
                return rejection(
                    step.settings
                        .release
                        .error_for(KafkaError::StaleBrokerEpoch),
                );
            }
        };

        self.update_registration(broker, |r| {
            r.last_contact = r.last_contact.max(step.now);
            r.is_tracked = step.kraft_has(Feature::FencedBrokerKeepsSession);
        });
        let next = if step.zookeeper() {
            self.zookeeper_heartbeat(step, request)
        } else if let Err(error) = self.change_broker_state(step, request, current, next) {
            return rejection(error);
        } else {
            next
        };

        // Applying the record that unfences a broker overwrites the offset that it just reported.
        let is_offset_reset = (current, next) == (BrokerState::Fenced, BrokerState::Unfenced)
            && step.kraft_has(Feature::UnfencingResetsOffset);
        self.update_registration(broker, |r| {
            r.metadata_offset = if is_offset_reset {
                MetadataOffset(0)
            } else {
                request.metadata_offset
            };
            if next.fenced() {
                r.controlled_shutdown_offset = None;
            }
        });
        HeartbeatResponse {
            error: None,
            is_fenced: next.fenced(),
            should_shut_down: next == BrokerState::ShutdownNow,
        }
    }

    fn change_broker_state<S: Sink>(
        &mut self,
        step: &mut Step<'_, S>,
        request: &HeartbeatRequest,
        current: BrokerState,
        next: BrokerState,
    ) -> Result<(), KafkaError> {
        if current == next {
            return Ok(());
        }
        let broker = request.broker;
        match next {
            BrokerState::Unfenced => {
                let cause = Cause::of(Rule::Unfence)
                    .number(Quantity::BrokerEpoch(broker), request.broker_epoch);
                self.unfence_now(step, broker, cause)?;
            }
            BrokerState::ControlledShutdown => self.enter_controlled_shutdown(step, broker),
            BrokerState::Fenced => {
                self.fence_now(step, broker, false, Cause::of(Rule::Fence));
            }
            BrokerState::ShutdownNow => {
                self.fence_now(step, broker, false, Cause::of(Rule::ShutdownNow));
            }
        }
        Ok(())
    }

    pub(super) fn update_registration(
        &mut self,
        broker: BrokerId,
        change: impl FnOnce(&mut Registration),
    ) {
        if let Some(registration) = self.brokers.get_mut(&broker) {
            change(registration);
        }
    }
}

fn rejection(error: KafkaError) -> HeartbeatResponse {
    HeartbeatResponse {
        error: Some(error),
        is_fenced: true,
        should_shut_down: false,
    }
}
