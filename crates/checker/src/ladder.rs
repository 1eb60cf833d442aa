//! Checks one set of settings against each [`Failure`], then looks for the smallest change that helps.

use highwater_core::check::{Bounds, Property, Question};
use highwater_core::kafka::rules::ControllerKind;
use highwater_core::kafka::settings::{Acks, Settings};
use highwater_core::scenario::names;
use serde::{Deserialize, Serialize};

use crate::failure::Failure;
use crate::query::Query;
use crate::search::{Outcome, Search, SearchReport};
use crate::{fix, unacknowledged};

/// The bounds of every rung. One record is too few: the second lets the ISR shrink after the first was acknowledged.
pub const BOUNDS: Bounds = Bounds {
    records: 2,
    epochs: 6,
};

/// The results so far.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LadderReport {
    /// The rungs, in the order of [`Failure::ALL`].
    pub rungs: [SearchReport; Failure::ALL.len()],
    /// The smallest change that makes the first losing rung safe.
    pub fix: Option<Query>,
    /// Whether acks=0, so that the rungs are about sent records.
    pub unacknowledged: bool,
    /// Whether the KRaft controller stood in for ZooKeeper, which the search does not model.
    pub approximate: bool,
    /// Whether this is the last report.
    pub done: bool,
}

impl LadderReport {
    /// The result of one rung.
    pub fn rung(&self, failure: Failure) -> &SearchReport {
        &self.rungs[failure as usize]
    }

    /// The lowest rung that loses a record.
    pub fn first_loss(&self) -> Option<Failure> {
        Failure::ALL
            .into_iter()
            .find(|failure| matches!(self.rung(*failure).outcome, Some(Outcome::Violated { .. })))
    }
}

/// Yields a [`LadderReport`] after each slice of work.
pub struct Ladder {
    settings: Settings,
    max_states: u64,
    report: LadderReport,
    candidates: std::vec::IntoIter<Query>,
    current: Option<(Goal, Search)>,
}

enum Goal {
    Rung(Failure),
    Fix(Query),
}

impl Ladder {
    /// `max_states` limits each search of four or more replicas. Smaller ones always finish.
    pub fn new(settings: Settings, max_states: u64) -> Ladder {
        let unacknowledged = settings.acks == Acks::None;
        Ladder {
            report: LadderReport {
                unacknowledged,
                approximate: !unacknowledged
                    && settings.rules.controller == ControllerKind::ZooKeeper,
                ..LadderReport::default()
            },
            candidates: fix::candidates(&settings).into_iter(),
            current: None,
            settings,
            max_states,
        }
    }

    fn next_search(&mut self) -> Option<(Goal, Search)> {
        let mut settings = self.settings.clone();
        if let Some(failure) = Failure::ALL
            .into_iter()
            .find(|failure| self.report.rung(*failure).outcome.is_none())
        {
            return Some((Goal::Rung(failure), self.search(failure, settings)));
        }
        let failure = self
            .report
            .first_loss()
            .filter(|_| self.report.fix.is_none())?;
        let change = self.candidates.next()?;
        names::set_all(&mut settings, &Vec::from_iter(change.pairs())).ok()?;
        Some((Goal::Fix(change), self.search(failure, settings)))
    }

    fn search(&self, failure: Failure, mut settings: Settings) -> Search {
        if settings.acks == Acks::None {
            return Search::decided(unacknowledged::send_during(failure, &settings));
        }
        if settings.rules.controller == ControllerKind::ZooKeeper {
            // Keep ZooKeeper's behaviour where the KRaft controller of the same release differs.
            settings.rules.controller = ControllerKind::KRaft;
            settings.rules.unclean_election_config = true;
        }
        // Before 3.6 each ISR shrink would use up an epoch of the bounds and multiply the states.
        settings.rules.leader_epoch_bump_on_isr_shrink = false;
        let is_large = settings.replicas.len() > 3;
        let question = Question {
            faults: failure.budget(),
            bounds: BOUNDS,
            properties: [Property::AckedDurable].into_iter().collect(),
            symmetry: is_large,
            ..Question::of(settings)
        };
        Search::new(question, if is_large { self.max_states } else { u64::MAX })
    }
}

impl Iterator for Ladder {
    type Item = LadderReport;

    fn next(&mut self) -> Option<LadderReport> {
        if self.report.done {
            return None;
        }
        let Some((goal, mut search)) = self.current.take().or_else(|| self.next_search()) else {
            self.report.done = true;
            return Some(self.report.clone());
        };
        let progress = search.next()?;
        let is_running = progress.outcome.is_none();
        match &goal {
            Goal::Rung(failure) => self.report.rungs[*failure as usize] = progress,
            Goal::Fix(change) if progress.outcome == Some(Outcome::Safe) => {
                self.report.fix = Some(change.clone())
            }
            Goal::Fix(_) => {}
        }
        self.current = is_running.then_some((goal, search));
        Some(self.report.clone())
    }
}
