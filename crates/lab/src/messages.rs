//! Describes the requests and responses of a run, and navigates between them.

use highwater_core::kafka::event::{Event, EventKind, Loss};
use highwater_core::kafka::ids::{MessageId, Millis};
use highwater_core::sim::{MessageRecord, Run};
use highwater_diagram::cluster::labels::message::short_label;
use highwater_diagram::messages::Diagram;
use highwater_diagram::messages::idle::loss;
use highwater_diagram::part::Parts;
use highwater_i18n::because::message_ends;
use highwater_i18n::{Text, say};
use highwater_summary::Prominence;

use crate::message_fields;

const MAX_EFFECTS: usize = 8;

pub fn find(run: &Run, id: MessageId) -> Option<&MessageRecord> {
    run.messages.get(id.0 as usize)
}

/// The response to a request, or the request of a response.
pub fn counterpart(run: &Run, id: MessageId) -> Option<&MessageRecord> {
    match find(run, id)?.message.reply_to {
        Some(request) => find(run, request),
        None => run
            .messages
            .iter()
            .skip(id.0 as usize)
            .find(|later| later.message.reply_to == Some(id)),
    }
}

/// Describes a message in one line: its sender and receiver, its type, and when or whether it
/// arrived.
pub fn summary(text: &Text, run: &Run, record: &MessageRecord) -> String {
    let rules = &run.scenario.settings.rules;
    let label = short_label(text, &record.message.body, rules, Parts::ALL).text;
    let name = message_fields::name(&record.message.body, rules);
    let content = if name.starts_with(&label) {
        name.to_owned()
    } else {
        format!("{name} ({label})")
    };
    format!(
        "{}: {content} · {}",
        route(text, run, record),
        delivery(text, run, record)
    )
}

/// Formats "sender → receiver" in the user's language.
pub fn route(text: &Text, run: &Run, record: &MessageRecord) -> String {
    let [from, to] = message_ends(&record.message, &run.scenario.settings.rules);
    say!(text, MessageRoute, from, to)
}

/// When a message was sent, and when it arrived or why it did not.
pub fn delivery(text: &Text, run: &Run, record: &MessageRecord) -> String {
    let sent = record.sent_at;
    match (record.arrived_at, loss(run, record)) {
        (Some(at), _) => say!(text, DeliveryArrived, sent, at),
        (None, None) => say!(text, DeliveryPending, sent),
        (None, Some(Loss::Dropped)) => say!(text, DeliveryDropped, sent),
        (None, Some(Loss::LinkCut)) => say!(text, DeliveryCut, sent),
        (None, Some(Loss::ReceiverDown)) => say!(text, DeliveryDown, sent),
        (None, Some(Loss::ConnectionClosed)) => say!(text, DeliveryClosed, sent),
    }
}

/// Returns the first few significant events that a message's arrival caused, or `None` if it never
/// arrived.
pub fn effects<'a>(run: &'a Run, record: &MessageRecord) -> Option<Vec<&'a Event>> {
    let arrival = record.arrived_at.and(record.end_event)?;
    // The arrival and every event that it has led to so far, whether notable or not.
    let mut causes = vec![arrival];
    let mut effects = Vec::new();

    for event in run.events.iter().skip(arrival.0 as usize + 1) {
        if effects.len() == MAX_EFFECTS || matches!(event.kind, EventKind::MessageArrived { .. }) {
            break;
        }
        if event
            .cause
            .trigger
            .is_some_and(|trigger| causes.contains(&trigger))
        {
            causes.push(event.id);
            if is_notable(event) {
                effects.push(event);
            }
        }
    }
    Some(effects)
}

fn is_notable(event: &Event) -> bool {
    Prominence::Activity.is_reached_by(event)
        || matches!(
            event.kind,
            EventKind::FollowerStateUpdated { .. }
                | EventKind::FetchParked { .. }
                | EventKind::HwHeld { .. }
                | EventKind::MessageIgnored { .. }
        )
}

/// A keyboard command that moves the selection between the messages of the sequence diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    First,
    Previous,
    Next,
    Last,
    /// Selects the response to the selected request, or the request of the selected response.
    Counterpart,
}

impl Move {
    /// Returns the message to select after a key press. If no message is selected, moves relative
    /// to the playhead.
    pub fn target(
        self,
        run: &Run,
        diagram: &Diagram,
        selected: Option<MessageId>,
        playhead: Millis,
    ) -> Option<MessageId> {
        let mut order = diagram.arrows().map(|arrow| arrow.message);
        let is_drawn = |id: &MessageId| diagram.row_of_message(*id).is_some();
        match (self, selected.filter(is_drawn)) {
            (Move::First, _) => order.next(),
            (Move::Last, _) => order.next_back(),
            (Move::Next, Some(id)) => order.skip_while(|other| *other != id).nth(1),
            (Move::Previous, Some(id)) => order.rev().skip_while(|other| *other != id).nth(1),
            (Move::Counterpart, Some(id)) => {
                counterpart(run, id).map(|other| other.id).filter(is_drawn)
            }
            (_, None) => {
                let last = order.clone().next_back();
                order
                    .find(|id| find(run, *id).is_some_and(|record| record.sent_at >= playhead))
                    .or(last)
            }
        }
    }
}

#[cfg(test)]
mod tests;
