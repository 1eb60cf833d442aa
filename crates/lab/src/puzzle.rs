//! The front page's puzzle: find settings that prevent the loss of records without making another
//! result worse.
//!
//! Its sentences are written for one scenario. The tests check them against the run of every
//! combination of the four toggles, and [`Puzzle`] makes no other run.
//!
//! The front page has its own binary. To keep that small, this module uses neither a `Session` nor
//! [`link::read`].

pub mod stage;

use std::sync::Arc;

use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::Script;
use highwater_diagram::charts::Charts;
use highwater_diagram::part::Parts;
use highwater_diagram::view::{Source, TimelineOptions, TimelineView};
use highwater_i18n::{Locale, Text, prevention, say};
use highwater_summary::answer::Data;
use highwater_summary::prevention::{ChangeCost, Problem, main_costs};
use highwater_summary::trial::SettingsChange;

use crate::link::{self, Content, FRONT_PAGE_SCENARIO_ID, Playhead, View, query};
use crate::session::{RunResult, library};
use crate::toggle::Toggle;

/// The built-in scenario that has the puzzle's failures with three records.
const STORY_SCENARIO_ID: &str = "four-toggles";

/// The query that opens the same failures with three records at the start of Story, with the four
/// toggles as `settings` has them.
pub fn story_link(settings: &Settings, locale: Locale) -> String {
    link::write(&View {
        playhead: Some(Playhead::At(0, 0)),
        tab: Some(link::Tab::Timeline(TimelineView::Story)),
        ..view_with_toggles(STORY_SCENARIO_ID, settings, locale)
    })
}

/// The query that opens the puzzle's own run in the lab, with the four toggles as `settings` has
/// them.
pub fn lab_link(settings: &Settings, locale: Locale) -> String {
    link::write(&View {
        playhead: Some(Playhead::End),
        // The front page's address names no view. A browser may treat a link to the same address
        // as a reload, which would stay on the front page.
        tab: Some(link::Tab::Timeline(TimelineView::Charts)),
        ..view_with_toggles(FRONT_PAGE_SCENARIO_ID, settings, locale)
    })
}

/// Like [`lab_link`], but without a view, which would also apply to the next script that is opened.
pub fn plain_lab_link(settings: &Settings, locale: Locale) -> String {
    link::write(&view_with_toggles(FRONT_PAGE_SCENARIO_ID, settings, locale))
}

fn view_with_toggles(scenario_id: &str, settings: &Settings, locale: Locale) -> View {
    View {
        content: Content::Library(scenario_id.to_owned()),
        settings: toggle_values(settings),
        language: Some(locale.folder().to_owned()),
        ..View::default()
    }
}

/// The values that `settings` has for the four toggles.
pub fn toggle_values(settings: &Settings) -> SettingsChange {
    Toggle::ALL
        .into_iter()
        .map(|toggle| (toggle.name(), toggle.value(settings)))
        .collect()
}

/// The three charts of a whole run.
pub fn charts(text: &Text, result: &RunResult) -> Charts {
    let source = Source {
        run: &result.run,
        index: result.index(),
        timeline: &result.timeline(None),
        name: String::new(),
    };
    let options = TimelineOptions {
        panels: Parts::ALL,
        ..TimelineOptions::default()
    };
    Charts::new(&[source], &options, text)
}

/// The initial run, and the record loss that the reader has to prevent.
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
    /// Records of the initial run's loss are still lost, and `more` others with them.
    StillLost { more: usize },
    /// The records of the initial run's loss are kept, but later ones are lost.
    OthersLost,
    /// No record is lost, but the listed results are worse.
    SolvedWithDrawbacks(Vec<ChangeCost>),
    /// No record is lost, and no other result is worse.
    Solved,
}

/// The words of the front page's answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reply {
    pub state: PuzzleState,
    /// One sentence with the number of lost records.
    pub headline: String,
    /// The reason for the initial loss, or the result of the reader's change. After a change that
    /// does not solve the puzzle it names no setting, so that it does not give the solution away.
    pub explanation: String,
}

impl Default for Puzzle {
    fn default() -> Puzzle {
        let entry = library::find(FRONT_PAGE_SCENARIO_ID);
        let script = entry.and_then(|entry| Script::parse(entry.text).ok());
        let start = RunResult::of_script(script.unwrap_or_default());
        let loss = Problem::Loss(start.answer().data.lost_records().to_vec());
        Puzzle { start, loss }
    }
}

impl Puzzle {
    /// The run with the toggles of an [`address`](Puzzle::address). Ignores every other parameter,
    /// and a value that its toggle does not offer.
    pub fn open(&self, address: &str) -> Arc<RunResult> {
        let parameters = query::parameters(address);
        self.run_with(|toggle| {
            let mut parameters = parameters.iter();
            let own = parameters.find(|it| Toggle::from_name(&it.name) == Some(toggle))?;
            Some(own.value.clone())
        })
    }

    /// The run that follows `attempt` when the reader sets one toggle to `value`.
    pub fn flip(&self, attempt: &RunResult, flipped: Toggle, value: &str) -> Arc<RunResult> {
        self.run_with(|toggle| {
            Some(if toggle == flipped {
                value.to_owned()
            } else {
                toggle.value(attempt.script.settings())
            })
        })
    }

    /// The query of the front page at `attempt`. It is a link to that run, so anyone else who opens
    /// it gets the lab.
    pub fn address(&self, attempt: &RunResult, locale: Locale) -> String {
        link::write(&View {
            content: Content::Library(FRONT_PAGE_SCENARIO_ID.to_owned()),
            settings: self.change_to(|toggle| Some(toggle.value(attempt.script.settings()))),
            playhead: Some(Playhead::End),
            language: Some(locale.tag().to_owned()),
            ..View::default()
        })
    }

    fn run_with(&self, value_of: impl Fn(Toggle) -> Option<String>) -> Arc<RunResult> {
        let change = self.change_to(value_of);
        match change.try_apply(&self.start.script) {
            Ok(script) if !change.is_empty() => RunResult::of_script(script),
            _ => self.start.clone(),
        }
    }

    /// The values that the toggles offer and the initial run does not have.
    fn change_to(&self, value_of: impl Fn(Toggle) -> Option<String>) -> SettingsChange {
        let initial = self.start.script.settings();
        let changed = |toggle: Toggle| {
            let value = value_of(toggle)?;
            let is_new = value != toggle.value(initial) && toggle.values(initial).contains(&value);
            is_new.then(|| (toggle.name(), value))
        };
        Toggle::ALL.into_iter().filter_map(changed).collect()
    }

    /// The reply to `attempt`, a run of the puzzle's script with the reader's settings.
    pub fn reply(&self, text: &Text, attempt: &RunResult) -> Reply {
        let state = self.judge(attempt);

        let mut headline = count_lost_records(text, &attempt.answer().data);
        if state == PuzzleState::Untouched {
            headline = say!(text, PuzzleYes, sentence = headline);
        }

        let explanation = match &state {
            PuzzleState::Untouched => say!(text, PuzzleReason),
            PuzzleState::StillLost { more } => {
                say!(text, PuzzleMoreLost, n = self.loss.records().len(), more)
            }
            PuzzleState::OthersLost => say!(text, PuzzleOthersLost, n = self.loss.records().len()),
            PuzzleState::SolvedWithDrawbacks(costs) => text.sentences([
                prevention::describe_costs(text, shown_costs(costs)),
                say!(text, PuzzleAgain),
            ]),
            PuzzleState::Solved => say!(text, PuzzleSolved),
        };

        Reply {
            state,
            headline,
            explanation,
        }
    }

    fn judge(&self, attempt: &RunResult) -> PuzzleState {
        if self.start.script.settings() == attempt.script.settings() {
            return PuzzleState::Untouched;
        }

        let lost = attempt.answer().data.lost_records();
        let is_new = |record: &&u64| !self.loss.records().contains(record);
        let more = lost.iter().filter(is_new).count();
        if more < lost.len() {
            return PuzzleState::StillLost { more };
        }
        if more > 0 {
            return PuzzleState::OthersLost;
        }

        let runs = [self.start.analyzed(), attempt.analyzed()];
        let costs = self.loss.prevention_costs(runs);
        if costs.is_empty() {
            PuzzleState::Solved
        } else {
            PuzzleState::SolvedWithDrawbacks(costs)
        }
    }
}

fn count_lost_records(text: &Text, data: &Data) -> String {
    let n = data.lost_records().len();
    match data {
        Data::Lost { unacknowledged, .. } if unacknowledged.is_empty() => {
            say!(text, PuzzleAckedLost, n)
        }
        _ => say!(text, PuzzleLost, n),
    }
}

/// The first two of the main costs, which fit in the room of the reply. Those that list
/// records are left out, because the front page introduces no record names. They arise only with
/// `acks=0`, which has other costs.
fn shown_costs(costs: &[ChangeCost]) -> impl Iterator<Item = &ChangeCost> {
    main_costs(costs)
        .into_iter()
        .filter(|cost| cost.failed_records().is_empty())
        .take(2)
}

#[cfg(test)]
mod tests;
