//! Runs the model once for each shape of partition, outage and plausible value of the unknown
//! settings.
//!
//! A `profile` is the index of a group of partitions with the same settings. A variant is one
//! combination of values for its unknown settings; the first has those that the report shows.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::settings::{Acks, Settings};
use highwater_core::scenario::Scenario;
use highwater_core::sim::{self, verdict::Unavailable};

use crate::finding::OutageEffect;
use crate::keys::ACKS;
use crate::partition::{Partition, ReplicaRole};
use crate::profile::Profile;
use crate::scenario::{self, Outage};

/// The producer's request and delivery timeout. It only decides how long a run waits for a write
/// that cannot succeed.
const WRITE_TIMEOUT: Millis = Millis(2_000);
/// The most by which a session outlasts the heartbeat interval. A run waits until every crashed
/// broker is fenced, so a longer session would only add idle fetches.
const SESSION_MARGIN: Millis = Millis(500);

/// Omits broker ids and replica order, so that partitions which differ only in those share a cached
/// result.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct SimulationKey {
    profile: usize,
    outage: Outage,
    replicas: Vec<ReplicaKey>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct ReplicaKey {
    role: ReplicaRole,
    offline: bool,
    last_known: bool,
    failing: bool,
}

/// Caches simulation results, and tracks which unknown settings have changed one.
pub struct Simulator<'a> {
    profiles: &'a [Profile],
    /// For each profile, the settings of each variant, if the model supports them.
    settings: Vec<Vec<Option<Settings>>>,
    effects: BTreeMap<SimulationKey, Rc<[OutageEffect]>>,
    /// The checks whose outcome depended on an unknown setting: the profile's index, and one
    /// outcome per [`Profile::variants`].
    disagreements: BTreeSet<(usize, Vec<bool>)>,
}

impl<'a> Simulator<'a> {
    pub fn new(profiles: &'a [Profile]) -> Self {
        Simulator {
            profiles,
            settings: profiles.iter().map(variant_settings).collect(),
            effects: BTreeMap::new(),
            disagreements: BTreeSet::new(),
        }
    }

    pub fn runs(&self) -> usize {
        self.effects.values().map(|effects| effects.len()).sum()
    }

    /// The effect of an outage of `brokers` on the partition, for each of the [`Profile::variants`]
    /// of its profile.
    pub fn run(
        &mut self,
        profile: usize,
        partition: &Partition,
        outage: Outage,
        brokers: &[u32],
    ) -> Rc<[OutageEffect]> {
        let Some(fenced) = partition.after_fencing() else {
            return self.run_cached(profile, partition, outage, brokers);
        };

        // A broker that counts as down may still run and lead, so the worse of the two states
        // decides.
        let mut listed = partition.clone();
        listed.offline.retain(|id| !partition.isr.contains(id));
        let [fenced, listed] =
            [fenced, listed].map(|state| self.run_cached(profile, &state, outage, brokers));
        fenced
            .iter()
            .zip(&*listed)
            // Effects are ordered worst first.
            .map(|(a, b)| *a.min(b))
            .collect()
    }

    fn run_cached(
        &mut self,
        profile: usize,
        partition: &Partition,
        outage: Outage,
        brokers: &[u32],
    ) -> Rc<[OutageEffect]> {
        let variants = &self.settings[profile];
        if variants[0].is_none() || !partition.is_consistent() {
            return vec![OutageEffect::NotSimulated; variants.len()].into();
        }

        let replica = |broker: &u32| ReplicaKey {
            role: partition.role(*broker),
            offline: partition.offline.contains(broker),
            last_known: partition.last_known_elr.contains(broker),
            failing: brokers.contains(broker),
        };
        let mut replicas: Vec<ReplicaKey> = partition.replicas.iter().map(replica).collect();
        replicas.sort_unstable();

        let key = SimulationKey {
            profile,
            outage,
            replicas,
        };
        let effects = self.effects.entry(key).or_insert_with(|| {
            for_each_variant(variants, |settings| match settings.replicas.len() {
                count if count == partition.replicas.len() => {
                    simulate(partition, settings, outage, brokers)
                }
                // The variant has another replication factor, so the partition is only an example.
                count => simulate(&Partition::healthy("", count), settings, outage, brokers),
            })
        });
        Rc::clone(effects)
    }

    /// Whether a crash of the leader at the worst moment can lose a record. `None` if the variants
    /// differ.
    pub fn loses_record(&mut self, profile: usize) -> Option<bool> {
        let own = &self.profiles[profile];
        let effects = for_each_variant(&self.settings[profile], |settings| {
            let mut settings = settings.clone();
            if own.lowest_min_isr < own.min_isr {
                settings.min_insync_replicas = own.lowest_min_isr;
            }
            worst_leader_crash(settings)
        });

        let losses = effects.iter().map(|effect| {
            matches!(
                effect,
                OutageEffect::LosesCommitted | OutageEffect::LosesLatest
            )
        });
        self.record_and_merge_results(profile, losses)
    }

    /// Takes one result per combination of the profile's unknown settings, and returns the result
    /// if all agree. Otherwise returns `None` and records the disagreement for
    /// [`Self::deciding_settings`].
    pub fn record_and_merge_results(
        &mut self,
        profile: usize,
        results: impl Iterator<Item = bool>,
    ) -> Option<bool> {
        let results: Vec<bool> = results.collect();
        if results.iter().all(|result| *result == results[0]) {
            return Some(results[0]);
        }
        self.disagreements.insert((profile, results));
        None
    }

    /// The unknown settings that have changed a result so far.
    pub fn deciding_settings(&self) -> BTreeSet<&'a str> {
        let profiles = self.profiles;
        self.disagreements
            .iter()
            .flat_map(|(profile, results)| profiles[*profile].deciding_settings(results))
            .collect()
    }
}

fn variant_settings(profile: &Profile) -> Vec<Option<Settings>> {
    let mut base = profile.query.clone();
    // Pin `acks`, because its default would otherwise change with each variant's Kafka release.
    base.set(ACKS, &profile.query.value(ACKS));

    let settings = |changes: Vec<(&str, &str)>| {
        let query: highwater_checker::SettingOverrides = base.pairs().chain(changes).collect();
        let settings = query.settings().ok()?;
        // Retries never change the `OutageEffect`, and retrying against an offline partition would
        // be most of a run's cost.
        Some(Settings {
            retries: 0,
            idempotence: false,
            request_timeout: WRITE_TIMEOUT,
            delivery_timeout: WRITE_TIMEOUT,
            session_timeout: settings
                .session_timeout
                .min(settings.heartbeat_interval.plus(SESSION_MARGIN)),
            elr: settings.elr_enabled(),
            ..settings
        })
    };
    profile.variants().into_iter().map(settings).collect()
}

/// Computes the effect for each variant, only once for variants with equal settings.
fn for_each_variant(
    variants: &[Option<Settings>],
    effect: impl Fn(&Settings) -> OutageEffect,
) -> Rc<[OutageEffect]> {
    let mut effects = Vec::new();
    for (index, settings) in variants.iter().enumerate() {
        let same = variants[..index].iter().position(|other| other == settings);
        effects.push(match same {
            Some(same) => effects[same],
            None => settings
                .as_ref()
                .map_or(OutageEffect::NotSimulated, &effect),
        });
    }
    effects.into()
}

/// Simulates a crash of the leader at the moment when the fewest replicas have an acknowledged
/// record.
fn worst_leader_crash(mut settings: Settings) -> OutageEffect {
    let mut partition = Partition::healthy("", settings.replicas.len());
    if settings.acks == Acks::All {
        // In the worst case, only the followers that min ISR requires have the record, and they
        // have since left the ISR. They are taken from the end of the replica list, so an unclean
        // election prefers the others.
        let followers = partition.isr.split_off(1).into_iter().rev();
        partition.elr = followers
            .take(settings.min_insync_replicas.saturating_sub(1) as usize)
            .collect();
    } else {
        // Min ISR does not protect these writes, and falling below it would be reported instead of
        // the loss.
        settings.min_insync_replicas = 1;
    }
    simulate(&partition, &settings, Outage::Crash, &[1])
}

fn simulate(
    partition: &Partition,
    settings: &Settings,
    outage: Outage,
    brokers: &[u32],
) -> OutageEffect {
    let leader_fails = partition
        .leader
        .is_some_and(|leader| brokers.contains(&leader));
    scenario::build(partition, settings, &[], outage, brokers)
        .map_or(OutageEffect::NotSimulated, |scenario| {
            run_and_classify(&scenario, leader_fails)
        })
}

fn run_and_classify(scenario: &Scenario, leader_fails: bool) -> OutageEffect {
    let verdict = sim::verdict(&sim::run(scenario));
    // With acks=0 the producer takes every record as written, so any missing one is a loss.
    let unacknowledged = scenario.settings.acks == Acks::None;
    let mut missing = verdict.records.iter().filter(|record| !record.in_final_log);
    match verdict.unavailable {
        _ if verdict.cut_off.is_some() => OutageEffect::NotSimulated,
        None | Some(Unavailable::BelowMinIsr { .. }) if !verdict.lost_initial.is_empty() => {
            OutageEffect::LosesCommitted
        }
        Some(Unavailable::BelowMinIsr { .. }) => OutageEffect::BelowMinIsr,
        Some(_) => OutageEffect::Offline,
        None if scenario.settings.acks != Acks::All && rejects_acks_all(scenario) => {
            OutageEffect::BelowMinIsr
        }
        None if missing.any(|record| unacknowledged || record.acknowledged.is_some()) => {
            OutageEffect::LosesLatest
        }
        None if leader_fails => OutageEffect::LeaderMoves,
        None => OutageEffect::Unchanged,
    }
}

/// Whether the partition ends below min ISR. Reruns the scenario with acks=all, since only then
/// does `sim::verdict` report it. Min ISR matters with any acks: the topic may have other
/// producers, and since Kafka 3.7 the HW stops advancing below it.
fn rejects_acks_all(scenario: &Scenario) -> bool {
    let mut scenario = scenario.clone();
    scenario.settings.acks = Acks::All;
    let verdict = sim::verdict(&sim::run(&scenario));
    matches!(verdict.unavailable, Some(Unavailable::BelowMinIsr { .. }))
}
