//! Writes changed settings or steps into a script, keeping the lines that the change does not
//! touch.
//!
//! A script is a header (title, settings and start section) followed by step lines. One line can
//! expand to several steps, as `repeat`, `restart` and `kill 1,2` do.

use highwater_core::scenario::{
    Parsed, Scenario, Script, Step, parse, parse_with_lines, print, print_step,
};

use super::lines;

/// The minimum number of identical consecutive steps to write as one `repeat` line.
const MIN_REPEAT: usize = 3;

/// Gives the valid script `text` the named settings of `wanted`. The new script is invalid if it
/// mentions a broker that `wanted` lacks.
pub fn with_settings(text: &str, wanted: &Script) -> String {
    let script = Script::parse(text).unwrap_or_default();
    let (header, body) = split(text, &script);
    let header = rewrite_header(header, &script, &wanted.named_settings());
    let text = format!("{header}{body}");
    if script.depends_on_placement() || wanted.depends_on_placement() {
        // Keep the step lines as written, because a line such as `kill zone:a` must be expanded
        // again under the new settings.
        return text;
    }

    // A step such as `kill leader` must still target the same broker, even if the new settings
    // change the leader.
    let steps = &script.scenario().steps;
    if parse(&text).is_ok_and(|reparsed| reparsed.steps != *steps) {
        return with_steps(&text, steps);
    }
    text
}

/// Gives the `header` of `script` the `wanted` settings. A header with its author's own layout is
/// edited in place if possible. Any other is printed anew, below its comments.
fn rewrite_header(header: &str, script: &Script, wanted: &[(&'static str, String)]) -> String {
    let is_canonical = header == print_header(script, &script.named_settings());
    if !is_canonical && let Some(edited) = edit_header(header, wanted) {
        return edited;
    }

    let comments: String = header
        .lines()
        .filter_map(lines::comment)
        .flat_map(|comment| [comment, "\n"])
        .collect();
    comments + &print_header(script, wanted)
}

/// Formats the title and the start section of `script`, with a `set` line for each of `named`.
fn print_header(script: &Script, named: &[(&str, String)]) -> String {
    let header = print(&Scenario {
        title: script.scenario().title.clone(),
        start: script.scenario().start.clone(),
        ..Scenario::default()
    });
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

/// Replaces the steps of `text`, which must be valid. Keeps every comment, and every line whose
/// steps are unchanged.
///
/// Walks the old lines and looks for the steps of each in `steps`. A line that is found is copied,
/// after printing the new steps that precede it. Of any other line, only the comment stays.
pub fn with_steps(text: &str, steps: &[Step]) -> String {
    let Parsed {
        scenario,
        step_lines,
    } = parse_with_lines(text).unwrap_or_default();
    let old = &scenario.steps;
    let common_prefix = old.iter().zip(steps).take_while(|(a, b)| a == b).count();
    let growth = steps.len().cast_signed() - old.len().cast_signed();

    let mut out = String::with_capacity(text.len());
    // Buffers comments and blank lines, so that inserted steps do not separate a comment from the
    // step below it.
    let mut pending_comments = String::new();
    // The lines so far held `old[..read]`, and `out` holds `steps[..written]`.
    let mut read = 0;
    let mut written = 0;
    for (line, number) in text.lines().zip(1..) {
        // `step_lines` has the line number of each old step, so this counts the steps of `line`.
        let count = step_lines[read..]
            .iter()
            .take_while(|at| **at == number)
            .count();
        if count == 0 {
            // Lines before the first step are the header, which stays above any inserted step.
            let target = if read == 0 {
                &mut out
            } else {
                &mut pending_comments
            };
            target.extend([line, "\n"]);
            continue;
        }

        // Find this line's steps in the new list. An insertion or removal before them shifts their
        // index by `growth`.
        let expected_shift = if read + count <= common_prefix {
            0
        } else {
            growth
        };
        // Failing that, try their old index. `None` means that the line is dropped.
        let position = [expected_shift, 0]
            .into_iter()
            .filter_map(|shift| read.checked_add_signed(shift))
            .find(|&at| {
                at >= written && steps.get(at..at + count) == Some(&old[read..read + count])
            });
        read += count;

        if let Some(position) = position {
            push_steps(&mut out, &steps[written..position]);
            written = position + count;
        }
        out.push_str(&std::mem::take(&mut pending_comments));
        if position.is_some() {
            out.extend([line, "\n"]);
        } else if let Some(comment) = lines::comment(line) {
            out.extend([comment, "\n"]);
        }
    }

    push_steps(&mut out, &steps[written..]);
    out + &pending_comments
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

fn push_steps(out: &mut String, steps: &[Step]) {
    let lines: Vec<_> = steps.iter().map(print_step).collect();
    push_lines_with_repeats(out, &lines);
}

/// Appends step lines. `MIN_REPEAT` or more consecutive equal lines become one `repeat` line.
pub fn push_lines_with_repeats(out: &mut String, lines: &[String]) {
    for equal in lines.chunk_by(|a, b| a == b) {
        let line = format!("{}\n", equal[0]);
        out.push_str(&match equal.len() {
            count @ MIN_REPEAT.. => format!("repeat {count} {line}"),
            count => line.repeat(count),
        });
    }
}
