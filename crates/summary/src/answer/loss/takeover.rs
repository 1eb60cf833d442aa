//! Explains why a new leader lacked records.
//!
//! An election is the controller's choice of a leader. The takeover is the later `BecameLeader`
//! event, in which the winner starts to lead.

use highwater_core::kafka::cause::{Quantity, Rule};
use highwater_core::kafka::event::{Event, EventKind, Incident, Stop};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, EventId, Offset};

use super::holdings::Holdings;
use super::was_replaced;
use crate::cause::Exclusion;
use crate::facts::Facts;
use crate::finding::{LossFinding, Records, Succession};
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
        let events = &facts.run.events;
        let mut takeovers: Vec<Takeover> = Vec::new();
        for event in events {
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

    /// Whether the leader won an election of this kind.
    pub fn is(self, kind: ElectionKind) -> bool {
        self.election.is_some_and(|election| election.kind == kind)
    }

    pub fn succession(self, facts: Facts<'_>) -> Succession {
        let Some(election) = self.election else {
            return Succession::Failover;
        };
        let status = facts.index.status_after_events(election.event.0);
        match (election.kind, &facts.event(election.event).kind) {
            (ElectionKind::Handover, EventKind::PartitionChanged { reason, .. }) => {
                Succession::Planned((*reason).into())
            }
            (ElectionKind::FromIsr, _) if status.paused.contains(self.leader) => {
                Succession::Stalled
            }
            _ => Succession::Failover,
        }
    }

    /// Finds why the leader lacks `records`, the first of which was at `offset` from the event
    /// `since` on. The result is never empty.
    pub fn explain(
        self,
        facts: Facts<'_>,
        since: EventId,
        offset: Offset,
        records: Records,
    ) -> Vec<LossFinding> {
        let leader = self.leader;
        let events = &facts.run.events[since.0 as usize..self.event.0 as usize];
        if let Some(destroyed) = without_any_copy(facts, events, offset) {
            return vec![destroyed];
        }

        let damage = events
            .iter()
            .rev()
            .find_map(|event| damage_finding(event, leader, offset));
        if !self.is(ElectionKind::Unclean) {
            let join = events.iter().any(|it| joins_without(it, leader, offset));
            let cause = damage.or(join.then_some(LossFinding::JoinedAtStaleHw(leader)));
            return vec![cause.unwrap_or(LossFinding::LeaderLacked(leader))];
        }

        // Damage to the log of a broker from outside the ISR matters only if that log once had the
        // record.
        let had_record = events.iter().any(|event| match event.kind {
            EventKind::Appended { broker, leo, .. }
            | EventKind::Truncated {
                broker, from: leo, ..
            } => broker == leader && leo > offset,
            _ => false,
        });
        let mut causes = Vec::new();
        if had_record {
            causes.extend(damage);
        }

        let initial = facts
            .verdict
            .lost_initial
            .iter()
            .find(|lost| self.leo <= lost.start)
            .cloned();
        causes.push(LossFinding::UncleanLoss {
            broker: leader,
            records,
            initial,
        });
        causes
    }

    /// Says why a broker that had some of the `lost` records did not win the election.
    pub fn passed_over(
        self,
        facts: Facts<'_>,
        holdings: &Holdings,
        lost: &[u64],
    ) -> Option<LossFinding> {
        let election = self.election?.event;
        let holders = |record: &u64| holdings.holders(*record, election);
        let mut records = lost.to_vec();
        records.retain(|record| !holders(record).contains(self.leader));

        let rivals = holders(records.first()?);
        let exclusion = Exclusion::from_election(facts, facts.event(election), &rivals)?;
        records.retain(|record| holders(record).contains(exclusion.broker));
        Some(LossFinding::PassedOver { records, exclusion })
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

/// No election is to blame if `events` had left no log that reaches `offset`.
pub fn without_any_copy(facts: Facts<'_>, events: &[Event], offset: Offset) -> Option<LossFinding> {
    let mut wiped = BrokerSet::new();
    let mut unflushed = BrokerSet::new();
    let state = facts.run.at(facts.run.after(events.last()?.id));
    for broker in &state.cluster().brokers {
        let mut latest_first = events.iter().rev();
        match latest_first.find_map(|event| damage_finding(event, broker.id, offset)) {
            _ if broker.leo() > offset => return None,
            Some(LossFinding::DiskWiped(id)) => wiped.insert(id),
            Some(LossFinding::PowerLoss(id)) => unflushed.insert(id),
            Some(_) => return None,
            None => continue,
        };
    }
    (wiped.len() + unflushed.len() > 0).then_some(LossFinding::NoCopyLeft { wiped, unflushed })
}

/// Reports a disk wipe, a power loss or a truncation to the HW that left the log of `owner` without
/// `offset`.
fn damage_finding(event: &Event, owner: BrokerId, offset: Offset) -> Option<LossFinding> {
    match event.kind {
        EventKind::Incident {
            broker,
            what: Incident::DiskWiped,
        } if broker == owner => Some(LossFinding::DiskWiped(broker)),
        EventKind::BrokerStopped {
            broker,
            how: Stop::PowerLoss(_),
            leo,
            ..
        } if broker == owner && leo <= offset => Some(LossFinding::PowerLoss(broker)),
        EventKind::Truncated {
            broker, from, to, ..
        } if broker == owner
            && (to..from).contains(&offset)
            && event.cause.rule == Rule::TruncateToHw =>
        {
            Some(LossFinding::TruncatedToHw(broker))
        }
        _ => None,
    }
}
