//! The undo and redo history of a session's edits.

use std::sync::Arc;

use highwater_core::scenario::value::Scenario;
use highwater_summary::trial::SettingsChange;

use crate::session::Origin;

/// The state that undo restores.
#[derive(Clone, Debug, PartialEq)]
pub struct UndoPoint {
    /// The text in the editor, which may be invalid.
    pub text: Arc<str>,
    /// The last valid scenario, which runs if `text` is invalid.
    pub scenario: Arc<Scenario>,
    /// The built-in scenario or recording that the script came from.
    pub origin: Origin,
    /// See [`Session::script_id`](crate::session::Session::script_id).
    pub script_id: u64,
    /// The settings that run B overrides, during a comparison.
    pub overrides: Option<Arc<SettingsChange>>,
    /// See [`Session::set_extends_traffic`](crate::session::Session::set_extends_traffic).
    pub extends_traffic: bool,
}

/// The limit on script text in the undo stack, in bytes. The newest entry is kept even if it is
/// larger.
const MAX_BYTES: usize = 16 << 20;
/// The maximum number of undo steps.
const MAX_EDITS: usize = 500;

/// The undo and redo stacks.
#[derive(Clone, Debug, Default)]
pub struct History {
    past: Vec<UndoPoint>,
    future: Vec<UndoPoint>,
    /// Whether the user is still typing, so that the next keystroke joins the last edit instead of
    /// adding an undo point.
    pub(in crate::session) is_typing: bool,
    revision: u64,
}

impl History {
    /// Pushes the state before an edit onto the undo stack, dropping the oldest entries if it is
    /// full. Clears the redo stack.
    pub fn push_undo_point(&mut self, before: UndoPoint) {
        self.future.clear();
        self.is_typing = false;
        self.revision += 1;
        self.past.push(before);

        let mut bytes: usize = self.past.iter().map(|one| one.text.len()).sum();
        while self.past.len() > MAX_EDITS || (bytes > MAX_BYTES && self.past.len() > 1) {
            bytes = bytes.saturating_sub(self.past.remove(0).text.len());
        }
    }

    /// Returns the state before the last edit, and saves `now` for a redo.
    pub fn undo(&mut self, now: UndoPoint) -> Option<UndoPoint> {
        self.is_typing = false;
        let before = self.past.pop()?;
        self.future.push(now);
        self.revision += 1;
        Some(before)
    }

    /// Returns the state after the last undone edit, and saves `now` for an undo.
    pub fn redo(&mut self, now: UndoPoint) -> Option<UndoPoint> {
        self.is_typing = false;
        let after = self.future.pop()?;
        self.past.push(now);
        self.revision += 1;
        Some(after)
    }

    /// A counter that advances with each new undo point, undo and redo. Consecutive keystrokes
    /// advance it only once.
    pub fn revision(&self) -> u64 {
        self.revision
    }

    pub fn can_undo(&self) -> bool {
        !self.past.is_empty()
    }

    pub fn can_redo(&self) -> bool {
        !self.future.is_empty()
    }
}
