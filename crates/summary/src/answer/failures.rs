//! Findings about sends that were not acknowledged, in terms of the error that the application receives.

use highwater_core::kafka::event::Outcome;
use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::settings::ProducerMetadata;
use highwater_core::sim::RecordVerdict;
use highwater_core::sim::impact::{Blocker, Delivery, Hold, Write};

use crate::cause::explain;
use crate::facts::{Facts, NOTICEABLE};
use crate::finding::{Finding, Records};
use crate::outages::ServiceOutage;
use crate::send_failure::SendFailure;

/// Whether the record was never appended, and its last attempt was rejected by a broker that was not the leader.
fn was_misdirected(record: &RecordVerdict) -> bool {
    record.appended.is_empty()
        && matches!(record.last_outcome, Some((Outcome::Refused(error), _)) if error.is_not_leader())
}

/// Records whose sends failed in the same way. `first` and `write` describe the earliest one.
struct FailureGroup<'a> {
    first: &'a RecordVerdict,
    write: &'a Write,
    is_rejected: bool,
    records: Records,
}

/// Groups the failed sends by how they failed, and returns each group's findings. The causes are those of a group's first send.
/// `outages` are those of writes.
pub fn failed_send_findings(facts: Facts<'_>, outages: &[ServiceOutage]) -> Vec<Vec<Finding>> {
    let mut groups: Vec<FailureGroup<'_>> = Vec::new();
    for record in &facts.verdict.records {
        if record.acknowledged.is_none()
            && let Some(write) = facts.impact.record(record.record)
        {
            let is_rejected = facts.failures.get(&write.send) == Some(&SendFailure::Rejected);
            match groups.iter_mut().find(|group| {
                group.write.delivery == write.delivery && group.is_rejected == is_rejected
            }) {
                Some(group) => group.records.push(record.record),
                None => groups.push(FailureGroup {
                    first: record,
                    write,
                    is_rejected,
                    records: vec![record.record],
                }),
            }
        }
    }
    groups
        .into_iter()
        .filter_map(|group| explain_failure(facts, outages, group))
        .collect()
}

fn explain_failure(
    facts: Facts<'_>,
    outages: &[ServiceOutage],
    FailureGroup {
        first,
        write,
        is_rejected,
        records,
    }: FailureGroup<'_>,
) -> Option<Vec<Finding>> {
    let (settings, wait) = (facts.settings(), write.ack.as_ref()?);
    let mut findings = Vec::new();
    match write.delivery {
        Delivery::Failed(Outcome::Refused(_)) if write.attempts == 0 => {
            findings.push(Finding::Discarded(records))
        }
        Delivery::Failed(outcome) => {
            findings.push(Finding::Failed {
                records: records.clone(),
                outcome,
                is_rejected,
            });
            // The raw producer has no cached metadata, and ignores `retries`.
            if settings.producer_metadata != ProducerMetadata::Fresh {
                let call = facts.calls().get(write.send.0 as usize)?;
                if was_misdirected(first) && call.to.is_none() {
                    findings.push(Finding::StaleMetadata);
                }
                let is_fatal = matches!(outcome, Outcome::Refused(error) if !error.retriable());
                if call.retries_left == 0 && !is_fatal {
                    let retries = settings.retries;
                    findings.push(Finding::NoRetriesLeft { records, retries });
                }
            }
        }
        Delivery::TimedOut => {
            let setting = if settings.rules.delivery_timeout {
                "delivery.timeout.ms"
            } else {
                "request.timeout.ms"
            };
            findings.push(Finding::TimedOut {
                records,
                after: wait.length(),
                setting,
            });
            findings.extend(first.refused.map(|(error, _)| Finding::OnlyRetried(error)));
        }
        _ => return None,
    }
    // Add the cause of the send's wait. Skip it for a broken connection, which the wait does not explain, and during an outage
    // of writes, whose causes are reported separately. Those do not say that a transaction held the send back.
    let is_connection_broken = matches!(
        write.delivery,
        Delivery::Failed(Outcome::ConnectionClosed | Outcome::ResponseLost)
    );
    let mut outages = outages.iter();
    let overlaps_outage = outages.any(|outage| outage.period.overlap(wait.into()) > Millis(0));
    let hold = wait.main_hold().filter(|hold| {
        hold.length() >= NOTICEABLE || matches!(hold.by, Blocker::BelowMinIsr { .. })
    });
    let is_new =
        |hold: &&Hold| !overlaps_outage || matches!(hold.by, Blocker::PreviousTransaction(_));
    if let Some(hold) = hold.filter(|hold| !is_connection_broken && is_new(hold)) {
        findings.extend(explain(facts, &hold.into()).map(Finding::Because));
    }
    Some(findings)
}
