//! Checks what the answer implies for the next send after a run, by making that send.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::When;
use highwater_core::sim::impact::{Blocker, Delivery, Write};
use highwater_summary::WaitReason;

use crate::claims::send_step;
use crate::{Case, SummarizedRun};

/// Checks "nothing new becomes readable", and that acks are too slow for the producer. Returns the
/// number of claims checked.
///
/// # Errors
///
/// Fails if the send refutes a claim, or if min ISR hides its record and the answer does not say so.
pub fn check_next_send(case: &Case) -> Result<u64, String> {
    let Some(before) = SummarizedRun::of_case(case) else {
        return Ok(0);
    };
    Ok(check_frozen_hw(case, &before)? + check_slow_acks(case, &before)?)
}

fn check_frozen_hw(case: &Case, before: &SummarizedRun) -> Result<u64, String> {
    let claim = before.summary.answer.reads.frozen_hw;
    let probe = send_next(case, before, Acks::Leader).filter(|it| it.discarded_at().is_none());
    let Some(hidden) = probe.and_then(|write| write.hidden) else {
        return Ok(0);
    };

    let is_right = match hidden.holds.last().map(|hold| &hold.by) {
        _ if hidden.end.is_some() => claim.is_none(),
        Some(Blocker::BelowMinIsr { isr, min, .. }) => {
            claim.is_some_and(|it| (it.in_sync, it.min) == (isr.len(), *min))
        }
        // Something else hides the record first, such as a stale leader.
        _ => return Ok(0),
    };
    if !is_right {
        return Err(format!(
            "the next record contradicts what Reads says about the HW: {claim:?}, {hidden:?}"
        ));
    }
    Ok(u64::from(claim.is_some()))
}

fn check_slow_acks(case: &Case, before: &SummarizedRun) -> Result<u64, String> {
    let outages = before.summary.outages.writes.iter();
    let mut phases = outages
        .filter(|outage| outage.period.end.is_none())
        .filter_map(|outage| outage.phases.last());
    if !phases.any(|phase| matches!(phase.reason, WaitReason::SlowAck(_))) {
        return Ok(0);
    }

    match send_next(case, before, before.acks_setting_for_write_outage()) {
        // A record that the leader mistakes for a retry is acked at once, without an append.
        Some(write) if write.delivery == Delivery::Acknowledged && write.hidden.is_some() => {
            Err("acks are said to be too slow, but the next send gets one".to_owned())
        }
        probe => Ok(u64::from(probe.is_some())),
    }
}

/// Sends a record after the run. Returns `None` if the leader or the ISR then changes, because the
/// claims are about the state in which the run ended.
fn send_next(case: &Case, before: &SummarizedRun, acks: Acks) -> Option<Write> {
    let end = before.run.last().simulation.now;
    let mut longer = before.run.scenario.clone();
    longer
        .steps
        .push(send_step(When::At(end.plus(Millis(1))), Some(acks)));
    let after = SummarizedRun::simulate(case, &longer)?;

    let has_changed = after.run.events.iter().any(|event| {
        event.at >= end
            && matches!(
                event.kind,
                EventKind::PartitionChanged { .. }
                    | EventKind::BecameLeader { .. }
                    | EventKind::IsrLearned { .. }
                    | EventKind::IsrAnswered { result: Ok(_), .. }
            )
    });
    if has_changed {
        return None;
    }
    after.impact.writes.get(before.impact.writes.len()).cloned()
}
