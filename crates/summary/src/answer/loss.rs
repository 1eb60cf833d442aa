//! Explains how records were lost. Every lost record belongs to exactly one [`Loss`].
//!
//! Initial records are those that the log had before the script's first step.

mod endangered;
mod holdings;
mod takeover;

use std::ops::Range;

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, EventId, Offset, SendId};
use highwater_core::kafka::map::Map;
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::RecordVerdict;

use super::Misdirection;
use super::ack::Ack;
use crate::cause::Exclusion;
use crate::facts::Facts;
use crate::finding::Records;
use crate::interval::Period;
use crate::losses::{Losses, UnnamedLoss};
pub use endangered::endangered_records_findings;
use holdings::Holdings;
use takeover::Takeover;

/// Records that were lost for one reason, at once or one after another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loss {
    pub what: Lost,
    pub cause: LossCause,
    /// The `acks` with which the producer took the records for written. `None` if it did not.
    pub acks: Option<Acks>,
    /// `None` if the records were doomed when they were sent, or the script did not send them.
    pub written: Option<Written>,
    /// A broker that had these of the records, but did not win the election.
    pub passed_over: Option<(Exclusion, Records)>,
    /// The election or the damage that lost the records.
    pub decided: EventId,
    /// From the first record's ack or send until the last record's loss.
    pub period: Period,
    /// The event that proved the loss of the first record.
    proved: EventId,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Lost {
    Records(Records),
    /// Initial records, which have no names.
    Offsets(Range<Offset>),
    /// The marker that ended a transaction.
    Marker,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LossCause {
    /// The leader took the records for a retry, and acknowledged them without an append.
    MistakenForRetry,
    /// The records were sent with `acks=0`, and never appended.
    NotAppended,
    /// The records were sent with `acks=0`, and rejected by a broker that was not the leader.
    Misdirected,
    /// The records were sent with `acks=0` to this unresponsive broker, which never appended them.
    SentToSilentBroker(BrokerId),
    /// Only this broker appended the records, after it had been replaced as leader.
    StaleLeader(BrokerId),
    /// This broker took over without the records.
    NewLeaderLacks(BrokerId, MissingBecause),
    /// Lost disks and power failures destroyed every copy, so no election is to blame.
    NoCopyLeft,
    /// The partition has no working leader, and no replica that can be elected has the records.
    NoElectableCopy,
}

/// Why a new leader lacks records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MissingBecause {
    /// It never had them. It may have been `in_sync` nevertheless.
    NotFetched {
        in_sync: bool,
    },
    PowerLoss,
    DiskWiped,
    /// It truncated its log to its own, stale HW in this event.
    TruncatedToHw(EventId),
    /// It joined the ISR without them, because a new leader's HW was stale (KAFKA-7128).
    JoinedAtStaleHw,
}

/// How the records of a later loss were written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Written {
    /// The ack of the first record, or its send if it got none.
    pub event: EventId,
    /// The leader, if one acknowledged them all.
    pub leader: Option<BrokerId>,
    /// The sizes of the smallest and the largest ISR at their acks.
    pub in_sync: [usize; 2],
    /// The next leader, if none of the records ever reached it.
    pub never_on: Option<BrokerId>,
}

impl Loss {
    pub fn count(&self) -> u64 {
        match &self.what {
            Lost::Records(records) => records.len() as u64,
            Lost::Offsets(offsets) => offsets.end.since(offsets.start),
            Lost::Marker => 1,
        }
    }

    /// Drops the records that are not lost before `event`. Returns whether anything is.
    pub(crate) fn keep_lost_before(&mut self, losses: &Losses, event: EventId) -> bool {
        if let Lost::Records(records) = &mut self.what {
            records.retain(|record| losses.event_of(*record) < Some(event));
        }
        self.proved < event
    }
}

/// Explains all that a run has lost.
pub fn explain_losses(facts: Facts<'_>, losses: &Losses) -> Vec<Loss> {
    let lost: Vec<u64> = losses.records.iter().map(|(_, record)| *record).collect();
    if lost.is_empty() && losses.unnamed.is_empty() {
        return Vec::new();
    }

    let evidence = Evidence {
        facts,
        losses,
        holdings: Holdings::trace(&facts.run.events, &lost),
        takeovers: Takeover::all(facts),
        misdirections: Misdirection::of_sends(facts),
        silent_receivers: silent_receivers(facts),
    };
    let unnamed = losses.unnamed.iter();
    let unnamed = unnamed.map(|&(event, loss)| evidence.explain_unnamed(event, loss));
    let named = evidence.groups().into_iter();
    unnamed
        .chain(named.map(|it| evidence.explain(it)))
        .collect()
}

/// Where a record went missing. Records with the same origin share a [`Loss`].
#[derive(Clone, Copy, PartialEq)]
enum Origin {
    /// No leader ever had the record.
    Send(LossCause),
    /// This broker appended it after the election in this event had replaced it.
    StaleLeader(BrokerId, EventId),
    Takeover(Takeover),
    /// No leader has taken over. The event is the damage that destroyed the last copy, if any did.
    Vacancy(Option<EventId>),
}

struct Group {
    origin: Origin,
    acks: Option<Acks>,
    records: Records,
}

/// The parts of a run that can explain a loss.
struct Evidence<'a> {
    facts: Facts<'a>,
    losses: &'a Losses,
    holdings: Holdings,
    takeovers: Vec<Takeover>,
    misdirections: Map<SendId, Misdirection>,
    silent_receivers: Map<SendId, BrokerId>,
}

impl Evidence<'_> {
    fn groups(&self) -> Vec<Group> {
        let mut groups: Vec<Group> = Vec::new();
        for &(proved, number) in &self.losses.records {
            let record = self.facts.record(number);
            let origin = self.origin_of(record, proved);
            let acks = match Ack::of(self.facts, record) {
                Some(ack) => Some(ack.acks),
                None => self.facts.is_unconfirmed(record).then_some(Acks::None),
            };

            // A producer that writes to the wrong place causes one loss for as long as that goes on.
            let is_alike = |group: &&mut Group| {
                let goes_on = group.records.last() == Some(&(number - 1));
                (group.origin, group.acks) == (origin, acks)
                    && (goes_on || !matches!(origin, Origin::Send(_)))
            };
            match groups.iter_mut().find(is_alike) {
                Some(group) => group.records.push(number),
                None => groups.push(Group {
                    origin,
                    acks,
                    records: vec![number],
                }),
            }
        }
        groups
    }

    fn origin_of(&self, record: &RecordVerdict, proved: EventId) -> Origin {
        let Some(append) = record.appended.last() else {
            return Origin::Send(match record.acknowledged {
                Some(_) => LossCause::MistakenForRetry,
                None if let Some(broker) = self.silent_receivers.get(&record.send) => {
                    LossCause::SentToSilentBroker(*broker)
                }
                None if self.misdirections.contains_key(&record.send) => LossCause::Misdirected,
                None => LossCause::NotAppended,
            });
        };

        let Some(last_held) = self.last_held_by_leader(record) else {
            let mut elections = self.facts.index.elections();
            let replacement = elections
                .rfind(|it| it.event < append.since.event && it.predecessor == Some(append.broker));
            return Origin::StaleLeader(append.broker, replacement.map_or(proved, |it| it.event));
        };

        let successor = self.takeovers.iter().find(|next| next.event > last_held);
        let vacancy = || Origin::Vacancy(self.fatal_damage(record, proved));
        successor.map_or_else(vacancy, |next| Origin::Takeover(*next))
    }

    /// The event that destroyed the last copy of `record`, by the time of the `proof` of its loss.
    fn fatal_damage(&self, record: &RecordVerdict, proof: EventId) -> Option<EventId> {
        let (events, offset) = self.since_append(record, proof)?;
        let damage = takeover::last_copy_destroyed(self.facts, events, offset)?;

        // A fetch response in transit can still bring a copy, and an earlier attempt may have left
        // one at another offset.
        let survives = self.holdings.of(record.record).any(|copy| {
            copy.during.start > proof || (copy.offset != offset && copy.during.contains(&damage))
        });
        (!survives).then_some(damage)
    }

    /// The events from the last append of `record` before `end`, and its offset.
    fn since_append(&self, record: &RecordVerdict, end: EventId) -> Option<(&[Event], Offset)> {
        let append = record.appended.iter().rfind(|it| it.since.event <= end)?;
        let events = &self.facts.run.events[append.since.event.0 as usize..=end.0 as usize];
        Some((events, append.offset))
    }

    /// The last event in which a leader that had not been replaced appended the record, or took
    /// over with it.
    fn last_held_by_leader(&self, record: &RecordVerdict) -> Option<EventId> {
        let append = record
            .appended
            .iter()
            .rfind(|append| !was_replaced(self.facts, append.broker, append.since.event));
        let takeover = self.takeovers.iter().rfind(|takeover| {
            self.holdings
                .holders(record.record, takeover.event)
                .contains(takeover.leader)
        });
        let appended = append.map(|append| append.since.event);
        appended.max(takeover.map(|takeover| takeover.event))
    }

    fn explain(&self, group: Group) -> Loss {
        let facts = self.facts;
        let first = facts.record(group.records[0]);
        let proofs = group
            .records
            .iter()
            .filter_map(|it| self.losses.event_of(*it));
        let proved = proofs.clone().min().unwrap_or_default();

        let (cause, decided) = match group.origin {
            Origin::Send(cause) => (cause, proved),
            Origin::StaleLeader(broker, election) => (LossCause::StaleLeader(broker), election),
            Origin::Takeover(next) if let Some(damage) = self.fatal_damage(first, next.event) => {
                (LossCause::NoCopyLeft, damage)
            }
            Origin::Takeover(next) => {
                let (events, offset) = self.since_append(first, next.event).unwrap_or_default();
                let mut copies = self.holdings.of(first.record);
                let had_it = copies.any(|it| it.broker == next.leader);
                next.explain(events, offset, had_it)
            }
            Origin::Vacancy(Some(damage)) => (LossCause::NoCopyLeft, damage),
            Origin::Vacancy(None) => (
                LossCause::NoElectableCopy,
                proofs.clone().max().unwrap_or(proved),
            ),
        };

        let passed_over = match (group.origin, cause) {
            (Origin::Takeover(next), LossCause::NewLeaderLacks(..)) => {
                next.passed_over(facts, &self.holdings, &group.records)
            }
            _ => None,
        };
        let written = Some(self.written(&group.records, cause)).filter(|it| {
            it.event < decided && matches!(group.origin, Origin::Takeover(_) | Origin::Vacancy(_))
        });
        let began = written.map_or(decided, |it| it.event);
        let ended = match group.origin {
            Origin::Send(_) | Origin::StaleLeader(..) => proofs.max().unwrap_or(decided),
            Origin::Takeover(_) | Origin::Vacancy(_) => decided,
        };

        Loss {
            what: Lost::Records(group.records),
            cause,
            acks: group.acks,
            written,
            passed_over,
            decided,
            period: Period::new(facts.event(began).at, facts.event(ended).at),
            proved,
        }
    }

    fn written(&self, records: &[u64], cause: LossCause) -> Written {
        let facts = self.facts;
        let acks = records
            .iter()
            .filter_map(|it| Ack::of(facts, facts.record(*it)));
        let acks: Vec<Ack> = acks.collect();
        let isr_size = |ack: &Ack| {
            facts
                .index
                .status_after_events(ack.sent.event.0)
                .leader_isr
                .len()
        };
        let sizes = acks.iter().map(isr_size);

        let first_ack = acks.iter().map(|ack| ack.sent.event).min();
        let leader = acks.first().map(|ack| ack.broker);
        let mut copies = records.iter().flat_map(|it| self.holdings.of(*it));
        let never_on = match cause {
            LossCause::NewLeaderLacks(next, _) => {
                copies.all(|it| it.broker != next).then_some(next)
            }
            _ => None,
        };
        Written {
            never_on,
            event: first_ack.unwrap_or(facts.record(records[0]).sent.event),
            leader: leader.filter(|id| acks.iter().all(|ack| ack.broker == *id)),
            in_sync: [sizes.clone().min(), sizes.max()].map(Option::unwrap_or_default),
        }
    }

    fn explain_unnamed(&self, proved: EventId, loss: UnnamedLoss) -> Loss {
        let facts = self.facts;
        let (what, next, offset) = match loss {
            UnnamedLoss::Offsets(start, end) => {
                let shorter = self.takeovers.iter().find(|next| next.leo < end);
                // The last leader can also have other records at those offsets.
                let last = self.takeovers.last();
                let last = last.filter(|_| facts.final_cluster().acting_leader().is_some());
                (Lost::Offsets(start..end), shorter.or(last), start)
            }
            UnnamedLoss::Marker { .. } => {
                let next = self.takeovers.iter().find(|next| next.event == proved);
                (Lost::Marker, next, next.map_or(Offset(0), |it| it.leo))
            }
        };

        let (cause, decided) = next.map_or((LossCause::NoElectableCopy, proved), |next| {
            let mut replicas = facts.run.scenario.start.iter().flat_map(|it| &it.replicas);
            let had_it = what != Lost::Marker
                && replicas.any(|it| {
                    it.broker == next.leader && it.batches().any(|batch| batch.end() > offset)
                });
            let events = &facts.run.events[..=next.event.0 as usize];
            match takeover::last_copy_destroyed(facts, events, offset) {
                Some(damage) => (LossCause::NoCopyLeft, damage),
                None => next.explain(events, offset, had_it),
            }
        });
        let at = facts.event(decided).at;
        Loss {
            what,
            cause,
            acks: None,
            written: None,
            passed_over: None,
            decided,
            // The list begins with the faults that kept the new leader from the records.
            period: Period::new(Default::default(), at),
            proved,
        }
    }
}

/// The sends whose request went to a frozen or blackholed broker.
fn silent_receivers(facts: Facts<'_>) -> Map<SendId, BrokerId> {
    let receiver = |event: &Event| match event.kind {
        EventKind::ProduceSent { send, to, .. } => {
            let status = facts.index.status_after_events(event.id.0);
            status.is_unresponsive(to).then_some((send, to))
        }
        _ => None,
    };
    facts.run.infrequent_events().filter_map(receiver).collect()
}

/// Whether the controller's latest leader was another broker than `broker` when `event` happened.
/// That leader may have failed since.
fn was_replaced(facts: Facts<'_>, broker: BrokerId, event: EventId) -> bool {
    let leader = facts.index.status_after_events(event.0).partition.leader;
    let last_elected = || Some(facts.index.elections().rfind(|it| it.event < event)?.winner);
    leader.or_else(last_elected).is_some_and(|it| it != broker)
}

pub fn has_lost_committed_records(facts: Facts<'_>) -> bool {
    !facts.verdict.lost_initial.is_empty() || facts.verdict.lost().any(|r| r.committed.is_some())
}
