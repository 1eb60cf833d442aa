//! The text around the What if table: the settings that it uses, warnings about them, and its
//! assumptions.

use highwater_core::kafka::rules::ControllerKind;
use highwater_core::kafka::settings::Defaults;
use highwater_core::scenario::Script;
use highwater_core::sim;
use highwater_i18n::arg::list;
use highwater_i18n::warnings::{self, WarningSeverity};
use highwater_i18n::{Text, other_clients, say};
use highwater_summary::setting_names::{CONTROLLER, ELR, VERSION};

use super::{RowText, format_setting};
use crate::loss_checks::LossReport;
use crate::query::SettingOverrides;
use crate::what_if::defaults::{PRESET_DURABILITY_SETTINGS, overridden_defaults};
use crate::zones::brokers_without_rack;

/// Lists the release, the controller type, the [`PRESET_DURABILITY_SETTINGS`] and every other
/// setting that the user gave.
pub fn describe_settings(text: &Text, query: &SettingOverrides, cluster: &Script) -> String {
    let names = [VERSION, CONTROLLER]
        .into_iter()
        .chain(PRESET_DURABILITY_SETTINGS)
        .chain(query.setting_pairs().map(|(name, _)| name));

    let mut all = Vec::new();
    for name in names.filter(|name| *name != "defaults") {
        let words = if name == ELR && !cluster.settings().rules.elr_available {
            say!(text, WhatIfElrAbsent)
        } else {
            format_setting(text, name, &cluster.get(name).unwrap_or_default())
        };
        if !all.contains(&words) {
            all.push(words);
        }
    }
    say!(text, WhatIfSettings, list = all.join(", "))
}

/// Says whose defaults the remaining settings use (the lab's, or Kafka's and a client's), and which
/// ones the table overrides.
pub fn describe_defaults(text: &Text, query: &SettingOverrides, cluster: &Script) -> String {
    let version = cluster.settings().release_name();
    let others = match (cluster.settings().defaults, cluster.client()) {
        (Defaults::Lab, _) => say!(text, WhatIfLabDefaults),
        (_, None) => say!(text, WhatIfJavaDefaults, version),
        (_, Some(client)) => say!(text, WhatIfClientDefaults, version, name = client.name()),
    };
    let mut sentences = vec![others];

    let overridden: Vec<_> = overridden_defaults(query, cluster)
        .pairs()
        .map(|(name, value)| format_setting(text, name, value))
        .collect();
    if !overridden.is_empty() {
        let list = list(text, overridden);
        sentences.push(say!(text, WhatIfOwnDefaults, version, list));
    }
    text.sentences(sentences)
}

/// Warns about an unknown release, settings that the release would reject or lacks, and racks on
/// only some of the brokers.
pub fn warnings(text: &Text, cluster: &Script) -> Vec<String> {
    // Turn leader rebalancing off, because no row depends on it and its default (on) would warn on
    // releases that ignore it.
    let mut scenario = cluster.scenario().clone();
    scenario.settings.auto_leader_rebalance = false;
    let mut all = warnings::warnings(text, &sim::run(&scenario));
    all.retain(|warning| warning.severity == WarningSeverity::Warning);

    let brokers = brokers_without_rack(cluster);
    let no_rack = (!brokers.is_empty()).then(|| say!(text, WhatIfNoRack, brokers));
    let all = all.into_iter().map(|warning| warning.text);
    all.chain(no_rack).collect()
}

/// Returns the caveats for the table: first how the chosen client library differs from Java's, then
/// the table's assumptions.
pub fn caveats(
    text: &Text,
    cluster: &Script,
    rows: &[RowText],
    loss_report: &LossReport,
) -> Vec<String> {
    let mut all = Vec::new();
    for difference in rows.iter().flat_map(|row| &row.client) {
        if !all.contains(difference) {
            all.push(difference.clone());
        }
    }

    let has_voters = !cluster.placement().voters().is_empty();
    let controllers = match (cluster.settings().rules.controller, has_voters) {
        (ControllerKind::KRaft, false) => say!(text, WhatIfControllersElsewhere),
        (ControllerKind::KRaft, true) => say!(text, WhatIfActiveVoter),
        (ControllerKind::ZooKeeper, false) => say!(text, WhatIfZooKeeperElsewhere),
        (ControllerKind::ZooKeeper, true) => say!(text, WhatIfZooKeeperController),
    };
    let client = cluster
        .client()
        .and_then(|client| other_clients::java_logic_note(text, client));
    let durations = [say!(text, WhatIfDurations), controllers];
    all.push(text.sentences(durations.into_iter().chain(client)));

    let searches = if loss_report.unacknowledged {
        say!(text, LossChecksSentRecords)
    } else {
        say!(text, WhatIfSearches)
    };
    let approximate = loss_report
        .approximate
        .then(|| say!(text, LossChecksZooKeeper));
    all.push(text.sentences([searches].into_iter().chain(approximate)));
    all
}
