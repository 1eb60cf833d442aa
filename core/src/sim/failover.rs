//! Stops and starts the controller, and runs the election that follows the loss of KRaft's active
//! controller.

use super::agenda::Due;
use super::event_log::Recorder;
use super::simulation::Simulation;
use crate::kafka::cause::{Cause, Quantity, Rule};
use crate::kafka::event::EventKind;
use crate::kafka::ids::{EventId, Millis};
use crate::kafka::message::Node;
use crate::scenario::value::{SkipReason, StepOutcome};

/// The time from the loss of the active controller until another voter takes over: Kafka's default
/// `controller.quorum.fetch.timeout.ms`.
pub const QUORUM_FETCH_TIMEOUT: Millis = Millis(2_000);

/// The delay before brokers reach a restarted or newly elected controller
/// (`reconnect.backoff.max.ms`). On a real cluster, a pending ISR proposal was still undecided 0.8
/// s after a restart.
const RECONNECT_BACKOFF_MAX: Millis = Millis(1_000);

/// A pending election of the active controller.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PendingControllerElection {
    pub ends: Millis,
    /// Whether `Action::CancelFailover` can cancel the election. False once another failover
    /// begins during it.
    pub is_reversible: bool,
    /// The `ControllerStopped` event that began the election.
    trigger: EventId,
}

impl Simulation {
    /// Stops the controller until a step starts it. During a failover, this cancels the election.
    pub(super) fn kill_controller(&mut self, recorder: &mut Recorder) -> StepOutcome {
        if self.cluster.controller.running {
            self.stop_controller(recorder);
        } else if self.failover.take().is_none() {
            return StepOutcome::Impossible(SkipReason::ControllerDown);
        }
        StepOutcome::Done
    }

    pub(super) fn start_controller(
        &mut self,
        step: EventId,
        recorder: &mut Recorder,
    ) -> StepOutcome {
        if self.cluster.controller.running {
            return StepOutcome::Impossible(SkipReason::ControllerRunning);
        }
        recorder.report(
            EventKind::ControllerStarted { elected: false },
            Rule::Script,
        );
        self.activate_controller(step, recorder);
        StepOutcome::Done
    }

    pub(super) fn begin_failover(&mut self, recorder: &mut Recorder) -> StepOutcome {
        if self.cluster.controller.running {
            let trigger = self.stop_controller(recorder);
            let ends = self.now.plus(QUORUM_FETCH_TIMEOUT);
            self.failover = Some(PendingControllerElection {
                ends,
                is_reversible: true,
                trigger,
            });
            self.agenda.add(ends, Due::ControllerElection);
        } else if let Some(failover) = &mut self.failover {
            failover.is_reversible = false;
        } else {
            return StepOutcome::Impossible(SkipReason::ControllerDown);
        }
        StepOutcome::Done
    }

    /// Cancels a pending election, if it is reversible. The previous controller resumes without
    /// resetting the brokers' session timers.
    pub(super) fn cancel_failover(
        &mut self,
        step: EventId,
        recorder: &mut Recorder,
    ) -> StepOutcome {
        if self
            .failover
            .take_if(|failover| failover.is_reversible)
            .is_some()
        {
            recorder.report(
                EventKind::ControllerStarted { elected: false },
                Rule::Script,
            );
            self.cluster.controller.running = true;
            self.on_controller(step, recorder, |controller, _, out| controller.publish(out));
        }
        StepOutcome::Done
    }

    pub(super) fn finish_failover_if_due(&mut self, recorder: &mut Recorder) {
        let Some(failover) = self.failover.filter(|failover| failover.ends <= self.now) else {
            return;
        };

        recorder.begin(self.now, None);
        let cause = Cause::of(Rule::Script)
            .after(Some(failover.trigger))
            .number(Quantity::Waited, QUORUM_FETCH_TIMEOUT);
        let elected = recorder.event(EventKind::ControllerStarted { elected: true }, cause);
        self.activate_controller(elected, recorder);
    }

    fn stop_controller(&mut self, recorder: &mut Recorder) -> EventId {
        let event = recorder.report(EventKind::ControllerStopped, Rule::Script);
        self.cluster.controller.stop();
        self.node_died(Node::Controller);
        event
    }

    fn activate_controller(&mut self, trigger: EventId, recorder: &mut Recorder) {
        self.failover = None;
        self.controller_found_at = self.now.plus(RECONNECT_BACKOFF_MAX);
        self.on_controller(trigger, recorder, |controller, context, out| {
            controller.restart(context.now);
            controller.publish(out);
        });
    }
}
