//! Feedback on a wrong guess of a produce or fetch response.

use highwater_core::kafka::context::Context;
use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::{Event, EventKind, Outcome, QueryAnswer};
use highwater_core::kafka::ids::{BrokerSet, EventId};
use highwater_core::kafka::settings::{Acks, Isolation};
use highwater_core::scenario::value::Action;
use highwater_core::sim::{Instant, RecordVerdict};
use highwater_i18n::arg::acks_word;
use highwater_i18n::keys::{Key, slot};
use highwater_lab::session::RunResult;

use super::message::{Message, members, word};
use crate::query::{Value, value};

/// Explains why the produce response for a record is not `pick`, the reader's choice. `None` if no message fits the case.
pub fn produce_response(
    result: &RunResult,
    record: &RecordVerdict,
    answered: EventId,
    pick: &str,
) -> Option<Message> {
    let name = || Value::Records(vec![record.record]);
    let state = result.run.after(answered);
    let state = result.run.at(state);
    let call = state.cluster().producer.calls.get(record.send.0 as usize)?;
    let (acks, refused) = (call.acks, record.appended.is_empty());
    let unchecked = |key| {
        let acks = word(acks_word(acks));
        Some(Message::new(
            key,
            [(slot::record, name()), (slot::acks, acks)],
        ))
    };
    let about = |key| Some(Message::new(key, [(slot::record, name())]));
    let enough = |key, at: Instant, maximal: bool| {
        let (isr, min) = isr(result, at, maximal)?;
        // This reason applies only if the ISR was large enough.
        (isr.len() >= min as usize).then(|| {
            let min = Value::Number(u64::from(min));
            let slots = [
                (slot::record, name()),
                (slot::isr, members(&isr)),
                (slot::min, min),
            ];
            Message::new(key, slots)
        })
    };
    let acknowledged = matches!(record.last_outcome, Some((Outcome::Ok(_), _)));
    let unsent = matches!(
        record.last_outcome,
        Some((Outcome::LeaderDown | Outcome::NoLeader, _))
    );
    match pick {
        _ if refused && unsent && KafkaError::from_name(pick).is_some() => {
            let slots = [(slot::record, name()), (slot::what, word(pick))];
            Some(Message::new(Key::FeedbackNoLeaderToRespond, slots))
        }
        "NOT_ENOUGH_REPLICAS" if acks != Acks::All => unchecked(Key::FeedbackUncheckedBefore),
        "NOT_ENOUGH_REPLICAS" => {
            let appended = record.appended.last()?.since.event;
            enough(Key::FeedbackEnoughBefore, before(result, appended)?, false)
        }
        "NOT_ENOUGH_REPLICAS_AFTER_APPEND" if refused => about(Key::FeedbackNeverAppended),
        "NOT_ENOUGH_REPLICAS_AFTER_APPEND" if acks != Acks::All => {
            unchecked(Key::FeedbackUncheckedAfter)
        }
        "NOT_ENOUGH_REPLICAS_AFTER_APPEND" if acknowledged => {
            let committed = record.committed?.event;
            enough(Key::FeedbackEnoughAfter, result.run.after(committed), true)
        }
        "NOT_ENOUGH_REPLICAS_AFTER_APPEND"
            if record.committed.is_none_or(|since| since.event > answered) =>
        {
            about(Key::FeedbackHwNeverPassed)
        }
        "REQUEST_TIMED_OUT" if refused => about(Key::FeedbackRefusedAtOnce),
        "REQUEST_TIMED_OUT" if acks != Acks::All => unchecked(Key::FeedbackUnwaited),
        "REQUEST_TIMED_OUT" => in_time(result, record, answered),
        "ok" if refused => about(Key::FeedbackNoOffset),
        "no answer" => {
            let wait = result.run.events.get(answered.0 as usize)?.at;
            let wait = Value::Millis(wait.since(record.sent.at));
            let slots = [(slot::record, name()), (slot::wait, wait)];
            Some(Message::new(Key::FeedbackAnswerCame, slots))
        }
        _ => None,
    }
}

/// The instant just before an event.
fn before(result: &RunResult, event: EventId) -> Option<Instant> {
    let event = result.run.events.get(event.0 as usize)?;
    Some(Instant {
        at: event.at,
        position: event.sequence,
    })
}

/// The leader's ISR and its effective minimum size.
fn isr(result: &RunResult, at: Instant, maximal: bool) -> Option<(BrokerSet, u32)> {
    let state = result.run.at(at);
    let cluster = state.cluster();
    let broker = cluster.acting_leader()?;
    let context = Context {
        settings: &cluster.settings,
        now: state.simulation.now,
    };
    let leader = broker.leader()?;
    let isr = if maximal {
        leader.maximal_isr(&context)
    } else {
        leader.committed_isr.clone()
    };
    Some((isr, broker.effective_min_isr(&context)))
}

/// Explains why an `acks=all` write did not time out: it completed within the timeout, or never had to wait.
fn in_time(result: &RunResult, record: &RecordVerdict, answered: EventId) -> Option<Message> {
    let past = result.run.events.get(..answered.0 as usize)?;
    let parked = past.iter().rev().find_map(|event| match event.kind {
        EventKind::ProduceParked { send, until, .. } if send == record.send => {
            Some((event.at, until))
        }
        _ => None,
    });
    let Some(parked) = parked else {
        // The leader was alone in the ISR, so the append committed the record.
        let (isr, _) = isr(result, result.run.after(record.committed?.event), true)?;
        let name = (slot::record, Value::Records(vec![record.record]));
        return Some(Message::new(
            Key::FeedbackNoWait,
            [name, (slot::isr, members(&isr))],
        ));
    };
    let done = past.iter().rev().find(|event| {
        matches!(event.kind, EventKind::ProduceCompleted { send, .. } if send == record.send)
    })?;
    Some(Message::new(
        Key::FeedbackInTime,
        [
            (slot::record, Value::Records(vec![record.record])),
            (slot::wait, Value::Millis(done.at.since(parked.0))),
            (slot::timeout, Value::Millis(parked.1.since(parked.0))),
        ],
    ))
}

/// Explains why the response to a `consume` step is not `pick`, the reader's choice. `None` if no message fits the case.
pub fn fetch_response(result: &RunResult, answered: &Event, pick: &str) -> Option<Message> {
    let EventKind::QueryAnswered { step, answer } = &answered.kind else {
        return None;
    };
    let QueryAnswer::Fetch { hw, lso, .. } = answer else {
        return None;
    };
    let step = result.run.scenario.steps.get(*step as usize)?;
    let Action::Consume {
        offset,
        from,
        isolation,
        ..
    } = &step.action
    else {
        return None;
    };
    let state = result.run.at(result.run.after(answered.id));
    let cluster = state.cluster();
    let broker = from.and_then(|from| cluster.broker(from));
    let broker = broker.or(cluster.acting_leader())?;
    let bound = match isolation {
        Isolation::ReadCommitted => format!("LSO {lso}"),
        Isolation::ReadUncommitted => format!("HW {hw}"),
    };
    let asked = (slot::offset, Value::Number(offset.0));
    let epoch = Value::Number(u64::from(cluster.controller.partition.leader_epoch.0));
    Some(match pick {
        "OFFSET_OUT_OF_RANGE" => Message::new(
            Key::FeedbackWithinLog,
            [
                asked,
                (slot::start, Value::Number(broker.log.log_start().0)),
                (slot::leo, Value::Number(broker.leo().0)),
            ],
        ),
        value::RECORDS => Message::new(Key::FeedbackNotBelow, [asked, (slot::what, word(&bound))]),
        value::NO_RECORDS => Message::new(Key::FeedbackBelow, [asked, (slot::what, word(&bound))]),
        "UNKNOWN_LEADER_EPOCH" => Message::new(Key::FeedbackKnownEpoch, [(slot::epoch, epoch)]),
        "FENCED_LEADER_EPOCH" => Message::new(Key::FeedbackNoOlderEpoch, [(slot::epoch, epoch)]),
        _ => return None,
    })
}
