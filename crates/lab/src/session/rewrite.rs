//! Writes changed settings or steps into a script, keeping the lines that the change does not touch.
//!
//! A script is a header (title, settings and start section) followed by step lines. One line can expand to several
//! steps, as `repeat`, `restart` and `kill 1,2` do.

use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::{
    Parsed, Script, Step, names, parse, parse_with_lines, print, print_step,
};

use super::lines;

/// The minimum number of identical consecutive steps to write as one `repeat` line.
const MIN_REPEAT: usize = 3;

/// Replaces the settings of the valid script `text`. The new script is invalid if it mentions a broker that is not in
/// `settings`.
pub fn with_settings(text: &str, settings: &Settings) -> String {
    let parsed = parse_with_lines(text).unwrap_or_default();
    let placed = Script::parse(text)
        .ok()
        .filter(Script::depends_on_placement);
    let (header, body) = split(text, &parsed);
    let mut scenario = parsed.scenario;
    let steps = std::mem::take(&mut scenario.steps);
    let was_canonical = header == print(&scenario);
    scenario.settings = settings.clone();
    let edited = (!was_canonical).then(|| edit_header(header, settings));
    let header = edited.flatten().unwrap_or_else(|| {
        let comments = header.lines().filter_map(lines::comment);
        comments
            .flat_map(|comment| [comment, "\n"])
            .collect::<String>()
            + &print(&scenario)
    });
    let text = format!("{header}{body}");
    if let Some(script) = placed {
        // Keep the step lines as written, because a line such as `kill zone:a` must be expanded again under the new settings.
        return match script.get(names::VOTERS) {
            Some(voters) if voters != "none" => lines::with_setting(&text, names::VOTERS, &voters),
            _ => text,
        };
    }
    // A step such as `kill leader` must still target the same broker, even if the new settings change the leader.
    if parse(&text).is_ok_and(|reparsed| reparsed.steps != steps) {
        return with_steps(&text, &steps);
    }
    text
}

/// Edits the `set` lines of a header until it has the `wanted` settings. Returns `None` if that fails.
fn edit_header(header: &str, wanted: &Settings) -> Option<String> {
    let settings_of = |header: &str| Some(parse(header).ok()?.settings);
    let mut header = header.to_owned();
    let mut current = settings_of(&header)?;
    for setting in names::ALL {
        let value = setting.get(wanted);
        if setting.get(&current) != value {
            let without = lines::without_setting(&header, setting.name);
            let is_default =
                settings_of(&without).is_some_and(|defaults| setting.get(&defaults) == value);
            header = if is_default {
                without
            } else {
                lines::with_setting(&header, setting.name, &value)
            };
            current = settings_of(&header)?;
        }
    }
    (current == *wanted).then_some(header)
}

/// Replaces the steps of `text`, which must be valid. Keeps every comment, and every line whose steps are unchanged.
pub fn with_steps(text: &str, steps: &[Step]) -> String {
    let Parsed {
        scenario,
        step_lines,
    } = parse_with_lines(text).unwrap_or_default();
    let old = &scenario.steps;
    let common_prefix = old.iter().zip(steps).take_while(|(a, b)| a == b).count();
    let growth = steps.len().cast_signed() - old.len().cast_signed();

    let mut out = String::with_capacity(text.len());
    // Buffers comments and blank lines, so that inserted steps do not separate a comment from the step below it.
    let mut pending = String::new();
    let (mut read, mut written) = (0, 0);
    for (line, number) in text.lines().zip(1..) {
        let count = step_lines[read..]
            .iter()
            .take_while(|at| **at == number)
            .count();
        if count == 0 {
            let target = if read == 0 { &mut out } else { &mut pending };
            target.extend([line, "\n"]);
            continue;
        }
        // Find this line's steps in the new list. An insertion or removal before them shifts their index by `growth`.
        let expected_shift = if read + count <= common_prefix {
            0
        } else {
            growth
        };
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
        out.push_str(&std::mem::take(&mut pending));
        if let Some(kept) = position.map(|_| line).or_else(|| lines::comment(line)) {
            out.extend([kept, "\n"]);
        }
    }
    push_steps(&mut out, &steps[written..]);
    out + &pending
}

/// Splits a script before its first step.
fn split<'a>(text: &'a str, parsed: &Parsed) -> (&'a str, &'a str) {
    let header_lines = parsed
        .step_lines
        .first()
        .map_or(usize::MAX, |line| *line as usize - 1);
    text.split_at(
        text.split_inclusive('\n')
            .take(header_lines)
            .map(str::len)
            .sum(),
    )
}

fn push_steps(out: &mut String, steps: &[Step]) {
    push_lines_with_repeats(out, &Vec::from_iter(steps.iter().map(print_step)));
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
