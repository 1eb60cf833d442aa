//! The labels for a node's roles and current state.

use std::mem::discriminant;
use std::ops::Range;

use highwater_core::kafka::broker::Process;
use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::message::Node;
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::Voter;
use highwater_i18n::arg::broker_list;
use highwater_i18n::{Arg, Text, say};

use super::{Label, Tone, broker_set, isr, name, records};
use crate::cluster::{ClusterSnapshot, Parts, Records, Replica, SendState, Sent, Zone};

/// The labels next to a name: the roles that the controller gives a broker, or the consumer's isolation level.
pub fn roles(text: &Text, snapshot: &ClusterSnapshot, node: Node, parts: Parts) -> Vec<Label> {
    let Node::Broker(id) = node else {
        let reads_committed = node == Node::Consumer && snapshot.reads_committed;
        return Vec::from_iter(
            reads_committed.then(|| Tone::Warning.label("read_committed").term("lso")),
        );
    };
    let partition = &snapshot.partition;
    let mut labels = Vec::new();
    if parts.followers && partition.leader == Some(id) {
        labels.push(Tone::Strong.label(say!(text, ClusterLeader)).term("leader"));
    } else if snapshot
        .replica(node)
        .is_some_and(|replica| replica.follows)
    {
        labels.push(
            Tone::Quiet
                .label(say!(text, ClusterFollower))
                .term("follower"),
        );
    }
    if parts.controller && partition.elr.contains(id) {
        labels.push(Tone::Warning.label("ELR").term("elr"));
    } else if parts.isr && partition.isr.contains(id) {
        labels.push(Tone::Info.label("ISR").term("isr"));
    }
    if parts.controller && snapshot.zones.is_voter(id) {
        labels.push(voter(
            text,
            true,
            snapshot.zones.active == Some(Voter::Broker(id)),
        ));
    }
    labels
}

/// The topic's replication factor and min ISR.
pub fn topic(text: &Text, snapshot: &ClusterSnapshot) -> Vec<Label> {
    let replicas = say!(text, ClusterReplicas, n = snapshot.partition.replicas.len());
    let min_isr = say!(text, ClusterMinIsr, n = snapshot.min_isr);
    vec![
        Tone::Info.label(replicas).term("replica"),
        Tone::Info.label(min_isr),
    ]
}

/// One label for each separate controller in a zone.
pub fn zone_voters(text: &Text, zone: &Zone) -> Vec<Label> {
    let label = |(place, works): (usize, &bool)| voter(text, *works, zone.active == Some(place));
    zone.controllers.iter().enumerate().map(label).collect()
}

fn voter(text: &Text, works: bool, is_active: bool) -> Label {
    let label = match (works, is_active) {
        (false, _) => Tone::Bad.label(say!(text, ClusterVoterFailed)),
        (true, true) => Tone::Info.label(say!(text, ClusterVoterActive)),
        (true, false) => Tone::Quiet.label(say!(text, ClusterVoter)),
    };
    label.term("controller")
}

/// Labels for a node's current state, shown at the bottom of its box in the cluster view.
pub fn status(text: &Text, snapshot: &ClusterSnapshot, node: Node, parts: Parts) -> Vec<Label> {
    match node {
        Node::Producer => producer_status(text, snapshot, parts),
        Node::Consumer => consumer_status(text, snapshot, parts),
        Node::Controller => controller_status(text, snapshot, parts),
        Node::Broker(_) => snapshot.replica(node).map_or_else(Vec::new, |replica| {
            broker_status(text, snapshot, replica, parts)
        }),
    }
}

fn producer_status(text: &Text, snapshot: &ClusterSnapshot, parts: Parts) -> Vec<Label> {
    let mut labels = Vec::new();
    if parts.tree {
        let acks = Arg::from(&snapshot.acks).write(text);
        labels.push(Tone::Info.label(format!("acks={acks}")).term("acks"));
    }
    if snapshot.earlier_sends {
        labels.push(Tone::Quiet.label("…"));
    }
    let alike = |a: &Sent, b: &Sent| {
        discriminant(&a.state) == discriminant(&b.state)
            && a.records.first.map(|first| first + a.records.count) == b.records.first
    };
    labels.extend(snapshot.sends.chunk_by(alike).map(|group| {
        let count = group.iter().map(|sent| sent.records.count).sum();
        send(
            text,
            Records {
                count,
                ..group[0].records
            },
            group[0].state,
        )
    }));
    if snapshot.in_transaction {
        labels.push(
            Tone::Warning
                .label(say!(text, ClusterInTransaction))
                .term("lso"),
        );
    }
    if labels.is_empty() {
        labels.push(Tone::Quiet.label(say!(text, ClusterNothingSent)));
    }
    labels
}

fn send(text: &Text, range: Records, state: SendState) -> Label {
    let records = records(text, &[range]);
    match state {
        SendState::Waiting => Tone::Quiet.label(say!(text, ClusterWaiting, records = records)),
        SendState::Retrying => Tone::Warning.label(say!(text, ClusterRetrying, records = records)),
        SendState::Acknowledged(_) => Tone::Good.label(format!("✓ {records}")).term("acks"),
        SendState::Missing => Tone::Bad.label(say!(text, ClusterMissing, records = records)),
        SendState::Unconfirmed => Tone::Quiet
            .label(say!(text, ClusterUnconfirmed, records = records))
            .term("acks"),
        SendState::Failed => Tone::Warning.label(say!(text, ClusterFailed, records = records)),
        SendState::Unknown => Tone::Warning.label(say!(text, ClusterUnknown, records = records)),
    }
}

fn consumer_status(text: &Text, snapshot: &ClusterSnapshot, parts: Parts) -> Vec<Label> {
    let consumer = &snapshot.consumer;
    let [read, hidden] = if parts.names {
        [&consumer.read, &consumer.hidden]
            .map(|list| (!list.is_empty()).then(|| records(text, list)))
    } else {
        consumer.offsets.clone().map(|Range { start: from, end }| {
            (from < end).then(|| say!(text, TimelineOffsets, offsets = Arg::Offsets { from, end }))
        })
    };
    let mut labels = Vec::from_iter(read.map(|records| {
        Tone::Info.label(match parts.names {
            true => say!(text, ClusterRead, records = records),
            false => say!(text, ClusterCanRead, records = records),
        })
    }));
    if let Some(records) = hidden.filter(|_| parts.hw) {
        labels.push(Tone::Quiet.label(say!(text, ClusterHidden, records = records)));
    }
    if labels.is_empty() && consumer.read.is_empty() {
        labels.push(Tone::Quiet.label(say!(text, ClusterNothingRead)));
    }
    labels
}

fn controller_status(text: &Text, snapshot: &ClusterSnapshot, parts: Parts) -> Vec<Label> {
    let partition = &snapshot.partition;
    let mut labels = Vec::new();
    if !snapshot.controller_up {
        labels.push(Tone::Bad.label(say!(text, ClusterDown)));
    }
    let voters = &snapshot.zones.voters;
    let working = voters.iter().filter(|(_, works)| *works).count();
    if !voters.is_empty() {
        let tone = if working == voters.len() {
            Tone::Quiet
        } else {
            Tone::Warning
        };
        labels.push(tone.label(say!(text, ClusterVoters, n = working, max = voters.len())));
    }
    let tone = if partition.leader.is_some() {
        Tone::Quiet
    } else {
        Tone::Bad
    };
    labels.push(tone.label(leader(text, partition.leader)).term("leader"));
    if parts.epochs {
        labels.push(
            Tone::Quiet
                .label(format!("epoch {}", partition.leader_epoch))
                .term("epoch"),
        );
    }
    if parts.isr {
        labels.push(
            Tone::Info
                .label(isr(text, partition.isr.iter()))
                .term("isr"),
        );
        labels.push(Tone::Quiet.label(say!(text, ClusterMinIsr, n = snapshot.min_isr)));
    }
    if !partition.elr.is_empty() {
        labels.push(
            Tone::Warning
                .label(format!("ELR {}", broker_set(partition.elr.iter())))
                .term("elr"),
        );
    }
    labels
}

fn broker_status(
    text: &Text,
    snapshot: &ClusterSnapshot,
    replica: &Replica,
    parts: Parts,
) -> Vec<Label> {
    let partition = &snapshot.partition;
    let mut labels = Vec::from_iter(match replica.process {
        // Until its session expires, the controller keeps its roles, and so does the view.
        Process::Down if !replica.fenced => Some(Tone::Bad.label(say!(text, ClusterUndetected))),
        Process::Down => Some(Tone::Bad.label(say!(text, ClusterDown))),
        Process::Registering => Some(Tone::Warning.label(say!(text, ClusterStarting))),
        Process::ShuttingDown => Some(Tone::Warning.label(say!(text, ClusterStopping))),
        Process::Running => None,
    });
    if !partition.replicas.contains(&replica.id) {
        labels.push(
            Tone::Quiet
                .label(say!(text, ClusterNotReplica))
                .term("replica"),
        );
    } else if parts.isr && !partition.isr.contains(replica.id) {
        labels.push(Tone::Warning.label(say!(text, ClusterOutOfIsr)).term("isr"));
    }
    if parts.tree && partition.leader == Some(replica.id) && replica.leading.is_some() {
        labels.extend(ack_rules(text, snapshot));
    }
    if replica.frozen {
        labels.push(Tone::Bad.label(say!(text, ClusterFrozen)));
    }
    if replica.blackholed {
        labels.push(Tone::Bad.label(say!(text, ClusterBlackholed)));
    }
    if parts.controller && replica.fenced {
        labels.push(Tone::Bad.label(say!(text, ClusterFenced)).term("fenced"));
    }
    if let Some(epoch) = replica
        .leading
        .filter(|_| partition.leader != Some(replica.id))
    {
        labels.push(
            Tone::Bad
                .label(say!(text, ClusterStaleLeader, epoch = epoch))
                .term("epoch"),
        );
    }
    if !replica.cut_from.is_empty() {
        labels.push(Tone::Warning.label(say!(
            text,
            ClusterCut,
            nodes = nodes(text, &replica.cut_from)
        )));
    }
    if partition.adding.contains(&replica.id) {
        labels.push(Tone::Info.label(say!(text, ClusterJoining)));
    } else if partition.removing.contains(&replica.id) {
        labels.push(Tone::Warning.label(say!(text, ClusterLeaving)));
    }
    if replica.is_up() && replica.leading.is_none() {
        if replica.paused && !snapshot.manual_fetch {
            labels.push(Tone::Warning.label(say!(text, ClusterPaused)).term("fetch"));
        } else if replica.slow {
            labels.push(Tone::Warning.label(say!(text, ClusterSlow)).term("fetch"));
        }
    }
    // The leader computes the HW from the LEO that each follower last reported. A paused follower cannot report its
    // newer LEO, so show the reported one.
    if let Some(leo) = replica.reported_leo.filter(|leo| *leo < replica.leo)
        && parts.hw
        && parts.leo
        && replica.paused
        && !snapshot.manual_fetch
        && partition.isr.contains(replica.id)
    {
        labels.push(
            Tone::Info
                .label(say!(text, ClusterReportedLeo, offset = leo))
                .term("leo"),
        );
    }
    labels
}

/// How the leader applies the topic's settings to `acks=all`.
fn ack_rules(text: &Text, snapshot: &ClusterSnapshot) -> impl Iterator<Item = Label> {
    let needs = (snapshot.acks == Acks::All)
        .then(|| Tone::Info.label(say!(text, ClusterNeedsIsr, n = snapshot.needed_isr)));
    let brokers = broker_list(&snapshot.awaited);
    let waits = (!brokers.is_empty())
        .then(|| Tone::Warning.label(say!(text, ClusterAckWaits, brokers = brokers)));
    needs.into_iter().chain(waits)
}

fn leader(text: &Text, leader: Option<BrokerId>) -> String {
    match leader {
        Some(id) => say!(text, ClusterLeaderIs, broker = id),
        None => say!(text, ClusterNoLeader),
    }
}

fn nodes(text: &Text, nodes: &[Node]) -> String {
    let short = |node: &Node| match node {
        Node::Broker(id) => id.to_string(),
        other => name(text, *other).to_lowercase(),
    };
    nodes.iter().map(short).collect::<Vec<_>>().join(", ")
}
