//! The incidents of a run: faults, partition outages, shutdowns, ISR changes and duplicates.
//!
//! Lanes draw them as labelled bars. Charts has ribbons for all but the duplicates, and gives the
//! labels to screen readers.

use std::cmp::Ordering;

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_i18n::{Text, say};
use highwater_summary::{BrokerFault, NOTICEABLE, RunIndex};
use serde::{Deserialize, Serialize};

use super::Form;
use crate::steps::labels::{incident, of_broker, with_duration};
use crate::timeline::{Lane, Mark, MarkKind, Span, SpanKind};
use crate::view::Source;

/// An incident that recurs more often than this gets one label for all its occurrences.
const MAX_SEPARATE_LABELS: usize = 3;
/// The CSS class of a bar that shows a problem for clients, such as an outage or a rejected send.
pub const WARNING_CLASS: &str = "chart-warning";
/// The CSS class of lost records, and of an outage that never ends.
pub const LOSS_CLASS: &str = "chart-loss";
/// The CSS class of an incident without a duration, such as a change of the ISR.
pub const INSTANT_CLASS: &str = "chart-instant";

/// The kinds of incident that a lesson chooses from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum IncidentKind {
    /// A broker is down, shutting down, frozen, cut off or not fetching.
    Broker,
    /// A follower holds the HW back.
    Hold,
    NoLeader,
    BelowMinIsr,
    IsrChange,
    Duplicate,
    /// Writes or reads stop. These shade a lane instead of having a bar above the lanes.
    Outages,
}

impl IncidentKind {
    fn of_mark(mark: &Mark) -> IncidentKind {
        match mark.kind {
            MarkKind::Duplicated => IncidentKind::Duplicate,
            _ => IncidentKind::IsrChange,
        }
    }

    fn of_span(kind: SpanKind) -> IncidentKind {
        match kind {
            SpanKind::HoldsHw => IncidentKind::Hold,
            SpanKind::NoLeader => IncidentKind::NoLeader,
            SpanKind::BelowMinIsr => IncidentKind::BelowMinIsr,
            _ => IncidentKind::Broker,
        }
    }
}

/// A horizontal bar on the time axis, with a label such as "no leader for 9 s". The bar has one
/// piece for each of `intervals`, which are in time order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LabelledBar {
    pub label: String,
    pub class: &'static str,
    pub intervals: Vec<(Millis, Millis)>,
    /// The index of the interval that the label describes.
    pub labelled: usize,
    /// Whether the bar is a wait or an outage that has not ended.
    pub is_open: bool,
}

/// A period on the time axis, and its duration if it has one. The duration does not depend on the
/// range shown.
#[derive(Clone, Copy)]
pub struct Occurrence {
    pub interval: (Millis, Millis),
    pub duration: Option<Millis>,
}

impl Occurrence {
    fn instant(at: Millis) -> Occurrence {
        Occurrence {
            interval: (at, at),
            duration: None,
        }
    }

    fn is_instant(&self) -> bool {
        let (from, to) = self.interval;
        from == to
    }
}

impl LabelledBar {
    /// A bar with one piece.
    pub fn single(label: String, class: &'static str, interval: (Millis, Millis)) -> LabelledBar {
        LabelledBar {
            label,
            class,
            intervals: vec![interval],
            labelled: 0,
            is_open: false,
        }
    }

    /// Joins occurrences into up to two bars: those with a duration, and those without. `label`
    /// gets the index of a bar's longest occurrence. A total would change with the range shown, so
    /// there is none.
    pub fn merged(
        text: &Text,
        occurrences: &[Occurrence],
        class: &'static str,
        label: &dyn Fn(usize) -> String,
    ) -> Vec<LabelledBar> {
        let bar = |has_duration: bool| {
            let own: Vec<usize> = (0..occurrences.len())
                .filter(|index| occurrences[*index].duration.is_some() == has_duration)
                .collect();
            // Searching backwards picks the earliest of equally long occurrences.
            let labelled = (0..own.len())
                .rev()
                .max_by_key(|place| occurrences[own[*place]].duration)?;

            let mut label = label(own[labelled]);
            if has_duration && own.len() > 1 {
                label = say!(text, ChartLongestOf, value = label, n = own.len());
            }
            Some(LabelledBar {
                label,
                class,
                intervals: own
                    .iter()
                    .map(|index| occurrences[*index].interval)
                    .collect(),
                labelled,
                is_open: false,
            })
        };
        [true, false].into_iter().filter_map(bar).collect()
    }

    /// Gives each occurrence its own bar, or merges them if there are more than
    /// [`MAX_SEPARATE_LABELS`].
    pub fn separate_or_merged(
        text: &Text,
        occurrences: &[Occurrence],
        class: &'static str,
        label: &dyn Fn(usize) -> String,
    ) -> Vec<LabelledBar> {
        if occurrences.len() > MAX_SEPARATE_LABELS {
            return LabelledBar::merged(text, occurrences, class, label);
        }

        occurrences
            .iter()
            .enumerate()
            .map(|(index, one)| LabelledBar::single(label(index), class, one.interval))
            .collect()
    }
}

/// All occurrences of one kind of incident.
struct IncidentGroup {
    kind: IncidentKind,
    broker: Option<BrokerId>,
    name: String,
    occurrences: Vec<Occurrence>,
}

impl IncidentGroup {
    fn incidents(&self, text: &Text) -> Vec<LabelledBar> {
        let label = |index: usize| {
            let label = with_duration(text, self.name.clone(), self.occurrences[index].duration);
            match self.broker {
                Some(broker) => of_broker(text, broker, &label),
                None => label,
            }
        };
        let class = match self.kind {
            _ if self.occurrences.iter().all(Occurrence::is_instant) => INSTANT_CLASS,
            IncidentKind::Hold => WARNING_CLASS,
            // The state of the partition is only a cause. Each client's track shows its own outages, which
            // can last longer.
            _ => "chart-quiet",
        };

        LabelledBar::separate_or_merged(text, &self.occurrences, class, &label)
    }
}

/// Incidents grouped by broker and name, in the order in which they were first added.
#[derive(Default)]
struct IncidentGroups(Vec<IncidentGroup>);

impl IncidentGroups {
    fn add(
        &mut self,
        kind: IncidentKind,
        broker: Option<BrokerId>,
        name: String,
        occurrence: Occurrence,
    ) {
        let mut groups = self.0.iter_mut();
        match groups.find(|group| group.broker == broker && group.name == name) {
            Some(group) => group.occurrences.push(occurrence),
            None => self.0.push(IncidentGroup {
                kind,
                broker,
                name,
                occurrences: vec![occurrence],
            }),
        }
    }
}

/// Returns the labelled bars of the faults, outages, shutdowns, ISR changes and duplicates between
/// `from` and `to`.
pub(super) fn incident_bars(
    source: &Source<'_>,
    form: Form,
    (from, to): (Millis, Millis),
    is_shown: &dyn Fn(IncidentKind) -> bool,
    text: &Text,
) -> Vec<LabelledBar> {
    let mut groups = IncidentGroups::default();

    let marks = source
        .timeline
        .marks
        .iter()
        .filter(|mark| is_shown(IncidentKind::of_mark(mark)));
    for mark in marks.filter(|mark| (from..=to).contains(&mark.at)) {
        if let Some(name) = point_event_label(text, source.index, mark) {
            let kind = IncidentKind::of_mark(mark);
            groups.add(kind, None, name, Occurrence::instant(mark.at));
        }
    }

    let spans = source
        .timeline
        .spans
        .iter()
        .filter(|span| is_shown(IncidentKind::of_span(span.kind)));
    for span in spans.filter(|span| span.overlaps(from, to)) {
        let Some(name) = incident(text, span.kind) else {
            continue;
        };
        let is_brief = span.duration().is_some_and(|length| length < NOTICEABLE);
        let occurrence = Occurrence {
            interval: (span.start, span.end.unwrap_or(to)),
            duration: span.duration(),
        };
        let kind = IncidentKind::of_span(span.kind);
        match (span.lane, span.kind) {
            // A brief shutdown would have no visible width, so draw it as a point event.
            (Lane::Broker(broker), SpanKind::ShuttingDown) if is_brief => {
                let name = say!(text, TimelineShutsDown, broker);
                groups.add(kind, None, name, Occurrence::instant(span.start));
            }
            (Lane::Broker(id), SpanKind::Fault(BrokerFault::Down))
                if source.index.at(span.start).crashed.contains(id) =>
            {
                groups.add(kind, Some(id), say!(text, ChartCrashed), occurrence);
            }
            (Lane::Broker(id), _) => groups.add(kind, Some(id), name, occurrence),
            // The cluster above the lanes still marks a failed leader as the leader.
            (_, SpanKind::NoLeader) if form.is_lanes() => {
                let name = failed_leader_label(text, source.index, span, to).unwrap_or(name);
                groups.add(kind, None, name, occurrence);
            }
            _ => groups.add(kind, None, name, occurrence),
        }
    }

    groups.0.iter().flat_map(|it| it.incidents(text)).collect()
}

/// "leader down" or "leader silent", for an outage in which the controller has listed a leader at
/// all times up to `now`.
fn failed_leader_label(
    text: &Text,
    index: &RunIndex,
    outage: &Span,
    now: Millis,
) -> Option<String> {
    let leaderless = index.spans(|status| status.partition.leader.is_none().then_some(()));
    if leaderless
        .iter()
        .any(|period| period.start <= now && outage.overlaps(period.start, period.start))
    {
        return None;
    }

    let status = index.at(outage.start);
    let leader = status.partition.leader?;
    if status.down.contains(leader) {
        Some(say!(text, ChartLeaderDown))
    } else if status.leaders.contains(leader) {
        Some(say!(text, ChartLeaderUnresponsive))
    } else {
        None
    }
}

/// Labels a duplicated record or an ISR change, such as "ISR shrinks to …". Only ISR changes that
/// the leader requested (AlterPartition) get a label.
fn point_event_label(text: &Text, index: &RunIndex, mark: &Mark) -> Option<String> {
    if mark.kind == MarkKind::Duplicated {
        return Some(say!(text, ChartDuplicate));
    }
    let change = index.partition_change(mark.event?)?;
    let isr = &change.after.isr;
    match isr.len().cmp(&change.before.isr.len()) {
        _ if !change.is_proposed_by_leader() => None,
        Ordering::Less => Some(say!(text, TimelineIsrShrinks, isr = *isr)),
        Ordering::Greater => Some(say!(text, TimelineIsrGrows, isr = *isr)),
        Ordering::Equal => None,
    }
}
