//! The leader's decisions about a write: whether to append it, and when to respond.
//!
//! Each returns `None` if the event lacks a value that its line needs. A decision's masks are the
//! values that its line gives away, so that it is never shown while a question hides one of them.

use highwater_core::kafka::cause::{Quantity, Rule, Value};
use highwater_core::kafka::context::Context;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, SendId};
use highwater_core::kafka::record::Batch;
use highwater_core::kafka::settings::Acks;
use highwater_diagram::part::Mask;
use highwater_i18n::{arg, say};

use super::{Decision, LineWriter};

impl LineWriter<'_> {
    pub(super) fn acceptance(self, leader: BrokerId, send: SendId) -> Option<Decision> {
        let record = self.record_names(send)?;
        let &Value::Acks(acks) = self.cause().value(Quantity::Acks)? else {
            return None;
        };

        if acks != Acks::All {
            let line = say!(self.text, DecisionAcceptUnchecked, acks, record);
            return Some(Decision::of_broker(leader, &[], line));
        }

        let n = self.cause().brokers(Quantity::CommittedIsr(leader))?.len();
        let min = self.min_isr(leader)?;
        let line = say!(self.text, DecisionAccept, n, min, record);
        Some(Decision::of_broker(leader, &[Mask::Isr], line))
    }

    pub(super) fn response(self, leader: BrokerId, send: SendId) -> Option<Decision> {
        let text = self.text;
        let record = self.record_names(send)?;
        let hw = self.cause().offset(Quantity::Hw(leader));
        let in_sync = self.cause().count(Quantity::IsrSize);
        // The required offset is the end of the batch, but the picture numbers its records.
        let last = self
            .cause()
            .offset(Quantity::RequiredOffset)
            .map(|end| end.0.saturating_sub(1));

        let (reveals, line): (&[Mask], _) = match self.cause().rule {
            Rule::AcksNone => (&[Mask::Producer], say!(text, DecisionNoResponse, record)),
            Rule::AcksLeader => (&[Mask::Producer], say!(text, DecisionAckNow, record)),
            Rule::AcksAll => (
                &[Mask::Producer, Mask::LeaderHw],
                say!(text, DecisionAckWaits, hw = hw?, offset = last?, record),
            ),
            Rule::DelayedProduceCheck => (
                &[Mask::Producer, Mask::LeaderHw],
                say!(text, DecisionAck, hw = hw?, offset = last?, record),
            ),
            Rule::DelayedProduceExpired => (
                &[Mask::Producer, Mask::LeaderHw],
                say!(text, DecisionTimeOut, hw = hw?, offset = last?, record),
            ),
            Rule::MinIsrGate => (
                &[Mask::Producer, Mask::Isr],
                say!(
                    text,
                    DecisionReject,
                    n = in_sync?,
                    min = self.min_isr(leader)?,
                    record
                ),
            ),
            Rule::NotEnoughAfterAppend => (
                &[Mask::Producer, Mask::Isr, Mask::LeaderHw],
                say!(
                    text,
                    DecisionFailAfterAppend,
                    n = in_sync?,
                    min = self.min_isr(leader)?,
                    record
                ),
            ),
            _ => return None,
        };
        Some(Decision::of_broker(leader, reveals, line))
    }

    /// Whether the leader treats a batch as a retry of one that it already has.
    pub(super) fn sequence_check(self) -> Option<Decision> {
        let (leader, line) = match self.event.kind {
            EventKind::DuplicateRecognised { broker, .. } => {
                let sequence = self.cause().count(Quantity::Sequence)?;
                (broker, say!(self.text, DecisionDuplicate, sequence))
            }
            EventKind::Appended {
                broker,
                batch,
                send,
                ..
            } => (broker, self.new_batch(broker, batch, send?)?),
            _ => return None,
        };
        Some(Decision::of_broker(leader, &[Mask::Duplicates], line))
    }

    /// Says why `batch` is not a retry, by comparing it with its producer's previous batch.
    fn new_batch(self, leader: BrokerId, batch: Batch, send: SendId) -> Option<String> {
        let record = self.record_names(send)?;
        let Some(stamp) = batch.producer else {
            return Some(say!(self.text, DecisionNoSequence, record));
        };

        let state = self.state();
        let log = &state.cluster().broker(leader)?.log;
        let previous = log
            .batches()
            .iter()
            .filter_map(|stored| stored.up_to(batch.base))
            .rfind(|stored| stored.producer.is_some_and(|other| other.id == stamp.id));
        let Some(previous) = previous else {
            return Some(say!(
                self.text,
                DecisionNewProducer,
                id = stamp.id.to_string(),
                record
            ));
        };

        // A new producer epoch starts its sequence numbers again.
        if previous.producer?.epoch != stamp.epoch {
            return None;
        }
        Some(say!(
            self.text,
            DecisionNextSequence,
            sequence = stamp.first_sequence,
            last = previous.last_sequence()?,
            record
        ))
    }

    /// The leader's effective min ISR, with the configured value if that is capped.
    pub(super) fn min_isr(self, leader: BrokerId) -> Option<String> {
        let state = self.state();
        let broker = state.cluster().broker(leader)?;
        let configured = broker.metadata.min_insync_replicas;
        let min = broker.effective_min_isr(&Context {
            settings: &state.cluster().settings,
            now: self.event.at,
        });

        if min == configured {
            Some(min.to_string())
        } else {
            Some(say!(self.text, DecisionCapped, min, n = configured))
        }
    }

    fn record_names(self, wanted: SendId) -> Option<String> {
        let call = self.earlier().find(
            |event| matches!(event.kind, EventKind::ProduceCalled { send, .. } if send == wanted),
        )?;
        let (first, count) = call.kind.records()?;
        Some(arg::record_range(first, count))
    }
}
