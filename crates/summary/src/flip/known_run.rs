//! Limits a run to what its tiles know: all of it, or in live play the part up to the playhead.

use highwater_core::kafka::ids::{EventId, Millis};
use highwater_core::kafka::settings::Settings;
use highwater_core::sim::{Instant, Run};

use crate::answer::has_stranded_records;
use crate::results::{Harm, Results};
use crate::trial::AnalyzedRun;
use crate::{Election, History};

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
    /// See [`Answer::has_stranded_records`](crate::Answer::has_stranded_records).
    has_stranded_records: bool,
}

impl<'a> KnownRun<'a> {
    /// A finished run. `None` if it hit a simulation limit, so that its result is unknown.
    pub fn whole(run: AnalyzedRun<'a>) -> Option<KnownRun<'a>> {
        (!run.answer().hit_limit).then(|| KnownRun {
            run,
            now: LONG_AFTER_RUN,
            next_event: EventId(u32::MAX),
            results: Results::whole(run),
            has_stranded_records: run.answer().has_stranded_records,
        })
    }

    /// A run as live play knows it at `present`. `simulated` is the run that was analysed.
    pub fn until(
        run: AnalyzedRun<'a>,
        simulated: &Run,
        history: &History,
        present: Instant,
    ) -> KnownRun<'a> {
        let next_event = EventId(simulated.events_before(present) as u32);

        // Rebuilding the cluster is slow, and needless while it has a leader.
        let status = run.summary.index.status_after_events(next_event.0);
        let has_stranded_records = status.partition.leader.is_none()
            && has_stranded_records(
                simulated,
                run.verdict,
                simulated.at(present).cluster(),
                next_event,
            );

        KnownRun {
            run,
            now: present.at,
            next_event,
            results: Results::live(run, history, present.at, next_event),
            has_stranded_records,
        }
    }

    /// Whether this run has lost less than `other` only because its next election is still to come.
    pub(super) fn postpones_loss_of(&self, other: &KnownRun<'_>) -> bool {
        let lost = |run: &KnownRun<'_>| run.results.harms.count(Harm::Lost);
        self.has_stranded_records && lost(self) < lost(other)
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
