//! Explains the time that the producer and the consumer lose to their own links, timeouts and
//! back-off.

use highwater_core::kafka::cause::{Quantity, Rule};
use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, Millis, SendId};
use highwater_core::kafka::message::Node;
use highwater_core::scenario::Action;
use highwater_core::sim::impact::Delivery;

use super::{WaitReason, followers, refine};
use crate::facts::{Facts, LONG_WAIT};
use crate::interval::Interval;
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
        None => WaitReason::ConsumerUnanswered { broker },
    }
}

/// The parts of `waits` in which the consumer's epoch is ahead.
pub fn epoch_ahead_periods(facts: Facts<'_>, waits: &[Interval]) -> Vec<WaitPeriod> {
    if !restarts_consumer(facts) {
        return Vec::new();
    }
    refine(facts, waits.to_vec(), |facts, _, at| {
        is_consumer_epoch_ahead(facts, at).then_some(WaitReason::ConsumerEpochAhead)
    })
}

/// Whether the consumer ignores the metadata as older than the epoch of its position, and so sends
/// nothing.
fn is_consumer_epoch_ahead(facts: Facts<'_>, at: Millis) -> bool {
    restarts_consumer(facts)
        && facts.state_at(at).cluster().consumer.position_epoch
            > Some(facts.partition_at(at).leader_epoch)
}

/// Only this step can put the consumer's epoch ahead, so other runs need no replay to find out.
fn restarts_consumer(facts: Facts<'_>) -> bool {
    let mut steps = facts.run.scenario.steps.iter();
    steps.any(|step| matches!(step.action, Action::RestartConsumer { .. }))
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

/// The reason for a record that the consumer never receives: it waits for the replica that the
/// consumer was sent to.
pub fn unreceived_record_reason(facts: Facts<'_>, period: &WaitPeriod) -> Option<WaitReason> {
    if period.by != WaitReason::NextFetch || period.end.is_some() {
        return None;
    }
    let (broker, _) = last_redirect(facts, facts.run.end)?;
    Some(followers::stale_read_replica_reason(
        facts,
        broker,
        facts.run.end,
    ))
}

/// The client's own timeout, if it ended `period`.
pub fn own_timeout(facts: Facts<'_>, period: &WaitPeriod) -> Option<Timeout> {
    let settings = facts.settings();
    let end = period.end?;
    let last_status = facts.index.at(end);
    let fetch_wait = Timeout::new("fetch.max.wait.ms", settings.consumer_fetch_wait_max);
    let setup_timeout = |client, broker| {
        let gave_up = last_status.is_unresponsive_for(client, broker);
        gave_up.then_some(Timeout::CONNECTION_SETUP_TIMEOUT)
    };

    match period.by {
        WaitReason::WrongLeader { .. } => request_timeout(facts, period),
        WaitReason::ProducerQueue => retry_backoff(facts, period),
        WaitReason::ConsumerUnanswered { .. } => {
            let mut events = final_events(facts, period);
            let timed_out = events.any(|event| event.cause.rule == Rule::ConsumerRequestTimeout);
            timed_out.then(|| Timeout::consumer_request_timeout(settings))
        }
        WaitReason::NextFetch => {
            let has_expired = period.length() > settings.link_latency
                && fetch_wait.can_explain(period)
                && !has_consumer_moved(facts, period)
                && has_fetch_wait_expired(facts, period, Node::Consumer);
            has_expired.then_some(fetch_wait)
        }
        WaitReason::ConsumerFetchWait => Some(fetch_wait),
        WaitReason::Connecting(broker) => setup_timeout(Node::Producer, broker),
        WaitReason::ConsumerConnecting(broker) => setup_timeout(Node::Consumer, broker),
        // No request of these producers times out, so they stay until their periodic metadata refresh,
        // which falls on multiples of `metadata.max.age.ms`.
        WaitReason::ProducerAtUnresponsiveBroker(_) | WaitReason::ProducerAtStaleLeader(_) => {
            let refresh = Timeout::METADATA_MAX_AGE;
            end.0.is_multiple_of(refresh.value.0).then_some(refresh)
        }
        // Until the broker learns that it was replaced, only the consumer's periodic metadata
        // refresh can end the wait.
        WaitReason::ConsumerAtStaleLeader(broker) => {
            let is_unaware = last_status.replaced.contains(broker);
            let has_left = || facts.state_at(end).cluster().consumer.asks != Some(broker);
            (is_unaware && has_left()).then_some(Timeout::METADATA_MAX_AGE)
        }
        _ => None,
    }
}

/// The events of the last second of `period`, the latest first.
pub(super) fn final_events<'a>(
    facts: Facts<'a>,
    period: &WaitPeriod,
) -> impl Iterator<Item = &'a Event> + Clone {
    let since = period.end_or_forever().since(LONG_WAIT).max(period.start);
    let events = facts.events_during(period).iter().rev();
    events.take_while(move |event| event.at > since)
}

/// A consumer that had to move to a record would not have got it from a shorter fetch.
fn has_consumer_moved(facts: Facts<'_>, period: &WaitPeriod) -> bool {
    let mut events = facts.events_during(period).iter();
    events.any(|event| matches!(event.kind, EventKind::ConsumerMoved { .. }))
}

/// `request.timeout.ms`, if it ended `period`. A script's produce step can have a timeout of its own.
fn request_timeout(facts: Facts<'_>, period: &WaitPeriod) -> Option<Timeout> {
    let timeout = Timeout::request_timeout(facts.settings());
    let timed_out = |event: &Event| match (&event.kind, event.cause.rule) {
        (EventKind::ProduceAnswered { send, .. }, Rule::ProducerRequestTimeout) => Some(*send),
        _ => None,
    };

    // One timeout fails every request on its connection.
    let mut sends = final_events(facts, period).filter_map(timed_out).peekable();
    sends.peek()?;
    sends
        .all(|send| facts.call(send).timeout == timeout.value)
        .then_some(timeout)
}

/// A send that expires waits for its delivery timeout, however long each attempt or back-off is.
fn has_expired(facts: Facts<'_>, send: SendId) -> bool {
    let mut writes = facts.impact.writes.iter();
    writes.any(|write| write.send == send && write.delivery == Delivery::TimedOut)
}

/// The back-off of a retry, if it ended a `period` in the producer's queue.
fn retry_backoff(facts: Facts<'_>, period: &WaitPeriod) -> Option<Timeout> {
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
    let (_, backoff) = retry.filter(|(send, _)| !has_expired(facts, *send))?;

    let timeout = if backoff == settings.retry_backoff_max && backoff != settings.retry_backoff {
        Timeout::new("retry.backoff.max.ms", backoff)
    } else {
        Timeout::new("retry.backoff.ms", settings.retry_backoff)
    };
    Some(timeout)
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
