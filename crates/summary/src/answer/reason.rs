//! Chooses `Answer::reasons`: the few findings that best explain a run's outcome.
//!
//! A lasting delay is an outage, or a wait for the consumer, that has not ended when the run does.

use std::mem::discriminant;

use highwater_core::kafka::event::Outcome;
use highwater_core::kafka::ids::{BrokerSet, Millis};
use highwater_core::kafka::settings::Acks;

use super::copies::WeakestAck;
use super::failures::failed_send_findings;
use super::leader_changes::{handover_finding, kept_acknowledging_findings};
use super::loss::lossless_election_finding;
use super::notes;
use super::record_problem::RecordProblem;
use super::service::{Availability, Delays, ServiceDelays, outage_ahead_finding};
use super::{Data, Part};
use crate::cause::{WaitCause, WaitReason};
use crate::facts::{Facts, LONG_WAIT};
use crate::finding::Finding;
use crate::timeout::Timeout;

/// The most causes that `Answer::reasons` lists for one problem. `Answer::full` has the rest.
const MAX_CAUSES: usize = 2;

/// Explains the most serious thing in the run and why sends failed, then what is unfinished at its
/// end and what will happen afterwards.
pub(super) fn choose_reasons(
    facts: Facts<'_>,
    problem: Option<&RecordProblem>,
    delays: &Delays<'_>,
    weakest: Option<WeakestAck>,
) -> Vec<Finding> {
    let lasting: Vec<Finding> = [&delays.writes, &delays.reads]
        .into_iter()
        .filter_map(explain_lasting_delay)
        .collect();
    let mut reasons = match problem {
        Some(problem) if !problem.causes.is_empty() => {
            problem.causes.iter().take(MAX_CAUSES).cloned().collect()
        }
        _ => {
            // An ELR or unclean election that lost nothing still shortened the outage.
            let mut reasons: Vec<Finding> = lossless_election_finding(facts).into_iter().collect();
            if lasting.is_empty() {
                reasons.extend(explain_delay(facts, delays, MAX_CAUSES - reasons.len()));
            }
            reasons
        }
    };

    if let [Finding::Deleted(_)] = reasons[..]
        && let Some(cut_link) = explain_unread_deletion(facts, &delays.reads)
    {
        reasons.insert(0, cut_link);
    }

    // After a loss, the short answer omits failed sends, because a reader would take them for part
    // of its cause.
    let has_loss = problem.is_some_and(|problem| matches!(problem.data, Data::Lost { .. }));
    if !has_loss {
        let is_explained = !reasons.is_empty() || !lasting.is_empty();
        reasons.extend(kept_acknowledging_findings(facts, &|_| true));
        reasons.extend(explain_failed_sends(facts, &delays.writes, is_explained));
    }

    // Add the first lasting delay whose cause is not named yet.
    let is_new = |found: &Finding| {
        reasons
            .iter()
            .all(|reason| reason.wait_cause() != found.wait_cause())
    };
    match lasting.into_iter().find(is_new) {
        // With nothing else to say, there is room for the other client's delay, and no need to name
        // the outage.
        Some(Finding::OngoingOutageCause(..)) if reasons.is_empty() => {
            reasons = explain_delay(facts, delays, MAX_CAUSES)
        }
        other => reasons.extend(other),
    }
    if reasons.is_empty() {
        reasons.extend(notes::finished_reassignment_finding(facts));
        reasons.extend(fallback_reason(facts, weakest));
    }

    let unwritten = facts
        .run
        .rejected_markers()
        .find(|marker| marker.is_pending);
    reasons.extend(unwritten.map(Finding::MarkerRejected));
    reasons.extend(outlook_finding(facts, delays));
    reasons
}

/// Names the consumer's cut link, if retention deleted an unread record during that outage.
fn explain_unread_deletion(facts: Facts<'_>, reads: &ServiceDelays<'_>) -> Option<Finding> {
    let mut skipped = facts.verdict.records.iter().filter(|record| record.skipped);
    let deletion = skipped.find_map(|record| record.deleted)?;
    let outage = reads
        .outages
        .iter()
        .find(|outage| outage.period.contains(deletion.at))?;

    let main = outage.causes.first()?;
    matches!(main.cause, WaitReason::ConsumerCutOff(_)).then(|| Finding::Because(main.clone()))
}

/// Names a broker's reason for refusing sends, and the limit that ran out, each kind once. Other
/// failures, such as a closed connection, follow from the run's main problem, and are left out if
/// that `is_explained`.
fn explain_failed_sends(
    facts: Facts<'_>,
    writes: &ServiceDelays<'_>,
    is_explained: bool,
) -> Vec<Finding> {
    let mut reasons = Vec::new();
    for finding in failed_send_findings(facts, writes.outages) {
        let is_wanted = match finding {
            Finding::RejectedBelowMinIsr { .. }
            | Finding::Failed {
                outcome: Outcome::Refused(_),
                ..
            }
            | Finding::NoRetriesLeft { .. }
            | Finding::TimedOut { .. } => true,
            _ => !is_explained && reasons.is_empty(),
        };
        let is_named = reasons
            .iter()
            .any(|reason| discriminant(reason) == discriminant(&finding));
        if is_wanted && !is_named {
            reasons.push(finding);
        }
    }
    reasons
}

/// Tells what happens after the run, where the cause of an ongoing outage does not say it.
pub(super) fn outlook_finding(facts: Facts<'_>, delays: &Delays<'_>) -> Option<Finding> {
    let writes = delays.writes.availability;
    let reads = delays.reads.availability;
    if let Some(finding) = outage_ahead_finding(writes, reads) {
        return Some(finding);
    }
    // The cause names a timeout, which would suggest that writes resume when it expires.
    if writes.endless && writes.timeout.is_some() {
        let blocker = facts.run.outlook().writes_blocked_by.clone();
        return blocker.map(Finding::WritesStayBlocked);
    }

    let lacks_timer =
        |of: Availability| of.has_ongoing_outage() && of.ends_by_itself && of.timeout.is_none();
    if (lacks_timer(writes) || lacks_timer(reads)) && facts.run.outlook().is_rebalanced {
        let interval = facts.settings().leader_imbalance_check_interval;
        let timer = Timeout::new("leader.imbalance.check.interval.seconds", interval);
        return Some(Finding::EndsAtRebalance(timer));
    }
    None
}

/// Explains an outage that outlasts the run, or else records that are still hidden at its end.
fn explain_lasting_delay(service: &ServiceDelays<'_>) -> Option<Finding> {
    if service.availability.has_ongoing_outage() {
        let cause = service.longest_outage()?.causes.first()?;
        return Some(Finding::OngoingOutageCause(service.part, cause.clone()));
    }

    let (period, causes) = service.worst.as_ref()?;
    if service.part != Part::Reads || period.end.is_some() {
        return None;
    }
    causes.first().cloned().map(Finding::HiddenRecordsCause)
}

/// Explains the worst delay (`ServiceDelays::worst`) of either writes or reads, with at most
/// `max_causes` causes.
fn explain_delay(
    facts: Facts<'_>,
    Delays { writes, reads }: &Delays<'_>,
    max_causes: usize,
) -> Vec<Finding> {
    // One outage usually delays both clients, so explain writes unless reads waited at least 1 s
    // longer or twice as long.
    let write_time = writes.availability.delay();
    let is_reads_first = reads.availability.delay().since(write_time) >= LONG_WAIT.min(write_time)
        && reads.worst.iter().any(|(_, causes)| !causes.is_empty());
    let (first, second) = if is_reads_first {
        (reads, writes)
    } else {
        (writes, reads)
    };
    let Some((period, causes)) = &first.worst else {
        return Vec::new();
    };

    let causes = main_causes(causes, period.length(), max_causes);
    let mut reasons: Vec<Finding> = causes
        .iter()
        .map(|cause| Finding::of_delay(first.part, widen_to_all_outages(cause, first)))
        .collect();
    if let [only] = &causes[..]
        && max_causes > 1
    {
        reasons.extend(second_reason(facts, only, second));
    }
    reasons
}

/// Names no broker as missing from the ISR if other outages lacked other brokers, as in a rolling
/// restart. An ongoing outage keeps its brokers, because those need the repair.
fn widen_to_all_outages(cause: &WaitCause, service: &ServiceDelays<'_>) -> WaitCause {
    let mut widened = cause.clone();
    if service.availability.count < 2 || service.availability.has_ongoing_outage() {
        return widened;
    }

    if let WaitReason::SmallIsr { missing, .. } = &mut widened.cause {
        let mut causes = service.outages.iter().flat_map(|outage| &outage.causes);
        if causes.any(|other| {
            matches!(other.cause, WaitReason::SmallIsr { .. }) && other.cause != cause.cause
        }) {
            *missing = BrokerSet::new();
        }
    }
    widened
}

/// Keeps at most `max_causes` causes. One that took 75 % of the `total` wait is reported alone,
/// unless a setting decided a significant part of the rest.
fn main_causes(causes: &[WaitCause], total: Millis, max_causes: usize) -> Vec<WaitCause> {
    let mut causes = causes[..causes.len().min(max_causes)].to_vec();
    let significant = LONG_WAIT.max(Millis(total.0 / 10));
    let needs_second = causes
        .get(1)
        .is_some_and(|cause| cause.names_setting() && cause.duration >= Some(significant));

    if !needs_second
        && let Some(main) = causes.first_mut()
        && main.duration.is_none_or(|time| time.0 >= total.0 / 4 * 3)
    {
        // A cause without a duration is worded as the cause of the whole wait.
        main.duration = None;
        causes.truncate(1);
    }
    causes
}

/// Adds to a delay's `only` cause a different timeout that delayed the `other` client for long.
/// Failing that, contrasts a failover with the run's planned leader changes.
fn second_reason(facts: Facts<'_>, only: &WaitCause, other: &ServiceDelays<'_>) -> Option<Finding> {
    if let Some((period, causes)) = &other.worst
        && let Some(main) = causes.first()
        && period.length() >= LONG_WAIT
        && main.timeout.is_some()
        && main.timeout != only.timeout
    {
        let cause = WaitCause {
            duration: None,
            ..main.clone()
        };
        return Some(Finding::of_delay(other.part, cause));
    }

    match only.cause {
        WaitReason::LeaderSession { .. } => handover_finding(facts),
        _ => None,
    }
}

/// Chooses the most informative finding when no loss, outage, delay or failed send has supplied a
/// reason.
fn fallback_reason(facts: Facts<'_>, weakest: Option<WeakestAck>) -> Option<Finding> {
    let risk = weakest.filter(|ack| ack.copies.is_at_risk());
    risk.and_then(|ack| explain_weakest_ack(facts, ack))
        .or_else(|| notes::stuck_reassignment_finding(facts))
        .or_else(|| notes::aborted_records_finding(facts))
        .or_else(|| handover_finding(facts))
        .or_else(|| notes::smallest_isr_commit_finding(facts))
        .or_else(|| notes::acks_zero_finding(facts))
        .or_else(|| weakest.and_then(|ack| explain_weakest_ack(facts, ack)))
        .or(facts.has_no_records().then_some(Finding::SendHint))
}

/// Explains why the leader did not wait for more copies before it sent `ack`.
fn explain_weakest_ack(facts: Facts<'_>, ack: WeakestAck) -> Option<Finding> {
    let WeakestAck { record, copies, .. } = ack;
    Some(match ack.acks {
        Acks::All if copies.fewest == copies.replicas => Finding::AckedByAll,
        Acks::All => {
            // The leader applies the value that it knows, which can be older than the controller's.
            let state = facts.run.at(facts.run.after(ack.sent));
            let leader = state.cluster().broker(ack.leader)?;
            Finding::AckedWithFewer {
                record,
                copies: copies.fewest,
                min: leader.metadata.min_insync_replicas,
            }
        }
        _ => Finding::EarlyAck {
            records: vec![record],
            crashed: false,
        },
    })
}
