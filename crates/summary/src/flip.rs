//! Explains why flipping one toggle changed a run's result: the [`Mechanism`], the gain and the
//! price.
//!
//! For example, raising min ISR from 2 to 3 may give "the 2 brokers left in sync were too few for
//! an ack" as the mechanism, "nothing is lost" as the gain, and a longer outage as the price. Gain
//! and price only compare the two results. They often have different causes.

mod effect;
mod known_run;
mod mechanism;

use highwater_core::kafka::settings::{Acks, Settings};

pub use effect::{Effect, Harm, Interruption};
pub use known_run::KnownRun;
pub use mechanism::{Mechanism, Recourse};

use crate::Part;
use crate::trial::RelativeOutcome;
use mechanism::Pair;

/// What a flip changed, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flip {
    /// Whether the flip chose the higher `acks` or min ISR, unclean election off, or ELR on.
    pub is_stricter: bool,
    /// What accounts for the most serious change. `None` if no rule's facts hold.
    pub mechanism: Option<Mechanism>,
    /// The most serious result that got better.
    pub gain: Option<Effect>,
    /// The most serious result that got worse.
    pub price: Option<Effect>,
    /// The tile of the most serious change.
    pub part: Part,
    /// Whether the run after the flip ends before an election that may lose records.
    pub is_loss_undecided: bool,
}

impl Flip {
    /// Compares two runs of one script whose settings differ in one toggle. `None` if their results
    /// are alike, or if one of them only postpones a loss, which would pass for a gain.
    pub fn new(before: &KnownRun<'_>, after: &KnownRun<'_>) -> Option<Flip> {
        let lost = |run: &KnownRun<'_>| run.results.harms[Harm::Lost as usize];
        let postpones =
            |run: &KnownRun<'_>, other| run.results.has_stranded_records && lost(run) < lost(other);
        if postpones(before, after) || postpones(after, before) {
            return None;
        }

        let effects = effect::differences(&before.results, &after.results);
        let most_serious = *effects.first()?;
        let first_that_is = |outcome| effects.iter().copied().find(|it| it.outcome() == outcome);

        let is_stricter = strictness(after.settings()) > strictness(before.settings());
        let (pair, for_strict) = if is_stricter {
            (Pair::new(after, before), most_serious)
        } else {
            (Pair::new(before, after), most_serious.reversed())
        };

        Some(Flip {
            is_stricter,
            mechanism: pair.explain(for_strict),
            gain: first_that_is(RelativeOutcome::Better),
            price: first_that_is(RelativeOutcome::Worse),
            part: most_serious.part(),
            is_loss_undecided: after.results.is_loss_undecided,
        })
    }

    /// Whether the gain or the price has a count or a duration that can grow with each tick of live
    /// play.
    pub fn can_grow(&self) -> bool {
        let mut effects = self.gain.into_iter().chain(self.price);
        effects.any(|effect| match effect {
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
