//! Compares what the tiles of two runs say.

use highwater_core::kafka::ids::Millis;

use crate::answer::Copies;
use crate::trial::RelativeOutcome;
use crate::{ClientDelay, Part, Service};

/// A kind of harm to records, the most serious first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Harm {
    Lost,
    MarkerLost,
    LogsDiffer,
    Duplicated,
    Reordered,
    Skipped,
}

impl Harm {
    pub const ALL: [Harm; 6] = [
        Harm::Lost,
        Harm::MarkerLost,
        Harm::LogsDiffer,
        Harm::Duplicated,
        Harm::Reordered,
        Harm::Skipped,
    ];
}

/// What the tile of Writes or Reads leads with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Interruption {
    None,
    /// The client was delayed, and runs again.
    Ended(ClientDelay),
    /// The client is without service. Live play also knows for how long, after the first second.
    Stopped(Option<ClientDelay>),
    /// The leader serves the consumer, but nothing new becomes readable.
    NothingNew,
    /// There is no outage, but a record is still waiting.
    Waiting,
    /// An outage begins after the run.
    Ahead,
}

impl Interruption {
    /// The duration that the tile shows.
    pub fn delay(self) -> Option<ClientDelay> {
        match self {
            Interruption::Ended(delay) => Some(delay),
            Interruption::Stopped(so_far) => so_far,
            _ => None,
        }
    }

    pub fn is_over(self) -> bool {
        matches!(self, Interruption::None | Interruption::Ended(_))
    }

    /// An interruption that goes on is worse than any that has ended. Two that go on are alike,
    /// unless both have a duration.
    fn compare(before: Interruption, after: Interruption) -> RelativeOutcome {
        let lengths = [before, after].map(|it| it.delay().map(ClientDelay::length));
        match (before.is_over(), after.is_over(), lengths) {
            (true, false, _) => RelativeOutcome::Worse,
            (false, true, _) => RelativeOutcome::Better,
            (false, false, [None, _] | [_, None]) => RelativeOutcome::Same,
            (.., [before, after]) => RelativeOutcome::compare_durations(
                before.unwrap_or(Millis(0)),
                after.unwrap_or(Millis(0)),
            ),
        }
    }
}

/// One result that a flip changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    /// The number of records, markers or offsets that suffer `harm`.
    Harm {
        harm: Harm,
        before: u64,
        after: u64,
    },
    Service {
        service: Service,
        before: Interruption,
        after: Interruption,
    },
    FailedSends {
        before: u64,
        after: u64,
    },
    /// Only one run ends with a leader. True if that is the one after the flip.
    Leader(bool),
    /// Only one run has acks, because the other uses `acks=0`. True if that is the one after the flip.
    Acks(bool),
    /// The fewest copies at an ack.
    Copies {
        before: usize,
        after: usize,
    },
}

impl Effect {
    pub fn outcome(self) -> RelativeOutcome {
        match self {
            Effect::Harm { before, after, .. } | Effect::FailedSends { before, after } => {
                RelativeOutcome::of(before, after)
            }
            Effect::Service { before, after, .. } => Interruption::compare(before, after),
            Effect::Leader(true) | Effect::Acks(true) => RelativeOutcome::Better,
            Effect::Leader(false) | Effect::Acks(false) => RelativeOutcome::Worse,
            Effect::Copies { before, after } => RelativeOutcome::of(after, before),
        }
    }

    /// The tile that shows this result.
    pub(super) fn part(self) -> Part {
        match self {
            Effect::Harm { .. } => Part::Data,
            Effect::Service { service, .. } => service.into(),
            Effect::FailedSends { .. } => Part::Writes,
            Effect::Leader(_) => Part::Reads,
            Effect::Acks(_) | Effect::Copies { .. } => Part::Copies,
        }
    }

    /// The effect of flipping back.
    pub(super) fn reversed(mut self) -> Effect {
        match &mut self {
            Effect::Harm { before, after, .. } | Effect::FailedSends { before, after } => {
                std::mem::swap(before, after)
            }
            Effect::Service { before, after, .. } => std::mem::swap(before, after),
            Effect::Copies { before, after } => std::mem::swap(before, after),
            Effect::Leader(has_it) | Effect::Acks(has_it) => *has_it = !*has_it,
        }
        self
    }
}

/// The results of a whole run, or of live play up to an instant.
#[derive(Clone, Copy, Debug)]
pub(super) struct Results {
    /// The count of each of [`Harm::ALL`]. The Data tile shows the first that is not zero.
    pub harms: [u64; 6],
    pub is_loss_undecided: bool,
    /// See [`Answer::has_stranded_records`](crate::Answer::has_stranded_records).
    pub has_stranded_records: bool,
    pub writes: Interruption,
    /// True in live play if failed sends take the tile's one note from a delay that has ended.
    pub hides_writes: bool,
    pub failed: u64,
    pub reads: Interruption,
    /// `None` if the tiles do not say, as in live play.
    pub ends_with_leader: Option<bool>,
    /// False with `acks=0`.
    pub expects_acks: bool,
    pub copies: Option<Copies>,
}

/// The results that differ, the most serious first.
pub(super) fn differences(before: &Results, after: &Results) -> Vec<Effect> {
    let mut effects = harms(before.harms, after.harms);
    if !(before.hides_writes && after.hides_writes) {
        effects.push(Effect::Service {
            service: Service::Writes,
            before: before.writes,
            after: after.writes,
        });
    }
    effects.extend([
        Effect::FailedSends {
            before: before.failed,
            after: after.failed,
        },
        Effect::Service {
            service: Service::Reads,
            before: before.reads,
            after: after.reads,
        },
    ]);
    if let (Some(had_leader), Some(has_leader)) = (before.ends_with_leader, after.ends_with_leader)
        && had_leader != has_leader
    {
        effects.push(Effect::Leader(has_leader));
    }
    effects.extend(acks(before, after));

    effects.retain(|effect| effect.outcome() != RelativeOutcome::Same);
    effects
}

/// Compares the harms that either Data tile shows.
fn harms(before: [u64; 6], after: [u64; 6]) -> Vec<Effect> {
    let shown = [before, after].map(|counts| counts.iter().position(|count| *count > 0));
    let is_shown = |harm: &Harm| shown.contains(&Some(*harm as usize));
    let effect = |harm: Harm| Effect::Harm {
        harm,
        before: before[harm as usize],
        after: after[harm as usize],
    };
    Harm::ALL.into_iter().filter(is_shown).map(effect).collect()
}

fn acks(before: &Results, after: &Results) -> Option<Effect> {
    if before.expects_acks != after.expects_acks {
        let differs = before.copies.is_some() != after.copies.is_some();
        return differs.then_some(Effect::Acks(after.copies.is_some()));
    }

    // A run without an ack put no record at risk.
    let after = after.copies?;
    Some(Effect::Copies {
        before: before.copies.map_or(after.replicas, |it| it.fewest),
        after: after.fewest,
    })
}
