//! Runs the trials of a search, within its limits of work.

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::{Action, Scenario, Step, When};
use highwater_core::sim::{self, Run, Verdict};

use super::Problem;

/// The event limit that trials begin with. After a loss, a consumer that is ahead of the HW can
/// poll in a busy loop, which would use up any limit to no purpose.
const SHORT_RUN_EVENTS: u32 = 10_000;
/// The event limit for one run in the search for remedies. It is low because a run blocks the
/// browser page.
const MAX_RUN_EVENTS: u32 = 60_000;
/// The event limit for the second trial of a single setting, if the first was undecided.
const MAX_SECOND_TRIAL_EVENTS: u32 = 200_000;
/// The search for remedies starts no further run once its runs have produced this many events in
/// total.
const MAX_SEARCH_EVENTS: usize = 600_000;

/// The time that a trial is prolonged by if it is cut off while a follower catches up.
const CATCH_UP_TIME: Millis = Millis(300_000);
/// The same for a second trial.
const SECOND_CATCH_UP_TIME: Millis = Millis(1_800_000);

/// The reason that a trial yields no remedy.
pub(super) enum TrialFailure {
    /// The change is invalid, or its run shows that it does not help.
    Refuted,
    /// The run hit the simulation limit before it showed the problem.
    Undecided,
}

/// A finished run whose records do not show the problem.
pub(super) struct Trial {
    pub run: Run,
    pub verdict: Verdict,
    /// The time of the `check` step that was added to let the run finish.
    pub prolonged_to: Option<Millis>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct TrialRunner {
    events_used: usize,
    /// Whether [`SHORT_RUN_EVENTS`] has proved too few for this script.
    has_long_runs: bool,
}

impl TrialRunner {
    pub fn is_exhausted(&self) -> bool {
        self.events_used >= MAX_SEARCH_EVENTS
    }

    /// Runs `scenario`, and again with more events or more time if that may decide the trial.
    pub fn run(
        &mut self,
        scenario: &Scenario,
        problem: &Problem,
        is_second_trial: bool,
    ) -> Result<Trial, TrialFailure> {
        let (most_events, catch_up_time) = if is_second_trial {
            (MAX_SECOND_TRIAL_EVENTS, SECOND_CATCH_UP_TIME)
        } else {
            (MAX_RUN_EVENTS, CATCH_UP_TIME)
        };
        let mut scenario = scenario.clone();
        let mut prolonged_to = None;

        loop {
            let limit = if self.has_long_runs {
                most_events
            } else {
                SHORT_RUN_EVENTS
            };
            let run = sim::run_watched(&scenario, limit, &mut |_, _| {});
            self.events_used += run.events.len();

            let verdict = sim::verdict(&run);
            // The next election could still bring a missing record back.
            let awaits_election = run.cut_off && run.last().cluster().acting_leader().is_none();
            if !awaits_election && problem.is_evident_in(&run, &verdict) {
                return Err(TrialFailure::Refuted);
            }
            if !run.cut_off {
                return Ok(Trial {
                    run,
                    verdict,
                    prolonged_to,
                });
            }

            let lacked_events = run.events.len() >= limit as usize;
            if !lacked_events && prolonged_to.is_none() && has_lagging_follower(&run) {
                let end = run.end.plus(catch_up_time);
                prolonged_to = Some(end);
                scenario.steps.push(Step {
                    when: When::At(end),
                    action: Action::Check,
                });
            } else if !lacked_events || self.has_long_runs {
                return Err(TrialFailure::Undecided);
            }
            self.has_long_runs = true;
        }
    }
}

/// Whether a running follower is behind the leader's log or HW when the run ends.
fn has_lagging_follower(run: &Run) -> bool {
    let cluster = run.last().cluster();
    let Some(leader) = cluster.acting_leader() else {
        return false;
    };
    cluster.brokers.iter().any(|broker| {
        broker.is_up()
            && broker.follower().is_some()
            && (broker.leo() < leader.leo() || broker.hw() < leader.hw())
    })
}
