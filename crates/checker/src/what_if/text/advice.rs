//! Formats advice as the steps that an operator takes on a real cluster.

use highwater_core::kafka::rules::ControllerKind;
use highwater_core::scenario::names::VOTERS;
use highwater_core::scenario::{Script, Voter};
use highwater_i18n::arg::list;
use highwater_i18n::{Key, Text, kafka_names, say};

use super::{describe_row_changes, incident_name};
use crate::layout::broker_zones;
use crate::query::Query;
use crate::what_if::{Advice, AdviceGoal, Incident, WhatIfReport, cluster};

const ELR: &str = "eligible.leader.replicas";
const MIN_ISR: &str = "min.insync.replicas";
const UNCLEAN: &str = "unclean.leader.election.enable";

/// The translated goal, steps and drawbacks of an [`Advice`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AdviceText {
    /// The sentence that states what the advice achieves. It introduces the steps.
    pub goal: String,
    /// The operator's steps, in the order in which to take them.
    pub steps: Vec<String>,
    /// The drawbacks of following the advice, such as an extra replica or slower writes.
    pub costs: String,
}

impl AdviceText {
    pub fn paragraph(self, text: &Text) -> String {
        text.sentences([vec![self.goal], self.steps, vec![self.costs]].concat())
    }
}

/// Formats advice for the settings in `query`. Returns `None` if they are invalid either before or after the advised change.
pub fn describe_advice(text: &Text, query: &Query, advice: &Advice) -> Option<AdviceText> {
    let before = cluster(query).ok()?;
    let after = cluster(&query.with(&advice.change)).ok()?;
    let failure = incident_name(text, advice.incident);
    let mut costs = describe_unlisted_drawbacks(text, &advice.change, &before, &after);
    costs.extend(describe_row_changes(text, &advice.costs));
    if advice.costs.is_empty() {
        costs.push(say!(text, WhatIfCostNothing));
    }
    Some(AdviceText {
        goal: match (advice.problem, advice.incident) {
            (AdviceGoal::Loss, _) => say!(text, WhatIfFixLoss, failure),
            (AdviceGoal::Outage, Incident::Zone) => say!(text, WhatIfFixZone),
            (AdviceGoal::Outage, _) => say!(text, WhatIfFixOutage, failure),
        },
        steps: describe_operator_actions(text, &advice.change, &before, &after),
        costs: text.sentences(costs),
    })
}

/// Returns "None of the usual changes makes ... safe" for the mildest failure that loses a record. Returns `None` unless the
/// searches have finished and ruled out every candidate fix.
pub fn describe_no_fix(text: &Text, report: &WhatIfReport) -> Option<String> {
    let ladder = &report.ladder;
    let failure = ladder
        .first_loss()
        .filter(|_| ladder.done && ladder.fix.is_none() && !ladder.fix_unfinished)?;
    let failure = incident_name(text, failure.into());
    Some(say!(text, LadderNoFix, failure))
}

fn describe_operator_actions(
    text: &Text,
    change: &Query,
    before: &Script,
    after: &Script,
) -> Vec<String> {
    let (old, new) = (before.settings(), after.settings());
    let setting =
        |name: &str| kafka_names::setting(text, name, &after.get(name).unwrap_or_default());
    let mut steps = Vec::new();
    if change.has("rule.controller") {
        steps.push(say!(text, WhatIfStepMigrate));
    }
    if change.has("kafka.version") {
        steps.push(say!(text, WhatIfStepUpgrade, version = new.release_name()));
    }
    for &broker in &new.brokers {
        let zone = after.placement().zone_of(broker);
        steps.extend(match (old.brokers.contains(&broker), zone) {
            (false, None) => Some(say!(text, WhatIfStepAdd, broker)),
            (false, Some(zone)) => Some(say!(text, WhatIfStepAddIn, broker, zone)),
            (true, Some(zone)) if before.placement().zone_of(broker) != Some(zone) => {
                Some(say!(text, WhatIfStepMove, broker, zone))
            }
            (true, _) => None,
        });
    }
    if new.replicas != old.replicas {
        let n = new.replicas.len();
        steps.push(say!(text, WhatIfStepReassign, list = new.replicas, n));
    }
    if change.has(VOTERS) {
        steps.push(describe_voter_change(text, after));
    }
    for name in [MIN_ISR, UNCLEAN] {
        if change.has(name) {
            steps.push(say!(text, WhatIfStepTopic, setting = setting(name)));
        }
    }
    if change.has("acks") {
        steps.push(say!(text, WhatIfStepProducer, setting = setting("acks")));
    }
    if change.has(ELR) {
        // Set the cluster-wide min ISR first. If it is unset when ELR is enabled, Kafka's `ConfigurationControlManager` takes the
        // active controller's value, which may be 1.
        steps.push(say!(
            text,
            WhatIfStepClusterMinIsr,
            setting = setting(MIN_ISR)
        ));
        steps.push(say!(text, WhatIfStepElr, feature = setting(ELR)));
    }
    steps
}

fn describe_voter_change(text: &Text, cluster: &Script) -> String {
    let (mut brokers, mut zones) = (Vec::new(), Vec::new());
    for voter in cluster.placement().voters() {
        match voter {
            Voter::Broker(broker) => brokers.push(*broker),
            _ => zones.extend(cluster.placement().zone_of_voter(voter).map(str::to_owned)),
        }
    }
    let places = match zones.is_empty() {
        true => say!(text, WhatIfOnBrokers, list = brokers),
        false => say!(text, WhatIfInZones, list = list(text, zones)),
    };
    match cluster.settings().rules.controller {
        ControllerKind::KRaft => say!(text, WhatIfStepVoters, places),
        ControllerKind::ZooKeeper => say!(text, WhatIfStepEnsemble, places),
    }
}

/// Describes the drawbacks of `change` that no row of the table shows, such as an extra replica or zone.
fn describe_unlisted_drawbacks(
    text: &Text,
    change: &Query,
    before: &Script,
    after: &Script,
) -> Vec<String> {
    let (old, new) = (before.settings(), after.settings());
    let (factor, old_factor) = (new.replicas.len(), old.replicas.len());
    let lowers_min_isr = new.min_insync_replicas < old.min_insync_replicas;
    let adds_zone = broker_zones(after).len() > broker_zones(before).len();
    let costs = [
        (change.has("acks"), Key::WhatIfCostAcks),
        (change.has(UNCLEAN), Key::WhatIfCostUnclean),
        (change.has(ELR), Key::WhatIfCostElr),
        (factor > old_factor, Key::WhatIfCostReplica),
        (factor < old_factor, Key::WhatIfCostFewerReplicas),
        (lowers_min_isr, Key::WhatIfCostFewerCopies),
        (adds_zone, Key::WhatIfCostZone),
    ];
    let applicable = costs.into_iter().filter(|(applies, _)| *applies);
    applicable.map(|(_, key)| text.fill(key, &[])).collect()
}
