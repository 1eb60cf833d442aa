//! Detects the end of a run, when only idle polling and heartbeats would follow.

use super::event_log::Recorder;
use super::simulation::Simulation;
use crate::kafka::broker::{Broker, Process};
use crate::kafka::consumer::PositionState;
use crate::kafka::follower::Phase;
use crate::kafka::ids::Millis;
use crate::kafka::leader::Leader;
use crate::kafka::message::Node;
use crate::kafka::settings::Settings;

/// The longest time that a run goes on after its last step and its last completed send.
pub const TAIL_LIMIT: Millis = Millis(120_000);

/// With nothing pending, a run ends after being idle for this many times the maximum wait of a
/// fetch request.
const QUIET_ROUNDS: u64 = 2;

/// Extra idle time on top of those fetch waits.
const QUIET_MARGIN: Millis = Millis(10);

/// Whether a run should continue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunStatus {
    /// The run must continue at least until this time.
    Until(Millis),
    /// The run finished at this time.
    Over(Millis),
    /// The run stopped at this time with work still pending.
    HitLimit(Millis),
}

/// Decides whether the run should continue.
pub fn run_status(simulation: &Simulation, recorder: &Recorder) -> RunStatus {
    let progress = &simulation.progress;
    if progress.next < simulation.scenario.steps.len() || progress.active.is_some() {
        return RunStatus::Until(Millis(u64::MAX));
    }
    if let Some(at) = simulation.next_traffic_at() {
        return RunStatus::Until(at);
    }
    if let Some(failover) = simulation.failover {
        return RunStatus::Until(failover.ends);
    }

    let producer = &simulation.cluster.producer;
    if producer.is_busy() && simulation.now <= producer.deadline {
        return RunStatus::Until(producer.deadline.plus(Millis(1)));
    }

    let limit = progress.done_at.max(producer.completed_at).plus(TAIL_LIMIT);
    // Wait for any starting broker, which will eventually either register or give up.
    let starting = |broker: &Broker| broker.process == Process::Registering;
    if simulation.now < limit && simulation.cluster.brokers.iter().any(starting) {
        return RunStatus::Until(limit);
    }

    let last = recorder.last_significant.max(progress.done_at);
    let settings = &simulation.cluster.settings;
    let quiet = if has_pending_work(simulation) {
        longest_pending_work(settings)
    } else {
        quiet_polling(settings).plus(QUIET_MARGIN)
    };

    let until = last.plus(quiet).min(limit);
    if simulation.now < until {
        return RunStatus::Until(until);
    }

    // The producer is done with an `acks=0` send once it has left, but its record is not lost.
    let is_in_transit = simulation.agenda.has_unconfirmed_send();
    if is_in_transit && simulation.now < limit {
        RunStatus::Until(limit)
    } else if is_in_transit || (until == limit && has_pending_work(simulation)) {
        RunStatus::HitLimit(limit.max(simulation.now))
    } else {
        RunStatus::Over(last)
    }
}

fn quiet_polling(settings: &Settings) -> Millis {
    let wait = settings
        .replica_fetch_wait_max
        .max(settings.consumer_fetch_wait_max);
    Millis(wait.0.saturating_mul(QUIET_ROUNDS))
}

/// The longest time that pending work can take: one ISR shrink (1.5 times
/// `replica.lag.time.max.ms`), one session expiry (9/8 of the session timeout), and the fetches
/// that follow.
pub(super) fn longest_pending_work(settings: &Settings) -> Millis {
    let shrink = Millis(settings.replica_lag_time_max.0.saturating_mul(3) / 2);
    let expiry = Millis(settings.session_timeout.0.saturating_mul(9) / 8);
    shrink.plus(expiry).plus(quiet_polling(settings))
}

/// Whether work is pending, such as a session expiry, an ISR change, a follower catching up, a
/// producer retry or unread records.
pub fn has_pending_work(simulation: &Simulation) -> bool {
    let cluster = &simulation.cluster;
    cluster.producer.is_busy()
        || simulation.transactions.has_pending_marker()
        || simulation
            .cluster
            .brokers
            .iter()
            .any(|broker| broker_has_work(simulation, broker))
        || cluster
            .acting_leader()
            .is_some_and(|leader| leader_has_work(simulation, leader))
}

/// Whether a broker has yet to be fenced, register, shut down, be unfenced or catch up.
fn broker_has_work(simulation: &Simulation, broker: &Broker) -> bool {
    let controller = &simulation.cluster.controller;
    let Some(registration) = controller.brokers.get(&broker.id) else {
        return false;
    };
    let reaches_controller = simulation.reaches_controller(broker.id);

    let session_will_expire = controller.running && !registration.fenced;
    if simulation.is_unresponsive(broker.id) {
        return session_will_expire;
    }
    match broker.process {
        Process::Down => session_will_expire,
        Process::Registering | Process::ShuttingDown => reaches_controller,
        Process::Running if !reaches_controller => session_will_expire,
        Process::Running => {
            (registration.fenced && !registration.kept_fenced)
                || follower_has_work(simulation, broker)
        }
    }
}

/// Whether a follower can fetch, and still differs from its leader or is outside the ISR.
fn follower_has_work(simulation: &Simulation, broker: &Broker) -> bool {
    let Some(follower) = broker.follower() else {
        return false;
    };
    let Some(leader) = follower
        .leader
        .and_then(|id| simulation.cluster.broker(id))
        .filter(|l| l.is_up())
    else {
        return false;
    };

    let gate_open = simulation
        .network
        .gates
        .get(&broker.id)
        .is_none_or(|gate| !gate.held);
    let is_cut = simulation
        .network
        .is_cut(Node::Broker(broker.id), Node::Broker(leader.id));
    if !gate_open || is_cut || follower.phase == Phase::Failed {
        return false;
    }

    let Some(state) = leader.leader() else {
        return false;
    };
    broker.leo() != leader.leo()
        || broker.hw() != leader.hw()
        || !state.committed_isr.contains(broker.id)
}

/// Whether the leader has an ISR change to make, a consumer to serve or a write to acknowledge.
fn leader_has_work(simulation: &Simulation, leader: &Broker) -> bool {
    let Some(state) = leader.leader() else {
        return false;
    };
    let reaches_controller = simulation.reaches_controller(leader.id);
    let held = simulation.network.holds_alter_partition(leader.id);
    let awaits_isr_response =
        state.pending.as_ref().is_some_and(|p| !p.stuck) && reaches_controller && !held;
    let may_shrink_isr = reaches_controller
        && !held
        && (has_lagging_member(state, leader) || drops_idle_follower(simulation, state, leader));

    let consumer = &simulation.cluster.consumer;
    let consumer_has_work = match consumer.state {
        PositionState::Valid => {
            !(leader.log.lso()..=leader.leo()).contains(&consumer.position)
                || consumer.asks.is_some_and(|asked| asked != leader.id)
        }
        PositionState::Validating | PositionState::Resetting { .. } => true,
        PositionState::Failed => false,
    };
    awaits_isr_response || may_shrink_isr || consumer_has_work || !state.parked.is_empty()
}

/// Whether a follower that cannot fetch will leave the ISR even if it has every record. Kafka did
/// this before 2.1.
fn drops_idle_follower(simulation: &Simulation, state: &Leader, leader: &Broker) -> bool {
    let network = &simulation.network;
    let cannot_fetch = |member| {
        network.gates.get(&member).is_some_and(|gate| gate.held)
            || network.is_cut(Node::Broker(member), Node::Broker(leader.id))
    };
    !simulation.cluster.settings.rules.idle_follower_stays
        && state
            .committed_isr
            .without(leader.id)
            .iter()
            .any(cannot_fetch)
}

/// Whether an ISR member is behind: it will catch up or be removed.
fn has_lagging_member(state: &Leader, leader: &Broker) -> bool {
    state
        .committed_isr
        .iter()
        .filter(|b| *b != leader.id)
        .any(|member| state.followers.get(&member).and_then(|f| f.leo) != Some(leader.leo()))
}
