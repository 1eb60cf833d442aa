//! The producer's and the consumer's cell of a scene.

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::RecordVerdict;
use highwater_core::sim::impact::{Blocker, Wait, Write};
use highwater_i18n::keys::slot;
use highwater_i18n::{Arg, Key, Text, say};
use highwater_summary::Service;

use super::context::SceneContext;
use super::{ClientCell, outages};
use crate::steps::labels::{
    duration, explain_unreadable_record, label, plain_label, strong_label, unnamed_loss_label,
};
use crate::steps::{Label, Line, Tone};
use crate::timeline::{Lane, MarkKind, Missing};

/// Labels for failed writes and readable records omit a latency shorter than this. Ack labels always show theirs.
const LONG_WAIT: Millis = Millis(200);

/// Builds the producer's and the consumer's cell. `was_offline` is true if no leader served clients at the end of the
/// previous row. In that case, only the last row repeats the separate "no leader" label.
pub fn client_cells(context: &SceneContext<'_>, was_offline: bool) -> [ClientCell; 2] {
    let (is_offline, status) = (context.is_offline(), context.status);
    let has_leader = (status.partition.leader).is_some_and(|id| status.leaders.contains(id));
    let cell = |service, mut labels: Vec<Label>| {
        let mut offline = is_offline.then(|| match has_leader {
            true => say!(context.text, StoryLeaderSilent),
            false => say!(context.text, TimelineNoLeader),
        });
        // Repeat an ongoing read outage if the cell has other labels. Otherwise a newly readable record would seem to
        // reach a consumer that is stuck.
        let repeats = service == Service::Reads && !is_offline && !labels.is_empty();
        let outage_labels = outages::outage_labels(context, service, repeats, &mut offline);
        let offline = offline.filter(|_| !was_offline || context.is_last);
        labels.extend(outage_labels.into_iter().chain(offline.map(plain_label)));
        let line = outages::outages_overlapping_row(context, service)
            .next()
            .map(|_| Line::Outage);
        ClientCell {
            labels,
            line,
            is_offline,
        }
    };
    [
        cell(Service::Writes, producer_labels(context)),
        cell(Service::Reads, consumer_labels(context)),
    ]
}

/// Returns the records that were lost in this scene. Only acknowledged and `acks=0` records count.
pub fn lost_records(context: &SceneContext<'_>) -> Vec<u64> {
    RecordGroup::of(context, Lane::Producer, &|kind| *kind == MarkKind::Lost).records
}

/// Records with the same outcome in a scene, and the longest time that one waited for its result or to become readable.
#[derive(Default)]
struct RecordGroup {
    records: Vec<u64>,
    wait: Millis,
}

impl RecordGroup {
    /// Collects the records from the scene's marks in `lane`. `wanted` selects the kinds of mark to include.
    fn of(
        context: &SceneContext<'_>,
        lane: Lane,
        wanted: &dyn Fn(&MarkKind) -> bool,
    ) -> RecordGroup {
        let mut group = RecordGroup::default();
        for mark in context.marks(lane).filter(|mark| wanted(&mark.kind)) {
            let Some(records) = mark.records else {
                continue;
            };
            group
                .records
                .extend(records.first..records.first + records.count);
            if let MarkKind::Acked((_, wait))
            | MarkKind::NotAcked(_, (_, wait))
            | MarkKind::Readable((_, wait)) = mark.kind
            {
                group.wait = group.wait.max(wait);
            }
        }
        group.records.sort();
        group.records.dedup();
        group
    }

    /// Builds a label from the locale message `key`, which names the group's records, followed by `rest`. Returns `None`
    /// for an empty group.
    fn to_label(&self, text: &Text, tone: Tone, key: Key, rest: &str) -> Option<Label> {
        let names = [(slot::records, Arg::RecordList(&self.records))];
        (!self.records.is_empty()).then(|| label(tone, text.fill(key, &names), rest.to_owned()))
    }

    /// The group's longest latency as text, or `None` if it is shorter than [`LONG_WAIT`].
    fn format_long_wait(&self) -> Option<String> {
        (self.wait >= LONG_WAIT).then(|| duration(self.wait))
    }
}

fn producer_labels(context: &SceneContext<'_>) -> Vec<Label> {
    let text = context.text;
    let group =
        |wanted: &dyn Fn(&MarkKind) -> bool| RecordGroup::of(context, Lane::Producer, wanted);
    let without_ack = |why| {
        group(
            &|kind| matches!(kind, MarkKind::NotAcked(outcome, _) if Missing::of(*outcome) == why),
        )
    };
    let failed = |why, key| {
        let group = without_ack(why);
        let after = group
            .format_long_wait()
            .map(|wait| say!(text, TimelineAfter, wait));
        group.to_label(text, Tone::Warning, key, &after.unwrap_or_default())
    };
    let acked = group(&|kind| matches!(kind, MarkKind::Acked(_)));
    let within = match acked.format_long_wait() {
        Some(wait) if acked.records.len() > 1 => say!(text, StoryWithin, wait),
        _ => say!(text, TimelineIn, wait = duration(acked.wait)),
    };
    let unconfirmed = without_ack(Missing::NotRequested);
    let lost = group(&|kind| *kind == MarkKind::Lost);
    let (no_ack, silently) = (say!(text, TimelineNoAck), say!(text, StorySilently));
    let (waiting, _) = waiting_records(context, |record, write| {
        (write.ack.as_ref()).filter(|_| context.has_happened(record.sent.event))
    });
    let records = Arg::RecordList(&waiting);
    let labels = [
        acked.to_label(text, Tone::Acked, Key::StoryAcked, &within),
        failed(Missing::Rejected, Key::TimelineRejected),
        failed(Missing::Unknown, Key::StoryUnknown),
        unconfirmed.to_label(text, Tone::Record, Key::StoryRecords, &no_ack),
        lost.to_label(text, Tone::Lost, Key::TimelineLost, &silently),
        (!waiting.is_empty()).then(|| strong_label(Tone::Wait, say!(text, StoryWaits, records))),
    ];
    labels.into_iter().flatten().collect()
}

fn consumer_labels(context: &SceneContext<'_>) -> Vec<Label> {
    let text = context.text;
    let group = |wanted: fn(&MarkKind) -> bool| RecordGroup::of(context, Lane::Consumer, &wanted);
    let read = group(|kind| matches!(kind, MarkKind::Read(..)));
    let readable = group(|kind| matches!(kind, MarkKind::Readable(_)));
    let duplicated = group(|kind| *kind == MarkKind::Duplicated);
    let lost = group(|kind| *kind == MarkKind::Lost);
    let delay = (readable.format_long_wait())
        .map_or(String::new(), |wait| say!(text, TimelineHiddenFor, wait));
    let labels = [
        (read.to_label(text, Tone::Hw, Key::StoryReads, &delay)).or(readable.to_label(
            text,
            Tone::Hw,
            Key::TimelineReadable,
            &delay,
        )),
        duplicated.to_label(text, Tone::Warning, Key::TimelineDuplicated, ""),
        lost.to_label(text, Tone::Severe, Key::StoryGone, ""),
        describe_unreadable_records(context).map(|words| strong_label(Tone::Wait, words)),
    ];
    let unnamed = context
        .marks(Lane::Consumer)
        .filter_map(|mark| match mark.kind {
            MarkKind::LostUnnamed(loss) => Some(unnamed_loss_label(text, loss)),
            _ => None,
        });
    labels.into_iter().flatten().chain(unnamed).collect()
}

/// Names the records that are appended, not discarded and not yet readable at the scene's end, and why the first one waits.
fn describe_unreadable_records(context: &SceneContext<'_>) -> Option<String> {
    let text = context.text;
    let (hidden, by) = waiting_records(context, |record, write| {
        let is_appended =
            (record.appended.first()).is_some_and(|a| context.has_happened(a.since.event));
        let is_discarded = write.discarded_at().is_some_and(|at| at <= context.end.at);
        (write.hidden.as_ref()).filter(|_| is_appended && !is_discarded)
    });
    hidden.first()?;
    let words = say!(text, TimelineHidden, records = Arg::RecordList(&hidden));
    Some(match by {
        // Omit a missing leader as the reason, because the cell's grey background already shows it.
        None | Some(Blocker::LeaderDown(_) | Blocker::NoEligibleLeader(_)) => words,
        Some(by) => {
            let reason = explain_unreadable_record(text, context.index(), by, context.end.at);
            say!(text, TimelineDetail, a = words, b = reason)
        }
    })
}

/// Returns the records that are still waiting at the end of the scene, and why the first one waits.
/// `wait_of` selects the wait: for the ack, or to become readable.
fn waiting_records<'a>(
    context: &SceneContext<'a>,
    wait_of: impl Fn(&RecordVerdict, &'a Write) -> Option<&'a Wait>,
) -> (Vec<u64>, Option<&'a Blocker>) {
    let (now, mut records, mut by) = (context.end.at, Vec::new(), None);
    // Take the wait's reason from just before the next scene, when the requests in flight have arrived.
    let settled = context
        .next
        .map_or(now, |next| next.since(Millis(1)).max(now));
    let sent = context
        .input
        .verdict
        .records
        .iter()
        .take_while(|record| record.sent.at <= now);
    for record in sent {
        let wait = context
            .input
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
