//! Warns about a script that pauses its own `produce` steps.
//!
//! `stop`, `start` and `restart` hold back the next step until they finish, so a restart under load
//! can look harmless.

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::value::{Action, Step, When};
use highwater_core::scenario::{Script, Statement};
use highwater_core::sim::Run;

use crate::impact::duration;
use crate::{Text, say};

const MIN_PAUSE: Millis = Millis(1_000);

/// A statement, and how long it holds back the steps below it.
struct Pause<'a> {
    statement: &'a Statement,
    length: Millis,
}

/// Describes the first statement that delays repeated sends by a second or more, and how to avoid
/// that.
pub fn traffic_pause(text: &Text, script: &Script, run: &Run) -> Option<String> {
    // This script already sends in the background, which is what the warning would suggest.
    if run.scenario.has_traffic() {
        return None;
    }

    let Pause { statement, length } = first_pause(script, run)?;
    let step = statement.action.to_string();

    let warning = say!(
        text,
        WarningTrafficPause,
        line = statement.line,
        step,
        time = duration(length)
    );
    Some(text.sentences([warning, say!(text, TrafficPauseAvoid)]))
}

fn first_pause<'a>(script: &'a Script, run: &Run) -> Option<Pause<'a>> {
    // The first long pause since the last send.
    let mut pending: Option<Pause<'a>> = None;

    for statement in script.statements() {
        let steps = run.scenario.steps.get(statement.steps.start..)?;
        let began = run.steps.get(statement.steps.start)?.began?;

        // A step with a fixed time passes on only as much of the pause as it is late itself.
        if let When::At(due) = statement.when
            && let Some(pause) = &mut pending
        {
            pause.length = pause.length.min(began.since(due));
        }
        pending = pending.filter(|pause| pause.length >= MIN_PAUSE);

        if pending.is_some() && starts_with_repeated_sends(steps) {
            return pending;
        }
        if steps.first().is_some_and(is_send) {
            pending = None;
        } else if pending.is_none() {
            let length = time_stopping_and_starting(statement, run);
            pending = Some(Pause { statement, length });
        }
    }
    None
}

fn is_send(step: &Step) -> bool {
    step.action.plain_send().is_some()
}

/// Looks at the steps, because a link or an edit may have written out a `repeat`. A `then` send
/// waits on purpose.
fn starts_with_repeated_sends(steps: &[Step]) -> bool {
    let is_timed_send = |step: &Step| is_send(step) && step.when != When::Settled;
    steps
        .get(..2)
        .is_some_and(|pair| pair.iter().all(is_timed_send))
}

fn time_stopping_and_starting(statement: &Statement, run: &Run) -> Millis {
    let wait_of = |index: usize| {
        let record = run.steps.get(index)?;
        match run.scenario.steps.get(index)?.action {
            Action::Stop(_) | Action::Start { .. } => Some(record.done?.since(record.began?)),
            _ => None,
        }
    };
    statement
        .steps
        .clone()
        .filter_map(wait_of)
        .fold(Millis(0), Millis::plus)
}

#[cfg(test)]
mod tests {
    use super::*;

    const SENDS: &str = "repeat 10 after 100ms produce";

    /// The warning about `steps`, which start on line 2, between two seconds of traffic.
    fn warning(steps: &str) -> Option<String> {
        let script = Script::parse(&format!("{SENDS}\n{steps}\n{SENDS}")).expect("a valid script");
        let run = highwater_core::sim::run(script.scenario());
        traffic_pause(&Text::english(), &script, &run)
    }

    #[test]
    fn the_warning_names_the_line_the_pause_and_the_remedy() {
        for (steps, start) in [
            (
                "after 50ms stop 1",
                "Line 2 (stop 1) delays the following sends by 3 s",
            ),
            ("after 0 kill 1\nafter 0 start 1", "Line 3 (start 1)"),
            ("then restart 1,2\nafter 0 check", "Line 2 (restart 1,2)"),
            ("after 50ms restart 1 no-wait", "Line 2"),
            ("after 50ms restart 1\nat 1150ms produce", "Line 2"),
        ] {
            let warning = warning(steps).expect(steps);
            assert!(
                warning.starts_with(start) && warning.contains("traffic every"),
                "{warning}"
            );
        }
    }

    #[test]
    fn the_remedies_and_deliberate_waits_get_no_warning() {
        for steps in [
            "after 50ms stop 1\nat 1150ms produce",
            "after 0 kill 1\nafter 0 start 1 no-wait",
            "after 50ms stop 1\nat 1150ms produce\nrepeat 40 after 100ms produce\nafter 0 start 1 no-wait",
            "after 50ms stop 1\nthen produce",
            "after 0 wait 5s",
            "after 0 traffic every 100ms for 9s\nafter 50ms restart 1",
        ] {
            assert_eq!(warning(steps), None, "{steps}");
        }
    }
}
