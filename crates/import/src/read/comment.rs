//! Block comments and multi-line strings.
//!
//! Without a parser for the language, such text may be a comment or a config that the program uses.
//! A setting in it is therefore neither read nor ignored: it gets a warning.

use super::line::Line;
use super::mention;
use crate::parsed_input::ParsedInput;
use crate::problem::Problem;

const DELIMITERS: [(&str, &str); 4] = [
    ("/*", "*/"),
    ("\"\"\"", "\"\"\""),
    ("'''", "'''"),
    ("<!--", "-->"),
];

pub fn read(lines: &mut [Line], parsed: &mut ParsedInput) {
    // The closing delimiter of the current block comment or multi-line string, or `None` outside
    // one.
    let mut end: Option<&str> = None;
    for line in lines {
        if end.is_none() && line.is_comment() {
            continue;
        }

        let mut rest = line.text;
        while !rest.is_empty() {
            if let Some(delimiter) = end {
                let parts = rest.split_once(delimiter);
                let (inside, after) = parts.unwrap_or((rest, ""));
                for name in mention::settings(inside) {
                    parsed.warn(line.at, Problem::InComment(name.to_owned()));
                    line.text = "";
                }
                if parts.is_some() {
                    end = None;
                }
                rest = after;
            } else if let Some((after, delimiter)) = find_start(rest) {
                end = Some(delimiter);
                rest = after;
            } else {
                break;
            }
        }
    }
}

/// The text after the first opening delimiter, and the matching closing one.
fn find_start(text: &str) -> Option<(&str, &'static str)> {
    text.match_indices(['/', '"', '\'', '<'])
        .find_map(|(index, _)| {
            let (before, rest) = text.split_at(index);
            let (start, end) = DELIMITERS
                .into_iter()
                .find(|(start, _)| rest.starts_with(start))?;
            // A `/*` inside a path or a string, as in `libs/*`, starts no comment.
            let is_glob = start == "/*"
                && before.ends_with(|c: char| !c.is_whitespace() && !";,(){".contains(c));
            (!is_glob).then_some((&rest[start.len()..], end))
        })
}
