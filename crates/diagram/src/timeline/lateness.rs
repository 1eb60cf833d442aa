//! Measures how long a follower takes to learn each of the leader's HWs.
//!
//! Under steady traffic a follower may never be level with the leader, although it learns every HW
//! quickly.

use std::collections::VecDeque;

use highwater_core::kafka::ids::{BrokerId, Millis, Offset};

use super::{Lane, Span, SpanKind};

/// The leader's HWs that one follower has not learned, in ascending order, each with the index of
/// its wait.
#[derive(Clone, Default)]
pub(super) struct UnlearnedHws(VecDeque<(Offset, usize)>);

impl UnlearnedHws {
    /// Ends and begins the follower's `waits` after the events at `at`. `hws` has its HW and the
    /// leader's, if both run.
    pub fn update(
        &mut self,
        waits: &mut Vec<Span>,
        follower: BrokerId,
        at: Millis,
        hws: Option<(Offset, Offset)>,
    ) {
        // A new leader can have a lower HW, and then the follower no longer waits for the higher
        // ones.
        while let Some((_, index)) = self
            .0
            .pop_back_if(|(hw, _)| hws.is_none_or(|(own, leader)| own.max(leader) < *hw))
        {
            waits[index].end = Some(at);
            waits[index].is_interrupted = true;
        }

        let Some((own, leader)) = hws else { return };
        while let Some((_, index)) = self.0.pop_front_if(|(hw, _)| *hw <= own) {
            waits[index].end = Some(at);
        }

        // A wait begins when the leader's HW exceeds every HW that the follower has or waits for.
        if self.0.back().map_or(own, |(hw, _)| *hw) < leader {
            self.0.push_back((leader, waits.len()));
            let kind = SpanKind::HwLag(leader.since(own));
            waits.push(Span::open(Lane::Broker(follower), at, kind));
        }
    }
}
