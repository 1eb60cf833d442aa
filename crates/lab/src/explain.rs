//! Explains why the flip of a toggle left the result as it was. One that changes the result gets a
//! [reply](crate::session::Session::flip_reply) instead.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::Run;
use highwater_i18n::Key;
use highwater_i18n::impact::duration;
use highwater_summary::{ElectionKind, RunIndex, Service};

use crate::session::run_result::RunResult;
use crate::toggle::Toggle;

/// A flip that changed no tile.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NoEffect {
    pub toggle: Toggle,
    /// The translation key of the title, which admits that close durations differ.
    pub title: Key,
    /// The translation key of the reason.
    pub reason: Key,
}

impl NoEffect {
    /// `None` if a tile differs, or if a run hit the simulation limit.
    pub fn of(toggle: Toggle, before: &RunResult, after: &RunResult) -> Option<NoEffect> {
        let [old, new] = [before, after].map(|it| toggle.value(it.script.settings()));
        let is_same = old != new
            && !before.run.cut_off
            && !after.run.cut_off
            && before.answer().first_difference(after.answer()).is_none();
        if !is_same {
            return None;
        }

        let is_exact = [Service::Writes, Service::Reads]
            .into_iter()
            .all(|service| {
                let [old, new] = [before, after].map(|it| it.answer().interruption(service));
                old.shown_time().map(duration) == new.shown_time().map(duration)
            });
        Some(NoEffect {
            toggle,
            title: if is_exact {
                Key::NoEffectTitle
            } else {
                Key::NoEffectTitleClose
            },
            reason: choose_reason(toggle, before, after)?,
        })
    }
}

/// Picks the most specific reason that applies. The last arm of each toggle is its general one.
fn choose_reason(toggle: Toggle, before: &RunResult, after: &RunResult) -> Option<Key> {
    let settings = &after.run.scenario.settings;
    let indexes = [before.index(), after.index()];
    let changes = || indexes.into_iter().flat_map(RunIndex::partition_changes);
    let elected = |kind| changes().any(|it| it.election.is_some_and(|it| it.kind == kind));
    let records = &after.verdict.records;
    let largest_min = settings
        .min_insync_replicas
        .max(before.run.scenario.settings.min_insync_replicas);
    let isr_sufficed = changes()
        .map(|change| &change.before)
        .chain(indexes.map(|index| &index.last().partition))
        .all(|partition| partition.isr.len() >= largest_min as usize);

    Some(match toggle {
        Toggle::Acks if records.is_empty() => Key::NoEffectNoRecords,
        Toggle::Acks if acks_used(&before.run).eq(acks_used(&after.run)) => Key::NoteAcks,
        Toggle::Acks
            if records
                .iter()
                .all(|r| r.appended.is_empty() || r.committed.is_some()) =>
        {
            Key::NoEffectAllCommitted
        }
        Toggle::Acks => Key::NoEffectAcks,
        Toggle::Elr if !settings.rules.elr_available => Key::NoEffectNoElr,
        Toggle::MinIsr | Toggle::Elr if isr_sufficed => Key::NoEffectIsrSufficed,
        Toggle::MinIsr if acks_used(&after.run).all(|acks| acks != Acks::All) => {
            Key::NoEffectNoAcksAll
        }
        Toggle::MinIsr => Key::NoEffectMinIsr,
        Toggle::Unclean if elected(ElectionKind::Unclean) => Key::NoEffectElection,
        Toggle::Unclean if changes().any(|it| it.changes_leader() && it.election.is_none()) => {
            Key::NoEffectNoUnclean
        }
        Toggle::Unclean => Key::NoEffectSafeLeader,
        Toggle::Elr if elected(ElectionKind::FromElr) => Key::NoEffectElection,
        Toggle::Elr => Key::NoEffectElrUnused,
        Toggle::LagLimit => return None,
    })
}

/// The `acks` of each `send()` call. It can differ from the setting, because a script step may
/// override it.
fn acks_used(run: &Run) -> impl Iterator<Item = Acks> {
    run.events.iter().filter_map(|event| match event.kind {
        EventKind::ProduceCalled { acks, .. } => Some(acks),
        _ => None,
    })
}
