//! Computes the successors of a state: the enabled events and their results.
//!
//! Throughout, `index` is the acting broker's position among the replicas, and `broker` is the id
//! of its state in the `World`. Each successor begins as a copy of the current state, which is
//! then changed in place and either finished or discarded.

use super::event::{Act, Choice};
use super::question::Fault;
use super::state::{
    CONFLICT, DUPLICATE, EPOCH_DECREASED, NO_POSITION, State, TWO_LEADERS, UNLIMITED_FAULTS,
};
use super::world::{BrokerStateId, Effect, View, World};

/// Records which of the search's limits kept it from exploring an event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct BoundsHit {
    /// Whether the search skipped a write because it had reached its bound on the number of
    /// records.
    pub records: bool,
    /// Whether the search skipped an event because it would exceed the bound on the number of
    /// leader epochs.
    pub epochs: bool,
    /// Whether the search dropped a state because a broker had more unapplied partition changes
    /// than a state can store.
    pub history: bool,
}

/// Generates the states that can follow a search state, one for each possible event.
pub(super) struct Expansion<'a> {
    pub world: &'a mut World,
    pub state: &'a State,
    pub hit: &'a mut BoundsHit,
    /// The successor states generated so far, each with the event that leads to it.
    pub found: &'a mut Successors,
}

/// The successors of a state, each with the event that leads to it. They are built in place,
/// because copying states is a large part of the search time, especially in wasm.
#[derive(Clone, Debug, Default)]
pub(super) struct Successors {
    /// Only the first `count` slots are in use. The others are kept for reuse.
    slots: Vec<(Choice, State)>,
    count: usize,
}

impl Successors {
    pub fn clear(&mut self) {
        self.count = 0;
    }

    pub fn found(&self) -> &[(Choice, State)] {
        &self.slots[..self.count]
    }

    pub fn found_mut(&mut self) -> &mut [(Choice, State)] {
        &mut self.slots[..self.count]
    }

    /// Adds a copy of `state` for the caller to turn into a successor.
    pub fn add(&mut self, choice: Choice, state: &State) -> &mut State {
        if self.count == self.slots.len() {
            self.slots.push((choice, *state));
        }
        let (slot, after) = &mut self.slots[self.count];
        self.count += 1;
        *slot = choice;
        *after = *state;
        after
    }

    /// Discards the last successor, whose event turned out to be impossible.
    fn discard_last(&mut self) {
        self.count -= 1;
    }
}

impl Expansion<'_> {
    /// Generates every state that can follow the current one by a single event.
    pub fn run(&mut self) {
        for index in 0..self.world.ids.len() {
            let broker = self.state.brokers[index];
            let view = self.world.view(broker);
            let View {
                up, leads, follows, ..
            } = *view;
            let index = index as u8;
            if !up {
                self.add_controller_event(index, Act::Restart);
                continue;
            }

            if leads {
                self.add_produces(index);
                self.add_isr_changes(index);
            } else {
                if let Some(leader) = follows {
                    self.add_fetches(index, leader);
                }
                self.add_bounces(index);
            }
            self.add_metadata_updates(index);
            self.add_faults_and_unfencing(index);
        }
    }

    fn allows(&self, fault: Fault) -> bool {
        self.state.faults_left > 0 && self.state.faults.allows(fault)
    }

    /// Adds the write of the next record, and the retry of each unacknowledged one.
    fn add_produces(&mut self, index: u8) {
        let broker = self.state.brokers[usize::from(index)];
        let next = self.state.next_record;
        if let Some(effect) = self.world.produce(broker, next) {
            if next <= self.world.bounds.records {
                self.add(index, Act::Produce).next_record += 1;
                self.apply_effect(index, effect);
            } else {
                self.hit.records = true;
            }
        }

        if self.allows(Fault::Retry) {
            for number in 1..next {
                let acked = self.state.acked & super::outbox::bit(u32::from(number)) != 0;
                if !acked && let Some(effect) = self.world.produce(broker, number) {
                    self.add(index, Act::Retry(number));
                    self.apply_effect(index, effect);
                }
            }
        }
    }

    /// Adds the leader's proposal to add or remove each other replica. A leader proposes only if it
    /// knows the latest partition record and has no proposal pending.
    fn add_isr_changes(&mut self, index: u8) {
        let broker = self.state.brokers[usize::from(index)];
        let view = self.world.view(broker);
        let newest = self.state.newest();
        if self.state.positions[usize::from(index)] != newest || view.pending {
            return;
        }

        for other in (0..self.world.ids.len() as u8).filter(|other| *other != index) {
            self.add_isr_change(index, other, false);
            if self.allows(Fault::LostAlterPartitionResponse) {
                self.add_isr_change(index, other, true);
            }
        }
    }

    fn add_isr_change(&mut self, index: u8, other: u8, lost: bool) {
        let broker = self.state.brokers[usize::from(index)];
        let changed = self
            .world
            .change_isr(broker, self.state.controller, other, lost);
        let Some((effect, controller)) = changed else {
            return;
        };
        let act = if lost {
            Act::ChangeIsrLost(other)
        } else {
            Act::ChangeIsr(other)
        };

        let record = self.world.controller_view(controller).record;
        if record.epoch() >= self.world.bounds.epochs {
            self.hit.epochs = true;
            return;
        }

        // Before Kafka 3.6, shrinking the ISR starts a new leader epoch, which the leader learns
        // only later from metadata.
        let keeps_epoch = record.epoch() == self.world.view(broker).epoch;
        let after = self.add(index, act);
        after.controller = controller;
        if !after.push(record) {
            self.hit.history = true;
            self.found.discard_last();
            return;
        }
        // Otherwise the response itself brings the leader up to date.
        if !lost && keeps_epoch {
            after.positions[usize::from(index)] = after.newest();
        }
        self.apply_effect(index, effect);
    }

    fn add_fetches(&mut self, index: u8, leader: u8) {
        let follower = self.state.brokers[usize::from(index)];
        let leading = self.state.brokers[usize::from(leader)];
        let (own, other) = (self.world.view(follower), self.world.view(leading));
        let can_serve = other.up
            && other.leads
            && (!self.world.settings.rules.epoch_fencing || own.epoch == other.epoch);
        if !can_serve {
            return;
        }

        for act in [Act::Fetch, Act::FetchLost] {
            let lost = act == Act::FetchLost;
            if lost && !self.allows(Fault::LostFetchResponse) {
                continue;
            }
            if let Some((effect, follower)) = self.world.fetch(leading, follower, lost) {
                let after = self.add(index, act);
                after.brokers[usize::from(index)] = follower;
                self.apply_effect(leader, effect);
            }
        }
    }

    fn add_bounces(&mut self, index: u8) {
        let broker = self.state.brokers[usize::from(index)];
        let record = self.state.record(self.state.positions[usize::from(index)]);
        if self.allows(Fault::Bounce)
            && let Some(effect) = self.world.bounce(broker, record, None)
        {
            self.add(index, Act::Bounce);
            self.apply_effect(index, effect);
        }

        if self.allows(Fault::BouncePowerLoss) {
            for keep in 0..self.world.view(broker).leo() {
                if let Some(effect) = self.world.bounce(broker, record, Some(keep)) {
                    self.add(index, Act::BouncePower(keep));
                    self.apply_effect(index, effect);
                }
            }
        }
    }

    /// Adds one successor for each later partition record that the broker can advance to.
    fn add_metadata_updates(&mut self, index: u8) {
        let broker = self.state.brokers[usize::from(index)];
        // Whether one of the skipped records names another leader, or none.
        let mut missed = false;
        for position in self.state.positions[usize::from(index)] + 1..self.state.history_len {
            let record = self.state.record(position);
            let demoted = missed;
            missed |= record.leader() != Some(index);
            if !self.state.needs_change(index, position) {
                continue;
            }

            if let Some(effect) = self.world.learn(broker, record, demoted) {
                let after = self.add(index, Act::Learn(position));
                after.positions[usize::from(index)] = position;
                self.apply_effect(index, effect);
            }
        }
    }

    fn add_faults_and_unfencing(&mut self, index: u8) {
        if self.allows(Fault::CleanShutdown) {
            self.add_controller_event(index, Act::Clean);
        }
        if self.allows(Fault::Crash) {
            self.add_controller_event(index, Act::Crash);
        }
        if self.allows(Fault::PowerLoss) {
            let broker = self.state.brokers[usize::from(index)];
            for keep in 0..self.world.view(broker).leo() {
                self.add_controller_event(index, Act::PowerLoss(keep));
            }
        }

        let view = self.world.controller_view(self.state.controller);
        let is_fenced = view.fenced >> index & 1 == 1;
        if is_fenced {
            self.add_controller_event(index, Act::Unfence);
            return;
        }
        if self.allows(Fault::Fence) {
            self.add_controller_event(index, Act::Fence);
        }
        if self.allows(Fault::Move) {
            self.add_controller_event(index, Act::Move);
        }
    }

    /// Adds one successor for each outcome of an event that involves the controller.
    fn add_controller_event(&mut self, index: u8, act: Act) {
        let broker = self.state.brokers[usize::from(index)];
        let controller = self.state.controller;
        let world = &mut *self.world;
        let stopped = match act {
            Act::Crash => world.stop(broker, None),
            Act::PowerLoss(keep) => world.stop(broker, Some(keep)),
            _ => None,
        };
        let (first, count) = match act {
            Act::Restart => world.restart(broker, controller),
            Act::Clean => world.clean_shutdown(broker, controller),
            Act::Unfence => world.unfence(broker, controller),
            Act::Fence => world.fence(controller, index),
            Act::Move => world.move_leader(controller, index),
            // A crash or a power loss, which the controller notices at once.
            _ => world.session_expires(controller, index),
        };

        for outcome in 0..count {
            let decision = self.world.decisions[(first + outcome) as usize];
            let record = self.world.controller_view(decision.controller).record;
            if record.epoch() >= self.world.bounds.epochs {
                self.hit.epochs = true;
                continue;
            }

            let choice = Choice {
                index,
                act,
                outcome: outcome as u8,
            };
            let after = self.found.add(choice, self.state);
            after.controller = decision.controller;
            if decision.wrote && !after.push(record) {
                self.hit.history = true;
                self.found.discard_last();
                continue;
            }

            if act == Act::Restart {
                after.positions[usize::from(index)] = after.newest();
            }
            let changed = match act {
                Act::Restart | Act::Clean | Act::Unfence => decision.broker,
                _ => stopped.map(|effect| effect.state),
            };
            let changed = changed.unwrap_or(broker);
            after.brokers[usize::from(index)] = changed;
            if !self.world.view(changed).up {
                registration_ends(self.world, index, after);
            }
            self.finish();
        }
    }

    /// Adds a copy of the current state as a successor and returns it, so that the caller can apply
    /// the action `act` of the replica at `index`.
    fn add(&mut self, index: u8, act: Act) -> &mut State {
        let choice = Choice {
            index,
            act,
            outcome: 0,
        };
        self.found.add(choice, self.state)
    }

    /// Applies an event's `effect` to the newest successor state, then finishes that state.
    /// `changed` is the index of the broker that the event changed.
    fn apply_effect(&mut self, changed: u8, effect: Effect) {
        if let Some((_, after)) = self.found.found_mut().last_mut() {
            after.brokers[usize::from(changed)] = effect.state;
            after.acked |= effect.acked;
        }
        self.finish();
    }

    /// Finishes the newest successor state: deducts any fault from the budget, normalises the
    /// state, and records which records became visible to consumers.
    fn finish(&mut self) {
        let Some((choice, after)) = self.found.found_mut().last_mut() else {
            return;
        };
        if let Some(fault) = choice.act.fault() {
            after.faults = after.faults.after(fault);
            if after.faults_left != UNLIMITED_FAULTS {
                after.faults_left -= 1;
            }
        }
        after.normalise(self.world);
        update_ghosts(self.world, self.state, after);
    }
}

/// Records that the broker at `index` has stopped: it applies no more metadata, and the broker
/// epoch that any leader holds for it is outdated.
fn registration_ends(world: &mut World, index: u8, after: &mut State) {
    after.positions[usize::from(index)] = NO_POSITION;
    for broker in &mut after.brokers[..world.ids.len()] {
        if world.view(*broker).leads {
            *broker = world.forget(*broker, index);
        }
    }
}

/// Records in `after` which records became visible to consumers, and whether a broker's leader
/// epoch decreased or two brokers lead in the same epoch.
fn update_ghosts(world: &mut World, before: &State, after: &mut State) {
    for index in 0..world.ids.len() {
        let (old, new) = (before.brokers[index], after.brokers[index]);
        if old == new {
            continue;
        }

        let (before, now) = (world.view(old), world.view(new));
        if before.up && now.up && now.epoch < before.epoch {
            after.flags |= EPOCH_DECREASED;
        }
        if !now.leads {
            continue;
        }

        let same_epoch = |other: usize| {
            let view = world.view(after.brokers[other]);
            other != index && view.leads && view.epoch == now.epoch
        };
        if (0..world.ids.len()).any(same_epoch) {
            after.flags |= TWO_LEADERS;
        }
        if now.hw > before.hw {
            expose(world, after, new);
        }
    }
}

/// Marks the records below a leader's HW as visible to consumers. Flags a violation if one offset
/// has shown two different records, or one record has appeared at two offsets.
fn expose(world: &mut World, after: &mut State, leader: BrokerStateId) {
    let view = world.view(leader);
    let exposed = &view.log[..usize::from(view.hw).min(view.log.len())];
    let visible = world.sequences.get(after.visible);
    if visible
        .iter()
        .zip(exposed)
        .any(|(seen, (number, _))| seen != number)
    {
        after.flags |= CONFLICT;
    }

    if exposed.len() <= visible.len() {
        return;
    }
    let exposed: Vec<u8> = exposed.iter().map(|(number, _)| *number).collect();
    let twice = |index: usize| exposed[..index].contains(&exposed[index]);
    if (0..exposed.len()).any(twice) {
        after.flags |= DUPLICATE;
    }
    after.visible = world.sequences.intern(exposed).0;
}
