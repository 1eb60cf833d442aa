//! The message that a sentence is about.

use std::mem::discriminant;

use highwater_core::kafka::message::{Body, Node};
use highwater_core::sim::{Instant, MessageRecord, Run};
use highwater_diagram::cluster::ClusterSnapshot;
use highwater_diagram::cluster::labels::message::short_label;
use highwater_diagram::part::{FigurePart, Mask, Parts};
use highwater_i18n::{Text, say};

#[derive(Clone, Copy)]
pub struct SubjectMessage<'a> {
    run: &'a Run,
    record: &'a MessageRecord,
}

impl<'a> SubjectMessage<'a> {
    /// # Panics
    ///
    /// If `index` is not an index into [`Run::messages`].
    pub fn new(run: &'a Run, index: usize) -> Self {
        let record = &run.messages[index];
        SubjectMessage { run, record }
    }

    /// The sender and the receiver.
    pub fn route(self) -> [Node; 2] {
        [self.record.message.from, self.record.message.to]
    }

    pub fn departure(self) -> Instant {
        self.run.after(self.record.sent_event)
    }

    pub fn is_lost(self) -> bool {
        self.record.arrived_at.is_none()
    }

    /// The message itself if it is a request, and otherwise the request that it responds to.
    pub fn request(self) -> &'a MessageRecord {
        let request = self.record.message.reply_to;
        request.map_or(self.record, |id| &self.run.messages[id.0 as usize])
    }

    /// The instant at which the first retry of [`SubjectMessage::request`] arrives, if one does.
    pub fn retry_arrival(self) -> Option<Instant> {
        let request = self.request();
        let is_retry = |later: &MessageRecord| {
            is_same_kind(later, request) && later.message.body.send() == request.message.body.send()
        };

        let later = &self.run.messages[request.id.0 as usize + 1..];
        let retry = later
            .iter()
            .find(|later| is_retry(later) && later.arrived_at.is_some())?;
        Some(self.run.after(retry.end_event?))
    }

    /// A label such as "fetch offset 2". An ack names its records, because it is shown without its
    /// request.
    pub fn label(self, text: &Text, parts: Parts) -> String {
        let rules = &self.run.scenario.settings.rules;
        let label =
            |record: &MessageRecord| short_label(text, &record.message.body, rules, parts).text;
        match (&self.record.message.body, self.record.message.reply_to) {
            (Body::ProduceResponse(response), Some(request)) if response.result.is_ok() => {
                let records = label(&self.run.messages[request.0 as usize]);
                say!(text, WalkthroughAck, records)
            }
            _ => label(self.record),
        }
    }

    pub(super) fn is_drawn(self, snapshot: &ClusterSnapshot, parts: Parts) -> bool {
        let rows = snapshot.rows(parts);
        parts.has(FigurePart::Messages)
            && self.route().iter().all(|node| rows.contains(node))
            && !self.revealed().iter().any(|mask| parts.masks(*mask))
    }

    /// The values that the label would give away while a question hides them.
    fn revealed(self) -> &'static [Mask] {
        let route = self.route();
        match &self.record.message.body {
            _ if route.contains(&Node::Controller) => &[Mask::ControllerReasons],
            _ if route.contains(&Node::Consumer) => &[Mask::Consumer, Mask::LeaderHw],
            Body::ProduceResponse(_) => &[Mask::Producer],
            Body::FetchRequest(_) => &[Mask::FollowerLeo],
            Body::OffsetsForLeaderEpochRequest(_) => &[Mask::Epochs],
            _ => &[],
        }
    }
}

/// Whether two messages have the same sender and type.
pub(crate) fn is_same_kind(a: &MessageRecord, b: &MessageRecord) -> bool {
    a.message.from == b.message.from
        && discriminant(&a.message.body) == discriminant(&b.message.body)
}
