//! Lays out the replicas' logs as a table, with one row of cells for each log and the same columns for all.
//!
//! A column covers one offset, or a range of offsets when the logs are long. Every HW, LEO, LSO and log start falls on
//! a column boundary, so each is drawn at its exact position however far apart the replicas are.

use std::ops::Range;

use highwater_core::kafka::ids::{LeaderEpoch, Offset};
use highwater_core::kafka::log::Log;
use highwater_core::kafka::map::Set;
use highwater_core::kafka::record::{Batch, Payload};

/// The state of a cell's offsets in one broker's log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum CellState {
    /// The broker has never held these offsets.
    #[default]
    Empty,
    /// The offsets are below this broker's own HW.
    Committed,
    /// The offsets are in the log, at or above this broker's own HW.
    Uncommitted,
    /// The offsets were truncated or lost from disk, and have not been rewritten.
    Removed,
    /// The offsets are below the log start offset.
    Expired,
}

/// One box in the drawing of a log. It represents one offset or a range of offsets.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cell {
    /// The offsets that the cell covers.
    pub offsets: Range<Offset>,
    /// The state of these offsets in the broker's log.
    pub state: CellState,
    /// The content of the log at the cell's first offset: records or a transaction marker.
    pub payload: Option<Payload>,
    /// The leader epoch, if all of the cell's offsets share one.
    pub epoch: Option<LeaderEpoch>,
    /// Whether the cell is a single record of an aborted transaction.
    pub aborted: bool,
    /// Whether the cell begins and ends in a transaction that has no marker in this log yet.
    pub in_transaction: bool,
}

impl Cell {
    pub(super) fn new(log: &Log, history: &[Batch], offsets: Range<Offset>) -> Cell {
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
                ..Cell::default()
            };
        };
        let last = batch_at(Offset(offsets.end.0.saturating_sub(1)));
        Cell {
            state: match offsets.start {
                offset if offset >= log.leo() => CellState::Removed,
                offset if offset < log.log_start() => CellState::Expired,
                offset if offset < log.hw() => CellState::Committed,
                _ => CellState::Uncommitted,
            },
            payload: Some(first.payload),
            epoch: last
                .map(|last| last.epoch)
                .filter(|epoch| *epoch == first.epoch),
            aborted: last == Some(first)
                && !matches!(first.payload, Payload::Marker { .. })
                && log.producers().is_aborted(&first),
            in_transaction: last.is_some_and(|last| is_open(log, &first) && is_open(log, &last)),
            offsets,
        }
    }

    /// The number of offsets in the cell.
    pub fn count(&self) -> u64 {
        self.offsets.end.since(self.offsets.start)
    }

    /// The record's number (1 for m1), if the cell holds exactly one record and it was sent during the run.
    pub fn record(&self) -> Option<u64> {
        match self.payload {
            Some(Payload::Records { first }) if self.count() == 1 => Some(first),
            _ => None,
        }
    }
}

fn is_open(log: &Log, batch: &Batch) -> bool {
    let stamp = batch.producer.filter(|stamp| stamp.transactional);
    let since = stamp.and_then(|stamp| log.producers().entry(stamp.id)?.open);
    since.is_some_and(|since| (since..log.leo()).contains(&batch.base))
}

/// Splits the offsets that the logs hold, or once held, into `wanted` columns. Uses more if needed to put every HW,
/// LEO, LSO and log start on a column boundary. The last column is always empty.
pub(super) fn columns(logs: &[(&Log, &[Batch])], wanted: u64) -> Vec<Range<Offset>> {
    let mut bounds = Set::new();
    for (log, history) in logs {
        bounds.extend([log.log_start(), log.lso(), log.hw(), log.leo()]);
        bounds.extend(history.first().map(|batch| batch.base));
        bounds.extend(history.iter().map(Batch::end).max());
    }
    let start = bounds.first().copied().unwrap_or_default();
    let end = bounds.iter().next_back().copied().unwrap_or_default();
    bounds.insert(end.plus(1));

    // While there are too few columns, add boundaries: first where logs diverge, then at the newest offsets, then past
    // the end of the logs.
    let divergences = logs
        .windows(2)
        .filter_map(|pair| pair[0].0.first_difference(pair[1].0));
    let newest = (start.0..end.0).rev().map(Offset);
    let empty = (2..=wanted).map(|distance| end.plus(distance));
    for bound in divergences.chain(newest).chain(empty) {
        if bounds.len() as u64 > wanted {
            break;
        }
        bounds.insert(bound);
    }
    bounds
        .iter()
        .zip(bounds.iter().skip(1))
        .map(|(from, to)| *from..*to)
        .collect()
}
