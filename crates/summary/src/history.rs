//! Indexes a finished run's losses, acks and waits, so that a frame of live play reads no events.

use highwater_core::kafka::ids::{EventId, Millis};
use highwater_core::sim::RecordVerdict;
use highwater_core::sim::impact::Delivery;
use highwater_summary::answer::{Copies, Period};
use highwater_summary::losses::loss_event;
use highwater_summary::{LONG_WAIT, ServiceOutage};

use crate::session::RunResult;

/// The facts behind a run's answer, each with the event or time at which it became true.
#[derive(Clone, Debug)]
pub(in crate::session) struct OutcomeHistory {
    /// The lost records, by ascending number.
    pub(super) lost: Vec<(EventId, u64)>,
    /// The duplicated records, by ascending number.
    pub(super) duplicated: Vec<(EventId, u64)>,
    pub(super) copies: Vec<(EventId, Copies)>,
    /// The number of records in each failed send.
    pub(super) failed: Vec<(Millis, u64)>,
    pub(super) writes: ServiceHistory,
    pub(super) reads: ServiceHistory,
}

impl OutcomeHistory {
    pub(super) fn of(result: &RunResult) -> OutcomeHistory {
        let RunResult {
            run,
            verdict,
            impact,
            summary,
            ..
        } = result;

        let records = || verdict.records.iter();
        let lost = records().filter_map(|one| Some((certain_loss_event(result, one)?, one.record)));
        let duplicated = records()
            .filter(|one| one.duplicated)
            .filter_map(|one| Some((one.appended.last()?.since.event, one.record)));

        let writes = || impact.writes.iter();
        let failed = writes()
            .filter(|write| matches!(write.delivery, Delivery::Failed(_) | Delivery::TimedOut))
            .filter_map(|write| {
                let count = write.records.end - write.records.start;
                Some((write.ack.as_ref()?.end?, count))
            });
        let unacked = writes().filter_map(|write| write.ack.as_ref().map(Period::from));
        let hidden = writes().filter_map(|write| {
            let wait = write.hidden.as_ref()?;
            Some(Period {
                start: wait.start,
                end: wait.end.or(write.discarded_at()),
            })
        });

        OutcomeHistory {
            lost: lost.collect(),
            duplicated: duplicated.collect(),
            copies: Copies::at_each_ack(run, verdict, impact, &summary.index),
            failed: failed.collect(),
            writes: ServiceHistory::new(&summary.outages.writes, unacked),
            reads: ServiceHistory::new(&summary.outages.reads, hidden),
        }
    }
}

/// Like [`loss_event`], which can blame the append of an `acks=0` record that is dropped later.
fn certain_loss_event(result: &RunResult, record: &RecordVerdict) -> Option<EventId> {
    let blamed = loss_event(&result.run, &result.impact, record)?;
    match (
        record.lost,
        result.impact.record(record.record)?.discarded_at(),
    ) {
        (None, Some(dropped)) => {
            let first = result
                .run
                .events
                .partition_point(|event| event.at < dropped);
            Some(blamed.max(EventId(first as u32)))
        }
        _ => Some(blamed),
    }
}

/// The outages of writes or of reads, and the long waits of single records.
#[derive(Clone, Debug)]
pub(super) struct ServiceHistory {
    outages: Vec<Period>,
    waits: Vec<Period>,
}

/// How writes or reads are doing at one time.
pub(super) enum ServiceState {
    Running,
    /// There is no outage, but a record has waited this long.
    Delayed(Millis),
    /// An outage has lasted this long.
    Stopped(Millis),
}

impl ServiceHistory {
    fn new(outages: &[ServiceOutage], waits: impl Iterator<Item = Period>) -> ServiceHistory {
        ServiceHistory {
            outages: outages.iter().map(|outage| outage.period).collect(),
            waits: waits.filter(|wait| wait.length() >= LONG_WAIT).collect(),
        }
    }

    pub fn state(&self, now: Millis) -> ServiceState {
        if let Some(time) = longest_open(&self.outages, now) {
            return ServiceState::Stopped(time);
        }
        match longest_open(&self.waits, now) {
            Some(time) if time >= LONG_WAIT => ServiceState::Delayed(time),
            _ => ServiceState::Running,
        }
    }

    /// The length of the latest outage that has ended by `now`.
    pub fn last_outage(&self, now: Millis) -> Option<Millis> {
        let mut outages = self.outages.iter();
        outages.rfind(|outage| has_ended(outage, now))?.duration()
    }
}

fn has_ended(period: &Period, now: Millis) -> bool {
    period.end.is_some_and(|end| end <= now)
}

/// The age of the oldest period that is open at `now`.
fn longest_open(periods: &[Period], now: Millis) -> Option<Millis> {
    periods
        .iter()
        .filter(|period| period.start <= now && !has_ended(period, now))
        .map(|period| now.since(period.start))
        .max()
}
