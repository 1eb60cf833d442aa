//! Queries about the acks, appends and failures of sends.

use highwater_core::kafka::cause::{Quantity, Rule, Value};
use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::{Event, EventKind, Incident, Outcome};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, SendId};
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::impact::Delivery;
use highwater_summary::answer::{LeaderMove, Misdirection};
use highwater_summary::{Expiry, IsrShortfall, SendLimit, Timeout};

use super::failures::send_error;
use super::history::{Ack, Append, History};

impl History<'_> {
    pub fn records(&self) -> impl Iterator<Item = u64> {
        self.sends.values().flat_map(|(records, _)| records.clone())
    }

    pub fn acks_of(&self, record: u64) -> impl Iterator<Item = &Ack> {
        self.acks
            .iter()
            .filter(move |ack| ack.records.contains(&record))
    }

    pub fn appends_of(&self, record: u64) -> impl Iterator<Item = &Append> {
        self.appends
            .iter()
            .filter(move |append| append.records.contains(&record))
    }

    pub fn is_acked(&self, record: u64) -> bool {
        self.acks_of(record).next().is_some()
    }

    pub fn is_appended(&self, record: u64) -> bool {
        self.appends_of(record).next().is_some()
    }

    /// Whether the record was sent with `acks=0`.
    pub fn is_unconfirmed(&self, record: u64) -> bool {
        self.ended_with(record, Outcome::NoAnswerExpected)
    }

    /// The number of logs that had the whole batch, with the sender's offsets and epoch, when the
    /// ack was sent.
    pub fn copies(&self, ack: &Ack) -> usize {
        let last = ack.records.end - 1;
        let offset = ack.base.plus(last - ack.records.start);
        let at_offset = || {
            self.entries_at(last, ack.sent)
                .filter(|entry| entry.offset == offset)
        };

        let epoch = at_offset()
            .find(|entry| entry.broker == ack.broker)
            .map(|entry| entry.epoch);
        at_offset()
            .filter(|entry| Some(entry.epoch) == epoch)
            .count()
    }

    /// Whether an `acks=all` send was acknowledged after a commit by an ISR of `size` members, none
    /// of them in `brokers`.
    pub fn acked_without(&self, brokers: &BrokerSet, size: usize) -> bool {
        let Some(last) = self.acks.iter().rfind(|ack| ack.acks == Acks::All) else {
            return false;
        };
        self.before(last.sent).iter().any(|event| {
            let EventKind::HwChanged { broker, .. } = event.kind else {
                return false;
            };
            matches!(event.cause.value(Quantity::MaximalIsr(broker)),
                Some(Value::Brokers(isr)) if isr.len() == size && isr.minus(brokers) == *isr)
        })
    }

    /// Whether the final leader lacks the record or, without a leader, every member of the ISR and
    /// the ELR.
    pub fn is_gone(&self, record: u64) -> bool {
        let partition = self.partition_at(self.end());
        let brokers = match partition.leader {
            Some(leader) => [leader].into_iter().collect(),
            None => partition.candidates(),
        };
        let is_held = |broker| self.holds(broker, record, self.end());
        !brokers.iter().any(is_held) || self.was_deleted_only_as_stray_copy(record)
    }

    /// Whether retention deleted the record from a follower, when the leader no longer had it.
    fn was_deleted_only_as_stray_copy(&self, record: u64) -> bool {
        let mut deletions = self.run.events.iter().filter(|it| self.deletes(it, record));
        self.was_deleted(record) && deletions.all(|it| it.cause.rule != Rule::Retention)
    }

    /// Whether any log has the record at the end.
    pub fn is_kept(&self, record: u64) -> bool {
        self.entries_at(record, self.end()).next().is_some()
    }

    pub fn was_deleted(&self, record: u64) -> bool {
        self.run.events.iter().any(|it| self.deletes(it, record))
    }

    fn deletes(&self, event: &Event, record: u64) -> bool {
        match event.kind {
            EventKind::Incident {
                broker,
                what: Incident::LogStartMoved(start),
            } => self
                .entries_at(record, event.id)
                .any(|entry| entry.broker == broker && entry.offset < start),
            _ => false,
        }
    }

    /// Whether records were appended twice: in two sends if `by_script`, or else in two attempts of
    /// one send.
    pub fn appended_again(&self, by_script: bool) -> bool {
        self.appends.iter().any(|first| {
            self.appends_of(first.records.start)
                .any(|again| again.event > first.event && (again.send != first.send) == by_script)
        })
    }

    /// Whether the producer or a leader gave up on a request. The error that the producer reports
    /// depends on the release.
    pub fn has_request_timeout(&self) -> bool {
        self.run.events.iter().any(|event| {
            matches!(
                event.cause.rule,
                Rule::ProducerRequestTimeout | Rule::DelayedProduceExpired
            )
        })
    }

    /// The send that a failure of `record` refers to. A `retry-of` step sends the record again,
    /// with a result of its own.
    fn first_send(&self, record: u64) -> SendId {
        let first = self
            .sends
            .iter()
            .find(|(_, (records, _))| records.contains(&record));
        *first
            .expect("a send for each record that the answer names")
            .0
    }

    pub fn first_send_was_appended(&self, record: u64) -> bool {
        self.appends_of(record)
            .any(|append| append.send == self.first_send(record))
    }

    pub fn attempts(&self, record: u64) -> usize {
        let own = self.first_send(record);
        self.run
            .events
            .iter()
            .filter(
                |event| matches!(event.kind, EventKind::ProduceSent { send, .. } if send == own),
            )
            .count()
    }

    pub fn went_to_silent_broker(&self, record: u64, broker: BrokerId) -> bool {
        let own = self.first_send(record);
        self.run.events.iter().any(|event| {
            matches!(event.kind, EventKind::ProduceSent { send, to, .. } if send == own && to == broker)
                && self.was_unresponsive(broker, event.id)
        })
    }

    pub fn ended_with(&self, record: u64, result: Outcome) -> bool {
        let own = self.first_send(record);
        self.has(|kind| {
            matches!(*kind, EventKind::ProduceAnswered { send, outcome, retry: false, .. } if send == own && outcome == result)
        })
    }

    /// Whether a broker rejected the record while it was not the leader, for the stated reason.
    pub fn was_misdirected(&self, record: u64, why: Misdirection) -> bool {
        let own = self.first_send(record);
        self.run.events.iter().any(|event| {
            let EventKind::AppendRefused {
                broker,
                send,
                error,
            } = event.kind
            else {
                return false;
            };
            if send != own
                || !error.is_not_leader()
                || self.partition_at(event.id).leader == Some(broker)
            {
                return false;
            }

            let Misdirection::StaleMetadata(stated) = why else {
                return true;
            };
            self.changes
                .iter()
                .rfind(|change| change.event.id < event.id && change.before.leader == Some(broker))
                .is_some_and(|change| LeaderMove::from(change.reason) == stated)
        })
    }

    /// Whether the producer gave up on the record at this limit.
    pub fn reached(&self, record: u64, limit: SendLimit) -> bool {
        match limit {
            SendLimit::Retries(retries) => {
                self.acks_of(record).next().is_none() && self.attempts(record) > retries as usize
            }
            SendLimit::Timeout(expiry) => self.expired_within(record, expiry),
        }
    }

    /// Whether the leader applied `min.insync.replicas=min` when it completed the request.
    pub fn applied_min_isr(&self, ack: &Ack, min: u32) -> bool {
        let completion = self.before(ack.sent).iter().rfind(|event| {
            matches!(event.kind, EventKind::ProduceCompleted { broker, .. } if broker == ack.broker)
        });
        let Some(&Value::Count(applied)) =
            completion.and_then(|event| event.cause.value(Quantity::MinIsr))
        else {
            return false;
        };

        let replicas = self.partition_at(ack.sent).replicas.len() as u64;
        applied == u64::from(min) || applied == replicas.min(min.into())
    }

    pub fn retried_after(&self, error: KafkaError) -> bool {
        self.has(|kind| match *kind {
            EventKind::ProduceAnswered { outcome, retry, .. } => {
                retry && outcome == Outcome::Refused(error)
            }
            _ => false,
        })
    }

    /// Whether the record expired after the stated time or, if that is the longest, no later.
    pub fn expired_within(&self, record: u64, expiry: Expiry) -> bool {
        let send = self.first_send(record);
        let mut events = self.run.events.iter();
        let called = events.find(|event| {
            matches!(event.kind, EventKind::ProduceCalled { first_record, count, .. }
                if (first_record..first_record + count).contains(&record))
        });
        let expired = events.find(|event| event.kind == EventKind::DeliveryTimedOut { send });

        called.zip(expired).is_some_and(|(called, expired)| {
            let wait = expired.at.since(called.at);
            wait == expiry.after || (expiry.is_longest && wait < expiry.after)
        })
    }

    /// Whether `timeout`, with the script's value, failed the record's send.
    pub fn failed_by(&self, record: u64, timeout: Timeout) -> bool {
        let own = self.first_send(record);
        let settings = &self.run.scenario.settings;
        let mut events = self.run.events.iter();
        let failure = events.find(|event| send_error(event).is_some_and(|(send, _)| send == own));
        let fired = failure.and_then(|event| match event.cause.rule {
            Rule::ProducerDeliveryTimeout => {
                Some(("delivery.timeout.ms", settings.delivery_timeout))
            }
            Rule::ProducerRequestTimeout | Rule::ProducerBatchExpiry => {
                Some(("request.timeout.ms", settings.request_timeout))
            }
            // The leader's own wait ran out.
            _ => self
                .has_request_timeout()
                .then_some(("request.timeout.ms", settings.request_timeout)),
        });
        fired == Some((timeout.setting, timeout.value))
    }

    /// The error that the application got for the record, if any.
    pub fn error_of(&self, record: u64) -> Option<Delivery> {
        let own = self.first_send(record);
        let mut errors = self.run.events.iter().filter_map(send_error);
        errors.find_map(|(send, error)| (send == own).then_some(error))
    }

    /// Whether the producer sent the record more often than it heard that nothing was appended.
    pub fn has_unrejected_attempt(&self, record: u64) -> bool {
        let own = self.first_send(record);
        let rejections = self.run.events.iter().filter(|event| {
            matches!(event.kind, EventKind::ProduceAnswered { send, outcome: Outcome::Refused(error), .. }
                if send == own && error.excludes_append())
        });
        self.attempts(record) > rejections.count()
    }

    pub fn rejected_below_min_isr(&self, record: u64, shortfall: IsrShortfall) -> bool {
        let own = self.first_send(record);
        self.run.events.iter().any(|event| {
            let EventKind::AppendRefused { broker, send, .. } = event.kind else {
                return false;
            };
            let Some(Value::Brokers(isr)) = event.cause.value(Quantity::CommittedIsr(broker))
            else {
                return false;
            };
            send == own
                && event.cause.rule == Rule::MinIsrGate
                && event.cause.value(Quantity::MinIsr) == Some(&Value::Count(shortfall.min))
                && (shortfall.fewest..=shortfall.most).contains(&(isr.len() as u64))
        })
    }
}
