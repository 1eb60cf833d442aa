//! The incidents that are labelled above the charts: faults, outages, shutdowns, ISR changes and duplicated records.

use std::cmp::Ordering;

use highwater_core::kafka::event::{ChangeReason, EventKind};
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::sim::Run;
use highwater_i18n::{Text, say};
use highwater_summary::{BrokerFault, NOTICEABLE};

use crate::steps::labels::{duration, incident, of_broker};
use crate::timeline::{Lane, Mark, MarkKind, SpanKind};
use crate::view::Source;

/// An incident that recurs more often than this gets one label for all its occurrences.
const MAX_SEPARATE_LABELS: usize = 3;
/// The CSS class of a bar that shows a problem for clients, such as a long outage or a rejected send.
pub const WARNING_CLASS: &str = "chart-warning";

/// A horizontal bar on the time axis, with a label such as "no leader for 9 s". The bar has one piece for each of
/// `intervals`, which are in time order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LabelledBar {
    pub label: String,
    pub class: &'static str,
    pub intervals: Vec<(Millis, Millis)>,
}

/// All occurrences of one kind of incident.
struct IncidentGroup {
    broker: Option<BrokerId>,
    name: String,
    class: &'static str,
    /// Each occurrence as `((start, end), duration)`. The duration is `None` if it is instantaneous or never ends.
    occurrences: Vec<((Millis, Millis), Option<Millis>)>,
}

impl IncidentGroup {
    fn labelled_bars(&self, text: &Text) -> impl Iterator<Item = LabelledBar> {
        let count = self.occurrences.len();
        let n = if count > MAX_SEPARATE_LABELS {
            count
        } else {
            1
        };
        self.occurrences.chunks(n).map(move |occurrences| {
            let total = occurrences
                .iter()
                .try_fold(Millis(0), |sum, (_, length)| Some(sum.plus((*length)?)));
            let label = match total.map(duration) {
                None => self.name.clone(),
                Some(wait) if n == 1 => say!(text, TimelineFor, state = self.name, wait),
                Some(wait) => say!(text, ChartRepeated, state = self.name, n, wait),
            };
            LabelledBar {
                label: self
                    .broker
                    .map(|broker| of_broker(text, broker, &label))
                    .unwrap_or(label),
                class: self.class,
                intervals: occurrences.iter().map(|(interval, _)| *interval).collect(),
            }
        })
    }
}

/// Returns the labelled bars of the faults, outages, shutdowns, ISR changes and duplicates between `from` and `to`.
pub fn incident_bars(
    source: &Source<'_>,
    (from, to): (Millis, Millis),
    text: &Text,
) -> Vec<LabelledBar> {
    let mut groups: Vec<IncidentGroup> = Vec::new();
    let mut add = |broker, name, class, occurrence| match groups
        .iter_mut()
        .find(|group| (group.broker, &group.name, group.class) == (broker, &name, class))
    {
        Some(group) => group.occurrences.push(occurrence),
        None => groups.push(IncidentGroup {
            broker,
            name,
            class,
            occurrences: vec![occurrence],
        }),
    };
    let marks = source.timeline.marks.iter();
    for mark in marks.filter(|mark| (from..=to).contains(&mark.at)) {
        if let Some(name) = point_event_label(text, source.run, mark) {
            add(None, name, "chart-instant", ((mark.at, mark.at), None));
        }
    }
    let spans = source.timeline.spans.iter();
    for span in spans.filter(|span| span.overlaps(from, to)) {
        let Some(name) = incident(text, span.kind) else {
            continue;
        };
        let length = span.end.map(|end| end.since(span.start));
        let is_brief = length.is_some_and(|length| length < NOTICEABLE);
        let occurrence = ((span.start, span.end.unwrap_or(to)), length);
        match (span.lane, span.kind) {
            // A brief shutdown would have no visible width, so draw it as a point event.
            (Lane::Broker(broker), SpanKind::ShuttingDown) if is_brief => {
                let name = say!(text, TimelineShutsDown, broker);
                add(
                    None,
                    name,
                    "chart-instant",
                    ((span.start, span.start), None),
                );
            }
            (Lane::Broker(id), SpanKind::Fault(BrokerFault::Down))
                if source.index.at(span.start).crashed.contains(id) =>
            {
                add(
                    Some(id),
                    say!(text, ChartCrashed),
                    "chart-quiet",
                    occurrence,
                );
            }
            (Lane::Broker(id), SpanKind::HoldsHw) => add(Some(id), name, WARNING_CLASS, occurrence),
            (Lane::Broker(id), _) => add(Some(id), name, "chart-quiet", occurrence),
            _ if is_brief => add(None, name, "chart-quiet", occurrence),
            _ => add(None, name, WARNING_CLASS, occurrence),
        }
    }
    groups
        .iter()
        .flat_map(|group| group.labelled_bars(text))
        .collect()
}

/// Labels a duplicated record or an ISR change, such as "ISR shrinks to …". Only ISR changes that the leader requested
/// (AlterPartition) get a label.
fn point_event_label(text: &Text, run: &Run, mark: &Mark) -> Option<String> {
    if mark.kind == MarkKind::Duplicated {
        return Some(say!(text, ChartDuplicate));
    }
    match &run.events.get(mark.event?.0 as usize)?.kind {
        EventKind::PartitionChanged {
            before,
            after,
            reason: ChangeReason::AlterPartition(_),
            ..
        } => match after.isr.len().cmp(&before.isr.len()) {
            Ordering::Less => Some(say!(text, TimelineIsrShrinks, isr = after.isr)),
            Ordering::Greater => Some(say!(text, TimelineIsrGrows, isr = after.isr)),
            Ordering::Equal => None,
        },
        _ => None,
    }
}
