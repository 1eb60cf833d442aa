//! The text of a replica's log: its cells, their legend and a description for screen readers.

use highwater_core::kafka::ids::Offset;
use highwater_core::kafka::record::Payload;
use highwater_i18n::arg::list;
use highwater_i18n::{Arg, Text, say};

use crate::cluster::{Cell, CellState, ClusterSnapshot, Parts, Replica};

/// The text and style of one cell: a box that represents one or more offsets of a replica's log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CellLabel {
    /// The record's name (without names, its offset), `C` or `A` for a commit or abort marker, or `⋯` for several
    /// offsets.
    pub name: String,
    /// The cell's offset or range of offsets, shortened to fit.
    pub offset: String,
    /// The leader epoch of the cell's records. `None` if epochs are hidden or all cells have the same epoch.
    pub epoch: Option<String>,
    /// The offsets and the epoch in words.
    pub tooltip: String,
    /// The cell's CSS class.
    pub class: &'static str,
    /// The number of the record in this cell (1 for m1), if it holds exactly one record sent during the run.
    pub record: Option<u64>,
}

/// The text and style of each cell in a replica's log.
pub fn cells(
    text: &Text,
    snapshot: &ClusterSnapshot,
    replica: &Replica,
    parts: Parts,
) -> Vec<CellLabel> {
    let epochs = parts.epochs && snapshot.epochs_differ();
    let label = |cell: &Cell| CellLabel {
        name: cell_name(cell),
        offset: match cell.offsets.start.0 {
            offset if cell.count() > 1 && cell.offsets.end.0 <= 100 => {
                format!("{offset}–{}", cell.offsets.end.0 - 1)
            }
            1000.. if cell.count() > 1 => "…".to_owned(),
            offset if cell.count() > 1 => format!("{offset}…"),
            offset @ 1000.. => format!("…{:02}", offset % 100),
            offset => offset.to_string(),
        },
        epoch: cell
            .epoch
            // A range of offsets leaves no room for it.
            .filter(|_| epochs && cell.count() == 1)
            .map(|epoch| format!("e{epoch}")),
        tooltip: cell_tooltip(text, cell, parts),
        class: match cell.state {
            CellState::Empty if !parts.slots => "cl-empty cl-blank",
            CellState::Empty => "cl-empty",
            CellState::Removed => "cl-removed",
            CellState::Expired => "cl-expired",
            _ if cell.aborted => "cl-aborted",
            _ if !parts.hw => "cl-stored",
            CellState::Committed if cell.in_transaction => "cl-committed cl-undecided",
            CellState::Uncommitted if cell.in_transaction => "cl-uncommitted cl-undecided",
            CellState::Committed => "cl-committed",
            CellState::Uncommitted => "cl-uncommitted",
        },
        record: cell.record(),
    };
    let by_offset = |cell: &Cell| {
        let mut label = label(cell);
        let is_record = matches!(
            cell.payload,
            Some(Payload::Records { .. } | Payload::Before)
        );
        if !parts.names && is_record && cell.count() == 1 {
            label.name = std::mem::take(&mut label.offset);
        }
        label
    };
    replica.cells.iter().map(by_offset).collect()
}

fn cell_tooltip(text: &Text, cell: &Cell, parts: Parts) -> String {
    let (from, end) = (cell.offsets.start, cell.offsets.end);
    let offsets = say!(text, TimelineOffsets, offsets = Arg::Offsets { from, end });
    match cell.epoch.filter(|_| parts.epochs) {
        Some(epoch) => say!(text, ClusterCellEpoch, offsets = offsets, epoch = epoch),
        None => offsets,
    }
}

fn cell_name(cell: &Cell) -> String {
    match (cell.payload, cell.count()) {
        (None, _) => String::new(),
        (_, 2..) => "⋯".to_owned(),
        (Some(Payload::Records { first }), _) => format!("m{first}"),
        (Some(Payload::Marker { commit }), _) => if commit { "C" } else { "A" }.to_owned(),
        (Some(Payload::Before), _) => "•".to_owned(),
    }
}

/// An offset that is named under a log or beside it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// Such as "HW".
    pub name: &'static str,
    /// The offset.
    pub offset: Offset,
    /// Whether the next mark has the same offset, so that a row of labels can read "HW = LEO 4".
    pub is_shared: bool,
    /// Its glossary entry, and the suffix of its CSS class.
    pub term: &'static str,
    /// The number of cells before it.
    pub column: usize,
}

/// The marks of a log from left to right. The LSO has one only while it is below the HW.
pub fn marks(replica: &Replica, parts: Parts) -> Vec<Mark> {
    let all = [
        (
            parts.hw && replica.lso < replica.hw,
            "LSO",
            "lso",
            replica.lso,
        ),
        (parts.hw, "HW", "hw", replica.hw),
        (parts.leo, "LEO", "leo", replica.leo),
    ];
    let shown = all.into_iter().filter(|(shown, ..)| *shown);
    let mark = |(_, name, term, offset)| Mark {
        name,
        offset,
        is_shared: term == "hw" && parts.leo && offset == replica.leo,
        term,
        column: replica.column(offset),
    };
    shown.map(mark).collect()
}

/// The legend for the visible log cells. Each entry has the CSS class of a sample cell, if any, and its meaning.
pub fn legend(
    text: &Text,
    snapshot: &ClusterSnapshot,
    parts: Parts,
) -> Vec<(Option<&'static str>, String)> {
    let any = |test: fn(&Cell) -> bool| {
        snapshot
            .brokers
            .iter()
            .flat_map(|replica| &replica.cells)
            .any(test)
    };
    let entries = [
        (
            parts.hw,
            Some("cl-committed"),
            say!(text, ClusterKeyCommitted),
        ),
        (
            parts.hw,
            Some("cl-uncommitted"),
            say!(text, ClusterKeyUncommitted),
        ),
        (
            any(|cell| cell.state == CellState::Removed),
            Some("cl-removed"),
            say!(text, ClusterKeyRemoved),
        ),
        (
            any(|cell| cell.state == CellState::Expired),
            Some("cl-expired"),
            say!(text, ClusterKeyExpired),
        ),
        (
            parts.hw && any(|cell| cell.in_transaction),
            Some("cl-undecided"),
            say!(text, ClusterKeyOpen),
        ),
        (
            any(|cell| cell.aborted),
            Some("cl-aborted"),
            say!(text, ClusterKeyAborted),
        ),
        (
            any(|cell| matches!(cell.payload, Some(Payload::Marker { .. }))),
            None,
            say!(text, ClusterKeyMarkers),
        ),
        (
            any(|cell| cell.payload.is_some() && cell.count() > 1),
            None,
            say!(text, ClusterKeyFolded),
        ),
        (
            parts.names && any(|cell| cell.payload == Some(Payload::Before) && cell.count() == 1),
            None,
            say!(text, ClusterKeyEarlier),
        ),
    ];
    // The newest record on screen is the example for the notation of epochs.
    let cells = snapshot.brokers.iter().flat_map(|replica| &replica.cells);
    let example = cells
        .filter(|cell| cell.count() == 1)
        .filter_map(|cell| Some((cell.epoch?, cell.offsets.start)))
        .max()
        .filter(|_| parts.epochs && snapshot.epochs_differ())
        .map(|(epoch, offset)| say!(text, ClusterKeyEpoch, offset = offset, epoch = epoch));
    entries
        .into_iter()
        .filter(|(shown, ..)| *shown)
        .map(|(_, class, meaning)| (class, meaning))
        .chain(example.map(|meaning| (None, meaning)))
        .collect()
}

/// Describes a replica's log for screen readers, omitting the details that `parts` hides.
pub fn describe_log(text: &Text, replica: &Replica, parts: Parts) -> String {
    let is_unnamed =
        |cell: &Cell| matches!(cell.payload, Some(Payload::Before)) || cell.count() > 1;
    let name = |cells: &[&Cell]| match cells {
        [only] if !is_unnamed(only) => cell_name(only),
        _ => Arg::SomeRecords(cells.iter().map(|cell| cell.count()).sum()).write(text),
    };
    let mut groups: Vec<(&[CellState], String)> = if parts.hw {
        vec![
            (&[CellState::Committed], say!(text, ClusterKeyCommitted)),
            (&[CellState::Uncommitted], say!(text, ClusterKeyUncommitted)),
        ]
    } else {
        vec![(
            &[CellState::Committed, CellState::Uncommitted],
            say!(text, ClusterKeyStored),
        )]
    };
    groups.push((&[CellState::Removed], say!(text, ClusterKeyRemoved)));
    let markers: Vec<_> = marks(replica, parts)
        .into_iter()
        .map(|mark| format!("{} {}", mark.name, mark.offset))
        .collect();
    let mut clauses = Vec::from_iter((!markers.is_empty()).then(|| markers.join(", ")));
    for (states, meaning) in groups {
        let cells: Vec<_> = replica
            .cells
            .iter()
            .filter(|cell| states.contains(&cell.state))
            .collect();
        let names: Vec<_> = cells
            .chunk_by(|a, b| is_unnamed(a) && is_unnamed(b))
            .map(name)
            .collect();
        if !names.is_empty() {
            clauses.push(format!("{meaning}: {}", list(text, names)));
        }
    }
    if clauses.is_empty() {
        return say!(text, ClusterNoRecords);
    }
    clauses.join("; ")
}
