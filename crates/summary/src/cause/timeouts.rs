//! Finds the timeouts that ran out, and the one that ended a phase of a wait.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{ChangeReason, Event, EventKind, IsrChange};
use highwater_core::kafka::ids::{BrokerId, BrokerSet};

use super::{WaitReason, clients, followers};
use crate::facts::Facts;
use crate::timeout::Timeout;
use crate::waits::WaitPeriod;

/// The timeout that ended `period`, if one did.
pub fn that_ended(facts: Facts<'_>, period: &WaitPeriod) -> Option<Timeout> {
    // Only a replica's return ends a wait for min ISR.
    if period.end.is_none() || period.by.unmet_min_isr().is_some() {
        return None;
    }

    // A timeout of the cluster reaches the client within a second.
    let awaited = period.by.blamed_brokers();
    let frees_client = |brokers: &BrokerSet| {
        brokers.is_empty()
            || period.by.lacks_leader()
            || brokers.iter().any(|id| awaited.contains(id))
    };
    let events = clients::final_events(facts, period);
    let mut expiries = events.filter_map(|it| expiry(facts, it, &period.by));
    if let Some((_, timeout)) = expiries.find(|(brokers, _)| frees_client(brokers)) {
        return Some(timeout);
    }

    match period.by {
        WaitReason::Followers { ref brokers, .. } => {
            followers::timeout_that_delayed(facts, period, brokers)
        }
        WaitReason::FollowerHw(broker) | WaitReason::ReadReplicaNotFetching(broker) => {
            followers::read_replica_timeout(facts, period, broker)
        }
        _ => clients::own_timeout(facts, period),
    }
}

/// The timeout of the cluster that runs out in `event`, with the brokers that it is about, if any.
/// A transaction's timeout can end only a `wait` for a transaction.
fn expiry(facts: Facts<'_>, event: &Event, wait: &WaitReason) -> Option<(BrokerSet, Timeout)> {
    let settings = facts.settings();
    if let Some(broker) = expired_session(facts, event) {
        return Some((
            [broker].into_iter().collect(),
            Timeout::session_timeout(settings),
        ));
    }

    let timeout = match event.kind {
        EventKind::PartitionChanged {
            reason: ChangeReason::UncleanElectionTimer,
            ..
        } => Timeout::unclean_election_interval(settings),
        EventKind::PartitionChanged { .. } => {
            let removed = facts.index.partition_change(event.id)?.left_isr();
            let has_lagged = removal_rule(facts, event) == Some(Rule::IsrShrink);
            return has_lagged.then(|| (removed, Timeout::replica_lag_time(settings)));
        }
        EventKind::ControllerStarted { elected: true } => Timeout::QUORUM_FETCH_TIMEOUT,
        EventKind::TransactionChanged { .. }
            if event.cause.rule == Rule::TransactionTimeout
                && matches!(wait, WaitReason::Transaction { .. }) =>
        {
            Timeout::transaction_timeout(settings)
        }
        _ => return None,
    };
    Some((BrokerSet::new(), timeout))
}

/// The broker whose session has run out in `event`. The controller notices that at its periodic
/// check, or when the restarted broker registers.
pub fn expired_session(facts: Facts<'_>, event: &Event) -> Option<BrokerId> {
    match event.kind {
        EventKind::BrokerFenced {
            broker,
            session_expired: true,
        } if event.cause.rule != Rule::Script => Some(broker),
        EventKind::BrokerRegistered { broker, .. } => {
            had_session(facts, event, broker).then_some(broker)
        }
        _ => None,
    }
}

/// Whether broker `id` had a session that had to run out before its `registration`.
fn had_session(facts: Facts<'_>, registration: &Event, id: BrokerId) -> bool {
    let mut earlier = facts.run.events[..registration.id.0 as usize].iter().rev();
    let latest = earlier.find_map(|event| match event.kind {
        EventKind::BrokerFenced { broker, .. }
        | EventKind::BrokerRegistered { broker, .. }
        | EventKind::ControlledShutdownBegan { broker } => (broker == id).then_some(false),
        EventKind::BrokerUnfenced { broker, .. } => (broker == id).then_some(true),
        EventKind::RegistrationRefused { broker, .. } => {
            (broker == id).then_some(event.cause.rule == Rule::DuplicateRegistration)
        }
        _ => None,
    });
    latest.unwrap_or_else(|| !facts.index.status_after_events(0).down.contains(id))
}

/// Why the leader proposed the removal from the ISR that `event` commits, if it is one.
pub fn removal_rule(facts: Facts<'_>, event: &Event) -> Option<Rule> {
    let change = facts.index.partition_change(event.id)?;
    if !change.is_proposed_by_leader() || change.left_isr().is_empty() {
        return None;
    }

    let mut earlier = facts.run.events[..event.id.0 as usize].iter().rev();
    let proposal = earlier.find(|it| {
        matches!(&it.kind, EventKind::IsrProposed { change: IsrChange::Shrink, members, .. } if *members == change.left_isr())
    });
    Some(proposal?.cause.rule)
}
