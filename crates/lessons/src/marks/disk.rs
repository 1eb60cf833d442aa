//! The bands that show which records are on disk. The model has no flush, so they follow from the
//! script's power losses.

use std::ops::Range;

use highwater_core::kafka::event::{Event, EventKind, Stop};
use highwater_core::kafka::ids::{BrokerId, Offset};
use highwater_core::sim::{Instant, Run};
use highwater_diagram::cluster::labels::{self, Band};
use highwater_diagram::cluster::{Cell, Replica, history};
use highwater_i18n::{Key, Text};

/// The offset up to which a step's brokers are taken to have flushed: the lowest that a power loss
/// in its runs keeps.
pub fn assumed_flush_point<'a>(runs: impl Iterator<Item = &'a Run>) -> Option<Offset> {
    let losses = runs.flat_map(|run| &run.events).filter_map(power_loss);
    losses.map(|(_, keep)| keep).min()
}

/// The bands under the records that a power loss would keep and drop. `assumed` is the step's
/// [`assumed_flush_point`].
pub fn disk_bands(
    text: &Text,
    run: &Run,
    now: Instant,
    replica: &Replica,
    assumed: Option<Offset>,
) -> Vec<(Range<usize>, Band)> {
    let Some(flushed) = flush_point(run, now, replica, assumed) else {
        return Vec::new();
    };

    let band = |long, short, class| Band {
        text: text.fill(long, &[]),
        short: text.fill(short, &[]),
        class,
        term: None,
    };
    labels::bands(&replica.cells, |cell: &Cell| {
        let Range { start, end } = cell.offsets;
        if start < replica.log_start || end > replica.leo {
            None
        } else if end <= flushed {
            Some(band(
                Key::ClusterOnDisk,
                Key::ClusterOnDiskShort,
                "mark mark-band",
            ))
        } else if start >= flushed {
            Some(band(
                Key::ClusterInMemory,
                Key::ClusterInMemoryShort,
                "mark mark-band-warning",
            ))
        } else {
            None
        }
    })
}

/// The offset up to which the replica's log is on disk, or `None` if the run does not tell.
fn flush_point(
    run: &Run,
    now: Instant,
    replica: &Replica,
    assumed: Option<Offset>,
) -> Option<Offset> {
    let (past, later) = run.events.split_at(history::events(run, now).len());
    // The broker's next power loss shows how much it has flushed.
    let mut losses = later.iter().filter_map(power_loss);
    if let Some((_, keep)) = losses.find(|(broker, _)| *broker == replica.id) {
        return Some(keep);
    }

    // A shutdown flushes the log, and a power loss leaves only what was flushed.
    if !replica.is_up() && matches!(replica.last_stop, Some(Stop::Clean | Stop::PowerLoss(_))) {
        return Some(replica.leo);
    }

    let is_restart = |event: &Event| matches!(event.kind, EventKind::BrokerStarted { broker, .. } if broker == replica.id);
    if past.iter().any(is_restart) {
        None
    } else {
        assumed
    }
}

/// The broker that loses power in `event`, and the offset up to which it keeps its log.
fn power_loss(event: &Event) -> Option<(BrokerId, Offset)> {
    match event.kind {
        EventKind::BrokerStopped {
            broker,
            how: Stop::PowerLoss(keep),
            ..
        } => Some((broker, keep)),
        _ => None,
    }
}
