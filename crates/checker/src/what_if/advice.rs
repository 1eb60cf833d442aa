//! Finds the changes of settings that prevent a loss and an outage, and lists the cells that each
//! makes worse.
//!
//! The search goes through a list of [`Stage`]s. In each, a [`Choice`] compares candidate changes,
//! by computing each one's table in a trial.

mod candidates;
mod choice;
mod trial;

use std::collections::BTreeSet;

use highwater_core::scenario::Script;
use serde::{Deserialize, Serialize};

use super::{Incident, RowChange, WhatIfReport};
use crate::query::SettingOverrides;
use crate::zones::brokers_without_rack;
pub(super) use candidates::client_without_idempotence;
use choice::Choice;
use trial::Baseline;

/// The problem that a piece of advice prevents.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AdviceGoal {
    /// The failure can lose a record.
    Loss,
    /// Writes do not resume after the failure, or a failed zone can hold every copy of an
    /// acknowledged record.
    Outage,
}

/// A change of settings that was checked to prevent a problem.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Advice {
    /// The failure that the advice protects against.
    pub incident: Incident,
    pub problem: AdviceGoal,
    /// The failure whose outage this advice against a loss prevents too, in place of a second piece
    /// with the same change.
    pub also_prevents_outage: Option<Incident>,
    /// The settings to change, with their new values. The advice was tested with exactly these.
    pub change: SettingOverrides,
    /// The rows that the change makes worse, and how.
    pub costs: Vec<(RowChange, Incident)>,
    /// The costs that arise only if the advice before this one is followed too.
    pub joint_costs: Vec<(RowChange, Incident)>,
}

/// One step of the search for advice.
#[derive(Clone, Copy)]
enum Stage {
    /// Looks for a change that prevents this problem after this failure.
    Prevent(AdviceGoal, Incident),
    /// Adds idempotence to the advice against this problem, if that avoids a new duplicate.
    AvoidDuplicates(AdviceGoal),
    /// Checks that the two pieces of advice work together.
    Combine,
}

/// Looks for advice in slices, as a [`Search`](crate::Search) does.
pub(super) struct AdviceSearch {
    query: SettingOverrides,
    cluster: Script,
    baseline: Baseline,
    stages: std::vec::IntoIter<Stage>,
    current: Option<(Stage, Choice)>,
    /// The advice so far against a loss. Later stages may amend it.
    loss: Option<Advice>,
    /// The advice so far against an outage. Later stages may amend or drop it.
    outage: Option<Advice>,
    has_unfinished_search: bool,
}

impl AdviceSearch {
    /// Prepares the search. `table` must have all its rows and searches.
    pub fn new(
        query: &SettingOverrides,
        cluster: &Script,
        table: &WhatIfReport,
        max_states: u64,
    ) -> AdviceSearch {
        // Skip zone advice if a broker has no rack, because that broker may be in any zone.
        let knows_zones = brokers_without_rack(cluster).is_empty();
        let outages = [Incident::Zone, Incident::Crash]
            .into_iter()
            .filter(|incident| table.row(*incident).is_some())
            .filter(|incident| knows_zones || !incident.is_zone_failure())
            .map(|incident| Stage::Prevent(AdviceGoal::Outage, incident));

        // The outage comes first, because it decides where any new replicas go.
        let loss = table.loss_report.first_loss();
        let loss = loss.map(|failure| Stage::Prevent(AdviceGoal::Loss, failure.into()));
        let stages: Vec<_> = outages
            .chain([Stage::AvoidDuplicates(AdviceGoal::Outage)])
            .chain(loss)
            .chain([Stage::AvoidDuplicates(AdviceGoal::Loss), Stage::Combine])
            .collect();

        AdviceSearch {
            query: query.clone(),
            cluster: cluster.clone(),
            baseline: Baseline::new(table.clone(), cluster, max_states),
            stages: stages.into_iter(),
            current: None,
            loss: None,
            outage: None,
            has_unfinished_search: false,
        }
    }

    /// Does a slice of the work. Returns the advice once the search has ended.
    pub fn advance(&mut self) -> Option<Vec<Advice>> {
        if let Some((stage, mut choice)) = self.current.take() {
            if choice.advance(&self.baseline) {
                self.current = Some((stage, choice));
            } else {
                match stage {
                    Stage::Prevent(problem, incident) => {
                        self.record_advice(problem, incident, choice)
                    }
                    Stage::AvoidDuplicates(problem) => self.record_idempotence(problem, choice),
                    Stage::Combine => self.record_combination(choice),
                }
            }
        } else if let Some(stage) = self.stages.next() {
            self.current = self.start(stage).map(|choice| (stage, choice));
        } else {
            return Some(self.loss.iter().chain(&self.outage).cloned().collect());
        }
        None
    }

    /// Whether a change against the loss was left unproved, because its search hit the state limit.
    pub fn has_unfinished_search(&self) -> bool {
        self.has_unfinished_search
    }

    /// Returns `None` if the stage has nothing to do.
    fn start(&self, stage: Stage) -> Option<Choice> {
        let AdviceSearch { query, cluster, .. } = self;
        Some(match stage {
            Stage::Prevent(AdviceGoal::Outage, incident) => {
                if self.outage.is_some() || trial::withstands_failure(cluster, incident) {
                    return None;
                }
                let candidates = candidates::against_outage(query, cluster, incident);
                Choice::new(vec![(AdviceGoal::Outage, incident)], candidates)
            }
            Stage::Prevent(AdviceGoal::Loss, incident) => {
                let other = self.outage.as_ref().map(|advice| advice.change.clone());
                let candidates =
                    candidates::against_loss(query, cluster, &other.unwrap_or_default());
                Choice::new(vec![(AdviceGoal::Loss, incident)], candidates)
            }
            Stage::AvoidDuplicates(problem) => {
                let advice = match problem {
                    AdviceGoal::Loss => self.loss.as_ref(),
                    AdviceGoal::Outage => self.outage.as_ref(),
                };
                let advice = advice.filter(|advice| count_duplicates(&advice.costs) > 0)?;
                let candidate = candidates::with_idempotence(query, cluster, &advice.change)?;
                Choice::new(vec![(problem, advice.incident)], vec![candidate])
            }
            Stage::Combine => {
                let (loss, outage) = (self.loss.as_ref()?, self.outage.as_ref()?);
                let both =
                    candidates::normalize_change(query, cluster, loss.change.with(&outage.change));
                let goals = [loss, outage].map(|advice| (advice.problem, advice.incident));
                Choice::new(goals.into(), both.into_iter().collect())
            }
        })
    }

    fn record_advice(&mut self, problem: AdviceGoal, incident: Incident, choice: Choice) {
        self.has_unfinished_search |= choice.has_unfinished_search;
        let advice = choice.best.map(|(change, costs)| Advice {
            incident,
            problem,
            also_prevents_outage: None,
            change,
            costs,
            joint_costs: Vec::new(),
        });
        match problem {
            AdviceGoal::Loss => self.loss = advice,
            AdviceGoal::Outage => self.outage = advice,
        }
    }

    fn record_idempotence(&mut self, problem: AdviceGoal, choice: Choice) {
        let advice = match problem {
            AdviceGoal::Loss => &mut self.loss,
            AdviceGoal::Outage => &mut self.outage,
        };
        if let (Some(advice), Some((change, costs))) = (advice, choice.best)
            && count_duplicates(&costs) < count_duplicates(&advice.costs)
        {
            (advice.change, advice.costs) = (change, costs);
        }
    }

    /// Adds the costs of following both pieces. If they are the same change, or do not work
    /// together, only the one against the loss is kept.
    fn record_combination(&mut self, choice: Choice) {
        match (choice.best, &mut self.loss, &mut self.outage) {
            (Some(_), Some(loss), Some(outage)) if is_same_change(&loss.change, &outage.change) => {
                loss.also_prevents_outage = Some(outage.incident);
                self.outage = None;
            }
            (Some((_, mut costs)), Some(loss), Some(outage)) => {
                costs.retain(|cost| !loss.costs.contains(cost) && !outage.costs.contains(cost));
                outage.joint_costs = costs;
            }
            _ => self.outage = None,
        }
    }
}

/// Whether both set the same values, in any order.
fn is_same_change(a: &SettingOverrides, b: &SettingOverrides) -> bool {
    a.pairs().collect::<BTreeSet<_>>() == b.pairs().collect()
}

fn count_duplicates(costs: &[(RowChange, Incident)]) -> usize {
    let is_duplicate = |(cost, _): &&(RowChange, Incident)| *cost == RowChange::AllowsDuplicate;
    costs.iter().filter(is_duplicate).count()
}
