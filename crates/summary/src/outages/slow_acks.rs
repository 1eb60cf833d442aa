//! Finds the times in which every send fails because its ack takes longer than the producer waits.
//! Nothing is down then, and the records may well be committed.

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::Outcome;
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::settings::{IsrMode, ProducerMetadata};
use highwater_core::sim::impact::{Blocker, Delivery, Write};

use super::writes::waits_for_followers;
use crate::cause::{FollowerFault, WaitReason};
use crate::facts::Facts;
use crate::index::ClusterStatus;
use crate::interval::{FOREVER, Interval, Period, remove_overlaps};
use crate::timeout::Timeout;
use crate::waits::WaitPeriod;

/// The fastest possible ack, where even that is too late.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SlowAck {
    /// The in-sync followers that are too slow. Empty if the producer's own link is.
    pub followers: BrokerSet,
    pub needs: Millis,
    /// The setting that makes the send fail.
    pub limit: Timeout,
}

/// How long the run's producer waits.
struct Patience {
    /// The limit for the response to one request.
    response: Timeout,
    /// The limit for a whole send, if the client has one.
    delivery: Option<Timeout>,
    /// The time that followers have to copy a record, and the setting that decides it. `None` if
    /// the producer does not wait for them, or never gives up.
    replication: Option<(Millis, Timeout)>,
    /// The lag limit and min ISR, if a send fails for good when the ISR shrinks below that minimum.
    /// From Kafka 3.7, the send waits for the follower instead.
    removal: Option<(Timeout, usize)>,
    /// The client of `producer.metadata=fresh` has no timers or retries. Only the leader times its
    /// requests out.
    is_low_level: bool,
    link_latency: Millis,
}

impl Patience {
    fn of(facts: Facts<'_>) -> Patience {
        let settings = facts.settings();
        let is_low_level = settings.producer_metadata == ProducerMetadata::Fresh;
        let request = Timeout::request_timeout(settings);
        let delivery = (!is_low_level && settings.rules.delivery_timeout)
            .then(|| Timeout::new("delivery.timeout.ms", settings.delivery_timeout));

        // An idempotent retry waits for the first append, so the attempts add up. Any other retry
        // appends again, and starts from nothing.
        let attempts = if settings.idempotence_in_force() && !is_low_level {
            time_to_use_up_retries(facts)
        } else {
            Some(request.value)
        };
        let limits = [
            attempts.zip(Some(request)),
            delivery.map(|limit| (limit.value, limit)),
        ];
        let replication = if waits_for_followers(facts) {
            limits.into_iter().flatten().min_by_key(|(time, _)| *time)
        } else {
            None
        };

        let min = facts
            .final_cluster()
            .controller
            .effective_min_isr()
            .min(settings.min_insync_replicas);
        let fails_on_removal = !settings.rules.hw_gated_by_min_isr
            && !settings.idempotence_in_force()
            && settings.isr_mode != IsrMode::Manual;

        Patience {
            removal: fails_on_removal.then(|| (Timeout::replica_lag_time(settings), min as usize)),
            response: delivery
                .filter(|it| it.value < request.value)
                .unwrap_or(request),
            delivery,
            replication,
            is_low_level,
            link_latency: settings.link_latency,
        }
    }

    fn exceeded_in(&self, status: &ClusterStatus) -> Option<SlowAck> {
        let leader = status.partition.leader?;
        let latency = |link| *status.latencies.get(&link).unwrap_or(&self.link_latency);
        let round_trip = |node| {
            latency((node, Node::Broker(leader))).plus(latency((Node::Broker(leader), node)))
        };

        let transit = if self.is_low_level {
            Millis(0)
        } else {
            round_trip(Node::Producer)
        };
        if !self.is_low_level && transit >= self.response.value {
            return Some(SlowAck {
                followers: BrokerSet::new(),
                needs: transit,
                limit: self.response,
            });
        }

        // A follower receives the record, pauses, and then reports it with its next fetch.
        let ack_time = |id: BrokerId| {
            let pause = status.fetch_delays.get(&id).copied().unwrap_or_default();
            transit.plus(round_trip(Node::Broker(id))).plus(pause)
        };
        let slower_than = |time, limit| {
            let followers: BrokerSet = status
                .leader_isr
                .iter()
                .filter(|id| *id != leader && ack_time(*id) >= time)
                .collect();
            let needs = followers.iter().map(ack_time).max()?;
            Some(SlowAck {
                followers,
                needs,
                limit,
            })
        };

        let (time, limit) = self.replication?;
        slower_than(time, limit).or_else(|| {
            let (lag, min) = self.removal.filter(|_| status.can_leader_change_isr())?;
            let slow = slower_than(transit.plus(lag.value).plus(lag.checked_every?), lag)?;
            (status.leader_isr.len() - slow.followers.len() < min).then_some(slow)
        })
    }
}

/// The shortest time in which a send failed because all its attempts timed out.
fn time_to_use_up_retries(facts: Facts<'_>) -> Option<Millis> {
    let settings = facts.settings();
    let attempts = u64::from(settings.retries) + 1;
    let without_backoffs = Millis(settings.request_timeout.0.saturating_mul(attempts));

    let timed_out = facts.impact.writes.iter().filter(|write| {
        matches!(
            write.delivery,
            Delivery::Failed(Outcome::Refused(
                KafkaError::RequestTimedOut | KafkaError::NetworkException
            ))
        )
    });
    timed_out
        .filter_map(|write| write.ack.as_ref()?.duration())
        .filter(|time| *time >= without_backoffs)
        .min()
}

/// Whether acks are too slow when the run ends.
pub(super) fn persist(facts: Facts<'_>) -> bool {
    !facts.expects_no_acks()
        && Patience::of(facts)
            .exceeded_in(facts.index.last())
            .is_some()
}

/// The periods in which acks are too slow. They count from a send that met one and failed until the
/// next of the `acks`, because a leader may also drop a slow follower in time.
pub(super) fn intervals(facts: Facts<'_>, writes: &[&Write], acks: &[Millis]) -> Vec<Interval> {
    if facts.failures.is_empty() || facts.expects_no_acks() {
        return Vec::new();
    }

    let patience = Patience::of(facts);
    let slow = facts.index.spans(|status| {
        let SlowAck { followers, .. } = patience.exceeded_in(status)?;
        Some(if followers.is_empty() {
            Blocker::Network
        } else {
            Blocker::Followers(followers)
        })
    });

    let mut blocked = Vec::new();
    // A send that its own timeout lets wait longer than others fails for other reasons.
    let delivery = patience.delivery.map_or(FOREVER, |it| it.value);
    let failed = writes.iter().filter(|write| {
        let limit = facts.call(write.send).timeout.min(delivery);
        facts.failures.contains_key(&write.send) && limit <= patience.response.value
    });
    for wait in failed.flat_map(|write| &write.ack).map(Period::from) {
        let failed_at = wait.end_or_forever();
        if !slow
            .iter()
            .any(|it| it.start <= failed_at && wait.start < it.end_or_forever())
        {
            continue;
        }

        let (earlier, later) = acks.split_at(acks.partition_point(|at| *at <= failed_at));
        let from = earlier.last().map_or(wait.start, |at| wait.start.max(*at));
        let to = later.first().copied().unwrap_or(FOREVER);
        blocked.extend(slow.iter().filter_map(|it| it.clipped(from, to)));
    }
    remove_overlaps(blocked)
}

/// The reason for `period`, if mere slowness made sends fail in it.
pub(crate) fn as_slow_ack(facts: Facts<'_>, period: &WaitPeriod) -> Option<WaitReason> {
    let awaited = match &period.by {
        _ if facts.failures.is_empty() => return None,
        WaitReason::Followers {
            brokers,
            fault: FollowerFault::Slow,
        } => brokers.clone(),
        WaitReason::Network => BrokerSet::new(),
        _ => return None,
    };

    let slow = Patience::of(facts).exceeded_in(facts.index.at(period.middle()))?;
    (slow.followers == awaited).then_some(WaitReason::SlowAck(slow))
}
