//! Chooses `Answer::reasons`: the few findings that best explain a run's outcome.

use std::cmp::Reverse;

use highwater_core::kafka::cause::Quantity;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::settings::Acks;

use super::ack::Ack;
use super::delays::{MAX_CAUSES, explain_delays};
use super::failures::main_failure_findings;
use super::leader_changes::{
    handover_finding, kept_acknowledging_findings, last_known_leader_election,
};
use super::loss::{endangered_records_findings, lossless_election};
use super::record_problem::RecordProblem;
use super::service::{Availability, Delays, outage_ahead_finding};
use super::{Copies, Period, initial_records, notes, repair};
use crate::cause::WaitReason;
use crate::facts::{Facts, LONG_WAIT};
use crate::finding::{Finding, LossFinding, NoteFinding, OutageFinding, Severity};
use crate::timeout::Timeout;

/// Explains the worst harm to records, then the delays in time order, what is unfinished when the
/// run ends, and the failed sends.
pub(super) fn choose_reasons(
    facts: Facts<'_>,
    problem: Option<&RecordProblem>,
    delays: &Delays<'_>,
    weakest: Option<(Copies, Ack)>,
) -> Vec<Finding> {
    // The fixes may switch unclean election off, so the line must say that there was one.
    let harms = problem.iter().flat_map(|it| &it.causes);
    let unclean = harms
        .clone()
        .skip(MAX_CAUSES)
        .find(|it| matches!(it, Finding::Loss(LossFinding::ElectedUncleanly(_))));
    let mut reasons: Vec<Finding> = harms.take(MAX_CAUSES).chain(unclean).cloned().collect();

    let mut elections: Vec<_> = last_known_leader_election(facts).into_iter().collect();
    if reasons.is_empty() && !delays.is_stopped() && !delays.reads.availability.has_ongoing_outage()
    {
        // An ELR or unclean election that lost nothing still shortened the outage.
        let outage = delays.writes.availability.longest_outage;
        elections.extend(lossless_election(
            facts,
            outage.unwrap_or(Period::WHOLE_RUN),
        ));
    }
    let has_loss = problem.is_some_and(|it| it.data.severity() == Severity::Loss);
    reasons.extend(explain_delays(facts, delays, &reasons, has_loss, elections));

    // A failover is easier to judge beside the run's planned leader changes. A brief outage, which
    // Writes does not count, may belong to one of them.
    if let [Finding::Outage(OutageFinding::Delayed { cause: only, .. })] = &reasons[..]
        && matches!(only.cause, WaitReason::LeaderSession { .. })
        && delays
            .writes
            .outages
            .iter()
            .all(|it| it.length() >= LONG_WAIT)
    {
        reasons.extend(handover_finding(facts));
    }

    // A brief wait of the start section's records is told only if it is what Reads shows.
    if let Some(wait) = initial_records::longest_wait(facts).map(Period::from)
        && (wait.length() >= LONG_WAIT
            || delays.reads.availability.wait_longer_than_outage() == Some(wait))
    {
        reasons.extend(initial_records::wait_finding(facts));
    }

    reasons.extend(notes::read_again_finding(facts));

    let failures = main_failure_findings(facts, delays.writes.outages, &reasons);
    if !has_loss {
        let kept = kept_acknowledging_findings(facts, &|_| true);
        reasons.extend(kept.into_iter().map(Finding::Loss));
    }
    if reasons.is_empty() && failures.is_empty() {
        reasons.extend(notes::finished_reassignment_finding(facts));
        reasons.extend(fallback_reasons(facts, weakest));
    }
    reasons.extend(outlook_finding(facts, delays));
    reasons.extend(
        repair::find(facts, delays).map(|it| Finding::Outage(OutageFinding::MustRecover(it))),
    );
    reasons.extend(notes::controller_down_finding(facts, &reasons));
    reasons.extend(notes::unfinished_step_findings(facts));
    reasons.extend(endangered_records_findings(facts));
    reasons.extend(failures);

    let unwritten = facts
        .run
        .rejected_markers()
        .find(|marker| marker.is_pending);
    reasons.extend(unwritten.map(|it| Finding::Note(NoteFinding::MarkerRejected(it))));
    reasons
}

/// Computes [`Answer::main_reasons`](super::Answer::main_reasons). A harm to records displaces all
/// else but a missing controller, which no tile shows.
pub(super) fn main_reasons(reasons: &[Finding], problem: Option<&RecordProblem>) -> Vec<usize> {
    let harms = problem.map_or(0, |it| it.causes.len().min(MAX_CAUSES));
    let mut main: Vec<usize> = (0..reasons.len()).collect();
    if harms > 0 {
        main.retain(|index| *index < harms || reasons[*index].is_lack_of_controller());
        return main;
    }

    let is_lasting = |finding: &Finding| {
        matches!(
            finding,
            Finding::Outage(
                OutageFinding::StillBlocked { .. } | OutageFinding::OutageAtRefresh { .. }
            ) | Finding::Loss(
                LossFinding::OnlyOnStaleLeader { .. }
                    | LossFinding::MissingOnLastLeader { .. }
                    | LossFinding::MissingOnCandidates { .. }
            )
        )
    };
    let has_lasting = reasons.iter().any(is_lasting);
    main.sort_by_cached_key(|index| match &reasons[*index] {
        finding if is_lasting(finding) => (0, None),
        Finding::Outage(OutageFinding::Exited { .. }) if has_lasting => (1, None),
        Finding::Loss(LossFinding::KeptAcknowledging { .. }) if has_lasting => (1, None),
        Finding::Outage(OutageFinding::Delayed { cause, .. }) => {
            (2, Some(Reverse(cause.duration())))
        }
        // The other faults are only those that no delay names, so they would mislead before one.
        Finding::Outage(OutageFinding::Faults(_)) if has_lasting => (3, None),
        _ => (4, None),
    });
    main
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
        return blocker.map(|it| Finding::Outage(OutageFinding::WritesStayBlocked(it)));
    }

    let lacks_timer =
        |of: Availability| of.has_ongoing_outage() && of.ends_by_itself && of.timeout.is_none();
    if (lacks_timer(writes) || lacks_timer(reads)) && facts.run.outlook().is_rebalanced {
        let interval = facts.settings().leader_imbalance_check_interval;
        let timer = Timeout::new("leader.imbalance.check.interval.seconds", interval);
        return Some(Finding::Outage(OutageFinding::EndsAtRebalance(timer)));
    }
    None
}

/// Chooses the most informative findings when no loss, outage, delay or failed send has supplied a
/// reason.
fn fallback_reasons(facts: Facts<'_>, weakest: Option<(Copies, Ack)>) -> Vec<Finding> {
    // A risky ack explains a tile, but must not hide what became of the leader.
    let risk = weakest.filter(|(copies, _)| copies.is_at_risk());
    if let Some(ack) = risk.and_then(|ack| explain_weakest_ack(facts, ack)) {
        return [ack].into_iter().chain(handover_finding(facts)).collect();
    }
    if !notes::unfinished_step_findings(facts).is_empty() {
        return Vec::new();
    }

    notes::aborted_records_finding(facts)
        .or_else(|| handover_finding(facts))
        .or_else(|| notes::smallest_isr_commit_finding(facts))
        .or_else(|| notes::acks_zero_finding(facts))
        .or_else(|| weakest.and_then(|ack| explain_weakest_ack(facts, ack)))
        .or(facts
            .has_no_records()
            .then_some(Finding::Note(NoteFinding::SendHint)))
        .into_iter()
        .collect()
}

/// Explains why the leader did not wait for more copies before it sent `ack`.
fn explain_weakest_ack(facts: Facts<'_>, (copies, ack): (Copies, Ack)) -> Option<Finding> {
    let record = ack.first_record;
    Some(match ack.acks {
        Acks::All if copies.fewest == copies.replicas => Finding::Note(NoteFinding::AckedByAll),
        Acks::All => {
            // The leader applies the value and the cap that it knows, which can be older than the
            // controller's.
            let completion = facts.run.events[..ack.sent.event.0 as usize].iter().rfind(|event| {
                matches!(event.kind, EventKind::ProduceCompleted { broker, .. } if broker == ack.broker)
            })?;
            // A member of the ISR can have dropped the record since it fetched it. The size of the
            // ISR is then not the reason.
            if completion.cause.count(Quantity::IsrSize)? > copies.fewest as u64 {
                return None;
            }
            Finding::Note(NoteFinding::AckedWithFewer {
                record,
                copies: copies.fewest,
                min: completion.cause.count(Quantity::MinIsr)?.try_into().ok()?,
            })
        }
        _ => Finding::Loss(LossFinding::EarlyAck {
            records: vec![record],
            crashed: false,
            successor: None,
            hold: None,
        }),
    })
}
