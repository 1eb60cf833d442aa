//! The duration in each client's tile, which its track repeats, and the periods of its delays.

use highwater_core::kafka::ids::Millis;
use highwater_summary::answer::Period;
use highwater_summary::{ClientDelay, ClientDelays, Service, Summary};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Delays {
    writes: Option<ClientDelay>,
    reads: Option<ClientDelay>,
    write_periods: Vec<Period>,
    read_periods: Vec<Period>,
    /// Those of every earlier moment. Empty once the timeline is cut.
    history: ClientDelays,
}

impl Delays {
    /// The durations of the finished run.
    pub(super) fn new(summary: &Summary) -> Delays {
        let answer = &summary.answer;
        let of = |service| answer.client_delay(service).or(answer.sole_outage(service));
        Delays {
            writes: of(Service::Writes),
            reads: of(Service::Reads),
            write_periods: summary.delays.periods(Service::Writes, None),
            read_periods: summary.delays.periods(Service::Reads, None),
            history: summary.delays.clone(),
        }
    }

    /// The durations of the current or last incident at `now`.
    pub(super) fn at(&self, now: Millis) -> Delays {
        let so_far = |service| self.history.at(service, now)?.as_shown_at(now);
        Delays {
            writes: so_far(Service::Writes),
            reads: so_far(Service::Reads),
            write_periods: self.history.periods(Service::Writes, Some(now)),
            read_periods: self.history.periods(Service::Reads, Some(now)),
            history: ClientDelays::default(),
        }
    }

    /// See [`ClientDelays::periods`].
    pub fn periods(&self, service: Service) -> &[Period] {
        match service {
            Service::Writes => &self.write_periods,
            Service::Reads => &self.read_periods,
        }
    }

    pub fn of(&self, service: Service) -> Option<ClientDelay> {
        match service {
            Service::Writes => self.writes,
            Service::Reads => self.reads,
        }
    }
}
