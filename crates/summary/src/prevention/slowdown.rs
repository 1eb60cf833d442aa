//! Compares the outages and waits of two runs.

use highwater_core::kafka::ids::Millis;

use crate::answer::{Answer, Availability, ReadsAtEnd};
use crate::facts::{LONG_WAIT, SHORTEST_STALL};
use crate::interval::FOREVER;
use crate::outages::{Service, ServiceOutage};
use crate::trial::{AnalyzedRun, RelativeOutcome, grows};

/// The requests that a [`Slowdown`] affects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Traffic {
    Writes,
    Reads,
    Both,
}

impl From<Service> for Traffic {
    fn from(service: Service) -> Traffic {
        match service {
            Service::Writes => Traffic::Writes,
            Service::Reads => Traffic::Reads,
        }
    }
}

impl Traffic {
    pub fn of(writes: bool, reads: bool) -> Option<Traffic> {
        match (writes, reads) {
            (true, true) => Some(Traffic::Both),
            (true, false) => Some(Traffic::Writes),
            (false, true) => Some(Traffic::Reads),
            (false, false) => None,
        }
    }
}

/// A way in which a change of settings delays writes or reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slowdown {
    /// Writes or reads stay unavailable until an operator acts.
    Endless,
    /// Like `Endless`, but the outage begins after the run, when the clients refresh their
    /// metadata.
    EndlessAfterRun,
    /// Writes or reads are unavailable when the run ends, but a timer would end the outage later.
    Unfinished,
    /// The longest outage grows. `before` is zero if there was none.
    Outage { before: Millis, after: Millis },
    /// There are `count` outages of a second or more, and either their number or several of them
    /// grow. There is no `longest` if the last one outlasts the run.
    MoreOutages {
        count: usize,
        longest: Option<Millis>,
        total: Millis,
    },
    /// The outages that end grow to this total, which neither their number nor the longest explains.
    Total(Millis),
    /// The longest wait of a record, for its ack or for the consumer, grows to this duration.
    Late(Millis),
    /// Like `Late`, but a producer that batches would wait less, so the duration must not be
    /// quoted.
    Unbatched(Millis),
    /// Like `Unbatched`, and the queue grows until sends expire in it.
    UnbatchedExpiry(Millis),
}

impl Slowdown {
    /// The time by which remedies are ordered. An outage that outlasts the run counts as the
    /// longest.
    pub(super) fn length(self) -> Millis {
        use Slowdown::*;
        match self {
            Endless | EndlessAfterRun | Unfinished => FOREVER,
            Outage { after: time, .. }
            | MoreOutages { total: time, .. }
            | Total(time)
            | Late(time)
            | Unbatched(time)
            | UnbatchedExpiry(time) => time,
        }
    }

    /// Whether two slowdowns are so similar that one phrase can describe both.
    fn is_similar_to(self, other: Slowdown) -> bool {
        use Slowdown::*;
        let is_same = |a, b| RelativeOutcome::compare_durations(a, b) == RelativeOutcome::Same;
        let have_same_details = match (self, other) {
            (Late(_), Late(_)) | (Total(_), Total(_)) => true,
            (Outage { before: a, .. }, Outage { before: b, .. }) => is_same(a, b),
            (
                MoreOutages {
                    count, longest: a, ..
                },
                MoreOutages {
                    count: n,
                    longest: b,
                    ..
                },
            ) => count == n && is_same(a.unwrap_or(FOREVER), b.unwrap_or(FOREVER)),
            _ => self == other,
        };
        have_same_details && is_same(self.length(), other.length())
    }
}

/// Finds the ways in which writes and reads are slower in the second run.
pub(super) fn slowdowns(runs: [AnalyzedRun<'_>; 2]) -> Vec<(Traffic, Slowdown)> {
    let [_, rerun] = runs;
    let timeout = rerun.script.settings().delivery_timeout;
    let expiry = (rerun.answer().failed > 0).then_some(timeout);
    let writes = runs.map(|run| Outages::new(&run.summary.outages.writes, run.answer().writes));
    let reads = runs.map(|run| Outages::new(&run.summary.outages.reads, run.answer().reads));

    let mut all: Vec<_> = compare(&writes, expiry)
        .map(|how| (Traffic::Writes, how))
        .collect();
    let is_frozen = has_frozen_hw(rerun.answer());
    for how in compare(&reads, None) {
        if is_frozen && how == Slowdown::Unfinished {
            continue;
        }
        match all.iter_mut().find(|(_, other)| other.is_similar_to(how)) {
            Some((traffic, _)) => *traffic = Traffic::Both,
            None => all.push((Traffic::Reads, how)),
        }
    }
    all
}

/// The outages that outlast a run, or begin after it.
pub(super) fn lasting_outages(answer: &Answer) -> impl Iterator<Item = (Traffic, Slowdown)> {
    let find = |how, applies: fn(Availability) -> bool| {
        Some((
            Traffic::of(applies(answer.writes), applies(answer.reads))?,
            how,
        ))
    };
    let is_unfinished = |it: Availability| it.has_ongoing_outage() && !it.endless;
    let unfinished = Traffic::of(
        is_unfinished(answer.writes),
        is_unfinished(answer.reads) && !has_frozen_hw(answer),
    );
    let outages = [
        find(Slowdown::Endless, |it| it.endless),
        find(Slowdown::EndlessAfterRun, Availability::has_outage_ahead),
        unfinished.map(|traffic| (traffic, Slowdown::Unfinished)),
    ];
    outages.into_iter().flatten()
}

/// If so, that is stated in place of an outage of reads.
fn has_frozen_hw(answer: &Answer) -> bool {
    matches!(answer.reads_at_end(), Some(ReadsAtEnd::FrozenHw(_)))
}

/// The outages of either writes or reads in one run.
struct Outages<'a> {
    /// The longest of the outages that ended.
    longest: Millis,
    /// The total length of the outages that ended.
    total: Millis,
    ongoing: Option<&'a ServiceOutage>,
    availability: Availability,
}

impl Outages<'_> {
    fn new(outages: &[ServiceOutage], availability: Availability) -> Outages<'_> {
        let ended = outages.iter().filter_map(|outage| outage.period.duration());
        Outages {
            longest: ended.clone().max().unwrap_or_default(),
            total: ended.fold(Millis(0), Millis::plus),
            ongoing: outages.iter().find(|outage| outage.period.end.is_none()),
            availability,
        }
    }
}

/// Compares the outages, and the longest wait if the outages do not account for it. `expiry` is the
/// delivery timeout, if sends fail.
fn compare(runs: &[Outages<'_>; 2], expiry: Option<Millis>) -> impl Iterator<Item = Slowdown> {
    let outages = compare_outages(runs);
    let explained = outages.map_or(Millis(0), Slowdown::length);
    let wait = compare_waits(runs, expiry).filter(|wait| grows(explained, wait.length()));

    // Outages that are too short to be counted can still add up.
    let [old, new] = runs;
    let needs_total = matches!(outages, Some(Slowdown::Outage { .. }))
        && shorter_outages_grow(old, new)
        && new.total.since(old.total) >= LONG_WAIT;
    let total = needs_total.then_some(Slowdown::Total(new.total));
    outages.into_iter().chain(total).chain(wait)
}

/// Whether the total has grown by more than the longest outage accounts for.
fn shorter_outages_grow(old: &Outages<'_>, new: &Outages<'_>) -> bool {
    grows(old.total.plus(new.longest.since(old.longest)), new.total)
}

fn compare_outages([old, new]: &[Outages<'_>; 2]) -> Option<Slowdown> {
    if new.availability.has_outage_ahead() && !old.availability.needs_repair() {
        return Some(Slowdown::EndlessAfterRun);
    }
    // Of two outages without an end, the one that starts earlier is worse. One that is no longer
    // endless is stated too, because the rerun still ends in it.
    if let Some(last) = new.ongoing
        && old.ongoing.is_none_or(|old| {
            last.endless != old.endless || grows(last.period.start, old.period.start)
        })
    {
        return Some(if last.endless {
            Slowdown::Endless
        } else {
            Slowdown::Unfinished
        });
    }

    let count = new.availability.count;
    let have_ended = new.ongoing.is_none();
    let several = Slowdown::MoreOutages {
        count,
        longest: have_ended.then_some(new.longest),
        total: new.total,
    };
    if count > old.availability.count.max(1) {
        return Some(several);
    }
    // An outage that ends is shorter than one that outlasts the run.
    if have_ended && old.ongoing.is_some() {
        return None;
    }
    if !have_ended || !grows(old.longest, new.longest) {
        return grows(old.total, new.total).then_some(Slowdown::Total(new.total));
    }

    if shorter_outages_grow(old, new) && count > 1 {
        return Some(several);
    }
    Some(Slowdown::Outage {
        before: old.longest,
        after: new.longest,
    })
}

fn compare_waits([old, new]: &[Outages<'_>; 2], expiry: Option<Millis>) -> Option<Slowdown> {
    // A run without any such wait, as with `acks=0`, gives nothing to compare with.
    let before = old.availability.longest_wait?.length();
    let wait = new.availability.longest_wait?.duration()?;
    if wait < SHORTEST_STALL || !grows(before, wait) {
        return None;
    }

    if !new.availability.is_wait_unbatched {
        Some(Slowdown::Late(wait))
    } else if expiry.is_some_and(|timeout| !grows(wait, timeout)) {
        Some(Slowdown::UnbatchedExpiry(wait))
    } else {
        Some(Slowdown::Unbatched(wait))
    }
}
