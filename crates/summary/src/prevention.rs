//! Finds the safeguards that prevent a run's worst lasting damage (its [`Harm`]), by rerunning the script with each.

mod candidates;
mod cost;
mod harm;
mod json;
mod release;
mod safeguards;

use std::collections::VecDeque;

use highwater_core::scenario::Script;
use highwater_core::scenario::notices::invalid_configs;
use highwater_core::sim::{self, Verdict};

pub use cost::{ChangeCost, Slowdown, Traffic};
pub use harm::Harm;
pub use json::PreventionJson;

use crate::trial::SettingsChange;
use crate::{Analysis, Answer, Severity};
use candidates::{Candidate, candidates};

/// The event limit for one run in the search for remedies. It is low because a run blocks the browser page.
const MAX_RUN_EVENTS: u32 = 60_000;
/// The search for remedies starts no further run once its runs have produced this many events in total.
const MAX_SEARCH_EVENTS: usize = 600_000;

/// The changes of settings that prevent a run's worst lasting damage, such as lost records or a permanent outage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Prevention {
    /// The worst damage that remains when the original run ends.
    pub harm: Harm,
    /// The smallest changes of settings that prevent the damage. Safeguards come before trades, and within each
    /// the one with the mildest side effects is first.
    pub remedies: Vec<Remedy>,
    /// False if an event limit cut off a rerun or ended the search early, in which case more remedies may exist.
    pub is_complete: bool,
}

/// A change of settings that prevented the [`Harm`] when the script was rerun with it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedy {
    pub change: SettingsChange,
    /// Whether the change ends a stop by weakening a safeguard. `costs` then includes the risk.
    pub is_trade: bool,
    /// The outcome of the rerun with the changed settings.
    pub answer: Answer,
    /// The side effects of the change, compared with the original run.
    pub costs: Vec<ChangeCost>,
}

impl Prevention {
    /// Runs the whole search. `verdict` and `answer` describe the original run of `script`. `None` if it has no [`Harm`].
    pub fn of(script: &Script, verdict: &Verdict, answer: &Answer) -> Option<Prevention> {
        let mut search = PreventionSearch::new(script, verdict, answer)?;
        while search.result().is_none() {
            search.step();
        }
        Some(search.found)
    }
}

/// A search for the settings that prevent a [`Harm`]. It advances by one change at a time, so that a page stays responsive.
#[derive(Clone, Debug)]
pub struct PreventionSearch {
    script: Script,
    answer: Answer,
    verdict: Verdict,
    pending: VecDeque<Candidate>,
    events_left: usize,
    found: Prevention,
}

impl PreventionSearch {
    /// Prepares a search without running anything. See [`Prevention::of`].
    pub fn new(script: &Script, verdict: &Verdict, answer: &Answer) -> Option<PreventionSearch> {
        let harm = Harm::of(answer, verdict)?;
        Some(PreventionSearch {
            script: script.clone(),
            answer: answer.clone(),
            verdict: verdict.clone(),
            pending: candidates(script, &harm).into(),
            events_left: MAX_SEARCH_EVENTS,
            found: Prevention {
                harm,
                remedies: Vec::new(),
                is_complete: true,
            },
        })
    }

    /// The result, once the search has finished.
    pub fn result(&self) -> Option<&Prevention> {
        self.pending.is_empty().then_some(&self.found)
    }

    /// Reruns the script with the next candidate change of settings. Does nothing once the search has finished.
    pub fn step(&mut self) {
        let Some(candidate) = self.pending.pop_front() else {
            return;
        };
        if let Some(remedy) = self.try_candidate(&candidate) {
            self.pending
                .retain(|next| next.is_alternative_to(&candidate));
            let remedies = &mut self.found.remedies;
            if candidate.is_single() && release::is_upgrade(&remedy.change) {
                // An upgrade that works alone shows that an upgrade for ELR owed nothing to ELR.
                remedies.retain(|earlier| !release::is_upgrade(&earlier.change));
            }
            remedies.push(remedy);
            remedies.sort_by_key(|remedy| (remedy.is_trade, cost::sort_key(&remedy.costs)));
        }
        if self.events_left == 0 && !self.pending.is_empty() {
            self.pending.clear();
            self.found.is_complete = false;
        }
    }

    fn try_candidate(&mut self, candidate: &Candidate) -> Option<Remedy> {
        let Candidate {
            change, is_trade, ..
        } = candidate.clone();
        let script = change.apply(&self.script)?;
        let settings = [self.script.settings(), script.settings()];
        // A release can weaken a safeguard too: since 3.7, min ISR is capped at the replication factor.
        if cost::risks(settings).is_empty() == is_trade || self.is_rejected_by_kafka(&script) {
            return None;
        }
        let (answer, verdict) = self.rerun_without_harm(&script)?;
        for check in release::cross_checks(&self.script, &change) {
            self.rerun_without_harm(&check.apply(&self.script)?)?;
        }
        let costs = self.found.harm.prevention_costs(
            [self.script.settings(), script.settings()],
            [&self.answer, &answer],
            [&self.verdict, &verdict],
        );
        Some(Remedy {
            change,
            is_trade,
            answer,
            costs,
        })
    }

    /// Whether `changed` has a combination of settings that Kafka rejects and that the original script did not have.
    fn is_rejected_by_kafka(&self, changed: &Script) -> bool {
        let known = invalid_configs(self.script.scenario());
        let found = invalid_configs(changed.scenario());
        found.iter().any(|config| !known.contains(config))
    }

    /// Runs `script`, and returns its outcome if that proves the harm gone and no record or marker is lost instead.
    fn rerun_without_harm(&mut self, script: &Script) -> Option<(Answer, Verdict)> {
        let run = sim::run_watched(script.scenario(), MAX_RUN_EVENTS, &mut |_, _| {});
        self.events_left = self.events_left.saturating_sub(run.events.len());
        if run.cut_off {
            self.found.is_complete = false;
            return None;
        }
        let Analysis {
            verdict, summary, ..
        } = Analysis::of(&run);
        let answer = summary.answer;
        let is_harmless = answer.data.severity() < Severity::Loss
            && self.found.harm.is_absent_from(&answer, &verdict);
        is_harmless.then_some((answer, verdict))
    }
}
