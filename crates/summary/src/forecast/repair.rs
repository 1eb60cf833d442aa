//! Lists the steps that undo the faults which remain when a run ends.

use std::cmp::Reverse;

use highwater_core::kafka::broker::Broker;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::scenario::{Action, ElectionKind};
use highwater_core::sim::Run;

use crate::index::{Fault, FaultKind, RunIndex};

/// One thing that an operator does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RepairStep {
    StartController,
    Restart(BrokerId),
    /// Ends a fault that left the broker's process alive. A link gets the usual `latency` again.
    Undo {
        broker: BrokerId,
        fault: FaultKind,
        latency: Millis,
    },
    ElectUnclean,
}

/// The lists of steps to try, the last first: all repairs in two orders, and those after an unclean
/// election.
pub(super) fn candidates(run: &Run, index: &RunIndex) -> Vec<Vec<RepairStep>> {
    let status = index.last();
    // The controller's return completes a waiting shutdown, and a race decides who can then lead.
    if status.controller_down && !status.stopping.is_empty() {
        return Vec::new();
    }

    let latency = run.scenario.settings.link_latency;
    let steps_of = |broker: BrokerId| {
        let lasting = index.faults.iter().filter(|it| it.end.is_none());
        let undo = lasting.filter_map(move |it| match it.by {
            Fault::Broker(id, fault) if id == broker && !fault.ends_process() => {
                Some(RepairStep::Undo {
                    broker,
                    fault,
                    latency,
                })
            }
            _ => None,
        });
        undo.chain(
            status
                .down
                .contains(broker)
                .then_some(RepairStep::Restart(broker)),
        )
    };

    // Steps are omitted from the last to the first. The controller is last, because a restarted
    // broker may be one of its voters.
    let controller = status
        .controller_down
        .then_some(RepairStep::StartController);
    let mut brokers = run.scenario.settings.brokers.clone();
    // The first broker back may be elected, so the longest log comes first.
    if status.partition.leader.is_none() {
        let cluster = run.last().cluster();
        brokers.sort_by_key(|id| Reverse(cluster.broker(*id).map(Broker::leo)));
    }
    let brokers = brokers.into_iter();
    let forward: Vec<_> = brokers
        .clone()
        .flat_map(steps_of)
        .chain(controller)
        .collect();
    let backward: Vec<_> = brokers.rev().flat_map(steps_of).chain(controller).collect();

    let mut all = Vec::new();
    if status.partition.leader.is_none() {
        all.push([&[RepairStep::ElectUnclean], &forward[..]].concat());
    }
    all.extend([backward, forward]);
    all.dedup();
    all.retain(|steps| !steps.is_empty());
    all
}

impl RepairStep {
    /// The script's steps for this repair.
    pub fn actions(self) -> Vec<Action> {
        match self {
            RepairStep::StartController => vec![Action::StartController],
            RepairStep::ElectUnclean => vec![Action::Elect(ElectionKind::Unclean)],
            RepairStep::Restart(broker) => vec![restart(broker)],
            RepairStep::Undo {
                broker,
                fault,
                latency,
            } => undo(broker, fault, latency),
        }
    }
}

fn restart(broker: BrokerId) -> Action {
    Action::Start {
        broker,
        clean: None,
        wait: false,
    }
}

fn undo(broker: BrokerId, fault: FaultKind, latency: Millis) -> Vec<Action> {
    let own = Node::Broker(broker);
    let both_ways = |peer| [(own, peer), (peer, own)].into_iter();
    let action = match fault {
        FaultKind::Crash | FaultKind::PowerLoss | FaultKind::DiskLoss | FaultKind::Shutdown => {
            restart(broker)
        }
        FaultKind::Freeze => Action::Thaw(broker),
        FaultKind::Blackhole | FaultKind::Isolation => Action::Heal(broker),
        FaultKind::Fencing => Action::Unfence(broker),
        FaultKind::Stall => Action::ResumeFetch(broker),
        FaultKind::SlowFetch => Action::SlowFetch {
            broker,
            delay: Millis(0),
        },
        FaultKind::Cut(peer) => Action::HealLink(own, peer),
        FaultKind::HeldLink(peer) => {
            let release = |(from, to)| Action::Release {
                from,
                to,
                count: None,
            };
            return both_ways(peer).map(release).collect();
        }
        FaultKind::SlowLink(peer) => {
            let reset = |(from, to)| Action::Slow { from, to, latency };
            return both_ways(peer).map(reset).collect();
        }
    };
    vec![action]
}
