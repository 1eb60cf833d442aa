//! Measures reads from the send, as the Reads tile and the consumer's chart do.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::Millis;
use highwater_core::sim::impact::{Wait, Write};

use crate::delay::read_waits;
use crate::facts::{Facts, NOTICEABLE};
use crate::interval::{FOREVER, Period};
use crate::losses::{Losses, dropped_at};

/// How long consecutive records kept the consumer waiting. A lost record waits no longer.
#[derive(Clone, Copy)]
pub(crate) struct ReadWait {
    pub period: Period,
    /// `None` if the records never became readable.
    pub readable_at: Option<Millis>,
}

impl ReadWait {
    /// The wait, if the records became readable. If the consumer has not received them, it counts
    /// until then.
    pub fn ended(self) -> Option<Period> {
        let end = self.period.end.max(Some(self.readable_at?));
        Some(Period { end, ..self.period })
    }
}

/// The waits of the start section's records, and then that of each write.
pub(crate) fn waits_from_send(facts: Facts<'_>, losses: &Losses) -> Vec<ReadWait> {
    let initial = facts.impact.initial.iter().map(|wait| ReadWait {
        period: wait.into(),
        readable_at: wait.hidden.end.filter(|_| !wait.is_dropped),
    });

    let mut receipts = read_waits(facts).into_iter().peekable();
    let wait = |write: &Write| {
        let record = write.records.start;
        let received = receipts.next_if(|wait| wait.record == record);
        let readable_at = write.hidden.as_ref().and_then(|wait| wait.end);
        let end = match (readable_at, received) {
            // The consumer's fetch always takes a moment, which the chart does not draw.
            (Some(readable), Some(wait))
                if wait.period.end_or_forever().since(readable) >= NOTICEABLE =>
            {
                wait.period.end_or_forever()
            }
            (Some(readable), _) => readable,
            // The consumer can get a record from the leader that its follower never serves.
            (None, Some(wait)) => wait.period.end_or_forever(),
            (None, None) => abandoned_at(facts, write),
        };

        let lost = losses.event_of(record).map(|event| facts.event(event).at);
        let end = end.min(lost.unwrap_or(FOREVER));
        let start = facts.record(record).sent.at;
        let end = Some(end.max(start)).filter(|end| *end != FOREVER);
        ReadWait {
            period: Period { start, end },
            readable_at,
        }
    };
    initial
        .chain(facts.impact.writes.iter().map(wait))
        .collect()
}

/// The longest wait that [ended](ReadWait::ended), or of the start section's records that were
/// dropped.
pub(crate) fn longest(facts: Facts<'_>, losses: &Losses) -> Option<Period> {
    let dropped = facts.impact.initial.iter().filter(|it| it.is_dropped);
    let waits = waits_from_send(facts, losses).into_iter();
    let waits = waits
        .filter_map(ReadWait::ended)
        .chain(dropped.map(Period::from));
    waits.rev().max_by_key(|wait| wait.length())
}

/// When a record that the consumer will never receive stops waiting: once it is dropped, aborted or
/// skipped, and the producer has finished sending it.
pub(crate) fn abandoned_at(facts: Facts<'_>, write: &Write) -> Millis {
    let end_of = |wait: &Wait| wait.end.unwrap_or(FOREVER);
    // An `acks=0` send has no wait, and is finished when its request leaves.
    let record = facts.record(write.records.start);
    let request_left = || {
        let mut later = facts.run.events[record.sent.event.0 as usize..].iter();
        let result = later.find(|event| matches!(event.kind, EventKind::ProduceAnswered { send, retry: false, .. } if send == write.send));
        result.map(|event| event.at)
    };
    let sent_until = write.ack.as_ref().map(end_of).or_else(request_left);

    // The consumer's replica may never serve a record that the consumer has moved past.
    let skipped = record.visible.filter(|_| record.skipped).map(|it| it.at);
    let hidden = write.hidden.as_ref();
    let hidden_until =
        dropped_at(write, record).or(hidden.map(|wait| wait.end.or(skipped).unwrap_or(FOREVER)));
    hidden_until.max(sent_until).unwrap_or_default()
}
