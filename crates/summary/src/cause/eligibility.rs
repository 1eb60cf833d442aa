//! Finds why a replica could not win a clean election, from the partition change that took it out
//! of the ISR or the ELR.

use highwater_core::kafka::cause::{Quantity, Value};
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::{ChangeReason, Election, Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, BrokerSet};

use crate::facts::Facts;

/// Why the controller waits for particular brokers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Candidacy {
    OnlyReplica,
    /// They were in the ISR last.
    LastInSync,
    Elr,
    IsrOrElr,
    /// The whole ELR has crashed, so the controller will fall back to this last known leader.
    LastKnownLeader(BrokerId),
    /// It waits for none. The ELR lists a removed replica, which rules out that fallback.
    StaleElr,
}

/// A replica that did not win an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Exclusion {
    pub broker: BrokerId,
    pub reason: ExclusionReason,
}

/// Why a replica did not win an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExclusionReason {
    /// It was in the ISR or the ELR, but not running.
    Down,
    /// It was running and in the ISR or the ELR, but fenced or shutting down.
    Fenced,
    /// It was available at an unclean election, but outside the ISR like the winner.
    OutsideIsr,
    /// It would have been in the ELR, but ELR was off.
    ElrOff,
    /// It would have been in the ELR, but the release has none.
    ElrUnavailable,
    /// The ISR met this effective `min.insync.replicas` without it, so records could be committed
    /// that it lacks.
    IsrMetMinimum(u64),
    /// It registered after an unclean shutdown, so it may have lost records.
    UncleanShutdown,
    /// A change of `min.insync.replicas` cleared the ELR.
    ElrCleared,
    /// It could have won, but the controller chose this other member of the ISR.
    OtherElected(BrokerId),
}

impl Exclusion {
    /// Of `brokers`, which are in neither the ISR nor the ELR after `events`, explains the one that
    /// was eligible last. Returns `None` if there is no more to say than that they are not in the
    /// ISR.
    fn of_last_eligible(
        facts: Facts<'_>,
        events: &[Event],
        brokers: &BrokerSet,
    ) -> Option<Exclusion> {
        let (broker, exit) = events.iter().rev().find_map(|event| {
            let EventKind::PartitionChanged { before, .. } = &event.kind else {
                return None;
            };
            let candidates = before.candidates();
            let broker = brokers.iter().find(|id| candidates.contains(*id))?;
            Some((broker, event))
        })?;

        // Blame the absence of ELR only if the broker would have stayed in it ever since its
        // `exit`.
        let reason = if facts.settings().elr_enabled() {
            reason_outside_elr(exit, broker)?
        } else if events[exit.id.0 as usize..]
            .iter()
            .any(|event| would_end_elr_membership(event, broker))
        {
            return None;
        } else if facts.settings().rules.elr_available {
            ExclusionReason::ElrOff
        } else {
            ExclusionReason::ElrUnavailable
        };
        Some(Exclusion { broker, reason })
    }

    /// Explains why the leaderless `cluster` elects none of the ineligible `brokers`. A reader takes
    /// the absence of ELR for a fix, so it is named only if ELR's choice has the longest log.
    pub(crate) fn during_outage(
        facts: Facts<'_>,
        events: &[Event],
        cluster: &Cluster,
        brokers: &BrokerSet,
    ) -> Option<Exclusion> {
        if facts.settings().elr_enabled() {
            return Exclusion::of_last_eligible(facts, events, brokers);
        }

        let replicas = &cluster.controller.partition.replicas;
        let choice = replicas
            .iter()
            .filter(|id| brokers.contains(**id))
            .find_map(|id| {
                Exclusion::of_last_eligible(facts, events, &[*id].into_iter().collect())
            })?;
        let leo = |id| cluster.broker(id).map(|broker| broker.log.leo());
        replicas
            .iter()
            .all(|id| leo(*id) <= leo(choice.broker))
            .then_some(choice)
    }

    /// Explains why none of `brokers` won `election`. An available broker comes first, because a
    /// setting could have let it win.
    pub(crate) fn from_election(
        facts: Facts<'_>,
        election: &Event,
        brokers: &BrokerSet,
    ) -> Option<Exclusion> {
        let EventKind::PartitionChanged {
            before,
            after,
            election: kind,
            ..
        } = &election.kind
        else {
            return None;
        };
        // The election's cause records what the controller knew about the replicas.
        let is_available = |id: BrokerId| {
            election.cause.value(Quantity::Fenced(id)) == Some(&Value::Flag(false))
                && election
                    .cause
                    .value(Quantity::InControlledShutdown(id))
                    .is_none()
        };
        let eligible = before.candidates();
        let status = facts.index.status_after_events(election.id.0);

        let is_rival = |id: &BrokerId| {
            let is_working = is_available(*id) && !status.is_away(*id);
            let stays_in_isr = before.isr.contains(*id) && after.isr.contains(*id);
            is_working && stays_in_isr && before.leader != Some(*id)
        };
        // The change that completes a reassignment can elect the broker that it adds to the ISR.
        if *kind == Election::FromIsr
            && let Some(winner) = after.leader.filter(|id| before.isr.contains(*id))
            && let Some(broker) = brokers.iter().find(is_rival)
        {
            let reason = ExclusionReason::OtherElected(winner);
            return Some(Exclusion { broker, reason });
        }

        let ineligible = brokers
            .minus(&eligible)
            .iter()
            .filter(|id| is_available(*id))
            .collect();
        let earlier = &facts.run.events[..election.id.0 as usize];
        let exclusion = Exclusion::of_last_eligible(facts, earlier, &ineligible);
        if exclusion.is_some() || *kind != Election::Unclean {
            return exclusion;
        }
        if let Some(broker) = ineligible.iter().next() {
            let reason = ExclusionReason::OutsideIsr;
            return Some(Exclusion { broker, reason });
        }

        let broker = brokers
            .iter()
            .find(|id| eligible.contains(*id) && !is_available(*id))?;
        let reason = if status.down.contains(broker) {
            ExclusionReason::Down
        } else {
            ExclusionReason::Fenced
        };
        Some(Exclusion { broker, reason })
    }
}

/// Why a partition change leaves `broker`, which is not in its ISR, out of the ELR too.
fn reason_outside_elr(change: &Event, broker: BrokerId) -> Option<ExclusionReason> {
    let EventKind::PartitionChanged { after, reason, .. } = &change.kind else {
        return None;
    };
    let min = change.cause.count(Quantity::MinIsr)?;

    if *reason == ChangeReason::ElrCleared {
        Some(ExclusionReason::ElrCleared)
    } else if after.isr.len() as u64 >= min {
        Some(ExclusionReason::IsrMetMinimum(min))
    } else if *reason
        == (ChangeReason::Registered {
            broker,
            clean: false,
        })
    {
        Some(ExclusionReason::UncleanShutdown)
    } else {
        None
    }
}

/// Whether `event` would have kept `broker` out of the ELR, had ELR been on.
fn would_end_elr_membership(event: &Event, broker: BrokerId) -> bool {
    match &event.kind {
        EventKind::PartitionChanged {
            after, election, ..
        } => {
            *election == Election::Unclean
                || !after.replicas.contains(&broker)
                || reason_outside_elr(event, broker).is_some()
        }
        EventKind::BrokerStarted {
            broker: started,
            clean,
            ..
        } => *started == broker && !clean,
        EventKind::ConfigSet { name, result, .. } => {
            *name == "min.insync.replicas" && result.is_ok()
        }
        _ => false,
    }
}
