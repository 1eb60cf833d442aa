//! What the page holds, and the questions that its parts ask.

use highwater_core::kafka::map::Set;
use std::sync::Arc;

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{EventId, Millis};
use highwater_core::scenario::error::{ScriptError, SettingError};
use highwater_core::scenario::value::Scenario;
use highwater_core::sim::{Instant, Run};

use super::comparison::ComparedRun;
use super::history::{History, Snapshot};
use super::library;
use super::link::Opened;
use super::matrix::Matrix;
use super::moments::after;
use super::player::Player;
use super::run_cache::RunCache;
use super::run_result::RunResult;
use super::widget::{Prompt, Window};
use crate::explain::NoEffect;
use crate::recording::Recording;
use highwater_diagram::clock::{Clock, Scale};
use highwater_diagram::shape::px;
use highwater_diagram::view::Panel;
use highwater_i18n::mistake::{expected, mistake, with_instead};
use highwater_i18n::{Text, say};

/// Where the open scenario came from.
#[derive(Clone, Debug, PartialEq)]
pub enum Origin {
    /// The library, by its id.
    Library(&'static str),
    /// A recording of a real cluster.
    Recording(Arc<Recording>),
}

/// Why the last command had no effect; gone with the next edit.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum CommandError {
    /// A setting cannot have that value.
    #[error("invalid value {value:?} for {name}")]
    Setting {
        /// Its name.
        name: String,
        /// The value that was given.
        value: String,
        /// Why.
        error: SettingError,
    },
    /// A step cannot do that.
    #[error("invalid step at index {step}")]
    Step {
        /// Its index.
        step: usize,
        /// What was written.
        action: String,
        /// Why.
        error: ScriptError,
    },
    /// The list of steps cannot be edited while the text has a mistake.
    #[error("the script is invalid")]
    InvalidScript,
    /// A recorded trace could not be read.
    #[error("invalid recording: {0}")]
    Recording(String),
}

impl CommandError {
    /// The error in the user's language.
    pub fn message(&self, text: &Text) -> String {
        match self {
            CommandError::Setting { name, error, .. } => {
                let expected = expected(text, &error.expected);
                let message = say!(
                    text,
                    SettingInvalid,
                    name = *name,
                    found = error.found,
                    expected = expected
                );
                with_instead(text, message, error.instead.as_deref())
            }
            CommandError::Step { error, .. } => mistake(text, error),
            CommandError::InvalidScript => say!(text, ScriptListLocked),
            CommandError::Recording(reason) => say!(text, MenuFailed, reason = *reason),
        }
    }
}

/// The state of the page.
#[derive(Clone, Debug)]
pub struct Session {
    pub(super) origin: Origin,
    pub(super) text: Arc<str>,
    pub(super) errors: Arc<Vec<ScriptError>>,
    pub(super) scenario: Arc<Scenario>,
    pub(super) result: Arc<RunResult>,
    pub(super) cache: RunCache,
    pub(super) compared: Option<Arc<ComparedRun>>,
    pub(super) matrix: Option<Matrix>,
    pub(super) no_effect: Option<NoEffect>,
    pub(super) history: History,
    pub(super) error: Option<CommandError>,
    pub(super) player: Player,
    pub(super) playhead: Instant,
    pub(super) selected: Option<u64>,
    pub(super) unfolded: Set<Millis>,
    pub(super) clock: Arc<Clock>,
    pub(super) panel: Panel,
    pub(super) width: u32,
    pub(super) touched: Option<usize>,
    pub(super) opened: Option<Arc<Opened>>,
    pub(super) window: Window,
    pub(super) question: Option<Prompt>,
    pub(super) until: Option<Instant>,
    /// Whether the messages stand where the timelines do.
    pub messages: bool,
}

/// The clock that the player and the scrubber go by: the picture's, with its usual folds.
pub(super) fn clock_of(
    result: &RunResult,
    other: Option<&RunResult>,
    unfolded: &Set<Millis>,
) -> Arc<Clock> {
    let scale = Scale {
        top: 0,
        fold: px(30),
    };
    let runs: Vec<&Run> = std::iter::once(result)
        .chain(other)
        .map(|r| &r.run)
        .collect();
    Arc::new(Clock::new(&runs, scale, unfolded))
}

impl Default for Session {
    fn default() -> Session {
        Session::new(library::FIRST)
    }
}

impl Session {
    /// The page with a scenario of the library open; with an unknown id it is the first.
    pub fn new(id: &str) -> Session {
        let entry = library::find(id).unwrap_or_else(library::first);
        let (scenario, errors) = match highwater_core::scenario::parse(entry.text) {
            Ok(scenario) => (scenario, Vec::new()),
            Err(errors) => (Scenario::default(), errors),
        };
        let mut cache = RunCache::default();
        let result = cache.result(&scenario);
        let unfolded = Set::new();
        let mut session = Session {
            origin: Origin::Library(entry.id),
            text: Arc::from(entry.text),
            errors: Arc::new(errors),
            scenario: Arc::new(scenario),
            clock: clock_of(&result, None, &unfolded),
            result,
            cache,
            compared: None,
            matrix: None,
            no_effect: None,
            history: History::default(),
            error: None,
            player: Player::default(),
            playhead: Instant::default(),
            selected: None,
            unfolded,
            panel: Panel::default(),
            width: 0,
            touched: None,
            opened: None,
            window: Window::default(),
            question: None,
            until: None,
            messages: false,
        };
        session.focus_on_outcome();
        session
    }

    /// Where the open scenario came from.
    pub fn origin(&self) -> &Origin {
        &self.origin
    }

    /// The recording that is open, while its script is unchanged.
    pub fn recording(&self) -> Option<&Arc<Recording>> {
        match &self.origin {
            Origin::Recording(recorded) if *self.text == *recorded.text => Some(recorded),
            _ => None,
        }
    }

    /// The text in the editor, right or wrong.
    pub fn text(&self) -> &Arc<str> {
        &self.text
    }

    /// What is wrong with the text; empty when it is what runs.
    pub fn errors(&self) -> &Arc<Vec<ScriptError>> {
        &self.errors
    }

    /// The last good scenario: the one that runs.
    pub fn scenario(&self) -> &Arc<Scenario> {
        &self.scenario
    }

    /// Its run.
    pub fn result(&self) -> &Arc<RunResult> {
        &self.result
    }

    /// Set when the last edit changed a toggle but not the outcome.
    pub fn no_effect(&self) -> Option<NoEffect> {
        self.no_effect
    }

    /// The outcome matrix, while it is shown.
    pub fn matrix(&self) -> Option<&Matrix> {
        self.matrix.as_ref()
    }

    /// Why the last command had no effect.
    pub fn error(&self) -> Option<&CommandError> {
        self.error.as_ref()
    }

    /// Where the playhead stands.
    pub fn playhead(&self) -> Instant {
        self.playhead
    }

    /// The event that the playhead stands on or has passed last.
    pub fn event(&self) -> Option<&Event> {
        self.result.event_at(self.playhead)
    }

    /// Its id.
    pub fn event_id(&self) -> Option<EventId> {
        self.result.moments.at(self.playhead).map(|(_, id)| id)
    }

    /// Whether it plays.
    pub fn playing(&self) -> bool {
        self.player.playing
    }

    /// The selected record.
    pub fn selected(&self) -> Option<u64> {
        self.selected
    }

    /// The pauses that are open.
    pub fn unfolded(&self) -> &Set<Millis> {
        &self.unfolded
    }

    /// The clock of the player and the scrubber.
    pub fn clock(&self) -> &Arc<Clock> {
        &self.clock
    }

    /// The open panel of a phone.
    pub fn panel(&self) -> Panel {
        self.panel
    }

    /// The room of the picture in px; 0 before it was measured.
    pub fn width(&self) -> u32 {
        self.width
    }

    /// The step that was added or moved last: the drag goes on with it.
    pub fn touched(&self) -> Option<usize> {
        self.touched
    }

    /// Two numbers that change with every edit that is undone by itself.
    pub fn edits(&self) -> (usize, usize) {
        self.history.edits()
    }

    /// Whether there is anything to undo.
    pub fn can_undo(&self) -> bool {
        self.history.can_undo()
    }

    /// Whether there is anything to do again.
    pub fn can_redo(&self) -> bool {
        self.history.can_redo()
    }

    /// What an edit changes, as it is now.
    pub fn snapshot(&self) -> Snapshot {
        Snapshot {
            text: self.text.clone(),
            scenario: self.scenario.clone(),
            origin: self.origin.clone(),
            overrides: self.compared.as_ref().map(|b| b.overrides.clone()),
        }
    }

    /// Selects the first record that is lost and puts the playhead where its proof begins; without a loss nothing is
    /// selected and the playhead stands at the last event.
    pub(super) fn focus_on_outcome(&mut self) {
        (self.selected, self.playhead) = self.answer();
    }

    /// The record that the answer is about, and where its proof begins.
    pub(super) fn answer(&self) -> (Option<u64>, Instant) {
        let verdict = &self.result.verdict;
        let lost = verdict.acknowledged_lost().chain(verdict.lost()).next();
        // What led up to it, such as a paused follower, comes before there is anything to see.
        let proof = verdict.chain.iter().filter_map(|id| self.result.event(*id));
        let mut proof = proof.filter(|e| !matches!(e.kind, EventKind::LinkChanged { .. }));
        let proof = proof.next().map(after);
        let last = self.result.moments.iter().next_back().map(|(at, _)| at);
        let playhead = self
            .first_difference_instant()
            .or(proof)
            .or(last)
            .unwrap_or_else(|| self.result.end());
        (lost.map(|record| record.record), playhead)
    }
}
