//! The part that each row has in a loss, and its words.

use std::ops::Range;

use highwater_core::kafka::message::Node;
use highwater_i18n::arg::record_range;
use highwater_i18n::{Text, say};

use super::{RecordRow, RecordRows, RowMark, Span};

/// A node's part in the losses so far. The producer's row counts the lost records, so a broker's
/// words refer to "them".
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LossPart {
    /// The producer has an ack for each of this many lost records.
    Acked(u64),
    /// The producer sent this many lost records, and has no ack for some.
    Sent(u64),
    /// The consumer read this many of them.
    Read(u64),
    Holds {
        is_down: bool,
    },
    HoldsSome {
        n: u64,
        is_down: bool,
    },
    NeverGot,
    /// The broker truncated all of them.
    Dropped,
    DroppedSome {
        n: u64,
        never_got: u64,
    },
    /// The broker had all of them. At least one went with its disk, its power or its replica.
    Erased,
    ErasedSome(u64),
}

impl RecordRows {
    /// `None` before the first loss, and for a consumer that read no lost record.
    pub fn loss_part(&self, node: Node) -> Option<LossPart> {
        let row = self.row(node)?;
        let n = row.lost_count();
        let is_acked = |span: &Span| span.mark == RowMark::Acked;

        match node {
            Node::Broker(_) => broker_part(row),
            _ if n == 0 => None,
            Node::Consumer => Some(LossPart::Read(n)),
            _ if row.lost_spans().all(is_acked) => Some(LossPart::Acked(n)),
            _ => Some(LossPart::Sent(n)),
        }
    }

    /// Whether all of `records` are lost.
    pub fn are_lost(&self, records: Range<u64>) -> bool {
        let mut lost = self.lost.iter();
        lost.any(|it| it.start <= records.start && records.end <= it.end)
    }

    /// The names of the lost records, such as "m2–m4". `None` unless they are consecutive.
    pub fn lost_names(&self) -> Option<String> {
        match &self.lost[..] {
            [only] => Some(record_range(only.start, only.end - only.start)),
            _ => None,
        }
    }
}

fn broker_part(row: &RecordRow) -> Option<LossPart> {
    let held = row.lost_count();
    let lacked: u64 = row.lacked.iter().map(|it| it.end - it.start).sum();
    let is_down = row.lost_spans().any(|span| span.mark == RowMark::Offline);
    let had = row.truncated + row.erased;
    let never_got = lacked.saturating_sub(had);

    Some(match (held, lacked) {
        (0, 0) => return None,
        (_, 0) => LossPart::Holds { is_down },
        (n @ 1.., _) => LossPart::HoldsSome { n, is_down },
        _ if had == 0 => LossPart::NeverGot,
        _ if row.erased > 0 && never_got == 0 => LossPart::Erased,
        _ if row.erased > 0 => LossPart::ErasedSome(had),
        _ if never_got == 0 => LossPart::Dropped,
        _ => LossPart::DroppedSome { n: had, never_got },
    })
}

impl LossPart {
    /// For example, "7 acked, then lost" or "never got them".
    pub fn words(self, text: &Text) -> String {
        match self {
            LossPart::Acked(n) => say!(text, LossAcked, n),
            LossPart::Sent(n) => say!(text, LossSent, n),
            LossPart::Read(n) => say!(text, LossRead, n),
            LossPart::Holds { is_down: true } => say!(text, LossHoldsDown),
            LossPart::Holds { is_down: false } => say!(text, LossHolds),
            LossPart::HoldsSome { n, is_down: true } => say!(text, LossHoldsSomeDown, n),
            LossPart::HoldsSome { n, is_down: false } => say!(text, LossHoldsSome, n),
            LossPart::NeverGot => say!(text, LossNeverGot),
            LossPart::Dropped => say!(text, LossDropped),
            LossPart::DroppedSome { n, never_got } => {
                say!(text, LossDroppedSome, n, more = never_got)
            }
            LossPart::Erased => say!(text, LossErased),
            LossPart::ErasedSome(n) => say!(text, LossErasedSome, n),
        }
    }

    /// Like [`LossPart::words`], but with the names of the lost records of `rows` where the part is
    /// about all of them, as in "never got m2".
    pub fn words_with_names(self, text: &Text, rows: &RecordRows) -> String {
        let Some(records) = rows.lost_names() else {
            return self.words(text);
        };
        let total: u64 = rows.lost.iter().map(|it| it.end - it.start).sum();

        match self {
            LossPart::Acked(_) => say!(text, LossNamedAcked, records),
            LossPart::Sent(_) => say!(text, LossNamedSent, records),
            LossPart::Read(n) if n == total => say!(text, LossNamedRead, records),
            LossPart::Holds { is_down: true } => say!(text, LossNamedHoldsDown, records),
            LossPart::Holds { is_down: false } => say!(text, LossNamedHolds, records),
            LossPart::NeverGot => say!(text, LossNamedNeverGot, records),
            LossPart::Dropped => say!(text, LossNamedDropped, records),
            LossPart::Erased => say!(text, LossNamedErased, records),
            _ => self.words(text),
        }
    }
}
