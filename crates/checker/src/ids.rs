//! Formats broker ids for a setting's value or a script's step.

use highwater_core::kafka::ids::BrokerId;

/// Joins the ids with commas, in the given order.
pub fn format_ids(brokers: &[BrokerId]) -> String {
    let ids: Vec<_> = brokers.iter().map(ToString::to_string).collect();
    ids.join(",")
}
