//! The scale of the time axis, which can be interrupted for one long gap between two scenes.

use highwater_core::kafka::ids::Millis;
use highwater_i18n::{Text, say};
use highwater_summary::scenes::Scene;

use super::Charts;
use super::periods::Times;
use crate::steps::labels::duration;

/// A gap is folded if it would take more than this share of the time axis.
const LEAST_SHARE: f64 = 0.8;
/// The share of the time axis that a folded gap takes.
const FOLDED_SHARE: f64 = 1.0 / 3.0;

/// The gap between `scenes` that takes most of `range`, if there is one. The scenes may be those of
/// several runs, in any order.
fn long_gap(mut scenes: Vec<Times>, range: Times) -> Option<Times> {
    scenes.sort_by_cached_key(|(start, _)| *start);
    let mut reached = scenes.first()?.1;
    for (start, end) in scenes {
        let gap = (reached.max(range.0), start.min(range.1));
        // A gap that is the whole axis leaves nothing to make room for.
        if length(gap) > LEAST_SHARE * length(range) && gap != range {
            return Some(gap);
        }
        reached = reached.max(end);
    }
    None
}

fn length((from, to): Times) -> f64 {
    to.since(from).0 as f64
}

impl Charts {
    /// Folds a long gap between `scenes`, which are those of all runs. Steady traffic has no gap, so
    /// it stays to scale.
    pub fn with_fold<'a>(mut self, scenes: impl Iterator<Item = &'a Scene>, text: &Text) -> Charts {
        if self.form.is_live() || self.runs.iter().any(|run| run.interval.is_some()) {
            return self;
        }

        let scenes = scenes.map(|scene| (scene.start.at, scene.busy_until));
        self.fold = long_gap(scenes.collect(), self.range).map(|times| {
            let wait = duration(times.1.since(times.0));
            let labels = [say!(text, TimelineLater, wait = wait.clone()), wait];
            Fold { times, labels }
        });
        self
    }

    /// The period that the time axis folds. The times before and after it share one scale.
    pub fn fold(&self) -> Option<Times> {
        self.fold.as_ref().map(|fold| fold.times)
    }

    /// The position of `at` on the time axis, from 0 (start) to 1 (end). A time outside the axis is
    /// clamped.
    pub fn fraction(&self, at: Millis) -> f64 {
        let at = at.min(self.range.1);
        let elapsed = length((self.range.0, at));
        let Some(fold) = self.fold() else {
            return elapsed / length(self.range);
        };
        let folded = length((fold.0, at.min(fold.1)));
        (elapsed - folded) / self.scale_length() + FOLDED_SHARE * folded / length(fold)
    }

    /// The inverse of [`Charts::fraction`].
    pub fn time(&self, fraction: f64) -> Millis {
        let fraction = fraction.clamp(0.0, 1.0);
        let (in_fold, folded) = self.fold().map_or((0.0, 0.0), |fold| {
            let in_fold = (fraction - self.fraction(fold.0)).clamp(0.0, FOLDED_SHARE);
            (in_fold, in_fold / FOLDED_SHARE * length(fold))
        });
        let elapsed = (fraction - in_fold) * self.scale_length() + folded;
        self.range.0.plus(Millis(elapsed.round() as u64))
    }

    /// The ms that the whole axis would span at the scale that it has outside any fold.
    pub(super) fn scale_length(&self) -> f64 {
        match self.fold() {
            Some(fold) => (length(self.range) - length(fold)) / (1.0 - FOLDED_SHARE),
            None => length(self.range),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Fold {
    pub times: Times,
    /// Its duration: in full, then in fewer words.
    pub labels: [String; 2],
}
