//! With ZooKeeper, the controller runs on a broker. While no broker can take that role, sessions
//! still expire, but nothing changes the leader or the ISR (`docs/kafka-rules.md`, section 5.8).

use super::event_log::Recorder;
use super::simulation::Simulation;
use crate::kafka::broker::{Broker, Process};
use crate::kafka::cluster::Input;
use crate::kafka::error::KafkaError;
use crate::kafka::ids::EventId;
use crate::kafka::rules::ControllerKind;
use crate::kafka::sink::Timer;
use crate::scenario::value::{Action, ConfigChange, StepOutcome};

impl Simulation {
    /// Whether ZooKeeper is running, but no broker can act as the controller. Always false under
    /// KRaft.
    pub(super) fn is_controller_vacant(&self) -> bool {
        let controller = &self.cluster.controller;
        let can_control = |broker: &Broker| {
            matches!(broker.process, Process::Running | Process::ShuttingDown)
                && controller.is_active(broker.id)
                && !self.is_unresponsive(broker.id)
                && self.reaches_controller(broker.id)
        };
        self.cluster.settings.rules.controller == ControllerKind::ZooKeeper
            && controller.running
            && !self.cluster.brokers.iter().any(can_control)
    }

    /// Fires a controller timer while no broker is the controller. Only the session check has an
    /// effect; any other timer is just rescheduled.
    pub(super) fn fire_timer_without_controller(&mut self, timer: Timer, recorder: &mut Recorder) {
        if timer == Timer::SessionCheck {
            self.with_outputs(recorder, None, |simulation, outputs| {
                simulation.has_unhandled_session_ends |=
                    simulation
                        .cluster
                        .with_controller(simulation.now, |zookeeper, context| {
                            zookeeper.expire_sessions_without_controller(context, outputs)
                        });
            });
        }

        // Mark the controller as stopped for this call, so that it only reschedules the timer.
        self.cluster.controller.running = false;
        self.input(recorder, None, &Input::Timer(timer));
        self.cluster.controller.running = true;
    }

    /// Performs an admin step while no broker is the controller. Returns `None` if the caller
    /// should perform it as usual.
    pub(super) fn perform_without_controller(
        &mut self,
        action: &Action,
        event: EventId,
        recorder: &mut Recorder,
    ) -> Option<StepOutcome> {
        match *action {
            Action::Elect(_) | Action::Reassign(_) | Action::CancelReassignment => {
                return Some(StepOutcome::Error(KafkaError::RequestTimedOut));
            }
            Action::Fence(broker) => {
                self.has_unhandled_session_ends = true;
                self.on_controller(event, recorder, |zookeeper, context, out| {
                    zookeeper.fence_without_controller(context, broker, out)
                });
            }
            Action::SetConfig(ConfigChange::UncleanLeaderElection(value)) => {
                self.on_controller(event, recorder, |zookeeper, context, out| {
                    zookeeper.set_unclean_election_without_controller(context, value, out)
                });
            }
            _ => return None,
        }
        Some(StepOutcome::Done)
    }

    /// Catches up once a broker is the controller again: brokers whose ZooKeeper sessions ended in
    /// the meantime leave the ISR. Before Kafka 2.3, they leave only if some replica can be
    /// elected. Any controller also catches up with a start section that has no running leader.
    pub(super) fn handle_ended_sessions(&mut self, recorder: &mut Recorder) {
        if !(self.has_unhandled_session_ends || self.awaits_first_election)
            || !self.cluster.controller.running
            || self.is_controller_vacant()
        {
            return;
        }

        let sessions_ended = std::mem::take(&mut self.has_unhandled_session_ends);
        let is_first = std::mem::take(&mut self.awaits_first_election);
        let trigger = recorder.trigger().filter(|_| sessions_ended);
        self.with_outputs(recorder, trigger, |simulation, outputs| {
            let cluster = &mut simulation.cluster;
            cluster.with_controller(simulation.now, |controller, context| {
                if sessions_ended {
                    controller.remove_absent_brokers_from_isr(context, outputs);
                }
                if is_first {
                    controller.elect_first_leader(context, outputs);
                }
            });
        });
    }
}
