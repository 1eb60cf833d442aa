//! The faults, outages, shutdowns and ISR shrinks that are labelled above the charts.

use highwater_core::kafka::event::{ChangeReason, EventKind, Stop};
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::scenario::Action;
use highwater_core::sim::Run;
use highwater_i18n::{Text, say};

use crate::steps::labels::{duration, incident, of_broker};
use crate::timeline::{Fault, Lane, Mark, SpanKind};
use crate::view::Source;

/// An incident that recurs more often than this gets one label for all its occurrences.
const MAX_SEPARATE: usize = 3;

/// A labelled incident, such as a broker crash, and the time intervals in which it occurs, in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Incident {
    pub label: String,
    pub class: &'static str,
    pub intervals: Vec<(Millis, Millis)>,
}

/// The incidents of a run within a time range.
pub fn incidents(source: &Source<'_>, (from, to): (Millis, Millis), text: &Text) -> Vec<Incident> {
    // Each incident with the durations of its intervals: `None` for a point in time or an unfinished interval.
    let mut found: Vec<(Incident, Vec<Option<Millis>>)> = Vec::new();
    let mut add =
        |label: String, class: &'static str, interval: (Millis, Millis), length: Option<Millis>| {
            if let Some(index) = found.iter().position(|(other, _)| other.label == label) {
                found[index].0.intervals.push(interval);
                found[index].1.push(length);
            } else {
                found.push((
                    Incident {
                        label,
                        class,
                        intervals: vec![interval],
                    },
                    vec![length],
                ));
            }
        };
    for mark in source
        .timeline
        .marks
        .iter()
        .filter(|mark| (from..=to).contains(&mark.at))
    {
        if let Some(label) = turning_point(text, source.run, mark) {
            add(label, "chart-instant", (mark.at, mark.at), None);
        }
    }
    let spans = source.timeline.spans.iter();
    for span in spans.filter(|span| span.start <= to && span.end.is_none_or(|end| end > from)) {
        let Some(name) = incident(text, span.kind) else {
            continue;
        };
        let (label, class) = match (span.lane, span.kind) {
            (Lane::Broker(broker), SpanKind::Fault(Fault::Down)) => {
                let name = if crashed(source.run, broker, span.start) {
                    say!(text, ChartCrashed)
                } else {
                    name
                };
                (of_broker(text, broker, &name), "chart-down")
            }
            (Lane::Broker(broker), _) => (of_broker(text, broker, &name), "chart-stall"),
            _ => (name, "chart-outage"),
        };
        add(
            label,
            class,
            (span.start, span.end.unwrap_or(to)),
            span.end.map(|end| end.since(span.start)),
        );
    }

    let mut labelled = Vec::new();
    for (all, lengths) in found {
        let n = if lengths.len() > MAX_SEPARATE {
            lengths.len()
        } else {
            1
        };
        for (intervals, lengths) in all.intervals.chunks(n).zip(lengths.chunks(n)) {
            let total = lengths.iter().try_fold(Millis(0), |sum, length| {
                length.map(|length| sum.plus(length))
            });
            let label = match total.map(duration) {
                None => all.label.clone(),
                Some(wait) if n == 1 => say!(text, TimelineFor, state = all.label, wait = wait),
                Some(wait) => say!(text, ChartRepeated, state = all.label, n = n, wait = wait),
            };
            labelled.push(Incident {
                label,
                class: all.class,
                intervals: intervals.to_vec(),
            });
        }
    }
    labelled
}

/// Returns a label if `mark` is the start of a broker shutdown or the removal of a slow follower from the ISR. Both
/// affect the plotted values, but neither counts as a fault, so they would otherwise have no label.
fn turning_point(text: &Text, run: &Run, mark: &Mark) -> Option<String> {
    match &run.events.get(mark.event?.0 as usize)?.kind {
        EventKind::Step { step } => match run.scenario.steps.get(*step as usize)?.action {
            Action::Stop(broker) => Some(say!(text, TimelineShutsDown, broker = broker)),
            _ => None,
        },
        EventKind::PartitionChanged {
            before,
            after,
            reason: ChangeReason::AlterPartition(_),
            ..
        } if after.isr.len() < before.isr.len() => {
            Some(say!(text, TimelineIsrShrinks, isr = after.isr))
        }
        _ => None,
    }
}

fn crashed(run: &Run, id: BrokerId, at: Millis) -> bool {
    let later = &run.events[run.events.partition_point(|event| event.at < at)..];
    later
        .iter()
        .take_while(|event| event.at == at)
        .any(|event| match event.kind {
            EventKind::BrokerStopped { broker, how, .. } => broker == id && how != Stop::Clean,
            _ => false,
        })
}
