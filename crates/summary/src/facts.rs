//! Queries over a run that several kinds of findings share.

use highwater_core::kafka::call::Call;
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::Event;
use highwater_core::kafka::ids::{BrokerId, EventId, Millis, SendId};
use highwater_core::kafka::map::Map;
use highwater_core::kafka::message::Node;
use highwater_core::kafka::partition::PartitionState;
use highwater_core::kafka::rules::ControllerKind;
use highwater_core::kafka::settings::{Acks, Settings};
use highwater_core::sim::impact::Delivery;
use highwater_core::sim::{Impact, Instant, RecordVerdict, Run, State, Verdict};

use crate::index::RunIndex;
use crate::interval::{Interval, Period};
use crate::send_failure::SendFailure;

/// The shortest outage or wait worth reporting. Shorter ones are normal, such as a planned leader
/// change or a round of replication.
pub const NOTICEABLE: Millis = Millis(100);

/// A client wait shorter than this is reported only as part of a partition outage. The value
/// exceeds the default retry back-off, because even a planned leader change can cost a client one
/// back-off.
pub const SHORTEST_STALL: Millis = Millis(200);

/// An outage or a record's wait of at least this length is serious: it gets a warning or worse, and
/// can be reported even if it is not the run's longest.
pub const LONG_WAIT: Millis = Millis(1_000);

/// A run with its analyses: the cluster status (`index`), each record's fate (`verdict`) and the
/// clients' waits (`impact`).
#[derive(Clone, Copy)]
pub struct Facts<'a> {
    pub run: &'a Run,
    pub index: &'a RunIndex,
    pub verdict: &'a Verdict,
    pub impact: &'a Impact,
    /// How each failed send failed. Other sends have no entry.
    pub failures: &'a Map<SendId, SendFailure>,
}

impl<'a> Facts<'a> {
    pub fn settings(self) -> &'a Settings {
        &self.run.scenario.settings
    }

    pub fn uses_zookeeper(self) -> bool {
        self.settings().rules.controller == ControllerKind::ZooKeeper
    }

    pub fn final_cluster(self) -> &'a Cluster {
        self.run.last().cluster()
    }

    /// The application's sends, indexed by their ids.
    pub fn calls(self) -> &'a [Call] {
        &self.final_cluster().producer.calls
    }

    pub fn call(self, send: SendId) -> &'a Call {
        &self.calls()[send.0 as usize]
    }

    pub fn record(self, number: u64) -> &'a RecordVerdict {
        // Records are numbered from 1, without gaps.
        &self.verdict.records[number as usize - 1]
    }

    pub fn event(self, id: EventId) -> &'a Event {
        &self.run.events[id.0 as usize]
    }

    /// The state after all events of a millisecond.
    pub fn state_at(self, at: Millis) -> State {
        self.run.at(Instant::end_of(at))
    }

    /// The controller's partition state after all events at time `at`. Unlike [`Facts::state_at`],
    /// it needs no replay.
    pub fn partition_at(self, at: Millis) -> &'a PartitionState {
        &self.index.at(at).partition
    }

    /// Whether broker `id` led just before `at`, or got the latest request of `client`.
    pub fn serves(self, id: BrokerId, client: Node, at: Millis) -> bool {
        let before = self.index.at(at.since(Millis(1)));
        let messages = &self.run.messages;
        let sent = &messages[..messages.partition_point(|it| it.sent_at <= at)];
        let last_request = sent.iter().rfind(|it| it.message.from == client);
        before.leaders.contains(id)
            || last_request.is_some_and(|it| it.message.to == Node::Broker(id))
    }

    /// The events during one interval of a wait, including those that ended the interval.
    pub fn events_during<T>(self, interval: &Interval<T>) -> &'a [Event] {
        let events = &self.run.events;
        let start = events.partition_point(|event| event.at < interval.start);
        let end = events.partition_point(|event| interval.end.is_none_or(|end| event.at <= end));
        &events[start..end]
    }

    /// The events up to the end of the millisecond `at`.
    pub fn events_until(self, at: Millis) -> &'a [Event] {
        let events = &self.run.events;
        &events[..events.partition_point(|event| event.at <= at)]
    }

    /// Whether the simulation limit interrupted `period` before it became a [`LONG_WAIT`]. Even a
    /// healthy cluster has sends in progress at any moment, so such a wait shows nothing.
    pub fn is_too_young_to_judge(self, period: Period) -> bool {
        self.run.cut_off && period.end.is_none() && self.run.end.since(period.start) < LONG_WAIT
    }

    /// The numbers of the matching records, if there are any.
    pub fn records(self, matches: &dyn Fn(&RecordVerdict) -> bool) -> Option<Vec<u64>> {
        matching_records(self.verdict, matches)
    }

    /// When each acknowledged record got its ack, in the order of the records.
    pub fn ack_times(self) -> impl Iterator<Item = Millis> {
        let records = self.verdict.records.iter();
        records.filter_map(|record| Some(record.acknowledged?.at))
    }

    /// The numbers of the records that the consumer received, in ascending order.
    pub fn received_records(self) -> Vec<u64> {
        let mut received: Vec<u64> = self.final_cluster().consumer.received().collect();
        received.sort();
        received
    }

    /// The `acks` that a record was sent with. Its produce step may have overridden the scenario's
    /// setting.
    pub fn acks(self, record: &RecordVerdict) -> Option<Acks> {
        Some(self.calls().get(record.send.0 as usize)?.acks)
    }

    /// Whether the `acks` setting is `all`, or any send overrides it with `all`.
    pub fn uses_acks_all(self) -> bool {
        self.settings().acks == Acks::All || self.calls().iter().any(|call| call.acks == Acks::All)
    }

    /// Whether the run uses `acks=all`, but a send with weaker `acks` got its ack strictly inside
    /// `period`.
    pub fn has_weaker_ack_during(self, period: Period) -> bool {
        let records = self.verdict.records.iter();
        let mut acks = records
            .filter(|record| self.acks(record) != Some(Acks::All))
            .filter_map(|record| record.acknowledged);
        self.uses_acks_all()
            && acks.any(|ack| period.start < ack.at && ack.at < period.end_or_forever())
    }

    /// Whether outages of writes are judged by `acks=0` sends.
    pub fn expects_no_acks(self) -> bool {
        self.settings().acks == Acks::None && !self.uses_acks_all()
    }

    /// The number of copies to report for the duplicated `records`, which must be sorted. Takes the
    /// record with the most appends, and returns its highest count in any replica's final log, but
    /// at least 2.
    pub fn duplicate_copy_count(self, records: &[u64]) -> usize {
        let logs = self.final_cluster().brokers.iter().map(|b| &b.log);
        let all = self.verdict.records.iter();
        let duplicates = all.filter(|r| records.binary_search(&r.record).is_ok());
        let most_appended = duplicates.max_by_key(|r| r.appended.len());
        let counts =
            logs.filter_map(|log| Some(log.offsets_of_record(most_appended?.record).count()));
        counts.fold(2, usize::max)
    }

    /// Whether the script sends no record and has no `start` section, which could put records in
    /// the initial logs.
    pub fn has_no_records(self) -> bool {
        self.verdict.records.is_empty() && self.run.scenario.start.is_none()
    }

    pub fn is_aborted(self, record: &RecordVerdict) -> bool {
        self.impact
            .record(record.record)
            .is_some_and(|write| write.aborted)
    }

    /// Whether the producer sent a record with `acks=0`. False if the send failed before a request
    /// went out.
    pub fn is_unconfirmed(self, record: &RecordVerdict) -> bool {
        self.impact
            .record(record.record)
            .is_some_and(|write| write.delivery == Delivery::Unconfirmed)
    }
}

/// Like [`Facts::records`], for any verdict.
pub fn matching_records(
    verdict: &Verdict,
    matches: &dyn Fn(&RecordVerdict) -> bool,
) -> Option<Vec<u64>> {
    let matching = verdict.records.iter().filter(|record| matches(record));
    let numbers: Vec<u64> = matching.map(|record| record.record).collect();
    (!numbers.is_empty()).then_some(numbers)
}

/// Whether a record is absent from the final log for a reason other than retention.
pub fn is_missing(record: &RecordVerdict) -> bool {
    !record.in_final_log && record.deleted.is_none()
}
