//! Splits text into lines, without the decoration that terminals, mail and log tools add.

use highwater_core::scenario::normalize;

use super::program;
use crate::entry::Section;
use crate::limit::InputLimit;
use crate::location::Location;
use crate::parsed_input::ParsedInput;

#[derive(Clone, Copy)]
pub struct Line<'a> {
    pub at: Location,
    /// The file, YAML document or container that the line belongs to.
    pub section: Section,
    /// Whether the line started with `>`, which is either a quotation mark of a mail or a prompt.
    pub is_quoted: bool,
    /// Whether the line is a healthy row of a listing, and so no command, whatever names it has.
    pub is_healthy_row: bool,
    /// Whether a reader has understood the line, and left its text for the others.
    pub is_read: bool,
    /// Empty once a reader has used the line.
    pub text: &'a str,
}

impl Line<'_> {
    pub fn indent(&self) -> usize {
        self.text.len() - self.text.trim_start().len()
    }

    pub fn is_comment(&self) -> bool {
        let text = self.text.trim_start();
        text.starts_with(['#', '!', ';']) || text.starts_with("//")
    }

    /// Whether a logger's level precedes any `=`, as it does not in `log4j.rootLogger=INFO`.
    pub fn is_log(&self) -> bool {
        let start = self.text.split('=').next().unwrap_or_default();
        let mut words = start.trim_end().split([' ', '[', ']', '"', '|']);
        // The last word is a value in `level: INFO`.
        words.next_back();
        words.any(|it| ["DEBUG", "INFO", "WARN", "ERROR", "FATAL"].contains(&it))
            || self.text.contains(" level=")
    }
}

/// The start of the comment at the end of a line.
pub fn trailing_comment(text: &str) -> Option<usize> {
    let spaced = [" #", "\t#", " //", "\t//"]
        .into_iter()
        .filter_map(|mark| text.find(mark));
    let attached = [")#", ")//", ";//", ",//"]
        .into_iter()
        .filter_map(|mark| Some(text.find(mark)? + 1));
    spaced.chain(attached).min()
}

pub fn mark_used(lines: &mut [Line]) {
    for line in lines {
        line.text = "";
    }
}

/// Removes the lines of the shell's `time`, such as `real 0m1.912s`. That of zsh repeats the
/// command, so it stays if nothing else shows what was run.
pub fn remove_timings(lines: &mut Vec<Line>) {
    let mut timed = "";
    lines.retain(|line| {
        let (command, times) = line.text.rsplit_once("  ").unwrap_or_default();
        let is_zsh = times.contains("% cpu ") && timed.contains(command);
        let (name, time) = line.text.split_once([' ', '\t']).unwrap_or_default();
        let is_time = time.chars().all(|c| "0123456789.,ms ".contains(c));
        if line.text.contains("time ") {
            timed = line.text;
        }
        !(is_zsh || (is_time && ["real", "user", "sys"].contains(&name)))
    });
}

/// Normalizes the text and removes ANSI escape codes.
pub fn clean(text: &str) -> String {
    let text = normalize::text(text);
    if !text.contains('\u{1b}') {
        return text;
    }

    // Each line is stripped alone, so that an unfinished code cannot hide the lines below it.
    let lines = text.lines().map(anstream::adapter::strip_str);
    lines.flat_map(|parts| parts.chain(["\n"])).collect()
}

/// The lines that are not blank. `locate` maps a line's index to its place in the input.
pub fn split<'a>(
    text: &'a str,
    mut section: Section,
    locate: impl Fn(usize) -> Location,
    parsed: &mut ParsedInput,
) -> Vec<Line<'a>> {
    let mut lines: Vec<Line> = Vec::new();
    for (index, text) in text
        .lines()
        .enumerate()
        .filter(|(_, text)| !text.trim().is_empty())
    {
        // A terminal can wrap inside the `) ->` of `kafka-broker-api-versions.sh`.
        let ends_arrow = lines
            .last()
            .is_some_and(|above| !above.is_quoted && above.text.ends_with(") -"));
        let is_quoted = text.starts_with('>') && !ends_arrow;
        let text = if ends_arrow {
            text
        } else {
            without_prefix(text)
        };

        if !parsed.check_limit(InputLimit::Lines, lines.len() + 1) {
            return Vec::new();
        }
        if starts_section(text.trim()) {
            section = parsed.new_section();
        }
        if !text.trim().is_empty() {
            lines.push(Line {
                at: locate(index),
                section,
                is_quoted,
                is_healthy_row: false,
                is_read: false,
                text,
            });
        }
    }
    lines
}

/// Whether a line separates YAML documents, or announces another file.
fn starts_section(line: &str) -> bool {
    matches!(line, "---" | "#---")
        || line.starts_with("--- ")
        || line.contains("$ cat ")
        || names_file(line)
}

pub fn names_file(line: &str) -> bool {
    let is_name = line.trim_end_matches(':').ends_with(".properties") && !line.contains('=');
    line.starts_with("==> ") || (is_name && line.split(' ').count() <= 2)
}

/// Removes email quote markers (`> `) and the service name of `docker compose logs` (`kafka-1  | `).
fn without_prefix(mut line: &str) -> &str {
    // After a `>` that is a prompt, `reboot | tee log` is a pipeline. So is the wrapped end of a
    // command, as in `describe | grep orders`.
    let may_be_typed = line.starts_with('>');
    let is_program = |rest: &str| {
        let word = rest.split_whitespace().next().unwrap_or_default();
        let starts_command = word.starts_with(|c: char| c.is_lowercase() || "|./(".contains(c));
        (may_be_typed && starts_command) || program::reads_pipe(word)
    };

    while let Some(quoted) = line.strip_prefix('>') {
        line = quoted.strip_prefix(' ').unwrap_or(quoted);
    }

    let is_service = |name: &str| {
        name.starts_with(|c: char| c.is_ascii_alphanumeric())
            && name
                .trim_end()
                .chars()
                .all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
    };
    match line.split_once(" |") {
        Some((service, rest))
            if is_service(service) && !rest.contains(" | ") && !is_program(rest) =>
        {
            rest
        }
        _ => line,
    }
}
