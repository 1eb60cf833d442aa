//! The producer's and the consumer's cell of a scene.

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::RecordVerdict;
use highwater_core::sim::impact::{Blocker, Wait, Write};
use highwater_i18n::keys::slot;
use highwater_i18n::{Arg, Key, say};
use highwater_summary::Service;

use super::frame::Frame;
use super::{ClientCell, stops};
use crate::steps::labels::{duration, plain, strong, unnamed_loss, why_hidden};
use crate::steps::{Label, Line, Tone};
use crate::timeline::{Lane, MarkKind, Missing};

/// A shorter time between an append and its commit is normal replication.
const NOTICEABLY_HIDDEN: Millis = Millis(200);

/// The producer's cell and the consumer's. `was_offline` is the state after the previous scene.
pub fn cells(frame: &Frame<'_>, was_offline: bool) -> [ClientCell; 2] {
    let (is_offline, status) = (frame.is_offline(), frame.status);
    let has_leader = (status.partition.leader).is_some_and(|id| status.leaders.contains(id));
    let cell = |service, mut labels: Vec<Label>| {
        let mut offline = is_offline.then(|| match has_leader {
            true => say!(frame.text, StoryLeaderSilent),
            false => say!(frame.text, TimelineNoLeader),
        });
        // A record that becomes readable would otherwise seem to reach a consumer that is stuck.
        let repeats = service == Service::Reads && !is_offline && !labels.is_empty();
        let stops = stops::labels(frame, service, repeats, &mut offline);
        let offline = offline.filter(|_| !was_offline || frame.is_last);
        labels.extend(stops.into_iter().chain(offline.map(plain)));
        let line = stops::during(frame, service).next().map(|_| Line::Stopped);
        ClientCell {
            labels,
            line,
            is_offline,
        }
    };
    [
        cell(Service::Writes, producer(frame)),
        cell(Service::Reads, consumer(frame)),
    ]
}

/// The records that the producer considers written, and that are lost in a scene.
pub fn lost(frame: &Frame<'_>) -> Vec<u64> {
    RecordGroup::lost(frame).records
}

/// The records that have one outcome in a scene, and the longest of their waits.
#[derive(Default)]
struct RecordGroup {
    records: Vec<u64>,
    wait: Millis,
}

impl RecordGroup {
    /// Collects the marks of a lane for which `wait_of` gives a wait.
    fn of(
        frame: &Frame<'_>,
        lane: Lane,
        wait_of: &dyn Fn(&MarkKind) -> Option<Millis>,
    ) -> RecordGroup {
        let mut group = RecordGroup::default();
        for mark in frame.marks(lane) {
            if let (Some(wait), Some(records)) = (wait_of(&mark.kind), mark.records) {
                group
                    .records
                    .extend(records.first..records.first + records.count);
                group.wait = group.wait.max(wait);
            }
        }
        group.records.sort();
        group.records.dedup();
        group
    }

    fn lost(frame: &Frame<'_>) -> RecordGroup {
        RecordGroup::of(frame, Lane::Producer, &|kind| {
            (*kind == MarkKind::Lost).then_some(Millis(0))
        })
    }

    fn label(&self, frame: &Frame<'_>, tone: Tone, key: Key, rest: String) -> Option<Label> {
        let names = [(slot::records, Arg::RecordList(&self.records))];
        (!self.records.is_empty()).then(|| Label {
            tone,
            strong: frame.text.fill(key, &names),
            rest,
            records: None,
        })
    }
}

fn producer(frame: &Frame<'_>) -> Vec<Label> {
    let text = frame.text;
    let group = |wait_of: &dyn Fn(&MarkKind) -> Option<Millis>| {
        RecordGroup::of(frame, Lane::Producer, wait_of)
    };
    let without_ack = |why: Missing| {
        group(&|kind| match kind {
            MarkKind::NotAcked(outcome, (_, wait)) if Missing::of(*outcome) == why => Some(*wait),
            _ => None,
        })
    };
    let acked = group(&|kind| match kind {
        MarkKind::Acked((_, wait)) => Some(*wait),
        _ => None,
    });
    let [rejected, unknown, unconfirmed] =
        [Missing::Rejected, Missing::Unknown, Missing::NotRequested].map(without_ack);
    let after = |group: &RecordGroup| match group.wait {
        wait if wait < NOTICEABLY_HIDDEN => String::new(),
        wait => say!(text, TimelineAfter, wait = duration(wait)),
    };
    let within = match (acked.records.len(), duration(acked.wait)) {
        (2.., wait) if acked.wait >= NOTICEABLY_HIDDEN => say!(text, StoryWithin, wait = wait),
        (_, wait) => say!(text, TimelineIn, wait = wait),
    };
    let (waiting, _) = waiting(frame, |record, write| {
        write
            .ack
            .as_ref()
            .filter(|_| frame.has_happened(record.sent.event))
    });
    let waits = (!waiting.is_empty()).then(|| {
        strong(
            Tone::Wait,
            say!(text, StoryWaits, records = Arg::RecordList(&waiting)),
        )
    });
    let labels = [
        acked.label(frame, Tone::Acked, Key::StoryAcked, within),
        rejected.label(
            frame,
            Tone::Warning,
            Key::TimelineRejected,
            after(&rejected),
        ),
        unknown.label(frame, Tone::Warning, Key::StoryUnknown, after(&unknown)),
        unconfirmed.label(
            frame,
            Tone::Record,
            Key::StoryRecords,
            say!(text, TimelineNoAck),
        ),
        RecordGroup::lost(frame).label(
            frame,
            Tone::Lost,
            Key::TimelineLost,
            say!(text, StorySilently),
        ),
        waits,
    ];
    labels.into_iter().flatten().collect()
}

fn consumer(frame: &Frame<'_>) -> Vec<Label> {
    let text = frame.text;
    let group = |matches: fn(&MarkKind) -> bool| {
        RecordGroup::of(frame, Lane::Consumer, &|kind| {
            matches(kind).then_some(Millis(0))
        })
    };
    let read = group(|kind| matches!(kind, MarkKind::Read(..)));
    let readable = RecordGroup::of(frame, Lane::Consumer, &|kind| match kind {
        MarkKind::Readable((_, wait)) => Some(*wait),
        _ => None,
    });
    let delay = match readable.wait {
        wait if wait < NOTICEABLY_HIDDEN => String::new(),
        wait => say!(text, TimelineHiddenFor, wait = duration(wait)),
    };
    let (hidden, by) = waiting(frame, |record, write| {
        let is_appended = record
            .appended
            .first()
            .is_some_and(|a| frame.has_happened(a.since.event));
        let is_discarded = write.discarded_at().is_some_and(|at| at <= frame.end.at);
        write
            .hidden
            .as_ref()
            .filter(|_| is_appended && !is_discarded)
    });
    let hidden = (!hidden.is_empty()).then(|| {
        let words = say!(text, TimelineHidden, records = Arg::RecordList(&hidden));
        strong(
            Tone::Wait,
            match by {
                // The cell says "no leader" by itself.
                None | Some(Blocker::LeaderDown(_) | Blocker::NoEligibleLeader(_)) => words,
                Some(by) => {
                    let reason = why_hidden(text, frame.index(), by, frame.end.at);
                    say!(text, TimelineDetail, a = words, b = reason)
                }
            },
        )
    });
    let labels = [
        (read.label(frame, Tone::Hw, Key::StoryReads, delay.clone())).or(readable.label(
            frame,
            Tone::Hw,
            Key::TimelineReadable,
            delay,
        )),
        group(|kind| *kind == MarkKind::Duplicated).label(
            frame,
            Tone::Warning,
            Key::TimelineDuplicated,
            String::new(),
        ),
        group(|kind| *kind == MarkKind::Lost).label(
            frame,
            Tone::Harm,
            Key::StoryGone,
            String::new(),
        ),
        hidden,
    ];
    let unnamed = frame
        .marks(Lane::Consumer)
        .filter_map(|mark| match mark.kind {
            MarkKind::LostUnnamed(loss) => Some(unnamed_loss(text, loss)),
            _ => None,
        });
    labels.into_iter().flatten().chain(unnamed).collect()
}

/// The records whose wait goes on at the end of the scene, and what the first of them waits for.
fn waiting<'a>(
    frame: &Frame<'a>,
    wait_of: impl Fn(&RecordVerdict, &'a Write) -> Option<&'a Wait>,
) -> (Vec<u64>, Option<&'a Blocker>) {
    let (now, mut records, mut by) = (frame.end.at, Vec::new(), None);
    // The reason settles once the requests in flight have arrived.
    let settled = frame
        .next
        .map_or(now, |next| next.since(Millis(1)).max(now));
    let sent = frame
        .of
        .verdict
        .records
        .iter()
        .take_while(|record| record.sent.at <= now);
    for record in sent {
        let wait = frame
            .of
            .impact
            .record(record.record)
            .and_then(|write| wait_of(record, write));
        if let Some(wait) = wait.filter(|wait| wait.end.is_none_or(|end| now < end)) {
            records.push(record.record);
            by = by.or_else(|| {
                wait.holds
                    .iter()
                    .rfind(|hold| hold.start <= settled)
                    .map(|hold| &hold.by)
            });
        }
    }
    (records, by)
}
