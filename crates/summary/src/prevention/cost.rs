//! The side effects of a change of settings that prevents a [`Problem`].

use highwater_core::clients::Client;
use highwater_core::kafka::message::Node;
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::Script;
use highwater_core::sim::{RecordVerdict, Verdict};

use super::problem::{Problem, is_lesser_loss};
use super::remaining::wait_outlasts_run;
use super::slowdown::{Slowdown, Traffic, slowdowns};
use super::traffic_cost;
use crate::answer::{Answer, Copies, Data, ReadsAtEnd};
use crate::cause::WaitReason;
use crate::facts::{is_missing, matching_records};
use crate::trial::{AnalyzedRun, config_steps};
use crate::{Fault, FaultKind, Records, Severity};

/// A side effect of a change of settings: something that is worse than in the original run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ChangeCost {
    /// These records are no longer lost, duplicated or skipped, but only because the brokers reject
    /// them.
    Refused(Records),
    /// These records are still missing, but the producer now gets an error for them.
    FailureReported(Records),
    /// These records are no longer lost, duplicated or skipped, but the producer gets no ack for
    /// them.
    Unacknowledged(Records),
    /// These records become readable and are then lost, but the producer gets no ack for them.
    LostUnacknowledged(Records),
    /// The change causes a different loss, or logs that differ. The value is the new [`Answer::data`].
    Lost(Data),
    /// These records are now in the log more than once.
    Duplicated(Records),
    /// These records are now in the log after a later one.
    Reordered(Records),
    /// The consumer now passes these records without reading them.
    Skipped(Records),
    /// Writes, reads or both are delayed, or stopped for longer or more often.
    Slower(Traffic, Slowdown),
    /// Under traffic, readers see this in place of the `Slower` delays that end.
    SlowerUnderTraffic {
        /// The slowdown of writes whose duration is that of their tile.
        writes: Option<Slowdown>,
        /// Who else waits longer. No duration is given for that.
        others: Option<Traffic>,
    },
    /// A record in the log is still unreadable when the run ends, and neither the HW nor an outage
    /// is the reason.
    UnreadableRecords,
    /// The number of additional records whose sends fail. Records that another cost names as failed
    /// are not counted again.
    FailedSends(u64),
    /// Records are acknowledged with fewer copies: for example, the worst case drops from three
    /// copies to one.
    FewerCopies(Copies),
    /// Nothing new becomes readable when the run ends, because the HW cannot advance.
    NewRecordsHidden,
    /// An ack no longer needs a second copy, because of `acks=1` or a min ISR of 1.
    MayAckOneCopy,
    /// A lower min ISR allows a commit with this many copies.
    MayHaveCopies(u32),
    /// Min ISR now needs every replica, so that restarting any of them stops writes.
    NoSpareReplica,
    /// Unclean election allows a leader that lacks committed records.
    MayElectStaleReplica,
    /// `acks=0` or turning ELR off risks a loss in other failures.
    WeakerDurability,
    /// The cluster needs this many more brokers.
    MoreBrokers(usize),
    /// The script cuts links between brokers, but none of a new replica, which it does not know.
    NewReplicaMustReachLeader,
    /// The change needs idempotence, which the script's client library lacks.
    AnotherClient(Client),
}

impl ChangeCost {
    /// The records that this cost names as not acknowledged.
    pub fn failed_records(&self) -> &[u64] {
        match self {
            ChangeCost::Refused(records)
            | ChangeCost::FailureReported(records)
            | ChangeCost::Unacknowledged(records)
            | ChangeCost::LostUnacknowledged(records) => records,
            _ => &[],
        }
    }
}

impl Problem {
    /// Lists the side effects of a change of settings that prevents this damage. `runs` are those
    /// before and after the change.
    pub fn prevention_costs(&self, runs: [AnalyzedRun<'_>; 2]) -> Vec<ChangeCost> {
        let [original, rerun] = runs;
        let [before, after] = runs.map(AnalyzedRun::answer);

        let mut costs = self.unsaved_record_costs(runs);
        let failed = costs.iter().map(|cost| cost.failed_records().len() as u64);
        let known_failures = before.failed + failed.sum::<u64>();
        let has_loss = after.data.severity() == Severity::Loss;
        if has_loss && !is_lesser_loss(runs) {
            costs.push(ChangeCost::Lost(after.data.clone()));
        }
        costs.extend(new_record_problems(runs.map(|run| run.verdict)));

        let slower = slowdowns(runs).into_iter();
        costs.extend(slower.map(|(traffic, how)| ChangeCost::Slower(traffic, how)));
        costs.extend(traffic_cost::summarize(&costs, [before, after]));
        costs.extend(self.hidden_records_cost(runs));
        if after.failed > known_failures {
            costs.push(ChangeCost::FailedSends(after.failed - known_failures));
        }

        let risks = risks(runs.map(|run| run.script));
        // A risk of fewer copies, which comes first if present, already states the fewest possible.
        if !matches!(
            risks.first(),
            Some(ChangeCost::MayAckOneCopy | ChangeCost::MayHaveCopies(_))
        ) {
            costs.extend(fewer_copies(before, after));
        }
        // A loss in this run says more than the risk of one.
        if !has_loss {
            costs.extend(risks);
        }
        // Writes that stay stopped say more. An outage that ends hides that any restart causes one.
        let [old, new] = runs.map(|run| replicas_without_spare(run.script));
        if new.is_some() && new != old && !after.writes.needs_repair() {
            costs.push(ChangeCost::NoSpareReplica);
        }

        costs.extend(prerequisites(original, rerun.script));
        costs
    }

    /// Sorts the affected records that a change of settings does not save, but only stops
    /// acknowledging. A record that had no ack in the original run either is no worse off if it reaches
    /// the final log, or if it was not lost and its send fails in both runs.
    fn unsaved_record_costs(
        &self,
        runs @ [before, after]: [AnalyzedRun<'_>; 2],
    ) -> Vec<ChangeCost> {
        let mut still_lost = Vec::new();
        if is_lesser_loss(runs) {
            still_lost = after.answer().data.lost_records().to_vec();
        }

        let mut refused = Vec::new();
        let mut reported = Vec::new();
        let mut unacknowledged = Vec::new();
        for &record in self.records() {
            let was_acked =
                find_record(before.verdict, record).is_some_and(|old| old.acknowledged.is_some());
            let [had_failed, has_failed] = runs.map(|run| {
                run.impact
                    .record(record)
                    .is_some_and(|it| it.delivery.is_failure())
            });

            match find_record(after.verdict, record) {
                _ if still_lost.binary_search(&record).is_ok() => {}
                Some(new) if new.is_refused() => refused.push(record),
                Some(new) if new.acknowledged.is_some() || (!is_missing(new) && !was_acked) => {}
                Some(new) if matches!(self, Problem::Loss(_)) && has_failed && is_missing(new) => {
                    reported.push(record)
                }
                _ if had_failed && has_failed && !was_acked => {}
                _ => unacknowledged.push(record),
            }
        }

        let mut costs = vec![
            ChangeCost::LostUnacknowledged(still_lost),
            ChangeCost::Refused(refused),
            ChangeCost::FailureReported(reported),
            ChangeCost::Unacknowledged(unacknowledged),
        ];
        costs.retain(|cost| !cost.failed_records().is_empty());
        costs
    }

    /// States the rerun's [`ReadsAtEnd`], unless that is an outage, which is a [`Slowdown`].
    fn hidden_records_cost(&self, runs: [AnalyzedRun<'_>; 2]) -> Option<ChangeCost> {
        let [before, after] = runs.map(AnalyzedRun::answer);
        let hides_records = after.reads.has_ongoing_wait() && !before.reads.has_ongoing_wait();
        match after.reads_at_end() {
            // If writes are stopped too, the HW matters only to a consumer that waits.
            Some(ReadsAtEnd::FrozenHw(_)) => (!after.writes.has_ongoing_outage()
                || after.reads.has_ongoing_outage()
                || hides_records
                || wait_outlasts_run(self, after))
            .then_some(ChangeCost::NewRecordsHidden),
            Some(ReadsAtEnd::Outage) => None,
            Some(ReadsAtEnd::HiddenRecords) => {
                hides_records.then_some(ChangeCost::UnreadableRecords)
            }
            None => self
                .leaves_follower_holding_hw(runs)
                .then_some(ChangeCost::NewRecordsHidden),
        }
    }

    /// Whether writes to an available partition resume only because the producer no longer waits.
    fn leaves_follower_holding_hw(&self, runs @ [original, rerun]: [AnalyzedRun<'_>; 2]) -> bool {
        // An outage without a blocker is due to sequence numbers. A slow ack still commits.
        let last = original.summary.outages.writes.last();
        let phase = last.and_then(|outage| outage.phases.last());
        let [before, after] = runs.map(|run| run.script.settings().acks);
        let status = rerun.summary.index.last();
        matches!(self, Problem::Stall { writes: true, .. })
            && status.leader_isr.iter().any(|id| !status.can_replicate(id))
            && before == Acks::All
            && after != Acks::All
            && original.verdict.unavailable.is_none()
            && original.answer().writes_blocked_by.is_some()
            && !original.answer().commits_below_min_isr
            && phase.is_none_or(|it| !matches!(it.reason, WaitReason::SlowAck(_)))
    }
}

fn fewer_copies(before: &Answer, after: &Answer) -> Option<ChangeCost> {
    // A send with its own `acks=1` has one copy whatever the settings are.
    if matches!(after.acks_exception, Some((_, Acks::Leader))) {
        return None;
    }

    let baseline = before.copies?.fewest;
    let copies = after.copies?;
    (copies.fewest < baseline.min(copies.replicas)).then_some(ChangeCost::FewerCopies(copies))
}

/// The number of replicas, if there are several and a write needs all of them when `script` ends.
fn replicas_without_spare(script: &Script) -> Option<usize> {
    let settings = script.settings();
    let replicas = settings.replicas.len();
    let min = settings.effective_min_isr(config_steps::min_isr_values(script).last()?);
    (settings.acks == Acks::All && replicas > 1 && min as usize == replicas).then_some(replicas)
}

/// The client library, the brokers and the links that a change needs besides its settings.
fn prerequisites(original: AnalyzedRun<'_>, changed: &Script) -> Vec<ChangeCost> {
    let before = original.script.settings();
    let after = changed.settings();

    let mut costs = Vec::new();
    if after.idempotence_in_force()
        && !before.idempotence_in_force()
        && let Some(client) = changed.client()
        && !client.supports_idempotence()
    {
        costs.push(ChangeCost::AnotherClient(client));
    }
    if after.brokers.len() > before.brokers.len() {
        costs.push(ChangeCost::MoreBrokers(
            after.brokers.len() - before.brokers.len(),
        ));
    }

    let has_cut = original.summary.index.faults.iter().any(|fault| {
        matches!(
            fault.by,
            Fault::Broker(
                _,
                FaultKind::Cut(Node::Broker(_)) | FaultKind::HeldLink(Node::Broker(_))
            )
        )
    });
    if has_cut && after.replicas.len() > before.replicas.len() {
        costs.push(ChangeCost::NewReplicaMustReachLeader);
    }
    costs
}

/// The risks of loss that a change of settings adds, whatever the run. Empty unless it weakens a
/// safeguard.
pub(super) fn risks(scripts: [&Script; 2]) -> Vec<ChangeCost> {
    let [before, after] = scripts.map(Script::settings);
    // `config` steps can change these settings during the run, so compare them step by step.
    let [old_min_isr, new_min_isr] = scripts.map(|script| {
        config_steps::min_isr_values(script).map(|min| script.settings().effective_min_isr(min))
    });
    let lowered = old_min_isr
        .zip(new_min_isr)
        .filter_map(|(old, new)| (new < old).then_some(new))
        .min();
    let [was_unclean, is_unclean] = scripts.map(|script| {
        let is_read = script.settings().rules.reads_unclean_config();
        config_steps::unclean_values(script).map(move |is_on| is_on && is_read)
    });

    let mut risks = Vec::new();
    // Without `acks=all`, an ack needed only one copy before the change too.
    if before.acks == Acks::All && (after.acks == Acks::Leader || lowered == Some(1)) {
        risks.push(ChangeCost::MayAckOneCopy);
    } else if let Some(min_isr) = lowered {
        risks.push(ChangeCost::MayHaveCopies(min_isr));
    }
    if was_unclean.zip(is_unclean).any(|(was, is)| is && !was) {
        risks.push(ChangeCost::MayElectStaleReplica);
    }
    let stops_waiting = after.acks == Acks::None && before.acks != Acks::None;
    if stops_waiting || (before.elr_enabled() && !after.elr_enabled()) {
        risks.push(ChangeCost::WeakerDurability);
    }
    risks
}

/// The records that are duplicated, reordered or skipped only after the change.
fn new_record_problems([before, after]: [&Verdict; 2]) -> impl Iterator<Item = ChangeCost> {
    let newly = |has_problem: fn(&RecordVerdict) -> bool| {
        matching_records(after, &|new| {
            has_problem(new) && !find_record(before, new.record).is_some_and(has_problem)
        })
    };
    let costs = [
        newly(|record| record.duplicated).map(ChangeCost::Duplicated),
        newly(|record| record.reordered).map(ChangeCost::Reordered),
        newly(|record| record.skipped).map(ChangeCost::Skipped),
    ];
    costs.into_iter().flatten()
}

fn find_record(verdict: &Verdict, record: u64) -> Option<&RecordVerdict> {
    let index = verdict.records.binary_search_by_key(&record, |r| r.record);
    verdict.records.get(index.ok()?)
}
