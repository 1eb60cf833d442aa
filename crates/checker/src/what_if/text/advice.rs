//! Formats advice as the state that a real cluster must reach, in Kafka's terms.

use std::collections::BTreeMap;

use highwater_core::clients::Client;
use highwater_core::kafka::rules::ControllerKind;
use highwater_core::scenario::names::VOTERS;
use highwater_core::scenario::{Script, Voter};
use highwater_i18n::arg::list;
use highwater_i18n::{Key, Text, say};
use highwater_summary::setting_names::{
    ACKS, CONTROLLER, ELR, IDEMPOTENCE, MAX_IN_FLIGHT, MIN_ISR, RACK, RETRIES, UNCLEAN, VERSION,
};

use super::{describe_row_changes, format_setting, incident_name};
use crate::guidance::Guidance;
use crate::query::SettingOverrides;
use crate::what_if::advice::client_without_idempotence;
use crate::what_if::{Advice, AdviceGoal, Incident, RowChange, WhatIfReport, cluster};
use crate::zones::broker_zones;

const PRODUCER_SETTINGS: [&str; 4] = [ACKS, IDEMPOTENCE, RETRIES, MAX_IN_FLIGHT];

/// The translated goal, target state and drawbacks of an [`Advice`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AdviceText {
    /// The goal of the advice, which introduces the states.
    pub goal: String,
    /// The parts of the state to reach. Their order is no procedure.
    pub states: Vec<String>,
    /// The drawbacks of following the advice, such as an extra replica or slower writes.
    pub costs: String,
    /// Any warnings, and the sections of Kafka's documentation that say how to reach the state.
    pub guidance: String,
}

impl AdviceText {
    pub fn paragraph(self, text: &Text) -> String {
        let mut sentences = vec![self.goal];
        sentences.extend(self.states);
        sentences.extend([self.costs, self.guidance]);
        text.sentences(sentences)
    }
}

/// Formats advice for the settings in `query`. Returns `None` if they are invalid either before or
/// after the advised change.
pub fn describe_advice(
    text: &Text,
    query: &SettingOverrides,
    advice: &Advice,
) -> Option<AdviceText> {
    let before = cluster(query).ok()?;
    let after = cluster(&query.with(&advice.change)).ok()?;
    Some(AdviceText {
        goal: describe_goals(text, advice),
        states: describe_states(text, &advice.change, &before, &after),
        costs: describe_costs(text, advice, &before, &after),
        guidance: text.sentences(guidance(text, &advice.change, &before, &after).sentences(text)),
    })
}

fn describe_costs(text: &Text, advice: &Advice, before: &Script, after: &Script) -> String {
    let mut costs = describe_unlisted_drawbacks(text, &advice.change, before, after);
    costs.extend(describe_row_changes(text, &advice.costs));
    if advice.costs.is_empty() {
        costs.push(say!(text, WhatIfCostNothing));
    }
    if !advice.joint_costs.is_empty() {
        let joint = text.sentences(describe_row_changes(text, &advice.joint_costs));
        costs.push(say!(text, WhatIfCostJoint, costs = joint));
    }

    let mut all_costs = advice.costs.iter().chain(&advice.joint_costs);
    if let Some(client) = client_without_idempotence(after)
        && all_costs.any(|(cost, _)| *cost == RowChange::AllowsDuplicate)
    {
        costs.push(say!(text, WhatIfNeedsOtherClient, name = client.name()));
    }
    text.sentences(costs)
}

fn describe_goals(text: &Text, advice: &Advice) -> String {
    let failure = incident_name(text, advice.incident);
    let goal = match (advice.problem, advice.incident) {
        (AdviceGoal::Loss, _) => say!(text, WhatIfFixLoss, failure),
        (AdviceGoal::Outage, Incident::Zone) => say!(text, WhatIfFixZone),
        (AdviceGoal::Outage, _) => say!(text, WhatIfFixOutage, failure),
    };
    let second_goal = advice.also_prevents_outage.map(|incident| match incident {
        Incident::Zone => say!(text, WhatIfAlsoFixZone),
        _ => say!(
            text,
            WhatIfAlsoFixOutage,
            failure = incident_name(text, incident)
        ),
    });
    text.sentences([goal].into_iter().chain(second_goal))
}

/// Returns "None of the usual changes makes ... safe" for the mildest failure that loses a record.
/// Returns `None` unless the searches have finished and ruled out every candidate fix.
pub fn describe_no_fix(text: &Text, report: &WhatIfReport) -> Option<String> {
    let has_fix = report
        .advice
        .iter()
        .any(|advice| advice.problem == AdviceGoal::Loss);
    if !report.done || has_fix || report.loss_report.fix_unfinished {
        return None;
    }

    let failure = report.loss_report.first_loss()?;
    let failure = incident_name(text, failure.into());
    Some(say!(text, LossChecksNoFix, failure))
}

/// The chosen client, unless it is Kafka's own.
fn other_library(cluster: &Script) -> Option<Client> {
    cluster.client().filter(|client| *client != Client::Java)
}

fn describe_states(
    text: &Text,
    change: &SettingOverrides,
    before: &Script,
    after: &Script,
) -> Vec<String> {
    let (old, new) = (before.settings(), after.settings());
    let setting = |name: &str| format_setting(text, name, &after.get(name).unwrap_or_default());
    let mut states = Vec::new();

    if change.has(VERSION) {
        let version = new.release_name();
        let clients = match other_library(after) {
            Some(client) => say!(text, WhatIfReleaseOtherClient, name = client.name()),
            None => say!(text, WhatIfReleaseJavaClient, version),
        };
        states.push(text.sentences([say!(text, WhatIfStateRelease, version), clients]));
    }
    if change.has(CONTROLLER) {
        states.push(if after.placement().voters().is_empty() {
            say!(text, WhatIfStateKRaft)
        } else {
            say!(text, WhatIfStateKRaftInPlace)
        });
    }
    if change.has(ELR) {
        states.push(say!(text, WhatIfStateCluster, setting = setting(ELR)));
    }

    for &broker in &new.brokers {
        let zone = after.placement().zone_of(broker);
        states.extend(match (old.brokers.contains(&broker), zone) {
            (false, None) => Some(say!(text, WhatIfStateNewBroker, broker)),
            (false, Some(zone)) => Some(say!(text, WhatIfStateNewBrokerIn, broker, zone)),
            (true, Some(zone)) if before.placement().zone_of(broker) != Some(zone) => {
                Some(say!(text, WhatIfStateMovedBroker, broker, zone))
            }
            (true, _) => None,
        });
    }
    if new.replicas != old.replicas {
        let n = new.replicas.len();
        states.push(say!(text, WhatIfStateReplicas, list = new.replicas, n));
    }
    if change.has(VOTERS) {
        states.push(describe_voters(text, after));
    }

    for name in [MIN_ISR, UNCLEAN] {
        if change.has(name) {
            states.push(say!(text, WhatIfStateTopic, setting = setting(name)));
        }
    }
    states.extend(describe_producer_states(text, change, after));
    states
}

fn describe_producer_states(text: &Text, change: &SettingOverrides, after: &Script) -> Vec<String> {
    let library = other_library(after);
    // Sarama's `Config.Validate` rejects idempotence with more than one request in flight, and its
    // default is 5.
    let needs_sarama_limit = library == Some(Client::Sarama) && change.has(IDEMPOTENCE);

    let mut states = Vec::new();
    for name in PRODUCER_SETTINGS {
        if name == MAX_IN_FLIGHT && needs_sarama_limit {
            states.push(say!(text, WhatIfStateSaramaInFlight));
        } else if change.has(name) {
            let setting = format_setting(text, name, &after.get(name).unwrap_or_default());
            states.push(match library {
                Some(client) => say!(
                    text,
                    WhatIfStateOtherProducer,
                    setting,
                    name = client.name()
                ),
                None => say!(text, WhatIfStateProducer, setting),
            });
        }
    }
    states
}

fn describe_voters(text: &Text, cluster: &Script) -> String {
    let voters = cluster.placement().voters();
    let mut brokers = Vec::new();
    let mut zones = BTreeMap::<String, usize>::new();
    for voter in voters {
        match voter {
            Voter::Broker(broker) => brokers.push(*broker),
            Voter::Zone(zone) => *zones.entry(zone.clone()).or_default() += 1,
        }
    }

    let places = match zones.values().copied().max() {
        None => say!(text, WhatIfOnBrokers, list = brokers),
        Some(n) => say!(
            text,
            WhatIfInZones,
            list = list(text, zones.into_keys().collect()),
            n
        ),
    };
    let n = voters.len();
    match cluster.settings().rules.controller {
        ControllerKind::KRaft => say!(text, WhatIfStateVoters, n, places),
        ControllerKind::ZooKeeper => say!(text, WhatIfStateEnsemble, n, places),
    }
}

fn guidance(text: &Text, change: &SettingOverrides, before: &Script, after: &Script) -> Guidance {
    let (old, new) = (before.settings(), after.settings());
    let mut guidance = Guidance::for_upgrade(text, change);

    // A voter that moves to another zone with its broker is a new machine for the quorum.
    let has_moved =
        |voter| before.placement().zone_of_voter(voter) != after.placement().zone_of_voter(voter);
    let changes_voters = change.has(VOTERS) || after.placement().voters().iter().any(has_moved);
    let is_kraft = new.rules.controller == ControllerKind::KRaft;
    if changes_voters && is_kraft {
        guidance.warn(say!(text, GuidanceDynamicQuorum));
    }

    let adds_replicas = new.replicas.len() > old.replicas.len();
    let reassigns = new.replicas != old.replicas && !adds_replicas;
    if new.brokers.len() > old.brokers.len() || reassigns {
        guidance.cite(text, "Expanding your cluster");
    }
    if adds_replicas {
        guidance.cite(text, "Increasing replication factor");
    }
    if change.has(RACK) {
        guidance.cite(text, "Balancing Replicas Across Racks");
    }

    if changes_voters && is_kraft {
        guidance.cite(text, "Controller membership changes");
    } else if changes_voters {
        guidance.cite(text, "Operationalizing ZooKeeper");
    }

    if change.has(MIN_ISR) || change.has(UNCLEAN) {
        guidance.cite(text, "Modifying topics");
    }
    if PRODUCER_SETTINGS.iter().any(|name| change.has(name)) {
        guidance.cite(text, "Producer Configs");
    }
    guidance
}

/// Describes the drawbacks of `change` that no row of the table shows, such as an extra replica or
/// zone.
fn describe_unlisted_drawbacks(
    text: &Text,
    change: &SettingOverrides,
    before: &Script,
    after: &Script,
) -> Vec<String> {
    let (old, new) = (before.settings(), after.settings());
    let adds_replicas = new.replicas.len() > old.replicas.len();
    let lowers_min_isr = new.min_insync_replicas < old.min_insync_replicas;
    let adds_zone = broker_zones(after).len() > broker_zones(before).len();

    let costs = [
        (change.has(ACKS), Key::WhatIfCostAcks),
        (
            change.has(UNCLEAN) && old.rules.reads_unclean_config(),
            Key::WhatIfCostUnclean,
        ),
        (change.has(ELR), Key::WhatIfCostElr),
        (adds_replicas, Key::WhatIfCostReplica),
        (lowers_min_isr, Key::WhatIfCostFewerCopies),
        (adds_zone, Key::WhatIfCostZone),
    ];
    let applicable = costs.into_iter().filter(|(applies, _)| *applies);
    applicable.map(|(_, key)| text.fill(key, &[])).collect()
}
