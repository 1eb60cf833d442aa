//! Orders the changes of settings that the search for remedies tries.

use highwater_core::scenario::Script;

use super::Harm;
use super::release::is_upgrade;
use super::safeguards::{Measure, safeguards, trades};
use crate::trial::SettingsChange;

/// A change of settings to rerun the script with.
#[derive(Clone, Debug)]
pub(super) struct Candidate {
    pub change: SettingsChange,
    /// Whether the change is made of weaker settings instead of safeguards.
    pub is_trade: bool,
    /// The indices of the [`Measure`]s that the change combines.
    measures: Vec<usize>,
}

impl Candidate {
    /// Whether the change is one measure, and not a combination.
    pub fn is_single(&self) -> bool {
        self.measures.len() == 1
    }

    /// Whether this is still worth trying once `found` has worked. Only the smallest remedies are listed, so larger
    /// combinations are not, and neither is `min.insync.replicas=3` after 2.
    pub fn is_alternative_to(&self, found: &Candidate) -> bool {
        self.is_trade != found.is_trade
            || (self.measures.len() == found.measures.len() && self.measures != found.measures)
    }
}

/// The safeguards against `harm`, alone and then together, followed by the trades in the same order.
pub(super) fn candidates(script: &Script, harm: &Harm) -> Vec<Candidate> {
    let mut all = combinations(&safeguards(script, harm), false);
    all.extend(combinations(&trades(script.settings(), harm), true));
    all
}

fn combinations(measures: &[Measure], is_trade: bool) -> Vec<Candidate> {
    let mut all = vec![Candidate {
        change: SettingsChange::default(),
        is_trade,
        measures: Vec::new(),
    }];
    for (index, measure) in measures.iter().enumerate() {
        let mut extended = Vec::new();
        for base in &all {
            // To limit the reruns, only the newest of the releases is combined with other measures.
            let is_release = measure.first().is_some_and(is_upgrade);
            let skipped = if is_release && !base.measures.is_empty() {
                measure.len() - 1
            } else {
                0
            };
            extended.extend(measure[skipped..].iter().map(|change| Candidate {
                change: base.change.with(change),
                is_trade,
                measures: [&base.measures[..], &[index]].concat(),
            }));
        }
        all.extend(extended);
    }
    all.sort_by_key(|candidate| candidate.measures.len());
    all.split_off(1)
}
