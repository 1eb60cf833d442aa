//! Caches recent runs, so that an undo needs no new simulation. The cache also helps A/B
//! comparisons: if run B overrides `acks`, changing run A's `acks` reuses run B.

use std::sync::Arc;

use highwater_core::scenario::Script;
use highwater_summary::scenes::FetchRows;

use super::run_result::RunResult;

const MAX_RUNS: usize = 8;
/// The maximum total number of events in the cached runs.
const MAX_EVENTS: usize = 60_000;

/// A least-recently-used cache, newest last.
#[derive(Clone, Debug, Default)]
pub(super) struct RunCache {
    runs: Vec<Arc<RunResult>>,
    /// How the scenes of the returned runs group `fetch` steps.
    pub(super) fetch_rows: FetchRows,
}

impl RunCache {
    pub(super) fn get_or_run(&mut self, script: &Script) -> Arc<RunResult> {
        let known = self.runs.iter().position(|result| result.is_run_of(script));
        let result = known
            .map(|index| self.runs.remove(index))
            .unwrap_or_else(|| RunResult::of_script(script.clone()));
        let result = result.with_fetch_rows(self.fetch_rows);
        self.insert_and_evict(&result);
        result
    }

    /// Never evicts `result` itself, even if it alone exceeds [`MAX_EVENTS`].
    fn insert_and_evict(&mut self, result: &Arc<RunResult>) {
        self.runs.push(result.clone());
        while self.runs.len() > 1 && (self.runs.len() > MAX_RUNS || self.event_count() > MAX_EVENTS)
        {
            self.runs.remove(0);
        }
    }

    fn event_count(&self) -> usize {
        self.runs.iter().map(|result| result.run.events.len()).sum()
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use crate::session::Command;
    use crate::session::Session;

    fn flipped(session: &Session, name: &str, value: &str) -> Session {
        let mut session = session.clone();
        session.apply(Command::SetSetting {
            name: name.to_owned(),
            value: value.to_owned(),
        });
        session
    }

    #[test]
    fn a_toggle_that_goes_back_brings_the_same_run_back() {
        let session = Session::default();
        let there = flipped(&session, "acks", "all");
        assert!(!Arc::ptr_eq(session.result(), there.result()));
        let back = flipped(&there, "acks", "1");
        assert!(Arc::ptr_eq(session.result(), back.result()));
    }

    #[test]
    fn b_is_not_run_again_when_a_changes() {
        let mut session = Session::default();
        let all = highwater_summary::trial::SettingsChange::of("acks", "all");
        session.apply(Command::Compare(all));
        let next = flipped(&session, "acks", "0");
        let b = |of: &Session| of.compared().expect("B").result.clone();
        assert!(Arc::ptr_eq(&b(&session), &b(&next)));
        assert!(!Arc::ptr_eq(session.result(), next.result()));
    }
}
