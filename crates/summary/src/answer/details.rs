//! Builds the [`Details`], which lists each problem of a run with its causes, the most serious
//! first.

use super::failures::failed_send_findings;
use super::leader_changes::{is_handover, kept_acknowledging_findings};
use super::loss::endangered_records_findings;
use super::record_problem::RecordProblem;
use super::service::{ServiceDelays, outage_ahead_finding};
use super::{Answer, Data, initial_records, notes};
use crate::delay::{RecordWait, longest_wait_outside_outages};
use crate::facts::Facts;
use crate::finding::{Finding, NoteFinding, OutageFinding, OutcomeFinding};
use crate::outages::Service;

/// Every finding about a run beside its entries, divided into a headline and the details below it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Details {
    /// The headline: a statement that nothing was lost, where true, followed by the worst problem.
    /// If the only disruptions were planned leader changes, [`NoteFinding::NoOutage`] takes the
    /// problem's place.
    pub title: Vec<Finding>,
    /// The causes of the problem in the title, then other problems with their causes, then notes.
    pub details: Vec<Finding>,
}

impl Details {
    pub(super) fn new(
        facts: Facts<'_>,
        data: &Data,
        record_problems: &[RecordProblem],
        delays: [&ServiceDelays<'_>; 2],
    ) -> Details {
        let problems = problem_findings(facts, record_problems, delays);
        let uneventful = problems.is_empty();
        let mut problems = problems.into_iter();

        let mut title = Vec::new();
        title.extend(no_loss_finding(facts, data, uneventful));
        if uneventful && has_only_handovers(facts) {
            title.push(Finding::Note(NoteFinding::NoOutage));
        }
        title.extend(problems.next());

        // The tiles and the entries have the outages.
        let rest = problems
            .filter(|it| !matches!(it, Finding::Outage(OutageFinding::Outage { .. })))
            .chain(notes::informational_findings(facts, uneventful));
        let mut details = Vec::new();
        for finding in rest {
            if !title.contains(&finding) && !details.contains(&finding) {
                details.push(finding);
            }
        }
        Details { title, details }
    }
}

/// Under traffic, lists the durations of each client whose tile leaves one out.
pub(super) fn other_durations(answer: &Answer) -> Vec<Finding> {
    let mut findings = Vec::new();

    for service in [Service::Writes, Service::Reads] {
        let all = answer.durations(service);
        let shown = answer.client_delay(service);
        if all.iter().any(|delay| Some(*delay) != shown) {
            findings.push(Finding::Outage(OutageFinding::Durations(
                service,
                all.to_vec(),
            )));
        }
    }
    findings
}

/// Lists the run's problems, the most serious first, each followed by its causes.
fn problem_findings(
    facts: Facts<'_>,
    record_problems: &[RecordProblem],
    delays: [&ServiceDelays<'_>; 2],
) -> Vec<Finding> {
    let [writes, reads] = delays;
    let mut findings = Vec::new();

    for problem in record_problems {
        // The first statement may become the title, and the details must then begin with its
        // causes.
        let (first, others) = problem.statements.split_at(1);
        findings.extend([first, &problem.causes, others].concat());
    }
    findings.extend(notes::read_again_finding(facts));
    findings.extend(notes::falling_latest_offset_findings(facts).unwrap_or_default());

    findings.extend(
        delays
            .into_iter()
            .filter_map(|it| longest_outage_finding(facts, it)),
    );
    findings.extend(outage_ahead_finding(
        writes.availability,
        reads.availability,
    ));

    let markers = facts.run.rejected_markers();
    findings.extend(markers.map(NoteFinding::MarkerRejected).map(Finding::Note));
    findings.extend(failed_send_findings(facts, writes.outages));
    findings.extend(notes::controller_down_finding(facts));
    findings.extend(notes::unfinished_step_findings(facts));
    findings.extend(wait_findings(facts, writes, reads));

    findings.extend(kept_acknowledging_findings(facts));
    findings.extend(endangered_records_findings(facts));
    findings.extend(notes::unenforced_min_isr_finding(facts));
    findings
}

/// Whether the partition had outages, and each was a planned leader change.
fn has_only_handovers(facts: Facts<'_>) -> bool {
    let outages = &facts.impact.outages;
    !outages.is_empty() && outages.iter().all(|outage| is_handover(facts, outage))
}

/// Chooses the strongest true way to say that nothing was lost. Returns `None` if a record or a
/// transaction marker was lost, if logs differ, or if the run is incomplete. `uneventful` means that the run has no
/// problem to report.
fn no_loss_finding(facts: Facts<'_>, data: &Data, uneventful: bool) -> Option<Finding> {
    let records = &facts.verdict.records;
    let dropped_some = records
        .iter()
        .any(|r| !r.in_final_log && (r.unknown || !r.appended.is_empty()));
    let all_readable = facts.impact.open_transaction.is_none()
        && records
            .iter()
            .all(|r| r.acknowledged.is_some() && !facts.is_aborted(r));

    let finding = match data {
        Data::Lost { .. } | Data::MarkerLost { .. } | Data::LogsDiffer(_) | Data::Incomplete => {
            return None;
        }
        _ if records.is_empty() => OutcomeFinding::Data(Data::NothingSent),
        Data::Unconfirmed if uneventful => OutcomeFinding::Data(Data::Unconfirmed),
        _ if dropped_some => OutcomeFinding::NoAcknowledgedLoss,
        _ if facts.final_cluster().acting_leader().is_none() => {
            OutcomeFinding::Data(Data::NothingLostYet)
        }
        _ if uneventful && all_readable => OutcomeFinding::Survived(records.len()),
        _ => OutcomeFinding::Data(Data::NothingLost),
    };
    Some(Finding::Outcome(finding))
}

fn longest_outage_finding(facts: Facts<'_>, service: &ServiceDelays<'_>) -> Option<Finding> {
    let outage = service.longest_outage()?;
    Some(Finding::Outage(OutageFinding::Outage {
        part: service.kind.into(),
        period: outage.period,
        is_idle: outage.is_idle,
        only_acks_all: service.kind == Service::Writes
            && facts.has_weaker_ack_during(outage.period),
    }))
}

/// Reports the longest waits of an initial record, for an ack and for the consumer. Ignores short
/// waits, and waits that lie mostly within outages, because outages are reported separately.
fn wait_findings(
    facts: Facts<'_>,
    writes: &ServiceDelays<'_>,
    reads: &ServiceDelays<'_>,
) -> Vec<Finding> {
    let mut findings: Vec<_> = initial_records::wait_finding(facts).into_iter().collect();

    let ack = longest_wait_outside_outages(&writes.waits, &[writes.outages]);
    if let Some(ack) = ack {
        findings.extend(describe_wait(facts, writes, ack));
    }

    // With acks=all one stall delays both clients, so skip a wait that mostly overlaps the ack's.
    if let Some(read) = longest_wait_outside_outages(&reads.waits, &[writes.outages, reads.outages])
        && ack.is_none_or(|ack| read.period.overlap(ack.period).0 <= read.period.length().0 / 2)
    {
        findings.extend(describe_wait(facts, reads, read));
    }
    findings
}

fn describe_wait(facts: Facts<'_>, of: &ServiceDelays<'_>, wait: RecordWait<'_>) -> Vec<Finding> {
    let mut findings = vec![Finding::Outage(OutageFinding::Waited {
        part: of.kind.into(),
        record: wait.record,
        period: wait.period,
    })];
    if wait.is_due_to_no_batching(facts) {
        findings.push(Finding::Outage(OutageFinding::Unbatched));
    }
    findings
}
