//! The changes of settings that may become advice. Each is applied on top of the user's settings, exactly as `--set` or a link
//! would.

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
use crate::query::Query;
use crate::what_if::Incident;
use crate::what_if::defaults::{self, PRESET_DURABILITY_SETTINGS};
use crate::zones::at_least_three_zones;

/// A change of settings, and the resulting cluster.
pub(super) type Candidate = (Query, Script);

/// The settings that place the replicas, which only make sense together.
const PLACEMENT: [&str; 4] = [REPLICATION_FACTOR, REPLICAS, BROKERS, RACK];

/// The changes of settings to try against a loss, smallest first. Where `other`, the advice against an outage, changes the same
/// setting or also adds replicas, they use its values, so that both can be followed.
pub(super) fn against_loss(query: &Query, cluster: &Script, other: &Query) -> Vec<Candidate> {
    let placement = if other.has(REPLICATION_FACTOR) || other.has(REPLICAS) {
        other
            .pairs()
            .filter(|(name, _)| PLACEMENT.contains(name))
            .collect()
    } else {
        reassignment(cluster, 3, None).into()
    };
    let agree = |mut change: Query| {
        if change.has(REPLICATION_FACTOR) {
            change.remove(REPLICATION_FACTOR);
            change = change.with(&placement);
        }
        let shared = other.pairs().filter(|(name, _)| change.has(name)).collect();
        normalize_change(query, cluster, change.with(&shared))
    };
    let candidates = against_any_loss(cluster).into_iter().map(Query::from);
    candidates.filter_map(agree).collect()
}

/// The changes of settings to try against an outage, best first.
pub(super) fn against_outage(
    query: &Query,
    cluster: &Script,
    incident: Incident,
) -> Vec<Candidate> {
    let (settings, is_zone) = (cluster.settings(), incident == Incident::Zone);
    let single_change = |name: &str, value: &str| Query::from_iter([(name, value)]);
    let mut all = vec![(Query::default(), cluster.clone())];
    // Adds to `all` each existing candidate combined with each option. `options` receives that candidate's cluster.
    let mut combine = |options: &dyn Fn(&Script) -> Vec<Query>| {
        for (change, new) in all.clone() {
            for option in options(&new) {
                let found = normalize_change(query, cluster, change.with(&option));
                let is_new = |(_, new): &Candidate| all.iter().all(|(_, old)| old != new);
                if let Some(found) = found.filter(is_new) {
                    all.push(found);
                }
            }
        }
    };
    // These two end no outage, but keep added replicas from allowing a loss.
    for safeguard in [Safeguard::AcksAll, Safeguard::NoUncleanElection] {
        combine(&|_| Vec::from_iter(safeguard.change(cluster).map(Query::from)));
    }
    combine(&|_| ["2", "3"].map(|n| single_change(MIN_ISR, n)).into());
    combine(&|_| {
        let factor = settings.replicas.len();
        let mut options = vec![reassignment(cluster, factor.max(3), None)];
        if is_zone {
            let zones = at_least_three_zones(cluster);
            options.extend([factor, factor.max(3)].map(|n| reassignment(cluster, n, Some(&zones))));
        }
        options.into_iter().map(Query::from).collect()
    });
    let voters = cluster.placement().voters();
    if !voters.is_empty() {
        // Kafka's documentation advises against combined nodes in critical clusters, so dedicated voters stay dedicated.
        let is_combined = voters.iter().all(|voter| matches!(voter, Voter::Broker(_)));
        combine(&|new| {
            let on_brokers = is_combined.then(|| layout::voters_on_brokers(new));
            let places = on_brokers.into_iter().chain([spread_dedicated_voters(new)]);
            places
                .map(|voters| single_change(VOTERS, &voters))
                .collect()
        });
    }
    all.sort_by_key(|(change, _)| change.pairs().count());
    all.split_off(1)
}

/// A `voters` value with an odd number of dedicated controllers, at least three, of which no zone holds half. The current
/// voters keep their zones where possible.
fn spread_dedicated_voters(cluster: &Script) -> String {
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

/// The chosen client library, if it has no idempotent producer.
pub fn client_without_idempotence(cluster: &Script) -> Option<Client> {
    cluster
        .client()
        .filter(|client| !client.supports_idempotence())
}

/// Adds idempotence to `change`. `None` if that needs an upgrade, or if the client library lacks it.
pub(super) fn with_idempotence(
    query: &Query,
    cluster: &Script,
    change: &Query,
) -> Option<Candidate> {
    let changed = defaults::cluster(&query.with(change)).ok()?;
    let added = Query::from(Safeguard::Idempotence.change(&changed)?);
    if added.has(VERSION) || client_without_idempotence(cluster).is_some() {
        return None;
    }
    normalize_change(query, cluster, change.with(&added))
}

/// Rewrites `change` for the user to follow: adds what Kafka needs to start, drops a redundant `brokers`, and adds the durability
/// settings that change as a side effect. Also returns the resulting cluster. `None` if that is invalid or would not start.
pub(super) fn normalize_change(
    query: &Query,
    before: &Script,
    mut change: Query,
) -> Option<Candidate> {
    let apply = |change: &Query| defaults::cluster(&query.with(change)).ok();
    change = change.with(&required_for_startup(before, &apply(&change)?)?.into());
    let after = apply(&change)?;
    if change.has(BROKERS) {
        let mut shorter = change.clone();
        shorter.remove(BROKERS);
        if apply(&shorter).is_some_and(|same| same.settings() == after.settings()) {
            change = shorter;
        }
    }
    // List changed values explicitly, because a new `kafka.version` can bring new defaults under `defaults=kafka` or a `client`.
    for name in PRESET_DURABILITY_SETTINGS {
        let value = after.get(name)?;
        if name != REPLICATION_FACTOR && before.get(name)? != value {
            change.set(name, &value);
        }
    }
    Some((change, after))
}
