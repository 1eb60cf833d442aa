//! The zones of a cluster, and the brokers in them.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::scenario::Script;

/// The names for new zones.
pub const ZONE_NAMES: [&str; 3] = ["a", "b", "c"];

/// The zones that hold a broker.
pub fn broker_zones(cluster: &Script) -> Vec<&str> {
    let mut zones = cluster.placement().zones();
    zones.retain(|zone| !cluster.placement().brokers_in(zone).is_empty());
    zones
}

/// Returns every zone that holds a broker, padded to at least three with the voters' zones and then
/// with new ones.
pub fn at_least_three_zones(cluster: &Script) -> Vec<&str> {
    let mut zones = cluster.placement().zones();
    let mut unused: Vec<_> = ZONE_NAMES
        .into_iter()
        .filter(|zone| !zones.contains(zone))
        .collect();
    let missing = ZONE_NAMES.len().saturating_sub(zones.len());
    zones.extend(unused.split_off(unused.len() - missing));
    // The brokers' zones come first, so this drops only zones that hold nothing but voters.
    zones.truncate(broker_zones(cluster).len().max(ZONE_NAMES.len()));
    zones
}

/// The brokers that lack a `broker.rack`. Empty if the cluster does not use racks at all.
pub fn brokers_without_rack(cluster: &Script) -> Vec<BrokerId> {
    let settings = cluster.settings();
    let lacks_rack = |broker: &BrokerId| {
        !settings.broker_racks.is_empty() && cluster.placement().zone_of(*broker).is_none()
    };
    settings
        .brokers
        .iter()
        .copied()
        .filter(lacks_rack)
        .collect()
}

/// The zones that hold a replica, each with its replicas.
pub fn replicas_by_zone(cluster: &Script) -> Vec<(&str, Vec<BrokerId>)> {
    let with_replicas = |zone| {
        let mut brokers = cluster.placement().brokers_in(zone);
        brokers.retain(|broker| cluster.settings().replicas.contains(broker));
        (!brokers.is_empty()).then_some((zone, brokers))
    };
    let zones = cluster.placement().zones().into_iter();
    zones.filter_map(with_replicas).collect()
}
