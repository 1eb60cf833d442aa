//! Resolves the keys `marks` and `request`.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::map::Map;
use highwater_core::kafka::message::{Body, Node};
use highwater_core::sim::{Instant, MessageRecord, Run};
use highwater_lab::session::RunResult;

use super::diagnostic::Source;
use super::spec::{self, Expression};
use crate::marks::{Exchange, ExchangeRow, LessonMarks, field_values};
use crate::query::{Mismatch, anchor};

const APIS: [&str; 4] = [
    "fetch",
    "produce",
    "offsets-for-leader-epoch",
    "alter-partition",
];

/// Parses names such as `waiting errors`.
pub fn named(names: Option<&Expression>, source: &mut Source) -> LessonMarks {
    let mut marks = LessonMarks::default();
    let Some(names) = names else { return marks };
    for name in names.get_ref().split_whitespace() {
        match name {
            "waiting" => marks.waiting = true,
            "errors" => marks.errors = true,
            "disk" => marks.disk = true,
            _ => source.error_at(names, Mismatch::new(name, "waiting, errors or disk")),
        }
    }
    marks
}

/// Finds the request of a step in each of its runs. `opening` is the instant at which the step opens.
pub fn exchange_row(
    spec: &spec::Request,
    ask: Option<&spec::Ask>,
    runs: &[&RunResult],
    opening: Instant,
    source: &mut Source,
) -> Option<ExchangeRow> {
    let api = spec.api.get_ref().as_str();
    if !APIS.contains(&api) {
        source.error_at(
            &spec.api,
            Mismatch::new(api, format!("one of {}", APIS.join(", "))),
        );
        return None;
    }
    let sender = source.take(&spec.from, sender(spec.from.get_ref()))?;
    let mut exchanges = Vec::new();
    for result in runs {
        let at = match &spec.at {
            Some(at) => source.take(at, anchor::instant(result, at.get_ref()))?,
            None => opening,
        };
        exchanges.push(find_exchange(&result.run, api, sender, at));
    }
    if exchanges.iter().all(Option::is_none) {
        let expected = format!("a sender whose {api} request is open at `at` or follows it");
        source.error_at(&spec.from, Mismatch::new(spec.from.get_ref(), expected));
        return None;
    }
    let mut names = |names: &Option<Expression>, message: fn(Exchange) -> Option<usize>| {
        let Some(names) = names else {
            return Some(Vec::new());
        };
        let bodies = runs
            .iter()
            .zip(&exchanges)
            .filter_map(|(result, exchange)| {
                Some(&result.run.messages[message((*exchange)?)?].message.body)
            });
        source.take(names, field_names(names.get_ref(), bodies))
    };
    let fields = [
        names(&spec.fields, |exchange| Some(exchange.request))?,
        names(&spec.response, |exchange| exchange.response)?,
    ];
    let query = ask.and_then(|ask| ask.offset.as_ref().or(ask.value.as_ref()));
    Some(ExchangeRow {
        runs: exchanges,
        fields,
        asked: query.and_then(|query| Some(query.get_ref().split_once(" of ")?.0.to_owned())),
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
        Body::FetchRequest(_) => Some(APIS[0]),
        Body::ProduceRequest(_) => Some(APIS[1]),
        Body::OffsetsForLeaderEpochRequest(_) => Some(APIS[2]),
        Body::AlterPartitionRequest(_) => Some(APIS[3]),
        _ => None,
    }
}

/// The sender's first request whose response has not arrived before `at`. An unanswered one counts until the next is sent.
fn find_exchange(run: &Run, api: &str, sender: Node, at: Instant) -> Option<Exchange> {
    let mut responses = Map::new();
    for record in &run.messages {
        if let (Some(request), Some(_)) = (record.message.reply_to, record.arrived_at)
            && record.message.body != Body::Disconnected
        {
            responses.insert(request, record);
        }
    }
    let is_wanted = |record: &&MessageRecord| {
        record.message.from == sender && api_of(&record.message.body) == Some(api)
    };
    let requests = Vec::from_iter(run.messages.iter().filter(is_wanted));
    requests.iter().enumerate().find_map(|(index, request)| {
        let response = responses.get(&request.id);
        let is_current = match response {
            Some(response) => response.arrived_at >= Some(at.at),
            None => (requests.get(index + 1)).is_none_or(|next| next.sent_at > at.at),
        };
        is_current.then(|| Exchange {
            request: request.id.0 as usize,
            response: response.map(|response| response.id.0 as usize),
        })
    })
}

/// Splits `names`, each of which must be a field of one of `bodies`.
fn field_names<'a>(
    names: &str,
    bodies: impl Iterator<Item = &'a Body>,
) -> Result<Vec<String>, Mismatch> {
    let mut known = Vec::new();
    for (name, _) in bodies.flat_map(field_values) {
        if !known.contains(&name) {
            known.push(name);
        }
    }
    let check = |name: &str| match known.contains(&name) {
        true => Ok(name.to_owned()),
        false if known.is_empty() => {
            Err(Mismatch::new(name, "no field, because no response arrives"))
        }
        false => Err(Mismatch::new(
            name,
            format!("a field of this message: {}", known.join(", ")),
        )),
    };
    names.split_whitespace().map(check).collect()
}
