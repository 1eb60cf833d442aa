//! The labels on the cards of the producer and the consumer.

use std::ops::Range;

use highwater_core::kafka::message::Node;
use highwater_i18n::{Arg, Text, say};
use highwater_summary::SendFailure;

use crate::cluster::labels::{Label, MASKED, Tone, records};
use crate::cluster::{ClusterSnapshot, Records, SendState, Sent};
use crate::part::{FigurePart, Mask, Parts};

/// The producer's status. `detail` can add words to the label of a send, such as the name of its
/// error.
pub fn send_labels(
    text: &Text,
    snapshot: &ClusterSnapshot,
    parts: Parts,
    detail: &dyn Fn(&Sent) -> Option<String>,
) -> Vec<Label> {
    if parts.masks(Mask::Producer) {
        return vec![Tone::Quiet.label(MASKED)];
    }

    let mut labels = Vec::new();
    if parts.tree {
        let acks = Arg::from(&snapshot.acks).write(text);
        labels.push(Tone::Info.label(format!("acks={acks}")).term("acks"));
        // The tree has arrows only to the leader.
        let link = snapshot
            .links
            .iter()
            .find(|link| link.from == Node::Producer);
        if let Some(Node::Broker(broker)) = link.map(|link| link.to)
            && snapshot.partition.leader != Some(broker)
        {
            labels.push(Tone::Warning.label(say!(text, ClusterWritesTo, broker)));
        }
    }

    if snapshot.has_earlier_sends {
        labels.push(Tone::Quiet.label("…"));
    }
    let is_lost = |sent: &Sent| {
        let Records { first, count, .. } = sent.records;
        let facts = snapshot.record_facts().zip(first);
        facts.is_some_and(|(facts, first)| facts.are_lost(first..first + count))
    };
    let can_merge = |a: &Sent, b: &Sent| {
        continues_in_same_state(a, b) && detail(a) == detail(b) && is_lost(a) == is_lost(b)
    };
    for group in snapshot.sends.chunk_by(can_merge) {
        let count = group.iter().map(|sent| sent.records.count).sum();
        let range = Records {
            count,
            ..group[0].records
        };
        // The row's label on the stage says what became of lost records.
        let mut label = if is_lost(&group[0]) {
            Tone::Bad.label(format!("✕ {}", records(text, &[range])))
        } else {
            send_label(text, range, group[0].state)
        };
        if let Some(detail) = detail(&group[0]) {
            let state = label.text.trim_end_matches('…').to_owned();
            label.text = say!(text, TimelineDetail, a = state, b = detail);
        }
        labels.push(label);
    }

    if snapshot.in_transaction {
        let words = say!(text, ClusterInTransaction);
        labels.push(Tone::Quiet.label(words).term("lso"));
    }
    if labels.is_empty() {
        labels.push(Tone::Quiet.label(say!(text, ClusterNothingSent)));
    }
    labels
}

/// Whether `next` has the records just after those of `sent`, and the same result.
fn continues_in_same_state(sent: &Sent, next: &Sent) -> bool {
    let is_acked = |sent: &Sent| matches!(sent.state, SendState::Acknowledged(_));
    let is_same_state = sent.state == next.state || (is_acked(sent) && is_acked(next));
    is_same_state
        && sent.records.first.map(|first| first + sent.records.count) == next.records.first
}

fn send_label(text: &Text, range: Records, state: SendState) -> Label {
    let records = records(text, &[range]);
    match state {
        SendState::Waiting => Tone::Quiet.label(say!(text, ClusterWaiting, records)),
        SendState::Retrying => Tone::Warning.label(say!(text, ClusterRetrying, records)),
        SendState::Acknowledged(_) => Tone::Good.label(format!("✓ {records}")).term("acks"),
        SendState::Missing => Tone::Bad.label(say!(text, ClusterMissing, records)),
        SendState::Unconfirmed => Tone::Quiet
            .label(say!(text, ClusterUnconfirmed, records))
            .term("acks"),
        SendState::Failed(failure) => Tone::Warning.label(match failure {
            SendFailure::NotDelivered => say!(text, TimelineNotDelivered, records),
            SendFailure::Rejected => say!(text, TimelineRejected, records),
            SendFailure::Unknown => say!(text, TimelineUnknown, records),
        }),
    }
}

/// The consumer's reads end at its broker's HW, so they are also hidden whenever that HW is.
pub(super) fn is_consumer_masked(snapshot: &ClusterSnapshot, parts: Parts) -> bool {
    let source = snapshot
        .consumer
        .source
        .and_then(|id| snapshot.replica(Node::Broker(id)));
    parts.masks(Mask::Consumer) || source.is_some_and(|source| source.is_hw_masked(parts))
}

pub(super) fn consumer_status_labels(
    text: &Text,
    snapshot: &ClusterSnapshot,
    parts: Parts,
) -> Vec<Label> {
    let consumer = &snapshot.consumer;
    // A figure without record names shows the offsets that can be read, not the records that were.
    let [read, hidden] = if parts.has(FigurePart::Names) {
        [&consumer.read, &consumer.hidden]
            .map(|list| (!list.is_empty()).then(|| records(text, list)))
    } else {
        consumer.offsets.clone().map(|Range { start: from, end }| {
            (from < end).then(|| say!(text, TimelineOffsets, offsets = Arg::Offsets { from, end }))
        })
    };

    let mut labels = Vec::new();
    if let Some(records) = read {
        labels.push(Tone::Info.label(if parts.has(FigurePart::Names) {
            say!(text, ClusterRead, records)
        } else {
            say!(text, ClusterCanRead, records)
        }));
    }
    if let Some(records) = hidden
        && parts.has(FigurePart::Hw)
    {
        // The records of a replaced leader may be lost, so "not yet" would promise too much.
        let leader = snapshot.partition.leader;
        let replaced = consumer.source.filter(|id| {
            let source = snapshot.replica(Node::Broker(*id));
            leader.is_some_and(|leader| leader != *id)
                && source.is_some_and(|it| it.leading.is_some())
        });
        labels.push(Tone::Quiet.label(match replaced {
            Some(broker) => say!(text, ClusterPollsReplacedLeader, broker),
            None => say!(text, ClusterHidden, records),
        }));
    }
    if labels.is_empty() && consumer.read.is_empty() {
        labels.push(Tone::Quiet.label(say!(text, ClusterNothingRead)));
    }
    labels
}
