//! A scenario to check, with the event limit of its generator.

use std::cell::Cell;
use std::ops::Deref;

use highwater_core::kafka::event::Event;
use highwater_core::scenario::Scenario;
use highwater_core::sim::{self, Run, Simulation};

/// A scenario whose runs stop at an event limit. It remembers whether a check left out part of it
/// for its size, so that a test can require a share of complete checks.
#[derive(Debug)]
pub struct Case {
    scenario: Scenario,
    most_events: u32,
    is_incident: bool,
    is_incomplete: Cell<bool>,
}

impl Case {
    /// A script like those that people write.
    pub(crate) fn incident(scenario: Scenario, most_events: u32) -> Case {
        Case {
            scenario,
            most_events,
            is_incident: true,
            is_incomplete: Cell::new(false),
        }
    }

    /// One of the core's random scenarios.
    pub(crate) fn random(scenario: Scenario, most_events: u32) -> Case {
        Case {
            is_incident: false,
            ..Case::incident(scenario, most_events)
        }
    }

    /// Another scenario under the same limit.
    pub(crate) fn with(&self, scenario: Scenario) -> Case {
        Case {
            is_incident: self.is_incident,
            ..Case::incident(scenario, self.most_events)
        }
    }

    pub fn is_incident(&self) -> bool {
        self.is_incident
    }

    pub fn most_events(&self) -> u32 {
        self.most_events
    }

    pub fn run(&self) -> Run {
        self.run_watched(&mut |_, _| {})
    }

    /// Runs the scenario, and calls `watch` as [`sim::run_watched`] does.
    pub fn run_watched(&self, watch: &mut dyn FnMut(&Simulation, &[Event])) -> Run {
        self.noting_cut_off(sim::run_watched(self, self.most_events, watch))
    }

    /// Runs a changed or longer `scenario`, with `factor` times the event limit.
    pub(crate) fn run_variant(&self, scenario: &Scenario, factor: u32) -> Run {
        let most_events = self.most_events.saturating_mul(factor);
        self.noting_cut_off(sim::run_watched(scenario, most_events, &mut |_, _| {}))
    }

    fn noting_cut_off(&self, run: Run) -> Run {
        if run.cut_off {
            self.mark_incomplete();
        }
        run
    }

    /// Notes that the case is too large for a check. A run that hits a limit does so by itself.
    pub(crate) fn mark_incomplete(&self) {
        self.is_incomplete.set(true);
    }

    pub fn is_incomplete(&self) -> bool {
        self.is_incomplete.get()
    }
}

/// A written script gets the simulator's own limit.
impl From<Scenario> for Case {
    fn from(scenario: Scenario) -> Case {
        Case::incident(scenario, sim::EVENT_LIMIT)
    }
}

impl Deref for Case {
    type Target = Scenario;

    fn deref(&self) -> &Scenario {
        &self.scenario
    }
}
