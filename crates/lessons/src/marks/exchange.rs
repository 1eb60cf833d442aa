//! The row that shows one request and its response.

use highwater_core::kafka::ids::EventId;
use highwater_core::kafka::message::{Body, Node};
use highwater_core::kafka::rules::Truncation;
use highwater_core::sim::{Instant, Run};
use highwater_diagram::cluster::labels::{self, MASKED};
use highwater_diagram::side::Side;
use highwater_i18n::{Text, say};
use highwater_lab::message_fields::{self, describe_payload, or_minus_one};
use serde::{Deserialize, Serialize};

use crate::query::{Direction, Quantity, Query};
use crate::walkthrough::is_same_kind;

/// The request that a step is about, and the fields to show.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ExchangeRow {
    /// The exchange in each run of the step, unless the run has no such request.
    pub runs: Vec<Option<Exchange>>,
    /// The later exchanges of the same kind that the step's sentences are about, in order.
    pub later: Vec<LaterExchange>,
    /// The names of the request's fields, and those of the response's.
    pub fields: [Vec<String>; 2],
    /// The query of the step's question. If it reads a field, that is masked.
    pub asked: Option<Query>,
}

/// A request and its response, as indices into [`Run::messages`].
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Exchange {
    pub request: usize,
    /// `None` if no response arrives.
    pub response: Option<usize>,
}

/// An exchange that replaces the one in the row.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct LaterExchange {
    pub side: Side,
    /// The last instant at which the row shows the previous exchange.
    pub after: Instant,
    pub exchange: Exchange,
}

/// The text of a request or a response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExchangeLine {
    /// For example, "Broker 1 → Broker 2".
    pub route: String,
    /// For example, "Fetch request".
    pub kind: String,
    /// The name and value of each field, or else the words for a message that does not exist yet.
    pub content: Result<Vec<(String, String)>, String>,
}

impl ExchangeRow {
    /// The exchange that the row shows at `now` in the step's run `side`.
    fn exchange_at(&self, side: Side, now: Instant) -> Option<Exchange> {
        let has_begun = |later: &&LaterExchange| later.side == side && now > later.after;
        match self.later.iter().rfind(has_begun) {
            Some(later) => Some(later.exchange),
            None => *self.runs.get(side.index())?,
        }
    }

    /// The request and the response in the step's run `side`. The request appears when it is
    /// sent, and the response when it arrives.
    pub fn lines(
        &self,
        text: &Text,
        run: &Run,
        side: Side,
        now: Instant,
        is_asking: bool,
    ) -> Option<[ExchangeLine; 2]> {
        let exchange = self.exchange_at(side, now)?;
        let request = run.messages.get(exchange.request)?;
        let response = exchange.response.and_then(|index| run.messages.get(index));
        let has_happened = |event: EventId| (event.0 as usize) < run.events_before(now);

        let asked = if is_asking { self.asked.as_ref() } else { None };
        let content = |direction, body: Option<&Body>, missing: String| {
            let fields = self.shown_fields(text, run, direction, body, asked);
            if body.is_none() && fields.is_empty() {
                Err(missing)
            } else {
                Ok(fields)
            }
        };
        let route = |from: Node, to: Node| {
            format!("{} → {}", labels::name(text, from), labels::name(text, to))
        };

        let message = &request.message;
        let sent = has_happened(request.sent_event).then_some(&message.body);
        let arrived = response.filter(|response| response.end_event.is_some_and(has_happened));
        let arrived = arrived.map(|response| &response.message.body);
        let rules = &run.scenario.settings.rules;
        let name = message_fields::name(&message.body, rules).trim_end_matches("Request");

        // The cards then show the effects of a newer request, which this one would contradict.
        let is_superseded = run.messages[exchange.request + 1..].iter().any(|later| {
            is_same_kind(later, request)
                && later.message.to == message.to
                && later.end_event.is_some_and(has_happened)
        });
        let kind = if is_superseded {
            say!(text, ClusterPreviousRequest, name)
        } else {
            say!(text, ClusterRequest, name)
        };

        Some([
            ExchangeLine {
                route: route(message.from, message.to),
                kind,
                content: content(Direction::Request, sent, say!(text, ClusterNotSent)),
            },
            ExchangeLine {
                route: route(message.to, message.from),
                kind: say!(text, ClusterResponse),
                content: content(Direction::Response, arrived, say!(text, ClusterNotArrived)),
            },
        ])
    }

    /// The names and values of one line's fields. The field that `asked` reads is masked, and is
    /// the only one while there is no `body` yet.
    fn shown_fields(
        &self,
        text: &Text,
        run: &Run,
        direction: Direction,
        body: Option<&Body>,
        asked: Option<&Query>,
    ) -> Vec<(String, String)> {
        let [request_names, response_names] = &self.fields;
        let names = match direction {
            Direction::Request => request_names,
            Direction::Response => response_names,
        };
        let masked = match asked.map(Query::quantity) {
            Some(Quantity::FetchField(own, name, _)) if *own == direction => Some(name),
            _ => None,
        };

        let mut values = body.map(field_values).unwrap_or_default();
        // The model fills in this field in every release, but it is sent only since KIP-279.
        if matches!(body, Some(Body::OffsetsForLeaderEpochResponse(_)))
            && run.scenario.settings.rules.truncation == Truncation::LeaderEpoch
        {
            values.retain(|(name, _)| *name != "leaderEpoch");
        }

        let field = |name: &String| {
            let value = match values.iter().find(|(own, _)| own == name) {
                _ if masked == Some(name) => MASKED.to_owned(),
                Some((_, value)) if value.is_empty() => say!(text, ClusterEmptyField),
                Some((_, value)) => value.clone(),
                None => return None,
            };
            Some((name.clone(), value))
        };
        names.iter().filter_map(field).collect()
    }
}

/// The fields of a message as the Messages view has them, but with records and brokers only by
/// name. The producer's numbers, which belong to the batch, become fields of their own.
pub fn field_values(body: &Body) -> Vec<(&'static str, String)> {
    let value = |field: message_fields::Field| match (field.name, body) {
        ("records", Body::ProduceRequest(request)) => describe_payload(&request.batch),
        ("records", Body::FetchResponse(response)) => {
            let batches: Vec<_> = response.batches.iter().map(describe_payload).collect();
            batches.join(", ")
        }
        ("newIsrWithEpochs", Body::AlterPartitionRequest(request)) => {
            let ids: Vec<_> = request.isr.iter().map(|(id, _)| id.to_string()).collect();
            format!("{{{}}}", ids.join(", "))
        }
        _ => field.value,
    };
    let fields = message_fields::fields(body).into_iter();
    let mut values: Vec<_> = fields.map(|field| (field.name, value(field))).collect();

    if let Body::ProduceRequest(request) = body {
        let stamp = request.batch.producer;
        values.extend([
            ("producerId", or_minus_one(stamp.map(|stamp| stamp.id))),
            (
                "baseSequence",
                or_minus_one(stamp.map(|stamp| stamp.first_sequence)),
            ),
        ]);
    }
    values
}
