//! Computes a run's [`Answer`]: whether data was lost, how many copies it had, how long writes and
//! reads stopped, and why.

mod ack;
mod closing;
mod copies;
mod data;
mod details;
mod differing_logs;
mod explanation;
mod failures;
mod initial_records;
mod json;
mod leader_changes;
mod loss;
mod misdirection;
mod notes;
mod read_pause;
mod record_problem;
mod service;
mod stranded;

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::Outcome;
use highwater_core::kafka::ids::{BrokerId, EventId, Millis};
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::impact::{Blocker, Delivery, Write};
use highwater_core::sim::{Recovery, Run};

pub use crate::interval::Period;
pub use copies::Copies;
pub use data::{Data, Keepers};
pub use details::Details;
pub use explanation::Explanation;
pub use json::AnswerJson;
pub use loss::{Loss, LossCause, Lost, MissingBecause, Written};
pub use misdirection::{LeaderMove, Misdirection};
pub use read_pause::ReadPause;
pub use service::{Availability, FrozenHw};
pub(crate) use stranded::has_stranded_records;

use service::ServiceDelays;

use crate::client_delay::{ClientDelay, ClientDelays};
use crate::entry::{ClientWaits, EntryList};
use crate::facts::{Facts, LONG_WAIT};
use crate::finding::{Finding, LossFinding, Severity};
use crate::logs::LogDifference;
use crate::losses::Losses;
use crate::outages::{Service, ServiceOutage, ServiceOutages};
use crate::results::{Harms, Interruption};
use crate::{Analysis, NOTICEABLE, SendFailure, Waits, read_delay};

/// The outcome of a run as the application experiences it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// The worst outcome for any record, such as a loss or a duplicate.
    pub data: Data,
    /// The counts of that outcome and of the lesser ones.
    pub harms: Harms,
    /// Whether the next election will lose records that `data` does not count as lost yet, because
    /// only brokers that cannot win it hold them.
    pub has_stranded_records: bool,
    /// Where members of the ISR differ from the leader at the end, even if `data` has a loss.
    pub log_difference: Option<LogDifference>,
    /// The acting leader at the end, if it replaced another broker or the run started without a
    /// leader.
    pub new_leader: Option<BrokerId>,
    /// The number of copies that the least replicated record had at its ack. `None` if no record
    /// was acknowledged.
    pub copies: Option<Copies>,
    /// The number and `acks` of the least replicated record, if it was sent with an `acks` other
    /// than the run's setting.
    pub acks_exception: Option<(u64, Acks)>,
    /// The longest period in which the producer could get no ack, and the longest wait from a send
    /// to its ack.
    pub writes: Availability,
    /// The longest period in which the consumer could get no committed record, and the longest wait
    /// from append to receipt.
    pub reads: Availability,
    /// The longest wait from a send until its record became readable, or until the consumer got it
    /// if that was noticeably later. See [`Answer::reads_since_send`].
    pub longest_send_to_read: Option<Period>,
    /// The longest wait of the start section's records, if it ended because they were dropped.
    pub dropped_wait: Option<Period>,
    /// The longest time without a new record. Without traffic, it is set only if it lasts or is
    /// spent below min ISR, and if it is longer than `reads` shows.
    pub read_pause: Option<ReadPause>,
    /// Whether the script has a `traffic` step. Each client then has one
    /// [duration](Answer::client_delay).
    pub has_traffic: bool,
    /// See [`ClientDelays::longest`].
    pub(crate) write_durations: Vec<ClientDelay>,
    pub(crate) read_durations: Vec<ClientDelay>,
    /// The number of records whose send ended in an error.
    pub failed: u64,
    /// The number of those records that a broker may have appended nevertheless.
    pub failed_with_unknown_result: u64,
    /// How the failed sends failed. `None` if there are none, or if they failed in different ways.
    pub failure: Option<SendFailure>,
    /// The last error with which a broker rejected a send, if the ISR fell below
    /// `min.insync.replicas` and writes never resumed.
    pub rejection: Option<KafkaError>,
    /// The condition that blocked the producer longest during the longest outage of writes. See
    /// [`ServiceOutage::blocker`].
    pub writes_blocked_by: Option<Blocker>,
    /// Whether writes stay stopped only by min ISR, in a release whose HW advances below it.
    pub(crate) commits_below_min_isr: bool,
    /// Whether the longest outage of writes blocked only `acks=all` sends, as shown by an ack that
    /// arrived during the outage.
    pub only_acks_all: bool,
    /// Whether a simulation limit ended the run early. If so, an unfinished outage might end in a
    /// longer run.
    pub hit_limit: bool,
    /// Whether a record in the log is unreadable when the run ends, and no timer will change that.
    pub records_stay_hidden: bool,
    /// What happened, in order, for the data and both clients. See [`Answer::explain`].
    pub entries: EntryList,
    /// What the entries cannot tell: other harm to records, what is unfinished at the end, and the
    /// failed sends. An uneventful run has a note instead.
    pub closing: Vec<Finding>,
    /// The outage or wait in the tile of each of [`Service::BOTH`].
    shown_periods: [Option<Period>; 2],
    /// The outages of a second or more, likewise.
    long_outages: [Vec<Period>; 2],
    /// The findings of the full verdict: each problem with its causes, then notes.
    pub full: Details,
}

/// The reason that the consumer cannot read when a run ends. Several can apply, but one is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadsAtEnd {
    FrozenHw(FrozenHw),
    Outage,
    HiddenRecords,
}

/// The four aspects of a run that an [`Answer`] reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Part {
    Data,
    Copies,
    Writes,
    Reads,
}

impl Part {
    /// The parts in display order.
    pub const ALL: [Part; 4] = [Part::Data, Part::Copies, Part::Writes, Part::Reads];
    pub const BY_SERIOUSNESS: [Part; 4] = [Part::Data, Part::Writes, Part::Reads, Part::Copies];

    pub fn service(self) -> Option<Service> {
        Service::BOTH.into_iter().find(|it| Part::from(*it) == self)
    }

    /// The claim of this tile to be the run's result. `None` if it shows no problem. Of equally severe
    /// ones, the data comes first, and then a stop that `lasts`.
    pub fn rank(self, severity: Severity, lasts: bool) -> Option<impl Ord + use<>> {
        let order = Part::BY_SERIOUSNESS.iter().rev().position(|it| *it == self);
        (severity >= Severity::Warning).then_some((severity, self == Part::Data, lasts, order))
    }
}

impl From<Service> for Part {
    fn from(service: Service) -> Part {
        match service {
            Service::Writes => Part::Writes,
            Service::Reads => Part::Reads,
        }
    }
}

/// Computes [`Answer::rejection`]. `outage` is the longest outage of writes.
fn last_min_isr_rejection(facts: Facts<'_>, outage: &ServiceOutage) -> Option<KafkaError> {
    // An outage without a blocker is due to sequence numbers.
    let is_below_min_isr = outage.blocker.is_some()
        && outage
            .periods
            .last()
            .is_some_and(|it| it.by.unmet_min_isr().is_some());
    if !outage.endless || !is_below_min_isr {
        return None;
    }

    let outage_start = Some(facts.impact.outages.last()?.wait.start);
    let is_recent = |write: &&Write| write.ack.as_ref().and_then(|wait| wait.end) >= outage_start;
    let mut recent = facts.impact.writes.iter().rev().filter(is_recent);
    recent.find_map(|write| match write.delivery {
        Delivery::Failed(Outcome::Refused(error)) => Some(error),
        _ => None,
    })
}

fn new_leader(facts: Facts<'_>) -> Option<BrokerId> {
    let leader = facts.final_cluster().acting_leader()?.id;
    let terms = facts.index.spans(|status| status.partition.leader);
    let has_moved = terms.iter().any(|term| term.by != leader)
        || facts.index.status_after_events(0).partition.leader != Some(leader);
    has_moved.then_some(leader)
}

fn failed_writes(facts: Facts<'_>) -> impl Iterator<Item = &Write> {
    facts
        .impact
        .writes
        .iter()
        .filter(|write| write.delivery.is_failure())
}

fn record_count(write: &Write) -> u64 {
    write.records.end - write.records.start
}

/// Computes [`Answer::failure`].
fn common_failure(facts: Facts<'_>) -> Option<SendFailure> {
    let mut kinds = failed_writes(facts).filter_map(|write| facts.failures.get(&write.send));
    let first = kinds.next()?;
    kinds.all(|kind| kind == first).then_some(*first)
}

impl Answer {
    /// Whether some records will be lost unless a replaced leader wins the next election, or
    /// whoever wins it.
    pub fn has_endangered_records(&self) -> bool {
        self.has_stranded_records
            || self.closing.iter().any(|it| {
                matches!(
                    it,
                    Finding::Loss(
                        LossFinding::OnlyOnStaleLeader { .. }
                            | LossFinding::MissingOnLastLeader { .. }
                    )
                )
            })
    }

    /// Computes a whole [`Analysis`] of `run` and keeps only the answer.
    pub fn of(run: &Run) -> Answer {
        Analysis::of(run).summary.answer
    }

    pub(crate) fn new(
        facts: Facts<'_>,
        outages: &ServiceOutages,
        waits: &Waits,
        losses: &Losses,
        pauses: &[Period],
        client_delays: &ClientDelays,
    ) -> Answer {
        let record_problems = record_problem::find_all(facts);
        let data = match record_problems.first() {
            Some(worst) => worst.data.clone(),
            None => Data::without_record_problems(facts),
        };

        let longest_send_to_read = read_delay::longest(facts, losses);
        // Reads that are still stopped have been so since the consumer's pause began.
        let mut read_outages = outages.reads.clone();
        if read_outages.pop_if(|it| it.period.end.is_none()).is_some() {
            read_outages.extend(outages.paused_reads.last().cloned());
        }
        let read_delays = ServiceDelays::new(facts, Service::Reads, &read_outages, waits);
        let write_delays = ServiceDelays::new(facts, Service::Writes, &outages.writes, waits);
        let delays = [&write_delays, &read_delays];
        let [writes, reads] = delays.map(|it| it.availability);

        let since_send = reads.with_longest_wait(longest_send_to_read);
        let write_outage = write_delays.longest_outage();
        let weakest = copies::weakest_ack(facts);

        let end = EventId(facts.run.events.len() as u32);
        let mut answer = Answer {
            harms: Harms::of(record_problems.iter().map(|it| &it.data)),
            has_stranded_records: has_stranded_records(
                facts.run,
                facts.verdict,
                facts.final_cluster(),
                end,
            ),
            log_difference: LogDifference::in_isr(facts.final_cluster()),
            new_leader: new_leader(facts),
            copies: weakest.map(|(copies, _)| copies),
            acks_exception: weakest
                .filter(|(_, ack)| ack.acks != facts.settings().acks)
                .map(|(_, ack)| (ack.first_record, ack.acks)),
            writes,
            reads,
            longest_send_to_read,
            dropped_wait: initial_records::longest_wait(facts)
                .filter(|wait| wait.is_dropped)
                .map(Period::from),
            read_pause: read_pause::choose(facts, pauses, since_send),
            has_traffic: facts.run.scenario.has_traffic(),
            write_durations: client_delays.longest(Service::Writes),
            read_durations: client_delays.longest(Service::Reads),
            rejection: write_outage.and_then(|outage| last_min_isr_rejection(facts, outage)),
            writes_blocked_by: write_outage.and_then(|outage| outage.blocker.clone()),
            commits_below_min_isr: writes.endless
                && !facts.settings().rules.hw_gated_by_min_isr
                && matches!(
                    facts.run.outlook().writes_blocked_by,
                    Some(Blocker::BelowMinIsr { .. })
                ),
            failure: common_failure(facts),
            failed: failed_writes(facts).map(record_count).sum(),
            failed_with_unknown_result: failed_writes(facts)
                .filter(|write| facts.failures.get(&write.send) == Some(&SendFailure::Unknown))
                .map(record_count)
                .sum(),
            only_acks_all: write_outage
                .is_some_and(|outage| facts.has_weaker_ack_during(outage.period)),
            hit_limit: facts.run.cut_off,
            records_stay_hidden: reads.has_ongoing_wait()
                && facts.run.outlook().records == Recovery::NeedsRepair,
            entries: EntryList::default(),
            closing: Vec::new(),
            shown_periods: [None; 2],
            long_outages: Service::BOTH
                .map(|it| outages.long_outages(it).map(|it| it.period).collect()),
            full: Details::new(facts, &data, &record_problems, delays),
            data,
        };
        // The explanation depends on what the tiles say.
        answer.shown_periods = delays.map(|it| answer.period_in_tile(it));
        let clients = delays.map(|it| ClientWaits {
            service: it.kind,
            periods: &it.periods,
            outages: outages.long_outages(it.kind).collect(),
            recoveries: outages.recoveries(it.kind),
            shown: answer.shown_periods[it.kind as usize],
        });
        answer.entries = EntryList::new(facts, clients, &loss::explain_losses(facts, losses));
        answer.closing = closing::find(facts, &answer, &record_problems, &outages.writes, weakest);

        let durations = details::other_durations(&answer);
        answer.full.details.extend(durations);
        answer
    }

    /// The condition that lasts longest: a frozen HW outlasts an outage that ends by itself, and
    /// any outage hides records.
    pub fn reads_at_end(&self) -> Option<ReadsAtEnd> {
        let reads = self.reads;
        match reads.frozen_hw {
            Some(frozen) if !reads.endless => Some(ReadsAtEnd::FrozenHw(frozen)),
            _ if reads.has_ongoing_outage() => Some(ReadsAtEnd::Outage),
            _ => reads
                .has_ongoing_wait()
                .then_some(ReadsAtEnd::HiddenRecords),
        }
    }

    /// [`Answer::reads`] as its tile shows it, with the longest wait counted from the send. Remedies
    /// count from the append, so that they do not report a delay of writes twice.
    pub fn reads_since_send(&self) -> Availability {
        let mut reads = self.reads.with_longest_wait(self.longest_send_to_read);
        if reads.longest_wait == self.longest_send_to_read {
            reads.is_wait_unbatched = self.writes.is_wait_unbatched;
        }
        reads
    }

    /// [`Answer::read_pause`], if it outlasts the run. Reads then leads with it.
    pub fn lasting_read_pause(&self) -> Option<ReadPause> {
        self.read_pause.filter(|pause| pause.period.end.is_none())
    }

    /// The worst delay that Reads leads with. See [`Availability::delay`].
    pub(crate) fn read_delay(&self) -> Millis {
        let shown = self.client_delay(Service::Reads).map(|it| it.period);
        match shown.or(self.lasting_read_pause().map(|it| it.period)) {
            Some(period) => period.length(),
            None => self.reads_since_send().delay(),
        }
    }

    /// The outage or wait that a client's tile is about.
    fn period_in_tile(&self, client: &ServiceDelays<'_>) -> Option<Period> {
        match self.interruption(client.kind) {
            Interruption::None | Interruption::Stopped(_) => None,
            Interruption::Ended(delay) => Some(delay.period),
            Interruption::Ahead(delay) => Some(delay?.period),
            Interruption::StoppedSince(at) | Interruption::NothingNewSince(at) => {
                Some(Period::new(at, None))
            }
            Interruption::Waiting => self.shown_availability(client.kind).longest_wait,
            Interruption::FrozenHw(_) => Some(client.periods.last()?.period()),
        }
    }

    /// How good or bad `part` turned out. The UI chooses the part's colour from this.
    pub fn severity(&self, part: Part) -> Severity {
        match part {
            Part::Data => self.data.severity(),
            Part::Copies => self.copies.map_or(Severity::Neutral, Copies::severity),
            Part::Writes if self.writes.endless => Severity::Loss,
            Part::Reads if self.reads.endless => Severity::Loss,
            Part::Writes if self.writes.has_outage_ahead() => Severity::Warning,
            Part::Reads if self.reads.has_outage_ahead() => Severity::Warning,
            Part::Reads if self.reads.frozen_hw.is_some() => Severity::Warning,
            Part::Writes if self.failed > 0 || self.writes.delay() >= LONG_WAIT => {
                Severity::Warning
            }
            Part::Reads if self.read_delay() >= LONG_WAIT => Severity::Warning,
            Part::Writes if self.writes.delay() >= NOTICEABLE => Severity::Neutral,
            Part::Reads if self.read_delay() >= NOTICEABLE => Severity::Neutral,
            Part::Writes | Part::Reads if self.hit_limit => Severity::Neutral,
            Part::Writes | Part::Reads => Severity::Good,
        }
    }
}
