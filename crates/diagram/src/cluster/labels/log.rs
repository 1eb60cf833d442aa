//! The text of a replica's log: its cells, their legend and a description for screen readers.

use highwater_core::kafka::ids::Offset;
use highwater_core::kafka::record::Payload;
use highwater_i18n::arg::list;
use highwater_i18n::{Arg, Text, say};

use crate::cluster::{Cell, ClusterSnapshot, Replica};
use crate::marks::{LegendEntry, LegendSample, RecordMark};
use crate::part::{FigurePart, Parts};

/// The text and style of one cell: a box that represents one or more offsets of a replica's log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CellLabel {
    /// The cell's main text: "m3" for a record (its offset if names are hidden), "C" or "A" for a commit or abort marker,
    /// and "⋯" or "⋯e2" (with the epoch) for several offsets.
    pub name: String,
    /// The offsets, shortened to fit: "7", "3–9", or "…34" for 1234. Empty if `name` shows the offset instead.
    pub offset: String,
    /// The leader epoch of a single-offset cell, such as "e2". `None` if epochs are hidden or [not
    /// relevant](ClusterSnapshot::are_epochs_relevant).
    pub epoch: Option<String>,
    /// For example, "offset 3, leader epoch 2".
    pub tooltip: String,
    pub class: &'static str,
    /// The number of the record in this cell (1 for m1), if it holds exactly one record sent during the run.
    pub record: Option<u64>,
}

/// The text and style of each cell in a replica's log.
pub fn cell_labels(
    text: &Text,
    snapshot: &ClusterSnapshot,
    replica: &Replica,
    parts: Parts,
) -> Vec<CellLabel> {
    let epochs = parts.has(FigurePart::Epochs) && snapshot.are_epochs_relevant();
    let label = |cell: &Cell| CellLabel {
        name: match cell.epoch {
            // Put the epoch in the name, because a range such as "3–9" fills the line where the epoch normally goes.
            Some(epoch) if epochs && cell.count() > 1 => format!("⋯e{epoch}"),
            _ => cell_name(cell),
        },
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
            .filter(|_| epochs && cell.count() == 1)
            .map(|epoch| format!("e{epoch}")),
        tooltip: cell_tooltip(text, cell, parts),
        class: match displayed_record_state(cell, parts) {
            Some(mark) => mark.class(),
            None if parts.has(FigurePart::Slots) => "cl-empty",
            None => "cl-empty cl-blank",
        },
        record: cell.record(),
    };
    let label_or_offset = |cell: &Cell| {
        let mut label = label(cell);
        let is_record = matches!(
            cell.payload,
            Some(Payload::Records { .. } | Payload::Before)
        );
        if !parts.has(FigurePart::Names) && is_record && cell.count() == 1 {
            label.name = std::mem::take(&mut label.offset);
        }
        label
    };
    replica.cells.iter().map(label_or_offset).collect()
}

/// The record state to draw, or `None` for an empty cell. A figure that hides the HW must not show which records are
/// committed, so it draws committed and uncommitted records as `Stored`.
fn displayed_record_state(cell: &Cell, parts: Parts) -> Option<RecordMark> {
    use RecordMark::*;
    match cell.mark? {
        Committed | CommittedElsewhere | Uncommitted | Undecided if !parts.has(FigurePart::Hw) => {
            Some(Stored)
        }
        mark => Some(mark),
    }
}

fn cell_tooltip(text: &Text, cell: &Cell, parts: Parts) -> String {
    let (from, end) = (cell.offsets.start, cell.offsets.end);
    let offsets = say!(text, TimelineOffsets, offsets = Arg::Offsets { from, end });
    match cell.epoch.filter(|_| parts.has(FigurePart::Epochs)) {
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

/// The LSO, HW or LEO of a replica, drawn as a vertical line across its log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OffsetMark {
    /// The label: "LSO", "HW" or "LEO".
    pub name: &'static str,
    pub offset: Offset,
    /// "lso", "hw" or "leo": the id of the glossary entry, and the suffix of the line's CSS class.
    pub term: &'static str,
    /// The number of log cells to the left of the line.
    pub column: usize,
}

/// Returns the LSO, HW and LEO lines that `parts` shows, from left to right. The LSO is included only while it is below
/// the HW.
pub fn offset_marks(replica: &Replica, parts: Parts) -> Vec<OffsetMark> {
    let all = [
        ("LSO", "lso", replica.lso),
        ("HW", "hw", replica.hw),
        ("LEO", "leo", replica.leo),
    ];
    let shown = all.into_iter().filter(|(_, term, offset)| match *term {
        "lso" => parts.has(FigurePart::Hw) && *offset < replica.hw,
        "hw" => parts.has(FigurePart::Hw),
        _ => parts.has(FigurePart::Leo),
    });
    let mark = |(name, term, offset)| OffsetMark {
        name,
        offset,
        term,
        column: replica.column(offset),
    };
    shown.map(mark).collect()
}

/// Returns the legend entries for the record states and symbols (such as `⋯` or `e2`) that the visible cells use.
pub fn legend_entries(text: &Text, snapshot: &ClusterSnapshot, parts: Parts) -> Vec<LegendEntry> {
    let rows = snapshot.rows(parts).into_iter();
    let cells = rows
        .filter_map(|node| snapshot.replica(node))
        .flat_map(|replica| &replica.cells);
    let notation = |cell: &Cell| match (cell.payload?, cell.count()) {
        (_, 2..) => Some(say!(text, ClusterKeyFolded)),
        (Payload::Marker { .. }, _) => Some(say!(text, ClusterKeyMarkers)),
        (Payload::Before, _) if parts.has(FigurePart::Names) => Some(say!(text, ClusterKeyEarlier)),
        _ => None,
    };
    let newest_epoch = cells.clone().filter_map(|cell| cell.epoch).max();
    let epoch = newest_epoch
        .filter(|_| parts.has(FigurePart::Epochs) && snapshot.are_epochs_relevant())
        .map(|epoch| say!(text, ClusterKeyEpoch, epoch));
    let notations = cells.clone().filter_map(notation).chain(epoch);
    let marks = LegendEntry::for_record_marks(
        text,
        cells.filter_map(|cell| displayed_record_state(cell, parts)),
    );
    let notations = notations.map(|meaning| LegendEntry::new(LegendSample::Notation, meaning));
    LegendEntry::merge(marks.into_iter().chain(notations))
}

/// Describes a replica's log for screen readers, omitting the details that `parts` hides.
pub fn describe_log(text: &Text, replica: &Replica, parts: Parts) -> String {
    let is_unnamed =
        |cell: &Cell| matches!(cell.payload, Some(Payload::Before)) || cell.count() > 1;
    let name = |cells: &[&Cell]| match cells {
        [only] if !is_unnamed(only) => cell_name(only),
        _ => Arg::SomeRecords(cells.iter().map(|cell| cell.count()).sum()).write(text),
    };
    let markers: Vec<_> = offset_marks(replica, parts)
        .into_iter()
        .map(|mark| format!("{} {}", mark.name, mark.offset))
        .collect();
    let mut clauses = Vec::from_iter((!markers.is_empty()).then(|| markers.join(", ")));
    let cells = Vec::from_iter(&replica.cells);
    for group in
        cells.chunk_by(|a, b| displayed_record_state(a, parts) == displayed_record_state(b, parts))
    {
        if let Some(mark) = displayed_record_state(group[0], parts) {
            let names = Vec::from_iter(
                group
                    .chunk_by(|a, b| is_unnamed(a) && is_unnamed(b))
                    .map(name),
            );
            clauses.push(format!("{}: {}", mark.meaning(text), list(text, names)));
        }
    }
    if clauses.is_empty() {
        return say!(text, ClusterNoRecords);
    }
    clauses.join("; ")
}
