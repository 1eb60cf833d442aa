//! Measures the followers' HW lags in the simulator's states, independently of the timeline.
//!
//! If the leader's HW moves to 1 and then to 2 before a follower learns of either, the follower has
//! one *period* of lag, but two *waits*: one for each HW.

use highwater_core::kafka::ids::{BrokerId, Millis, Offset};
use highwater_core::sim::{Run, Simulation};

use crate::Case;

pub(super) struct Lags {
    /// The periods in which a follower is not level with the leader.
    pub periods: Vec<Lag>,
    /// The periods in which a follower lacks one particular HW.
    pub waits: Vec<Lag>,
}

/// Runs a scenario, and finds its HW lags in the simulator's states.
pub(super) fn run_with_lags(case: &Case) -> (Run, Lags) {
    let mut states: Vec<HwState> = Vec::new();
    let run = case.run_watched(&mut |simulation, _| {
        states.pop_if(|last| last.at == simulation.now);
        states.push(HwState::of(simulation));
    });
    let lags = Lags {
        periods: find_lags(&states, &run),
        waits: find_waits(&states, &run),
    };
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
    pub broker: BrokerId,
    pub start: Millis,
    /// `None` if the period lasts until the end of the run.
    pub end: Option<Millis>,
    /// When the follower's HW reached the leader's, if that is how the period ended.
    pub caught_up: Option<Millis>,
}

impl Lag {
    pub fn duration(&self) -> Option<Millis> {
        Some(self.caught_up?.since(self.start))
    }
}

fn find_lags(states: &[HwState], run: &Run) -> Vec<Lag> {
    let mut lags = Vec::new();
    for broker in run.scenario.all_replicas() {
        // The start of the current lag, and the latest HW that the follower lacks.
        let mut open: Option<(Millis, Offset)> = None;
        for state in states {
            let hws = state.hws(broker);
            if let Some((_, leader)) = hws.filter(|(own, leader)| own < leader) {
                open = Some((open.map_or(state.at, |(start, _)| start), leader));
            } else if let Some((start, wanted)) = open.take() {
                let caught_up = hws.filter(|(own, _)| *own >= wanted).map(|_| state.at);
                lags.push(Lag {
                    broker,
                    start,
                    end: Some(state.at),
                    caught_up,
                });
            }
        }

        lags.extend(open.map(|(start, _)| Lag {
            broker,
            start,
            end: None,
            caught_up: None,
        }));
    }
    lags
}

fn find_waits(states: &[HwState], run: &Run) -> Vec<Lag> {
    let mut waits = Vec::new();
    for broker in run.scenario.all_replicas() {
        let lacked = |state: &HwState| {
            let (own, leader) = state.hws(broker)?;
            (own < leader).then_some(leader)
        };
        for (index, state) in states.iter().enumerate() {
            let Some(hw) = lacked(state) else { continue };
            // A new leader can return to a HW that the follower is still waiting for.
            let earlier = states[..index].iter().rev().map_while(lacked);
            if earlier.take_while(|it| *it >= hw).any(|it| it == hw) {
                continue;
            }

            let knows = |state: &&HwState| state.hws(broker).is_some_and(|(own, _)| own >= hw);
            // The wait also ends if the leader's HW falls below `hw`, or if either loses its role:
            // `None` is less than any `Some`.
            let end = states[index..]
                .iter()
                .find(|later| knows(later) || lacked(later) < Some(hw));
            waits.push(Lag {
                broker,
                start: state.at,
                end: end.map(|state| state.at),
                caught_up: end.filter(knows).map(|state| state.at),
            });
        }
    }
    waits
}
