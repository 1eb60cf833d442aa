//! The order in which brokers are fenced when their sessions expire at the same time.
//!
//! Kafka fences the broker with the oldest heartbeat first, and a recording does not show which that was. In the model,
//! brokers send their heartbeats at the same instants, and the lowest id is fenced first.

use crate::kafka::event::EventKind;
use crate::kafka::ids::{BrokerId, BrokerSet, Millis};
use crate::sim::{Run, Simulation};

/// The maximum number of session expiry orders that a replay tries: all permutations of four brokers.
const MAX_ORDERS: usize = 24;

/// Finds the brokers whose sessions expire at the same time in `run`, and returns other orders in which to fence them.
/// The default order, lowest id first, is left out but counts towards [`MAX_ORDERS`].
pub(super) fn alternative_orders(run: &Run) -> Vec<Vec<BrokerId>> {
    let expiries = Vec::from_iter(run.events.iter().filter_map(|event| match event.kind {
        EventKind::BrokerFenced {
            broker,
            session_expired: true,
        } => Some((event.at, broker)),
        _ => None,
    }));
    let tied: BrokerSet = expiries
        .chunk_by(|a, b| a.0 == b.0)
        .filter(|together| together.len() > 1)
        .flatten()
        .map(|(_, broker)| *broker)
        .collect();
    permutations(&tied).split_off(1)
}

/// The first [`MAX_ORDERS`] permutations, starting with the ascending one.
fn permutations(brokers: &BrokerSet) -> Vec<Vec<BrokerId>> {
    if brokers.is_empty() {
        return vec![Vec::new()];
    }
    let starting_with = |first| {
        let rests = permutations(&brokers.without(first)).into_iter();
        rests.map(move |rest| [vec![first], rest].concat())
    };
    brokers
        .iter()
        .flat_map(starting_with)
        .take(MAX_ORDERS)
        .collect()
}

/// Makes tied sessions expire in `order`. If two brokers' last heartbeats have the same time and are more than one
/// heartbeat interval old, backdates by 1 ms the heartbeat of the broker that comes first in `order`.
pub(super) fn backdate_heartbeats(order: &[BrokerId], simulation: &mut Simulation) {
    let overdue = simulation
        .now
        .since(simulation.cluster.settings.heartbeat_interval);
    let brokers = &mut simulation.cluster.controller.brokers;
    for (place, earlier) in order.iter().enumerate() {
        for later in &order[place + 1..] {
            let contact = brokers
                .get(later)
                .map(|registration| registration.last_contact);
            if let Some(registration) = brokers.get_mut(earlier)
                && Some(registration.last_contact) == contact
                && registration.last_contact < overdue
            {
                registration.last_contact = registration.last_contact.since(Millis(1));
            }
        }
    }
}
