//! Finds the times in which a client goes on using a fenced or replaced leader. While that broker
//! serves it, the application notices no outage, even if the partition has no leader. That lasts
//! until the client gets newer metadata.
//!
//! A term, in this module, is a period in which the client can reach such a stale leader.

use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::context::Context;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::settings::{Acks, ProducerMetadata};
use highwater_core::sim::impact::Blocker;
use highwater_core::sim::{RecordVerdict, Recovery};

use super::Service;
use crate::facts::{Facts, NOTICEABLE};
use crate::index::ReplicaRole;
use crate::interval::{Interval, remove_overlaps};

/// Tells whether a record that was sent during a term was served. `None` if the record does not
/// count.
type IsServed<'a> = &'a dyn Fn(&RecordVerdict, &Interval) -> Option<bool>;

/// The times in which a stale leader completed sends at once, or would have.
pub fn serving_writes(facts: Facts<'_>) -> Vec<Interval> {
    let waits_for_isr = facts.uses_acks_all();
    serving(facts, Service::Writes, &|record, _| {
        let done = match facts.acks(record)? {
            Acks::All => record.acknowledged,
            // A send with weaker `acks` does not show whether `acks=all` sends are served.
            _ if waits_for_isr => return None,
            Acks::None => record.appended.first().map(|append| append.since),
            Acks::Leader => record.acknowledged,
        };
        Some(done.is_some_and(|done| done.at.since(record.sent.at) <= max_response_time(facts)))
    })
}

/// The times in which the consumer received the records that a stale leader took, or would have.
pub fn serving_reads(facts: Facts<'_>) -> Vec<Interval> {
    let received = facts.received_records();
    serving(facts, Service::Reads, &|record, term| {
        // A send that no broker took says nothing about the consumer.
        let first = record.appended.first()?;
        // A record that only a retry to another leader made readable was not served by this one.
        let has_moved = record.appended.iter().any(|append| {
            append.broker != first.broker
                && record
                    .visible
                    .is_some_and(|since| append.since.at <= since.at)
        });
        if has_moved || received.binary_search(&record.record).is_err() {
            return Some(false);
        }

        let read = record.visible.and_then(|it| facts.index.next_read(it.at));
        // Any read during the term counts, and so does one that arrives just after its end.
        Some(read.is_some_and(|at| at.since(term.end_or_forever()) <= max_response_time(facts)))
    })
}

/// The times in which the producer sends to a former leader in vain, and nothing makes it look for
/// the new one: it has `acks=0` and the broker is silent, or the broker [rejects](rejects_as_stale_leader)
/// each send at once.
pub fn stuck_at_former_leader(facts: Facts<'_>) -> Vec<Interval> {
    let mut intervals = Vec::new();
    for broker in facts.run.scenario.all_replicas() {
        let mut periods;
        if facts.expects_no_acks() {
            periods = facts.index.spans(|status| {
                (status.is_unresponsive_for(Node::Producer, broker)
                    && status.partition.leader != Some(broker))
                .then_some(Blocker::WrongLeader(broker))
            });
        } else {
            periods = terms(facts, Service::Writes, broker);
            periods.retain(|it| {
                it.length() >= NOTICEABLE && rejects_as_stale_leader(facts, broker, it.start)
            });
        }
        for period in periods {
            intervals.extend(while_cached(facts, Service::Writes, broker, period));
        }
    }
    remove_overlaps(intervals)
}

/// Whether `broker` is a stale leader that rejects `acks=all` sends, because its ISR is too small.
pub fn rejects_as_stale_leader(facts: Facts<'_>, broker: BrokerId, at: Millis) -> bool {
    let status = facts.index.at(at);
    if status.role_of(broker) != ReplicaRole::StaleLeader
        || status.is_unresponsive_for(Node::Producer, broker)
        || !facts.uses_acks_all()
    {
        return false;
    }

    let context = Context {
        settings: facts.settings(),
        now: at,
    };
    let state = facts.state_at(at);
    state.cluster().broker(broker).is_some_and(|broker| {
        let min = broker.effective_min_isr(&context) as usize;
        broker
            .leader()
            .is_some_and(|it| it.committed_isr.len() < min)
    })
}

/// The stale leader that the client uses when the run ends, if its next metadata refresh leaves it
/// without service for good.
pub fn last_leader_before_outage(facts: Facts<'_>, service: Service) -> Option<BrokerId> {
    let cluster = facts.final_cluster();
    let broker = cached_leader(cluster, service)?;
    let refreshed = match service {
        Service::Writes => cluster.producer_lookup(),
        Service::Reads => cluster.lookup(Some(broker)),
    };

    let will_leave = facts.index.last().role_of(broker) == ReplicaRole::StaleLeader
        && refreshed.leader != Some(broker);
    (will_leave && service.recovery(facts) == Recovery::NeedsRepair).then_some(broker)
}

/// Whether a send after the run would go to a stale leader that still makes its records readable.
pub fn next_record_bypasses_leader(facts: Facts<'_>) -> bool {
    let target = cached_leader(facts.final_cluster(), Service::Writes).map(Blocker::WrongLeader);
    let lasting = serving_reads(facts).pop().filter(|it| it.end.is_none());
    lasting.is_some_and(|term| Some(term.by) == target)
}

/// The longest time in which a response counts as immediate.
fn max_response_time(facts: Facts<'_>) -> Millis {
    let latency = facts.settings().link_latency;
    NOTICEABLE.plus(latency).plus(latency)
}

fn serving(facts: Facts<'_>, service: Service, is_served: IsServed<'_>) -> Vec<Interval> {
    let mut served = Vec::new();
    for broker in facts.run.scenario.all_replicas() {
        for term in terms(facts, service, broker) {
            served.extend(served_parts(facts, service, broker, &term, is_served));
        }
    }
    remove_overlaps(served)
}

/// The periods in which `broker` acts as leader although it no longer is, and the client can reach
/// it.
fn terms(facts: Facts<'_>, service: Service, broker: BrokerId) -> Vec<Interval> {
    facts.index.spans(|status| {
        let is_reachable =
            !status.is_unresponsive(broker) && !status.is_link_blocked(service.client(), broker);
        (is_reachable && status.role_of(broker) == ReplicaRole::StaleLeader)
            .then_some(Blocker::WrongLeader(broker))
    })
}

/// The parts of `term` in which `broker` serves the client. Service lasts from a send that succeeds
/// until one fails, or until the client drops the broker.
fn served_parts(
    facts: Facts<'_>,
    service: Service,
    broker: BrokerId,
    term: &Interval,
    is_served: IsServed<'_>,
) -> Vec<Interval> {
    // The time of each send in the term, and whether this broker served it.
    let mut sends: Vec<(Millis, bool)> = Vec::new();
    for record in &facts.verdict.records {
        if term.period().contains(record.sent.at)
            && let Some(is_served) = is_served(record, term)
        {
            let is_own = record.appended.iter().any(|append| append.broker == broker);
            sends.push((record.sent.at, is_served && is_own));
        }
    }

    // Walk from send to send. The time between two served sends counts whole. Before an unserved
    // send, or the term's end, it counts only while the client has the broker cached.
    let mut parts = Vec::new();
    let mut from = term.start;
    let mut was_served =
        matches!(sends.first(), Some((_, true))) || would_serve(facts, service, broker, term);
    for (to, is_served) in sends.into_iter().chain([(term.end_or_forever(), false)]) {
        if was_served && let Some(part) = term.clipped(from, to) {
            if is_served {
                parts.push(part);
            } else {
                parts.extend(while_cached(facts, service, broker, part));
            }
        }
        from = to;
        was_served = is_served;
    }
    parts
}

/// Whether `broker` can serve the client without any follower when `term` begins. The moment that
/// every leader needs to learn of its successor does not count.
fn would_serve(facts: Facts<'_>, service: Service, broker: BrokerId, term: &Interval) -> bool {
    if term.length() < NOTICEABLE {
        return false;
    }
    if service == Service::Writes && !facts.uses_acks_all() {
        return true;
    }

    let context = Context {
        settings: facts.settings(),
        now: term.start,
    };
    let state = facts.state_at(term.start);
    state.cluster().broker(broker).is_some_and(|broker| {
        let is_whole_isr = broker
            .leader()
            .is_some_and(|leader| leader.maximal_isr(&context).len() == 1);
        is_whole_isr && broker.effective_min_isr(&context) <= 1
    })
}

/// Ends `interval` when the client stops taking `broker` for the leader. `None` if it has done so
/// before.
fn while_cached(
    facts: Facts<'_>,
    service: Service,
    broker: BrokerId,
    interval: Interval,
) -> Option<Interval> {
    let is_cached = |at| cached_leader(facts.state_at(at).cluster(), service) == Some(broker);
    let mut cached_at = interval.start;
    let mut dropped_at = interval
        .end_or_forever()
        .since(Millis(1))
        .min(facts.run.end);
    if !is_cached(cached_at) {
        return None;
    }
    if is_cached(dropped_at) {
        return Some(interval);
    }

    // A metadata refresh has no event, so bisect the states.
    while dropped_at.since(cached_at) > Millis(1) {
        let middle = Millis(cached_at.0.midpoint(dropped_at.0));
        if is_cached(middle) {
            cached_at = middle;
        } else {
            dropped_at = middle;
        }
    }
    interval.clipped(interval.start, dropped_at)
}

/// The broker that the client would use without asking for metadata.
fn cached_leader(cluster: &Cluster, service: Service) -> Option<BrokerId> {
    match service {
        Service::Writes if cluster.settings.producer_metadata == ProducerMetadata::Fresh => None,
        Service::Writes => cluster.producer.known_leader,
        Service::Reads => cluster.consumer.asks,
    }
}
