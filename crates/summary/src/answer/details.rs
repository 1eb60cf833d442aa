//! Builds the [`Details`], which lists each problem of a run with its causes, the most serious first.

use highwater_core::kafka::ids::Millis;

use super::failures::failed_send_findings;
use super::leader_changes::{
    is_handover, kept_acknowledging_findings, leader_lost_contact_findings,
};
use super::loss::lossless_election_finding;
use super::reason::outlook_finding;
use super::record_problem::RecordProblem;
use super::service::ServiceDelays;
use super::{Data, Part, Period, notes};
use crate::cause::{WaitCause, WaitReason};
use crate::delay::longest_wait_outside_outages;
use crate::facts::{Facts, LONG_WAIT, NOTICEABLE};
use crate::finding::Finding;
use crate::outages::ServiceOutage;

/// The limit applies to writes and to reads separately. The longest outages are listed.
const MAX_LISTED_OUTAGES: usize = 8;

/// Every finding about a run, divided into a headline and the details below it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Details {
    /// The headline: a statement that nothing was lost, where true, followed by the worst problem. If the only disruptions were
    /// planned leader changes, [`Finding::NoOutage`] takes the problem's place.
    pub title: Vec<Finding>,
    /// The causes of the problem in the title, then other problems with their causes, then notes.
    pub details: Vec<Finding>,
}

impl Details {
    pub(super) fn new(
        facts: Facts<'_>,
        data: &Data,
        record_problems: &[RecordProblem],
        services: &[ServiceDelays<'_>; 2],
    ) -> Details {
        let [writes, reads] = services;
        let of_problem = |problem: &RecordProblem| {
            let (first, others) = problem.statements.split_at(1);
            [first, &problem.causes, others].concat()
        };
        let mut problems: Vec<Vec<Finding>> = record_problems.iter().map(of_problem).collect();
        problems.extend(notes::falling_latest_offset_findings(facts));
        problems.extend(service_outage_findings(facts, writes, &[]));
        problems.extend(service_outage_findings(facts, reads, writes.outages));
        problems.extend(outlook_finding(facts, services).map(|finding| vec![finding]));
        let markers = facts.run.rejected_markers().map(Finding::MarkerRejected);
        problems.extend(markers.map(|finding| vec![finding]));
        problems.extend(failed_send_findings(facts, writes.outages));
        problems.extend(controller_down_finding(facts, writes).map(|finding| vec![finding]));
        problems.extend(notes::stuck_reassignment_finding(facts).map(|finding| vec![finding]));
        problems.extend(wait_findings(facts, writes, reads));
        problems.extend(leader_lost_contact_findings(facts));
        let kept = kept_acknowledging_findings(facts, &|record| record.lost.is_none());
        problems.extend(kept.into_iter().map(|finding| vec![finding]));
        problems.extend(notes::unenforced_min_isr_findings(facts));

        let uneventful = problems.is_empty();
        let mut title = Vec::from_iter(no_loss_finding(facts, data, uneventful));
        let outages = &facts.impact.outages;
        if uneventful && !outages.is_empty() && outages.iter().all(|o| is_handover(facts, o)) {
            title.push(Finding::NoOutage);
        }
        let mut problems = problems.into_iter().flatten();
        title.extend(problems.next());
        let notes = lossless_election_finding(facts).into_iter();
        let mut details = Vec::new();
        for finding in problems
            .chain(notes)
            .chain(notes::informational_findings(facts, uneventful))
        {
            if !title.contains(&finding) && !details.contains(&finding) {
                details.push(finding);
            }
        }
        Details { title, details }
    }
}

/// Chooses the strongest true way to say that nothing was lost. Returns `None` if a record or a transaction marker was lost,
/// or if the run is incomplete. `uneventful` means that the run has no problem to report.
fn no_loss_finding(facts: Facts<'_>, data: &Data, uneventful: bool) -> Option<Finding> {
    let records = &facts.verdict.records;
    let dropped_some =
        (records.iter()).any(|r| !r.in_final_log && (r.unknown || !r.appended.is_empty()));
    let all_readable = facts.impact.open_transaction.is_none()
        && (records.iter()).all(|r| r.acknowledged.is_some() && !facts.is_aborted(r));
    Some(match data {
        Data::Lost { .. } | Data::MarkerLost { .. } | Data::Incomplete => return None,
        _ if records.is_empty() => Finding::Data(Data::NothingSent),
        Data::Unconfirmed if uneventful => Finding::Data(Data::Unconfirmed),
        _ if dropped_some => Finding::NoAcknowledgedLoss,
        _ if facts.final_cluster().acting_leader().is_none() => Finding::Data(Data::NothingLostYet),
        _ if uneventful && all_readable => Finding::Survived(records.len()),
        _ => Finding::Data(Data::NothingLost),
    })
}

/// Reports the longest outage and others of a second or more, each with its causes. Skips an outage that overlapping outages in
/// `reported` already explain, so that a failure that stops both writes and reads is reported once.
fn service_outage_findings(
    facts: Facts<'_>,
    service: &ServiceDelays<'_>,
    reported: &[ServiceOutage],
) -> Vec<Vec<Finding>> {
    let mut outages: Vec<&ServiceOutage> = service.outages.iter().collect();
    outages.sort_by_key(|outage| std::cmp::Reverse(outage.length()));
    let is_reported = |outage: &ServiceOutage| {
        let overlapping =
            (reported.iter()).filter(|other| other.period.overlap(outage.period).0 > 0);
        let causes = overlapping.flat_map(|other| &other.causes);
        (outage.causes.iter()).all(|own| causes.clone().any(|other| other.cause == own.cause))
    };
    let listed = outages.into_iter().take(MAX_LISTED_OUTAGES).enumerate();
    listed
        .filter(|(rank, outage)| {
            (*rank == 0 || outage.length() >= LONG_WAIT) && !is_reported(outage)
        })
        .map(|(rank, outage)| {
            let statement = Finding::Outage {
                part: service.part,
                period: outage.period,
                hypothetical: outage.hypothetical,
                is_longest: rank == 0,
                only_acks_all: service.part == Part::Writes && facts.has_ack_during(outage.period),
            };
            [
                vec![statement],
                cause_findings(service.part, &outage.causes, outage.period),
            ]
            .concat()
        })
        .collect()
}

/// Reports the producer's longest wait for an ack and the consumer's longest wait for a record. Ignores short waits, and waits
/// that lie mostly within outages, because outages are reported separately.
fn wait_findings(
    facts: Facts<'_>,
    writes: &ServiceDelays<'_>,
    reads: &ServiceDelays<'_>,
) -> Vec<Vec<Finding>> {
    let ack = longest_wait_outside_outages(&writes.waits, &[writes.outages]);
    // Drop a consumer wait that mostly overlaps the producer's, because with acks=all one stall delays both clients.
    let read = longest_wait_outside_outages(&reads.waits, &[writes.outages, reads.outages]).filter(
        |read| {
            ack.is_none_or(|ack| read.period.overlap(ack.period).0 <= read.period.length().0 / 2)
        },
    );
    let waits = [
        ack.map(|wait| (Part::Writes, wait, wait.ack_causes(facts))),
        read.map(|wait| (Part::Reads, wait, wait.read_causes(facts, reads.outages))),
    ];
    let findings = waits.into_iter().flatten().map(|(part, wait, causes)| {
        let statement = Finding::Waited {
            part,
            record: wait.record,
            period: wait.period,
        };
        let mut findings = vec![statement];
        findings.extend(
            wait.is_due_to_no_batching(facts)
                .then_some(Finding::Unbatched),
        );
        findings.extend(cause_findings(part, &causes, wait.period));
        findings
    });
    findings.collect()
}

/// Returns one finding per cause, plus "Other waits took about ..." if the causes leave a [`NOTICEABLE`] part of `period` over.
fn cause_findings(part: Part, causes: &[WaitCause], period: Period) -> Vec<Finding> {
    // Round to 0.1 s as the UI does, so that the displayed parts add up to the displayed total.
    let rounded = |time: Millis| Millis(time.0.saturating_add(50) / 100 * 100);
    let mut rest = rounded(period.length());
    let mut findings = Vec::new();
    for cause in causes {
        rest = rest.since(rounded(cause.share.unwrap_or(period.length())));
        findings.push(Finding::of_delay(part, cause.clone()));
    }

    if !causes.is_empty() && rest >= NOTICEABLE {
        findings.push(Finding::OtherWaits(rest));
    }
    findings
}

/// Reports a controller that is down at the end of the run, unless that is already a cause of the last outage of writes.
fn controller_down_finding(facts: Facts<'_>, writes: &ServiceDelays<'_>) -> Option<Finding> {
    let mut causes = writes
        .outages
        .last()
        .into_iter()
        .flat_map(|outage| &outage.causes);
    let is_reported = causes.any(|found| matches!(found.cause, WaitReason::NoController { .. }));
    (facts.index.last().controller_down && !is_reported).then_some(Finding::ControllerDown)
}
