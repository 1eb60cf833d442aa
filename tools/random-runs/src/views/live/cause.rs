//! Checks the entries of live play: that a wait or a loss has one, that its reason holds, and that it
//! knows nothing of later steps.

use std::sync::Arc;

use highwater_core::kafka::broker::Process;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::{Action, Scenario, Step, When};
use highwater_core::sim::{Instant, Simulation};
use highwater_lab::session::RunResult;
use highwater_summary::entry::EntryEffect;
use highwater_summary::results::Harm;
use highwater_summary::{LONG_WAIT, Service, ServiceState, WaitReason};

use super::sampled_times;
use crate::Case;

/// The time for the messages that are under way.
const TRANSIT: Millis = Millis(2_500);

/// Returns the number of reasons that were checked.
///
/// # Errors
///
/// Fails at the first entry that is missing, false or dependent on a later step.
pub fn check_present_causes(case: &Case) -> Result<u64, String> {
    if case.run().cut_off {
        return Ok(0);
    }

    let result = RunResult::of(case);
    let mut checked: Vec<(Service, &WaitReason)> = Vec::new();
    for now in sampled_times(&result) {
        let at = |why: String| format!("a present cause {why}, at {now}");
        check_entries(&result, now).map_err(at)?;

        for service in Service::BOTH
            .into_iter()
            .filter(|it| has_waited(&result, *it, now))
        {
            let Some(reason) = result.summary.waits.at(service, now).map(|it| &it.by) else {
                continue;
            };
            if !holds(reason, &result.run.at(Instant::end_of(now)).simulation) {
                return Err(at(format!("does not hold: {reason:?}")));
            }
            // This check needs another run.
            if !checked.contains(&(service, reason)) {
                check_without_later_steps(&result, service, reason, now).map_err(at)?;
                checked.push((service, reason));
            }
        }
    }
    Ok(checked.len() as u64)
}

fn has_waited(result: &RunResult, service: Service, now: Millis) -> bool {
    match result.history().state(service, now) {
        ServiceState::Delayed(time) | ServiceState::Stopped(time) => time >= LONG_WAIT,
        ServiceState::Running | ServiceState::AtReplacedLeader(_) => false,
    }
}

fn check_entries(result: &RunResult, now: Millis) -> Result<(), String> {
    let instant = Instant::end_of(now);
    let all = result.entries_until(instant);
    if all.entries.iter().any(|entry| entry.at > now) {
        return Err("lies in the future".to_owned());
    }

    let counts = all.effects().filter_map(|effect| match effect {
        EntryEffect::Lost(loss) => Some(loss.count()),
        _ => None,
    });
    let harms = result.results(Some(instant)).harms;
    if counts.sum::<u64>() != harms.count(Harm::Lost) + harms.count(Harm::MarkerLost) {
        return Err("counts other losses than the tile".to_owned());
    }

    // Queueing, transit and back-off are told only if there is no other reason.
    let incident = all.of_latest_incident();
    for service in Service::BOTH
        .into_iter()
        .filter(|it| has_waited(result, *it, now))
    {
        let period = result.summary.waits.at(service, now);
        let period = period.filter(|it| now.since(it.start) >= LONG_WAIT && !it.by.is_incidental());
        if period.is_some() && incident.phases(service).all(|it| it.period.end.is_some()) {
            return Err(format!("is missing beside {period:?}"));
        }
    }
    Ok(())
}

/// Whether the simulator's state agrees with what the line says of it.
fn holds(reason: &WaitReason, simulation: &Simulation) -> bool {
    let cluster = &simulation.cluster;
    let partition = &cluster.controller.partition;
    let is_leader = |id| partition.leader == Some(id);
    let leader = partition.leader.and_then(|id| cluster.broker(id));
    let role = leader.and_then(|broker| broker.leader());
    let is_fenced = |id| {
        cluster
            .controller
            .brokers
            .get(&id)
            .is_none_or(|it| it.fenced)
    };
    let is_leaderless = role.is_none() || partition.leader.is_some_and(is_fenced);
    let is_blocked = |a: Node, b: BrokerId| {
        let (network, b) = (&simulation.network, Node::Broker(b));
        network.is_cut(a, b) || network.is_held(a, b) || network.is_held(b, a)
    };
    let is_behind = |id: BrokerId| {
        let reported = role.and_then(|role| role.followers.get(&id)?.leo);
        reported < leader.map(|leader| leader.leo())
    };

    match *reason {
        WaitReason::LeaderAway { broker, dead } => {
            is_leader(broker) && (role.is_none() == dead || simulation.is_unresponsive(broker))
        }
        WaitReason::LeaderCutOff(broker) => {
            is_leader(broker) && is_blocked(Node::Controller, broker)
        }
        WaitReason::ClientsCutOff(broker) => {
            is_blocked(Node::Producer, broker) && is_blocked(Node::Consumer, broker)
        }
        WaitReason::NoController { .. } | WaitReason::ControllerElection => {
            !cluster.controller.running
        }
        WaitReason::NoCandidate {
            ref awaited,
            ref out_of_sync,
            ..
        } => {
            let is_up = |id| cluster.is_up(Node::Broker(id));
            is_leaderless
                && out_of_sync
                    .iter()
                    .all(|id| is_up(id) && !awaited.contains(id))
        }
        WaitReason::NoReplicaUp
        | WaitReason::UncleanTimer
        | WaitReason::NewDisk(_)
        | WaitReason::RemovedLeader(_) => is_leaderless,
        WaitReason::SmallIsr { ref missing, min } | WaitReason::HwFrozen { ref missing, min } => {
            role.is_some_and(|role| {
                let isr = &role.committed_isr;
                isr.len() < min as usize && missing.minus(isr) == *missing
            })
        }
        WaitReason::Followers { ref brokers, .. } => {
            // A follower that has every record still holds up the next one, if it cannot fetch.
            let is_stalled = |id| {
                let gate = simulation.network.gates.get(&id);
                cluster
                    .broker(id)
                    .is_none_or(|it| matches!(it.process, Process::Down | Process::Registering))
                    || simulation.is_unresponsive(id)
                    || gate.is_some_and(|gate| gate.held)
                    || partition
                        .leader
                        .is_some_and(|leader| is_blocked(Node::Broker(id), leader))
            };
            let is_idle = leader.is_some_and(|leader| leader.hw() == leader.leo());
            brokers.minus(&partition.isr).is_empty()
                && brokers
                    .iter()
                    .all(|id| is_idle || is_behind(id) || is_stalled(id))
        }
        WaitReason::RemovalNeededController(_) => !cluster.controller.running,
        WaitReason::WrongLeader { broker, .. }
        | WaitReason::ProducerAtUnresponsiveBroker(broker)
        | WaitReason::ProducerAtStaleLeader(broker)
        | WaitReason::ConsumerAtStaleLeader(broker) => !is_leader(broker),
        WaitReason::Unreachable(broker) => is_leader(broker) && is_blocked(Node::Producer, broker),
        WaitReason::ConsumerCutOff(broker) => {
            is_leader(broker) && is_blocked(Node::Consumer, broker)
        }
        // `findings` checks the other reasons.
        _ => true,
    }
}

fn check_without_later_steps(
    result: &RunResult,
    service: Service,
    reason: &WaitReason,
    now: Millis,
) -> Result<(), String> {
    let alone = rerun(result, now);
    let Some(period) = alone.summary.waits.at(service, now) else {
        return Ok(());
    };
    if period.by != *reason {
        // In a run with any `acks=all` send, only those sends decide what an outage of writes is.
        let uses_acks_all = |of: &RunResult| {
            let calls = &of.run.last().cluster().producer.calls;
            calls.iter().any(|call| call.acks == Acks::All)
        };
        let is_judged_alike = result.run.scenario.settings.acks == Acks::All
            || uses_acks_all(result) == uses_acks_all(&alone);
        // Whether a stall without sends counts as an outage depends on when it ends.
        let has_outage = |of: &RunResult| {
            let mut outages = of.summary.outages.writes.iter();
            outages.any(|outage| outage.period.contains(now))
        };
        // The reads of a record that is not appended yet have the reason of the writes.
        let writes = result.summary.waits.at(Service::Writes, now);
        let is_idle_stall = matches!(reason, WaitReason::Followers { .. })
            && writes.is_some_and(|it| it.by == *reason)
            && has_outage(result)
            && !has_outage(&alone);
        if !is_judged_alike
            || is_idle_stall
            || (service == Service::Reads && later_steps_change_what_waits([result, &alone], now))
        {
            return Ok(());
        }
        return Err(format!(
            "depends on later steps: {reason:?}, not {:?}",
            period.by
        ));
    }
    Ok(())
}

/// Whether a record that was sent by `now` is dropped in only one of the runs, or the consumer is
/// redirected later. The oldest waiting record can then differ.
fn later_steps_change_what_waits([a, b]: [&RunResult; 2], now: Millis) -> bool {
    let is_redirected = [a, b].into_iter().any(|result| {
        let mut later = result.run.events.iter().filter(|event| event.at > now);
        later.any(|event| matches!(event.kind, EventKind::ConsumerSentTo { .. }))
    });
    let dropped = |result: &RunResult, record| {
        let write = result.impact.record(record);
        write
            .and_then(|write| write.discarded_at())
            .filter(|at| *at <= now)
    };
    let mut sent = a.verdict.records.iter().filter(|it| it.sent.at <= now);
    is_redirected || sent.any(|it| dropped(a, it.record) != dropped(b, it.record))
}

/// Runs the steps that had begun by `now`.
fn rerun(result: &RunResult, now: Millis) -> Arc<RunResult> {
    let run = &result.run;
    let mut steps = run.steps.iter();
    let begun = steps.position(|step| step.began.is_none_or(|began| began > now));
    let mut scenario: Scenario = run.scenario.clone();
    scenario.steps.truncate(begun.unwrap_or(run.steps.len()));

    scenario.steps.push(Step {
        when: When::At(now.plus(TRANSIT)),
        action: Action::Check,
    });
    RunResult::of(&scenario)
}
