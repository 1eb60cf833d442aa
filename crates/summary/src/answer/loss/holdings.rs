//! Traces which logs held each lost record, and when.

use std::ops::Range;

use highwater_core::kafka::event::{Event, EventKind, Incident};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, EventId, Offset};
use highwater_core::kafka::map::Map;

const END: Offset = Offset(u64::MAX);

/// One record in one broker's log.
pub struct Holding {
    pub broker: BrokerId,
    pub offset: Offset,
    /// From the append to the event that removed the record, if any did.
    pub during: Range<EventId>,
}

/// The holdings of each record, in the order of their appends.
pub struct Holdings(Map<u64, Vec<Holding>>);

impl Holdings {
    /// Follows the sorted `records` through a run's events.
    pub fn trace(events: &[Event], records: &[u64]) -> Holdings {
        let mut holdings = Holdings(Map::new());
        for event in events {
            match event.kind {
                EventKind::Appended { broker, batch, .. } => {
                    let (first, count) = event.kind.records().unwrap_or_default();
                    let later = &records[records.partition_point(|record| *record < first)..];
                    for &record in later.iter().take_while(|record| **record - first < count) {
                        holdings.0.entry(record).or_default().push(Holding {
                            broker,
                            offset: batch.base.plus(record - first),
                            during: event.id..EventId(u32::MAX),
                        });
                    }
                }
                // A follower behind the leader's log start drops its whole log and resumes at `to`.
                EventKind::Truncated {
                    broker, from, to, ..
                } if to > from => holdings.remove(broker, Offset(0)..END, event.id),
                EventKind::Truncated {
                    broker, to: leo, ..
                }
                | EventKind::BrokerStopped { broker, leo, .. } => {
                    holdings.remove(broker, leo..END, event.id)
                }
                EventKind::Incident {
                    broker,
                    what: Incident::LogStartMoved(start),
                } => holdings.remove(broker, Offset(0)..start, event.id),
                _ => {}
            }
        }
        holdings
    }

    fn remove(&mut self, broker: BrokerId, offsets: Range<Offset>, event: EventId) {
        for holding in self.0.values_mut().flatten() {
            if holding.broker == broker && offsets.contains(&holding.offset) {
                holding.during.end = holding.during.end.min(event);
            }
        }
    }

    pub fn of(&self, record: u64) -> impl Iterator<Item = &Holding> {
        self.0.get(&record).into_iter().flatten()
    }

    /// The brokers, running or not, whose logs had the record when `event` happened.
    pub fn holders(&self, record: u64, event: EventId) -> BrokerSet {
        self.of(record)
            .filter(|holding| holding.during.contains(&event))
            .map(|holding| holding.broker)
            .collect()
    }
}
