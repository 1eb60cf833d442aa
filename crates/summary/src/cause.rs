//! The causes of a service outage or of a record's wait, with the timeouts that decided their length.

mod clients;
mod followers;
mod leader;
mod transaction;

use std::cmp::Reverse;

use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis, Offset};
use highwater_core::sim::impact::Blocker;

pub(crate) use clients::{explain_consumer_fetch_wait, explain_read_outage};
pub(crate) use transaction::HangingTransaction;

use crate::facts::{Facts, LONG_WAIT, NOTICEABLE};
use crate::interval::{Interval, Period};
use crate::limit::Limit;

/// A wait's only cause counts as the cause of the whole wait if it took at least this many twentieths of it.
const WHOLE_WAIT_TWENTIETHS: u64 = 19;

/// A client's timeout explains a wait alone if the two differ by at most the wait divided by this.
const TIMEOUT_TOLERANCE_DIVISOR: u64 = 4;

/// A cause shorter than [`LONG_WAIT`] is reported if it took at least the wait divided by this.
const MAJOR_SHARE_DIVISOR: u64 = 4;

/// The condition that kept a client waiting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WaitReason {
    /// The leader was down (if `dead`) or unresponsive until its session expired.
    LeaderSession {
        broker: BrokerId,
        dead: bool,
    },
    /// The leader was down (if `dead`) or unresponsive, and the wait was not ended by a session timeout.
    LeaderAway {
        broker: BrokerId,
        dead: bool,
    },
    /// No controller was running. `quorum` is true under KRaft, where this means that the quorum was lost.
    NoController {
        quorum: bool,
    },
    /// The KRaft quorum had lost its active controller, and was electing another.
    ControllerElection,
    /// Only the `awaited` brokers could be elected. The `out_of_sync` ones were up, but unclean election was off or ignored.
    NoCandidate {
        awaited: BrokerSet,
        out_of_sync: BrokerSet,
        /// Whether the controller ignores `unclean.leader.election.enable`, as KRaft does before Kafka 3.9.
        is_unclean_ignored: bool,
    },
    /// Unclean election was on, but every replica was unregistered, fenced or in controlled shutdown.
    NoReplicaUp,
    /// This replica would have been elected, but it restarted with a new disk (KIP-858).
    NewDisk(BrokerId),
    /// An unclean election waited for the controller's periodic check.
    UncleanTimer,
    /// The elected leader had not received its metadata.
    LateMetadata(BrokerId),
    /// The ISR was below the minimum, because these replicas had left it.
    SmallIsr {
        missing: BrokerSet,
        min: u32,
    },
    /// `min.insync.replicas` exceeds the number of replicas.
    ImpossibleMinIsr {
        replicas: usize,
        min: u32,
    },
    /// The HW could not advance, because the ISR was below min ISR.
    HwFrozen {
        min: u32,
    },
    /// The HW waited for these ISR members. `removed` is true if a timeout then took them out of the ISR.
    Followers {
        brokers: BrokerSet,
        fault: FollowerFault,
        removed: bool,
    },
    /// The HW waited for these ISR members until they exceeded `replica.lag.max.messages` (before Kafka 0.9).
    TooFarBehind(BrokerSet),
    /// The HW waited for these replicas outside the controller's ISR, for example because they were joining the ISR.
    JoiningFollowers(BrokerSet),
    /// The HW waited for these ISR members, which could not be removed while the controller was down.
    RemovalNeededController(BrokerSet),
    /// A transaction held the LSO at `offset`.
    Transaction {
        number: u32,
        offset: Offset,
        timed_out: bool,
    },
    /// This broker became the leader without having the transaction's commit or abort marker, so the LSO stays at `offset`.
    MarkerLost {
        number: u32,
        offset: Offset,
        broker: BrokerId,
    },
    /// The coordinator has ended this transaction, but no marker in the leader's log closes it.
    HangingTransaction {
        number: u32,
        offset: Offset,
    },
    /// The producer could not send until the marker of this transaction, its previous one, was committed.
    PreviousTransaction(u32),
    /// The consumer's read replica had not learned the HW yet.
    FollowerHw(BrokerId),
    /// The consumer kept polling this follower, which had stopped learning the HW, until its choice of replica expired.
    ConsumerAtStalledFollower(BrokerId),
    /// The producer waited for a former leader.
    WrongLeader {
        broker: BrokerId,
        timed_out: bool,
    },
    /// The producer could not reach this leader.
    Unreachable(BrokerId),
    /// The producer was connecting to this former leader, which did not answer connection attempts.
    Connecting(BrokerId),
    /// The consumer was connecting to this broker, which did not answer connection attempts.
    ConsumerConnecting(BrokerId),
    /// The producer waited before a retry.
    RetryBackoff,
    /// The consumer kept polling this broker, which did not know that it had been replaced as leader.
    ConsumerAtDeposed(BrokerId),
    /// The consumer's fetch to this broker got no response.
    ConsumerUnanswered {
        broker: BrokerId,
        timed_out: bool,
    },
    /// The consumer could not reach this leader.
    ConsumerCutOff(BrokerId),
    /// The consumer ignored all metadata, because its committed offset has a leader epoch that the partition has not reached.
    ConsumerEpochAhead,
    /// The consumer threw an exception and did not resume.
    ConsumerStopped {
        position: Offset,
        exception: &'static str,
    },
    /// The record was readable, but the broker held the consumer's fetch for all of `fetch.max.wait.ms`.
    ConsumerFetchWait,
    Network,
    /// The batch was queued in the producer, for example behind earlier batches. A retry back-off is `RetryBackoff`.
    ProducerQueue,
}

/// The reason that one or more followers held the HW back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FollowerFault {
    /// At least one of the followers could reach the leader, but fetched late or had its fetching paused.
    Slow,
    /// None of the followers was running.
    Down,
    /// None of these followers could reach the leader (down, frozen, blackholed, unregistered or cut off), and not all were down.
    Unreachable,
}

/// One cause of a service outage or of a record's wait, with its timeout and duration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WaitCause {
    pub cause: WaitReason,
    /// The timeout that ended the blocking condition, or that will end it after the run.
    pub limit: Option<Limit>,
    /// How long this cause blocked the client. `None` if it is reported as the cause of the whole wait.
    pub share: Option<Millis>,
}

impl WaitReason {
    pub(crate) fn limited_by(self, limit: impl Into<Option<Limit>>) -> WaitCause {
        WaitCause {
            cause: self,
            limit: limit.into(),
            share: None,
        }
    }
}

impl WaitCause {
    /// How long the client waits before giving up on a former leader or an unresponsive broker. `None` for any other cause.
    pub(crate) fn client_timeout(&self) -> Option<Millis> {
        let is_client = matches!(
            self.cause,
            WaitReason::WrongLeader { .. }
                | WaitReason::Connecting(_)
                | WaitReason::ConsumerUnanswered { .. }
                | WaitReason::ConsumerConnecting(_)
                | WaitReason::ConsumerAtDeposed(_)
        );
        self.limit.filter(|_| is_client).map(|limit| limit.value)
    }
}

impl From<WaitReason> for WaitCause {
    fn from(cause: WaitReason) -> WaitCause {
        cause.limited_by(None)
    }
}

/// Explains an interval in which the partition was unavailable or a record waited. `None` if no [`WaitReason`] fits its blocker.
pub(crate) fn explain(facts: Facts<'_>, interval: &Interval) -> Option<WaitCause> {
    Some(match &interval.by {
        &Blocker::LeaderDown(broker) => {
            leader::explain_unavailable_leader(facts, interval, broker, true)
        }
        &Blocker::LeaderUnresponsive(broker) => {
            leader::explain_unavailable_leader(facts, interval, broker, false)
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
        } => match isr.len() + missing.len() {
            replicas if replicas < min as usize => {
                WaitReason::ImpossibleMinIsr { replicas, min }.into()
            }
            _ => {
                let missing = missing.clone();
                WaitReason::SmallIsr { missing, min }.into()
            }
        },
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
            WaitReason::ConsumerFetchWait.limited_by(clients::fetch_wait_limit(facts))
        }
        &Blocker::WrongLeader(broker) => {
            clients::explain_send_to_former_leader(facts, interval, broker)
        }
        Blocker::Unreachable(broker) => WaitReason::Unreachable(*broker).into(),
        &Blocker::Connecting(broker) => {
            WaitReason::Connecting(broker).limited_by(Limit::CONNECTION_SETUP_TIMEOUT)
        }
        Blocker::PreviousTransaction(number) => WaitReason::PreviousTransaction(*number).into(),
        Blocker::Network => WaitReason::Network.into(),
        Blocker::ProducerQueue => clients::explain_producer_queue(facts, interval),
        _ => return None,
    })
}

/// Returns the causes of a wait that are worth reporting (see [`is_major_share`]), the most important first. A client timeout
/// that ranks first and roughly equals the wait is the only cause. A wait that outlasts the run gets only its last cause.
pub(crate) fn causes_of(
    facts: Facts<'_>,
    intervals: &[Interval],
    wait: Period,
    explain: fn(Facts<'_>, &Interval) -> Option<WaitCause>,
) -> Vec<WaitCause> {
    let Some(total) = wait.duration() else {
        return Vec::from_iter(intervals.last().and_then(|last| explain(facts, last)));
    };
    let below_min_isr =
        (intervals.iter()).filter(|part| matches!(part.by, Blocker::BelowMinIsr { .. }));
    let leads_below_min_isr = |span: &Interval| {
        let soon = span.end_or_forever()..span.end_or_forever().plus(NOTICEABLE);
        below_min_isr.clone().any(|next| soon.contains(&next.start))
    };
    let mut intervals = attribute_to_deciding_blockers(facts, intervals);
    let mut causes: Vec<WaitCause> = Vec::new();
    while let Some(mut span) = intervals.iter().max_by_key(|part| part.length()).cloned() {
        let (by, mut time) = (span.by.clone(), Millis(0));
        for part in intervals.extract_if(.., |part| part.by == by) {
            time = time.plus(part.length());
            // Retries split one wait into many intervals. Merge those that follow `span` with gaps under 1 s, because the event
            // that explains the wait is at the end of the last interval.
            if (span.end_or_forever()..span.end_or_forever().plus(LONG_WAIT)).contains(&part.start)
            {
                span.end = part.end;
            }
        }
        if (causes.is_empty() || is_major_share(time, total))
            && let Some(mut found) = explain(facts, &span)
        {
            // The timeout that removed a follower decided nothing if the wait then went on, for lack of that replica.
            if matches!(found.cause, WaitReason::Followers { .. }) && leads_below_min_isr(&span) {
                found.limit = None;
            }
            found.share = Some(time);
            causes.push(found);
        }
    }
    // A client's timeout runs concurrently with the leader's session timeout, so rank it by the sum of both durations.
    let share = |found: &WaitCause| found.share.unwrap_or(total);
    let elections = causes
        .iter()
        .filter(|found| matches!(found.cause, WaitReason::LeaderSession { .. }));
    let election = elections.map(share).max().unwrap_or_default();
    causes.sort_by_key(|found| match found.client_timeout() {
        Some(_) => Reverse(share(found).plus(election)),
        None => Reverse(share(found)),
    });
    if let [only] = &mut causes[..] {
        only.share
            .take_if(|share| share.0 >= total.0 / 20 * WHOLE_WAIT_TWENTIETHS);
    }
    if let Some(first) = causes.first_mut()
        && first
            .client_timeout()
            .is_some_and(|timer| timer.0.abs_diff(total.0) <= total.0 / TIMEOUT_TOLERANCE_DIVISOR)
    {
        first.share = None;
        causes.truncate(1);
    }
    causes
}

/// Whether a cause that lasted `time` is worth reporting: it took at least 1 s, or at least 25 % of the `total` wait.
pub(crate) fn is_major_share(time: Millis, total: Millis) -> bool {
    time >= LONG_WAIT.min(Millis(total.0 / MAJOR_SHARE_DIVISOR))
}

/// Attributes each part of a wait to the blocker that decided its length, which may not be the recorded one.
///
/// The wait for a dead leader's session to expire counts as `NoEligibleLeader` if no replica could then replace the leader,
/// because a shorter session timeout would not have helped. In a wait for a follower's session to expire, the time before a
/// controller election counts as `ControllerDown`, because the new controller restarts the session. A follower that
/// caught up while others still held the HW back is left out.
fn attribute_to_deciding_blockers(facts: Facts<'_>, intervals: &[Interval]) -> Vec<Interval> {
    let mut deciding: Vec<Interval> = Vec::new();
    for interval in intervals {
        if let Blocker::Followers(_) = interval.by
            && let Some(elected) = leader::controller_election_time(facts, interval)
            && leader::waited_for_session(facts, interval)
        {
            let election = interval.clipped(interval.start, elected);
            deciding.extend(election.map(|part| Interval {
                by: Blocker::ControllerDown,
                ..part
            }));
            deciding.extend(interval.clipped(elected, interval.end_or_forever()));
            continue;
        }
        let irreplaceable = deciding.pop_if(|previous| {
            matches!(
                (&previous.by, &interval.by),
                (Blocker::LeaderDown(_), Blocker::NoEligibleLeader(_))
            ) && interval.length() >= NOTICEABLE
                && !leader::was_refused_registration(facts, previous)
                && matches!(
                    explain(facts, interval).map(|found| found.cause),
                    Some(WaitReason::NoCandidate { .. } | WaitReason::NoReplicaUp)
                )
        });
        let absorbed = irreplaceable.or_else(|| {
            deciding.pop_if(|previous| followers::have_some_caught_up(facts, previous, interval))
        });
        deciding.push(Interval {
            start: absorbed.map_or(interval.start, |previous| previous.start),
            ..interval.clone()
        });
    }
    deciding
}
