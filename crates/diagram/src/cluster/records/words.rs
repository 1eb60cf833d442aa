//! The words of the record rows: their counts, their legend and their sentences for screen readers.

use highwater_core::kafka::message::Node;
use highwater_i18n::arg::{broker_list, record_range};
use highwater_i18n::keys::slot;
use highwater_i18n::{Arg, Key, Text, say};
use highwater_summary::{WaitReason, in_sync_without};

use super::log::entries;
use super::{Join, RecordRow, RecordRows, RowMark, Span};
use crate::cluster::ClusterSnapshot;
use crate::cluster::labels::{OffsetMark, offset_marks};
use crate::marks::{LegendEntry, LegendSample};
use crate::part::{FigurePart, Parts};

/// A number of records, such as "48 acked". It is drawn after its mark, so it is also the key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Count {
    pub mark: RowMark,
    pub text: String,
}

/// Counts a client's records, or a broker's duplicated and reordered ones.
pub fn counts(text: &Text, snapshot: &ClusterSnapshot, node: Node, parts: Parts) -> Vec<Count> {
    use RowMark::*;
    let Some(rows) = snapshot.record_facts() else {
        return Vec::new();
    };
    let Some(row) = rows.row(node) else {
        return Vec::new();
    };

    // Every record waits for a few ms. Counting those waits would make the words blink.
    let noticeable = |mark| {
        let is_old = |span: &Span| span.mark == mark && span.records.start < rows.first_recent;
        if row.spans.iter().any(is_old) {
            row.count(mark)
        } else {
            0
        }
    };
    let mut counts = Vec::new();
    let mut add = |mark, n: u64, key| {
        if n > 0 {
            let text = match key {
                Key::RowWaiting => waiting(text, snapshot, rows, n),
                _ => text.fill(key, &[(slot::n, Arg::Number(n))]),
            };
            counts.push(Count { mark, text });
        }
    };

    add(Acked, row.count(Acked), Key::RowAcked);
    add(Unconfirmed, row.count(Unconfirmed), Key::RowUnconfirmed);
    // As in the Writes tile, the failed sends include those with an unknown result.
    let unknown = row.count(Unknown);
    if row.count(Failed) > 0 {
        add(Failed, row.count(Failed) + unknown, Key::RowFailed);
        add(Unknown, unknown, Key::RowSomeUnknown);
    } else {
        add(Unknown, unknown, Key::RowAllUnknown);
    }
    add(Waiting, noticeable(Waiting), Key::RowWaiting);

    add(Read, row.count(Read), Key::RowRead);
    add(Unread, noticeable(Unread), Key::RowUnread);
    if parts.has(FigurePart::Hw) {
        add(Unreadable, noticeable(Unreadable), Key::RowUnreadable);
    }

    add(Duplicated, row.count(Duplicated), Key::RowDuplicated);
    add(Reordered, row.count(Reordered), Key::RowReordered);

    if !matches!(node, Node::Broker(_)) {
        insert_loss(text, row, &mut counts);
    }
    counts
}

/// Says "13 of them lost" after the count that includes all lost records, or else "13 lost".
fn insert_loss(text: &Text, row: &RecordRow, counts: &mut Vec<Count>) {
    let n = row.lost_count();
    if n == 0 {
        return;
    }

    let includes_all = |count: &Count| row.lost_spans().all(|span| span.mark == count.mark);
    let (index, text) = match counts.iter().position(includes_all) {
        Some(index) => (index + 1, say!(text, RowOfThemLost, n)),
        None => (counts.len(), say!(text, RowLost, n)),
    };
    let mark = RowMark::LostAtClient;
    counts.insert(index, Count { mark, text });
}

fn waiting(text: &Text, snapshot: &ClusterSnapshot, rows: &RecordRows, n: u64) -> String {
    match &rows.context.write_wait {
        Some(WaitReason::Followers { brokers, .. }) => {
            say!(text, RowWaitingFor, n, brokers = broker_list(brokers))
        }
        Some(WaitReason::SmallIsr { missing, min } | WaitReason::HwFrozen { missing, min }) => {
            let have = in_sync_without(&snapshot.partition, missing);
            say!(text, RowWaitingBelowMinIsr, n, have, min)
        }
        _ => say!(text, RowWaiting, n),
    }
}

/// The label of a join that has lost records, and a shorter one. It counts those that the broker
/// truncated, if any, because the row no longer shows that it had them.
pub(super) fn join_labels(text: &Text, join: &Join) -> [String; 2] {
    if join.truncated > 0 {
        let n = join.truncated;
        [
            say!(text, RowTruncated, n),
            say!(text, RowTruncatedShort, n),
        ]
    } else {
        let n = join.lost;
        [say!(text, RowLacks, n), say!(text, RowLacksShort, n)]
    }
}

/// Sums up the labels of a row's joins.
pub(super) fn join_totals(text: &Text, row: &RecordRow) -> Vec<Count> {
    let truncated: u64 = row.joins.iter().map(|join| join.truncated).sum();
    let others = row.joins.iter().filter(|join| join.truncated == 0);
    let lacked: u64 = others.map(|join| join.lost).sum();

    let totals = [
        (truncated > 0).then(|| say!(text, RowTruncated, n = truncated)),
        (lacked > 0).then(|| say!(text, RowLacks, n = lacked)),
    ];
    let mark = RowMark::JoinLine;
    let totals = totals.into_iter().flatten();
    totals.map(|text| Count { mark, text }).collect()
}

/// Says where a broker has `record`, such as "m14: offset 13, epoch 0". `None` for other nodes, and
/// for a record that has not been sent.
pub fn locate(text: &Text, snapshot: &ClusterSnapshot, node: Node, record: u64) -> Option<String> {
    let (rows, row) = row_of(snapshot, node)?;
    if !matches!(node, Node::Broker(_)) || record > rows.sent {
        return None;
    }

    let mut places = Vec::new();
    for batch in &row.batches {
        if let Some((_, offset)) = entries(batch).find(|(number, _)| *number == record) {
            places.push(if snapshot.has_epochs {
                say!(text, RowOffsetAndEpoch, offset, epoch = batch.epoch)
            } else {
                say!(text, RowOffset, offset)
            });
        }
    }
    if places.is_empty() {
        places.push(say!(text, RowAbsent));
    }
    Some(format!(
        "{}: {}",
        record_range(record, 1),
        places.join("; ")
    ))
}

/// Describes a row's marks for screen readers. `None` if `node` has no row.
pub fn describe(
    text: &Text,
    snapshot: &ClusterSnapshot,
    node: Node,
    parts: Parts,
) -> Option<String> {
    let (_, row) = row_of(snapshot, node)?;
    let mut clauses = Vec::new();
    if let Some(replica) = snapshot.replica(node) {
        let n: u64 = row.spans.iter().map(Span::count).sum();
        clauses.push(say!(text, RowHolds, n));
        let n = row.lost_count();
        clauses.extend((n > 0).then(|| say!(text, RowOfThemLost, n)));
        clauses.extend(offset_marks(replica, parts).iter().map(OffsetMark::label));
    }

    let counts = [counts(text, snapshot, node, parts), join_totals(text, row)];
    clauses.extend(counts.into_iter().flatten().map(|count| count.text));
    if clauses.is_empty() {
        clauses.push(say!(text, ClusterNoRecords));
    }
    Some(clauses.join(", "))
}

/// Explains the brokers' marks. The entries never change, so the legend keeps its height.
pub fn legend_entries(text: &Text, parts: Parts) -> Vec<LegendEntry> {
    use LegendSample::{Notation, Row};
    let shows_hw = parts.has(FigurePart::Hw);
    let candidates = [
        (shows_hw, Row(RowMark::BelowHw), Key::RowKeyBelowHw),
        (shows_hw, Row(RowMark::AboveHw), Key::RowKeyAboveHw),
        (true, Row(RowMark::LostInLog), Key::RowKeyLost),
        (shows_hw, Row(RowMark::HwLine), Key::RowKeyHw),
        (true, Notation, Key::RowKeyColumn),
    ];
    LegendEntry::for_drawn_samples(text, &candidates)
}

fn row_of(snapshot: &ClusterSnapshot, node: Node) -> Option<(&RecordRows, &RecordRow)> {
    let rows = snapshot.records.as_ref()?;
    Some((rows, rows.row(node)?))
}
