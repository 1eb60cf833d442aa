//! The side effects of a change of settings that prevents a [`Harm`].

use std::cmp::Reverse;

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::settings::{Acks, Settings};
use highwater_core::sim::{RecordVerdict, Verdict};

use super::harm::{Harm, has_unreadable_records};
use crate::answer::{Answer, Availability, Copies, Data, Part, Period};
use crate::trial::{AnswerDiff, RelativeOutcome};
use crate::{Records, Severity};

/// A side effect of a change of settings: something that is worse than in the original run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ChangeCost {
    /// These records are no longer lost, duplicated or skipped, but only because the brokers reject them.
    Refused(Records),
    /// These records are no longer lost, duplicated or skipped, but the producer gets no ack for them.
    Unacknowledged(Records),
    /// The change causes a different loss, duplication, reordering or skip. The value is the new [`Answer::data`].
    Data(Data),
    /// Writes, reads or both are delayed or stopped for longer.
    Slower(Traffic, Slowdown),
    /// A record in the log is still unreadable when the run ends. Not reported if the outage of reads is endless.
    UnreadableRecords,
    /// The number of additional records whose sends fail. Records in `Refused` and `Unacknowledged` are not counted again.
    FailedSends(u64),
    /// Records are acknowledged with fewer copies: for example, the worst case drops from three copies to one.
    FewerCopies(Copies),
    /// A send after the run would be acknowledged but stay unreadable, because the HW cannot advance.
    NewRecordsHidden,
    /// A lower min ISR or `acks=1` allows an ack with this many copies.
    MayHaveCopies(u32),
    /// Unclean election allows a leader that lacks committed records.
    MayElectStaleReplica,
    /// `acks=0` or turning ELR off risks a loss in other failures.
    WeakerDurability,
}

/// The requests that a [`Slowdown`] affects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Traffic {
    Writes,
    Reads,
    Both,
}

/// The way in which a change of settings delays writes or reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slowdown {
    /// Writes or reads stay unavailable until an operator acts.
    Endless,
    /// Writes or reads are unavailable when the run ends, but a timer would end the outage later.
    Unfinished,
    /// The longest outage of writes or reads grows.
    Outage {
        /// The longest outage with the original settings. Zero if there was none.
        before: Millis,
        /// The longest outage with the changed settings.
        after: Millis,
    },
    /// The longest wait of a record, for its ack or for the consumer, grows to this duration.
    Late(Millis),
}

impl Slowdown {
    fn of(before: Availability, after: Availability) -> Option<Slowdown> {
        if RelativeOutcome::compare_availability(before, after) != RelativeOutcome::Worse {
            return None;
        }
        if after.endless {
            return Some(Slowdown::Endless);
        }
        if after.has_ongoing_outage() {
            return Some(Slowdown::Unfinished);
        }
        let is_longer =
            |old, new| RelativeOutcome::compare_durations(old, new) == RelativeOutcome::Worse;
        let late = after.wait_longer_than_outage().and_then(Period::duration);
        if let Some(late) = late.filter(|late| is_longer(before.delay(), *late)) {
            return Some(Slowdown::Late(late));
        }
        let before = before.longest_outage.map_or(Millis(0), Period::length);
        let after = after.longest_outage?.duration()?;
        is_longer(before, after).then_some(Slowdown::Outage { before, after })
    }

    /// Whether two slowdowns are so similar that one phrase can describe both.
    fn is_similar_to(self, other: Slowdown) -> bool {
        let is_same = |a, b| RelativeOutcome::compare_durations(a, b) == RelativeOutcome::Same;
        match (self, other) {
            (Slowdown::Late(a), Slowdown::Late(b)) => is_same(a, b),
            (
                Slowdown::Outage { before, after },
                Slowdown::Outage {
                    before: b,
                    after: a,
                },
            ) => is_same(before, b) && is_same(after, a),
            _ => self == other,
        }
    }
}

impl Harm {
    /// Lists the side effects of a change of settings that prevents this damage. Each array has the value before the
    /// change, then the value after it.
    pub fn prevention_costs(
        &self,
        settings: [&Settings; 2],
        [before, after]: [&Answer; 2],
        verdicts: [&Verdict; 2],
    ) -> Vec<ChangeCost> {
        let (refused, unacknowledged) =
            refused_and_unacknowledged_records(self.records(), verdicts);
        let explained = before.failed + (refused.len() + unacknowledged.len()) as u64;
        let mut costs = Vec::new();
        if !refused.is_empty() {
            costs.push(ChangeCost::Refused(refused));
        }
        if !unacknowledged.is_empty() {
            costs.push(ChangeCost::Unacknowledged(unacknowledged));
        }
        let diff = AnswerDiff::new(before, after);
        let harms_records = matches!(
            after.data,
            Data::Lost { .. }
                | Data::MarkerLost { .. }
                | Data::Duplicated(..)
                | Data::Reordered(_)
                | Data::Skipped(_)
        );
        if harms_records && diff.differs(Part::Data) {
            costs.push(ChangeCost::Data(after.data.clone()));
        }
        match (
            Slowdown::of(before.writes, after.writes),
            Slowdown::of(before.reads, after.reads),
        ) {
            (Some(writes), Some(reads)) if writes.is_similar_to(reads) => {
                costs.push(ChangeCost::Slower(Traffic::Both, writes));
            }
            (writes, reads) => {
                costs.extend(writes.map(|how| ChangeCost::Slower(Traffic::Writes, how)));
                costs.extend(reads.map(|how| ChangeCost::Slower(Traffic::Reads, how)));
            }
        }
        if has_unreadable_records(after) && !has_unreadable_records(before) && !after.reads.endless
        {
            costs.push(ChangeCost::UnreadableRecords);
        }
        if after.failed > explained {
            costs.push(ChangeCost::FailedSends(after.failed - explained));
        }
        if self.leaves_hw_blocked(settings, verdicts[0]) && !has_unreadable_records(after) {
            costs.push(ChangeCost::NewRecordsHidden);
        }
        let risks = risks(settings);
        // If the original run had no ack, two copies are the baseline, so that an ack with one copy counts as a cost.
        let fewest_before = before.copies.map_or(2, |copies| copies.fewest);
        let is_weaker = |copies: &Copies| copies.fewest < fewest_before.min(copies.replicas);
        if !matches!(risks.first(), Some(ChangeCost::MayHaveCopies(_))) {
            costs.extend(after.copies.filter(is_weaker).map(ChangeCost::FewerCopies));
        }
        // A loss in this run says more than the risk of one.
        if after.data.severity() < Severity::Loss {
            costs.extend(risks);
        }
        costs
    }

    /// Whether a stop of writes ends only because the producer no longer waits for the HW. In a partition that was
    /// available, a follower holds the HW back. Otherwise min ISR does, but only since Kafka 3.7.
    fn leaves_hw_blocked(&self, [before, after]: [&Settings; 2], original: &Verdict) -> bool {
        matches!(self, Harm::Stall { writes: true, .. })
            && before.acks == Acks::All
            && after.acks != Acks::All
            && (after.rules.hw_gated_by_min_isr || original.unavailable.is_none())
    }
}

/// The risks of loss that a change of settings adds, whatever the run. Empty unless it weakens a safeguard.
pub(super) fn risks([before, after]: [&Settings; 2]) -> Vec<ChangeCost> {
    let min_isr = |settings: &Settings| settings.effective_min_isr(settings.min_insync_replicas);
    let mut risks = Vec::new();
    if before.acks == Acks::All && after.acks == Acks::Leader {
        risks.push(ChangeCost::MayHaveCopies(1));
    } else if min_isr(after) < min_isr(before) {
        let copies = if after.acks == Acks::All {
            min_isr(after)
        } else {
            1
        };
        risks.push(ChangeCost::MayHaveCopies(copies));
    }
    if after.unclean_leader_election && !before.unclean_leader_election {
        risks.push(ChangeCost::MayElectStaleReplica);
    }
    let stops_waiting = after.acks == Acks::None && before.acks != Acks::None;
    if stops_waiting || (before.elr_enabled() && !after.elr_enabled()) {
        risks.push(ChangeCost::WeakerDurability);
    }
    risks
}

/// Finds the `harmed` records that a change of settings saves only by failing their sends, as `(refused, unacknowledged)`.
/// A record that reaches the final log and had no ack in the original run either is no worse off, so it is in neither list.
fn refused_and_unacknowledged_records(
    harmed: &[u64],
    [before, after]: [&Verdict; 2],
) -> (Records, Records) {
    let (mut refused, mut unacknowledged) = (Vec::new(), Vec::new());
    for &record in harmed {
        let was_acked = find_record(before, record).is_some_and(|old| old.acknowledged.is_some());
        match find_record(after, record) {
            Some(new) if new.is_refused() => refused.push(record),
            Some(new) if new.acknowledged.is_some() || (new.in_final_log && !was_acked) => {}
            _ => unacknowledged.push(record),
        }
    }
    (refused, unacknowledged)
}

fn find_record(verdict: &Verdict, record: u64) -> Option<&RecordVerdict> {
    let index = verdict.records.binary_search_by_key(&record, |r| r.record);
    verdict.records.get(index.ok()?)
}

/// Returns a key that sorts remedies by their most serious side effect, then by the next, the mildest remedy first.
pub(super) fn sort_key(costs: &[ChangeCost]) -> Vec<(u8, u64)> {
    let weight = |cost: &ChangeCost| match cost {
        ChangeCost::Data(data) => (7, data.lost_records().len() as u64),
        ChangeCost::Slower(_, Slowdown::Endless) => (6, 0),
        ChangeCost::UnreadableRecords | ChangeCost::NewRecordsHidden => (5, 0),
        ChangeCost::Slower(_, Slowdown::Unfinished) => (1, u64::MAX),
        ChangeCost::WeakerDurability => (0, 0),
        ChangeCost::MayHaveCopies(copies) => (2, u64::from(u32::MAX - copies)),
        ChangeCost::MayElectStaleReplica => (3, 0),
        ChangeCost::Refused(records) | ChangeCost::Unacknowledged(records) => {
            (4, records.len() as u64)
        }
        ChangeCost::FailedSends(count) => (3, *count),
        ChangeCost::FewerCopies(copies) => (2, (copies.replicas - copies.fewest) as u64),
        ChangeCost::Slower(_, Slowdown::Outage { after: time, .. } | Slowdown::Late(time)) => {
            (1, time.0)
        }
    };
    let mut weights = Vec::from_iter(costs.iter().map(weight));
    weights.sort_by_key(|weight| Reverse(*weight));
    weights
}
