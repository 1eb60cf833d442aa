//! Classifies the damage that remains when a run ends.

use highwater_core::kafka::event::Outcome;
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::impact::Delivery;
use highwater_core::sim::verdict::Unavailable;
use highwater_core::sim::{RecordVerdict, Run, Verdict};

use crate::answer::{Answer, Availability, Data};
use crate::facts::{is_missing, matching_records};
use crate::trial::AnalyzedRun;
use crate::{Records, RunIndex, SendFailure};

/// Damage that remains when the run ends: to records, or to availability. The variants are in order
/// from worst to mildest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    /// These records are lost. The list is empty if only records that predate the script's first
    /// step are lost.
    Loss(Records),
    /// The marker that ended a transaction is lost, so `read_committed` consumers never get past
    /// it.
    LostMarker,
    /// A member of the ISR has other records than the leader below its HW.
    DifferentLogs,
    /// These records are in the log more than once.
    Duplicate(Records),
    /// These records are in the log after a record that was sent later.
    Reorder(Records),
    /// The consumer passed these records without reading them, and retention has not deleted them.
    Skip(Records),
    /// Writes or reads do not resume. The fields are symptoms that usually share a cause, so a
    /// remedy must clear them all.
    Stall {
        /// Whether writes stay stopped.
        writes: bool,
        /// Whether reads stay stopped.
        reads: bool,
        /// Whether a record in the log never becomes readable.
        hidden: bool,
    },
    /// The application got an error for some sends.
    FailedSends,
}

impl Problem {
    /// The worst damage that remains when a run ends, if any. A run that hit the simulation limit
    /// has neither a `Stall` nor `FailedSends`.
    pub fn of(answer: &Answer, verdict: &Verdict) -> Option<Problem> {
        match &answer.data {
            Data::Lost { records, .. } => Some(Problem::Loss(records.clone())),
            Data::MarkerLost { .. } => Some(Problem::LostMarker),
            Data::LogsDiffer(_) => Some(Problem::DifferentLogs),
            Data::Duplicated(records, _) => Some(Problem::Duplicate(records.clone())),
            Data::Reordered(records) => Some(Problem::Reorder(records.clone())),
            Data::Skipped(_) if let Some(records) = skipped_and_retained(verdict) => {
                Some(Problem::Skip(records))
            }
            _ if answer.hit_limit => None,
            _ => {
                let writes = answer.writes.needs_repair();
                let reads = answer.reads.needs_repair();
                let hidden = answer.records_stay_hidden;
                let stall = (writes || reads || hidden).then_some(Problem::Stall {
                    writes,
                    reads,
                    hidden,
                });
                stall.or((answer.failed > 0).then_some(Problem::FailedSends))
            }
        }
    }

    /// Whether writes or reads are stopped for good. Records that are merely hidden count as a
    /// problem with records instead.
    pub fn is_outage(&self) -> bool {
        matches!(self, Problem::Stall { writes, reads, .. } if *writes || *reads)
    }

    /// The numbers of the lost, duplicated, reordered or skipped records, such as 2 for m2. Records
    /// that predate the script have none.
    pub fn records(&self) -> &[u64] {
        match self {
            Problem::Loss(records)
            | Problem::Duplicate(records)
            | Problem::Reorder(records)
            | Problem::Skip(records) => records,
            Problem::LostMarker
            | Problem::DifferentLogs
            | Problem::Stall { .. }
            | Problem::FailedSends => &[],
        }
    }

    /// Whether the rerun `after` is free of this damage of the run `before`, or has only a lesser
    /// loss in its place.
    pub fn is_prevented(&self, [before, after]: [AnalyzedRun<'_>; 2]) -> bool {
        self.is_absent_from(after.answer(), after.verdict) || is_lesser_loss([before, after])
    }

    /// Whether a rerun shows this damage, or a loss that no remedy may have. The rerun
    /// need not have finished.
    pub(super) fn is_evident_in(&self, run: &Run, verdict: &Verdict) -> bool {
        let is_lost_unnoticed = |record: &RecordVerdict| {
            let is_unconfirmed =
                matches!(record.last_outcome, Some((Outcome::NoAnswerExpected, _)));
            (record.acknowledged.is_some() || (is_unconfirmed && !record.appended.is_empty()))
                && is_missing(record)
        };
        if verdict.lost_initial_count() > 0 || verdict.records.iter().any(is_lost_unnoticed) {
            return true;
        }

        match self {
            Problem::Duplicate(_) => verdict.records.iter().any(|record| record.duplicated),
            Problem::Reorder(_) => verdict.records.iter().any(|record| record.reordered),
            Problem::Skip(_) => skipped_and_retained(verdict).is_some(),
            Problem::FailedSends => {
                is_misdelivered(verdict)
                    || !SendFailure::of_sends(run.infrequent_events()).is_empty()
            }
            Problem::Stall { writes: true, .. } => lacks_replicas_for_good(run),
            Problem::Loss(_)
            | Problem::LostMarker
            | Problem::DifferentLogs
            | Problem::Stall { .. } => false,
        }
    }

    /// Whether this is an outage, and a finished rerun's partition is unavailable too. A fenced
    /// leader may still serve the clients, but only until they refresh their metadata.
    pub(super) fn persists_in_partition(&self, verdict: &Verdict) -> bool {
        match verdict.unavailable {
            Some(Unavailable::NoLeader { .. } | Unavailable::LeaderDown(_)) => self.is_outage(),
            Some(_) => matches!(self, Problem::Stall { writes: true, .. }),
            None => false,
        }
    }

    /// Whether the rerun with outcome `other` is certainly free of this damage. [`Answer::data`]
    /// reports only the worst problem, so a rerun that loses records, for example, does not prove
    /// that duplicates are gone.
    pub(super) fn is_absent_from(&self, other: &Answer, verdict: &Verdict) -> bool {
        if other.hit_limit || other.has_endangered_records() || self.persists_in_partition(verdict)
        {
            return false;
        }

        match (self, &other.data) {
            (
                &Problem::Stall {
                    writes,
                    reads,
                    hidden,
                },
                _,
            ) => {
                !((writes && may_stay_stopped(other.writes, verdict))
                    || (reads && may_stay_stopped(other.reads, verdict))
                    || (hidden && may_stay_hidden(other)))
            }
            // The rerun has the same problem, or a worse one that may hide it.
            (_, Data::Lost { .. })
            | (
                Problem::LostMarker
                | Problem::Duplicate(_)
                | Problem::Reorder(_)
                | Problem::Skip(_),
                Data::MarkerLost { .. },
            )
            | (
                Problem::Duplicate(_) | Problem::Reorder(_) | Problem::Skip(_),
                Data::Duplicated(..),
            )
            | (Problem::Reorder(_), Data::Reordered(_)) => false,
            // Without a leader, there is no log to compare with.
            (Problem::DifferentLogs, data) => {
                other.log_difference.is_none() && *data != Data::NothingLostYet
            }
            (Problem::Duplicate(_) | Problem::Reorder(_), Data::LogsDiffer(_)) => false,
            (Problem::FailedSends, _) => {
                other.failed == 0 && !other.writes.has_ongoing_wait() && !is_misdelivered(verdict)
            }
            (Problem::Skip(_), _) => skipped_and_retained(verdict).is_none(),
            _ => true,
        }
    }
}

/// Whether `run` was cut off after its last step with too few replicas for `acks=all`. Only a step
/// brings one back, so the producer's remaining retries need not be simulated.
fn lacks_replicas_for_good(run: &Run) -> bool {
    let is_done = run.stopped_early().is_some_and(|end| end.steps_left == 0);
    if !is_done || run.scenario.settings.acks != Acks::All {
        return false;
    }

    let index = RunIndex::new(run);
    let status = index.last();
    let replicas = status.partition.replicas.iter();
    let min = run.last().cluster().controller.effective_min_isr() as usize;
    min > 1 && replicas.filter(|id| !status.is_away(**id)).count() < min
}

/// Whether a record is duplicated or out of order, which is the risk of a retry.
fn is_misdelivered(verdict: &Verdict) -> bool {
    let mut records = verdict.records.iter();
    records.any(|record| record.duplicated || record.reordered)
}

/// Whether the client may be left without service. One that has only yet to find an available
/// partition's leader is not.
fn may_stay_stopped(service: Availability, verdict: &Verdict) -> bool {
    let will_resume = service.ends_by_itself && verdict.unavailable.is_none();
    (service.has_ongoing_outage() && !will_resume) || service.has_outage_ahead()
}

/// Whether a record is unreadable at the end, and no timer is known to change that.
fn may_stay_hidden(answer: &Answer) -> bool {
    answer.records_stay_hidden || (answer.reads.has_ongoing_wait() && !answer.reads.ends_by_itself)
}

/// Whether `before` loses a record that the producer had reason to count as written, and `after`
/// loses only records that were readable but never acknowledged.
pub(super) fn is_lesser_loss([before, after]: [AnalyzedRun<'_>; 2]) -> bool {
    misleads_producer(before)
        && !misleads_producer(after)
        && !after.answer().data.lost_records().is_empty()
        && after.summary.losses.unnamed.is_empty()
        && !after.answer().has_stranded_records
        && !after.answer().hit_limit
}

/// Whether a lost record was acknowledged, was sent with `acks=0`, or predates the script.
fn misleads_producer(run: AnalyzedRun<'_>) -> bool {
    let is_unconfirmed = |record: &u64| {
        run.impact
            .record(*record)
            .is_some_and(|write| write.delivery == Delivery::Unconfirmed)
    };
    run.verdict.lost_initial_count() > 0
        || run.verdict.acknowledged_lost().next().is_some()
        || run.answer().data.lost_records().iter().any(is_unconfirmed)
}

/// The skipped records that a setting could have saved. No setting of a client or of replication
/// stops retention.
fn skipped_and_retained(verdict: &Verdict) -> Option<Records> {
    matching_records(verdict, &|record| {
        record.skipped && record.deleted.is_none()
    })
}
