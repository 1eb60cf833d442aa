//! Line breaking for SVG, which has none of its own.

/// The size and weight of text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Font {
    /// The size in pixels.
    pub size: u32,
    /// Whether the text is bold.
    pub bold: bool,
}

impl Font {
    /// The width of `text` in pixels. The viewer picks the font, so this assumes the widest common one, DejaVu Sans.
    pub fn width(self, text: &str) -> u32 {
        let hundredths: u32 = text
            .chars()
            .map(|c| advances(c)[usize::from(self.bold)])
            .sum();
        hundredths.saturating_mul(self.size).div_ceil(100)
    }
}

/// The regular and the bold width of a character, in hundredths of an em.
fn advances(c: char) -> [u32; 2] {
    match c {
        'i' | 'j' | 'l' | 'I' | 'J' | '\'' => [29, 35],
        ' ' | '\u{a0}' | '.' | ',' | ':' | ';' | '/' | '·' | '’' => [32, 38],
        'f' | 'r' | 't' | '(' | ')' | '[' | ']' | '-' | '!' => [40, 48],
        'c' | 's' | 'z' | '_' | '–' | '?' | 'L' => [55, 60],
        'm' | 'W' | '%' | '@' => [98, 106],
        'w' | 'M' | '=' | '+' | '<' | '>' | '#' | '✓' | '✕' => [85, 94],
        'a' | 'e' | 'k' | 'o' | 'v' | 'x' | 'y' | 'E' | 'F' | 'T' => [62, 68],
        'a'..='z' | '0'..='9' | '{' | '}' | 'P' | 'S' => [64, 72],
        ..'\u{1100}' => [77, 84],
        _ => [100, 100],
    }
}

/// Breaks `text` into lines of at most `width` pixels. The first starts at `indent`, and is empty if no word fits there.
pub fn wrap(mut text: &str, font: Font, mut indent: u32, width: u32) -> Vec<&str> {
    let mut lines = Vec::new();
    while !text.is_empty() {
        let end = line_end(text, font, width.saturating_sub(indent), indent == 0);
        lines.push(text[..end].trim_end());
        (text, indent) = (text[end..].trim_start(), 0);
    }
    lines
}

/// The length in bytes of the first line. A word that is too long is split after punctuation if it has any.
fn line_end(text: &str, font: Font, width: u32, may_split_word: bool) -> usize {
    let (mut word, mut punctuation, mut previous) = (None, None, None);
    for (index, c) in text.char_indices() {
        match previous {
            Some(previous) if can_break(previous, c) => word = Some(index),
            Some('_' | '.' | '=' | '-' | '–' | '\u{a0}') => punctuation = Some(index),
            _ => {}
        }
        let end = index + c.len_utf8();
        if c != ' ' && font.width(&text[..end]) > width {
            let split = punctuation.unwrap_or(if index == 0 { end } else { index });
            return word.unwrap_or(if may_split_word { split } else { 0 });
        }
        previous = Some(c);
    }
    text.len()
}

/// English and Korean break at spaces. Chinese breaks anywhere that keeps punctuation with its text.
fn can_break(before: char, after: char) -> bool {
    let chinese = |c| matches!(c, '\u{2e80}'..='\u{9fff}' | '\u{ff00}'..='\u{ffef}');
    let attached = "（“".contains(before) || "，。：？！、；）”".contains(after);
    before == ' ' || ((chinese(before) || chinese(after)) && !attached)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const FONT: Font = Font {
        size: 10,
        bold: false,
    };

    #[test]
    fn lines_break_where_readers_expect() {
        for (text, indent, width, expected) in [
            ("one two three", 0, 50, ["one two", "three"]),
            ("LEO\u{a0}500", 0, 40, ["LEO", "500"]),
            ("three", 40, 50, ["", "three"]),
            ("레코드가 유실됩니다", 0, 70, ["레코드가", "유실됩니다"]),
            ("一条记录，丢了", 0, 40, ["一条记", "录，丢了"]),
            ("NOT_ENOUGH_REPLICAS", 0, 100, ["NOT_ENOUGH_", "REPLICAS"]),
        ] {
            assert_eq!(wrap(text, FONT, indent, width), expected);
        }
    }

    proptest! {
        #[test]
        fn every_line_fits_and_nothing_is_lost(text in "[a-zW_. 가水，]{0,80}", width in 10_u32..200) {
            let lines = wrap(&text, FONT, 0, width);
            prop_assert!(lines.iter().all(|line| FONT.width(line) <= width));
            prop_assert_eq!(lines.concat().replace(' ', ""), text.replace(' ', ""));
        }
    }
}
