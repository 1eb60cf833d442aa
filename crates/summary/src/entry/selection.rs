//! Selects the entries of one incident, and those that live play knows.

use highwater_core::kafka::ids::{BrokerSet, EventId, Millis};

use super::{Entry, EntryEffect, EntryEvent, EntryList};
use crate::facts::LONG_WAIT;
use crate::interval::Period;
use crate::losses::Losses;
use crate::outages::Service;

impl EntryList {
    /// The entries of the run's losses. The key is the largest.
    pub fn of_losses(&self) -> EntryList {
        let losses = self.effects().filter_map(EntryEffect::loss);
        let Some(period) = losses.map(|loss| loss.period).reduce(Period::hull) else {
            return EntryList::default();
        };

        let mut list = self.select(period, None, &|effect| effect.loss().is_some());
        list.key = list.greatest(&|effect| match effect {
            EntryEffect::Lost(loss) => Some(loss.count()),
            _ => None,
        });
        list
    }

    /// The entries of the incident in which `service` waited during `shown`. The key is the longest
    /// phase, or the last one of a wait that lasts.
    pub(crate) fn of_wait(&self, service: Service, shown: Period) -> EntryList {
        let incidents = incidents(self.phases(service).map(|phase| phase.period));
        let overlapping = incidents
            .into_iter()
            .filter(|it| it.overlap(shown) > Millis(0));
        let period = overlapping.fold(shown, Period::hull);

        let is_part = |effect: &EntryEffect| match *effect {
            EntryEffect::Wait(own, ref phase) => {
                own == service && period.contains(phase.period.start)
            }
            EntryEffect::AckedStayHidden(at) => service == Service::Writes && period.contains(at),
            EntryEffect::Resume(own, at) => {
                own == service && period.start < at && at.since(period.end_or_forever()) < LONG_WAIT
            }
            _ => false,
        };
        let phases = self.effects().filter(|it| is_part(it));
        let awaited = phases.filter_map(|it| Some(it.phase_of(service)?.awaited()));
        let named = awaited.reduce(|a, b| Some(a?.union(&b?))).flatten();

        let mut list = self.select(period, named, &is_part);
        list.key = list.greatest(&|effect| {
            let phase = effect.phase_of(service)?.period;
            Some(
                if shown.end.is_some() {
                    phase.overlap(shown)
                } else {
                    phase.start
                }
                .0,
            )
        });
        if list.key.is_some() {
            list
        } else {
            EntryList::default()
        }
    }

    /// The entries as live play knows them at time `now`, before `next_event`. The key is the newest.
    pub fn until(&self, losses: &Losses, now: Millis, next_event: EventId) -> EntryList {
        let so_far = |effect: &EntryEffect| {
            let mut effect = effect.clone();
            let is_known = match &mut effect {
                EntryEffect::Wait(_, phase) => {
                    if phase.period.end_or_forever() > now {
                        phase.period.end = None;
                        phase.timeout = None;
                    }
                    now.min(phase.period.end_or_forever())
                        .since(phase.period.start)
                        >= LONG_WAIT
                }
                EntryEffect::AckedStayHidden(at) => at.plus(LONG_WAIT) <= now,
                EntryEffect::Resume(_, at) => *at <= now,
                EntryEffect::Written(loss)
                | EntryEffect::Truncated(loss)
                | EntryEffect::Lost(loss) => loss.keep_lost_before(losses, next_event),
            };
            is_known.then_some(effect)
        };

        let past = self
            .entries
            .iter()
            .filter(|it| it.at <= now && it.id < next_event);
        let entries = past.map(|entry| Entry {
            election: entry.election.filter(|it| it.election.event < next_event),
            effects: entry.effects.iter().filter_map(so_far).collect(),
            ..entry.clone()
        });
        self.with_entries(entries).with_newest_as_key()
    }

    /// The entries from the latest incident on, of a list that ends at the present.
    pub fn of_latest_incident(&self) -> EntryList {
        let latest = incidents(self.effects().filter_map(EntryEffect::period)).pop();
        let period = Period::new(latest.map_or(Millis(0), |it| it.start), None);

        let is_part = |effect: &EntryEffect| match *effect {
            EntryEffect::AckedStayHidden(at) | EntryEffect::Resume(_, at) => period.contains(at),
            _ => effect.period().is_some_and(|it| period.contains(it.start)),
        };
        self.select(period, None, &is_part).with_newest_as_key()
    }

    /// Keeps the effects that `is_part` accepts, and the events that are relevant during `period`.
    /// Of the brokers' events, only those of the `named` brokers count, if any are given.
    fn select(
        &self,
        period: Period,
        mut named: Option<BrokerSet>,
        is_part: &dyn Fn(&EntryEffect) -> bool,
    ) -> EntryList {
        let is_relevant = |entry: &Entry| {
            period.start <= entry.relevant_until && entry.at <= period.end_or_forever()
        };
        if let Some(named) = &mut named {
            let relevant = self.entries.iter().filter(|it| is_relevant(it));
            for elected in relevant.filter_map(|it| it.election) {
                named.insert(elected.election.winner);
            }
        }

        // A timeout that is only known for the phase that it ended goes with that phase.
        let is_foreign = |entry: &Entry| match entry.event {
            Some(EntryEvent::Timeout(timeout) | EntryEvent::OldSessionExpired(timeout))
                if entry.election.is_none() =>
            {
                let is_ended = |effect: &&EntryEffect| matches!(effect, EntryEffect::Wait(_, phase) if phase.timeout == Some(timeout));
                let mut ended = self.effects().filter(is_ended).peekable();
                ended.peek().is_some() && !ended.any(is_part)
            }
            _ => false,
        };

        let last = self
            .entries
            .iter()
            .rfind(|it| it.effects.iter().any(is_part));
        let linked_until = period.start.max(last.map_or(Millis(0), |it| it.at));
        let mut has_begun = false;
        let entries = self.entries.iter().filter_map(|entry| {
            let mut entry = entry.clone();
            entry.effects.retain(is_part);
            let is_named = entry.concerns(named.as_ref()) && !is_foreign(&entry);
            // Later entries speak of the leader, so no election between them may be missing.
            let is_link = has_begun && entry.election.is_some() && entry.at <= linked_until;
            let is_kept = !entry.effects.is_empty() || is_link || (is_named && is_relevant(&entry));
            has_begun |= is_kept;
            is_kept.then_some(entry)
        });
        self.with_entries(entries)
    }

    /// A list of those `entries` that say anything.
    fn with_entries(&self, entries: impl Iterator<Item = Entry>) -> EntryList {
        EntryList {
            entries: entries
                .filter(|it| it.has_event() || !it.effects.is_empty())
                .collect(),
            key: None,
            has_traffic: self.has_traffic,
        }
    }

    fn with_newest_as_key(mut self) -> EntryList {
        self.key = self.entries.len().checked_sub(1);
        self
    }

    /// The index of the entry with the greatest effect. The earliest wins a tie.
    fn greatest(&self, size: &dyn Fn(&EntryEffect) -> Option<u64>) -> Option<usize> {
        let sizes = self
            .entries
            .iter()
            .enumerate()
            .filter_map(|(index, entry)| {
                Some((index, entry.effects.iter().filter_map(size).max()?))
            });
        Some(sizes.rev().max_by_key(|(_, size)| *size)?.0)
    }
}

/// Joins the `periods` that are less than a second apart.
fn incidents(periods: impl Iterator<Item = Period>) -> Vec<Period> {
    let mut periods: Vec<Period> = periods.collect();
    periods.sort_by_cached_key(|period| period.start);
    periods.dedup_by(|next, kept| {
        let is_close = next.start.since(kept.end_or_forever()) < LONG_WAIT;
        if is_close {
            *kept = kept.hull(*next);
        }
        is_close
    });
    periods
}
