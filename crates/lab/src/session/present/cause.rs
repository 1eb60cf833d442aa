//! Chooses what the line under the live tiles says: what holds the application up now, and what
//! will end that.

use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::rules::{ControllerKind, LastKnownLeader};
use highwater_core::kafka::settings::{Acks, IsrMode, Settings};
use highwater_summary::answer::Period;
use highwater_summary::prevention::Traffic;
use highwater_summary::{
    ClusterStatus, LONG_WAIT, ReplicaRole, Service, ServiceState, Timeout, WaitReason,
};

use crate::session::RunResult;

/// Why writes, reads or both are waiting at one instant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PresentCause {
    pub traffic: Traffic,
    pub reason: WaitReason,
    /// `None` if nothing is known to end this cause.
    pub ending: Option<Ending>,
}

/// The timer or the repair that ends a cause, if no other step comes first. Another cause may
/// follow it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ending {
    /// The controller fences the broker, or each of them, when its session expires.
    Session(Timeout),
    /// The leader removes the followers from the ISR.
    LagLimit(Timeout),
    /// A client gives up on a broker, or the controller looks for a leader again.
    Timer(Timeout),
    /// `needed` of the `brokers` must work again.
    Return { brokers: BrokerSet, needed: usize },
}

impl RunResult {
    /// Why `service` waits at time `now`, if it has waited a second.
    pub(in crate::session) fn present_reason(
        &self,
        service: Service,
        now: Millis,
    ) -> Option<&WaitReason> {
        let history = self.history();
        let has_waited = history.longest_wait(service, now).is_some()
            || matches!(history.state(service, now), ServiceState::Stopped(time) if time >= LONG_WAIT);
        if !has_waited {
            return None;
        }
        if let Some(period) = self.summary.waits.at(service, now) {
            return Some(&period.by);
        }

        // An `acks=0` send has no wait of its own, but its record can still be on its way.
        let has_unconfirmed_send = self.run.scenario.settings.acks == Acks::None
            || self.impact.writes.iter().any(|it| it.ack.is_none());
        has_unconfirmed_send.then_some(&WaitReason::ProducerQueue)
    }
}

impl PresentCause {
    /// The causes at time `now`: one for each service that has waited a second, or one for both.
    pub fn all(result: &RunResult, now: Millis) -> Vec<PresentCause> {
        let settings = &result.run.scenario.settings;
        let reason = |service| result.present_reason(service, now);
        let causes = match (reason(Service::Writes), reason(Service::Reads)) {
            (Some(writes), Some(reads)) if is_same_cause(writes, reads) => {
                vec![(Traffic::Both, writes)]
            }
            (writes, reads) => [(Traffic::Writes, writes), (Traffic::Reads, reads)]
                .into_iter()
                .filter_map(|(traffic, reason)| Some((traffic, reason?)))
                .collect(),
        };

        let status = result.index().at(now);
        // A follower that has the whole log stays in the ISR, however long ago it fetched.
        let is_due = |ending: &Ending| {
            !matches!(ending, Ending::LagLimit(_)) || result.history().has_waiting_record(now)
        };
        // A send with `to=` goes to the same broker on every attempt.
        let calls = &result.run.last().cluster().producer.calls;
        let producer_can_move = !result.impact.writes.iter().any(|write| {
            let is_waiting = |wait| Period::from(wait).contains(now);
            calls[write.send.0 as usize].to.is_some() && write.ack.as_ref().is_some_and(is_waiting)
        });
        let cause = |(traffic, reason): (Traffic, &WaitReason)| PresentCause {
            traffic,
            ending: Ending::of(reason, status, settings, producer_can_move).filter(is_due),
            reason: reason.clone(),
        };
        causes.into_iter().map(cause).collect()
    }
}

/// An ISR below the minimum has one reason for writes, and another for reads.
fn is_same_cause(writes: &WaitReason, reads: &WaitReason) -> bool {
    writes == reads || (writes.unmet_min_isr().is_some() && reads.unmet_min_isr().is_some())
}

impl Ending {
    fn of(
        reason: &WaitReason,
        status: &ClusterStatus,
        settings: &Settings,
        producer_can_move: bool,
    ) -> Option<Ending> {
        // Giving up on a broker helps a client only if it can then go to a working leader.
        let producer = |timeout| {
            (producer_can_move && reaches_leader(status, Node::Producer))
                .then_some(Ending::Timer(timeout))
        };
        let consumer = |timeout| {
            let can_move = settings.consumer_reads_from.is_none();
            (can_move && reaches_leader(status, Node::Consumer)).then_some(Ending::Timer(timeout))
        };
        // A script can leave a healthy broker unelected, and then there is nothing to repair. A
        // crashed one leaves the ELR, and can be elected only as the last known leader. A
        // script's initial state can also list an ELR that the release ignores.
        let is_barred = |id| {
            if settings.elr_enabled() {
                settings.rules.last_known_leader == LastKnownLeader::Off
                    && status.crashed.contains(id)
            } else {
                status.partition.elr.contains(id)
            }
        };
        let is_gone = |id| status.down.contains(id) || status.fenced.contains(id);
        let can_return = |id| status.misses_heartbeats(id) && is_gone(id) && !is_barred(id);
        let any_of = |brokers: BrokerSet| {
            let are_away = !brokers.is_empty() && brokers.iter().all(can_return);
            are_away.then_some(Ending::Return { brokers, needed: 1 })
        };

        match reason {
            &(WaitReason::LeaderAway { broker, .. }
            | WaitReason::LeaderCutOff(broker)
            | WaitReason::ClientsCutOff(broker)) => session_expiry(status, settings, [broker]),
            WaitReason::Followers { brokers, .. } => {
                session_expiry(status, settings, brokers.iter())
                    .or_else(|| removal_by_leader(status, settings, brokers))
            }
            WaitReason::NoCandidate { awaited, .. } => any_of(awaited.clone()),
            WaitReason::NoReplicaUp => any_of(status.partition.replicas.iter().copied().collect()),
            WaitReason::SmallIsr { missing, min } | WaitReason::HwFrozen { missing, min } => {
                let in_sync = status.partition.replicas.len().checked_sub(missing.len())?;
                let needed = (*min as usize).checked_sub(in_sync)?;
                // A member of the ISR may have failed unnoticed, and then has to return too.
                // The broker that returns can be removed by a reassignment. In an old release, it
                // exits if its log turns out longer than the leader's.
                let may_exit =
                    settings.rules.exits_rather_than_truncate && !settings.unclean_leader_election;
                let mut isr = status.partition.isr.iter();
                let is_enough = (1..=missing.len()).contains(&needed)
                    && isr.all(|id| missing.contains(id) || !status.misses_heartbeats(id))
                    && !status.partition.is_reassigning()
                    && !may_exit;
                let brokers = missing.clone();
                // The leader adds a broker only once its metadata shows that it is unfenced.
                let is_informed = !status.metadata_held.contains(status.partition.leader?);
                (is_enough && is_informed && can_change_isr(status, settings))
                    .then_some(Ending::Return { brokers, needed })
            }
            WaitReason::UncleanTimer => {
                Some(Ending::Timer(Timeout::unclean_election_interval(settings)))
            }
            // Any other broker rejects the request at once.
            &WaitReason::WrongLeader { broker, .. }
                if status.is_unresponsive_for(Node::Producer, broker)
                    || status.role_of(broker) == ReplicaRole::StaleLeader =>
            {
                producer(Timeout::request_timeout(settings))
            }
            WaitReason::ConsumerUnanswered { broker, .. }
                if status.is_unresponsive_for(Node::Consumer, *broker) =>
            {
                consumer(Timeout::consumer_request_timeout(settings))
            }
            WaitReason::Connecting(_) => producer(Timeout::CONNECTION_SETUP_TIMEOUT),
            WaitReason::ConsumerConnecting(_) => consumer(Timeout::CONNECTION_SETUP_TIMEOUT),
            WaitReason::ProducerAtUnresponsiveBroker(_) | WaitReason::ProducerAtStaleLeader(_) => {
                producer(Timeout::METADATA_MAX_AGE)
            }
            WaitReason::ConsumerAtStaleLeader(_) => consumer(Timeout::METADATA_MAX_AGE),
            _ => None,
        }
    }
}

fn session_expiry(
    status: &ClusterStatus,
    settings: &Settings,
    brokers: impl IntoIterator<Item = BrokerId>,
) -> Option<Ending> {
    let is_expiring = |id| status.misses_heartbeats(id) && !status.fenced.contains(id);
    // Under ZooKeeper, one of the brokers is the controller.
    let mut replicas = status.partition.replicas.iter();
    let has_controller = !status.controller_down
        && (settings.rules.controller == ControllerKind::KRaft
            || replicas.any(|id| !status.misses_heartbeats(*id)));
    let will_expire = has_controller && brokers.into_iter().all(is_expiring);
    will_expire.then(|| Ending::Session(Timeout::session_timeout(settings)))
}

/// A follower that is only slow may stay in the ISR for good.
fn removal_by_leader(
    status: &ClusterStatus,
    settings: &Settings,
    followers: &BrokerSet,
) -> Option<Ending> {
    let leader = status.partition.leader?;
    let is_stalled =
        |id| status.paused.contains(id) || status.is_link_blocked(Node::Broker(id), leader);
    // In older releases, fencing any member of the ISR restarts the lag limit of the others.
    let mut isr = status.partition.isr.iter();
    let is_isr_alive = isr.all(|id| !status.misses_heartbeats(id));
    (is_isr_alive && followers.iter().all(is_stalled) && can_change_isr(status, settings))
        .then(|| Ending::LagLimit(Timeout::replica_lag_time(settings)))
}

/// Whether the leader proposes changes of the ISR, and the controller receives them.
fn can_change_isr(status: &ClusterStatus, settings: &Settings) -> bool {
    settings.isr_mode != IsrMode::Manual && status.can_leader_change_isr()
}

fn reaches_leader(status: &ClusterStatus, client: Node) -> bool {
    status.partition.leader.is_some_and(|leader| {
        status.role_of(leader) == ReplicaRole::Leader
            && !status.is_unresponsive(leader)
            && !status.is_link_blocked(client, leader)
    })
}
