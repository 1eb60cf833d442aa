//! The causes of a service outage or of a record's wait, with the timeouts that decided their
//! length.
//!
//! The core divides each wait into intervals, and gives each a [`Blocker`] such as "the leader is
//! down". Three steps lead from there to the answer:
//!
//! 1. [`refine`] gives each moment a [`WaitReason`], from the faults of that moment.
//! 2. [`conclude`] reads how a period ended, such as "the session timed out", for a [`WaitCause`].
//! 3. [`causes_of`] merges and ranks the periods of a whole wait.

mod blame;
mod clients;
mod eligibility;
mod followers;
mod handover;
mod leader;
mod old_leader;
mod ranking;
mod shortage;
mod transaction;

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis, Offset};
use highwater_core::kafka::message::Node;
use highwater_core::sim::impact::Blocker;

pub(crate) use blame::{
    faults_behind, faults_that_began, faults_that_began_loss, faults_that_excluded,
    faults_that_prolonged, lasting_faults_of, superseded_cause,
};
pub(crate) use clients::consumer_exception;
pub use eligibility::{Candidacy, Exclusion, ExclusionReason};
pub(crate) use leader::{electable, expired_session, session_timeout};
pub(crate) use ranking::{causes_of, is_major_part};
pub(crate) use transaction::HangingTransaction;

use crate::facts::Facts;
use crate::interval::{Interval, Period, remove_overlaps, total_length, within};
use crate::outages::{Service, SlowAck, rejects_as_stale_leader};
use crate::timeout::Timeout;
use crate::waits::WaitPeriod;

/// The consumer's `retry.backoff.ms`. A script's setting of that name is the producer's.
const CONSUMER_BACKOFF: Millis = Millis(100);

/// The condition that kept a client waiting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WaitReason {
    /// The leader was down (if `dead`) or unresponsive until its session expired. Several `brokers`
    /// led one after another.
    LeaderSession { brokers: BrokerSet, dead: bool },
    /// The leader was down (if `dead`) or unresponsive, and no session timeout had ended that.
    LeaderAway { broker: BrokerId, dead: bool },
    /// This leader's session ran out, but no in-sync follower could have taken over.
    NoSuccessor(BrokerId),
    /// This leader served clients, but reached neither the controller nor a follower that its HW
    /// waited for. No session timeout had ended that.
    LeaderCutOff(BrokerId),
    /// The links of both clients to this leader were cut or held. That gives the controller no
    /// reason to replace it.
    ClientsCutOff(BrokerId),
    /// No controller was running. `quorum` is true under KRaft, where this means that the quorum
    /// was lost.
    NoController { quorum: bool },
    /// The KRaft quorum had lost its active controller, and was electing another.
    ControllerElection,
    /// The return of any `awaited` broker would have allowed an election. The `out_of_sync` ones
    /// were up, but unclean election was off or ignored.
    NoCandidate {
        awaited: BrokerSet,
        candidacy: Candidacy,
        /// The brokers that must all return, if none is `awaited` because the whole ELR has
        /// crashed: its members, and the last known leader unless that is available.
        all_needed: BrokerSet,
        out_of_sync: BrokerSet,
        /// One of `out_of_sync` that ELR's rules, or its absence, kept from being elected.
        excluded: Option<Exclusion>,
        /// Whether `unclean.leader.election.enable=false` kept `out_of_sync` from leading. KRaft
        /// ignores that setting before Kafka 3.9.
        is_due_to_setting: bool,
    },
    /// Unclean election was on, but every replica was unregistered, fenced or in controlled
    /// shutdown.
    NoReplicaUp,
    /// This replica would have been elected, but it restarted with a new disk (KIP-858).
    NewDisk(BrokerId),
    /// A reassignment removed this leader, and the ZooKeeper controller elected no other.
    RemovedLeader(BrokerId),
    /// An unclean election waited for the controller's periodic check.
    UncleanTimer,
    /// The elected leader had not received its metadata.
    LateMetadata(BrokerId),
    /// A working leader gave way to another, and the messages of that change were under way.
    Handover { from: BrokerId, to: BrokerId },
    /// The ISR was below the minimum, because these replicas had left it.
    SmallIsr { missing: BrokerSet, min: u32 },
    /// `min.insync.replicas` exceeds the number of replicas.
    ImpossibleMinIsr { replicas: usize, min: u32 },
    /// The HW could not advance, because the ISR was below min ISR. The `missing` replicas had
    /// left it.
    HwFrozen { missing: BrokerSet, min: u32 },
    /// The HW waited for these ISR members. `removed` is true if a timeout then took them out of
    /// the ISR.
    Followers {
        brokers: BrokerSet,
        fault: FollowerFault,
        removed: bool,
    },
    /// The HW waited for these ISR members until they exceeded `replica.lag.max.messages` (before
    /// Kafka 0.9).
    TooFarBehind(BrokerSet),
    /// The HW waited for these replicas outside the controller's ISR, for example because they were
    /// joining the ISR.
    JoiningFollowers(BrokerSet),
    /// The HW waited for these ISR members, which could not be removed while the controller was
    /// down.
    RemovalNeededController(BrokerSet),
    /// No ack could arrive before the producer gave up.
    SlowAck(SlowAck),
    /// A transaction held the LSO at `offset`.
    Transaction {
        number: u32,
        offset: Offset,
        timed_out: bool,
    },
    /// This broker became the leader without having the transaction's commit or abort marker, so
    /// the LSO stays at `offset`.
    MarkerLost {
        number: u32,
        offset: Offset,
        broker: BrokerId,
    },
    /// The coordinator has ended this transaction, but no marker in the leader's log closes it.
    HangingTransaction { number: u32, offset: Offset },
    /// The producer could not send until the marker of this transaction, its previous one, was
    /// committed.
    PreviousTransaction(u32),
    /// The consumer's read replica had not learned the HW yet.
    FollowerHw(BrokerId),
    /// The consumer's read replica was paused or cut off from the leader, so its HW stood still.
    ReadReplicaNotFetching(BrokerId),
    /// The consumer was told to read from this follower, but its link to it was cut or held.
    ReadReplicaUnreachable(BrokerId),
    /// The consumer kept polling this follower, which had stopped learning the HW, until its choice
    /// of replica expired.
    ConsumerAtStalledFollower(BrokerId),
    /// The producer waited for a broker that was not the leader.
    WrongLeader { broker: BrokerId, timed_out: bool },
    /// This leader was unresponsive or isolated, and the producer waited for it
    /// beyond the election of another.
    FailedLeader { broker: BrokerId },
    /// An `acks=0` producer kept using this former leader, because it could not notice that the
    /// broker was unresponsive.
    ProducerAtUnresponsiveBroker(BrokerId),
    /// The producer kept using this former leader, whose ISR was too small. That rejection triggers
    /// no metadata refresh.
    ProducerAtStaleLeader(BrokerId),
    /// The producer could not reach this leader.
    Unreachable(BrokerId),
    /// The producer was connecting to this former leader, which did not answer connection attempts.
    Connecting(BrokerId),
    /// The consumer was connecting to this broker, which did not answer connection attempts.
    ConsumerConnecting(BrokerId),
    /// The leader rejects the sequence numbers of a producer that never resets them
    /// (`producer.metadata=fresh`).
    SequenceGap,
    /// The producer waited before a retry.
    RetryBackoff,
    /// The consumer kept polling this broker, which did not know that it had been replaced as
    /// leader.
    ConsumerAtStaleLeader(BrokerId),
    /// The consumer's fetch to this broker got no response.
    ConsumerUnanswered { broker: BrokerId, timed_out: bool },
    /// The consumer could not reach this leader.
    ConsumerCutOff(BrokerId),
    /// The consumer ignored all metadata, because its committed offset has a leader epoch that the
    /// partition has not reached.
    ConsumerEpochAhead,
    /// The consumer threw an exception and did not resume.
    ConsumerStopped {
        position: Offset,
        exception: &'static str,
    },
    /// The record was readable, but the broker held the consumer's fetch for all of
    /// `fetch.max.wait.ms`.
    ConsumerFetchWait,
    /// The record was readable, and waited for the consumer's next fetch or its response.
    NextFetch,
    /// The request lay unread at this broker, which was working through earlier requests of the
    /// same connection.
    ConnectionQueue(BrokerId),
    /// The request or its response was in transit.
    Network,
    /// The batch was queued in the producer, behind earlier batches or before a retry.
    ProducerQueue,
}

/// The reason that one or more followers held the HW back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FollowerFault {
    /// At least one of the followers could reach the leader, but fetched late or had its fetching
    /// paused.
    Slow,
    /// None of the followers was running.
    Down,
    /// None of these followers could reach the leader (down, frozen, blackholed, unregistered or
    /// cut off), and not all were down.
    Unreachable,
}

/// One cause of a service outage or of a record's wait, with its timeout.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WaitCause {
    pub cause: WaitReason,
    /// The timeout that ended the blocking condition, or that will end it after the run.
    pub timeout: Option<Timeout>,
    /// When this cause blocked the client, in order.
    pub periods: Vec<WaitPeriod>,
}

impl WaitReason {
    /// The `min.insync.replicas` that the ISR was below, if that is the reason.
    pub fn unmet_min_isr(&self) -> Option<u32> {
        match *self {
            WaitReason::SmallIsr { min, .. }
            | WaitReason::ImpossibleMinIsr { min, .. }
            | WaitReason::HwFrozen { min, .. } => Some(min),
            _ => None,
        }
    }

    /// Whether the controller had no replica to elect.
    pub(crate) fn lacks_candidate(&self) -> bool {
        matches!(
            self,
            WaitReason::NoCandidate { .. } | WaitReason::NoReplicaUp | WaitReason::NoSuccessor(_)
        )
    }

    /// Whether the client waited for a replica outside the ISR. The only timeout that decides such
    /// a wait is the old session of a restarted broker.
    pub fn awaits_joining_replica(&self) -> bool {
        self.unmet_min_isr().is_some() || matches!(self, WaitReason::JoiningFollowers(_))
    }

    /// The former leader or unresponsive broker that a client waited for, if that is the reason.
    pub fn broker_awaited_by_client(&self) -> Option<BrokerId> {
        match *self {
            WaitReason::WrongLeader { broker, .. }
            | WaitReason::FailedLeader { broker, .. }
            | WaitReason::ProducerAtUnresponsiveBroker(broker)
            | WaitReason::ProducerAtStaleLeader(broker)
            | WaitReason::Connecting(broker)
            | WaitReason::ConsumerUnanswered { broker, .. }
            | WaitReason::ConsumerConnecting(broker)
            | WaitReason::ConsumerAtStaleLeader(broker) => Some(broker),
            _ => None,
        }
    }

    pub(crate) fn with_timeout(self, timeout: impl Into<Option<Timeout>>) -> WaitCause {
        WaitCause {
            cause: self,
            timeout: timeout.into(),
            periods: Vec::new(),
        }
    }
}

impl WaitCause {
    /// Whether this is back-off, transit or a follower's catching up, which follow most faults.
    fn is_incidental(&self) -> bool {
        match self.cause {
            WaitReason::RetryBackoff
            | WaitReason::ProducerQueue
            | WaitReason::Network
            | WaitReason::NextFetch => true,
            WaitReason::JoiningFollowers(_) => self.timeout.is_none(),
            // The timeout is the follower's own fetch wait or back-off.
            WaitReason::Followers { removed: false, .. } => self.timeout.is_some(),
            _ => false,
        }
    }

    pub(crate) fn start(&self) -> Millis {
        self.periods.first().map_or(Millis(0), |first| first.start)
    }

    pub(crate) fn end(&self) -> Millis {
        self.periods
            .last()
            .map_or(Millis(0), WaitPeriod::end_or_forever)
    }

    pub(crate) fn duration(&self) -> Millis {
        total_length(&self.periods)
    }

    /// Whether a reader who knows this cause would learn little from `other`.
    pub(crate) fn includes(&self, other: &WaitCause) -> bool {
        use WaitReason::{Followers, LeaderAway, LeaderCutOff, LeaderSession};
        match (&self.cause, &other.cause) {
            // A follower that was removed later may have held the HW back together with others.
            (Followers { brokers, .. }, Followers { brokers: all, .. }) => {
                brokers.minus(all).is_empty()
            }
            (LeaderSession { brokers, .. }, LeaderSession { brokers: some, .. }) => {
                some.minus(brokers).is_empty()
            }
            (LeaderSession { brokers, .. }, LeaderAway { broker, .. } | LeaderCutOff(broker)) => {
                brokers.contains(*broker)
            }
            (&WaitReason::FailedLeader { broker }, reason) => {
                other.timeout.is_none() && reason.broker_awaited_by_client() == Some(broker)
            }
            (
                WaitReason::WrongLeader {
                    broker,
                    timed_out: true,
                },
                WaitReason::ConsumerUnanswered {
                    broker: same,
                    timed_out: true,
                },
            ) => {
                broker == same
                    && (self.timeout.is_none() || self.client_timeout() == other.client_timeout())
            }
            (own, other) if own.lacks_candidate() => other.lacks_candidate(),
            (own, other) if own.unmet_min_isr().is_some() => {
                own.unmet_min_isr() == other.unmet_min_isr()
            }
            (own, other) => own == other,
        }
    }

    /// How long the client waits before giving up on a former leader or an unresponsive broker.
    /// `None` for any other cause.
    pub(crate) fn client_timeout(&self) -> Option<Millis> {
        self.cause.broker_awaited_by_client()?;
        Some(self.timeout?.value)
    }
}

impl From<WaitReason> for WaitCause {
    fn from(cause: WaitReason) -> WaitCause {
        cause.with_timeout(None)
    }
}

/// Gives the reason that an interval's blocker held a client up at one time in it. It must read no
/// later event. `None` if no [`WaitReason`] fits.
type ReasonAt = fn(Facts<'_>, &Interval, Millis) -> Option<WaitReason>;

/// Divides `intervals` into periods that each have one reason.
pub(crate) fn refine(
    facts: Facts<'_>,
    intervals: Vec<Interval>,
    reason_at: ReasonAt,
) -> Vec<WaitPeriod> {
    let mut periods = Vec::new();
    for interval in remove_overlaps(intervals) {
        let events = facts.events_during(&interval).iter();
        let mut changes: Vec<Millis> = events
            .filter_map(|event| next_change(facts, event))
            .collect();
        changes.sort();

        for part in interval.split_at(&changes) {
            let reason = reason_at(facts, &interval, part.start);
            periods.extend(reason.map(|reason| part.with(reason)));
        }
    }
    remove_overlaps(periods)
}

/// When `event` can change the reason behind a blocker, if it can.
fn next_change(facts: Facts<'_>, event: &Event) -> Option<Millis> {
    match event.kind {
        EventKind::BrokerStopped { .. }
        | EventKind::BrokerStarted { .. }
        | EventKind::BrokerRegistered { .. }
        | EventKind::BrokerFenced { .. }
        | EventKind::BrokerUnfenced { .. }
        | EventKind::ControlledShutdownBegan { .. }
        | EventKind::ControllerStopped
        | EventKind::ControllerStarted { .. }
        | EventKind::PartitionChanged { .. }
        | EventKind::BecameLeader { .. }
        | EventKind::BecameFollower { .. }
        | EventKind::IsrProposed { .. }
        | EventKind::Incident { .. }
        | EventKind::LinkChanged { .. }
        | EventKind::ConfigSet { .. }
        | EventKind::TransactionChanged { .. }
        | EventKind::ConsumerMoved { .. }
        | EventKind::ConsumerSentTo { .. }
        | EventKind::ConsumerStopped { .. } => Some(event.at),
        // A connection attempt has no event. It begins after the back-off.
        EventKind::ClientDisconnected {
            client: Node::Consumer,
            ..
        } => Some(event.at.plus(CONSUMER_BACKOFF)).filter(|at| *at <= facts.run.end),
        _ => None,
    }
}

/// The [`ReasonAt`] of a send that waits, or would wait.
pub(crate) fn send_reason(facts: Facts<'_>, interval: &Interval, at: Millis) -> Option<WaitReason> {
    let status = facts.index.at(at);
    Some(match interval.by {
        // The core counts a restarted broker as down until its registration is answered, but under
        // ZooKeeper the registration itself can elect it.
        Blocker::LeaderDown(broker) if status.is_up_without_leading(broker) => {
            WaitReason::LateMetadata(broker)
        }
        Blocker::LeaderDown(broker) => WaitReason::LeaderAway { broker, dead: true },
        // ZooKeeper can keep listing a leader whose session has ended (KAFKA-3143).
        Blocker::LeaderUnresponsive(broker) if status.fenced.contains(broker) => {
            leader::no_candidate_reason(facts, &status.partition.isr, at)
        }
        Blocker::LeaderUnresponsive(broker) if status.is_unresponsive(broker) => {
            WaitReason::LeaderAway {
                broker,
                dead: false,
            }
        }
        Blocker::LeaderUnresponsive(broker) => WaitReason::ClientsCutOff(broker),
        Blocker::ControllerDown => leader::no_controller_reason(facts, at),
        Blocker::NoEligibleLeader(ref awaited) => leader::no_candidate_reason(facts, awaited, at),
        Blocker::LeaderChange(broker) => WaitReason::LateMetadata(broker),
        Blocker::BelowMinIsr {
            ref isr,
            min,
            ref missing,
            ..
        } => {
            let replicas = isr.len() + missing.len();
            if replicas < min as usize {
                WaitReason::ImpossibleMinIsr { replicas, min }
            } else {
                let missing = missing.clone();
                WaitReason::SmallIsr { missing, min }
            }
        }
        Blocker::Followers(ref brokers) if !brokers.is_empty() => {
            followers::held_hw_reason(facts, interval, at)
        }
        Blocker::WrongLeader(broker)
            if facts.expects_no_acks() && status.is_unresponsive_for(Node::Producer, broker) =>
        {
            WaitReason::ProducerAtUnresponsiveBroker(broker)
        }
        Blocker::WrongLeader(broker) if rejects_as_stale_leader(facts, broker, at) => {
            WaitReason::ProducerAtStaleLeader(broker)
        }
        Blocker::WrongLeader(broker) => WaitReason::WrongLeader {
            broker,
            timed_out: false,
        },
        Blocker::Unreachable(broker) => WaitReason::Unreachable(broker),
        Blocker::Connecting(broker) => WaitReason::Connecting(broker),
        Blocker::PreviousTransaction(number) => WaitReason::PreviousTransaction(number),
        Blocker::Network => WaitReason::Network,
        Blocker::ProducerQueue => WaitReason::ProducerQueue,
        _ => return None,
    })
}

/// The [`ReasonAt`] of an appended record that the consumer has not received.
pub(crate) fn hidden_record_reason(
    facts: Facts<'_>,
    interval: &Interval,
    at: Millis,
) -> Option<WaitReason> {
    Some(match interval.by {
        Blocker::BelowMinIsr { min, .. } => WaitReason::HwFrozen {
            missing: interval.by.brokers(),
            min,
        },
        Blocker::OpenTransaction {
            transaction,
            offset,
            ..
        } => transaction::held_lso_reason(facts, transaction, offset, at),
        Blocker::FollowerHw(broker) => followers::stale_read_replica_reason(facts, broker, at),
        Blocker::FetchWait(_) => WaitReason::ConsumerFetchWait,
        Blocker::Network if clients::is_consumer_epoch_ahead(facts, at) => {
            WaitReason::ConsumerEpochAhead
        }
        Blocker::Network => WaitReason::NextFetch,
        _ => return send_reason(facts, interval, at),
    })
}

/// The [`ReasonAt`] of an outage of reads: either the partition has no leader, or the consumer does
/// not fetch from it.
pub(crate) fn read_outage_reason(
    facts: Facts<'_>,
    interval: &Interval,
    at: Millis,
) -> Option<WaitReason> {
    match interval.by {
        Blocker::Unreachable(broker) => Some(clients::missing_response_reason(facts, broker, at)),
        Blocker::WrongLeader(broker) if facts.index.at(at).is_unresponsive(broker) => {
            Some(clients::missing_response_reason(facts, broker, at))
        }
        Blocker::WrongLeader(broker) => Some(WaitReason::ConsumerAtStaleLeader(broker)),
        _ => send_reason(facts, interval, at),
    }
}

/// Adds how a period ended to its reason, with the timeout that ended it or will end it after the
/// run.
pub(crate) fn conclude(facts: Facts<'_>, period: &WaitPeriod) -> WaitCause {
    let reason = period.by.clone();
    match reason {
        WaitReason::LeaderAway { broker, dead } => {
            leader::conclude_absence(facts, period, broker, dead)
        }
        WaitReason::LeaderCutOff(broker) => leader::conclude_absence(facts, period, broker, false),
        // An election frees a client whose leader is out of its reach, or of the controller's.
        WaitReason::ClientsCutOff(broker)
        | WaitReason::LateMetadata(broker)
        | WaitReason::Unreachable(broker)
        | WaitReason::ConsumerCutOff(broker) => {
            reason.with_timeout(leader::conclude_absence(facts, period, broker, false).timeout)
        }
        WaitReason::ControllerElection | WaitReason::RemovalNeededController(_)
            if leader::ends_with_controller_election(facts, period) =>
        {
            WaitReason::ControllerElection.with_timeout(Timeout::QUORUM_FETCH_TIMEOUT)
        }
        WaitReason::NoCandidate { .. } => {
            reason.with_timeout(leader::session_before_election(facts, period))
        }
        WaitReason::UncleanTimer | WaitReason::NewDisk(_) => {
            reason.with_timeout(leader::unclean_election_timer(facts, period))
        }
        _ if reason.awaits_joining_replica() => {
            reason.with_timeout(leader::old_session(facts, period))
        }
        WaitReason::Followers { brokers, fault, .. } => {
            followers::conclude_held_hw(facts, period, brokers, fault)
        }
        WaitReason::FollowerHw(broker) | WaitReason::ReadReplicaNotFetching(broker) => {
            followers::conclude_stale_read_replica(facts, period, broker)
        }
        WaitReason::Transaction { number, offset, .. }
        | WaitReason::HangingTransaction { number, offset }
        | WaitReason::MarkerLost { number, offset, .. } => {
            transaction::conclude_held_lso(facts, period, number, offset)
        }
        _ => clients::conclude(facts, period),
    }
}

/// The causes of a `wait` of the consumer, whose `periods` are given.
pub(crate) fn causes_during(
    facts: Facts<'_>,
    periods: &[WaitPeriod],
    wait: Period,
) -> Vec<WaitCause> {
    causes_of(facts, Service::Reads, within(periods, wait), wait, conclude)
}

/// The main cause of one interval in which a send waited.
pub(crate) fn explain(facts: Facts<'_>, interval: &Interval) -> Option<WaitCause> {
    let periods = refine(facts, vec![interval.clone()], send_reason);
    causes_of(facts, Service::Writes, periods, interval.period(), conclude)
        .into_iter()
        .next()
}
