//! Runs the model once for each shape of partition and outage.

use std::collections::BTreeMap;

use highwater_core::kafka::settings::{Acks, Settings};
use highwater_core::scenario::Scenario;
use highwater_core::sim::{self, verdict::Unavailable};

use crate::partition::Role;
use crate::report::{Effect, Finding, Profile};
use crate::scenario::{self, Outage};

/// Everything that an effect depends on. Broker ids and their order only decide which of two equal replicas leads.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Shape {
    profile: usize,
    outage: Outage,
    replicas: Vec<Replica>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Replica {
    role: Role,
    offline: bool,
    last_known: bool,
    failing: bool,
}

pub struct Simulator {
    settings: Vec<Option<Settings>>,
    effects: BTreeMap<Shape, Effect>,
}

impl Simulator {
    pub fn new(profiles: &[Profile]) -> Simulator {
        Simulator {
            settings: profiles
                .iter()
                .map(|profile| profile.query.settings().ok().map(without_retries))
                .collect(),
            effects: BTreeMap::new(),
        }
    }

    pub fn runs(&self) -> usize {
        self.effects.len()
    }

    /// The state of the partition after `brokers` have gone down.
    pub fn run(&mut self, finding: &Finding, outage: Outage, brokers: &[u32]) -> Effect {
        let partition = &finding.partition;
        let Some(settings) = self.settings[finding.profile]
            .as_ref()
            .filter(|_| partition.is_consistent())
        else {
            return Effect::NotSimulated;
        };
        let replica = |broker: &u32| Replica {
            role: partition.role(*broker),
            offline: partition.offline.contains(broker),
            last_known: partition.last_known_elr.contains(broker),
            failing: brokers.contains(broker),
        };
        let mut replicas: Vec<Replica> = partition.replicas.iter().map(replica).collect();
        replicas.sort_unstable();
        *self
            .effects
            .entry(Shape {
                profile: finding.profile,
                outage,
                replicas,
            })
            .or_insert_with(|| {
                let leader_fails = partition
                    .leader
                    .is_some_and(|leader| brokers.contains(&leader));
                let scenario = scenario::build(partition, settings, &[], outage, brokers);
                scenario.map_or(Effect::NotSimulated, |scenario| {
                    judge(&scenario, leader_fails)
                })
            })
    }
}

/// Retries change no effect, and retrying against an offline partition is most of a run's cost.
fn without_retries(settings: Settings) -> Settings {
    Settings {
        retries: 0,
        idempotence: false,
        ..settings
    }
}

fn judge(scenario: &Scenario, leader_fails: bool) -> Effect {
    let verdict = sim::verdict(&sim::run(scenario));
    let unacknowledged = scenario.settings.acks == Acks::None;
    let mut missing = verdict.records.iter().filter(|record| !record.in_final_log);
    match verdict.unavailable {
        _ if verdict.cut_off.is_some() => Effect::NotSimulated,
        None | Some(Unavailable::BelowMinIsr { .. }) if !verdict.lost_initial.is_empty() => {
            Effect::LosesCommitted
        }
        Some(Unavailable::BelowMinIsr { .. }) => Effect::BelowMinIsr,
        Some(_) => Effect::Offline,
        None if scenario.settings.acks != Acks::All && rejects_acks_all(scenario) => {
            Effect::BelowMinIsr
        }
        None if missing.any(|record| unacknowledged || record.acknowledged.is_some()) => {
            Effect::LosesLatest
        }
        None if leader_fails => Effect::LeaderMoves,
        None => Effect::Unchanged,
    }
}

/// A verdict reports min ISR only under acks=all. It matters with any acks: the topic may have other producers, and
/// since Kafka 3.7 the HW stops.
fn rejects_acks_all(scenario: &Scenario) -> bool {
    let mut scenario = scenario.clone();
    scenario.settings.acks = Acks::All;
    let verdict = sim::verdict(&sim::run(&scenario));
    matches!(verdict.unavailable, Some(Unavailable::BelowMinIsr { .. }))
}
