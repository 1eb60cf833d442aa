//! The producer's and the consumer's chart as counts of records over time.

use std::ops::Range;

use highwater_core::kafka::ids::Millis;
use highwater_summary::LONG_WAIT;

use super::initial;
use crate::timeline::{NoLatency, SendLatency};
use crate::view::{Panel, Source};

/// The records of one client's chart at one time. They are stacked in the order of the fields.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Level {
    /// The height of the line: the records acked, sent with `acks=0` or readable so far.
    pub counted: u64,
    /// The records that wait, and are lost later.
    pub lost_waiting: u64,
    /// The other records that wait.
    pub waiting: u64,
}

/// Records that are lost together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loss {
    pub records: u64,
    /// Their heights under the line, or `None` if the line never counted them.
    pub ranks: Option<Range<u64>>,
    /// When the first of them was sent.
    pub from: Millis,
    /// When the last of them was lost.
    pub until: Millis,
}

/// The data of one client's chart.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// Each change, in order of time.
    pub(super) levels: Vec<(Millis, Level)>,
    pub losses: Vec<Loss>,
    /// When each send failed, and how, in order of time. Only the producer's chart has any.
    pub failures: Vec<(Millis, NoLatency)>,
}

/// The way of one send, or of a range of a `start` section's records, through a client's chart.
#[derive(Clone, Copy, Debug)]
pub(super) struct Passage {
    pub records: u64,
    pub sent: Millis,
    /// When its wait ended, if it has.
    pub left: Option<Millis>,
    /// Why the line does not count it.
    pub failure: Option<NoLatency>,
    /// When its loss was complete.
    pub lost: Option<Millis>,
}

/// The passages of one run through both clients' charts.
pub(super) struct Passages {
    acks: Vec<Passage>,
    reads: Vec<Passage>,
}

impl Passages {
    pub fn of(source: &Source<'_>) -> Passages {
        let initial = initial::waits(source).map(|(_, passage)| passage);
        Passages {
            acks: Passage::all(source, Panel::Acks),
            reads: initial
                .chain(Passage::all(source, Panel::Visibility))
                .collect(),
        }
    }

    pub fn through(&self, panel: Panel) -> &[Passage] {
        match panel {
            Panel::Acks => &self.acks,
            Panel::Lag => &[],
            Panel::Visibility => &self.reads,
        }
    }
}

impl Passage {
    /// The passages of all sends, in order of sending.
    fn all(source: &Source<'_>, panel: Panel) -> Vec<Passage> {
        let sends = source.timeline.sends.iter();
        let mut all: Vec<_> = sends.map(|it| Passage::of(it, source, panel)).collect();

        // A stale leader loses each record as it takes it. Those records have no time to be drawn
        // in, so they continue the loss before them.
        let mut next: Option<(Passage, Millis)> = None;
        for passage in all.iter_mut().rev() {
            let own = *passage;
            if let (Some(lost), Some((next, until))) = (own.lost, next) {
                let is_immediate = next.lost < Some(next.sent.plus(LONG_WAIT));
                if is_immediate || next.lost == own.lost {
                    passage.lost = Some(lost.max(until));
                }
            }
            next = passage.lost.map(|until| (own, until));
        }
        all
    }

    fn of(send: &SendLatency, source: &Source<'_>, panel: Panel) -> Passage {
        let after = |wait| send.at.plus(wait);
        let answered = send.finished_at();
        let (left, failure) = match (panel, send.ack, send.readable) {
            (Panel::Acks, Ok(_) | Err(NoLatency::NotRequested), _) => (answered, None),
            (Panel::Acks, Err(why), _) => (answered, Some(why)),
            (_, _, Ok(wait)) => (Some(after(wait)), None),
            (_, _, Err(NoLatency::Pending)) => (None, Some(NoLatency::Pending)),
            // A dropped record can still become readable while the producer may resend it.
            (_, _, Err(why)) => (send.discarded.max(answered).or(Some(send.at)), Some(why)),
        };

        let loss = send.loss.map(|id| source.run.events[id.0 as usize].at);
        let counted = left.filter(|_| failure.is_none());
        Passage {
            records: send.records.count,
            sent: send.at,
            left,
            failure,
            lost: loss.and(loss.max(counted)),
        }
    }

    /// When the line rose for it.
    pub fn counted(&self) -> Option<Millis> {
        self.left.filter(|_| self.failure.is_none())
    }

    /// When it stopped being drawn on top of the line.
    fn waited_until(&self) -> Option<Millis> {
        self.counted().or(self.lost).or(self.left)
    }
}

impl Counts {
    pub(super) fn new(passages: &[Passage], panel: Panel) -> Counts {
        let failed = passages.iter().filter(|_| panel == Panel::Acks);
        let mut failures: Vec<_> = failed.filter_map(|it| it.left.zip(it.failure)).collect();
        failures.sort_by_cached_key(|(at, _)| *at);

        Counts {
            levels: levels(passages),
            losses: losses(passages),
            failures,
        }
    }

    /// The level after all events of the millisecond `at`.
    pub fn at(&self, at: Millis) -> Level {
        let count = self.levels.partition_point(|(time, _)| *time <= at);
        self.levels[..count]
            .last()
            .map(|it| it.1)
            .unwrap_or_default()
    }

    /// The level before any event of the millisecond `at`.
    pub(super) fn before(&self, at: Millis) -> Level {
        let earlier = at.0.checked_sub(1);
        earlier.map(|ms| self.at(Millis(ms))).unwrap_or_default()
    }

    /// The greatest number of stacked records from `from` to `to`.
    pub(super) fn peak(&self, (from, to): (Millis, Millis)) -> u64 {
        let inside = self
            .levels
            .iter()
            .filter(|(at, _)| (from..=to).contains(at));
        let levels = inside.map(|(_, level)| *level).chain([self.at(from)]);
        let totals = levels.map(|it| it.counted + it.lost_waiting + it.waiting);
        totals.max().unwrap_or(0)
    }
}

fn levels(passages: &[Passage]) -> Vec<(Millis, Level)> {
    let arrivals = passages.iter().map(|it| (it.sent, false, it));
    let departures = passages
        .iter()
        .filter_map(|it| Some((it.waited_until()?.max(it.sent), true, it)));
    let mut changes: Vec<_> = arrivals.chain(departures).collect();
    changes.sort_by_cached_key(|(at, is_departure, _)| (*at, *is_departure));

    let mut levels: Vec<(Millis, Level)> = Vec::new();
    let mut level = Level::default();
    for (at, is_departure, passage) in changes {
        let waiting = match passage.lost {
            Some(_) => &mut level.lost_waiting,
            None => &mut level.waiting,
        };
        if is_departure {
            *waiting -= passage.records;
            level.counted += passage.counted().map_or(0, |_| passage.records);
        } else {
            *waiting += passage.records;
        }

        levels.pop_if(|(last, _)| *last == at);
        levels.push((at, level));
    }
    levels
}

fn losses(passages: &[Passage]) -> Vec<Loss> {
    if passages.iter().all(|it| it.lost.is_none()) {
        return Vec::new();
    }
    let mut ordered: Vec<_> = passages.iter().collect();
    ordered.sort_by_cached_key(|passage| passage.counted());

    let mut losses: Vec<Loss> = Vec::new();
    let mut rank = 0;
    for passage in ordered {
        let ranks = passage.counted().map(|_| rank..rank + passage.records);
        rank = ranks.as_ref().map_or(rank, |ranks| ranks.end);
        let Some(until) = passage.lost else { continue };

        let start = ranks.as_ref().map(|ranks| ranks.start);
        let continued = losses
            .pop_if(|last| last.until == until && last.ranks.as_ref().map(|it| it.end) == start);
        let (earlier, from) = continued.map_or((0, passage.sent), |it| (it.records, it.from));
        losses.push(Loss {
            records: earlier + passage.records,
            ranks: ranks.map(|ranks| ranks.start - earlier..ranks.end),
            from: from.min(passage.sent),
            until,
        });
    }
    losses
}
