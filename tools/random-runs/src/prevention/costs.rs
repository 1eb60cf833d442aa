//! Checks that a remedy states what it makes worse. The outages and waits are measured here, from the two runs.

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
    /// The length of each outage that ended.
    outages: Vec<u64>,
    is_stopped_at_end: bool,
    is_endless: bool,
    has_outage_ahead: bool,
    longest_wait: u64,
    is_wait_unbatched: bool,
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
            outages: outages.iter().filter_map(length).collect(),
            is_stopped_at_end: outages.iter().any(|outage| outage.period.end.is_none()),
            is_endless: outages.iter().any(|outage| outage.endless),
            has_outage_ahead: waits.has_outage_ahead(),
            longest_wait: waits.longest_wait.map_or(Millis(0), Period::length).0,
            is_wait_unbatched: waits.is_wait_unbatched,
        }
    }

    fn longest(&self) -> u64 {
        self.outages.iter().copied().max().unwrap_or(0)
    }

    fn total(&self) -> u64 {
        self.outages.iter().sum()
    }

    fn count(&self) -> usize {
        let long = self.outages.iter().filter(|length| **length >= 1_000);
        long.count() + usize::from(self.is_stopped_at_end)
    }
}

/// Checks that a service that is worse in any way has exactly one clause, and that this is true and the worst.
fn find_unstated_delay([old, new]: &[Service; 2], stated: &[Slowdown]) -> Option<&'static str> {
    use Slowdown::*;
    let is_worse = |old: u64, new: u64| new.saturating_sub(old) > (new / 10).max(1_000);
    // A phrase for both writes and reads has the time of the writes, and that of the reads may differ a little.
    let is_about = |said: Millis, time: u64| said.0.abs_diff(time) <= said.0.max(time) / 10;
    let (is_true, said) = match *stated {
        [] => (true, 0),
        [Endless] => (new.is_endless, u64::MAX),
        [EndlessAfterRun] => (new.has_outage_ahead, u64::MAX),
        [Unfinished] => (new.is_stopped_at_end, u64::MAX),
        [Outage { before, after }] => (
            is_about(before, old.longest()) && is_about(after, new.longest()),
            after.0,
        ),
        [
            MoreOutages {
                count,
                longest,
                total,
            },
        ] => (
            count == new.count() && longest.is_none_or(|time| is_about(time, new.longest())),
            total.0,
        ),
        [Total(total)] => (new.total() > old.total(), total.0),
        [Late(wait)] => (
            is_about(wait, new.longest_wait) && !new.is_wait_unbatched,
            wait.0,
        ),
        [Unbatched(wait) | UnbatchedExpiry(wait)] => (new.longest_wait > old.longest_wait, wait.0),
        _ => return Some("only one clause"),
    };
    let covers = |time: u64| said >= time - time / 5;
    // An outage that now ends has become shorter, however long it is.
    let now_ends = old.is_stopped_at_end && !new.is_stopped_at_end;
    let checks = [
        ("the measured delay", true, is_true),
        (
            "the endless outage",
            new.is_endless && !old.is_endless,
            stated == [Endless],
        ),
        (
            "the unfinished outage",
            new.is_stopped_at_end && !old.is_stopped_at_end,
            said == u64::MAX,
        ),
        (
            "the number of outages",
            new.count() > old.count().max(1),
            covers(new.total()),
        ),
        (
            "the total of the outages",
            !now_ends && is_worse(old.total(), new.total()),
            covers(new.longest()),
        ),
        (
            "the longest outage",
            !now_ends && !new.is_stopped_at_end && is_worse(old.longest(), new.longest()),
            covers(new.longest()),
        ),
        (
            "the longest wait",
            new.longest_wait < u64::MAX && is_worse(old.longest_wait, new.longest_wait),
            covers(new.longest_wait) || (new.is_wait_unbatched && said > 0),
        ),
    ];
    let unstated = checks
        .into_iter()
        .find(|(_, is_worse, is_stated)| *is_worse && !is_stated);
    unstated.map(|(what, ..)| what)
}
