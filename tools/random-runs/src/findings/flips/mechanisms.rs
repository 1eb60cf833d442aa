//! Checks the facts of a flip's mechanism.

use highwater_core::kafka::event::{Election, EventKind, Stop};
use highwater_core::kafka::ids::{BrokerId, BrokerSet};
use highwater_core::kafka::settings::Acks;
use highwater_summary::flip::{Mechanism, Recourse};

use super::Side;
use super::effects::failed_records;
use crate::findings::history::Change;

pub(super) fn holds(mechanism: &Mechanism, strict: &Side<'_>, loose: &Side<'_>) -> bool {
    let [own, other] = [strict, loose].map(|it| &it.result.run.scenario.settings);
    let has_retried = || {
        has(strict, |it| {
            matches!(it, EventKind::ProduceSent { attempt: 2.., .. })
        })
    };
    let has_failed = || failed_records(strict) > 0;
    let is_between = |size: usize| {
        (other.min_insync_replicas..own.min_insync_replicas).contains(&(size as u32))
            && [strict, loose]
                .iter()
                .any(|it| had_isr(it, |isr| isr == size))
    };

    match *mechanism {
        Mechanism::NoticesUndelivered => {
            let sent = loose.history.sends.values().flat_map(|it| it.0.clone());
            let mut missing = sent.filter(|record| {
                let mut appends = loose.history.appends.iter();
                !appends.any(|append| append.records.contains(record))
            });
            other.acks == Acks::None && missing.next().is_some() && (has_retried() || has_failed())
        }
        Mechanism::WaitsForAck(recourse) => {
            (own.acks == Acks::All || other.acks == Acks::None)
                && own.acks != other.acks
                && match recourse {
                    Some(Recourse::Retried) => has_retried(),
                    Some(Recourse::ReportedError) => has_failed(),
                    None => true,
                }
        }
        Mechanism::Idempotence => {
            own.acks == Acks::All && own.idempotence && other.acks != own.acks
        }
        Mechanism::Retries => other.acks == Acks::None && has_retried(),
        Mechanism::RefusesBelowMinIsr => {
            let configured = strict.result.script.settings().min_insync_replicas as usize;
            let is_changed = has(strict, |it| matches!(it, EventKind::ConfigSet { .. }));
            own.acks == Acks::All && (is_changed || had_isr(strict, |size| size < configured))
        }
        Mechanism::WaitsForFollowers(ref brokers) => {
            let is_parked = has(strict, |it| matches!(it, EventKind::ProduceParked { .. }));
            let is_replica = |id| strict.result.run.scenario.all_replicas().contains(&id);
            own.acks == Acks::All
                && (is_parked || would_have_waited(strict, brokers))
                && brokers.iter().all(is_replica)
        }
        Mechanism::TooFewToAck(size) => {
            let mut sends = strict.history.sends.values();
            is_between(size) && (own.acks == Acks::All || sends.any(|it| it.1 == Acks::All))
        }
        Mechanism::TooFewToCommit(size) => is_between(size) && own.rules.hw_gated_by_min_isr,
        Mechanism::NoUncleanElection(broker) => {
            elections_of(loose, broker, Election::Unclean).any(|it| !leads_at(strict, broker, it))
        }
        Mechanism::ElectedFromElr(broker) => {
            elections_of(strict, broker, Election::FromElr).any(|it| it.before.elr.contains(broker))
        }
        Mechanism::PassedOverCrashed(broker) => {
            elections_of(loose, broker, Election::FromIsr).any(|election| {
                let earlier = loose.history.before(election.event.id).iter();
                let mut stops = earlier.filter_map(|event| match event.kind {
                    EventKind::BrokerStopped {
                        broker: id, how, ..
                    } if id == broker => Some(how),
                    _ => None,
                });
                let is_down_from_start = loose.result.run.scenario.start.is_some();
                (stops.any(|how| how != Stop::Clean) || is_down_from_start)
                    && !leads_at(strict, broker, election)
            })
        }
    }
}

fn has(side: &Side<'_>, matches: impl Fn(&EventKind) -> bool) -> bool {
    side.events().iter().any(|event| matches(&event.kind))
}

/// Whether a send would have waited for one of `brokers`, because it had a fault while in the
/// leader's ISR. An outage includes such a time, even if no send reached the leader.
fn would_have_waited(side: &Side<'_>, brokers: &BrokerSet) -> bool {
    let faults = side.result.summary.index.spans(|status| {
        let has_fault = |id| status.fault_of(id).is_some() || status.cannot_reach_leader(id);
        let mut members = brokers.iter().filter(|id| status.leader_isr.contains(*id));
        members.any(has_fault).then_some(())
    });
    let first = faults.first();
    first.is_some_and(|it| side.present.is_none_or(|now| it.start <= now.at))
}

/// Whether the ISR has had a size that `matches`.
fn had_isr(side: &Side<'_>, matches: impl Fn(usize) -> bool) -> bool {
    let earlier = changes(side).map(|change| change.before);
    let mut states = earlier.chain([side.history.partition_at(side.end())]);
    states.any(|partition| matches(partition.isr.len()))
}

fn changes<'a>(side: &'a Side<'_>) -> impl Iterator<Item = &'a Change<'a>> {
    let all = side.history.changes.iter();
    all.take_while(|change| change.event.id < side.end())
}

fn elections_of<'a>(
    side: &'a Side<'_>,
    broker: BrokerId,
    kind: Election,
) -> impl Iterator<Item = &'a Change<'a>> {
    changes(side).filter(move |it| it.election == kind && it.after.leader == Some(broker))
}

/// Whether `broker` leads in `side` at the time of the other run's `election`.
fn leads_at(side: &Side<'_>, broker: BrokerId, election: &Change<'_>) -> bool {
    let last = changes(side)
        .filter(|it| it.event.at <= election.event.at)
        .last();
    last.is_some_and(|change| change.after.leader == Some(broker))
}
