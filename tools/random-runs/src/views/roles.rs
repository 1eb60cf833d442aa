//! Checks which brokers Story, Steps and Messages show as down and as leader.

use highwater_core::kafka::broker::Broker;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::sim::{Instant, Run, Simulation};
use highwater_diagram::marks::{Fill, Line};
use highwater_diagram::messages::RowKind;
use highwater_diagram::steps::Steps;
use highwater_diagram::story::Story;
use highwater_diagram::timeline::Lane;
use highwater_diagram::view::TimelineOptions;
use highwater_i18n::{Text, say};
use highwater_summary::NOTICEABLE;

use super::ViewInputs;
use crate::Case;

/// Checks that the views and the summary agree with the simulator on which brokers are down and
/// which lead. Returns the number of role changes in the run.
///
/// # Errors
///
/// Fails at the first broker whose state in a view differs from the simulator's.
pub fn check_broker_roles(case: &Case) -> Result<u64, String> {
    let mut samples = Vec::new();
    let run = case.run_watched(&mut |simulation, events| {
        samples.push(Sample {
            events: events.len(),
            at: simulation.now,
            brokers: BrokerStates::of(simulation),
        });
    });
    let views = ViewInputs::of(run);
    let story = views.story();

    check_story(&views, &story)?;
    check_steps(&views, &samples)?;
    check_messages(&views, &samples)?;

    let last = state_at(&samples, views.run.end);
    if let Some(id) = views.summary.answer.new_leader
        && (last.elected != Some(id) || !last.leaders.contains(id))
    {
        return Err(format!("the answer names broker {id} as the new leader"));
    }
    Ok(samples.chunk_by(|a, b| a.brokers == b.brokers).count() as u64 - 1)
}

/// The brokers' roles after the first `events` events.
struct Sample {
    events: usize,
    at: Millis,
    brokers: BrokerStates,
}

fn state_at(samples: &[Sample], at: Millis) -> &BrokerStates {
    &samples[samples.partition_point(|sample| sample.at <= at) - 1].brokers
}

fn check_story(views: &ViewInputs, story: &Story) -> Result<(), String> {
    let run = &views.run;
    let text = &Text::english();
    // A row omits a label that has not changed, so the last one above it applies.
    let mut labels = vec![""; story.brokers.len()];
    // A limit can stop a run partway through its last millisecond. Skip rows there, because
    // `Run::at` would replay all of it.
    let stopped = run.last().simulation.now;
    for row in story.rows.iter().filter(|row| row.end.at < stopped) {
        let replayed = run.at(row.end);
        let state = BrokerStates::of(&replayed.simulation);
        for ((&id, cell), label) in story.brokers.iter().zip(&row.replicas).zip(&mut labels) {
            let shown = (
                cell.fill == Some(Fill::Down),
                cell.line == Some(Line::Leader),
            );
            if !cell.role.is_empty() {
                *label = &cell.role;
            }

            // Story draws the winner of an election as leader before it hears of it, but calls it
            // so only if it is about to.
            let (is_down, acts) = state.is_down_and_is_leader(id);
            let is_winner = shown.1 && !is_down && !acts && state.elected == Some(id);
            check_shown_role("Story", id, row.end.at, shown, (is_down, acts || is_winner))?;
            let leads = acts || (is_winner && takes_over_soon(run, id, row.end));

            // A stale leader has a leader's line, so only its label tells it from the elected one.
            let says_leader = label.starts_with(&say!(text, TimelineLeader));
            let says_stale = label.starts_with(&say!(text, StoryStaleLeader));
            let is_right = if *label == say!(text, StoryUnreachable) {
                replayed.simulation.is_blackholed(id)
            } else {
                let is_elected = state.elected == Some(id);
                let says_elected = label.starts_with(&say!(text, StoryElected));
                (is_winner && says_elected)
                    || (says_leader == (leads && is_elected)
                        && says_stale == (leads && !is_elected))
            };
            if !is_right {
                return Err(format!(
                    "Story calls broker {id} \"{label}\" at {}",
                    row.end.at
                ));
            }
        }
    }
    Ok(())
}

fn takes_over_soon(run: &Run, id: BrokerId, after: Instant) -> bool {
    let later = run.events[run.events_before(after)..].iter();
    later
        .take_while(|event| event.at.since(after.at) < NOTICEABLE)
        .any(|event| matches!(event.kind, EventKind::BecameLeader { broker, .. } if broker == id))
}

fn check_steps(views: &ViewInputs, samples: &[Sample]) -> Result<(), String> {
    let options = TimelineOptions::default();
    for row in Steps::new(&[views.source()], &options, &Text::english()).rows() {
        for cell in &row.sides[0].cells {
            if let Lane::Broker(id) = cell.lane {
                let shown = (
                    cell.fill == Some(Fill::Down),
                    cell.line == Some(Line::Leader),
                );
                check_shown_role(
                    "Steps",
                    id,
                    row.at,
                    shown,
                    state_at(samples, row.at).is_down_and_is_leader(id),
                )?;
            }
        }
    }
    Ok(())
}

fn check_messages(views: &ViewInputs, samples: &[Sample]) -> Result<(), String> {
    let run = &views.run;
    for row in views.messages().rows {
        let event = &run.events[row.event.0 as usize];
        // Accept any state from just before the row's event to the end of that millisecond. Skip
        // the row if a broker starts in that span, because it may show the middle of a `bounce`
        // step, which `samples` does not record.
        let first = samples.partition_point(|sample| sample.events <= row.event.0 as usize);
        let last = samples.partition_point(|sample| sample.at <= event.at);
        let during = &samples[first.saturating_sub(1)..last];
        let from = during[0].events.min(row.event.0 as usize);
        let to = during[during.len() - 1].events;
        let restarts = run.events[from..to]
            .iter()
            .any(|e| matches!(e.kind, EventKind::BrokerStarted { .. }));

        let is_shown = |sample: &Sample| {
            sample.brokers.down == row.roles.down && sample.brokers.leaders == row.roles.leaders
        };
        if !restarts && !matches!(row.kind, RowKind::Pause(_)) && !during.iter().any(is_shown) {
            return Err(format!(
                "Messages show other roles at {}: {:?}",
                event.at, row.roles
            ));
        }
    }
    Ok(())
}

/// `shown` and `expected` are `(is down, is leader)` pairs.
fn check_shown_role(
    view: &str,
    broker: BrokerId,
    at: Millis,
    shown: (bool, bool),
    expected: (bool, bool),
) -> Result<(), String> {
    if shown == expected {
        Ok(())
    } else {
        Err(format!(
            "{view} has broker {broker} at {at} as (down, leads) = {shown:?}"
        ))
    }
}

/// Which brokers are down and which act as leader, according to the simulator.
#[derive(PartialEq)]
struct BrokerStates {
    down: BrokerSet,
    leaders: BrokerSet,
    /// The leader according to the controller. `leaders` can differ until the brokers learn of an
    /// election.
    elected: Option<BrokerId>,
}

impl BrokerStates {
    fn of(simulation: &Simulation) -> BrokerStates {
        let brokers = |has: fn(&&Broker) -> bool| {
            let all = simulation.cluster.brokers.iter();
            all.filter(has).map(|broker| broker.id).collect()
        };
        BrokerStates {
            down: brokers(|broker| !broker.is_up()),
            leaders: brokers(|broker| broker.leader().is_some()),
            elected: simulation.cluster.controller.partition.leader,
        }
    }

    fn is_down_and_is_leader(&self, broker: BrokerId) -> (bool, bool) {
        (self.down.contains(broker), self.leaders.contains(broker))
    }
}
