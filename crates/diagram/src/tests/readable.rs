//! The consumer panel agrees with the verdict on every record.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::sim::{Instant, verdict};

use super::super::Note;
use super::super::class::Look;
use super::super::history::History;
use super::super::view::View;
use super::{draw, samples};

/// A leader dies while a transaction is open: the next one has its records, and its LSO stays before them.
const LEFT_OPEN: &str = "title left open
set isolation.level=read_committed
at 0ms produce
at 5ms begin-transaction
at 6ms produce transactional
at 20ms produce
at 600ms kill 1
then produce
";

/// The consumer reads from a follower, which learns of the end of a transaction later than the leader.
const FROM_A_FOLLOWER: &str = "title from a follower
set isolation.level=read_committed consumer.reads.from=2
at 0ms produce
at 5ms begin-transaction
at 6ms produce transactional
at 20ms produce
at 900ms commit-transaction
at 1500ms produce
";

#[test]
fn a_record_is_readable_from_when_its_verdict_says() {
    let mut seen = 0;
    let left_open = [("left open", LEFT_OPEN)];
    for (name, script) in samples::ALL.iter().chain(&left_open) {
        let (run, _) = draw(script, &View::wide(1072));
        let history = History::new(&run, None);
        for record in &verdict(&run).records {
            let Some((append, visible)) = record.appended.first().zip(record.visible) else {
                continue;
            };
            let readable = history.bound.above(append.offset, history.end);
            let first = readable.first().map(|i| i.from);
            assert_eq!(first, Some(visible.at), "{name}: m{}", record.record);
            seen += 1;
        }
    }
    assert!(seen > 50, "{seen}");
}

#[test]
fn an_open_transaction_holds_the_lso_of_the_next_leader_too() {
    let (run, _) = draw(LEFT_OPEN, &View::wide(1072));
    let bound = History::new(&run, None).bound;
    assert_eq!(bound.at(Millis(0)).0, 0);
    assert_eq!(bound.at(run.end).0, 1, "{bound:?}");
}

#[test]
fn who_reads_from_a_follower_is_held_by_the_lso_of_that_follower() {
    let (run, _) = draw(FROM_A_FOLLOWER, &View::wide(1072));
    let history = History::new(&run, None);
    let mut held = false;
    for at in (0..run.end.0).map(Millis) {
        let state = run.at(Instant {
            at,
            position: u32::MAX,
        });
        let follower = state.cluster().broker(BrokerId(2)).expect("a follower");
        assert_eq!(history.bound.at(at), follower.log.lso(), "{at:?}");
        held |= follower.log.lso() < follower.hw();
    }
    assert!(held, "the transaction is open for a while");
}

#[test]
fn the_consumer_is_not_given_what_was_aborted() {
    let (_, picture) = draw(samples::ABORTED, &View::wide(1072));
    let reads = picture.shapes.iter().filter(|s| s.class.look == Look::Read);
    let read: Vec<Option<u64>> = reads.map(|s| s.subject.record).collect();
    assert_eq!(read, [Some(3), Some(4)]);
    let reads_m1 = |note: &&Note| note.words == "reads m1";
    assert_eq!(picture.notes.iter().find(reads_m1), None);
}
