//! Finds the smallest change of settings that prevents a loss or an outage, and lists the rows that the change makes worse.
//!
//! Each change is tested by applying it on top of the user's settings, exactly as `--set` or a link would.

use highwater_core::kafka::settings::{Acks, Settings};
use highwater_core::scenario::Script;
use highwater_core::scenario::names::VOTERS;
use serde::{Deserialize, Serialize};

use super::defaults::{self, PRESET_DURABILITY_SETTINGS};
use super::lagging::zones_that_can_ack_alone;
use super::{Incident, RowChange, SimulatedRun, WhatIfReport, WhatIfRow, effects, scripts};
use crate::query::Query;
use crate::{fix, layout};

/// The problem that a piece of advice prevents.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AdviceGoal {
    /// The failure can lose a record.
    Loss,
    /// Writes do not resume after the failure, or a failed zone can hold every copy of an acknowledged record.
    Outage,
}

/// A change of settings that was checked to prevent a problem.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Advice {
    /// The failure that the advice protects against.
    pub incident: Incident,
    pub problem: AdviceGoal,
    /// The settings to change, with their new values. The advice was tested with exactly these.
    pub change: Query,
    /// The rows that the change makes worse, and how. This comes from simulated runs only, not from exhaustive searches.
    pub costs: Vec<(RowChange, Incident)>,
}

pub(super) fn find_advice(query: &Query, cluster: &Script, report: &WhatIfReport) -> Vec<Advice> {
    let loss = report.ladder.first_loss().zip(report.ladder.fix.clone());
    let loss = loss.map(|(failure, change)| (failure.into(), AdviceGoal::Loss, change));
    let outage = [Incident::Zone, Incident::Crash]
        .into_iter()
        // Skip zone advice if a broker has no rack, because that broker may be in any zone.
        .filter(|incident| {
            !incident.is_zone_failure() || layout::brokers_without_rack(cluster).is_empty()
        })
        .find_map(|incident| {
            let is_listed = report.rows.iter().any(|row| row.incident == incident);
            (is_listed && !withstands_failure(cluster, incident)).then_some(())?;
            let mut candidates = outage_fix_candidates(query, cluster, incident).into_iter();
            let (change, _) = candidates.find(|(_, new)| withstands_failure(new, incident))?;
            Some((incident, AdviceGoal::Outage, change))
        });
    let with_costs = |(incident, problem, change)| {
        let new = defaults::cluster(&query.with(&change)).ok()?;
        let rows = (report.rows.iter()).filter_map(|row| WhatIfRow::new(row.incident, &new));
        let after = WhatIfReport {
            rows: rows.collect(),
            ..WhatIfReport::default()
        };
        let mut costs = effects(report, &after);
        costs.retain(|(effect, _)| effect.is_worse());
        Some(Advice {
            incident,
            problem,
            change,
            costs,
        })
    };
    loss.into_iter()
        .chain(outage)
        .filter_map(with_costs)
        .collect()
}

/// Whether writes resume in every variant of the failure. To withstand the loss of a zone, the cluster must also keep every
/// acknowledged record in at least two zones.
fn withstands_failure(cluster: &Script, incident: Incident) -> bool {
    let resumes = |script: &String| {
        SimulatedRun::of(script).is_some_and(|run| !run.has_ongoing_write_outage())
    };
    (incident != Incident::Zone || zones_that_can_ack_alone(cluster).is_empty())
        && scripts::variant_scripts(incident, cluster)
            .iter()
            .all(resumes)
}

/// The changes of settings to try against a loss, each with the resulting settings. A change of the replication factor
/// becomes a reassignment to three replicas, with any brokers and racks that it needs.
pub(super) fn loss_fix_candidates(query: &Query, cluster: &Script) -> Vec<(Query, Settings)> {
    let placed = |mut change: Query| {
        if change.has("replication.factor") {
            change.remove("replication.factor");
            change = change.with(&layout::reassignment_change(cluster, 3, false));
        }
        let (change, new) = normalize_change(query, cluster, change)?;
        Some((change, new.settings().clone()))
    };
    let candidates = fix::candidates(cluster.settings()).into_iter();
    candidates.filter_map(placed).collect()
}

/// The changes of settings to try against an outage, best first, each with the resulting cluster.
fn outage_fix_candidates(
    query: &Query,
    cluster: &Script,
    incident: Incident,
) -> Vec<(Query, Script)> {
    let (settings, is_zone) = (cluster.settings(), incident == Incident::Zone);
    let single_change = |name: &str, value: &str| Query::from_iter([(name, value)]);
    let mut all = vec![(Query::default(), cluster.clone())];
    // Adds to `all` each existing candidate combined with each option. `options` receives that candidate's cluster.
    let mut combine = |options: &dyn Fn(&Script) -> Vec<Query>| {
        for (change, new) in all.clone() {
            for option in options(&new) {
                let found = normalize_change(query, cluster, change.with(&option));
                let is_new = |(_, new): &(Query, Script)| all.iter().all(|(_, old)| old != new);
                if let Some(found) = found.filter(is_new) {
                    all.push(found);
                }
            }
        }
    };
    if is_zone && settings.acks != Acks::All {
        combine(&|_| vec![single_change("acks", "all")]);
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
    if !cluster.placement().voters().is_empty() {
        combine(&|new| {
            let places = [
                layout::voters_on_brokers(new),
                layout::dedicated_voters(new, 3),
            ];
            places.map(|voters| single_change(VOTERS, &voters)).into()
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
fn normalize_change(query: &Query, before: &Script, mut change: Query) -> Option<(Query, Script)> {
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
