//! Explains records that reach the leader by a retry. A row would otherwise suggest that their
//! first request arrived, or that a new leader fetched them from the old one.

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::map::Set;
use highwater_core::kafka::record::Payload;
use highwater_i18n::{Text, say};

/// Names the records that the producer resends in `events`, and that the leader then appends.
pub fn describe_retry(text: &Text, events: &[Event]) -> Option<String> {
    let mut resent = Set::new();
    let mut leader = None;
    for event in events {
        if let EventKind::ProduceSent {
            send,
            attempt: 2..,
            to,
            ..
        } = event.kind
        {
            resent.insert(send);
            leader = Some(to);
        }
    }
    let leader = leader?;

    let mut records = Vec::new();
    for event in events {
        if let EventKind::Appended {
            broker,
            batch,
            send: Some(send),
            ..
        } = event.kind
            && let Payload::Records { first } = batch.payload
            && broker == leader
            && resent.contains(&send)
        {
            records.extend(first..first + batch.count);
        }
    }
    if records.is_empty() {
        return None;
    }

    records.sort();
    records.dedup();
    Some(say!(text, SceneRetried, records, broker = leader))
}
