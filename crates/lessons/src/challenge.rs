//! Challenges: the learner chooses settings and actions, and any run that meets the goals is a
//! solution.

mod shortfall;

pub use shortfall::{Shortfall, first_decided};

use highwater_core::kafka::message::Node;
use highwater_core::scenario::{Action, Scenario, Script, parse};
use highwater_core::sim::Instant;
use highwater_diagram::cluster::{ClusterSnapshot, Replica};
use highwater_lab::link::query::{encode, parameters};
use highwater_lab::link::tracking::is_tracking;
use highwater_lab::session::RunResult;
use highwater_summary::trial::{InvalidSetting, SettingsChange};
use serde::{Deserialize, Serialize};

use crate::query::{Condition, Mismatch};

/// The controls and goals of a challenge.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Rules {
    /// The script that runs before the learner's first move.
    pub script: String,
    /// The settings that the learner may change, with their allowed values.
    pub settings: Vec<(String, Vec<String>)>,
    /// The actions that the learner may take, as a script writes them.
    pub actions: Vec<String>,
    /// The most actions in an attempt.
    pub max_moves: usize,
    /// The script lines that follow every move.
    pub after_move: Vec<String>,
    /// The conditions that must hold at the last step.
    pub goals: Vec<Condition>,
}

/// The learner's choices.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Attempt {
    /// Changed settings: name and value.
    pub settings: Vec<(String, String)>,
    /// Actions in order.
    pub moves: Vec<String>,
    /// Whether it began as a solution that the learner did not make. It then does not count.
    pub is_shown: bool,
}

impl Attempt {
    /// Applies `change`. An attempt that has nothing left is the learner's own again.
    pub fn edit(&mut self, change: impl FnOnce(&mut Attempt)) {
        change(self);
        self.is_shown &= !self.settings.is_empty() || !self.moves.is_empty();
    }

    pub fn set(&mut self, name: &str, value: &str) {
        self.settings.retain(|(other, _)| other != name);
        self.settings.push((name.to_owned(), value.to_owned()));
    }

    /// The query of a link to this attempt. It spells the moves out, so it survives a reordering of
    /// the actions.
    pub fn to_query(&self) -> String {
        let settings = self
            .settings
            .iter()
            .map(|(name, value)| (name.as_str(), value));
        let mut query = String::new();
        for (name, value) in settings.chain(self.moves.iter().map(|action| ("do", action))) {
            query.push(if query.is_empty() { '?' } else { '&' });
            encode(&mut query, &format!("{name}={value}"));
        }
        if self.is_shown {
            query += "&shown=1";
        }
        query
    }
}

impl Rules {
    /// Reads a link's attempt. Parts that break the rules are left out and reported.
    pub fn read_attempt(&self, query: &str) -> (Attempt, Vec<Mismatch>) {
        let mut attempt = Attempt::default();
        let mut errors = Vec::new();
        for parameter in parameters(query) {
            let mut next = attempt.clone();
            match parameter.name.as_str() {
                "embed" | "theme" | "lang" => {}
                name if is_tracking(name) => {}
                "shown" => next.is_shown = true,
                "do" => next.moves.push(parameter.value),
                name => next.set(name, &parameter.value),
            }
            match self.allow(&next) {
                Ok(()) => attempt = next,
                Err(error) => errors.push(error),
            }
        }
        (attempt, errors)
    }

    /// Checks an attempt against the rules. The errors contain no English, because every language
    /// shows them.
    fn allow(&self, attempt: &Attempt) -> Result<(), Mismatch> {
        for (name, value) in &attempt.settings {
            let Some((_, values)) = self.settings.iter().find(|(other, _)| other == name) else {
                let known: Vec<&str> = self
                    .settings
                    .iter()
                    .map(|(name, _)| name.as_str())
                    .chain(["do"])
                    .collect();
                return Err(Mismatch::new(name, known.join(", ")));
            };
            if !values.contains(value) {
                return Err(Mismatch::new(format!("{name}={value}"), values.join(", ")));
            }
        }

        if attempt.moves.len() > self.max_moves {
            return Err(Mismatch::new(
                format!("{} × do", attempt.moves.len()),
                format!("≤ {}", self.max_moves),
            ));
        }
        match attempt
            .moves
            .iter()
            .find(|action| !self.actions.contains(action))
        {
            Some(action) => Err(Mismatch::new(action, self.actions.join(", "))),
            None => Ok(()),
        }
    }

    pub fn scenario(&self, attempt: &Attempt) -> Result<Scenario, Mismatch> {
        self.script_for_attempt(attempt).map(Scenario::from)
    }

    /// Builds a script from the challenge's initial script and an attempt's moves and settings.
    /// Fails if the rules forbid the attempt, or if a move or setting is invalid.
    pub fn script_for_attempt(&self, attempt: &Attempt) -> Result<Script, Mismatch> {
        self.allow(attempt)?;

        let mut script = self.script.clone();
        for action in &attempt.moves {
            script += &format!("\nafter 10ms {action}\n{}", self.after_move.join("\n"));
        }
        let script = Script::parse(&script).map_err(|errors| {
            let errors: Vec<String> = errors.iter().map(ToString::to_string).collect();
            Mismatch::new(
                attempt.moves.join(", "),
                format!("valid steps ({})", errors.join("; ")),
            )
        })?;

        let change: SettingsChange = attempt.settings.iter().cloned().collect();
        change.try_apply(&script).map_err(|mut invalid| {
            let InvalidSetting { name, value, error } = invalid.swap_remove(0);
            Mismatch::new(
                format!("{name}={value}"),
                format!("a valid setting ({error})"),
            )
        })
    }

    /// Parses one of [`Rules::actions`].
    pub fn action(&self, action: &str) -> Option<Action> {
        let mut scenario = parse(&format!("{}\nthen {action}", self.script)).ok()?;
        scenario.steps.pop().map(|step| step.action)
    }

    /// The index in the scenario of each move's first step. A script line can expand to several
    /// steps.
    pub fn move_steps(&self, attempt: &Attempt) -> Vec<usize> {
        let steps_before = |count: usize| {
            let earlier = Attempt {
                moves: attempt.moves[..count].to_vec(),
                ..Attempt::default()
            };
            Some(self.scenario(&earlier).ok()?.steps.len())
        };
        (0..attempt.moves.len()).map_while(steps_before).collect()
    }

    pub fn is_goal_met_at(&self, index: usize, result: &RunResult, at: Instant) -> bool {
        let goal = self.goals.get(index);
        goal.is_some_and(|goal| goal.holds(result, at) == Ok(true))
    }

    /// Returns whether each goal is met at the script's last step. A goal about a record that was
    /// never sent is not met. A run that hit the simulation limit meets no goal.
    pub fn grade(&self, result: &RunResult) -> Vec<bool> {
        let met = |goal: &Condition| {
            !result.run.cut_off && goal.holds(result, present(result)) == Ok(true)
        };
        self.goals.iter().map(met).collect()
    }

    pub fn is_solved_by(&self, result: &RunResult) -> bool {
        !self.grade(result).contains(&false)
    }
}

/// The instant at which the cluster waits for the next move: the last step of the script.
pub fn present(result: &RunResult) -> Instant {
    result.settle(result.times.last().copied().unwrap_or_default())
}

/// Whether `action` would change nothing, such as starting a running broker. Only start, stop,
/// kill, pause-fetch and resume-fetch are checked; every other action returns false.
pub fn has_no_effect(action: &Action, cluster: &ClusterSnapshot) -> bool {
    let replica = |id| cluster.replica(Node::Broker(id));
    // Only a running follower fetches, so only its card can show a pause.
    let fetches = |replica: &Replica| replica.is_up() && replica.leading.is_none();
    match *action {
        Action::Start { broker, .. } => replica(broker).is_some_and(|replica| replica.is_up()),
        Action::Stop(id) | Action::Kill(id) => replica(id).is_some_and(|replica| !replica.is_up()),
        Action::PauseFetch(id) => {
            replica(id).is_some_and(|replica| replica.paused || !fetches(replica))
        }
        Action::ResumeFetch(id) => {
            replica(id).is_some_and(|replica| !replica.paused || !fetches(replica))
        }
        _ => false,
    }
}
