//! Computes record sizes in a segment file, for the byte positions in log lines.

use crate::kafka::ids::Offset;
use crate::kafka::log::Log;
use crate::kafka::record::{Batch, Payload};

/// The size in bytes of a record batch's header (`DefaultRecordBatch.RECORD_BATCH_OVERHEAD`).
const BATCH: u64 = 61;

/// The size of a control record: length, attributes, two deltas, a 4-byte key, a 6-byte value and
/// no headers.
const MARKER: u64 = 17;

/// The byte position of `offset` in the segment. Returns `None` if any earlier record was in the
/// log before the run, because the sizes of such records are unknown.
///
/// Assumes records like those in the recordings of real clusters: uncompressed, with no key or
/// headers, and values `m1`, `m2` and so on.
pub fn position(log: &Log, offset: Offset) -> Option<u64> {
    let mut bytes = 0u64;
    for batch in log.batches() {
        if batch.base >= offset {
            break;
        }
        let part = batch.up_to(offset)?;
        bytes = bytes.saturating_add(size(&part)?);
    }
    Some(bytes)
}

fn size(batch: &Batch) -> Option<u64> {
    match batch.payload {
        Payload::Marker { .. } => Some(BATCH + MARKER),
        Payload::Records { first } => Some(data_batch_size(first, batch.count)),
        Payload::Before => None,
    }
}

/// The size in bytes of a batch of `count` records, numbered from `first`.
fn data_batch_size(first: u64, count: u64) -> u64 {
    let end = first.saturating_add(count);
    let mut bytes = BATCH;
    let mut from = first;

    // A record's size depends only on the number of digits in its value (`m9`, `m10`), so iterate
    // once per digit count.
    while from < end {
        let digits = from.checked_ilog10().unwrap_or(0) + 1;
        let until = 10u64.checked_pow(digits).unwrap_or(u64::MAX).min(end);
        // A record takes one byte each for its length, attributes, two deltas, null key, value
        // length, header count and the `m`, plus the digits.
        let each = 8 + u64::from(digits);
        bytes = bytes.saturating_add(each.saturating_mul(until - from));
        if until == u64::MAX {
            break;
        }
        from = until;
    }
    bytes
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kafka::ids::LeaderEpoch;

    #[test]
    fn positions_are_those_of_the_recordings() {
        let mut log = Log::new(Offset(0));
        for (first, count) in [(1, 2), (3, 3)] {
            let records = Payload::Records { first };
            log.append_leader(count, LeaderEpoch(0), None, records)
                .expect("it is appended");
        }
        assert_eq!(position(&log, Offset(2)), Some(79));
        assert_eq!(position(&log, Offset(5)), Some(167));
        assert_eq!(position(&log, Offset(0)), Some(0));
    }

    #[test]
    fn a_billion_records_cost_nothing() {
        let mut log = Log::new(Offset(0));
        let records = Payload::Records { first: 1 };
        log.append_leader(1_239_742_830, LeaderEpoch(0), None, records)
            .expect("it is appended");
        assert!(position(&log, Offset(1_239_742_830)).is_some());
    }
}
