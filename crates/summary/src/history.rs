//! The facts behind a run's answer, each with the event or time at which it became true. A frame of
//! live play selects from them, and reads no events.

use highwater_core::kafka::ids::{BrokerId, EventId, Millis};
use highwater_core::sim::{Impact, Run, Verdict};

use crate::answer::Copies;
use crate::facts::{Facts, LONG_WAIT};
use crate::index::{ClusterStatus, ReplicaRole};
use crate::interval::{Interval, Period};
use crate::losses::Losses;
use crate::outages::{Service, ServiceOutage};
use crate::send_failure::SendFailure;
use crate::{Summary, read_delay};

/// The outcome of a finished run as it unfolded.
#[derive(Clone, Debug)]
pub struct History {
    /// The duplicated records, by ascending number.
    pub duplicated: Vec<(EventId, u64)>,
    copies: Vec<(EventId, Copies)>,
    /// The number of records in each failed send, and whether its result is unknown.
    failed: Vec<(Millis, u64, bool)>,
    /// The periods in which a replaced leader took writes that are lost.
    stale_writes: Vec<Interval<BrokerId>>,
    writes: ServiceHistory,
    reads: ServiceHistory,
}

/// How writes or reads are doing at one time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServiceState {
    Running,
    /// There is no outage, but a record has waited this long since its send.
    Delayed(Millis),
    /// An outage has lasted this long.
    Stopped(Millis),
    /// This broker still takes writes although it was replaced as leader, and they are lost.
    AtReplacedLeader(BrokerId),
}

/// The outages of writes or of reads, and the long waits of single records.
#[derive(Clone, Debug)]
struct ServiceHistory {
    outages: Vec<Period>,
    waits: Vec<Period>,
}

impl History {
    pub fn new(run: &Run, verdict: &Verdict, impact: &Impact, summary: &Summary) -> History {
        let facts = Facts {
            run,
            index: &summary.index,
            verdict,
            impact,
            failures: &summary.failures,
        };
        let duplicated = verdict
            .records
            .iter()
            .filter(|one| one.duplicated)
            .filter_map(|one| Some((one.appended.last()?.since.event, one.record)));

        let writes = || impact.writes.iter();
        let failed = writes()
            .filter(|write| write.delivery.is_failure())
            .filter_map(|write| {
                let count = write.records.end - write.records.start;
                let is_unknown = facts.failures.get(&write.send) == Some(&SendFailure::Unknown);
                Some((write.ack.as_ref()?.end?, count, is_unknown))
            });
        let unacked = writes().filter_map(|write| write.ack.as_ref().map(Period::from));
        let unread = read_delay::waits_from_send(facts, &summary.losses);
        let unread = unread.iter().map(|wait| wait.period);

        History {
            duplicated: duplicated.collect(),
            copies: Copies::at_each_ack(facts),
            failed: failed.collect(),
            stale_writes: stale_writes(facts, &summary.losses),
            writes: ServiceHistory::new(&summary.outages.writes, unacked),
            reads: ServiceHistory::new(&summary.outages.reads, unread),
        }
    }

    pub fn state(&self, service: Service, now: Millis) -> ServiceState {
        let history = self.of(service);
        if let Some(time) = longest_open(&history.outages, now) {
            return ServiceState::Stopped(time);
        }
        let stale = self
            .stale_writes
            .iter()
            .find(|it| it.period().contains(now));
        match (stale, self.longest_wait(service, now)) {
            (Some(stale), _) if service == Service::Writes => {
                ServiceState::AtReplacedLeader(stale.by)
            }
            (_, Some(time)) => ServiceState::Delayed(time),
            (_, None) => ServiceState::Running,
        }
    }

    /// How long the oldest waiting record has waited since its send, if that is at least
    /// [`LONG_WAIT`].
    pub fn longest_wait(&self, service: Service, now: Millis) -> Option<Millis> {
        longest_open(&self.of(service).waits, now).filter(|time| *time >= LONG_WAIT)
    }

    /// The copies at the weakest ack that the producer received before `event`.
    pub fn fewest_copies_before(&self, event: EventId) -> Option<Copies> {
        let past = self.copies.iter().filter(|(received, _)| *received < event);
        past.map(|(_, copies)| *copies).min_by_key(|it| it.fewest)
    }

    /// The number of records whose send has failed by `now`, and how many of those a broker may
    /// have appended nevertheless.
    pub fn failed_records(&self, now: Millis) -> (u64, u64) {
        let past = self.failed.iter().filter(|(at, ..)| *at <= now);
        let unknown = past.clone().filter(|(.., is_unknown)| *is_unknown);
        (past.map(|it| it.1).sum(), unknown.map(|it| it.1).sum())
    }

    fn of(&self, service: Service) -> &ServiceHistory {
        match service {
            Service::Writes => &self.writes,
            Service::Reads => &self.reads,
        }
    }
}

impl ServiceHistory {
    fn new(outages: &[ServiceOutage], waits: impl Iterator<Item = Period>) -> ServiceHistory {
        ServiceHistory {
            outages: outages.iter().map(|outage| outage.period).collect(),
            waits: waits.filter(|wait| wait.length() >= LONG_WAIT).collect(),
        }
    }
}

/// The age of the oldest period that is open at `now`.
fn longest_open(periods: &[Period], now: Millis) -> Option<Millis> {
    periods
        .iter()
        .filter(|period| period.contains(now))
        .map(|period| now.since(period.start))
        .max()
}

/// Each period lasts from the loss of a record that a replaced leader appended until the next
/// record's append, or until that broker stops acting as leader.
fn stale_writes(facts: Facts<'_>, losses: &Losses) -> Vec<Interval<BrokerId>> {
    let is_stale = |status: &ClusterStatus, broker| {
        status.role_of(broker) == ReplicaRole::StaleLeader && status.partition.leader.is_some()
    };
    let mut periods: Vec<Interval<BrokerId>> = Vec::new();
    for record in &facts.verdict.records {
        let Some(append) = record.appended.last() else {
            continue;
        };
        let broker = append.broker;
        let status = facts.index.status_after_events(append.since.event.0);
        let loss = losses
            .event_of(record.record)
            .filter(|_| is_stale(status, broker));
        let open = periods
            .last_mut()
            .filter(|it| it.period().contains(append.since.at));

        match (loss, open) {
            (None, Some(period)) => period.end = Some(append.since.at),
            (Some(loss), None) => {
                let start = facts.event(loss).at;
                let terms = facts.index.spans_where(&|it| is_stale(it, broker));
                let term = terms.iter().rfind(|term| term.start <= append.since.at);
                periods.extend(term.map(|term| Period::new(start, term.end).with(broker)));
            }
            _ => {}
        }
    }
    periods
}
