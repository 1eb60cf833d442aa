//! Finds the times in which a client's request lay unanswered at a leader that was then replaced.
//! Nothing that the rest of the cluster does meanwhile gets that client served.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::message::Node;

use super::WaitReason;
use crate::facts::{Facts, LONG_WAIT, NOTICEABLE};
use crate::interval::{Interval, merge_preferring_first, within};
use crate::outages::{Service, sending_to_unresponsive_broker};
use crate::waits::WaitPeriod;

/// A request that outlasted the term of the leader that it was sent to.
pub struct StuckRequest {
    wait: WaitPeriod,
    term_end: Millis,
}

/// The stuck requests of a wait with these `periods`.
pub fn stuck_requests(
    facts: Facts<'_>,
    service: Service,
    periods: &[WaitPeriod],
) -> Vec<StuckRequest> {
    periods
        .iter()
        .filter_map(|absence| request_outlasting(facts, service, absence))
        .collect()
}

impl StuckRequest {
    /// Takes over the `periods` up to the last time that another broker led during the request. An
    /// earlier election would not have freed the client.
    pub fn absorb(&self, facts: Facts<'_>, periods: Vec<WaitPeriod>) -> Vec<WaitPeriod> {
        let StuckRequest { wait, term_end } = self;
        let end = wait.end_or_forever();
        let Some(last) = periods.iter().find(|it| end <= it.end_or_forever()) else {
            return periods;
        };
        // Followers held the new leader's HW from its election until well after the request.
        if matches!(last.by, WaitReason::Followers { .. })
            && last.start.since(*term_end) < NOTICEABLE
            && last.period().contains(end.plus(LONG_WAIT))
        {
            return periods;
        }

        let successors = facts.index.spans(|status| {
            let leader = status.partition.leader?;
            (Some(leader) != wait.by.broker_awaited_by_client()).then(|| wait.by.clone())
        });
        let Some(mut stuck) = within(&successors, wait.period()).pop() else {
            return periods;
        };
        stuck.start = wait.start;
        merge_preferring_first(vec![stuck], &periods)
    }
}

/// The client's wait for a request that it sent when the leader's `absence` began, if the
/// end of that leader's term did not end it.
fn request_outlasting(
    facts: Facts<'_>,
    service: Service,
    absence: &WaitPeriod,
) -> Option<StuckRequest> {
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
        let mut periods = sending_to_unresponsive_broker(facts).into_iter();
        let period = periods.find(|it| it.start == term_end && it.length() >= NOTICEABLE)?;
        let wait = WaitPeriod {
            start: absence.start,
            ..period.with(WaitReason::ProducerAtUnresponsiveBroker(broker))
        };
        return Some(StuckRequest { wait, term_end });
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
    let wait = WaitPeriod {
        start: absence.start,
        end: request.end,
        by,
    };
    outlasts.then_some(StuckRequest { wait, term_end })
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
            Some(Interval {
                start: event.at,
                end: Some(end),
                by: to,
            })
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
    Some(Interval {
        start: request.sent_at,
        end: response.into_iter().chain(closed.map(|it| it.at)).min(),
        by: broker,
    })
}
