//! Divides a wait into phases, and finds the timeout that ended each.

use highwater_core::kafka::ids::{BrokerSet, Millis};

use super::{WaitReason, clients, timeouts};
use crate::facts::{Facts, LONG_WAIT};
use crate::in_sync::in_sync_without;
use crate::interval::{Period, total_length};
use crate::outages::as_slow_ack;
use crate::timeout::Timeout;
use crate::waits::WaitPeriod;

/// A part of an outage or a wait that has one reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Phase {
    pub reason: WaitReason,
    pub period: Period,
    /// The timeout that ended the phase, if one did.
    pub timeout: Option<Timeout>,
    /// The size of the ISR without the brokers that `reason` blames.
    pub in_sync: usize,
    /// Whether the min ISR of `reason` is the number of replicas, because the setting is higher.
    pub is_min_isr_capped: bool,
}

impl Phase {
    /// Joins `periods`, which are in order and have one reason.
    fn new(facts: Facts<'_>, periods: &[WaitPeriod]) -> Phase {
        // The last period says how the phase ended, and the first how it began.
        let first = &periods[0];
        let whole = WaitPeriod {
            start: first.start,
            ..periods[periods.len() - 1].clone()
        };
        let timeout = timeouts::that_ended(facts, &whole);
        let is_transit = timeout.is_none() && periods.iter().all(|it| is_round_trip(facts, it));
        let reason = as_slow_ack(facts, &whole)
            .or_else(|| clients::unreceived_record_reason(facts, &whole))
            .or(is_transit.then_some(WaitReason::Network))
            .unwrap_or_else(|| first.by.clone());

        let partition = facts.partition_at(whole.start);
        let is_capped = |min: u32| {
            let setting = || {
                let state = facts.state_at(whole.start);
                state.cluster().controller.config.min_insync_replicas
            };
            min as usize == partition.replicas.len() && min < setting()
        };
        Phase {
            period: whole.period(),
            timeout,
            in_sync: in_sync_without(partition, &reason.blamed_brokers()),
            is_min_isr_capped: reason.unmet_min_isr().is_some_and(is_capped),
            reason,
        }
    }

    /// The brokers that the client waits for. `None` if any broker could end the wait, as when
    /// nobody leads.
    pub(crate) fn awaited(&self) -> Option<BrokerSet> {
        let blamed = self.reason.blamed_brokers();
        (!blamed.is_empty() && !self.reason.lacks_leader()).then_some(blamed)
    }

    /// The phases of one wait that last a second or more, or else its longest one. Queueing, transit
    /// and back-off count only if there is no other reason.
    pub(crate) fn all(facts: Facts<'_>, periods: &[WaitPeriod]) -> Vec<Phase> {
        let mut stretches = stretches(periods);
        let is_long = |stretch: &Vec<WaitPeriod>| total_length(stretch) >= LONG_WAIT;
        let has_cause = |stretch: &Vec<WaitPeriod>| {
            !stretch[0].by.is_incidental() && !stretch.iter().all(|it| is_round_trip(facts, it))
        };

        if stretches.iter().any(is_long) {
            stretches.retain(is_long);
        } else {
            let longest = stretches.drain(..).rev().max_by_key(|it| total_length(it));
            stretches.extend(longest);
        }
        if stretches.iter().any(has_cause) {
            stretches.retain(has_cause);
        }

        stretches.dedup_by(|next, kept| {
            let is_alike = next[0].by.is_like(&kept[0].by);
            if is_alike {
                kept.append(next);
            }
            is_alike
        });
        stretches.iter().map(|it| Phase::new(facts, it)).collect()
    }
}

/// Whether `period` is a brief wait for healthy followers, which is no more than their fetch takes.
fn is_round_trip(facts: Facts<'_>, period: &WaitPeriod) -> bool {
    let WaitReason::Followers { brokers, .. } = &period.by else {
        return false;
    };
    let status = facts.index.at(period.middle());
    let is_healthy = |id| status.fault_of(id).is_none() && !status.cannot_reach_leader(id);
    period.length() < LONG_WAIT && brokers.iter().all(is_healthy)
}

/// Groups the periods by their reason. Retries split a wait into many, so a gap of less than a second
/// does not end a group.
fn stretches(periods: &[WaitPeriod]) -> Vec<Vec<WaitPeriod>> {
    let mut all: Vec<Vec<WaitPeriod>> = Vec::new();
    for period in periods {
        let is_continued = |stretch: &&mut Vec<WaitPeriod>| {
            let last = &stretch[stretch.len() - 1];
            last.by.is_like(&period.by) && period.start.since(last.end_or_forever()) < LONG_WAIT
        };
        match all.iter_mut().rfind(is_continued) {
            Some(stretch) => stretch.push(period.clone()),
            None => all.push(vec![period.clone()]),
        }
    }
    all
}

/// Whether something that lasted `time` took at least a second, or a quarter of the `total` wait.
pub fn is_major_part(time: Millis, total: Millis) -> bool {
    time >= LONG_WAIT.min(Millis(total.0 / 4))
}
