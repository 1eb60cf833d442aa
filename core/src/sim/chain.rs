//! Finds a verdict's causal chain: the shortest ordered list of events that proves it.

use super::run::Run;
use super::verdict::{RecordVerdict, Verdict};
use crate::kafka::error::KafkaError;
use crate::kafka::event::{Event, EventKind, Incident, LinkState, Outcome, Stop};
use crate::kafka::ids::{BrokerId, EventId};
use crate::kafka::map::Set;
use crate::kafka::message::Node;

/// The most moments of a chain.
const LONGEST: usize = 9;

/// The moments that prove the headline: of a lost acknowledged record, else of a lost one, else of what makes the
/// partition unavailable, else of a refusal, of a duplicate, of an outcome that the producer does not know. Empty when everything
/// went well.
pub fn chain(run: &Run, verdict: &Verdict) -> Vec<EventId> {
    let records = &verdict.records;
    let lost = records
        .iter()
        .find(|r| r.lost.is_some() && r.acknowledged.is_some())
        .or_else(|| records.iter().find(|r| r.lost.is_some()));
    let mut chain: Set<EventId> = Set::new();
    if let Some(record) = lost {
        loss(run, record, &mut chain);
    } else if let Some(range) = verdict.lost_initial.first() {
        let cuts = |e: &&Event| matches!(e.kind, EventKind::Truncated { from, to, .. } if to < range.end && range.start < from);
        chain.extend(run.events.iter().filter(cuts).map(|e| e.id));
        unavailability(run, &mut chain);
    } else if let Some(record) = records.iter().find(|r| r.reordered) {
        reordering(run, record, records, &mut chain);
    } else if let Some(record) = records.iter().find(|r| r.skipped) {
        let resets = run
            .events
            .iter()
            .filter(|e| matches!(e.kind, EventKind::ConsumerFailed { .. }));
        chain.extend(resets.map(|e| e.id));
        chain.extend(
            record
                .visible
                .iter()
                .chain(&record.deleted)
                .map(|since| since.event),
        );
        unavailability(run, &mut chain);
    } else if verdict.unavailable.is_some() {
        unavailability(run, &mut chain);
    } else if let Some(record) = records
        .iter()
        .find(|r| r.refused.is_some_and(|(error, _)| is_refusal(error)))
    {
        refusal(run, record, &mut chain);
    } else if let Some(record) = records.iter().find(|r| r.duplicated) {
        chain.extend(record.appended.iter().map(|append| append.since.event));
        chain.extend(unanswered(run, record));
    } else if let Some((record, told)) = records.iter().find_map(in_doubt) {
        doubt(run, record, told, &mut chain);
    }
    chain.into_iter().take(LONGEST).collect()
}

/// From the promise to the loss: who had the record, what failed, who was elected, when the last copies went.
fn loss(run: &Run, record: &RecordVerdict, chain: &mut Set<EventId>) {
    let Some(lost) = record.lost else { return };
    let first_append = record
        .appended
        .first()
        .map_or(record.sent.event, |append| append.since.event);
    if let Some(promise) = record.acknowledged.or(record.visible) {
        chain.insert(completed(run, record, promise.event));
    }
    chain.extend(paused(run, first_append, lost.event));
    chain.extend(left_isr(run, lost.event));
    let between = |event: &&Event| event.id > first_append && event.id <= lost.event;
    let (held, faults) = trouble(run, between);
    chain.extend(held.first().into_iter().chain(&faults).copied());
    let election = run
        .events
        .iter()
        .filter(between)
        .rfind(|e| moves_leader(&e.kind));
    // A leader that does not know yet that there is another one may still promise something.
    let replaced = || {
        let append = record.appended.first()?;
        let mut before = run.events.iter().filter(|e| e.id < first_append);
        let last = before.rfind(|e| moves_leader(&e.kind))?;
        elects_another(&last.kind, append.broker).then_some(last)
    };
    chain.extend(election.or_else(replaced).map(|e| e.id));
    chain.insert(lost.event);
    chain.extend(truncation(run, record));
}

/// The failed attempt, the append of the record that overtook it, and its own append.
fn reordering(
    run: &Run,
    record: &RecordVerdict,
    records: &[RecordVerdict],
    chain: &mut Set<EventId>,
) {
    let appended = |r: &RecordVerdict| r.appended.last().map(|append| append.since.event);
    let retried = |e: &&Event| matches!(e.kind, EventKind::ProduceAnswered { send, retry: true, .. } if send == record.send);
    chain.insert(record.sent.event);
    chain.extend(run.events.iter().find(retried).map(|e| e.id));
    chain.extend(
        records
            .iter()
            .filter(|r| r.record > record.record)
            .filter_map(appended)
            .min(),
    );
    chain.extend(appended(record));
}

/// When the HW was kept back, and every fault.
fn trouble(run: &Run, between: impl Fn(&&Event) -> bool) -> (Vec<EventId>, Vec<EventId>) {
    let all = |is: fn(&EventKind) -> bool| {
        let events = run.events.iter().filter(&between);
        events.filter(|e| is(&e.kind)).map(|e| e.id).collect()
    };
    let is_held = |kind: &EventKind| matches!(kind, EventKind::HwHeld { .. });
    (all(is_held), all(is_fault))
}

/// A record of which the producer was told something that says nothing, and when.
fn in_doubt(record: &RecordVerdict) -> Option<(&RecordVerdict, EventId)> {
    let (outcome, told) = record.last_outcome?;
    (record.unknown && outcome != Outcome::NoAnswerExpected).then_some((record, told.event))
}

/// What kept the answer back, what ended the wait, and why the record is gone when it is.
fn doubt(run: &Run, record: &RecordVerdict, told: EventId, chain: &mut Set<EventId>) {
    let sent = record.sent.event;
    let (held, faults) = trouble(run, |event| event.id > sent && event.id < told);
    // At first everybody lacks the record: who still does at the end was waited for.
    chain.extend(held.last().into_iter().chain(&faults).copied());
    chain.insert(told);
    if let Some(append) = record.appended.first().filter(|_| !record.in_final_log) {
        let mut after = run.events.iter().filter(|e| e.id > append.since.event);
        let elected =
            after.find(|e| moves_leader(&e.kind) && elects_another(&e.kind, append.broker));
        chain.extend(elected.map(|e| e.id));
        chain.extend(truncation(run, record));
    }
}

fn elects_another(kind: &EventKind, than: BrokerId) -> bool {
    matches!(kind, EventKind::PartitionChanged { after, .. } if after.leader.is_some_and(|leader| leader != than))
}

/// When the last copy of a record was cut off a log.
fn truncation(run: &Run, record: &RecordVerdict) -> Option<EventId> {
    let append = record.appended.first()?;
    let mut after = run.events.iter().filter(|e| e.id > append.since.event);
    let cut = after.rfind(|e| {
        matches!(e.kind, EventKind::Truncated { from, to, .. } if to <= append.offset && append.offset < from)
    });
    cut.map(|e| e.id)
}

/// Why the leader that lost the record never had it: its fetches were paused when the record was appended.
fn paused(run: &Run, append: EventId, lost: EventId) -> Option<EventId> {
    let EventKind::BecameLeader { broker, .. } = run.events.get(lost.0 as usize)?.kind else {
        return None;
    };
    let mut before = run.events.get(..append.0 as usize)?.iter();
    let last = before.rfind(|event| {
        matches!(event.kind, EventKind::LinkChanged { from, state: LinkState::FetchPaused | LinkState::FetchResumed, .. } if from == Node::Broker(broker))
    })?;
    let pause = matches!(last.kind, EventKind::LinkChanged { state, .. } if state == LinkState::FetchPaused);
    pause.then_some(last.id)
}

/// Why nobody waited for the leader that lost the record: when it left the ISR for the last time.
fn left_isr(run: &Run, lost: EventId) -> Option<EventId> {
    let EventKind::BecameLeader { broker, .. } = run.events.get(lost.0 as usize)?.kind else {
        return None;
    };
    let mut before = run.events.get(..lost.0 as usize)?.iter();
    // Its own election puts it back.
    let last = before.rfind(|event| match &event.kind {
        EventKind::PartitionChanged { before, after, .. } => {
            before.isr.contains(broker) != after.isr.contains(broker) && !moves_leader(&event.kind)
        }
        _ => false,
    })?;
    shrinks(&last.kind).then_some(last.id)
}

/// Why the producer sent a record again: its answer was lost on the way, or what it was told in place of an ok.
fn unanswered(run: &Run, record: &RecordVerdict) -> Option<EventId> {
    let first = record.appended.first()?.since.event;
    let after = run.events.get(first.0 as usize..)?.iter();
    let mut after = after.filter(|event| match event.kind {
        EventKind::MessageLost { message, .. } => {
            let lost = run.messages.get(message.0 as usize);
            lost.and_then(|lost| lost.message.body.send()) == Some(record.send)
        }
        EventKind::ProduceAnswered { send, outcome, .. } => {
            send == record.send && !matches!(outcome, Outcome::Ok(_))
        }
        _ => false,
    });
    after.next().map(|event| event.id)
}

/// The broker's answer that became the promise, when the run has it.
fn completed(run: &Run, record: &RecordVerdict, promise: EventId) -> EventId {
    let answer = run.events.iter().find(|e| {
        e.id <= promise && matches!(e.kind, EventKind::ProduceCompleted { send, result: Ok(_), .. } if send == record.send)
    });
    answer.map_or(promise, |event| event.id)
}

fn unavailability(run: &Run, chain: &mut Set<EventId>) {
    let last_leader = run.events.iter().rfind(|e| moves_leader(&e.kind));
    for event in &run.events {
        let matters = is_fault(&event.kind)
            || shrinks(&event.kind)
            || matches!(event.kind, EventKind::BrokerFenced { .. });
        if matters {
            chain.insert(event.id);
        }
    }
    chain.extend(last_leader.map(|e| e.id));
    keep_last(chain);
}

fn refusal(run: &Run, record: &RecordVerdict, chain: &mut Set<EventId>) {
    let Some((_, refused)) = record.refused else {
        return;
    };
    for event in run.events.iter().filter(|e| e.id <= refused.event) {
        if is_fault(&event.kind) || shrinks(&event.kind) {
            chain.insert(event.id);
        }
    }
    let answer = run.events.iter().rfind(|e| {
        e.id <= refused.event
            && matches!(e.kind, EventKind::AppendRefused { send, .. } | EventKind::ProduceCompleted { send, .. } if send == record.send)
    });
    chain.insert(answer.map_or(refused.event, |e| e.id));
    keep_last(chain);
}

/// Of a long history the end matters.
fn keep_last(chain: &mut Set<EventId>) {
    while chain.len() > LONGEST {
        chain.pop_first();
    }
}

/// Whether the error means that the ISR is too small.
fn is_refusal(error: KafkaError) -> bool {
    matches!(
        error,
        KafkaError::NotEnoughReplicas | KafkaError::NotEnoughReplicasAfterAppend
    )
}

fn is_fault(kind: &EventKind) -> bool {
    match kind {
        EventKind::BrokerStopped { how, .. } => *how != Stop::Clean,
        EventKind::BrokerFenced {
            session_expired, ..
        } => *session_expired,
        EventKind::BrokerExited { .. } => true,
        EventKind::Incident { what, .. } => matches!(
            what,
            Incident::Frozen | Incident::Blackholed | Incident::DiskWiped
        ),
        EventKind::ProduceAnswered { outcome, .. } => *outcome == Outcome::ResponseLost,
        _ => false,
    }
}

fn shrinks(kind: &EventKind) -> bool {
    matches!(kind, EventKind::PartitionChanged { before, after, .. } if after.isr.len() < before.isr.len())
}

fn moves_leader(kind: &EventKind) -> bool {
    matches!(kind, EventKind::PartitionChanged { before, after, .. } if before.leader != after.leader)
}
