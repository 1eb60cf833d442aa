//! Looks up and formats the values, such as the HW or the ISR, that a rule read when it caused an
//! event.

use highwater_core::kafka::cause::{Cause, Quantity, Value};
use highwater_core::kafka::ids::EventId;

use super::Narrator;
use crate::Text;
use crate::arg::{acks_word, millis, set};
use crate::say;

pub(super) fn recorded_value(cause: &Cause, matches: impl Fn(&Quantity) -> bool) -> Option<&Value> {
    cause
        .numbers
        .iter()
        .find(|n| matches(&n.quantity))
        .map(|n| &n.value)
}

/// A value that a replication rule read, such as the HW, formatted for display.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NumberLine {
    /// The translated name of the input, such as the leader's HW.
    pub label: String,
    pub value: String,
    /// The event that set the value. `None` for an initial value or a setting.
    pub set_by: Option<EventId>,
}

impl Narrator<'_> {
    /// Formats the values that the rule in `cause` read when it caused an event, in order.
    pub fn numbers(&self, cause: &Cause) -> Vec<NumberLine> {
        cause
            .numbers
            .iter()
            // Do not mention the ELR for a release that has none.
            .filter(|number| {
                self.settings().rules.elr_available
                    || !matches!(number.quantity, Quantity::Elr | Quantity::LastKnownElr)
            })
            .map(|number| NumberLine {
                label: match number.quantity {
                    Quantity::SessionTimeout if self.uses_zookeeper() => {
                        "zookeeper.session.timeout.ms".to_owned()
                    }
                    quantity => label(self.text, quantity),
                },
                value: value(self.text, &number.value),
                set_by: number.set_by,
            })
            .collect()
    }
}

/// Formats a value that a replication rule read, such as an offset or the ISR, in the language of
/// `text`.
pub fn value(text: &Text, value: &Value) -> String {
    match value {
        Value::Offset(Some(offset)) => offset.to_string(),
        Value::Count(count) => count.to_string(),
        Value::Millis(Some(time)) => millis(*time),
        Value::LeaderEpoch(Some(epoch)) => epoch.to_string(),
        Value::PartitionEpoch(epoch) => epoch.to_string(),
        Value::BrokerEpoch(Some(epoch)) => epoch.to_string(),
        Value::Broker(Some(broker)) => text.broker_name(*broker),
        Value::Broker(None) => say!(text, ValueNone),
        Value::Millis(None) => say!(text, ValueNever),
        Value::Offset(None) | Value::LeaderEpoch(None) | Value::BrokerEpoch(None) => {
            say!(text, ValueUnknown)
        }
        Value::Brokers(brokers) => set(text, brokers),
        Value::Flag(true) => say!(text, CellYes),
        Value::Flag(false) => say!(text, CellNo),
        Value::Acks(acks) => acks_word(*acks).to_owned(),
    }
}

/// The translated name of a value that a replication rule reads, such as the leader's HW.
pub fn label(text: &Text, quantity: Quantity) -> String {
    match quantity {
        Quantity::Leo(broker) => say!(text, NumberLeo, broker),
        Quantity::Hw(broker) => say!(text, NumberHw, broker),
        Quantity::Lso(broker) => say!(text, NumberLso, broker),
        Quantity::FollowerLeo { leader, follower } => {
            say!(text, NumberFollowerLeo, leader, follower)
        }
        Quantity::LastCaughtUp { leader, follower } => {
            say!(text, NumberLastCaughtUp, leader, follower)
        }
        Quantity::CommittedIsr(broker) => say!(text, NumberCommittedIsr, broker),
        Quantity::MaximalIsr(broker) => say!(text, NumberMaximalIsr, broker),
        Quantity::EpochStart(broker) => say!(text, NumberEpochStart, broker),
        Quantity::BrokerLeaderEpoch(broker) => say!(text, NumberBrokerLeaderEpoch, broker),
        Quantity::Running(broker) => say!(text, NumberRunning, broker),
        Quantity::BrokerEpoch(broker) => say!(text, NumberBrokerEpoch, broker),
        Quantity::Fenced(broker) => say!(text, NumberFenced, broker),
        Quantity::InControlledShutdown(broker) => say!(text, NumberShutdown, broker),
        Quantity::LastContact(broker) => say!(text, NumberLastContact, broker),
        // This is the effective value, which may be lower than the setting.
        Quantity::MinIsr => say!(text, NumberMinIsr),
        Quantity::UncleanElection => "unclean.leader.election.enable".to_owned(),
        Quantity::Acks => "acks".to_owned(),
        Quantity::LagTimeMax => "replica.lag.time.max.ms".to_owned(),
        Quantity::SessionTimeout => "broker.session.timeout.ms".to_owned(),
        Quantity::DeliveryTimeout => "delivery.timeout.ms".to_owned(),
        Quantity::Retries => "retries".to_owned(),
        Quantity::ControllerIsr => say!(text, NumberControllerIsr),
        Quantity::Elr => say!(text, NumberElr),
        Quantity::LastKnownElr => say!(text, NumberLastKnownElr),
        Quantity::Leader => say!(text, NumberLeader),
        Quantity::LeaderEpoch => say!(text, NumberLeaderEpoch),
        Quantity::PartitionEpoch => say!(text, NumberPartitionEpoch),
        Quantity::ConsumerPosition => say!(text, NumberPosition),
        Quantity::IsrSize => say!(text, NumberIsrSize),
        Quantity::RequestTimeout => say!(text, NumberRequestTimeout),
        Quantity::FetchMaxWait => say!(text, NumberFetchMaxWait),
        Quantity::Waited => say!(text, NumberWaited),
        Quantity::Backoff => say!(text, NumberBackoff),
        Quantity::FetchOffset => say!(text, NumberFetchOffset),
        Quantity::RequiredOffset => say!(text, NumberRequired),
        Quantity::ResponseHw => say!(text, NumberResponseHw),
        Quantity::RequestEpoch => say!(text, NumberRequestEpoch),
        Quantity::LastFetchedEpoch => say!(text, NumberLastFetchedEpoch),
        Quantity::DivergingEpoch => say!(text, NumberDivergingEpoch),
        Quantity::DivergingEnd => say!(text, NumberDivergingEnd),
        Quantity::OwnEpochEnd => say!(text, NumberOwnEnd),
        Quantity::Sequence => say!(text, NumberSequence),
        Quantity::Records => say!(text, NumberRecords),
        Quantity::Attempt => say!(text, NumberAttempt),
        Quantity::KeepLeo => say!(text, NumberKeep),
        Quantity::FirstUnstable => say!(text, NumberUnstable),
        Quantity::Preferred => say!(text, NumberPreferred),
    }
}
