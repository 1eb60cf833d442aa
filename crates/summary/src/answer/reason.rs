//! Chooses `Answer::reasons`: the few findings that best explain a run's outcome.

use std::mem::discriminant;

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::settings::Acks;

use super::Data;
use super::copies::WeakestAck;
use super::failures::failed_send_findings;
use super::leader_changes::{handover_finding, kept_acknowledging_findings};
use super::loss::lossless_election_finding;
use super::notes;
use super::record_problem::RecordProblem;
use super::service::{Availability, ServiceDelays};
use crate::cause::{WaitCause, WaitReason};
use crate::facts::{Facts, LONG_WAIT, NOTICEABLE};
use crate::finding::Finding;
use crate::interval::Period;
use crate::limit::Limit;

/// The most causes that `Answer::reasons` lists for one problem. `Answer::full` has the rest.
const MAX_CAUSES: usize = 2;

/// Explains the most serious thing in the run and the limits that made sends fail, then what is unfinished at its end and what
/// will happen afterwards.
pub(super) fn choose_reasons(
    facts: Facts<'_>,
    problem: Option<&RecordProblem>,
    services: &[ServiceDelays<'_>; 2],
    weakest: Option<WeakestAck>,
) -> Vec<Finding> {
    let failures = failed_send_findings(facts, services[0].outages).concat();
    let mut reasons = explain_worst(facts, problem, services);
    if reasons.is_empty() {
        reasons.extend(failures.first().cloned());
    }
    let has_loss = problem.is_some_and(|problem| matches!(problem.data, Data::Lost { .. }));
    if !has_loss {
        reasons.extend(kept_acknowledging_findings(facts, &|_| true));
    }
    if reasons.is_empty() {
        reasons.extend(fallback_reason(facts, weakest));
    }
    // After a loss, the short answer omits failed sends, because a reader would take them for part of its cause.
    for failure in failures.into_iter().filter(|_| !has_loss) {
        let is_limit = matches!(
            failure,
            Finding::NoRetriesLeft { .. } | Finding::TimedOut { .. }
        );
        let is_named = |reason| discriminant(reason) == discriminant(&failure);
        if is_limit && !reasons.iter().any(is_named) {
            reasons.push(failure);
        }
    }
    let unwritten = (facts.run.rejected_markers()).find(|marker| marker.is_pending);
    reasons.extend(unwritten.map(Finding::MarkerRejected));
    reasons.extend(outlook_finding(facts, services));
    reasons
}

/// Tells what happens after the run, where the cause of an ongoing outage does not say it.
pub(super) fn outlook_finding(
    facts: Facts<'_>,
    services: &[ServiceDelays<'_>; 2],
) -> Option<Finding> {
    let [writes, reads] = [0, 1].map(|index| services[index].availability);
    if writes.endless && writes.limit.is_some() {
        let blocker = facts.run.outlook().writes_blocked_by.clone();
        return blocker.map(Finding::WritesStayBlocked);
    }
    let lacks_timer =
        |of: Availability| of.has_ongoing_outage() && of.ends_by_itself && of.limit.is_none();
    ((lacks_timer(writes) || lacks_timer(reads)) && facts.run.outlook().is_rebalanced).then(|| {
        let interval = facts.settings().leader_imbalance_check_interval;
        Finding::EndsAtRebalance(Limit::new(
            "leader.imbalance.check.interval.seconds",
            interval,
        ))
    })
}

/// Explains `problem` (the worst loss, duplication etc.), or else the worst delay. An outage that outlasts the run can add its
/// own cause.
fn explain_worst(
    facts: Facts<'_>,
    problem: Option<&RecordProblem>,
    services: &[ServiceDelays<'_>; 2],
) -> Vec<Finding> {
    let of_problem = problem.iter().flat_map(|problem| &problem.causes);
    let mut reasons: Vec<Finding> = of_problem.take(MAX_CAUSES).cloned().collect();
    if !reasons.is_empty() {
        let is_new =
            |found: &Finding| !reasons.iter().any(|r| r.wait_cause() == found.wait_cause());
        let lasting = services
            .iter()
            .filter_map(explain_ongoing_outage)
            .find(is_new);
        reasons.extend(lasting);
        return reasons;
    }
    // Mention an ELR or unclean election even though it lost nothing, because it shortened the outage.
    reasons.extend(lossless_election_finding(facts));
    match services.iter().find_map(explain_ongoing_outage) {
        Some(lasting) if !reasons.is_empty() => reasons.push(lasting),
        _ => reasons.extend(explain_delay(facts, services, MAX_CAUSES - reasons.len())),
    }
    reasons
}

fn explain_ongoing_outage(service: &ServiceDelays<'_>) -> Option<Finding> {
    let outage = service
        .longest_outage()
        .filter(|outage| outage.period.end.is_none())?;
    let cause = outage.causes.first()?.clone();
    Some(Finding::OngoingOutageCause(service.part, cause))
}

/// Explains the worst delay (`ServiceDelays::worst`) of either writes or reads, with at most `max_causes` causes.
fn explain_delay(
    facts: Facts<'_>,
    [writes, reads]: &[ServiceDelays<'_>; 2],
    max_causes: usize,
) -> Vec<Finding> {
    let (write_time, read_time) = (writes.availability.delay(), reads.availability.delay());
    // One outage usually delays both clients, so explain writes unless reads waited at least 1 s longer or twice as long.
    let is_reads_first = read_time.since(write_time) >= LONG_WAIT.min(write_time)
        && (reads.worst.iter()).any(|(_, causes)| !causes.is_empty());
    let (first, second) = match is_reads_first {
        true => (reads, writes),
        false => (writes, reads),
    };
    let Some((period, causes)) = &first.worst else {
        return Vec::new();
    };
    let mut causes = causes[..causes.len().min(max_causes)].to_vec();
    // For brevity, report a cause that took 75 % of the delay alone, unless the second cause is a significant timeout.
    let is_significant_timeout = |cause: &WaitCause| {
        cause.limit.is_some() && cause.share >= Some(LONG_WAIT.max(Millis(period.length().0 / 10)))
    };
    if !causes.get(1).is_some_and(is_significant_timeout)
        && let Some(main) = causes.first_mut()
        && main
            .share
            .is_none_or(|share| share.0 >= period.length().0 / 4 * 3)
    {
        main.share = None;
        causes.truncate(1);
    }
    let mut reasons = cause_findings(&causes, *period);
    if let [only] = &causes[..]
        && max_causes > 1
    {
        // There is room for a second reason. Prefer a different timeout that caused a long delay for the other client. Failing
        // that, contrast a failover with the run's planned leader changes.
        let other = (second.worst.iter()).filter(|(period, _)| period.length() >= LONG_WAIT);
        let other = other.filter_map(|(_, causes)| causes.first());
        let mut own_limit =
            other.filter(|other| other.limit.is_some() && other.limit != only.limit);
        let is_failover = matches!(only.cause, WaitReason::LeaderSession { .. });
        reasons.extend(match own_limit.next() {
            Some(other) => Some(Finding::Because(WaitCause {
                share: None,
                ..other.clone()
            })),
            None => handover_finding(facts).filter(|_| is_failover),
        });
    }
    reasons
}

/// Returns one finding per cause, plus "Other waits took about ..." if the causes leave a [`NOTICEABLE`] part of `period` over.
pub(super) fn cause_findings(causes: &[WaitCause], period: Period) -> Vec<Finding> {
    // Round to 0.1 s as the UI does, so that the displayed parts add up to the displayed total.
    let rounded = |time: Millis| Millis(time.0.saturating_add(50) / 100 * 100);
    let shares = causes
        .iter()
        .map(|cause| rounded(cause.share.unwrap_or(period.length())));
    let rest = (shares.reduce(Millis::plus)).map(|sum| rounded(period.length()).since(sum));
    let rest = rest
        .filter(|rest| *rest >= NOTICEABLE)
        .map(Finding::OtherWaits);
    let causes = causes.iter().cloned().map(Finding::Because);
    causes.chain(rest).collect()
}

/// Chooses the most informative finding when no loss, outage, delay or failed send has supplied a reason.
fn fallback_reason(facts: Facts<'_>, weakest: Option<WeakestAck>) -> Option<Finding> {
    let risk = weakest.filter(|ack| ack.copies.is_at_risk());
    risk.map(|ack| explain_weakest_ack(facts, ack))
        .or_else(|| notes::stuck_reassignment_finding(facts))
        .or_else(|| notes::aborted_records_finding(facts))
        .or_else(|| handover_finding(facts))
        .or_else(|| notes::smallest_isr_commit_finding(facts))
        .or_else(|| notes::acks_zero_finding(facts))
        .or_else(|| weakest.map(|ack| explain_weakest_ack(facts, ack)))
        .or(facts.has_no_records().then_some(Finding::SendHint))
}

/// Explains why the leader did not wait for more copies before it sent `ack`.
fn explain_weakest_ack(facts: Facts<'_>, ack: WeakestAck) -> Finding {
    let WeakestAck { record, copies, .. } = ack;
    match ack.acks {
        Acks::All if copies.fewest == copies.replicas => Finding::AckedByAll,
        Acks::All => {
            let state = facts.state_at(ack.at);
            Finding::AckedWithFewer {
                record,
                copies: copies.fewest,
                min: state.cluster().controller.config.min_insync_replicas,
            }
        }
        _ => Finding::EarlyAck {
            records: vec![record],
            crashed: false,
        },
    }
}
