//! The changes of settings that may become advice. Each is applied on top of the user's settings, exactly as `--set` or a link
//! would.

use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::names::VOTERS;
use highwater_core::scenario::{Script, Voter};

use crate::query::Query;
use crate::what_if::Incident;
use crate::what_if::defaults::{self, PRESET_DURABILITY_SETTINGS};
use crate::{fix, layout};

/// A change of settings, and the resulting cluster.
pub(super) type Candidate = (Query, Script);

/// The settings that place the replicas, which only make sense together.
const PLACEMENT: [&str; 4] = ["replication.factor", "replicas", "brokers", layout::RACKS];

/// The changes of settings to try against a loss, smallest first. Where `other`, the advice against an outage, changes the same
/// setting or also adds replicas, they use its values, so that both can be followed.
pub(super) fn against_loss(query: &Query, cluster: &Script, other: &Query) -> Vec<Candidate> {
    let placement = if other.has("replication.factor") || other.has("replicas") {
        other
            .pairs()
            .filter(|(name, _)| PLACEMENT.contains(name))
            .collect()
    } else {
        layout::reassignment_change(cluster, 3, false)
    };
    let agree = |mut change: Query| {
        if change.has("replication.factor") {
            change.remove("replication.factor");
            change = change.with(&placement);
        }
        let shared = other.pairs().filter(|(name, _)| change.has(name)).collect();
        normalize_change(query, cluster, change.with(&shared))
    };
    let candidates = fix::candidates(cluster.settings()).into_iter();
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
    if settings.acks != Acks::All {
        combine(&|_| vec![single_change("acks", "all")]);
    }
    if settings.unclean_leader_election {
        combine(&|_| vec![single_change("unclean.leader.election.enable", "false")]);
    }
    combine(&|_| {
        ["2", "3"]
            .map(|n| single_change("min.insync.replicas", n))
            .into()
    });
    combine(&|_| {
        let mut options = vec![layout::reassignment_change(cluster, 3, false)];
        if is_zone {
            let factors = [settings.replicas.len(), 3];
            options
                .extend(factors.map(|factor| layout::reassignment_change(cluster, factor, true)));
        }
        options
    });
    let voters = cluster.placement().voters();
    if !voters.is_empty() {
        // Kafka's documentation advises against combined nodes in critical clusters, so dedicated voters stay dedicated.
        let is_combined = voters.iter().all(|voter| matches!(voter, Voter::Broker(_)));
        combine(&|new| {
            let on_brokers = is_combined.then(|| layout::voters_on_brokers(new));
            let places = on_brokers
                .into_iter()
                .chain([layout::spread_dedicated_voters(new)]);
            places
                .map(|voters| single_change(VOTERS, &voters))
                .collect()
        });
    }
    // Prefer changing few settings, and drop replicas only as a last resort.
    all.sort_by_key(|(change, new)| {
        let has_fewer = new.settings().replicas.len() < settings.replicas.len();
        (has_fewer, change.pairs().count())
    });
    all.split_off(1)
}

/// Rewrites `change` for the user to read: drops a redundant `brokers`, and adds the durability settings that change as a side
/// effect. Also returns the resulting cluster. `None` if that cluster is invalid.
pub(super) fn normalize_change(
    query: &Query,
    before: &Script,
    mut change: Query,
) -> Option<Candidate> {
    let apply = |change: &Query| defaults::cluster(&query.with(change)).ok();
    let after = apply(&change)?;
    if change.has("brokers") {
        let mut shorter = change.clone();
        shorter.remove("brokers");
        if apply(&shorter).is_some_and(|same| same.settings() == after.settings()) {
            change = shorter;
        }
    }
    // List changed values explicitly, because a new `kafka.version` can bring new defaults under `defaults=kafka` or a `client`.
    for name in PRESET_DURABILITY_SETTINGS {
        let value = after.get(name)?;
        if name != "replication.factor" && before.get(name)? != value {
            change.set(name, &value);
        }
    }
    Some((change, after))
}
