//! Finds the effects of a run's entries, and joins each to the event that it follows.

use highwater_core::kafka::ids::{BrokerSet, EventId, Millis};
use highwater_core::sim::impact::Blocker;

use super::{Entry, EntryEffect, EntryEvent};
use crate::answer::{Loss, LossCause, MissingBecause};
use crate::cause::Phase;
use crate::facts::{Facts, LONG_WAIT, NOTICEABLE};
use crate::interval::Period;
use crate::outages::{Service, ServiceOutage};
use crate::waits::WaitPeriod;

/// What one client waited for.
pub(crate) struct ClientWaits<'a> {
    pub service: Service,
    pub periods: &'a [WaitPeriod],
    /// The outages of a second or more. Each has a phase, even within a longer wait.
    pub outages: Vec<&'a ServiceOutage>,
    /// The ends of the outages after which the client worked again.
    pub recoveries: Vec<Millis>,
    /// The outage or wait in the client's tile. It has entries however brief it is.
    pub shown: Option<Period>,
}

/// Adds every effect to `entries`, which are in order and stay so.
pub(super) fn add(
    facts: Facts<'_>,
    entries: &mut Vec<Entry>,
    clients: [ClientWaits<'_>; 2],
    losses: &[Loss],
) {
    let mut list = Joiner { facts, entries };
    let waits = clients.each_ref().map(|client| waits_of(facts, client));

    // Timeouts come first, because other effects join them.
    for phase in waits.iter().flatten().flat_map(|(_, phases)| phases) {
        list.add_timeout(phase);
    }
    for loss in losses {
        list.add_loss(loss);
    }
    for (client, waits) in clients.iter().zip(waits) {
        list.add_waits(client, waits);
    }
}

/// The client's waits that get entries, each with its phases.
fn waits_of(facts: Facts<'_>, client: &ClientWaits<'_>) -> Vec<(Period, Vec<Phase>)> {
    let is_one_wait = |a: &WaitPeriod, b: &WaitPeriod| {
        let end = a.end_or_forever();
        b.start.since(end) < NOTICEABLE && !client.recoveries.contains(&end)
    };

    let mut waits: Vec<(Period, Vec<Phase>)> = Vec::new();
    for periods in client.periods.chunk_by(is_one_wait) {
        let period = Period::new(periods[0].start, periods[periods.len() - 1].end);
        let is_shown = client
            .shown
            .is_some_and(|it| it.overlap(period).0 > it.length().0 / 2);
        if is_shown || (period.length() >= LONG_WAIT && !facts.is_too_young_to_judge(period)) {
            waits.push((period, Phase::all(facts, periods)));
        }
    }

    for outage in &client.outages {
        let overlaps = |period: Period| period.overlap(outage.period) > Millis(0);
        let mut phases = waits.iter().flat_map(|(_, phases)| phases);
        if phases.any(|it| overlaps(it.period)) {
            continue;
        }
        match waits.iter_mut().find(|(period, _)| overlaps(*period)) {
            Some((_, phases)) => {
                phases.extend(outage.phases.clone());
                phases.sort_by_cached_key(|it| it.period.start);
            }
            None => waits.push((outage.period, outage.phases.clone())),
        }
    }
    waits.sort_by_cached_key(|(period, _)| period.start);
    waits
}

/// A point in the run at which an effect begins.
#[derive(Clone, Copy)]
struct Moment {
    at: Millis,
    /// The last event that had happened.
    id: EventId,
}

struct Joiner<'a> {
    facts: Facts<'a>,
    entries: &'a mut Vec<Entry>,
}

impl Joiner<'_> {
    fn add_timeout(&mut self, phase: &Phase) {
        let (Some(timeout), Some(end)) = (phase.timeout, phase.period.end) else {
            return;
        };

        let last_second = end.since(LONG_WAIT)..=end;
        let mut recent = self
            .entries
            .iter()
            .filter(|it| last_second.contains(&it.at));
        if recent.all(|it| it.timeout() != Some(timeout)) {
            let moment = self.end_of(end);
            // The entry precedes the election that its timeout brought about.
            let is_earlier = |it: &Entry| it.at < end || (it.at == end && it.event.is_some());
            let place = self.entries.iter().take_while(|it| is_earlier(it)).count();
            let next = self.entries.get(place).map(|it| it.id);
            let entry = Entry {
                event: Some(EntryEvent::Timeout(timeout)),
                ..Entry::new(
                    self.facts,
                    end,
                    next.map_or(moment.id, |id| id.min(moment.id)),
                )
            };
            self.entries.insert(place, entry);
        }
    }

    fn add_loss(&mut self, loss: &Loss) {
        let mut add = |id: EventId, effect| {
            let at = self.facts.event(id).at;
            self.add(Moment { at, id }, None, effect);
        };

        if let Some(written) = loss.written {
            add(written.event, EntryEffect::Written(loss.clone()));
        }
        if let LossCause::NewLeaderLacks(_, MissingBecause::TruncatedToHw(event)) = loss.cause {
            add(event, EntryEffect::Truncated(loss.clone()));
        }
        add(loss.decided, EntryEffect::Lost(loss.clone()));
    }

    fn add_waits(&mut self, client: &ClientWaits<'_>, waits: Vec<(Period, Vec<Phase>)>) {
        let service = client.service;
        let mut previous: Option<Phase> = None;

        for (period, phases) in waits {
            let mut awaited = None;
            for phase in phases {
                awaited = phase.awaited();
                if !previous
                    .as_ref()
                    .is_some_and(|it| self.prolong(service, it, &phase))
                {
                    previous = Some(phase.clone());
                    self.add_phase(service, phase, awaited.as_ref());
                }
            }

            let Some(end) = period.end else {
                continue;
            };
            let resume = EntryEffect::Resume(service, end);
            let moment = self.end_of(end);

            // A mere wait gets an end only if an event brings that about.
            let is_near = |at: &Millis| period.start < *at && at.0.abs_diff(end.0) < LONG_WAIT.0;
            let is_freed = || {
                period.length() >= LONG_WAIT
                    && is_served(self.facts, service, end)
                    && self.find_event(moment, awaited.as_ref(), &resume).is_some()
            };
            if client.recoveries.iter().any(is_near) || is_freed() {
                self.add(moment, awaited.as_ref(), resume);
                previous = None;
            }
        }
    }

    /// Extends the `earlier` phase by the `next` one, if it has the same reason and nothing happened
    /// in between. That is so when each send waits for one slow follower.
    fn prolong(&mut self, service: Service, earlier: &Phase, next: &Phase) -> bool {
        let mut until_next = self
            .entries
            .iter_mut()
            .filter(|it| it.at <= next.period.start);
        let effects = until_next.next_back().map(|it| &mut it.effects);
        for effect in effects.into_iter().flatten() {
            if let EntryEffect::Wait(own, phase) = effect
                && (*own, phase.period.start) == (service, earlier.period.start)
                && phase.reason.is_like(&next.reason)
            {
                phase.period.end = next.period.end;
                phase.timeout = next.timeout;
                return true;
            }
        }
        false
    }

    fn add_phase(&mut self, service: Service, phase: Phase, awaited: Option<&BrokerSet>) {
        let is_rejecting = service == Service::Writes && phase.reason.unmet_min_isr().is_some();
        let hidden = is_rejecting.then(|| first_hidden_ack(self.facts, phase.period));

        // A record in transit begins to wait a moment before the fault that holds it up.
        let start = phase.period.start;
        let is_slightly_later = |entry: &&Entry| {
            (start..start.plus(NOTICEABLE)).contains(&entry.at)
                && matches!(entry.event, Some(EntryEvent::Fault(_)))
                && entry.concerns(awaited)
        };
        let effect = EntryEffect::Wait(service, phase);
        let fault = self.entries.iter().find(is_slightly_later);
        let moment = self.end_of(fault.map_or(start, |it| it.at));
        self.add(moment, awaited, effect);

        if let Some(at) = hidden.flatten() {
            self.add(self.end_of(at), awaited, EntryEffect::AckedStayHidden(at));
        }
    }

    /// Joins `effect` to its event, or to an entry of its own. `brokers` are as in [`Entry::concerns`].
    fn add(&mut self, moment: Moment, brokers: Option<&BrokerSet>, effect: EntryEffect) {
        let place = self
            .find_event(moment, brokers, &effect)
            .unwrap_or_else(|| {
                let place = self.count_until(moment);
                let is_shared = |it: &Entry| !it.has_event() && moment.at.since(it.at) < NOTICEABLE;
                if self.entries[..place].last().is_some_and(is_shared) {
                    return place - 1;
                }
                let entry = Entry::new(self.facts, moment.at, moment.id);
                self.entries.insert(place, entry);
                place
            });
        self.entries[place].effects.push(effect);
    }

    /// The index of the latest event that concerns `effect`, up to a second earlier.
    fn find_event(
        &self,
        moment: Moment,
        brokers: Option<&BrokerSet>,
        effect: &EntryEffect,
    ) -> Option<usize> {
        let is_resume = matches!(effect, EntryEffect::Resume(..));
        let is_fault = |it: &Entry| matches!(it.event, Some(EntryEvent::Fault(_)));
        let concerns = |entry: &Entry| {
            // A fault ends no outage, unless it moves the leadership.
            entry.concerns(brokers) && !(is_resume && is_fault(entry) && entry.election.is_none())
        };

        let earlier = self.entries[..self.count_until(moment)].iter().enumerate();
        let mut recent = earlier
            .rev()
            .take_while(|(_, entry)| moment.at.since(entry.at) <= LONG_WAIT)
            .filter(|(_, entry)| concerns(entry));
        let (latest, entry) = recent.next()?;

        // Followers join the ISR right after an election, which is what the client waited for.
        if entry.event == Some(EntryEvent::JoinedIsr)
            && let Some((election, _)) = recent.find(|(_, it)| it.election.is_some())
        {
            return Some(election);
        }
        Some(latest)
    }

    fn count_until(&self, moment: Moment) -> usize {
        let is_past = |entry: &Entry| (entry.at, entry.id) <= (moment.at, moment.id);
        self.entries.partition_point(is_past)
    }

    /// The moment after all events of a millisecond.
    fn end_of(&self, at: Millis) -> Moment {
        let id = self.facts.events_until(at).last().map(|event| event.id);
        Moment {
            at,
            id: id.unwrap_or_default(),
        }
    }
}

/// When min ISR first hid an acknowledged record during `period`, if it did so for a second.
fn first_hidden_ack(facts: Facts<'_>, period: Period) -> Option<Millis> {
    facts.impact.writes.iter().find_map(|write| {
        let acked = facts.record(write.records.start).acknowledged?.at;
        let since = Period::new(acked.max(period.start), period.end);
        let mut holds = write.hidden.as_ref()?.holds.iter();
        let is_hidden = holds.any(|hold| {
            matches!(hold.by, Blocker::BelowMinIsr { .. })
                && Period::new(hold.start, hold.end).overlap(since) >= LONG_WAIT
        });
        is_hidden.then_some(since.start)
    })
}

/// Whether a wait ends at time `end` with an ack or a read, rather than with a failure or a loss.
fn is_served(facts: Facts<'_>, service: Service, end: Millis) -> bool {
    match service {
        Service::Writes => facts.ack_times().any(|at| at == end),
        Service::Reads => facts.index.next_read(end) == Some(end),
    }
}
