//! The outages of writes and reads, which are the clients' bands in a run without traffic.

use highwater_i18n::{Text, say};
use highwater_summary::answer::Period;
use highwater_summary::{Service, ServiceOutage};

use super::Scope;
use super::incidents::{LOSS_CLASS, LabelledBar, Occurrence, WARNING_CLASS};
use crate::steps::labels::duration;
use crate::view::Source;

/// The outages of `service` that `scope` shows.
fn shown<'a>(source: &Source<'a>, service: Service, scope: Scope) -> Vec<&'a ServiceOutage> {
    let timeline = source.timeline;
    let (from, to) = scope.range;
    let outages = match service {
        Service::Writes => &timeline.outages.writes,
        Service::Reads => &timeline.outages.reads,
    };

    // While a question hides the rest of the run, an unfinished outage could reveal the answer.
    let shows_unfinished = timeline.end == source.run.end || scope.form.is_live();
    let is_shown = |outage: &&ServiceOutage| {
        let Period { start, end } = outage.period;
        let is_in_range = start.min(source.run.end) <= to && end.is_none_or(|end| from < end);
        let has_ended = end.is_some_and(|end| end <= timeline.end);
        scope.has_outages && is_in_range && (has_ended || shows_unfinished)
    };
    outages.iter().filter(is_shown).collect()
}

pub(super) fn periods(source: &Source<'_>, service: Service, scope: Scope) -> Vec<Period> {
    let outages = shown(source, service, scope).into_iter();
    outages.map(|outage| outage.period).collect()
}

/// Returns the outages of `service`, labelled as in Story.
pub(super) fn outage_bars(
    source: &Source<'_>,
    service: Service,
    scope: Scope,
    text: &Text,
) -> Vec<LabelledBar> {
    let name = match service {
        Service::Writes => say!(text, StoryWrites),
        Service::Reads => say!(text, StoryReadsName),
    };
    let outages = shown(source, service, scope);

    let now = scope.form.now(source);
    let occurrences: Vec<Occurrence> = outages
        .iter()
        .map(|ServiceOutage { period, .. }| Occurrence {
            interval: (period.start.min(now), period.end.unwrap_or(now)),
            duration: period.duration(),
        })
        .collect();
    let label = |index: usize| {
        let outage = outages[index];
        // If no send was in progress, writes only "would" stop.
        match (outage.period.duration().map(duration), outage.is_idle) {
            (Some(wait), false) => say!(text, StoryStopsFor, name, wait),
            (Some(wait), true) => say!(text, StoryWouldStopFor, name, wait),
            (None, _) if outage.endless => say!(text, StoryStaysStopped, name),
            (None, _) => say!(text, StoryStillStopped, name),
        }
    };
    let mut bars = LabelledBar::separate_or_merged(text, &occurrences, WARNING_CLASS, &label);

    // Only the last outage can lack an end, and it has the last bar to itself.
    if let Some((bar, outage)) = bars.last_mut().zip(outages.last()) {
        bar.is_open = outage.period.end.is_none();
        if outage.endless {
            bar.class = LOSS_CLASS;
        }
    }
    bars
}
