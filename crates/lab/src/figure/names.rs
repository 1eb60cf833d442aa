//! Decides what a figure calls its brokers and records.

use std::sync::Arc;

use highwater_core::kafka::ids::{BrokerId, Offset};
use highwater_core::kafka::map::Map;
use highwater_diagram::part::FigurePart;
use highwater_i18n::{RecordOffsets, Text};

use super::FigureSpec;
use crate::session::Session;

const LONGEST_BROKER_NAME: usize = 4;

/// A name begins with a capital, so that it cannot be taken for another broker's id.
pub(crate) fn is_broker_name(name: &str) -> bool {
    name.len() <= LONGEST_BROKER_NAME
        && name.starts_with(|c: char| c.is_ascii_uppercase())
        && name
            .chars()
            .all(|c| c.is_ascii_uppercase() || c.is_ascii_digit())
}

impl FigureSpec {
    /// `text`, with the figure's names for the brokers and records of `session`.
    pub fn named_text(&self, text: &Text, session: &Session) -> Text {
        text.with_broker_names(&self.broker_names)
            .with_record_offsets(self.record_offsets(session))
    }

    /// The offsets by which the figure calls the sent records. `None` if they keep their names.
    pub fn record_offsets(&self, session: &Session) -> Option<RecordOffsets> {
        // A table and a running cluster show more runs than the session has.
        let has_other_runs = !self.rows.is_empty() || self.has_buttons();
        if self.parts.has(FigurePart::Names) || has_other_runs {
            return None;
        }

        // Record rows are laid out by record number, and always show it.
        if self.parts.has(FigurePart::Cluster) && session.has_record_rows(self.parts) {
            return None;
        }
        unique_offsets(session)
    }

    /// Whether the name that was typed for `broker` is malformed, or is also another broker's.
    pub fn has_invalid_name(&self, broker: BrokerId) -> bool {
        let names = || {
            self.broker_names
                .iter()
                .map(|(id, name)| (*id, name.trim()))
        };
        let is_taken = |name| names().any(|(id, other)| id != broker && other == name);
        names()
            .filter(|(id, name)| *id == broker && !name.is_empty())
            .any(|(_, name)| !is_broker_name(name) || is_taken(name))
    }
}

/// The offset of each appended record, if offsets can serve as names: in all of the session's runs,
/// each record has one offset, and each offset one record. That fails when a new leader reuses the
/// offset of a lost record, or when a retry is appended again.
pub(crate) fn unique_offsets(session: &Session) -> Option<RecordOffsets> {
    let records = session.runs().flat_map(|it| &it.verdict.records);
    let mut by_record = Map::new();
    let mut by_offset: Map<Offset, u64> = Map::new();
    for record in records {
        for append in &record.appended {
            let offset = *by_record.entry(record.record).or_insert(append.offset);
            let owner = *by_offset.entry(append.offset).or_insert(record.record);
            if (offset, owner) != (append.offset, record.record) {
                return None;
            }
        }
    }

    // The records of the start section have no other name than their offset.
    let replicas = session.scenario().start.iter().flat_map(|it| &it.replicas);
    let mut initial = replicas.flat_map(|replica| replica.batches());
    let is_reused = initial.any(|batch| {
        by_offset
            .keys()
            .any(|it| (batch.base..batch.end()).contains(it))
    });
    (!is_reused).then(|| Arc::new(by_record))
}
