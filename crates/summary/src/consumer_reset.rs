//! Recognizes the events in which the consumer applies `auto.offset.reset`.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{EventId, Offset};
use highwater_core::sim::{RecordVerdict, Run};

/// The consumer's position was not valid in the leader's log, so it moved to the log's start or
/// end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ConsumerReset {
    pub event: EventId,
    /// The consumer's new position.
    pub to: Offset,
}

impl ConsumerReset {
    pub fn of(event: &Event) -> Option<ConsumerReset> {
        match (event.cause.rule, &event.kind) {
            (
                Rule::ConsumerReset,
                &(EventKind::ConsumerFailed { position: to, .. }
                | EventKind::ConsumerMoved { to, .. }),
            ) => Some(ConsumerReset {
                event: event.id,
                to,
            }),
            _ => None,
        }
    }

    /// The reset that took the consumer past a skipped record. `None` if it had already read beyond
    /// the record.
    pub(crate) fn that_skipped(run: &Run, record: &RecordVerdict) -> Option<ConsumerReset> {
        let append = record.appended.last()?;
        let later = &run.events[append.since.event.0 as usize..];
        let mut unread = later.iter().take_while(
            |event| !matches!(event.kind, EventKind::Consumed { to, .. } if to > append.offset),
        );
        unread.find_map(|event| ConsumerReset::of(event).filter(|reset| reset.to > append.offset))
    }
}
