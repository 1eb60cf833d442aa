//! Sums up the delays that a change of settings costs under traffic, in the terms of the tiles.

use super::ranking::delay_weight;
use super::{ChangeCost, Slowdown, Traffic};
use crate::answer::Answer;
use crate::outages::Service;
use crate::trial::grows;

/// The [`ChangeCost::SlowerUnderTraffic`] for `costs`, if the runs have traffic and the costs
/// include a delay that ends.
pub(super) fn summarize(
    costs: &[ChangeCost],
    [original, rerun]: [&Answer; 2],
) -> Option<ChangeCost> {
    if !rerun.has_traffic {
        return None;
    }
    let delays_of = |wanted: Traffic| {
        let ended = costs.iter().filter(|cost| delay_weight(cost).is_some());
        ended.filter_map(move |cost| match *cost {
            ChangeCost::Slower(traffic, how) if [wanted, Traffic::Both].contains(&traffic) => {
                Some(how)
            }
            _ => None,
        })
    };

    let tile = rerun.client_delay(Service::Writes);
    let tile_gives_wait = tile.is_some_and(|delay| delay.is_wait());
    let quoted = delays_of(Traffic::Writes).find(|how| match how {
        Slowdown::Late(_) => tile_gives_wait,
        Slowdown::Outage { .. } | Slowdown::MoreOutages { .. } => !tile_gives_wait,
        _ => false,
    });
    let [slows_writes, slows_reads] =
        [Traffic::Writes, Traffic::Reads].map(|it| delays_of(it).next().is_some());

    // Beside a cost to writes, reads are mentioned only if their tile shows it.
    let reads_wait_longer = if slows_writes {
        !rerun.outlasts_run(Service::Reads) && grows(original.read_delay(), rerun.read_delay())
    } else {
        slows_reads
    };
    let others = Traffic::of(slows_writes && quoted.is_none(), reads_wait_longer);

    (quoted.is_some() || others.is_some()).then_some(ChangeCost::SlowerUnderTraffic {
        writes: quoted,
        others,
    })
}
