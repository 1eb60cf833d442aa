//! Explains a run's result: the entries of its incident, and the closing lines.

use highwater_core::kafka::ids::Millis;

use super::{Answer, Part};
use crate::entry::{Entry, EntryList};
use crate::finding::{Finding, OutageFinding, Severity};
use crate::interval::Period;
use crate::outages::Service;
use crate::trial::grows;

/// The tile has the number of outages, so a long series needs no line for each.
const MAX_OTHER_OUTAGES: usize = 3;

/// Why one tile of an [`Answer`] says what it does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    /// The entries of the tile's own incident, or else of the longest outage or wait.
    pub list: EntryList,
    /// The findings that have no time, with the failed sends last.
    pub closing: Vec<Finding>,
    /// Whether the first of `closing` explains the tile, because `list` is about something else.
    pub is_led_by_finding: bool,
}

impl Answer {
    /// The tile that is the run's result.
    pub fn main_part(&self) -> Part {
        let rank = |part: &Part| {
            let lasts = part
                .service()
                .is_some_and(|it| !self.interruption(it).is_over());
            part.rank(self.severity(*part), lasts)
        };
        let parts = Part::ALL.into_iter().filter(|part| rank(part).is_some());
        parts.max_by_key(rank).unwrap_or(Part::Data)
    }

    /// The client that is without service when the run ends, or is about to be.
    pub fn stopped_client(&self) -> Option<Service> {
        let mut services = Service::BOTH.into_iter();
        services.find(|it| !self.interruption(*it).is_over())
    }

    pub fn explain(&self, part: Part) -> Explanation {
        let own = match part.service() {
            Some(service) => self.entries_of(service),
            None if part == Part::Data => self.entries.of_losses(),
            None => EntryList::default(),
        };
        let has_own = own.key.is_some();
        let service = if has_own {
            part.service()
        } else {
            self.slowest_client()
        };
        let list = match service {
            Some(service) if !has_own => self.entries_of(service),
            _ => own,
        };

        let mut closing = self.closing.clone();
        let is_explained = has_own || self.severity(part) < Severity::Warning;
        let lead = closing.iter().position(|it| it.explains(part));
        let lead = lead
            .filter(|_| !is_explained)
            .map(|index| closing.remove(index));

        let others = service
            .into_iter()
            .flat_map(|it| self.other_outages(it, &list));
        let stopped = Service::BOTH.into_iter().filter(|it| Some(*it) != service);
        let stopped = stopped
            .filter_map(|it| self.still_stopped(it, &list))
            .take(1);
        Explanation {
            is_led_by_finding: lead.is_some(),
            closing: lead
                .into_iter()
                .chain(others)
                .chain(stopped)
                .chain(closing)
                .collect(),
            list,
        }
    }

    fn shown_period(&self, service: Service) -> Option<Period> {
        self.shown_periods[service as usize]
    }

    fn entries_of(&self, service: Service) -> EntryList {
        let shown = self.shown_period(service);
        shown.map_or_default(|period| self.entries.of_wait(service, period))
    }

    /// The client with the longest outage or wait. Reads usually trail writes by a moment.
    fn slowest_client(&self) -> Option<Service> {
        match Service::BOTH.map(|it| self.shown_period(it).map(Period::length)) {
            [Some(writes), Some(reads)] if grows(writes, reads) => Some(Service::Reads),
            [Some(_), _] => Some(Service::Writes),
            [None, reads] => reads.map(|_| Service::Reads),
        }
    }

    /// The outages of `service` that `list` leaves out, and a much longer one of the other client.
    /// Each has the event that began it.
    fn other_outages(&self, service: Service, list: &EntryList) -> Vec<Finding> {
        let overlaps = |entry: &Entry, (service, outage): (Service, Period)| {
            let mut phases = entry.effects.iter().filter_map(|it| it.phase_of(service));
            phases.any(|phase| phase.period.overlap(outage) > Millis(0))
        };
        let finding = |outage @ (service, period): (Service, Period)| {
            let first = self.entries.entries.iter().find(|it| overlaps(it, outage));
            Finding::Outage(OutageFinding::OtherOutage {
                service,
                period,
                began: first.filter(|it| it.has_event()).cloned().map(Box::new),
            })
        };

        let told = self.shown_period(service).map_or_default(Period::length);
        let is_untold = |&(client, period): &(Service, Period)| {
            if client == service {
                !list.entries.iter().any(|it| overlaps(it, (client, period)))
            } else {
                period.end.is_some() && grows(told, period.length())
            }
        };
        let outages_of = |client: Service| {
            let periods = self.long_outages[client as usize].iter();
            periods.map(move |period| (client, *period))
        };
        let others = Service::BOTH
            .into_iter()
            .flat_map(outages_of)
            .filter(is_untold);
        others.take(MAX_OTHER_OUTAGES).map(finding).collect()
    }

    /// Why `service` is still stopped, unless `list` ends with the same reason.
    fn still_stopped(&self, service: Service, list: &EntryList) -> Option<Finding> {
        let last = self.entries.phases(service).next_back()?;
        let mut told = Service::BOTH.into_iter().flat_map(|it| list.phases(it));
        let is_told = told.any(|it| it.period.end.is_none() && it.reason.is_like(&last.reason));

        let lasts = last.period.end.is_none() && !self.interruption(service).is_over();
        (lasts && !is_told)
            .then(|| Finding::Outage(OutageFinding::StillStopped(service, last.clone())))
    }
}
