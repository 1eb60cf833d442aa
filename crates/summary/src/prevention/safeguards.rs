//! The changes of settings that are tried against each [`Harm`].
//!
//! The list is short on purpose: a search over every setting finds changes that help one run by accident.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::rules::{ControllerKind, Rules};
use highwater_core::kafka::settings::{Acks, OffsetReset, Settings};
use highwater_core::scenario::{Script, names};

use super::Harm;
use super::release::{ELR, newer_releases, upgrade};
use crate::trial::SettingsChange;

/// The most replicas that a remedy adds.
const MAX_ADDED_REPLICAS: usize = 3;

/// One way to prevent a harm, as the changes that put it into effect, nearest to the current settings first. It is empty
/// if the script already has it.
pub(super) type Measure = Vec<SettingsChange>;

/// Kafka's safeguards against `harm`. A newer release comes last.
pub(super) fn safeguards(script: &Script, harm: &Harm) -> Vec<Measure> {
    let settings = script.settings();
    if matches!(harm, Harm::Duplicate(_)) {
        return vec![idempotence(script)];
    }
    let mut measures = vec![elr(script)];
    if !matches!(harm, Harm::Stall { hidden: false, .. }) {
        let higher = settings.min_insync_replicas as usize + 1..=settings.replicas.len();
        measures.extend([
            change_if(settings.acks != Acks::All, "acks", "all"),
            change_if(settings.unclean_leader_election, UNCLEAN, "false"),
            higher.map(|min| SettingsChange::of(MIN_ISR, min)).collect(),
        ]);
    }
    if matches!(harm, Harm::Skip(_) | Harm::Stall { hidden: true, .. }) {
        let resets_late = settings.auto_offset_reset != OffsetReset::Earliest;
        measures.push(change_if(resets_late, "auto.offset.reset", "earliest"));
    }
    if harm.is_stop() {
        measures.push(more_replicas(script));
    }
    measures.push(
        newer_releases(settings)
            .map(|version| upgrade(script, version))
            .collect(),
    );
    measures
}

/// The weaker settings that can end a stop at the risk of a loss. `acks=0` is not one, because it only hides failures.
pub(super) fn trades(settings: &Settings, harm: &Harm) -> Vec<Measure> {
    if !harm.is_stop() {
        return Vec::new();
    }
    let min_isr = settings.effective_min_isr(settings.min_insync_replicas) as usize;
    let lower = (1..min_isr.min(settings.replicas.len() + 1)).rev();
    vec![
        lower.map(|min| SettingsChange::of(MIN_ISR, min)).collect(),
        change_if(!settings.unclean_leader_election, UNCLEAN, "true"),
        change_if(settings.acks == Acks::All, "acks", "1"),
    ]
}

const MIN_ISR: &str = "min.insync.replicas";
const UNCLEAN: &str = "unclean.leader.election.enable";

fn change_if(is_lacking: bool, name: &str, value: &str) -> Measure {
    let change = is_lacking.then(|| SettingsChange::of(name, value));
    change.into_iter().collect()
}

/// Returns the upgrade that a feature needs, which is empty if the script's release has it. `None` if no newer one has it.
fn upgrade_for(script: &Script, has_feature: fn(&Rules) -> bool) -> Option<SettingsChange> {
    if has_feature(&script.settings().rules) {
        return Some(SettingsChange::default());
    }
    let first =
        newer_releases(script.settings()).find(|version| has_feature(&Rules::of(*version)))?;
    Some(upgrade(script, first))
}

/// ELR, with KRaft and the release that it needs.
fn elr(script: &Script) -> Measure {
    let settings = script.settings();
    let mut change = SettingsChange::of(ELR, "on");
    if settings.rules.controller == ControllerKind::ZooKeeper {
        change.set("rule.controller", "kraft");
    }
    match upgrade_for(script, |rules| rules.elr_available) {
        Some(upgrade) if !settings.elr_enabled() => vec![change.with(&upgrade)],
        _ => Vec::new(),
    }
}

/// Idempotence, with the `acks`, `retries`, in-flight limit and release that it needs.
fn idempotence(script: &Script) -> Measure {
    let settings = script.settings();
    let upgrade = upgrade_for(script, |rules| rules.idempotence);
    let Some(upgrade) = upgrade.filter(|_| !settings.idempotence_in_force()) else {
        return Vec::new();
    };
    let upgraded = upgrade.apply(script);
    let limit = upgraded
        .as_ref()
        .map_or(settings, Script::settings)
        .idempotent_in_flight_limit();
    let mut change = SettingsChange::of("enable.idempotence", "true");
    if settings.acks != Acks::All {
        change.set("acks", "all");
    }
    if settings.retries == 0 {
        change.set("retries", 1);
    }
    if settings.max_in_flight > limit {
        change.set("max.in.flight.requests.per.connection", limit);
    }
    vec![change.with(&upgrade)]
}

/// One more replica, then two and so on. Each goes to a spare broker, or else to a new one, in the emptiest zone.
fn more_replicas(script: &Script) -> Measure {
    let before = script.settings();
    let names_brokers = script
        .named_settings()
        .iter()
        .any(|(name, _)| *name == "brokers");
    let mut after = before.clone();
    let mut changes = Vec::new();
    while changes.len() < MAX_ADDED_REPLICAS && after.replicas.len() < names::MAX_REPLICAS {
        add_replica(&mut after);
        let is_numbered = after
            .replicas
            .iter()
            .zip(1..)
            .all(|(id, number)| id.0 == number);
        let needed = [
            (
                true,
                if is_numbered {
                    "replication.factor"
                } else {
                    "replicas"
                },
            ),
            (names_brokers && after.brokers != before.brokers, "brokers"),
            (after.broker_racks != before.broker_racks, "broker.rack"),
        ];
        let pairs = needed.into_iter().filter(|(is_needed, _)| *is_needed);
        changes.push(
            pairs
                .filter_map(|(_, name)| Some((name, names::get(&after, name)?)))
                .collect(),
        );
    }
    changes
}

fn add_replica(settings: &mut Settings) {
    let racks = &settings.broker_racks;
    let rack_of = |broker: &BrokerId| {
        racks
            .iter()
            .find(|(id, _)| id == broker)
            .map(|(_, rack)| rack)
    };
    let replicas_in = |rack| {
        settings
            .replicas
            .iter()
            .filter(|id| rack_of(id) == rack)
            .count()
    };
    let spare = settings
        .brokers
        .iter()
        .filter(|id| !settings.replicas.contains(id));
    let broker = match spare.min_by_key(|id| replicas_in(rack_of(id))) {
        Some(spare) => *spare,
        None => {
            let new = BrokerId(
                settings
                    .brokers
                    .last()
                    .map_or(1, |last| last.0.saturating_add(1)),
            );
            // A broker without a rack would escape every failure of a zone.
            let emptiest = racks
                .iter()
                .map(|(_, rack)| rack)
                .min_by_key(|rack| replicas_in(Some(*rack)));
            let placed = emptiest.map(|rack| (new, rack.clone()));
            settings.broker_racks.extend(placed);
            settings.brokers.push(new);
            new
        }
    };
    settings.replicas.push(broker);
}
