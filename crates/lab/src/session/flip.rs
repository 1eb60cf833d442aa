//! Compares the run after the flip of a toggle with the run before it, or run B with run A.

use std::sync::Arc;

use highwater_core::sim::Instant;
use highwater_i18n::{Text, say, warnings};
use highwater_summary::flip::Flip;

use super::run_result::RunResult;
use super::state::Session;
use crate::toggle::Toggle;

/// The script and the run with the toggle's previous value.
#[derive(Clone, Debug)]
pub(super) struct BeforeFlip {
    pub toggle: Toggle,
    pub text: Arc<str>,
    pub result: Arc<RunResult>,
}

/// Two runs of one script that differ in a toggle.
#[derive(Clone, Copy)]
struct FlippedRuns<'a> {
    toggle: Toggle,
    before: &'a RunResult,
    after: &'a RunResult,
}

impl Session {
    /// Whether the last edit was the flip of a toggle.
    pub fn has_flip(&self) -> bool {
        self.before_flip.is_some()
    }

    /// What the last flip changed, or in a comparison the one toggle that sets run B apart. During
    /// live play, it knows nothing after the playhead. `None` if the results are alike.
    pub fn flip(&self) -> Option<Flip> {
        self.flip_until(self.present())
    }

    /// The same up to `now`, or else for the whole runs.
    pub(super) fn flip_until(&self, now: Option<Instant>) -> Option<Flip> {
        let FlippedRuns { before, after, .. } = self.flipped_runs()?;
        Flip::new(&before.known_until(now)?, &after.known_until(now)?)
    }

    /// The sentences that explain [`Session::flip`]. Empty if there is none.
    pub fn flip_reply(&self, text: &Text) -> Vec<String> {
        let (Some(runs), Some(flip)) = (self.flipped_runs(), self.flip()) else {
            return Vec::new();
        };
        let settings = runs.after.script.settings();
        let setting = runs.toggle.describe_in_sentence(text, settings);

        let mut reply = highwater_i18n::flip::describe(text, &flip, &setting, settings.acks);
        if warnings::is_rejected(&runs.after.script) {
            reply.insert(0, say!(text, FlipRejected));
        }
        reply
    }

    fn flipped_runs(&self) -> Option<FlippedRuns<'_>> {
        // The runs of a script with errors lack its invalid lines.
        if !self.errors.is_empty() {
            return None;
        }
        let own = &*self.result;
        let (toggle, before, after) = match self.compared() {
            Some(b) => (b.only_toggle?, own, &*b.result),
            None => {
                let flip = self.before_flip.as_ref()?;
                (flip.toggle, &*flip.result, own)
            }
        };
        Some(FlippedRuns {
            toggle,
            before,
            after,
        })
    }
}
