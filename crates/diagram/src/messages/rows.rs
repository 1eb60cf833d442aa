//! Chooses the rows of the sequence diagram and writes their labels.
//!
//! Rows are in event order. A delivered message's row is at its arrival, so its effects are
//! directly below it.
//!
//! *Idle* messages are polling, heartbeats and repeated failures. They are collected until the next
//! row is added. A pause row then counts them, and they get rows of their own if the user has
//! expanded their *fold*, an idle period of the [`Clock`].

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, EventId, MessageId, Millis};
use highwater_core::kafka::map::Map;
use highwater_core::kafka::message::{Body, Node};
use highwater_core::sim::{MessageRecord, Run};
use highwater_i18n::{Text, say};
use highwater_summary::ClusterStatus;

use super::changes::{BrokerRoles, NoteWriter};
use super::idle::{MessageIndex, carries, is_fetch_without_records};
use super::layout::Layout;
use super::retries::Retries;
use crate::clock::{Clock, Segment, SegmentKind};
use crate::cluster::history;
use crate::cluster::labels::{Tone, message};
use crate::pause;
use crate::steps::labels::{Labeller, duration};
use crate::timeline::Lane;
use crate::view::Source;

/// The longest delay that the diagram treats as ordinary latency. A slower message is labelled with
/// its send time, and a longer stretch of idle messages gets a [`RowKind::Pause`] row.
const MAX_UNLABELLED_DELAY: Millis = Millis(20);
/// A gap between two rows that is longer than this gets a [`RowKind::Pause`] row even if it
/// contains no idle messages.
const LONG_PAUSE: Millis = Millis(300);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageRow {
    pub kind: RowKind,
    /// The row's text, before it is wrapped.
    pub label: String,
    /// The row's top, in px below the diagram's heading.
    pub top: u32,
    /// The row's bottom, which is also the top of the next row.
    pub bottom: u32,
    /// The first event that the row shows. A [`RowKind::Pause`] has none, so it uses the event at
    /// which the pause ends.
    pub event: EventId,
    /// The brokers' roles at this row, which decide how their vertical lines are drawn.
    pub roles: BrokerRoles,
    pub(super) at: Millis,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RowKind {
    /// A request or a response.
    Message(Arrow),
    /// A note on a broker's line: a change to its log, HW or role, a follower's reported LEO, or a
    /// fetch that waits there.
    Note(BrokerId),
    /// A full-width banner for a script step or a cluster-wide event, such as an election, an ISR
    /// change or a broker's exit.
    Step,
    /// A gap in time between rows. Holds the period of [idle messages](MessageIndex::is_idle) that
    /// a click on the row expands or collapses, if there is one.
    Pause(Option<Segment>),
}

/// The delivery result of a message, which selects the tip of its arrow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArrowEnd {
    /// The message arrived. Its arrow has a normal head.
    Arrived,
    /// The message was lost. Its arrow ends in a cross.
    Lost,
    /// The message is still in transit or held when the run ends.
    Open,
}

/// A message, drawn as an arrow from its sender to its receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrow {
    pub message: MessageId,
    pub(super) from: Node,
    pub(super) to: Node,
    pub(super) end: ArrowEnd,
    pub(super) tone: Tone,
    pub(super) is_response: bool,
    pub(super) is_retry: bool,
    pub(super) idle: bool,
    /// Whether the message carries [`Layout::record`], or is the response to a produce request that
    /// did.
    pub(super) carries: bool,
}

impl MessageRow {
    pub fn arrow(&self) -> Option<&Arrow> {
        match &self.kind {
            RowKind::Message(arrow) => Some(arrow),
            _ => None,
        }
    }

    fn new(kind: RowKind, label: String, event: &Event, status: &ClusterStatus) -> MessageRow {
        MessageRow {
            kind,
            label,
            top: 0,
            bottom: 0,
            at: event.at,
            event: event.id,
            roles: status.into(),
        }
    }
}

/// The rows of a diagram before they are positioned.
pub struct UnplacedRows {
    /// The brokers' roles at the start of the layout's range.
    pub initial_roles: BrokerRoles,
    pub rows: Vec<MessageRow>,
    /// Whether any idle message was left out.
    pub omits_idle: bool,
}

/// Turns each event in the layout's range into a message, a step, a note or nothing.
pub fn build_rows(
    text: &Text,
    source: &Source<'_>,
    index: &MessageIndex,
    clock: &Clock,
    layout: Layout,
) -> UnplacedRows {
    let run = source.run;
    let (from, to) = layout.range.unwrap_or((Millis(0), clock.end()));
    let visible_events = layout
        .until
        .map_or(run.events.len(), |until| run.events_before(until));

    let mut steps = Map::default();
    for mark in &source.timeline.marks {
        if mark.lane == Lane::Story {
            steps.insert(mark.event, mark);
        }
    }

    let labeller = Labeller::new(text, source);
    let retries = Retries::new(run);
    let mut notes = NoteWriter::new(run, &retries);
    let mut initial_status = source.index.status_after_events(0);
    let mut collector = RowCollector {
        text,
        run,
        folds: clock.folds().copied().collect(),
        rows: Vec::new(),
        last_row_at: from,
        idle: Vec::new(),
        omits_idle: false,
    };

    // Remember whether the last message was idle or hidden, because an idle or hidden fetch gets no
    // note when it is parked.
    let mut is_idle_or_hidden = false;
    let events =
        &run.events[..visible_events.min(run.events.partition_point(|event| event.at <= to))];
    for (place, event) in events.iter().enumerate() {
        let later = &events[place + 1..];
        let note = notes.note_for_event(text, source.index, event, later);
        let status = source.index.status_after_events(event.id.0 + 1);
        let new_row = |kind, label| MessageRow::new(kind, label, event, status);

        if event.at < from {
            initial_status = status;
        } else if let Some((record, end)) = message_drawn_at(run, event) {
            let ends = [record.message.from, record.message.to];
            if !ends.into_iter().all(|node| layout.parts.has_node(node)) {
                is_idle_or_hidden = true;
                continue;
            }

            let is_follower_ack = end == ArrowEnd::Arrived && notes.is_follower_ack(later);
            let is_routine = end == ArrowEnd::Arrived
                && !is_follower_ack
                && is_fetch_without_records(&record.message.body);
            is_idle_or_hidden = index.is_idle(record.id) || (layout.brief && is_routine);
            if is_idle_or_hidden && !layout.idle && !collector.is_near_expanded_period(event.at) {
                collector.idle.push(None);
                continue;
            }

            let (mut arrow, label) =
                arrow_and_label(text, run, &retries, record, end, event, is_follower_ack);
            arrow.idle = is_idle_or_hidden;
            arrow.carries = layout
                .record
                .is_some_and(|number| carries(run, &record.message, number));
            let row = new_row(RowKind::Message(arrow), label);
            if is_idle_or_hidden && !layout.idle {
                collector.idle.push(Some(row));
            } else {
                collector.push(row);
            }
        } else if let Some(label) = steps
            .get(&Some(event.id))
            .and_then(|mark| labeller.mark(mark))
        {
            let mut parts = vec![label.strong, label.rest];
            parts.retain(|part| !part.is_empty());
            collector.push(new_row(RowKind::Step, parts.join(" · ")));
        } else if layout.brief && is_detail_of_fetch(event) {
            continue;
        } else if let Some((broker, note)) = note {
            collector.push(new_row(RowKind::Note(broker), note));
        } else if let EventKind::FetchParked { broker, .. } = event.kind
            && !is_idle_or_hidden
        {
            collector.push(new_row(RowKind::Note(broker), say!(text, MessagesParked)));
        }
    }

    // Add a final pause row if the range ends with a long stretch of only idle messages, such as
    // minutes of retries.
    if !layout.brief
        && !collector.idle.is_empty()
        && let Some(last) = events.last()
        && last.at.since(collector.last_row_at) > LONG_PAUSE
    {
        collector.fill_gap_before(&MessageRow::new(
            RowKind::Pause(None),
            String::new(),
            last,
            source.index.status_after_events(last.id.0 + 1),
        ));
    }

    UnplacedRows {
        initial_roles: initial_status.into(),
        omits_idle: collector.omits_idle || !collector.idle.is_empty(),
        rows: collector.rows,
    }
}

/// Whether the event's note only repeats the fields of a fetch or its response, or says that the
/// fetch waits.
fn is_detail_of_fetch(event: &Event) -> bool {
    matches!(
        event.kind,
        EventKind::FollowerStateUpdated { .. }
            | EventKind::FetchParked { .. }
            | EventKind::HwChanged { leads: false, .. }
    )
}

/// Returns the message to draw at this event. A message is drawn when it arrives or is lost, or
/// when it is sent if neither happens.
fn message_drawn_at<'a>(run: &'a Run, event: &Event) -> Option<(&'a MessageRecord, ArrowEnd)> {
    let (id, end) = match event.kind {
        EventKind::MessageArrived { message } => (message, ArrowEnd::Arrived),
        EventKind::MessageLost { message, .. } => (message, ArrowEnd::Lost),
        EventKind::MessageSent { message } => (message, ArrowEnd::Open),
        _ => return None,
    };
    let record = run.messages.get(id.0 as usize)?;
    (record.end_event.unwrap_or(record.sent_event) == event.id).then_some((record, end))
}

/// Whether the leader responds with a diverging epoch to the fetch that arrives in `arrival`.
fn finds_divergence(run: &Run, arrival: &Event) -> bool {
    let effects = &history::events(run, run.after(arrival.id))[arrival.id.0 as usize..];
    effects.iter().any(|event| {
        matches!(
            event.kind,
            EventKind::FetchServed {
                diverging: true,
                ..
            }
        )
    })
}

fn arrow_and_label(
    text: &Text,
    run: &Run,
    retries: &Retries,
    record: &MessageRecord,
    end: ArrowEnd,
    event: &Event,
    is_follower_ack: bool,
) -> (Arrow, String) {
    let message = &record.message;
    let rules = &run.scenario.settings.rules;
    let mut label = message::sequence_diagram_label(text, &message.body, rules);
    if let Body::FetchRequest(request) = &message.body
        && let Some(epoch) = request.last_fetched_epoch
        && finds_divergence(run, event)
    {
        label.text = say!(text, MessagesLastEpoch, message = label.text, epoch);
    }

    let is_retry = retries.requests.contains(&record.id);
    if is_retry {
        label.text = say!(text, MessagesRetry, message = label.text);
    }
    if retries.acks_of_skipped.contains(&record.id) {
        label.text = say!(text, MessagesDuplicateSkipped, message = label.text);
    }
    if is_follower_ack {
        label.text = say!(text, MessagesActsAsAck, message = label.text);
        label.tone = Tone::Good;
    }
    if end != ArrowEnd::Arrived {
        label.text = say!(text, ClusterDropped, message = label.text);
    }
    if event.at.since(record.sent_at) > MAX_UNLABELLED_DELAY {
        label.text = say!(
            text,
            MessagesDelayed,
            message = label.text,
            sent = record.sent_at
        );
    }

    let arrow = Arrow {
        message: record.id,
        from: message.from,
        to: message.to,
        end,
        tone: label.tone,
        is_response: message.reply_to.is_some() || matches!(message.body, Body::Disconnected),
        is_retry,
        idle: false,
        carries: false,
    };
    (arrow, label.text)
}

/// Collects the diagram's rows. It merges a broker's adjacent notes with the same time, and inserts
/// the pause rows.
struct RowCollector<'a> {
    text: &'a Text,
    run: &'a Run,
    folds: Vec<Segment>,
    rows: Vec<MessageRow>,
    /// The time of the last row, or the start of the layout's range if there is no row yet.
    last_row_at: Millis,
    /// The idle messages since the last row. Those outside an expanded period are only counted, so
    /// they are `None`.
    idle: Vec<Option<MessageRow>>,
    omits_idle: bool,
}

impl RowCollector<'_> {
    fn idle_period_at(&self, at: Millis) -> Option<&Segment> {
        let fold = self
            .folds
            .get(self.folds.partition_point(|fold| fold.to < at))?;
        (fold.from <= at).then_some(fold)
    }

    /// Whether `at` is in or near an idle period that the user has expanded. A period stops a few
    /// ms short of the events on either side, so an exact test would leave the idle messages in
    /// those few ms hidden.
    fn is_near_expanded_period(&self, at: Millis) -> bool {
        let near = [
            at.since(MAX_UNLABELLED_DELAY),
            at,
            at.plus(MAX_UNLABELLED_DELAY),
        ];
        let mut folds = near.into_iter().filter_map(|at| self.idle_period_at(at));
        folds.any(|fold| fold.kind == SegmentKind::Opened)
    }

    /// Adds a pause row before `next` if the gap is long enough, and the gap's idle messages if the
    /// user has expanded them.
    fn fill_gap_before(&mut self, next: &MessageRow) {
        let wait = next.at.since(self.last_row_at);
        let n = self.idle.len();
        let middle = self.last_row_at.plus(Millis(wait.0 / 2));
        let fold = if n > 0 {
            self.idle_period_at(middle).copied()
        } else {
            None
        };

        if fold.is_some_and(|fold| fold.kind != SegmentKind::Opened) {
            self.idle.clear();
        }
        let shown: Vec<_> = self.idle.drain(..).flatten().collect();
        self.omits_idle |= shown.len() < n;
        if let Some(first) = shown.first() {
            if wait > MAX_UNLABELLED_DELAY {
                self.push_pause(fold, say!(self.text, FoldOpened, n), first);
            }
            for row in shown {
                self.push(row);
            }
            // A gap may remain between the last idle message and `next`.
            return self.fill_gap_before(next);
        }

        if wait > LONG_PAUSE || (wait > MAX_UNLABELLED_DELAY && n > 0) {
            let text = self.text;
            let mut label = say!(text, TimelineLater, wait = duration(wait));
            if let Some(reason) =
                pause::describe_timer_that_ended_pause(text, self.run, self.last_row_at, next.event)
            {
                label = say!(text, TimelineDetail, a = label, b = reason);
            }
            if n > 0 {
                label = say!(text, FoldHolds, pause = label, n);
            }
            self.push_pause(fold, label, next);
        }
        self.last_row_at = next.at;
    }

    fn push(&mut self, row: MessageRow) {
        self.fill_gap_before(&row);
        match (self.rows.last_mut(), row.kind) {
            (Some(last), RowKind::Note(_)) if (last.kind, last.at) == (row.kind, row.at) => {
                last.label = format!("{} · {}", last.label, row.label);
                last.roles = row.roles;
            }
            _ => self.rows.push(row),
        }
    }

    fn push_pause(&mut self, fold: Option<Segment>, label: String, next: &MessageRow) {
        let roles = self.rows.last().unwrap_or(next).roles.clone();
        self.rows.push(MessageRow {
            kind: RowKind::Pause(fold),
            label,
            roles,
            ..*next
        });
    }
}
