//! Checks the `[experiment]` of a lesson. Its solution is made with the reader's own buttons.

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::{Script, print_action, time};
use highwater_diagram::part::{FigurePart, PartView, Parts};
use highwater_lab::controls::{Button, Buttons};
use highwater_lab::link::widget::control_name;
use highwater_lab::session::{Command, Session};
use highwater_lab::toggle::Toggle;

use super::claim::Runs;
use super::diagnostic::Source;
use super::prose::Facts;
use super::spec::{self, Expression};
use super::step::parse_figure_parts;
use crate::experiment::{Setup, asked_setting, first_met};
use crate::query::{Condition, Mismatch};

/// The name of the solution's run in claims. `solution acks=1` is that run after a flip.
const SOLUTION: &str = "solution";

/// Returns the experiment on `script`, and the numbers that its prose may use besides `names`.
pub fn resolve(
    spec: &spec::Experiment,
    script: &Script,
    names: &[String],
    source: &mut Source,
) -> Option<(Setup, Facts)> {
    if !script.scenario().has_traffic() {
        let expected = "a script with a step such as `traffic every 500ms for 60s`";
        source.error_at(&spec.script, Mismatch::new(spec.script.get_ref(), expected));
        return None;
    }

    let buttons = parse_list(&spec.buttons, Button::from_name, Button::NAMES, source)?;
    let toggles = match &spec.toggles {
        Some(list) => parse_list(
            list,
            Toggle::from_name,
            &Toggle::ALL.map(control_name),
            source,
        )?,
        None => Vec::new(),
    };
    let mut panels = parse_figure_parts(spec.panel.as_ref(), &[PartView::Timelines], source);
    if panels.is_empty() {
        panels.push(FigurePart::Acks);
    }
    let mut setup = Setup {
        script: script.to_string(),
        solved_script: String::new(),
        solved_steps: 0,
        opening_steps: script.scenario().steps.len(),
        goals: Vec::new(),
        buttons: Buttons::of(&buttons),
        toggles,
        parts: Parts::ALL
            .without([FigurePart::Epochs])
            .only(&[PartView::Timelines], &panels),
    };

    if spec.solution.get_ref().is_empty() {
        source.error_at(&spec.solution, Mismatch::new("[]", "at least one step"));
        return None;
    }
    let mut session = setup.session();
    // A solution may begin before the instant at which the experiment opens.
    session.apply(Command::First);
    for step in spec.solution.get_ref() {
        source.take(step, click(&setup, &mut session, step.get_ref()))?;
    }
    setup.solved_script = session.text().to_string();
    setup.solved_steps = session.scenario().steps.len();
    setup.goals = check_goals(&spec.goals, &setup, source)?;

    let runs = solved_runs(&session, &setup.toggles);
    let facts = Facts::check(&spec.claims, names, &runs, source);
    Some((setup, facts))
}

/// Parses the goals, and checks that the solution and the flips that they ask for meet them in order.
fn check_goals(goals: &[spec::Goal], setup: &Setup, source: &mut Source) -> Option<Vec<Condition>> {
    let mut session = setup.solved_session();
    let mut from = setup.first_click(&session)?;

    let mut conditions = Vec::new();
    for spec::Goal { check, .. } in goals {
        let goal = source.take(check, Condition::try_from(check.get_ref().clone()))?;
        let toggle = asked_setting(&goal).and_then(Toggle::from_name);
        if let Some(toggle) = toggle.filter(|toggle| setup.toggles.contains(toggle)) {
            let name = toggle.name().to_owned();
            let value = goal.target.clone();
            session.apply(Command::SetSetting { name, value });
        }

        from = source.take(check, first_met(&goal, &session, from..=session.live_end()))?;
        conditions.push(goal);
    }
    Some(conditions)
}

/// Parses names that are separated by spaces or, as in a widget's attribute, by commas.
fn parse_list<T>(
    list: &Expression,
    find: fn(&str) -> Option<T>,
    known: &[&str],
    source: &mut Source,
) -> Option<Vec<T>> {
    let names = list.get_ref().replace(',', " ");
    let items = names.split_whitespace().map(|name| {
        find(name).ok_or_else(|| Mismatch::new(name, format!("one of {}", known.join(", "))))
    });
    source.take(list, items.collect::<Result<_, _>>())
}

/// Presses the button that adds `step`, such as `at 3s kill 1`.
fn click(setup: &Setup, session: &mut Session, step: &str) -> Result<(), Mismatch> {
    let malformed = || Mismatch::new(step, "a timed step such as `at 3s kill 1`");
    let words: Vec<&str> = step.split_whitespace().collect();
    let ["at", when, action @ ..] = &words[..] else {
        return Err(malformed());
    };
    let at = time::read(when).ok_or_else(malformed)?;
    let action = action.join(" ");

    let (now, end) = (session.playhead().at, session.live_end());
    if at <= now || at >= end {
        let expected = format!(
            "a time between {} and {}",
            time::print(now),
            time::print(end)
        );
        return Err(Mismatch::new(*when, expected));
    }
    // A click acts 1 ms after the playhead.
    session.apply(Command::Seek(
        session.instant_after_events_at(at.since(Millis(1))),
    ));

    let mut offered = setup.offered_actions(session);
    let names: Vec<String> = offered.iter().map(print_action).collect();
    let index = names
        .iter()
        .position(|name| *name == action)
        .ok_or_else(|| {
            Mismatch::new(
                action,
                format!("a step that has a button at {when}: {}", names.join(", ")),
            )
        })?;
    session.apply(Command::Act(offered.swap_remove(index)));
    Ok(())
}

/// The solution's run, and one for each value of each toggle.
fn solved_runs(solved: &Session, toggles: &[Toggle]) -> Runs {
    let mut runs = Runs::from([(SOLUTION.to_owned(), solved.result().clone())]);
    for &toggle in toggles {
        for value in toggle.values(&solved.scenario().settings) {
            let run_name = format!("{SOLUTION} {}={value}", control_name(toggle));
            let name = toggle.name().to_owned();
            let mut flipped = solved.clone();
            flipped.apply(Command::SetSetting { name, value });
            runs.insert(run_name, flipped.result().clone());
        }
    }
    runs
}
