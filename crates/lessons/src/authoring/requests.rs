//! Finds the request that a lesson names by its API, its sender and an instant.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::message::{Body, Node};
use highwater_core::sim::{Instant, MessageRecord, Run};

use super::diagnostic::Source;
use super::spec::Expression;
use crate::marks::Exchange;
use crate::query::Mismatch;

const FETCH: &str = "fetch";
const PRODUCE: &str = "produce";
const OFFSETS_FOR_LEADER_EPOCH: &str = "offsets-for-leader-epoch";
const ALTER_PARTITION: &str = "alter-partition";
const HEARTBEAT: &str = "heartbeat";
const APIS: [&str; 5] = [
    FETCH,
    PRODUCE,
    OFFSETS_FOR_LEADER_EPOCH,
    ALTER_PARTITION,
    HEARTBEAT,
];

/// The requests of one API from one sender.
pub struct Requests<'a> {
    api: &'a str,
    sender: Node,
    sender_name: &'a str,
}

impl<'a> Requests<'a> {
    pub fn parse(api: &'a Expression, from: &'a Expression, source: &mut Source) -> Option<Self> {
        if !APIS.contains(&api.get_ref().as_str()) {
            let expected = format!("one of {}", APIS.join(", "));
            source.error_at(api, Mismatch::new(api.get_ref(), expected));
            return None;
        }
        Some(Requests {
            api: api.get_ref(),
            sender: source.take(from, sender(from.get_ref()))?,
            sender_name: from.get_ref(),
        })
    }

    /// The first request whose response has not arrived before `at`. An unanswered one counts until
    /// the next is sent.
    pub fn find(&self, run: &Run, at: Instant) -> Option<Exchange> {
        let is_wanted = |record: &&MessageRecord| {
            record.message.from == self.sender && api_of(&record.message.body) == Some(self.api)
        };
        let requests: Vec<_> = run.messages.iter().filter(is_wanted).collect();
        requests.iter().enumerate().find_map(|(index, request)| {
            let exchange = exchange_of(run, request);
            let is_current = match exchange.response {
                Some(response) => run.messages[response].arrived_at >= Some(at.at),
                None => requests
                    .get(index + 1)
                    .is_none_or(|next| next.sent_at > at.at),
            };
            is_current.then_some(exchange)
        })
    }

    /// The error for a run in which [`Requests::find`] finds nothing.
    pub fn not_found(&self) -> Mismatch {
        let api = self.api;
        let expected = format!("a sender whose {api} request is open at `at` or follows it");
        Mismatch::new(self.sender_name, expected)
    }
}

/// Pairs `request` with its response, if that arrives.
pub fn exchange_of(run: &Run, request: &MessageRecord) -> Exchange {
    let response = response_to(run, request).filter(|response| response.arrived_at.is_some());
    Exchange {
        request: request.id.0 as usize,
        response: response.map(|response| response.id.0 as usize),
    }
}

/// The response that is sent to `request`, whether or not it arrives.
pub fn response_to<'a>(run: &'a Run, request: &MessageRecord) -> Option<&'a MessageRecord> {
    run.messages[request.id.0 as usize..].iter().find(|record| {
        record.message.reply_to == Some(request.id) && record.message.body != Body::Disconnected
    })
}

fn sender(name: &str) -> Result<Node, Mismatch> {
    match (name, name.parse()) {
        ("producer", _) => Ok(Node::Producer),
        ("consumer", _) => Ok(Node::Consumer),
        (_, Ok(id)) => Ok(Node::Broker(BrokerId(id))),
        _ => Err(Mismatch::new(name, "a broker's id, producer or consumer")),
    }
}

fn api_of(body: &Body) -> Option<&'static str> {
    match body {
        Body::FetchRequest(_) => Some(FETCH),
        Body::ProduceRequest(_) => Some(PRODUCE),
        Body::OffsetsForLeaderEpochRequest(_) => Some(OFFSETS_FOR_LEADER_EPOCH),
        Body::AlterPartitionRequest(_) => Some(ALTER_PARTITION),
        Body::HeartbeatRequest(_) => Some(HEARTBEAT),
        _ => None,
    }
}
