//! Parses and prints numbers, broker ids and broker lists.

use crate::kafka::ids::BrokerId;

/// Java's `Integer.MAX_VALUE`.
pub const INT_MAX: u64 = 2_147_483_647;
/// The maximum number of replicas.
pub const MAX_REPLICAS: usize = 6;
/// The maximum number of brokers.
pub const MAX_BROKERS: usize = 9;

/// Parses a comma-separated list of distinct broker ids. `none` is the empty list.
pub(crate) fn read_brokers(text: &str) -> Option<Vec<BrokerId>> {
    if text == "none" {
        return Some(Vec::new());
    }

    let mut list = Vec::new();
    for part in text.split(',') {
        let broker = read_broker(part)?;
        if list.contains(&broker) || list.len() == MAX_BROKERS {
            return None;
        }
        list.push(broker);
    }
    Some(list)
}

/// Parses a broker id.
pub(crate) fn read_broker(text: &str) -> Option<BrokerId> {
    let id = read_number(text).filter(|id| *id <= INT_MAX)?;
    u32::try_from(id).ok().map(BrokerId)
}

/// Parses a number made only of decimal digits.
pub(crate) fn read_number(text: &str) -> Option<u64> {
    let digits = !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit());
    if digits { text.parse().ok() } else { None }
}

/// Formats a list of brokers in script syntax.
pub(crate) fn print_brokers(brokers: impl Iterator<Item = BrokerId>) -> String {
    let list: Vec<String> = brokers.map(|b| b.to_string()).collect();
    if list.is_empty() {
        "none".to_owned()
    } else {
        list.join(",")
    }
}
