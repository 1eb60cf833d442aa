//! Finds the problems with records, such as losses and duplicates, for both `Answer::data` and
//! `Answer::full`.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::map::Set;
use highwater_core::kafka::settings::OffsetReset;
use highwater_core::sim::RecordVerdict;
use highwater_core::sim::impact::Write;

use super::failures::expired_request_timeout;
use super::{Data, differing_logs};

use crate::cause::HangingTransaction;
use crate::consumer_reset::ConsumerReset;
use crate::facts::{Facts, is_missing};
use crate::finding::{Finding, LossFinding, OutcomeFinding, RecordFinding};
use crate::logs::LogDifference;
use crate::start_gap::StartGap;

/// One kind of problem with records, such as a loss, duplication or reordering.
pub struct RecordProblem {
    pub data: Data,
    /// The findings that say what went wrong, such as which records were lost, for `Answer::full`.
    /// Never empty.
    pub statements: Vec<Finding>,
    /// The findings that explain the problem, the most important first.
    pub causes: Vec<Finding>,
}

impl RecordProblem {
    fn new(data: Data, causes: impl IntoIterator<Item = Finding>) -> RecordProblem {
        RecordProblem {
            statements: vec![Finding::Outcome(OutcomeFinding::Data(data.clone()))],
            causes: causes.into_iter().collect(),
            data,
        }
    }
}

/// Every kind of problem with records in the run, the worst first.
pub fn find_all(facts: Facts<'_>) -> Vec<RecordProblem> {
    let cut_off = facts.verdict.cut_off;
    let record_problems = [
        find_lost_records(facts),
        find_lost_marker(facts),
        find_differing_logs(facts),
        cut_off.map(|end| {
            RecordProblem::new(
                Data::Incomplete,
                [Finding::Outcome(OutcomeFinding::HitLimit(end))],
            )
        }),
        find_duplicated_records(facts),
        find_reordered_records(facts),
        find_skipped_records(facts),
        find_unknown_outcomes(facts),
    ];
    record_problems.into_iter().flatten().collect()
}

fn find_lost_records(facts: Facts<'_>) -> Option<RecordProblem> {
    // The verdict marks a record as `lost` only if it was acknowledged or readable. A `vanished`
    // one was neither, but with `acks=0` the producer takes it for written.
    let acknowledged = facts.records(&|r| r.lost.is_some() && r.acknowledged.is_some());
    let readable = facts.records(&|r| r.lost.is_some() && r.acknowledged.is_none());
    let vanished = facts.records(&|r| {
        r.lost.is_none() && facts.is_unconfirmed(r) && is_missing(r) && !facts.run.cut_off
    });
    let initial = Some(facts.verdict.lost_initial.clone()).filter(|all| !all.is_empty());

    let lists = [&acknowledged, &readable, &vanished];
    let mut records: Vec<u64> = lists.into_iter().flatten().flatten().copied().collect();
    if records.is_empty() && initial.is_none() {
        return None;
    }
    records.sort();

    // The entries explain the loss, but must not blame Kafka for the script's own state.
    let gap = StartGap::find_all(&facts.run.scenario)
        .into_iter()
        .find(|gap| {
            let mut lost = facts.verdict.lost_initial.iter();
            lost.any(|lost| lost.start < gap.offsets.end && gap.offsets.start < lost.end)
        });
    let data = Data::from_lost_records(facts, records);
    let statements = [
        acknowledged.map(OutcomeFinding::Lost),
        readable.map(OutcomeFinding::LostVisible),
        initial.map(OutcomeFinding::LostInitial),
        vanished.map(OutcomeFinding::UnconfirmedMissing),
    ];
    Some(RecordProblem {
        data,
        statements: statements
            .into_iter()
            .flatten()
            .map(Finding::Outcome)
            .collect(),
        causes: gap
            .into_iter()
            .map(LossFinding::StartedWithout)
            .map(Finding::Loss)
            .collect(),
    })
}

fn find_lost_marker(facts: Facts<'_>) -> Option<RecordProblem> {
    let hanging = HangingTransaction::find(facts)?;
    let marker = hanging.lost_marker?;
    let data = Data::MarkerLost {
        transaction: hanging.number,
        commit: marker.commit,
    };
    Some(RecordProblem::new(data, []))
}

fn find_differing_logs(facts: Facts<'_>) -> Option<RecordProblem> {
    let difference = LogDifference::in_isr(facts.final_cluster())?;
    let causes = differing_logs::explain(facts, &difference);
    let causes = causes.into_iter().map(Finding::Record);
    Some(RecordProblem::new(Data::LogsDiffer(difference), causes))
}

fn uses_idempotence(facts: Facts<'_>) -> bool {
    let mut calls = facts.calls().iter();
    calls.any(|call| call.batch.producer.is_some())
}

fn find_duplicated_records(facts: Facts<'_>) -> Option<RecordProblem> {
    let records = facts.records(&|r| r.duplicated)?;
    let copies = facts.duplicate_copy_count(&records);
    let idempotent = uses_idempotence(facts);
    let timeout = facts.settings().request_timeout;
    let outlasted_timeout = facts
        .impact
        .record(records[0])
        .is_some_and(|write| was_retried_after_timeout(facts, write));

    let is_scripted = facts
        .records(&|r| r.duplicated && was_retried_by_producer(facts, r))
        .is_none();
    let cause = if outlasted_timeout && !idempotent && !is_scripted {
        Finding::Record(RecordFinding::TimedOutAndRetried { copies, timeout })
    } else {
        Finding::Record(RecordFinding::UnrecognizedRetry {
            idempotence_off: facts.settings().rules.idempotence && !idempotent,
            is_scripted,
        })
    };
    Some(RecordProblem::new(
        Data::Duplicated(records, copies),
        [cause],
    ))
}

/// Whether a send was retried because `request.timeout.ms` ran out.
fn was_retried_after_timeout(facts: Facts<'_>, write: &Write) -> bool {
    facts.run.infrequent_events().any(|event| {
        matches!(event.kind, EventKind::ProduceAnswered { send, retry: true, .. } if send == write.send)
            && expired_request_timeout(facts, event).is_some()
    })
}

/// Whether one send of the record was appended twice. A `retry-of` step is a send of its own.
fn was_retried_by_producer(facts: Facts<'_>, record: &RecordVerdict) -> bool {
    let mut sends = Set::new();
    record
        .appended
        .iter()
        .any(|append| match facts.event(append.since.event).kind {
            EventKind::Appended {
                send: Some(send), ..
            } => !sends.insert(send),
            _ => false,
        })
}

fn find_reordered_records(facts: Facts<'_>) -> Option<RecordProblem> {
    let data = Data::Reordered(facts.records(&|r| r.reordered)?);
    let cause = Finding::Record(RecordFinding::Overtaken {
        in_flight: facts.settings().max_in_flight,
        idempotence: uses_idempotence(facts),
    });

    // Logs that diverge unnoticed can be out of order although every append was in order.
    let mut reordered = facts.verdict.records.iter().filter(|r| r.reordered);
    let is_overtaken = reordered.any(|record| was_overtaken(facts, record));
    Some(RecordProblem::new(data, is_overtaken.then_some(cause)))
}

/// Whether a leader appended `record` after a record of a later batch.
fn was_overtaken(facts: Facts<'_>, record: &RecordVerdict) -> bool {
    let last_append = record.appended.last().map(|append| append.since.event);
    facts
        .verdict
        .records
        .iter()
        .filter(|other| other.record > record.record && other.send != record.send)
        .flat_map(|other| &other.appended)
        .any(|append| Some(append.since.event) < last_append)
}

fn find_skipped_records(facts: Facts<'_>) -> Option<RecordProblem> {
    let records = facts.records(&|r| r.skipped)?;
    let skipped = || facts.verdict.records.iter().filter(|record| record.skipped);

    let mut causes = Vec::new();
    if skipped().any(|record| record.deleted.is_some()) {
        let deleted = facts.records(&|record| record.deleted.is_some());
        causes.extend(deleted.map(|it| Finding::Record(RecordFinding::Deleted(it))));
    }
    if facts.settings().auto_offset_reset == OffsetReset::Latest
        && let Some(first_kept) = skipped().find(|record| record.deleted.is_none())
        && let Some(reset) = ConsumerReset::that_skipped(facts.run, first_kept)
    {
        causes.push(Finding::Record(RecordFinding::ResetToLatest(reset)));
    }
    if causes.is_empty() {
        causes.push(Finding::Record(RecordFinding::PositionPassed(
            records.len(),
        )));
    }
    Some(RecordProblem::new(Data::Skipped(records), causes))
}

/// Finds the records for which the producer cannot tell whether the write succeeded, ignoring
/// `acks=0`. Gives no cause, because the outage or error behind them is reported separately.
fn find_unknown_outcomes(facts: Facts<'_>) -> Option<RecordProblem> {
    let is_unknown = |r: &RecordVerdict| r.unknown && !facts.is_unconfirmed(r);
    let records = facts.records(&is_unknown)?;
    let survived = facts.records(&|r| is_unknown(r) && !is_missing(r));
    let survived = survived.map_or(0, |survived| survived.len());
    Some(RecordProblem::new(Data::Unknown(records, survived), []))
}
