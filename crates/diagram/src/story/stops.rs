//! Marks the rows in which a stop of writes or reads begins and ends, so that a reader can find the answer's durations.

use highwater_core::sim::impact::Blocker;
use highwater_i18n::answer::stop_cause;
use highwater_i18n::impact::blocker;
use highwater_i18n::say;
use highwater_summary::scenes::{Opening, Scene};
use highwater_summary::{Service, ServiceStop};

use super::frame::Frame;
use crate::steps::labels::duration;

/// The phrases for the stops that begin or end in a row, in order. One that goes on is also named in the last row, or
/// if `repeats` is set. `offline` says why no leader serves clients, and is left over if no phrase includes it.
pub fn phrases(
    frame: &Frame<'_>,
    service: Service,
    repeats: bool,
    offline: &mut Option<String>,
) -> Vec<String> {
    let (text, times) = (frame.text, &frame.times);
    let name = match service {
        Service::Writes => say!(text, StoryWrites),
        Service::Reads => say!(text, StoryReadsName),
    };
    let phrase = |stop: &ServiceStop| {
        let (start, length) = (stop.period.start, stop.period.duration().map(duration));
        let begins = times.contains(&start);
        let ends = stop.period.end.is_some_and(|end| end < times.end);
        // The length of a stop that has not ended would answer a question about it.
        if frame.hides_future && stop.period.end.is_none_or(|end| end > frame.limit) {
            return None;
        }
        let is_real = stop.hypothetical.is_none();
        let words = match (begins, length.filter(|_| ends)) {
            (true, Some(wait)) if is_real => say!(text, StoryStopsFor, name = name, wait = wait),
            (true, Some(wait)) => say!(text, StoryWouldStopFor, name = name, wait = wait),
            (false, Some(wait)) if is_real => say!(text, StoryResumes, name = name, wait = wait),
            (false, Some(wait)) => say!(text, StoryCouldResume, name = name, wait = wait),
            (_, None) if frame.is_last && stop.endless => {
                say!(text, StoryStaysStopped, name = name)
            }
            (true, None) if is_real => say!(text, StoryStops, name = name),
            (true, None) => say!(text, StoryWouldStop, name = name),
            (false, None) if frame.is_last || repeats => say!(text, StoryStillStopped, name = name),
            (false, None) => return None,
        };
        let words = match begins {
            true => words,
            false => say!(text, StorySince, state = words, n = frame.number_at(start)),
        };
        // Nothing else in a row shows that the consumer is fetching from the wrong broker.
        let stuck = (stop.blocker.as_ref()).filter(|by| {
            service == Service::Reads
                && matches!(by, Blocker::WrongLeader(_) | Blocker::Unreachable(_))
        });
        let reason = || offline.take().or(stuck.map(|by| blocker(text, by)));
        Some(match (!ends).then(reason).flatten() {
            Some(reason) => say!(text, TimelineDetail, a = words, b = reason),
            None => words,
        })
    };
    let during = |stop: &&ServiceStop| {
        stop.period.start < times.end && stop.period.end.is_none_or(|end| times.start <= end)
    };
    let stops = frame.index().stops.long(service);
    stops
        .filter(|_| !times.is_empty())
        .filter(during)
        .filter_map(phrase)
        .collect()
}

/// The cause of the stop whose end opens a scene.
pub fn cause(frame: &Frame<'_>, scene: &Scene) -> Option<String> {
    let Opening::Recovery(service) = scene.opening else {
        return None;
    };
    let mut stops = frame.index().stops.long(service);
    stop_cause(
        frame.text,
        stops.find(|stop| stop.period.end == Some(scene.start.at))?,
    )
}
