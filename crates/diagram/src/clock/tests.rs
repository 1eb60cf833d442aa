use highwater_core::{scenario, sim};

use super::*;

const LOSS: &str = include_str!("../../../../scenarios/acknowledged-by-one.hw");

fn clock(script: &str, unfolded: &Set<Millis>) -> Clock {
    Clock::new(
        &[&sim::run(&scenario::parse(script).expect("a valid script"))],
        unfolded,
    )
}

#[test]
fn segments_join_and_busy_times_map_back_exactly() {
    let clock = clock(LOSS, &Set::new());
    for pair in clock.segments.windows(2) {
        assert_eq!((pair[0].to, pair[0].bottom), (pair[1].from, pair[1].top));
    }
    for segment in clock
        .segments
        .iter()
        .filter(|segment| segment.kind == SegmentKind::Span)
    {
        for at in (segment.from.0 + 1..segment.to.0).map(Millis) {
            assert_eq!(clock.time_at(clock.y(at)), at);
        }
    }
}

#[test]
fn expanding_a_pause_moves_everything_below_it() {
    let closed = clock(LOSS, &Set::new());
    let mut unfolded = Set::new();
    unfolded.insert(closed.folds().next().expect("a pause").from);
    assert_eq!(
        clock(LOSS, &unfolded).bottom() - closed.bottom(),
        OPENED_LENGTH - FOLDED_LENGTH
    );
}

#[test]
fn a_long_busy_run_uses_a_smaller_scale() {
    assert!(clock("repeat 400 after 15ms produce", &Set::new()).bottom() <= MAX_LENGTH);
}
