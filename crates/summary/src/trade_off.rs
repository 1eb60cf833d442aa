//! Compares two runs by what their clients experience.

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::impact::{Delivery, Wait, Write};
use highwater_core::sim::{Impact, RecordVerdict, Verdict};

use crate::facts::{NOTICEABLE, is_missing};

/// A cost of a run. Less is always better.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Metric {
    /// Records that are gone although they were acknowledged, readable by consumers, or sent with `acks=0`.
    Lost,
    /// Records that are in the log more than once.
    Duplicated,
    /// Records that are in the log after a record that was sent later.
    Reordered,
    /// Records that the consumer passed without reading.
    Skipped,
    /// Records without an acknowledgment.
    Unacknowledged,
    /// The total time in which writes were stopped.
    Downtime,
    /// The longest time from a send to its result.
    AckWait,
    /// The longest time from a record's append until a consumer could read it.
    HiddenTime,
}

/// The value of a [`Metric`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Amount {
    /// A number of records.
    Records(u64),
    /// A duration.
    Time(Millis),
    /// A wait that outlasts the run.
    Unending,
}

/// A metric that differs between runs A and B.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Change {
    /// The metric.
    pub metric: Metric,
    /// Its value in A.
    pub a: Amount,
    /// Its value in B.
    pub b: Amount,
}

/// The metrics that differ, most serious first. Durations within 10 % of each other count as equal.
pub fn changes(a: (&Verdict, &Impact), b: (&Verdict, &Impact)) -> Vec<Change> {
    let has_outage = a.1.downtime().is_none_or(|time| time >= NOTICEABLE)
        || b.1.downtime().is_none_or(|time| time >= NOTICEABLE);
    let pairs = measure(a).into_iter().zip(measure(b));
    pairs
        .filter_map(|((metric, a), (_, b))| {
            Some(Change {
                metric,
                a: a?,
                b: b?,
            })
        })
        .filter(|change| match (change.a, change.b) {
            // Hidden time starts at the append, so it omits the outage, which delays consumers far longer.
            (Amount::Time(a), Amount::Time(b))
                if has_outage && change.metric == Metric::HiddenTime && a.max(b) < NOTICEABLE =>
            {
                false
            }
            (Amount::Time(a), Amount::Time(b)) => a.0.abs_diff(b.0) > a.max(b).0 / 10,
            (a, b) => a != b,
        })
        .collect()
}

fn measure((verdict, impact): (&Verdict, &Impact)) -> [(Metric, Option<Amount>); 8] {
    let count = |matches: &dyn Fn(&RecordVerdict) -> bool| {
        verdict.records.iter().filter(|r| matches(r)).count() as u64
    };
    let records = |count| Some(Amount::Records(count));
    let time = |time: Option<Millis>| time.map_or(Amount::Unending, Amount::Time);
    let length = |(_, wait): (&Write, &Wait)| time(wait.duration());
    let unconfirmed = |r: &RecordVerdict| {
        impact
            .record(r.record)
            .is_some_and(|write| write.delivery == Delivery::Unconfirmed)
    };
    let lost = count(&|r| r.lost.is_some() || (is_missing(r) && unconfirmed(r)));
    [
        (
            Metric::Lost,
            records(lost.saturating_add(verdict.lost_initial_count())),
        ),
        (Metric::Duplicated, records(count(&|r| r.duplicated))),
        (Metric::Reordered, records(count(&|r| r.reordered))),
        (Metric::Skipped, records(count(&|r| r.skipped))),
        (
            Metric::Unacknowledged,
            records(count(&|r| r.acknowledged.is_none())),
        ),
        (Metric::Downtime, Some(time(impact.downtime()))),
        (
            Metric::AckWait,
            Some(impact.longest_ack().map_or(Amount::Time(Millis(0)), length)),
        ),
        (Metric::HiddenTime, impact.longest_hidden().map(length)),
    ]
}
