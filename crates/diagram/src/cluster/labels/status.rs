//! The labels for a node's roles and current state.

use std::ops::Range;

use highwater_core::kafka::broker::Process;
use highwater_core::kafka::event::Election;
use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::message::Node;
use highwater_core::kafka::rules::ControllerKind;
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::Voter;
use highwater_i18n::arg::{broker_list, list};
use highwater_i18n::{Arg, Key, Text, say};
use highwater_summary::SendFailure;

use super::{Label, MASKED, Tone, broker_set, isr, records};
use crate::cluster::{ClusterSnapshot, Records, Replica, SendState, Sent, Zone};
use crate::part::{FigurePart, Mask, Parts};

/// The labels next to a node's name: a broker's roles, the controller's ISR and ELR, or the consumer's settings.
pub fn role_labels(
    text: &Text,
    snapshot: &ClusterSnapshot,
    node: Node,
    parts: Parts,
) -> Vec<Label> {
    match node {
        Node::Broker(id) => broker_role_labels(text, snapshot, id, parts),
        Node::Controller => isr_and_elr_labels(text, snapshot, parts),
        Node::Consumer => {
            let name = &snapshot.consumer.rack;
            let rack = (!name.is_empty()).then(|| Tone::Quiet.label(say!(text, ClusterRack, name)));
            let isolation =
                (snapshot.reads_committed).then(|| Tone::Quiet.label("read_committed").term("lso"));
            rack.into_iter().chain(isolation).collect()
        }
        Node::Producer => Vec::new(),
    }
}

/// A label such as "ISR ?".
fn masked(tone: Tone, name: &str, term: &'static str) -> Label {
    tone.label(format!("{name} {MASKED}")).term(term)
}

fn broker_role_labels(
    text: &Text,
    snapshot: &ClusterSnapshot,
    id: BrokerId,
    parts: Parts,
) -> Vec<Label> {
    let (partition, node) = (&snapshot.partition, Node::Broker(id));
    let mut labels = Vec::new();
    if parts.has(FigurePart::Followers) && partition.leader == Some(id) {
        let label = match snapshot.is_leader_takeover_pending() {
            true => Tone::Quiet.label(say!(text, ClusterElected)),
            false => Tone::Strong.label(say!(text, ClusterLeader)),
        };
        labels.push(label.term("leader"));
    } else if snapshot.replica(node).is_some_and(|own| own.follows) {
        let words = say!(text, ClusterFollower);
        labels.push(Tone::Quiet.label(words).term("follower"));
    }
    let (is_assigned, is_in_isr) = (partition.replicas.contains(&id), partition.isr.contains(id));
    if parts.masks(Mask::Isr) {
        let is_shown = parts.has(FigurePart::Isr) && is_assigned;
        labels.extend(is_shown.then(|| masked(Tone::Info, "ISR", "isr")));
    } else if parts.has(FigurePart::Isr) && is_in_isr {
        labels.push(Tone::Info.label("ISR").term("isr"));
    } else if parts.has(FigurePart::Controller) && is_elr_masked(snapshot, parts) {
        labels.extend((is_assigned && !is_in_isr).then(|| masked(Tone::Info, "ELR", "elr")));
    } else if parts.has(FigurePart::Controller) && partition.elr.contains(id) {
        labels.push(Tone::Info.label("ELR").term("elr"));
    }
    if parts.has(FigurePart::Controller) && snapshot.zones.is_voter(id) {
        let is_active =
            snapshot.zones.active == Some(Voter::Broker(id)) && !parts.masks(Mask::Controller);
        labels.push(voter_label(text, true, is_active));
    }
    labels
}

/// Whether "ELR ?" is drawn.
fn is_elr_masked(snapshot: &ClusterSnapshot, parts: Parts) -> bool {
    parts.masks(match snapshot.partition.elr.is_empty() {
        true => Mask::EmptyElr,
        false => Mask::Elr,
    })
}

/// Labels for the topic's replication factor and `min.insync.replicas`.
pub fn topic_labels(text: &Text, snapshot: &ClusterSnapshot) -> Vec<Label> {
    let replicas = say!(text, ClusterReplicas, n = snapshot.partition.replicas.len());
    let min_isr = say!(text, ClusterMinIsr, n = snapshot.min_isr);
    vec![
        Tone::Info.label(replicas).term("replica"),
        Tone::Info.label(min_isr),
    ]
}

/// One label for each dedicated controller in a zone: active, standby or failed.
pub fn zone_voter_labels(text: &Text, zone: &Zone, parts: Parts) -> Vec<Label> {
    if !parts.has(FigurePart::Controller) {
        return Vec::new();
    }
    let label = |(place, is_available): (usize, &bool)| {
        let is_active = zone.active == Some(place) && !parts.masks(Mask::Controller);
        voter_label(text, *is_available, is_active)
    };
    zone.controllers.iter().enumerate().map(label).collect()
}

fn voter_label(text: &Text, is_available: bool, is_active: bool) -> Label {
    let label = match (is_available, is_active) {
        (false, _) => Tone::Offline.label(say!(text, ClusterVoterFailed)),
        (true, true) => Tone::Info.label(say!(text, ClusterVoterActive)),
        (true, false) => Tone::Quiet.label(say!(text, ClusterVoter)),
    };
    label.term("controller")
}

/// Labels for a node's current state, such as a broker's faults, the producer's sends or the consumer's reads.
pub fn status_labels(
    text: &Text,
    snapshot: &ClusterSnapshot,
    node: Node,
    parts: Parts,
) -> Vec<Label> {
    match node {
        Node::Producer => send_labels(text, snapshot, parts, &|_| None),
        Node::Consumer if is_consumer_masked(snapshot, parts) => vec![Tone::Quiet.label(MASKED)],
        Node::Controller if parts.masks(Mask::Controller) => {
            vec![masked(Tone::Quiet, &say!(text, ClusterLeader), "leader")]
        }
        Node::Consumer => consumer_status_labels(text, snapshot, parts),
        Node::Controller => controller_status_labels(text, snapshot, parts),
        Node::Broker(_) => snapshot.replica(node).map_or_else(Vec::new, |replica| {
            broker_status_labels(text, snapshot, replica, parts)
        }),
    }
}

/// The consumer's reads end at the HW of its present broker, so they are hidden with that.
fn is_consumer_masked(snapshot: &ClusterSnapshot, parts: Parts) -> bool {
    let source = (snapshot.consumer.source).and_then(|id| snapshot.replica(Node::Broker(id)));
    parts.masks(Mask::Consumer) || source.is_some_and(|source| source.is_hw_masked(parts))
}

/// The producer's status. `detail` can add words to the label of a send, such as the name of its error.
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
        let link = (snapshot.links.iter()).find(|link| link.from == Node::Producer);
        if let Some(Node::Broker(broker)) = link.map(|link| link.to)
            && snapshot.partition.leader != Some(broker)
        {
            labels.push(Tone::Warning.label(say!(text, ClusterWritesTo, broker)));
        }
    }
    if snapshot.has_earlier_sends {
        labels.push(Tone::Quiet.label("…"));
    }
    let can_merge = |a: &Sent, b: &Sent| {
        let is_acked = |sent: &Sent| matches!(sent.state, SendState::Acknowledged(_));
        (a.state == b.state || (is_acked(a) && is_acked(b)))
            && a.records.first.map(|first| first + a.records.count) == b.records.first
            && detail(a) == detail(b)
    };
    labels.extend(snapshot.sends.chunk_by(can_merge).map(|group| {
        let count = group.iter().map(|sent| sent.records.count).sum();
        let first = group[0].records.first;
        let mut label = send_label(text, Records { first, count }, group[0].state);
        if let Some(detail) = detail(&group[0]) {
            let state = label.text.trim_end_matches('…').to_owned();
            label.text = say!(text, TimelineDetail, a = state, b = detail);
        }
        label
    }));
    if snapshot.in_transaction {
        let words = say!(text, ClusterInTransaction);
        labels.push(Tone::Quiet.label(words).term("lso"));
    }
    if labels.is_empty() {
        labels.push(Tone::Quiet.label(say!(text, ClusterNothingSent)));
    }
    labels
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

fn consumer_status_labels(text: &Text, snapshot: &ClusterSnapshot, parts: Parts) -> Vec<Label> {
    let consumer = &snapshot.consumer;
    let [read, hidden] = if parts.has(FigurePart::Names) {
        [&consumer.read, &consumer.hidden]
            .map(|list| (!list.is_empty()).then(|| records(text, list)))
    } else {
        consumer.offsets.clone().map(|Range { start: from, end }| {
            (from < end).then(|| say!(text, TimelineOffsets, offsets = Arg::Offsets { from, end }))
        })
    };
    let mut labels = Vec::from_iter(read.map(|records| {
        Tone::Info.label(match parts.has(FigurePart::Names) {
            true => say!(text, ClusterRead, records),
            false => say!(text, ClusterCanRead, records),
        })
    }));
    if let Some(records) = hidden.filter(|_| parts.has(FigurePart::Hw)) {
        labels.push(Tone::Quiet.label(say!(text, ClusterHidden, records)));
    }
    if labels.is_empty() && consumer.read.is_empty() {
        labels.push(Tone::Quiet.label(say!(text, ClusterNothingRead)));
    }
    labels
}

fn isr_and_elr_labels(text: &Text, snapshot: &ClusterSnapshot, parts: Parts) -> Vec<Label> {
    let partition = &snapshot.partition;
    let mut labels = Vec::new();
    if parts.has(FigurePart::Isr) {
        labels.push(match parts.masks(Mask::Isr) {
            true => masked(Tone::Info, "ISR", "isr"),
            false => Tone::Info
                .label(isr(text, partition.isr.iter()))
                .term("isr"),
        });
        let min_isr = say!(text, ClusterMinIsr, n = snapshot.min_isr);
        labels.push(Tone::Quiet.label(min_isr).term("min-isr"));
    }
    if is_elr_masked(snapshot, parts) {
        labels.push(masked(Tone::Info, "ELR", "elr"));
    } else if !partition.elr.is_empty() {
        let elr = format!("ELR {}", broker_set(partition.elr.iter()));
        labels.push(Tone::Info.label(elr).term("elr"));
    }
    labels
}

fn controller_status_labels(text: &Text, snapshot: &ClusterSnapshot, parts: Parts) -> Vec<Label> {
    let voters = voters_label(text, snapshot);
    // A controller that is down decides nothing, and "down leader 1" would read as if the leader were down.
    if !snapshot.controller_up {
        let down = Tone::Offline.label(say!(text, ClusterDown));
        return [down].into_iter().chain(voters).collect();
    }
    let mut labels = Vec::from_iter(voters);
    // A timer's label takes most of the line, so omit the election reason and the epoch while a timer is shown.
    let has_room = snapshot.timer_shown_on(Node::Controller, parts).is_none();
    let with_reason = has_room && !parts.masks(Mask::ControllerReasons);
    labels.push(elected_leader_label(text, snapshot, with_reason).term("leader"));
    if parts.has(FigurePart::Epochs) && snapshot.has_epochs && has_room {
        let epoch = format!("epoch {}", snapshot.partition.leader_epoch);
        labels.push(match parts.masks(Mask::Epochs) {
            true => masked(Tone::Quiet, "epoch", "epoch"),
            false => Tone::Quiet.label(epoch).term("epoch"),
        });
    }
    labels
}

/// "2 of 3 voters" or, for a controller that is down, "✓✕✕ 1 of 3 up, 2 needed". `None` if the script declares no voters.
fn voters_label(text: &Text, snapshot: &ClusterSnapshot) -> Option<Label> {
    let voters = snapshot.zones.voters.iter().map(|(_, is_up)| *is_up);
    let (n, max) = (voters.clone().filter(|is_up| *is_up).count(), voters.len());
    let marks = String::from_iter(voters.map(|is_up| if is_up { '✓' } else { '✕' }));
    (max > 0).then(|| {
        Tone::Quiet.label(match snapshot.controller_up {
            true => say!(text, ClusterVoters, n, max),
            false => say!(
                text,
                ClusterVotersNeeded,
                marks,
                n,
                max,
                needed = max / 2 + 1
            ),
        })
    })
}

/// A label such as "leader 2" or "no leader". `with_reason` gives the longer "elected broker 2 from the ISR".
fn elected_leader_label(text: &Text, snapshot: &ClusterSnapshot, with_reason: bool) -> Label {
    let Some(broker) = snapshot.partition.leader else {
        return Tone::Warning.label(say!(text, ClusterNoLeader));
    };
    let tone = if snapshot.is_leader_takeover_pending() {
        Tone::Strong
    } else {
        Tone::Quiet
    };
    tone.label(match snapshot.election.filter(|_| with_reason) {
        Some(Election::FromIsr) => say!(text, ClusterElectedFrom, broker, set = "ISR".to_owned()),
        Some(Election::FromElr) => say!(text, ClusterElectedFrom, broker, set = "ELR".to_owned()),
        Some(Election::Unclean) => say!(text, ClusterElectedUnclean, broker),
        Some(Election::LastKnownLeader) => say!(text, ClusterElectedLastKnown, broker),
        _ => say!(text, ClusterLeaderIs, broker),
    })
}

fn broker_status_labels(
    text: &Text,
    snapshot: &ClusterSnapshot,
    replica: &Replica,
    parts: Parts,
) -> Vec<Label> {
    let (partition, id) = (&snapshot.partition, replica.id);
    let is_assigned = partition.replicas.contains(&id);
    let is_in_isr = partition.isr.contains(id);
    let fetches = replica.is_up() && replica.leading.is_none();
    let is_paused = replica.paused && !snapshot.manual_fetch;
    let shows_isr = parts.has(FigurePart::Isr) && !parts.masks(Mask::Isr);
    let is_fenced =
        parts.has(FigurePart::Controller) && replica.fenced && !parts.masks(Mask::Fencing);
    let is_out_of_isr = shows_isr && is_assigned && !is_in_isr && replica.is_up() && !is_fenced;
    let fenced = match snapshot.controller_kind {
        ControllerKind::ZooKeeper => Key::ClusterDeclaredDead,
        ControllerKind::KRaft => Key::ClusterFenced,
    };
    let states = [
        (!replica.is_up(), Key::ClusterDown, None),
        (
            replica.process == Process::Registering,
            Key::ClusterStarting,
            None,
        ),
        (
            replica.process == Process::ShuttingDown,
            Key::ClusterStopping,
            None,
        ),
        (!is_assigned, Key::ClusterNotReplica, Some("replica")),
        (is_out_of_isr, Key::ClusterOutOfIsr, Some("isr")),
        (replica.frozen, Key::ClusterFrozen, None),
        (replica.blackholed, Key::ClusterBlackholed, None),
        (replica.isolated, Key::ClusterIsolated, None),
        (
            replica.is_up() && replica.has_slow_link,
            Key::ClusterSlowLink,
            None,
        ),
        (is_fenced, fenced, Some("fenced")),
        (partition.adding.contains(&id), Key::ClusterJoining, None),
        (partition.removing.contains(&id), Key::ClusterLeaving, None),
        (fetches && is_paused, Key::ClusterPaused, Some("fetch")),
        (
            fetches && !is_paused && replica.slow,
            Key::ClusterSlow,
            Some("fetch"),
        ),
    ];
    let present = states.into_iter().filter(|(is_present, ..)| *is_present);
    let mut labels = Vec::from_iter(present.map(|(_, key, term)| Label {
        text: text.fill(key, &[]),
        tone: Tone::Offline,
        term,
    }));
    match replica.leading {
        // A frozen or blackholed broker answers no client, so its own view has no effect.
        Some(_) if partition.leader != Some(id) => {
            let answers = !replica.frozen && !replica.blackholed;
            labels.extend(answers.then(|| Tone::Warning.label(say!(text, ClusterStaleLeader))));
        }
        Some(_) if parts.tree => labels.extend(acks_all_labels(text, snapshot)),
        _ => {}
    }
    let unreachable = cuts_to_name(snapshot, replica, parts);
    if !unreachable.is_empty() {
        let names = unreachable
            .into_iter()
            .map(|node| Arg::Node(node).write(text));
        let nodes = list(text, names.collect());
        labels.push(Tone::Offline.label(say!(text, ClusterCut, nodes)));
    }
    // Show "leader sees LEO 2" on a paused follower whose log is longer than it last reported. The leader computes the HW
    // from the reported LEO, so the label explains why the HW does not advance.
    let shows_offsets = parts.has(FigurePart::Hw) && parts.has(FigurePart::Leo);
    let shows_reported = shows_offsets && !parts.masks(Mask::ReportedLeo) && is_paused && is_in_isr;
    if let Some(offset) = replica
        .reported_leo
        .filter(|leo| shows_reported && *leo < replica.leo)
    {
        let words = say!(text, ClusterReportedLeo, offset);
        labels.push(Tone::Quiet.label(words).term("leo"));
    }
    labels
}

/// The leader's labels for `acks=all` writes, such as "writes need ISR ≥ 2" and "ack waits for broker 3".
fn acks_all_labels(text: &Text, snapshot: &ClusterSnapshot) -> impl Iterator<Item = Label> {
    let needs = (snapshot.acks == Acks::All)
        .then(|| Tone::Info.label(say!(text, ClusterNeedsIsr, n = snapshot.needed_isr)));
    let brokers = broker_list(&snapshot.awaited_followers);
    let waits = (!brokers.is_empty())
        .then(|| Tone::Warning.label(say!(text, ClusterAckWaits, brokers = brokers)));
    needs.into_iter().chain(waits)
}

/// The unreachable nodes that `replica` names. A cut between two drawn brokers is named once, by the one that is worse off.
fn cuts_to_name(snapshot: &ClusterSnapshot, replica: &Replica, parts: Parts) -> Vec<Node> {
    if replica.isolated || !replica.is_up() {
        return Vec::new();
    }
    let rank = |broker: &Replica| {
        let has_lost_controller = broker.cut_from.contains(&Node::Controller);
        (
            broker.isolated,
            has_lost_controller,
            broker.cut_from.len(),
            broker.leading.is_none(),
            broker.id,
        )
    };
    let drawn = snapshot.rows(parts);
    let is_named_here = |node: &Node| {
        let other = snapshot.replica(*node).filter(|_| drawn.contains(node));
        other.is_none_or(|other| rank(other) < rank(replica))
    };
    Vec::from_iter(replica.cut_from.iter().copied().filter(is_named_here))
}
