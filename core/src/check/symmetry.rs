//! Symmetry reduction: states that differ only by a permutation of brokers count as one.
//!
//! This is sound because the search never depends on a broker's id: any eligible broker may win an
//! election, and no property names a broker. Replicas are sorted by attributes that refer to no
//! other replica, and every order of ties is tried. Records need no reduction, since they are
//! numbered in production order.

use super::baseline::current_epoch;
use super::intern::{Table, mix};
use super::state::{State, Words};
use super::world::{MAX_REPLICAS, PartitionRecord, View, World};
use crate::kafka::broker::{Broker, Role};
use crate::kafka::controller::Controller;
use crate::kafka::ids::{BrokerId, BrokerSet};

/// A permutation of the replicas, mapping each old index to its new one.
type Renaming = [u8; MAX_REPLICAS];

/// Maps states to their canonical form, and caches the permuted brokers and controllers.
#[derive(Clone, Debug)]
pub(super) struct Symmetry {
    replicas: usize,
    /// The id of each permuted broker state, keyed by the original id and the permutation.
    brokers: Table<u32>,
    controllers: Table<u32>,
    /// For each broker state id, a cached hash of the attributes that do not depend on broker ids.
    /// 0 means that it has not been computed yet.
    colours: Vec<u64>,
    // Reusable buffers for comparing two serialized states.
    candidate: Words,
    best: Words,
}

impl Symmetry {
    pub fn new(world: &World) -> Symmetry {
        Symmetry {
            replicas: world.ids.len(),
            brokers: Table::new(),
            controllers: Table::new(),
            colours: Vec::new(),
            candidate: Words::new(),
            best: Words::new(),
        }
    }

    /// Returns the one representative of all the states that differ from `state` only by a
    /// permutation of brokers.
    pub fn canonical(&mut self, world: &mut World, state: &State) -> State {
        // Each entry is a replica's colour and its current index.
        let mut places = [(0_u64, 0_u8); MAX_REPLICAS];
        let order = &mut places[..self.replicas];
        for (index, entry) in order.iter_mut().enumerate() {
            *entry = (self.colour(world, state, index), index as u8);
        }
        order.sort_unstable();

        let mut best = self.renamed(world, state, &renaming(order));
        // Usually each broker has a different colour, so there is only one order to try. Serialize
        // the best state only when there is a second order to compare it with.
        self.best.clear();
        while next_order(order) {
            if self.best.is_empty() {
                best.write(self.replicas, &mut self.best);
            }
            let renamed = self.renamed(world, state, &renaming(order));
            self.candidate.clear();
            renamed.write(self.replicas, &mut self.candidate);
            if self.candidate < self.best {
                std::mem::swap(&mut self.candidate, &mut self.best);
                best = renamed;
            }
        }
        best
    }

    /// Hashes the attributes of the replica at `index` that no permutation changes. As in graph
    /// canonicalization, such a hash is called a colour.
    fn colour(&mut self, world: &World, state: &State, index: usize) -> u64 {
        let number = state.brokers[index] as usize;
        if self.colours.len() <= number {
            self.colours.resize(number + 1, 0);
        }
        if self.colours[number] == 0 {
            self.colours[number] = broker_colour(world.view(number as u32));
        }

        let controller = world.controller_view(state.controller);
        let bit = |mask: u8| u64::from(mask >> index & 1);
        let membership = bit(controller.elr)
            | bit(controller.fenced) << 1
            | bit(controller.record.isr()) << 2
            | u64::from(controller.record.leader() == Some(index as u8)) << 3
            | u64::from(state.positions[index]) << 4;
        mix(self.colours[number] ^ membership)
    }

    fn renamed(&mut self, world: &mut World, state: &State, renaming: &Renaming) -> State {
        let mut renamed = *state;
        let is_identity = (0..)
            .zip(&renaming[..self.replicas])
            .all(|(old, new)| old == *new);
        if is_identity {
            return renamed;
        }

        let code = renaming[..self.replicas]
            .iter()
            .fold(0, |code, index| code << 3 | u64::from(*index));
        // The lowest bit is set because a `Table` key must not be 0.
        let cache_key = |state_id: u32| u64::from(state_id) << 16 | code << 1 | 1;

        for index in 0..self.replicas {
            let to = usize::from(renaming[index]);
            renamed.positions[to] = state.positions[index];
            let number = state.brokers[index];
            let key = cache_key(number);
            renamed.brokers[to] = self.brokers.get(key).unwrap_or_else(|| {
                let broker = rename_broker(world, world.broker_state(number), renaming);
                let found = world.intern_broker(&broker);
                self.brokers.insert(key, found);
                found
            });
        }

        let key = cache_key(state.controller);
        renamed.controller = self.controllers.get(key).unwrap_or_else(|| {
            let old = world.controllers.get(state.controller);
            let found = world.intern_controller(rename_controller(world, old, renaming));
            self.controllers.insert(key, found);
            found
        });

        for record in &mut renamed.history[..usize::from(state.history_len)] {
            *record = rename_record(*record, renaming, self.replicas);
        }
        renamed
    }

    pub fn bytes(&self) -> usize {
        self.brokers.bytes() + self.controllers.bytes() + self.colours.capacity() * 8
    }
}

/// A nonzero hash of a broker's own attributes that do not depend on broker ids.
fn broker_colour(view: &View) -> u64 {
    let mut hash = mix(u64::from(view.up)
        | u64::from(view.leads) << 1
        | u64::from(view.pending) << 2
        | u64::from(view.follows.is_some()) << 3
        | u64::from(view.epoch) << 8
        | u64::from(view.epoch_start) << 16
        | u64::from(view.hw) << 24
        | u64::from(view.committed_isr.count_ones()) << 32
        | u64::from(view.maximal_isr.count_ones()) << 40);
    for (number, epoch) in &view.log {
        hash = mix(hash ^ (u64::from(*number) << 8 | u64::from(*epoch)));
    }
    hash.max(1)
}

/// Returns the permutation that puts the brokers into `order`.
fn renaming(order: &[(u64, u8)]) -> Renaming {
    let mut renaming: Renaming = [0; MAX_REPLICAS];
    for (to, (_, from)) in order.iter().enumerate() {
        renaming[usize::from(*from)] = to as u8;
    }
    renaming
}

/// Advances to the next order that swaps only brokers with the same attribute hash. Returns false
/// after the last.
fn next_order(order: &mut [(u64, u8)]) -> bool {
    let mut start = 0;
    while start < order.len() {
        let colour = order[start].0;
        let end = order[start..]
            .iter()
            .position(|(other, _)| *other != colour)
            .map_or(order.len(), |length| start + length);
        if next_permutation(&mut order[start..end]) {
            return true;
        }
        // Every order of this group of tied brokers has been tried, so advance the next group.
        start = end;
    }
    false
}

/// Advances to the next lexicographic permutation. After the last, resets to the first and returns
/// false.
fn next_permutation(group: &mut [(u64, u8)]) -> bool {
    let Some(pivot) = group.windows(2).rposition(|pair| pair[0] < pair[1]) else {
        group.reverse();
        return false;
    };
    if let Some(successor) = group.iter().rposition(|item| *item > group[pivot]) {
        group.swap(pivot, successor);
    }
    group[pivot + 1..].reverse();
    true
}

fn rename_record(record: PartitionRecord, renaming: &Renaming, replicas: usize) -> PartitionRecord {
    let isr = (0..replicas)
        .filter(|index| record.isr() >> index & 1 == 1)
        .fold(0, |mask, index| mask | 1 << renaming[index]);
    let leader = record.leader().map(|index| renaming[usize::from(index)]);
    PartitionRecord::new(leader, record.epoch(), isr)
}

fn rename_broker(world: &World, mut renamed: Broker, renaming: &Renaming) -> Broker {
    let id = |old: BrokerId| world.ids[usize::from(renaming[usize::from(world.ids.index_of(old))])];
    let set = |old: &BrokerSet| -> BrokerSet { old.iter().map(id).collect() };

    renamed.id = id(renamed.id);
    match &mut renamed.role {
        Role::None => {}
        Role::Follower(follower) => follower.leader = follower.leader.map(id),
        Role::Leader(leader) => {
            leader.committed_isr = set(&leader.committed_isr);
            if let Some(pending) = &mut leader.pending {
                pending.isr = set(&pending.isr);
            }
            let followers = std::mem::take(&mut leader.followers);
            for (old, mut state) in followers {
                if state.broker_epoch == Some(current_epoch(old)) {
                    state.broker_epoch = Some(current_epoch(id(old)));
                }
                leader.followers.insert(id(old), state);
            }
        }
    }
    renamed
}

fn rename_controller(world: &World, controller: &Controller, renaming: &Renaming) -> Controller {
    let id = |old: BrokerId| world.ids[usize::from(renaming[usize::from(world.ids.index_of(old))])];
    let mut renamed = controller.clone();
    let partition = &mut renamed.partition;
    partition.leader = partition.leader.map(id);
    partition.isr = partition.isr.iter().map(id).collect();
    partition.elr = partition.elr.iter().map(id).collect();
    partition.last_known_elr = partition.last_known_elr.iter().copied().map(id).collect();

    renamed.brokers = controller
        .brokers
        .iter()
        .map(|(old, registration)| (id(*old), registration.clone()))
        .collect();
    let left_over = controller.elr_index.left_over.iter();
    renamed.elr_index.left_over = left_over.map(|(old, n)| (id(*old), *n)).collect();
    renamed
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_order_within_a_colour_comes_once() {
        let mut order = [(1, 0), (2, 1), (2, 2), (2, 4), (3, 3)];
        let mut seen = vec![order];
        while next_order(&mut order) {
            assert!(!seen.contains(&order));
            seen.push(order);
        }
        assert_eq!(seen.len(), 6);
        let mut two = [(1, 0), (1, 1), (2, 2), (2, 3)];
        let mut count = 1;
        while next_order(&mut two) {
            count += 1;
        }
        assert_eq!(count, 4);
    }
}
