//! The canonical text of a scenario. `parse(print(s)) == s` for every scenario that `check`
//! accepts.

use super::convert::{form_of, form_of_replica, form_of_start};
use super::form::{Form, Kind, Syntax};
use super::names::entries;
use super::time;
use super::value::{Action, Scenario, Start, Step, When};
use super::verbs::{self, BROKER_LINE, START, Verb};

fn print_form(out: &mut String, verb: &Verb, form: &Form) {
    out.push_str(verb.word);
    for (name, value) in &form.0 {
        let param = verb.params.iter().find(|p| p.name == *name);
        out.push(' ');
        match param.map(|p| (p.kind, p.syntax)) {
            Some((Kind::Flag, _)) => out.push_str(name),
            Some((_, Syntax::Required | Syntax::Optional)) => out.push_str(&value.print()),
            Some((_, Syntax::Keyword)) => out.extend([*name, " ", &value.print()]),
            _ => out.extend([*name, "=", &value.print()]),
        }
    }
}

/// Formats an action, such as `kill 1`.
pub fn print_action(action: &Action) -> String {
    let (word, form) = form_of(action);
    let mut out = String::new();
    if let Some(verb) = verbs::find(word) {
        print_form(&mut out, verb, &form);
    }
    out
}

/// Formats a step, such as `at 530ms kill 1`.
pub fn print_step(step: &Step) -> String {
    format!("{} {}", print_when(step.when), print_action(&step.action))
}

/// Formats the time of a step, such as `at 530ms` or `then`.
pub fn print_when(when: When) -> String {
    match when {
        When::At(time) => format!("at {}", time::print(time)),
        When::After(time) => format!("after {}", time::print(time)),
        When::Settled => "then".to_owned(),
    }
}

/// Formats a whole script: the title, non-default settings, start section and steps.
pub fn print(scenario: &Scenario) -> String {
    print_with_settings(scenario, &entries(&scenario.settings))
}

/// Formats a whole script with the given settings.
pub(super) fn print_with_settings(scenario: &Scenario, settings: &[(&str, String)]) -> String {
    let mut out = print_header(scenario, settings) + &print_start(scenario, None);
    for step in &scenario.steps {
        out.push_str(&print_step(step));
        out.push('\n');
    }
    out
}

/// Formats the title and the given settings.
pub(super) fn print_header(scenario: &Scenario, settings: &[(&str, String)]) -> String {
    let mut out = String::new();
    if !scenario.title.is_empty() {
        out.extend(["title ", &scenario.title, "\n"]);
    }

    for (name, value) in settings {
        out.extend(["set ", name, "=", value, "\n"]);
    }
    out
}

/// Formats the start section, if there is one. `start_line` replaces its first line.
pub(super) fn print_start(scenario: &Scenario, start_line: Option<&str>) -> String {
    let mut out = String::new();
    let Some(start) = &scenario.start else {
        return out;
    };

    match start_line {
        Some(line) => out.push_str(line),
        None => print_form(&mut out, &START, &form_of_start(start)),
    }
    out.push('\n');
    for replica in &start.replicas {
        out.push_str("  ");
        print_form(&mut out, &BROKER_LINE, &form_of_replica(replica));
        out.push('\n');
    }
    out
}

/// Formats a `start` line that leaves the ISR to its default.
#[cfg(feature = "json")]
pub(super) fn print_start_without_isr(start: &Start) -> String {
    let mut form = form_of_start(start);
    form.0.retain(|(name, _)| *name != "isr");
    let mut out = String::new();
    print_form(&mut out, &START, &form);
    out
}
