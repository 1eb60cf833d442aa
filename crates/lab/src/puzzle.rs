//! The front page's puzzles: find settings that prevent the loss of records without making another
//! result worse.

use std::sync::Arc;

use highwater_core::kafka::settings::Settings;
use highwater_i18n::arg::Arg;
use highwater_i18n::{Text, prevention, say};
use highwater_summary::Finding;
use highwater_summary::prevention::{ChangeCost, Problem, Slowdown, main_costs};

use crate::link::{self, Content, Playhead, View};
use crate::session::{RunResult, Session, library, naming};
use crate::toggle::Toggle;

/// A view of the front page. Both show the same failures, each with its own scenario and puzzle.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum FrontView {
    /// Steady traffic, in Charts.
    #[default]
    OverTime,
    /// Three records, in Story.
    StepByStep,
}

impl FrontView {
    pub const ALL: [FrontView; 2] = [FrontView::OverTime, FrontView::StepByStep];

    /// The view whose scenario is open, with any settings.
    pub fn of(session: &Session) -> Option<FrontView> {
        let id = naming::library_entry(session)?.id;
        FrontView::ALL
            .into_iter()
            .find(|view| view.scenario_id() == id)
    }

    fn scenario_id(self) -> &'static str {
        match self {
            FrontView::OverTime => link::FRONT_PAGE_SCENARIO_ID,
            FrontView::StepByStep => "four-toggles",
        }
    }

    /// The query that opens this view with the four toggles as `settings` has them.
    pub fn link(self, settings: &Settings) -> String {
        let toggles = Toggle::ALL.map(|toggle| (toggle.name(), toggle.value(settings)));
        link::write(&View {
            content: Content::Library(self.scenario_id().to_owned()),
            settings: toggles.into_iter().collect(),
            // Story opens at its end anyway, and a playhead would turn it into Steps.
            playhead: (self == FrontView::OverTime).then_some(Playhead::End),
            ..View::default()
        })
    }

    pub fn label(self, text: &Text) -> String {
        match self {
            FrontView::OverTime => say!(text, FrontOverTime),
            FrontView::StepByStep => say!(text, FrontStepByStep),
        }
    }

    /// Describes the scenario's sends and failures.
    pub fn setup(self, text: &Text) -> String {
        let sends = match self {
            FrontView::OverTime => say!(text, FrontTraffic),
            FrontView::StepByStep => say!(text, FrontThreeRecords),
        };
        text.sentences([sends, say!(text, FrontSetup)])
    }
}

/// A view's initial run, and the record loss that the reader has to prevent.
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
    /// A record that the initial run loses is still lost. The listed records are now lost too.
    StillLost(Vec<u64>),
    /// The settings prevent the initial run's record loss, but make the listed results worse.
    SolvedWithDrawbacks(Vec<ChangeCost>),
    /// The settings prevent the initial run's record loss, and make no other result worse.
    Solved,
}

impl Puzzle {
    /// The puzzle of `view`. It reuses the run of `session` if that is the initial one, as it is
    /// when the page loads.
    pub fn new(view: FrontView, session: &Session) -> Puzzle {
        let id = view.scenario_id();
        let start = if library::find(id).is_some_and(|entry| *entry.text == **session.text()) {
            session.result().clone()
        } else {
            Session::new(id).result().clone()
        };
        let loss = Problem::Loss(start.answer().data.lost_records().to_vec());
        Puzzle { start, loss }
    }

    /// Says in one sentence, which names no setting, why the initial run loses its records. `None`
    /// unless a broker from outside the ISR was elected instead of one that had them.
    pub fn explain_loss(&self, text: &Text) -> Option<String> {
        let [
            Finding::UncleanLoss { broker, .. },
            Finding::PassedOver { records, exclusion },
            ..,
        ] = &self.start.answer().reasons[..]
        else {
            return None;
        };
        let records = Arg::RecordList(records);
        Some(say!(
            text,
            PuzzleCause,
            records,
            broker = *broker,
            other = exclusion.broker
        ))
    }

    /// Compares `attempt`, a run of the puzzle's script with the reader's settings, with the
    /// initial run.
    pub fn judge(&self, attempt: &RunResult) -> PuzzleState {
        if self.start.script.settings() == attempt.script.settings() {
            return PuzzleState::Untouched;
        }

        let lost = attempt.answer().data.lost_records();
        let (still_lost, newly_lost): (Vec<u64>, Vec<u64>) = lost
            .iter()
            .partition(|record| self.loss.records().contains(record));
        if !still_lost.is_empty() {
            return PuzzleState::StillLost(newly_lost);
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
            PuzzleState::StillLost(more) if more.is_empty() => say!(text, PuzzleStillLost, records),
            PuzzleState::StillLost(more) => {
                say!(text, PuzzleMoreLost, records, list = Arg::RecordList(more))
            }
            PuzzleState::SolvedWithDrawbacks(costs) => text.sentences([
                prevention::describe_gain_and_costs(text, &self.loss, shown_costs(costs)),
                say!(text, PuzzleAgain, records),
            ]),
            PuzzleState::Solved => say!(text, PuzzleSolved, records),
        }
    }
}

/// The main costs, and every outage that grew, because the tiles beside the reply show each one.
fn shown_costs(costs: &[ChangeCost]) -> Vec<&ChangeCost> {
    let main = main_costs(costs);
    let is_shown = |cost: &&ChangeCost| {
        main.contains(cost) || matches!(cost, ChangeCost::Slower(_, Slowdown::Outage { .. }))
    };
    costs.iter().filter(is_shown).collect()
}

#[cfg(test)]
mod tests;
