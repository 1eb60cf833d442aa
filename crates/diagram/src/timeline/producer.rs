//! The producer's lane: each send, what it waits for, its retries and its result.

use highwater_core::kafka::event::{Event, EventKind, Outcome};
use highwater_core::kafka::ids::Millis;
use highwater_core::sim::impact::{Blocker, Hold};
use highwater_summary::SendFailure;

use super::{Lane, Mark, MarkKind, NoLatency, RecordRange, Span, SpanKind, Timeline, VisibleRun};

/// A produce call and its result so far.
pub(super) struct ProduceCall {
    /// The times of the first and the last send in the batch. They differ only under traffic.
    first_sent: Millis,
    last_sent: Millis,
    /// When the ack arrived, or why there is none.
    pub ack: Result<Millis, NoLatency>,
    pub ended_without_ack: Option<Millis>,
    pub records: RecordRange,
    /// The index of the call's `Wait` interval in `Timeline::spans`.
    span: usize,
    /// The errors that were retried, each with its index in `Timeline::marks`.
    retried: Vec<(Outcome, usize)>,
}

/// Adds the producer's sends, waits and results to the timeline. Returns the produce calls, indexed
/// by `SendId`.
pub(super) fn add_sends(timeline: &mut Timeline, visible_run: &VisibleRun<'_>) -> Vec<ProduceCall> {
    let failures = SendFailure::of_sends(visible_run.infrequent_events());
    let mut calls: Vec<ProduceCall> = Vec::new();
    for event in visible_run.infrequent_events() {
        let (send, outcome, retry) = match event.kind {
            EventKind::ProduceCalled {
                send,
                first_record: first,
                count,
                ..
            } => {
                let records = RecordRange { first, count };
                let mark = Mark::from_event(Lane::Producer, event, MarkKind::Sent, Some(records));
                timeline.marks.push(mark);
                if let Some(joined) = calls.get_mut(send.0 as usize) {
                    joined.records.count += count;
                    joined.last_sent = event.at;
                } else {
                    calls.push(ProduceCall::begin(timeline, event.at, records));
                }
                continue;
            }
            EventKind::ProduceAnswered {
                send,
                outcome,
                retry,
                ..
            } => (send, Some(outcome), retry),
            EventKind::DeliveryTimedOut { send } => (send, None, false),
            _ => continue,
        };

        if let Some(call) = calls.get_mut(send.0 as usize)
            && call.ack == Err(NoLatency::Pending)
        {
            match outcome {
                Some(outcome) if retry => call.retry(timeline, event, outcome),
                _ => call.finish(timeline, failures.get(&send), event, outcome),
            }
        }
    }

    add_wait_reasons(timeline, visible_run);
    calls
}

impl ProduceCall {
    fn begin(timeline: &mut Timeline, at: Millis, records: RecordRange) -> ProduceCall {
        let span = timeline.spans.len();
        timeline
            .spans
            .push(Span::open(Lane::Producer, at, SpanKind::Wait));

        ProduceCall {
            first_sent: at,
            last_sent: at,
            ack: Err(NoLatency::Pending),
            ended_without_ack: None,
            records,
            span,
            retried: Vec::new(),
        }
    }

    fn retry(&mut self, timeline: &mut Timeline, event: &Event, outcome: Outcome) {
        if let Some((_, index)) = self.retried.iter().find(|(other, _)| *other == outcome) {
            timeline.marks[*index].repeat(event.at);
        } else {
            self.retried.push((outcome, timeline.marks.len()));
            self.add_mark(timeline, event, MarkKind::Retried(outcome));
        }
    }

    /// Records the call's result. `outcome` is `None` for a delivery timeout.
    fn finish(
        &mut self,
        timeline: &mut Timeline,
        failure: Option<&SendFailure>,
        event: &Event,
        outcome: Option<Outcome>,
    ) {
        let waits = (
            event.at.since(self.last_sent),
            event.at.since(self.first_sent),
        );
        let (ack, kind) = match outcome {
            Some(Outcome::Ok(_)) => (Ok(event.at), MarkKind::Acked(waits)),
            _ => {
                let why = match failure {
                    Some(SendFailure::NotDelivered) => NoLatency::NotDelivered,
                    Some(SendFailure::Rejected) => NoLatency::Rejected,
                    Some(SendFailure::Unknown) => NoLatency::Unknown,
                    None => NoLatency::NotRequested,
                };
                (Err(why), MarkKind::NotAcked(why, outcome, waits))
            }
        };
        self.ack = ack;
        self.ended_without_ack = self.ack.is_err().then_some(event.at);

        timeline.spans[self.span].end = Some(event.at);
        self.add_mark(timeline, event, kind);
    }

    fn add_mark(&self, timeline: &mut Timeline, event: &Event, kind: MarkKind) {
        let mark = Mark::from_event(Lane::Producer, event, kind, Some(self.records));
        timeline.marks.push(mark);
    }
}

/// Adds a timeline entry whenever the reason that writes are waiting changes.
/// A `Hold` is a part of a write's wait with a single reason, `by`.
fn add_wait_reasons(timeline: &mut Timeline, visible_run: &VisibleRun<'_>) {
    // The last wait that was added to the timeline. Another write that starts waiting for the same
    // reason before this wait ends is not added again.
    let mut last_added: Option<&Hold> = None;
    for write in &visible_run.impact.writes {
        let mut previous_reason = None;
        for hold in write.ack.iter().flat_map(|wait| &wait.holds) {
            let is_worth_showing = match hold.by {
                Blocker::Network | Blocker::ProducerQueue => false,
                Blocker::Followers(_) => true,
                // Skip other waits if they are brief. A brief wait is just the round trip of a
                // failing request, and the request's error label already gives the reason.
                _ => !timeline.is_brief(hold),
            };
            if !is_worth_showing
                || !visible_run.covers(hold.start)
                || previous_reason.replace(&hold.by) == Some(&hold.by)
            {
                continue;
            }

            if last_added.is_some_and(|last_added| {
                last_added.by == hold.by
                    && last_added.start <= hold.start
                    && last_added.end.is_none_or(|end| hold.start < end)
            }) {
                continue;
            }

            last_added = Some(hold);
            timeline.marks.push(Mark::new(
                Lane::Producer,
                hold.start,
                MarkKind::Waiting(hold.by.clone()),
                None,
            ));
        }
    }
}
