//! An index of a run's significant events ("moments"), which the user can step through.

use highwater_core::kafka::ids::EventId;
use highwater_core::sim::{Instant, Run};
use highwater_summary::Prominence;

/// The significant events of a run, in order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Moments {
    list: Vec<(Instant, EventId)>,
}

impl Moments {
    /// Indexes a run's significant events. `causes`, the events that led to the outcome, are always
    /// included so that the playhead can stop at each.
    pub fn of(run: &Run, causes: &[EventId]) -> Moments {
        let list = run
            .events
            .iter()
            .filter(|event| Prominence::Change.is_reached_by(event) || causes.contains(&event.id))
            .map(|event| (run.after(event.id), event.id))
            .collect();
        Moments { list }
    }

    /// The number of significant events at or before `instant`.
    pub fn count_up_to(&self, instant: Instant) -> usize {
        self.list.partition_point(|(moment, _)| *moment <= instant)
    }

    /// The last significant event at or before `instant`.
    pub fn at(&self, instant: Instant) -> Option<(Instant, EventId)> {
        let count = self.count_up_to(instant);
        self.list.get(count.checked_sub(1)?).copied()
    }

    /// The first significant event after `instant`.
    pub fn next(&self, instant: Instant) -> Option<(Instant, EventId)> {
        let count = self.count_up_to(instant);
        self.list.get(count).copied()
    }

    /// The last significant event strictly before `instant`.
    pub fn previous(&self, instant: Instant) -> Option<(Instant, EventId)> {
        let count = self.list.partition_point(|(moment, _)| *moment < instant);
        self.list.get(count.checked_sub(1)?).copied()
    }

    /// Iterates over the significant events in order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (Instant, EventId)> + '_ {
        self.list.iter().copied()
    }

    pub fn len(&self) -> usize {
        self.list.len()
    }

    pub fn is_empty(&self) -> bool {
        self.list.is_empty()
    }
}
