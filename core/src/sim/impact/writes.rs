//! Measures how long each record waits for its send to complete, and how long it stays unreadable
//! after its append.

use crate::kafka::cause::Rule;
use crate::kafka::event::{Event, EventKind, Outcome};
use crate::kafka::ids::{BrokerId, Millis, SendId};
use crate::kafka::settings::{Acks, Isolation};
use crate::sim::blocker::{Blocker, FOREVER, Wait};
use crate::sim::conditions::{Conditions, Series, Service};
use crate::sim::run::Run;
use crate::sim::verdict::{AppendFact, RecordVerdict, Verdict};
use core::ops::Range;

/// The longest time between two read replicas that still counts as a wait for the second. It covers
/// the consumer's back-off and the leader's redirect.
const MAX_REDIRECT_TIME: Millis = Millis(2_000);

/// The result that the application receives for a send. Errors that the client retried are not
/// results.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delivery {
    /// The broker reported success.
    Acknowledged,
    /// The batch was sent with `acks=0`, so no response is expected.
    Unconfirmed,
    /// The last attempt failed in this way and was not retried.
    Failed(Outcome),
    /// The batch expired in the producer (`TimeoutException`).
    TimedOut,
    /// The run ended before the send completed.
    Pending,
}

impl Delivery {
    /// Whether the send ended in an error or expired.
    pub fn is_failure(self) -> bool {
        matches!(self, Delivery::Failed(_) | Delivery::TimedOut)
    }

    /// The variant's name in a run's JSON output.
    pub fn name(self) -> &'static str {
        match self {
            Delivery::Acknowledged => "acknowledged",
            Delivery::Unconfirmed => "unconfirmed",
            Delivery::Failed(_) => "failed",
            Delivery::TimedOut => "timed_out",
            Delivery::Pending => "pending",
        }
    }
}

/// Consecutive records of one send that waited equally long for the same reasons. This is usually
/// the whole batch of a `produce` step, or one record of a `traffic` step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Write {
    /// The records' numbers. Records are numbered from 1 in the order in which they are sent.
    pub records: Range<u64>,
    /// The produce call that sent the records.
    pub send: SendId,
    /// The result that the application received for the produce call.
    pub delivery: Delivery,
    /// How many produce requests the producer sent for these records, including retries.
    pub attempts: u32,
    /// The wait from the produce call to its result. `None` if the records were sent with `acks=0`.
    pub ack: Option<Wait>,
    /// The wait from the first append until the consumer may read the records. `None` if they were
    /// never appended.
    pub hidden: Option<Wait>,
    /// Whether the records belong to an aborted transaction.
    pub aborted: bool,
}

impl Write {
    /// When the records were aborted or dropped from the log, if that happened before they became
    /// readable.
    pub fn discarded_at(&self) -> Option<Millis> {
        let last = self.hidden.as_ref()?.holds.last()?;
        (last.end.is_none() && matches!(last.by, Blocker::NotInLog | Blocker::Aborted))
            .then_some(last.start)
    }
}

/// Where an unfinished send is waiting, such as in the producer's queue, on the network or at a
/// broker.
#[derive(Clone, Copy, PartialEq)]
enum Stage {
    InProducer,
    InTransit(BrokerId),
    AtBroker(BrokerId),
}

/// A produce call's state while the run's events are read in order.
struct SendProgress {
    acks: Acks,
    /// The index of the send's producer in `Producer::identities`.
    identity: Option<usize>,
    stage: Stage,
    attempts: u32,
    /// The brokers that still hold an attempt that timed out at the producer.
    abandoned_at: Vec<BrokerId>,
    delivery: Delivery,
    wait: Wait,
}

impl SendProgress {
    /// Extends the send's wait to `now`, and records the reason for each part of the added time.
    fn advance(&mut self, conditions: &Conditions, now: Millis) {
        let wait = &mut self.wait;
        for (service, until) in conditions.service.between(wait.reached(), now) {
            let (leader, reachable, connecting_to, below_min_isr, waiting) = match service {
                Service::Led {
                    leader,
                    reachable,
                    connecting_to,
                    below_min_isr,
                    waiting_transactions: waiting,
                } => (*leader, *reachable, *connecting_to, below_min_isr, waiting),
                Service::NoLeader(blocker) => {
                    wait.extend(until, blocker);
                    continue;
                }
            };

            let previous = waiting.iter().find(|(own, _)| Some(*own) == self.identity);
            // Several reasons can apply at once. The first arm that matches is the one reported.
            match (self.stage, below_min_isr) {
                (Stage::InProducer, _) if let Some(&(_, number)) = previous => {
                    wait.extend(until, &Blocker::PreviousTransaction(number));
                }
                (Stage::InTransit(to) | Stage::AtBroker(to), _) if to != leader => {
                    wait.extend(until, &Blocker::WrongLeader(to));
                }
                _ if !reachable => wait.extend(until, &Blocker::Unreachable(leader)),
                (_, Some(blocker)) if self.acks == Acks::All => wait.extend(until, blocker),
                (Stage::AtBroker(_), _) => {
                    extend_from(wait, &conditions.hw, until, &Blocker::Network)
                }
                (Stage::InTransit(_), _) => wait.extend(until, &Blocker::Network),
                (Stage::InProducer, _) => wait.extend(
                    until,
                    &connecting_to.map_or(Blocker::ProducerQueue, Blocker::Connecting),
                ),
            }
        }
    }

    fn apply(&mut self, event: &Event) {
        match event.kind {
            EventKind::ProduceSent { to, .. } => {
                self.attempts += 1;
                self.stage = Stage::InTransit(to);
            }
            // A broker's events for an attempt that the producer has abandoned change no stage.
            EventKind::ProduceQueued { broker, .. } | EventKind::ProduceParked { broker, .. }
                if self.stage == Stage::InTransit(broker) =>
            {
                self.stage = Stage::AtBroker(broker)
            }
            EventKind::ProduceCompleted { broker, .. } => {
                if let Some(index) = self.abandoned_at.iter().position(|id| *id == broker) {
                    self.abandoned_at.remove(index);
                } else if self.stage == Stage::AtBroker(broker) {
                    self.stage = Stage::InTransit(broker);
                }
            }
            EventKind::ProduceAnswered { retry: true, .. } => {
                if let Stage::AtBroker(broker) = self.stage
                    && event.cause.rule == Rule::ProducerRequestTimeout
                {
                    self.abandoned_at.push(broker);
                }
                self.stage = Stage::InProducer;
            }
            EventKind::ProduceAnswered { outcome, .. } => {
                self.delivery = match outcome {
                    Outcome::Ok(_) => Delivery::Acknowledged,
                    Outcome::NoAnswerExpected => Delivery::Unconfirmed,
                    failure => Delivery::Failed(failure),
                };
            }
            EventKind::DeliveryTimedOut { .. } => self.delivery = Delivery::TimedOut,
            _ => {}
        }
    }
}

/// Extends `wait` to `end`. The reason for each added interval comes from `series`, or is
/// `fallback` if it has none.
fn extend_from(wait: &mut Wait, series: &Series<Option<Blocker>>, end: Millis, fallback: &Blocker) {
    for (blocker, until) in series.between(wait.reached(), end) {
        wait.extend(until, blocker.as_ref().unwrap_or(fallback));
    }
    wait.extend(end, fallback);
}

/// Follows every produce call to its result. The list is indexed by [`SendId`].
fn sends(run: &Run) -> Vec<SendProgress> {
    let calls = &run.last().cluster().producer.calls;
    let mut sends = Vec::new();
    let pending = |send: &&mut SendProgress| send.delivery == Delivery::Pending;
    for event in run.infrequent_events() {
        match event.kind {
            // A send that joins a batch shares its progress.
            EventKind::ProduceCalled { send, .. } if (send.0 as usize) < sends.len() => {}
            EventKind::ProduceCalled { send, acks, .. } => sends.push(SendProgress {
                acks,
                identity: calls.get(send.0 as usize).and_then(|call| call.identity),
                stage: Stage::InProducer,
                attempts: 0,
                abandoned_at: Vec::new(),
                delivery: Delivery::Pending,
                wait: Wait::starting(event.at),
            }),
            EventKind::ProduceSent { send, .. }
            | EventKind::ProduceQueued { send, .. }
            | EventKind::ProduceParked { send, .. }
            | EventKind::ProduceCompleted { send, .. }
            | EventKind::ProduceAnswered { send, .. }
            | EventKind::DeliveryTimedOut { send } => {
                if let Some(send) = sends.get_mut(send.0 as usize).filter(pending) {
                    send.advance(&run.conditions, event.at);
                    send.apply(event);
                }
            }
            _ => {}
        }
    }

    for send in sends.iter_mut().filter(pending) {
        send.advance(&run.conditions, FOREVER);
    }
    sends
}

pub(super) fn writes(run: &Run, verdict: &Verdict) -> Vec<Write> {
    let sends = sends(run);
    let is_election = |event: &&Event| matches!(event.kind, EventKind::BecameLeader { .. });
    let elections: Vec<&Event> = run.infrequent_events().filter(is_election).collect();
    let is_read = |event: &&Event| matches!(event.kind, EventKind::Consumed { .. });
    let reads: Vec<&Event> = run.infrequent_events().filter(is_read).collect();

    let mut writes: Vec<Write> = Vec::new();
    let mut last_sent = None;
    for record in &verdict.records {
        let Some(send) = sends.get(record.send.0 as usize) else {
            continue;
        };
        let aborted_at = aborted_at(run, record);
        let hidden = hidden_wait(run, record, aborted_at, &elections, &reads);
        let is_same_send = last_sent.replace(record.sent) == Some(record.sent);
        match writes.last_mut() {
            Some(last) if is_same_send && last.hidden == hidden => last.records.end += 1,
            _ => writes.push(Write {
                records: record.record..record.record + 1,
                send: record.send,
                delivery: send.delivery,
                attempts: send.attempts,
                ack: (send.delivery != Delivery::Unconfirmed)
                    .then(|| send.wait.part_from(record.sent.at)),
                hidden,
                aborted: aborted_at.is_some(),
            }),
        }
    }
    writes
}

/// Returns when the coordinator decided the abort that covers the record, if any. The abort can
/// belong to a later transaction: if a transaction's marker is lost, the producer's next marker
/// commits or aborts its records.
fn aborted_at(run: &Run, record: &RecordVerdict) -> Option<Millis> {
    let simulation = &run.last().simulation;
    let producer = &simulation.cluster.producer;
    let identity = producer.calls.get(record.send.0 as usize)?.identity?;
    let all = &simulation.transactions.all;
    let own = all.iter().position(|t| t.identity == identity)?;

    let id = |identity: usize| producer.identities[identity].id;
    let deciding = match is_aborted_in_log(run, record) {
        Some(false) => return None,
        Some(true) => &all[own..],
        None => &all[own..=own],
    };
    let mut aborts = deciding.iter().filter(|t| !t.committed);
    let decision = aborts
        .find(|t| id(t.identity) == id(identity))?
        .decided_by?;
    Some(run.events[decision.0 as usize].at)
}

/// Whether the final leader's log marks the record as aborted. `None` if the record is missing or
/// not yet below the LSO.
fn is_aborted_in_log(run: &Run, record: &RecordVerdict) -> Option<bool> {
    let log = &run.last().cluster().acting_leader()?.log;
    let append = record.appended.last()?;
    let batch = log.batch_at(append.offset)?;
    (batch.epoch == append.epoch && append.offset < log.lso())
        .then(|| log.producers().is_aborted(batch))
}

/// The wait from a record's first append until the consumer may read it: for the leader's HW, then
/// for its LSO, then for the follower that the consumer reads from.
fn hidden_wait(
    run: &Run,
    record: &RecordVerdict,
    aborted_at: Option<Millis>,
    elections: &[&Event],
    reads: &[&Event],
) -> Option<Wait> {
    let (first, last) = (record.appended.first()?, record.appended.last()?);

    let skips_aborted = run.scenario.settings.isolation == Isolation::ReadCommitted;
    // When the wait at the leader ends, and what hides the record forever after that, if anything.
    let (end, afterwards) = match (record.visible, aborted_at) {
        (Some(visible), _) => (visible.at, None),
        (None, Some(at)) if skips_aborted => (at, Some(Blocker::Aborted)),
        (None, _) if record.in_final_log => (FOREVER, None),
        (None, _) => {
            let deleted = record.deleted.map(|since| since.at);
            (
                deleted.unwrap_or_else(|| dropped_at(last, elections)),
                Some(Blocker::NotInLog),
            )
        }
    };

    let committed = record.committed.map_or(end, |since| since.at);
    let mut wait = wait_at_leader(&run.conditions, first.since.at, committed, end);

    if let Some(blocker) = afterwards {
        wait.extend(FOREVER, &blocker);
    }

    let copy = record
        .appended
        .iter()
        .rfind(|append| append.since.at <= end)
        .unwrap_or(first);
    extend_for_read_replica(&mut wait, run, copy, reads);
    Some(wait)
}

/// The wait of a record in the leader's log: for the HW until it is `committed`, and then for the
/// LSO until `end`.
pub(super) fn wait_at_leader(
    conditions: &Conditions,
    start: Millis,
    committed: Millis,
    end: Millis,
) -> Wait {
    let mut wait = Wait::starting(start);
    let committed = committed.min(end);
    extend_from(&mut wait, &conditions.hw, committed, &Blocker::NotInLog);
    for (blocker, until) in conditions.lso.between(committed, end) {
        match blocker {
            Some(blocker) => wait.extend(until, blocker),
            // A new leader's HW can be below a record that its predecessor committed.
            None => extend_from(&mut wait, &conditions.hw, until, &Blocker::NotInLog),
        }
    }
    wait
}

/// Extends `wait` for as long as the follower that the consumer reads from does not serve `copy`.
fn extend_for_read_replica(wait: &mut Wait, run: &Run, copy: &AppendFact, reads: &[&Event]) {
    let start = wait.reached();
    let replicas_until = |end| run.conditions.read_replica.between(start, end);
    if replicas_until(FOREVER).all(|(replica, _)| replica.is_none()) {
        return;
    }

    // A consumer that is ahead of the follower's log gets the record from the leader instead.
    let reads = &reads[reads.partition_point(|read| read.at < start)..];
    let received = reads
        .iter()
        .find(|read| read.kind.consumes(copy.offset))
        .map_or(FOREVER, |read| read.at);

    for (replica, until) in replicas_until(received) {
        match *replica {
            Some(replica) if replica.readable <= copy.offset => {
                wait.extend(until, &Blocker::FollowerHw(replica.broker))
            }
            Some(replica) if replica.waiting_at.is_some_and(|at| at <= copy.offset) => {
                wait.extend(until, &Blocker::FetchWait(replica.broker))
            }
            None if is_only_redirected(reads, wait.reached(), until) => {}
            _ => break,
        }
    }
}

/// Whether the leader sent the consumer on to a follower at `until`, without having served it any
/// record since `from`.
fn is_only_redirected(reads: &[&Event], from: Millis, until: Millis) -> bool {
    let next_read = reads.iter().find(|read| read.at >= from);
    until.since(from) <= MAX_REDIRECT_TIME && next_read.is_none_or(|read| read.at > until)
}

/// When an appended record was dropped: at the first later election of a leader whose log ends
/// before it, or else at the next election. With no later election, the appending leader was
/// already replaced, so this is the append time.
fn dropped_at(append: &AppendFact, elections: &[&Event]) -> Millis {
    let later = &elections[elections.partition_point(|event| event.id < append.since.event)..];
    let shorter_log = later.iter().find(|event| {
        matches!(event.kind, EventKind::BecameLeader { epoch_start, .. } if epoch_start <= append.offset)
    });
    shorter_log
        .or(later.first())
        .map_or(append.since.at, |event| event.at)
}
