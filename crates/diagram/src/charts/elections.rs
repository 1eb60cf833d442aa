//! The elections that the partition's strip marks: those from outside the ISR, and those that lose
//! records.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_i18n::{Arg, Text, say};
use highwater_summary::{Election, ElectionKind, RunIndex};

use super::notes::Sample;
use crate::steps::labels::election_label;
use crate::timeline::{Lane, SendLatency, Timeline};
use crate::view::Source;

const TRIANGLE: &str = "m0-5l5.5 10h-11z";
pub const DIAMOND: &str = "m0-5.5l5.5 5.5l-5.5 5.5l-5.5-5.5z";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ElectionMark {
    pub at: Millis,
    /// The full label, then any shorter one.
    pub wordings: Vec<String>,
    pub kind: ElectionMarkKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ElectionMarkKind {
    Unclean {
        /// Whether the winner was chosen as the first replica that is not down.
        is_first_live: bool,
    },
    FromElr,
    /// The new leader lacks the records that were sent at these times.
    Loss(Vec<Millis>),
}

impl ElectionMark {
    pub fn is_loss(&self) -> bool {
        matches!(self.kind, ElectionMarkKind::Loss(_))
    }

    /// The shape of the marker, and the CSS class of the marker and its label.
    pub fn marker(&self) -> (&'static str, &'static str) {
        match self.kind {
            ElectionMarkKind::Unclean { .. } => (TRIANGLE, "chart-marker chart-warning"),
            ElectionMarkKind::FromElr => (DIAMOND, "chart-marker chart-readable"),
            ElectionMarkKind::Loss(_) => (TRIANGLE, "chart-marker chart-loss"),
        }
    }

    pub fn sample(&self) -> Sample {
        let (shape, class) = self.marker();
        Sample::Shape(shape, class.to_owned())
    }
}

/// Returns the marks between `from` and `to`. An unclean election that loses records has two. The
/// losses come first, so that their labels get the best places and other markers cover theirs.
pub fn election_marks(
    source: &Source<'_>,
    (from, to): (Millis, Millis),
    text: &Text,
) -> Vec<ElectionMark> {
    let marks = source.timeline.marks.iter();
    let marks: Vec<_> = marks
        .filter(|mark| mark.lane == Lane::Story && (from..=to).contains(&mark.at))
        .collect();

    let by_event = marks.chunk_by(|a, b| a.event == b.event);
    let (mut losses, others): (Vec<_>, Vec<_>) = by_event
        .filter_map(|marks| {
            let event = source.run.events.get(marks[0].event?.0 as usize)?;
            // The timeline has a `BecameLeader` event only with the records that it loses.
            let (wordings, kind) = if let EventKind::BecameLeader { broker, .. } = event.kind {
                let lost = source.timeline.sends.iter().filter(|send| {
                    let mut ranges = marks.iter().filter_map(|mark| mark.records);
                    ranges.any(|records| records.contains(send.records.first))
                });
                describe_loss(&lost.collect::<Vec<_>>(), source.timeline, broker, text)
            } else {
                let election = source.index.partition_change(event.id)?.election?;
                describe_election(election, source.index, text)?
            };
            let at = event.at;
            Some(ElectionMark { at, wordings, kind })
        })
        .partition(ElectionMark::is_loss);
    losses.extend(others);
    losses
}

/// The times of the clean handovers, which are too brief to show in a plot.
pub fn handover_times(source: &Source<'_>) -> Vec<Millis> {
    let marks = source.timeline.marks.iter();
    marks
        .filter(|mark| mark.lane == Lane::Story)
        .filter_map(|mark| {
            let election = source.index.partition_change(mark.event?)?.election?;
            (election.kind == ElectionKind::Handover).then_some(mark.at)
        })
        .collect()
}

fn describe_election(
    election: Election,
    index: &RunIndex,
    text: &Text,
) -> Option<(Vec<String>, ElectionMarkKind)> {
    let status = index.status_after_events(election.event.0 + 1);
    let mut replicas = status.partition.replicas.iter();
    let first_live = replicas.find(|id| !status.down.contains(**id));
    let unclean = |is_first_live| {
        let kind = ElectionMarkKind::Unclean { is_first_live };
        (say!(text, SettingUnclean), kind)
    };

    let (short, kind) = match election.kind {
        ElectionKind::Handover | ElectionKind::FromIsr => return None,
        ElectionKind::FromElr => (say!(text, ChartElrElection), ElectionMarkKind::FromElr),
        ElectionKind::LastKnownLeader => unclean(false),
        ElectionKind::Unclean => unclean(first_live == Some(&election.winner)),
    };
    Some((vec![election_label(text, election), short], kind))
}

fn describe_loss(
    lost: &[&SendLatency],
    timeline: &Timeline,
    broker: BrokerId,
    text: &Text,
) -> (Vec<String>, ElectionMarkKind) {
    let n: u64 = lost.iter().map(|send| send.records.count).sum();
    let all_lost = timeline.sends.iter().filter(|send| send.loss.is_some());
    let total: u64 = all_lost.map(|send| send.records.count).sum();
    let label = if n < total {
        say!(text, ChartLeadsWithoutSome, broker, n, total)
    } else if lost.iter().all(|send| send.ack.is_ok()) {
        say!(text, ChartLeadsWithoutAcked, broker, n)
    } else {
        say!(
            text,
            TimelineLeadsWithout,
            broker,
            records = Arg::SomeRecords(n)
        )
    };
    let times = lost.iter().map(|send| send.at).collect();
    (vec![label], ElectionMarkKind::Loss(times))
}
