//! Evaluates the safety properties in [`Property`] on a cluster state and the run's history.

use crate::ghosts::Ghosts;
use crate::intervals::Intervals;
use highwater_core::check::{Property, PropertySet};
use highwater_core::kafka::broker::{Broker, Process};
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::context::Context;
use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::log::Log;

/// The properties that are false in this state.
pub fn violated(cluster: &Cluster, ghosts: &Ghosts) -> PropertySet {
    // A record that retention deleted is not lost, so every replica counts as holding it.
    let held: Vec<(&Broker, Intervals)> = replicas(cluster)
        .map(|broker| {
            let mut records = Intervals::of_log(&broker.log);
            records.add(&ghosts.deleted);
            (broker, records)
        })
        .collect();

    let mut broken = PropertySet::EMPTY;
    let mut require = |property: Property, holds: bool| {
        if !holds {
            broken.insert(property);
        }
    };

    require(
        Property::AckedSomewhere,
        held_by_any(&held).first_missing(&ghosts.acked).is_none(),
    );
    require(
        Property::CandidatesComplete,
        held.iter()
            .filter(|(broker, _)| is_live_candidate(cluster, broker))
            .all(|(_, records)| records.first_missing(&ghosts.acked).is_none()),
    );

    require(Property::ReadStable, !ghosts.conflict);
    require(Property::NoDupVisible, !ghosts.duplicate);
    require(Property::OneLeaderPerEpoch, !ghosts.two_leaders);
    require(Property::EpochMonotone, !ghosts.epoch_went_back);

    require(
        Property::LogsAgreeBelowHw,
        logs_agree(held.iter().map(|(broker, _)| &broker.log)),
    );
    require(
        Property::LogEpochsMonotone,
        held.iter().all(|(broker, _)| epochs_ascend(&broker.log)),
    );

    let partition = &cluster.controller.partition;
    require(
        Property::LeaderInIsr,
        partition
            .leader
            .is_none_or(|leader| partition.isr.contains(leader)),
    );

    let acting = cluster.acting_leader();
    let records = held
        .iter()
        .find(|(broker, _)| Some(broker.id) == acting.map(|b| b.id));
    require(
        Property::AckedDurable,
        records.is_none_or(|(_, records)| records.first_missing(&ghosts.acked).is_none()),
    );
    if let Some(broker) = acting {
        check_acting_leader(cluster, broker, ghosts, &mut require);
    }
    broken
}

/// Checks the properties that concern the log, HW and ISR of the acting leader: the controller's
/// chosen leader, once it is running in the current leader epoch.
fn check_acting_leader(
    cluster: &Cluster,
    broker: &Broker,
    ghosts: &Ghosts,
    require: &mut impl FnMut(Property, bool),
) {
    let Some(leader) = broker.leader() else {
        return;
    };

    let hw = broker.hw();
    let visible = ghosts.visible.leo();
    require(
        Property::VisibleSurvives,
        visible <= broker.leo() && broker.log.first_difference(&ghosts.visible).is_none(),
    );
    require(Property::NaiveHwMonotone, hw >= visible);
    require(
        Property::AppliedHwMonotone,
        hw < leader.epoch_start || hw >= visible,
    );

    let context = Context {
        settings: &cluster.settings,
        now: Millis(0),
    };
    let min = broker.effective_min_isr(&context) as usize;
    let partition = &cluster.controller.partition;
    let maximal = leader.maximal_isr(&context);
    let electable = partition.candidates();
    require(
        Property::EffIsrSuperset,
        leader.committed_isr.len() < min || electable.minus(&maximal).is_empty(),
    );
}

fn replicas(cluster: &Cluster) -> impl Iterator<Item = &Broker> {
    let replicas = &cluster.controller.partition.replicas;
    cluster
        .brokers
        .iter()
        .filter(|broker| replicas.contains(&broker.id))
}

fn held_by_any(held: &[(&Broker, Intervals)]) -> Intervals {
    let mut all = Intervals::default();
    for (_, records) in held {
        all.add(records);
    }
    all
}

/// Whether `broker` could be elected now: it is in the ISR or ELR, running, currently registered
/// and unfenced.
fn is_live_candidate(cluster: &Cluster, broker: &Broker) -> bool {
    let partition = &cluster.controller.partition;
    let member = partition.candidates().contains(broker.id);
    let registered = cluster
        .controller
        .brokers
        .get(&broker.id)
        .is_some_and(|r| !r.fenced && Some(r.epoch) == broker.epoch);
    let runs = matches!(broker.process, Process::Running | Process::ShuttingDown);
    member && registered && runs
}

fn logs_agree<'a>(logs: impl Iterator<Item = &'a Log> + Clone) -> bool {
    logs.clone().enumerate().all(|(index, log)| {
        logs.clone().skip(index + 1).all(|other| {
            let end = log.hw().min(other.hw());
            log.first_difference(other).is_none_or(|at| at >= end)
        })
    })
}

fn epochs_ascend(log: &Log) -> bool {
    log.batches()
        .windows(2)
        .all(|pair| pair[0].epoch <= pair[1].epoch)
}
