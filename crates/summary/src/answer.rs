//! The answer: what a run meant for the application, in four parts and one cause.

mod copies;
mod data;
mod json;
mod reason;

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::{EventKind, Outcome};
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::impact::{Blocker, Delivery, Wait, Write};
use highwater_core::sim::{self, Impact, Run};

pub use copies::Copies;
pub use data::Data;
pub use json::AnswerJson;
pub use reason::{Limit, Reason};

use copies::WeakestAck;

use crate::facts::Facts;
use crate::finding::{Finding, LONG_WAIT, Severity};
use crate::interval::{Stop, longest};
use crate::read_stops::{read_stops, read_times};
use crate::stalls::MIN_STALL;
use crate::{NOTICEABLE, Summary};

/// The outcome of a run as the application experiences it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// The worst thing that happened to a record.
    pub data: Data,
    /// The broker that leads at the end, if leadership moved during the run.
    pub new_leader: Option<BrokerId>,
    /// The fewest replicas that held a record when its ack was sent. `None` without an ack.
    pub copies: Option<Copies>,
    /// The record with the fewest copies and its `acks`, if it was sent with another value than the setting's.
    pub acks_exception: Option<(u64, Acks)>,
    /// How long the application could get no ack.
    pub writes: Availability,
    /// How long the consumer could not fetch.
    pub reads: Availability,
    /// The number of records whose send ended in an error.
    pub failed: u64,
    /// The error for the last send that was rejected, if the run ends with writes still stopped for that reason.
    pub rejection: Option<KafkaError>,
    /// What held writes back for the longest part of their stop.
    pub writes_blocked_by: Option<Blocker>,
    /// Whether the stop of writes applied only to `acks=all`, while other writes were acknowledged.
    pub only_acks_all: bool,
    /// Whether the run was cut off, so that a stop without an end may still have ended.
    pub cut_off: bool,
    /// The cause of the worst part. There is a second only if one would mislead.
    pub reasons: Vec<Reason>,
}

/// The parts of an [`Answer`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[expect(missing_docs, reason = "each names a field of `Answer`")]
pub enum Part {
    Data,
    Copies,
    Writes,
    Reads,
}

impl Part {
    /// The parts in display order.
    pub const ALL: [Part; 4] = [Part::Data, Part::Copies, Part::Writes, Part::Reads];
}

/// How well writes or reads were served.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Availability {
    /// The longest unbroken time without service.
    pub stop: Option<Period>,
    /// The longest wait of a record: from its send to its ack, or from its append until the consumer received it.
    pub longest_wait: Option<Period>,
}

/// A half-open period of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Period {
    /// When it began.
    pub start: Millis,
    /// When it ended, or `None` if it outlasts the run.
    pub end: Option<Millis>,
}

impl Period {
    /// The duration, or `None` if the period outlasts the run.
    pub fn duration(self) -> Option<Millis> {
        self.end.map(|end| end.since(self.start))
    }

    /// The duration for comparisons, in which a period without an end is the longest.
    pub fn length(self) -> Millis {
        self.duration().unwrap_or(Millis(u64::MAX))
    }
}

impl From<&Wait> for Period {
    fn from(wait: &Wait) -> Period {
        Period {
            start: wait.start,
            end: wait.end,
        }
    }
}

/// The longest time from a record's append until the consumer's first read after it became readable.
fn latest_arrival(facts: Facts<'_>) -> Option<Period> {
    let reads = read_times(facts);
    let kept = facts
        .impact
        .writes
        .iter()
        .filter(|w| w.discarded_at().is_none());
    let arrival = |hidden: &Wait| Period {
        start: hidden.start,
        end: hidden.end.map(|readable| {
            let next = reads.get(reads.partition_point(|at| *at < readable));
            next.copied().unwrap_or(readable)
        }),
    };
    kept.flat_map(|write| &write.hidden)
        .map(arrival)
        .max_by_key(|period| period.length())
}

fn last_rejection(facts: Facts<'_>, since: Millis) -> Option<KafkaError> {
    let is_recent = |write: &&Write| write.ack.as_ref().and_then(|wait| wait.end) >= Some(since);
    let mut recent = facts.impact.writes.iter().rev().filter(is_recent);
    recent.find_map(|write| match write.delivery {
        Delivery::Failed(Outcome::Refused(error)) => Some(error),
        _ => None,
    })
}

fn new_leader(facts: Facts<'_>) -> Option<BrokerId> {
    let leader = facts.final_cluster().acting_leader()?.id;
    let has_moved = facts.run.events.iter().any(|event| {
        matches!(&event.kind, EventKind::PartitionChanged { before, after, .. } if before.leader != after.leader)
    });
    has_moved.then_some(leader)
}

/// Whether two durations differ by more than 10 %.
fn durations_differ(a: Millis, b: Millis) -> bool {
    a.0.abs_diff(b.0) > a.max(b).0 / 10
}

impl Availability {
    fn new(stop: Option<&Stop>, longest_wait: Option<Period>) -> Availability {
        Availability {
            stop: stop.map(|stop| Period {
                start: stop.start(),
                end: stop.end(),
            }),
            longest_wait,
        }
    }

    /// Whether the longest stop outlasts the run.
    pub fn is_still_stopped(self) -> bool {
        self.stop.is_some_and(|stop| stop.end.is_none())
    }

    /// The longest wait, if it is long enough to mention and no stop accounts for it.
    pub fn late(self) -> Option<Period> {
        let stop = self.stop.map_or(Millis(0), Period::length);
        self.longest_wait.filter(|wait| {
            wait.length() >= MIN_STALL
                && wait.length() > stop
                && durations_differ(wait.length(), stop)
        })
    }

    /// The longer of the stop and the lateness. Zero if there is neither.
    pub fn delay(self) -> Millis {
        let worst = self.late().or(self.stop);
        worst.map_or(Millis(0), Period::length)
    }
}

impl Answer {
    /// Computes the answer of a run. A caller that has a [`Summary`] should use its `answer` instead.
    pub fn of(run: &Run) -> Answer {
        let verdict = sim::verdict(run);
        Summary::new(run, &verdict, &Impact::new(run, &verdict)).answer
    }

    /// `findings` are those of the full verdict, most important first.
    pub(crate) fn new(facts: Facts<'_>, write_stops: &[Stop], findings: &[&Finding]) -> Answer {
        let read_stops = read_stops(facts);
        let (write_stop, read_stop) = (longest(write_stops), longest(&read_stops));
        let writes = facts.impact.writes.iter();
        let has_failed =
            |write: &&Write| matches!(write.delivery, Delivery::Failed(_) | Delivery::TimedOut);
        let acked = writes.clone().filter(|write| !has_failed(write));
        let slowest = acked
            .flat_map(|write| &write.ack)
            .max_by_key(|w| w.length());
        let is_during_stop = |at: Millis| {
            write_stop.is_some_and(|stop| stop.start() < at && stop.end().is_none_or(|e| at < e))
        };
        let mut acks = facts.verdict.records.iter().flat_map(|r| r.acknowledged);
        let weakest = WeakestAck::of(facts);
        let mut answer = Answer {
            data: Data::new(facts),
            new_leader: new_leader(facts),
            copies: weakest.map(|ack| ack.copies),
            acks_exception: (weakest.filter(|ack| ack.acks != facts.settings().acks))
                .map(|ack| (ack.record, ack.acks)),
            writes: Availability::new(write_stop, slowest.map(Period::from)),
            reads: Availability::new(read_stop, latest_arrival(facts)),
            rejection: (write_stop.filter(|stop| stop.end().is_none() && !facts.run.cut_off))
                .and_then(|stop| last_rejection(facts, stop.intervals().last()?.start)),
            writes_blocked_by: write_stop
                .and_then(|stop| stop.intervals().iter().max_by_key(|part| part.length()))
                .map(|part| part.by.clone()),
            failed: (writes.filter(has_failed))
                .map(|write| write.records.end - write.records.start)
                .sum(),
            only_acks_all: acks.any(|ack| is_during_stop(ack.at)),
            cut_off: facts.run.cut_off,
            reasons: Vec::new(),
        };
        answer.reasons =
            reason::reasons(facts, &answer, weakest, [write_stop, read_stop], findings);
        answer
    }

    /// How to colour a part.
    pub fn severity(&self, part: Part) -> Severity {
        match part {
            Part::Data => self.data.severity(),
            Part::Copies => match self.copies {
                None => Severity::Neutral,
                Some(copies) if copies.fewest <= 1 && copies.replicas > 1 => Severity::Warning,
                Some(copies) if copies.fewest <= 1 => Severity::Neutral,
                Some(_) => Severity::Good,
            },
            Part::Writes if self.failed > 0 || self.writes.delay() >= LONG_WAIT => {
                Severity::Warning
            }
            Part::Reads if self.reads.delay() >= LONG_WAIT => Severity::Warning,
            Part::Writes if self.writes.delay() >= NOTICEABLE => Severity::Neutral,
            Part::Reads if self.reads.delay() >= NOTICEABLE => Severity::Neutral,
            Part::Writes | Part::Reads if self.cut_off => Severity::Neutral,
            Part::Writes | Part::Reads => Severity::Good,
        }
    }
}
