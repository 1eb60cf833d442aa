//! The styles ("marks") that show a record's state in every view, and the legend entries.
//! `style/marks.css` defines their appearance on the page and in pictures.

mod commits;
mod log;

use highwater_core::kafka::log::Log;
use highwater_core::kafka::map::Set;
use highwater_core::kafka::record::{Batch, Payload};
use highwater_i18n::{Key, Text};

use crate::cluster::records::RowMark;

pub(crate) use commits::Commits;
pub(crate) use log::LogMarks;
pub use log::logs_have_epochs;

/// The state of a record in one replica's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RecordMark {
    /// The record is in the log, whether committed or not. Used where the HW is not shown.
    Stored,
    /// The record is below the replica's own HW.
    Committed,
    /// A HW has passed the record, but this replica's HW is not above it.
    CommittedElsewhere,
    /// No HW has passed the record.
    Uncommitted,
    /// The leader's log has another record at this offset, or lacks this one although it was
    /// committed.
    Diverged,
    /// The record is below a broker's HW, but that HW has not passed its transaction's commit or
    /// abort marker.
    Undecided,
    /// The record belongs to a transaction whose abort marker is below the replica's HW.
    Aborted,
    /// The record was truncated, or lost with the disk.
    Dropped,
    /// Retention has deleted the record.
    Expired,
    /// The record is on a broker that is down.
    Offline,
}

impl RecordMark {
    /// Refines the result of `LogMarks::at`, which ignores transactions, to `Aborted` or
    /// `Undecided` where they apply.
    pub fn with_transaction_state(self, log: &Log, batch: &Batch) -> RecordMark {
        let is_marker = matches!(batch.payload, Payload::Marker { .. });
        let is_pending = is_in_pending_transaction(log, batch);

        match self {
            RecordMark::Offline | RecordMark::Diverged => self,
            RecordMark::Committed | RecordMark::CommittedElsewhere if is_pending => {
                RecordMark::Undecided
            }
            _ if !is_marker && !is_pending && log.producers().is_aborted(batch) => {
                RecordMark::Aborted
            }
            _ => self,
        }
    }

    /// The CSS classes of the record's box. In SVG, the box's text has them too.
    pub fn class(self) -> &'static str {
        match self {
            RecordMark::Stored => "mark mark-stored",
            RecordMark::Committed => "mark mark-committed",
            RecordMark::CommittedElsewhere => "mark mark-unaware",
            RecordMark::Uncommitted => "mark mark-uncommitted",
            RecordMark::Diverged => "mark mark-diverged",
            RecordMark::Undecided => "mark mark-undecided",
            RecordMark::Aborted => "mark mark-aborted",
            RecordMark::Dropped => "mark mark-dropped",
            RecordMark::Expired => "mark mark-expired",
            RecordMark::Offline => "mark mark-offline",
        }
    }

    /// The text that explains this state in a legend.
    pub fn meaning(self, text: &Text) -> String {
        let key = match self {
            RecordMark::Stored => Key::MarkStored,
            RecordMark::Committed => Key::MarkCommitted,
            RecordMark::CommittedElsewhere => Key::MarkUnaware,
            RecordMark::Uncommitted => Key::MarkUncommitted,
            RecordMark::Diverged => Key::MarkDiverged,
            RecordMark::Undecided => Key::MarkUndecided,
            RecordMark::Aborted => Key::MarkAborted,
            RecordMark::Dropped => Key::MarkDropped,
            RecordMark::Expired => Key::MarkExpired,
            RecordMark::Offline => Key::MarkOffline,
        };
        text.fill(key, &[])
    }
}

/// The vertical line at a table cell's left edge, which shows a broker's role or a client's wait.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Line {
    /// A thick line, for the leader.
    Leader,
    /// A thin line, for a follower in the ISR.
    InSync,
    /// A dotted line, for a follower outside the ISR.
    OutOfSync,
    /// A grey bar begins in this row. It lasts while a write awaits its result or a record is not
    /// yet readable.
    WaitStart,
    /// The grey bar that shows a wait continues through this row.
    Wait,
    /// The grey bar that shows a wait ends at this row's first line of text.
    WaitEnd,
    /// An amber line beside the Story view's rows during a long write or read outage.
    Outage,
}

/// The background of a cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Fill {
    /// Pale blue: the follower's HW is behind the leader's.
    Lag,
    /// A grey background: the broker is down or, in a client's column, the partition has no leader.
    Down,
    /// Hatched: the broker is paused, frozen or cut off.
    Stalled,
    /// A pale blue, hatched background: the follower's HW lags, and the follower is also paused,
    /// frozen or cut off.
    StalledLag,
}

/// The line and the background of a table cell, which the legend explains.
pub(crate) struct CellStyle {
    /// Whether the cell is a broker's rather than a client's.
    pub is_broker: bool,
    pub line: Option<Line>,
    pub fill: Option<Fill>,
}

impl Line {
    /// The line that represents this one in a legend, and its explanation.
    fn legend_sample(self) -> (Line, Key) {
        match self {
            Line::Leader => (self, Key::TimelineLeader),
            Line::InSync => (self, Key::StoryInSync),
            Line::OutOfSync => (self, Key::StoryOutOfSync),
            Line::WaitStart | Line::Wait | Line::WaitEnd => (Line::Wait, Key::TimelineKeyWait),
            Line::Outage => (self, Key::StoryKeyStopped),
        }
    }

    pub fn class(self) -> &'static str {
        match self {
            Line::Leader => "tl-line tl-leads",
            Line::InSync => "tl-line",
            Line::OutOfSync => "tl-line tl-out",
            Line::WaitStart => "tl-wait tl-wait-start",
            Line::Wait => "tl-wait",
            Line::WaitEnd => "tl-wait tl-wait-end",
            Line::Outage => "tl-stopped",
        }
    }
}

impl Fill {
    pub fn class(self) -> &'static str {
        match self {
            Fill::Lag => "tl-lag",
            Fill::Down => "tl-down",
            Fill::Stalled => "tl-stalled",
            Fill::StalledLag => "tl-stalled tl-lag",
        }
    }
}

/// Whether a batch belongs to a transaction that has no marker below the HW of `log` yet, and so
/// still holds its LSO.
pub(crate) fn is_in_pending_transaction(log: &Log, batch: &Batch) -> bool {
    let Some(stamp) = batch.producer.filter(|stamp| stamp.transactional) else {
        return false;
    };

    let ends_transaction = |later: &Batch| {
        matches!(later.payload, Payload::Marker { .. })
            && later.producer.is_some_and(|other| other.id == stamp.id)
            && (batch.base..log.hw()).contains(&later.base)
    };
    log.first_unstable()
        .is_some_and(|first| (first..log.leo()).contains(&batch.base))
        && !matches!(batch.payload, Payload::Marker { .. })
        && !log.batches().iter().any(ends_transaction)
}

/// The symbol that a legend entry explains. A legend lists its entries in the order of these
/// variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LegendSample {
    Record(RecordMark),
    Row(RowMark),
    /// The line at the edge of a table cell.
    Line(Line),
    /// The background of a table cell.
    Fill(Fill),
    /// The bar of a follower's HW lag.
    LagBar,
    /// The bar of a HW lag that contributes to a loss.
    HarmfulLagBar,
    /// The highlighted number of a Story view row that is a cause of the run's result.
    Cause,
    /// The ring around the record that a lesson step is about.
    Ring,
    /// The entry has no symbol, because it explains an abbreviation or a notation.
    Notation,
}

/// A symbol that a view draws, with its explanation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LegendEntry {
    pub sample: LegendSample,
    pub meaning: String,
    /// The id of the glossary term whose tooltip the entry opens.
    pub term: Option<&'static str>,
}

impl LegendEntry {
    /// Builds a view's legend from `(is_drawn, sample, meaning)` tuples, leaving out the symbols
    /// that the view did not draw.
    pub(crate) fn for_drawn_samples(
        text: &Text,
        candidates: &[(bool, LegendSample, Key)],
    ) -> Vec<LegendEntry> {
        let drawn = candidates.iter().filter(|(is_drawn, ..)| *is_drawn);
        drawn
            .map(|&(_, sample, key)| LegendEntry::new(sample, text.fill(key, &[])))
            .collect()
    }

    /// Returns an entry for each line and background of a table's cells.
    pub(crate) fn for_cells(
        text: &Text,
        cells: &mut dyn Iterator<Item = CellStyle>,
    ) -> Vec<LegendEntry> {
        let mut drawn = Vec::new();
        let mut add = |sample, key| {
            if !drawn.contains(&(sample, key)) {
                drawn.push((sample, key));
            }
        };

        for CellStyle {
            is_broker,
            line,
            fill,
        } in cells
        {
            if let Some(line) = line {
                let (line, key) = line.legend_sample();
                add(LegendSample::Line(line), key);
            }
            if matches!(fill, Some(Fill::Lag | Fill::StalledLag)) {
                add(LegendSample::Fill(Fill::Lag), Key::TimelineKeyLag);
            }
            if matches!(fill, Some(Fill::Stalled | Fill::StalledLag)) {
                add(LegendSample::Fill(Fill::Stalled), Key::StoryKeyStalled);
            }
            if fill == Some(Fill::Down) {
                let key = if is_broker {
                    Key::TimelineDown
                } else {
                    Key::TimelineNoLeader
                };
                add(LegendSample::Fill(Fill::Down), key);
            }
        }

        // A broker that is down and a missing leader have the same grey, so they share an entry.
        let grey = LegendSample::Fill(Fill::Down);
        if drawn.iter().filter(|(sample, _)| *sample == grey).count() > 1 {
            for (_, key) in drawn.iter_mut().filter(|(sample, _)| *sample == grey) {
                *key = Key::ClusterKeyDownOrNoLeader;
            }
        }

        let entries: Vec<_> = drawn
            .into_iter()
            .map(|(sample, key)| LegendEntry::new(sample, text.fill(key, &[])))
            .collect();
        LegendEntry::merge(entries)
    }

    pub fn new(sample: LegendSample, meaning: String) -> LegendEntry {
        LegendEntry {
            sample,
            meaning,
            term: None,
        }
    }

    /// Returns an entry for each record state in `drawn`, except `Stored`, which needs no
    /// explanation.
    pub fn for_record_marks(
        text: &Text,
        drawn: impl IntoIterator<Item = RecordMark>,
    ) -> Vec<LegendEntry> {
        let drawn = drawn.into_iter();
        let marks: Set<_> = drawn.filter(|mark| *mark != RecordMark::Stored).collect();
        let entry = |mark: RecordMark| LegendEntry {
            sample: LegendSample::Record(mark),
            meaning: mark.meaning(text),
            term: (mark == RecordMark::Committed).then_some("hw"),
        };
        marks.iter().copied().map(entry).collect()
    }

    /// Puts the entries of several views in legend order, without repeats.
    pub fn merge(entries: impl IntoIterator<Item = LegendEntry>) -> Vec<LegendEntry> {
        let mut merged: Vec<LegendEntry> = Vec::new();
        for entry in entries {
            if !merged.contains(&entry) {
                let place = merged.partition_point(|other| other.sample <= entry.sample);
                merged.insert(place, entry);
            }
        }
        merged
    }
}
