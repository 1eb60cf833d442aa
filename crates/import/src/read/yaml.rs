//! Finds the YAML and JSON documents in a text.

mod parser;

use std::iter;

use super::line::{Line, mark_used};
use super::tree::Node;
use crate::location::Location;
use crate::parsed_input::ParsedInput;
use crate::problem::Problem;

/// YAML forbids tabs in indentation, so each tab is replaced with this many spaces.
const TAB_WIDTH: usize = 8;

/// Substrings that suggest that a text is Kafka config. Syntax errors are reported only for such
/// text, because prose and code with a colon also look like YAML.
const KAFKA_CONFIG_MARKERS: [&str; 12] = [
    "kafka:",
    "kafka\"",
    "kind:",
    "\"kind\"",
    "KAFKA_",
    "spring",
    "topics",
    "broker",
    "producer:",
    "eplication",
    "insync",
    "acks",
];

/// Parses each document, and calls `visit` with its root and its lines.
pub fn parse_all(
    mut lines: &mut [Line],
    parsed: &mut ParsedInput,
    visit: impl Fn(&Node, &[Line], &mut ParsedInput),
) {
    while let Some(start) =
        (0..lines.len()).find(|index| is_entry(&lines[*index]) || opens_json(&lines[*index..]))
        && parsed.exceeded.is_none()
    {
        let length = document_length(&lines[start..]);
        let (document, rest) = lines[start..].split_at_mut(length);
        parse_document(document, parsed, &visit);
        lines = rest;
    }
}

fn parse_document(
    lines: &mut [Line],
    parsed: &mut ParsedInput,
    visit: impl Fn(&Node, &[Line], &mut ParsedInput),
) {
    let is_json = opens_json(lines);
    // A first line that ends in `,`, `;`, `{` or `(` suggests source code, which is left to the
    // `properties` reader.
    if !is_json && lines[0].text.trim_end().ends_with([',', ';', '{', '(']) {
        return;
    }

    // Prefix JSON with `---`, so that the parser does not buffer the whole `{…}` or `[…]` in case
    // it is a mapping key.
    let start = if is_json { "--- " } else { "" };
    let text = lines
        .iter()
        .flat_map(|line| [if line.is_comment() { "" } else { line.text }, "\n"]);
    let text = replace_surrogate_escapes(iter::once(start).chain(text).flat_map(str::chars));
    let text = text.flat_map(|c| {
        if c == '\t' {
            iter::repeat_n(' ', TAB_WIDTH)
        } else {
            iter::repeat_n(c, 1)
        }
    });

    let yaml = parser::parse(text, parsed);
    if let Some(root) = &yaml.root {
        visit(root, lines, parsed);
    }

    let has_marker = || {
        lines.iter().any(|line| {
            KAFKA_CONFIG_MARKERS
                .iter()
                .any(|marker| line.text.contains(marker))
        })
    };
    let Some(error) = yaml.error else {
        if !is_json
            && let Some(at) = first_tab_indented_entry(lines)
            && has_marker()
        {
            parsed.warn(at, Problem::InvalidSyntax);
        }
        return mark_used(lines);
    };

    let has_marker = has_marker();
    if has_marker && (is_json || lines.len() > 1) {
        parsed.warn(lines[error.min(lines.len() - 1)].at, Problem::InvalidSyntax);
    }

    // Hide all of a broken JSON config from the other readers, because they would misread nested
    // keys as top-level ones.
    let used = if is_json && has_marker {
        lines.len()
    } else {
        yaml.complete_lines.min(lines.len())
    };
    mark_used(&mut lines[..used]);
}

/// Rewrites each `\ud` escape to `\ue`, because YAML rejects JSON's surrogate pairs such as
/// `\ud83d\ude00`. This garbles characters such as emoji, which never occur in a name that the
/// import reads.
fn replace_surrogate_escapes(text: impl Iterator<Item = char>) -> impl Iterator<Item = char> {
    text.scan([' '; 2], |previous, c| {
        let is_surrogate = matches!(c, 'd' | 'D') && *previous == ['\\', 'u'];
        *previous = [previous[1], c];
        Some(if is_surrogate { 'e' } else { c })
    })
}

/// The location of the first entry that is indented with a tab. YAML forbids that, so the parsed
/// nesting is a guess.
fn first_tab_indented_entry(lines: &[Line]) -> Option<Location> {
    let margin = lines[0].indent();
    let has_tab = |line: &&Line| {
        let indentation = line.text.get(margin..line.indent());
        indentation.is_some_and(|text| text.contains('\t')) && is_entry(line)
    };
    lines.iter().find(has_tab).map(|line| line.at)
}

/// Whether the lines start with `{"` or `[{"`, ignoring whitespace.
fn opens_json(lines: &[Line]) -> bool {
    if lines[0].text.is_empty() {
        return false;
    }

    let characters = lines.iter().take(3).flat_map(|line| line.text.chars());
    let mut characters = characters.filter(|c| !c.is_whitespace());
    let start: [char; 3] = std::array::from_fn(|_| characters.next().unwrap_or(' '));
    matches!(start, ['{', '"', _] | ['[', '{', '"'])
}

/// Whether the line is `key:` or `key: value`, possibly as a list item.
fn is_entry(line: &Line) -> bool {
    let Some((key, value)) = line
        .text
        .trim_start_matches([' ', '\t', '-'])
        .split_once(':')
    else {
        return false;
    };

    let is_key = key
        .trim_end()
        .chars()
        .all(|c| c.is_alphanumeric() || "._-/[]\"'<%".contains(c));
    // Python's `try:` and `else:` look like keys.
    is_key
        && !["try", "else", "except", "finally"].contains(&key)
        && value.chars().next().is_none_or(char::is_whitespace)
}

/// The number of lines in the document that starts on the first line.
fn document_length(lines: &[Line]) -> usize {
    let indent = lines[0].indent();
    let is_json = !is_entry(&lines[0]);
    let is_array = lines[0].text.trim_start().starts_with('[');
    let is_resource = |line: &Line| line.text.trim_start().starts_with("apiVersion:");
    let mut has_resource = lines.first().is_some_and(is_resource);

    let belongs = |line: &&Line| {
        let text = line.text.trim_start();
        if text.is_empty() || line.is_comment() {
            return true;
        }
        if line.indent() != indent {
            return line.indent() > indent;
        }
        if is_json {
            return text.starts_with(['}', ']', '"']) || (is_array && text.starts_with('{'));
        }
        // Resources are often pasted one after another without `---`.
        let starts_another = is_resource(line) && std::mem::replace(&mut has_resource, true);
        !starts_another && (is_entry(line) || text.starts_with("- "))
    };
    1 + lines[1..].iter().take_while(belongs).count()
}
