//! The remark on a change of settings: whether acked records are lost, and the problem that it
//! prevented or why the run's outcome stayed the same. A toggle that changes the result gets a
//! [reply](crate::session::Session::flip_reply) instead.

use std::mem::discriminant;

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::Run;
use highwater_i18n::{Key, Text, say};
use highwater_summary::answer::Data;
use highwater_summary::prevention::{ChangeCost, Problem};
use highwater_summary::trial::{AnswerDiff, RecordChange};
use highwater_summary::{ElectionKind, RunIndex};

use crate::session::run_result::RunResult;
use crate::toggle::Toggle;

/// The reply that the lab shows after the user changes a setting, in the order of its fields.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ChangeReply {
    pub loss: Option<AckedLoss>,
    pub remark: Option<ChangeRemark>,
}

/// Whether acked records are lost after a change of settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AckedLoss {
    /// This many are lost, and some were before the change.
    Remains(usize),
    /// This many are lost, and none was before the change.
    Begins(usize),
    /// None is lost any more, but this many records without an ack are.
    OnlyUnacked(usize),
    /// None is lost any more, but the run ends before an election that may lose some.
    Undecided,
    Ends,
}

impl AckedLoss {
    /// `None` if neither run loses an acked record, or if that is unknown of the run `after`, or if
    /// that run only postpones the loss.
    pub fn of(before: &RunResult, after: &RunResult) -> Option<AckedLoss> {
        let [was_lost, lost] = [before, after].map(|it| it.verdict.acknowledged_lost().count());
        Some(match (was_lost, lost, &after.answer().data) {
            (0, 0, _) => return None,
            (0, _, _) => AckedLoss::Begins(lost),
            (_, 1.., _) => AckedLoss::Remains(lost),
            // A run does not say whether the records of a `start` section were acked.
            _ if after.run.cut_off || after.verdict.lost_initial_count() > 0 => return None,
            _ if after.answer().has_stranded_records => return None,
            (_, _, Data::Lost { records, .. }) => AckedLoss::OnlyUnacked(records.len()),
            _ if after.run.last().cluster().acting_leader().is_none() => AckedLoss::Undecided,
            _ => AckedLoss::Ends,
        })
    }

    pub fn describe(self, text: &Text) -> String {
        match self {
            AckedLoss::Remains(n) => say!(text, FlipStillLost, n),
            AckedLoss::Begins(n) => say!(text, FlipNowLost, n),
            AckedLoss::OnlyUnacked(n) => say!(text, FlipUnackedLost, n),
            AckedLoss::Undecided => say!(text, FlipNoAckedLostYet),
            AckedLoss::Ends => say!(text, FlipNoAckedLost),
        }
    }
}

/// What a change of settings prevented, or why it did not change the outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ChangeRemark {
    /// The change prevented a problem, such as a loss or an outage. The list holds the drawbacks of
    /// the change.
    Prevented(Problem, Vec<ChangeCost>),
    /// The run's overall outcome is the same, but one record's outcome or waiting time changed.
    Record(RecordChange),
    /// The change affected neither the run's overall outcome nor any record.
    NoEffect(NoEffect),
}

/// A change to one of the four main settings that did not change the run's outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NoEffect {
    pub toggle: Toggle,
    /// The translation key of the reason why the change had no effect.
    pub reason: Key,
}

/// Reports that a setting change prevented the worst [`Problem`] of the run `before`, such as a
/// lost record. `None` unless the run `after` proves it: a run that hit the simulation limit, or
/// that damages its data in a worse way, does not count.
pub fn prevention_remark(before: &RunResult, after: &RunResult) -> Option<ChangeRemark> {
    let problem = Problem::of(before.answer(), &before.verdict)?;
    let runs = [before, after].map(RunResult::analyzed);
    if !problem.is_prevented(runs) {
        return None;
    }
    let costs = problem.prevention_costs(runs);
    Some(ChangeRemark::Prevented(problem, costs))
}

/// Explains a change of `toggle` that left the overall outcome ([`RunResult::answer`]) the same, by
/// naming a record that was affected or the reason why none was. `None` if the outcome changed or a
/// run hit the simulation limit. Never reports "no effect" for runs that end unavailable for
/// different reasons.
pub fn same_outcome_remark(
    toggle: Toggle,
    before: &RunResult,
    after: &RunResult,
) -> Option<ChangeRemark> {
    let both = [before, after];
    let [old, new] = both.map(|result| toggle.value(&result.run.scenario.settings));
    if old == new
        || both.iter().any(|result| result.run.cut_off)
        || AnswerDiff::new(before.answer(), after.answer())
            .most_serious_differing_part()
            .is_some()
    {
        return None;
    }

    if let Some(change) =
        RecordChange::find_first(both.map(|r| &r.verdict), both.map(|r| &r.impact))
    {
        return Some(ChangeRemark::Record(change));
    }

    let [old_outage, new_outage] =
        both.map(|result| result.verdict.unavailable.as_ref().map(discriminant));
    if old_outage != new_outage {
        return None;
    }
    Some(ChangeRemark::NoEffect(explain_no_effect(
        toggle, before, after,
    )))
}

/// Picks the most specific reason that applies. The last arm of each toggle is its general one.
fn explain_no_effect(toggle: Toggle, before: &RunResult, after: &RunResult) -> NoEffect {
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
    };
    NoEffect { toggle, reason }
}

/// The `acks` of each `send()` call. It can differ from the setting, because a script step may
/// override it.
fn acks_used(run: &Run) -> impl Iterator<Item = Acks> {
    run.events.iter().filter_map(|event| match event.kind {
        EventKind::ProduceCalled { acks, .. } => Some(acks),
        _ => None,
    })
}
