//! Findings about sends that were not acknowledged, in terms of the error that the application
//! receives.

use std::cmp::Reverse;

use highwater_core::kafka::cause::{Quantity, Rule, Value};
use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::{Event, EventKind, Outcome};
use highwater_core::kafka::ids::{Millis, SendId};
use highwater_core::kafka::map::{Map, Set};
use highwater_core::kafka::settings::ProducerMetadata;
use highwater_core::sim::RecordVerdict;
use highwater_core::sim::impact::{Blocker, Delivery, Write};

use super::Misdirection;
use crate::cause::{Phase, refine, send_reason};
use crate::facts::{Facts, NOTICEABLE};
use crate::finding::{
    Expiry, FailureFinding, Finding, IsrShortfall, OutageFinding, Records, SendLimit,
};
use crate::outages::ServiceOutage;
use crate::send_failure::SendFailure;
use crate::setting_names::{DELIVERY_TIMEOUT, REQUEST_TIMEOUT};
use crate::timeout::Timeout;

/// A record whose send ended in an error.
struct Failure<'a> {
    record: &'a RecordVerdict,
    write: &'a Write,
    kind: Option<SendFailure>,
    /// Set if the last broker to respond rejected the record because its ISR was too small.
    shortfall: Option<IsrShortfall>,
    misdirection: Option<Misdirection>,
    /// The setting whose timeout failed the send.
    timeout: Option<Timeout>,
}

impl Failure<'_> {
    /// Whether the producer failed the record itself, with the error of an earlier send.
    fn is_discarded(&self) -> bool {
        matches!(self.write.delivery, Delivery::Failed(Outcome::Refused(_)))
            && self.write.attempts == 0
    }

    /// The error that the producer kept retrying, if the application saw only a timeout.
    fn hidden_error(&self, facts: Facts<'_>) -> Option<KafkaError> {
        let (error, refusal) = self.record.refused?;
        let was_retried = matches!(
            facts.event(refusal.event).kind,
            EventKind::ProduceAnswered { retry: true, .. }
        );
        (was_retried && self.write.delivery == Delivery::TimedOut).then_some(error)
    }

    /// The `retries` setting, if it is why no attempt followed `outcome`.
    fn exhausted_retries(&self, facts: Facts<'_>, outcome: Outcome) -> Option<SendLimit> {
        let settings = facts.settings();
        // With `producer.metadata=fresh`, the producer ignores `retries`.
        let is_fatal = settings.producer_metadata == ProducerMetadata::Fresh
            || matches!(outcome, Outcome::Refused(error) if !error.retriable());
        // A reader would take `retries=0` for the reason of a rejection.
        let is_single_rejection = self.kind == Some(SendFailure::Rejected) && settings.retries == 0;

        let call = facts.call(self.write.send);
        (call.retries_left == 0 && !is_fatal && !is_single_rejection)
            .then_some(SendLimit::Retries(settings.retries))
    }
}

/// The records for which the application got the same error, in order. Never empty.
struct FailureGroup<'a>(Vec<Failure<'a>>);

impl<'a> FailureGroup<'a> {
    fn first(&self) -> &Failure<'a> {
        &self.0[0]
    }

    fn records(&self) -> Records {
        self.0.iter().map(|failure| failure.record.record).collect()
    }

    /// The value that every record of the group has.
    fn shared<T: PartialEq>(&self, value: impl Fn(&Failure<'a>) -> Option<T>) -> Option<T> {
        let first = value(self.first())?;
        let is_shared = self.0.iter().all(|it| value(it).as_ref() == Some(&first));
        is_shared.then_some(first)
    }

    /// The records that the same minimum rejected, if they are most of the group.
    fn main_shortfall(&self) -> Option<(Records, IsrShortfall)> {
        let mut found: Vec<(Records, IsrShortfall)> = Vec::new();
        for failure in &self.0 {
            let Some(own) = failure.shortfall else {
                continue;
            };
            let same_minimum = found
                .iter_mut()
                .find(|(_, it)| (it.min, it.capped_from) == (own.min, own.capped_from));
            match same_minimum {
                Some((records, shortfall)) => {
                    records.push(failure.record.record);
                    shortfall.fewest = shortfall.fewest.min(own.fewest);
                    shortfall.most = shortfall.most.max(own.most);
                }
                None => found.push((vec![failure.record.record], own)),
            }
        }
        found
            .into_iter()
            .find(|(records, _)| records.len() * 2 > self.0.len())
    }

    /// The limit at which the producer gave up on every record of the group.
    fn limit(&self, facts: Facts<'_>) -> Option<SendLimit> {
        if let Delivery::Failed(outcome) = self.first().write.delivery {
            return self.shared(|failure| failure.exhausted_retries(facts, outcome));
        }

        let wait = |failure: &Failure<'_>| Some(failure.write.ack.as_ref()?.length());
        Some(SendLimit::Timeout(Expiry {
            after: self.0.iter().filter_map(wait).max()?,
            is_longest: self.shared(wait).is_none(),
            setting: if facts.settings().rules.delivery_timeout {
                DELIVERY_TIMEOUT
            } else {
                REQUEST_TIMEOUT
            },
        }))
    }

    /// Names the error and the limit that ran out, and min ISR if it rejected most of the group.
    fn describe(&self, facts: Facts<'_>) -> Vec<FailureFinding> {
        let records = self.records();
        if self.first().is_discarded() {
            return vec![FailureFinding::Discarded(records)];
        }

        let limit = self.limit(facts);
        let is_rejected = self.shared(|it| it.kind) == Some(SendFailure::Rejected);
        let rejected = self.main_shortfall();
        if let Some((rejected, shortfall)) = &rejected
            && *rejected == records
            && is_rejected
            && self.0.iter().all(|it| it.record.appended.is_empty())
        {
            return vec![FailureFinding::RejectedBelowMinIsr {
                records,
                shortfall: *shortfall,
                limit,
            }];
        }

        let rejection = rejected.map(|(rejected, shortfall)| FailureFinding::AttemptsRejected {
            is_whole_group: rejected == records,
            records: rejected,
            shortfall,
        });
        let error = match (self.first().write.delivery, limit) {
            (Delivery::Failed(outcome), _) => Some(FailureFinding::Failed {
                records,
                outcome,
                is_rejected,
                misdirection: self.shared(|it| it.misdirection),
                timeout: self.shared(|it| it.timeout),
                limit,
            }),
            (_, Some(SendLimit::Timeout(expiry))) => {
                Some(FailureFinding::TimedOut(records, expiry))
            }
            _ => None,
        };
        error.into_iter().chain(rejection).collect()
    }
}

/// Describes every group of failed sends. The causes are those of a group's first send. `outages`
/// are those of writes.
pub fn failed_send_findings(facts: Facts<'_>, outages: &[ServiceOutage]) -> Vec<Finding> {
    let mut findings = Vec::new();
    for group in group_failures(facts) {
        findings.extend(group.describe(facts).into_iter().map(Finding::Failure));
        let hidden = group.0.iter().filter_map(|it| it.hidden_error(facts));
        let errors: Set<_> = hidden.collect();
        let retried = errors.into_iter().map(FailureFinding::OnlyRetried);
        findings.extend(retried.map(Finding::Failure));
        findings.extend(explain_wait(facts, outages, group.first().write));

        let unknown = sorted(
            group
                .0
                .iter()
                .filter(|it| it.kind == Some(SendFailure::Unknown)),
        );
        findings.extend(
            (!unknown.is_empty())
                .then_some(Finding::Failure(FailureFinding::PossiblyWritten(unknown))),
        );
    }
    findings
}

/// Gives the errors of the failed sends in one sentence. Before that, it describes the largest group
/// if none of the `outages` of writes explains it.
pub fn main_failure_findings(facts: Facts<'_>, outages: &[ServiceOutage]) -> Vec<Finding> {
    let mut groups = group_failures(facts);
    groups.sort_by_cached_key(|group| Reverse(group.0.len()));

    let mut findings = Vec::new();
    if let Some(largest) = groups.first()
        && !largest.0.iter().any(|it| met_outage(it.write, outages))
    {
        findings = groups.remove(0).describe(facts);
    }
    let mut timeouts = Vec::new();
    let failures = groups.iter().flat_map(|group| &group.0);
    for timeout in failures.filter_map(|it| it.timeout) {
        if !timeouts.contains(&timeout) {
            timeouts.push(timeout);
        }
    }
    if !groups.is_empty() {
        findings.push(FailureFinding::FailedInBrief {
            records: sorted(groups.iter().flat_map(|group| &group.0)),
            errors: groups.iter().map(|it| it.first().write.delivery).collect(),
            timeouts,
        });
    }
    findings.into_iter().map(Finding::Failure).collect()
}

fn met_outage(write: &Write, outages: &[ServiceOutage]) -> bool {
    write.ack.as_ref().is_some_and(|wait| {
        outages
            .iter()
            .any(|it| it.period.contains(wait.start) || it.period.overlap(wait.into()) > Millis(0))
    })
}

fn sorted<'a>(failures: impl Iterator<Item = &'a Failure<'a>>) -> Records {
    let mut records: Records = failures.map(|failure| failure.record.record).collect();
    records.sort();
    records
}

fn group_failures(facts: Facts<'_>) -> Vec<FailureGroup<'_>> {
    let mut groups: Vec<FailureGroup<'_>> = Vec::new();
    if facts.failures.is_empty() {
        return groups;
    }

    let shortfalls = last_shortfalls(facts);
    let misdirections = Misdirection::of_sends(facts);
    let timeouts = fatal_timeouts(facts);
    for record in &facts.verdict.records {
        let (None, Some(write)) = (record.acknowledged, facts.impact.record(record.record)) else {
            continue;
        };
        let last_error = match write.delivery {
            Delivery::Failed(Outcome::Refused(error)) => Some(error),
            Delivery::Failed(_) => None,
            Delivery::TimedOut => record.refused.map(|(error, _)| error),
            _ => continue,
        };

        let shortfall = shortfalls.get(&write.send).copied();
        let misdirection = misdirections.get(&write.send).copied();
        let failure = Failure {
            record,
            write,
            kind: facts.failures.get(&write.send).copied(),
            shortfall: shortfall.filter(|_| last_error == Some(KafkaError::NotEnoughReplicas)),
            misdirection: misdirection.filter(|_| last_error.is_some_and(|it| it.is_not_leader())),
            timeout: timeouts.get(&write.send).copied(),
        };

        let error = |of: &Failure<'_>| (of.write.delivery, of.is_discarded());
        let same_error = groups
            .iter_mut()
            .find(|group| error(group.first()) == error(&failure));
        match same_error {
            Some(group) => group.0.push(failure),
            None => groups.push(FailureGroup(vec![failure])),
        }
    }
    groups
}

/// The sends that a setting's timeout failed.
fn fatal_timeouts(facts: Facts<'_>) -> Map<SendId, Timeout> {
    let timeout = |event: &Event| match event.kind {
        EventKind::DeliveryTimedOut { send } if facts.settings().rules.delivery_timeout => {
            let value = facts.settings().delivery_timeout;
            Some((send, Timeout::new(DELIVERY_TIMEOUT, value)))
        }
        EventKind::DeliveryTimedOut { send }
        | EventKind::ProduceAnswered {
            send, retry: false, ..
        } => Some((send, expired_request_timeout(facts, event)?)),
        _ => None,
    };
    facts.run.infrequent_events().filter_map(timeout).collect()
}

/// `request.timeout.ms`, if `event` reports that it ran out in the producer or in the leader.
pub(super) fn expired_request_timeout(facts: Facts<'_>, event: &Event) -> Option<Timeout> {
    let ((EventKind::DeliveryTimedOut { send }, Rule::ProducerBatchExpiry)
    | (EventKind::ProduceAnswered { send, .. }, Rule::ProducerRequestTimeout)
    | (
        EventKind::ProduceAnswered {
            send,
            outcome: Outcome::Refused(KafkaError::RequestTimedOut),
            ..
        },
        _,
    )) = (&event.kind, event.cause.rule)
    else {
        return None;
    };

    // A `produce` step can have a timeout of its own.
    let timeout = Timeout::request_timeout(facts.settings());
    (facts.call(*send).timeout == timeout.value).then_some(timeout)
}

/// The last rejection by min ISR of each send that had one.
fn last_shortfalls(facts: Facts<'_>) -> Map<SendId, IsrShortfall> {
    let mut configured = u64::from(facts.settings().min_insync_replicas);
    let mut shortfalls = Map::new();
    for event in facts.run.infrequent_events() {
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
    let is_reported =
        !matches!(hold.by, Blocker::PreviousTransaction(_)) && met_outage(write, outages);
    if is_brief || is_reported {
        return None;
    }
    let phases = Phase::all(facts, &refine(facts, vec![hold.into()], send_reason));
    let longest = phases.into_iter().max_by_key(|it| it.period.length())?;
    Some(Finding::Outage(OutageFinding::Because(longest)))
}
