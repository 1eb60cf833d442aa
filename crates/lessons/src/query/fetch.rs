//! Queries about fetch requests and responses.

use highwater_core::kafka::event::{Event, EventKind, QueryAnswer};
use highwater_core::kafka::message::{Body, Node};
use highwater_core::sim::Instant;
use highwater_lab::message_fields::fields;
use highwater_lab::session::RunResult;

use super::syntax::Direction;
use super::value::{NO_RECORDS, RECORDS, Value};

/// A field of a node's latest fetch request or response, such as `request.fetchOffset` of `2`.
pub fn field(
    result: &RunResult,
    when: Instant,
    direction: Direction,
    name: &str,
    who: Node,
) -> Option<Value> {
    let happened = result.run.events_before(when);
    let mut past = result.run.events.get(..happened)?.iter().rev();
    let body = past.find_map(|event| {
        let message = match (direction, &event.kind) {
            (Direction::Request, EventKind::MessageSent { message }) => *message,
            (Direction::Response, EventKind::MessageArrived { message }) => *message,
            _ => return None,
        };
        let record = &result.run.messages[message.0 as usize];
        let (from, to) = (record.message.from, record.message.to);
        match (direction, &record.message.body) {
            (Direction::Request, body @ Body::FetchRequest(_)) if from == who => Some(body),
            (Direction::Response, body @ Body::FetchResponse(_)) if to == who => Some(body),
            _ => None,
        }
    })?;

    let field = fields(body).into_iter().find(|field| field.name == name)?;
    Some(match field.value.parse() {
        Ok(number) => Value::Number(number),
        Err(_) => Value::Word(field.value),
    })
}

/// The response event of a script step such as `step 4`.
pub fn answered<'a>(result: &'a RunResult, of: &str) -> Option<&'a Event> {
    let step = of.strip_prefix("step ")?.trim().parse::<u32>().ok()?;
    let index = step.checked_sub(1)?;
    let mut events = result.run.events.iter();
    events.find(|e| matches!(e.kind, EventKind::QueryAnswered { step, .. } if step == index))
}

/// Names a fetch response: [`RECORDS`], [`NO_RECORDS`], a Kafka error or `no leader`.
pub fn reply(event: &Event) -> Option<&'static str> {
    let EventKind::QueryAnswered { answer, .. } = &event.kind else {
        return None;
    };
    match answer {
        QueryAnswer::Fetch { error, batches, .. } => Some(match error {
            Some(error) => error.name(),
            None if batches.is_empty() => NO_RECORDS,
            None => RECORDS,
        }),
        QueryAnswer::NoLeader => Some("no leader"),
        _ => None,
    }
}
