//! A client's timeout that outlasts the election owns the whole wait, because nothing that the rest
//! of the cluster does meanwhile gets that client served.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::message::Node;

use super::{WaitReason, conclude, is_major_part};
use crate::facts::{Facts, LONG_WAIT, NOTICEABLE};
use crate::interval::{Interval, Period, merge_preferring_first, within};
use crate::outages::{Service, stuck_at_former_leader};
use crate::waits::WaitPeriod;

/// Gives a client's own timeout the `periods` during which it was already running.
pub fn extend_client_timeouts(
    facts: Facts<'_>,
    service: Service,
    periods: &[WaitPeriod],
) -> Vec<WaitPeriod> {
    let mut extended = periods.to_vec();
    for (index, next) in periods.iter().enumerate() {
        let mut wait = next.clone();
        for previous in periods[..index].iter().rev() {
            // A moment in between, such as a new leader's wait for its metadata, separates nothing.
            if wait.start.since(previous.end_or_forever()) >= NOTICEABLE {
                break;
            }
            if was_timer_running(facts, previous, &wait) {
                wait.start = previous.start;
                extended = merge_preferring_first(vec![wait.clone()], &extended);
            }
        }
    }

    // The response can still be in transit when the outage ends.
    let end = periods.last().map_or(Millis(0), WaitPeriod::end_or_forever);
    for absence in periods {
        if let Some(request) = request_outlasting(facts, service, absence)
            && request.end_or_forever().since(NOTICEABLE) <= end
            && let Some(request) = request.clipped(request.start, end)
            && let Some(stuck) = while_replaced(facts, &request)
        {
            extended = merge_preferring_first(vec![stuck], &extended);
        }
    }
    extended
}

/// Whether the client's timeout that ended `next` had been running since `previous` began.
fn was_timer_running(facts: Facts<'_>, previous: &WaitPeriod, next: &WaitPeriod) -> bool {
    let is_same_request = match previous.by {
        _ if next.by == WaitReason::NextFetch => true,
        WaitReason::LeaderAway {
            broker,
            dead: false,
        }
        | WaitReason::LeaderCutOff(broker)
        | WaitReason::ClientsCutOff(broker) => {
            // A producer that gave up meanwhile would have found an earlier successor.
            let mut events = facts.events_during(previous).iter();
            let looked_again = matches!(next.by, WaitReason::Connecting(_))
                && events.any(|it| it.cause.rule == Rule::ProducerRequestTimeout);
            next.by.broker_awaited_by_client() == Some(broker) && !looked_again
        }
        _ => false,
    };

    // The timer starts with the next send, which may come a whole second after the fault.
    let total = next.end_or_forever().since(previous.start);
    let covers = |time: Millis| !is_major_part(total.since(time.plus(Millis(1))), total);
    is_same_request
        && conclude(facts, next)
            .timeout
            .is_some_and(|it| covers(it.value))
}

/// The part of a request's `wait` up to the last time that another broker led.
fn while_replaced(facts: Facts<'_>, wait: &WaitPeriod) -> Option<WaitPeriod> {
    let successors = facts.index.spans(|status| {
        let leader = status.partition.leader?;
        (Some(leader) != wait.by.broker_awaited_by_client()).then(|| wait.by.clone())
    });
    let last = within(&successors, wait.period()).pop()?;
    Some(Period::new(wait.start, last.end).with(last.by))
}

/// The client's wait for a request that it sent when the leader's `absence` began, if the
/// end of that leader's term did not end it.
fn request_outlasting(
    facts: Facts<'_>,
    service: Service,
    absence: &WaitPeriod,
) -> Option<WaitPeriod> {
    let (WaitReason::LeaderAway { broker, .. }
    | WaitReason::LeaderCutOff(broker)
    | WaitReason::ClientsCutOff(broker)) = absence.by
    else {
        return None;
    };
    let term_end = absence.end?;
    if facts.partition_at(term_end).leader == Some(broker) {
        return None;
    }

    // An `acks=0` producer has no request that could time out.
    if service == Service::Writes && facts.expects_no_acks() {
        let mut periods = stuck_at_former_leader(facts).into_iter();
        let period = periods.find(|it| it.start == term_end && it.length() >= NOTICEABLE)?;
        let reason = WaitReason::ProducerAtUnresponsiveBroker(broker);
        return Some(Period::new(absence.start, period.end).with(reason));
    }

    let timed_out = false;
    let (request, by) = match service {
        Service::Writes => (
            pending_produce(facts, term_end)?,
            WaitReason::WrongLeader { broker, timed_out },
        ),
        Service::Reads => (
            pending_fetch(facts, term_end)?,
            WaitReason::ConsumerUnanswered { broker, timed_out },
        ),
    };
    let outlasts = request.by == broker
        && request.start.since(absence.start) <= LONG_WAIT
        && request.end?.since(term_end) >= NOTICEABLE;
    outlasts.then_some(Period::new(absence.start, request.end).with(by))
}

/// The request that brings the producer's next result after time `at`, if it had been sent by then.
fn pending_produce(facts: Facts<'_>, at: Millis) -> Option<Interval<BrokerId>> {
    let (earlier, later) = facts.run.events.split_at(facts.events_until(at).len());
    let (end, answered) = later.iter().find_map(|event| match event.kind {
        EventKind::ProduceAnswered { send, attempt, .. } => Some((event.at, (send, attempt))),
        _ => None,
    })?;
    earlier.iter().rev().find_map(|event| match event.kind {
        EventKind::ProduceSent { send, attempt, to } if (send, attempt) == answered => {
            Some(Period::new(event.at, end).with(to))
        }
        _ => None,
    })
}

/// The consumer's request in flight at time `at`. A response or a closed connection ends it.
fn pending_fetch(facts: Facts<'_>, at: Millis) -> Option<Interval<BrokerId>> {
    let id = facts.state_at(at).cluster().consumer.in_flight?;
    let mut messages = facts.run.messages.iter();
    let request = messages.find(|it| it.id == id)?;
    let Node::Broker(broker) = request.message.to else {
        return None;
    };

    let response = messages
        .filter(|it| it.message.to == Node::Consumer)
        .find_map(|it| it.arrived_at);
    let mut later = facts.run.events[request.sent_event.0 as usize..].iter();
    let client = Node::Consumer;
    let closed = later.find(|it| it.kind == EventKind::ClientDisconnected { client, broker });
    let end = response.into_iter().chain(closed.map(|it| it.at)).min();
    Some(Period::new(request.sent_at, end).with(broker))
}

#[cfg(test)]
mod tests {
    use crate::test_runs::assert_causes;

    #[test]
    fn only_a_request_that_outlasts_the_election_owns_the_wait() {
        assert_causes(&[
            ("", "at 5s freeze 1", "WrongLeader (request.timeout.ms)"),
            ("", "at 5s isolate 1", "WrongLeader (request.timeout.ms)"),
            ("", "at 5s freeze 1 / at 25s thaw 1", "FailedLeader"),
            ("", "at 5s freeze 1 / at 9s thaw 1", "LeaderAway"),
            (
                "",
                "at 5s kill 1",
                "LeaderSession (broker.session.timeout.ms)",
            ),
        ]);
    }
}
