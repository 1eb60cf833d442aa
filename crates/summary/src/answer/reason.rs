//! Chooses the cause that the answer gives, and the setting that decided it.

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::impact::Blocker;

use super::copies::WeakestAck;
use super::{Answer, Data, Part};
use crate::availability::{deciding_intervals, main_causes, stopped_consumer};
use crate::cause::{Cause, explain};
use crate::facts::Facts;
use crate::finding::{Finding, LONG_WAIT, Severity};
use crate::interval::{Interval, Stop};

/// One sentence of the answer's cause.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason {
    /// The statement.
    pub finding: Finding,
    /// The value of the timeout that the statement names.
    pub limit: Option<Limit>,
}

/// A timeout that decided how long a stop lasted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limit {
    /// The name of the setting.
    pub setting: &'static str,
    /// Its value.
    pub value: Millis,
    /// How often it is checked, which can make the stop that much longer.
    pub checked_every: Option<Millis>,
    /// Whether it counts from the last heartbeat, which can make the stop shorter.
    pub from_heartbeat: bool,
}

pub(super) fn reasons(
    facts: Facts<'_>,
    answer: &Answer,
    weakest: Option<WeakestAck>,
    [write_stop, read_stop]: [Option<&Stop>; 2],
    findings: &[&Finding],
) -> Vec<Reason> {
    use Finding::*;
    let first = |matches: fn(&Finding) -> bool| findings.iter().copied().find(|f| matches(f));
    let of_data = match answer.data {
        Data::Lost { .. } => first(Finding::explains_loss),
        Data::Incomplete => first(|f| matches!(f, CutOff(_))),
        Data::Duplicated(..) => first(|f| matches!(f, TimedOutAndRetried { .. }))
            .or(first(|f| matches!(f, UnrecognizedRetry { .. }))),
        Data::Reordered(_) => first(|f| matches!(f, Overtaken { .. })),
        Data::Skipped(_) => first(|f| matches!(f, PositionPassed(_) | Deleted(_))),
        _ => None,
    };
    let mut chosen = Vec::from_iter(of_data.cloned());
    // Records can be lost in two ways in one run.
    let other_losses = findings.iter().copied().filter(|f| f.explains_loss());
    chosen.extend(other_losses.skip(1).take(1).cloned());
    if chosen.is_empty() {
        // Without this election, the stop would have been longer or records would have been lost.
        let election = first(|f| matches!(f, ElectedFromElr(_) | ElectedUncleanly(_)));
        chosen.extend(election.cloned());
        if election.is_none() || write_stop.is_some_and(|stop| stop.end().is_none()) {
            chosen.extend(of_delay(facts, answer, write_stop, read_stop, findings));
        }
        // A clean handover in the same run shows what the crash cost.
        if let [
            Because {
                cause: Cause::LeaderSession { .. },
                ..
            },
        ] = chosen[..]
        {
            chosen.extend(first(is_handover).cloned());
        }
        chosen.truncate(2);
    }
    if chosen.is_empty() {
        let failure = first(|f| matches!(f, Failed { .. } | TimedOut { .. } | Discarded(_)));
        let note = || {
            first(|f| matches!(f, StillHidden(_) | Aborted(_) | ReassignmentStuck(_)))
                .or(first(is_handover))
                .or(first(|f| {
                    matches!(f, AckedWithout { .. } | UnconfirmedInLog | SendHint)
                }))
        };
        let weakest = weakest.map(|ack| of_weakest_ack(facts, ack));
        let is_risky = answer.severity(Part::Copies) == Severity::Warning;
        let risk = weakest.clone().filter(|_| is_risky);
        chosen.extend(failure.cloned().or(risk).or(note().cloned()).or(weakest));
    }
    let reason = |finding| Reason {
        limit: limit(facts, &finding),
        finding,
    };
    chosen.into_iter().map(reason).collect()
}

fn is_handover(finding: &Finding) -> bool {
    matches!(
        finding,
        Finding::Handover { .. } | Finding::Handovers { .. }
    )
}

/// Explains the longest stop, or else the longest wait.
fn of_delay(
    facts: Facts<'_>,
    answer: &Answer,
    write_stop: Option<&Stop>,
    read_stop: Option<&Stop>,
    findings: &[&Finding],
) -> Vec<Finding> {
    let write_time = answer.writes.delay();
    // One outage stops both, so the consumer has a cause of its own only if it waited clearly longer.
    let outlasts_writes = |time: Millis| time.since(write_time) >= LONG_WAIT.min(write_time);
    let of_wait = |is_wait: fn(&Finding) -> bool| {
        let cause = findings.iter().skip_while(|f| !is_wait(f)).nth(1)?;
        match cause {
            Finding::Because { cause, .. } => Some(Finding::from(cause.clone())),
            Finding::TransactionOpen(_) => Some(Finding::clone(cause)),
            _ => None,
        }
    };
    let hidden = answer.reads.late().filter(|w| outlasts_writes(w.length()));
    let is_hidden = |f: &Finding| matches!(f, Finding::Hidden { .. } | Finding::StillHidden(_));
    if let Some(cause) = hidden.and_then(|_| of_wait(is_hidden)) {
        return vec![cause];
    }
    if let Some(stop) = read_stop.filter(|stop| outlasts_writes(stop.length())) {
        let longest = stop.intervals().iter().max_by_key(|part| part.length());
        return match longest.and_then(|part| of_consumer(facts, part)) {
            Some(cause) => vec![cause],
            None => of_stop(facts, stop),
        };
    }
    match write_stop {
        Some(stop) => of_stop(facts, stop),
        None => Vec::from_iter(of_wait(|f| matches!(f, Finding::SlowAck { .. }))),
    }
}

fn of_stop(facts: Facts<'_>, stop: &Stop) -> Vec<Finding> {
    if stop.end().is_none() {
        let last = stop
            .intervals()
            .last()
            .and_then(|last| explain(facts, last));
        return last.map(Finding::from).into_iter().collect();
    }
    let intervals = deciding_intervals(facts, stop.intervals());
    let mut causes = main_causes(facts, &intervals, stop.length());
    // The request timeout runs during the election, so it alone decides the length of the stop.
    if let Some(Finding::Because {
        cause: Cause::WrongLeader {
            timed_out: true, ..
        },
        ..
    }) = causes.first()
    {
        causes.truncate(1);
    }
    if let [Finding::Because { part, .. }] = &mut causes[..] {
        *part = None;
    }
    // A second wait of the same kind would only repeat the sentence.
    causes.dedup_by_key(|finding| match finding {
        Finding::Because { cause, .. } => Some(std::mem::discriminant(cause)),
        _ => None,
    });
    causes
}

/// Explains an interval in which the partition had a leader, but the consumer did not fetch from it.
fn of_consumer(facts: Facts<'_>, interval: &Interval) -> Option<Finding> {
    match (&interval.by, interval.end) {
        (&Blocker::WrongLeader(broker), _) => Some(Cause::ConsumerAtDeposed(broker).into()),
        (&Blocker::Unreachable(broker), None) => {
            stopped_consumer(facts).or(Some(Finding::ConsumerCutOff(broker)))
        }
        (&Blocker::Unreachable(broker), Some(end)) => {
            let timed_out = facts.consumer_timed_out(interval.start, end);
            Some(Cause::ConsumerUnanswered { broker, timed_out }.into())
        }
        _ => None,
    }
}

/// Says which setting let the record with the fewest copies be acknowledged.
fn of_weakest_ack(facts: Facts<'_>, ack: WeakestAck) -> Finding {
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

fn limit(facts: Facts<'_>, finding: &Finding) -> Option<Limit> {
    let settings = facts.settings();
    let Finding::Because { cause, .. } = finding else {
        return None;
    };
    let setting = match *cause {
        Cause::LeaderSession { setting, .. } | Cause::FollowersRemoved { setting, .. } => setting,
        Cause::UncleanTimer => "unclean.leader.election.interval.ms",
        Cause::WrongLeader {
            timed_out: true, ..
        } => "request.timeout.ms",
        Cause::ConsumerUnanswered {
            timed_out: true, ..
        } => "consumer.request.timeout.ms",
        Cause::Transaction {
            timed_out: true, ..
        } => "transaction.timeout.ms",
        _ => return None,
    };
    let (lag, session) = (settings.replica_lag_time_max, settings.session_timeout);
    let (value, checked_every) = match setting {
        "broker.session.timeout.ms" => (session, Some(settings.session_check_period())),
        "zookeeper.session.timeout.ms" => (session, None),
        "replica.lag.time.max.ms" => (lag, Some(settings.lag_check_period())),
        "unclean.leader.election.interval.ms" => (settings.unclean_election_interval, None),
        "request.timeout.ms" => (settings.request_timeout, None),
        "consumer.request.timeout.ms" => (settings.consumer_request_timeout, None),
        "transaction.timeout.ms" => (
            settings.transaction_timeout,
            Some(settings.transaction_cleanup_interval),
        ),
        _ => return None,
    };
    Some(Limit {
        setting,
        value,
        checked_every,
        from_heartbeat: setting.ends_with("session.timeout.ms"),
    })
}
