//! Explains records that reach a new leader by a retry. A row would otherwise suggest that they
//! were fetched from the old one.

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, SendId};
use highwater_core::kafka::map::Set;
use highwater_core::kafka::record::Payload;
use highwater_core::sim::Run;
use highwater_i18n::{Arg, Text, say};

/// Names the records that a leader appends in `events` after the producer had sent them to another
/// broker.
pub fn describe_redirected_retry(text: &Text, run: &Run, events: &[Event]) -> Option<String> {
    let (last_retry, leader) = events.iter().rev().find_map(|event| match event.kind {
        EventKind::ProduceSent {
            attempt: 2.., to, ..
        } => Some((event.id, to)),
        _ => None,
    })?;
    let redirected = sends_to_other_brokers(&run.events[..last_retry.0 as usize], leader);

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
            && redirected.contains(&send)
        {
            records.extend(first..first + batch.count);
        }
    }
    if records.is_empty() {
        return None;
    }

    records.sort();
    records.dedup();
    Some(say!(
        text,
        SceneRetried,
        records = Arg::RecordList(&records),
        broker = leader
    ))
}

fn sends_to_other_brokers(events: &[Event], broker: BrokerId) -> Set<SendId> {
    let mut sends = Set::new();
    for event in events {
        if let EventKind::ProduceSent { send, to, .. } = event.kind
            && to != broker
        {
            sends.insert(send);
        }
    }
    sends
}
