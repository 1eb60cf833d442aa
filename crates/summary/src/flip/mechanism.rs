//! Finds what a toggle did to cause a changed result.
//!
//! Each rule compares the *strict* run with the *loose* one, and so serves a flip in either
//! direction. A rule applies only if its facts have happened.

mod acks;
mod elections;
mod min_isr;

use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::sim::RecordVerdict;

use super::known_run::KnownRun;
use crate::Service;
use crate::interval::Period;
use crate::results::{Effect, Interruption};
use crate::trial::RelativeOutcome;

/// Why the strict and the loose run differ. Each variant is described for the strict one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mechanism {
    /// The producer noticed that sends did not arrive, which `acks=0` hides.
    NoticesUndelivered,
    /// The producer waited for an ack that the loose run gave earlier, or did not expect. The value
    /// is what it did about the records that the loose run lost, once it has done something.
    WaitsForAck(Option<Recourse>),
    /// Only `acks=all` allows idempotence.
    Idempotence,
    /// The producer retried, which it never does with `acks=0`.
    Retries,
    /// The leader refused writes, because the ISR was below its minimum.
    RefusesBelowMinIsr,
    /// Acks waited for these members of the ISR.
    WaitsForFollowers(BrokerSet),
    /// An ISR of this size was too small for an ack.
    TooFewToAck(usize),
    /// An ISR of this size was too small for the HW to advance.
    TooFewToCommit(usize),
    /// The controller did not elect this broker, which was out of sync.
    NoUncleanElection(BrokerId),
    /// The controller elected this broker from the ELR.
    ElectedFromElr(BrokerId),
    /// The controller did not elect this broker, because it had crashed.
    PassedOverCrashed(BrokerId),
}

/// A producer's reaction to records that got no ack.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Recourse {
    Retried,
    ReportedError,
}

/// The two runs of a flip.
#[derive(Clone, Copy)]
pub(super) struct Pair<'a> {
    strict: &'a KnownRun<'a>,
    loose: &'a KnownRun<'a>,
}

/// A client that fares worse in the strict run.
#[derive(Clone, Copy)]
struct Trouble {
    service: Service,
    /// When to look for the cause.
    period: Period,
    /// By how much the strict run's duration is longer.
    excess: Millis,
}

impl<'a> Pair<'a> {
    pub fn new(strict: &'a KnownRun<'a>, loose: &'a KnownRun<'a>) -> Pair<'a> {
        Pair { strict, loose }
    }

    /// Explains an `effect` of going from the loose run to the strict one.
    pub fn explain(self, effect: Effect) -> Option<Mechanism> {
        let [strict, loose] = [self.strict, self.loose].map(KnownRun::settings);
        if strict.acks != loose.acks {
            acks::explain(self, effect)
        } else if strict.min_insync_replicas != loose.min_insync_replicas {
            min_isr::explain(self, effect).or_else(|| elections::elected_from_elr(self))
        } else if strict.unclean_leader_election != loose.unclean_leader_election {
            elections::unclean(self)
        } else {
            elections::elected_from_elr(self).or_else(|| elections::passed_over_crashed(self))
        }
    }

    /// The records that only the loose run loses, as that run has them.
    fn extra_losses(self) -> Vec<&'a RecordVerdict> {
        let is_extra = |record: u64| self.loose.has_lost(record) && !self.strict.has_lost(record);
        let records = self.loose.run.verdict.records.iter();
        records.filter(|it| is_extra(it.record)).collect()
    }

    /// `None` unless `effect` is that a client fares worse.
    fn trouble(self, effect: Effect) -> Option<Trouble> {
        if effect.outcome() != RelativeOutcome::Worse {
            return None;
        }

        let now = self.strict.now;
        let up_to_now = |start| Period::new(start, now.plus(Millis(1)));
        let (service, period, excess) = match effect {
            Effect::FailedSends { .. } => (Service::Writes, up_to_now(Millis(0)), Millis(0)),
            Effect::Service {
                service,
                before,
                after,
            } => match after.delay() {
                // Any outage of the run can be the additional one.
                Some(_) if Interruption::outage_counts(before, after).is_some() => {
                    (service, up_to_now(Millis(0)), Millis(0))
                }
                Some(delay) => {
                    let shorter = before.delay().map_or(Millis(0), |it| it.length());
                    (service, delay.period, delay.length().since(shorter))
                }
                // What keeps a client waiting in the end is what holds it up at the last moment.
                None => (service, up_to_now(now), Millis(0)),
            },
            _ => return None,
        };
        Some(Trouble {
            service,
            period,
            excess,
        })
    }
}

/// Whether more than half of `records` have a property.
fn most(records: &[&RecordVerdict], property: impl Fn(&RecordVerdict) -> bool) -> bool {
    records.iter().filter(|record| property(record)).count() > records.len() / 2
}
