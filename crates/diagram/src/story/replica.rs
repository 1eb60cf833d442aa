//! A broker's cell of a scene: its role, its log and how long its HW lagged the leader's.

use highwater_core::kafka::broker::Broker;
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_i18n::say;
use highwater_summary::scenes::FetchRows;
use highwater_summary::{BrokerFault, ReplicaRole};

use super::context::SceneContext;
use super::{HwLagBar, ReplicaCell, log};
use crate::cluster::outdated_leo;
use crate::marks::{Fill, Line};
use crate::part::FigurePart;
use crate::steps::labels::{fault_label, hw_lag_label};
use crate::timeline::Span;

/// Each broker's role or fault in the previous row, so that the next row can omit unchanged ones.
/// `None` before the first row.
pub type PreviousRoles = Option<Vec<String>>;

pub fn replica_cells(
    context: &SceneContext<'_>,
    cluster: &Cluster,
    brokers: &[BrokerId],
    previous: &mut PreviousRoles,
) -> Vec<ReplicaCell> {
    let cell = |id: &BrokerId| {
        cluster
            .broker(*id)
            .map(|broker| replica_cell(context, cluster, broker))
    };
    let mut cells: Vec<ReplicaCell> = brokers
        .iter()
        .map(|id| cell(id).unwrap_or_default())
        .collect();

    let roles = cells.iter().map(|cell| cell.role.clone()).collect();
    let before = previous.replace(roles);
    for (index, cell) in cells.iter_mut().enumerate() {
        let is_healthy_follower = cell.line == Some(Line::InSync) && cell.fill.is_none();
        // The first row names every role but that of a healthy follower.
        let is_unchanged = before
            .as_ref()
            .map_or(is_healthy_follower, |before| before[index] == cell.role);
        // Repeat an unchanged role where the reader needs it: to interpret LEO and HW, and to see
        // who leads in the end.
        let is_needed = (context.shows_offsets() && !is_healthy_follower)
            || (context.is_last && cell.line == Some(Line::Leader));
        if is_unchanged && !is_needed {
            cell.role.clear();
        }
    }
    cells
}

fn replica_cell(context: &SceneContext<'_>, cluster: &Cluster, broker: &Broker) -> ReplicaCell {
    let text = context.text;
    let status = context.status;
    let is_eligible = context.shows_elr
        && status.partition.elr.contains(broker.id)
        && status.partition.replicas.contains(&broker.id);
    let takeover = context.takeover.filter(|it| it.winner == broker.id);
    let (line, role) = match status.role_of(broker.id) {
        _ if let Some(takeover) = takeover => match takeover.promptly_at {
            Some(_) => (Some(Line::Leader), say!(text, TimelineLeader)),
            None => (Some(Line::Leader), say!(text, StoryElected)),
        },
        ReplicaRole::Down if is_eligible => (None, say!(text, StoryDownInElr)),
        ReplicaRole::Down => (None, say!(text, TimelineDown)),
        ReplicaRole::Leader => (Some(Line::Leader), say!(text, TimelineLeader)),
        ReplicaRole::StaleLeader => (Some(Line::Leader), say!(text, StoryStaleLeader)),
        ReplicaRole::Unassigned => (None, say!(text, StoryNotReplica)),
        ReplicaRole::InSync => (Some(Line::InSync), say!(text, StoryInSync)),
        ReplicaRole::Starting => (Some(Line::OutOfSync), say!(text, ClusterStarting)),
        ReplicaRole::OutOfSync if is_eligible => (Some(Line::OutOfSync), say!(text, StoryInElr)),
        ReplicaRole::OutOfSync => (Some(Line::OutOfSync), say!(text, StoryOutOfSync)),
    };

    let is_up = !status.down.contains(broker.id);
    let fault = status
        .fault_of(broker.id)
        .filter(|fault| *fault != BrokerFault::Down);
    let stall = fault.filter(|fault| !fault.is_slowdown());
    let role = match fault {
        // Omit the role of a broker that does not respond, because no client or broker can observe
        // it.
        Some(_) if status.blackholed.contains(broker.id) => say!(text, StoryUnreachable),
        Some(fault) if stall.is_some() && line == Some(Line::InSync) => fault_label(text, fault),
        Some(fault) => say!(
            text,
            StoryRoleAndFault,
            a = role,
            b = fault_label(text, fault)
        ),
        None => role,
    };

    let shows_fetches = context.input.scenes.fetch_rows() == FetchRows::Each;
    ReplicaCell {
        line,
        fill: if is_up {
            stall.map(|_| Fill::Stalled)
        } else {
            Some(Fill::Down)
        },
        blocks: log::log_blocks(context, cluster, broker),
        role,
        offsets: if context.shows_offsets() && is_up {
            let (leo, hw) = (broker.leo(), broker.hw().min(broker.leo()));
            format!("LEO\u{a0}{leo}, HW\u{a0}{hw}")
        } else {
            String::new()
        },
        reported_leo: match outdated_leo(cluster, broker) {
            Some(offset) if broker.is_up() && shows_fetches => {
                say!(text, ClusterReportedLeo, offset).replace("LEO ", "LEO\u{a0}")
            }
            _ => String::new(),
        },
        lag: if context.parts.has(FigurePart::Lateness) && context.shows_times() {
            hw_lag_bar(context, broker.id, stall.is_some())
        } else {
            None
        },
    }
}

/// Shows the follower's longest wait for one HW. Only waits that began in this scene count, so that
/// none is drawn twice. A wait that led to a loss wins, because it explains the result.
fn hw_lag_bar(context: &SceneContext<'_>, broker: BrokerId, is_stalled: bool) -> Option<HwLagBar> {
    // The next row covers the same time as a row without events.
    if context.events.is_empty() && !context.is_last {
        return None;
    }

    let lags = context.timeline().hw_waits(broker);
    // A wait that begins in the millisecond in which the next scene opens belongs to that scene.
    let began_here = |lag: &&Span| {
        (context.start..=context.end.at).contains(&lag.start) && Some(lag.start) != context.next
    };

    // Of the waits behind a truncation, take the earliest of those that end together with the last.
    let mut truncations = context.stale_hw_truncations.iter();
    let harmful = truncations.find_map(|truncation| {
        let mut stale = lags.clone().filter(|lag| truncation.follows_from(lag));
        let last = stale.clone().next_back()?;
        stale.find(|lag| lag.end == last.end).filter(began_here)
    });

    // A lag that is cut short has no duration to print, but its bar still shows how long the
    // follower was behind.
    let length = |lag: &&Span| lag.end.map_or(Millis(u64::MAX), |end| end.since(lag.start));
    let shown = harmful.or_else(|| lags.filter(began_here).max_by_key(length))?;
    // How long a stalled follower stays behind depends on a later scene.
    let outlasts_scene = is_stalled && shown.end > Some(context.end.at);
    Some(HwLagBar {
        text: hw_lag_label(context.text, shown.duration().filter(|_| !outlasts_scene)),
        // The scale is logarithmic: a lag of 1 ms fills an eighth of the cell, and about 30 s fills
        // all of it.
        percent: (12 + length(&shown).0.max(1).ilog2() * 6).min(100),
        contributes_to_loss: harmful.is_some(),
    })
}
