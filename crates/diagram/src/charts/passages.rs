//! The way of each record from its send to its ack, and to the consumer.

use std::ops::Range;

use highwater_core::kafka::ids::{Millis, Offset};
use highwater_summary::answer::Period;
use highwater_summary::{LONG_WAIT, NOTICEABLE, Service};

use crate::timeline::{NoLatency, SendLatency};
use crate::view::Source;

/// The way of one send, or of a range of a `start` section's records, through a client's track.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Passage {
    pub records: u64,
    pub sent: Millis,
    /// When its wait ended, if it has.
    pub left: Option<Millis>,
    /// Why it gets no dot.
    pub failure: Option<NoLatency>,
    /// When its loss was complete.
    pub lost: Option<Millis>,
}

/// The passages of one run through both clients' tracks, in order of sending.
pub(super) struct Passages {
    acks: Vec<Passage>,
    reads: Vec<Passage>,
}

impl Passages {
    pub fn of(source: &Source<'_>) -> Passages {
        let sends = |service| {
            let all = source.timeline.sends.iter();
            all.map(move |send| Passage::of(send, source, service))
        };
        let initial = initial_waits(source).map(|(_, passage)| passage);
        Passages {
            acks: sends(Service::Writes).collect(),
            reads: initial.chain(sends(Service::Reads)).collect(),
        }
    }

    pub fn through(&self, service: Service) -> &[Passage] {
        match service {
            Service::Writes => &self.acks,
            Service::Reads => &self.reads,
        }
    }
}

impl Passage {
    fn of(send: &SendLatency, source: &Source<'_>, service: Service) -> Passage {
        let answered = send.finished_at();
        let (left, failure) = match (service, send.ack, send.readable) {
            (Service::Writes, Ok(_) | Err(NoLatency::NotRequested), _) => (answered, None),
            (Service::Writes, Err(why), _) => (answered, Some(why)),
            (_, _, Ok(wait)) => (Some(send.at.plus(wait)), None),
            (_, _, Err(NoLatency::Pending)) => (None, Some(NoLatency::Pending)),
            // A dropped record can still become readable while the producer may resend it.
            (_, _, Err(why)) => (send.discarded.max(answered).or(Some(send.at)), Some(why)),
        };

        let loss = send.loss.map(|id| source.run.events[id.0 as usize].at);
        let served = left.filter(|_| failure.is_none());
        Passage {
            records: send.records.count,
            sent: send.at,
            left,
            failure,
            lost: loss.and(loss.max(served)),
        }
    }

    /// When it was acked, sent with `acks=0` or became readable.
    pub fn served(&self) -> Option<Millis> {
        self.left.filter(|_| self.failure.is_none())
    }

    /// Its wait, if that has lasted a second by `now` and has not failed.
    pub fn long_wait(&self, now: Millis) -> Option<Period> {
        let is_long = self.left.unwrap_or(now).since(self.sent) >= LONG_WAIT;
        (is_long && !self.has_failed()).then_some(Period {
            start: self.sent,
            end: self.left,
        })
    }

    pub fn has_failed(&self) -> bool {
        self.failure.is_some() && self.left.is_some()
    }
}

/// Returns the offsets of each range of a `start` section that the consumer noticeably waits for,
/// and its passage as far as the timeline goes.
pub(super) fn initial_waits(source: &Source<'_>) -> impl Iterator<Item = (Range<Offset>, Passage)> {
    let timeline = source.timeline;
    timeline.initial_waits.iter().filter_map(move |wait| {
        let has_ended = wait
            .ended_by
            .is_some_and(|event| (event.0 as usize) < timeline.event_count);
        let left = wait.hidden.end.filter(|_| has_ended);
        let passage = Passage {
            records: wait.count(),
            sent: Millis(0),
            left,
            failure: match left {
                None => Some(NoLatency::Pending),
                Some(_) => wait.is_dropped.then_some(NoLatency::NeverReadable),
            },
            lost: None,
        };
        (left.unwrap_or(timeline.end) >= NOTICEABLE).then(|| (wait.offsets.clone(), passage))
    })
}
