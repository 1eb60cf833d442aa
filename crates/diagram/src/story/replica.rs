//! A broker's cell of a scene: its role, its log and how late its HW was.

use highwater_core::kafka::broker::Broker;
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_i18n::say;
use highwater_summary::Faults;

use super::rows::Frame;
use super::{Lag, ReplicaCell, log};
use crate::steps::labels::{duration, incident};
use crate::steps::{Fill, Line};
use crate::timeline::{Fault, Lane, SpanKind};

/// The words for each broker's role or fault, with which the next scene's are compared.
pub type Roles = Option<Vec<String>>;

pub fn cells(
    frame: &Frame<'_>,
    cluster: &Cluster,
    brokers: &[BrokerId],
    previous: &mut Roles,
) -> Vec<ReplicaCell> {
    let cell = |id: &BrokerId| {
        cluster
            .broker(*id)
            .map(|broker| cell(frame, cluster, broker))
    };
    let mut cells: Vec<ReplicaCell> = brokers
        .iter()
        .map(|id| cell(id).unwrap_or_default())
        .collect();
    let roles = cells.iter().map(|cell| cell.role.clone()).collect();
    let before = previous.replace(roles);
    for (index, cell) in cells.iter_mut().enumerate() {
        let is_plain = cell.line == Some(Line::InSync) && cell.fill.is_none();
        let is_unchanged = (before.as_ref()).map_or(is_plain, |before| before[index] == cell.role);
        // The last row says who leads at the end.
        let is_needed =
            (frame.has_offsets && !is_plain) || (frame.is_last && cell.line == Some(Line::Leader));
        if is_unchanged && !is_needed {
            cell.role.clear();
        }
    }
    cells
}

fn cell(frame: &Frame<'_>, cluster: &Cluster, broker: &Broker) -> ReplicaCell {
    let (text, partition) = (frame.text, &cluster.controller.partition);
    let fault = broker.is_up().then(|| stall(frame, broker.id)).flatten();
    let (line, role) = if !broker.is_up() {
        (None, say!(text, TimelineDown))
    } else if broker.leader().is_some() && partition.leader == Some(broker.id) {
        (Some(Line::Leader), say!(text, TimelineLeader))
    } else if broker.leader().is_some() {
        (Some(Line::OutOfSync), say!(text, StoryDeposed))
    } else if !partition.replicas.contains(&broker.id) {
        (None, say!(text, StoryNotReplica))
    } else if partition.isr.contains(broker.id) {
        (Some(Line::InSync), say!(text, StoryInSync))
    } else {
        (Some(Line::OutOfSync), say!(text, StoryOutOfSync))
    };
    let role = match fault.and_then(|fault| incident(text, SpanKind::Fault(fault))) {
        // Nobody can tell what a silent machine believes.
        Some(_) if is_silent(frame, broker.id) => say!(text, StorySilent),
        Some(fault) if line == Some(Line::InSync) => fault,
        Some(fault) => say!(text, ListMore, a = role, b = fault),
        None => role,
    };
    ReplicaCell {
        line,
        fill: if broker.is_up() {
            fault.map(|_| Fill::Stalled)
        } else {
            Some(Fill::Down)
        },
        blocks: log::blocks(frame, cluster, broker),
        role,
        offsets: match frame.has_offsets && broker.is_up() {
            true => format!("LEO {}, HW {}", broker.leo(), broker.hw().min(broker.leo())),
            false => String::new(),
        },
        lag: lag(frame, broker.id),
    }
}

fn is_silent(frame: &Frame<'_>, broker: BrokerId) -> bool {
    Faults::after(frame.run(), frame.events.end)
        .silent
        .contains(broker)
}

fn stall(frame: &Frame<'_>, broker: BrokerId) -> Option<Fault> {
    // The timeline has one state per millisecond, which may already include the next scene's fault.
    let is_fault = |kind: &EventKind| {
        matches!(
            kind,
            EventKind::LinkChanged { .. } | EventKind::Incident { .. }
        )
    };
    let earlier = &frame.run().events[..frame.events.end as usize];
    let may_be_early =
        frame.next == Some(frame.end.at) && !earlier.iter().any(|event| is_fault(&event.kind));
    frame
        .states(Lane::Broker(broker))
        .find_map(|kind| match kind {
            SpanKind::Fault(fault) if fault != Fault::Down && !may_be_early => Some(fault),
            _ => None,
        })
}

/// The longest time that the follower's HW stayed behind, among those that began in this scene.
fn lag(frame: &Frame<'_>, broker: BrokerId) -> Option<Lag> {
    let spans = frame.timeline().spans.iter();
    let behind = spans.filter(|span| {
        span.lane == Lane::Broker(broker) && matches!(span.kind, SpanKind::HwLag(1..))
    });
    let mut periods: Vec<(Millis, Option<Millis>)> = Vec::new();
    for span in behind {
        match periods.last_mut() {
            Some((_, end)) if *end == Some(span.start) => *end = span.end,
            _ => periods.push((span.start, span.end)),
        }
    }
    let began_here =
        |start: Millis| frame.start <= start && start <= frame.end.at && Some(start) != frame.next;
    let lengths = periods.into_iter().filter(|(start, _)| began_here(*start));
    let longest = lengths
        .map(|(start, end)| end.map_or(Millis(u64::MAX), |end| end.since(start)))
        .max()?;
    Some(Lag {
        text: match longest {
            Millis(u64::MAX) => say!(frame.text, StoryHwBehind),
            time => say!(frame.text, StoryHwLate, time = duration(time)),
        },
        // 1 ms fills an eighth of the cell, and 30 s all of it.
        percent: (12 + longest.0.max(1).ilog2() * 6).min(100),
    })
}
