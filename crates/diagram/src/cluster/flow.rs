//! The connections that carry records, which live play animates.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::message::{Body, Message, Node};
use highwater_core::sim::{Instant, Run};

use super::network::{Link, LinkState};

/// A connection counts as busy for this long after it has delivered records.
const BUSY_FOR: Millis = Millis(1_000);

/// The `links` that delivered records in the second before `now`. A fault that blocks a link stops
/// it at once.
pub fn busy_links(run: &Run, now: Instant, links: &[Link]) -> Vec<Link> {
    let past = run.events[..run.events_before(now)].iter().rev();
    let deliveries: Vec<(Node, Node)> = past
        .take_while(|event| now.at.since(event.at) <= BUSY_FOR)
        .filter_map(|event| match event.kind {
            EventKind::MessageArrived { message } => run.messages.get(message.0 as usize),
            _ => None,
        })
        .filter_map(|record| link_of_records(&record.message))
        .collect();

    let is_busy = |link: &&Link| {
        matches!(link.state, LinkState::Open | LinkState::Slow)
            && deliveries.contains(&(link.from, link.to))
    };
    links.iter().filter(is_busy).copied().collect()
}

/// The requesting and the responding end of the message's link. `None` if it has no records.
fn link_of_records(message: &Message) -> Option<(Node, Node)> {
    match &message.body {
        Body::ProduceRequest(_) => Some((message.from, message.to)),
        Body::FetchResponse(response) if !response.batches.is_empty() => {
            Some((message.to, message.from))
        }
        _ => None,
    }
}
