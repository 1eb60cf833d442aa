//! The text of a replica's log: its cells, their legend and a description for screen readers.

use highwater_core::kafka::ids::Offset;
use highwater_core::kafka::record::Payload;
use highwater_i18n::arg::list;
use highwater_i18n::{Arg, Text, say};

use super::MASKED;
use crate::cluster::log::format_offsets;
use crate::cluster::records::words;
use crate::cluster::{Cell, ClusterSnapshot, Replica};
use crate::marks::{LegendEntry, LegendSample, RecordMark};
use crate::part::{FigurePart, Mask, Parts};

/// The text and style of one cell: a box that represents one or more offsets of a replica's log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CellLabel {
    /// The cell's main text: "m3" for a record (its offset if names are hidden), "C" or "A" for a
    /// commit or abort marker, and "⋯" for several offsets. Empty if `offset` takes two lines.
    pub name: String,
    /// The offsets in full: "7", "3–9", or a longer range with a line break after its dash. Empty if
    /// `name` shows the offset instead. A view that has no room for all of it shows none of it.
    pub offset: String,
    /// See [`Cell::slots`].
    pub slots: usize,
    /// For example, "offset 3, leader epoch 2".
    pub tooltip: String,
    pub class: &'static str,
    /// The number of the record in this cell (1 for m1), if it holds exactly one record sent during
    /// the run.
    pub record: Option<u64>,
}

/// The text and style of each cell in a replica's log.
pub fn cell_labels(text: &Text, replica: &Replica, parts: Parts) -> Vec<CellLabel> {
    replica
        .cells
        .iter()
        .map(|cell| cell_label(text, replica, cell, parts))
        .collect()
}

fn cell_label(text: &Text, replica: &Replica, cell: &Cell, parts: Parts) -> CellLabel {
    let mut label = CellLabel {
        name: cell_name(cell),
        offset: match cell.mark {
            Some(_) => format_offsets(&cell.offsets),
            None => cell.offsets.start.to_string(),
        },
        slots: cell.slots,
        tooltip: cell_tooltip(text, cell, parts),
        class: match displayed_record_state(replica, cell, parts) {
            None if cell.is_lost => "cl-lacked",
            Some(mark) if cell.is_lost && mark != RecordMark::Dropped => "mark mark-lost",
            Some(mark) => mark.class(),
            None if parts.has(FigurePart::Slots) && cell.offsets.start == replica.leo => "cl-empty",
            None => "cl-empty cl-blank",
        },
        record: cell.record(),
    };

    let is_record = matches!(
        cell.payload,
        Some(Payload::Records { .. } | Payload::Before)
    );
    if label.offset.contains('\n') {
        label.name.clear();
    } else if !parts.has(FigurePart::Names) && is_record && cell.count() == 1 {
        // A long offset stays in the smaller font.
        label.name = if cell.has_long_offsets() {
            String::new()
        } else {
            std::mem::take(&mut label.offset)
        };
    }
    label
}

/// The record state to draw, or `None` for an empty cell. A figure that hides the HW must not show
/// which records are committed, so it draws committed and uncommitted records as `Stored`.
pub(super) fn displayed_record_state(
    replica: &Replica,
    cell: &Cell,
    parts: Parts,
) -> Option<RecordMark> {
    use RecordMark::*;
    let hides_hw = !parts.has(FigurePart::Hw) || replica.is_hw_masked(parts);
    match cell.mark? {
        Committed | CommittedElsewhere | Uncommitted | Undecided if hides_hw => Some(Stored),
        mark => Some(mark),
    }
}

fn cell_tooltip(text: &Text, cell: &Cell, parts: Parts) -> String {
    let (from, end) = (cell.offsets.start, cell.offsets.end);
    let offsets = say!(text, TimelineOffsets, offsets = Arg::Offsets { from, end });
    let shows_epochs = parts.has(FigurePart::Epochs) && !parts.masks(Mask::Epochs);
    match cell.epoch {
        Some(epoch) if shows_epochs => say!(text, ClusterCellEpoch, offsets, epoch),
        _ => offsets,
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

/// The LSO, HW or LEO of a replica, drawn as a vertical line across its log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OffsetMark {
    /// The label: "LSO", "HW" or "LEO".
    pub name: &'static str,
    pub offset: Offset,
    /// "lso", "hw" or "leo": the id of the glossary entry, and the suffix of the line's CSS class.
    pub term: &'static str,
    /// The number of log cells to the left of the line. `None` if an open question hides the value.
    pub column: Option<usize>,
}

impl OffsetMark {
    /// For example, "HW 2" or "HW ?".
    pub fn label(&self) -> String {
        match self.column {
            Some(_) => format!("{} {}", self.name, self.offset),
            None => format!("{} {MASKED}", self.name),
        }
    }
}

/// Returns the LSO, HW and LEO lines that `parts` shows, from left to right. The LSO is included
/// only while it is below the HW, is asked for, or is the leader's in a run with transactions.
pub fn offset_marks(replica: &Replica, parts: Parts) -> Vec<OffsetMark> {
    let has_hw = parts.has(FigurePart::Hw);
    let is_hw_masked = replica.is_hw_masked(parts);
    let is_lso_masked = parts.masks(Mask::Lso);
    let is_lso_relevant = replica.always_shows_lso || replica.lso < replica.hw;
    let has_lso = has_hw && (is_lso_masked || (is_lso_relevant && !is_hw_masked));

    let mark = |name, term, offset, is_masked: bool| OffsetMark {
        name,
        offset,
        term,
        column: (!is_masked).then(|| replica.column(offset)),
    };
    let mut marks = Vec::new();
    if has_lso {
        marks.push(mark("LSO", "lso", replica.lso, is_lso_masked));
    }
    if has_hw {
        marks.push(mark("HW", "hw", replica.hw, is_hw_masked));
    }
    if parts.has(FigurePart::Leo) {
        marks.push(mark(
            "LEO",
            "leo",
            replica.leo,
            replica.is_leo_masked(parts),
        ));
    }
    marks
}

/// Returns the legend entries for the record states and symbols (such as `⋯`) that the visible
/// cells use.
pub fn legend_entries(text: &Text, snapshot: &ClusterSnapshot, parts: Parts) -> Vec<LegendEntry> {
    if snapshot.records.is_some() {
        return words::legend_entries(text, parts);
    }

    let rows = snapshot.rows(parts).into_iter();
    let replicas: Vec<_> = rows.filter_map(|node| snapshot.replica(node)).collect();

    let notation = |cell: &Cell| match (cell.payload?, cell.count()) {
        (_, 2..) => (!cell.has_long_offsets()).then(|| say!(text, ClusterKeyFolded)),
        (Payload::Marker { .. }, _) => Some(say!(text, ClusterKeyMarkers)),
        (Payload::Before, _) if parts.has(FigurePart::Names) => Some(say!(text, ClusterKeyEarlier)),
        _ => None,
    };
    let notations = replicas
        .iter()
        .flat_map(|replica| &replica.cells)
        .filter_map(notation);

    let states = replicas.iter().flat_map(|replica| {
        let cells = replica.cells.iter();
        cells.filter_map(move |cell| displayed_record_state(replica, cell, parts))
    });
    let marks = LegendEntry::for_record_marks(text, states);
    let notations = notations.map(|meaning| LegendEntry::new(LegendSample::Notation, meaning));
    LegendEntry::merge(marks.into_iter().chain(notations))
}

/// Describes a replica's log for screen readers, omitting the details that `parts` hides.
pub fn describe_log(text: &Text, replica: &Replica, parts: Parts) -> String {
    let mut clauses = Vec::new();
    let markers: Vec<_> = offset_marks(replica, parts)
        .iter()
        .map(OffsetMark::label)
        .collect();
    if !markers.is_empty() {
        clauses.push(markers.join(", "));
    }

    let state = |cell: &Cell| displayed_record_state(replica, cell, parts);
    for group in replica.cells.chunk_by(|a, b| state(a) == state(b)) {
        if let Some(mark) = state(&group[0]) {
            let names = group
                .chunk_by(|a, b| is_unnamed(a) && is_unnamed(b))
                .map(|cells| name_or_count(text, cells))
                .collect();
            clauses.push(format!("{}: {}", mark.meaning(text), list(text, names)));
        }
    }

    let copies: Vec<_> = replica
        .cells
        .iter()
        .filter(|cell| cell.is_duplicate)
        .map(|cell| name_or_count(text, std::slice::from_ref(cell)))
        .collect();
    if !copies.is_empty() && !parts.masks(Mask::Duplicates) {
        clauses.push(format!(
            "{}: {}",
            say!(text, ClusterDuplicate),
            list(text, copies)
        ));
    }

    if clauses.is_empty() {
        return say!(text, ClusterNoRecords);
    }
    clauses.join("; ")
}

fn is_unnamed(cell: &Cell) -> bool {
    matches!(cell.payload, Some(Payload::Before)) || cell.count() > 1
}

/// The name of a single named cell, or else the number of records in `cells`.
fn name_or_count(text: &Text, cells: &[Cell]) -> String {
    match cells {
        [only] if !is_unnamed(only) => cell_name(only),
        _ => Arg::SomeRecords(cells.iter().map(Cell::count).sum()).write(text),
    }
}
