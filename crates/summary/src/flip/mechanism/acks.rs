//! The rules for a flip of `acks`.

use highwater_core::kafka::ids::BrokerSet;
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::RecordVerdict;
use highwater_core::sim::impact::Delivery;

use super::{Mechanism, Pair, Recourse, Trouble, most};
use crate::flip::KnownRun;
use crate::interval::{total_length, within};
use crate::results::{Effect, Harm};
use crate::{Service, WaitReason};

pub(super) fn explain(pair: Pair<'_>, effect: Effect) -> Option<Mechanism> {
    let [strict, loose] = [pair.strict, pair.loose].map(KnownRun::settings);
    let gains_idempotence = strict.idempotence_in_force() && !loose.idempotence_in_force();

    match effect {
        Effect::Harm {
            harm,
            before,
            after,
        } => match (harm, after < before) {
            (Harm::Lost, true) => explain_loss(pair),
            (Harm::Duplicated | Harm::Reordered, true) => {
                gains_idempotence.then_some(Mechanism::Idempotence)
            }
            (Harm::Duplicated | Harm::Reordered, false) => {
                (loose.acks == Acks::None && strict.retries > 0).then_some(Mechanism::Retries)
            }
            _ => None,
        },
        Effect::Acks(true) => Some(Mechanism::WaitsForAck(None)),
        Effect::Copies { before, after } if after > before => Some(Mechanism::WaitsForAck(None)),
        _ if strict.acks == Acks::All => explain_writes(pair, pair.trouble(effect)?),
        _ => None,
    }
}

fn explain_loss(pair: Pair<'_>) -> Option<Mechanism> {
    let [strict, loose] = [pair.strict, pair.loose].map(KnownRun::settings);
    let extra = pair.extra_losses();
    let recourse = recourse(pair.strict, &extra);

    if loose.acks == Acks::None && most(&extra, |record| record.appended.is_empty()) {
        // Until a send fails or is retried, the producer has noticed nothing.
        return recourse.map(|_| Mechanism::NoticesUndelivered);
    }
    (strict.acks == Acks::All && most(&extra, |record| record.committed.is_none()))
        .then_some(Mechanism::WaitsForAck(recourse))
}

/// The reaction of the producer of `strict` to `records`. Those that queued behind a retry count
/// as part of it.
fn recourse(strict: &KnownRun<'_>, records: &[&RecordVerdict]) -> Option<Recourse> {
    let completed = |record: &RecordVerdict| {
        let write = strict.run.impact.record(record.record)?;
        (write.ack.as_ref()?.end? <= strict.now).then_some(write)
    };
    let has_failed =
        |record: &RecordVerdict| completed(record).is_some_and(|it| it.delivery.is_failure());
    let mut writes = records.iter().filter_map(|record| completed(record));

    if most(records, has_failed) {
        Some(Recourse::ReportedError)
    } else {
        let is_retried = writes.any(|it| it.delivery == Delivery::Acknowledged && it.attempts > 1);
        is_retried.then_some(Recourse::Retried)
    }
}

/// Names min ISR or a follower if it takes most of the time that only the strict run waits.
fn explain_writes(pair: Pair<'_>, trouble: Trouble) -> Option<Mechanism> {
    if trouble.service != Service::Writes {
        return None;
    }

    let [strict, loose] = [pair.strict, pair.loose].map(|it| {
        within(
            it.run.summary.waits.periods(Service::Writes),
            trouble.period,
        )
    });
    let extra_time = |is_meant: &dyn Fn(&WaitReason) -> bool| {
        let [strict, loose] = [&strict, &loose].map(|periods| {
            let mut periods = periods.clone();
            periods.retain(|period| is_meant(&period.by));
            total_length(&periods)
        });
        strict.since(loose)
    };
    let is_min_isr = |reason: &WaitReason| reason.unmet_min_isr().is_some();
    let below_min_isr = extra_time(&is_min_isr);
    let for_followers = extra_time(&|reason| awaited_followers(reason).is_some());
    let other = extra_time(&|reason| !is_min_isr(reason) && awaited_followers(reason).is_none());

    if below_min_isr.plus(for_followers) <= other {
        return None;
    }
    if below_min_isr >= for_followers {
        return Some(Mechanism::RefusesBelowMinIsr);
    }
    let waits = strict
        .iter()
        .filter_map(|period| Some((period, awaited_followers(&period.by)?)));
    let (longest, brokers) = waits.max_by_key(|(period, _)| period.length())?;

    // Without a fault or a record, nothing has waited for them.
    let run = pair.strict.run;
    let status = run.summary.index.at(longest.middle());
    let has_fault = brokers.iter().any(|id| status.fault_of(id).is_some());
    let mut appends = run.verdict.records.iter().flat_map(|it| &it.appended);
    let has_record = appends.any(|it| pair.strict.has_happened(it.since.event));
    (has_fault || has_record).then(|| Mechanism::WaitsForFollowers(brokers.clone()))
}

fn awaited_followers(reason: &WaitReason) -> Option<&BrokerSet> {
    match reason {
        WaitReason::Followers { brokers, .. } | WaitReason::RemovalNeededController(brokers) => {
            Some(brokers)
        }
        _ => None,
    }
}
