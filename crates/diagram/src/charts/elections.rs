//! The elections that the partition's strip marks: those from outside the ISR, and those that lose
//! records.

use highwater_core::kafka::event::{Election, EventKind};
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_i18n::{Arg, Text, say};

use crate::timeline::{Lane, SendLatency};
use crate::view::Source;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ElectionMark {
    pub at: Millis,
    /// The full label, then any shorter one.
    pub wordings: Vec<String>,
    pub kind: ElectionKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ElectionKind {
    Unclean,
    FromElr,
    /// The new leader lacks the records that were sent at these times.
    Loss(Vec<Millis>),
}

/// Returns the marks between `from` and `to`. An unclean election that loses records has two.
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
    by_event
        .filter_map(|marks| {
            let event = source.run.events.get(marks[0].event?.0 as usize)?;
            let (wordings, kind) = match &event.kind {
                EventKind::PartitionChanged {
                    after, election, ..
                } => describe_election(*election, after.leader?, text)?,
                // The timeline has this event only with the records that it loses.
                EventKind::BecameLeader { broker, .. } => {
                    let lost = source.timeline.sends.iter().filter(|send| {
                        let mut ranges = marks.iter().filter_map(|mark| mark.records);
                        ranges.any(|records| records.contains(send.records.first))
                    });
                    describe_loss(&lost.collect::<Vec<_>>(), *broker, text)
                }
                _ => return None,
            };
            let at = event.at;
            Some(ElectionMark { at, wordings, kind })
        })
        .collect()
}

fn describe_election(
    election: Election,
    broker: BrokerId,
    text: &Text,
) -> Option<(Vec<String>, ElectionKind)> {
    let unclean = |full| {
        (
            vec![full, say!(text, SettingUnclean)],
            ElectionKind::Unclean,
        )
    };
    match election {
        Election::Unclean => Some(unclean(say!(text, TimelineUncleanElection, broker))),
        Election::LastKnownLeader => Some(unclean(say!(text, TimelineLastLeaderElection, broker))),
        Election::FromElr => {
            let full = say!(text, TimelineElrElection, broker);
            Some((
                vec![full, say!(text, ChartElrElection)],
                ElectionKind::FromElr,
            ))
        }
        Election::None | Election::FromIsr | Election::NoLeader => None,
    }
}

fn describe_loss(
    lost: &[&SendLatency],
    broker: BrokerId,
    text: &Text,
) -> (Vec<String>, ElectionKind) {
    let n: u64 = lost.iter().map(|send| send.records.count).sum();
    let label = if lost.iter().all(|send| send.ack.is_ok()) {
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
    (vec![label], ElectionKind::Loss(times))
}
