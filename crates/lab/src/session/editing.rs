//! Edits the settings and the text of a session's script.

pub mod comments;
mod free_play;
pub mod history;
mod keep_sending;
pub mod lines;
pub mod rewrite;
mod statements;

use std::sync::Arc;

use highwater_core::scenario::Script;
use highwater_core::sim::Instant;
use highwater_summary::trial::{InvalidSetting, SettingsChange, config_steps};

use super::flip::BeforeFlip;
use super::naming;
use super::run_result::RunResult;
use super::state::{CommandError, Session};
use crate::link::published;
use crate::toggle::Toggle;

impl Session {
    /// Changes the settings of run A, and rewrites the script's text to match.
    pub(super) fn change_settings(&mut self, change: &SettingsChange) {
        let before = self.last_valid_script();
        let entry = naming::unedited_library_entry(self);
        // A built-in scenario keeps the values that published links to it rely on.
        let applied = match entry {
            Some(_) => published::with_kept_values(&before, change).try_apply(&before),
            None => change.try_apply(&before),
        };
        let script = match applied {
            Ok(script) => script,
            Err(invalid) => return self.reject_settings(invalid),
        };
        if self.result.is_run_of(&script) && self.errors.is_empty() {
            self.error = None;
            return;
        }

        self.begin_edit();
        if !self.errors.is_empty() {
            // The script is invalid, so apply the change both to its text and to the last valid
            // scenario.
            self.parse_and_load_script(lines::with_settings(&self.text, change).into());
            if !self.errors.is_empty() {
                self.run_script(script);
            }
            return;
        }

        let text = Arc::<str>::from(match entry {
            Some(entry) => entry.script(&script),
            None => rewrite::with_settings(&self.text, &script),
        });
        // The new settings can make steps invalid, for example by removing a broker that they
        // mention.
        let Ok(script) = Script::parse(&text) else {
            self.parse_and_load_script(text);
            return self.run_valid_lines();
        };
        self.load_changed_settings(script, text, Toggle::changed_by(change));
    }

    pub(super) fn change_settings_and_steps(&mut self, change: &SettingsChange) {
        let edited = config_steps::rewrite(&self.text, change).and_then(|text| {
            let wanted = change.apply(&Script::parse(&text).ok()?)?;
            let text = rewrite::with_settings(&text, &wanted);
            Some((Script::parse(&text).ok()?, text))
        });
        let Some((script, text)) = edited else {
            self.error = Some(CommandError::InvalidScript);
            return;
        };

        self.begin_edit();
        self.load_changed_settings(script, text.into(), None);
    }

    pub(super) fn reject_settings(&mut self, invalid: Vec<InvalidSetting>) {
        let first = invalid.into_iter().next();
        self.error = first.map(
            |InvalidSetting { name, value, error }| CommandError::Setting { name, value, error },
        );
    }

    /// Runs a script whose settings have changed, and keeps the previous run for the
    /// [reply](Session::flip_reply). `toggle` is the changed setting, if it is a [`Toggle`].
    fn load_changed_settings(&mut self, script: Script, text: Arc<str>, toggle: Option<Toggle>) {
        let before = self.result.clone();
        let playhead = self.playhead;
        // In a comparison, the tiles already have a second value.
        if self.compared.is_none() {
            self.before_flip = Some(BeforeFlip {
                toggle,
                text: self.text.clone(),
                result: before.clone(),
            });
        }
        self.load_script(script, text);
        self.move_to_matching_scene(&before, playhead);
    }

    /// Keeps the user's place after a rerun has shifted the timing: a playhead that the user left
    /// in, say, the scene of a crash stays in that scene. `playhead` is the position in the old
    /// run, `before`.
    fn move_to_matching_scene(&mut self, before: &RunResult, playhead: Instant) {
        let keeps_time = self.player.playing || self.is_live();
        if keeps_time || !self.player.positioned || !self.moves_by_scene() {
            return;
        }

        // Match scenes by their position in the script, which a change of timing does not move.
        let scenes = &self.result.scenes;
        let place = before
            .scenes
            .script_positions()
            .nth(before.scenes.index_at(playhead));
        let earlier = scenes
            .script_positions()
            .take_while(|other| Some(*other) <= place);
        let index = earlier.count().saturating_sub(1);

        let (previous_end, next_end) = before.scenes.ends_around(playhead);
        let target = if next_end.is_none() {
            self.end()
        } else if previous_end != Some(playhead) && scenes.index_at(playhead) == index {
            // The playhead was inside a scene, and still is in the matching one.
            playhead
        } else {
            scenes.all()[index].end
        };
        self.playhead = self.clamp_to_playback_range(target);
    }

    pub(super) fn edit_text(&mut self, text: &str) {
        if *self.text == *text {
            return;
        }

        // Consecutive keystrokes share one undo point.
        if self.history.is_typing {
            self.error = None;
        } else {
            self.begin_edit();
        }
        self.history.is_typing = true;
        self.axes.reset();
        // Playback must not overwrite a duration that the user has typed.
        self.extends_traffic = false;
        self.parse_and_load_script(Arc::from(text));
    }
}
