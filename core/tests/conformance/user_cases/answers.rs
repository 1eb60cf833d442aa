//! Checks the expected response to a step, and when a broker leaves the ISR after it.

use highwater_core::kafka::broker::Broker;
use highwater_core::kafka::event::{EventKind, QueryAnswer};
use highwater_core::kafka::ids::{BrokerId, LeaderEpoch};
use highwater_core::kafka::message::{Body, FetchRequest, Node};
use highwater_core::scenario::trace::Ack;
use highwater_core::scenario::value::StepOutcome;
use serde_json::{Value, json};

use super::Findings;
use super::moment::{Moment, text};
use crate::support::notation::NotationStep;

/// Compares the response to a step's request.
pub fn answer(moment: &Moment<'_>, step: &NotationStep, wanted: &Value, findings: &mut Findings) {
    let queried = moment.events.iter().find_map(|event| match &event.kind {
        EventKind::QueryAnswered { answer, .. } => Some(answer),
        _ => None,
    });
    let is = match step.raw["do"].as_str() {
        Some("produce" | "retry" | "txn_produce") => {
            let call = step.produce.as_deref().unwrap_or_default();
            let answer = if wanted == "pending" {
                moment.answer(call)
            } else {
                moment.answer_soon(call)
            };
            match (answer, offset_of(moment, call)) {
                (Value::String(word), Some(offset)) if wanted != "ok" && word == "ok" => {
                    json!(format!("ok (offset {offset})"))
                }
                (word, _) => word,
            }
        }
        Some("elect" | "set_config") => match moment.steps.last().map(|s| s.outcome.clone()) {
            Some(StepOutcome::Error(error)) => json!(error.name()),
            Some(StepOutcome::Done) => json!("ok"),
            _ => Value::Null,
        },
        Some("follower_fetch" | "zombie_fetch") => served(moment, step, wanted),
        _ => queried.map_or(Value::Null, told),
    };
    match (wanted, &is) {
        (Value::Object(listed), Value::Object(is)) => {
            for (key, wanted) in listed {
                let is = is.get(key).cloned();
                let is = is.unwrap_or_else(|| json!("the runner does not tell it"));
                findings.compare(&format!("expect.{key}"), wanted, &is);
            }
        }
        _ => findings.compare("expect", wanted, &is),
    }
}

/// A query's result in the notation: a word, or an object whose fields a case can select.
fn told(answer: &QueryAnswer) -> Value {
    match answer {
        QueryAnswer::NoLeader => json!("no leader"),
        QueryAnswer::Latest(Ok(offset)) => json!(offset.0),
        QueryAnswer::Latest(Err(error))
        | QueryAnswer::Fetch {
            error: Some(error), ..
        }
        | QueryAnswer::EpochEnd {
            error: Some(error), ..
        } => json!(error.name()),
        QueryAnswer::Fetch {
            batches, hw, lso, ..
        } => match (batches.first(), batches.last()) {
            (Some(first), Some(last)) => json!({
                "first": first.base.0,
                "last": last.end().0.saturating_sub(1),
                "n": batches.iter().map(|batch| batch.count).sum::<u64>(),
                "hw": hw.0,
                "lso": lso.0,
            }),
            _ => json!("empty"),
        },
        QueryAnswer::EpochEnd { epoch, end, .. } => json!({
            "epoch": epoch.map_or(-1, |e| i64::from(e.0)),
            "end_offset": end.map_or(json!(-1), |end| json!(end.0)),
        }),
    }
}

/// The response to a follower's last fetch in the step, as a word or an object. The fetch is
/// simulated if the step names another epoch or broker, or if the follower believes that it leads
/// and so never fetches.
fn served(moment: &Moment<'_>, step: &NotationStep, wanted: &Value) -> Value {
    let named = |key: &str| step.raw.get(key).map(text).unwrap_or_default();
    let epoch = step.raw.get("epoch").and_then(Value::as_u64);
    let epoch = epoch.map(|epoch| LeaderEpoch(u32::try_from(epoch).unwrap_or(u32::MAX)));
    if let Some(broker) = moment.broker(&named("broker")) {
        let follows = broker.follower().map(|state| state.epoch);
        let leads = broker.leader().map(|state| state.epoch);
        let asked = moment.broker(&named("leader"));
        let other = epoch.or(leads).filter(|epoch| follows != Some(*epoch));
        if let Some(epoch) = other.or(asked.and(follows)) {
            return served_in(moment, broker, asked.or(moment.leader()), epoch);
        }
    }
    let last = fetches(moment, step).last();
    let Some((fetch, error)) = last else {
        return Value::Null;
    };
    if wanted.is_object() { fetch } else { error }
}

/// The offset of the follower's first fetch in the step.
pub fn fetched_from(moment: &Moment<'_>, step: &NotationStep) -> Value {
    let first = fetches(moment, step).next();
    first.map_or(Value::Null, |(fetch, _)| fetch["offset"].clone())
}

/// The completed fetches of a step's broker, each with its response as an object and as a word.
fn fetches<'a>(
    moment: &Moment<'a>,
    step: &NotationStep,
) -> impl Iterator<Item = (Value, Value)> + use<'a> {
    let follower = step.raw.get("broker").map(text).unwrap_or_default();
    let id = moment.notation.brokers.get(&follower).copied();
    moment
        .events
        .iter()
        .filter_map(move |event| match &event.kind {
            EventKind::FetchServed {
                by: Node::Broker(by),
                offset,
                end,
                hw,
                error,
                diverging,
                ..
            } if Some(*by) == id => {
                let word = match (error, diverging) {
                    (Some(error), _) => error.name(),
                    (None, true) => "diverging",
                    (None, false) => "ok",
                };
                let records = end.0.saturating_sub(offset.0);
                let said = json!({"offset": offset.0, "records": records, "hw": hw.0});
                Some((said, json!(word)))
            }
            _ => None,
        })
}

/// A broker's response to a follower that fetches from its LEO in a given epoch.
fn served_in(
    moment: &Moment<'_>,
    follower: &Broker,
    asked: Option<&Broker>,
    epoch: LeaderEpoch,
) -> Value {
    let context = moment.context();
    let fetch = FetchRequest {
        replica: Some(follower.id),
        broker_epoch: follower.epoch,
        // Before 2.1 a fetch named no epoch.
        current_leader_epoch: context.rules().epoch_fencing.then_some(epoch),
        ..moment.fetch_from(follower.leo())
    };
    match asked.map(|broker| broker.read(&fetch, &context)) {
        None => json!("no leader"),
        Some(Err(error)) => json!(error.name()),
        Some(Ok(_)) => json!("ok"),
    }
}

fn offset_of(moment: &Moment<'_>, call: &str) -> Option<u64> {
    match moment.observed().acks.get(call)? {
        Ack::Success(base) => Some(base.0),
        _ => None,
    }
}

/// The broker's response to the first attempt of a call.
pub fn first_attempt(moment: &Moment<'_>, call: &str) -> Value {
    let send = moment.state.simulation.progress.named.get(call).copied();
    let at = moment.at();
    let answers = moment.messages.iter().filter(|m| m.sent_at <= at);
    let mut results = answers.filter_map(|message| match &message.message.body {
        Body::ProduceResponse(response) if Some(response.send) == send && response.attempt == 1 => {
            Some(response.result)
        }
        _ => None,
    });
    match results.next() {
        None => json!("pending"),
        Some(Ok(_)) => json!("ok"),
        Some(Err(error)) => json!(error.name()),
    }
}

/// `expect_isr_without_2_within_ms: 1000`, `expect_isr_without_2_between_ms: [30000, 46000]`,
/// `expect_isr_without_2: "never"`.
pub fn left_isr(moment: &Moment<'_>, key: &str, wanted: &Value, findings: &mut Findings) {
    let words = key.strip_prefix("expect_isr_without_");
    let Some((name, how)) = words.map(|words| words.split_once('_').unwrap_or((words, ""))) else {
        return findings.differs(key, "the runner does not know this key".to_string());
    };
    let Some(id): Option<BrokerId> = moment.notation.brokers.get(name).copied() else {
        return findings.differs(key, format!("no such broker: {name}"));
    };
    let began = moment.steps.first().and_then(|step| step.began);
    let left = moment.all.iter().find_map(|event| match &event.kind {
        EventKind::PartitionChanged { after, .. }
            if Some(event.at) >= began && !after.isr.contains(id) =>
        {
            Some(event.at.since(began.unwrap_or_default()).0)
        }
        _ => None,
    });
    let holds = match (how, left, wanted) {
        ("within_ms", Some(left), Value::Number(most)) => most.as_u64() >= Some(left),
        ("between_ms", Some(left), Value::Array(range)) => {
            let bound = |place: usize| range.get(place).and_then(Value::as_u64);
            bound(0) <= Some(left) && bound(1) >= Some(left)
        }
        ("", left, Value::String(word)) if word == "never" => left.is_none(),
        ("within_ms" | "between_ms" | "", _, _) => false,
        _ => return findings.differs(key, "the runner does not know this key".to_string()),
    };
    findings.compare(key, &json!(true), &json!(holds));
    if !holds {
        findings.differs(key, format!("expected {wanted}, it left after {left:?} ms"));
    }
}
