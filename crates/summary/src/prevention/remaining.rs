//! Finds what is left of a lasting outage, or of a lasting wait for hidden records, after a remedy.

use highwater_core::kafka::ids::Millis;

use super::{ChangeCost, Problem, Slowdown, Traffic, main_costs};
use crate::answer::{Answer, Availability};
use crate::facts::SHORTEST_STALL;

/// A delay that a remedy only shortens. It is no side effect, because the original run was worse.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RemainingDelay {
    /// The longest outage of this traffic. It has no duration if it outlasts the run.
    Outage(Traffic, Option<Millis>),
    /// The longest time for which a record is hidden.
    Hidden(Millis),
}

/// Lists what `rerun` still has of `problem`, except for outages that the shown `costs` state.
pub(super) fn find(problem: &Problem, rerun: &Answer, costs: &[ChangeCost]) -> Vec<RemainingDelay> {
    if problem.is_outage() {
        return unstated_outages(rerun, &main_costs(costs));
    }

    let wait = rerun.reads.longest_wait.and_then(|wait| wait.duration());
    match (problem, wait) {
        (Problem::Stall { .. }, Some(time)) if time >= SHORTEST_STALL => {
            vec![RemainingDelay::Hidden(time)]
        }
        _ => Vec::new(),
    }
}

fn unstated_outages(rerun: &Answer, shown: &[&ChangeCost]) -> Vec<RemainingDelay> {
    let unstated = |traffic, service: Availability| {
        if shown.iter().any(|cost| states_outage(cost, traffic)) {
            return None;
        }
        Some(RemainingDelay::Outage(
            traffic,
            service.longest_outage?.duration(),
        ))
    };
    let outages = [
        unstated(Traffic::Writes, rerun.writes),
        unstated(Traffic::Reads, rerun.reads),
    ];

    // If both outages end, or neither does, one phrase with the longer duration covers both.
    if let [
        Some(RemainingDelay::Outage(_, writes)),
        Some(RemainingDelay::Outage(_, reads)),
    ] = outages
        && writes.is_some() == reads.is_some()
    {
        return vec![RemainingDelay::Outage(Traffic::Both, writes.max(reads))];
    }
    outages.into_iter().flatten().collect()
}

fn states_outage(cost: &ChangeCost, traffic: Traffic) -> bool {
    let ChangeCost::Slower(of, how) = *cost else {
        return false;
    };
    (of == traffic || of == Traffic::Both)
        && matches!(
            how,
            Slowdown::Endless
                | Slowdown::Unfinished
                | Slowdown::Outage { .. }
                | Slowdown::MoreOutages { .. }
        )
}
