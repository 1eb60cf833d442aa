//! The typed result of a run, whole or up to an instant of live play. The tiles word it, the short
//! answer picks one part of it, and a [flip](crate::flip) compares two.

mod effect;
mod interruption;

use highwater_core::kafka::ids::{BrokerId, EventId, Millis};
use highwater_core::kafka::settings::Acks;

pub use effect::Effect;
pub use interruption::Interruption;

use crate::answer::{Copies, Data};
use crate::trial::AnalyzedRun;
use crate::{History, Part, Service, ServiceState, Severity};

/// A kind of harm to records, the most serious first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Harm {
    Lost,
    MarkerLost,
    LogsDiffer,
    Duplicated,
    Reordered,
    Skipped,
}

/// The number of records, markers or offsets that suffer each [`Harm`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Harms([u64; 6]);

impl Harms {
    const KINDS: [Harm; 6] = [
        Harm::Lost,
        Harm::MarkerLost,
        Harm::LogsDiffer,
        Harm::Duplicated,
        Harm::Reordered,
        Harm::Skipped,
    ];

    pub(crate) fn of<'a>(problems: impl Iterator<Item = &'a Data>) -> Harms {
        let mut harms = Harms::default();
        for problem in problems {
            let (harm, count) = match problem {
                Data::Lost {
                    records, initial, ..
                } => (Harm::Lost, initial.saturating_add(records.len() as u64)),
                Data::MarkerLost { .. } => (Harm::MarkerLost, 1),
                Data::LogsDiffer(difference) => (Harm::LogsDiffer, difference.count()),
                Data::Duplicated(records, _) => (Harm::Duplicated, records.len() as u64),
                Data::Reordered(records) => (Harm::Reordered, records.len() as u64),
                Data::Skipped(records) => (Harm::Skipped, records.len() as u64),
                _ => continue,
            };
            harms.0[harm as usize] = count;
        }
        harms
    }

    pub fn count(self, harm: Harm) -> u64 {
        self.0[harm as usize]
    }

    /// The harm that the Data tile shows.
    pub fn worst(self) -> Option<Harm> {
        Harms::KINDS.into_iter().find(|harm| self.count(*harm) > 0)
    }
}

/// The values of the four tiles, without words.
#[derive(Clone, Copy, Debug)]
pub struct Results {
    pub harms: Harms,
    /// Whether a simulation limit ended the run before anything was lost.
    pub is_unknown: bool,
    /// Whether the run ends before an election that may lose records.
    pub is_loss_undecided: bool,
    /// The copies at the weakest ack.
    pub copies: Option<Copies>,
    pub writes: Interruption,
    pub reads: Interruption,
    /// The number of records whose send failed.
    pub failed: u64,
    /// In live play, a broker that takes writes although it was replaced as leader.
    pub replaced_leader: Option<BrokerId>,
    is_live: bool,
    /// `None` if the tiles do not say, as in live play.
    ends_with_leader: Option<bool>,
    /// False with `acks=0`.
    expects_acks: bool,
    /// In the order of [`Part::ALL`].
    severities: [Severity; 4],
}

impl Results {
    /// The results of a finished run.
    pub fn whole(run: AnalyzedRun<'_>) -> Results {
        let answer = run.answer();
        // The controller can list a leader that serves no reads, such as one that has crashed.
        let ends_with_leader = match run.summary.index.last().partition.leader {
            Some(_) if answer.reads.has_ongoing_outage() => None,
            leader => Some(leader.is_some()),
        };

        Results {
            harms: answer.harms,
            is_unknown: answer.data == Data::Incomplete,
            is_loss_undecided: answer.data == Data::NothingLostYet
                || answer.has_endangered_records(),
            copies: answer.copies,
            writes: answer.interruption(Service::Writes),
            reads: answer.interruption(Service::Reads),
            failed: answer.failed,
            replaced_leader: None,
            is_live: false,
            ends_with_leader,
            expects_acks: run.script.settings().acks != Acks::None,
            severities: Part::ALL.map(|part| answer.severity(part)),
        }
    }

    /// The results that live play knows at time `now`, before `next_event`.
    pub fn live(
        run: AnalyzedRun<'_>,
        history: &History,
        now: Millis,
        next_event: EventId,
    ) -> Results {
        let losses = &run.summary.losses;
        let duplicated = history.duplicated.iter().filter(|it| it.0 < next_event);
        let mut harms = Harms::default();
        harms.0[Harm::Lost as usize] = losses.count_before(next_event);
        harms.0[Harm::MarkerLost as usize] = losses.marker_before(next_event).is_some().into();
        harms.0[Harm::Duplicated as usize] = duplicated.count() as u64;

        let copies = history.fewest_copies_before(next_event);
        let (failed, _) = history.failed_records(now);
        let [writes, reads] = [Service::Writes, Service::Reads]
            .map(|service| Interruption::live(&run.summary.delays, history, service, now));
        let replaced_leader = match history.state(Service::Writes, now) {
            ServiceState::AtReplacedLeader(broker) => Some(broker),
            _ => None,
        };

        let severity = |part| match part {
            Part::Data => match harms.worst() {
                Some(Harm::Lost | Harm::MarkerLost) => Severity::Loss,
                Some(_) => Severity::Warning,
                None => Severity::Good,
            },
            Part::Copies => copies.map_or(Severity::Neutral, Copies::severity),
            Part::Writes if replaced_leader.is_some() => Severity::Loss,
            Part::Writes if failed > 0 || !writes.is_over() => Severity::Warning,
            Part::Reads if !reads.is_over() => Severity::Warning,
            Part::Writes | Part::Reads => Severity::Good,
        };
        Results {
            harms,
            is_unknown: false,
            is_loss_undecided: false,
            copies,
            writes,
            reads,
            failed,
            replaced_leader,
            is_live: true,
            ends_with_leader: None,
            expects_acks: run.script.settings().acks != Acks::None,
            severities: Part::ALL.map(severity),
        }
    }

    pub fn severity(&self, part: Part) -> Severity {
        self.severities[part as usize]
    }

    /// See [`Part::rank`].
    pub fn rank(&self, part: Part) -> Option<impl Ord + use<>> {
        let lasts = part
            .service()
            .is_some_and(|it| !self.interruption(it).is_over());
        part.rank(self.severity(part), lasts)
    }

    pub fn interruption(&self, service: Service) -> Interruption {
        match service {
            Service::Writes => self.writes,
            Service::Reads => self.reads,
        }
    }
}
