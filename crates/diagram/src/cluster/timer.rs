//! The session and replica lag timeouts that are counting down for a broker.

use highwater_core::kafka::broker::Process;
use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::settings::FetchMode;
use highwater_core::sim::Simulation;

use super::snapshot::Replica;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimerKind {
    /// The session timeout, after which the controller fences the broker.
    Session,
    /// `replica.lag.time.max.ms`, after which the leader removes the follower from the ISR.
    Lag,
}

/// A running countdown of a broker's session timeout or replica lag timeout. Kafka checks both periodically, so the
/// broker is fenced or removed from the ISR only at the first check after the deadline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timer {
    pub kind: TimerKind,
    /// The broker that is fenced or removed from the ISR if the timeout expires.
    pub broker: BrokerId,
    pub deadline: Millis,
    limit: Millis,
    /// Whether the follower has rejoined the ISR since the deadline. Rejoining needs only the HW and does not reset the timer.
    pub(super) is_outdated: bool,
}

impl Timer {
    /// The fraction of the timeout that remains at `now`, from 0 to 1.
    pub fn fraction_left(self, now: Millis) -> f64 {
        (self.deadline.since(now).0 as f64 / self.limit.0.max(1) as f64).min(1.0)
    }
}

/// The broker's session and replica lag countdowns that are worth showing. A healthy broker keeps resetting both timers,
/// so a timer appears only once it is half over or the broker has a fault.
pub(super) fn timers_to_show(
    simulation: &Simulation,
    replica: &Replica,
    events: &[Event],
    now: Millis,
) -> Vec<Timer> {
    let (cluster, network) = (&simulation.cluster, &simulation.network);
    let (settings, node) = (&cluster.settings, Node::Broker(replica.id));
    let is_silent_to = |other: Node| {
        !replica.is_up()
            || replica.frozen
            || replica.blackholed
            || network.is_cut(node, other)
            || network.is_held(node, other)
    };
    let timer = |kind, since: Millis, limit: Millis, has_fault: bool| {
        (has_fault || now.since(since).0 >= limit.0 / 2).then_some(Timer {
            kind,
            broker: replica.id,
            deadline: since.plus(limit),
            limit,
            is_outdated: kind == TimerKind::Lag
                && has_rejoined_since(events, replica.id, since.plus(limit)),
        })
    };
    let session = || {
        let registration = cluster.controller.brokers.get(&replica.id)?;
        let is_running = cluster.controller.running && !registration.fenced;
        let has_fault = replica.process == Process::Registering || is_silent_to(Node::Controller);
        let since = is_running.then_some(registration.last_contact)?;
        timer(
            TimerKind::Session,
            since,
            settings.session_timeout,
            has_fault,
        )
    };
    let lag = || {
        let broker = cluster.broker(cluster.controller.partition.leader?)?;
        let leader = broker.leader()?;
        let follower = leader.followers.get(&replica.id)?;
        let is_exempt = settings.rules.idle_follower_stays && follower.leo == Some(broker.leo());
        // Show no countdown with `replica.lag.max.messages`, because that limit can remove the follower before the deadline.
        let is_running = leader.committed_isr.contains(replica.id)
            && !is_exempt
            && settings.rules.replica_lag_max_messages.is_none();
        let is_paused = replica.paused && settings.fetch_mode != FetchMode::Manual;
        let has_fault = is_paused || replica.slow || is_silent_to(Node::Broker(broker.id));
        let since = follower.last_caught_up.filter(|_| is_running)?;
        timer(
            TimerKind::Lag,
            since,
            settings.replica_lag_time_max,
            has_fault,
        )
    };
    session().into_iter().chain(lag()).collect()
}

fn has_rejoined_since(events: &[Event], broker: BrokerId, time: Millis) -> bool {
    let mut recent = events.iter().rev().take_while(|event| event.at >= time);
    recent.any(|event| {
        matches!(&event.kind, EventKind::PartitionChanged { before, after, .. }
            if after.isr.contains(broker) && !before.isr.contains(broker))
    })
}
