//! The names that a figure gives its brokers and records, in place of `1` and `m1`.

use std::sync::Arc;

use highwater_core::kafka::ids::{BrokerId, Offset};
use highwater_core::kafka::map::Map;

use crate::{Arg, Text};

/// The offsets of the records that are written as `#6`, by record number.
pub type RecordOffsets = Arc<Map<u64, Offset>>;

#[derive(Clone, Debug, Default)]
pub(crate) struct Names {
    brokers: Arc<[(BrokerId, String)]>,
    pub record_offsets: Option<RecordOffsets>,
}

impl Text {
    /// The same language, with `names` in place of those brokers' ids.
    pub fn with_broker_names(&self, names: &[(BrokerId, String)]) -> Text {
        let mut text = self.clone();
        text.names.brokers = names.into();
        text
    }

    /// The same language, with `offsets` in place of those records' names. With `None`, every
    /// record has its own name.
    pub fn with_record_offsets(&self, offsets: Option<RecordOffsets>) -> Text {
        let mut text = self.clone();
        text.names.record_offsets = offsets;
        text
    }

    /// Whether every record in a log is called by its offset.
    pub fn has_record_offsets(&self) -> bool {
        self.names.record_offsets.is_some()
    }

    /// A record's name: `m3`, or its offset, as in `#6`.
    pub fn record_name(&self, number: u64) -> String {
        self.record_range(number, 1)
    }

    /// The name of consecutive records: `m5–m9`, or their offsets, as in `#8–12`.
    pub fn record_range(&self, first: u64, count: u64) -> String {
        Arg::Records { first, count }.write(self)
    }

    /// A broker's name, or else its id.
    pub fn broker_name(&self, broker: BrokerId) -> String {
        self.own_name(broker).unwrap_or_else(|| broker.to_string())
    }

    /// A broker's name where the word "broker" does not fit, such as `F1` or `B2`.
    pub fn short_broker_name(&self, broker: BrokerId) -> String {
        self.own_name(broker)
            .unwrap_or_else(|| format!("B{broker}"))
    }

    fn own_name(&self, broker: BrokerId) -> Option<String> {
        let (_, name) = self.names.brokers.iter().find(|(id, _)| *id == broker)?;
        Some(name.clone())
    }
}
