//! Says that writes also lacked replicas. A reader takes a cause's setting for a fix, but neither
//! unclean election nor a shorter timeout helps writes that any leader would reject.

use super::service::ServiceDelays;
use crate::cause::{WaitCause, WaitReason, ack_shortages};
use crate::facts::{Facts, LONG_WAIT};
use crate::finding::Finding;
use crate::interval::{Period, within};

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

/// The shortage that took at least a third of the time of `found`, if that delayed `writes`.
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
    let shortages = within(&ack_shortages(facts, start), delay).into_iter();
    let shortage = shortages.max_by_key(|it| it.period().overlap(share))?;
    let overlap = shortage.period().overlap(share);
    (overlap >= LONG_WAIT && overlap.0 >= length.0 / 3).then_some(Finding::TooFewMeanwhile {
        min: shortage.by,
        start: shortage.start,
        end: shortage.end?,
    })
}

/// Whether `found`, one of the `causes` of a delay, points to another setting than min ISR. A broker's
/// timeout counts only if the ISR did fall below min ISR.
fn suggests_fix(found: &WaitCause, causes: &[WaitCause]) -> bool {
    let is_min_isr = |it: &WaitCause| it.cause.unmet_min_isr().is_some();
    found.cause.blames_unclean_setting()
        || found.cause.broker_awaited_by_client().is_some()
        || (found.timeout.is_some() && !is_min_isr(found) && causes.iter().any(is_min_isr))
}
