//! Builds the producer and consumer cells of a Story row, with labels such as "✓ m1 acked" and
//! "reads m1".

use std::ops::Range;

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{Millis, Offset};
use highwater_core::kafka::log::merge_ranges;
use highwater_core::kafka::record::{Batch, Payload};
use highwater_core::sim::RecordVerdict;
use highwater_core::sim::impact::{Wait, Write};
use highwater_i18n::arg::list;
use highwater_i18n::keys::slot;
use highwater_i18n::{Arg, Key, Text, say};
use highwater_summary::losses::UnnamedLoss;
use highwater_summary::{ConsumerReset, Service};

use super::context::SceneContext;
use super::waits::describe_wait;
use super::{ClientCell, outages, reads};
use crate::marks::Line;
use crate::steps::labels::{
    duration, format_latency_range, label, offset_names, plain_label, strong_label,
    unnamed_loss_label,
};
use crate::steps::{Label, Meaning, Tone};
use crate::timeline::{Lane, LatencyRange, Mark, MarkKind, NoLatency};

/// The shortest latency that is worth showing for a failed write or a newly readable record.
const MIN_NOTABLE_LATENCY: Millis = Millis(200);

/// Returns `[producer cell, consumer cell]`. `was_offline` means that the previous row already
/// ended with no leader serving clients, so the "no leader" label need not be repeated until the
/// last row.
pub fn client_cells(
    context: &SceneContext<'_>,
    cluster: &Cluster,
    was_offline: bool,
) -> [ClientCell; 2] {
    let is_offline = context.is_offline();
    [Service::Writes, Service::Reads]
        .map(|service| client_cell(context, cluster, service, was_offline, is_offline))
}

fn client_cell(
    context: &SceneContext<'_>,
    cluster: &Cluster,
    service: Service,
    was_offline: bool,
    is_offline: bool,
) -> ClientCell {
    let mut labels = match service {
        Service::Writes => producer_labels(context, cluster),
        Service::Reads => consumer_labels(context, cluster),
    };
    let mut offline_reason = is_offline.then(|| describe_offline(context));

    // Repeat an ongoing read outage if the cell has other labels. Otherwise a newly readable record
    // would seem to reach a consumer that is stuck.
    let repeats_outage = service == Service::Reads && !is_offline && !labels.is_empty();
    let outage_labels =
        outages::outage_labels(context, service, repeats_outage, &mut offline_reason);
    labels.extend(outage_labels);
    // `outage_labels` has taken the reason if one of its labels includes it.
    if !was_offline || context.is_last {
        labels.extend(offline_reason.map(plain_label));
    }

    let outage = outages::outages_overlapping_row(context, service).next();
    ClientCell {
        labels,
        line: outage.is_some().then_some(Line::Outage),
        is_offline,
    }
}

/// Says why no leader serves clients.
fn describe_offline(context: &SceneContext<'_>) -> String {
    let elected = context.status.partition.leader;
    if elected.is_some_and(|id| context.status.leaders.contains(id)) {
        say!(context.text, StoryLeaderUnresponsive)
    } else {
        say!(context.text, TimelineNoLeader)
    }
}

/// Returns the numbers of the acknowledged or `acks=0` records that were lost in this scene.
pub fn lost_records(context: &SceneContext<'_>) -> Vec<u64> {
    RecordGroup::from_marks(context, &mut context.losses(Lane::Producer)).records
}

/// Whether a running replica still has a batch that the scene loses, and no leader was elected
/// without it.
fn has_offline_copy(
    context: &SceneContext<'_>,
    cluster: &Cluster,
    is_lost: impl Fn(&Batch) -> bool,
) -> bool {
    let mut changes = context
        .index()
        .partition_changes_in(context.events())
        .iter();
    let mut running = cluster.brokers.iter().filter(|broker| broker.is_up());
    context.status.leaders.is_empty()
        && changes.all(|change| change.election.is_none())
        && running.any(|broker| broker.log.batches().iter().any(&is_lost))
}

/// Records that share a label, such as "✓ m1–m3 acked", and the range of their latencies.
#[derive(Default)]
struct RecordGroup {
    records: Vec<u64>,
    waits: Option<LatencyRange>,
    meaning: Meaning,
}

impl RecordGroup {
    /// Collects the records of the scene's timeline events in column `lane` whose kind satisfies
    /// `wanted`.
    fn of(
        context: &SceneContext<'_>,
        lane: Lane,
        wanted: &dyn Fn(&MarkKind) -> bool,
    ) -> RecordGroup {
        let mut marks = context.marks(lane).filter(|mark| wanted(&mark.kind));
        RecordGroup::from_marks(context, &mut marks)
    }

    fn from_marks(
        context: &SceneContext<'_>,
        marks: &mut dyn Iterator<Item = &Mark>,
    ) -> RecordGroup {
        let mut group = RecordGroup::default();
        for mark in marks {
            let Some(records) = mark.records else {
                continue;
            };
            group
                .records
                .extend(records.first..records.first + records.count);
            if let MarkKind::Acked(own) | MarkKind::NotAcked(_, _, own) | MarkKind::Readable(own) =
                mark.kind
                && context.shows_times()
            {
                group.add_wait(own);
            }
        }

        group.records.sort();
        group.records.dedup();
        group
    }

    /// The records that column `lane` loses in the scene: those that are gone, and those that are
    /// only [offline](has_offline_copy).
    fn lost_and_offline(
        context: &SceneContext<'_>,
        cluster: &Cluster,
        lane: Lane,
    ) -> [RecordGroup; 2] {
        let all = RecordGroup::from_marks(context, &mut context.losses(lane));
        let has = |batch: &Batch, record| batch.records().is_some_and(|it| it.contains(record));
        let (offline, lost) = all
            .records
            .iter()
            .partition(|record| has_offline_copy(context, cluster, |batch| has(batch, *record)));
        [lost, offline].map(|records| RecordGroup {
            records,
            waits: None,
            meaning: Meaning::LostRecords,
        })
    }

    fn add_wait(&mut self, wait: LatencyRange) {
        let (shortest, longest) = self.waits.unwrap_or(wait);
        self.waits = Some((shortest.min(wait.0), longest.max(wait.1)));
    }

    /// For example, "hidden for 45 s". Empty if the records waited only briefly.
    fn describe_hidden_time(&self, text: &Text) -> String {
        self.format_notable_latency()
            .map_or(String::new(), |wait| say!(text, TimelineHiddenFor, wait))
    }

    /// Fills the locale message `key` with the group's records and appends `suffix`, as in "✓ m1
    /// acked" and "in 4 ms". Returns `None` for an empty group.
    fn to_label(&self, text: &Text, tone: Tone, key: Key, suffix: &str) -> Option<Label> {
        let names = [(slot::records, Arg::RecordList(&self.records))];
        let words = (!self.records.is_empty()).then(|| text.fill(key, &names))?;
        Some(label(tone, words, suffix.to_owned()).meaning(self.meaning))
    }

    fn format_notable_latency(&self) -> Option<String> {
        let notable = self
            .waits
            .filter(|(_, longest)| *longest >= MIN_NOTABLE_LATENCY);
        notable.map(format_latency_range)
    }
}

fn producer_labels(context: &SceneContext<'_>, cluster: &Cluster) -> Vec<Label> {
    let text = context.text;
    let group =
        |wanted: &dyn Fn(&MarkKind) -> bool| RecordGroup::of(context, Lane::Producer, wanted);
    let without_ack =
        |why| group(&|kind| matches!(kind, MarkKind::NotAcked(found, ..) if *found == why));
    let failed = |why, key| {
        let group = without_ack(why);
        let after = group
            .format_notable_latency()
            .map(|wait| say!(text, TimelineAfter, wait));
        group.to_label(text, Tone::Warning, key, &after.unwrap_or_default())
    };

    let acked = group(&|kind| matches!(kind, MarkKind::Acked(_)));
    let within = acked.waits.map_or(String::new(), |(shortest, longest)| {
        let wait = duration(longest);
        if duration(shortest) == wait {
            say!(text, TimelineIn, wait)
        } else {
            say!(text, StoryWithin, wait)
        }
    });
    let unconfirmed = without_ack(NoLatency::NotRequested);
    let [lost, offline] = RecordGroup::lost_and_offline(context, cluster, Lane::Producer);
    let no_ack = say!(text, TimelineNoAck);
    let silently = say!(text, StorySilently);
    let records = waiting_records(context, |record, write| {
        if context.happened_by_end(record.sent.event) {
            write.ack.as_ref()
        } else {
            None
        }
    });

    let labels = [
        acked.to_label(text, Tone::Acked, Key::StoryAcked, &within),
        failed(NoLatency::NotDelivered, Key::TimelineNotDelivered),
        failed(NoLatency::Rejected, Key::TimelineRejected),
        failed(NoLatency::Unknown, Key::StoryUnknown),
        unconfirmed.to_label(text, Tone::Record, Key::StoryRecords, &no_ack),
        lost.to_label(text, Tone::Lost, Key::TimelineLost, &silently),
        offline.to_label(text, Tone::Lost, Key::StoryOffline, ""),
        (!records.is_empty()).then(|| strong_label(Tone::Wait, say!(text, StoryWaits, records))),
    ];
    labels.into_iter().flatten().collect()
}

fn consumer_labels(context: &SceneContext<'_>, cluster: &Cluster) -> Vec<Label> {
    let text = context.text;
    let group = |wanted: fn(&MarkKind) -> bool| RecordGroup::of(context, Lane::Consumer, &wanted);
    let read = group(|kind| matches!(kind, MarkKind::Read(..)));
    let readable = group(|kind| matches!(kind, MarkKind::Readable(_)));
    let duplicated = RecordGroup {
        meaning: Meaning::Duplicates,
        ..group(|kind| *kind == MarkKind::Duplicated)
    };
    let [lost, offline] = RecordGroup::lost_and_offline(context, cluster, Lane::Consumer);

    let delay = readable.describe_hidden_time(text);
    // The delay belongs to the records that became readable, so they get their own label unless
    // they are the ones read.
    let is_read = read.records == readable.records;
    let has_own_label = read.records.is_empty() || (!is_read && !delay.is_empty());

    let mut labels = Vec::new();
    if let Some(words) = describe_forced_move(context, !lost.records.is_empty()) {
        labels.push(strong_label(Tone::Warning, words));
    }
    labels.extend(old_read_label(context, cluster, &read.records));
    labels.extend(initial_read_label(context));
    let read_delay = if is_read { delay.as_str() } else { "" };
    labels.extend(read.to_label(text, Tone::Hw, Key::StoryReads, read_delay));
    if has_own_label {
        labels.extend(readable.to_label(text, Tone::Hw, Key::TimelineReadable, &delay));
    }

    labels.extend(duplicated.to_label(text, Tone::Warning, Key::TimelineDuplicated, ""));
    labels.extend(lost.to_label(text, Tone::Severe, Key::StoryGone, ""));
    labels.extend(offline.to_label(text, Tone::Severe, Key::StoryReadableOffline, ""));
    if let Some(words) = describe_unreadable_records(context) {
        labels.push(strong_label(Tone::Wait, words));
    }
    for mark in context.losses(Lane::Consumer) {
        match mark.kind {
            MarkKind::LostUnnamed(UnnamedLoss::Offsets(from, end))
                if has_offline_copy(context, cluster, |batch| {
                    batch.payload == Payload::Before && batch.base < end && from < batch.end()
                }) =>
            {
                let records = offset_names(text, from..end);
                let label = strong_label(Tone::Lost, say!(text, StoryOffline, records));
                labels.push(label.meaning(Meaning::LostOffsets));
            }
            MarkKind::LostUnnamed(loss) => labels.push(unnamed_loss_label(text, loss)),
            _ => {}
        }
    }
    labels
}

/// Labels the [old records](reads::old_batches) that the scene reads, other than the sorted
/// `labelled` ones.
fn old_read_label(
    context: &SceneContext<'_>,
    cluster: &Cluster,
    labelled: &[u64],
) -> Option<Label> {
    let text = context.text;
    let mut initial = Vec::new();
    let mut sent = Vec::new();
    for batch in reads::old_batches(context, cluster) {
        match batch.payload {
            Payload::Before => initial.push(batch.base..batch.end()),
            Payload::Records { first } => sent.extend(first..first + batch.count),
            Payload::Marker { .. } => {}
        }
    }
    sent.retain(|record| labelled.binary_search(record).is_err());
    sent.sort();
    sent.dedup();

    let records = record_names(text, initial, &sent)?;
    Some(strong_label(Tone::Hw, say!(text, StoryReads, records)))
}

/// Lists ranges of the `start` section's records, then `sent` records. `None` if there are neither.
fn record_names(text: &Text, initial: Vec<Range<Offset>>, sent: &[u64]) -> Option<String> {
    let mut names = names_by_offset(text, initial);
    if !sent.is_empty() {
        names.push(Arg::RecordList(sent).write(text));
    }
    (!names.is_empty()).then(|| names.join(", "))
}

/// Labels the records of the `start` section that became readable in this scene, as in "reads #4–5".
fn initial_read_label(context: &SceneContext<'_>) -> Option<Label> {
    let text = context.text;
    let mut ranges = Vec::new();
    let mut group = RecordGroup::default();
    for mark in context.marks(Lane::Consumer) {
        if let (Some(offsets), MarkKind::Readable(wait)) = (&mark.initial, &mark.kind) {
            ranges.push(offsets.clone());
            if context.shows_times() {
                group.add_wait(*wait);
            }
        }
    }

    let end = ranges.iter().map(|offsets| offsets.end).max()?;
    let is_read = context.events().iter().any(
        |event| matches!(event.kind, EventKind::Consumed { from, to, .. } if from < end && end <= to),
    );
    let records = list(text, names_by_offset(text, ranges));
    let words = if is_read {
        say!(text, StoryReads, records)
    } else {
        say!(text, TimelineReadable, records)
    };
    Some(label(Tone::Hw, words, group.describe_hidden_time(text)))
}

/// Names ranges of the `start` section's records, and joins those that touch.
fn names_by_offset(text: &Text, ranges: Vec<Range<Offset>>) -> Vec<String> {
    let ranges = merge_ranges(ranges).into_iter();
    ranges.map(|offsets| offset_names(text, offsets)).collect()
}

/// Describes the scene's last reset of the consumer's position, or its return to the offset at
/// which the log was truncated. The return is left out if the scene `has_loss`, whose label already
/// says that the consumer's records are gone.
fn describe_forced_move(context: &SceneContext<'_>, has_loss: bool) -> Option<String> {
    let text = context.text;
    context
        .events()
        .iter()
        .rev()
        .find_map(|event| match event.kind {
            EventKind::ConsumerMoved { to, .. } if event.cause.rule == Rule::ConsumerValidation => {
                (!has_loss).then(|| say!(text, StoryRewinds, offset = to))
            }
            _ => ConsumerReset::of(event).map(|reset| say!(text, StoryResets, offset = reset.to)),
        })
}

/// Names the records in the log that consumers cannot read yet at the scene's end, and says what
/// blocks the earliest one.
fn describe_unreadable_records(context: &SceneContext<'_>) -> Option<String> {
    let text = context.text;
    let lost = lost_records(context);
    let hidden = waiting_records(context, |record, write| {
        let is_appended = record
            .appended
            .first()
            .is_some_and(|a| context.happened_by_end(a.since.event));
        let is_discarded = write.discarded_at().is_some_and(|at| at <= context.end.at)
            || lost.binary_search(&record.record).is_ok();
        if is_appended && !is_discarded {
            write.hidden.as_ref()
        } else {
            None
        }
    });
    let initial = context.input.impact.initial.iter();
    let waiting = initial.filter(|wait| {
        wait.ended_by
            .is_none_or(|end| !context.happened_by_end(end))
    });

    let initial = waiting.map(|wait| wait.offsets.clone()).collect();
    let words = say!(
        text,
        TimelineHidden,
        records = record_names(text, initial, &hidden)?
    );
    let reason = context.reason_in(&context.timeline().unreadable);
    Some(
        match reason.and_then(|reason| describe_wait(context, reason)) {
            Some(reason) => say!(text, TimelineDetail, a = words, b = reason),
            None => words,
        },
    )
}

/// Returns the records that are still waiting at the end of the scene.
/// `wait_of` selects the wait: for the ack, or to become readable.
fn waiting_records<'a>(
    context: &SceneContext<'a>,
    wait_of: impl Fn(&RecordVerdict, &'a Write) -> Option<&'a Wait>,
) -> Vec<u64> {
    let now = context.end.at;
    let sent = context
        .input
        .verdict
        .records
        .iter()
        .take_while(|record| record.sent.at <= now);
    let mut records = Vec::new();
    for record in sent {
        let wait = context
            .input
            .impact
            .record(record.record)
            .and_then(|write| wait_of(record, write));
        if wait.is_some_and(|wait| wait.end.is_none_or(|end| now < end)) {
            records.push(record.record);
        }
    }
    records
}
