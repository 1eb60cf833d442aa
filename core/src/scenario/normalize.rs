//! Normalizes typed and pasted text: line ends, look-alike and invisible characters.
//!
//! Scripts, JSON and imported Kafka output all go through these functions. None of them changes a
//! line number.

use std::borrow::Cow;

/// The characters other than `\n` that end a line.
pub(super) const LINE_ENDS: [char; 4] = ['\r', '\u{85}', '\u{2028}', '\u{2029}'];
/// Ctrl-Z, which some Windows tools append. No other ASCII character is changed.
const END_OF_FILE: char = '\u{1a}';

/// Turns every kind of line end into `\n`.
pub fn line_ends(text: &str) -> Cow<'_, str> {
    if text.contains(LINE_ENDS) {
        Cow::Owned(text.replace("\r\n", "\n").replace(LINE_ENDS, "\n"))
    } else {
        Cow::Borrowed(text)
    }
}

/// The ASCII character that `c` looks like, or `c` itself. `None` for an invisible character.
pub fn character(c: char) -> Option<char> {
    Some(match c {
        END_OF_FILE
        | '\u{ad}'
        | '\u{200b}'..='\u{200f}'
        | '\u{202a}'..='\u{202e}'
        | '\u{2060}'..='\u{2069}'
        | '\u{fe0f}'
        | '\u{feff}' => return None,
        '！'..='～' => char::from_u32(u32::from(c) - u32::from('！') + u32::from('!'))?,
        '\u{2010}'..='\u{2015}' | '\u{2212}' => '-',
        '“' | '”' | '„' | '«' | '»' | '「' | '」' => '"',
        '‘' | '’' => '\'',
        '、' => ',',
        '。' => '.',
        '【' => '[',
        '】' => ']',
        _ if !c.is_ascii() && c.is_whitespace() => ' ',
        _ => c,
    })
}

/// Whether a line opens or closes a Markdown code block.
pub fn is_fence(line: &str) -> bool {
    let line = line.trim();
    (line.starts_with("```") || line.starts_with("~~~"))
        && line
            .trim_start_matches(['`', '~', ' '])
            .chars()
            .all(|c| c.is_ascii_alphanumeric() || c == '-')
}

/// Applies [`line_ends`] and [`character`] to a whole text, and empties the lines of code fences.
pub fn text(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    for line in line_ends(text).lines() {
        let line = if is_fence(line) { "" } else { line };
        if line.is_ascii() && !line.contains(END_OF_FILE) {
            plain.push_str(line);
        } else {
            plain.extend(line.chars().filter_map(character));
        }
        plain.push('\n');
    }
    plain
}

/// A keyword or a value in its canonical spelling: ASCII, lower case, and no spaces except between
/// digits.
pub fn keyword(text: &str) -> String {
    let plain: String = text.chars().filter_map(character).collect();
    let is_digit = |c: char| c.is_ascii_digit();

    let mut keyword = String::new();
    for part in plain.split_whitespace() {
        // `1 2` must not become `12`.
        if keyword.ends_with(is_digit) && part.starts_with(is_digit) {
            keyword.push(' ');
        }
        keyword.push_str(&part.to_ascii_lowercase());
    }
    keyword
}

/// Spells a setting's name in lower case with dots.
pub(super) fn setting_name(name: &str) -> String {
    name.to_ascii_lowercase().replace(['_', '-'], ".")
}
