//! Chooses the brokers and zones of a partition's replicas.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::map::Map;
use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::{Script, names};

use crate::setting_names::{BROKERS, RACK, REPLICAS, REPLICATION_FACTOR};
use crate::trial::SettingsChange;

/// Returns the change that gives the partition `factor` replicas. With `spread_over`, they are
/// spread evenly over these zones.
///
/// Current replicas are kept where possible. A new replica goes to a spare broker, which changes
/// zone only if its own zone is full. Brokers are added as a last resort, in the emptiest zone.
pub fn reassignment(
    script: &Script,
    factor: usize,
    spread_over: Option<&[&str]>,
) -> SettingsChange {
    let before = script.settings();
    let after = place_replicas(before, factor, spread_over);

    // `replication.factor=N` means the replicas 1 to N. Any other assignment must be listed.
    let is_numbered = after
        .replicas
        .iter()
        .zip(1..)
        .all(|(id, number)| id.0 == number);
    let replicas_setting = if is_numbered && factor != before.replicas.len() {
        REPLICATION_FACTOR
    } else {
        REPLICAS
    };

    // Unless the script names its brokers, they follow from the replicas.
    let names_brokers = script
        .named_settings()
        .iter()
        .any(|(name, _)| *name == BROKERS);
    let needed = [
        (replicas_setting, after.replicas != before.replicas),
        (BROKERS, names_brokers && after.brokers != before.brokers),
        (RACK, after.broker_racks != before.broker_racks),
    ];
    let needed = needed.into_iter().filter(|(_, is_needed)| *is_needed);
    needed
        .filter_map(|(name, _)| Some((name, names::get(&after, name)?)))
        .collect()
}

fn place_replicas(settings: &Settings, factor: usize, spread_over: Option<&[&str]>) -> Settings {
    let mut racks: Map<BrokerId, &str> = settings
        .broker_racks
        .iter()
        .map(|(id, zone)| (*id, zone.as_str()))
        .collect();
    let (zones, max_per_zone) = match spread_over {
        Some(zones) => (zones.to_vec(), factor.div_ceil(zones.len())),
        None => (racks.values().copied().collect(), factor),
    };

    let mut brokers = settings.brokers.clone();
    let mut replicas = Vec::new();
    while replicas.len() < factor {
        let replicas_in = |zone: Option<&&str>| {
            let inside = replicas.iter().filter(|broker| racks.get(broker) == zone);
            inside.count()
        };
        let all = settings.replicas.iter().chain(&settings.brokers).copied();
        let mut free = all.filter(|broker| !replicas.contains(broker));

        // Prefer a current replica, then a spare broker in the emptiest zone.
        let with_room = free
            .clone()
            .filter(|id| replicas_in(racks.get(id)) < max_per_zone);
        let cost = |id: &BrokerId| (!settings.replicas.contains(id), replicas_in(racks.get(id)));
        if let Some(broker) = with_room.min_by_key(cost) {
            replicas.push(broker);
            continue;
        }

        // No free broker is in a zone with room, so move one to another zone, or add one.
        let broker = free.next().unwrap_or_else(|| {
            let next_ids = brokers.iter().map(|id| id.0.saturating_add(1));
            let new = BrokerId(next_ids.max().unwrap_or(1));
            brokers.push(new);
            new
        });
        // A broker without a rack would escape every failure of a zone.
        let emptiest = zones.iter().min_by_key(|zone| replicas_in(Some(zone)));
        if let Some(&zone) = emptiest {
            racks.insert(broker, zone);
        }
        replicas.push(broker);
    }

    // The order of the replicas decides elections, so the current ones keep theirs.
    let old_place = |id: &BrokerId| settings.replicas.iter().position(|old| old == id);
    replicas.sort_by_cached_key(|id| old_place(id).unwrap_or(usize::MAX));
    Settings {
        replicas,
        brokers,
        broker_racks: racks
            .iter()
            .map(|(id, zone)| (*id, (*zone).to_owned()))
            .collect(),
        ..settings.clone()
    }
}
