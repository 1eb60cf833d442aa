//! The causes of a service outage or of a record's wait, with the timeouts that decided their
//! length.
//!
//! The core divides each wait into intervals, and gives each a [`Blocker`] such as "the leader is
//! down". [`explain`] reads an interval's events to refine that into a [`WaitCause`], such as "the
//! election waited for the session timeout". [`causes_of`] merges and ranks those of a whole wait.

mod clients;
mod eligibility;
mod followers;
mod leader;
mod min_isr;
mod ranking;
mod transaction;

use std::mem::discriminant;

use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis, Offset};
use highwater_core::sim::impact::Blocker;

pub(crate) use clients::{explain_consumer_fetch_wait, explain_read_outage};
pub use eligibility::{Exclusion, ExclusionReason};
pub(crate) use ranking::{causes_of, in_time_order, insert_by_duration, is_major_part};
pub(crate) use transaction::HangingTransaction;

use crate::facts::Facts;
use crate::interval::Interval;
use crate::outages::SlowAck;
use crate::timeout::Timeout;

/// The condition that kept a client waiting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WaitReason {
    /// The leader was down (if `dead`) or unresponsive until its session expired. Several `brokers`
    /// led one after another.
    LeaderSession { brokers: BrokerSet, dead: bool },
    /// The leader was down (if `dead`) or unresponsive, and the wait was not ended by a session
    /// timeout.
    LeaderAway { broker: BrokerId, dead: bool },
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
        out_of_sync: BrokerSet,
        /// One of `out_of_sync` that ELR's rules, or its absence, kept from being elected.
        excluded: Option<Exclusion>,
        /// Whether `unclean.leader.election.enable=false` decided a major part of the wait. KRaft
        /// ignores that setting before Kafka 3.9.
        is_due_to_setting: bool,
    },
    /// Unclean election was on, but every replica was unregistered, fenced or in controlled
    /// shutdown.
    NoReplicaUp,
    /// This replica would have been elected, but it restarted with a new disk (KIP-858).
    NewDisk(BrokerId),
    /// An unclean election waited for the controller's periodic check.
    UncleanTimer,
    /// The elected leader had not received its metadata.
    LateMetadata(BrokerId),
    /// The ISR was below the minimum, because these replicas had left it. `missing` is empty if
    /// they changed meanwhile.
    SmallIsr { missing: BrokerSet, min: u32 },
    /// `min.insync.replicas` exceeds the number of replicas.
    ImpossibleMinIsr { replicas: usize, min: u32 },
    /// The HW could not advance, because the ISR was below min ISR. If it still is, `missing` has
    /// the replicas that need a repair.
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
    /// The consumer kept polling this follower, which had stopped learning the HW, until its choice
    /// of replica expired.
    ConsumerAtStalledFollower(BrokerId),
    /// The producer waited for a broker that was not the leader.
    WrongLeader { broker: BrokerId, timed_out: bool },
    /// An `acks=0` producer kept using this former leader, because it could not notice that the
    /// broker was unresponsive.
    ProducerAtUnresponsiveBroker(BrokerId),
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
    /// The request lay unread at this broker, which was working through earlier requests of the
    /// same connection.
    ConnectionQueue(BrokerId),
    /// The request or its response was in transit.
    Network,
    /// The batch was queued in the producer, for example behind earlier batches. A retry back-off
    /// is `RetryBackoff`.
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

/// One cause of a service outage or of a record's wait, with its timeout and duration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WaitCause {
    pub cause: WaitReason,
    /// The timeout that ended the blocking condition, or that will end it after the run.
    pub timeout: Option<Timeout>,
    /// How long this cause blocked the client. `None` if it is reported as the cause of the whole
    /// wait.
    pub duration: Option<Millis>,
    /// When this cause first blocked the client. Set only together with `duration`.
    pub began: Option<Millis>,
}

impl WaitReason {
    /// Whether this condition keeps appended records from becoming readable, by holding the
    /// leader's HW or LSO back.
    pub(crate) fn hides_records(&self) -> bool {
        matches!(
            self,
            WaitReason::HwFrozen { .. }
                | WaitReason::Followers { .. }
                | WaitReason::TooFarBehind(_)
                | WaitReason::JoiningFollowers(_)
                | WaitReason::RemovalNeededController(_)
                | WaitReason::Transaction { .. }
        )
    }

    pub(crate) fn with_timeout(self, timeout: impl Into<Option<Timeout>>) -> WaitCause {
        WaitCause {
            cause: self,
            timeout: timeout.into(),
            duration: None,
            began: None,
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
            | WaitReason::JoiningFollowers(_) => true,
            // The timeout is the follower's own fetch wait or back-off.
            WaitReason::Followers { removed: false, .. } => self.timeout.is_some(),
            _ => false,
        }
    }

    /// Whether a reader who knows `other` would learn little from this cause.
    pub(crate) fn repeats(&self, other: &WaitCause) -> bool {
        let is_min_isr = |cause: &WaitReason| {
            matches!(
                cause,
                WaitReason::SmallIsr { .. }
                    | WaitReason::ImpossibleMinIsr { .. }
                    | WaitReason::HwFrozen { .. }
            )
        };
        discriminant(&self.cause) == discriminant(&other.cause)
            || (is_min_isr(&self.cause) && is_min_isr(&other.cause))
    }

    /// How long the client waits before giving up on a former leader or an unresponsive broker.
    /// `None` for any other cause.
    pub(crate) fn client_timeout(&self) -> Option<Millis> {
        let is_client = matches!(
            self.cause,
            WaitReason::WrongLeader { .. }
                | WaitReason::ProducerAtUnresponsiveBroker(_)
                | WaitReason::Connecting(_)
                | WaitReason::ConsumerUnanswered { .. }
                | WaitReason::ConsumerConnecting(_)
                | WaitReason::ConsumerAtStaleLeader(_)
        );
        is_client.then_some(self.timeout?.value)
    }
}

impl From<WaitReason> for WaitCause {
    fn from(cause: WaitReason) -> WaitCause {
        cause.with_timeout(None)
    }
}

/// Explains an interval in which the partition was unavailable or a record waited. `None` if no
/// [`WaitReason`] fits its blocker.
pub(crate) fn explain(facts: Facts<'_>, interval: &Interval) -> Option<WaitCause> {
    Some(match &interval.by {
        &(Blocker::LeaderDown(broker) | Blocker::LeaderUnresponsive(broker)) => {
            let is_dead = matches!(interval.by, Blocker::LeaderDown(_));
            leader::explain_unavailable_leader(facts, interval, broker, is_dead)
        }
        Blocker::ControllerDown => leader::explain_no_controller(facts, interval),
        Blocker::NoEligibleLeader(awaited) => {
            leader::explain_no_candidate(facts, interval, awaited)
        }
        Blocker::LeaderChange(broker) => WaitReason::LateMetadata(*broker).into(),
        &Blocker::BelowMinIsr {
            ref isr,
            min,
            ref missing,
            ..
        } => {
            let replicas = isr.len() + missing.len();
            if replicas < min as usize {
                WaitReason::ImpossibleMinIsr { replicas, min }.into()
            } else {
                let missing = missing.clone();
                WaitReason::SmallIsr { missing, min }.into()
            }
        }
        Blocker::Followers(brokers) if !brokers.is_empty() => {
            followers::explain_held_hw(facts, interval, brokers.clone())
        }
        &Blocker::OpenTransaction {
            transaction,
            offset,
            ..
        } => transaction::explain_held_lso(facts, interval, transaction, offset),
        &Blocker::FollowerHw(broker) => {
            followers::explain_stale_follower_hw(facts, interval, broker)
        }
        Blocker::FetchWait(_) => {
            WaitReason::ConsumerFetchWait.with_timeout(clients::fetch_wait_timeout(facts))
        }
        &Blocker::WrongLeader(broker) => {
            clients::explain_send_to_former_leader(facts, interval, broker)
        }
        Blocker::Unreachable(broker) => WaitReason::Unreachable(*broker).into(),
        &Blocker::Connecting(broker) => {
            WaitReason::Connecting(broker).with_timeout(Timeout::CONNECTION_SETUP_TIMEOUT)
        }
        Blocker::PreviousTransaction(number) => WaitReason::PreviousTransaction(*number).into(),
        Blocker::Network => WaitReason::Network.into(),
        Blocker::ProducerQueue => clients::explain_producer_queue(facts, interval),
        _ => return None,
    })
}
