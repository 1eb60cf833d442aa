//! Explains the time that the producer and the consumer lose to their own links, timeouts and
//! back-off.

use highwater_core::kafka::cause::{Quantity, Rule};
use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, Millis, SendId};
use highwater_core::kafka::message::Node;
use highwater_core::scenario::Action;
use highwater_core::sim::impact::Delivery;

use super::{WaitCause, WaitReason, followers};
use crate::facts::Facts;
use crate::timeout::Timeout;
use crate::waits::WaitPeriod;

/// Why the consumer gets nothing from `broker` at time `at`.
pub fn missing_response_reason(facts: Facts<'_>, broker: BrokerId, at: Millis) -> WaitReason {
    if let Some(exception) = consumer_exception(facts.events_until(at)) {
        return exception;
    }

    let status = facts.index.at(at);
    if let Some(leader) = status.leader_blocked_for(Node::Consumer) {
        return WaitReason::ConsumerCutOff(leader);
    }
    if status.is_link_blocked(Node::Consumer, broker) && read_replica(facts, at) == Some(broker) {
        return WaitReason::ReadReplicaUnreachable(broker);
    }

    if is_consumer_epoch_ahead(facts, at) {
        return WaitReason::ConsumerEpochAhead;
    }
    match facts.state_at(at).cluster().consumer.connecting_to() {
        Some(broker) => WaitReason::ConsumerConnecting(broker),
        None => WaitReason::ConsumerUnanswered {
            broker,
            timed_out: false,
        },
    }
}

/// Whether the consumer ignores the metadata as older than the epoch of its position, and so sends
/// nothing. Only a script's `restart-consumer` step can give it such an epoch.
pub fn is_consumer_epoch_ahead(facts: Facts<'_>, at: Millis) -> bool {
    let mut steps = facts.run.scenario.steps.iter();
    steps.any(|step| matches!(step.action, Action::RestartConsumer { .. }))
        && facts.state_at(at).cluster().consumer.position_epoch
            > Some(facts.partition_at(at).leader_epoch)
}

/// The replica that the script names for the consumer, or else the last that a leader sent it to.
fn read_replica(facts: Facts<'_>, at: Millis) -> Option<BrokerId> {
    let redirect = || Some(last_redirect(facts, at)?.0);
    facts.settings().consumer_reads_from.or_else(redirect)
}

/// The replica that the consumer was last sent to by time `at`, and when that choice expires.
pub(super) fn last_redirect(facts: Facts<'_>, at: Millis) -> Option<(BrokerId, Millis)> {
    let mut earlier = facts.events_until(at).iter().rev();
    earlier.find_map(|event| match event.kind {
        EventKind::ConsumerSentTo { broker, until, .. } => Some((broker, until)),
        _ => None,
    })
}

/// The exception that has stopped the consumer after `events`, if it has not gone on since.
pub fn consumer_exception(events: &[Event]) -> Option<WaitReason> {
    let (position, truncated) = events.iter().rev().find_map(|event| match event.kind {
        EventKind::ConsumerStopped {
            position,
            truncated,
        } => Some(Some((position, truncated))),
        EventKind::ConsumerMoved { .. } | EventKind::Consumed { .. } => Some(None),
        _ => None,
    })??;
    let exception = if truncated {
        "LogTruncationException"
    } else {
        "OffsetOutOfRangeException"
    };
    Some(WaitReason::ConsumerStopped {
        position,
        exception,
    })
}

/// Adds the client's own timeout to a period that it ended. Other periods keep their reason.
pub fn conclude(facts: Facts<'_>, period: &WaitPeriod) -> WaitCause {
    let settings = facts.settings();
    let last_status = facts.index.at(period.end_or_forever());
    let fetch_wait = Timeout::new("fetch.max.wait.ms", settings.consumer_fetch_wait_max);
    let setup_timeout = |client, broker| {
        let gave_up = last_status.is_unresponsive_for(client, broker);
        gave_up.then_some(Timeout::CONNECTION_SETUP_TIMEOUT)
    };

    let timeout = match period.by {
        WaitReason::WrongLeader { broker, .. } => {
            return conclude_wrong_leader(facts, period, broker);
        }
        WaitReason::ProducerQueue => return conclude_producer_queue(facts, period),
        WaitReason::ConsumerUnanswered { broker, .. } => {
            let mut events = facts.events_during(period).iter();
            let timed_out = events.any(|event| event.cause.rule == Rule::ConsumerRequestTimeout);
            let timeout = Timeout::consumer_request_timeout(settings);
            return WaitReason::ConsumerUnanswered { broker, timed_out }
                .with_timeout((timed_out || period.end.is_none()).then_some(timeout));
        }
        // A record that is never received waits for the replica that the consumer was sent to.
        WaitReason::NextFetch if period.end.is_none() => {
            let end = facts.run.end;
            let Some((broker, _)) = last_redirect(facts, end) else {
                return WaitReason::NextFetch.into();
            };
            let stale = period.with(followers::stale_read_replica_reason(facts, broker, end));
            return followers::conclude_stale_read_replica(facts, &stale, broker);
        }
        WaitReason::NextFetch
            if period.length() > settings.link_latency
                && fetch_wait.can_explain(period)
                && !has_consumer_moved(facts, period)
                && has_fetch_wait_expired(facts, period, Node::Consumer) =>
        {
            return WaitReason::ConsumerFetchWait.with_timeout(fetch_wait);
        }
        WaitReason::ConsumerFetchWait => Some(fetch_wait),
        WaitReason::Connecting(broker) => setup_timeout(Node::Producer, broker),
        WaitReason::ConsumerConnecting(broker) => setup_timeout(Node::Consumer, broker),
        // No request of these producers times out, so they stay until their periodic metadata refresh,
        // which falls on multiples of `metadata.max.age.ms`.
        WaitReason::ProducerAtUnresponsiveBroker(_) | WaitReason::ProducerAtStaleLeader(_) => {
            let refresh = Timeout::METADATA_MAX_AGE;
            let is_refresh = |end: Millis| end.0.is_multiple_of(refresh.value.0);
            period.end.is_none_or(is_refresh).then_some(refresh)
        }
        // Until the broker learns that it was replaced, only the consumer's periodic metadata
        // refresh can end the wait.
        WaitReason::ConsumerAtStaleLeader(broker) => {
            let is_unaware = last_status.replaced.contains(broker);
            let has_left = |end| facts.state_at(end).cluster().consumer.asks != Some(broker);
            (is_unaware && period.end.is_none_or(has_left)).then_some(Timeout::METADATA_MAX_AGE)
        }
        _ => None,
    };
    period.by.clone().with_timeout(timeout)
}

/// A consumer that had to move to a record would not have got it from a shorter fetch.
fn has_consumer_moved(facts: Facts<'_>, period: &WaitPeriod) -> bool {
    let mut events = facts.events_during(period).iter();
    events.any(|event| matches!(event.kind, EventKind::ConsumerMoved { .. }))
}

fn conclude_wrong_leader(facts: Facts<'_>, period: &WaitPeriod, broker: BrokerId) -> WaitCause {
    let events = facts.events_during(period).iter();
    let timeouts = events.filter(|event| event.cause.rule == Rule::ProducerRequestTimeout);
    let timeout_event = timeouts.clone().next_back();

    // Blame `request.timeout.ms` only if the request used that value, because a script's produce
    // step can override it. One timeout fails every request on its connection.
    let setting = facts.settings().request_timeout;
    let send_of = |event: &Event| match event.kind {
        EventKind::ProduceAnswered { send, .. } => Some(send),
        _ => None,
    };
    let uses_setting = |last: &&Event| {
        let mut failed = timeouts.filter(|it| it.at == last.at).filter_map(send_of);
        send_of(last).is_some_and(|send| !has_expired(facts, send))
            && failed.all(|send| facts.call(send).timeout == setting)
    };
    let timeout = timeout_event
        .filter(uses_setting)
        .map(|_| Timeout::request_timeout(facts.settings()));
    let timed_out = timeout_event.is_some();

    let status = facts.index.at(period.start);
    if !timed_out
        && status.partition.leader == Some(broker)
        && (status.is_unresponsive(broker) || status.is_cut_off_from_cluster(broker))
    {
        return WaitReason::FailedLeader { broker }.into();
    }
    WaitReason::WrongLeader { broker, timed_out }.with_timeout(timeout)
}

/// A send that expires waits for its delivery timeout, however long each attempt or back-off is.
fn has_expired(facts: Facts<'_>, send: SendId) -> bool {
    let mut writes = facts.impact.writes.iter();
    writes.any(|write| write.send == send && write.delivery == Delivery::TimedOut)
}

/// Tells a retry's back-off from any other time that a batch waited in the producer.
fn conclude_producer_queue(facts: Facts<'_>, period: &WaitPeriod) -> WaitCause {
    let settings = facts.settings();
    // The back-off that ends with the period may have begun before it.
    let since = period.starting_earlier_by(settings.retry_backoff.max(settings.retry_backoff_max));
    let retry = facts.events_during(&since).iter().rev().find_map(|event| {
        let EventKind::ProduceAnswered {
            send, retry: true, ..
        } = event.kind
        else {
            return None;
        };
        let backoff = event.cause.millis(Quantity::Backoff)?;
        (Some(event.at.plus(backoff)) == period.end).then_some((send, backoff))
    });
    let Some((send, backoff)) = retry else {
        return WaitReason::ProducerQueue.into();
    };

    if has_expired(facts, send) {
        return WaitReason::RetryBackoff.into();
    }

    let timeout = if backoff == settings.retry_backoff_max && backoff != settings.retry_backoff {
        Timeout::new("retry.backoff.max.ms", backoff)
    } else {
        Timeout::new("retry.backoff.ms", settings.retry_backoff)
    };
    WaitReason::RetryBackoff.with_timeout(timeout)
}

/// Whether the broker held a fetch of `client` for its maximum wait, and responded in the second
/// half of the period.
pub(super) fn has_fetch_wait_expired(facts: Facts<'_>, period: &WaitPeriod, client: Node) -> bool {
    let is_response = |event: &&Event| {
        period.second_half_contains(event.at)
            && matches!(event.kind, EventKind::FetchServed { by, .. } if by == client)
    };
    let mut responses = facts.events_during(period).iter().filter(is_response);
    responses.any(|response| fetch_deadline(facts, response, client) == Some(response.at))
}

/// When the fetch that `response` answers would have expired. `None` if it was answered at once.
fn fetch_deadline(facts: Facts<'_>, response: &Event, client: Node) -> Option<Millis> {
    for event in facts.run.events[..response.id.0 as usize].iter().rev() {
        match event.kind {
            EventKind::FetchParked { by, until, .. } if by == client => return Some(until),
            EventKind::FetchServed { by, .. } if by == client => return None,
            _ => {}
        }
    }
    None
}
