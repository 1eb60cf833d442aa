//! Finds `Answer::closing`: what a run's entries cannot tell.

use highwater_core::kafka::cause::Quantity;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::settings::Acks;

use super::ack::Ack;
use super::failures::main_failure_findings;
use super::leader_changes::{handover_finding, kept_acknowledging_findings};
use super::loss::endangered_records_findings;
use super::record_problem::RecordProblem;
use super::service::outage_ahead_finding;
use super::{Answer, Copies, Period, initial_records, notes};
use crate::facts::{Facts, LONG_WAIT};
use crate::finding::{Finding, NoteFinding, Severity};
use crate::outages::ServiceOutage;

/// Explains the harm to records other than a loss, then what is unfinished when the run ends, and the
/// failed sends. An uneventful run gets a note instead.
pub(super) fn find(
    facts: Facts<'_>,
    answer: &Answer,
    problems: &[RecordProblem],
    write_outages: &[ServiceOutage],
    weakest: Option<(Copies, Ack)>,
) -> Vec<Finding> {
    // The Data tile shows only the worst problem, but another red one must not go unsaid.
    let is_red = |problem: &&RecordProblem| problem.data.severity() == Severity::Loss;
    let told = problems
        .iter()
        .take(1)
        .chain(problems.iter().skip(1).filter(is_red));
    let mut findings: Vec<Finding> = told.flat_map(|it| it.causes.clone()).collect();

    // A brief wait of the start section's records is told only if it is what Reads shows.
    if let Some(wait) = initial_records::longest_wait(facts).map(Period::from)
        && (wait.length() >= LONG_WAIT || answer.reads.wait_longer_than_outage() == Some(wait))
    {
        findings.extend(initial_records::wait_finding(facts));
    }
    findings.extend(notes::read_again_finding(facts));

    let has_loss = answer.data.severity() == Severity::Loss;
    if !has_loss {
        findings.extend(kept_acknowledging_findings(facts));
    }

    let failures = main_failure_findings(facts, write_outages);
    let has_incident = has_loss || answer.shown_periods.iter().any(Option::is_some);
    if findings.is_empty() && failures.is_empty() && !has_incident {
        findings.extend(notes::finished_reassignment_finding(facts));
        findings.extend(fallback_reasons(facts, weakest));
    }

    findings.extend(outage_ahead_finding(answer.writes, answer.reads));
    findings.extend(notes::controller_down_finding(facts));
    findings.extend(notes::unfinished_step_findings(facts));
    findings.extend(endangered_records_findings(facts));

    let unwritten = facts
        .run
        .rejected_markers()
        .find(|marker| marker.is_pending);
    findings.extend(unwritten.map(|it| Finding::Note(NoteFinding::MarkerRejected(it))));
    findings.extend(failures);
    findings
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
        _ => Finding::Note(NoteFinding::AckedByLeader(record)),
    })
}
