//! Pauses, outages, retention and reassignments in the timelines.

use highwater_core::kafka::ids::{Millis, Offset};

use super::{assert_apart, assert_within, draw, views};
use crate::history::History;
use crate::series::Interval;

#[test]
fn every_incident_leaves_its_mark_at_every_width() {
    for (steps, mark) in [
        ("freeze 1\nat 15s thaw 1", ("stalled", 1)),
        ("blackhole 2\nat 15s heal 2", ("stalled", 2)),
        ("wipe 3\nthen start 3", ("down", 3)),
        ("retention 2", ("expired", 2)),
        ("reassign 4,5,6", ("leads", 4)),
    ] {
        let script =
            format!("set brokers=1,2,3,4,5,6 replicas=1,2,3\nat 0ms produce 3\nat 1s {steps}");
        for view in views() {
            let (_, picture) = draw(&script, &view);
            assert_within(&picture, steps);
            assert_apart(&picture, steps);
            assert!(
                picture
                    .shapes
                    .iter()
                    .any(|shape| (shape.id.part, shape.id.of) == mark),
                "{steps}"
            );
        }
    }
}

#[test]
fn retention_splits_a_batch_and_a_crash_ends_a_freeze() {
    let (run, _) = draw(
        "at 0ms produce 3\nat 1s retention 2\nat 2s freeze 1\nat 3s kill 1",
        &views()[0],
    );
    let leader = &History::new(&run, None).replicas[0];
    let records = |ms| {
        [0, 1, 2].map(|offset| {
            leader
                .copy_at(Offset(offset), Millis(ms))?
                .record(Offset(offset))
        })
    };
    assert_eq!(records(999), [Some(1), Some(2), Some(3)]);
    assert_eq!(records(1_001), [None, None, Some(3)]);
    assert_eq!(leader.stalls, [Interval::new(Millis(2_000), Millis(3_000))]);
}
