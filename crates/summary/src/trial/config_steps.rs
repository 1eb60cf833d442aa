//! A script's `config` steps, which change a topic's settings during the run and so override its
//! `set` lines.

use highwater_core::scenario::{Action, ConfigChange, Script, Statement, Step, print_step};

use super::SettingsChange;
use crate::setting_names::{MIN_ISR, UNCLEAN};

fn changes(script: &Script) -> impl Iterator<Item = ConfigChange> {
    let steps = script.scenario().steps.iter();
    steps.filter_map(|step| match step.action {
        Action::SetConfig(change) => Some(change),
        _ => None,
    })
}

/// The values of `min.insync.replicas`: the initial one, then that of each step.
pub(crate) fn min_isr_values(script: &Script) -> impl Iterator<Item = u32> {
    let later = changes(script).filter_map(|change| match change {
        ConfigChange::MinInsyncReplicas(min) => Some(min),
        ConfigChange::UncleanLeaderElection(_) => None,
    });
    std::iter::once(script.settings().min_insync_replicas).chain(later)
}

/// The values of `unclean.leader.election.enable`: the initial one, then that of each step.
pub(crate) fn unclean_values(script: &Script) -> impl Iterator<Item = bool> {
    let later = changes(script).filter_map(|change| match change {
        ConfigChange::UncleanLeaderElection(is_on) => Some(is_on),
        ConfigChange::MinInsyncReplicas(_) => None,
    });
    std::iter::once(script.settings().unclean_leader_election).chain(later)
}

/// The step's change with the value from `change`, if that is another value.
fn replacement(step: ConfigChange, change: &SettingsChange) -> Option<ConfigChange> {
    let new = match step {
        ConfigChange::MinInsyncReplicas(_) => {
            ConfigChange::MinInsyncReplicas(change.get(MIN_ISR)?.parse().ok()?)
        }
        ConfigChange::UncleanLeaderElection(_) => {
            ConfigChange::UncleanLeaderElection(change.get(UNCLEAN)?.parse().ok()?)
        }
    };
    (new != step).then_some(new)
}

/// Whether a step overrides any value of `change`.
pub(crate) fn override_any(script: &Script, change: &SettingsChange) -> bool {
    changes(script).any(|step| replacement(step, change).is_some())
}

/// Returns the script `text` with the values of `change` in its `config` steps. Other lines are
/// kept as written. `None` if `text` is invalid.
pub fn rewrite(text: &str, change: &SettingsChange) -> Option<String> {
    let script = Script::parse(text).ok()?;
    let edit = |statement: &Statement| {
        let Action::SetConfig(old) = script.scenario().steps[statement.steps.start].action else {
            return None;
        };
        let action = Action::SetConfig(replacement(old, change)?);
        let when = statement.when;
        Some(print_step(&Step { when, action }) + "\n")
    };

    let lines = text.split_inclusive('\n').zip(1..).map(|(line, number)| {
        // A `repeat` line has several statements.
        let on_line = script.statements().iter().filter(|it| it.line == number);
        let edited: String = on_line.filter_map(edit).collect();
        if edited.is_empty() {
            line.to_owned()
        } else {
            edited
        }
    });
    Some(lines.collect())
}
