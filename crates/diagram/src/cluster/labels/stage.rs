//! The words of the stage, where a node is one line: its state, its label and the key.

use highwater_core::kafka::message::Node;
use highwater_i18n::{Text, say};
use highwater_summary::Service;

use super::log::displayed_record_state;
use super::{Label, Tone, legend_entries, role_labels, status_labels};
use crate::cluster::ClusterSnapshot;
use crate::cluster::records::words::{self, Count};
use crate::cluster::records::{RecordRows, RowMark};
use crate::marks::{LegendEntry, LegendSample, RecordMark};
use crate::part::Parts;

/// The subject of a row's label. The most important comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    Loss,
    /// A wait that the node causes or suffers.
    Wait,
    /// A count of failed, duplicated or reordered records.
    Harm,
    /// A count of acked, sent or read records.
    Progress,
}

impl Topic {
    fn of(mark: RowMark) -> Topic {
        use RowMark::*;
        match mark {
            LostAtClient | LostInLog | Lacked => Topic::Loss,
            Waiting | Unread | Unreadable => Topic::Wait,
            Failed | Unknown | Duplicated | Reordered => Topic::Harm,
            Acked | Unconfirmed | Read | BelowHw | AboveHw | Offline | HwLine | JoinLine => {
                Topic::Progress
            }
        }
    }

    pub fn class(self) -> &'static str {
        match self {
            Topic::Loss => "cl-note-loss",
            Topic::Wait | Topic::Harm => "cl-note-warning",
            Topic::Progress => "cl-note-count",
        }
    }
}

/// The label beside a node's records.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    pub topic: Topic,
    pub text: String,
    /// The mark of the records that it counts.
    mark: Option<RowMark>,
}

/// The words that go with a node's name: a broker's role and state, the consumer's settings, or
/// the controller's view of the partition. Only the leader's role and warnings stand out.
pub fn state_labels(
    text: &Text,
    snapshot: &ClusterSnapshot,
    node: Node,
    parts: Parts,
) -> Vec<Label> {
    let mut labels = role_labels(text, snapshot, node, parts);
    match node {
        Node::Broker(id) => {
            let is_leader = snapshot.partition.leader == Some(id);
            let is_member = |label: &Label| label.tone == Tone::Info && label.term == Some("isr");
            labels.retain(|it| it.term != Some("follower") && !(is_leader && is_member(it)));
            for label in labels.iter_mut().filter(|it| is_member(it)) {
                label.text = say!(text, ClusterInIsr);
            }

            // A fault is the cause of the membership, so it comes first.
            let at = labels
                .iter()
                .take_while(|it| it.term == Some("leader"))
                .count();
            labels.splice(at..at, status_labels(text, snapshot, node, parts));
        }
        Node::Controller => labels.extend(status_labels(text, snapshot, node, parts)),
        Node::Producer | Node::Consumer => {}
    }

    for label in &mut labels {
        if !matches!(label.tone, Tone::Strong | Tone::Warning) {
            label.tone = Tone::Quiet;
        }
    }
    labels
}

/// A node's most important label. A client, which has no offsets below it, can have a second one,
/// so that an old loss does not hide a present wait.
pub fn notes(text: &Text, snapshot: &ClusterSnapshot, node: Node, parts: Parts) -> Vec<Note> {
    let mut notes = candidates(text, snapshot, node, parts);
    let has_second = !matches!(node, Node::Broker(_))
        && notes.get(1).is_some_and(|it| it.topic != Topic::Progress);
    notes.truncate(if has_second { 2 } else { 1 });
    notes
}

/// Everything that a node's label could say, the most important first.
fn candidates(text: &Text, snapshot: &ClusterSnapshot, node: Node, parts: Parts) -> Vec<Note> {
    let Some(facts) = snapshot.record_facts() else {
        return Vec::new();
    };
    let has_cells = snapshot.records.is_none();
    let mut notes = Vec::new();
    let mut add = |topic, text, mark| notes.push(Note { topic, text, mark });

    if let Some(part) = facts.loss_part(node) {
        let words = if has_cells {
            part.words_with_names(text, facts)
        } else {
            part.words(text)
        };
        add(Topic::Loss, words, None);
    }
    if let Some(words) = describe_wait_for(text, facts, node) {
        add(Topic::Wait, words, None);
    }
    for Count { mark, text } in words::counts(text, snapshot, node, parts) {
        // Cells and the clients' badges name their records, but not the reason for a wait.
        let is_news =
            !has_cells || (mark == RowMark::Waiting && facts.context.write_wait.is_some());
        if is_news && Topic::of(mark) != Topic::Loss {
            add(Topic::of(mark), text, Some(mark));
        }
    }

    notes.sort_by_cached_key(|note| note.topic);
    notes
}

/// Says what `node` holds up, if the present cause blames it and a record is in fact waiting.
fn describe_wait_for(text: &Text, facts: &RecordRows, node: Node) -> Option<String> {
    let has = |client, mark| facts.row(client).is_some_and(|row| row.count(mark) > 0);
    let is_felt = has(Node::Producer, RowMark::Waiting) || has(Node::Consumer, RowMark::Unreadable);
    let Node::Broker(id) = node else { return None };

    Some(match facts.context.wait_for(id).filter(|_| is_felt)? {
        (_, reason) if reason.unmet_min_isr().is_some() => say!(text, RowNeededForMinIsr),
        (Service::Writes, _) => say!(text, RowBlocksWrites),
        (Service::Reads, _) => say!(text, RowBlocksReads),
    })
}

/// Explains the marks that are drawn, and that no label explains.
pub fn key_entries(text: &Text, snapshot: &ClusterSnapshot, parts: Parts) -> Vec<LegendEntry> {
    match &snapshot.records {
        Some(rows) => row_key(text, snapshot, rows, parts),
        None => cell_key(text, snapshot, parts),
    }
}

fn row_key(
    text: &Text,
    snapshot: &ClusterSnapshot,
    rows: &RecordRows,
    parts: Parts,
) -> Vec<LegendEntry> {
    let entry = |mark, meaning| LegendEntry::new(LegendSample::Row(mark), meaning);
    // Every record is above the HW for a moment, so that entry would blink if it came and went.
    let mut entries = vec![
        entry(RowMark::BelowHw, say!(text, StageKeyBelowHw)),
        entry(RowMark::AboveHw, say!(text, StageKeyAboveHw)),
    ];

    for node in snapshot.rows(parts) {
        let Some(row) = rows.row(node) else { continue };
        if !row.joins.iter().all(|join| join.is_all_lost()) {
            entries.push(entry(RowMark::JoinLine, say!(text, RowAbsent)));
        }

        let shown = notes(text, snapshot, node, parts);
        let is_explained = |mark| shown.iter().any(|note| note.mark == Some(mark));
        for span in row.spans.iter().chain(&row.extra_marks) {
            let meaning = match span.mark {
                mark if is_explained(mark) => continue,
                RowMark::Failed => say!(text, StageKeyFailed),
                RowMark::Unknown => say!(text, StageKeyUnknown),
                RowMark::Duplicated => say!(text, ClusterDuplicate),
                RowMark::Reordered => say!(text, StageKeyReordered),
                _ => continue,
            };
            entries.push(entry(span.mark, meaning));
        }
    }
    LegendEntry::merge(entries)
}

fn cell_key(text: &Text, snapshot: &ClusterSnapshot, parts: Parts) -> Vec<LegendEntry> {
    let is_unlabelled = |mark| {
        let mut replicas = snapshot.brokers.iter();
        mark != RecordMark::Offline
            && replicas.any(|replica| {
                let mut cells = replica.cells.iter().filter(|cell| !cell.is_lost);
                cells.any(|cell| displayed_record_state(replica, cell, parts) == Some(mark))
            })
    };

    let mut entries = legend_entries(text, snapshot, parts);
    entries.retain(|entry| match entry.sample {
        LegendSample::Record(mark) => is_unlabelled(mark),
        _ => true,
    });
    entries
}
