//! Finds the times in which a fenced or replaced leader went on serving a client. The partition may have no leader then, but
//! the application notices no stop.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::RecordVerdict;
use highwater_core::sim::impact::Blocker;

use crate::facts::{Facts, NOTICEABLE};
use crate::index::ReplicaRole;
use crate::interval::{Interval, remove_overlaps};

/// The times in which a deposed leader completed sends at once.
pub fn serving_writes(facts: Facts<'_>) -> Vec<Interval> {
    let waits_for_isr = facts.uses_acks_all();
    serving(facts, Node::Producer, &|record, term| {
        let done = match facts.acks(record)? {
            Acks::All => record.acknowledged,
            _ if waits_for_isr => return None,
            // Neither an ack nor a commit shows that writes still work when the run ends.
            Acks::None if term.end.is_none() && record.committed.is_none() => None,
            Acks::None => record.appended.first().map(|append| append.since),
            Acks::Leader => record.acknowledged,
        };
        Some(done.is_some_and(|done| done.at.since(record.sent.at) <= prompt_response(facts)))
    })
}

/// The times in which the consumer received the records that a deposed leader took.
pub fn serving_reads(facts: Facts<'_>) -> Vec<Interval> {
    let mut received = Vec::from_iter(facts.final_cluster().consumer.received());
    received.sort();
    let reads = &facts.index.read_times;
    serving(facts, Node::Consumer, &|record, term| {
        let visible = record
            .visible
            .filter(|_| received.binary_search(&record.record).is_ok());
        let read = visible.and_then(|since| reads.get(reads.partition_point(|at| *at < since.at)));
        Some(read.is_some_and(|at| at.since(term.end_or_forever()) <= prompt_response(facts)))
    })
}

/// The longest time in which a response counts as immediate.
fn prompt_response(facts: Facts<'_>) -> Millis {
    let latency = facts.settings().link_latency;
    NOTICEABLE.plus(latency).plus(latency)
}

/// Judges each moment of a deposed leader's term by the latest send, and the time before the first send by that one. A term
/// without a send serves nobody. `is_served` returns `None` for a record that does not count.
fn serving(
    facts: Facts<'_>,
    client: Node,
    is_served: &dyn Fn(&RecordVerdict, &Interval) -> Option<bool>,
) -> Vec<Interval> {
    let (records, mut served) = (&facts.verdict.records, Vec::new());
    for broker in facts.run.scenario.all_replicas() {
        for term in terms(facts, client, broker) {
            let sent = (records.iter()).filter(|record| term.period().contains(record.sent.at));
            let mut sent = sent
                .filter_map(|record| Some((record, is_served(record, &term)?)))
                .peekable();
            let mut from = term.start;
            while let Some((record, is_served)) = sent.next() {
                let to = sent
                    .peek()
                    .map_or(term.end_or_forever(), |(next, _)| next.sent.at);
                if is_served && record.appended.iter().any(|append| append.broker == broker) {
                    served.extend(term.clipped(from, to));
                }
                from = to;
            }
        }
    }
    remove_overlaps(served)
}

/// The periods in which `broker` acts as leader although it no longer is, and `client` can reach it.
fn terms(facts: Facts<'_>, client: Node, broker: BrokerId) -> Vec<Interval> {
    facts.blocked_intervals(&|status| {
        let is_reachable =
            !status.is_unresponsive(broker) && !status.is_link_blocked(client, broker);
        (is_reachable && status.role_of(broker) == ReplicaRole::Deposed)
            .then_some(Blocker::WrongLeader(broker))
    })
}
