//! The parts of a link that reopen the last flip, and live play paused at the same instant.

use std::sync::Arc;

use highwater_summary::trial::SettingsChange;

use super::editing::rewrite;
use super::flip::BeforeFlip;
use super::playback::player::Mode;
use super::state::Session;
use crate::link::{Link, Playhead, View, v1, widget};
use crate::toggle::Toggle;

impl Session {
    /// A copy that shows the whole run at the same playhead, as a figure or a picture does.
    pub fn whole_run(&self) -> Session {
        let mut session = self.clone();
        session.leave_live_play();
        session
    }

    pub(super) fn leave_live_play(&mut self) {
        self.before_flip = None;
        if self.is_live() {
            self.player.reset(true);
        }
    }

    /// Adds the last flip to a link's `view`, and during live play the present.
    pub(super) fn encode_live_play(&self, view: &mut View) {
        view.before_flip = self.before_flip.as_ref().and_then(|flip| {
            let toggle = flip.toggle?;
            Some((toggle, toggle.value(flip.result.script.settings())))
        });

        let Some(now) = self.present() else {
            return;
        };

        view.playhead = Some(Playhead::At(now.at.0, now.position));
        view.is_live = true;
        view.record = self.selected().map(Some);
    }

    /// Pauses live play at the link's playhead, or else at the start, if the link asks for that.
    /// Call it once the rest of the link's view has been applied.
    pub(super) fn apply_link_live_play(&mut self, read: &mut Link) {
        let flip = read.view.before_flip.take();
        self.before_flip =
            flip.and_then(|(toggle, value)| self.run_before_flip(read, toggle, value));

        if !read.view.is_live {
            return;
        }
        if !self.plays_live() {
            return read.refuse("live", "on", widget::TRAFFIC_STEP, None);
        }

        let playhead = read.view.playhead.map_or(self.begin(), |_| self.playhead);
        if playhead.at < self.live_end() {
            self.playhead = playhead;
            self.player.reset(true);
            self.player.mode = Mode::Live;
            self.is_selection_chosen = read.view.record == Some(self.selected);
        }
    }

    /// Runs the script with the `value` that `toggle` had before its flip.
    fn run_before_flip(
        &mut self,
        read: &mut Link,
        toggle: Toggle,
        value: String,
    ) -> Option<BeforeFlip> {
        let name = v1::before_flip_name(toggle);
        let script = match SettingsChange::of(toggle.name(), &value).try_apply(&self.result.script)
        {
            Ok(script) => script,
            Err(invalid) => {
                let error = invalid.into_iter().next()?.error;
                read.refuse(&name, &value, error.expected, error.instead);
                return None;
            }
        };
        // In a comparison, the tiles already have a second value.
        if self.compared.is_some() {
            return None;
        }

        Some(BeforeFlip {
            toggle: Some(toggle),
            text: Arc::from(rewrite::with_settings(&self.text, &script)),
            result: self.cache.get_or_run(&script),
        })
    }
}
