//! The controller's changes to the partition, and the elections among them.

use highwater_core::kafka::event::{self, ChangeReason, Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, EventId, LeaderEpoch, Millis};
use highwater_core::kafka::partition::PartitionState;
use highwater_core::sim::Run;

/// One decision of the controller about the leader, the ISR, the ELR or the replicas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartitionChange {
    pub event: EventId,
    pub at: Millis,
    pub reason: ChangeReason,
    pub before: PartitionState,
    pub after: PartitionState,
    /// Set if the change made another broker the leader.
    pub election: Option<Election>,
}

/// The controller's choice of a new leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Election {
    pub event: EventId,
    pub at: Millis,
    pub winner: BrokerId,
    /// The leader epoch that the election begins.
    pub epoch: LeaderEpoch,
    /// The latest earlier leader. It is the winner itself if that returns after a time without a
    /// leader.
    pub predecessor: Option<BrokerId>,
    pub kind: ElectionKind,
}

/// Where the controller found a new leader. Views match this exhaustively.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ElectionKind {
    /// A working leader gave way to another member of the ISR, as in a controlled shutdown.
    Handover,
    /// A member of the ISR replaced a failed leader.
    FromIsr,
    FromElr,
    /// The ISR and the ELR were empty, so the last known leader was elected.
    LastKnownLeader,
    /// The winner was in neither the ISR nor the ELR.
    Unclean,
}

impl Election {
    /// The event in which the winner hears of this election and starts to lead. `None` if it stops
    /// first, or never hears of it.
    pub fn takeover(self, run: &Run) -> Option<&Event> {
        let mut later = run.events[self.event.0 as usize..].iter();
        let first = later.find(|event| match event.kind {
            // A winner whose metadata is late may first hear of an earlier election.
            EventKind::BecameLeader { broker, epoch, .. } => {
                broker == self.winner && epoch >= self.epoch
            }
            EventKind::BrokerStopped { broker, .. } => broker == self.winner,
            _ => false,
        });
        first.filter(|event| matches!(event.kind, EventKind::BecameLeader { .. }))
    }

    /// Whether the topic had `unclean.leader.election.enable=false` at this election of `run`.
    pub fn had_unclean_off(self, run: &Run) -> bool {
        let state = run.at(run.after(self.event));
        !state.cluster().controller.config.unclean_leader_election
    }
}

impl ElectionKind {
    /// Whether Kafka counts the election as unclean, because the winner may lack committed records.
    pub fn is_unclean(self) -> bool {
        match self {
            ElectionKind::Handover | ElectionKind::FromIsr | ElectionKind::FromElr => false,
            ElectionKind::LastKnownLeader | ElectionKind::Unclean => true,
        }
    }
}

impl PartitionChange {
    /// Reads the change that `event` reports, if it is one. `earlier` has the changes before it.
    pub(super) fn of(event: &Event, earlier: &[PartitionChange]) -> Option<PartitionChange> {
        let EventKind::PartitionChanged {
            before,
            after,
            reason,
            election,
        } = &event.kind
        else {
            return None;
        };
        let mut change = PartitionChange {
            event: event.id,
            at: event.at,
            reason: *reason,
            before: (**before).clone(),
            after: (**after).clone(),
            election: None,
        };

        let kind = match election {
            event::Election::None | event::Election::NoLeader => None,
            event::Election::FromIsr if change.is_planned() => Some(ElectionKind::Handover),
            event::Election::FromIsr => Some(ElectionKind::FromIsr),
            event::Election::FromElr => Some(ElectionKind::FromElr),
            event::Election::LastKnownLeader => Some(ElectionKind::LastKnownLeader),
            event::Election::Unclean => Some(ElectionKind::Unclean),
        };
        let last_leader = || earlier.iter().rev().find_map(|it| it.before.leader);
        change.election = kind.zip(after.leader).map(|(kind, winner)| Election {
            event: event.id,
            at: event.at,
            winner,
            epoch: after.leader_epoch,
            predecessor: before.leader.or_else(last_leader),
            kind,
        });
        Some(change)
    }

    /// Whether the change elected a leader, or left the partition without one.
    pub fn changes_leader(&self) -> bool {
        self.before.leader != self.after.leader
    }

    /// Whether the partition had a leader, and no broker's failure forced the change.
    pub fn is_planned(&self) -> bool {
        let is_forced = matches!(
            self.reason,
            ChangeReason::SessionExpired(_) | ChangeReason::Registered { .. }
        );
        self.before.leader.is_some() && !is_forced
    }

    /// Whether the leader proposed the change, because a follower lagged or caught up.
    pub fn is_proposed_by_leader(&self) -> bool {
        matches!(self.reason, ChangeReason::AlterPartition(_))
    }

    /// The broker whose expired session caused the change.
    pub fn expired_session(&self) -> Option<BrokerId> {
        match self.reason {
            ChangeReason::SessionExpired(broker) => Some(broker),
            _ => None,
        }
    }

    pub fn shrinks_isr(&self) -> bool {
        self.after.isr.len() < self.before.isr.len()
    }

    pub fn left_isr(&self) -> BrokerSet {
        self.before.isr.minus(&self.after.isr)
    }

    pub fn joined_isr(&self) -> BrokerSet {
        self.after.isr.minus(&self.before.isr)
    }
}
