//! Cuts a finished timeline at the playhead, for the frames of Charts during live play.
//!
//! A frame shows only what an observer could know by then, so that it gives nothing away. Whatever
//! begins later is left out, and whatever ends later is still open. A period that counts only once
//! it has lasted a while, such as an outage, appears when it has lasted that long.
//!
//! For example, writes stop from 3 s to 11 s, and a send at 4 s is acknowledged at 11 s:
//!
//! | Playhead | The outage | The send |
//! |---|---|---|
//! | 3.5 s | Left out: it may yet end within [`LONG_WAIT`] | Left out |
//! | 6 s | Open since 3 s | Pending |
//! | 12 s | From 3 s to 11 s | Acknowledged after 7 s |

use highwater_core::kafka::ids::{EventId, Millis};
use highwater_core::sim::{Instant, Run};
use highwater_summary::{LONG_WAIT, ServiceOutage, ServiceOutages, WaitPeriod};

use super::stalls::MIN_HW_STALL;
use super::{Lane, NoLatency, SendLatency, Span, SpanKind, Timeline, first_hidden_time};

/// The boundary between what has happened and what has not.
#[derive(Clone, Copy)]
struct Cut {
    now: Millis,
    /// The first millisecond that is not over: `now`, if the playhead is between its events.
    hidden_from: Millis,
    /// The number of events before the playhead.
    event_count: usize,
}

impl Timeline {
    /// The parts of this timeline that Charts draws, as they are at `present`. Unlike
    /// [`Timeline::new`], it does not replay `run`, so every frame can afford it.
    pub fn up_to(&self, run: &Run, present: Instant) -> Timeline {
        let event_count = run.events_before(present).min(self.event_count);
        let now = present.at.min(self.end);
        let cut = Cut {
            now,
            hidden_from: first_hidden_time(now, &run.events[event_count..]),
            event_count,
        };

        let marks = self.marks.iter().filter(|mark| {
            mark.lane == Lane::Story && mark.event.is_some_and(|event| cut.includes(event))
        });
        let outages = |all: &[ServiceOutage]| all.iter().filter_map(|it| cut.outage(it)).collect();
        let mut sends: Vec<_> = self.sends.iter().map_while(|it| cut.send(it)).collect();
        sends.dedup_by(rejoin);

        Timeline {
            brokers: self.brokers.clone(),
            marks: marks.cloned().collect(),
            spans: self.spans.iter().filter_map(|it| cut.span(it)).collect(),
            hw_waits: Vec::new(),
            unreadable: self
                .unreadable
                .iter()
                .filter_map(|it| cut.wait(it))
                .collect(),
            progress: self.progress.up_to(|at| cut.covers(at)),
            delays: self.delays.at(now),
            sends,
            initial_waits: self.initial_waits.clone(),
            outages: ServiceOutages {
                writes: outages(&self.outages.writes),
                reads: outages(&self.outages.reads),
                paused_reads: outages(&self.outages.paused_reads),
            },
            end: now,
            event_count,
        }
    }
}

/// Adds `next` to `kept` if they are parts of one send that only a later loss tells apart. A send
/// of m1–m4 that will lose m3–m4 is two entries, which would give the loss away.
fn rejoin(next: &mut SendLatency, kept: &mut SendLatency) -> bool {
    let records = kept.records;
    let is_alike = SendLatency { records, ..*next } == *kept;
    match records.join(next.records) {
        Some(both) if is_alike => {
            kept.records = both;
            true
        }
        _ => false,
    }
}

impl Cut {
    fn includes(self, event: EventId) -> bool {
        (event.0 as usize) < self.event_count
    }

    fn covers(self, at: Millis) -> bool {
        at < self.hidden_from
    }

    fn past(self, at: Option<Millis>) -> Option<Millis> {
        at.filter(|at| self.covers(*at))
    }

    fn span(self, span: &Span) -> Option<Span> {
        let known_from = match span.kind {
            SpanKind::Wait => return None,
            SpanKind::HoldsHw => span.start.plus(MIN_HW_STALL),
            _ => span.start,
        };
        let end = self.past(span.end);
        self.covers(known_from).then_some(Span {
            end,
            is_interrupted: span.is_interrupted && end.is_some(),
            ..*span
        })
    }

    fn wait(self, wait: &WaitPeriod) -> Option<WaitPeriod> {
        self.covers(wait.start).then(|| WaitPeriod {
            end: self.past(wait.end),
            ..wait.clone()
        })
    }

    fn outage(self, outage: &ServiceOutage) -> Option<ServiceOutage> {
        let mut period = outage.period;
        period.end = self.past(period.end);

        // A pause that has just begun may still turn out too brief to be an outage.
        let is_known = period.end.is_some() || self.now.since(period.start) >= LONG_WAIT;
        is_known.then(|| ServiceOutage {
            period,
            endless: false,
            is_idle: outage.is_idle && period.end.is_some(),
            blocker: None,
            phases: Vec::new(),
            periods: Vec::new(),
        })
    }

    fn send(self, send: &SendLatency) -> Option<SendLatency> {
        let so_far = |result: Result<Millis, NoLatency>, failed_at| {
            let end = result.map_or(failed_at, |wait| Some(send.at.plus(wait)));
            self.past(end).map_or(Err(NoLatency::Pending), |_| result)
        };
        let ack = so_far(send.ack, send.ended_without_ack);

        // A dropped record can still become readable while the producer may resend it.
        let given_up = match ack {
            Err(NoLatency::Pending) => None,
            _ => send.discarded.or(send.finished_at()),
        };
        let readable = so_far(send.readable, given_up);

        self.covers(send.at).then(|| SendLatency {
            ack,
            readable,
            ended_without_ack: self.past(send.ended_without_ack),
            discarded: self.past(given_up.and(send.discarded)),
            loss: send.loss.filter(|event| self.includes(*event)),
            ..*send
        })
    }
}
