//! Limits a run to what its tiles know: all of it, or in live play the part up to the playhead.

use highwater_core::kafka::ids::{EventId, Millis};
use highwater_core::kafka::settings::{Acks, Settings};
use highwater_core::sim::{Instant, RecordVerdict, Run};

use super::effect::{Harm, Interruption, Results};
use crate::answer::{Answer, Data, ReadsAtEnd, has_stranded_records};
use crate::trial::AnalyzedRun;
use crate::{ClientDelay, DelayKind, Election, History, Service, ServiceState};

const AFTER_RUN: EventId = EventId(u32::MAX);
/// A time at which only the waits without an end go on.
const LONG_AFTER_RUN: Millis = Millis(u64::MAX / 2);

/// One side of a [`Flip`](super::Flip).
#[derive(Clone, Copy, Debug)]
pub struct KnownRun<'a> {
    pub(super) run: AnalyzedRun<'a>,
    /// The last millisecond that is known.
    pub(super) now: Millis,
    /// The first event that is not known.
    next_event: EventId,
    pub(super) results: Results,
}

impl<'a> KnownRun<'a> {
    /// A finished run. `None` if it hit a simulation limit, so that its result is unknown.
    pub fn whole(run: AnalyzedRun<'a>) -> Option<KnownRun<'a>> {
        let answer = run.answer();
        if answer.hit_limit {
            return None;
        }

        let results = Results {
            harms: final_harms(run),
            is_loss_undecided: answer.data == Data::NothingLostYet
                || answer.has_endangered_records(),
            has_stranded_records: answer.has_stranded_records,
            writes: final_interruption(answer, Service::Writes),
            hides_writes: false,
            failed: answer.failed,
            reads: final_interruption(answer, Service::Reads),
            ends_with_leader: ends_with_leader(run),
            expects_acks: run.script.settings().acks != Acks::None,
            copies: answer.copies,
        };
        Some(KnownRun {
            run,
            now: LONG_AFTER_RUN,
            next_event: AFTER_RUN,
            results,
        })
    }

    /// A run as live play knows it at `present`. `simulated` is the run that was analysed.
    pub fn until(
        run: AnalyzedRun<'a>,
        simulated: &Run,
        history: &History,
        present: Instant,
    ) -> KnownRun<'a> {
        let now = present.at;
        let next_event = EventId(simulated.events_before(present) as u32);
        let losses = &run.summary.losses;
        let duplicated = history.duplicated.iter().filter(|it| it.0 < next_event);

        let mut harms = [0; 6];
        harms[Harm::Lost as usize] = losses.count_before(next_event);
        harms[Harm::MarkerLost as usize] = losses.marker_before(next_event).is_some().into();
        harms[Harm::Duplicated as usize] = duplicated.count() as u64;
        let writes = present_interruption(run, history, Service::Writes, now);
        let (failed, _) = history.failed_records(now);

        // Rebuilding the cluster is slow, and needless while it has a leader.
        let status = run.summary.index.status_after_events(next_event.0);
        let is_stranded = status.partition.leader.is_none()
            && has_stranded_records(
                simulated,
                run.verdict,
                simulated.at(present).cluster(),
                next_event,
            );

        let results = Results {
            harms,
            is_loss_undecided: false,
            has_stranded_records: is_stranded,
            writes,
            hides_writes: writes.is_over() && failed > 0,
            failed,
            reads: present_interruption(run, history, Service::Reads, now),
            ends_with_leader: None,
            expects_acks: run.script.settings().acks != Acks::None,
            copies: history.fewest_copies_before(next_event),
        };
        KnownRun {
            run,
            now,
            next_event,
            results,
        }
    }

    /// What the tile of `service` leads with.
    pub fn interruption(&self, service: Service) -> Interruption {
        match service {
            Service::Writes => self.results.writes,
            Service::Reads => self.results.reads,
        }
    }

    pub(super) fn settings(&self) -> &'a Settings {
        self.run.script.settings()
    }

    pub(super) fn has_happened(&self, event: EventId) -> bool {
        event < self.next_event
    }

    pub(super) fn has_lost(&self, record: u64) -> bool {
        let event = self.run.summary.losses.event_of(record);
        event.is_some_and(|event| self.has_happened(event))
    }

    pub(super) fn elections(&self) -> impl Iterator<Item = Election> {
        let all = self.run.summary.index.elections();
        all.take_while(|election| self.has_happened(election.event))
    }
}

/// Counts the harm that Data shows, and the lesser ones behind it.
fn final_harms(run: AnalyzedRun<'_>) -> [u64; 6] {
    let answer = run.answer();
    let (worst, count) = match &answer.data {
        Data::Lost {
            records, initial, ..
        } => (Harm::Lost, initial.saturating_add(records.len() as u64)),
        Data::MarkerLost { .. } => (Harm::MarkerLost, 1),
        Data::LogsDiffer(difference) => (Harm::LogsDiffer, difference.count()),
        Data::Duplicated(records, _) => (Harm::Duplicated, records.len() as u64),
        Data::Reordered(records) => (Harm::Reordered, records.len() as u64),
        Data::Skipped(records) => (Harm::Skipped, records.len() as u64),
        Data::Incomplete
        | Data::Unknown(..)
        | Data::NothingLostYet
        | Data::Unconfirmed
        | Data::NothingLost
        | Data::NothingSent => return [0; 6],
    };

    let records_that = |suffer: fn(&RecordVerdict) -> bool| {
        run.verdict.records.iter().filter(|it| suffer(it)).count() as u64
    };
    let marker = run.summary.losses.marker_before(AFTER_RUN);
    let mut harms = Harm::ALL.map(|harm| match harm {
        Harm::Lost => 0,
        Harm::MarkerLost => marker.is_some().into(),
        Harm::LogsDiffer => answer.log_difference.as_ref().map_or(0, |it| it.count()),
        Harm::Duplicated => records_that(|record| record.duplicated),
        Harm::Reordered => records_that(|record| record.reordered),
        Harm::Skipped => records_that(|record| record.skipped),
    });
    harms[..worst as usize].fill(0);
    harms[worst as usize] = count;
    harms
}

/// `None` if the controller lists a leader that serves no reads, such as one that has crashed.
fn ends_with_leader(run: AnalyzedRun<'_>) -> Option<bool> {
    match run.summary.index.last().partition.leader {
        Some(_) if run.answer().reads.has_ongoing_outage() => None,
        leader => Some(leader.is_some()),
    }
}

fn final_interruption(answer: &Answer, service: Service) -> Interruption {
    let availability = answer.shown_availability(service);
    let has_nothing_new = matches!(answer.reads_at_end(), Some(ReadsAtEnd::FrozenHw(_)))
        || answer.lasting_read_pause().is_some();
    let wait = availability.wait_longer_than_outage();

    if service == Service::Reads && has_nothing_new {
        return Interruption::NothingNew;
    }
    if availability.has_ongoing_outage() {
        return Interruption::Stopped(None);
    }
    if wait.is_some_and(|wait| wait.end.is_none()) {
        return Interruption::Waiting;
    }
    if availability.has_outage_ahead() {
        return Interruption::Ahead;
    }

    let outage = availability.longest_ended_outage();
    let kind = match service {
        Service::Writes => DelayKind::SlowAcks,
        Service::Reads => DelayKind::LateRecords,
    };
    let wait = wait.map(|period| ClientDelay { kind, period });
    let shown = answer.client_delay(service).or(outage).or(wait);
    shown.map_or(Interruption::None, Interruption::Ended)
}

fn present_interruption(
    run: AnalyzedRun<'_>,
    history: &History,
    service: Service,
    now: Millis,
) -> Interruption {
    let delay = run.summary.delays.at(service, now);
    let growing = delay.filter(|it| it.is_growing_at(now));
    let stopped = Interruption::Stopped(growing.and_then(|it| it.as_shown_at(now)));

    match history.state(service, now) {
        ServiceState::Stopped(_) => stopped,
        _ if growing.is_some_and(|it| it.kind == DelayKind::NothingNew) => stopped,
        ServiceState::Delayed(_) => Interruption::Waiting,
        ServiceState::Running | ServiceState::AtReplacedLeader(_) => {
            delay.map_or(Interruption::None, Interruption::Ended)
        }
    }
}
