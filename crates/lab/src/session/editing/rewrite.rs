//! Writes changed settings into a script, keeping the lines that the change does not touch.
//!
//! A script is a header (title, settings and start section) followed by step lines.

use highwater_core::scenario::{Scenario, Script, Statement, Step, print};

use super::comments::is_title;
use super::lines;
use super::statements::StatementEdits;

/// Gives the valid script `text` the named settings of `wanted`. The new script is invalid if it
/// mentions a broker that `wanted` lacks.
pub fn with_settings(text: &str, wanted: &Script) -> String {
    let script = Script::parse(text).unwrap_or_default();
    let (header, body) = split(text, &script);
    let header = rewrite_header(header, &script, &wanted.named_settings());
    let changed = format!("{header}{body}");
    if script.depends_on_placement() || wanted.depends_on_placement() {
        // Keep the step lines as written, because a line such as `kill zone:a` must be expanded
        // again under the new settings.
        return changed;
    }
    let Ok(reparsed) = Script::parse(&changed) else {
        return changed;
    };
    if reparsed.scenario().steps == script.scenario().steps {
        return changed;
    }

    // A step such as `kill leader` must still target the same broker, even if the new settings
    // change the leader.
    let mut edits = StatementEdits::new(&script);
    for (old, new) in script.statements().iter().zip(reparsed.statements()) {
        if steps_of(&script, old) != steps_of(&reparsed, new) {
            edits.split(old.steps.start);
        }
    }
    header + split(&edits.apply(text), &script).1
}

fn steps_of<'a>(script: &'a Script, statement: &Statement) -> &'a [Step] {
    &script.scenario().steps[statement.steps.clone()]
}

/// Gives the `header` of `script` the `wanted` settings. A header with its author's own layout is
/// edited in place if possible. Any other is printed anew, below its comments.
fn rewrite_header(header: &str, script: &Script, wanted: &[(&'static str, String)]) -> String {
    let is_canonical = header == print_header(script, &script.named_settings());
    if !is_canonical && let Some(edited) = edit_header(header, wanted) {
        return edited;
    }

    // The title is printed with its own comment.
    let comments: String = header
        .lines()
        .filter(|line| !is_title(line))
        .filter_map(lines::comment)
        .flat_map(|comment| [comment, "\n"])
        .collect();
    comments + &print_header(script, wanted)
}

/// Formats the title and the start section of `script`, with a `set` line for each of `named`.
fn print_header(script: &Script, named: &[(&str, String)]) -> String {
    let title = print(&Scenario {
        title: script.scenario().title.clone(),
        ..Scenario::default()
    });
    let header = title + &script.print_start();
    named.iter().fold(header, |header, (name, value)| {
        lines::with_setting(&header, name, value)
    })
}

/// Edits the `set` lines of a header until it names the `wanted` settings. Returns `None` if that
/// fails.
fn edit_header(header: &str, wanted: &[(&'static str, String)]) -> Option<String> {
    let mut header = header.to_owned();
    // The first edit can make a line matter that only repeated a default, so a second may be
    // needed. The third pass checks the second edit.
    for _ in 0..3 {
        let current = Script::parse(&header).ok()?.named_settings();
        if current == wanted {
            return Some(header);
        }

        for (name, _) in &current {
            if wanted.iter().all(|(other, _)| other != name) {
                header = lines::without_setting(&header, name);
            }
        }
        for (name, value) in wanted.iter().filter(|pair| !current.contains(pair)) {
            header = lines::with_setting(&header, name, value);
        }
    }
    None
}

/// Splits a script before its first step.
fn split<'a>(text: &'a str, script: &Script) -> (&'a str, &'a str) {
    let first_step = script.statements().first();
    let header_lines = first_step.map_or(usize::MAX, |step| step.line as usize - 1);
    text.split_at(
        text.split_inclusive('\n')
            .take(header_lines)
            .map(str::len)
            .sum(),
    )
}
