//! The states of a broker's ribbon.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_summary::{BrokerFault, ClusterStatus, ElectionKind, LONG_WAIT, ReplicaRole};

use super::Fill;
use crate::charts::lags::Lag;
use crate::charts::periods::{divide, value_at};
use crate::timeline::{SpanKind, Timeline};
use crate::view::Source;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BrokerState {
    pub role: ReplicaRole,
    pub trouble: Option<Trouble>,
    pub is_in_isr: bool,
    pub is_in_elr: bool,
    /// Whether the elected leader's HW waits for this broker, for a second or more.
    pub blocks_hw: bool,
    /// Whether its removal from the ISR ended such a wait, and its fault is still the same.
    pub has_left_isr: bool,
    /// Whether it runs again after a stop, and has not rejoined the ISR.
    pub has_restarted: bool,
    /// Whether it is a working member of the ISR that lacks records for a second or more.
    pub is_behind: bool,
    /// Whether the controller has elected it, but a failure keeps it from taking over.
    pub is_absent_winner: bool,
    /// How a leader was elected. `None` for the run's first leader.
    pub election: Option<ElectionKind>,
    pub lack: Option<Lack>,
}

/// The worst thing that is wrong with a broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trouble {
    ShutDown,
    Crashed,
    DiskLost,
    ShuttingDown,
    /// Any other fault. A broker that is `Down` has been so since before the run.
    Fault(BrokerFault),
}

/// The records that were lost because a new leader did not have them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lack {
    pub records: u64,
    pub are_all_acked: bool,
    /// Whether the run loses no other record. A stale leader can take more.
    pub is_whole_loss: bool,
}

impl Trouble {
    /// Whether it stops the broker's work.
    pub(super) fn is_failure(self) -> bool {
        match self {
            Trouble::ShutDown | Trouble::Crashed | Trouble::DiskLost => true,
            Trouble::ShuttingDown => false,
            Trouble::Fault(fault) => !fault.is_slowdown(),
        }
    }
}

impl BrokerState {
    fn of(status: &ClusterStatus, broker: BrokerId) -> BrokerState {
        let trouble = match status.fault_of(broker) {
            _ if status.wiped.contains(broker) => Some(Trouble::DiskLost),
            _ if status.crashed.contains(broker) => Some(Trouble::Crashed),
            _ if status.shut_down.contains(broker) => Some(Trouble::ShutDown),
            Some(fault) if !fault.is_slowdown() => Some(Trouble::Fault(fault)),
            _ if status.stopping.contains(broker) => Some(Trouble::ShuttingDown),
            slowdown => slowdown.map(Trouble::Fault),
        };
        let is_in_isr = status.partition.isr.contains(broker);
        BrokerState {
            role: status.role_of(broker),
            trouble,
            is_in_isr,
            // A release without ELR never clears the ELR of a script's initial state.
            is_in_elr: status.partition.elr.contains(broker) && !is_in_isr,
            blocks_hw: false,
            has_left_isr: false,
            has_restarted: false,
            is_behind: false,
            is_absent_winner: status.partition.leader == Some(broker)
                && !status.leaders.contains(broker)
                && trouble.is_some_and(Trouble::is_failure),
            election: None,
            lack: None,
        }
    }

    pub(super) fn fill(self) -> Fill {
        let has_failed = self.trouble.is_some_and(Trouble::is_failure);
        match self.role {
            ReplicaRole::Leader if !has_failed => Fill::Leader,
            ReplicaRole::Leader | ReplicaRole::StaleLeader => Fill::Blocked,
            _ if self.blocks_hw => Fill::Blocked,
            ReplicaRole::InSync if !has_failed => Fill::InSync,
            ReplicaRole::Unassigned if self.trouble.is_none() => Fill::None,
            _ => Fill::Apart,
        }
    }

    pub(in crate::charts) fn is_down(self) -> bool {
        use Trouble::*;
        matches!(
            self.trouble,
            Some(ShutDown | Crashed | DiskLost | Fault(BrokerFault::Down))
        )
    }

    /// Whether it has a replica, and does not act as leader.
    pub(in crate::charts) fn is_follower(self) -> bool {
        use ReplicaRole::*;
        !matches!(self.role, Leader | StaleLeader | Unassigned)
    }

    /// Whether it has a new fault, was elected or has left the ISR.
    pub(super) fn is_turning_from(self, before: BrokerState) -> bool {
        let leads = |it: BrokerState| it.role == ReplicaRole::Leader || it.is_absent_winner;
        let has_fault = self.trouble.is_some_and(|it| it != Trouble::ShuttingDown);
        (has_fault && self.trouble != before.trouble)
            || (leads(self) && !leads(before))
            || (before.is_in_isr && !self.is_in_isr)
    }
}

/// `not_copied` is the broker's LEO lag.
pub(super) fn periods(
    source: &Source<'_>,
    broker: BrokerId,
    not_copied: &Lag,
) -> Vec<(Millis, Millis, BrokerState)> {
    let timeline = source.timeline;
    let shown = timeline.event_count as u32;
    let index = source.index;
    let states = index.spans_until(shown, |status| Some(BrokerState::of(status, broker)));
    let spans = timeline.spans_of(broker);
    let holds: Vec<_> = spans.filter(|it| it.kind == SpanKind::HoldsHw).collect();
    let changes = states.iter().map(|state| state.start);
    let changes = changes.chain(
        holds
            .iter()
            .flat_map(|it| it.end.into_iter().chain([it.start])),
    );

    let mut backlogs = not_copied.backlogs(timeline.end);
    backlogs.retain(|(from, to)| to.since(*from) >= LONG_WAIT);
    let edges = backlogs.iter().flat_map(|&(from, to)| [from, to]);
    let changes = changes.chain(edges.filter(|at| *at < timeline.end));

    // The trouble with which the broker last blocked the HW as a member of the ISR.
    let mut blocked_with = None;
    let mut term = None;
    let mut was_down = false;
    let mut led_until = Millis(0);
    divide(changes, timeline.end, |from, to| {
        let mut state = *value_at(&states, from);
        if state.role == ReplicaRole::Leader {
            (state.election, state.lack) =
                *term.get_or_insert_with(|| term_from(source, broker, from));
            led_until = to;
        } else {
            term = None;
        }
        // A leader that fails during its term did take over.
        let mut elections = index.elections();
        state.is_absent_winner = state.is_absent_winner
            && elections.any(|it| it.winner == broker && (led_until..=from).contains(&it.at));

        // The elected leader also waits for a stale one, which is in its ISR but does not fetch.
        let is_elected = state.role == ReplicaRole::Leader;
        state.blocks_hw = !is_elected && holds.iter().any(|hold| hold.overlaps(from, from));
        if state.is_in_isr {
            blocked_with = state.blocks_hw.then_some(state.trouble);
        } else if !state.blocks_hw {
            blocked_with = blocked_with.filter(|trouble| *trouble == state.trouble);
            state.has_left_isr = blocked_with.is_some();
        }

        let is_outside = matches!(state.role, ReplicaRole::Starting | ReplicaRole::OutOfSync);
        was_down = state.role == ReplicaRole::Down || (was_down && is_outside);
        state.has_restarted = state.role == ReplicaRole::Starting || (was_down && is_outside);
        state.is_behind =
            state.fill() == Fill::InSync && backlogs.iter().any(|it| it.0 <= from && to <= it.1);
        state
    })
}

/// When the broker truncated lost records, and how many. One truncation can take several rounds.
pub(super) fn truncations(timeline: &Timeline, broker: BrokerId) -> Vec<(Millis, u64)> {
    let all = timeline.progress.lost_copies.iter();
    let mut truncations: Vec<(Millis, u64)> = Vec::new();
    for &(at, _, records) in all.filter(|(_, id, _)| *id == broker) {
        match truncations.last_mut() {
            Some((first, total)) if at.since(*first) < LONG_WAIT => *total += records,
            _ => truncations.push((at, records)),
        }
    }
    truncations
}

/// How the broker that leads from `start` on was elected, and what it lacked.
fn term_from(
    source: &Source<'_>,
    broker: BrokerId,
    start: Millis,
) -> (Option<ElectionKind>, Option<Lack>) {
    let mut elections = source.index.elections();
    let election = elections.rfind(|it| it.winner == broker && it.at <= start);

    let lost = source.timeline.sends.iter().filter_map(|send| {
        let event = &source.run.events[send.loss?.0 as usize];
        let is_own =
            matches!(event.kind, EventKind::BecameLeader { broker: id, .. } if id == broker);
        Some((send, is_own && event.at == start))
    });
    let lacked = lost.clone().filter(|(_, is_lacked)| *is_lacked);
    let lack = Lack {
        records: lacked.clone().map(|(send, _)| send.records.count).sum(),
        are_all_acked: lacked.clone().all(|(send, _)| send.ack.is_ok()),
        is_whole_loss: lost.clone().all(|(_, is_lacked)| is_lacked),
    };
    (
        election.map(|it| it.kind),
        (lack.records > 0).then_some(lack),
    )
}
