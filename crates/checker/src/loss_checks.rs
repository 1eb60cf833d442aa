//! The data-loss checks. They test one set of settings against each [`Failure`], then look for the
//! smallest change that prevents the first loss.

use highwater_core::check::{Bounds, Budget, Property, Question};
use highwater_core::kafka::rules::ControllerKind;
use highwater_core::kafka::settings::{Acks, Settings};
use highwater_core::scenario::Script;
use highwater_summary::prevention::against_any_loss;
use highwater_summary::setting_names::{ACKS, ELR};
use highwater_summary::trial::SettingsChange;
use serde::{Deserialize, Serialize};

use crate::failure::Failure;
use crate::query::SettingOverrides;
use crate::search::{Outcome, Search, SearchReport};
use crate::shared::SharedSearches;
use crate::unacknowledged;

/// The limits on records and epochs in each search. One record is too few: after it is
/// acknowledged, a follower must fall behind on a second record for the ISR to shrink.
pub const BOUNDS: Bounds = Bounds {
    records: 2,
    epochs: 6,
};

/// The results so far of the [`LossChecks`]: one search for each [`Failure`], and the suggested
/// fix.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LossReport {
    /// The search for each failure, in the order of [`Failure::ALL`].
    pub checks: [SearchReport; Failure::ALL.len()],
    /// A change of settings that was proved to prevent [`LossReport::first_loss`]. Smaller changes
    /// are preferred, and upgrading Kafka is the last resort.
    pub fix: Option<SettingOverrides>,
    /// Whether a candidate fix was left unproved because its search hit the state limit. A fix may
    /// exist even if `fix` is `None`.
    pub fix_unfinished: bool,
    /// The failures that were proved safe, as they are or after `fix`, only with ELR. See
    /// [`LossReport::check_assumed_elr`].
    pub needs_assumed_elr: Vec<Failure>,
    /// Whether the producer uses acks=0. The searches then look for a lost sent record instead of
    /// an acknowledged one.
    pub unacknowledged: bool,
    /// Whether the search used the KRaft controller in place of ZooKeeper, which it does not model.
    pub approximate: bool,
    /// Whether this is the last report.
    pub done: bool,
}

impl LossReport {
    pub fn search_report(&self, failure: Failure) -> &SearchReport {
        &self.checks[failure as usize]
    }

    /// The first failure in [`Failure::ALL`] that has been found to lose a record.
    pub fn first_loss(&self) -> Option<Failure> {
        Failure::ALL
            .into_iter()
            .find(|failure| self.search_report(*failure).is_violated())
    }

    /// Repeats each proof without ELR, for a `cluster` that is only assumed to have it, and fills
    /// in `needs_assumed_elr`.
    pub fn check_assumed_elr(
        &mut self,
        cluster: &Script,
        max_states: u64,
        shared: &SharedSearches,
    ) {
        for failure in Failure::ALL {
            let Some(mut change) = self.change_proved_safe(failure) else {
                continue;
            };
            change.set(ELR, "off");

            let is_safe_without = settings_with_change(cluster, &change).is_some_and(|settings| {
                let slot = shared.slot(failure.budget(), None, &settings);
                let result = slot.get_or_init(|| {
                    search_for_loss(failure, settings.clone(), max_states)
                        .without_script()
                        .last()
                        .unwrap_or_default()
                });
                result.outcome == Some(Outcome::Safe)
            });
            if !is_safe_without {
                self.needs_assumed_elr.push(failure);
            }
        }
    }

    /// The change with which `failure` was proved safe. It is empty if the failure is safe already.
    fn change_proved_safe(&self, failure: Failure) -> Option<SettingsChange> {
        if self.search_report(failure).outcome == Some(Outcome::Safe) {
            Some(SettingsChange::default())
        } else if self.first_loss() == Some(failure) {
            self.fix.as_ref().map(SettingOverrides::settings_change)
        } else {
            None
        }
    }
}

/// Yields a [`LossReport`] after each slice of work.
pub struct LossChecks {
    cluster: Script,
    max_states: u64,
    report: LossReport,
    /// The untried candidate fixes.
    candidates: std::vec::IntoIter<SettingsChange>,
    /// The changes that turn the cluster's settings into the most durable plausible ones. See
    /// [`LossChecks::with_most_durable_changes`].
    most_durable_changes: SettingOverrides,
    /// A loss found with the cluster's settings. It is reported only if the most durable plausible
    /// settings lose a record too.
    unconfirmed: Option<SearchReport>,
    /// The search that the next slice continues. `None` between searches.
    current: Option<(Task, Search)>,
}

/// One search of the data-loss checks.
struct Task {
    purpose: TaskPurpose,
    failure: Failure,
    settings: Settings,
}

impl Task {
    /// Limits the length of the counterexample that a [`TaskPurpose::Confirm`] search looks for
    /// after a single fault.
    ///
    /// A loss with the most durable settings takes about as many events as the loss being
    /// confirmed. Searching deeper would rarely matter, because giving up and proving the settings
    /// safe both result in [`Outcome::DependsOn`].
    fn max_events(&self) -> Option<u32> {
        let TaskPurpose::Confirm(loss) = &self.purpose else {
            return None;
        };
        let is_one_fault = !matches!(
            self.failure,
            Failure::TwoCrashes | Failure::CrashesAndPowerLoss
        );
        match loss.outcome {
            Some(Outcome::Violated { events, .. }) if is_one_fault => Some(events + 1),
            _ => None,
        }
    }
}

#[derive(PartialEq)]
enum TaskPurpose {
    /// Checks whether the failure can lose a record with the user's settings.
    UserSettings,
    /// Checks whether the most durable plausible settings also lose a record. Holds the loss to
    /// confirm.
    Confirm(SearchReport),
    /// Checks whether this change of settings prevents [`LossReport::first_loss`].
    Fix(SettingOverrides),
}

impl LossChecks {
    /// Prepares the searches. `max_states` applies only with four or more replicas; with fewer
    /// there is no limit on states.
    pub fn new(cluster: Script, max_states: u64) -> LossChecks {
        let settings = cluster.settings();
        let unacknowledged = settings.acks == Acks::None;
        LossChecks {
            report: LossReport {
                unacknowledged,
                approximate: !unacknowledged
                    && settings.rules.controller == ControllerKind::ZooKeeper,
                ..LossReport::default()
            },
            candidates: candidate_fixes(&cluster).into_iter(),
            most_durable_changes: SettingOverrides::default(),
            unconfirmed: None,
            current: None,
            cluster,
            max_states,
        }
    }

    /// Handles settings that are partly unknown. The settings given to [`LossChecks::new`] count as
    /// the least durable plausible ones, and applying `changes` to them gives the most durable.
    ///
    /// A loss with the least durable settings is then reported only if one is also found with the
    /// most durable. Otherwise the result is [`Outcome::DependsOn`].
    pub fn with_most_durable_changes(self, changes: SettingOverrides) -> LossChecks {
        LossChecks {
            most_durable_changes: changes,
            ..self
        }
    }

    /// Skips the search for a fix.
    pub(crate) fn without_fix(self) -> LossChecks {
        LossChecks {
            candidates: Vec::new().into_iter(),
            ..self
        }
    }

    /// Runs all the searches, reusing the results in `shared`. `self` must not have been iterated
    /// yet.
    pub fn finish(mut self, shared: &SharedSearches) -> LossReport {
        while let Some(task) = self.next_task() {
            let search = || self.search(&task).last().unwrap_or_default();
            let mut searched_here = false;
            let mut result = shared
                .slot(task.failure.budget(), task.max_events(), &task.settings)
                .get_or_init(|| {
                    searched_here = true;
                    search()
                })
                .clone();

            // Search again, because a counterexample for other settings may name brokers that this
            // cluster does not have.
            if !searched_here && task.purpose == TaskPurpose::UserSettings && result.is_violated() {
                result = search();
            }
            self.record_result(task, result);
        }

        LossReport {
            done: true,
            ..self.report
        }
    }

    /// Decides each failure in turn, then tries the fixes. A failure with an `unconfirmed` loss has
    /// no outcome yet, so it is picked again, this time with the most durable settings.
    fn next_task(&mut self) -> Option<Task> {
        let unconfirmed = self.unconfirmed.take();
        let undecided = Failure::ALL
            .into_iter()
            .find(|failure| self.report.search_report(*failure).outcome.is_none());
        let Some(failure) = undecided else {
            return self.next_fix_task();
        };

        let (purpose, settings) = match unconfirmed {
            None => (TaskPurpose::UserSettings, self.cluster.settings().clone()),
            Some(loss) => {
                let change = self.most_durable_changes.settings_change();
                let most_durable = settings_with_change(&self.cluster, &change)?;
                (TaskPurpose::Confirm(loss), most_durable)
            }
        };
        Some(Task {
            purpose,
            failure,
            settings,
        })
    }

    /// The search for the next valid candidate fix. `None` without a loss, or once a fix is proved.
    fn next_fix_task(&mut self) -> Option<Task> {
        if self.report.fix.is_some() {
            return None;
        }

        let failure = self.report.first_loss()?;
        self.candidates.find_map(|change| {
            let settings = settings_with_change(&self.cluster, &change)?;
            Some(Task {
                purpose: TaskPurpose::Fix(change.into()),
                failure,
                settings,
            })
        })
    }

    fn record_result(&mut self, task: Task, result: SearchReport) {
        let check = &mut self.report.checks[task.failure as usize];
        let unknown_settings: Vec<_> = self
            .most_durable_changes
            .pairs()
            .map(|(name, _)| name.to_owned())
            .collect();

        match task.purpose {
            TaskPurpose::UserSettings if result.is_violated() && !unknown_settings.is_empty() => {
                self.unconfirmed = Some(result)
            }
            TaskPurpose::UserSettings => *check = result,
            TaskPurpose::Confirm(loss) if result.is_violated() => *check = loss,
            TaskPurpose::Confirm(_) => check.outcome = Some(Outcome::DependsOn(unknown_settings)),
            TaskPurpose::Fix(change) if result.outcome == Some(Outcome::Safe) => {
                self.report.fix = Some(change)
            }
            TaskPurpose::Fix(_) => {
                self.report.fix_unfinished |= matches!(result.outcome, Some(Outcome::Unknown(_)))
            }
        }
    }

    fn search(&self, task: &Task) -> Search {
        let search = search_for_loss(task.failure, task.settings.clone(), self.max_states);
        if task.purpose == TaskPurpose::UserSettings {
            search
        } else {
            search.without_script().with_max_events(task.max_events())
        }
    }
}

/// The changes to try against a loss, smallest first.
fn candidate_fixes(cluster: &Script) -> Vec<SettingsChange> {
    // The model gives the producer a new release's default `acks`, but upgrading real brokers
    // changes no client.
    let keeps_acks = |change: &SettingsChange| {
        settings_with_change(cluster, change)
            .is_some_and(|changed| changed.acks == cluster.settings().acks)
    };

    let mut candidates = against_any_loss(cluster);
    candidates.retain(|change| change.get(ACKS).is_some() || keeps_acks(change));
    candidates
}

/// Prepares the search for one failure. `max_states` applies only with four or more replicas.
pub(crate) fn search_for_loss(failure: Failure, settings: Settings, max_states: u64) -> Search {
    if settings.acks == Acks::None {
        return Search::decided(unacknowledged::send_during(failure, &settings));
    }
    search_for_acknowledged_loss(failure.budget(), settings, max_states)
}

/// Prepares a search within [`BOUNDS`]. `max_states` applies only with four or more replicas.
pub(crate) fn search_for_acknowledged_loss(
    faults: Budget,
    mut settings: Settings,
    max_states: u64,
) -> Search {
    if settings.rules.controller == ControllerKind::ZooKeeper {
        // Keep ZooKeeper's behaviour where the KRaft controller of the same release differs.
        settings.rules.controller = ControllerKind::KRaft;
        settings.rules.unclean_election_config = true;
    }
    // Before 3.6 each ISR shrink would use up an epoch of the bounds and multiply the states.
    settings.rules.leader_epoch_bump_on_isr_shrink = false;

    let is_large = settings.replicas.len() > 3;
    let question = Question {
        faults,
        bounds: BOUNDS,
        properties: [Property::AckedDurable].into_iter().collect(),
        symmetry: is_large,
        ..Question::of(settings)
    };
    Search::new(question, if is_large { max_states } else { u64::MAX })
}

fn settings_with_change(cluster: &Script, change: &SettingsChange) -> Option<Settings> {
    Some(change.try_apply(cluster).ok()?.settings().clone())
}

impl Iterator for LossChecks {
    type Item = LossReport;

    fn next(&mut self) -> Option<LossReport> {
        if self.report.done {
            return None;
        }

        let current = self.current.take().or_else(|| {
            let task = self.next_task()?;
            let search = self.search(&task);
            Some((task, search))
        });
        let Some((task, mut search)) = current else {
            self.report.done = true;
            return Some(self.report.clone());
        };

        let progress = search.next()?;
        if progress.outcome.is_some() {
            self.record_result(task, progress);
        } else {
            if !matches!(task.purpose, TaskPurpose::Fix(_)) {
                self.report.checks[task.failure as usize] = progress;
            }
            self.current = Some((task, search));
        }
        Some(self.report.clone())
    }
}
