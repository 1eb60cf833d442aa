//! Runs one scenario and checks the simulator's consistency: its invariants, guaranteed properties and event order.

use super::guard::Guard;
use super::observer::Violation;
use crate::kafka::cluster::Cluster;
use crate::kafka::event::Event;
use crate::kafka::ids::{EventId, Millis};
use crate::scenario::check::check;
use crate::scenario::{Scenario, parse, print};
use crate::sim::{Run, Simulation, run_watched};

/// A run that passed the checks of [`trial`].
#[derive(Debug)]
pub struct Trial {
    /// The run that was checked.
    pub run: Run,
    /// The property violations that Kafka itself allows with the run's settings and faults.
    pub findings: Vec<Violation>,
}

/// Runs a scenario for up to `most_events` events and checks the model's consistency.
///
/// The scenario must be valid and survive printing and parsing. Invariants and guaranteed
/// properties must hold after each step, events must be in order, and [`Run::at`] must reproduce
/// sampled states. [`same_again`] checks determinism.
///
/// # Errors
///
/// A description of the first failed check.
pub fn trial(scenario: &Scenario, most_events: u32) -> Result<Trial, String> {
    check_round_trip(scenario)?;
    let mut watcher = Watcher::default();
    let first = run_watched(scenario, most_events, &mut |simulation, events| {
        watcher.look(simulation, events)
    });
    let findings = watcher.guard.findings()?;
    super::error_codes::check(&first)?;
    check_event_order(&first)?;
    // `Run::at` cannot reproduce a state after the run's end. If the run was cut off, its last millisecond is
    // incomplete, so skip that too.
    let replayable = |at| at < first.end || at == first.end && !first.cut_off;
    for sample in watcher.samples.iter().filter(|s| replayable(s.at)) {
        let state = first.at(first.after(sample.event));
        if *state.cluster() != sample.cluster {
            return Err(format!(
                "Run::at after event {} ({} ms) differs from the recorded state",
                sample.event, sample.at
            ));
        }
    }
    Ok(Trial {
        run: first,
        findings,
    })
}

fn check_round_trip(scenario: &Scenario) -> Result<(), String> {
    if let Some(fault) = check(scenario).first() {
        return Err(format!("the scenario is not valid: {fault:?}"));
    }
    let text = print(scenario);
    match parse(&text) {
        Ok(read) if read == *scenario => Ok(()),
        Ok(_) => Err("the printed script parses to a different scenario".to_owned()),
        Err(errors) => Err(format!("the printed script does not parse: {errors:?}")),
    }
}

/// A cluster state saved during the run, to check that `Run::at` reproduces it.
struct Sample {
    event: EventId,
    at: Millis,
    cluster: Cluster,
}

/// The cluster state after a sampled event, saved both just after the event and at the end of that event's millisecond.
/// `Run::at` must reproduce the first if the next event has the same timestamp, and the second otherwise.
struct Candidate {
    events: usize,
    at: Millis,
    just_after: Cluster,
    end_of_millisecond: Cluster,
}

/// The number of simulator inputs after which the cluster state is first saved, to check that `Run::at` reproduces it.
const FIRST_SAMPLE: u64 = 3;

#[derive(Default)]
struct Watcher {
    guard: Guard,
    seen: usize,
    looks: u64,
    /// The number of simulator inputs after which the cluster state is next saved. `None` until it is first saved.
    next_sample: Option<u64>,
    candidate: Option<Candidate>,
    samples: Vec<Sample>,
}

impl Watcher {
    fn look(&mut self, simulation: &Simulation, events: &[Event]) {
        self.guard.look(simulation, events);
        self.sample(simulation, events);
        self.seen = events.len();
        self.looks += 1;
    }

    /// Saves the cluster state after the simulator's 3rd, 9th, 27th input and so on. If that input produces no events,
    /// the next one that does is used.
    fn sample(&mut self, simulation: &Simulation, events: &[Event]) {
        let grown = events.len() > self.seen;
        if let Some(candidate) = &mut self.candidate {
            if !grown && simulation.now == candidate.at {
                candidate.end_of_millisecond = simulation.cluster.clone();
            } else if grown && let Some(candidate) = self.candidate.take() {
                let next_at = events.get(candidate.events).map(|e| e.at);
                let cluster = if next_at == Some(candidate.at) {
                    candidate.just_after
                } else {
                    candidate.end_of_millisecond
                };
                self.samples.push(Sample {
                    event: EventId(u32::try_from(candidate.events - 1).unwrap_or(u32::MAX)),
                    at: candidate.at,
                    cluster,
                });
            }
        }
        let next = self.next_sample.unwrap_or(FIRST_SAMPLE);
        if grown && self.seen > 0 && self.candidate.is_none() && self.looks >= next {
            self.next_sample = Some(next.saturating_mul(3));
            self.candidate = Some(Candidate {
                events: events.len(),
                at: simulation.now,
                just_after: simulation.cluster.clone(),
                end_of_millisecond: simulation.cluster.clone(),
            });
        }
    }
}

/// Checks that a run's ids and times increase, and that causes refer to earlier events.
fn check_event_order(run: &Run) -> Result<(), String> {
    let mut before: Option<&Event> = None;
    for (index, event) in run.events.iter().enumerate() {
        let expected = before.map_or(0, |b| if b.at == event.at { b.sequence + 1 } else { 0 });
        let follows = event.cause.trigger.is_none_or(|trigger| trigger < event.id);
        let set_before = event
            .cause
            .numbers
            .iter()
            .all(|number| number.set_by.is_none_or(|by| by < event.id));
        if event.id.0 as usize != index
            || event.sequence != expected
            || before.is_some_and(|b| b.at > event.at)
            || event.at > run.end && !run.cut_off && !event.idle
            || !follows
            || !set_before
        {
            return Err(format!("event {index} is out of order: {event:?}"));
        }
        before = Some(event);
    }
    for (index, message) in run.messages.iter().enumerate() {
        let sent = run.events.get(message.sent_event.0 as usize);
        let times = message.arrived_at.is_none_or(|at| at >= message.sent_at);
        let ends = message.end_event.is_none_or(|end| end > message.sent_event);
        if message.id.0 as usize != index
            || !times
            || !ends
            || sent.is_none_or(|event| event.at != message.sent_at)
        {
            return Err(format!("message {index} is out of order: {message:?}"));
        }
    }
    if run.steps.len() != run.scenario.steps.len() {
        return Err(format!(
            "{} steps have {} records",
            run.scenario.steps.len(),
            run.steps.len()
        ));
    }
    Ok(())
}

/// Checks that repeating a run from [`trial`] gives an identical result.
///
/// # Errors
///
/// Fails if the two runs differ.
pub fn same_again(first: &Run, most_events: u32) -> Result<(), String> {
    let second = run_watched(&first.scenario, most_events, &mut |_, _| {});
    let same = first.events == second.events
        && first.messages == second.messages
        && first.steps == second.steps
        && first.end == second.end
        && first.cut_off == second.cut_off
        && first.last().cluster() == second.last().cluster();
    if same {
        Ok(())
    } else {
        Err("a second run gave a different result".to_owned())
    }
}
