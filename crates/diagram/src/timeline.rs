//! The timeline model: a run as marks (instants) and spans (intervals) in lanes.
//!
//! It has no positions or text. [`Story`](crate::story::Story), [`Steps`](crate::steps::Steps) and
//! [`Charts`](crate::charts::Charts) render it.

mod consumer;
mod delays;
mod events;
mod lateness;
mod present;
mod producer;
mod progress;
mod replicas;
mod stalls;
#[cfg(test)]
mod tests;

use std::ops::Range;

use highwater_core::kafka::event::{Event, Outcome};
use highwater_core::kafka::ids::{BrokerId, EventId, LeaderEpoch, Millis, Offset};
use highwater_core::sim::impact::{Blocker, Hold, Impact, InitialWait, OutageKind};
use highwater_core::sim::{Instant, Run, Verdict};
use highwater_summary::losses::{Losses, UnnamedLoss};
use highwater_summary::{
    BrokerFault, Prominence, RunIndex, ServiceOutages, Summary, WaitPeriod, Waits,
};

use delays::Delays;
pub(crate) use progress::Progress;
pub use progress::RecordProblem;

/// A run as point events ([`Mark`]) and intervals ([`Span`]), each assigned to a column ([`Lane`]).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Timeline {
    /// The brokers that have a column in the timeline.
    pub brokers: Vec<BrokerId>,
    /// The point events, in order of time.
    pub marks: Vec<Mark>,
    /// The intervals. Those in the same column with the same `SpanKind` variant are in order of
    /// time and, except for `Wait` intervals, do not overlap.
    pub spans: Vec<Span>,
    /// The time that each follower took to learn each HW, in order of start. Unlike the `HwLag`
    /// spans, these overlap.
    hw_waits: Vec<Span>,
    /// The latencies of each send, in order of sending.
    pub sends: Vec<SendLatency>,
    /// See [`Impact::initial`].
    pub(crate) initial_waits: Vec<InitialWait>,
    /// The outages of writes and reads, as the run's answer counts them.
    pub outages: ServiceOutages,
    /// See [`Waits::unreadable`].
    pub(crate) unreadable: Vec<WaitPeriod>,
    pub(crate) progress: Progress,
    pub(crate) delays: Delays,
    /// The end of the run, or the `until` time if the timeline was built to stop earlier.
    pub end: Millis,
    /// The number of the run's events that the timeline shows.
    pub(crate) event_count: usize,
}

/// A column of the timelines.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Lane {
    /// The "What happens" column, which shows script steps and the controller's decisions.
    Story,
    /// The producer's column, which shows sends and their acknowledgements.
    Producer,
    /// A broker's column, which shows its log, its role and its HW lag.
    Broker(BrokerId),
    /// The consumer's column, which shows when records become readable.
    Consumer,
}

/// Consecutive records, such as m1–m500.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RecordRange {
    /// The first record's number: m1 is 1.
    pub first: u64,
    /// The number of records: 500 for m1–m500.
    pub count: u64,
}

impl RecordRange {
    pub fn contains(self, record: u64) -> bool {
        (self.first..self.end()).contains(&record)
    }

    fn end(self) -> u64 {
        self.first.saturating_add(self.count)
    }

    /// Joins two ranges, or returns `None` if `next` does not start where this one ends.
    fn join(self, next: RecordRange) -> Option<RecordRange> {
        let count = self.count.saturating_add(next.count);
        (self.end() == next.first).then_some(RecordRange { count, ..self })
    }
}

/// A point event on the timeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The column that shows this event.
    pub lane: Lane,
    /// The simulated time of the event, or of its first occurrence if it repeats.
    pub at: Millis,
    pub kind: MarkKind,
    /// The records involved. `None` if there are none, or if no script step sent them (the initial
    /// state, for example).
    pub records: Option<RecordRange>,
    /// The offsets of the `start` section's records, if the event is about their wait.
    pub initial: Option<Range<Offset>>,
    /// The simulator event that this timeline entry was derived from.
    pub event: Option<EventId>,
    /// The number of times that the event occurred. Repeats of a failure are merged into its first
    /// occurrence.
    pub times: u32,
    /// The time of the last repeat, if repeats of a failure were merged into this entry.
    pub last: Millis,
}

/// The shortest and the longest latency in a group of records.
pub type LatencyRange = (Millis, Millis);

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// A script step, election or error. Its label is derived from [`Mark::event`].
    Event,
    /// The application called `send`.
    Sent,
    /// A write is waiting for its acknowledgement, for the given reason.
    Waiting(Blocker),
    /// An attempt failed, and the producer tries again.
    Retried(Outcome),
    /// The write was acknowledged. Holds the latency since the `send` call.
    Acked(LatencyRange),
    /// The write ended without an ack. Holds the last attempt's outcome (`None` for a delivery
    /// timeout) and the latency.
    NotAcked(NoLatency, Option<Outcome>, LatencyRange),
    /// Records were lost after being acknowledged, becoming readable or being sent with `acks=0`.
    Lost,
    /// Log entries without a record name were lost: entries of the initial state, or a transaction
    /// marker.
    LostUnnamed(UnnamedLoss),
    /// The records were appended again, and the log keeps more than one copy.
    Duplicated,
    /// The broker became leader.
    Leads(LeaderEpoch),
    /// The broker stopped acting as leader but kept running.
    Resigned,
    /// The leader appended these offsets (the end is exclusive).
    Appended(Offset, Offset),
    /// A follower fetched up to this LEO.
    Fetched(Offset),
    /// The log was truncated to this LEO.
    Dropped(Offset),
    /// The broker's log starts out with this LEO: when the run begins, after a restart or after the
    /// log was reset.
    Loaded(Offset),
    /// The leader's HW moved to this offset.
    LeaderHw(Offset),
    /// A follower's HW moved to this offset.
    FollowerHw(Offset),
    /// Records are in the log but not yet readable by consumers. Holds the reason, if it is already
    /// known.
    Hidden(Option<Blocker>),
    /// The records became readable by consumers. Holds the latency since they were appended.
    Readable(LatencyRange),
    /// The records were dropped or aborted before they became readable.
    Discarded(Blocker),
    /// The consumer read these offsets (the end is exclusive).
    Read(Offset, Offset),
}

/// A state that holds over an interval of the timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    /// The column that shows this interval.
    pub lane: Lane,
    /// The first millisecond in which the state holds.
    pub start: Millis,
    /// The end of the interval (exclusive), or `None` if it lasts beyond the end of the timeline.
    pub end: Option<Millis>,
    /// Whether something other than the state's own ending event set `end`, as when a frozen broker
    /// crashes.
    pub is_interrupted: bool,
    pub kind: SpanKind,
}

impl Span {
    /// A state that has not ended.
    fn open(lane: Lane, start: Millis, kind: SpanKind) -> Span {
        Span {
            lane,
            start,
            end: None,
            is_interrupted: false,
            kind,
        }
    }

    /// How long the state lasted, if its own ending event happened. Every view takes a state's
    /// duration from here.
    pub fn duration(&self) -> Option<Millis> {
        if self.is_interrupted {
            return None;
        }
        Some(self.end?.since(self.start))
    }

    /// Whether the state holds at any time from `from` to `to`, inclusive.
    pub(crate) fn overlaps(&self, from: Millis, to: Millis) -> bool {
        self.start <= to && self.end.is_none_or(|end| from < end)
    }
}

/// The kinds of [`Span`]. The lags exist only while the partition has a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SpanKind {
    /// A write is waiting for its result, or an appended record is not yet readable.
    Wait,
    /// No leader serves clients.
    NoLeader,
    /// The ISR has fewer members than `min.insync.replicas`.
    BelowMinIsr,
    /// The broker acts as leader. A stale leader does so until it learns otherwise.
    Leader,
    /// A running follower, and whether it is in the controller's ISR.
    Follower(bool),
    /// A fault stops the broker's work. A slowdown has no span.
    Fault(BrokerFault),
    /// The broker has begun a controlled shutdown and is still running.
    ShuttingDown,
    /// This follower keeps the leader's HW from advancing for at least one second.
    HoldsHw,
    /// The follower's HW is this many records behind the leader's, possibly none. Its own ending
    /// event is that the follower catches up.
    HwLag(u64),
    /// The replica is down, and its last HW is this many records behind the leader's.
    HwLagWhileDown(u64),
    /// The replica's LEO is this many records behind the leader's, possibly none. It may be down.
    LeoLag(u64),
}

/// The time from a send until it was acknowledged, and until it became readable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SendLatency {
    /// The records of one `send` call. A call is split into several ranges if only some of its
    /// records are lost or duplicated.
    pub records: RecordRange,
    /// When the application sent the batch.
    pub at: Millis,
    /// The time from the send to its acknowledgement, or the reason that there is none.
    pub ack: Result<Millis, NoLatency>,
    /// The time from the send until consumers could read the batch, or the reason that there is
    /// none.
    pub readable: Result<Millis, NoLatency>,
    /// When the producer gave up on the batch, or sent it without asking for an ack.
    pub ended_without_ack: Option<Millis>,
    /// When the batch was dropped or aborted, if it had not become readable.
    pub discarded: Option<Millis>,
    /// The event in which the batch's records were lost from the log.
    pub loss: Option<EventId>,
}

impl SendLatency {
    /// When the producer stopped waiting for the batch, with or without an ack.
    pub(crate) fn finished_at(&self) -> Option<Millis> {
        let acked = self.ack.ok().map(|wait| self.at.plus(wait));
        acked.or(self.ended_without_ack)
    }
}

/// Why a send has no acknowledgement latency or no read latency to plot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoLatency {
    /// The timeline ends before the result is known.
    Pending,
    /// The write was sent with `acks=0`.
    NotRequested,
    /// The write failed before any request left the producer.
    NotDelivered,
    /// Brokers rejected every attempt, so none appended anything.
    Rejected,
    /// The producer cannot tell whether the write was appended.
    Unknown,
    /// The records never become readable.
    NeverReadable,
}

/// The part of a run that the timeline may show. While the user has a question to answer, later
/// events are left out so that they do not reveal the answer.
struct VisibleRun<'a> {
    run: &'a Run,
    verdict: &'a Verdict,
    impact: &'a Impact,
    index: &'a RunIndex,
    losses: &'a Losses,
    waits: &'a Waits,
    events: &'a [Event],
    /// The time from which significant events are hidden, or `None` if the whole run is shown.
    hidden_from: Option<Millis>,
}

impl VisibleRun<'_> {
    fn infrequent_events(&self) -> impl Iterator<Item = &Event> {
        let all = self.run.infrequent_events();
        all.take_while(|event| self.event(event.id).is_some())
    }

    fn event(&self, id: EventId) -> Option<&Event> {
        self.events.get(id.0 as usize)
    }

    /// Whether time `at` is before the hidden part of the run.
    fn covers(&self, at: Millis) -> bool {
        self.hidden_from.is_none_or(|hidden_from| at < hidden_from)
    }
}

/// The first millisecond that a timeline which stops during `at` does not show in full. `later` has
/// the events after the stop.
fn first_hidden_time(at: Millis, later: &[Event]) -> Millis {
    let mut same_ms = later.iter().take_while(|event| event.at == at);
    if same_ms.any(|event| Prominence::Activity.is_reached_by(event)) {
        at
    } else {
        at.plus(Millis(1))
    }
}

impl Timeline {
    /// Builds the timeline of a run. If `until` is set, the timeline stops at that instant, and
    /// unfinished spans have no end. This hides the answer to a question about what happens next.
    pub fn new(
        run: &Run,
        verdict: &Verdict,
        impact: &Impact,
        summary: &Summary,
        until: Option<Instant>,
    ) -> Timeline {
        let count = until.map_or(run.events.len(), |until| run.events_before(until));
        let (events, later) = run.events.split_at(count);
        let hidden_from = until.map(|until| first_hidden_time(until.at, later));
        let visible_run = VisibleRun {
            run,
            verdict,
            impact,
            index: &summary.index,
            losses: &summary.losses,
            waits: &summary.waits,
            events,
            hidden_from,
        };

        let mut timeline = Timeline {
            brokers: run.scenario.all_replicas(),
            initial_waits: impact.initial.clone(),
            outages: summary.outages.clone(),
            unreadable: summary.waits.unreadable().to_vec(),
            end: until.map_or(run.end, |until| until.at.min(run.end)),
            event_count: count,
            ..Timeline::default()
        };
        events::add_event_marks(&mut timeline, &visible_run);
        let calls = producer::add_sends(&mut timeline, &visible_run);
        consumer::add_initial_visibility(&mut timeline, &visible_run);
        consumer::add_record_visibility(&mut timeline, &visible_run, &calls);
        replicas::add_replica_lanes(&mut timeline, &visible_run);
        timeline.add_outages(&visible_run);
        stalls::add_hw_stalls(&mut timeline, &visible_run);
        timeline.progress = Progress::new(&visible_run, &timeline, &summary.answer);

        timeline.delays = Delays::new(summary);
        if until.is_some() {
            timeline.delays = timeline.delays.at(timeline.end);
        }

        timeline.marks.sort_by_cached_key(|mark| {
            // Among events with the same timestamp, sort only those of the `Story` column by event
            // id. The others keep their insertion order.
            let event = if mark.lane == Lane::Story {
                mark.event
            } else {
                None
            };
            (mark.at, mark.lane, event)
        });
        timeline.merge_marks();
        timeline
    }

    pub fn marks_at(&self, at: Millis) -> &[Mark] {
        let later = &self.marks[self.marks.partition_point(|mark| mark.at < at)..];
        &later[..later.partition_point(|mark| mark.at == at)]
    }

    pub(crate) fn spans_of(&self, broker: BrokerId) -> impl Iterator<Item = &Span> {
        self.spans
            .iter()
            .filter(move |span| span.lane == Lane::Broker(broker))
    }

    /// The unbroken periods in which the broker's HW is behind the leader's, by however many
    /// records.
    pub(crate) fn hw_lags(&self, broker: BrokerId) -> Vec<Span> {
        let spans = self.spans_of(broker);
        let mut lags: Vec<Span> = Vec::new();
        for span in spans.filter(|span| matches!(span.kind, SpanKind::HwLag(1..))) {
            let earlier = lags.pop_if(|last| last.end == Some(span.start));
            let start = earlier.map_or(span.start, |earlier| earlier.start);
            lags.push(Span { start, ..*span });
        }
        lags
    }

    /// The broker's waits to learn each of the leader's HWs. Every "late" label gives the length of
    /// one.
    pub fn hw_waits(&self, broker: BrokerId) -> impl DoubleEndedIterator<Item = &Span> + Clone {
        self.hw_waits
            .iter()
            .filter(move |wait| wait.lane == Lane::Broker(broker))
    }

    /// The longest wait for one HW during one of the [`Self::hw_lags`]. `None` if the follower did
    /// not catch up.
    pub(crate) fn hw_lateness(&self, lag: &Span) -> Option<Millis> {
        let [from, to] = [lag.start, lag.start.plus(lag.duration()?)]
            .map(|at| self.hw_waits.partition_point(|wait| wait.start < at));
        let own = self.hw_waits[from..to]
            .iter()
            .filter(|wait| wait.lane == lag.lane);
        own.filter_map(Span::duration).max()
    }

    /// Whether `hold`, a period in which a write waits for one reason, lasts at most 10 ms (a few
    /// round trips). Time after the timeline's end does not count.
    fn is_brief(&self, hold: &Hold) -> bool {
        let end = hold.end.map_or(self.end, |end| end.min(self.end));
        end.since(hold.start) <= Millis(10)
    }

    fn add_outages(&mut self, visible_run: &VisibleRun<'_>) {
        let outages = &visible_run.impact.outages;
        for (index, outage) in outages.iter().enumerate() {
            if !visible_run.covers(outage.wait.start) {
                continue;
            }

            let next_start = outages.get(index + 1).map(|next| next.wait.start);
            self.spans.push(Span {
                lane: Lane::Story,
                start: outage.wait.start,
                end: outage.wait.end.filter(|end| visible_run.covers(*end)),
                // The ISR has not grown if the leader fails while it is too small.
                is_interrupted: outage.kind == OutageKind::BelowMinIsr
                    && next_start == outage.wait.end,
                kind: match outage.kind {
                    OutageKind::BelowMinIsr => SpanKind::BelowMinIsr,
                    _ => SpanKind::NoLeader,
                },
            });
        }
    }

    /// Merges similar events with the same column and timestamp, so that a burst of batches gets
    /// one label.
    fn merge_marks(&mut self) {
        for mark in std::mem::take(&mut self.marks) {
            let earlier = self.marks.iter_mut().rev();
            let mut same_cell =
                earlier.take_while(|other| (other.at, other.lane) == (mark.at, mark.lane));
            if !same_cell.any(|other| other.try_merge(&mark)) {
                self.marks.push(mark);
            }
        }
    }
}

impl Mark {
    fn new(lane: Lane, at: Millis, kind: MarkKind, records: Option<RecordRange>) -> Mark {
        Mark {
            lane,
            at,
            kind,
            records,
            initial: None,
            event: None,
            times: 1,
            last: at,
        }
    }

    fn from_event(lane: Lane, event: &Event, kind: MarkKind, records: Option<RecordRange>) -> Mark {
        Mark {
            event: Some(event.id),
            ..Mark::new(lane, event.at, kind, records)
        }
    }

    /// Counts another occurrence of this event, at time `at`.
    fn repeat(&mut self, at: Millis) {
        self.times += 1;
        self.last = at;
    }

    /// Merges the event `next` into this one if one label can describe both. Returns whether they
    /// were merged.
    fn try_merge(&mut self, next: &Mark) -> bool {
        use MarkKind::*;
        // Do not merge losses from different events, because the Story view assigns each loss to
        // the scene of its event.
        if self.kind == Lost && self.event != next.event {
            return false;
        }

        let records = match (self.records, next.records) {
            (Some(a), Some(b)) if a.end() == b.first => a.join(b),
            (None, None) => None,
            _ => return false,
        };

        let initial = match (&self.initial, &next.initial) {
            (Some(a), Some(b)) if a.end == b.start => Some(a.start..b.end),
            (None, None) => None,
            _ => return false,
        };

        let both = |a: &LatencyRange, b: &LatencyRange| (a.0.min(b.0), a.1.max(b.1));
        self.kind = match (&self.kind, &next.kind) {
            _ if self.times != next.times => return false,
            (Event, Event) if self.event != next.event => return false,
            (Acked(a), Acked(b)) => Acked(both(a, b)),
            (Readable(a), Readable(b)) => Readable(both(a, b)),
            (NotAcked(why, x, a), NotAcked(other, y, b)) if (why, x) == (other, y) => {
                NotAcked(*why, *x, both(a, b))
            }
            (Appended(from, end), Appended(base, to)) if end == base => Appended(*from, *to),
            (Read(from, end), Read(base, to)) if end == base => Read(*from, *to),
            (Fetched(_), Fetched(_))
            | (LeaderHw(_), LeaderHw(_))
            | (FollowerHw(_), FollowerHw(_)) => next.kind.clone(),
            (a, b) if a == b => a.clone(),
            _ => return false,
        };

        self.records = records;
        self.initial = initial;
        self.event = next.event;
        true
    }
}
