//! Explains why flipping one toggle changed a run's result: the [`Mechanism`], the gain and the
//! price.
//!
//! For example, raising min ISR from 2 to 3 may give "the 2 brokers left in sync were too few for
//! an ack" as the mechanism, "nothing is lost" as the gain, and a longer outage as the price. Gain
//! and price only compare the two results. They often have different causes.

mod known_run;
mod mechanism;

use highwater_core::kafka::settings::{Acks, Settings};

pub use known_run::KnownRun;
pub use mechanism::{Mechanism, Recourse};

use crate::Part;
use crate::results::{Effect, Interruption};
use crate::trial::RelativeOutcome;
use mechanism::Pair;

/// The effects of a change of settings, and for a toggle their reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flip {
    /// Whether the flip chose the higher `acks` or min ISR, unclean election off, or ELR on.
    pub is_stricter: bool,
    /// The reason for the first effect. `None` if no rule's facts hold.
    pub mechanism: Option<Mechanism>,
    /// The most serious first. Never empty.
    effects: Vec<Effect>,
    /// Whether the run after the flip ends before an election that may lose records.
    pub is_loss_undecided: bool,
}

impl Flip {
    /// Compares two runs of one script. Only if their settings differ in one toggle, as `is_toggle`
    /// says, does it look for a mechanism. `None` if their results are alike, or if one of them only
    /// postpones a loss, which would pass for a gain.
    pub fn new(before: &KnownRun<'_>, after: &KnownRun<'_>, is_toggle: bool) -> Option<Flip> {
        if before.postpones_loss_of(after) || after.postpones_loss_of(before) {
            return None;
        }

        let effects = before.results.effects(&after.results);
        let most_serious = *effects.first()?;
        let is_stricter = strictness(after.settings()) > strictness(before.settings());
        let mechanism = match (is_toggle, is_stricter) {
            (false, _) => None,
            (true, true) => Pair::new(after, before).explain(most_serious),
            (true, false) => Pair::new(before, after).explain(most_serious.reversed()),
        };

        Some(Flip {
            is_stricter,
            mechanism,
            effects,
            is_loss_undecided: after.results.is_loss_undecided,
        })
    }

    /// The most serious result that got better.
    pub fn gain(&self) -> Option<Effect> {
        self.first_that_is(RelativeOutcome::Better)
    }

    /// The most serious result that got worse.
    pub fn price(&self) -> Option<Effect> {
        self.first_that_is(RelativeOutcome::Worse)
    }

    /// The effects that a reply tells.
    pub fn gain_and_price(&self) -> impl Iterator<Item = Effect> {
        self.gain().into_iter().chain(self.price())
    }

    fn first_that_is(&self, outcome: RelativeOutcome) -> Option<Effect> {
        let mut effects = self.effects.iter().copied();
        effects.find(|effect| effect.outcome() == outcome)
    }

    /// The tile of the most serious effect.
    pub fn part(&self) -> Part {
        self.effects[0].part()
    }

    /// Whether the gain or the price has a count or a duration that can grow with each tick of live
    /// play.
    pub fn can_grow(&self) -> bool {
        self.gain_and_price().any(|effect| match effect {
            Effect::Harm { after, .. } | Effect::FailedSends { after, .. } => after > 0,
            Effect::Service { after, .. } => matches!(after, Interruption::Stopped(Some(_))),
            Effect::Leader(_) | Effect::Acks(_) | Effect::Copies { .. } => false,
        })
    }
}

/// Orders settings that differ in one toggle.
fn strictness(settings: &Settings) -> (u8, u32, bool, bool) {
    let acks = match settings.acks {
        Acks::None => 0,
        Acks::Leader => 1,
        Acks::All => 2,
    };
    (
        acks,
        settings.min_insync_replicas,
        !settings.unclean_leader_election,
        settings.elr,
    )
}
