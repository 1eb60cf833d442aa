//! The labels on a broker's card.
//!
//! `parts.has` tells whether the figure draws an element at all. `parts.masks` tells whether an
//! open question asks for a value, which is then drawn as "?" or left out. `parts.tree` selects the
//! layout with the leader above its followers, instead of a row for each node.

use highwater_core::kafka::broker::Process;
use highwater_core::kafka::event::Stop;
use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::message::Node;
use highwater_core::kafka::rules::ControllerKind;
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::Voter;
use highwater_i18n::arg::{broker_list, list};
use highwater_i18n::{Arg, Key, Text, say};
use highwater_summary::BrokerFault;

use super::controller::{available_voter_label, is_elr_masked};
use super::masked;
use crate::cluster::labels::{Label, Tone};
use crate::cluster::{ClusterSnapshot, Replica};
use crate::part::{FigurePart, Mask, Parts};

pub(super) fn broker_role_labels(
    text: &Text,
    snapshot: &ClusterSnapshot,
    id: BrokerId,
    parts: Parts,
) -> Vec<Label> {
    let partition = &snapshot.partition;
    let node = Node::Broker(id);
    let has_row = snapshot.has_record_row(node);
    let mut labels = Vec::new();

    if parts.has(FigurePart::Followers) && partition.leader == Some(id) {
        let label = if snapshot.is_leader_takeover_pending() {
            Tone::Quiet.label(say!(text, ClusterElected))
        } else {
            Tone::Strong.label(say!(text, ClusterLeader))
        };
        labels.push(label.term("leader"));
    } else if !has_row && snapshot.replica(node).is_some_and(|own| own.follows) {
        let words = say!(text, ClusterFollower);
        labels.push(Tone::Quiet.label(words).term("follower"));
    }

    let is_assigned = partition.replicas.contains(&id);
    let is_in_isr = partition.isr.contains(id);
    // At most one membership label. A masked one goes on every broker that could be a member, so
    // that its presence does not reveal the answer.
    if parts.masks(Mask::Isr) {
        if parts.has(FigurePart::Isr) && is_assigned {
            labels.push(masked(Tone::Info, "ISR", "isr"));
        }
    } else if parts.has(FigurePart::Isr) && is_in_isr {
        labels.push(Tone::Info.label("ISR").term("isr"));
    } else if parts.has(FigurePart::Controller) && is_elr_masked(snapshot, parts) {
        if is_assigned && !is_in_isr {
            labels.push(masked(Tone::Outline, "ELR", "elr"));
        }
    } else if parts.has(FigurePart::Controller) && partition.elr.contains(id) {
        labels.push(Tone::Outline.label("ELR").term("elr"));
    }

    if has_row && let Some(replica) = snapshot.replica(node) {
        let states = state_labels(text, snapshot, replica, parts).into_iter();
        labels.extend(states.filter(is_about_membership));
    }

    if parts.has(FigurePart::Controller) && snapshot.zones.is_voter(id) {
        let is_active =
            snapshot.zones.active == Some(Voter::Broker(id)) && !parts.masks(Mask::Controller);
        labels.push(available_voter_label(text, is_active));
    }
    labels
}

pub(super) fn broker_status_labels(
    text: &Text,
    snapshot: &ClusterSnapshot,
    replica: &Replica,
    parts: Parts,
) -> Vec<Label> {
    let mut labels = state_labels(text, snapshot, replica, parts);
    let has_row = snapshot.has_record_row(Node::Broker(replica.id));
    if has_row {
        labels.retain(|label| !is_about_membership(label));
    }
    labels.extend(fault_labels(text, replica));

    if replica.leading.is_some() {
        if snapshot.partition.leader != Some(replica.id) {
            // A blackholed broker reaches no client, so its own view has no effect. A frozen one
            // acts on its view when it wakes.
            if !replica.blackholed {
                labels.push(Tone::Warning.label(say!(text, ClusterStaleLeader)));
            }
        } else if parts.tree {
            // Only the tree layout shows these labels; the layout in rows omits them.
            labels.extend(acks_all_labels(text, snapshot));
        }
    }

    if !has_row && !snapshot.is_stage {
        labels.extend(reported_leo_label(text, snapshot, replica, parts));
    }
    labels
}

/// A record row has these labels among its roles, which leaves room for a fault and its countdown.
fn is_about_membership(label: &Label) -> bool {
    matches!(label.term, Some("isr" | "fenced"))
}

/// The grey labels of a broker's process and membership, such as a crash or a reassignment.
fn state_labels(
    text: &Text,
    snapshot: &ClusterSnapshot,
    replica: &Replica,
    parts: Parts,
) -> Vec<Label> {
    let partition = &snapshot.partition;
    let id = replica.id;
    let is_assigned = partition.replicas.contains(&id);
    let is_in_isr = partition.isr.contains(id);
    let shows_isr = parts.has(FigurePart::Isr) && !parts.masks(Mask::Isr);
    let is_fenced =
        parts.has(FigurePart::Controller) && replica.fenced && !parts.masks(Mask::Fencing);
    let is_out_of_isr = shows_isr && is_assigned && !is_in_isr && replica.is_up() && !is_fenced;

    let fenced = match snapshot.controller_kind {
        ControllerKind::ZooKeeper => Key::ClusterDeclaredDead,
        ControllerKind::KRaft => Key::ClusterFenced,
    };
    let stopped = match replica.last_stop {
        Some(Stop::Kill) => Key::ClusterCrashed,
        Some(Stop::Clean) => Key::ClusterShutDown,
        Some(Stop::PowerLoss(_)) => Key::ClusterLostPower,
        None => Key::ClusterDown,
    };

    // Each state: whether it applies, its text and its glossary term.
    let states = [
        (!replica.is_up(), stopped, None),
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
        (is_fenced, fenced, Some("fenced")),
        (partition.adding.contains(&id), Key::ClusterJoining, None),
        (partition.removing.contains(&id), Key::ClusterLeaving, None),
    ];
    let present = states.into_iter().filter(|(is_present, ..)| *is_present);
    present
        .map(|(_, key, term)| Label {
            text: text.fill(key, &[]),
            tone: Tone::Offline,
            term,
        })
        .collect()
}

/// "leader sees LEO 2", for a paused or slow follower whose log is longer than it last reported. On
/// the stage, any fault counts.
pub fn reported_leo_label(
    text: &Text,
    snapshot: &ClusterSnapshot,
    replica: &Replica,
    parts: Parts,
) -> Option<Label> {
    let reports_late = |fault: &BrokerFault| {
        snapshot.is_stage || *fault == BrokerFault::Paused || fault.is_slowdown()
    };
    let is_shown =
        parts.has(FigurePart::Hw) && parts.has(FigurePart::Leo) && !parts.masks(Mask::ReportedLeo);
    if !is_shown
        || !replica.faults.iter().any(reports_late)
        || !snapshot.partition.isr.contains(replica.id)
    {
        return None;
    }

    let offset = replica.reported_leo?;
    let words = say!(text, ClusterReportedLeo, offset);
    Some(Tone::Quiet.label(words).term("leo"))
}

/// The leader's labels for `acks=all` writes, such as "writes need ISR ≥ 2" and "ack waits for
/// broker 3".
fn acks_all_labels(text: &Text, snapshot: &ClusterSnapshot) -> Vec<Label> {
    let mut labels = Vec::new();
    if snapshot.acks == Acks::All {
        labels.push(Tone::Info.label(say!(text, ClusterNeedsIsr, n = snapshot.needed_isr)));
    }

    let brokers = broker_list(&snapshot.awaited_followers);
    if !brokers.is_empty() {
        labels.push(Tone::Warning.label(say!(text, ClusterAckWaits, brokers)));
    }
    labels
}

/// The grey labels of a broker's faults. [`state_labels`] says how it went down.
fn fault_labels(text: &Text, replica: &Replica) -> Vec<Label> {
    let mut labels = Vec::new();
    let mut unreachable = Vec::new();
    for &fault in &replica.faults {
        let grey = |words| Tone::Offline.label(words);
        labels.push(match fault {
            BrokerFault::Down => continue,
            BrokerFault::CutFrom(node) => {
                unreachable.push(Arg::Node(node).write(text));
                continue;
            }
            BrokerFault::Frozen => grey(say!(text, ClusterFrozen)),
            BrokerFault::Blackholed => grey(say!(text, ClusterBlackholed)),
            BrokerFault::Isolated => grey(say!(text, ClusterIsolated)),
            BrokerFault::CutFromFollowers => grey(say!(text, TimelineCutFromFollowers)),
            BrokerFault::HeldLink(node) => grey(say!(text, TimelineHeldLink, node)),
            BrokerFault::Paused => grey(say!(text, TimelinePaused)).term("fetch"),
            BrokerFault::SlowLink(_) => grey(say!(text, ClusterSlowLink)),
            BrokerFault::SlowFetch => grey(say!(text, ClusterSlow)).term("fetch"),
        });
    }
    labels.dedup();

    if !unreachable.is_empty() {
        let nodes = list(text, unreachable);
        labels.push(Tone::Offline.label(say!(text, ClusterCut, nodes)));
    }
    labels
}
