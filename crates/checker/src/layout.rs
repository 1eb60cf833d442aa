//! The placements of replicas and voters that the settings form offers.

use std::collections::BTreeMap;

use highwater_core::kafka::ids::BrokerId;
use highwater_core::scenario::names::VOTERS;
use highwater_core::scenario::{Script, Voter};
use highwater_summary::setting_names::{BROKERS, RACK, REPLICATION_FACTOR};
use highwater_summary::trial::SettingsChange;

use crate::ids::format_ids;
use crate::query::SettingOverrides;
use crate::zones::{ZONE_NAMES, at_least_three_zones, brokers_without_rack, replicas_by_zone};

/// Returns a `broker.rack` value that spreads the replicas over `zones` zones (1 to 3), such as
/// `1:a,2:a,3:b` for two. Brokers without a replica are assigned to the zones in turn, starting
/// with any that the replicas leave empty.
fn evenly_spread_racks(cluster: &Script, zones: usize) -> String {
    let settings = cluster.settings();
    let used = zones.min(settings.replicas.len());
    let spare = settings
        .brokers
        .iter()
        .filter(|id| !settings.replicas.contains(id));
    let replica_zones = settings
        .replicas
        .iter()
        .enumerate()
        .map(|(index, id)| (id, index * used / settings.replicas.len()));
    let spare_zones = spare.zip((0..zones).cycle().skip(used));

    let racks: BTreeMap<_, _> = replica_zones
        .chain(spare_zones)
        .map(|(id, zone)| (*id, ZONE_NAMES[zone]))
        .collect();
    let entries: Vec<_> = racks
        .iter()
        .map(|(id, zone)| format!("{id}:{zone}"))
        .collect();
    entries.join(",")
}

/// The settings form's choices for `broker.rack`, as `(value, replicas per zone)`, such as
/// `("1:a,2:a,3:b", "2 + 1")`. If every broker has a rack, the current value replaces the generated
/// one with the same replica counts.
pub fn zone_choices(cluster: &Script) -> Vec<(String, String)> {
    let current = if brokers_without_rack(cluster).is_empty() {
        zone_choice(cluster)
    } else {
        None
    };
    let evenly_spread = |zones| {
        let change = SettingsChange::of(RACK, evenly_spread_racks(cluster, zones));
        let (racks, label) = zone_choice(&change.try_apply(cluster).ok()?)?;
        match &current {
            Some((_, current_label)) if *current_label == label => current.clone(),
            _ => Some((racks, label)),
        }
    };

    let max_zones = cluster.settings().replicas.len().min(ZONE_NAMES.len());
    (1..=max_zones).rev().filter_map(evenly_spread).collect()
}

/// The entry of [`zone_choices`] that describes `cluster`. `None` if no replica has a zone.
fn zone_choice(cluster: &Script) -> Option<(String, String)> {
    let mut counts: Vec<_> = replicas_by_zone(cluster)
        .iter()
        .map(|(_, replicas)| replicas.len())
        .collect();
    if counts.is_empty() {
        return None;
    }

    counts.sort_by(|a, b| b.cmp(a));
    let counts: Vec<_> = counts.iter().map(usize::to_string).collect();
    Some((cluster.get(RACK)?, counts.join(" + ")))
}

/// Returns a `voters` value that lists up to three brokers, from different zones where possible.
pub fn voters_on_brokers(cluster: &Script) -> String {
    let placement = cluster.placement();
    let is_first_in_zone = |broker: BrokerId| {
        placement
            .zone_of(broker)
            .is_some_and(|zone| placement.brokers_in(zone)[0] == broker)
    };

    let mut brokers = cluster.settings().brokers.clone();
    // `false` sorts first, so one broker of each zone precedes all the others.
    brokers.sort_by_key(|broker| !is_first_in_zone(*broker));
    brokers.truncate(3);
    brokers.sort();
    format_ids(&brokers)
}

/// Whether the form offers [`dedicated_voters`]: if the brokers have zones, or the voters do.
pub fn offers_dedicated_voters(cluster: &Script) -> bool {
    !cluster.placement().zones().is_empty()
}

/// A `voters` value with three dedicated controllers, spread over `sites` zones (1 to 3). The
/// brokers' zones are used first.
pub fn dedicated_voters(cluster: &Script, sites: usize) -> String {
    let zones = at_least_three_zones(cluster);
    let voters: Vec<_> = (0..3)
        .map(|index| format!("zone:{}", zones[index * sites / 3]))
        .collect();
    voters.join(",")
}

/// The number of zones to spread the replicas over. It outlasts a replication factor that is too
/// low to use them all, until the user chooses other zones.
#[derive(Debug, Default)]
pub struct WantedZones {
    count: usize,
    /// The `broker.rack` value that `count` last gave.
    racks: Option<String>,
}

/// Sets the replication factor and rebuilds the settings that name brokers: `brokers` is reset, the
/// replicas are spread over the same number of zones (at most three), and a quorum that included a
/// broker becomes [`voters_on_brokers`].
pub fn set_replication_factor(query: &mut SettingOverrides, factor: &str, zones: &mut WantedZones) {
    let (before, _) = query.resolve();
    if before.get(RACK) != zones.racks {
        zones.count = replicas_by_zone(&before).len().min(ZONE_NAMES.len());
    }

    let voters = before.placement().voters();
    let is_on_brokers = voters.iter().any(|it| matches!(it, Voter::Broker(_)));
    if is_on_brokers {
        // A voter implies its broker, so the old ids would decide the size of the cluster.
        let first: Vec<_> = (1..).map(BrokerId).take(voters.len().min(3)).collect();
        query.set(VOTERS, &format_ids(&first));
    }

    query.remove(BROKERS);
    query.remove(RACK);
    query.set(REPLICATION_FACTOR, factor);
    if zones.count > 0 {
        query.set(RACK, &evenly_spread_racks(&query.resolve().0, zones.count));
    }

    // The voters depend on the new zones.
    let (after, _) = query.resolve();
    zones.racks = after.get(RACK);
    if is_on_brokers {
        query.set(VOTERS, &voters_on_brokers(&after));
    }
}

/// Sets or removes `broker.rack`. A quorum that was [`voters_on_brokers`] follows the new zones.
pub fn set_zones(query: &mut SettingOverrides, racks: Option<&str>) {
    let (before, _) = query.resolve();
    match racks {
        Some(racks) => query.set(RACK, racks),
        None => query.remove(RACK),
    }

    if before.get(VOTERS) == Some(voters_on_brokers(&before)) {
        query.set(VOTERS, &voters_on_brokers(&query.resolve().0));
    }
}
