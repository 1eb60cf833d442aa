//! Compares the results of two runs.

use std::mem::discriminant;

use super::{Harm, Harms, Interruption, Results};
use crate::answer::{Answer, Data};
use crate::trial::RelativeOutcome;
use crate::{Part, Service};

/// One result that a change of settings made better or worse.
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
    /// Only one run ends with a leader. True if that is the one after the change.
    Leader(bool),
    /// Only one run has acks, because the other uses `acks=0`. True if that is the one after the change.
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
    pub fn part(self) -> Part {
        match self {
            Effect::Harm { .. } => Part::Data,
            Effect::Service { service, .. } => service.into(),
            Effect::FailedSends { .. } => Part::Writes,
            Effect::Leader(_) => Part::Reads,
            Effect::Acks(_) | Effect::Copies { .. } => Part::Copies,
        }
    }

    /// The effect of flipping back.
    pub(crate) fn reversed(mut self) -> Effect {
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

impl Results {
    /// The results that are better or worse in `after`, the most serious first.
    pub fn effects(&self, after: &Results) -> Vec<Effect> {
        let before = self;
        let service = |service| Effect::Service {
            service,
            before: before.interruption(service),
            after: after.interruption(service),
        };

        let mut effects = harms(before.harms, after.harms);
        if !(before.hides_delay_of_writes() && after.hides_delay_of_writes()) {
            effects.push(service(Service::Writes));
        }
        effects.push(Effect::FailedSends {
            before: before.failed,
            after: after.failed,
        });
        effects.push(service(Service::Reads));
        if let (Some(had), Some(has)) = (before.ends_with_leader, after.ends_with_leader)
            && had != has
        {
            effects.push(Effect::Leader(has));
        }
        effects.extend(acks(before, after));

        effects.retain(|effect| effect.outcome() != RelativeOutcome::Same);
        effects
    }

    /// A live tile has one note, which failed sends take from a delay that has ended.
    fn hides_delay_of_writes(&self) -> bool {
        self.is_live && self.writes.is_over() && self.failed > 0
    }
}

impl Answer {
    /// Whether the tile of `part` has another value in `other`. Close durations count as equal.
    pub fn differs(&self, other: &Answer, part: Part) -> bool {
        let is_interrupted_otherwise = |service| {
            let outcome = match [self, other].map(|it| it.interruption(service)) {
                [own, other] if discriminant(&own) != discriminant(&other) => return true,
                [
                    Interruption::StoppedSince(own),
                    Interruption::StoppedSince(other),
                ] => RelativeOutcome::compare_durations(own, other),
                [own, other] => Interruption::compare(own, other),
            };
            outcome != RelativeOutcome::Same
        };
        match (part, &self.data, &other.data) {
            // The other fields of a loss are only notes.
            (Part::Data, Data::Lost { records: own, .. }, Data::Lost { records, .. }) => {
                own != records || self.harms.count(Harm::Lost) != other.harms.count(Harm::Lost)
            }
            (Part::Data, own, other) => own != other,
            (Part::Copies, ..) => self.copies != other.copies,
            (Part::Writes, ..) => {
                is_interrupted_otherwise(Service::Writes) || self.failed != other.failed
            }
            (Part::Reads, ..) => is_interrupted_otherwise(Service::Reads),
        }
    }

    /// The most serious part that [differs](Answer::differs).
    pub fn first_difference(&self, other: &Answer) -> Option<Part> {
        let mut parts = Part::BY_SERIOUSNESS.into_iter();
        parts.find(|part| self.differs(other, *part))
    }
}

/// Compares the harms that either Data tile shows.
fn harms(before: Harms, after: Harms) -> Vec<Effect> {
    let is_shown = |harm: &Harm| [before.worst(), after.worst()].contains(&Some(*harm));
    let effect = |harm| Effect::Harm {
        harm,
        before: before.count(harm),
        after: after.count(harm),
    };
    Harms::KINDS
        .into_iter()
        .filter(is_shown)
        .map(effect)
        .collect()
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
