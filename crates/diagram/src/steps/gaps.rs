//! Labels the long idle periods between the rows of the Steps table.

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::message::Body;
use highwater_i18n::{Text, say};

use super::IdleGap;
use super::labels::{duration, with_non_breaking_durations};
use crate::pause;
use crate::view::{Source, TimelineOptions};

/// An idle period between rows that is shorter than this gets no label, unless the user has
/// expanded it.
const MIN_LABELLED_GAP: Millis = Millis(300);
/// An idle period shorter than this gets a label only if a timer (not a script step) ended it, or
/// it is expanded.
const MIN_GAP_WITHOUT_TIMER: Millis = Millis(2_000);

/// The idle period between the rows at `from` and `to`, or `None` if it gets no label.
pub(super) fn between(
    from: Millis,
    to: Millis,
    sources: &[Source<'_>],
    options: &TimelineOptions,
    text: &Text,
) -> Option<IdleGap> {
    let open = options.unfolded.iter().any(|at| (from..to).contains(at));
    if to.since(from) < MIN_LABELLED_GAP && !open {
        return None;
    }

    let reason = sources.iter().find_map(|source| {
        let marks = source.timeline.marks_at(to).iter();
        marks
            .filter_map(|mark| mark.event)
            .find_map(|event| pause::describe_timer_that_ended_pause(text, source.run, from, event))
    });
    if reason.is_none() && to.since(from) < MIN_GAP_WITHOUT_TIMER && !open {
        return None;
    }

    let mut label = say!(text, TimelineLater, wait = duration(to.since(from)));
    if let Some(reason) = reason {
        label = say!(text, TimelineDetail, a = label, b = reason);
    }
    if open {
        let messages = &sources.first()?.run.messages;
        let count = |is_kind: fn(&Body) -> bool| {
            let inside = messages
                .iter()
                .filter(|message| from < message.sent_at && message.sent_at < to);
            inside
                .filter(|message| is_kind(&message.message.body))
                .count()
        };
        label = say!(
            text,
            TimelineMeanwhile,
            gap = label,
            fetches = count(|body| matches!(body, Body::FetchRequest(_))),
            writes = count(|body| matches!(body, Body::ProduceRequest(_))),
            heartbeats = count(|body| matches!(body, Body::HeartbeatRequest(_))),
        );
    }

    Some(IdleGap {
        from,
        text: with_non_breaking_durations(&label),
        open,
    })
}
