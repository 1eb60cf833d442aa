//! The outcome matrix: runs a script under every combination of acks, min ISR, unclean election and
//! ELR, and reports the worst outcome of each. Each combination (a cell) is a separate run, so the
//! UI can fill the matrix incrementally.

use super::impact::Impact;
use super::run::{Run, run_for_verdict};
use super::verdict::Verdict;
use crate::kafka::event::EventKind;
use crate::kafka::ids::Millis;
use crate::kafka::rules::ControllerKind;
use crate::kafka::settings::{Acks, Settings};
use crate::scenario::value::Scenario;

/// The four settings that the outcome matrix varies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Toggles {
    /// The producer's `acks` setting.
    pub acks: Acks,
    /// The topic's `min.insync.replicas` setting.
    pub min_insync_replicas: u32,
    /// The topic's `unclean.leader.election.enable` setting.
    pub unclean_leader_election: bool,
    /// Whether ELR is on. Always false for a release without ELR.
    pub elr: bool,
}

/// The worst outcome of a run. Variants are ordered from worst to best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Worst {
    /// An acknowledged or visible record was lost.
    Lost,
    /// A record is in the final log more than once.
    Duplicated,
    /// Records are in the log in another order than they were sent in.
    Reordered,
    /// The consumer skipped a record.
    Skipped,
    /// The run was stopped early by a simulator limit, so its outcome is unknown.
    Incomplete,
    /// The partition is unavailable at the end of the run.
    Unavailable,
    /// Brokers rejected a record without appending it.
    Refused,
    /// The run had none of the problems that the other variants describe.
    Safe,
}

/// One entry of the outcome matrix: the result of a script under one combination of settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The settings that the run used.
    pub toggles: Toggles,
    /// The run's most serious problem, such as a lost record.
    pub worst: Worst,
    /// The number of records that were acknowledged or visible, and then lost.
    pub lost: u32,
    /// The number of records that are in the final log more than once.
    pub duplicated: u32,
    /// The number of records that brokers rejected without appending them.
    pub refused: u32,
    /// The number of records for which the producer cannot tell whether they were written.
    pub unknown: u32,
    /// Whether the partition is unavailable at the end of the run.
    pub unavailable: bool,
    /// Whether unclean election could have made a difference: the partition was leaderless,
    /// reassigned or reconfigured. Always true with ZooKeeper, which can keep the id of a dead
    /// leader.
    pub asks_unclean: bool,
}

impl Cell {
    /// Reuses this result for the same settings with unclean election on, which saves a run.
    /// Returns `None` if unclean election is already on or could change the result.
    pub fn with_unclean(&self) -> Option<Cell> {
        let toggles = Toggles {
            unclean_leader_election: true,
            ..self.toggles
        };
        let same = !self.toggles.unclean_leader_election && !self.asks_unclean;
        same.then_some(Cell { toggles, ..*self })
    }
}

impl Toggles {
    /// Reads the four values that the matrix varies from `settings`.
    pub fn of(settings: &Settings) -> Toggles {
        Toggles {
            acks: settings.acks,
            min_insync_replicas: settings.min_insync_replicas,
            unclean_leader_election: settings.unclean_leader_election,
            elr: settings.elr_enabled(),
        }
    }

    /// Writes these four values into `settings`.
    pub fn apply(self, settings: &mut Settings) {
        settings.acks = self.acks;
        settings.min_insync_replicas = self.min_insync_replicas;
        settings.unclean_leader_election = self.unclean_leader_election;
        settings.elr = self.elr;
    }
}

/// Lists every combination of acks, min ISR (1 to the replication factor), unclean election and, if
/// the release has it, ELR.
pub fn combinations(settings: &Settings) -> Vec<Toggles> {
    let replication_factor = u32::try_from(settings.replicas.len()).unwrap_or(1).max(1);
    let elr_values: &[bool] = if settings.rules.elr_available {
        &[false, true]
    } else {
        &[false]
    };

    let mut all = Vec::new();
    for acks in [Acks::None, Acks::Leader, Acks::All] {
        for min_insync_replicas in 1..=replication_factor {
            for unclean_leader_election in [false, true] {
                for &elr in elr_values {
                    all.push(Toggles {
                        acks,
                        min_insync_replicas,
                        unclean_leader_election,
                        elr,
                    });
                }
            }
        }
    }
    all
}

/// An entry of the outcome matrix, with its run's downtime and number of failed records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct MeasuredCell {
    /// The run's settings, worst outcome and record counts.
    pub cell: Cell,
    /// The total time for which the run's writes were blocked, or `None` if the last outage never
    /// ends. See [`Impact::downtime`].
    pub downtime: Option<Millis>,
    /// The number of records that were certainly not written, because they were rejected or expired
    /// in the producer.
    pub failed: u32,
}

impl MeasuredCell {
    /// Reuses this result for the same settings with unclean election on, if that cannot change it.
    /// See [`Cell::with_unclean`].
    pub fn with_unclean(&self) -> Option<MeasuredCell> {
        self.cell
            .with_unclean()
            .map(|cell| MeasuredCell { cell, ..*self })
    }
}

fn run_with(scenario: &Scenario, toggles: Toggles) -> Run {
    let mut scenario = scenario.clone();
    toggles.apply(&mut scenario.settings);
    run_for_verdict(&scenario)
}

/// Runs the script with the settings in `toggles`, and returns its outcome.
pub fn cell(scenario: &Scenario, toggles: Toggles) -> Cell {
    judge(toggles, &run_with(scenario, toggles))
}

/// Runs the script with the settings in `toggles`, and returns its outcome and downtime.
pub fn measure(scenario: &Scenario, toggles: Toggles) -> MeasuredCell {
    let run = run_with(scenario, toggles);
    let verdict = super::verdict(&run);
    let failed = verdict
        .records
        .iter()
        .filter(|r| r.acknowledged.is_none() && !r.unknown);
    MeasuredCell {
        cell: classify(toggles, &run, &verdict),
        downtime: Impact::new(&run, &verdict).downtime(),
        failed: u32::try_from(failed.count()).unwrap_or(u32::MAX),
    }
}

/// Summarizes a finished run as the matrix entry for the settings in `toggles`.
pub fn judge(toggles: Toggles, run: &Run) -> Cell {
    classify(toggles, run, &super::verdict(run))
}

fn classify(toggles: Toggles, run: &Run, verdict: &Verdict) -> Cell {
    let count = |is: fn(&super::RecordVerdict) -> bool| {
        u32::try_from(verdict.records.iter().filter(|r| is(r)).count()).unwrap_or(u32::MAX)
    };
    let initial = u32::try_from(verdict.lost_initial_count()).unwrap_or(u32::MAX);
    let lost = count(|r| r.lost.is_some()).saturating_add(initial);
    let duplicated = count(|r| r.duplicated);
    let refused = count(super::RecordVerdict::is_refused);
    let unavailable = verdict.unavailable.is_some();

    let worst = if lost > 0 {
        Worst::Lost
    } else if duplicated > 0 {
        Worst::Duplicated
    } else if count(|r| r.reordered) > 0 {
        Worst::Reordered
    } else if count(|r| r.skipped) > 0 {
        Worst::Skipped
    } else if run.cut_off {
        Worst::Incomplete
    } else if unavailable {
        Worst::Unavailable
    } else if refused > 0 {
        Worst::Refused
    } else {
        Worst::Safe
    };

    Cell {
        toggles,
        worst,
        lost,
        duplicated,
        refused,
        unknown: count(|r| r.unknown),
        unavailable,
        asks_unclean: unclean_election_may_matter(run),
    }
}

/// Computes [`Cell::asks_unclean`].
fn unclean_election_may_matter(run: &Run) -> bool {
    let start = run.scenario.start.as_ref();
    let may_matter = |kind: &EventKind| match kind {
        EventKind::PartitionChanged { after, .. } => {
            after.leader.is_none() || after.is_reassigning()
        }
        EventKind::ConfigSet { .. } => true,
        _ => false,
    };
    run.scenario.settings.rules.controller == ControllerKind::ZooKeeper
        || start.is_some_and(|start| start.leader.is_none())
        || run.events.iter().any(|event| may_matter(&event.kind))
}

#[cfg(test)]
mod tests {
    use super::{Cell, Toggles, Worst, cell, combinations, judge};
    use crate::check::random;
    use crate::kafka::settings::Acks;
    use crate::scenario::parse;

    #[test]
    fn thirty_six_cells_and_eighteen_without_elr() {
        let scenario = parse("at 0 produce\n").expect("good");
        assert_eq!(combinations(&scenario.settings).len(), 36);
        let old = parse("set kafka.version=3.7\nat 0 produce\n").expect("good");
        assert_eq!(combinations(&old.settings).len(), 18);
    }

    #[test]
    fn a_cell_matches_the_fully_recorded_run() {
        for seed in test_sample::of(0..300) {
            let scenario = random::scenario(seed);
            let toggles = Toggles::of(&scenario.settings);
            let whole = crate::sim::run(&scenario);
            assert_eq!(
                cell(&scenario, toggles),
                judge(toggles, &whole),
                "seed {seed}"
            );
        }
    }

    #[test]
    fn where_there_is_always_a_leader_unclean_election_changes_nothing() {
        let mut same = 0;
        for seed in test_sample::of(0..600) {
            let scenario = random::scenario(seed);
            let off = Toggles {
                unclean_leader_election: false,
                ..Toggles::of(&scenario.settings)
            };
            if let Some(on) = cell(&scenario, off).with_unclean() {
                same += 1;
                assert_eq!(cell(&scenario, on.toggles), on, "seed {seed}");
            }
        }
        assert!(
            same > test_sample::floor(100),
            "only {same} of 600 scenarios"
        );
    }

    #[test]
    fn cells_are_named_by_the_worst() {
        let script = "at 0 produce\nat 100 pause-fetch 2\nat 100 pause-fetch 3\nat 700 produce\nat 710 kill 1\n\
                      at 30s resume-fetch 2\nat 30s resume-fetch 3\nat 40s produce\n";
        let scenario = parse(script).expect("good");
        let under = |acks, min_insync_replicas| -> Cell {
            cell(
                &scenario,
                Toggles {
                    acks,
                    min_insync_replicas,
                    unclean_leader_election: false,
                    elr: true,
                },
            )
        };
        assert_eq!(under(Acks::Leader, 2).worst, Worst::Lost);
        assert_eq!(under(Acks::Leader, 2).lost, 1);
        assert_eq!(under(Acks::All, 2).worst, Worst::Safe);
        let three = under(Acks::All, 3);
        assert_eq!((three.worst, three.refused), (Worst::Unavailable, 1));
        // A request that timed out may have been appended, so it is unknown rather than refused.
        let late = parse(
            "set min.insync.replicas=1 elr=off\nat 0ms produce\nat 10ms pause-fetch 2\nat 20ms produce\n",
        );
        let late = late.expect("good");
        let late = cell(&late, Toggles::of(&late.settings));
        assert_eq!(
            (late.worst, late.refused, late.unknown),
            (Worst::Safe, 0, 1)
        );
    }
}
