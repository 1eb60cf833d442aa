//! The session's data and accessors.

use highwater_core::kafka::map::Set;
use std::sync::Arc;

use highwater_core::kafka::ids::{EventId, Millis};
use highwater_core::scenario::error::{ScriptError, SettingError};
use highwater_core::scenario::{Scenario, Script};
use highwater_core::sim::Instant;

use super::axes::Axes;
use super::compared_run::ComparedRun;
use super::editing::history::{History, UndoPoint};
use super::flip::BeforeFlip;
use super::library;
use super::link::Opened;
use super::matrix::Matrix;
use super::playback::player::{Player, Window};
use super::run_cache::RunCache;
use super::run_result::RunResult;
use super::widget::Prompt;
use crate::link::Tab;
use crate::recording::Recording;
use highwater_diagram::clock::Clock;
use highwater_diagram::view::TimelineView;
use highwater_i18n::mistake::{expected, mistake, with_suggestion};
use highwater_i18n::{Text, say};

/// The built-in scenario or recording that was opened last. Edits of the script do not change it.
#[derive(Clone, Debug, PartialEq)]
pub enum Origin {
    /// A library scenario, by its id.
    Library(&'static str),
    /// A recording of a real cluster.
    Recording(Arc<Recording>),
}

/// Why a command was rejected. The session keeps the error until the next edit, undo or redo, or
/// until the user closes it.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum CommandError {
    /// A setting has an invalid value.
    #[error("invalid value {value:?} for {name}")]
    Setting {
        /// The setting's name or alias, as the command gave it.
        name: String,
        /// The rejected value, in script syntax.
        value: String,
        /// The expected values, and any suggested correction.
        error: SettingError,
    },
    /// An added step would make the script invalid.
    #[error("invalid step")]
    Step(ScriptError),
    /// The command needs a valid script, but the editor's text has errors or the requested settings
    /// cannot be applied.
    #[error("the script is invalid")]
    InvalidScript,
    /// A recorded trace could not be read.
    #[error("invalid recording: {0}")]
    Recording(String),
}

impl CommandError {
    pub fn message(&self, text: &Text) -> String {
        match self {
            CommandError::Setting { name, error, .. } => {
                let expected = expected(text, &error.expected);
                let message = say!(
                    text,
                    SettingInvalid,
                    name = *name,
                    found = error.found,
                    expected
                );
                with_suggestion(text, message, error.instead.as_deref())
            }
            CommandError::Step(error) => mistake(text, error),
            CommandError::InvalidScript => say!(text, ScriptLocked),
            CommandError::Recording(reason) => say!(text, MenuFailed, reason = *reason),
        }
    }
}

/// An open scenario and the state of its view.
///
/// Every [`Command`](super::Command) keeps these invariants:
///
/// - `text` is the source of truth, and `errors` are its parse errors. If there are none, `result`
///   is the run of `text`. Otherwise `result` is the run of the last valid script or of the text's
///   valid lines, so the views always have a run.
/// - `scenario` is the scenario that `result` ran.
/// - `compared` and `matrix` derive from `result.script`. Only `run_script` replaces `result`, and
///   it updates them.
/// - A command that changes `text`, `origin` or B's settings first calls `begin_edit`, which
///   records the undo point. Traffic that extends itself is the one exception.
/// - `playhead` is within run A or B, and never past `until`.
#[derive(Clone, Debug)]
pub struct Session {
    pub(super) origin: Origin,
    /// Changes when another script is opened, but not when this one is edited.
    pub(super) script_id: u64,
    pub(super) text: Arc<str>,
    pub(super) errors: Arc<Vec<ScriptError>>,
    pub(super) scenario: Arc<Scenario>,
    /// Run A.
    pub(super) result: Arc<RunResult>,
    pub(super) cache: RunCache,
    /// Run B, during a comparison.
    pub(super) compared: Option<Arc<ComparedRun>>,
    /// The outcomes under every combination of the four toggles, while their table is shown.
    pub(super) matrix: Option<Matrix>,
    /// Set while the last edit is a change of settings.
    pub(super) before_flip: Option<BeforeFlip>,
    pub(super) axes: Axes,
    /// Whether playback moves by event, because a scene is expanded or a lesson asks for it.
    pub(super) plays_by_event: bool,
    pub(super) history: History,
    /// Why a command was rejected.
    pub(super) error: Option<CommandError>,
    pub(super) player: Player,
    /// False in a lesson step or a challenge, where traffic does not change how a script plays.
    pub(super) allows_live_play: bool,
    /// Whether Charts opens at the key entry, as in the lab. Published figures keep their moment.
    pub(super) opens_at_key_entry: bool,
    /// See [`Session::set_extends_traffic`].
    pub(super) extends_traffic: bool,
    pub(super) playhead: Instant,
    /// The number of the highlighted record.
    pub(super) selected: Option<u64>,
    /// Whether the user selected that record.
    pub(super) is_selection_chosen: bool,
    /// The start times of the expanded idle periods.
    pub(super) unfolded: Set<Millis>,
    /// The playback slider's time scale, on which idle periods are collapsed.
    pub(super) clock: Arc<Clock>,
    /// The link that opened the session, with its errors.
    pub(super) opened: Option<Arc<Opened>>,
    /// The part of the run that a widget shows.
    pub(super) window: Window,
    /// A widget's prediction question, until it is answered.
    pub(super) question: Option<Prompt>,
    /// The last instant that the views may show while a question is open.
    pub(super) until: Option<Instant>,
    /// Whether the Messages view also draws idle polling, which it otherwise collapses.
    pub idle: bool,
    /// The tab that the user chose. `None` means the run's [default](TimelineView::for_run).
    pub tab: Option<Tab>,
}

impl Default for Session {
    fn default() -> Session {
        Session::new(library::DEFAULT_ID)
    }
}

impl Session {
    /// Opens a library scenario, or the default one for an unknown id.
    pub fn new(id: &str) -> Session {
        let entry = library::find(id).unwrap_or_else(library::default_entry);
        Session::with_script(entry.id, entry.text)
    }

    /// Opens a script with an empty undo history.
    pub fn of_script(text: &str) -> Session {
        Session::with_script(library::DEFAULT_ID, text)
    }

    /// Opens a script whose origin is the library entry `id`.
    pub(super) fn with_script(id: &'static str, text: &str) -> Session {
        let (script, errors) = match Script::parse(text) {
            Ok(script) => (script, Vec::new()),
            Err(errors) => (Script::default(), errors),
        };
        let mut cache = RunCache::default();
        let result = cache.get_or_run(&script);
        let unfolded = Set::new();

        let mut session = Session {
            origin: Origin::Library(id),
            script_id: 0,
            text: Arc::from(text),
            errors: Arc::new(errors),
            scenario: Arc::new(script.into()),
            clock: Arc::new(Clock::new(&[&result.run], &unfolded)),
            result,
            cache,
            compared: None,
            matrix: None,
            before_flip: None,
            axes: Axes::default(),
            plays_by_event: false,
            history: History::default(),
            error: None,
            player: Player::default(),
            allows_live_play: true,
            opens_at_key_entry: false,
            extends_traffic: false,
            playhead: Instant::default(),
            selected: None,
            is_selection_chosen: false,
            unfolded,
            opened: None,
            window: Window::default(),
            question: None,
            until: None,
            idle: false,
            tab: None,
        };
        session.focus_on_outcome();
        session
    }

    /// The built-in scenario or recording that was opened last. The script may have been edited or
    /// replaced since.
    pub fn origin(&self) -> &Origin {
        &self.origin
    }

    /// Identifies the open script within this session. Edits keep the id, opening another script
    /// changes it, and undo restores it.
    pub fn script_id(&self) -> u64 {
        self.script_id
    }

    /// The open recording of a real cluster. `None` if there is none or the user has edited its
    /// script.
    pub fn recording(&self) -> Option<&Arc<Recording>> {
        match &self.origin {
            Origin::Recording(recorded) if *self.text == *recorded.text => Some(recorded),
            _ => None,
        }
    }

    /// The text in the editor, which may be invalid.
    pub fn text(&self) -> &Arc<str> {
        &self.text
    }

    /// The parse errors in the editor's text.
    pub fn errors(&self) -> &Arc<Vec<ScriptError>> {
        &self.errors
    }

    /// The scenario of run A. If the editor's text is invalid, this is the last valid scenario or
    /// the text's valid lines.
    pub fn scenario(&self) -> &Arc<Scenario> {
        &self.scenario
    }

    /// Parses the editor's text. If it is invalid, returns the last valid script.
    pub(super) fn last_valid_script(&self) -> Script {
        Script::parse(&self.text).unwrap_or_else(|_| self.result.script.clone())
    }

    /// The run of the last valid scenario.
    pub fn result(&self) -> &Arc<RunResult> {
        &self.result
    }

    /// The outcomes under every combination of the four main settings. `None` unless their table is
    /// shown.
    pub fn matrix(&self) -> Option<&Matrix> {
        self.matrix.as_ref()
    }

    pub fn error(&self) -> Option<&CommandError> {
        self.error.as_ref()
    }

    /// The instant of the run that the views show.
    pub fn playhead(&self) -> Instant {
        self.playhead
    }

    /// The last significant event at or before the playhead.
    pub fn event_id(&self) -> Option<EventId> {
        self.result.moments.at(self.playhead).map(|(_, id)| id)
    }

    pub fn playing(&self) -> bool {
        self.player.playing
    }

    /// The number of the record that the views highlight: 1 for m1.
    pub fn selected(&self) -> Option<u64> {
        // The default selection is a lost record, which live play must not point out early.
        if self.is_live() && !self.is_selection_chosen {
            return None;
        }
        self.selected
    }

    /// The selected record, unless it is only the default.
    pub fn chosen_record(&self) -> Option<u64> {
        self.selected.filter(|_| self.is_selection_chosen)
    }

    /// The start times of the idle periods that the user has expanded.
    pub fn unfolded(&self) -> &Set<Millis> {
        &self.unfolded
    }

    /// The playback slider's time scale.
    pub fn clock(&self) -> &Arc<Clock> {
        &self.clock
    }

    /// A counter that advances with each undoable edit, undo and redo.
    pub fn revision(&self) -> u64 {
        self.history.revision()
    }

    pub fn can_undo(&self) -> bool {
        self.history.can_undo()
    }

    pub fn can_redo(&self) -> bool {
        self.history.can_redo()
    }

    /// The part of the state that undo restores.
    pub fn undo_point(&self) -> UndoPoint {
        UndoPoint {
            text: self.text.clone(),
            scenario: self.scenario.clone(),
            origin: self.origin.clone(),
            script_id: self.script_id,
            overrides: self.overrides(),
            extends_traffic: self.extends_traffic,
        }
    }

    /// Resets the selection and the playhead to their defaults.
    pub fn focus_on_outcome(&mut self) {
        self.selected = self.default_selection();
        self.is_selection_chosen = false;
        self.playhead = self.default_playhead();
    }

    /// Moves the playhead to its default, but keeps a position that the user, a link or playback
    /// chose.
    pub(super) fn reset_playhead_unless_placed(&mut self) {
        if !self.player.positioned {
            self.playhead = self.clamp_to_playback_range(self.default_playhead());
        }
    }

    pub(super) fn shows_story(&self) -> bool {
        self.tab != Some(Tab::Messages) && super::views::timeline_view(self) == TimelineView::Story
    }

    /// The record that is selected initially: the first lost one, preferring acknowledged ones.
    pub(super) fn default_selection(&self) -> Option<u64> {
        let verdict = &self.result.verdict;
        let lost = verdict.acknowledged_lost().chain(verdict.lost()).next()?;
        Some(lost.record)
    }
}
