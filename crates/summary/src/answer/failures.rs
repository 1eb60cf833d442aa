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

use super::Misdirection;
use crate::cause::explain;
use crate::facts::{Facts, NOTICEABLE};
use crate::finding::{Finding, IsrShortfall, Records, SendLimit};
use crate::outages::ServiceOutage;
use crate::send_failure::SendFailure;

/// Records whose sends failed in the same way. `first` and `write` describe the earliest one.
struct FailureGroup<'a> {
    first: &'a RecordVerdict,
    write: &'a Write,
    is_rejected: bool,
    /// Set if min ISR kept the records out of the log.
    shortfall: Option<IsrShortfall>,
    misdirection: Option<Misdirection>,
    records: Records,
}

impl FailureGroup<'_> {
    fn failed_like(&self, other: &FailureGroup<'_>) -> bool {
        let minimum = |shortfall: IsrShortfall| (shortfall.min, shortfall.capped_from);
        self.write.delivery == other.write.delivery
            && self.is_rejected == other.is_rejected
            && self.misdirection == other.misdirection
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
            findings.push(failure);
            findings.extend(hidden_error(facts, &group).map(Finding::OnlyRetried));
            findings.extend(explain_wait(facts, outages, group.write));
        }
    }
    findings
}

/// Says what happened to the first failed send, and to those that failed in the same way.
pub fn first_failure_finding(facts: Facts<'_>) -> Option<Finding> {
    group_failures(facts)
        .iter()
        .find_map(|group| describe_failure(facts, group))
}

fn group_failures(facts: Facts<'_>) -> Vec<FailureGroup<'_>> {
    let mut groups: Vec<FailureGroup<'_>> = Vec::new();
    if facts.failures.is_empty() {
        return groups;
    }

    let shortfalls = last_shortfalls(facts);
    let misdirections = Misdirection::of_sends(facts);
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
            misdirection: match write.delivery {
                Delivery::Failed(Outcome::Refused(error)) if error.is_not_leader() => {
                    misdirections.get(&write.send).copied()
                }
                _ => None,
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
    let in_sync = rejection.cause.count(Quantity::IsrSize)?;
    let min = rejection.cause.count(Quantity::MinIsr)?;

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

/// Says what made the sends fail, and which limit ran out. Returns `None` if they have not failed.
fn describe_failure(facts: Facts<'_>, group: &FailureGroup<'_>) -> Option<Finding> {
    const BELOW_MIN_ISR: Outcome = Outcome::Refused(KafkaError::NotEnoughReplicas);

    let records = group.records.clone();
    Some(match (group.write.delivery, group.shortfall) {
        (Delivery::Failed(Outcome::Refused(_)), _) if group.write.attempts == 0 => {
            Finding::Discarded(records)
        }
        (Delivery::Failed(BELOW_MIN_ISR), Some(shortfall)) => Finding::RejectedBelowMinIsr {
            records,
            shortfall,
            limit: exhausted_retries(facts, group, BELOW_MIN_ISR),
        },
        (Delivery::Failed(outcome), _) => Finding::Failed {
            records,
            outcome,
            is_rejected: group.is_rejected,
            misdirection: group.misdirection,
            limit: exhausted_retries(facts, group, outcome),
        },
        (Delivery::TimedOut, shortfall) => {
            let after = group.write.ack.as_ref()?.length();
            let setting = if facts.settings().rules.delivery_timeout {
                "delivery.timeout.ms"
            } else {
                "request.timeout.ms"
            };
            match shortfall {
                Some(shortfall) => Finding::RejectedBelowMinIsr {
                    records,
                    shortfall,
                    limit: Some(SendLimit::Timeout { after, setting }),
                },
                None => Finding::TimedOut {
                    records,
                    after,
                    setting,
                },
            }
        }
        _ => return None,
    })
}

/// The `retries` setting, if it is why no attempt followed `outcome`.
fn exhausted_retries(
    facts: Facts<'_>,
    group: &FailureGroup<'_>,
    outcome: Outcome,
) -> Option<SendLimit> {
    let settings = facts.settings();
    // With `producer.metadata=fresh`, the producer ignores `retries`.
    let is_fatal = settings.producer_metadata == ProducerMetadata::Fresh
        || matches!(outcome, Outcome::Refused(error) if !error.retriable());
    // A reader would take `retries=0` for the reason of a rejection.
    let is_single_rejection = group.is_rejected && settings.retries == 0;

    let call = &facts.calls()[group.write.send.0 as usize];
    (call.retries_left == 0 && !is_fatal && !is_single_rejection)
        .then_some(SendLimit::Retries(settings.retries))
}

/// The error that the producer kept retrying, if the application saw only a timeout.
fn hidden_error(facts: Facts<'_>, group: &FailureGroup<'_>) -> Option<KafkaError> {
    let (error, refusal) = group.first.refused?;
    let was_retried = matches!(
        facts.event(refusal.event).kind,
        EventKind::ProduceAnswered { retry: true, .. }
    );
    (was_retried && group.write.delivery == Delivery::TimedOut).then_some(error)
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
