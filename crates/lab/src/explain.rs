//! Explains what the four toggles achieved in a run, and why changing one made no difference.

use std::mem::discriminant;

use highwater_core::kafka::event::{Election, Event, EventKind};
use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::Run;
use highwater_core::sim::verdict::{RecordVerdict, Unavailable, Verdict};
use highwater_i18n::headline::{Worst, headline, promised_nothing, record_names};
use highwater_i18n::{Key, Text, say};

use crate::session::run_result::RunResult;
use crate::toggle::Toggle;

/// A change of a toggle that left the outcome as it was.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NoEffect {
    /// The toggle.
    pub toggle: Toggle,
    /// The message that says why.
    pub reason: Key,
}

/// Compares two runs that differ only in `toggle`. Returns `None` if their outcomes differ or are incomplete.
pub fn no_effect(toggle: Toggle, before: &RunResult, after: &RunResult) -> Option<NoEffect> {
    let runs = [&before.run, &after.run];
    let settings = &after.run.scenario.settings;
    if toggle.value(&before.run.scenario.settings) == toggle.value(settings)
        || runs.iter().any(|run| run.cut_off)
        || !same_outcome(&before.verdict, &after.verdict)
    {
        return None;
    }
    let elected = |how| {
        runs.iter()
            .any(|run| elections(run).any(|election| election.how == how))
    };
    let records = &after.verdict.records;
    let largest_min = settings
        .min_insync_replicas
        .max(before.run.scenario.settings.min_insync_replicas);
    let isr_sufficed = runs
        .iter()
        .all(|run| smallest_isr(run) >= largest_min as usize);
    let reason = match toggle {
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
        Toggle::MinIsr | Toggle::Elr if isr_sufficed => Key::NoEffectIsrSufficed,
        Toggle::MinIsr if acks_used(&after.run).all(|acks| acks != Acks::All) => {
            Key::NoEffectNoAcksAll
        }
        Toggle::MinIsr => Key::NoEffectMinIsr,
        Toggle::Unclean if elected(Election::Unclean) => Key::NoEffectElection,
        Toggle::Unclean if elected(Election::NoLeader) => Key::NoEffectNoUnclean,
        Toggle::Unclean => Key::NoEffectSafeLeader,
        Toggle::Elr if !settings.rules.elr_available => Key::NoEffectNoElr,
        Toggle::Elr if elected(Election::FromElr) => Key::NoEffectElection,
        Toggle::Elr => Key::NoEffectElrUnused,
    };
    Some(NoEffect { toggle, reason })
}

/// Whether every record had the same fate and the partition is equally available. Timing is ignored.
pub fn same_outcome(a: &Verdict, b: &Verdict) -> bool {
    let fate = |r: &RecordVerdict| {
        [
            r.acknowledged.is_some(),
            r.lost.is_some(),
            r.is_refused(),
            r.duplicated,
            r.unknown,
            r.reordered,
            r.skipped,
        ]
    };
    let unacknowledged_survivor = |r: &RecordVerdict| r.unknown && r.in_final_log;
    let summary = |r| (fate(r), unacknowledged_survivor(r));
    a.lost_initial == b.lost_initial
        && a.unavailable.as_ref().map(discriminant) == b.unavailable.as_ref().map(discriminant)
        && a.records
            .iter()
            .map(summary)
            .eq(b.records.iter().map(summary))
}

/// Sentences on what the settings caused or prevented in a run.
pub fn setting_effects(text: &Text, result: &RunResult) -> Vec<String> {
    if result.run.cut_off {
        return Vec::new();
    }
    [
        unconfirmed(text, &result.verdict),
        early_ack(text, result),
        election_effect(text, result).or_else(|| withheld_ack(text, result)),
    ]
    .into_iter()
    .flatten()
    .collect()
}

/// The headline mentions acks=0 only if nothing worse happened.
fn unconfirmed(text: &Text, verdict: &Verdict) -> Option<String> {
    (verdict.records.iter().any(promised_nothing)
        && headline(text, verdict).worst != Worst::NoPromise)
        .then(|| say!(text, NoPromise))
}

fn early_ack(text: &Text, result: &RunResult) -> Option<String> {
    let records = names(text, result, |record| {
        record.lost.is_some()
            && record.acknowledged.is_some()
            && record.committed.is_none()
            && acks_of(&result.run, record) == Some(Acks::Leader)
    })?;
    Some(say!(text, EffectEarlyAck, records = records))
}

fn withheld_ack(text: &Text, result: &RunResult) -> Option<String> {
    if !result.verdict.lost_initial.is_empty() || result.verdict.lost().next().is_some() {
        return None;
    }
    let records = names(text, result, |record| {
        record.acknowledged.is_none()
            && !record.in_final_log
            && record.deleted.is_none()
            && acks_of(&result.run, record) == Some(Acks::All)
    })?;
    Some(say!(text, EffectWithheldAck, records = records))
}

/// The records that were lost under the first uncleanly elected leader that lacked any.
fn unclean_loss(text: &Text, result: &RunResult) -> Option<String> {
    let changes: Vec<_> = elections(&result.run)
        .filter(|change| change.leader != change.previous)
        .collect();
    changes
        .iter()
        .enumerate()
        .filter(|(_, change)| change.how == Election::Unclean)
        .find_map(|(index, change)| {
            let term = change.event.id.0
                ..changes
                    .get(index + 1)
                    .map_or(u32::MAX, |next| next.event.id.0);
            let records = names(text, result, |record| {
                record
                    .committed
                    .is_some_and(|since| since.event.0 < term.start)
                    && record
                        .lost
                        .is_some_and(|since| term.contains(&since.event.0))
            })?;
            Some(say!(
                text,
                EffectUncleanLoss,
                broker = change.leader?,
                records = records
            ))
        })
}

fn election_effect(text: &Text, result: &RunResult) -> Option<String> {
    let RunResult { run, verdict, .. } = result;
    let lossy = unclean_loss(text, result);
    if lossy.is_some() {
        return lossy;
    }
    if let Some(Unavailable::NoLeader { .. }) = verdict.unavailable {
        let state = run.last();
        let controller = &state.cluster().controller;
        let has_candidate = controller
            .brokers
            .iter()
            .any(|(id, broker)| !broker.fenced && controller.partition.replicas.contains(id));
        let reconfigured = run
            .events
            .iter()
            .any(|event| matches!(event.kind, EventKind::ConfigSet { .. }));
        let waits =
            has_candidate && !reconfigured && !run.scenario.settings.unclean_leader_election;
        return waits.then(|| say!(text, EffectWaits));
    }
    if !verdict.lost_initial.is_empty() || verdict.lost().any(|record| record.committed.is_some()) {
        return None;
    }
    let mut last_leader = None;
    elections(run).find_map(|election| {
        last_leader = election.previous.or(last_leader);
        // The last leader could have returned without either setting.
        let broker = election
            .leader
            .filter(|leader| Some(*leader) != last_leader)?;
        match election.how {
            Election::FromElr => Some(say!(text, EffectElr, broker = broker)),
            Election::Unclean => Some(say!(text, EffectUnclean, broker = broker)),
            _ => None,
        }
    })
}

/// The names of the matching records, if there are any.
fn names(
    text: &Text,
    result: &RunResult,
    matches: impl Fn(&RecordVerdict) -> bool,
) -> Option<String> {
    let records = result
        .verdict
        .records
        .iter()
        .filter(|record| matches(record));
    let numbers: Vec<u64> = records.map(|record| record.record).collect();
    (!numbers.is_empty()).then(|| record_names(text, &numbers))
}

struct LeaderChange<'a> {
    event: &'a Event,
    how: Election,
    previous: Option<BrokerId>,
    leader: Option<BrokerId>,
}

fn elections(run: &Run) -> impl Iterator<Item = LeaderChange<'_>> {
    run.events.iter().filter_map(|event| match &event.kind {
        EventKind::PartitionChanged {
            before,
            after,
            election,
            ..
        } => Some(LeaderChange {
            event,
            how: *election,
            previous: before.leader,
            leader: after.leader,
        }),
        _ => None,
    })
}

fn smallest_isr(run: &Run) -> usize {
    let earlier = run.events.iter().filter_map(|event| match &event.kind {
        EventKind::PartitionChanged { before, .. } => Some(before.isr.len()),
        _ => None,
    });
    earlier.fold(
        run.last().cluster().controller.partition.isr.len(),
        usize::min,
    )
}

/// A produce step may override the `acks` setting, so the value comes from the event.
fn acks_of_call(event: &Event) -> Option<Acks> {
    match event.kind {
        EventKind::ProduceCalled { acks, .. } => Some(acks),
        _ => None,
    }
}

fn acks_used(run: &Run) -> impl Iterator<Item = Acks> {
    run.events.iter().filter_map(acks_of_call)
}

fn acks_of(run: &Run, record: &RecordVerdict) -> Option<Acks> {
    acks_of_call(run.events.get(record.sent.event.0 as usize)?)
}
