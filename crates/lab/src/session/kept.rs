//! The runs that were made last. Whoever flips a toggle to and fro, takes an edit back or changes A while B stays as it was
//! gets a run that is there already.

use std::sync::Arc;

use highwater_core::scenario::names;
use highwater_core::scenario::value::Scenario;

use super::comparison::{ComparedRun, Own};
use super::run_result::RunResult;
use super::state::Session;

/// A, and B when it is there.
pub type Runs = (Arc<RunResult>, Option<Arc<RunResult>>);

/// So many runs are kept,
const RUNS: usize = 8;
/// and fewer when they have more events than that together.
const EVENTS: usize = 60_000;

/// The runs, the one asked for last at the end.
#[derive(Clone, Debug, Default)]
pub(super) struct Kept(Vec<Arc<RunResult>>);

impl Kept {
    /// The run of a scenario, which is made unless it is there.
    pub(super) fn ran(&mut self, scenario: &Scenario) -> Arc<RunResult> {
        let known = self.0.iter().find(|ran| ran.run.scenario == *scenario);
        let ran = known.cloned().unwrap_or_else(|| RunResult::of(scenario));
        self.keep(&ran);
        ran
    }

    /// That run is the one asked for last.
    fn keep(&mut self, ran: &Arc<RunResult>) {
        self.0.retain(|kept| !Arc::ptr_eq(kept, ran));
        self.0.push(ran.clone());
        while self.0.len() > 1 && (self.0.len() > RUNS || self.events() > EVENTS) {
            self.0.remove(0);
        }
    }

    fn events(&self) -> usize {
        self.0.iter().map(|ran| ran.run.events.len()).sum()
    }
}

impl Session {
    /// The runs that the page would show if a setting had another value: A's, or one of B's own. They are there when the
    /// reader sets it. None when it cannot have that value.
    pub fn foresee(&mut self, of_b: bool, name: &str, value: &str) -> Option<Runs> {
        let mut a = Scenario::clone(&self.scenario);
        let mut own = self.beside.as_ref().map(|b| Own::clone(&b.own));
        if of_b {
            let mut settings = own.iter_mut().flatten();
            settings.find(|(own, _)| own == name)?.1 = value.to_owned();
        } else {
            names::set(&mut a.settings, name, value).ok()?;
        }
        let b = own.map(|own| ComparedRun::scenario(&a, &own));
        let runs = (self.kept.ran(&a), b.map(|b| self.kept.ran(&b)));
        // What is on the page now is not given up for it.
        if let Some(b) = &self.beside {
            self.kept.keep(&b.ran);
        }
        self.kept.keep(&self.ran);
        Some(runs)
    }

    /// Whether a run is kept for another time.
    pub fn keeps(&self, ran: &Arc<RunResult>) -> bool {
        self.kept.0.iter().any(|kept| Arc::ptr_eq(kept, ran))
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::Session;
    use crate::session::Command;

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
        assert!(!Arc::ptr_eq(session.ran(), there.ran()));
        let back = flipped(&there, "acks", "1");
        assert!(Arc::ptr_eq(session.ran(), back.ran()));
    }

    #[test]
    fn b_is_not_run_again_when_a_changes() {
        let mut session = Session::default();
        let all = vec![("acks".to_owned(), "all".to_owned())];
        session.apply(Command::Compare(all));
        let next = flipped(&session, "acks", "0");
        let b = |of: &Session| of.beside().expect("B").ran.clone();
        assert!(Arc::ptr_eq(&b(&session), &b(&next)));
        assert!(!Arc::ptr_eq(session.ran(), next.ran()));
    }
}
