//! Schedules and executes script steps, and detects when a long-running step completes.
//!
//! Each follower has a gate in the network, which can hold its fetch requests back. `pause-fetch`
//! closes it, and `fetch` lets a number of round trips ("rounds") through.

use super::event_log::Recorder;
use super::progress::ActiveStep;
use super::simulation::{Outputs, Simulation};
use crate::kafka::broker::{Broker, Process};
use crate::kafka::cause::Rule;
use crate::kafka::context::Context;
use crate::kafka::controller::Controller;
use crate::kafka::event::{EventKind, LinkState};
use crate::kafka::ids::{BrokerId, EventId, Millis};
use crate::kafka::message::Node;
use crate::kafka::producer::CallState;
use crate::kafka::settings::{FetchMode, ProducerMetadata};
use crate::scenario::value::{AWAIT_LIMIT, Action, SkipReason, StepOutcome, When};

/// The time that a script's `fetch` step allows for each round trip. It exceeds one fetch back-off
/// plus one fetch wait.
const ROUND_LIMIT: Millis = Millis(10_000);

/// The longest time that a step may stay in progress.
fn time_limit(action: &Action) -> Millis {
    match action {
        Action::Wait(time) => *time,
        Action::Fetch { rounds, .. } => Millis(
            ROUND_LIMIT
                .0
                .saturating_mul(u64::from(*rounds).max(1))
                .min(AWAIT_LIMIT.0),
        ),
        _ => AWAIT_LIMIT,
    }
}

impl Simulation {
    /// Returns when the script's next step is due, or `None` if there is none or it must wait for
    /// the step in progress.
    pub(super) fn next_step_at(&self, recorder: &Recorder) -> Option<Millis> {
        let step = self.scenario.steps.get(self.progress.next)?;
        match step.when {
            When::At(at) => Some(at.max(self.now)),
            _ if self.progress.active.is_some() => None,
            When::After(wait) => Some(self.progress.done_at.plus(wait).max(self.now)),
            When::Settled if self.progress.next == 0 => Some(self.now),
            When::Settled => {
                // A cluster under traffic is never quiet, so only the partition has to settle.
                let last_change = if self.next_traffic_at().is_some() {
                    recorder.last_partition_change
                } else {
                    recorder.last_significant
                };
                let quiet_since = self.progress.done_at.max(last_change);
                let settled = quiet_since.plus(self.cluster.settings.settle);
                // Limit the wait, because the cluster may never settle. The extra millisecond lets
                // events at the limit happen before the step: a send with the default
                // `delivery.timeout.ms` expires exactly then.
                let limit = self.progress.done_at.plus(AWAIT_LIMIT).plus(Millis(1));
                Some(settled.min(limit).max(self.now))
            }
        }
    }

    /// Completes the step in progress if it is done or has timed out.
    pub(super) fn finish_active(&mut self, recorder: &mut Recorder) {
        let Some(active) = self.progress.active.clone() else {
            return;
        };
        let Some(step) = self.scenario.steps.get(active.step) else {
            return;
        };
        let action = step.action.clone();

        // Time jumps from input to input, so the step times out once no input is due by its
        // deadline.
        let next_at = self.agenda.next_at().unwrap_or(Millis(u64::MAX));
        let done = self.is_done(&action);
        let timed_out = next_at > active.deadline
            && self
                .next_traffic_at()
                .is_none_or(|at| at >= active.deadline);
        if !done && !timed_out {
            return;
        }

        let at = if done { self.now } else { active.deadline };
        let outcome = match action {
            Action::Wait(_) => StepOutcome::Done,
            Action::Start { broker, .. } if !self.cluster.is_up(Node::Broker(broker)) => {
                StepOutcome::Impossible(SkipReason::RegistrationFailed)
            }
            _ if done => StepOutcome::Done,
            _ => StepOutcome::NeverHappened,
        };

        self.progress.active = None;
        self.progress.done_at = at;
        self.now = self.now.max(at);
        self.restore_fetch_gate(&action);
        recorder.step_done(active.step, at, outcome);
    }

    /// Returns a follower to its usual fetch behaviour after a `fetch` or `catch-up` step ends.
    fn restore_fetch_gate(&mut self, action: &Action) {
        match action {
            Action::Fetch { broker, .. } => {
                if let Some(gate) = self.network.gates.get_mut(broker) {
                    gate.rounds = 0;
                    gate.lose_responses = false;
                }
            }
            Action::CatchUp(broker) => {
                let manual = self.cluster.settings.fetch_mode == FetchMode::Manual;
                if let Some(gate) = self.network.gates.get_mut(broker) {
                    gate.held = manual;
                }
            }
            _ => {}
        }
    }

    /// Whether a waiting step such as `await-isr` has reached the condition that it waits for.
    fn is_done(&self, action: &Action) -> bool {
        let controller = &self.cluster.controller;
        let fenced = |broker: &BrokerId| controller.brokers.get(broker).is_none_or(|r| r.fenced);
        let process = |broker: &BrokerId| self.cluster.broker(*broker).map(|b| b.process);
        match action {
            Action::Fetch { broker, .. } => self
                .network
                .gates
                .get(broker)
                .is_none_or(|g| g.rounds == 0 && g.in_round.is_none()),
            Action::CatchUp(broker) => {
                let leo = self.cluster.broker(*broker).map(Broker::leo);
                leo.is_some() && leo == self.cluster.leader_leo()
            }
            Action::Stop(broker) => process(broker) == Some(Process::Down),
            Action::Start { broker, wait, .. } => {
                !wait
                    || process(broker) == Some(Process::Down)
                    || (process(broker) == Some(Process::Running) && !fenced(broker))
            }
            Action::AwaitFenced(broker) => fenced(broker),
            Action::AwaitUnfenced(broker) => !fenced(broker),
            Action::AwaitIsr(isr) => controller.partition.isr == *isr,
            Action::AwaitAck(id) => self.progress.named.get(id).is_none_or(|send| {
                self.cluster
                    .producer
                    .calls
                    .get(send.0 as usize)
                    .is_none_or(|c| matches!(c.state, CallState::Done(_)))
            }),
            Action::Wait(_) => false,
            _ => true,
        }
    }

    /// Starts the script's next step.
    pub(super) fn begin_step(&mut self, recorder: &mut Recorder) {
        let index = self.progress.next;
        let scenario = std::sync::Arc::clone(&self.scenario);
        let Some(step) = scenario.steps.get(index) else {
            return;
        };

        if let Some(active) = self.progress.active.take() {
            // A step scheduled for a fixed time (`at 5s ...`) interrupts the step in progress.
            let action = scenario.steps.get(active.step).map(|s| s.action.clone());
            if let Some(action) = action {
                self.restore_fetch_gate(&action);
            }
            recorder.step_done(active.step, self.now, StepOutcome::NeverHappened);
        }

        self.progress.next = index + 1;
        recorder.begin(self.now, None);
        let kind = EventKind::Step {
            step: u32::try_from(index).unwrap_or(u32::MAX),
        };
        let event = recorder.report(kind, Rule::Script);
        recorder.step_began(index, self.now, event);

        let outcome = self.perform(index, &step.action, event, recorder);
        self.progress.done_at = self.now;

        // `Done` from `perform` means only that the step began. It may still have to wait.
        if outcome == StepOutcome::Done && !self.is_done(&step.action) {
            self.progress.active = Some(ActiveStep {
                step: index,

                deadline: self.now.plus(time_limit(&step.action)),
            });
        } else {
            recorder.step_done(index, self.now, outcome);
        }
    }

    fn perform(
        &mut self,
        index: usize,
        action: &Action,
        event: EventId,
        recorder: &mut Recorder,
    ) -> StepOutcome {
        if let Some(reason) = self.obstacle(action) {
            return StepOutcome::Impossible(reason);
        }
        match action {
            Action::Traffic(traffic) => {
                self.start_traffic(*traffic, event);
                StepOutcome::Done
            }
            Action::Produce(produce) => self.perform_produce(produce, event, recorder),
            Action::Fetch {
                broker,
                rounds,
                lose_response,
            } => {
                if let Some(gate) = self.network.gates.get_mut(broker) {
                    gate.rounds = *rounds;
                    gate.lose_responses = *lose_response;
                }
                self.pass_rounds(*broker);
                StepOutcome::Done
            }
            Action::PauseFetch(broker) => self.set_fetch_paused(*broker, true, recorder),
            Action::ResumeFetch(broker) | Action::CatchUp(broker) => {
                self.set_fetch_paused(*broker, false, recorder)
            }
            Action::SlowFetch { broker, delay } => {
                self.cluster
                    .with_broker(self.now, *broker, |b, _| b.fetch_delay = *delay);
                StepOutcome::Done
            }
            Action::LimitFetch { broker, records } => {
                self.cluster
                    .with_broker(self.now, *broker, |b, _| b.fetch_limit = *records);
                StepOutcome::Done
            }
            Action::Stop(_)
            | Action::Kill(_)
            | Action::PowerLoss { .. }
            | Action::Start { .. }
            | Action::Bounce { .. } => self.perform_process(action, event, recorder),
            Action::KillController => self.kill_controller(recorder),
            Action::StartController => self.start_controller(event, recorder),
            Action::ControllerFailover => self.begin_failover(recorder),
            Action::CancelFailover => self.cancel_failover(event, recorder),
            Action::Consume { .. } | Action::ListOffset { .. } | Action::EpochEnd { .. } => {
                self.perform_query(index, action, recorder)
            }
            Action::TransactionBegin => self.begin_transaction(recorder),
            Action::TransactionEnd { commit } => self.end_transaction(*commit, index),
            Action::RestartConsumer { offset, epoch } => {
                self.restart_consumer(*offset, *epoch, event, recorder)
            }
            Action::Freeze(_)
            | Action::Thaw(_)
            | Action::Blackhole(_)
            | Action::Wipe(_)
            | Action::Retention(_) => self.perform_incident(action, event, recorder),
            Action::Reassign(_)
            | Action::CancelReassignment
            | Action::Fence(_)
            | Action::Unfence(_)
            | Action::Elect(_)
            | Action::SetConfig(_)
            | Action::ProposeIsr(_)
            | Action::IsrCheck(_) => self.perform_admin(action, event, recorder),
            Action::AwaitFenced(_)
            | Action::AwaitUnfenced(_)
            | Action::AwaitIsr(_)
            | Action::AwaitAck(_)
            | Action::Wait(_)
            | Action::Check => StepOutcome::Done,
            _ => self.perform_link(action, event, recorder),
        }
    }

    /// Pauses a follower's fetching if `held`, and otherwise resumes it.
    fn set_fetch_paused(
        &mut self,
        broker: BrokerId,
        held: bool,
        recorder: &mut Recorder,
    ) -> StepOutcome {
        // Pausing also holds back a fetch request that is in transit. A request that already waits
        // at the leader still gets its response.
        let follower = self.cluster.broker(broker).and_then(Broker::follower);
        let withdrawn = match follower.and_then(|f| f.in_flight) {
            Some(id) if held => self.agenda.withdraw(id).map(|message| (id, message)),
            _ => None,
        };
        if let Some(gate) = self.network.gates.get_mut(&broker) {
            gate.held = held;
            if withdrawn.is_some() {
                gate.waiting = withdrawn;
            }
        }

        let state = if held {
            LinkState::FetchPaused
        } else {
            LinkState::FetchResumed
        };
        let leader = self.cluster.controller.partition.leader.unwrap_or(broker);
        let kind = EventKind::LinkChanged {
            from: Node::Broker(broker),
            to: Node::Broker(leader),
            state,
        };
        recorder.report(kind, Rule::Script);

        if !held {
            self.pass_rounds(broker);
        }
        StepOutcome::Done
    }

    fn perform_process(
        &mut self,
        action: &Action,
        event: EventId,
        recorder: &mut Recorder,
    ) -> StepOutcome {
        let broker = match action {
            Action::Stop(b) | Action::Kill(b) => *b,
            Action::PowerLoss { broker, .. }
            | Action::Start { broker, .. }
            | Action::Bounce { broker, .. } => *broker,
            _ => return StepOutcome::Done,
        };

        let up = self.cluster.is_up(Node::Broker(broker));
        let starts = matches!(action, Action::Start { .. });
        if starts && up {
            return StepOutcome::Impossible(SkipReason::BrokerRunning);
        }
        if !starts && !up {
            return StepOutcome::Impossible(SkipReason::BrokerDown);
        }

        self.unfreeze(broker);
        if matches!(action, Action::Bounce { .. }) {
            self.break_parked_fetches(broker);
        }
        self.on_broker(
            broker,
            event,
            recorder,
            |b, context, outputs| match action {
                Action::Stop(_) => b.begin_shutdown(outputs),
                Action::Kill(_) => b.crash(context, None, outputs),
                Action::PowerLoss { keep, .. } => b.crash(context, Some(*keep), outputs),
                Action::Start { clean, .. } => b.start(context, *clean, outputs),
                Action::Bounce { keep, .. } => b.bounce(context, *keep, outputs),
                _ => {}
            },
        );

        if matches!(action, Action::Bounce { .. }) {
            self.close_connections(Node::Broker(broker));
        }
        StepOutcome::Done
    }

    /// Disconnects the fetchers that wait at a broker, whose next process will not respond to them.
    fn break_parked_fetches(&mut self, id: BrokerId) {
        let broker = self.cluster.broker(id).into_iter();
        let broken = broker
            .flat_map(|broker| &broker.parked_fetches)
            .filter_map(|fetch| {
                let (from, to) = self.network.forget(fetch.request)?;
                Some((fetch.request, from, to))
            })
            .collect();
        self.break_requests(broken);
    }

    /// Whether an admin call fails immediately: no broker is running, and the client is set not to
    /// wait for one.
    pub(super) fn admin_call_fails(&self) -> bool {
        // `Fresh` models the low-level clients that record real clusters, which fail at once.
        self.cluster.settings.producer_metadata == ProducerMetadata::Fresh
            && !self.cluster.brokers.iter().any(Broker::is_up)
    }

    /// Runs a closure on a broker, and schedules the messages and timers that it produces.
    pub(super) fn on_broker(
        &mut self,
        id: BrokerId,
        event: EventId,
        recorder: &mut Recorder,
        act: impl FnOnce(&mut Broker, &Context<'_>, &mut Outputs<'_>),
    ) {
        let now = self.now;
        self.with_outputs(recorder, Some(event), |simulation, outputs| {
            simulation
                .cluster
                .with_broker(now, id, |broker, context| act(broker, context, outputs));
        });
    }

    /// Runs a closure on the controller, and schedules the messages and timers that it produces.
    pub(super) fn on_controller<R>(
        &mut self,
        event: EventId,
        recorder: &mut Recorder,
        act: impl FnOnce(&mut Controller, &Context<'_>, &mut Outputs<'_>) -> R,
    ) -> R {
        let now = self.now;
        self.with_outputs(recorder, Some(event), |simulation, outputs| {
            simulation
                .cluster
                .with_controller(now, |controller, context| act(controller, context, outputs))
        })
    }
}
