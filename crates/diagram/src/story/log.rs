//! Condenses a replica's log into a few blocks, such as "m1–4" and "m5".

use highwater_core::kafka::broker::Broker;
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{EventId, LeaderEpoch, Offset};
use highwater_core::kafka::record::{Batch, Payload};
use highwater_core::sim::{Instant, Run};

use super::LogBlock;
use super::context::SceneContext;
use crate::cluster::history::state_at;
use crate::marks::{LogMarks, RecordMark, logs_have_epochs};
use crate::steps::labels::marker_name;

/// An [`EntryGroup`] with at least this many entries is drawn as one block, such as "m1–3". Two are
/// enough if the block's name includes the leader epoch.
const MIN_ENTRIES_PER_RANGE: u64 = 3;
/// The most blocks drawn for one log.
const MAX_BLOCKS: usize = 6;

/// Consecutive log entries in the same state, such as committed or dropped, which can be drawn as
/// one block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct EntryGroup {
    batch: Batch,
    mark: RecordMark,
    /// The leader epoch to show in the block's name, as in "#0 ep 5".
    epoch: Option<LeaderEpoch>,
}

impl EntryGroup {
    fn new(batch: Batch, mark: RecordMark, with_epochs: bool) -> EntryGroup {
        let epoch = (with_epochs && batch.payload == Payload::Before).then_some(batch.epoch);
        EntryGroup { batch, mark, epoch }
    }
}

/// Whether the story shows leader epochs: two replicas start the run with different records at the
/// same offset, and the release's logs have epochs to tell them apart.
pub fn shows_epochs(run: &Run) -> bool {
    if !logs_have_epochs(&run.scenario.settings) {
        return false;
    }

    let replicas = run.scenario.start.iter().flat_map(|start| &start.replicas);
    let batches: Vec<_> = replicas.flat_map(|replica| replica.batches()).collect();
    let conflict =
        |a: &Batch, b: &Batch| a.epoch != b.epoch && a.base < b.end() && b.base < a.end();
    batches
        .iter()
        .any(|a| batches.iter().any(|b| conflict(a, b)))
}

pub fn log_blocks(context: &SceneContext<'_>, cluster: &Cluster, broker: &Broker) -> Vec<LogBlock> {
    let with_epochs = context.shows_epochs;
    let marks = LogMarks::new(cluster, broker, context.commits);
    let dropped = dropped_batches(context, broker);
    let cut = dropped.first().map_or(Offset(u64::MAX), |batch| batch.base);

    let mut dropped_groups = Vec::new();
    for batch in dropped {
        let group = EntryGroup::new(batch, RecordMark::Dropped, with_epochs);
        push_or_merge(&mut dropped_groups, group, None);
    }

    let has_names = !context.text.has_record_offsets();
    let blocks_of = |groups: Vec<EntryGroup>| {
        let groups = groups.into_iter();
        groups.flat_map(move |group| blocks_of_group(group, has_names))
    };

    // Dropped records come before their replacements. After them, they would read as the log's end.
    // No block is split for that, because published figures keep their heights.
    let mut blocks: Vec<_> = blocks_of(entry_groups(cluster, &marks, with_epochs)).collect();
    let place = blocks.partition_point(|(end, _)| *end <= cut);
    blocks.splice(place..place, blocks_of(dropped_groups));

    let mut blocks = blocks.into_iter().map(|(_, block)| block).collect();
    elide(&mut blocks);
    blocks
}

/// Shortens a log to [`MAX_BLOCKS`] by replacing its earliest blocks with "…". The last dropped block
/// always stays, as in "… m7 … m20 m21 m22".
fn elide(blocks: &mut Vec<LogBlock>) {
    if blocks.len() <= MAX_BLOCKS {
        return;
    }

    let dots = || LogBlock {
        name: "…".to_owned(),
        mark: None,
        is_initial: false,
        epoch: None,
    };
    let first_kept = blocks.len() - (MAX_BLOCKS - 1);
    let dropped = blocks
        .iter()
        .rposition(|block| block.mark == Some(RecordMark::Dropped));
    match dropped.filter(|index| *index < first_kept) {
        Some(index) => {
            blocks.splice(index + 1..first_kept + 2, [dots()]);
            blocks.splice(..index, (index > 0).then(dots));
        }
        None => drop(blocks.splice(..first_kept, [dots()])),
    }
}

/// Splits a broker's log into groups of entries in the same state, such as committed. It also
/// splits where the replicas' logs begin to differ, so that the difference is visible.
/// `with_epochs` splits the initial state's entries by leader epoch.
fn entry_groups(cluster: &Cluster, marks: &LogMarks<'_>, with_epochs: bool) -> Vec<EntryGroup> {
    let broker = marks.broker;
    let replicas = &cluster.controller.partition.replicas;
    let others = cluster
        .brokers
        .iter()
        .filter(|other| replicas.contains(&other.id));
    let common_prefix_end = others
        .map(|other| {
            broker
                .log
                .first_difference(&other.log)
                .unwrap_or(other.leo())
        })
        .min()
        .unwrap_or_default();
    // The last border lies beyond every log, so the loop below reaches the end of each batch.
    let mut borders: Vec<Offset> = marks
        .borders()
        .chain([common_prefix_end, Offset(u64::MAX)])
        .collect();
    borders.sort();

    let mut groups = Vec::new();
    for batch in broker.log.batches() {
        let mut from = batch.base.max(broker.log.log_start());
        for &border in &borders {
            if let Some(batch) = batch.starting_at(from).and_then(|rest| rest.up_to(border)) {
                let mark = marks.at(from).with_transaction_state(&broker.log, &batch);
                push_or_merge(
                    &mut groups,
                    EntryGroup::new(batch, mark, with_epochs),
                    Some(common_prefix_end),
                );
                from = batch.end();
            }
        }
    }
    groups
}

/// Extends the last group with `next` if one block can show both, or else starts a new group. Never
/// merges across `border`.
fn push_or_merge(groups: &mut Vec<EntryGroup>, next: EntryGroup, border: Option<Offset>) {
    let continues = |last: &EntryGroup| {
        let is_consecutive = match (last.batch.payload, next.batch.payload) {
            (Payload::Records { first }, Payload::Records { first: next }) => {
                first + last.batch.count == next
            }
            (Payload::Before, Payload::Before) => last.batch.end() == next.batch.base,
            _ => false,
        };
        is_consecutive
            && (last.mark, last.epoch) == (next.mark, next.epoch)
            && border != Some(next.batch.base)
    };
    match groups.last_mut() {
        Some(last) if continues(last) => last.batch.count += next.batch.count,
        _ => groups.push(next),
    }
}

/// Returns the batches that the broker dropped in this scene and did not fetch again. If it lost
/// batches more than once (by truncating or stopping), returns those that it held before the first
/// loss.
fn dropped_batches(context: &SceneContext<'_>, broker: &Broker) -> Vec<Batch> {
    let new_end = |event: &Event| match event.kind {
        EventKind::Truncated {
            broker: id,
            from,
            to,
            ..
        } if id == broker.id && to < from => Some(to),
        EventKind::BrokerStopped {
            broker: id, leo, ..
        } if id == broker.id => Some(leo),
        _ => None,
    };

    let events = context.events();
    for (index, event) in events.iter().enumerate() {
        let Some(end) = new_end(event) else { continue };
        let end = events[index..]
            .iter()
            .filter_map(new_end)
            .fold(end, Offset::min);

        let state = state_at(context.run(), instant_before(context, event));
        let log = state
            .cluster()
            .broker(broker.id)
            .map(|broker| broker.log.batches());
        let batches = log
            .unwrap_or_default()
            .iter()
            .filter_map(|batch| batch.starting_at(end));
        let lost: Vec<Batch> = batches
            .filter(|batch| !was_fetched_again(broker, batch))
            .collect();
        if !lost.is_empty() {
            return lost;
        }
    }
    Vec::new()
}

/// An instant shortly before `event`. A replay cannot stop in the middle of a state transition, so
/// this is in an earlier millisecond, or at the end of the previous scene.
fn instant_before(context: &SceneContext<'_>, event: &Event) -> Instant {
    let run = context.run();
    let earlier = &run.events[context.events.start as usize..event.id.0 as usize];
    let last = match earlier.iter().rfind(|other| other.at < event.at) {
        Some(other) => Some(other.id),
        None => context.events.start.checked_sub(1).map(EventId),
    };
    last.map(|id| run.after(id)).unwrap_or_default()
}

/// Whether the broker's log holds a dropped batch again, judged by the batch's last offset.
fn was_fetched_again(broker: &Broker, batch: &Batch) -> bool {
    let last = Offset(batch.end().0 - 1);
    broker
        .log
        .batch_at(last)
        .is_some_and(|now| now.agrees_at(batch, last))
}

/// The blocks of a group, each with the offset at which it ends.
fn blocks_of_group(
    EntryGroup { batch, mark, epoch }: EntryGroup,
    has_names: bool,
) -> Vec<(Offset, LogBlock)> {
    let block = |name| LogBlock {
        name: match epoch {
            Some(epoch) => format!("{name}\u{a0}ep\u{a0}{epoch}"),
            None => name,
        },
        mark: Some(mark),
        is_initial: batch.payload == Payload::Before,
        epoch,
    };

    let (prefix, first) = match batch.payload {
        Payload::Records { first } if has_names => ("m", first),
        Payload::Records { .. } | Payload::Before => ("#", batch.base.0),
        Payload::Marker { commit } => return vec![(batch.end(), block(marker_name(commit)))],
    };

    let last = first + (batch.count - 1);
    if batch.count >= MIN_ENTRIES_PER_RANGE || (epoch.is_some() && batch.count > 1) {
        return vec![(batch.end(), block(format!("{prefix}{first}–{last}")))];
    }
    let single = |index: u64| {
        let name = format!("{prefix}{}", first + index);
        (batch.base.plus(index + 1), block(name))
    };
    (0..batch.count).map(single).collect()
}
