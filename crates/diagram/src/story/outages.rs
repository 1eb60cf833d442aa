//! Labels the rows in which writes or reads stop and resume, so that a reader can find the outages
//! that the run's summary reports.

use highwater_core::kafka::ids::Millis;
use highwater_i18n::entry::describe_outage_cause;
use highwater_i18n::say;
use highwater_summary::scenes::{Opening, Scene};
use highwater_summary::{
    ClusterStatus, LONG_WAIT, NOTICEABLE, Service, ServiceOutage, WaitPeriod, WaitReason,
};

use super::context::{SceneContext, serves_clients};
use super::takeover::Takeover;
use super::waits::describe_wait;
use crate::steps::labels::{duration, plain_label, strong_label};
use crate::steps::{Label, Meaning, Tone};

/// Iterates over the outages of `service` that overlap a row, and last at least a second. While the
/// user has a question to answer, it skips unfinished outages, which could reveal the answer.
pub fn outages_overlapping_row<'a>(
    context: &'a SceneContext<'_>,
    service: Service,
) -> impl Iterator<Item = &'a ServiceOutage> {
    let outages = context.timeline().outages.long_outages(service);
    outages.filter(move |outage| {
        let is_known = match last_scene(context, outage) {
            Some(last) => context.position <= last,
            None => !context.hides_future && context.limit.since(outage.period.start) >= LONG_WAIT,
        };
        context.shows_times()
            && is_known
            && first_scene(context, outage).is_some_and(|first| first <= context.position)
    })
}

/// The index of the last scene that opens by `at`.
fn scene_at(context: &SceneContext<'_>, at: Millis) -> usize {
    let begun = context.scenes.partition_point(|scene| scene.start.at <= at);
    begun.saturating_sub(1)
}

/// When a fault begins to hold up an outage's client. The outage counts from the send that it
/// delays, which may have been on its ordinary way for a moment.
pub fn onset(outage: &ServiceOutage) -> Millis {
    use WaitReason::{Followers, Network, ProducerQueue};

    let start = outage.period.start;
    let is_ordinary = |period: &&WaitPeriod| {
        matches!(period.by, ProducerQueue | Network | Followers { .. })
            && period.end_or_forever() < start.plus(NOTICEABLE)
    };
    let last = outage.periods.iter().take_while(is_ordinary).last();
    last.map_or(start, |period| period.end_or_forever().max(start))
}

/// The index of the scene in which an outage begins. Of several between its start and its
/// [`onset`], it is the one that causes the outage.
fn first_scene(context: &SceneContext<'_>, outage: &ServiceOutage) -> Option<usize> {
    let start = outage.period.start;
    if onset(outage) > context.limit {
        return None;
    }

    let mut first = scene_at(context, onset(outage));
    while let [.., previous, scene] = &context.scenes[..=first]
        && (previous.start.at == start || scene.start.at > start)
        && previous.opening != Opening::Start
        && has_cause(
            context.index().status_after_events(scene.events.start),
            outage,
        )
    {
        first -= 1;
    }
    Some(first)
}

/// Whether `status` already has the fault with which `outage` begins.
fn has_cause(status: &ClusterStatus, outage: &ServiceOutage) -> bool {
    match outage.periods.first().map(|period| &period.by) {
        _ if !status.has_responsive_leader() => true,
        Some(WaitReason::Followers { brokers, .. }) => {
            brokers.iter().any(|id| status.fault_of(id).is_some())
        }
        _ => false,
    }
}

/// The index of the scene in which an outage ends, if it does before the story. If a new leader's
/// prompt takeover ends it, that is the scene of the election.
fn last_scene(context: &SceneContext<'_>, outage: &ServiceOutage) -> Option<usize> {
    let end = outage.period.end.filter(|end| *end <= context.limit)?;
    let index = context.index();
    let ends_outage = |scene: &&Scene| {
        let status = index.status_after_events(scene.events.end);
        Takeover::after(context.run(), index, scene.events.end, context.limit)
            .is_some_and(|it| it.promptly_at == Some(end) && serves_clients(status, it.winner))
    };

    let last = scene_at(context, end);
    let earlier = context.scenes[..last].iter().rev();
    Some(last - earlier.take_while(ends_outage).count())
}

/// Returns a row's outage labels, such as "writes stop" or "reads resume after 9 s". An outage that
/// spans the whole row gets "still stopped" in the last row or with `repeats`. The text in
/// `offline`, such as "no leader", is moved into the first label of an unfinished outage as its
/// reason, so that the caller does not show it twice.
pub fn outage_labels(
    context: &SceneContext<'_>,
    service: Service,
    repeats: bool,
    offline: &mut Option<String>,
) -> Vec<Label> {
    outages_overlapping_row(context, service)
        .filter_map(|outage| outage_label(context, service, outage, repeats, offline))
        .collect()
}

fn outage_label(
    context: &SceneContext<'_>,
    service: Service,
    outage: &ServiceOutage,
    repeats: bool,
    offline: &mut Option<String>,
) -> Option<Label> {
    let text = context.text;
    let name = match service {
        Service::Writes => say!(text, StoryWrites),
        Service::Reads => say!(text, StoryReadsName),
    };
    let begins = first_scene(context, outage) == Some(context.position);
    let ends = last_scene(context, outage) == Some(context.position);
    // A story that ends before the run does not tell what comes later.
    let is_endless = context.is_last && outage.endless && context.limit >= context.run().end;
    // If no send was in progress, writes only "would" stop.
    let is_real = !outage.is_idle;
    let resumes = context.timeline().outages.resumes(service, outage);
    let length = if ends { outage.period.duration() } else { None };

    let mut words = match (begins, length.map(duration)) {
        (true, Some(wait)) if is_real => say!(text, StoryStopsFor, name, wait),
        (true, Some(wait)) => say!(text, StoryWouldStopFor, name, wait),
        (false, Some(wait)) if !resumes => say!(text, StoryWereStopped, name, wait),
        (false, Some(wait)) if is_real => say!(text, StoryResumes, name, wait),
        (false, Some(wait)) => say!(text, StoryCouldResume, name, wait),
        (_, None) if is_endless => {
            say!(text, StoryStaysStopped, name)
        }
        (true, None) if is_real => say!(text, StoryStops, name),
        (true, None) => say!(text, StoryWouldStop, name),
        (false, None) if context.is_last || repeats => say!(text, StoryStillStopped, name),
        (false, None) => return None,
    };

    // No other cell shows what the consumer is stuck on. A hidden record has a label of its own.
    let mut outages = context.timeline().outages.reads.iter();
    let stuck = match service {
        Service::Reads => outages
            .find_map(|it| context.reason_in(&it.periods))
            .and_then(|reason| describe_wait(context, reason)),
        Service::Writes => None,
    };
    if !ends && let Some(reason) = offline.take().or(stuck) {
        words = say!(text, TimelineDetail, a = words, b = reason);
    }

    let label = match (begins, ends) {
        (false, true) => plain_label(words),
        (_, false) if is_endless => strong_label(Tone::Severe, words),
        _ => strong_label(Tone::Wait, words),
    };
    Some(label.meaning(Meaning::Outage {
        begins,
        ends,
        resumes: ends && !begins && resumes,
    }))
}

/// For a scene that opens when writes or reads resume, explains why they had stopped.
pub fn explain_ended_outage(context: &SceneContext<'_>, scene: &Scene) -> Option<String> {
    let Opening::Recovery(service) = scene.opening else {
        return None;
    };
    let mut outages = context.timeline().outages.long_outages(service);
    describe_outage_cause(
        context.text,
        service,
        outages.find(|outage| outage.period.end == Some(scene.start.at))?,
    )
}
