//! The changes of settings that may become advice. Each is applied on top of the user's settings,
//! exactly as `--set` or a link would.

use highwater_core::clients::Client;
use highwater_core::scenario::names::VOTERS;
use highwater_core::scenario::{Script, Voter};
use highwater_summary::prevention::{
    Safeguard, against_any_loss, reassignment, required_for_startup,
};
use highwater_summary::setting_names::{
    BROKERS, MIN_ISR, RACK, REPLICAS, REPLICATION_FACTOR, VERSION,
};

use crate::layout;
use crate::query::SettingOverrides;
use crate::what_if::Incident;
use crate::what_if::defaults::{self, PRESET_DURABILITY_SETTINGS};
use crate::zones::at_least_three_zones;

/// A change of settings, and the resulting cluster.
pub(super) type Candidate = (SettingOverrides, Script);

/// The settings that place the replicas, which only make sense together.
const PLACEMENT: [&str; 4] = [REPLICATION_FACTOR, REPLICAS, BROKERS, RACK];

/// The changes of settings to try against a loss, smallest first. Where `other`, the advice against
/// an outage, changes the same setting or also adds replicas, they use its values, so that both can
/// be followed.
pub(super) fn against_loss(
    query: &SettingOverrides,
    cluster: &Script,
    other: &SettingOverrides,
) -> Vec<Candidate> {
    let placement = if other.has(REPLICATION_FACTOR) || other.has(REPLICAS) {
        other
            .pairs()
            .filter(|(name, _)| PLACEMENT.contains(name))
            .collect()
    } else {
        reassignment(cluster, 3, None).into()
    };

    let align_with_other = |mut change: SettingOverrides| {
        if change.has(REPLICATION_FACTOR) {
            change.remove(REPLICATION_FACTOR);
            change = change.with(&placement);
        }
        let shared = other.pairs().filter(|(name, _)| change.has(name)).collect();
        normalize_change(query, cluster, change.with(&shared))
    };

    let candidates = against_any_loss(cluster)
        .into_iter()
        .map(SettingOverrides::from);
    candidates.filter_map(align_with_other).collect()
}

/// The changes of settings to try against an outage, smallest first. They are all combinations of
/// the safeguards, a min ISR, a placement of the replicas and a placement of the voters.
pub(super) fn against_outage(
    query: &SettingOverrides,
    cluster: &Script,
    incident: Incident,
) -> Vec<Candidate> {
    let mut combinations = Combinations::new(query, cluster);

    // These two end no outage, but keep added replicas from allowing a loss.
    for safeguard in [Safeguard::AcksAll, Safeguard::NoUncleanElection] {
        if let Some(change) = safeguard.change(cluster) {
            combinations.combine_each(&[change.into()]);
        }
    }
    combinations.combine_each(&[single_change(MIN_ISR, "2"), single_change(MIN_ISR, "3")]);
    combinations.combine_each(&replica_placements(cluster, incident));

    // The voters come last, because their options depend on each candidate's brokers and zones.
    for (change, changed) in combinations.candidates.clone() {
        combinations.combine(&change, &voter_placements(cluster, &changed));
    }

    combinations.into_smallest_first()
}

/// A growing list of valid changes to `cluster`, no two of which result in the same cluster.
struct Combinations<'a> {
    query: &'a SettingOverrides,
    cluster: &'a Script,
    /// Starts with the empty change, so that each option is also tried alone.
    candidates: Vec<Candidate>,
}

impl<'a> Combinations<'a> {
    fn new(query: &'a SettingOverrides, cluster: &'a Script) -> Self {
        Combinations {
            query,
            cluster,
            candidates: vec![(SettingOverrides::default(), cluster.clone())],
        }
    }

    /// Adds every candidate so far, combined with each of `options`.
    fn combine_each(&mut self, options: &[SettingOverrides]) {
        for (change, _) in self.candidates.clone() {
            self.combine(&change, options);
        }
    }

    /// Adds `change`, combined with each of `options`.
    fn combine(&mut self, change: &SettingOverrides, options: &[SettingOverrides]) {
        for option in options {
            if let Some((combined, changed)) =
                normalize_change(self.query, self.cluster, change.with(option))
                && self.candidates.iter().all(|(_, known)| *known != changed)
            {
                self.candidates.push((combined, changed));
            }
        }
    }

    /// The candidates without the empty change, ordered by their number of settings.
    fn into_smallest_first(mut self) -> Vec<Candidate> {
        self.candidates.remove(0);
        self.candidates
            .sort_by_key(|(change, _)| change.pairs().count());
        self.candidates
    }
}

fn single_change(name: &str, value: &str) -> SettingOverrides {
    SettingOverrides::from_iter([(name, value)])
}

/// The options for the replicas: at least three of them and, against the loss of a zone, a spread
/// over at least three zones.
fn replica_placements(cluster: &Script, incident: Incident) -> Vec<SettingOverrides> {
    let factor = cluster.settings().replicas.len();
    let mut options = vec![reassignment(cluster, factor.max(3), None).into()];
    if incident == Incident::Zone {
        let zones = at_least_three_zones(cluster);
        for replicas in [factor, factor.max(3)] {
            options.push(reassignment(cluster, replicas, Some(&zones)).into());
        }
    }
    options
}

/// The options for the voters of `changed`. Empty if the `original` cluster lists no voters.
fn voter_placements(original: &Script, changed: &Script) -> Vec<SettingOverrides> {
    let voters = original.placement().voters();
    if voters.is_empty() {
        return Vec::new();
    }

    let mut options = Vec::new();
    // Kafka's documentation advises against combined nodes in critical clusters, so dedicated
    // voters stay dedicated.
    if voters.iter().all(|voter| matches!(voter, Voter::Broker(_))) {
        options.push(single_change(VOTERS, &layout::voters_on_brokers(changed)));
    }
    options.push(single_change(VOTERS, &spread_dedicated_voters(changed)));
    options
}

/// A `voters` value with an odd number of dedicated controllers, at least three, of which no zone
/// holds half. The current voters keep their zones where possible.
fn spread_dedicated_voters(cluster: &Script) -> String {
    let placement = cluster.placement();
    // Setting the lowest bit rounds up to an odd number.
    let count = placement.voters().len().max(3) | 1;
    let voters_in =
        |placed: &[&str], zone: &str| placed.iter().filter(|other| **other == zone).count();

    // A voter stays in its zone unless that already has a third of the voters, rounded up.
    let mut placed = Vec::new();
    for voter in placement.voters() {
        let zone = placement.zone_of_voter(voter);
        placed.extend(zone.filter(|zone| voters_in(&placed, zone) < count.div_ceil(3)));
    }

    let zones = at_least_three_zones(cluster);
    for _ in placed.len()..count {
        let emptiest = zones.iter().min_by_key(|zone| voters_in(&placed, zone));
        placed.extend(emptiest);
    }

    let voters: Vec<_> = placed.iter().map(|zone| format!("zone:{zone}")).collect();
    voters.join(",")
}

/// The chosen client library, if it has no idempotent producer.
pub fn client_without_idempotence(cluster: &Script) -> Option<Client> {
    cluster
        .client()
        .filter(|client| !client.supports_idempotence())
}

/// Adds idempotence to `change`. `None` if that needs an upgrade, or if the client library lacks
/// it.
pub(super) fn with_idempotence(
    query: &SettingOverrides,
    cluster: &Script,
    change: &SettingOverrides,
) -> Option<Candidate> {
    let changed = defaults::cluster(&query.with(change)).ok()?;
    let added = SettingOverrides::from(Safeguard::Idempotence.change(&changed)?);
    if added.has(VERSION) || client_without_idempotence(cluster).is_some() {
        return None;
    }
    normalize_change(query, cluster, change.with(&added))
}

/// Rewrites `change` for the user to follow: adds what Kafka needs to start, drops a redundant
/// `brokers`, and adds the durability settings that change as a side effect. Also returns the
/// resulting cluster. `None` if that is invalid or would not start.
pub(super) fn normalize_change(
    query: &SettingOverrides,
    before: &Script,
    mut change: SettingOverrides,
) -> Option<Candidate> {
    let apply = |change: &SettingOverrides| defaults::cluster(&query.with(change)).ok();
    let required = required_for_startup(before, &apply(&change)?)?;
    change = change.with(&required.into());
    let after = apply(&change)?;

    if change.has(BROKERS) {
        let mut shorter = change.clone();
        shorter.remove(BROKERS);
        if apply(&shorter).is_some_and(|same| same.settings() == after.settings()) {
            change = shorter;
        }
    }

    // List changed values explicitly, because a new `kafka.version` can bring new defaults under
    // `defaults=kafka` or a `client`.
    for name in PRESET_DURABILITY_SETTINGS {
        let value = after.get(name)?;
        if name != REPLICATION_FACTOR && before.get(name)? != value {
            change.set(name, &value);
        }
    }
    Some((change, after))
}
