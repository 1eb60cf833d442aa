//! Remembers which log entries have been committed. The brokers' state cannot tell, because a
//! restart or a truncation can lower every HW that had passed an entry.

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, Offset};
use highwater_core::kafka::map::Map;
use highwater_core::kafka::record::Batch;
use highwater_core::sim::{Instant, Run};

use crate::cluster::history::state_at;

/// The log entries that a HW has passed, up to some event of a run.
#[derive(Default)]
pub struct Commits {
    /// The entries, once for each replica whose HW passed them.
    passed: Vec<Batch>,
    replicas: Map<BrokerId, Replica>,
    /// The number of events applied so far.
    event_count: usize,
}

#[derive(Default)]
struct Replica {
    log: Vec<Batch>,
    hw: Offset,
}

impl Commits {
    /// The entries that are committed before the run's first event.
    pub fn at_start(run: &Run) -> Commits {
        let mut commits = Commits::default();
        if run.scenario.start.is_some() {
            for broker in &state_at(run, Instant::default()).cluster().brokers {
                commits.replica(broker.id).log = broker.log.batches().to_vec();
                commits.set_hw(broker.id, broker.hw());
            }
        }
        commits
    }

    /// Applies those of the run's first `events` that have not been applied yet.
    pub fn advance(&mut self, events: &[Event]) {
        for event in events.iter().skip(self.event_count) {
            match event.kind {
                EventKind::Appended { broker, batch, .. } => self.replica(broker).log.push(batch),
                EventKind::HwChanged { broker, to, .. } => self.set_hw(broker, to),
                EventKind::Truncated {
                    broker,
                    to,
                    hw,
                    from,
                    ..
                } => {
                    // A follower that jumps ahead to the leader's log start discards its whole log.
                    self.replica(broker)
                        .truncate(if to > from { Offset(0) } else { to });
                    self.set_hw(broker, hw);
                }
                EventKind::BrokerStarted {
                    broker, leo, hw, ..
                } => {
                    self.replica(broker).truncate(leo);
                    self.set_hw(broker, hw);
                }
                _ => {}
            }
        }
        self.event_count = self.event_count.max(events.len());
    }

    /// The committed entries, in no particular order and with repeats.
    pub fn entries(&self) -> &[Batch] {
        &self.passed
    }

    fn replica(&mut self, broker: BrokerId) -> &mut Replica {
        self.replicas.entry(broker).or_default()
    }

    fn set_hw(&mut self, broker: BrokerId, hw: Offset) {
        let replica = self.replicas.entry(broker).or_default();
        let from = std::mem::replace(&mut replica.hw, hw);
        self.passed.extend(entries_between(&replica.log, from, hw));
    }
}

impl Replica {
    fn truncate(&mut self, leo: Offset) {
        self.log = self.log.iter().filter_map(|it| it.up_to(leo)).collect();
    }
}

/// The parts of a log's batches that lie between two offsets.
pub(super) fn entries_between(
    log: &[Batch],
    from: Offset,
    to: Offset,
) -> impl Iterator<Item = Batch> {
    let later = &log[log.partition_point(|batch| batch.end() <= from)..];
    later
        .iter()
        .map_while(move |batch| batch.starting_at(from)?.up_to(to))
}
