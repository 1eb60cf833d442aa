//! Repairs hand-edited JSON: comments, trailing commas, code fences, other quotation marks and
//! look-alike characters.
//!
//! Each character is replaced by exactly one, so error positions stay true.

use super::normalize;

/// Rewrites hand-edited JSON as valid JSON. Valid input keeps its meaning.
pub(super) fn repair(text: &str) -> String {
    if serde_json::from_str::<serde::de::IgnoredAny>(text).is_ok() {
        return text.to_owned();
    }

    let text = normalize::line_ends(text.trim_start_matches('\u{feff}'));
    let mut letters: Vec<char> = text.chars().collect();
    let mut at = 0;
    // The position of a comma that only spaces and comments have followed so far.
    let mut comma = None;
    while let Some(&typed) = letters.get(at) {
        let rest = &mut letters[at..];
        if let Some(length) = comment_length(rest) {
            rest.iter_mut()
                .take(length)
                .filter(|c| **c != '\n')
                .for_each(|c| *c = ' ');
            at += length;
            continue;
        }

        let c = normalize::character(typed).unwrap_or(' ');
        // Outside strings, lower case turns `True` or `NULL` into valid JSON.
        rest[0] = c.to_ascii_lowercase();
        let length = if matches!(c, '"' | '\'') {
            requote(rest, typed != c)
        } else {
            1
        };

        if let (']' | '}', Some(trailing)) = (c, comma) {
            letters[trailing] = ' ';
        }
        if !c.is_whitespace() {
            comma = (c == ',').then_some(at);
        }
        at += length;
    }
    letters.into_iter().collect()
}

/// The length of the comment or code fence at the start of `rest`, if there is one.
fn comment_length(rest: &[char]) -> Option<usize> {
    let end = match rest {
        ['/', '/', ..] | ['#', ..] | ['`', '`', '`', ..] | ['~', '~', '~', ..] => {
            rest.iter().position(|c| *c == '\n')
        }
        ['/', '*', body @ ..] => body
            .windows(2)
            .position(|pair| pair == ['*', '/'])
            .map(|at| at + "/**/".len()),
        _ => return None,
    };
    Some(end.unwrap_or(rest.len()))
}

/// Replaces the quotes of the string at the start of `rest` with ASCII double quotes. Returns its
/// length with them. If the opening mark was `typographic`, any look-alike of it closes the string.
fn requote(rest: &mut [char], typographic: bool) -> usize {
    let quote = std::mem::replace(&mut rest[0], '"');
    let mut at = 1;
    while let Some(c) = rest.get_mut(at) {
        if *c == quote || (typographic && normalize::character(*c) == Some(quote)) {
            *c = '"';
            break;
        }
        at += if *c == '\\' { 2 } else { 1 };
    }
    at + 1
}
