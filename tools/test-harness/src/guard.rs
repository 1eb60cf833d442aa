//! Checks every state of a run against the model's invariants and the properties that its settings
//! and faults guarantee. Used for random runs, recordings, scenarios and the model's tests.

use crate::invariant::broken_invariant;
use crate::observer::{Observer, Violation, may_matter};
use highwater_core::kafka::event::Event;
use highwater_core::sim::Simulation;

/// Checks a run's invariants and properties. Call [`Guard::look`] with every state, including the
/// first.
#[derive(Clone, Debug, Default)]
pub struct Guard {
    observer: Option<Observer>,
    /// A description of the first violated invariant.
    broken: Option<String>,
    /// The number of events checked so far.
    seen: usize,
}

impl Guard {
    /// Checks the simulation's current state. `events` holds all events of the run so far.
    pub fn look(&mut self, simulation: &Simulation, events: &[Event]) {
        match &mut self.observer {
            None => self.observer = Some(Observer::new(simulation, events)),
            Some(observer) => observer.look(simulation, events),
        }

        let fresh = events.get(self.seen..).unwrap_or_default();
        if self.broken.is_none() && fresh.iter().any(may_matter) {
            // Skip the epoch cache check once a broker has lost records without the controller
            // noticing. A leader that resumes its epoch after such a loss records a second start
            // offset for that epoch. Refetching the lost records later drops older cache entries
            // (`LeaderEpochFileCache.assign`).
            let faults = self.observer.as_ref().map(Observer::faults);
            // A script's own initial state can also break the epoch cache and ELR invariants.
            let skips_epoch_and_elr_checks = simulation.scenario.start.is_some()
                || faults.is_some_and(|faults| faults.lost_unnoticed);
            let replicas = simulation.scenario.all_replicas();
            self.broken =
                broken_invariant(&simulation.cluster, &replicas, skips_epoch_and_elr_checks).map(
                    |what| {
                        format!(
                            "at {} ms, after event {}: {what}",
                            simulation.now,
                            events.len()
                        )
                    },
                );
        }

        self.seen = events.len();
    }

    /// Returns the first violation of each property that the settings and faults do not guarantee.
    ///
    /// # Errors
    ///
    /// Describes a violated invariant or guaranteed property, which is a bug in the model.
    pub fn findings(&self) -> Result<Vec<Violation>, String> {
        if let Some(broken) = &self.broken {
            return Err(broken.clone());
        }

        let violations = self.observer.as_ref().map_or(&[][..], Observer::violations);
        match violations.iter().find(|v| !v.allowed) {
            None => Ok(violations.to_vec()),
            Some(wrong) => Err(format!(
                "{} is violated at {} ms, event {:?}, although these settings and faults guarantee it",
                wrong.property, wrong.at, wrong.event
            )),
        }
    }
}
