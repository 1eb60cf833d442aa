//! Record rows: the cluster under traffic, with a row for the producer, each broker and the
//! consumer. A column is one record, in the order sent, so reading down shows who has it.
//!
//! [`RecordRows`] holds the marks, [`RowStrip`] draws them for the page and for pictures, and
//! [`words`] counts them. Records are numbered from 1, as in their names.

mod clients;
mod columns;
mod log;
mod loss;
mod shapes;
mod strip;
pub mod words;

use std::ops::Range;

use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::Event;
use highwater_core::kafka::ids::{BrokerId, Offset};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::record::Batch;
use highwater_core::sim::{Impact, Instant, Run, Verdict};
use highwater_summary::losses::Losses;
use highwater_summary::{NOTICEABLE, Service, WaitReason};

pub use loss::LossPart;
pub use shapes::{SAMPLE_SIZE, draw_sample};
pub use strip::RowStrip;

/// A symbol of the record rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RowMark {
    Acked,
    /// Sent with `acks=0`.
    Unconfirmed,
    Waiting,
    /// The send failed, and no broker appended the record.
    Failed,
    /// The send failed, but a broker may have appended the record.
    Unknown,

    Read,
    /// Readable, but the consumer has not received it.
    Unread,
    /// Sent, and neither readable yet, nor failed, dropped or lost. The consumer's chart counts the
    /// same records as waiting.
    Unreadable,
    /// Drawn in place of a client's mark, for a lost record.
    LostAtClient,

    BelowHw,
    AboveHw,
    /// In the log of a broker that is down.
    Offline,
    /// Drawn in place of a broker's mark, for a lost record.
    LostInLog,
    /// The log has the record more than once.
    Duplicated,
    /// The log has the record after one that was sent later.
    Reordered,

    HwLine,
    /// The line of a [`Join`].
    JoinLine,
    /// The outline of a lost record that a broker lacks.
    Lacked,
}

/// Consecutive records in the same state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Span {
    pub records: Range<u64>,
    pub mark: RowMark,
    pub is_lost: bool,
}

impl Span {
    pub fn count(&self) -> u64 {
        self.records.end - self.records.start
    }
}

/// Consecutive records that a log lacks, although it has a later one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Join {
    pub records: Range<u64>,
    /// The offset of the record to the right. `None` unless it directly follows the record to the
    /// left in the log too, or starts the log.
    pub next_offset: Option<Offset>,
    /// How many of the records are lost.
    pub lost: u64,
    /// How many of the lost ones this broker had, and truncated.
    pub truncated: u64,
}

impl Join {
    /// Whether every record is lost. The stage then draws their outlines instead of a line.
    pub fn is_all_lost(&self) -> bool {
        self.lost == self.records.end - self.records.start
    }
}

/// The records of a client or a broker.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RecordRow {
    /// The records that the node has, from left to right.
    pub spans: Vec<Span>,
    /// The additional marks of duplicated and reordered records.
    pub extra_marks: Vec<Span>,
    pub joins: Vec<Join>,
    /// How many lost records a broker had, and truncated.
    pub truncated: u64,
    /// How many lost records a broker had, and lacks without having truncated them.
    erased: u64,
    /// The lost records that a broker lacks.
    pub lacked: Vec<Range<u64>>,
    /// The number of columns left of a broker's HW line. `None` if the records below its HW are not
    /// its leftmost ones.
    pub hw_column: Option<u64>,
    /// A broker's log.
    batches: Vec<Batch>,
}

impl RecordRow {
    /// The number of records with `mark`, including the lost ones.
    pub fn count(&self, mark: RowMark) -> u64 {
        let spans = self.spans.iter().chain(&self.extra_marks);
        let marked = spans.filter(|span| span.mark == mark);
        marked.map(Span::count).sum()
    }

    /// The span that has `record`, if the node has it.
    pub fn span_of(&self, record: u64) -> Option<&Span> {
        self.spans.iter().find(|it| it.records.contains(&record))
    }

    /// Whether `record` is lost, and this broker lacks it.
    pub fn lacks_lost(&self, record: u64) -> bool {
        self.lacked.iter().any(|it| it.contains(&record))
    }

    pub fn lost_count(&self) -> u64 {
        self.lost_spans().map(Span::count).sum()
    }

    fn lost_spans(&self) -> impl Iterator<Item = &Span> {
        self.spans.iter().filter(|span| span.is_lost)
    }
}

/// The values that the rows share with the rest of the screen.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RowContext {
    /// The number of records that the width of a row represents.
    pub columns: u64,
    /// The present cause of waiting writes.
    pub write_wait: Option<WaitReason>,
    pub read_wait: Option<WaitReason>,
}

impl RowContext {
    /// The client that waits for `broker`, and why. Writes come first.
    pub fn wait_for(&self, broker: BrokerId) -> Option<(Service, &WaitReason)> {
        let waits = Service::BOTH
            .into_iter()
            .zip([&self.write_wait, &self.read_wait]);
        let mut waits = waits.filter_map(|(service, reason)| Some((service, reason.as_ref()?)));
        waits.find(|(_, reason)| reason.blamed_brokers().contains(broker))
    }
}

/// The inputs of [`RecordRows`], besides the run.
#[derive(Clone, Copy, Debug)]
pub struct RowSource<'a> {
    pub verdict: &'a Verdict,
    pub impact: &'a Impact,
    pub losses: &'a Losses,
    pub context: &'a RowContext,
}

/// Every row at one instant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordRows {
    rows: Vec<(Node, RecordRow)>,
    /// The number of records sent so far.
    pub sent: u64,
    /// The records lost so far.
    lost: Vec<Range<u64>>,
    /// The first record that was sent too recently for its wait to be noticeable.
    first_recent: u64,
    pub context: RowContext,
}

impl RecordRows {
    /// `cluster` and `events` are the state and the history of `run` at `instant`.
    pub(super) fn new(
        run: &Run,
        source: RowSource<'_>,
        instant: Instant,
        cluster: &Cluster,
        events: &[Event],
    ) -> RecordRows {
        let records = &source.verdict.records;
        let sent = records.partition_point(|it| (it.sent.event.0 as usize) < events.len());
        let earlier = records.partition_point(|it| it.sent.at.plus(NOTICEABLE) <= instant.at);

        let next_event = run.events_before(instant);
        let mut lost = PerRecord::new(sent);
        for &(event, record) in &source.losses.records {
            lost.set(record, (event.0 as usize) < next_event);
        }

        let producer = clients::producer_row(events, &lost);
        let consumer = clients::consumer_row(source, instant.at, cluster, events, &producer, &lost);
        let mut rows = vec![(Node::Producer, producer), (Node::Consumer, consumer)];
        let replicas = run.scenario.all_replicas().into_iter();
        for broker in replicas.filter_map(|id| cluster.broker(id)) {
            let row = log::broker_row(broker, events, &lost);
            rows.push((Node::Broker(broker.id), row));
        }

        RecordRows {
            rows,
            sent: sent as u64,
            lost: lost.ranges(|_| true),
            first_recent: earlier as u64 + 1,
            context: source.context.clone(),
        }
    }

    /// `None` for the controller, and for a broker that never holds a replica.
    pub fn row(&self, node: Node) -> Option<&RecordRow> {
        let found = self.rows.iter().find(|(owner, _)| *owner == node);
        found.map(|(_, row)| row)
    }
}

/// A value for each record sent so far. Any other number has the default value.
struct PerRecord<T>(Vec<T>);

impl<T: Copy + Default> PerRecord<T> {
    fn new(count: usize) -> Self {
        PerRecord(vec![T::default(); count])
    }

    fn count(&self) -> usize {
        self.0.len()
    }

    fn get(&self, record: u64) -> T {
        let value = self.0.get((record as usize).wrapping_sub(1));
        value.copied().unwrap_or_default()
    }

    fn set(&mut self, record: u64, value: T) {
        if let Some(slot) = self.0.get_mut((record as usize).wrapping_sub(1)) {
            *slot = value;
        }
    }
}

impl PerRecord<bool> {
    /// The ranges of the records that are set, and that `keep` accepts.
    fn ranges(&self, keep: impl Fn(u64) -> bool) -> Vec<Range<u64>> {
        let mut ranges: Vec<Range<u64>> = Vec::new();
        for record in (1..=self.count() as u64).filter(|it| self.get(*it) && keep(*it)) {
            match ranges.last_mut() {
                Some(last) if last.end == record => last.end += 1,
                _ => ranges.push(record..record + 1),
            }
        }
        ranges
    }
}

impl PerRecord<Option<RowMark>> {
    fn spans(&self, lost: &PerRecord<bool>) -> Vec<Span> {
        let mut spans: Vec<Span> = Vec::new();
        for (record, mark) in (1..).zip(&self.0) {
            let Some(mark) = *mark else { continue };
            let is_lost = lost.get(record);

            if let Some(last) = spans.last_mut()
                && (last.records.end, last.mark, last.is_lost) == (record, mark, is_lost)
            {
                last.records.end += 1;
            } else {
                spans.push(Span {
                    records: record..record + 1,
                    mark,
                    is_lost,
                });
            }
        }
        spans
    }
}
