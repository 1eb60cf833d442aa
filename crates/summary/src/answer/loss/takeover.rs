//! Explains why a new leader lacked records.
//!
//! An election is the controller's choice of a leader. The takeover is the later `BecameLeader`
//! event, in which the winner starts to lead.

use highwater_core::kafka::cause::{Quantity, Rule};
use highwater_core::kafka::event::{Event, EventKind, Incident, Stop};
use highwater_core::kafka::ids::{BrokerId, EventId, Offset};
use highwater_core::kafka::map::Set;

use super::holdings::Holdings;
use super::{LossCause, MissingBecause, was_replaced};
use crate::cause::Exclusion;
use crate::facts::Facts;
use crate::finding::Records;
use crate::index::{Election, ElectionKind};

#[derive(Clone, Copy, PartialEq)]
pub struct Takeover {
    pub leader: BrokerId,
    pub event: EventId,
    pub leo: Offset,
    /// `None` if the broker only renewed its leadership, for example after a restart.
    election: Option<Election>,
}

impl Takeover {
    /// The run's takeovers, except those of brokers that acted on outdated metadata.
    pub fn all(facts: Facts<'_>) -> Vec<Takeover> {
        let mut takeovers: Vec<Takeover> = Vec::new();
        for event in facts.run.infrequent_events() {
            if let EventKind::BecameLeader {
                broker,
                epoch_start,
                ..
            } = event.kind
                && !was_replaced(facts, broker, event.id)
            {
                let since = takeovers.last().map_or(EventId(0), |last| last.event);
                let election = facts.index.elections().rfind(|election| {
                    election.winner == broker && (since..event.id).contains(&election.event)
                });
                takeovers.push(Takeover {
                    leader: broker,
                    event: event.id,
                    leo: epoch_start,
                    election,
                });
            }
        }
        takeovers
    }

    /// Finds why the leader lacks the record at `offset`, and the event that decided its loss.
    /// `events` lead from its append to this takeover. The leader `had_it` if its log ever did.
    pub fn explain(self, events: &[Event], offset: Offset, had_it: bool) -> (LossCause, EventId) {
        let leader = self.leader;
        let in_sync = self
            .election
            .is_some_and(|it| matches!(it.kind, ElectionKind::FromIsr | ElectionKind::Handover));
        let last_damage = || {
            events
                .iter()
                .rev()
                .find_map(|it| damage(it, leader, offset))
        };
        let why = if had_it && let Some(damage) = last_damage() {
            damage
        } else if in_sync && events.iter().any(|it| joins_without(it, leader, offset)) {
            MissingBecause::JoinedAtStaleHw
        } else {
            MissingBecause::NotFetched { in_sync }
        };

        let decided = self.election.map_or(self.event, |it| it.event);
        (LossCause::NewLeaderLacks(leader, why), decided)
    }

    /// Says why a broker that had some of the `lost` records did not win the election.
    pub fn passed_over(
        self,
        facts: Facts<'_>,
        holdings: &Holdings,
        lost: &[u64],
    ) -> Option<(Exclusion, Records)> {
        let election = self.election?.event;
        let holders = |record: &u64| holdings.holders(*record, election);
        let mut records = lost.to_vec();
        records.retain(|record| !holders(record).contains(self.leader));

        let rivals = holders(records.first()?);
        let exclusion = Exclusion::from_election(facts, facts.event(election), &rivals)?;
        records.retain(|record| holders(record).contains(exclusion.broker));
        Some((exclusion, records))
    }
}

/// Whether a leader that had taken over with `offset` admits `follower` to the ISR without it, which
/// only its stale HW allows (KAFKA-7128).
fn joins_without(event: &Event, follower: BrokerId, offset: Offset) -> bool {
    let EventKind::IsrProposed { leader, .. } = event.kind else {
        return false;
    };
    let cause = &event.cause;
    let leo = cause.offset(Quantity::FollowerLeo { leader, follower });
    let epoch_start = cause.offset(Quantity::EpochStart(leader));
    cause.rule == Rule::IsrExpand
        && leo
            .zip(epoch_start)
            .is_some_and(|(leo, start)| (leo..start).contains(&offset))
}

/// The lost disk or power failure among `events` that left no log with `offset`, if there was one.
pub fn last_copy_destroyed(facts: Facts<'_>, events: &[Event], offset: Offset) -> Option<EventId> {
    let state = facts.run.at(facts.run.after(events.last()?.id));
    let brokers = &state.cluster().brokers;
    if brokers.iter().any(|broker| broker.leo() > offset) {
        return None;
    }

    let mut damages = Set::new();
    for broker in brokers {
        let mut was_truncated = false;
        for event in events {
            match damage(event, broker.id, offset) {
                Some(MissingBecause::TruncatedToHw(_)) => was_truncated = true,
                Some(_) => {
                    was_truncated = false;
                    damages.insert(event.id);
                }
                None => {}
            }
        }
        if was_truncated {
            return None;
        }
    }

    // A fetch response in transit can bring a copy back, and a copy that outlived every damage went
    // in another way, such as by a reassignment.
    let is_copy =
        |it: &&Event| matches!(it.kind, EventKind::Appended { batch, .. } if batch.end() > offset);
    let last_copy = events.iter().rfind(is_copy).map(|it| it.id);
    let leaves_none = |event: &EventId| {
        let state = facts.run.at(facts.run.after(*event));
        let mut brokers = state.cluster().brokers.iter();
        brokers.all(|broker| broker.leo() <= offset)
    };
    let mut later = damages.into_iter().filter(|it| Some(*it) > last_copy);
    later.find(leaves_none)
}

/// Reports a disk wipe, a power loss or a truncation to the HW that left the log of `owner` without
/// `offset`.
fn damage(event: &Event, owner: BrokerId, offset: Offset) -> Option<MissingBecause> {
    match event.kind {
        EventKind::Incident {
            broker,
            what: Incident::DiskWiped,
        } if broker == owner => Some(MissingBecause::DiskWiped),
        EventKind::BrokerStopped {
            broker,
            how: Stop::PowerLoss(_),
            leo,
            ..
        } if broker == owner && leo <= offset => Some(MissingBecause::PowerLoss),
        EventKind::Truncated {
            broker, from, to, ..
        } if broker == owner
            && (to..from).contains(&offset)
            && event.cause.rule == Rule::TruncateToHw =>
        {
            Some(MissingBecause::TruncatedToHw(event.id))
        }
        _ => None,
    }
}
