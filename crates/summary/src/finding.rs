//! The statements in a run's summary (`Answer::reasons` and `Answer::full`). Each is rendered as
//! one sentence.

use std::ops::Range;

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::Outcome;
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis, Offset};
use highwater_core::kafka::message::Node;
use highwater_core::sim::RejectedMarker;
use highwater_core::sim::impact::{Blocker, Delivery};
use highwater_core::sim::verdict::CutOff;

use crate::answer::{Data, Misdirection, Part};
use crate::cause::{Exclusion, WaitCause, WaitReason};
use crate::client_delay::ClientDelay;
use crate::consumer_reset::ConsumerReset;
use crate::exit::BrokerExit;
use crate::index::Fault;
use crate::interval::{FOREVER, Period};
use crate::outages::Service;
use crate::prevention::Traffic;
use crate::start_gap::StartGap;
use crate::timeout::Timeout;

/// Record numbers in ascending order: m1 is 1.
pub type Records = Vec<u64>;

/// How serious the outcome is for one [`Part`] (data, copies, writes or reads). Decides its colour.
/// Ordered up to `Loss`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    /// Neither good nor bad. For example, nothing was sent or confirmed, a delay was brief, or the
    /// result is not known yet.
    Neutral,
    /// Nothing was lost (data), every record had several copies at its ack (copies), or no delay
    /// was noticeable (writes, reads).
    Good,
    /// Something went wrong, but less than a loss. Examples are a duplicate, a failed send and a
    /// long wait.
    Warning,
    /// Something was lost, or writes or reads stay stopped until an operator acts.
    Loss,
}

/// The values that a leader compared when it rejected sends with NOT_ENOUGH_REPLICAS.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct IsrShortfall {
    /// The size of the smallest ISR at any of the rejections.
    pub fewest: u64,
    /// The size of the largest one.
    pub most: u64,
    /// The effective `min.insync.replicas`.
    pub min: u64,
    /// The configured `min.insync.replicas`, if the number of replicas capped it.
    pub capped_from: Option<u64>,
}

/// The limit at which the producer gave up on a send.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SendLimit {
    /// The producer had used up this many `retries`.
    Retries(u32),
    Timeout(Expiry),
}

/// The timeout at which sends expired in the producer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Expiry {
    pub after: Millis,
    /// Whether some sends waited less than `after`, for example because they joined a batch.
    pub is_longest: bool,
    pub setting: &'static str,
}

/// A fault that the answer names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NamedFault {
    pub fault: Fault,
    /// The time of its step, if the run has faults at several times.
    pub at: Option<Millis>,
}

/// All that must recover before `traffic` can resume.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repair {
    pub traffic: Traffic,
    pub controller: bool,
    pub producer_link: bool,
    pub all_of: BrokerSet,
    /// How many of `some_of` are needed as well.
    pub needed: usize,
    pub some_of: BrokerSet,
    /// The links of those brokers that are cut or held.
    pub links: Vec<(BrokerId, Node)>,
    /// Those of the brokers that need nothing but their `links`.
    pub healthy: BrokerSet,
    /// The effective `min.insync.replicas`, unless the cause of the outage has given it.
    pub min: Option<u32>,
}

/// One statement about a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    /// What happened to the records, such as duplication. Never [`Data::Lost`], which
    /// [`Finding::Lost`] and its siblings cover.
    Data(Data),
    /// All acknowledged records are in the log; this is their count.
    Survived(usize),
    /// Some records are not in the final log, but each was either deleted by retention or never
    /// acknowledged.
    NoAcknowledgedLoss,
    /// All records sent with `acks=0` are in the log.
    UnconfirmedInLog,
    /// These records were sent with `acks=0` and are not in the log.
    UnconfirmedMissing(Records),
    /// These `acks=0` records, the first of them sent at this time, were never appended.
    UnconfirmedNotAppended {
        records: Records,
        at: Millis,
    },
    /// These `acks=0` records went to a frozen or blackholed broker, and were never appended.
    SentToSilentBroker {
        broker: BrokerId,
        records: Records,
    },
    /// These `acks=0` records were rejected by a broker that was not the leader.
    UnconfirmedRejected(Records, Misdirection),
    /// Acknowledged records were lost.
    Lost(Records),
    /// Records that were readable, but never acknowledged, were lost.
    LostVisible(Records),
    /// Records that were already committed in the script's `start` section were lost.
    LostInitial(Vec<Range<Offset>>),
    /// A simulation limit ended the run early.
    HitLimit(CutOff),

    /// With `acks=1`, the leader acknowledged these records before replication. `crashed` is true
    /// if it then crashed. `hold` is as in [`Finding::Uncommitted`].
    EarlyAck {
        records: Records,
        crashed: bool,
        /// The broker that took over without them, unless a crash or an unclean election says so.
        successor: Option<BrokerId>,
        hold: Option<CommitObstacle>,
    },
    /// The run ends without a leader, and only this former one has these records.
    OnlyOnStaleLeader {
        broker: BrokerId,
        records: Records,
    },
    /// The run ends without a leader, and the last one, which won an unclean election, lacks these
    /// records.
    MissingOnLastLeader {
        broker: BrokerId,
        records: Records,
    },
    /// The run ends without a leader, and only the `keepers` have all of these records. The
    /// `candidates` can be elected too, and each lacks some.
    MissingOnCandidates {
        candidates: BrokerSet,
        keepers: BrokerSet,
        records: Records,
    },
    /// A fenced or replaced leader went on acknowledging these records.
    KeptAcknowledging {
        broker: BrokerId,
        records: Records,
    },
    /// With `acks=1`, a leader that had already been replaced acknowledged these records, which
    /// were never committed.
    StaleLeaderAck {
        broker: BrokerId,
        records: Records,
    },
    /// A leader that had already been replaced appended these records, which no later leader had.
    StaleLeaderAppend {
        broker: BrokerId,
        records: Records,
    },
    /// An unclean election chose a broker without these lost records. The `initial` ones predate
    /// the first step.
    UncleanLoss {
        broker: BrokerId,
        records: Records,
        initial: Option<Range<Offset>>,
    },
    /// The next leader lacked these records, which `hold` had kept from being committed. The
    /// replicas in it never fetched them.
    Uncommitted {
        records: Records,
        /// Whether they were all sent with `acks=0`.
        is_unconfirmed: bool,
        hold: Option<CommitObstacle>,
    },
    /// A broker had these records at the election that lost them, but could not win.
    PassedOver {
        records: Records,
        exclusion: Exclusion,
    },
    /// The loss was caused by this broker's power failure.
    PowerLoss(BrokerId),
    /// The loss was caused by the replacement of this broker's disk.
    DiskWiped(BrokerId),
    /// Lost disks and power failures destroyed every copy, so no election is to blame.
    NoCopyLeft {
        wiped: BrokerSet,
        unflushed: BrokerSet,
    },
    /// The loss was caused by this broker truncating to a stale HW.
    TruncatedToHw(BrokerId),
    /// This broker joined the ISR without the lost records, because a new leader's HW was stale.
    JoinedAtStaleHw(BrokerId),
    /// The partition has no working leader, and no replica that can be elected has the lost
    /// records. The `wiped` broker lost them with its disk.
    NoElectableCopy {
        wiped: Option<BrokerId>,
    },
    /// The final leader lacks records of the script's `start` section, although no leader took over
    /// with too short a log. For example, the logs differed from the start.
    LeaderLacksInitial(BrokerId),
    /// The start section already lacked lost records where Kafka would have them.
    StartedWithout(StartGap),
    /// The leader mistook these records for a retry of an earlier batch, and acknowledged them
    /// without appending them.
    MistakenForRetry(Records),
    /// This broker was elected cleanly, although it lacked the lost records.
    LeaderLacked(BrokerId),
    /// The script forces the order of events, so its durations are arbitrary.
    ForcedOrder,
    /// This broker was elected from the ELR, without loss.
    ElectedFromElr(BrokerId),
    /// This broker was elected uncleanly, without losing a committed record.
    ElectedUncleanly(BrokerId),
    /// The ELR became empty, so the controller fell back to this broker.
    ElectedLastKnownLeader {
        broker: BrokerId,
        is_unclean_off: bool,
    },

    /// These members of the ISR have other records than the leader below its HW.
    HasOtherRecords {
        brokers: BrokerSet,
        leader: BrokerId,
    },
    /// The logs differ because followers truncate to their HW, as before KIP-101.
    UncomparedEpochs,
    /// The logs differ because a follower can keep an epoch that its leader never had, as before
    /// KIP-279.
    KeptUnknownEpoch,
    /// The logs differ because a leader does not check the epoch of each fetch, as before Kafka 2.8.
    UncheckedFetches,
    /// The logs differ as the start section gave them.
    DifferedAtStart,
    /// The logs differ from `leo` on, where a power failure had cut this broker's.
    CutByPowerLoss {
        broker: BrokerId,
        leo: Offset,
    },

    /// The leader treated a retry as a new write. `idempotence_off` is true if idempotence was
    /// available but disabled. `is_scripted` is true if a step of the script resent the records,
    /// rather than the producer.
    UnrecognizedRetry {
        idempotence_off: bool,
        is_scripted: bool,
    },
    /// A later batch was appended before an earlier one. `in_flight` is the configured maximum of
    /// requests in flight.
    Overtaken {
        in_flight: u32,
        idempotence: bool,
    },
    /// A request timed out (`request.timeout.ms`), and retries without
    /// idempotence left `copies` copies.
    TimedOutAndRetried {
        copies: usize,
        timeout: Millis,
    },
    /// This many records were skipped because the consumer's position was already past their
    /// offsets.
    PositionPassed(usize),
    /// A reset to the end of the log (`auto.offset.reset=latest`) made the consumer skip records.
    ResetToLatest(ConsumerReset),
    /// A reset to the start of the log (`auto.offset.reset=earliest`) made the consumer read these
    /// records again.
    ReadAgain(ConsumerReset, Records),
    /// Retention deleted these records.
    Deleted(Records),
    /// These records belong to an aborted transaction.
    Aborted(Records),
    /// ListOffsets returned a lower latest offset than before.
    LatestOffsetFell {
        from: Offset,
        to: Offset,
    },
    /// Before KIP-207 a new leader answers ListOffsets with its stale HW.
    StaleLatestOffset,

    /// Writes or reads (`part`) were unavailable during `period`. `is_longest` marks the longest
    /// outage of that `part`.
    Outage {
        part: Part,
        period: Period,
        is_idle: bool,
        is_longest: bool,
        /// Whether this is an outage of writes during which a send with weaker `acks` succeeded.
        only_acks_all: bool,
    },
    /// The longest wait of a record, for its ack or for the consumer. Waits that lie mostly within
    /// outages do not count.
    Waited {
        part: Part,
        record: u64,
        period: Period,
    },
    /// The records of the start section that were unreadable longest. Some may have waited up to
    /// 10 % less than `period`.
    InitialHidden {
        offsets: Range<Offset>,
        period: Period,
        is_dropped: bool,
    },
    /// Each way to measure a client's delay under traffic. Its tile gives only one.
    Durations(Service, Vec<ClientDelay>),
    /// The wait before this finding is that long only because the model makes a batch of each send.
    Unbatched,
    /// A cause of an outage, a record's wait, a failed send's wait or a hanging transaction.
    Because(WaitCause),
    /// A cause of an outage or a wait, after those of its faults that no earlier finding names.
    Delayed {
        faults: Vec<NamedFault>,
        /// Who waited. `None` if nothing was sent meanwhile.
        traffic: Option<Traffic>,
        cause: WaitCause,
    },
    /// Faults that matter although no [`Finding::Delayed`] names them: they began a loss or an
    /// outage, prolonged an outage, or are unrepaired.
    Faults(Vec<NamedFault>),
    /// Since when writes and reads have been stopped at the end of the run, and why they are now.
    /// With neither time, records are only hidden.
    StillBlocked {
        writes: Option<Millis>,
        reads: Option<Millis>,
        cause: WaitCause,
    },
    /// An outage that outlasts the run ends when the controller's periodic check elects the
    /// preferred leader.
    EndsAtRebalance(Timeout),
    /// This stale leader serves `traffic` when the run ends, but the next metadata refresh begins
    /// an endless outage.
    OutageAtRefresh {
        broker: BrokerId,
        traffic: Traffic,
        timeout: Timeout,
    },
    /// A timer will remove the present cause of an outage of writes, but this condition then keeps
    /// them stopped.
    WritesStayBlocked(Blocker),
    MustRecover(Repair),
    /// These brokers still run, because their controlled shutdown reaches no controller.
    ShutdownBlocked(BrokerSet),
    /// A broker exited, and has not started since.
    Exited(BrokerExit),
    /// A `start` step did nothing, because its broker was still shutting down.
    StartIgnored {
        broker: BrokerId,
        at: Millis,
    },
    /// This timeout ran out during an outage whose causes do not name it.
    TimeoutInOutage {
        at: Millis,
        timeout: Timeout,
    },
    /// The controller replaced this leader when its session expired, although clients could still
    /// reach it.
    LeaderLostContact {
        broker: BrokerId,
        at: Millis,
        timeout: Timeout,
    },
    /// The replaced leader could not reach these in-sync followers either, so its HW could not
    /// advance.
    CutOffFromFollowers(BrokerSet),
    /// The ISR fell below the minimum, but no write used `acks=all`.
    MinIsrUnenforced,

    /// A reassignment still waits for these brokers.
    ReassignmentStuck(BrokerSet),
    /// No controller is running at the end. Under KRaft, that means that the `quorum` is lost.
    ControllerDown {
        quorum: bool,
    },
    /// A leader below min ISR rejected a transaction's marker.
    MarkerRejected(RejectedMarker),
    /// An open transaction keeps the LSO at `offset` until the producer ends it, or until it times
    /// out at `expires`.
    TransactionOpen {
        number: u32,
        offset: Offset,
        expires: Millis,
    },

    /// The sends of these records failed with this outcome.
    Failed {
        records: Records,
        outcome: Outcome,
        /// Whether brokers rejected every attempt, so that none appended the records.
        is_rejected: bool,
        misdirection: Option<Misdirection>,
        /// The request timeout that failed them.
        timeout: Option<Timeout>,
        limit: Option<SendLimit>,
    },
    /// No broker appended these records, and the last one to respond rejected them because its ISR
    /// was too small.
    RejectedBelowMinIsr {
        records: Records,
        shortfall: IsrShortfall,
        limit: Option<SendLimit>,
    },
    /// The producer failed these records without sending them, because their transaction was
    /// unusable.
    Discarded(Records),
    /// These records expired in the producer.
    TimedOut(Records, Expiry),
    /// Min ISR rejected the last answered attempt of these records, which are all or most of those
    /// in the preceding finding. An earlier attempt may have been appended.
    AttemptsRejected {
        records: Records,
        is_whole_group: bool,
        shortfall: IsrShortfall,
    },
    /// These records failed with these errors. The full verdict has the details.
    FailedInBrief {
        records: Records,
        errors: Vec<Delivery>,
        /// The timeouts that failed them, unless an earlier finding names those.
        timeouts: Vec<Timeout>,
    },
    /// The sends of these records failed, but an attempt may have been appended.
    PossiblyWritten(Records),
    /// The producer retried after this error, so the application received a timeout instead.
    OnlyRetried(KafkaError),

    /// A reassignment to these replicas completed.
    Reassigned(Vec<BrokerId>),
    /// A reassignment was cancelled, which left these replicas.
    ReassignmentCancelled(Vec<BrokerId>),
    /// Leadership moved, but only by planned leader changes.
    NoOutage,
    /// The only planned leader change, with its start and duration.
    Handover {
        broker: BrokerId,
        at: Millis,
        time: Millis,
    },
    /// Several planned leader changes, and the duration of the longest.
    Handovers {
        count: usize,
        time: Millis,
    },
    /// An `acks=all` write was acknowledged with `copies` copies, without waiting for these
    /// replicas.
    AckedWithout {
        brokers: BrokerSet,
        copies: usize,
    },
    /// Even the least replicated record was on every replica at its ack. It was sent with
    /// `acks=all`.
    AckedByAll,
    /// This `acks=all` record was acknowledged with only `copies` copies, which met
    /// `min.insync.replicas`.
    AckedWithFewer {
        record: u64,
        copies: usize,
        min: u32,
    },
    /// In a run without problems, the longest waits for an acknowledgment and for an appended
    /// record to become readable.
    Latency {
        ack: Millis,
        hidden: Millis,
    },
    /// Invites the user to send a record.
    SendHint,
}

impl Finding {
    pub fn wait_cause(&self) -> Option<&WaitCause> {
        match self {
            Finding::Because(cause)
            | Finding::Delayed { cause, .. }
            | Finding::StillBlocked { cause, .. } => Some(cause),
            _ => None,
        }
    }

    /// Whether this finding says that the run ends without a controller.
    pub fn is_lack_of_controller(&self) -> bool {
        let is_cause = self.wait_cause().is_some_and(|found| {
            found.end() == FOREVER && matches!(found.cause, WaitReason::NoController { .. })
        });
        is_cause || matches!(self, Finding::ControllerDown { .. })
    }

    /// The timeout that this finding names as the cause of a wait.
    pub fn timeout(&self) -> Option<Timeout> {
        match self {
            Finding::TimeoutInOutage { timeout, .. } => Some(*timeout),
            _ => self.wait_cause()?.timeout,
        }
    }
}

/// What kept a lost record from being committed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CommitObstacle {
    /// The ISR was below this effective `min.insync.replicas`.
    BelowMinIsr(u32),
    /// These members of the ISR never fetched the record.
    Followers(BrokerSet),
    /// The ISR was below this minimum, and this member of it never fetched the record either.
    MinIsrAndFollower(u32, BrokerId),
    /// This leader was isolated or blackholed, so that no follower could fetch.
    LeaderCutOff(BrokerId),
    /// One obstacle held the first of several records, and another held them all in the end.
    Successive(Box<[CommitObstacle; 2]>),
}
