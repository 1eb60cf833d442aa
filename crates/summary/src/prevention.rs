//! Finds the safeguards that prevent a run's worst lasting damage (its [`Problem`]), by rerunning
//! the script with each.
//!
//! A candidate is a change of settings, and a trial is a rerun with it. A candidate that passes is
//! a remedy. A safeguard strengthens a setting, whereas a trade-off weakens one to end an outage.

mod candidates;
mod cost;
mod json;
mod placement;
mod problem;
mod ranking;
mod release;
mod remaining;
mod runner;
mod safeguards;
mod slowdown;
mod traffic_cost;

use std::collections::VecDeque;

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::Script;
use highwater_core::sim::{Impact, Recovery};

pub use candidates::against_any_loss;
pub use cost::ChangeCost;
pub use json::PreventionJson;
pub use placement::reassignment;
pub use problem::Problem;
pub use ranking::main_costs;
pub use remaining::RemainingDelay;
pub use safeguards::{Safeguard, required_for_startup};
pub use slowdown::{Slowdown, Traffic};

use crate::answer::{Data, ReadsAtEnd};
use crate::trial::{AnalyzedRun, SettingsChange, config_steps};
use crate::{Analysis, Answer, Severity, Summary};
use candidates::Candidate;
use runner::{Trial, TrialFailure, TrialRunner};

/// The changes of settings that prevent a run's worst lasting damage, such as lost records or a
/// permanent outage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Prevention {
    /// The worst damage that remains when the original run ends.
    pub problem: Problem,
    /// The smallest changes of settings that prevent the damage. Safeguards come before trade-offs,
    /// and within each the one with the mildest side effects is first.
    pub remedies: Vec<Remedy>,
    /// False if an event limit left a trial undecided or ended the search early, in which case more
    /// remedies may exist.
    pub is_complete: bool,
}

/// A change of settings that prevented the [`Problem`] when the script was rerun with it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedy {
    pub change: SettingsChange,
    /// Whether the new values must also replace those of the script's `config` steps. See
    /// [`config_steps::rewrite`].
    pub edits_config_steps: bool,
    /// Whether the change ends an outage by weakening a safeguard. `costs` then includes the risk.
    pub is_trade_off: bool,
    /// The outcome of the rerun with the changed settings.
    pub answer: Answer,
    /// The time of a final `check` step that the rerun needed, because it was otherwise cut off
    /// while a follower caught up.
    pub prolonged_to: Option<Millis>,
    /// The side effects of the change, compared with the original run. Readers see the
    /// [`Remedy::side_effects`].
    pub costs: Vec<ChangeCost>,
    /// The remainder of a [`Problem::Stall`], such as the outage of a failover.
    pub remaining: Option<RemainingDelay>,
    /// Whether the wait for hidden records ends only after the rerun. They need not arrive then,
    /// because their transaction may time out.
    pub wait_outlasts_run: bool,
}

impl Remedy {
    /// The side effects to show after `remaining`, with at most one duration between them. They
    /// include every outage that outlasts the rerun, even one that the original run has too.
    pub fn side_effects(&self) -> Vec<ChangeCost> {
        let mut costs = self.costs.clone();
        costs.retain(|cost| match cost {
            ChangeCost::Slower(
                _,
                Slowdown::Endless | Slowdown::EndlessAfterRun | Slowdown::Unfinished,
            ) => false,
            ChangeCost::Slower(_, Slowdown::UnbatchedExpiry(_)) => true,
            _ => self.remaining.is_none() || ranking::delay_weight(cost).is_none(),
        });

        let lasting = slowdown::lasting_outages(&self.answer);
        costs.extend(lasting.map(|(traffic, how)| ChangeCost::Slower(traffic, how)));
        main_costs(&costs).into_iter().cloned().collect()
    }

    /// The longer outages of writes that a remedy for hidden records causes. They are shown in place of
    /// the remaining delay, which would pass for a cost to the consumer alone.
    pub fn longer_write_outages(&self) -> Option<&ChangeCost> {
        let is_for_hidden = matches!(self.remaining, Some(RemainingDelay::Hidden(_)));
        let summary = self
            .costs
            .iter()
            .find(|cost| is_for_hidden && matches!(cost, ChangeCost::SlowerUnderTraffic { .. }));
        let outages = self.costs.iter().find(|cost| {
            is_for_hidden
                && matches!(
                    cost,
                    ChangeCost::Slower(
                        Traffic::Writes | Traffic::Both,
                        Slowdown::Outage { .. } | Slowdown::MoreOutages { .. }
                    )
                )
        })?;
        summary.or(Some(outages))
    }

    pub fn prolongs_read_outage(&self) -> bool {
        let mut costs = self.costs.iter();
        costs.any(|it| {
            matches!(
                it,
                ChangeCost::Slower(Traffic::Reads, Slowdown::Outage { .. })
            )
        })
    }

    /// Whether `traffic`, which is stopped when the rerun ends, is known to need no repair.
    pub fn resumes_by_itself(&self, traffic: Traffic) -> bool {
        (traffic == Traffic::Reads || self.answer.writes.ends_by_itself)
            && (traffic == Traffic::Writes || self.answer.reads.ends_by_itself)
    }

    /// Whether to show [`Remedy::wait_outlasts_run`], because no side effect accounts for the wait.
    pub fn shows_open_wait(&self) -> bool {
        self.wait_outlasts_run && self.answer.reads_at_end() == Some(ReadsAtEnd::HiddenRecords)
    }

    /// Whether the rerun still loses a record, though one that was never acknowledged.
    fn leaves_loss(&self) -> bool {
        self.answer.data.severity() == Severity::Loss
    }

    /// Whether the change duplicates or reorders records.
    fn misdelivers(&self) -> bool {
        let mut costs = self.costs.iter();
        costs.any(|it| matches!(it, ChangeCost::Duplicated(_) | ChangeCost::Reordered(_)))
    }

    fn leaves_lasting_outage(&self) -> bool {
        self.answer.writes.needs_repair() || self.answer.reads.needs_repair()
    }

    /// Whether records can be written and read in the end, without a repair.
    fn leaves_partition_working(&self) -> bool {
        !self.leaves_lasting_outage()
            && !self.answer.records_stay_hidden
            && self.answer.reads.frozen_hw.is_none()
    }
}

impl Prevention {
    /// Runs the whole search. `None` if the `original` run has no [`Problem`].
    pub fn of(original: AnalyzedRun<'_>) -> Option<Prevention> {
        let mut search = PreventionSearch::new(original)?;
        while search.result().is_none() {
            search.step();
        }
        Some(search.found)
    }
}

/// A search for the settings that prevent a [`Problem`]. It advances by one change at a time, so
/// that a page stays responsive.
#[derive(Clone, Debug)]
pub struct PreventionSearch {
    script: Script,
    analysis: Analysis,
    pending: VecDeque<Candidate>,
    runner: TrialRunner,
    found: Prevention,
}

impl PreventionSearch {
    /// Prepares a search without running anything. See [`Prevention::of`].
    pub fn new(original: AnalyzedRun<'_>) -> Option<PreventionSearch> {
        let problem = Problem::of(original.answer(), original.verdict)?;
        Some(PreventionSearch {
            script: original.script.clone(),
            analysis: Analysis {
                verdict: original.verdict.clone(),
                impact: original.impact.clone(),
                summary: original.summary.clone(),
            },
            pending: candidates::against_problem(original, &problem).into(),
            runner: TrialRunner::default(),
            found: Prevention {
                problem,
                remedies: Vec::new(),
                is_complete: true,
            },
        })
    }

    /// The result, once the search has finished.
    pub fn result(&self) -> Option<&Prevention> {
        self.pending.is_empty().then_some(&self.found)
    }

    /// Reruns the script with the next candidate change of settings. Does nothing once the search
    /// has finished.
    pub fn step(&mut self) {
        let Some(mut candidate) = self.pending.pop_front() else {
            return;
        };

        match self.try_candidate(&candidate) {
            Ok(remedy) if candidate.is_supplemented => {
                let mut known = self.found.remedies.iter();
                if !remedy.misdelivers() && known.all(|it| it.answer != remedy.answer) {
                    self.add_remedy(&candidate, remedy);
                }
            }
            Ok(remedy) => {
                self.narrow_search(&candidate, &remedy);
                if let Some(next) = candidate.with_idempotence(&self.script, &remedy) {
                    self.pending.push_front(next);
                }
                self.add_remedy(&candidate, remedy);
            }
            Err(TrialFailure::Refuted) => {}
            Err(TrialFailure::Undecided) if candidate.is_single() && !candidate.is_second_trial => {
                candidate.is_second_trial = true;
                self.pending.push_front(candidate);
            }
            Err(TrialFailure::Undecided) => self.found.is_complete = false,
        }

        if self.runner.is_exhausted() && !self.pending.is_empty() {
            self.pending.clear();
            self.found.is_complete = false;
        }
    }

    /// Drops the larger candidates that `found` makes needless. Those that remain must do better
    /// than its `remedy`.
    fn narrow_search(&mut self, found: &Candidate, remedy: &Remedy) {
        self.pending.retain_mut(|next| {
            if next.is_alternative_to(found) {
                return true;
            }

            // A larger change is worth a trial if the remedy still loses unacknowledged records.
            next.must_end_problem = true;
            if remedy.leaves_loss() {
                return true;
            }

            // It also is if the remedy leaves the clients stuck for good.
            next.must_stay_available = true;
            next.goes_beyond(found) && !remedy.leaves_partition_working()
        });
    }

    fn add_remedy(&mut self, candidate: &Candidate, remedy: Remedy) {
        let remedies = &mut self.found.remedies;
        if candidate.is_single() && release::is_upgrade(&remedy.change) {
            // An upgrade that does as well alone shows that an upgrade for ELR owed nothing to ELR.
            remedies.retain(|earlier| {
                !release::is_upgrade(&earlier.change)
                    || (remedy.leaves_loss() && !earlier.leaves_loss())
            });
        }
        remedies.push(remedy);
        remedies
            .sort_by_cached_key(|remedy| (remedy.is_trade_off, ranking::sort_key(&remedy.costs)));
    }

    fn try_candidate(&mut self, candidate: &Candidate) -> Result<Remedy, TrialFailure> {
        let (base, change) = self.prepare(candidate).ok_or(TrialFailure::Refuted)?;
        let script = change.apply(&base).ok_or(TrialFailure::Refuted)?;

        // A release can weaken a safeguard too: since 3.7, min ISR is capped at the replication
        // factor.
        let is_weaker = !cost::risks([&self.script, &script]).is_empty();
        if is_weaker != candidate.is_trade_off || release::ignores_more(&base, &script) {
            return Err(TrialFailure::Refuted);
        }

        let accepts_lesser_loss = !candidate.must_end_problem;
        let (analysis, prolonged_to) =
            self.rerun_without_problem(&script, candidate, accepts_lesser_loss)?;
        let runs = [self.original(), AnalyzedRun::new(&script, &analysis)];
        let costs = self.found.problem.prevention_costs(runs);
        let remedy = Remedy {
            remaining: remaining::find(&self.found.problem, &analysis.summary.answer),
            wait_outlasts_run: remaining::wait_outlasts_run(
                &self.found.problem,
                &analysis.summary.answer,
            ),
            costs,
            edits_config_steps: candidate.edits_config_steps,
            is_trade_off: candidate.is_trade_off,
            answer: analysis.summary.answer,
            change,
            prolonged_to,
        };
        if (candidate.must_stay_available && !remedy.leaves_partition_working())
            || (matches!(self.found.problem, Problem::Stall { .. })
                && remedy.leaves_lasting_outage())
        {
            return Err(TrialFailure::Refuted);
        }

        // An upgrade must also work without its new defaults, and on the newest release.
        for check in release::cross_checks(&base, &remedy.change) {
            let script = check.apply(&base).ok_or(TrialFailure::Refuted)?;
            self.rerun_without_problem(&script, candidate, remedy.leaves_loss())?;
        }
        Ok(remedy)
    }

    /// Returns the script with the candidate's edits of `config` steps, and its change with what
    /// Kafka needs to accept it.
    fn prepare(&self, candidate: &Candidate) -> Option<(Script, SettingsChange)> {
        let mut base = self.script.clone();
        if candidate.edits_config_steps {
            let text = config_steps::rewrite(&base.to_string(), &candidate.change)?;
            base = Script::parse(&text).ok()?;
        }

        let required = required_for_startup(&base, &candidate.change.apply(&base)?)?;
        Some((base, candidate.change.with(&required)))
    }

    fn original(&self) -> AnalyzedRun<'_> {
        AnalyzedRun::new(&self.script, &self.analysis)
    }

    /// Runs `script`, and returns its analysis if that proves the problem gone and no record or
    /// marker is lost instead. With `accepts_lesser_loss`, records that were never acknowledged may
    /// be lost in place of acknowledged ones. Also returns [`Remedy::prolonged_to`].
    fn rerun_without_problem(
        &mut self,
        script: &Script,
        candidate: &Candidate,
        accepts_lesser_loss: bool,
    ) -> Result<(Analysis, Option<Millis>), TrialFailure> {
        let Trial {
            run,
            verdict,
            prolonged_to,
        } = self.runner.run(
            script.scenario(),
            &self.found.problem,
            candidate.is_second_trial,
        )?;
        let impact = Impact::new(&run, &verdict);
        let stays_degraded = impact.outages.iter().any(|it| it.wait.end.is_none());
        if (candidate.must_stay_available && stays_degraded)
            || self.found.problem.persists_in_partition(&verdict)
        {
            return Err(TrialFailure::Refuted);
        }

        // The summary comes last, because it may simulate minutes past the end of the run.
        let summary = Summary::new(&run, &verdict, &impact);
        if remaining::wait_outlasts_run(&self.found.problem, &summary.answer)
            && run.outlook().records != Recovery::ByItself
        {
            return Err(TrialFailure::Refuted);
        }

        let analysis = Analysis {
            verdict,
            impact,
            summary,
        };
        let rerun = AnalyzedRun::new(script, &analysis);
        let is_absent = self
            .found
            .problem
            .is_absent_from(rerun.answer(), rerun.verdict);
        let is_harmless = is_absent && rerun.answer().data.severity() < Severity::Loss;
        // Sends that succeed can expose logs that differ, which is then stated as a side effect.
        let only_logs_differ = self.found.problem == Problem::FailedSends
            && is_absent
            && matches!(rerun.answer().data, Data::LogsDiffer(_));
        let is_lesser = accepts_lesser_loss
            && (only_logs_differ || problem::is_lesser_loss([self.original(), rerun]));
        if is_harmless || is_lesser {
            Ok((analysis, prolonged_to))
        } else {
            Err(TrialFailure::Refuted)
        }
    }
}
