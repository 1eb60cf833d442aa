//! A counterexample: the events that lead to a violation, and the cluster's state after each.

use super::event::{Act, CheckEvent, Choice, StopKind};
use super::expand::{BoundsHit, Expansion, Successors};
use super::outbox::Outbox;
use super::property::Property;
use super::search::{Checker, Found};
use super::state::State;
use super::world::World;
use crate::kafka::broker::Broker;
use crate::kafka::ids::{BrokerId, BrokerSet};
use crate::kafka::partition::PartitionState;

/// The cluster's state after a counterexample event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Snapshot {
    /// The brokers. Their timestamps, broker epochs and partition epochs are normalised
    /// placeholders.
    pub brokers: Vec<Broker>,
    /// The controller's partition record.
    pub partition: PartitionState,
    /// The fenced brokers, which the controller may not elect.
    pub fenced: BrokerSet,
    /// The records that were acknowledged to the producer, identified by their numbers (from 1).
    pub acked: Vec<u8>,
    /// The longest log prefix that was ever readable by consumers, as record numbers (m1 is 1).
    pub visible: Vec<u8>,
}

/// A shortest sequence of events that violates a property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counterexample {
    /// The violated property.
    pub property: Property,
    /// The events, in order.
    pub events: Vec<CheckEvent>,
    /// The initial state, then the state after each event.
    pub snapshots: Vec<Snapshot>,
}

impl Counterexample {
    /// The number of events in the counterexample that are faults, such as crashes.
    pub fn faults(&self) -> u8 {
        let faults = self.events.iter().filter(|event| event.is_fault()).count();
        u8::try_from(faults).unwrap_or(u8::MAX)
    }
}

impl Checker {
    /// Reconstructs the counterexample for a violation.
    pub fn counterexample(&self, found: &Found) -> Counterexample {
        let mut world = self.world.clone();
        let mut state = self.start;
        let mut events = Vec::new();
        let mut snapshots = vec![snapshot(&world, &state)];
        for (choice, after) in self.concrete_path(&mut world, found.state) {
            events.push(describe_choice(&world, &state, choice, &after));
            snapshots.push(snapshot(&world, &after));
            state = after;
        }

        Counterexample {
            property: found.property,
            events,
            snapshots,
        }
    }

    /// Replays the events that lead to state `to`, and returns each with the resulting state.
    /// Symmetry reduction may swap broker ids between stored states, so this finds an equivalent
    /// path on which every broker keeps its id.
    fn concrete_path(&self, world: &mut World, to: u32) -> Vec<(Choice, State)> {
        let mut symmetry = self.symmetry.clone();
        // `stored` follows the path as the search stored it, and `real` the one with fixed ids.
        let mut stored = self.start;
        if let Some(symmetry) = &mut symmetry {
            stored = symmetry.canonical(world, &stored);
        }

        let mut real = self.start;
        let mut path = Vec::new();
        for choice in self.path(to) {
            let step = successors(world, &stored)
                .into_iter()
                .find(|(found, _)| *found == choice);
            let Some((_, mut next)) = step else { break };
            let Some(symmetry) = &mut symmetry else {
                stored = next;
                path.push((choice, next));
                continue;
            };

            // Take the event that leads from the real state to an equivalent of the stored one.
            next = symmetry.canonical(world, &next);
            stored = next;
            let concrete = successors(world, &real)
                .into_iter()
                .find(|(_, state)| symmetry.canonical(world, state) == next);
            let Some((choice, state)) = concrete else {
                break;
            };
            real = state;
            path.push((choice, state));
        }

        path
    }
}

fn successors(world: &mut World, state: &State) -> Vec<(Choice, State)> {
    let mut found = Successors::default();
    Expansion {
        world,
        state,
        hit: &mut BoundsHit::default(),
        found: &mut found,
    }
    .run();
    found.found().to_vec()
}

fn snapshot(world: &World, state: &State) -> Snapshot {
    let controller = world.controllers.get(state.controller);
    let fenced = world.controller_view(state.controller).fenced;
    Snapshot {
        brokers: state.brokers[..world.ids.len()]
            .iter()
            .map(|number| world.broker_state(*number))
            .collect(),
        partition: controller.partition.clone(),
        fenced: world.ids.set(fenced),
        acked: (1..=32)
            .filter(|number| state.acked & super::outbox::bit(u32::from(*number)) != 0)
            .collect(),
        visible: world.sequences.get(state.visible).clone(),
    }
}

/// Expands the search's compact encoding of an event into a [`CheckEvent`].
fn describe_choice(world: &World, before: &State, choice: Choice, after: &State) -> CheckEvent {
    let id = |index: u8| -> BrokerId { world.ids[usize::from(index)] };
    let broker = id(choice.index);

    match choice.act {
        Act::Produce => CheckEvent::Produce {
            broker,
            record: after.next_record - 1,
        },
        Act::Retry(record) => CheckEvent::Retry { broker, record },
        Act::Fetch => describe_fetch(world, before, choice.index, false),
        Act::FetchLost => describe_fetch(world, before, choice.index, true),
        Act::ChangeIsr(other) | Act::ChangeIsrLost(other) => {
            let leader = world.view(before.brokers[usize::from(choice.index)]);
            CheckEvent::ChangeIsr {
                leader: broker,
                replica: id(other),
                joins: leader.committed_isr >> other & 1 == 0,
                lost: matches!(choice.act, Act::ChangeIsrLost(_)),
            }
        }
        Act::Learn(position) => {
            let record = before.record(position);
            CheckEvent::Learn {
                broker,
                leader: record.leader().map(id),
                epoch: record.epoch(),
            }
        }
        Act::Clean | Act::Crash | Act::PowerLoss(_) => CheckEvent::Stop {
            broker,
            how: match choice.act {
                Act::Clean => StopKind::Clean,
                Act::PowerLoss(keep) => StopKind::PowerLoss(keep),
                _ => StopKind::Crash,
            },
        },
        Act::Restart => CheckEvent::Restart { broker },
        Act::Fence => CheckEvent::Fence { broker },
        Act::Unfence => CheckEvent::Unfence { broker },
        Act::Move => CheckEvent::Move { broker },
        Act::Bounce => CheckEvent::Bounce { broker, keep: None },
        Act::BouncePower(keep) => CheckEvent::Bounce {
            broker,
            keep: Some(keep),
        },
    }
}

/// Describes a fetch by the replica at `index`, with the requests that it sends.
fn describe_fetch(world: &World, before: &State, index: u8, lost: bool) -> CheckEvent {
    let follower_state = before.brokers[usize::from(index)];
    let leader = world.view(follower_state).follows.unwrap_or(index);
    let mut leading = world.broker_state(before.brokers[usize::from(leader)]);
    let mut following = world.broker_state(follower_state);

    // Replay the fetch to collect its requests. It succeeded in the search, so it cannot fail.
    let mut asked = Vec::new();
    let outbox = &mut Outbox::default();
    world.exchange(&mut leading, &mut following, lost, &mut asked, outbox);

    CheckEvent::Fetch {
        broker: world.ids[usize::from(index)],
        leader: world.ids[usize::from(leader)],
        lost,
        asked,
    }
}
