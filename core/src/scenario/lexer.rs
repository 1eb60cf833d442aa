//! Splits a line into words. A word is `value` or `key=value`, and a value may be quoted. A `#` at
//! the start of a word begins a comment that runs to the end of the line.

use std::borrow::Cow;

use super::error::{Expected, ScriptError, SettingError, shorten};

/// A span of source text within one line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Mark {
    /// The line number, starting at 1.
    pub line: u32,
    /// The column in characters, starting at 1.
    pub column: u32,
    /// The length in characters.
    pub length: u32,
}

impl Mark {
    /// The start of the text, for an error that has no position of its own.
    pub(crate) const START: Mark = Mark {
        line: 1,
        column: 1,
        length: 0,
    };

    /// Narrows this span from a comma-separated `list` to one `item`, so that an error points at
    /// just the `x` in `1,x,3`. Returns the span unchanged if the list lacks the item, or if the
    /// span's length is not the list's.
    pub(crate) fn narrow_to_item(self, list: &str, item: &str) -> Mark {
        if item.is_empty() || count(list) != self.length {
            return self;
        }

        let mut column = self.column;
        for other in list.split(',') {
            if other == item {
                let length = count(item);
                return Mark {
                    column,
                    length,
                    ..self
                };
            }
            column += count(other) + 1;
        }
        self
    }

    /// Creates an error at this span.
    pub(crate) fn error(self, found: &str, expected: Expected) -> ScriptError {
        ScriptError {
            line: self.line,
            column: self.column,
            length: self.length,
            path: String::new(),
            found: shorten(found),
            expected,
            instead: None,
            usage: None,
        }
    }

    /// Places a setting's error at this mark.
    pub(crate) fn setting_error(self, error: SettingError) -> ScriptError {
        ScriptError {
            instead: error.instead,
            ..self.error(&error.found, error.expected)
        }
    }
}

/// A word of a line.
#[derive(Clone, Debug)]
pub(crate) struct Token<'a> {
    /// The whole word.
    pub text: &'a str,
    /// The text before the `=`, if there is one.
    pub key: Option<&'a str>,
    /// The unquoted text after the `=`, or the whole word if there is none.
    pub value: Cow<'a, str>,
    /// Whether the value was quoted.
    pub quoted: bool,
    /// The span of the whole word.
    pub mark: Mark,
    /// The span of the value.
    pub value_mark: Mark,
}

fn count(text: &str) -> u32 {
    u32::try_from(text.chars().count()).unwrap_or(u32::MAX)
}

/// Splits a line into tokens, and also returns the position after the last.
pub(crate) fn words(line: &str, number: u32) -> Result<(Vec<Token<'_>>, Mark), ScriptError> {
    let mut tokens = Vec::new();
    let mut rest = line;
    let mut column = 1u32;
    let mut end = Mark {
        line: number,
        column,
        length: 0,
    };

    loop {
        let trimmed = rest.trim_start();
        let skipped = rest.len() - trimmed.len();
        column += count(rest.get(..skipped).unwrap_or(""));
        if trimmed.is_empty() || trimmed.starts_with('#') {
            return Ok((tokens, end));
        }

        let (token, after) = word(trimmed, Mark { column, ..end })?;
        column += token.mark.length;
        end.column = column;
        rest = after;
        tokens.push(token);
    }
}

/// Splits `text` into its first token and the remainder.
fn word(text: &str, here: Mark) -> Result<(Token<'_>, &str), ScriptError> {
    let unquoted_end = text.find(char::is_whitespace).unwrap_or(text.len());
    let opening = text[..unquoted_end].find('"');
    let key_end = text[..unquoted_end].find('=');
    // A quotation mark counts only at the start of the word or of its value.
    let quote = match (opening, key_end) {
        (Some(0), _) => Some(0),
        (Some(at), Some(key)) if at == key + 1 => Some(at),
        _ => None,
    };

    let (end, value, key) = match quote {
        Some(at) => {
            let mut mark = here;
            mark.column += count(text.get(..at).unwrap_or(""));
            let (end, value) = unquote(text, at, mark)?;
            let key = if at == 0 { None } else { text.get(..at - 1) };
            (end, Cow::Owned(value), key)
        }
        None => {
            let key = key_end.and_then(|at| text.get(..at));
            let from = key_end.map_or(0, |at| at + 1);
            (
                unquoted_end,
                Cow::Borrowed(text.get(from..unquoted_end).unwrap_or("")),
                key,
            )
        }
    };

    let (whole, after) = text.split_at_checked(end).unwrap_or((text, ""));
    let mark = Mark {
        length: count(whole),
        ..here
    };
    let before = key.map_or(0, |key| count(key) + 1);
    let value_mark = Mark {
        column: mark.column + before,
        length: mark.length - before,
        ..mark
    };
    let token = Token {
        text: whole,
        key,
        value,
        quoted: quote.is_some(),
        mark,
        value_mark,
    };
    Ok((token, after))
}

/// Parses the quoted string at byte `at`, and returns its end offset and content. `\"` and `\\` are
/// escapes.
fn unquote(text: &str, at: usize, mark: Mark) -> Result<(usize, String), ScriptError> {
    let mut value = String::new();
    let mut letters = text.char_indices().skip_while(|(i, _)| *i <= at);
    let fail = |expected| Err(mark.error(text.get(at..).unwrap_or(""), expected));
    while let Some((place, letter)) = letters.next() {
        match letter {
            '\\' => match letters.next() {
                Some((_, escaped @ ('"' | '\\'))) => value.push(escaped),
                Some((_, other)) => value.extend(['\\', other]),
                None => return fail(Expected::ClosingQuote),
            },
            '"' => {
                let end = place + 1;
                let next = text.get(end..).and_then(|rest| rest.chars().next());
                if next.is_some_and(|c| !c.is_whitespace()) {
                    return fail(Expected::EndOfLine);
                }
                return Ok((end, value));
            }
            other => value.push(other),
        }
    }
    fail(Expected::ClosingQuote)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn words_have_their_columns_in_characters() {
        let (tokens, end) = words("  né  id=\"a \\\"b\" x=1 # c", 4).unwrap();
        let seen: Vec<(u32, u32, Option<&str>, &str)> = tokens
            .iter()
            .map(|t| (t.mark.column, t.mark.length, t.key, &*t.value))
            .collect();
        let expected = vec![
            (3, 2, None, "né"),
            (7, 10, Some("id"), "a \"b"),
            (18, 3, Some("x"), "1"),
        ];
        assert_eq!(seen, expected);
        assert_eq!((end.line, end.column), (4, 21));
    }

    #[test]
    fn an_open_quotation_mark_is_an_error_at_its_place() {
        let error = words("a id=\"b", 1).unwrap_err();
        assert_eq!((error.column, error.expected), (6, Expected::ClosingQuote));
    }
}
