//! Measures the outages and delays of writes and reads, for `Answer::writes` and `Answer::reads`.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::sim::Recovery;
use highwater_core::sim::impact::Blocker;

use super::initial_records;
use crate::cause::{Phase, hidden_record_reason, refine};
use crate::delay::{self, RecordWait};
use crate::facts::{Facts, LONG_WAIT, SHORTEST_STALL};
use crate::finding::{Finding, OutageFinding};
use crate::interval::{Interval, Period, merge_preferring_first, within};
use crate::outages::{self, Service, ServiceOutage};
use crate::prevention::Traffic;
use crate::timeout::Timeout;
use crate::trial::grows;
use crate::waits::{WaitPeriod, Waits};

/// The interruptions and delays of either writes or reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Availability {
    /// The longest service outage: a continuous period in which the client could get no ack, or no
    /// committed record.
    pub longest_outage: Option<Period>,
    /// Whether the longest outage outlasts the run, and no timer will end it.
    pub endless: bool,
    /// Whether the longest outage, or else a record's wait for the consumer, outlasts the run but
    /// then ends without repair. If neither this nor `endless` is set, nothing is known.
    pub ends_by_itself: bool,
    /// The stale leader that still serves the client when the run ends, if the next metadata
    /// refresh begins an endless outage.
    pub stale_leader: Option<BrokerId>,
    /// Set for reads if min ISR holds the HW when the run ends. That is no outage, because the
    /// leader still serves what is below its HW.
    pub frozen_hw: Option<FrozenHw>,
    /// Whether nothing was sent during the longest outage. Always false for reads.
    pub is_idle: bool,
    /// The number of outages of a second or more.
    pub count: usize,
    /// The longest wait of a record: from send to ack (failed sends excluded), or from append to
    /// receipt by the consumer. A record of the start section waits until it is readable or dropped.
    pub longest_wait: Option<Period>,
    /// Whether the longest wait is that long only because the model makes a batch of each send.
    pub is_wait_unbatched: bool,
    /// The last timeout that ended a phase of the longest outage or, if there was no outage, of
    /// [`Availability::wait_longer_than_outage`].
    pub timeout: Option<Timeout>,
}

/// An ISR that is too small for the HW to advance, as is possible since Kafka 3.7.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FrozenHw {
    pub in_sync: usize,
    /// The effective `min.insync.replicas`.
    pub min: u32,
    /// The configured value, if the number of replicas caps it.
    pub capped_from: Option<u32>,
}

impl FrozenHw {
    fn at_end(facts: Facts<'_>) -> Option<FrozenHw> {
        if facts.run.cut_off || !facts.settings().rules.hw_gated_by_min_isr {
            return None;
        }

        let hold = facts.impact.outages.last()?.wait.holds.last()?;
        match &hold.by {
            Blocker::BelowMinIsr { isr, min, .. }
                if hold.end.is_none() && !outages::next_record_bypasses_leader(facts) =>
            {
                let controller = &facts.final_cluster().controller;
                let configured = controller.config.min_insync_replicas;
                let is_capped = configured > *min && controller.effective_min_isr() == *min;
                Some(FrozenHw {
                    in_sync: isr.len(),
                    min: *min,
                    capped_from: is_capped.then_some(configured),
                })
            }
            _ => None,
        }
    }
}

/// The last condition that made the partition unavailable, as a reason for hidden records.
fn last_hold(facts: Facts<'_>) -> Vec<WaitPeriod> {
    let hold = facts
        .impact
        .outages
        .last()
        .and_then(|it| it.wait.holds.last());
    refine(
        facts,
        hold.into_iter().map(Interval::from).collect(),
        hidden_record_reason,
    )
}

impl Availability {
    /// Whether an endless outage begins after the run, when the client refreshes its metadata.
    pub fn has_outage_ahead(self) -> bool {
        self.stale_leader.is_some()
    }

    /// Whether the client ends up without service unless an operator acts, during the run or after
    /// it.
    pub fn needs_repair(self) -> bool {
        self.endless || self.has_outage_ahead()
    }

    /// Whether the longest outage outlasts the run, even if a timer would end it later.
    pub fn has_ongoing_outage(self) -> bool {
        self.longest_outage
            .is_some_and(|outage| outage.end.is_none())
    }

    /// Whether a record is still waiting when the run ends.
    pub(crate) fn has_ongoing_wait(self) -> bool {
        self.longest_wait.is_some_and(|wait| wait.end.is_none())
    }

    /// Replaces the longest wait, unless that outlasts the run.
    pub(super) fn with_longest_wait(mut self, wait: Option<Period>) -> Availability {
        if wait.is_some() && !self.has_ongoing_wait() {
            self.longest_wait = wait;
        }
        self
    }

    /// The longest wait of a record, if it is at least 200 ms and no outage accounts for it (each
    /// is over 10 % shorter).
    pub fn wait_longer_than_outage(self) -> Option<Period> {
        let outage = self.longest_outage.map_or(Millis(0), Period::length);
        self.longest_wait
            .filter(|wait| wait.length() >= SHORTEST_STALL && grows(outage, wait.length()))
    }

    /// The worst delay: the length of [`Availability::wait_longer_than_outage`], or else of the
    /// longest outage. It is zero if there is neither, and `u64::MAX` ms if it outlasts the run.
    pub fn delay(self) -> Millis {
        let worst = self.wait_longer_than_outage().or(self.longest_outage);
        worst.map_or(Millis(0), Period::length)
    }
}

/// Explains an outage that begins after the run. See [`Availability::has_outage_ahead`].
pub(super) fn outage_ahead_finding(writes: Availability, reads: Availability) -> Option<Finding> {
    let (broker, traffic) = match (writes.stale_leader, reads.stale_leader) {
        (Some(broker), Some(other)) if broker == other => (broker, Traffic::Both),
        (Some(broker), _) => (broker, Traffic::Writes),
        (None, broker) => (broker?, Traffic::Reads),
    };
    Some(Finding::Outage(OutageFinding::OutageAtRefresh {
        broker,
        traffic,
        timeout: Timeout::METADATA_MAX_AGE,
    }))
}

/// The service outages and record waits from which one [`Availability`] is computed.
pub(super) struct ServiceDelays<'a> {
    pub kind: Service,
    pub availability: Availability,
    pub outages: &'a [ServiceOutage],
    pub waits: Vec<RecordWait<'a>>,
    /// Why the client waited at each moment.
    pub periods: Vec<WaitPeriod>,
}

impl<'a> ServiceDelays<'a> {
    pub fn new(
        facts: Facts<'a>,
        service: Service,
        outages: &'a [ServiceOutage],
        run_waits: &'a Waits,
    ) -> ServiceDelays<'a> {
        let (waits, frozen_hw) = match service {
            Service::Writes => (delay::ack_waits(facts), None),
            Service::Reads => (delay::read_waits(facts), FrozenHw::at_end(facts)),
        };
        let outage = outages::longest(outages);
        let sent = delay::longest(waits.iter().copied());
        let initial = match service {
            Service::Writes => None,
            Service::Reads => initial_records::longest_wait(facts).map(Period::from),
        };
        // The start section's records are the oldest, so they win a tie.
        let wait = sent.filter(|it| initial.is_none_or(|old| old.length() < it.period.length()));
        let longest_wait = wait.map(|wait| wait.period).or(initial);

        // The run's periods follow the oldest record, which never queues behind another.
        let queued = wait.and_then(|it| it.connection_queue_waits(facts));
        let mut periods =
            merge_preferring_first(queued.unwrap_or_default(), run_waits.periods(service));
        // Min ISR holds the HW even if no record waits for it.
        if frozen_hw.is_some() {
            periods = merge_preferring_first(periods, &last_hold(facts));
        }

        // Looking past the end of the run simulates further, so do it only for an unfinished delay
        // that is not already known to be endless.
        let recovery = match outage.filter(|outage| outage.period.end.is_none()) {
            Some(outage) if outage.endless => None,
            Some(_) => Some(service.recovery(facts)),
            None => longest_wait
                .filter(|wait| service == Service::Reads && wait.end.is_none())
                .map(|_| facts.run.outlook().records),
        };
        let mut availability = Availability {
            longest_outage: outage.map(|outage| outage.period),
            endless: outage.is_some_and(|outage| outage.endless),
            ends_by_itself: recovery == Some(Recovery::ByItself),
            is_idle: outage.is_some_and(|outage| outage.is_idle),
            count: outages
                .iter()
                .filter(|outage| outage.length() >= LONG_WAIT)
                .count(),
            longest_wait,
            is_wait_unbatched: wait.is_some_and(|wait| wait.is_due_to_no_batching(facts)),
            stale_leader: None,
            frozen_hw,
            timeout: None,
        };
        if !availability.has_ongoing_outage() {
            availability.stale_leader = outages::last_leader_before_outage(facts, service);
        }

        let phases = match (outage, availability.wait_longer_than_outage()) {
            (Some(outage), _) => outage.phases.clone(),
            (None, Some(wait)) => Phase::all(facts, &within(&periods, wait)),
            (None, None) => Vec::new(),
        };
        availability.timeout = phases.iter().rev().find_map(|phase| phase.timeout);

        ServiceDelays {
            kind: service,
            availability,
            outages,
            waits,
            periods,
        }
    }

    /// The longest service outage, or the first one in a tie.
    pub fn longest_outage(&self) -> Option<&'a ServiceOutage> {
        outages::longest(self.outages)
    }
}
