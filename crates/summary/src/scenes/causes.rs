//! Finds the scenes that explain a run's data loss or delay, and sets their [`Role`].

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{Event, EventKind, LinkState};
use highwater_core::kafka::ids::{BrokerId, EventId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::sim::{Impact, Instant, Run, Verdict};

use super::{Role, Scenes};
use crate::answer::{Availability, Data, Period};
use crate::losses::loss_event;
use crate::{Answer, Finding, Part, Severity, Summary, WaitReason};

pub fn assign_roles(
    scenes: &mut Scenes,
    run: &Run,
    verdict: &Verdict,
    impact: &Impact,
    summary: &Summary,
) {
    let answer = &summary.answer;
    let mut mark = |event: EventId, role: Role| {
        let index = scenes
            .0
            .partition_point(|scene| scene.events.end <= event.0);
        if let Some(scene) = scenes.0.get_mut(index) {
            scene.role = scene.role.max(role);
        }
    };
    if answer.data.severity() >= Severity::Warning {
        for event in &verdict.chain {
            mark(*event, Role::Cause);
        }
    }
    for finding in answer.full.title.iter().chain(&answer.full.details) {
        if let Finding::ResetToLatest(reset) = finding {
            mark(reset.event, Role::Cause);
        }
    }
    for (event, _) in &summary.unnamed_losses {
        mark(*event, Role::Loss);
    }
    if let Data::Lost { .. } = answer.data {
        for record in &verdict.records {
            if let Some(event) = loss_event(run, impact, record) {
                mark(event, Role::Loss);
                (record.acknowledged).inspect(|ack| mark(ack.event, Role::AckOfLost));
            }
        }
        let first_lost = verdict.lost().next();
        let first = first_lost.and_then(|record| record.appended.last());
        let drops_it = |event: &&Event| {
            matches!(event.kind, EventKind::Truncated { from, to, .. }
                if event.cause.rule == Rule::TruncateToHw && first.is_some_and(|a| (to..from).contains(&a.offset)))
        };
        let loss = first_lost.and_then(|record| record.lost);
        let before_loss = |event: &&Event| loss.is_some_and(|loss| event.id < loss.event);
        for event in run.events.iter().take_while(before_loss).filter(drops_it) {
            mark(event.id, Role::Cause);
        }
        return;
    }
    let last_event = |at| Some(run.last_event(Instant::end_of(at))?.id);
    for (part, of) in [(Part::Writes, answer.writes), (Part::Reads, answer.reads)] {
        let start = outage_or_wait(of).filter(|_| answer.severity(part) >= Severity::Warning);
        if let Some(event) = start.and_then(|period| last_event(period.start)) {
            mark(event, Role::Cause);
        }
    }
    for found in answer.reasons.iter().filter_map(Finding::wait_cause) {
        root_cause_events(run, answer, &found.cause).for_each(|event| mark(event, Role::Cause));
    }
}

fn outage_or_wait(service: Availability) -> Option<Period> {
    service.longest_outage.or(service.wait_longer_than_outage())
}

/// Finds where the trouble began for each broker that `cause` blames: its last ISR exit or fetch pause before the delay.
fn root_cause_events<'a>(
    run: &'a Run,
    answer: &Answer,
    cause: &'a WaitReason,
) -> impl Iterator<Item = EventId> + 'a {
    let (brokers, is_origin): (_, fn(&EventKind, BrokerId) -> bool) = match cause {
        WaitReason::SmallIsr {
            missing: brokers, ..
        }
        | WaitReason::NoCandidate {
            out_of_sync: brokers,
            ..
        } => (Some(brokers), leaves_isr),
        WaitReason::Followers { brokers, .. } | WaitReason::TooFarBehind(brokers) => {
            (Some(brokers), is_fetch_pause_of)
        }
        _ => (None, leaves_isr),
    };
    let delay = outage_or_wait(answer.writes).or(outage_or_wait(answer.reads));
    let start = delay.map_or(Millis(0), |period| period.start);
    let brokers = brokers.into_iter().flat_map(|set| set.iter());
    brokers.filter_map(move |broker| {
        let mut earlier = run.events.iter().rev().skip_while(|event| event.at > start);
        Some(earlier.find(|event| is_origin(&event.kind, broker))?.id)
    })
}

fn leaves_isr(kind: &EventKind, broker: BrokerId) -> bool {
    matches!(kind, EventKind::PartitionChanged { before, after, .. }
        if before.isr.contains(broker) && !after.isr.contains(broker))
}

fn is_fetch_pause_of(kind: &EventKind, broker: BrokerId) -> bool {
    matches!(kind, EventKind::LinkChanged { from, state: LinkState::FetchPaused, .. } if *from == Node::Broker(broker))
}
