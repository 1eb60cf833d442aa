//! Checks that a remedy states whatever it makes worse. The stops and waits are measured here, from the two runs.

use highwater_core::kafka::ids::Millis;
use highwater_summary::ServiceOutage;
use highwater_summary::answer::Period;
use highwater_summary::prevention::{ChangeCost, Slowdown, Traffic};

use crate::SummarizedRun;

/// Describes something that is worse in the second run and is not among `costs`.
pub fn find_unstated(runs: [&SummarizedRun; 2], costs: &[ChangeCost]) -> Option<String> {
    let [old_brokers, new_brokers] = runs.map(|it| it.run.scenario.settings.brokers.len());
    if new_brokers > old_brokers
        && !costs.contains(&ChangeCost::MoreBrokers(new_brokers - old_brokers))
    {
        return Some("its new brokers".to_owned());
    }
    let lost = runs[1]
        .verdict
        .records
        .iter()
        .filter(|it| it.lost.is_some());
    let lost = Vec::from_iter(lost.map(|it| it.record));
    if !lost.is_empty() && !costs.contains(&ChangeCost::LostUnacknowledged(lost)) {
        return Some("its remaining loss".to_owned());
    }
    [Traffic::Writes, Traffic::Reads]
        .into_iter()
        .find_map(|traffic| {
            let stated = costs.iter().filter_map(|cost| match *cost {
                ChangeCost::Slower(of, how) if of == traffic || of == Traffic::Both => Some(how),
                _ => None,
            });
            let measured = runs.map(|run| Service::measure(run, traffic));
            let missing = find_unstated_delay(&measured, &Vec::from_iter(stated))?;
            Some(format!("{missing} of {traffic:?}, {measured:?}"))
        })
}

/// Writes or reads in one run, with times in milliseconds.
#[derive(Debug)]
struct Service {
    /// The length of each stop that ended.
    stops: Vec<u64>,
    is_stopped_at_end: bool,
    is_endless: bool,
    longest_wait: u64,
}

impl Service {
    fn measure(run: &SummarizedRun, traffic: Traffic) -> Service {
        let summary = &run.summary;
        let (outages, waits) = match traffic {
            Traffic::Writes => (&summary.outages.writes, summary.answer.writes),
            _ => (&summary.outages.reads, summary.answer.reads),
        };
        let length = |outage: &ServiceOutage| Some(outage.period.end?.0 - outage.period.start.0);
        Service {
            stops: outages.iter().filter_map(length).collect(),
            is_stopped_at_end: outages.iter().any(|outage| outage.period.end.is_none()),
            is_endless: outages.iter().any(|outage| outage.endless),
            longest_wait: waits.longest_wait.map_or(Millis(0), Period::length).0,
        }
    }

    fn longest(&self) -> u64 {
        self.stops.iter().copied().max().unwrap_or(0)
    }

    fn total(&self) -> u64 {
        self.stops.iter().sum()
    }

    fn count(&self) -> usize {
        let long = self.stops.iter().filter(|length| **length >= 1_000);
        long.count() + usize::from(self.is_stopped_at_end)
    }
}

fn find_unstated_delay([old, new]: &[Service; 2], stated: &[Slowdown]) -> Option<&'static str> {
    use Slowdown::*;
    let is_worse = |old: u64, new: u64| new.saturating_sub(old) > (old / 10).max(1_000);
    // A phrase for both writes and reads has the time of the writes, and that of the reads may be a little longer.
    let states = |time: u64| {
        stated.iter().any(|how| match *how {
            Outage { after: said, .. }
            | Total { after: said, .. }
            | MoreOutages {
                total: Some(said), ..
            }
            | EarlierOutages(said)
            | Late(said) => said.0 >= time - time / 5,
            _ => false,
        })
    };
    let states_lasting_stop = stated.contains(&Endless) || stated.contains(&Unfinished);
    let states_count = stated.iter().any(|how| match how {
        MoreOutages { count, .. } => *count == new.count(),
        _ => new.is_stopped_at_end,
    });
    // A stop that now ends has become shorter, however long it is.
    let now_ends = old.is_stopped_at_end && !new.is_stopped_at_end;
    let checks = [
        (
            "the endless stop",
            new.is_endless && !old.is_endless,
            stated.contains(&Endless),
        ),
        (
            "the unfinished stop",
            new.is_stopped_at_end && !old.is_stopped_at_end,
            states_lasting_stop,
        ),
        (
            "the number of stops",
            new.count() > old.count().max(1),
            states_count,
        ),
        (
            "the total of the stops",
            !now_ends && is_worse(old.total(), new.total()),
            states(new.total()),
        ),
        (
            "the longest stop",
            !now_ends && !new.is_stopped_at_end && is_worse(old.longest(), new.longest()),
            states(new.longest()),
        ),
        (
            "the longest wait",
            new.longest_wait < u64::MAX && is_worse(old.longest_wait, new.longest_wait),
            states(new.longest_wait) || states_lasting_stop,
        ),
    ];
    let unstated = checks
        .into_iter()
        .find(|(_, is_worse, is_stated)| *is_worse && !is_stated);
    unstated.map(|(what, ..)| what)
}
