//! Describes the changes of the ISR in a story's row.

use highwater_core::kafka::event::{ChangeReason, Election, EventKind};
use highwater_core::kafka::ids::BrokerSet;
use highwater_core::scenario::Action;
use highwater_core::sim::{Instant, Run};
use highwater_i18n::arg::{broker_list, format_isr_history};
use highwater_i18n::{Text, say};
use highwater_summary::scenes::{Opening, Scene};

use super::StoryTerm;
use super::context::SceneContext;

/// Whether the scene opens with the leader removing a lagging follower from the ISR.
pub fn opens_with_isr_shrink(run: &Run, scene: &Scene) -> bool {
    let Opening::Timer(event) = scene.opening else {
        return false;
    };
    matches!(
        &run.events[event.0 as usize].kind,
        EventKind::PartitionChanged { before, after, reason: ChangeReason::AlterPartition(_), .. }
            if !before.isr.minus(&after.isr).is_empty()
    )
}

/// Whether a leader is elected from the ELR by `limit`. A story marks the ELR only then, because it
/// explains nothing else.
pub fn elects_from_elr(run: &Run, limit: Instant) -> bool {
    run.events[..run.events_before(limit)].iter().any(|event| {
        matches!(
            event.kind,
            EventKind::PartitionChanged {
                election: Election::FromElr,
                ..
            }
        )
    })
}

/// Returns a row's ISR line, such as "ISR {1, 2, 3} → {1, 2}", and stores the row's ISR in `last`.
/// The line is empty if the ISR is unchanged or LEO and HW are not shown.
pub fn isr_change_line(context: &SceneContext<'_>, last: &mut Option<BrokerSet>) -> String {
    let isr = &context.status.partition.isr;
    let before = last.replace(isr.clone());
    if !context.shows_offsets() || before.as_ref() == Some(isr) {
        return String::new();
    }
    format_isr_history(before.iter().chain([isr]))
}

/// Returns the abbreviations (ISR, ELR) in a row, for the legend to explain. `isr` is the row's
/// [`isr_change_line`].
pub fn heading_abbreviations(
    context: &SceneContext<'_>,
    scene: &Scene,
    isr: &str,
) -> Vec<StoryTerm> {
    let steps = &context.run().scenario.steps;
    // These cases follow the wording of the row's title and effects. For example, an expired
    // session changes the ISR, but its title names only the broker.
    let of_event = context
        .events()
        .iter()
        .filter_map(|event| match &event.kind {
            EventKind::PartitionChanged {
                election: Election::FromElr,
                ..
            } => Some(StoryTerm::Elr),
            EventKind::PartitionChanged {
                reason: ChangeReason::SessionExpired(_),
                ..
            } => None,
            EventKind::PartitionChanged { before, after, .. } => {
                let is_title = scene.opening == Opening::Timer(event.id);
                (is_title && before.leader == after.leader).then_some(StoryTerm::Isr)
            }
            EventKind::AlterPartitionRefused { .. } => Some(StoryTerm::Isr),
            EventKind::Step { step } => {
                let action = &steps[*step as usize].action;
                matches!(action, Action::ProposeIsr(_) | Action::IsrCheck(_))
                    .then_some(StoryTerm::Isr)
            }
            _ => None,
        });

    let mut terms: Vec<_> = of_event.collect();
    if !isr.is_empty() {
        terms.push(StoryTerm::Isr);
    }
    if context.shows_elr && !context.status.partition.elr.is_empty() {
        terms.push(StoryTerm::Elr);
    }
    terms.dedup();
    terms
}

/// Names the followers that rejoined the ISR before event id `until`, as in "broker 3 catches up
/// and joins the ISR". Applies only to a scene opened by a script step, because its title names the
/// step and not the ISR change.
pub fn describe_isr_rejoins(text: &Text, run: &Run, scene: &Scene, until: u32) -> Option<String> {
    let Opening::Step(_) = scene.opening else {
        return None;
    };

    let mut joined = BrokerSet::new();
    for event in &run.events[scene.events.start as usize..until as usize] {
        if let EventKind::PartitionChanged {
            before,
            after,
            reason: ChangeReason::AlterPartition(_),
            ..
        } = &event.kind
        {
            for broker in after.isr.minus(&before.isr).iter() {
                joined.insert(broker);
            }
        }
    }
    (!joined.is_empty()).then(|| say!(text, SceneRejoins, brokers = broker_list(&joined)))
}
