//! The session and replica lag timeouts that are counting down for a broker.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::sim::Simulation;
use highwater_summary::{ClusterStatus, PartitionChange};

use super::snapshot::Replica;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimerKind {
    /// The session timeout, after which the controller fences the broker.
    Session,
    /// `replica.lag.time.max.ms`, after which the leader removes the follower from the ISR.
    Lag,
}

/// A running countdown of a broker's session timeout or replica lag timeout. Kafka checks both
/// periodically, so the broker is fenced or removed from the ISR only at the first check after the
/// deadline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timer {
    pub kind: TimerKind,
    /// The broker that is fenced or removed from the ISR if the timeout expires.
    pub broker: BrokerId,
    pub deadline: Millis,
    limit: Millis,
    /// Whether the cards leave out this lag timer, because they could not promise a removal: the
    /// leader cannot change the ISR, or the follower has rejoined it since the deadline. Rejoining
    /// needs only the HW and does not reset the timer.
    pub(super) is_hidden: bool,
}

impl Timer {
    /// The fraction of the timeout that remains at `now`, from 0 to 1.
    pub fn fraction_left(self, now: Millis) -> f64 {
        (self.deadline.since(now).0 as f64 / self.limit.0.max(1) as f64).min(1.0)
    }
}

/// The broker's session and replica lag countdowns that are worth showing. A healthy broker keeps
/// resetting both timers, so a timer appears only once it is half over or the broker has a fault.
pub(super) fn timers_to_show(
    simulation: &Simulation,
    status: &ClusterStatus,
    replica: &Replica,
    changes: &[PartitionChange],
    now: Millis,
) -> Vec<Timer> {
    let running = [
        session_timeout(simulation, status, replica),
        lag_timeout(simulation, status, replica),
    ];

    let mut timers = Vec::new();
    for timeout in running.into_iter().flatten() {
        let is_half_over = now.since(timeout.since).0 >= timeout.limit.0 / 2;
        if timeout.has_fault || is_half_over {
            let deadline = timeout.since.plus(timeout.limit);
            timers.push(Timer {
                kind: timeout.kind,
                broker: replica.id,
                deadline,
                limit: timeout.limit,
                is_hidden: timeout.kind == TimerKind::Lag
                    && (!status.can_leader_change_isr()
                        || has_rejoined_since(changes, replica.id, deadline)),
            });
        }
    }
    timers
}

/// A timeout that applies to a broker, whether or not it is shown.
struct RunningTimeout {
    kind: TimerKind,
    /// When the broker last reset the timeout.
    since: Millis,
    limit: Millis,
    /// Whether a fault may keep the broker from resetting it again.
    has_fault: bool,
}

fn session_timeout(
    simulation: &Simulation,
    status: &ClusterStatus,
    replica: &Replica,
) -> Option<RunningTimeout> {
    let cluster = &simulation.cluster;
    let registration = cluster.controller.brokers.get(&replica.id)?;
    if !cluster.controller.running || registration.fenced {
        return None;
    }

    Some(RunningTimeout {
        kind: TimerKind::Session,
        since: registration.last_contact,
        limit: cluster.settings.session_timeout,
        has_fault: status.misses_heartbeats(replica.id),
    })
}

fn lag_timeout(
    simulation: &Simulation,
    status: &ClusterStatus,
    replica: &Replica,
) -> Option<RunningTimeout> {
    let cluster = &simulation.cluster;
    let settings = &cluster.settings;
    let broker = cluster.broker(cluster.controller.partition.leader?)?;
    let leader = broker.leader()?;
    let follower = leader.followers.get(&replica.id)?;

    let is_exempt = settings.rules.idle_follower_stays && follower.leo == Some(broker.leo());
    // Show no countdown with `replica.lag.max.messages`, because that limit can remove the follower
    // before the deadline.
    let is_running = leader.committed_isr.contains(replica.id)
        && !is_exempt
        && settings.rules.replica_lag_max_messages.is_none();
    if !is_running {
        return None;
    }

    Some(RunningTimeout {
        kind: TimerKind::Lag,
        since: follower.last_caught_up?,
        limit: settings.replica_lag_time_max,
        has_fault: status.paused.contains(replica.id)
            || replica.slow
            || status.cannot_reach_leader(replica.id),
    })
}

fn has_rejoined_since(changes: &[PartitionChange], broker: BrokerId, time: Millis) -> bool {
    let mut recent = changes.iter().rev().take_while(|change| change.at >= time);
    recent.any(|change| change.joined_isr().contains(broker))
}
