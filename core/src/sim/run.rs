//! A run: its events, messages and steps, and the state at any instant.

use super::conditions::Conditions;
use super::event_log::{MessageRecord, Recorder, StepRecord};
use super::outlook::{Outlook, look_ahead};
use super::settle::{self, RunStatus};
use super::simulation::Simulation;
use super::transaction_state::{Phase, RejectedMarker};
use super::verdict::CutOff;
use crate::kafka::cluster::Cluster;
use crate::kafka::event::Event;
use crate::kafka::ids::{EventId, Millis};
use crate::kafka::settings::Acks;
use crate::scenario::Traffic;
use crate::scenario::value::{Scenario, Step, StepOutcome, When};
use std::sync::OnceLock;

/// The minimum number of events between saved copies of the simulation state. [`Run::at`] replays
/// from the nearest one.
const CHECKPOINT_EVENTS: u32 = 256;

/// The maximum number of events in a run. A run that reaches it is [stopped early](Run::cut_off).
pub const EVENT_LIMIT: u32 = 400_000;

/// The maximum number of message arrivals, timers and script steps that a run processes. It is
/// needed besides the event limit because some of them produce no events.
pub const INPUT_LIMIT: u32 = 4_000_000;

/// The limit that [cut off](Run::cut_off) a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    /// The run reached this number of events.
    Events(u32),
    /// The run processed this number of message arrivals, timers and steps.
    Inputs(u32),
    /// The cluster was still busy this long after the last step and the last send.
    Tail(Millis),
}

/// A point in a run: a millisecond, and a position among the events of that millisecond.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize, serde::Deserialize))]
pub struct Instant {
    /// The time since the start of the run.
    pub at: Millis,
    /// How many of the events with timestamp `at` have already happened.
    pub position: u32,
}

impl Instant {
    /// The instant after all events of the millisecond `at`.
    pub const fn end_of(at: Millis) -> Instant {
        Instant {
            at,
            position: u32::MAX,
        }
    }
}

/// A run of a scenario: everything that happened, in order.
#[derive(Clone, Debug)]
pub struct Run {
    /// The scenario that was run.
    pub scenario: Scenario,
    /// All events in order of occurrence. An event's id is its index.
    pub events: Vec<Event>,
    /// All messages, by id.
    pub messages: Vec<MessageRecord>,
    /// The result of each step of the scenario.
    pub steps: Vec<StepRecord>,
    /// The end of the run: after it only idle polling and heartbeats would follow.
    pub end: Millis,
    /// Whether the run stopped with work pending, because it reached [`EVENT_LIMIT`],
    /// [`TAIL_LIMIT`](super::TAIL_LIMIT) or the limit on inputs.
    pub cut_off: bool,
    limit: Option<Limit>,
    infrequent: Vec<EventId>,
    pub(super) conditions: Conditions,
    checkpoints: Vec<Checkpoint>,
    last: State,
    /// Continues the run's event and message ids after `last`.
    next_recorder: Recorder,
    outlook: OnceLock<Outlook>,
}

/// The simulation's state at one point in a run.
#[derive(Clone, Debug)]
pub struct State {
    /// The full state: cluster, links and scheduled inputs.
    pub simulation: Simulation,
}

impl State {
    /// Returns the state of the brokers, the controller and the clients.
    pub fn cluster(&self) -> &Cluster {
        &self.simulation.cluster
    }
}

#[derive(Clone, Debug)]
struct Checkpoint {
    simulation: Simulation,
    recorder: Recorder,
}

impl Checkpoint {
    fn of(simulation: &Simulation, recorder: &Recorder) -> Checkpoint {
        Checkpoint {
            simulation: simulation.clone(),
            recorder: recorder.counting(),
        }
    }
}

/// Runs a scenario until only idle polling and heartbeats remain, or until it [hits the simulation
/// limit](Run::cut_off). The result is deterministic.
pub fn run(scenario: &Scenario) -> Run {
    run_watched(scenario, EVENT_LIMIT, &mut |_, _| {})
}

/// Like [`run`], but stops after `most_events` events. Calls `watch` with the initial state and
/// after each input, passing all events so far.
pub fn run_watched(
    scenario: &Scenario,
    most_events: u32,
    watch: &mut dyn FnMut(&Simulation, &[Event]),
) -> Run {
    let most_events = most_events.min(EVENT_LIMIT);
    let mut recorder = Recorder::default();
    let mut simulation = Simulation::new(scenario, &mut recorder);
    watch(&simulation, &recorder.events);

    let mut checkpoints = vec![Checkpoint::of(&simulation, &recorder)];
    let mut conditions = Conditions::default();
    conditions.observe(&simulation);
    let mut events_at_observation = recorder.event_count();
    let mut events_at_checkpoint = recorder.event_count();
    let mut limit = None;
    let mut inputs = 0;

    let end = loop {
        let events_before = recorder.event_count();
        match settle::run_status(&simulation, &recorder) {
            RunStatus::Over(end) => break end,
            RunStatus::HitLimit(end) => {
                limit = Some(Limit::Tail(settle::TAIL_LIMIT));
                break end;
            }
            RunStatus::Until(until) => {
                simulation.advance(until, &mut recorder);
                watch(&simulation, &recorder.events);
            }
        }

        // Only the last state of each millisecond is kept, so wait until nothing else is due in
        // this one.
        if recorder.event_count() > events_at_observation
            && simulation
                .agenda
                .next_at()
                .is_none_or(|at| at > simulation.now)
        {
            events_at_observation = recorder.event_count();
            conditions.observe(&simulation);
        }

        inputs += 1;
        if recorder.event_count() >= most_events {
            limit = Some(Limit::Events(most_events));
            break simulation.now;
        }
        if inputs >= INPUT_LIMIT {
            limit = Some(Limit::Inputs(INPUT_LIMIT));
            break simulation.now;
        }

        // `Run::at` finds checkpoints by event count, so save one only right after an input that
        // produced events.
        if recorder.event_count() > events_before
            && recorder.event_count() - events_at_checkpoint >= checkpoint_spacing(&simulation)
        {
            events_at_checkpoint = recorder.event_count();
            checkpoints.push(Checkpoint::of(&simulation, &recorder));
        }
    };
    if recorder.event_count() > events_at_observation {
        conditions.observe(&simulation);
    }

    let mut steps = std::mem::take(&mut recorder.steps);
    steps.resize(
        scenario.steps.len(),
        StepRecord {
            began: None,
            done: None,
            event: None,
            outcome: StepOutcome::NeverHappened,
        },
    );
    Run {
        scenario: scenario.clone(),
        next_recorder: recorder.continuing_with_facts(),
        outlook: OnceLock::new(),
        events: recorder.events,
        infrequent: recorder.infrequent,
        messages: recorder.messages,
        steps,
        end,
        cut_off: limit.is_some(),
        limit,
        conditions,
        checkpoints,
        last: State { simulation },
    }
}

/// Returns the state at the end of the millisecond in which the last step begins, or `None` if the
/// run ends earlier.
pub(crate) fn state_at_last_step(mut scenario: Scenario) -> Option<State> {
    let last = scenario.steps.len().checked_sub(1)?;
    if scenario.has_traffic() {
        // Traffic without sends replaces the running one, whose rest need not be simulated.
        scenario.steps.push(Step {
            when: When::After(Millis(1)),
            action: Traffic::new(Millis(1), Millis(0)).into(),
        });
    }

    let run = run(&scenario);
    Some(run.at(Instant::end_of(run.steps[last].began?)))
}

/// The number of events from one checkpoint to the next. A checkpoint copies every pending input,
/// and every batch in the producer and the logs. Spacing checkpoints by that size keeps their total
/// linear in the length of the run.
fn checkpoint_spacing(simulation: &Simulation) -> u32 {
    let batches = simulation.cluster.producer.calls.len();
    let size = simulation.stalls.deferred.len().max(2 * batches);
    CHECKPOINT_EVENTS
        .max(simulation.agenda.len())
        .max(u32::try_from(size).unwrap_or(u32::MAX))
}

impl Run {
    /// The events that are not [frequent](crate::kafka::event::EventKind::is_frequent), in order.
    /// A search for other kinds is faster here than in [`Run::events`].
    pub fn infrequent_events(&self) -> impl DoubleEndedIterator<Item = &Event> {
        self.infrequent.iter().map(|id| &self.events[id.0 as usize])
    }

    /// Returns the number of events that have happened by `instant`.
    pub fn events_before(&self, instant: Instant) -> usize {
        let first = self.events.partition_point(|event| event.at < instant.at);
        let of_that_millisecond =
            self.events[first..].partition_point(|event| event.at == instant.at);
        first + (instant.position as usize).min(of_that_millisecond)
    }

    /// The instant just after an event.
    pub fn after(&self, event: EventId) -> Instant {
        self.events
            .get(event.0 as usize)
            .map_or(self.end(), |event| Instant {
                at: event.at,
                position: event.sequence + 1,
            })
    }

    /// The instant after the last event.
    pub fn end(&self) -> Instant {
        Instant::end_of(self.end)
    }

    /// Returns the state at `instant`, replayed from the nearest checkpoint.
    ///
    /// A node handles each input atomically, so an instant among the events of one input gives the
    /// state after all of them.
    pub fn at(&self, instant: Instant) -> State {
        let wanted = self.events_before(instant);
        // Return the stored last state, because a run that hit the simulation limit may loop
        // forever within its last millisecond.
        if self.cut_off && wanted == self.events.len() && instant.at >= self.end {
            return self.last.clone();
        }

        let index = self
            .checkpoints
            .partition_point(|c| c.recorder.event_count() as usize <= wanted);
        let Some(checkpoint) = self.checkpoints.get(index.saturating_sub(1)) else {
            return self.last.clone();
        };
        let Checkpoint {
            mut simulation,
            mut recorder,
        } = checkpoint.clone();
        while (recorder.event_count() as usize) < wanted {
            if !simulation.advance(self.end, &mut recorder) {
                break;
            }
        }

        // Also replay the messages and timers that produce no events. Include those due at
        // `instant.at` only if `instant` is after every event with that timestamp.
        let ends_millisecond = self
            .events
            .get(wanted)
            .is_none_or(|event| event.at > instant.at);
        let until = if ends_millisecond {
            Some(instant.at)
        } else {
            instant.at.0.checked_sub(1).map(Millis)
        };
        if let Some(until) = until {
            while simulation.advance(until.min(self.end), &mut recorder) {}
        }
        State { simulation }
    }

    /// The limit that cut off the run, if one did.
    pub fn limit(&self) -> Option<Limit> {
        self.limit
    }

    /// Where the run hit the simulation limit, if it did.
    pub fn stopped_early(&self) -> Option<CutOff> {
        let steps_left = self
            .scenario
            .steps
            .len()
            .saturating_sub(self.last.simulation.progress.next) as u64;
        self.cut_off.then_some(CutOff {
            at: self.end,
            steps_left,
        })
    }

    /// The state at the end.
    pub fn last(&self) -> &State {
        &self.last
    }

    /// The transaction markers that a leader rejected. They have no events, because the coordinator
    /// is not a node.
    pub fn rejected_markers(&self) -> impl Iterator<Item = RejectedMarker> {
        let transactions = self.last.simulation.transactions.all.iter();
        transactions.filter_map(|transaction| {
            Some(RejectedMarker {
                is_pending: transaction.phase != Phase::Complete,
                ..transaction.rejection?
            })
        })
    }

    /// Tells which of the waits that are open at the end would end by themselves. Nothing is known
    /// if the run hit the simulation limit.
    ///
    /// The first call simulates several more minutes on a copy of the last state. The run itself
    /// does not change.
    ///
    /// ```
    /// use highwater_core::{scenario, sim};
    ///
    /// let run = sim::run(&scenario::parse("at 1s cut producer 1").unwrap());
    /// assert_eq!(run.outlook().writes, sim::Recovery::NeedsRepair);
    /// ```
    pub fn outlook(&self) -> &Outlook {
        self.outlook.get_or_init(|| {
            if self.cut_off {
                return Outlook::default();
            }
            look_ahead(
                self.last.simulation.clone(),
                self.next_recorder.clone(),
                self.decisive_acks(),
            )
        })
    }

    /// The `acks` by which write outages are judged: `all` if any send has it, or else the setting.
    pub(super) fn decisive_acks(&self) -> Acks {
        let calls = &self.last.cluster().producer.calls;
        if calls.iter().any(|call| call.acks == Acks::All) {
            Acks::All
        } else {
            self.scenario.settings.acks
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::scenario::parse;

    #[test]
    fn checkpoints_are_sparse_while_many_messages_are_in_transit() {
        let script = "set link.latency=10s broker.heartbeat.interval.ms=1\nat 0ms produce";
        let run = super::run(&parse(script).expect("a script"));
        assert!(run.events.len() > 100_000);
        assert!(
            (2..60).contains(&run.checkpoints.len()),
            "{}",
            run.checkpoints.len()
        );
    }
}
