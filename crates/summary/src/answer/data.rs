//! Classifies the worst thing that happened to any record in a run.

use highwater_core::kafka::ids::BrokerSet;
use highwater_core::kafka::log::Log;
use highwater_core::kafka::record::Payload;

use super::initial_records;
use crate::facts::Facts;
use crate::finding::{Records, Severity};
use crate::logs::LogDifference;

/// The worst thing that happened to any record in a run. The variants are in order from worst to
/// best.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Data {
    /// Records are gone although they were acknowledged, readable, or sent with `acks=0`.
    Lost {
        /// The lost records that the script sent.
        records: Records,
        /// The number of lost records that were already committed in the script's initial state.
        initial: u64,
        /// Those of `records` that the producer never got an ack for.
        unacknowledged: Records,
        /// The brokers whose final logs hold any of `records`, or the first lost record of the
        /// initial state. None of them leads.
        kept_by: BrokerSet,
        /// The final state of those brokers.
        keepers: Keepers,
        /// The lost records that any of them holds.
        kept: Records,
    },
    /// An election dropped a transaction's commit or abort marker, so the transaction never ends.
    MarkerLost {
        /// The number that identifies the transaction within the run.
        transaction: u32,
        /// True for a commit marker, false for an abort marker.
        commit: bool,
    },
    /// The run ends with members of the ISR whose records differ from the leader's below its HW.
    LogsDiffer(LogDifference),
    /// A simulation limit ended the run early, and nothing had been lost by then.
    Incomplete,
    /// These records are in the log more than once. The `usize` is the number of copies of the most
    /// often appended record.
    Duplicated(Records, usize),
    /// These records are in the log after a record that was sent later.
    Reordered(Records),
    /// The consumer passed these records without reading them.
    Skipped(Records),
    /// The producer cannot tell whether these records were written. Excludes `acks=0` records. The
    /// `usize` is how many of them did survive: they are in the final log, or only retention
    /// deleted them.
    Unknown(Records, usize),
    /// Nothing is lost so far, but the run ends without an acting leader, and the next election may
    /// lose records.
    NothingLostYet,
    /// Nothing is missing, but every record was sent with `acks=0`, so none was acknowledged.
    Unconfirmed,
    /// The leader has every acknowledged record.
    NothingLost,
    /// The script sends no records and has no `start` section.
    NothingSent,
}

/// Why it does not help that some brokers still have lost records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Keepers {
    Crashed,
    /// They are all down, but not all after a crash.
    Stopped,
    NotLeading,
    /// The partition has no leader, and an unclean election would choose one that has them all.
    Electable,
}

impl Data {
    /// Classifies a run with no loss, duplicate or other record problem. The result is
    /// `NothingLostYet` or better.
    pub(super) fn without_record_problems(facts: Facts<'_>) -> Data {
        let all = &facts.verdict.records;
        if facts.has_no_records() {
            Data::NothingSent
        } else if facts.final_cluster().acting_leader().is_none() {
            Data::NothingLostYet
        } else if !all.is_empty() && all.iter().all(|record| facts.is_unconfirmed(record)) {
            Data::Unconfirmed
        } else {
            Data::NothingLost
        }
    }

    /// Describes the loss of `records`, together with any lost records that were committed in the
    /// script's initial state.
    pub(super) fn from_lost_records(facts: Facts<'_>, records: Records) -> Data {
        let mut kept_by = BrokerSet::new();
        let mut kept = Vec::new();
        for broker in &facts.final_cluster().brokers {
            let held = records_still_in(&broker.log, &records);
            if !held.is_empty() || initial_records::has_first_lost(facts, &broker.log) {
                kept_by.insert(broker.id);
                kept.extend(held);
            }
        }
        kept.sort();
        kept.dedup();

        let status = facts.index.last();
        let keepers = if kept_by.minus(&status.crashed).is_empty() {
            Keepers::Crashed
        } else if kept_by.minus(&status.down).is_empty() {
            Keepers::Stopped
        } else if is_recoverable(facts, &records) {
            Keepers::Electable
        } else {
            Keepers::NotLeading
        };

        let unacknowledged = facts.records(&|record| {
            record.acknowledged.is_none() && records.binary_search(&record.record).is_ok()
        });
        Data::Lost {
            unacknowledged: unacknowledged.unwrap_or_default(),
            records,
            initial: facts.verdict.lost_initial_count(),
            kept_by,
            keepers,
            kept,
        }
    }

    /// The numbers of the lost records that the script sent. Empty unless this is [`Data::Lost`].
    pub fn lost_records(&self) -> &[u64] {
        match self {
            Data::Lost { records, .. } => records,
            _ => &[],
        }
    }

    pub fn severity(&self) -> Severity {
        match self {
            Data::Lost { .. } | Data::MarkerLost { .. } | Data::LogsDiffer(_) => Severity::Loss,
            Data::NothingLost => Severity::Good,
            Data::NothingLostYet | Data::Unconfirmed | Data::NothingSent => Severity::Neutral,
            _ => Severity::Warning,
        }
    }
}

/// Whether an unclean election, which picks the first available replica, would bring back the
/// `lost` records and those of the start section.
fn is_recoverable(facts: Facts<'_>, lost: &[u64]) -> bool {
    let status = facts.index.last();
    let mut replicas = status.partition.replicas.iter().copied();
    let first = replicas.find(|id| !status.is_away(*id) && !status.fenced.contains(*id));
    let Some(broker) = first.and_then(|id| facts.final_cluster().broker(id)) else {
        return false;
    };

    let held = records_still_in(&broker.log, lost);
    let has_initial = facts.verdict.lost_initial.last().is_none_or(|offsets| {
        offsets.end <= broker.leo() && initial_records::has_first_lost(facts, &broker.log)
    });
    status.partition.leader.is_none()
        && has_initial
        && lost.iter().all(|record| held.contains(record))
}

/// Those of the sorted `records` that `log` has.
pub(super) fn records_still_in(log: &Log, records: &[u64]) -> Records {
    let mut held = Vec::new();
    for batch in log.batches() {
        if let Payload::Records { first } = batch.payload {
            let [from, to] =
                [first, first + batch.count].map(|n| records.partition_point(|r| *r < n));
            held.extend(&records[from..to]);
        }
    }

    held
}
