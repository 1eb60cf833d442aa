//! Checks a run's entries against its events: each event happened at its time, the order holds, and
//! the phases cover the outages.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{ChangeReason, Event, EventKind, Incident};
use highwater_core::kafka::ids::{BrokerId, EventId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::scenario::Action;
use highwater_summary::entry::{Entry, EntryEffect, EntryEvent, EntryList};
use highwater_summary::{Fault, FaultKind, LONG_WAIT, NOTICEABLE, Part, Service, Summary};

use super::history::History;
use super::waits;

/// Returns the number of entries checked.
pub fn check(history: &History<'_>, summary: &Summary) -> Result<u64, String> {
    let list = &summary.answer.entries;
    if !list.entries.is_sorted_by_key(|entry| entry.at) {
        return Err("the entries are out of order".to_owned());
    }

    for entry in &list.entries {
        if !has_happened(history, entry) {
            return Err(format!("no event supports the entry {entry:?}"));
        }
        if let Some(effect) = entry.effects.iter().find(|it| !applies(history, entry, it)) {
            return Err(format!(
                "no events support the effect {effect:?} at {}",
                entry.at
            ));
        }
    }

    check_elections(history, list)?;
    check_outages_covered(summary)?;
    for part in Part::ALL {
        check_selection(list, &summary.answer.explain(part).list)?;
    }
    Ok(list.entries.len() as u64)
}

fn has_happened(history: &History<'_>, entry: &Entry) -> bool {
    let events = &history.run.events;
    let during = &events[events.partition_point(|it| it.at < entry.at)..];
    let during = &during[..during.partition_point(|it| it.at == entry.at)];

    let was_elected = entry.election.is_none_or(|it| {
        let mut elections = history.elections_of(it.election.winner);
        elections.any(|change| (entry.at..=entry.at.plus(LONG_WAIT)).contains(&change.event.at))
    });
    let Some(what) = &entry.event else {
        return was_elected && entry.brokers.is_empty();
    };

    let is_reported = |broker| during.iter().any(|it| reports(history, it, what, broker));
    let has_event = if entry.brokers.is_empty() {
        // The claims of a client's timeout are checked by changing it.
        matches!(what, EntryEvent::Timeout(_)) || is_reported(None)
    } else {
        entry.brokers.iter().map(Some).all(is_reported)
    };
    was_elected && has_event
}

/// Whether `event` shows that `what` happened to the `subject`, or else to the cluster.
fn reports(
    history: &History<'_>,
    event: &Event,
    what: &EntryEvent,
    subject: Option<BrokerId>,
) -> bool {
    let Some(id) = subject else {
        return match (what, &event.kind) {
            (EntryEvent::ControllerDown, EventKind::ControllerStopped)
            | (EntryEvent::ControllerUp, EventKind::ControllerStarted { .. }) => true,
            (
                EntryEvent::ConfigSet(name, value),
                EventKind::ConfigSet {
                    name: set,
                    value: to,
                    result,
                },
            ) => (name, value) == (set, to) && result.is_ok(),
            (EntryEvent::Reassignment(replicas), _) => {
                let is_target = |to: &[BrokerId]| {
                    to.len() == replicas.len() && to.iter().all(|it| replicas.contains(it))
                };
                matches!(history.action_of(event), Some(Action::Reassign(to)) if is_target(to))
            }
            (EntryEvent::ReassignmentCancelled, _) => {
                history.action_of(event) == Some(&Action::CancelReassignment)
            }
            _ => false,
        };
    };

    let next = EventId(event.id.0 + 1);
    let change = history.changes.iter().find(|it| it.event.id == event.id);
    let isr_change = change.filter(|it| matches!(it.reason, ChangeReason::AlterPartition(_)));
    let membership = isr_change.map(|it| [it.before, it.after].map(|state| state.isr.contains(id)));
    match (what, &event.kind) {
        // These take effect only once the broker follows.
        (EntryEvent::Fault(FaultKind::Stall), _) => {
            history.was_paused(id, next) && !history.was_down_at(id, next)
        }
        (EntryEvent::Fault(FaultKind::SlowFetch), _) => {
            let is_slowed =
                |it: &Event| history.begins(it, Fault::Broker(id, FaultKind::SlowFetch));
            history.before(next).iter().any(is_slowed)
        }
        (EntryEvent::Fault(kind), _) => history.begins(event, Fault::Broker(id, *kind)),
        (EntryEvent::Repair(kind), _) => repairs(history, event, id, *kind),
        (EntryEvent::Restart { must_wait }, EventKind::BrokerStarted { broker, .. }) => {
            let is_refusal = |it: &Event| matches!(it.kind, EventKind::RegistrationRefused { broker, .. } if broker == id);
            *broker == id && (!must_wait || history.since(event.id).iter().any(is_refusal))
        }
        (
            EntryEvent::SessionExpired(_) | EntryEvent::OldSessionExpired(_),
            EventKind::BrokerFenced {
                broker,
                session_expired,
            },
        ) => *broker == id && *session_expired && event.cause.rule != Rule::Script,
        (EntryEvent::OldSessionExpired(_), EventKind::BrokerRegistered { broker, .. }) => {
            *broker == id
        }
        (EntryEvent::LeftIsr(_) | EntryEvent::TooFarBehind, _) => membership == Some([true, false]),
        (EntryEvent::JoinedIsr, _) => membership == Some([false, true]),
        _ => false,
    }
}

/// Whether `event` ends a fault of this `kind` of broker `id`.
fn repairs(history: &History<'_>, event: &Event, id: BrokerId, kind: FaultKind) -> bool {
    let has_changed = |is_faulty: &dyn Fn(EventId) -> bool| {
        is_faulty(event.id) && !is_faulty(EventId(event.id.0 + 1))
    };
    let is_incident = |what| event.kind == EventKind::Incident { broker: id, what };
    let action = history.action_of(event);
    let is_own_link = |a, b| a == Node::Broker(id) || b == Node::Broker(id);

    match kind {
        FaultKind::Freeze => is_incident(Incident::Thawed),
        FaultKind::Blackhole => is_incident(Incident::Reconnected),
        FaultKind::Stall => has_changed(&|next| history.was_paused(id, next)),
        FaultKind::Fencing => {
            matches!(event.kind, EventKind::BrokerUnfenced { broker, .. } if broker == id)
        }
        FaultKind::SlowFetch => {
            action
                == Some(&Action::SlowFetch {
                    broker: id,
                    delay: Millis(0),
                })
        }
        FaultKind::SlowLink(_) => {
            matches!(action, Some(&Action::Slow { from, to, .. }) if is_own_link(from, to))
        }
        FaultKind::Isolation | FaultKind::Cut(_) | FaultKind::HeldLink(_) => {
            matches!(event.kind, EventKind::LinkChanged { from, to, .. } if is_own_link(from, to))
        }
        // The end of these is a restart.
        FaultKind::Crash | FaultKind::PowerLoss | FaultKind::DiskLoss | FaultKind::Shutdown => {
            false
        }
    }
}

/// Whether `effect` holds, and begins about when its `entry` does. `losses` checks the losses.
fn applies(history: &History<'_>, entry: &Entry, effect: &EntryEffect) -> bool {
    let is_near =
        |at: Millis| (entry.at.since(NOTICEABLE)..=entry.at.plus(LONG_WAIT)).contains(&at);
    let time_of = |id: EventId| history.run.events[id.0 as usize].at;

    match effect {
        EntryEffect::Wait(_, phase) => {
            is_near(phase.period.start) && waits::is_supported(history, phase) != Some(false)
        }
        EntryEffect::AckedStayHidden(at) => {
            is_near(*at) && history.acks.iter().any(|ack| time_of(ack.received) <= *at)
        }
        EntryEffect::Resume(_, at) => is_near(*at),
        EntryEffect::Written(loss) => loss.written.is_some_and(|it| is_near(time_of(it.event))),
        EntryEffect::Truncated(_) => true,
        EntryEffect::Lost(loss) => is_near(time_of(loss.decided)),
    }
}

/// Fails if the leader changes without an entry. Only the last change of a millisecond counts.
fn check_elections(history: &History<'_>, list: &EntryList) -> Result<(), String> {
    for changes in history.changes.chunk_by(|a, b| a.event.at == b.event.at) {
        let (first, last) = (&changes[0], &changes[changes.len() - 1]);
        let Some(winner) = last
            .after
            .leader
            .filter(|id| first.before.leader != Some(*id))
        else {
            continue;
        };
        let mut elections = list.entries.iter().filter_map(|entry| entry.election);
        if !elections.any(|it| (it.election.winner, it.election.at) == (winner, last.event.at)) {
            return Err(format!("the election at {} has no entry", last.event.at));
        }
    }
    Ok(())
}

/// Fails unless each long outage has a phase, and each long period in it is part of one.
fn check_outages_covered(summary: &Summary) -> Result<(), String> {
    for service in Service::BOTH {
        let phases: Vec<_> = summary
            .answer
            .entries
            .phases(service)
            .map(|it| it.period)
            .collect();
        for outage in summary.outages.long_outages(service) {
            let mut long = outage
                .periods
                .iter()
                .filter(|it| it.length() >= LONG_WAIT && !it.by.is_incidental());
            let is_covered = |start: Millis| {
                phases
                    .iter()
                    .any(|it| it.contains(start.plus(Millis(LONG_WAIT.0 / 2))))
            };
            if let Some(period) = long.find(|it| !is_covered(it.start)) {
                return Err(format!("no phase of {service:?} covers {period:?}"));
            }

            let has_phase = phases
                .iter()
                .any(|it| it.contains(outage.period.start) || outage.period.contains(it.start));
            if !has_phase && !outage.periods.is_empty() {
                return Err(format!(
                    "an outage of {service:?} has no phase: {:?}",
                    outage.period
                ));
            }
        }
    }
    Ok(())
}

/// Fails unless a tile's list is a part of `all`, with a key and each election of its period.
fn check_selection(all: &EntryList, list: &EntryList) -> Result<(), String> {
    let with_effects = || list.entries.iter().filter(|it| !it.effects.is_empty());
    let Some((first, last)) = with_effects().next().zip(with_effects().next_back()) else {
        return Ok(());
    };
    if list.key_entry().is_none_or(|it| it.effects.is_empty()) {
        return Err("a list has no key entry".to_owned());
    }

    let elections = |of: &EntryList| {
        let within = of
            .entries
            .iter()
            .filter(|it| first.at < it.at && it.at < last.at);
        within.filter(|it| it.election.is_some()).count()
    };
    if elections(list) == elections(all) {
        Ok(())
    } else {
        Err("a list omits an election of its period".to_owned())
    }
}
