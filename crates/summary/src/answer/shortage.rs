//! Says that writes also lacked replicas or a leader. A reader takes a cause's setting for a fix,
//! but no election or shorter timeout helps writes that no broker could accept.

use super::service::ServiceDelays;
use crate::cause::{WaitCause, WaitReason, ack_shortages};
use crate::facts::{Facts, LONG_WAIT};
use crate::finding::Finding;
use crate::interval::{Interval, Period, within};

/// Inserts the remark after the first of the `reasons` that it qualifies, unless one already says it.
pub(super) fn remark_on_shortage(
    facts: Facts<'_>,
    writes: &ServiceDelays<'_>,
    reasons: &mut Vec<Finding>,
) {
    let mut causes = reasons.iter().filter_map(Finding::wait_cause);
    if causes.any(|it| matches!(it.cause, WaitReason::TooFewReplicas { .. })) {
        return;
    }
    let remark = reasons.iter().enumerate().find_map(|(index, reason)| {
        Some((index, shortage_during(facts, writes, reason.wait_cause()?)?))
    });
    if let Some((index, finding)) = remark {
        reasons.insert(index + 1, finding);
    }
}

/// The lack of replicas or of a leader during much of `found`, if that delayed `writes`.
fn shortage_during(
    facts: Facts<'_>,
    writes: &ServiceDelays<'_>,
    found: &WaitCause,
) -> Option<Finding> {
    let outage = writes.longest_outage().map(|it| (it.period, &it.causes));
    let wait = writes
        .longer_wait
        .as_ref()
        .map(|(period, causes)| (*period, causes));
    let (delay, causes) = outage
        .into_iter()
        .chain(wait)
        .find(|(_, causes)| causes.contains(found))?;
    if !suggests_fix(found, causes) {
        return None;
    }
    if delay.end.is_none() && found.cause.blames_unclean_setting() {
        let lasting = ack_shortages(facts, facts.run.end).pop_if(|it| it.end.is_none())?;
        return Some(Finding::TooFewForAnyLeader(lasting.by));
    }

    let start = found.began.unwrap_or(delay.start);
    let length = found.duration.or(delay.duration())?;
    let share = Period {
        start,
        end: Some(start.plus(length)),
    };
    let shortages = within(&ack_shortages(facts, start), delay);
    if let Some(periods) = periods_sharing(&shortages, share) {
        let min = shortages[0].by;
        return Some(Finding::TooFewMeanwhile { min, periods });
    }

    found.cause.broker_awaited_by_client()?;
    let leaderless = facts
        .index
        .spans(|it| it.partition.leader.is_none().then_some(()));
    periods_sharing(&within(&leaderless, delay), share).map(Finding::LeaderlessMeanwhile)
}

/// The `spans` that overlap `share`, if together they take a third of it.
fn periods_sharing<T: Clone>(spans: &[Interval<T>], share: Period) -> Option<Vec<Period>> {
    let periods: Vec<Period> = spans
        .iter()
        .map(Interval::period)
        .filter(|period| period.overlap(share) >= LONG_WAIT)
        .collect();
    let overlap: u64 = periods.iter().map(|period| period.overlap(share).0).sum();
    (overlap > share.length().0 / 3).then_some(periods)
}

/// Whether `found`, one of the `causes` of a delay, points to another setting than min ISR. A broker's
/// timeout counts only if the ISR did fall below min ISR.
fn suggests_fix(found: &WaitCause, causes: &[WaitCause]) -> bool {
    let is_min_isr = |it: &WaitCause| it.cause.unmet_min_isr().is_some();
    found.cause.blames_unclean_setting()
        || found.cause.broker_awaited_by_client().is_some()
        || (found.timeout.is_some() && !is_min_isr(found) && causes.iter().any(is_min_isr))
}

/// Tells how a lasting outage began, if the ISR lacked other brokers then than at the end. The
/// rejected sends would otherwise be blamed on the last ones.
pub(super) fn earlier_shortage_finding(writes: &ServiceDelays<'_>) -> Option<Finding> {
    let outage = writes.longest_outage().filter(|it| it.endless)?;
    let (first, last) = (outage.periods.first()?, outage.periods.last()?);
    match (&first.by, &last.by) {
        (
            WaitReason::SmallIsr { missing, .. },
            WaitReason::SmallIsr {
                missing: at_end, ..
            },
        ) if !missing.minus(at_end).is_empty() => Some(Finding::BeganWithout {
            brokers: missing.clone(),
            period: first.period(),
        }),
        _ => None,
    }
}
