//! The order in which brokers are fenced when their sessions expire at the same time.
//!
//! Kafka fences the broker with the oldest heartbeat first, and a recording does not show which
//! that was. In the model, brokers send their heartbeats at the same instants, and the lowest id is
//! fenced first.

use crate::kafka::event::EventKind;
use crate::kafka::ids::{BrokerId, BrokerSet, Millis, permutations};
use crate::sim::{Run, Simulation};

/// Enough for a replay to try every order of four brokers (4! = 24).
const MAX_EXPIRY_ORDERS: usize = 24;

/// Returns the other orders in which to fence brokers whose sessions expire together in `run`. If
/// brokers 1 and 2 tie, the result is `[[2, 1]]`: the default order, lowest id first, is left out.
pub(super) fn alternative_orders(run: &Run) -> Vec<Vec<BrokerId>> {
    let expiries: Vec<_> = run
        .events
        .iter()
        .filter_map(|event| match event.kind {
            EventKind::BrokerFenced {
                broker,
                session_expired: true,
            } => Some((event.at, broker)),
            _ => None,
        })
        .collect();

    let tied: BrokerSet = expiries
        .chunk_by(|(at, _), (next_at, _)| at == next_at)
        .filter(|together| together.len() > 1)
        .flatten()
        .map(|(_, broker)| *broker)
        .collect();
    let tied: Vec<_> = tied.iter().collect();
    permutations(&tied, MAX_EXPIRY_ORDERS).split_off(1)
}

/// Makes tied sessions expire in `order`, by moving the last heartbeat of the broker that should go
/// first back by 1 ms. Only overdue heartbeats are moved.
pub(super) fn backdate_heartbeats(order: &[BrokerId], simulation: &mut Simulation) {
    let overdue = simulation
        .now
        .since(simulation.cluster.settings.heartbeat_interval);
    let brokers = &mut simulation.cluster.controller.brokers;

    for (index, earlier) in order.iter().enumerate() {
        for later in &order[index + 1..] {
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
