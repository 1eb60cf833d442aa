//! Checks the line under the live tiles: that it is there, that it holds, that it knows nothing of
//! later steps, and that the timer or repair which it names ends its cause.

use std::sync::Arc;

use highwater_core::kafka::broker::{Broker, Process};
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::{Action, Scenario, Step, When};
use highwater_core::sim::{Instant, Simulation};
use highwater_i18n::Text;
use highwater_lab::session::RunResult;
use highwater_lab::session::present::{Ending, Present, PresentCause};
use highwater_summary::prevention::Traffic;
use highwater_summary::{LONG_WAIT, Part, Service, ServiceState, Severity, WaitReason};

use super::faults::check_harmless_faults;
use super::sampled_times;
use crate::Case;

/// The time for the messages that follow a timer.
const TRANSIT: Millis = Millis(2_500);
/// The time for a repaired broker to outlive its old session, register and catch up.
const RECOVERY: Millis = Millis(40_000);

/// Returns the number of causes and harmless faults that were checked.
///
/// # Errors
///
/// Fails at the first line that is missing, false or dependent on a later step.
pub fn check_present_causes(case: &Case) -> Result<u64, String> {
    if case.run().cut_off {
        return Ok(0);
    }

    let result = RunResult::of(case);
    let mut checked: Vec<PresentCause> = Vec::new();
    let mut harmless = 0;
    for now in sampled_times(&result) {
        let causes = PresentCause::all(&result, now);
        let at = |why: String| format!("a present cause {why}, at {now}");
        check_presence(&result, &causes, now).map_err(at)?;
        harmless += u64::from(check_harmless_faults(&result, now).map_err(at)?);

        let state = result.run.at(Instant::end_of(now));
        for cause in causes {
            if !holds(&cause.reason, &state.simulation) {
                return Err(at(format!("does not hold: {cause:?}")));
            }
            // The other checks need further runs.
            if !checked.contains(&cause) {
                check_without_later_steps(&result, &cause, &state.simulation, now).map_err(at)?;
                checked.push(cause);
            }
        }
    }
    Ok(checked.len() as u64 + harmless)
}

fn check_presence(result: &RunResult, causes: &[PresentCause], now: Millis) -> Result<(), String> {
    let text = Text::english();
    let present = Present::new(&text, result, Instant::end_of(now));
    for (part, service, other) in [
        (Part::Writes, Service::Writes, Traffic::Reads),
        (Part::Reads, Service::Reads, Traffic::Writes),
    ] {
        let tile = present.tile(part);
        let has_waited = match result.history().state(service, now) {
            ServiceState::Delayed(time) | ServiceState::Stopped(time) => time >= LONG_WAIT,
            ServiceState::Running | ServiceState::AtReplacedLeader(_) => false,
        };
        if has_waited && causes.iter().all(|cause| cause.traffic == other) {
            return Err(format!("is missing beside {tile:?}"));
        }
    }

    let data = present.tile(Part::Data);
    if data.severity == Severity::Loss && present.describe_losses(1).is_empty() {
        return Err(format!("is missing beside {data:?}"));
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
        // The other reasons have the final answer's words, which `findings` checks.
        _ => true,
    }
}

fn check_without_later_steps(
    result: &RunResult,
    cause: &PresentCause,
    simulation: &Simulation,
    now: Millis,
) -> Result<(), String> {
    let service = match cause.traffic {
        Traffic::Reads => Service::Reads,
        Traffic::Writes | Traffic::Both => Service::Writes,
    };
    let limit = match &cause.ending {
        Some(Ending::Session(timer) | Ending::LagLimit(timer) | Ending::Timer(timer)) => {
            let check = timer.checked_every.unwrap_or_default();
            // The consumer acts on a timer only once its current fetch has been answered.
            let poll = match service {
                Service::Reads => result.run.scenario.settings.consumer_fetch_wait_max,
                Service::Writes => Millis(0),
            };
            Some(now.plus(timer.value).plus(check).plus(poll).plus(TRANSIT))
        }
        Some(Ending::Return { .. }) | None => None,
    };

    let alone = rerun(result, now, &[&[]], limit.unwrap_or(now).since(now));
    let Some(period) = alone.summary.waits.at(service, now) else {
        return Ok(());
    };
    if period.by != cause.reason {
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
        let is_idle_stall = matches!(cause.reason, WaitReason::Followers { .. })
            && service == Service::Writes
            && has_outage(result)
            && !has_outage(&alone);
        if !is_judged_alike
            || is_idle_stall
            || (service == Service::Reads && later_steps_change_what_waits([result, &alone], now))
        {
            return Ok(());
        }
        return Err(format!(
            "depends on later steps: {cause:?}, not {:?}",
            period.by
        ));
    }
    if limit.is_some_and(|limit| period.end.is_none_or(|end| end > limit)) && !alone.run.cut_off {
        return Err(format!("outlasts its timer: {cause:?}"));
    }

    if let Some(Ending::Return { brokers, needed }) = &cause.ending {
        // Any choice must do, so take the one that the controller and the leader prefer least.
        let chosen: BrokerSet = brokers.iter().skip(brokers.len() - needed).collect();
        let steps: Vec<Action> = chosen
            .iter()
            .flat_map(|id| repairs(simulation, id))
            .collect();
        // A broker that is shutting down can be started only in a later round. A running follower
        // is restarted too, because the line does not say what makes it catch up.
        let cluster = &simulation.cluster;
        let follows = |id: &BrokerId| {
            cluster
                .broker(*id)
                .and_then(Broker::follower)
                .is_some_and(|it| it.leader.is_some())
        };
        let kills: Vec<Action> = chosen.iter().filter(follows).map(Action::Kill).collect();
        let repaired = rerun(result, now, &[&steps, &kills, &steps], RECOVERY);
        let remains = repaired.summary.waits.at(service, repaired.run.end);
        if remains.is_some_and(|period| period.start <= now) && !repaired.run.cut_off {
            return Err(format!("outlasts its repair: {cause:?}"));
        }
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

/// Runs the steps that had begun by `now`, then each of `rounds`, with `time` after each.
pub(super) fn rerun(
    result: &RunResult,
    now: Millis,
    rounds: &[&[Action]],
    time: Millis,
) -> Arc<RunResult> {
    let run = &result.run;
    let mut steps = run.steps.iter();
    let begun = steps.position(|step| step.began.is_none_or(|began| began > now));
    let mut scenario: Scenario = run.scenario.clone();
    scenario.steps.truncate(begun.unwrap_or(run.steps.len()));

    let mut add = |when, action| scenario.steps.push(Step { when, action });
    add(When::At(now.plus(Millis(1))), Action::Check);
    for round in rounds {
        for action in *round {
            add(When::After(Millis(0)), action.clone());
        }
        add(When::After(time.plus(TRANSIT)), Action::Check);
    }
    RunResult::of(&scenario)
}

/// The steps that undo every fault of `broker`.
fn repairs(simulation: &Simulation, broker: BrokerId) -> Vec<Action> {
    let cluster = &simulation.cluster;
    let mut actions = vec![
        Action::Thaw(broker),
        Action::Heal(broker),
        Action::DeliverMetadata {
            broker,
            count: None,
        },
    ];
    let peers = cluster.brokers.iter().map(|peer| Node::Broker(peer.id));
    let own = Node::Broker(broker);
    for peer in peers.chain([Node::Controller]).filter(|peer| *peer != own) {
        for (from, to) in [(own, peer), (peer, own)] {
            let latency = cluster.settings.link_latency;
            let count = None;
            actions.push(Action::Slow { from, to, latency });
            actions.push(Action::Release { from, to, count });
        }
    }

    actions.extend([
        Action::Start {
            broker,
            clean: None,
            wait: false,
        },
        Action::Unfence(broker),
        Action::ResumeFetch(broker),
        Action::SlowFetch {
            broker,
            delay: Millis(0),
        },
        Action::LimitFetch {
            broker,
            records: None,
        },
    ]);
    actions
}
