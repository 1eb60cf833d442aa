//! Queries about who was elected, what it lacked, and why another replica could not win.

use highwater_core::kafka::cause::{Quantity, Rule, Value};
use highwater_core::kafka::event::{
    ChangeReason, Election, Event, EventKind, Incident, IsrChange, Stop,
};
use highwater_core::kafka::ids::{BrokerId, EventId, Offset};
use highwater_core::kafka::partition::PartitionState;
use highwater_summary::{Exclusion, ExclusionReason};

use super::history::{Change, History};

/// A way in which a broker loses records that it had.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Damage {
    PowerLoss,
    DiskWiped,
    TruncatedToHw,
}

impl Damage {
    pub fn of(event: &Event) -> Option<(BrokerId, Damage)> {
        match event.kind {
            EventKind::BrokerStopped {
                broker,
                how: Stop::PowerLoss(_),
                ..
            } => Some((broker, Damage::PowerLoss)),
            EventKind::Incident {
                broker,
                what: Incident::DiskWiped,
            } => Some((broker, Damage::DiskWiped)),
            EventKind::Truncated { broker, .. } if event.cause.rule == Rule::TruncateToHw => {
                Some((broker, Damage::TruncatedToHw))
            }
            _ => None,
        }
    }
}

impl Change<'_> {
    /// Whether the change moved leadership cleanly from a leader whose session had not expired.
    pub fn is_planned_election(&self) -> bool {
        matches!(self.election, Election::FromIsr | Election::FromElr)
            && self
                .before
                .leader
                .is_some_and(|leader| self.reason != ChangeReason::SessionExpired(leader))
    }

    pub fn min_isr(&self) -> u64 {
        match self.event.cause.value(Quantity::MinIsr) {
            Some(Value::Count(min)) => *min,
            other => panic!("a partition change has {other:?} as its min ISR"),
        }
    }
}

pub fn is_eligible(partition: &PartitionState, broker: BrokerId) -> bool {
    partition.isr.contains(broker)
        || (partition.elr.contains(broker) && partition.replicas.contains(&broker))
}

impl<'a> History<'a> {
    /// Whether a member of the ISR or the ELR has the record at the end.
    pub fn has_electable_copy(&self, record: u64) -> bool {
        let partition = self.partition_at(self.end());
        self.entries_at(record, self.end())
            .any(|entry| is_eligible(partition, entry.broker))
    }

    pub fn elections_of(&self, broker: BrokerId) -> impl Iterator<Item = &Change<'a>> {
        self.changes.iter().filter(move |change| {
            change.election != Election::None && change.after.leader == Some(broker)
        })
    }

    /// The broker, the event and the LEO of each time that a broker began to lead, from `event` on.
    pub fn takeovers_since(
        &self,
        event: EventId,
    ) -> impl Iterator<Item = (BrokerId, EventId, Offset)> {
        self.since(event)
            .iter()
            .filter_map(|event| match event.kind {
                EventKind::BecameLeader {
                    broker,
                    epoch_start,
                    ..
                } => Some((broker, event.id, epoch_start)),
                _ => None,
            })
    }

    pub fn was_replaced(&self, broker: BrokerId, event: EventId) -> bool {
        let earlier = self.changes.iter().filter(|it| it.event.id < event);
        let last_leader = earlier.filter_map(|it| it.after.leader).next_back();
        let leader = self.partition_at(event).leader.or(last_leader);
        leader.is_some_and(|leader| leader != broker)
    }

    /// Whether the record had been appended by `event`, and `broker` did not have it then.
    fn lacked(&self, broker: BrokerId, record: u64, event: EventId) -> bool {
        self.appends_of(record).any(|append| append.event < event)
            && !self.holds(broker, record, event)
    }

    pub fn took_over_without(&self, broker: BrokerId, record: u64) -> bool {
        self.takeovers_since(EventId(0))
            .any(|(leader, event, _)| leader == broker && self.lacked(leader, record, event))
    }

    pub fn led_after(&self, broker: BrokerId, damage: Damage) -> bool {
        let first = self
            .run
            .events
            .iter()
            .find(|event| Damage::of(event) == Some((broker, damage)));
        first.is_some_and(|event| {
            self.takeovers_since(event.id)
                .any(|(leader, ..)| leader == broker)
        })
    }

    /// Whether a leader proposed `broker` for the ISR after a fetch from below its epoch's start.
    pub fn joined_below_epoch_start(&self, broker: BrokerId) -> bool {
        self.run.events.iter().any(|event| {
            let EventKind::IsrProposed {
                leader,
                change: IsrChange::Expand,
                ref members,
                ..
            } = event.kind
            else {
                return false;
            };
            let state = self.run.at(self.run.after(event.id));
            let role = state.cluster().broker(leader).and_then(|it| it.leader());
            members.contains(broker)
                && role.is_some_and(|role| {
                    let fetched = role.followers.get(&broker).and_then(|it| it.leo);
                    fetched.is_some_and(|leo| leo < role.epoch_start)
                })
        })
    }

    /// Whether a broker without the record won an election while the excluded one had it.
    pub fn passed_over(&self, record: u64, exclusion: Exclusion) -> bool {
        self.changes.iter().any(|change| {
            let event = change.event.id;
            change.election != Election::None
                && change
                    .after
                    .leader
                    .is_some_and(|winner| self.lacked(winner, record, event))
                && self.holds(exclusion.broker, record, event)
                && self.was_excluded(exclusion, event)
        })
    }

    /// Whether the exclusion applied just before `event`.
    pub fn was_excluded(&self, Exclusion { broker, reason }: Exclusion, event: EventId) -> bool {
        if let ExclusionReason::OtherElected(winner) = reason {
            let isr = &self.partition_at(event).isr;
            let mut elections = self.elections_of(winner);
            return elections.any(|it| it.event.id == event)
                && isr.contains(winner)
                && isr.contains(broker)
                && !self.was_fenced(broker, event);
        }
        if is_eligible(self.partition_at(event), broker) {
            let expected = if self.was_down_at(broker, event) {
                ExclusionReason::Down
            } else {
                ExclusionReason::Fenced
            };
            return reason == expected && self.was_fenced(broker, event);
        }
        if reason == ExclusionReason::OutsideIsr {
            return true;
        }

        // The other reasons describe the change in which the broker last ceased to be eligible.
        let exit = self
            .changes
            .iter()
            .rfind(|change| change.event.id < event && is_eligible(change.before, broker));
        let Some(exit) = exit else {
            return false;
        };

        let settings = &self.run.scenario.settings;
        let is_below_min = (exit.after.isr.len() as u64) < exit.min_isr();
        match reason {
            ExclusionReason::Down
            | ExclusionReason::Fenced
            | ExclusionReason::OutsideIsr
            | ExclusionReason::OtherElected(_) => false,
            ExclusionReason::ElrOff => {
                is_below_min && settings.rules.elr_available && !settings.elr_enabled()
            }
            ExclusionReason::ElrUnavailable => is_below_min && !settings.rules.elr_available,
            ExclusionReason::IsrMetMinimum(min) => !is_below_min && min == exit.min_isr(),
            ExclusionReason::UncleanShutdown => {
                exit.reason
                    == ChangeReason::Registered {
                        broker,
                        clean: false,
                    }
            }
            ExclusionReason::ElrCleared => exit.event.cause.rule == Rule::ClearElr,
        }
    }

    pub fn was_down_at(&self, id: BrokerId, event: EventId) -> bool {
        let latest = self
            .before(event)
            .iter()
            .rev()
            .find_map(|event| match event.kind {
                EventKind::BrokerStopped { broker, .. } if broker == id => Some(true),
                EventKind::BrokerStarted { broker, .. } if broker == id => Some(false),
                _ => None,
            });
        latest.unwrap_or_else(|| self.starts_down(id))
    }

    /// Whether the controller could not elect the broker just before `event`: it was fenced, newly
    /// registered or shutting down.
    pub fn was_fenced(&self, id: BrokerId, event: EventId) -> bool {
        let latest = self
            .before(event)
            .iter()
            .rev()
            .find_map(|event| match event.kind {
                EventKind::BrokerFenced { broker, .. }
                | EventKind::BrokerRegistered { broker, .. }
                | EventKind::ControlledShutdownBegan { broker }
                    if broker == id =>
                {
                    Some(true)
                }
                EventKind::BrokerUnfenced { broker, .. } if broker == id => Some(false),
                _ => None,
            });
        latest.unwrap_or_else(|| self.starts_down(id))
    }

    pub fn starts_down(&self, broker: BrokerId) -> bool {
        let mut initial = self
            .run
            .scenario
            .start
            .iter()
            .flat_map(|start| &start.replicas);
        initial.any(|replica| replica.broker == broker && replica.down)
    }

    /// Whether the run ends with these replicas, and the last request that changed them had this
    /// `reason`.
    pub fn was_assigned(&self, replicas: &[BrokerId], reason: ChangeReason) -> bool {
        let request = self.changes.iter().rfind(|change| {
            let is_request = matches!(
                change.reason,
                ChangeReason::Reassignment | ChangeReason::ReassignmentCancelled
            );
            let (before, after) = (change.before, change.after);
            is_request
                && (before.replicas != after.replicas
                    || before.is_reassigning()
                    || after.is_reassigning())
        });
        request.is_some_and(|change| change.reason == reason)
            && self.partition_at(self.end()).replicas == replicas
    }
}
