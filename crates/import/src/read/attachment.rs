//! Matches Amazon MSK configuration resources with the clusters that use them, which may be in
//! other files.

use std::collections::BTreeSet;
use std::mem::{replace, take};

use crate::entry::Scope;
use crate::parsed_input::ParsedInput;
use crate::problem::UncertainConfig;

/// Warns about MSK configurations that no cluster uses, and clusters whose configuration is not in
/// the input. Marks their settings as unverified and drops their MSK defaults. If the input has no
/// cluster, every configuration counts as used.
pub fn mark_unmatched_msk_resources(parsed: &mut ParsedInput) {
    let clusters = take(&mut parsed.msk_clusters);
    let configurations = take(&mut parsed.msk_configurations);
    let defined: BTreeSet<_> = configurations
        .iter()
        .filter_map(|it| it.configuration.as_deref())
        .collect();
    let used: BTreeSet<_> = clusters
        .iter()
        .map(|it| it.configuration.as_deref())
        .collect();

    let unused = configurations
        .iter()
        .filter(|it| !clusters.is_empty() && !used.contains(&it.configuration.as_deref()));
    let undefined = clusters.iter().filter(|cluster| {
        let name = cluster.configuration.as_deref();
        name.is_some_and(|name| !defined.contains(name))
    });
    let unused = unused.map(|it| (it, UncertainConfig::Unattached));
    let undefined = undefined.map(|it| (it, UncertainConfig::UnseenConfiguration));

    let mut unmatched_sections = BTreeSet::new();
    for (resource, kind) in unused.chain(undefined) {
        parsed.add_uncertain_config(resource.at, kind);
        unmatched_sections.insert(resource.section);
    }

    // Warn if cluster A has a configuration and cluster B has none. The import merges the settings
    // of all clusters, so A's values would hide the MSK defaults that B runs with.
    if used.iter().flatten().any(|name| defined.contains(name))
        && let Some(unconfigured) = clusters.iter().find(|it| it.configuration.is_none())
    {
        parsed.add_uncertain_config(unconfigured.at, UncertainConfig::Unattached);
    }

    parsed.entries.retain_mut(|entry| {
        let layer = &mut entry.layer;
        if !unmatched_sections.contains(&layer.section) {
            return true;
        }
        layer.is_unverified = true;
        // Drop the resource's defaults. Demote its explicit values, so that they cannot override
        // another cluster's defaults.
        replace(&mut layer.scope, Scope::Inferred) == Scope::Static
    });
}
