//! Finds the scenes that explain a run's data loss or delay, and sets their [`Role`].

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{EventKind, LinkState};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, EventId, Millis, Offset};
use highwater_core::kafka::message::Node;
use highwater_core::sim::{Instant, RecordVerdict, Run, Verdict};

use super::{Role, Scenes};
use crate::answer::{Availability, Data, Period};
use crate::index::RunIndex;
use crate::logs::matches_leader_after;
use crate::losses::{Losses, UnnamedLoss};
use crate::{Answer, Finding, Part, RecordFinding, Severity, Summary, WaitReason};

pub fn assign_roles(scenes: &mut Scenes, run: &Run, verdict: &Verdict, summary: &Summary) {
    let answer = &summary.answer;
    if answer.data.severity() >= Severity::Warning {
        for event in &verdict.chain {
            scenes.mark(*event, Role::Cause);
        }
    }
    for finding in answer.full.title.iter().chain(&answer.full.details) {
        if let Finding::Record(RecordFinding::ResetToLatest(reset)) = finding {
            scenes.mark(reset.event, Role::Cause);
        }
    }
    for (event, _) in &summary.losses.unnamed {
        let event = deciding_event(run, &summary.index, *event, None);
        scenes.mark(event, Role::Loss);
    }

    if let Data::Lost { .. } = answer.data {
        scenes.mark_lost_records(run, verdict, summary);
        if let Some((offset, loss)) = first_loss(verdict, &summary.losses) {
            scenes.mark_truncations_to_hw(run, offset, loss);
        }
    } else {
        scenes.mark_delays(run, &summary.index, answer);
    }
    if let Data::LogsDiffer(difference) = &answer.data {
        scenes.mark_incomplete_truncations(run, &difference.brokers);
    }
}

/// The event whose scene tells of a `loss`. `record` is the lost one, if the script sent it.
///
/// A record is lost when a broker starts to lead without it, but the election has decided that, and
/// other steps can come between the two. Only a record that the old leader still served after the
/// election stays with the later event.
pub fn deciding_event(
    run: &Run,
    index: &RunIndex,
    loss: EventId,
    record: Option<&RecordVerdict>,
) -> EventId {
    let EventKind::BecameLeader { broker, .. } = run.events[loss.0 as usize].kind else {
        return loss;
    };

    let history = record.into_iter().flat_map(|record| {
        let appended = record.appended.last().map(|append| append.since);
        [appended, record.acknowledged, record.visible]
    });
    let last_served = history.flatten().map(|since| since.event).max();

    let mut elections = index.elections();
    elections
        .rfind(|election| election.event < loss && election.winner == broker)
        .filter(|election| last_served < Some(election.event))
        .filter(|election| election.takeover(run).is_some_and(|it| it.id == loss))
        .map_or(loss, |election| election.event)
}

/// The offset of the first lost record, sent or initial, and the event of its loss.
fn first_loss(verdict: &Verdict, losses: &Losses) -> Option<(Offset, EventId)> {
    if let Some(record) = verdict.lost().next() {
        return Some((record.appended.last()?.offset, record.lost?.event));
    }
    losses.unnamed.iter().find_map(|&(event, loss)| match loss {
        UnnamedLoss::Offsets(start, _) => Some((start, event)),
        UnnamedLoss::Marker { .. } => None,
    })
}

impl Scenes {
    /// Gives `role` to the scene of an event, unless it has a more important one.
    fn mark(&mut self, event: EventId, role: Role) {
        let index = self.0.partition_point(|scene| scene.events.end <= event.0);
        if let Some(scene) = self.0.get_mut(index) {
            scene.role = scene.role.max(role);
        }
    }

    fn mark_lost_records(&mut self, run: &Run, verdict: &Verdict, summary: &Summary) {
        for record in &verdict.records {
            let Some(loss) = summary.losses.event_of(record.record) else {
                continue;
            };
            let loss = deciding_event(run, &summary.index, loss, Some(record));
            self.mark(loss, Role::Loss);
            if let Some(ack) = record.acknowledged {
                self.mark(ack.event, Role::AckOfLost);
            }
        }
    }

    /// Marks each truncation to the HW that dropped a copy of `offset` before its `loss`.
    fn mark_truncations_to_hw(&mut self, run: &Run, offset: Offset, loss: EventId) {
        for event in run.events.iter().take_while(|event| event.id < loss) {
            if let EventKind::Truncated { from, to, .. } = event.kind
                && event.cause.rule == Rule::TruncateToHw
                && (to..from).contains(&offset)
            {
                self.mark(event.id, Role::Cause);
            }
        }
    }

    /// Marks the last truncation of each of `brokers`, if it kept records that the leader lacks.
    fn mark_incomplete_truncations(&mut self, run: &Run, brokers: &BrokerSet) {
        for id in brokers.iter() {
            let last = run.events.iter().rfind(
                |event| matches!(event.kind, EventKind::Truncated { broker, .. } if broker == id),
            );
            if let Some(event) = last.filter(|event| !matches_leader_after(run, event)) {
                self.mark(event.id, Role::Cause);
            }
        }
    }

    /// Marks the start of each serious delay, and the earlier events that led to it.
    fn mark_delays(&mut self, run: &Run, index: &RunIndex, answer: &Answer) {
        for (part, service) in [(Part::Writes, answer.writes), (Part::Reads, answer.reads)] {
            if answer.severity(part) >= Severity::Warning
                && let Some(delay) = outage_or_wait(service)
                && let Some(event) = run.last_event(Instant::end_of(delay.start))
            {
                self.mark(event.id, Role::Cause);
            }
        }

        for found in answer.reasons.iter().filter_map(Finding::wait_cause) {
            for event in root_cause_events(run, index, answer, &found.cause) {
                self.mark(event, Role::Cause);
            }
        }
    }
}

fn outage_or_wait(service: Availability) -> Option<Period> {
    service.longest_outage.or(service.wait_longer_than_outage())
}

/// Finds where the trouble began for each broker that `cause` blames: its last ISR exit or fetch
/// pause before the delay.
fn root_cause_events(
    run: &Run,
    index: &RunIndex,
    answer: &Answer,
    cause: &WaitReason,
) -> Vec<EventId> {
    let delay = outage_or_wait(answer.writes).or(outage_or_wait(answer.reads));
    let start = delay.map_or(Millis(0), |period| period.start);
    let earlier = &run.events[..run.events.partition_point(|event| event.at <= start)];

    let isr_exit = |broker| {
        let mut changes = index.partition_changes_in(earlier).iter();
        Some(changes.rfind(|it| it.left_isr().contains(broker))?.event)
    };
    let fetch_pause = |broker| {
        let mut events = earlier.iter();
        Some(events.rfind(|it| is_fetch_pause_of(&it.kind, broker))?.id)
    };
    match cause {
        WaitReason::SmallIsr {
            missing: brokers, ..
        }
        | WaitReason::NoCandidate {
            out_of_sync: brokers,
            ..
        } => brokers.iter().filter_map(isr_exit).collect(),
        WaitReason::Followers { brokers, .. } | WaitReason::TooFarBehind(brokers) => {
            brokers.iter().filter_map(fetch_pause).collect()
        }
        _ => Vec::new(),
    }
}

fn is_fetch_pause_of(kind: &EventKind, broker: BrokerId) -> bool {
    matches!(kind, EventKind::LinkChanged { from, state: LinkState::FetchPaused, .. } if *from == Node::Broker(broker))
}
