//! The common placements of replicas and voters. The settings form offers them, and the advice search tries them.

use std::collections::BTreeMap;

use highwater_core::kafka::ids::BrokerId;
use highwater_core::scenario::names::VOTERS;
use highwater_core::scenario::{Script, Voter};

use crate::ids::format_ids;
use crate::query::Query;

/// The name of the setting that assigns brokers to zones.
pub const RACKS: &str = "broker.rack";
const ZONE_NAMES: [&str; 3] = ["a", "b", "c"];

/// Returns a `broker.rack` value that spreads the replicas over `zones` zones (1 to 3), such as `1:a,2:a,3:b` for two.
/// Brokers without a replica are assigned to the zones in turn.
fn evenly_spread_racks(cluster: &Script, zones: usize) -> String {
    let settings = cluster.settings();
    let spare = settings
        .brokers
        .iter()
        .filter(|id| !settings.replicas.contains(id));
    let of_replicas = (settings.replicas.iter().enumerate())
        .map(|(place, id)| (id, place * zones / settings.replicas.len()));
    let all = of_replicas.chain(spare.zip((0..zones).cycle()));
    format_racks(&all.map(|(id, zone)| (*id, ZONE_NAMES[zone])).collect())
}

fn format_racks(racks: &BTreeMap<BrokerId, &str>) -> String {
    Vec::from_iter(racks.iter().map(|(id, zone)| format!("{id}:{zone}"))).join(",")
}

/// The zones that hold a broker.
pub(crate) fn broker_zones(cluster: &Script) -> Vec<&str> {
    let mut zones = cluster.placement().zones();
    zones.retain(|zone| !cluster.placement().brokers_in(zone).is_empty());
    zones
}

/// Returns every zone that holds a broker, padded to at least three with the voters' zones and then with new ones.
fn at_least_three_zones(cluster: &Script) -> Vec<&str> {
    let mut zones = cluster.placement().zones();
    let mut unused = Vec::from_iter(ZONE_NAMES.into_iter().filter(|zone| !zones.contains(zone)));
    let missing = ZONE_NAMES.len().saturating_sub(zones.len());
    zones.extend(unused.split_off(unused.len() - missing));
    zones.truncate(broker_zones(cluster).len().max(ZONE_NAMES.len()));
    zones
}

/// The brokers that lack a `broker.rack`. Empty if the cluster does not use racks at all.
pub(crate) fn brokers_without_rack(cluster: &Script) -> Vec<BrokerId> {
    let settings = cluster.settings();
    let lacks_rack = |broker: &BrokerId| {
        !settings.broker_racks.is_empty() && cluster.placement().zone_of(*broker).is_none()
    };
    Vec::from_iter(settings.brokers.iter().copied().filter(lacks_rack))
}

/// The settings form's choices for `broker.rack`, as `(value, replicas per zone)`, such as `("1:a,2:a,3:b", "2 + 1")`.
/// If every broker has a rack, the current value replaces the generated one with the same replica counts.
pub fn zone_choices(cluster: &Script) -> Vec<(String, String)> {
    let choice = |placed: &Script| {
        let mut counts = Vec::from_iter(replicas_by_zone(placed).iter().map(|(_, ids)| ids.len()));
        counts.sort_by(|a, b| b.cmp(a));
        let label = Vec::from_iter(counts.iter().map(usize::to_string)).join(" + ");
        Some((placed.get(RACKS)?, label)).filter(|_| !counts.is_empty())
    };
    let own = choice(cluster).filter(|_| brokers_without_rack(cluster).is_empty());
    let evenly_spread = |zones| {
        let mut placed = cluster.clone();
        placed
            .set(RACKS, &evenly_spread_racks(cluster, zones))
            .ok()?;
        let generated = choice(&placed)?;
        Some(
            own.clone()
                .filter(|own| own.1 == generated.1)
                .unwrap_or(generated),
        )
    };
    let most = cluster.settings().replicas.len().min(ZONE_NAMES.len());
    (1..=most).rev().filter_map(evenly_spread).collect()
}

pub(crate) fn replicas_by_zone(cluster: &Script) -> Vec<(&str, Vec<BrokerId>)> {
    let with_replicas = |zone| {
        let mut brokers = cluster.placement().brokers_in(zone);
        brokers.retain(|broker| cluster.settings().replicas.contains(broker));
        (!brokers.is_empty()).then_some((zone, brokers))
    };
    let zones = cluster.placement().zones().into_iter();
    zones.filter_map(with_replicas).collect()
}

/// Returns a `voters` value that lists up to three brokers, from different zones where possible.
pub fn voters_on_brokers(cluster: &Script) -> String {
    let placement = cluster.placement();
    let is_first_in_zone = |broker: BrokerId| {
        (placement.zone_of(broker)).is_some_and(|zone| placement.brokers_in(zone)[0] == broker)
    };
    let mut brokers = cluster.settings().brokers.clone();
    brokers.sort_by_key(|broker| !is_first_in_zone(*broker));
    brokers.truncate(3);
    brokers.sort();
    format_ids(&brokers)
}

/// A `voters` value with three dedicated controllers, spread over `sites` zones (1 to 3). The brokers' zones are used first.
pub fn dedicated_voters(cluster: &Script, sites: usize) -> String {
    let zones = at_least_three_zones(cluster);
    Vec::from_iter((0..3).map(|place| format!("zone:{}", zones[place * sites / 3]))).join(",")
}

/// A `voters` value with an odd number of dedicated controllers, at least three, of which no zone holds half. The current
/// voters keep their zones where possible.
pub(crate) fn spread_dedicated_voters(cluster: &Script) -> String {
    let placement = cluster.placement();
    let count = placement.voters().len().max(3) | 1;
    let load = |placed: &[&str], zone: &str| placed.iter().filter(|other| **other == zone).count();
    let mut placed = Vec::new();
    for voter in placement.voters() {
        let zone = placement.zone_of_voter(voter);
        placed.extend(zone.filter(|zone| load(&placed, zone) < count.div_ceil(3)));
    }
    let zones = at_least_three_zones(cluster);
    for _ in placed.len()..count {
        let emptiest = zones.iter().min_by_key(|zone| load(&placed, zone));
        placed.extend(emptiest);
    }
    let voters: Vec<_> = placed.iter().map(|zone| format!("zone:{zone}")).collect();
    voters.join(",")
}

/// Returns the change of settings that gives the partition `factor` replicas. If `spread`, they are spread evenly over
/// [`at_least_three_zones`].
///
/// Current replicas are kept where possible. A new replica goes to an existing broker, which changes zone only if its own
/// zone is full. Brokers are added as a last resort.
pub(crate) fn reassignment_change(cluster: &Script, factor: usize, spread: bool) -> Query {
    let settings = cluster.settings();
    let (zones, per_zone) = match spread {
        true => {
            let zones = at_least_three_zones(cluster);
            let per_zone = factor.div_ceil(zones.len());
            (zones, per_zone)
        }
        false => (broker_zones(cluster), factor),
    };
    let old_racks = BTreeMap::from_iter(settings.broker_racks.iter().map(|(id, z)| (*id, &**z)));
    let (mut racks, mut brokers) = (old_racks.clone(), settings.brokers.clone());
    let mut replicas = Vec::new();
    while replicas.len() < factor {
        let load = |zone: Option<&&str>| {
            let inside = replicas.iter().filter(|broker| racks.get(broker) == zone);
            inside.count()
        };
        let all = settings.replicas.iter().chain(&settings.brokers).copied();
        let mut free = all.filter(|broker| !replicas.contains(broker));
        let with_room = free.clone().filter(|id| load(racks.get(id)) < per_zone);
        let cost = |id: &BrokerId| (!settings.replicas.contains(id), load(racks.get(id)));
        if let Some(broker) = with_room.min_by_key(cost) {
            replicas.push(broker);
            continue;
        }
        let broker = free.next().unwrap_or_else(|| {
            let new = BrokerId(brokers.iter().map(|id| id.0 + 1).max().unwrap_or(1));
            brokers.push(new);
            new
        });
        let emptiest = zones.iter().min_by_key(|zone| load(Some(zone)));
        racks.extend(emptiest.map(|zone| (broker, *zone)));
        replicas.push(broker);
    }
    let old_place = |id: &BrokerId| settings.replicas.iter().position(|old| old == id);
    replicas.sort_by_key(|id| old_place(id).unwrap_or(usize::MAX));

    let mut change = Query::default();
    if replicas != settings.replicas {
        let is_numbered = replicas.iter().zip(1..).all(|(id, number)| id.0 == number);
        match is_numbered && factor != settings.replicas.len() {
            true => change.set("replication.factor", &factor.to_string()),
            false => change.set("replicas", &format_ids(&replicas)),
        }
        change.set("brokers", &format_ids(&brokers));
    }
    if racks != old_racks {
        change.set(RACKS, &format_racks(&racks));
    }
    change
}

/// Sets the replication factor and rebuilds the settings that name brokers: `brokers` is reset, the replicas are spread over
/// the same number of zones (at most three), and a quorum that included a broker becomes [`voters_on_brokers`].
pub fn set_replication_factor(query: &mut Query, factor: &str) {
    let (before, _) = query.resolve();
    let zones = replicas_by_zone(&before).len();
    query.remove("brokers");
    query.remove(RACKS);
    query.set("replication.factor", factor);
    let (after, _) = query.resolve();
    if zones > 0 {
        query.set(
            RACKS,
            &evenly_spread_racks(&after, zones.min(ZONE_NAMES.len())),
        );
    }
    let is_broker = |voter: &Voter| matches!(voter, Voter::Broker(_));
    if before.placement().voters().iter().any(is_broker) {
        query.set(VOTERS, &voters_on_brokers(&after));
    }
}
