//! Finds the smallest changes of settings that prevent a run's worst lasting damage (its [`Harm`]), by rerunning the
//! script with each candidate change.

mod candidates;
mod cost;
mod harm;
mod json;

use std::collections::VecDeque;

use highwater_core::scenario::Script;
use highwater_core::sim::{self, Verdict};

pub use cost::{ChangeCost, Slowdown, Traffic};
pub use harm::Harm;
pub use json::PreventionJson;

use crate::Answer;
use crate::trial::SettingsChange;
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
    /// The smallest changes of settings that prevent the damage. They are sorted by their side effects, the mildest first.
    pub remedies: Vec<Remedy>,
    /// False if an event limit cut off a rerun or ended the search early, in which case more remedies may exist.
    pub is_complete: bool,
}

/// A change of settings that prevented the [`Harm`] when the script was rerun with it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedy {
    pub change: SettingsChange,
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

/// A search for the settings that prevent a [`Harm`]. It advances by one run at a time, so that a page stays responsive.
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
        let harm = Harm::of(answer)?;
        Some(PreventionSearch {
            script: script.clone(),
            answer: answer.clone(),
            verdict: verdict.clone(),
            pending: candidates(script.settings(), &harm).into(),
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
        let Some(Candidate { size, change }) = self.pending.pop_front() else {
            return;
        };
        if let Some(remedy) = self.rerun_with_change(change) {
            // Keep only minimal remedies: skip candidates with more settings, and other values for the same settings.
            // For example, once `min.insync.replicas=2` works, 3 is not tried.
            (self.pending).retain(|next| {
                next.size == size && !next.change.has_all_settings_of(&remedy.change)
            });
            self.found.remedies.push(remedy);
            (self.found.remedies).sort_by_key(|remedy| cost::sort_key(&remedy.costs));
        }
        if self.events_left == 0 && !self.pending.is_empty() {
            self.pending.clear();
            self.found.is_complete = false;
        }
    }

    fn rerun_with_change(&mut self, change: SettingsChange) -> Option<Remedy> {
        let script = change.apply(&self.script)?;
        let run = sim::run_watched(script.scenario(), MAX_RUN_EVENTS, &mut |_, _| {});
        self.events_left = self.events_left.saturating_sub(run.events.len());
        if run.cut_off {
            self.found.is_complete = false;
            return None;
        }
        let verdict = sim::verdict(&run);
        let (harm, answer) = (&self.found.harm, Answer::with_verdict(&run, &verdict));
        if !harm.is_absent_from(&answer) {
            return None;
        }
        let costs = harm.prevention_costs(
            [self.script.settings(), script.settings()],
            [&self.answer, &answer],
            [&self.verdict, &verdict],
        );
        Some(Remedy {
            change,
            answer,
            costs,
        })
    }
}
