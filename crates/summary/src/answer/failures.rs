//! Findings about sends that were not acknowledged, in terms of the error that the application
//! receives.

use highwater_core::kafka::cause::{Quantity, Rule, Value};
use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::{Event, EventKind, Outcome};
use highwater_core::kafka::ids::{Millis, SendId};
use highwater_core::kafka::map::Map;
use highwater_core::kafka::settings::ProducerMetadata;
use highwater_core::sim::RecordVerdict;
use highwater_core::sim::impact::{Blocker, Delivery, Write};

use crate::cause::explain;
use crate::facts::{Facts, NOTICEABLE, recorded_count};
use crate::finding::{Finding, IsrShortfall, Records};
use crate::outages::ServiceOutage;
use crate::send_failure::SendFailure;

/// Whether the record was never appended, and its last attempt was rejected by a broker that was
/// not the leader.
fn was_misdirected(record: &RecordVerdict) -> bool {
    record.appended.is_empty()
        && matches!(record.last_outcome, Some((Outcome::Refused(error), _)) if error.is_not_leader())
}

/// Records whose sends failed in the same way. `first` and `write` describe the earliest one.
struct FailureGroup<'a> {
    first: &'a RecordVerdict,
    write: &'a Write,
    is_rejected: bool,
    /// Set if min ISR kept the records out of the log.
    shortfall: Option<IsrShortfall>,
    records: Records,
}

impl FailureGroup<'_> {
    fn failed_like(&self, other: &FailureGroup<'_>) -> bool {
        let minimum = |shortfall: IsrShortfall| (shortfall.min, shortfall.capped_from);
        self.write.delivery == other.write.delivery
            && self.is_rejected == other.is_rejected
            && self.shortfall.map(minimum) == other.shortfall.map(minimum)
    }

    fn absorb(&mut self, later: FailureGroup<'_>) {
        self.records.extend(later.records);
        if let (Some(own), Some(other)) = (&mut self.shortfall, later.shortfall) {
            own.fewest = own.fewest.min(other.fewest);
            own.most = own.most.max(other.most);
        }
    }
}

/// Groups the failed sends by how they failed, and returns each group's findings. The causes are
/// those of a group's first send. `outages` are those of writes.
pub fn failed_send_findings(facts: Facts<'_>, outages: &[ServiceOutage]) -> Vec<Finding> {
    let mut findings = Vec::new();
    for group in group_failures(facts) {
        if let Some(failure) = describe_failure(facts, &group) {
            findings.extend(failure);
            findings.extend(explain_wait(facts, outages, group.write));
        }
    }
    findings
}

fn group_failures(facts: Facts<'_>) -> Vec<FailureGroup<'_>> {
    let mut groups: Vec<FailureGroup<'_>> = Vec::new();
    if facts.failures.is_empty() {
        return groups;
    }

    let shortfalls = last_shortfalls(facts);
    for record in &facts.verdict.records {
        let (None, Some(write)) = (record.acknowledged, facts.impact.record(record.record)) else {
            continue;
        };
        let is_kept_out = record.appended.is_empty()
            && matches!(record.refused, Some((KafkaError::NotEnoughReplicas, _)));
        let failure = FailureGroup {
            first: record,
            write,
            is_rejected: facts.failures.get(&write.send) == Some(&SendFailure::Rejected),
            shortfall: if is_kept_out {
                shortfalls.get(&write.send).copied()
            } else {
                None
            },
            records: vec![record.record],
        };

        match groups.iter_mut().find(|group| group.failed_like(&failure)) {
            Some(group) => group.absorb(failure),
            None => groups.push(failure),
        }
    }
    groups
}

/// The last rejection by min ISR of each send that had one.
fn last_shortfalls(facts: Facts<'_>) -> Map<SendId, IsrShortfall> {
    let mut configured = u64::from(facts.settings().min_insync_replicas);
    let mut shortfalls = Map::new();
    for event in &facts.run.events {
        match event.kind {
            EventKind::ConfigSet {
                name: "min.insync.replicas",
                value: Value::Count(value),
                result: Ok(()),
            } => configured = value,
            EventKind::AppendRefused { send, .. } if event.cause.rule == Rule::MinIsrGate => {
                if let Some(shortfall) = read_shortfall(facts, event, configured) {
                    shortfalls.insert(send, shortfall);
                }
            }
            _ => {}
        }
    }
    shortfalls
}

fn read_shortfall(facts: Facts<'_>, rejection: &Event, configured: u64) -> Option<IsrShortfall> {
    let in_sync = recorded_count(rejection, Quantity::IsrSize)?;
    let min = recorded_count(rejection, Quantity::MinIsr)?;

    // A leader that has not learned of a new value also uses a lower one, so a difference alone
    // shows no cap.
    let replicas = facts.partition_at(rejection.at).replicas.len() as u64;
    let is_capped =
        facts.settings().rules.min_isr_capped_at_rf && min == replicas && min < configured;
    Some(IsrShortfall {
        fewest: in_sync,
        most: in_sync,
        min,
        capped_from: is_capped.then_some(configured),
    })
}

/// Says what made the sends fail, then which limit ran out. Returns `None` if they have not failed.
fn describe_failure(facts: Facts<'_>, group: &FailureGroup<'_>) -> Option<Vec<Finding>> {
    let records = group.records.clone();
    let mut findings = Vec::new();
    if let Some(shortfall) = group.shortfall {
        findings.push(Finding::RejectedBelowMinIsr {
            records: records.clone(),
            shortfall,
        });
    }

    match group.write.delivery {
        Delivery::Failed(Outcome::Refused(_)) if group.write.attempts == 0 => {
            findings.push(Finding::Discarded(records))
        }
        Delivery::Failed(outcome) => {
            let is_stated = group.shortfall.is_some()
                && outcome == Outcome::Refused(KafkaError::NotEnoughReplicas);
            if !is_stated {
                findings.push(Finding::Failed {
                    records,
                    outcome,
                    is_rejected: group.is_rejected,
                });
            }
            findings.extend(explain_last_attempt(facts, group, outcome));
        }
        Delivery::TimedOut => {
            let setting = if facts.settings().rules.delivery_timeout {
                "delivery.timeout.ms"
            } else {
                "request.timeout.ms"
            };
            let after = group.write.ack.as_ref()?.length();
            findings.push(Finding::TimedOut {
                records,
                after,
                setting,
            });

            // The application sees only the timeout, so name the error that the retries hid.
            if let Some((error, refusal)) = group.first.refused
                && matches!(
                    facts.event(refusal.event).kind,
                    EventKind::ProduceAnswered { retry: true, .. }
                )
            {
                findings.push(Finding::OnlyRetried(error));
            }
        }
        _ => return None,
    }
    Some(findings)
}

/// Says why the last attempt went to the wrong broker, if it did, and why no other followed.
fn explain_last_attempt(
    facts: Facts<'_>,
    group: &FailureGroup<'_>,
    outcome: Outcome,
) -> Vec<Finding> {
    let mut findings = Vec::new();
    // With `producer.metadata=fresh`, the producer caches no metadata and ignores `retries`.
    if facts.settings().producer_metadata == ProducerMetadata::Fresh {
        return findings;
    }

    let call = &facts.calls()[group.write.send.0 as usize];
    // Metadata is not to blame if the script chose the broker (`to`).
    if was_misdirected(group.first) && call.to.is_none() {
        findings.push(Finding::StaleMetadata);
    }

    let retries = facts.settings().retries;
    let is_fatal = matches!(outcome, Outcome::Refused(error) if !error.retriable());
    // A reader would take `retries=0` for the reason of a rejection.
    let is_single_rejection = group.is_rejected && retries == 0;
    if call.retries_left == 0 && !is_fatal && !is_single_rejection {
        findings.push(Finding::NoRetriesLeft {
            records: group.records.clone(),
            retries,
        });
    }
    findings
}

/// The cause of a failed send's wait, unless an outage of writes reports it.
fn explain_wait(facts: Facts<'_>, outages: &[ServiceOutage], write: &Write) -> Option<Finding> {
    // The wait does not explain a broken connection.
    if matches!(
        write.delivery,
        Delivery::Failed(Outcome::ConnectionClosed | Outcome::ResponseLost)
    ) {
        return None;
    }

    let wait = write.ack.as_ref()?;
    let hold = wait.main_hold()?;
    let is_brief = hold.length() < NOTICEABLE && !matches!(hold.by, Blocker::BelowMinIsr { .. });
    // An outage's causes do not say that a transaction held the send back.
    let is_reported = !matches!(hold.by, Blocker::PreviousTransaction(_))
        && outages
            .iter()
            .any(|outage| outage.period.overlap(wait.into()) > Millis(0));
    if is_brief || is_reported {
        return None;
    }
    explain(facts, &hold.into()).map(Finding::Because)
}
