//! The rules for a flip of `min.insync.replicas`. It matters while the ISR is large enough for the
//! loose run only.

use std::ops::Range;

use highwater_core::kafka::settings::Acks;
use highwater_core::sim::RecordVerdict;

use super::{Mechanism, Pair, Trouble, most};
use crate::Service;
use crate::flip::KnownRun;
use crate::interval::{total_length, within};
use crate::results::{Effect, Harm};
use crate::trial::config_steps;

pub(super) fn explain(pair: Pair<'_>, effect: Effect) -> Option<Mechanism> {
    let sizes = minimum(pair.loose)?..minimum(pair.strict)?;
    match effect {
        Effect::Harm {
            harm: Harm::Lost,
            before,
            after,
        } if after < before => explain_loss(pair, &sizes),
        _ => explain_trouble(pair.strict, pair.trouble(effect)?, &sizes),
    }
}

/// The effective minimum, unless a `config` step replaces it.
fn minimum(known: &KnownRun<'_>) -> Option<usize> {
    let settings = known.settings();
    let min = settings.min_insync_replicas;
    let is_constant = config_steps::min_isr_values(known.run.script).all(|value| value == min);
    is_constant.then(|| settings.effective_min_isr(min) as usize)
}

fn explain_loss(pair: Pair<'_>, sizes: &Range<usize>) -> Option<Mechanism> {
    let size_at_commit = |record: &RecordVerdict| {
        let index = &pair.loose.run.summary.index;
        let status = index.status_after_events(record.committed?.event.0);
        Some(status.leader_isr.len()).filter(|size| sizes.contains(size))
    };

    let extra = pair.extra_losses();
    // A larger size would also have been enough under a minimum between the two.
    let size = extra.iter().filter_map(|it| size_at_commit(it)).min()?;
    (pair.strict.settings().acks == Acks::All && most(&extra, |it| size_at_commit(it).is_some()))
        .then_some(Mechanism::TooFewToAck(size))
}

/// Names the size of the ISR if it accounts for at least half of the longer wait.
fn explain_trouble(
    strict: &KnownRun<'_>,
    trouble: Trouble,
    sizes: &Range<usize>,
) -> Option<Mechanism> {
    let summary = strict.run.summary;
    let spans = summary.index.spans(|status| {
        let size = status.partition.isr.len();
        (status.has_responsive_leader() && sizes.contains(&size)).then_some(size)
    });
    let spans = within(&spans, trouble.period);
    let size = spans.iter().max_by_key(|span| span.length())?.by;
    if total_length(&spans).0 < trouble.excess.0 / 2 {
        return None;
    }

    let settings = strict.settings();
    let waits = within(summary.waits.periods(Service::Writes), trouble.period);
    let refuses_writes = waits.iter().any(|it| it.by.unmet_min_isr().is_some());
    if refuses_writes {
        Some(Mechanism::TooFewToAck(size))
    } else {
        (trouble.service == Service::Reads && settings.rules.hw_gated_by_min_isr)
            .then_some(Mechanism::TooFewToCommit(size))
    }
}
