//! Explains outages of reads, and the time that the producer and the consumer lose to their own
//! timeouts and back-off.

use highwater_core::kafka::cause::{Quantity, Rule};
use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, Millis, SendId};
use highwater_core::kafka::message::Node;
use highwater_core::sim::impact::{Blocker, Delivery};

use super::{WaitCause, WaitReason, explain};
use crate::facts::Facts;
use crate::interval::Interval;
use crate::timeout::Timeout;

pub fn explain_send_to_former_leader(
    facts: Facts<'_>,
    interval: &Interval,
    broker: BrokerId,
) -> WaitCause {
    let mut events = facts.events_during(interval).iter();
    let timeout_event = events.rfind(|event| event.cause.rule == Rule::ProducerRequestTimeout);
    let is_unresponsive_at = |at| {
        facts
            .index
            .at(at)
            .is_unresponsive_for(Node::Producer, broker)
    };
    // An `acks=0` producer awaits no response, so it stays with an unresponsive broker until its
    // periodic metadata refresh, which falls on multiples of `metadata.max.age.ms`.
    if timeout_event.is_none() && facts.expects_no_acks() && is_unresponsive_at(interval.middle()) {
        let ends_at_refresh = interval
            .end
            .is_none_or(|end| end.0.is_multiple_of(Timeout::METADATA_MAX_AGE.value.0));
        return WaitReason::ProducerAtUnresponsiveBroker(broker)
            .with_timeout(ends_at_refresh.then_some(Timeout::METADATA_MAX_AGE));
    }

    // Blame `request.timeout.ms` only if the request used that value, because a script's produce
    // step can override it.
    let setting = facts.settings().request_timeout;
    let uses_setting = |event: &&Event| {
        matches!(event.kind, EventKind::ProduceAnswered { send, .. }
            if facts.calls()[send.0 as usize].timeout == setting && !has_expired(facts, send))
    };
    let timeout = timeout_event
        .filter(uses_setting)
        .map(|_| Timeout::new("request.timeout.ms", setting));
    let timed_out = timeout_event.is_some();
    WaitReason::WrongLeader { broker, timed_out }.with_timeout(timeout)
}

/// A send that expires waits for its delivery timeout, however long each attempt or back-off is.
fn has_expired(facts: Facts<'_>, send: SendId) -> bool {
    let mut writes = facts.impact.writes.iter();
    writes.any(|write| write.send == send && write.delivery == Delivery::TimedOut)
}

/// Explains an interval in which a batch waited in the producer although the partition had a
/// leader.
pub fn explain_producer_queue(facts: Facts<'_>, interval: &Interval) -> WaitCause {
    let settings = facts.settings();
    // The back-off that ends with the interval may have begun before it.
    let since =
        interval.starting_earlier_by(settings.retry_backoff.max(settings.retry_backoff_max));
    let retry = facts.events_during(&since).iter().rev().find_map(|event| {
        let EventKind::ProduceAnswered {
            send, retry: true, ..
        } = event.kind
        else {
            return None;
        };
        let backoff = event.cause.millis(Quantity::Backoff)?;
        (Some(event.at.plus(backoff)) == interval.end).then_some((send, backoff))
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

/// Explains an interval in which reads were stopped: either the partition had no leader, or the
/// consumer did not fetch from the leader.
pub fn explain_read_outage(facts: Facts<'_>, interval: &Interval) -> Option<WaitCause> {
    match interval.by {
        Blocker::Unreachable(broker) => Some(explain_missing_response(facts, interval, broker)),
        Blocker::WrongLeader(broker) => {
            // Until the broker learns that it was replaced, only the consumer's periodic metadata
            // refresh can end the wait.
            let ends_at_refresh = interval
                .end
                .is_none_or(|end| facts.index.at(end).replaced.contains(broker));
            let timeout = ends_at_refresh.then_some(Timeout::METADATA_MAX_AGE);
            Some(WaitReason::ConsumerAtStaleLeader(broker).with_timeout(timeout))
        }
        _ => explain(facts, interval),
    }
}

/// Explains an interval in which the consumer got nothing after its last request to `broker`.
fn explain_missing_response(facts: Facts<'_>, interval: &Interval, broker: BrokerId) -> WaitCause {
    let events = facts.events_during(interval);
    if let Some(exception) = events.iter().rev().find_map(consumer_exception) {
        return exception.into();
    }

    let status = facts.index.at(interval.middle());
    if let Some(leader) = status.partition.leader
        && status.is_link_blocked(Node::Consumer, leader)
    {
        return WaitReason::ConsumerCutOff(leader).into();
    }

    let state = facts.state_at(interval.middle().min(facts.run.end));
    let consumer = &state.cluster().consumer;
    // The consumer ignores metadata older than the epoch of its position, so it sends nothing.
    if consumer.in_flight.is_none() && consumer.position_epoch > Some(status.partition.leader_epoch)
    {
        return WaitReason::ConsumerEpochAhead.into();
    }
    if let Some(broker) = consumer.connecting_to() {
        return WaitReason::ConsumerConnecting(broker)
            .with_timeout(Timeout::CONNECTION_SETUP_TIMEOUT);
    }

    let timed_out = events
        .iter()
        .any(|event| event.cause.rule == Rule::ConsumerRequestTimeout);
    let setting = facts.settings().consumer_request_timeout;
    let timeout = (timed_out || interval.end.is_none())
        .then(|| Timeout::new("consumer.request.timeout.ms", setting));
    WaitReason::ConsumerUnanswered { broker, timed_out }.with_timeout(timeout)
}

fn consumer_exception(event: &Event) -> Option<WaitReason> {
    let EventKind::ConsumerStopped {
        position,
        truncated,
    } = event.kind
    else {
        return None;
    };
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

/// Explains why a readable record reached the consumer late, if the broker held the fetch for all
/// of `fetch.max.wait.ms`.
pub fn explain_consumer_fetch_wait(facts: Facts<'_>, interval: &Interval) -> Option<WaitCause> {
    let timeout = fetch_wait_timeout(facts);
    (timeout.can_explain(interval) && has_fetch_wait_expired(facts, interval, Node::Consumer))
        .then(|| WaitReason::ConsumerFetchWait.with_timeout(timeout))
}

pub(super) fn fetch_wait_timeout(facts: Facts<'_>) -> Timeout {
    Timeout::new(
        "fetch.max.wait.ms",
        facts.settings().consumer_fetch_wait_max,
    )
}

/// Whether the broker held a fetch of `client` for its maximum wait, and responded in the second
/// half of the interval.
pub(super) fn has_fetch_wait_expired(facts: Facts<'_>, interval: &Interval, client: Node) -> bool {
    let is_response = |event: &&Event| {
        interval.second_half_contains(event.at)
            && matches!(event.kind, EventKind::FetchServed { by, .. } if by == client)
    };
    let mut responses = facts.events_during(interval).iter().filter(is_response);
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
