//! Finds the scenes that explain a run's data loss or delay, and sets their [`Role`].

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerSet, EventId};
use highwater_core::sim::{RecordVerdict, Run, Verdict};

use super::{Role, Scene, Scenes};
use crate::answer::Data;
use crate::entry::EntryEvent;
use crate::index::RunIndex;
use crate::logs::matches_leader_after;
use crate::{Finding, RecordFinding, Severity, Summary};

pub fn assign_roles(scenes: &mut Scenes, run: &Run, verdict: &Verdict, summary: &Summary) {
    let answer = &summary.answer;
    let explanation = answer.explain(answer.main_part());
    for entry in &explanation.list.entries {
        scenes.mark(entry.id, Role::Cause);
        if let Some(scene) = scenes.of_event_mut(entry.id) {
            scene.is_fault |= matches!(entry.event, Some(EntryEvent::Fault(_)));
        }
    }

    // A harm other than a loss has no entries, so the events that led to it stand in for them.
    if answer.data.severity() >= Severity::Warning && explanation.is_led_by_finding {
        for event in &verdict.chain {
            scenes.mark(*event, Role::Cause);
        }
        if let Data::LogsDiffer(difference) = &answer.data {
            scenes.mark_incomplete_truncations(run, &difference.brokers);
        }
        if let Finding::Record(RecordFinding::ResetToLatest(reset)) = explanation.closing[0] {
            scenes.mark(reset.event, Role::Cause);
        }
    }

    for (event, _) in &summary.losses.unnamed {
        let event = deciding_event(run, &summary.index, *event, None);
        scenes.mark(event, Role::Loss);
    }
    scenes.mark_lost_records(run, verdict, summary);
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

impl Scenes {
    fn of_event_mut(&mut self, event: EventId) -> Option<&mut Scene> {
        let index = self.0.partition_point(|scene| scene.events.end <= event.0);
        self.0.get_mut(index)
    }

    /// Gives `role` to the scene of an event, unless it has a more important one.
    fn mark(&mut self, event: EventId, role: Role) {
        if let Some(scene) = self.of_event_mut(event) {
            scene.role = scene.role.max(role);
            scene.is_cause |= role == Role::Cause;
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

    /// Marks the last truncation of each of `brokers`, if it kept records that the leader lacks.
    fn mark_incomplete_truncations(&mut self, run: &Run, brokers: &BrokerSet) {
        for id in brokers.iter() {
            let last = run.infrequent_events().rfind(
                |event| matches!(event.kind, EventKind::Truncated { broker, .. } if broker == id),
            );
            if let Some(event) = last.filter(|event| !matches_leader_after(run, event)) {
                self.mark(event.id, Role::Cause);
            }
        }
    }
}
