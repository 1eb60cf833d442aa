//! Rebuilds the acks, the logs and the partition's state from a run's events, in the plainest way.

use std::collections::BTreeMap;
use std::ops::Range;

use highwater_core::kafka::event::{ChangeReason, Election, Event, EventKind, Outcome};
use highwater_core::kafka::ids::{BrokerId, EventId, LeaderEpoch, Offset, SendId};
use highwater_core::kafka::partition::PartitionState;
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::Run;

/// A run's events, sorted into the kinds that the checks ask about.
pub struct History<'a> {
    pub run: &'a Run,
    /// The records and `acks` of each send.
    pub sends: BTreeMap<SendId, (Range<u64>, Acks)>,
    pub acks: Vec<Ack>,
    pub appends: Vec<Append>,
    pub changes: Vec<Change<'a>>,
    pub entries: Vec<LogEntry>,
}

/// A success response that reached the producer.
pub struct Ack {
    pub broker: BrokerId,
    /// The event in which the broker sent the response.
    pub sent: EventId,
    /// The event in which the producer received it.
    pub received: EventId,
    pub acks: Acks,
    pub records: Range<u64>,
    /// The offset of the first record.
    pub base: Offset,
}

/// A leader's append of a send.
pub struct Append {
    pub broker: BrokerId,
    pub event: EventId,
    pub send: SendId,
    pub records: Range<u64>,
}

/// A `PartitionChanged` event.
pub struct Change<'a> {
    pub event: &'a Event,
    pub before: &'a PartitionState,
    pub after: &'a PartitionState,
    pub reason: ChangeReason,
    pub election: Election,
}

/// One record in one broker's log.
pub struct LogEntry {
    pub broker: BrokerId,
    pub record: u64,
    pub offset: Offset,
    pub epoch: LeaderEpoch,
    /// From the append to the truncation. Retention does not end it.
    pub held: Range<EventId>,
}

impl<'a> History<'a> {
    pub fn new(run: &'a Run) -> History<'a> {
        let mut history = History {
            run,
            sends: BTreeMap::new(),
            acks: Vec::new(),
            appends: Vec::new(),
            changes: Vec::new(),
            entries: Vec::new(),
        };
        for event in &run.events {
            history.add(event);
        }
        history
    }

    fn add(&mut self, event: &'a Event) {
        let records = event
            .kind
            .records()
            .map_or(0..0, |(first, count)| first..first + count);
        match event.kind {
            EventKind::ProduceCalled { send, acks, .. } => {
                // A send of traffic can join an earlier batch.
                let (batch, _) = self.sends.entry(send).or_insert((records.clone(), acks));
                batch.end = records.end;
            }
            EventKind::ProduceAnswered {
                send,
                outcome: Outcome::Ok(base),
                ..
            } => {
                let (broker, sent) = self
                    .find_response(event, send)
                    .expect("a response behind each ack");
                let (records, acks) = self.sends[&send].clone();
                self.acks.push(Ack {
                    broker,
                    sent,
                    received: event.id,
                    acks,
                    records,
                    base,
                });
            }
            EventKind::Appended {
                broker,
                batch,
                send,
                ..
            } => {
                self.entries.extend(records.clone().map(|record| LogEntry {
                    broker,
                    record,
                    offset: batch.base.plus(record - records.start),
                    epoch: batch.epoch,
                    held: event.id..EventId(u32::MAX),
                }));
                self.appends.extend(send.map(|send| Append {
                    broker,
                    event: event.id,
                    send,
                    records,
                }));
            }
            EventKind::Truncated {
                broker, from, to, ..
            } if to > from => {
                // A follower behind the leader's log start drops its whole log and resumes at `to`.
                self.truncate(broker, Offset(0), event.id);
            }
            EventKind::Truncated {
                broker, to: leo, ..
            }
            | EventKind::BrokerStopped { broker, leo, .. } => self.truncate(broker, leo, event.id),
            EventKind::PartitionChanged {
                ref before,
                ref after,
                reason,
                election,
            } => {
                self.changes.push(Change {
                    event,
                    before,
                    after,
                    reason,
                    election,
                });
            }
            _ => {}
        }
    }

    /// The receiver of the attempt that `answer` ends, and the event that sent its response.
    fn find_response(&self, answer: &Event, answered: SendId) -> Option<(BrokerId, EventId)> {
        let EventKind::MessageArrived { message } =
            self.run.events[answer.cause.trigger?.0 as usize].kind
        else {
            return None;
        };

        let mut earlier = self.before(answer.id).iter().rev();
        let sent = earlier.find(|event| event.kind == EventKind::MessageSent { message })?;
        earlier.find_map(|event| match event.kind {
            EventKind::ProduceSent { send, to, .. } if send == answered => Some((to, sent.id)),
            _ => None,
        })
    }

    fn truncate(&mut self, broker: BrokerId, end: Offset, event: EventId) {
        for entry in &mut self.entries {
            if entry.broker == broker && entry.offset >= end {
                entry.held.end = entry.held.end.min(event);
            }
        }
    }

    /// The position after the last event.
    pub fn end(&self) -> EventId {
        EventId(self.run.events.len() as u32)
    }

    pub fn before(&self, event: EventId) -> &'a [Event] {
        &self.run.events[..event.0 as usize]
    }

    pub fn since(&self, event: EventId) -> &'a [Event] {
        &self.run.events[event.0 as usize..]
    }

    pub fn has(&self, matches: impl Fn(&EventKind) -> bool) -> bool {
        self.run.events.iter().any(|event| matches(&event.kind))
    }

    /// The controller's state just before `event`.
    pub fn partition_at(&self, event: EventId) -> &'a PartitionState {
        match self.changes.iter().find(|change| change.event.id >= event) {
            Some(next) => next.before,
            None => &self.run.last().cluster().controller.partition,
        }
    }

    /// The entries of `record` in all logs when `event` happened.
    pub fn entries_at(&self, record: u64, event: EventId) -> impl Iterator<Item = &LogEntry> {
        self.entries
            .iter()
            .filter(move |entry| entry.record == record && entry.held.contains(&event))
    }

    /// Whether one of `events` delivers an offset at which its broker has had `record`.
    pub fn consumed(&self, record: u64, events: &[Event]) -> bool {
        let mut entries = self.entries.iter().filter(|entry| entry.record == record);
        entries.any(|entry| {
            events.iter().any(|event| {
                matches!(event.kind, EventKind::Consumed { from, to, broker, .. }
                    if broker == entry.broker && (from..to).contains(&entry.offset))
            })
        })
    }

    pub fn holds(&self, broker: BrokerId, record: u64, event: EventId) -> bool {
        self.entries_at(record, event)
            .any(|entry| entry.broker == broker)
    }
}
