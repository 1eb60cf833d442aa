//! Drives the simulation step by step while a recording of a real cluster is replayed.

use std::sync::Arc;

use super::expiry_order;
use crate::kafka::event::Event;
use crate::kafka::ids::{BrokerId, Millis};
use crate::scenario::value::{AWAIT_LIMIT, Action, Scenario, Step, When};
use crate::sim::{Recorder, Simulation};

/// A callback that receives every simulation state of a replay, along with all events so far.
pub(super) type Observe<'a> = dyn FnMut(&Simulation, &[Event]) + 'a;

/// A callback for each state that is compared with the recording. It gets the step's index, or
/// `None` at the start.
pub(super) type Watch<'a> = dyn FnMut(Option<u64>, &Simulation, &Recorder) + 'a;

/// A simulation that passes each of its states to a callback.
pub(super) struct Driver<'a> {
    pub simulation: Simulation,
    pub recorder: Recorder,
    /// The order in which to fence brokers whose sessions expire together. If it is empty, the
    /// lowest id goes first.
    pub expiry_order: &'a [BrokerId],
    observe: &'a mut Observe<'a>,
}

impl<'a> Driver<'a> {
    pub fn new(scenario: &Scenario, observe: &'a mut Observe<'_>) -> Self {
        let mut recorder = Recorder::default();
        let simulation = Simulation::new(scenario, &mut recorder);
        observe(&simulation, &recorder.events);
        Driver {
            simulation,
            recorder,
            expiry_order: &[],
            observe,
        }
    }

    /// Processes the next message, timer or script step. Returns false if none was due by `until`.
    pub fn advance(&mut self, until: Millis) -> bool {
        expiry_order::backdate_heartbeats(self.expiry_order, &mut self.simulation);
        let advanced = self.simulation.advance(until, &mut self.recorder);
        (self.observe)(&self.simulation, &self.recorder.events);
        advanced
    }

    pub fn run_until(&mut self, until: Millis) {
        while self.advance(until) {}
    }

    /// Appends actions to the script, and runs until the last one has finished.
    /// The cluster settles between the actions, but not after the last.
    pub fn perform(&mut self, actions: &[Action]) {
        for (index, action) in actions.iter().enumerate() {
            if index > 0 {
                self.settle();
            }
            Arc::make_mut(&mut self.simulation.scenario)
                .steps
                .push(Step {
                    when: When::After(Millis(0)),
                    action: action.clone(),
                });
            self.settle_for(Millis(0));
        }
    }

    /// Runs until only idle polling and heartbeats have occurred for the duration of the `settle`
    /// setting.
    pub fn settle(&mut self) {
        self.settle_for(self.simulation.cluster.settings.settle);
    }

    /// Runs until all steps have finished and only idle polling and heartbeats have occurred for
    /// the duration `quiet`.
    pub fn settle_for(&mut self, quiet: Millis) {
        // Limit the wait, because some clusters never become quiet.
        let limit = self.simulation.now.plus(AWAIT_LIMIT).plus(AWAIT_LIMIT);
        while self.simulation.now < limit {
            let progress = &self.simulation.progress;
            let busy =
                progress.next < self.simulation.scenario.steps.len() || progress.active.is_some();
            let until = if busy {
                Millis(u64::MAX)
            } else {
                progress
                    .done_at
                    .max(self.recorder.last_significant)
                    .plus(quiet)
            };

            if self.simulation.now >= until {
                return;
            }
            self.advance(until);
        }
    }
}
