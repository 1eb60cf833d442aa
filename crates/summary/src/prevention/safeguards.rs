//! Lists the changes of settings to try in the search for a way to prevent a run's damage.

use highwater_core::kafka::rules::Version;
use highwater_core::kafka::settings::{Acks, OffsetReset, Settings};
use highwater_core::scenario::names;

use super::Harm;
use crate::trial::SettingsChange;

const IDEMPOTENCE_SETTING: &str = "enable.idempotence";

/// A change of settings to rerun the script with.
#[derive(Clone, Debug)]
pub(super) struct Candidate {
    /// The number of settings that the change combines. Idempotence and its prerequisites count as one.
    pub size: usize,
    pub change: SettingsChange,
}

/// The changes of settings to try, smallest first. For each setting, the values closest to the current one come first.
///
/// Every change is tried alone. To limit the number of reruns, combinations use only the newest Kafka release and the
/// changes likely to help: mainly those for availability against a [`Harm::Stall`], and for durability against other harm.
pub(super) fn candidates(settings: &Settings, harm: &Harm) -> Vec<Candidate> {
    let (mut helpful, mut opposite) =
        (durability_changes(settings), availability_changes(settings));
    if matches!(harm, Harm::Stall { .. }) {
        std::mem::swap(&mut helpful, &mut opposite);
    }
    if !settings.elr {
        helpful.insert(0, single_setting_change("eligible.leader.replicas", "on"));
    } else if settings.elr_enabled() {
        opposite.push(single_setting_change("eligible.leader.replicas", "off"));
    }
    if matches!(harm, Harm::Skip(_) | Harm::Stall { .. })
        && settings.auto_offset_reset != OffsetReset::Earliest
    {
        helpful.push(single_setting_change("auto.offset.reset", "earliest"));
    }
    let newer = Version::ALL.into_iter().filter(|v| *v > settings.version);
    let releases =
        Vec::from_iter(newer.map(|version| single_setting_change("kafka.version", version)));

    let mut combinations = vec![Candidate {
        size: 0,
        change: SettingsChange::default(),
    }];
    for addition in helpful.iter().chain(releases.last()) {
        let extend = |base: &Candidate| {
            let change = base.change.merge_disjoint(addition)?;
            let size = base.size + 1;
            Some(Candidate { size, change })
        };
        combinations.extend(Vec::from_iter(combinations.iter().filter_map(extend)));
    }
    combinations.retain(|candidate| candidate.size > 1);
    combinations.sort_by_key(|candidate| candidate.size);
    let singles = helpful.into_iter().chain(opposite).chain(releases);
    let singles = singles.map(|change| Candidate { size: 1, change });
    singles.chain(combinations).collect()
}

fn single_setting_change(name: &str, value: impl ToString) -> SettingsChange {
    SettingsChange::from_iter([(name, value.to_string())])
}

/// The changes of settings that make records less likely to be lost or duplicated.
fn durability_changes(settings: &Settings) -> Vec<SettingsChange> {
    let mut changes = Vec::new();
    if settings.acks != Acks::All {
        changes.push(single_setting_change("acks", "all"));
    }
    if settings.unclean_leader_election {
        changes.push(single_setting_change(
            "unclean.leader.election.enable",
            false,
        ));
    }
    let higher = settings.min_insync_replicas as usize + 1..=settings.replicas.len();
    changes.extend(higher.map(|min| single_setting_change("min.insync.replicas", min)));
    if !settings.idempotence_in_force() {
        changes.extend(idempotence_change(settings));
    }
    changes
}

/// The changes of settings that keep a partition writable. `acks=0` is not among them, because it only hides failures.
fn availability_changes(settings: &Settings) -> Vec<SettingsChange> {
    let min = (settings.min_insync_replicas as usize).min(settings.replicas.len() + 1);
    let mut changes = Vec::from_iter(
        (1..min)
            .rev()
            .map(|min| single_setting_change("min.insync.replicas", min)),
    );
    if !settings.unclean_leader_election {
        changes.push(single_setting_change(
            "unclean.leader.election.enable",
            true,
        ));
    }
    // A producer with explicit `enable.idempotence=true` refuses to start unless `acks=all`.
    if settings.acks != Acks::Leader && (!settings.idempotence || settings.idempotence_by_default) {
        changes.push(single_setting_change("acks", 1));
    }
    changes
}

/// The settings still missing for idempotence to take effect, such as `enable.idempotence=true` and `acks=all`. `None` if
/// nothing is missing, or if `enable.idempotence=true` is rejected.
fn idempotence_change(settings: &Settings) -> Option<SettingsChange> {
    let mut enabled = settings.clone();
    if !settings.idempotence {
        // Try the setting on a copy first, because under Kafka's defaults it also changes some of the prerequisites below.
        names::set(&mut enabled, IDEMPOTENCE_SETTING, "true").ok()?;
    }
    let limit = settings.idempotent_in_flight_limit();
    let needs = [
        (!settings.idempotence, IDEMPOTENCE_SETTING, "true"),
        (enabled.acks != Acks::All, "acks", "all"),
        (enabled.retries == 0, "retries", "1"),
        (
            settings.rules.idempotence && enabled.max_in_flight > limit,
            "max.in.flight.requests.per.connection",
            &limit.to_string(),
        ),
    ];
    let lacking = needs.into_iter().filter(|(is_lacking, ..)| *is_lacking);
    let change = SettingsChange::from_iter(lacking.map(|(_, name, value)| (name, value)));
    (change != SettingsChange::default()).then_some(change)
}
