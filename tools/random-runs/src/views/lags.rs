//! Measures the followers' HW lags in the simulator's states, independently of the timeline.

use highwater_core::kafka::ids::{BrokerId, Millis, Offset};
use highwater_core::sim::{Run, Simulation};

use crate::Case;

/// Runs a scenario, and finds its HW lags in the simulator's states.
pub(super) fn run_with_lags(case: &Case) -> (Run, Vec<Lag>) {
    let mut states: Vec<HwState> = Vec::new();
    let run = case.run_watched(&mut |simulation, _| {
        states.pop_if(|last| last.at == simulation.now);
        states.push(HwState::of(simulation));
    });
    let lags = find_lags(&states, &run);
    (run, lags)
}

/// The HWs at the end of a millisecond.
struct HwState {
    at: Millis,
    /// The HW of the elected leader, if it runs and knows that it leads.
    leader: Option<Offset>,
    followers: Vec<(BrokerId, Offset)>,
}

impl HwState {
    fn of(simulation: &Simulation) -> HwState {
        let cluster = &simulation.cluster;
        let partition = &cluster.controller.partition;
        let leader = partition.leader.and_then(|id| cluster.broker(id));
        let followers = cluster
            .brokers
            .iter()
            .filter(|b| b.is_up() && b.leader().is_none() && partition.replicas.contains(&b.id));
        HwState {
            at: simulation.now,
            leader: leader
                .filter(|b| b.is_up() && b.leader().is_some())
                .map(|b| b.hw()),
            followers: followers.map(|b| (b.id, b.hw())).collect(),
        }
    }

    /// The follower's HW and the leader's, if both run.
    fn hws(&self, broker: BrokerId) -> Option<(Offset, Offset)> {
        let (_, own) = self.followers.iter().find(|(id, _)| *id == broker)?;
        Some((*own, self.leader?))
    }
}

/// A period in which a follower's HW is below the leader's.
pub(super) struct Lag {
    pub start: Millis,
    /// `None` if the period lasts until the end of the run.
    pub end: Option<Millis>,
}

fn find_lags(states: &[HwState], run: &Run) -> Vec<Lag> {
    let mut lags = Vec::new();
    for broker in run.scenario.all_replicas() {
        let mut since = None;
        for state in states {
            if state.hws(broker).is_some_and(|(own, leader)| own < leader) {
                since.get_or_insert(state.at);
            } else if let Some(start) = since.take() {
                let end = Some(state.at);
                lags.push(Lag { start, end });
            }
        }

        let end = None;
        lags.extend(since.map(|start| Lag { start, end }));
    }
    lags
}
