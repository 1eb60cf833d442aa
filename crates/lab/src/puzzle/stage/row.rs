//! A record row as the stage draws it: a cell for each record, and one label at most.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::sim::RecordVerdict;
use highwater_diagram::cluster::records::{LossPart, RecordRow, RowMark, words};
use highwater_diagram::cluster::{ClusterSnapshot, labels};
use highwater_diagram::part::{FigurePart, Parts};
use highwater_i18n::{Text, say};
use highwater_summary::{ClusterStatus, ReplicaRole};

use crate::session::RunResult;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub name: String,
    /// `None` for the producer.
    pub role: Option<Role>,
    /// One for each record that has reached a log, up to the stage's columns.
    pub cells: Vec<Cell>,
    /// The cells in words, for screen readers.
    pub description: String,
    pub label: Option<Label>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Leader,
    Follower,
    /// Running again, but not back in sync.
    Restarted,
    ShutDown,
    Crashed,
}

/// The place of one record in a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cell {
    /// The node has the record. The stage draws no HW, so [`RowMark::BelowHw`] means that the
    /// record is committed, whether or not this broker knows it.
    Has(RowMark),
    /// The broker lacks a record that is not lost.
    Missed,
    LacksLost,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Label {
    pub text: String,
    pub is_about_loss: bool,
}

impl Row {
    /// `None` if `snapshot` has no record row for `node`.
    pub(super) fn new(
        text: &Text,
        run: &RunResult,
        snapshot: &ClusterSnapshot,
        node: Node,
    ) -> Option<Row> {
        let rows = snapshot.records.as_ref()?;
        let row = rows.row(node)?;
        let now = snapshot.at;
        let columns = run
            .verdict
            .records
            .iter()
            .take(rows.context.columns as usize);
        let records = columns.filter(|record| is_written(record, now));

        let (role, cells) = if let Node::Broker(id) = node {
            let cells: Vec<_> = records.map(|it| log_cell(row, it, now)).collect();
            (Some(Role::of(run.index().at(now), id)), cells)
        } else {
            let cells = records.filter_map(|it| producer_cell(row, it)).collect();
            (None, cells)
        };
        let label = label(text, row, rows.loss_part(node), &cells);

        let without_offsets = Parts::ALL.without([FigurePart::Hw, FigurePart::Leo]);
        Some(Row {
            name: labels::name(text, node),
            role,
            cells,
            description: words::describe(text, snapshot, node, without_offsets)?,
            label,
        })
    }
}

impl Role {
    fn of(status: &ClusterStatus, broker: BrokerId) -> Role {
        match status.role_of(broker) {
            ReplicaRole::Down if status.crashed.contains(broker) => Role::Crashed,
            ReplicaRole::Down => Role::ShutDown,
            ReplicaRole::Leader | ReplicaRole::StaleLeader => Role::Leader,
            ReplicaRole::InSync => Role::Follower,
            ReplicaRole::Starting | ReplicaRole::OutOfSync | ReplicaRole::Unassigned => {
                Role::Restarted
            }
        }
    }

    pub fn name(self, text: &Text) -> String {
        match self {
            Role::Leader => say!(text, ClusterLeader),
            Role::Follower => say!(text, ClusterFollower),
            Role::Restarted => say!(text, ChartRestarted),
            Role::ShutDown => say!(text, ClusterShutDown),
            Role::Crashed => say!(text, ClusterCrashed),
        }
    }
}

/// Whether a leader has appended `record` by `time`.
pub(super) fn is_written(record: &RecordVerdict, time: Millis) -> bool {
    let first = record.appended.first();
    first.is_some_and(|append| append.since.at <= time)
}

fn producer_cell(row: &RecordRow, record: &RecordVerdict) -> Option<Cell> {
    let span = row.span_of(record.record)?;
    Some(Cell::Has(if span.is_lost {
        RowMark::LostAtClient
    } else {
        span.mark
    }))
}

fn log_cell(row: &RecordRow, record: &RecordVerdict, now: Millis) -> Cell {
    let is_committed = record.committed.is_some_and(|since| since.at <= now);

    match row.span_of(record.record) {
        Some(span) if span.is_lost => Cell::Has(RowMark::LostInLog),
        Some(span) if span.mark == RowMark::Offline => Cell::Has(RowMark::Offline),
        Some(_) if is_committed => Cell::Has(RowMark::BelowHw),
        Some(_) => Cell::Has(RowMark::AboveHw),
        None if row.lacks_lost(record.record) => Cell::LacksLost,
        None => Cell::Missed,
    }
}

fn label(text: &Text, row: &RecordRow, loss: Option<LossPart>, cells: &[Cell]) -> Option<Label> {
    let missed = cells.iter().filter(|cell| **cell == Cell::Missed).count();
    let waiting = row.count(RowMark::Waiting);

    let words = match loss {
        // This stage has room for the reason.
        Some(LossPart::Dropped) => say!(text, FrontDropped),
        Some(part) => part.words(text),
        None if missed > 0 => say!(text, FrontMissed, n = missed),
        None if waiting > 0 => say!(text, RowWaiting, n = waiting),
        None => return None,
    };
    Some(Label {
        text: words,
        is_about_loss: loss.is_some(),
    })
}
