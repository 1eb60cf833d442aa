//! The labels of the controller and its voters.

use highwater_core::kafka::event::Election;
use highwater_core::kafka::message::Node;
use highwater_i18n::arg::broker_set;
use highwater_i18n::{Text, say};

use super::masked;
use crate::cluster::labels::{Label, Tone, isr};
use crate::cluster::{ClusterSnapshot, Zone};
use crate::part::{FigurePart, Mask, Parts};

pub(super) fn isr_and_elr_labels(
    text: &Text,
    snapshot: &ClusterSnapshot,
    parts: Parts,
) -> Vec<Label> {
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
        labels.push(masked(Tone::Outline, "ELR", "elr"));
    } else if !partition.elr.is_empty() {
        let elr = format!("ELR {}", broker_set(partition.elr.iter()));
        labels.push(Tone::Outline.label(elr).term("elr"));
    }
    labels
}

/// Whether "ELR ?" is drawn.
pub(super) fn is_elr_masked(snapshot: &ClusterSnapshot, parts: Parts) -> bool {
    parts.masks(match snapshot.partition.elr.is_empty() {
        true => Mask::EmptyElr,
        false => Mask::Elr,
    })
}

pub(super) fn controller_status_labels(
    text: &Text,
    snapshot: &ClusterSnapshot,
    parts: Parts,
) -> Vec<Label> {
    let voters = voters_label(text, snapshot);
    // A controller that is down decides nothing, and "down leader 1" would read as if the leader were down.
    if !snapshot.controller_up {
        let state = if snapshot.zones.is_electing {
            say!(text, ClusterNoActiveVoter)
        } else {
            say!(text, ClusterDown)
        };
        return [Tone::Offline.label(state)]
            .into_iter()
            .chain(voters)
            .collect();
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

/// "2 of 3 voters" or, for a controller that is down, "✓✕✕ 1 of 3 up, 2 needed". `None` if the script declares no voters.
fn voters_label(text: &Text, snapshot: &ClusterSnapshot) -> Option<Label> {
    let voters = snapshot.zones.voters.iter().map(|(_, is_up)| *is_up);
    let (n, max) = (voters.clone().filter(|is_up| *is_up).count(), voters.len());
    let marks = String::from_iter(voters.map(|is_up| if is_up { '✓' } else { '✕' }));
    if max == 0 {
        return None;
    }

    let words = if snapshot.controller_up || snapshot.zones.is_electing {
        say!(text, ClusterVoters, n, max)
    } else {
        say!(
            text,
            ClusterVotersNeeded,
            marks,
            n,
            max,
            needed = max / 2 + 1
        )
    };
    Some(Tone::Quiet.label(words))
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

pub(super) fn voter_label(text: &Text, is_available: bool, is_active: bool) -> Label {
    let label = match (is_available, is_active) {
        (false, _) => Tone::Offline.label(say!(text, ClusterVoterFailed)),
        (true, true) => Tone::Info.label(say!(text, ClusterVoterActive)),
        (true, false) => Tone::Quiet.label(say!(text, ClusterVoter)),
    };
    label.term("controller")
}
