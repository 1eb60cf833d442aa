//! Formats values as they are written in recordings of real clusters, such as `m1@0` for record 1
//! in leader epoch 0.

use crate::kafka::error::KafkaError;
use crate::kafka::ids::{BrokerId, BrokerSet, LeaderEpoch, Offset, PartitionEpoch};
use crate::kafka::partition::Recovery;
use crate::scenario::trace::{Ack, End, LogEntry, Observation, StepResult};

/// A value that recordings contain. Different values have different text, so comparing the text
/// compares the values.
pub(super) trait Notation {
    fn notation(&self) -> String;
}

macro_rules! plain {
    ($($type:ty),*) => {
        $(impl Notation for $type { fn notation(&self) -> String { self.to_string() } })*
    };
}
plain!(
    BrokerId,
    LeaderEpoch,
    Offset,
    PartitionEpoch,
    KafkaError,
    u64
);

impl Notation for BrokerSet {
    fn notation(&self) -> String {
        self.iter().collect::<Vec<_>>().notation()
    }
}

impl<T: Notation> Notation for Vec<T> {
    fn notation(&self) -> String {
        let items: Vec<String> = self.iter().map(Notation::notation).collect();
        format!("[{}]", items.join(", "))
    }
}

/// Kafka writes a missing number as -1.
impl<T: Notation> Notation for Option<T> {
    fn notation(&self) -> String {
        self.as_ref()
            .map_or_else(|| "-1".to_owned(), Notation::notation)
    }
}

impl Notation for Recovery {
    fn notation(&self) -> String {
        self.name().to_owned()
    }
}

impl Notation for (LeaderEpoch, Offset) {
    fn notation(&self) -> String {
        format!("{}@{}", self.0, self.1)
    }
}

impl Notation for LogEntry {
    fn notation(&self) -> String {
        let record = match self.record {
            Some(number) => format!("m{number}"),
            None => "marker".to_owned(),
        };
        match self.epoch {
            Some(epoch) => format!("{record}@{epoch}"),
            None => record,
        }
    }
}

impl Notation for End {
    fn notation(&self) -> String {
        match self {
            End::At(offset) => offset.notation(),
            End::NoLeader => "no leader".to_owned(),
            End::NoAnswer => "no answer".to_owned(),
            End::Error(error) => error.notation(),
        }
    }
}

impl Notation for Ack {
    fn notation(&self) -> String {
        match self {
            Ack::Pending => "pending".to_owned(),
            Ack::Success(offset) => format!("NONE@{offset}"),
            Ack::Error(error) => error.notation(),
            Ack::NoneExpected => "no answer expected".to_owned(),
            Ack::ConnectionClosed => "connection closed".to_owned(),
            Ack::NoAnswer => "no answer".to_owned(),
            Ack::NoLeader => "no leader".to_owned(),
        }
    }
}

impl Notation for StepResult {
    fn notation(&self) -> String {
        let name = |error: &Option<KafkaError>| match error {
            Some(error) => error.notation(),
            None => "NONE".to_owned(),
        };
        match self {
            StepResult::NoBroker => "no broker".to_owned(),
            StepResult::Done(error) => name(error),
            StepResult::Produced { error, base_offset } => {
                format!("{} base offset {}", name(error), base_offset.notation())
            }
            StepResult::Consumed {
                error,
                hw,
                lso,
                aborted,
                values,
            } => format!(
                "{} hw {} lso {} aborted {aborted} values {}",
                name(error),
                hw.notation(),
                lso.notation(),
                values.notation()
            ),
            StepResult::Listed {
                error,
                offset,
                epoch,
            } => format!(
                "{} offset {} epoch {}",
                name(error),
                offset.notation(),
                epoch.notation()
            ),
            StepResult::EpochEnd {
                error,
                epoch,
                end_offset,
            } => format!(
                "{} epoch {} end {}",
                name(error),
                epoch.notation(),
                end_offset.notation()
            ),
        }
    }
}

/// Lists a state's values as `(name, text)` pairs, such as `("hw/2", "5")`.
pub(crate) fn named_values(state: &Observation) -> Vec<(String, String)> {
    let mut values = Vec::new();
    macro_rules! add {
        (single: $($single:ident),*; keyed: $($keyed:ident),*) => {
            // The pattern has no `..`, so that no field can be left out of the comparison.
            let Observation { $($single,)* $($keyed,)* } = state;
            $(if let Some(value) = $single {
                values.push((stringify!($single).to_owned(), value.notation()));
            })*
            $(for (key, value) in $keyed {
                values.push((format!("{}/{key}", stringify!($keyed)), value.notation()));
            })*
        };
    }
    add! {
        single: leader, leader_epoch, partition_epoch, isr, elr, last_known_elr, recovery, fenced, consumed, running,
            consumer_end, read_committed_end;
        keyed: leo, hw, epochs, logs, acks
    }
    values
}
