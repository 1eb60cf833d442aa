//! A scene's consequences for records: they are lost, duplicated, not delivered, dropped or
//! readable at last.

use highwater_core::kafka::event::{EventKind, TruncationReason};
use highwater_core::kafka::ids::{BrokerId, EventId};
use highwater_core::sim::RecordVerdict;
use highwater_core::sim::impact::Delivery;
use highwater_i18n::{Arg, say};
use highwater_summary::losses::UnnamedLoss;
use highwater_summary::scenes::{deciding_event, has_steady_traffic};
use highwater_summary::{ConsumerReset, LONG_WAIT};

use super::SceneFacts;
use crate::story::consequences::isr_shortage;

/// Records that are lost for the same reason.
#[derive(Default)]
struct LostRecords {
    sent: Vec<u64>,
    /// The number of records from the `start` section.
    initial: u64,
    has_unacked: bool,
    /// Whether one was sent with `acks=1` or `acks=all`.
    has_confirmable: bool,
}

impl LostRecords {
    fn count(&self) -> u64 {
        self.initial.saturating_add(self.sent.len() as u64)
    }
}

impl SceneFacts<'_> {
    pub(super) fn describe_loss(&self) -> Option<String> {
        let text = self.text;
        let losses = &self.analysis.summary.losses;
        let election = self.election();

        // The new leader lacks some records, a replaced one takes others, and the rest have no
        // single reason.
        let [mut lacked, mut stale, mut other] = <[LostRecords; 3]>::default();
        let mut stale_leader = None;
        for &(event, number) in &losses.records {
            // Records are numbered from 1.
            let record = &self.analysis.verdict.records[number as usize - 1];
            let Some(decided) = self.deciding_event(event, Some(record)) else {
                continue;
            };

            let append = record.appended.last();
            let group = match (append, election) {
                (Some(append), Some(it)) if append.since.event < it.event => &mut lacked,
                (Some(append), _) if self.is_replaced(append.broker, append.since.event) => {
                    stale_leader = Some(append.broker);
                    &mut stale
                }
                // A record without an ack counts from its append if no leader ever follows, but the
                // leader still has it then.
                (Some(append), _) if append.since.event == decided => continue,
                _ => &mut other,
            };
            group.sent.push(number);
            group.has_unacked |= record.acknowledged.is_none();
            group.has_confirmable |= !self.is_unconfirmed(number);
        }

        let mut has_marker = false;
        for &(event, loss) in &losses.unnamed {
            match loss {
                _ if self.deciding_event(event, None).is_none() => {}
                UnnamedLoss::Marker { .. } => has_marker = true,
                UnnamedLoss::Offsets(from, to) => {
                    let group = if election.is_some() {
                        &mut lacked
                    } else {
                        &mut other
                    };
                    group.initial = group.initial.saturating_add(to.since(from));
                }
            }
        }

        if lacked.count() > 0 {
            let (records, n) = (self.name_lost(&lacked), lacked.count());
            return Some(match self.untitled_winner() {
                Some(broker) => say!(text, StageElectedWithout, broker, records, n),
                None => say!(text, StageLeaderLacks, records, n),
            });
        }
        let words = if let Some(broker) = stale_leader {
            let (records, n) = (self.name_lost(&stale), stale.count());
            say!(text, StageLostAtOldLeader, broker, records, n)
        } else if other.count() > 0 {
            let (records, n) = (self.name_lost(&other), other.count());
            say!(text, StageLost, records, n)
        } else if has_marker {
            say!(text, StageMarkerLost)
        } else {
            return None;
        };
        Some(self.after_election(words))
    }

    /// The event that decides a `loss`, if the scene has it and the loss is not after the limit.
    fn deciding_event(&self, loss: EventId, record: Option<&RecordVerdict>) -> Option<EventId> {
        if loss.0 < self.scene.events.start || self.run.after(loss) > self.limit {
            return None;
        }
        let decided = deciding_event(self.run, &self.analysis.summary.index, loss, record);
        self.scene.events.contains(&decided.0).then_some(decided)
    }

    fn is_replaced(&self, broker: BrokerId, at: EventId) -> bool {
        let status = self.analysis.summary.index.status_after_events(at.0);
        status.replaced.contains(broker)
    }

    fn is_unconfirmed(&self, record: u64) -> bool {
        let write = self.analysis.impact.record(record);
        write.is_some_and(|it| it.delivery == Delivery::Unconfirmed)
    }

    /// For example, "13 acked records".
    fn name_lost(&self, lost: &LostRecords) -> String {
        let text = self.text;
        let n = lost.count();
        if lost.initial > 0 {
            return say!(text, StageRecords, n);
        }

        let records = Arg::RecordList(&lost.sent);
        match (lost.has_unacked, has_steady_traffic(self.run)) {
            (false, true) => say!(text, StageAckedRecords, n),
            (false, false) => say!(text, StageAckedNames, records, n),
            _ if lost.has_confirmable => self.name_records(&lost.sent),
            _ => say!(
                text,
                StageSentWithoutAcks,
                records = self.name_records(&lost.sent)
            ),
        }
    }

    /// Counts records under traffic, and otherwise names them.
    fn name_records(&self, records: &[u64]) -> String {
        let n = records.len();
        if has_steady_traffic(self.run) {
            say!(self.text, StageRecords, n)
        } else {
            say!(self.text, StageNames, n, records = Arg::RecordList(records))
        }
    }

    pub(super) fn describe_duplicates(&self) -> Option<String> {
        let mut duplicates = Vec::new();
        for record in &self.analysis.verdict.records {
            if let Some(append) = record.appended.last()
                && record.duplicated
                && self.scene.events.contains(&append.since.event.0)
            {
                duplicates.push(record.record);
            }
        }
        if duplicates.is_empty() {
            return None;
        }

        let (records, n) = (self.name_records(&duplicates), duplicates.len());
        Some(say!(self.text, StageDuplicated, records, n))
    }

    pub(super) fn describe_consumer_reset(&self) -> Option<String> {
        self.events.iter().find_map(ConsumerReset::of)?;
        Some(say!(self.text, StageConsumerResets))
    }

    pub(super) fn describe_failed_sends(&self) -> Option<String> {
        let mut failed = Vec::new();
        for write in &self.analysis.impact.writes {
            let end = write.ack.as_ref().and_then(|wait| wait.end);
            if write.delivery.is_failure() && end.is_some_and(|at| self.covers(at)) {
                failed.extend(write.records.clone());
            }
        }
        if failed.is_empty() {
            return None;
        }

        let records = self.name_records(&failed);
        let words = say!(self.text, StageFailed, records);
        let mut newest_first = self.events.iter().rev();
        let shortage = newest_first.find_map(|it| isr_shortage(&self.analysis.summary.index, it));
        Some(match shortage {
            Some((n, min)) => {
                let reason = say!(self.text, StageTooFewInSync, n, min);
                say!(self.text, TimelineDetail, a = words, b = reason)
            }
            None => words,
        })
    }

    /// Says that records become readable after a long time in the leader's log. It has no count,
    /// because newer records become readable with them.
    pub(super) fn describe_released_records(&self) -> Option<String> {
        let is_released = self.analysis.verdict.records.iter().any(|record| {
            let (Some(append), Some(visible)) = (record.appended.first(), record.visible) else {
                return false;
            };
            self.scene.events.contains(&visible.event.0)
                && visible.at.since(append.since.at) >= LONG_WAIT
        });
        is_released.then(|| say!(self.text, StageReleased))
    }

    /// Describes the truncations of the first broker that drops records to follow the leader.
    pub(super) fn describe_dropped_records(&self) -> Option<String> {
        use TruncationReason::{Deleted, Hw, LeaderLogStart};

        let mut first = None;
        let mut n = 0;
        for event in self.events {
            if let EventKind::Truncated {
                broker,
                from,
                to,
                reason,
                ..
            } = event.kind
                && to < from
                && !matches!(reason, Deleted | LeaderLogStart)
                && first.get_or_insert((broker, reason)).0 == broker
            {
                n += from.since(to);
            }
        }

        Some(match first? {
            (broker, Hw) => say!(self.text, StageDropsUnconfirmed, broker, n),
            (broker, _) => say!(self.text, StageDropsToMatch, broker, n),
        })
    }
}
