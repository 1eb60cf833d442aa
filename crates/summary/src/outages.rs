//! Finds the outages of writes and reads, and their causes. A [`ServiceOutage`] is a period in
//! which the producer can get no ack, or the consumer no committed record. Unlike a partition
//! outage (the core's `Outage`), it can occur while the partition has a working leader.

mod reads;
mod sequence_gap;
mod slow_acks;
mod stale_leader;
#[cfg(test)]
mod tests;
mod writes;

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::message::Node;
use highwater_core::sim::Recovery;
use highwater_core::sim::impact::Blocker;

pub use slow_acks::SlowAck;
pub(crate) use slow_acks::as_slow_ack;
pub(crate) use stale_leader::{
    last_leader_before_outage, next_record_bypasses_leader, rejects_as_stale_leader,
};

use crate::cause::{Phase, WaitReason, read_outage_reason, refine, send_reason};
use crate::facts::{Facts, LONG_WAIT, NOTICEABLE};
use crate::interval::{Gap, Period, merge_preferring_first, within};
use crate::waits::{WaitPeriod, Waits};

/// A run's outages of writes and of reads, each in order of time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ServiceOutages {
    /// The periods in which the producer could get no ack. If the `acks` setting or any send uses
    /// `all`, only `acks=all` sends count.
    pub writes: Vec<ServiceOutage>,
    /// The periods in which the consumer could receive no committed record.
    pub reads: Vec<ServiceOutage>,
    /// The outages of reads as Story tells them. Under traffic, each covers the whole pause in which
    /// the consumer got nothing new, because that is the duration in the Reads tile.
    pub paused_reads: Vec<ServiceOutage>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Service {
    Writes,
    Reads,
}

/// A continuous period in which the producer could get no ack, or the consumer no committed record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServiceOutage {
    /// When service stopped and resumed. It has no end if service had not resumed when the run
    /// ended.
    pub period: Period,
    /// Whether the outage outlasts the run, and no timer will end it.
    pub endless: bool,
    /// Whether this is an outage of writes during which no send was in progress. In a run with
    /// `acks=all`, a send with weaker `acks` is ignored.
    pub is_idle: bool,
    /// The condition that blocked the client longest without a break. `None` for a hanging
    /// transaction or a sequence gap.
    pub blocker: Option<Blocker>,
    /// The phases that are worth telling, in order.
    pub phases: Vec<Phase>,
    /// The reason at each moment.
    pub periods: Vec<WaitPeriod>,
}

impl ServiceOutages {
    pub(crate) fn new(facts: Facts<'_>) -> ServiceOutages {
        let [writes, reads] = [writes::find_outages, reads::find_outages].map(|find| {
            let mut outages = find(facts);
            outages.retain(|outage| !facts.is_too_young_to_judge(outage.period));
            outages
        });
        ServiceOutages {
            writes,
            reads,
            paused_reads: Vec::new(),
        }
    }

    /// Computes [`ServiceOutages::paused_reads`].
    pub(crate) fn reads_as_pauses(
        &self,
        facts: Facts<'_>,
        waits: &Waits,
        pauses: &[Period],
    ) -> Vec<ServiceOutage> {
        let mut outages = self.reads.clone();
        if !facts.run.scenario.has_traffic() {
            return outages;
        }

        for outage in &mut outages {
            let Period { start, end } = outage.period;
            let covers = |it: &&Period| it.contains(start) && (it.end.is_none() || end.is_some());
            let Some(&pause) = pauses.iter().find(covers) else {
                continue;
            };
            outage.periods = within(waits.periods(Service::Reads), pause);
            outage.phases = Phase::all(facts, &outage.periods);
            outage.period = pause;
        }

        // Of the outages in one pause, the last says whether and why it goes on.
        outages.reverse();
        outages.dedup_by_key(|outage| outage.period);
        outages.reverse();
        outages
    }

    /// Whether `service` works again when its `outage` ends. The ack of an earlier send ends an outage
    /// of writes even if the next send would wait, and another outage then follows the last such ack.
    pub fn resumes(&self, service: Service, outage: &ServiceOutage) -> bool {
        let Some(end) = outage.period.end else {
            return false;
        };
        let moment = end..end.plus(NOTICEABLE);
        let follows = |next: &ServiceOutage| moment.contains(&next.period.start);
        service == Service::Reads || !self.writes.iter().any(follows)
    }

    /// The ends of the outages after which `service` works again.
    pub(crate) fn recoveries(&self, service: Service) -> Vec<Millis> {
        let resumed = self
            .as_told(service)
            .iter()
            .filter(|it| self.resumes(service, it));
        resumed.filter_map(|it| it.period.end).collect()
    }

    /// The outages of writes, or the [`ServiceOutages::paused_reads`], of at least [`LONG_WAIT`].
    pub fn long_outages(&self, service: Service) -> impl Iterator<Item = &ServiceOutage> {
        let outages = self.as_told(service).iter();
        outages.filter(|outage| outage.length() >= LONG_WAIT)
    }

    fn as_told(&self, service: Service) -> &[ServiceOutage] {
        match service {
            Service::Writes => &self.writes,
            Service::Reads => &self.paused_reads,
        }
    }
}

impl Service {
    pub const BOTH: [Service; 2] = [Service::Writes, Service::Reads];

    pub(crate) fn client(self) -> Node {
        match self {
            Service::Writes => Node::Producer,
            Service::Reads => Node::Consumer,
        }
    }

    /// Predicts the fate of an outage of this service that outlasts the run. It looks ahead, so
    /// call it only if there is one.
    pub(crate) fn recovery(self, facts: Facts<'_>) -> Recovery {
        match self {
            Service::Writes => match facts.run.outlook().writes {
                // The look ahead waits longer for an ack than the run's producer does.
                Recovery::ByItself if slow_acks::persist(facts) => Recovery::Unknown,
                recovery => recovery,
            },
            Service::Reads => facts.run.outlook().reads,
        }
    }
}

impl ServiceOutage {
    fn new(facts: Facts<'_>, service: Service, gap: &Gap) -> ServiceOutage {
        let period = gap.period();
        let intervals = gap.intervals();
        let endless = period.end.is_none() && service.recovery(facts) == Recovery::NeedsRepair;

        let periods = match service {
            Service::Writes => refine(facts, intervals.to_vec(), send_reason),
            Service::Reads => refine(facts, intervals.to_vec(), read_outage_reason),
        };
        let longest = intervals.iter().max_by_key(|part| part.length());
        ServiceOutage {
            endless,
            is_idle: false,
            blocker: longest.map(|part| part.by.clone()),
            period,
            phases: Phase::all(facts, &periods),
            periods,
        }
    }

    /// An outage without an end that the state of the log causes, although the partition is
    /// available.
    fn endless_from(facts: Facts<'_>, start: Millis, reason: WaitReason) -> ServiceOutage {
        let period = Period::new(start, None);
        let periods = vec![period.with(reason)];
        ServiceOutage {
            period,
            endless: true,
            is_idle: false,
            blocker: None,
            phases: Phase::all(facts, &periods),
            periods,
        }
    }

    /// The outage's duration, or `u64::MAX` ms if it outlasts the run, so that it compares as the
    /// longest.
    pub fn length(&self) -> Millis {
        self.period.length()
    }
}

/// Appends an outage without an end, which absorbs the outages that it touches.
fn push_endless(outages: &mut Vec<ServiceOutage>, mut endless: ServiceOutage) {
    while let Some(outage) =
        outages.pop_if(|outage| outage.period.end_or_forever() >= endless.period.start)
    {
        endless.period.start = endless.period.start.min(outage.period.start);
        endless.periods = merge_preferring_first(outage.periods, &endless.periods);
    }
    outages.push(endless);
}

/// The longest outage. The earliest one wins a tie.
pub(crate) fn longest(outages: &[ServiceOutage]) -> Option<&ServiceOutage> {
    outages.iter().rev().max_by_key(|outage| outage.length())
}
