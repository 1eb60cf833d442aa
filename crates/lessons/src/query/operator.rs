//! Queries about operator output: `kafka-topics.sh --describe`, metrics and log lines.

use highwater_core::kafka::message::Node;
use highwater_core::operator::{Described, Origin, Topic, metrics, view};
use highwater_core::sim::Instant;
use highwater_lab::session::RunResult;

use super::value::Value;

/// The line of the partition in `kafka-topics.sh --describe`, or one of its fields by its name
/// (`Isr`).
pub fn described(result: &RunResult, when: Instant, field: &str) -> Option<Value> {
    let Described::Lines(lines) = view(&result.run, when, &Topic::default()).described else {
        return None;
    };

    let line = lines.last()?;
    let mut fields = line.split('\t').map(str::trim).filter(|f| !f.is_empty());
    if field.is_empty() {
        let whole: Vec<&str> = fields.collect();
        return Some(Value::Word(whole.join(" ")));
    }
    let value = fields.find_map(|part| part.strip_prefix(field)?.strip_prefix(':'))?;
    Some(Value::Word(value.trim().to_owned()))
}

/// A metric of a broker, or of the `controller`, by the name in its MBean. Meters are counts since
/// the process started.
pub fn metric(result: &RunResult, when: Instant, name: &str, of: Node) -> Option<Value> {
    let origin = origin(of)?;
    let state = result.run.at(when);
    let happened = result.run.events_before(when);
    let events = result.run.events.get(..happened)?;
    let topic = Topic::default();
    let all = metrics(&state.simulation, events, &result.run.messages, &topic);

    let named = |bean: &str| {
        let rest = bean.split(",name=").nth(1).unwrap_or("");
        rest.split([',', ':']).next() == Some(name)
    };
    let mut own = all.iter().filter(|m| m.origin == origin && named(&m.name));
    Some(Value::Number(own.next()?.value))
}

/// The latest log line of a process that contains `word`.
pub fn logged(result: &RunResult, when: Instant, word: &str, of: Node) -> Option<Value> {
    let origin = origin(of)?;
    let lines = view(&result.run, when, &Topic::default()).lines;
    let mut fitting = lines.iter().rev();
    let line = fitting.find(|line| line.origin == origin && line.message.contains(word))?;
    Some(Value::Word(line.message.trim().to_owned()))
}

fn origin(of: Node) -> Option<Origin> {
    match of {
        Node::Controller => Some(Origin::Controller),
        Node::Broker(id) => Some(Origin::Broker(id)),
        Node::Producer | Node::Consumer => None,
    }
}
