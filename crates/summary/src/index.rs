//! Indexes a run's state: its elections, and the faults, replica roles and ISR after each event.
//!
//! The index is built once per run, without its verdict. The run's [`Answer`](crate::Answer) and
//! every view read it, so they agree.

mod faults;
mod injected;
mod partition;
mod status;
#[cfg(test)]
mod tests;

use highwater_core::kafka::event::{Event, EventKind, TransactionState};
use highwater_core::kafka::ids::{BrokerId, EventId, Millis};
use highwater_core::kafka::map::Map;
use highwater_core::scenario::value::StepOutcome;
use highwater_core::sim::Run;

pub use faults::BrokerFault;
pub use injected::{Fault, FaultKind};
pub use partition::{Election, ElectionKind, PartitionChange};
pub use status::{ClusterStatus, ReplicaRole};

use crate::interval::{Interval, Period};

/// The [`ClusterStatus`] at every point of a run. A lookup is a binary search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunIndex {
    /// The times at which the consumer received records.
    pub(crate) read_times: Vec<Millis>,
    /// The initial cluster status, then the status after each event that changed it.
    changes: Vec<StatusChange>,
    partition_changes: Vec<PartitionChange>,
    /// The faults that the script caused, in order.
    pub(crate) faults: Vec<Interval<Fault>>,
    /// When each transaction ended and whether it committed or aborted, by transaction number.
    pub(crate) transaction_ends: Map<u32, (Millis, TransactionState)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct StatusChange {
    /// The number of events up to and including the one that caused this change.
    event_count: u32,
    at: Millis,
    status: ClusterStatus,
}

impl RunIndex {
    pub fn new(run: &Run) -> RunIndex {
        let mut status = ClusterStatus::initial(run);
        let mut changes = vec![StatusChange {
            event_count: 0,
            at: Millis(0),
            status: status.clone(),
        }];
        let replicas = run.scenario.all_replicas();
        let mut latest_action = None;
        let mut transaction_ends = Map::new();
        let mut steps = Vec::new();
        let mut read_times = Vec::new();
        let mut partition_changes = Vec::new();

        for event in run.infrequent_events() {
            let change = PartitionChange::of(event, &partition_changes);
            partition_changes.extend(change);
            match event.kind {
                EventKind::Step { step } => {
                    let is_possible =
                        !matches!(run.steps[step as usize].outcome, StepOutcome::Impossible(_));
                    latest_action = is_possible.then(|| &run.scenario.steps[step as usize].action);
                    steps.extend(latest_action.map(|action| (event, action)));
                }
                EventKind::Consumed { .. } => read_times.push(event.at),
                EventKind::TransactionChanged { transaction, state }
                    if state != TransactionState::Began =>
                {
                    transaction_ends.insert(transaction, (event.at, state));
                }
                _ => {}
            }

            if status.apply(&event.kind, latest_action, &replicas)
                && status != changes[changes.len() - 1].status
            {
                changes.push(StatusChange {
                    event_count: event.id.0 + 1,
                    at: event.at,
                    status: status.clone(),
                });
            }
        }

        let mut index = RunIndex {
            read_times,
            changes,
            partition_changes,
            faults: Vec::new(),
            transaction_ends,
        };
        for (step, action) in steps {
            index.faults.extend(index.fault_of_step(step, action));
        }
        index
    }

    /// The status after the first `events` events.
    pub fn status_after_events(&self, events: u32) -> &ClusterStatus {
        let count = self.changes.partition_point(|c| c.event_count <= events);
        &self.changes[count - 1].status
    }

    /// The status after all events of the millisecond `at`.
    pub fn at(&self, at: Millis) -> &ClusterStatus {
        let count = self.changes.partition_point(|change| change.at <= at);
        &self.changes[count - 1].status
    }

    pub fn last(&self) -> &ClusterStatus {
        self.status_after_events(u32::MAX)
    }

    /// The first event from `first` on after which `condition` holds.
    pub(crate) fn next_event(
        &self,
        first: EventId,
        condition: &dyn Fn(&ClusterStatus) -> bool,
    ) -> Option<EventId> {
        if condition(self.status_after_events(first.0 + 1)) {
            return Some(first);
        }
        let mut later = self.changes.iter().filter(|it| it.event_count > first.0);
        Some(EventId(
            later.find(|it| condition(&it.status))?.event_count - 1,
        ))
    }

    /// When the consumer first received records at or after `at`.
    pub fn next_read(&self, at: Millis) -> Option<Millis> {
        let next = self.read_times.partition_point(|read| *read < at);
        self.read_times.get(next).copied()
    }

    /// The controller's changes to the partition, in order.
    pub fn partition_changes(&self) -> &[PartitionChange] {
        &self.partition_changes
    }

    /// The changes to the partition among `events`, which are consecutive events of the run.
    pub fn partition_changes_in(&self, events: &[Event]) -> &[PartitionChange] {
        let (Some(first), Some(last)) = (events.first(), events.last()) else {
            return &[];
        };
        let all = &self.partition_changes;
        let start = all.partition_point(|change| change.event < first.id);
        &all[start..all.partition_point(|change| change.event <= last.id)]
    }

    /// The change to the partition that `event` reports, if it is one.
    pub fn partition_change(&self, event: EventId) -> Option<&PartitionChange> {
        let all = &self.partition_changes;
        let found = all.binary_search_by_key(&event, |change| change.event);
        found.ok().map(|index| &all[index])
    }

    /// The run's elections, in order.
    pub fn elections(&self) -> impl DoubleEndedIterator<Item = Election> {
        self.partition_changes.iter().filter_map(|it| it.election)
    }

    /// The broker whose expired session `event` reports: by fencing it, or by changing the
    /// partition.
    pub fn expired_session(&self, event: &Event) -> Option<BrokerId> {
        match event.kind {
            EventKind::BrokerFenced {
                broker,
                session_expired,
            } => session_expired.then_some(broker),
            _ => self.partition_change(event.id)?.expired_session(),
        }
    }

    /// A transaction's state according to the coordinator, even if the log lacks the marker.
    /// `Began` at any time before it ends.
    pub fn transaction_state_at(&self, transaction: u32, at: Millis) -> TransactionState {
        let end = self.transaction_ends.get(&transaction);
        end.filter(|(ended, _)| *ended <= at)
            .map_or(TransactionState::Began, |(_, state)| *state)
    }

    /// The periods in which `condition` holds. See [`RunIndex::spans`].
    pub(crate) fn spans_where(
        &self,
        condition: &dyn Fn(&ClusterStatus) -> bool,
    ) -> Vec<Interval<()>> {
        self.spans(|status| condition(status).then_some(()))
    }

    /// Splits the run wherever `property` changes, and omits the periods in which it is `None`. For
    /// example, `|status| status.partition.leader` gives each leader's term. Only the last status
    /// of each millisecond counts.
    pub fn spans<T: PartialEq>(
        &self,
        property: impl Fn(&ClusterStatus) -> Option<T>,
    ) -> Vec<Interval<T>> {
        self.spans_until(u32::MAX, property)
    }

    /// Like [`RunIndex::spans`], for the first `events` events of the run.
    pub fn spans_until<T: PartialEq>(
        &self,
        events: u32,
        property: impl Fn(&ClusterStatus) -> Option<T>,
    ) -> Vec<Interval<T>> {
        let count = self.changes.partition_point(|c| c.event_count <= events);
        let mut spans: Vec<Interval<T>> = Vec::new();
        for changes in self.changes[..count].chunk_by(|a, b| a.at == b.at) {
            let StatusChange { at, status, .. } = &changes[changes.len() - 1];
            let value = property(status);
            if let Some(open) = spans.last_mut().filter(|span| span.end.is_none()) {
                if value.as_ref() == Some(&open.by) {
                    continue;
                }
                open.end = Some(*at);
            }
            spans.extend(value.map(|value| Period::new(*at, None).with(value)));
        }
        spans
    }
}
