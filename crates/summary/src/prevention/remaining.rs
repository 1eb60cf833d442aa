//! Finds what is left of a lasting outage, or of a lasting wait for hidden records, after a remedy.

use highwater_core::kafka::ids::Millis;

use super::{Problem, Traffic};
use crate::answer::Answer;
use crate::facts::SHORTEST_STALL;

/// A delay that a remedy only shortens. It is no side effect, because the original run was worse.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RemainingDelay {
    /// The longest of the outages of this traffic, all of which end during the run.
    Outage(Traffic, Millis),
    /// The longest time from a send until its record arrives, if all do during the run.
    Hidden(Millis),
}

/// Finds what `rerun` still has of `problem`.
pub(super) fn find(problem: &Problem, rerun: &Answer) -> Option<RemainingDelay> {
    if problem.is_outage() {
        let [writes, reads] = [rerun.writes, rerun.reads].map(|it| it.longest_outage?.duration());
        let traffic = Traffic::of(writes.is_some(), reads.is_some())?;
        return Some(RemainingDelay::Outage(traffic, writes.max(reads)?));
    }

    let wait = rerun.reads_since_send().longest_wait?.duration()?;
    (matches!(problem, Problem::Stall { .. }) && wait >= SHORTEST_STALL)
        .then_some(RemainingDelay::Hidden(wait))
}

/// Whether `problem` includes hidden records, and `rerun` still ends with some.
pub(super) fn wait_outlasts_run(problem: &Problem, rerun: &Answer) -> bool {
    matches!(problem, Problem::Stall { hidden: true, .. }) && rerun.reads.has_ongoing_wait()
}
