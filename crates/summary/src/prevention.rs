//! Finds the safeguards that prevent a run's worst lasting damage (its [`Harm`]), by rerunning the script with each.

mod candidates;
mod cost;
mod harm;
mod json;
mod placement;
mod release;
mod safeguards;
mod slowdown;

use std::collections::VecDeque;

use highwater_core::scenario::Script;
use highwater_core::sim;

pub use candidates::against_any_loss;
pub use cost::ChangeCost;
pub use harm::Harm;
pub use json::PreventionJson;
pub use placement::reassignment;
pub use safeguards::{Safeguard, required_for_startup};
pub use slowdown::{Slowdown, Traffic};

use crate::trial::{AnalyzedRun, SettingsChange, config_steps};
use crate::{Analysis, Answer, Severity};
use candidates::Candidate;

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
    /// Whether the new values must also replace those of the script's `config` steps. See [`config_steps::rewrite`].
    pub edits_config_steps: bool,
    /// Whether the change ends an outage by weakening a safeguard. `costs` then includes the risk.
    pub is_trade: bool,
    /// The outcome of the rerun with the changed settings.
    pub answer: Answer,
    /// The side effects of the change, compared with the original run.
    pub costs: Vec<ChangeCost>,
}

impl Remedy {
    /// Whether the rerun still loses a record, though one that was never acknowledged.
    fn leaves_loss(&self) -> bool {
        self.answer.data.severity() == Severity::Loss
    }
}

impl Prevention {
    /// Runs the whole search. `None` if the `original` run has no [`Harm`].
    pub fn of(original: AnalyzedRun<'_>) -> Option<Prevention> {
        let mut search = PreventionSearch::new(original)?;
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
    analysis: Analysis,
    pending: VecDeque<Candidate>,
    events_left: usize,
    found: Prevention,
}

impl PreventionSearch {
    /// Prepares a search without running anything. See [`Prevention::of`].
    pub fn new(original: AnalyzedRun<'_>) -> Option<PreventionSearch> {
        let harm = Harm::of(original.answer(), original.verdict)?;
        Some(PreventionSearch {
            script: original.script.clone(),
            analysis: Analysis {
                verdict: original.verdict.clone(),
                impact: original.impact.clone(),
                summary: original.summary.clone(),
            },
            pending: candidates::against_harm(original, &harm).into(),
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
            self.add_remedy(&candidate, remedy);
        }
        if self.events_left == 0 && !self.pending.is_empty() {
            self.pending.clear();
            self.found.is_complete = false;
        }
    }

    fn add_remedy(&mut self, candidate: &Candidate, remedy: Remedy) {
        if remedy.leaves_loss() {
            for next in &mut self.pending {
                next.must_end_harm |= !next.is_alternative_to(candidate);
            }
        } else {
            self.pending
                .retain(|next| next.is_alternative_to(candidate));
        }
        let remedies = &mut self.found.remedies;
        if candidate.is_single() && release::is_upgrade(&remedy.change) {
            // An upgrade that does as well alone shows that an upgrade for ELR owed nothing to ELR.
            remedies.retain(|earlier| {
                !release::is_upgrade(&earlier.change)
                    || (remedy.leaves_loss() && !earlier.leaves_loss())
            });
        }
        remedies.push(remedy);
        remedies.sort_by_key(|remedy| (remedy.is_trade, cost::sort_key(&remedy.costs)));
    }

    fn try_candidate(&mut self, candidate: &Candidate) -> Option<Remedy> {
        let mut base = self.script.clone();
        if candidate.edits_config_steps {
            let text = config_steps::rewrite(&base.to_string(), &candidate.change)?;
            base = Script::parse(&text).ok()?;
        }
        let required = required_for_startup(&base, &candidate.change.apply(&base)?)?;
        let change = candidate.change.with(&required);
        let script = change.apply(&base)?;
        // A release can weaken a safeguard too: since 3.7, min ISR is capped at the replication factor.
        let is_weaker = !cost::risks([&self.script, &script]).is_empty();
        if is_weaker != candidate.is_trade || release::ignores_more(&base, &script) {
            return None;
        }
        let analysis = self.rerun_without_harm(&script, !candidate.must_end_harm)?;
        let runs = [self.original(), AnalyzedRun::new(&script, &analysis)];
        let remedy = Remedy {
            costs: self.found.harm.prevention_costs(runs),
            edits_config_steps: candidate.edits_config_steps,
            is_trade: candidate.is_trade,
            answer: analysis.summary.answer,
            change,
        };
        for check in release::cross_checks(&base, &remedy.change) {
            self.rerun_without_harm(&check.apply(&base)?, remedy.leaves_loss())?;
        }
        Some(remedy)
    }

    fn original(&self) -> AnalyzedRun<'_> {
        AnalyzedRun::new(&self.script, &self.analysis)
    }

    /// Runs `script`, and returns its analysis if that proves the harm gone and no record or marker is lost instead. With
    /// `accepts_lesser_loss`, records that were never acknowledged may be lost in place of acknowledged ones.
    fn rerun_without_harm(
        &mut self,
        script: &Script,
        accepts_lesser_loss: bool,
    ) -> Option<Analysis> {
        let run = sim::run_watched(script.scenario(), MAX_RUN_EVENTS, &mut |_, _| {});
        self.events_left = self.events_left.saturating_sub(run.events.len());
        if run.cut_off {
            self.found.is_complete = false;
            return None;
        }
        let analysis = Analysis::of(&run);
        let rerun = AnalyzedRun::new(script, &analysis);
        let is_harmless = rerun.answer().data.severity() < Severity::Loss
            && self
                .found
                .harm
                .is_absent_from(rerun.answer(), rerun.verdict);
        let is_lesser = accepts_lesser_loss && harm::is_lesser_loss([self.original(), rerun]);
        (is_harmless || is_lesser).then_some(analysis)
    }
}
