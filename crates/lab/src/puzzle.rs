//! The front page's puzzle: find settings that prevent the loss of a record without making another
//! result worse.

use std::sync::Arc;

use highwater_i18n::arg::Arg;
use highwater_i18n::{Text, prevention, say};
use highwater_summary::prevention::{ChangeCost, Problem};

use crate::link;
use crate::session::{RunResult, Session};

/// The front page's initial run, and the record loss that the reader has to prevent.
#[derive(Clone, Debug)]
pub struct Puzzle {
    start: Arc<RunResult>,
    loss: Problem,
}

/// How close the reader's current settings come to solving the puzzle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PuzzleState {
    /// The reader's settings equal those of the initial run.
    Untouched,
    /// A record that the initial run loses is still lost.
    StillLost,
    /// The settings prevent the initial run's record loss, but make the listed results worse.
    SolvedWithDrawbacks(Vec<ChangeCost>),
    /// The settings prevent the initial run's record loss, and make no other result worse.
    Solved,
}

impl Default for Puzzle {
    fn default() -> Puzzle {
        let start = Session::new(link::FRONT_PAGE_SCENARIO_ID).result().clone();
        let loss = Problem::Loss(start.answer().data.lost_records().to_vec());
        Puzzle { start, loss }
    }
}

impl Puzzle {
    /// Compares `attempt`, a run of the puzzle's script with the reader's settings, with the
    /// initial run.
    pub fn judge(&self, attempt: &RunResult) -> PuzzleState {
        if self.start.script.settings() == attempt.script.settings() {
            return PuzzleState::Untouched;
        }

        let lost = attempt.answer().data.lost_records();
        if self
            .loss
            .records()
            .iter()
            .any(|record| lost.contains(record))
        {
            return PuzzleState::StillLost;
        }

        let runs = [self.start.analyzed(), attempt.analyzed()];
        let costs = self.loss.prevention_costs(runs);
        if costs.is_empty() {
            PuzzleState::Solved
        } else {
            PuzzleState::SolvedWithDrawbacks(costs)
        }
    }

    /// Returns the feedback for a state. Until the puzzle is solved it names no setting, so that it
    /// does not give the solution away.
    pub fn message(&self, text: &Text, state: &PuzzleState) -> String {
        let records = Arg::RecordList(self.loss.records());
        match state {
            PuzzleState::Untouched => say!(text, PuzzleTask, records),
            PuzzleState::StillLost => say!(text, PuzzleStillLost, records),
            PuzzleState::SolvedWithDrawbacks(costs) => text.sentences([
                prevention::describe_prevented_problem(text, &self.loss, costs),
                say!(text, PuzzleAgain, records),
            ]),
            PuzzleState::Solved => say!(text, PuzzleSolved, records),
        }
    }
}

#[cfg(test)]
mod tests {
    use highwater_core::kafka::event::EventKind;
    use highwater_core::sim::matrix::combinations;

    use super::*;
    use crate::session::comparison::toggles_as_overrides;

    #[test]
    fn it_is_solved_exactly_when_m2_is_kept_and_service_resumes() {
        let (puzzle, text) = (Puzzle::default(), Text::english());
        let mut solutions = Vec::new();
        for toggles in combinations(puzzle.start.script.settings()) {
            let change = toggles_as_overrides(toggles);
            let values: Vec<_> = change.pairs().map(|(_, value)| value.to_owned()).collect();
            let script = change.apply(&puzzle.start.script).unwrap();
            let run = RunResult::of_script(script);
            let (state, answer) = (puzzle.judge(&run), run.answer());
            let message = puzzle.message(&text, &state);
            let m2 = &run.verdict.records[1];
            let is_lost = answer.data.lost_records().contains(&2);
            let has_endless_outage = answer.writes.endless || answer.reads.endless;
            let is_harmless = answer.data.lost_records().is_empty() && !has_endless_outage;
            let place = format!("{values:?}: {message}");
            assert_eq!(
                state == PuzzleState::Solved,
                m2.acknowledged.is_some() && is_harmless,
                "{place}"
            );
            assert_eq!(
                matches!(state, PuzzleState::Untouched | PuzzleState::StillLost),
                is_lost,
                "{place}"
            );
            assert_eq!(message.contains("refused"), m2.is_refused(), "{place}");
            assert_eq!(
                message.contains("stay stopped"),
                has_endless_outage && !is_lost,
                "{place}"
            );
            assert_eq!(
                message.contains("ELR"),
                state == PuzzleState::Solved,
                "{place}"
            );
            let is_elected_from_elr = run.run.events.iter().any(|event| {
                matches!(&event.kind, EventKind::PartitionChanged { before, after, .. }
                    if after.leader.is_some_and(|leader| before.elr.contains(leader)))
            });
            assert!(
                is_elected_from_elr || state != PuzzleState::Solved,
                "{place}"
            );
            solutions.extend((state == PuzzleState::Solved).then(|| values.join(" ")));
        }
        solutions.sort();
        assert_eq!(solutions, ["all 2 false on", "all 2 true on"]);
        let opened = Session::from_link(&link::query_or_front_page(""));
        assert_eq!(puzzle.judge(opened.result()), PuzzleState::Untouched);
    }
}
