//! Lays out the replicas' logs as a table, with one row of cells for each log and the same columns
//! for all.
//!
//! A column covers one offset, or a range of offsets when the logs are long. Every HW, LEO, LSO and
//! log start falls on a column boundary, so each is drawn at its exact position however far apart
//! the replicas are. A column is one or more *slots* wide, so that its offsets fit in full.

#[cfg(test)]
mod tests;

use std::ops::Range;

use highwater_core::kafka::broker::Broker;
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::Event;
use highwater_core::kafka::ids::{LeaderEpoch, Offset};
use highwater_core::kafka::log::Log;
use highwater_core::kafka::log::merge_ranges;
use highwater_core::kafka::map::Set;
use highwater_core::kafka::record::{Batch, Payload};
use highwater_core::sim::Run;

use super::history;
use super::records::RecordRows;
use crate::marks::{Commits, LogMarks, RecordMark, is_in_pending_transaction, logs_have_epochs};

/// If all logs together span at most this many offsets, each offset gets its own column.
const MAX_UNCONDENSED_OFFSETS: u64 = 8;
/// The limit on the total number of columns when the logs are split at leader epoch changes, newest
/// change first.
const MAX_COLUMNS_FOR_EPOCHS: usize = 10;
/// The limit on their total width. More slots would not fit a post.
const MAX_SLOTS_FOR_EPOCHS: u64 = 16;

/// A range that is this many times as long as another of at least this many offsets is a slot wider.
const MUCH_LONGER: u64 = 10;

/// The number of characters of an offset that fit one slot.
const CHARACTERS_PER_SLOT: usize = 4;
/// A range that ends by this offset fits one line of one slot, as in "10–36".
const MAX_ONE_LINE_END: Offset = Offset(100);
/// From this offset on, a record needs a name to get a column of its own.
const FIRST_LONG_OFFSET: Offset = Offset(1000);

/// The offsets of a column, as its cells show them: "7", "3–9", or a longer range on two lines.
pub(super) fn format_offsets(offsets: &Range<Offset>) -> String {
    let (first, last) = (offsets.start.0, offsets.end.0.saturating_sub(1));
    if first >= last {
        first.to_string()
    } else if offsets.end <= MAX_ONE_LINE_END {
        format!("{first}–{last}")
    } else {
        format!("{first}–\n{last}")
    }
}

/// The width that a column's offsets need.
fn slots(offsets: &Range<Offset>) -> usize {
    if offsets.end <= MAX_ONE_LINE_END {
        return 1;
    }
    let label = format_offsets(offsets);
    let longest = label.lines().map(|line| line.chars().count()).max();
    longest.unwrap_or(1).div_ceil(CHARACTERS_PER_SLOT)
}

/// One box in the drawing of a log. It represents one offset or a range of offsets.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cell {
    pub offsets: Range<Offset>,
    /// The cell's width, as a multiple of that of an ordinary cell.
    pub slots: usize,
    /// The state of the cell's records in the broker's log, or `None` if the log has never held the
    /// cell's first offset.
    pub mark: Option<RecordMark>,
    /// The content of the log at the cell's first offset: records or a transaction marker.
    pub payload: Option<Payload>,
    /// The leader epoch, if all of the cell's offsets share one and the release's logs store it.
    pub epoch: Option<LeaderEpoch>,
    /// Whether the log already has all of the cell's records at lower offsets.
    pub is_duplicate: bool,
    /// Whether the cell has lost records, or is empty where another log has them. Only the stage
    /// sets it.
    pub is_lost: bool,
}

impl Cell {
    /// `history` has every batch that the broker has held, so that a cell can show a dropped one.
    fn new(
        marks: &LogMarks<'_>,
        history: &[Batch],
        duplicates: &[Range<Offset>],
        (offsets, slots): (Range<Offset>, usize),
        has_epochs: bool,
    ) -> Cell {
        let log = &marks.broker.log;
        let batch_at = |offset: Offset| {
            let dropped = || {
                history
                    .iter()
                    .rfind(|batch| (batch.base..batch.end()).contains(&offset))
            };
            log.batch_at(offset).or_else(dropped)?.starting_at(offset)
        };
        let Some(first) = batch_at(offsets.start) else {
            return Cell {
                offsets,
                slots,
                ..Cell::default()
            };
        };
        let last = batch_at(Offset(offsets.end.0.saturating_sub(1)));

        // `first` and `last` begin at their own offsets, so they are equal only in a one-offset
        // cell.
        let is_aborted = last == Some(first)
            && !matches!(first.payload, Payload::Marker { .. })
            && log.producers().is_aborted(&first)
            && !is_in_pending_transaction(log, &first);
        let is_undecided = last.is_some_and(|last| {
            is_in_pending_transaction(log, &first) && is_in_pending_transaction(log, &last)
        });
        let mark = match marks.at(offsets.start) {
            _ if offsets.start >= log.leo() => RecordMark::Dropped,
            _ if offsets.start < log.log_start() => RecordMark::Expired,
            mark @ (RecordMark::Offline | RecordMark::Diverged) => mark,
            _ if is_aborted => RecordMark::Aborted,
            RecordMark::Committed | RecordMark::CommittedElsewhere if is_undecided => {
                RecordMark::Undecided
            }
            mark => mark,
        };

        Cell {
            mark: Some(mark),
            payload: Some(first.payload),
            epoch: last
                .map(|last| last.epoch)
                .filter(|epoch| has_epochs && *epoch == first.epoch),
            is_duplicate: duplicates
                .iter()
                .any(|range| range.start <= offsets.start && offsets.end <= range.end),
            is_lost: false,
            offsets,
            slots,
        }
    }

    /// Whether the cell's offsets are so long that a narrow view may have no room for them.
    pub fn has_long_offsets(&self) -> bool {
        let is_range = self.count() > 1;
        self.offsets.end
            > if is_range {
                MAX_ONE_LINE_END
            } else {
                FIRST_LONG_OFFSET
            }
    }

    /// The number of offsets in the cell.
    pub fn count(&self) -> u64 {
        self.offsets.end.since(self.offsets.start)
    }

    /// The record's number (1 for m1), if the cell holds exactly one record and it was sent during
    /// the run.
    pub fn record(&self) -> Option<u64> {
        match self.payload {
            Some(Payload::Records { first }) if self.count() == 1 => Some(first),
            _ => None,
        }
    }
}

/// Splits the log of each of `brokers` into cells. Long logs get about `columns` slots.
pub(super) fn cells(
    run: &Run,
    cluster: &Cluster,
    events: &[Event],
    brokers: &[&Broker],
    columns: u64,
) -> Vec<Vec<Cell>> {
    let mut commits = Commits::at_start(run);
    commits.advance(events);
    let ids: Vec<_> = brokers.iter().map(|broker| broker.id).collect();
    let marks = brokers
        .iter()
        .map(|it| LogMarks::new(cluster, it, &commits));
    let logs: Vec<_> = marks.zip(history::batches(run, events, &ids)).collect();

    let columns = with_slots(&column_bounds(&logs, columns));
    let has_epochs = logs_have_epochs(&cluster.settings);
    logs.iter()
        .map(|(marks, history)| {
            let duplicates = duplicates(&marks.broker.log);
            let cell = |column| Cell::new(marks, history, &duplicates, column, has_epochs);
            columns.iter().cloned().map(cell).collect()
        })
        .collect()
}

/// Sets [`Cell::is_lost`] in `logs`, which have the same columns.
pub(super) fn mark_losses(logs: &mut [Vec<Cell>], rows: &RecordRows) {
    let mut columns = Set::new();
    for (column, cell) in logs.iter_mut().flat_map(|log| log.iter_mut().enumerate()) {
        if let Some(Payload::Records { first }) = cell.payload
            && rows.are_lost(first..first + cell.count())
        {
            cell.is_lost = true;
            columns.insert(column);
        }
    }
    for (column, cell) in logs.iter_mut().flat_map(|log| log.iter_mut().enumerate()) {
        cell.is_lost |= cell.mark.is_none() && columns.contains(&column);
    }
}

/// The offsets of every copy of a record in `log` but the first.
fn duplicates(log: &Log) -> Vec<Range<Offset>> {
    let batches = log.batches();
    let mut next_new = 0;
    let mut found = Vec::new();
    for (index, batch) in batches.iter().enumerate() {
        let Some(own) = batch.records() else { continue };
        // Only a batch that starts at or below the highest number so far can repeat records.
        if own.start < next_new {
            let offset = |number: u64| batch.base.plus(number - own.start);
            let shared = batches[..index]
                .iter()
                .filter_map(Batch::records)
                .map(|other| other.start.max(own.start)..other.end.min(own.end))
                .filter(|shared| !shared.is_empty());
            found.extend(shared.map(|shared| offset(shared.start)..offset(shared.end)));
        }
        next_new = next_new.max(own.end);
    }

    merge_ranges(found)
}

/// Splits the offsets that the logs hold, or once held, into columns, and adds one empty column at
/// the end. Returns their boundaries.
///
/// Long logs are condensed into `wanted` slots. More are used if needed to put every HW, LEO, LSO
/// and log start, every change of a record's state and the start of each recent epoch on a column
/// boundary. Each of `logs` comes with every batch that its broker has held.
fn column_bounds(logs: &[(LogMarks<'_>, Vec<Batch>)], wanted: u64) -> Set<Offset> {
    let mut bounds = Set::new();
    let mut epoch_starts = Set::new();
    for (marks, history) in logs {
        let log = &marks.broker.log;
        bounds.extend([log.log_start(), log.lso().min(log.leo()), log.leo()]);
        bounds.extend(marks.borders());
        bounds.extend(history.first().map(|batch| batch.base));
        bounds.extend(history.iter().map(Batch::end).max());
        let changes = history
            .windows(2)
            .filter(|pair| pair[0].epoch != pair[1].epoch);
        epoch_starts.extend(changes.map(|pair| pair[1].base));
    }

    let start = bounds.first().copied().unwrap_or_default();
    let end = bounds.iter().next_back().copied().unwrap_or_default();
    bounds.insert(end.plus(1));

    let room = (MAX_COLUMNS_FOR_EPOCHS + 1).saturating_sub(bounds.len());
    let new_starts = epoch_starts.iter().filter(|start| !bounds.contains(start));
    let newest_epochs: Vec<Offset> = new_starts.rev().take(room).copied().collect();
    split_columns(
        &mut bounds,
        MAX_SLOTS_FOR_EPOCHS,
        &mut newest_epochs.into_iter(),
    );

    // The remaining columns go to divergences, then to duplicates, then to the newest records.
    let wanted = match end.since(start) {
        ..=MAX_UNCONDENSED_OFFSETS => MAX_UNCONDENSED_OFFSETS + 1,
        _ => wanted,
    };
    let divergences = logs
        .iter()
        .zip(logs.iter().skip(1))
        .filter_map(|((a, _), (b, _))| a.broker.log.first_difference(&b.broker.log));
    let copies = logs
        .iter()
        .flat_map(|(marks, _)| duplicates(&marks.broker.log))
        .flat_map(|range| [range.start, range.end]);
    let first_sent = logs
        .iter()
        .flat_map(|(_, history)| history)
        .filter(|batch| batch.payload != Payload::Before)
        .map(|batch| batch.base)
        .min();
    let first_single = if end > FIRST_LONG_OFFSET {
        first_sent.unwrap_or(end)
    } else {
        start
    };
    let newest = (first_single.0..end.0).rev().map(Offset);
    let mut candidates = divergences.chain(copies).chain(newest);
    split_columns(&mut bounds, wanted, &mut candidates);
    bounds
}

/// The columns between `bounds`, each with its width in slots. A longer range is never narrower.
fn with_slots(bounds: &Set<Offset>) -> Vec<(Range<Offset>, usize)> {
    let ends = bounds.iter().zip(bounds.iter().skip(1));
    let ranges: Vec<Range<Offset>> = ends.map(|(from, to)| *from..*to).collect();
    // The last column is empty, and the LEO beside the log gives its offset.
    let Some((last, filled)) = ranges.split_last() else {
        return Vec::new();
    };

    let count = |range: &Range<Offset>| range.end.since(range.start);
    let needs: Vec<(u64, usize)> = filled.iter().map(|it| (count(it), slots(it))).collect();
    let width = |own: u64| {
        let no_longer = needs.iter().filter(|(other, _)| *other <= own);
        let widths = no_longer.map(|&(other, slots)| {
            slots + usize::from(other >= MUCH_LONGER && own / other >= MUCH_LONGER)
        });
        widths.max().unwrap_or(1)
    };
    let columns = filled.iter().map(|it| (it.clone(), width(count(it))));
    columns.chain([(last.clone(), 1)]).collect()
}

/// Adds `offsets` to the column boundaries, in order, until the next would take more than `limit`
/// slots.
fn split_columns(bounds: &mut Set<Offset>, limit: u64, offsets: &mut dyn Iterator<Item = Offset>) {
    for offset in offsets {
        if !bounds.insert(offset) {
            continue;
        }
        let total: usize = with_slots(bounds).iter().map(|(_, slots)| slots).sum();
        if total as u64 > limit {
            bounds.remove(&offset);
            return;
        }
    }
}
