//! Why the producer, or a fetch, is not answered so.

use highwater_core::kafka::context::Context;
use highwater_core::kafka::event::{Event, EventKind, Outcome, QueryAnswer};
use highwater_core::kafka::ids::{BrokerSet, EventId};
use highwater_core::kafka::settings::{Acks, Isolation};
use highwater_core::scenario::value::Action;
use highwater_core::sim::{Instant, RecordVerdict};
use highwater_i18n::arg::acks_word;

use super::{Against, members, word};
use crate::anchor::Ran;
use crate::value::Value;
use crate::wire;

/// Why the producer of a record is not told `pick`.
pub fn answer(ran: &Ran, record: &RecordVerdict, answered: EventId, pick: &str) -> Option<Against> {
    let name = || Value::Records(vec![record.record]);
    let state = ran.run.after(answered);
    let state = ran.run.at(state);
    let call = state.cluster().producer.calls.get(record.send.0 as usize)?;
    let (acks, refused) = (call.acks, record.appended.is_empty());
    let unchecked = |key| {
        let acks = word(acks_word(acks));
        Some(Against::new(key, [("record", name()), ("acks", acks)]))
    };
    let about = |key| Some(Against::new(key, [("record", name())]));
    let enough = |key, at: Instant, maximal: bool| {
        let (isr, min) = isr(ran, at, maximal)?;
        // Where it was not enough, this is not the reason.
        (isr.len() >= min as usize).then(|| {
            let min = Value::Number(u64::from(min));
            let slots = [("record", name()), ("isr", members(&isr)), ("min", min)];
            Against::new(key, slots)
        })
    };
    let told = matches!(record.last_outcome, Some((Outcome::Ok(_), _)));
    match pick {
        "NOT_ENOUGH_REPLICAS" if acks != Acks::All => unchecked("AgainstUncheckedBefore"),
        "NOT_ENOUGH_REPLICAS" => {
            let appended = record.appended.last()?.since.event;
            enough("AgainstEnoughBefore", before(ran, appended)?, false)
        }
        "NOT_ENOUGH_REPLICAS_AFTER_APPEND" if refused => about("AgainstNeverAppended"),
        "NOT_ENOUGH_REPLICAS_AFTER_APPEND" if acks != Acks::All => {
            unchecked("AgainstUncheckedAfter")
        }
        "NOT_ENOUGH_REPLICAS_AFTER_APPEND" if told => {
            let committed = record.committed?.event;
            enough("AgainstEnoughAfter", ran.run.after(committed), true)
        }
        "REQUEST_TIMED_OUT" if refused => about("AgainstRefusedAtOnce"),
        "REQUEST_TIMED_OUT" if acks != Acks::All => unchecked("AgainstUnwaited"),
        "REQUEST_TIMED_OUT" => in_time(ran, record, answered),
        "ok" if refused => about("AgainstNoOffset"),
        "no answer" => {
            let wait = ran.run.events.get(answered.0 as usize)?.at;
            let wait = Value::Millis(wait.since(record.sent.at));
            let slots = [("record", name()), ("wait", wait)];
            Some(Against::new("AgainstAnswerCame", slots))
        }
        _ => None,
    }
}

/// The instant just before an event.
fn before(ran: &Ran, event: EventId) -> Option<Instant> {
    let event = ran.run.events.get(event.0 as usize)?;
    Some(Instant {
        at: event.at,
        position: event.sequence,
    })
}

/// The leader's ISR and the least that it may be.
fn isr(ran: &Ran, at: Instant, maximal: bool) -> Option<(BrokerSet, u32)> {
    let state = ran.run.at(at);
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

/// It waited for the HW, and not for so long.
fn in_time(ran: &Ran, record: &RecordVerdict, answered: EventId) -> Option<Against> {
    let past = ran.run.events.get(..answered.0 as usize)?;
    let parked = past.iter().rev().find_map(|event| match event.kind {
        EventKind::ProduceParked { send, until, .. } if send == record.send => {
            Some((event.at, until))
        }
        _ => None,
    });
    let Some(parked) = parked else {
        // The HW passed it with the append: nobody else was in the ISR.
        let (isr, _) = isr(ran, ran.run.after(record.committed?.event), true)?;
        let name = ("record", Value::Records(vec![record.record]));
        return Some(Against::new(
            "AgainstNoWait",
            [name, ("isr", members(&isr))],
        ));
    };
    let done = past.iter().rev().find(|event| {
        matches!(event.kind, EventKind::ProduceCompleted { send, .. } if send == record.send)
    })?;
    Some(Against::new(
        "AgainstInTime",
        [
            ("record", Value::Records(vec![record.record])),
            ("wait", Value::Millis(done.at.since(parked.0))),
            ("timeout", Value::Millis(parked.1.since(parked.0))),
        ],
    ))
}

/// Why the fetch of a step of the script is not answered with `pick`.
pub fn reply(ran: &Ran, answered: &Event, pick: &str) -> Option<Against> {
    let EventKind::QueryAnswered { step, answer } = &answered.kind else {
        return None;
    };
    let QueryAnswer::Fetch { hw, lso, .. } = answer else {
        return None;
    };
    let step = ran.run.scenario.steps.get(*step as usize)?;
    let Action::Consume {
        offset,
        from,
        isolation,
        ..
    } = &step.action
    else {
        return None;
    };
    let state = ran.run.at(ran.run.after(answered.id));
    let cluster = state.cluster();
    let broker = from.and_then(|from| cluster.broker(from));
    let broker = broker.or(cluster.acting_leader())?;
    let bound = match isolation {
        Isolation::ReadCommitted => format!("LSO {lso}"),
        Isolation::ReadUncommitted => format!("HW {hw}"),
    };
    let asked = ("offset", Value::Number(offset.0));
    let epoch = Value::Number(u64::from(cluster.controller.partition.leader_epoch.0));
    Some(match pick {
        "OFFSET_OUT_OF_RANGE" => Against::new(
            "AgainstWithinLog",
            [
                asked,
                ("start", Value::Number(broker.log.log_start().0)),
                ("leo", Value::Number(broker.leo().0)),
            ],
        ),
        wire::RECORDS => Against::new("AgainstNotBelow", [asked, ("what", word(&bound))]),
        wire::NO_RECORDS => Against::new("AgainstBelow", [asked, ("what", word(&bound))]),
        "UNKNOWN_LEADER_EPOCH" => Against::new("AgainstKnownEpoch", [("epoch", epoch)]),
        "FENCED_LEADER_EPOCH" => Against::new("AgainstNoOlderEpoch", [("epoch", epoch)]),
        _ => return None,
    })
}
