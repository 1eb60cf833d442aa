//! The settings that the What if table uses where the user gives none.

use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::{Script, names};

use crate::query::{InvalidParameter, Query};

/// The settings that decide what can be lost. The What if table always lists them, and defaults them to the commonly
/// recommended values, whatever the release.
pub(super) const PRESET_DURABILITY_SETTINGS: [&str; 5] = [
    "acks",
    "min.insync.replicas",
    "replication.factor",
    "unclean.leader.election.enable",
    "eligible.leader.replicas",
];

/// The cluster that the table describes, as a script without steps.
///
/// `acks`, min ISR, the replication factor, unclean election and ELR default to the lab's values, and all other settings
/// to those of the release and its Java client. An explicit `defaults` or `client` wins.
pub fn cluster(query: &Query) -> Result<Script, InvalidParameter> {
    let given = query.cluster()?;
    if query.has("defaults") {
        return Ok(given);
    }
    let mut defaults = Query::from_iter([("defaults", "kafka")]);
    for name in PRESET_DURABILITY_SETTINGS {
        defaults.set(name, &given.get(name).unwrap_or_default());
    }
    defaults.with(query).cluster()
}

/// Returns the release's defaults that the table replaces with its own. It covers the [`PRESET_DURABILITY_SETTINGS`] that the user left
/// unset, but never the replication factor.
pub(super) fn overridden_defaults(query: &Query, cluster: &Script) -> Query {
    let settings = cluster.settings();
    let release_defaults = Settings::kafka_defaults(settings.release());
    let is_chosen = |name: &str| match name {
        "acks" if cluster.client().is_some() => true,
        "eligible.leader.replicas" if !settings.elr_enabled() => true,
        _ => query.has(name),
    };
    let mut names = Vec::from(PRESET_DURABILITY_SETTINGS);
    // Topics usually state their replication factor, so the release's default is not worth mentioning.
    names.retain(|name| *name != "replication.factor" && !is_chosen(name));
    let differing = names.into_iter().filter_map(|name| {
        let default = names::get(&release_defaults, name)?;
        (cluster.get(name)? != default).then_some((name, default))
    });
    differing.collect()
}
