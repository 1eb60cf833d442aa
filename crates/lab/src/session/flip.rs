//! Compares the run after a change of settings with the run before it, or run B with run A.

use std::sync::Arc;

use highwater_i18n::{Text, say, warnings};
use highwater_summary::flip::Flip;
use highwater_summary::prevention::{ChangeCost, Problem};

use super::run_result::RunResult;
use super::state::Session;
use crate::explain::NoEffect;
use crate::toggle::Toggle;

/// The script and the run with the previous settings.
#[derive(Clone, Debug)]
pub(super) struct BeforeFlip {
    /// `None` unless one toggle was all that changed.
    pub toggle: Option<Toggle>,
    pub text: Arc<str>,
    pub result: Arc<RunResult>,
}

/// Two runs of one script that differ in their settings.
#[derive(Clone, Copy)]
struct FlippedRuns<'a> {
    toggle: Option<Toggle>,
    before: &'a RunResult,
    after: &'a RunResult,
}

impl Session {
    /// Whether the last edit was the flip of a toggle.
    pub fn has_flip(&self) -> bool {
        let before = self.before_flip.as_ref();
        before.is_some_and(|it| it.toggle.is_some())
    }

    /// The run before the last edit, if that changed the settings.
    pub fn run_before_change(&self) -> Option<&RunResult> {
        Some(&self.before_flip.as_ref()?.result)
    }

    /// The effects of the last change of settings, or in a comparison of the one toggle that sets run
    /// B apart. During live play, it knows nothing after the playhead. `None` if the results are
    /// alike.
    pub fn flip(&self) -> Option<Flip> {
        let runs = self.flipped_runs()?;
        let before = runs.before.known_until(self.present())?;
        let after = runs.after.known_until(self.present())?;
        Flip::new(&before, &after, runs.toggle.is_some())
    }

    /// The sentences that explain [`Session::flip`]. Empty if there is none.
    pub fn flip_reply(&self, text: &Text) -> Vec<String> {
        let flip = self.flip();
        flip.map_or_default(|flip| self.describe_flip(text, &flip))
    }

    /// The sentences that explain `flip`, which must be [`Session::flip`].
    pub fn describe_flip(&self, text: &Text, flip: &Flip) -> Vec<String> {
        let Some(runs) = self.flipped_runs() else {
            return Vec::new();
        };
        let settings = runs.after.script.settings();
        let toggle = runs.toggle;
        let setting = toggle.map(|it| it.describe_in_sentence(text, settings));

        // The lab's line of fixes leaves a safeguard's costs to its reply. A toggle's price says more.
        let needs_costs = toggle.is_none() || (flip.is_stricter && flip.price().is_none());
        let costs = if needs_costs && !self.is_live() && self.compared.is_none() {
            runs.costs_of_fix()
        } else {
            Vec::new()
        };

        let mut reply = highwater_i18n::flip::describe(text, flip, setting, settings.acks, &costs);
        if warnings::is_rejected(&runs.after.script) {
            reply.insert(0, say!(text, FlipRejected));
        }
        reply
    }

    /// Why the flip of a toggle changed nothing in the whole run.
    pub fn no_effect(&self) -> Option<NoEffect> {
        let runs = self.flipped_runs().filter(|_| !self.is_live())?;
        NoEffect::of(runs.toggle?, runs.before, runs.after)
    }

    fn flipped_runs(&self) -> Option<FlippedRuns<'_>> {
        // The runs of a script with errors lack its invalid lines.
        if !self.errors.is_empty() {
            return None;
        }
        let own = &*self.result;
        let (toggle, before, after) = match self.compared() {
            Some(b) => (Some(b.only_toggle?), own, &*b.result),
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

impl FlippedRuns<'_> {
    /// Empty unless the change prevented the worst problem of the run before it.
    fn costs_of_fix(self) -> Vec<ChangeCost> {
        let runs = [self.before, self.after].map(RunResult::analyzed);
        let problem = Problem::of(self.before.answer(), &self.before.verdict);
        let prevented = problem.filter(|it| it.is_prevented(runs));
        prevented.map_or_default(|it| it.prevention_costs(runs))
    }
}
