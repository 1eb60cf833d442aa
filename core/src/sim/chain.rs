//! Finds the chain of events that explains a run's outcome, such as the faults and the election
//! that lost a record.

use super::run::Run;
use super::verdict::{RecordVerdict, Verdict};
use crate::kafka::error::KafkaError;
use crate::kafka::event::{Event, EventKind, Incident, LinkState, Outcome, Stop};
use crate::kafka::ids::{BrokerId, EventId};
use crate::kafka::map::Set;
use crate::kafka::message::Node;

/// The maximum number of events listed as causes of a verdict.
const MAX_CAUSES: usize = 20;

/// Returns the events that caused the run's worst problem, or an empty list if there was no
/// problem.
///
/// From worst to least bad, the problems are: a lost record, reordering, a skipped record,
/// unavailability, a rejected write, a duplicate and an unknown result.
pub fn chain(run: &Run, verdict: &Verdict) -> Vec<EventId> {
    let records = &verdict.records;
    let lost = verdict
        .acknowledged_lost()
        .next()
        .or_else(|| verdict.lost().next());

    let mut chain: Set<EventId> = Set::new();
    if let Some(record) = lost {
        explain_loss(run, record, &mut chain);
    } else if let Some(range) = verdict.lost_initial.first() {
        let truncations = run.infrequent_events().filter(|event| match event.kind {
            EventKind::Truncated { from, to, .. } => to < range.end && range.start < from,
            _ => false,
        });
        chain.extend(truncations.map(|e| e.id));
        explain_unavailability(run, &mut chain);
    } else if let Some(record) = records.iter().find(|r| r.reordered) {
        explain_reordering(run, record, records, &mut chain);
    } else if let Some(record) = records.iter().find(|r| r.skipped) {
        explain_skip(run, record, &mut chain);
    } else if verdict.unavailable.is_some() {
        explain_unavailability(run, &mut chain);
    } else if let Some(record) = records
        .iter()
        .find(|r| r.refused.is_some_and(|(error, _)| is_min_isr_error(error)))
    {
        explain_refusal(run, record, &mut chain);
    } else if let Some(record) = records.iter().find(|r| r.duplicated) {
        chain.extend(record.appended.iter().map(|append| append.since.event));
        chain.extend(retry_cause(run, record));
    } else if let Some((record, response)) = records.iter().find_map(in_doubt) {
        explain_unknown_result(run, record, response, &mut chain);
    }

    add_disruptions(run, &mut chain);
    let mut chain: Vec<_> = chain.into_iter().collect();

    // If there are too many causes, keep those at the start and the end of the list, and drop the
    // middle.
    if chain.len() > MAX_CAUSES {
        chain.drain(MAX_CAUSES / 2..chain.len() - MAX_CAUSES / 2);
    }
    chain
}

/// Adds faults, restarts, ISR shrinks and elections to `chain`, up to its last event. It looks back
/// from the chain's first event only as far as the last time that the ISR grew to include every
/// replica.
fn add_disruptions(run: &Run, chain: &mut Set<EventId>) {
    let (Some(&first), Some(&last)) = (chain.first(), chain.last()) else {
        return;
    };
    let (first, last) = (first.0 as usize, last.0 as usize);
    let recovery = run.events[..first]
        .iter()
        .rposition(|event| restores_isr(&event.kind));
    let incident = &run.events[recovery.map_or(0, |index| index + 1)..last];

    let disruptions = incident.iter().filter(|event| match &event.kind {
        EventKind::LinkChanged {
            state: LinkState::Cut | LinkState::FetchPaused,
            ..
        }
        | EventKind::Incident {
            what: Incident::Thawed | Incident::Reconnected,
            ..
        }
        | EventKind::ConfigSet { result: Ok(()), .. }
        | EventKind::BrokerStarted { .. }
        | EventKind::ControllerStopped => true,
        kind => is_fault(kind) || shrinks_isr(kind) || moves_leader(kind),
    });
    chain.extend(disruptions.map(|event| event.id));
}

fn restores_isr(kind: &EventKind) -> bool {
    matches!(kind, EventKind::PartitionChanged { before, after, .. }
        if before.isr.len() < after.isr.len() && after.isr.len() == after.replicas.len())
}

/// Adds to `chain` the causes of a record's loss: its acknowledgment, the faults, the election and
/// the last truncation.
fn explain_loss(run: &Run, record: &RecordVerdict, chain: &mut Set<EventId>) {
    let Some(lost) = record.lost else { return };
    let first_append = record
        .appended
        .first()
        .map_or(record.sent.event, |append| append.since.event);

    if let Some(ack) = record.acknowledged.or(record.visible) {
        chain.insert(success_response(run, record, ack.event));
    }
    chain.extend(fetch_pause(run, first_append, lost.event));
    chain.extend(left_isr(run, lost.event));

    let between = |event: &&Event| event.id > first_append && event.id <= lost.event;
    let (held, faults) = holds_and_faults(run, between);
    chain.extend(held.first().into_iter().chain(&faults).copied());

    let election = run
        .infrequent_events()
        .filter(between)
        .rfind(|e| moves_leader(&e.kind));
    // A stale leader can acknowledge a write after its successor has been elected.
    let replaced = || {
        let append = record.appended.first()?;
        let mut before = run.infrequent_events().filter(|e| e.id < first_append);
        let last = before.rfind(|e| moves_leader(&e.kind))?;
        elects_another(&last.kind, append.broker).then_some(last)
    };
    chain.extend(election.or_else(replaced).map(|e| e.id));

    chain.insert(lost.event);
    chain.extend(truncation(run, record));
}

/// Explains a reordered record: its failed attempt, the append that overtook it, and its own
/// append.
fn explain_reordering(
    run: &Run,
    record: &RecordVerdict,
    records: &[RecordVerdict],
    chain: &mut Set<EventId>,
) {
    let appended = |r: &RecordVerdict| r.appended.last().map(|append| append.since.event);
    let retried = |event: &&Event| match event.kind {
        EventKind::ProduceAnswered { send, retry, .. } => retry && send == record.send,
        _ => false,
    };

    chain.insert(record.sent.event);
    chain.extend(run.infrequent_events().find(retried).map(|e| e.id));
    chain.extend(
        records
            .iter()
            .filter(|r| r.record > record.record)
            .filter_map(appended)
            .min(),
    );
    chain.extend(appended(record));
}

/// Explains a skipped record: the consumer's resets, and when the record was readable and deleted.
fn explain_skip(run: &Run, record: &RecordVerdict, chain: &mut Set<EventId>) {
    let resets = run
        .infrequent_events()
        .filter(|e| matches!(e.kind, EventKind::ConsumerFailed { .. }));
    chain.extend(resets.map(|e| e.id));
    chain.extend(
        record
            .visible
            .iter()
            .chain(&record.deleted)
            .map(|since| since.event),
    );
    explain_unavailability(run, chain);
}

/// Returns two lists from the events that satisfy `between`: those in which the HW could not
/// advance (`HwHeld`), and the faults.
fn holds_and_faults(run: &Run, between: impl Fn(&&Event) -> bool) -> (Vec<EventId>, Vec<EventId>) {
    let all = |is: fn(&EventKind) -> bool| {
        let events = run.events.iter().filter(&between);
        events.filter(|e| is(&e.kind)).map(|e| e.id).collect()
    };
    let is_held = |kind: &EventKind| matches!(kind, EventKind::HwHeld { .. });
    (all(is_held), all(is_fault))
}

/// Returns the record and its last produce response, if that response left it unknown whether the
/// write succeeded.
fn in_doubt(record: &RecordVerdict) -> Option<(&RecordVerdict, EventId)> {
    let (outcome, response) = record.last_outcome?;
    (record.unknown && outcome != Outcome::NoAnswerExpected).then_some((record, response.event))
}

/// Adds to `chain` the events that explain why the producer cannot tell whether a record was
/// written. If the record is not in the final log, also adds the causes of its removal.
fn explain_unknown_result(
    run: &Run,
    record: &RecordVerdict,
    response: EventId,
    chain: &mut Set<EventId>,
) {
    let sent = record.sent.event;
    let (held, faults) = holds_and_faults(run, |event| event.id > sent && event.id < response);
    // Just after an append, the HW waits for every follower. Only the last `HwHeld` event shows
    // which were slow.
    chain.extend(held.last().into_iter().chain(&faults).copied());
    chain.insert(response);

    if !record.in_final_log
        && let Some(append) = record.appended.first()
    {
        let mut after = run
            .infrequent_events()
            .filter(|e| e.id > append.since.event);
        let elected =
            after.find(|e| moves_leader(&e.kind) && elects_another(&e.kind, append.broker));
        chain.extend(elected.map(|e| e.id));
        chain.extend(truncation(run, record));
    }
}

fn elects_another(kind: &EventKind, than: BrokerId) -> bool {
    matches!(kind, EventKind::PartitionChanged { after, .. } if after.leader.is_some_and(|leader| leader != than))
}

/// Finds the truncation that removed the last copy of a record.
fn truncation(run: &Run, record: &RecordVerdict) -> Option<EventId> {
    let append = record.appended.first()?;
    let mut after = run
        .infrequent_events()
        .filter(|e| e.id > append.since.event);
    let cut = after.rfind(|e| {
        matches!(e.kind, EventKind::Truncated { from, to, .. } if to <= append.offset && append.offset < from)
    });
    cut.map(|e| e.id)
}

/// Finds the event that paused a follower's fetching before `append`, if that follower later became
/// leader in the event `lost` and so caused the record's loss.
fn fetch_pause(run: &Run, append: EventId, lost: EventId) -> Option<EventId> {
    let EventKind::BecameLeader { broker, .. } = run.events[lost.0 as usize].kind else {
        return None;
    };

    for event in run.events[..append.0 as usize].iter().rev() {
        if let EventKind::LinkChanged { from, state, .. } = event.kind
            && from == Node::Broker(broker)
        {
            match state {
                LinkState::FetchPaused => return Some(event.id),
                LinkState::FetchResumed => return None,
                _ => {}
            }
        }
    }
    None
}

/// Finds the event that last removed the new leader (elected in the event `lost`) from the ISR.
/// Writes no longer waited for that broker afterwards.
fn left_isr(run: &Run, lost: EventId) -> Option<EventId> {
    let EventKind::BecameLeader { broker, .. } = run.events[lost.0 as usize].kind else {
        return None;
    };

    let mut before = run.events[..lost.0 as usize].iter();
    // Skip the new leader's own election, which puts it back in the ISR.
    let last = before.rfind(|event| match &event.kind {
        EventKind::PartitionChanged { before, after, .. } => {
            before.isr.contains(broker) != after.isr.contains(broker) && !moves_leader(&event.kind)
        }
        _ => false,
    })?;
    shrinks_isr(&last.kind).then_some(last.id)
}

/// Finds the lost response or the error that made the producer send a record again.
fn retry_cause(run: &Run, record: &RecordVerdict) -> Option<EventId> {
    let first = record.appended.first()?.since.event;
    let after = &run.events[first.0 as usize..];
    let failure = after.iter().find(|event| match event.kind {
        EventKind::MessageLost { message, .. } => {
            let lost = run.messages.get(message.0 as usize);
            lost.and_then(|lost| lost.message.body.send()) == Some(record.send)
        }
        EventKind::ProduceAnswered { send, outcome, .. } => {
            send == record.send && !matches!(outcome, Outcome::Ok(_))
        }
        _ => false,
    });
    failure.map(|event| event.id)
}

/// Finds the event in which the broker sent its success response for `record`, at or before the
/// producer's acknowledgment `ack`. Returns `ack` if there is none.
fn success_response(run: &Run, record: &RecordVerdict, ack: EventId) -> EventId {
    let answer = run.infrequent_events().find(|e| {
        e.id <= ack && matches!(e.kind, EventKind::ProduceCompleted { send, result: Ok(_), .. } if send == record.send)
    });
    answer.map_or(ack, |event| event.id)
}

/// Adds the faults, ISR shrinks and fencings to `chain`, and the last change of leader.
fn explain_unavailability(run: &Run, chain: &mut Set<EventId>) {
    let last_leader = run.infrequent_events().rfind(|e| moves_leader(&e.kind));
    for event in run.infrequent_events() {
        let matters = is_fault(&event.kind)
            || shrinks_isr(&event.kind)
            || matches!(event.kind, EventKind::BrokerFenced { .. });
        if matters {
            chain.insert(event.id);
        }
    }
    chain.extend(last_leader.map(|e| e.id));
    drop_oldest_causes(chain);
}

/// Adds a record's rejection to `chain`, with the faults and ISR shrinks before it.
fn explain_refusal(run: &Run, record: &RecordVerdict, chain: &mut Set<EventId>) {
    let Some((_, refused)) = record.refused else {
        return;
    };
    for event in run.infrequent_events().filter(|e| e.id <= refused.event) {
        if is_fault(&event.kind) || shrinks_isr(&event.kind) {
            chain.insert(event.id);
        }
    }

    let answer = run.infrequent_events().rfind(|e| {
        e.id <= refused.event
            && matches!(e.kind, EventKind::AppendRefused { send, .. } | EventKind::ProduceCompleted { send, .. } if send == record.send)
    });
    chain.insert(answer.map_or(refused.event, |e| e.id));
    drop_oldest_causes(chain);
}

/// Drops the oldest events of a chain that is too long.
fn drop_oldest_causes(chain: &mut Set<EventId>) {
    while chain.len() > MAX_CAUSES {
        chain.pop_first();
    }
}

/// Whether the error means that the ISR is too small.
fn is_min_isr_error(error: KafkaError) -> bool {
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

fn shrinks_isr(kind: &EventKind) -> bool {
    matches!(kind, EventKind::PartitionChanged { before, after, .. } if after.isr.len() < before.isr.len())
}

fn moves_leader(kind: &EventKind) -> bool {
    matches!(kind, EventKind::PartitionChanged { before, after, .. } if before.leader != after.leader)
}
