//! Measures text and breaks it into lines, because SVG does not wrap text.

use crate::steps::labels::is_space_in_duration;

/// Chinese has no spaces, so line breaking treats up to this many characters between non-Chinese
/// ones as a word: 已确认.
const MAX_CHINESE_WORD_LENGTH: usize = 4;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Font {
    /// The CSS `font-size`, in px.
    pub size: u32,
    /// Whether to measure with the wider glyphs of the bold face.
    pub bold: bool,
}

impl Font {
    /// The width of `text` in pixels. The viewer picks the font, so this assumes the widest common
    /// one, DejaVu Sans.
    pub fn width(self, text: &str) -> u32 {
        let hundredths: u32 = text
            .chars()
            .map(|c| glyph_widths(c)[usize::from(self.bold)])
            .sum();
        hundredths.saturating_mul(self.size).div_ceil(100)
    }

    /// The width of `text` in a usual font, such as Arial.
    pub fn usual_width(self, text: &str) -> u32 {
        let ascii = &ARIAL_WIDTHS[usize::from(self.bold)];
        let widths = text.chars().map(|c| match c {
            ' '..='~' => u32::from(ascii[c as usize - ' ' as usize]),
            '\u{a0}' | '·' => 28,
            '가'..='힣' => 94,
            ..'\u{1100}' | '–' => 58,
            _ => 100,
        });
        widths.sum::<u32>().saturating_mul(self.size).div_ceil(100)
    }
}

/// The regular and the bold widths of the printable ASCII characters, in hundredths of an em.
const ARIAL_WIDTHS: [[u8; 95]; 2] = [
    [
        28, 28, 35, 56, 56, 89, 67, 19, 33, 33, 39, 58, 28, 33, 28, 28, 56, 56, 56, 56, 56, 56, 56,
        56, 56, 56, 28, 28, 58, 58, 58, 56, 102, 67, 67, 72, 72, 67, 61, 78, 72, 28, 50, 67, 56,
        83, 72, 78, 67, 78, 72, 67, 61, 72, 67, 94, 67, 67, 61, 28, 28, 28, 47, 56, 33, 56, 56, 50,
        56, 56, 28, 56, 56, 22, 22, 50, 22, 83, 56, 56, 56, 56, 33, 50, 28, 56, 50, 72, 50, 50, 50,
        33, 26, 33, 58,
    ],
    [
        28, 33, 47, 56, 56, 89, 72, 24, 33, 33, 39, 58, 28, 33, 28, 28, 56, 56, 56, 56, 56, 56, 56,
        56, 56, 56, 33, 33, 58, 58, 58, 61, 98, 72, 72, 72, 72, 67, 61, 78, 72, 28, 56, 72, 61, 83,
        72, 78, 67, 78, 72, 67, 61, 72, 67, 94, 67, 67, 61, 33, 28, 33, 58, 56, 33, 56, 61, 56, 61,
        56, 33, 61, 61, 28, 28, 56, 28, 89, 61, 61, 61, 61, 39, 56, 33, 61, 56, 78, 56, 56, 50, 39,
        28, 39, 58,
    ],
];

/// The regular and the bold width of a character, in hundredths of an em.
fn glyph_widths(c: char) -> [u32; 2] {
    match c {
        'i' | 'j' | 'l' | 'I' | 'J' | '\'' => [29, 35],
        ' ' | '\u{a0}' | '.' | ',' | ':' | ';' | '/' | '·' | '’' => [32, 38],
        'f' | 'r' | 't' | '(' | ')' | '[' | ']' | '-' | '!' => [40, 48],
        'c' | 's' | 'z' | '_' | '–' | '?' | 'L' => [55, 60],
        'm' | 'W' | '%' | '@' => [98, 106],
        'w' | 'M' | '=' | '+' | '<' | '>' | '#' | '✓' | '✕' => [85, 94],
        'a' | 'e' | 'k' | 'o' | 'v' | 'x' | 'y' | 'E' | 'F' | 'T' => [62, 68],
        'a'..='z' | '0'..='9' | '{' | '}' | 'P' | 'S' => [64, 72],
        // Full-width characters begin at U+1100, with Hangul.
        ..'\u{1100}' => [77, 84],
        _ => [100, 100],
    }
}

/// Breaks `text` into lines of at most `width` px, splitting any word that is wider than a line.
/// The first line starts at `indent` px. If `indent` is not zero and the first word does not fit
/// after it, the first line is empty.
pub fn wrap(mut text: &str, font: Font, mut indent: u32, width: u32) -> Vec<&str> {
    let mut lines = Vec::new();
    while !text.is_empty() {
        let end = line_end(text, font, width.saturating_sub(indent), indent == 0);
        lines.push(text[..end].trim_end());
        text = text[end..].trim_start();
        indent = 0;
    }
    lines
}

/// The length in bytes of the first line. A first word wider than `width` is split, preferably
/// after punctuation (`NOT_ENOUGH_|REPLICAS`). Without `may_split_word`, the result is 0, which
/// moves the whole word to the next line.
fn line_end(text: &str, font: Font, width: u32, may_split_word: bool) -> usize {
    // The last places so far at which the line can break: between words, and inside a word.
    let (mut between_words, mut inside_word) = (None, None);
    let mut previous = None;
    for (index, c) in text.char_indices() {
        match previous {
            Some(' ') if !is_space_in_duration(text, index - 1) => between_words = Some(index),
            Some(previous) if can_break_chinese_line(previous, c) => {
                if splits_chinese_word(text, index) {
                    inside_word = Some(index);
                } else {
                    between_words = Some(index);
                }
            }
            Some('_' | '.' | '=' | '-' | '–' | ' ' | '\u{a0}') => inside_word = Some(index),
            _ => {}
        }

        let end = index + c.len_utf8();
        if c != ' ' && font.width(&text[..end]) > width {
            // A line takes at least one character, so that wrapping always advances.
            let split = inside_word.unwrap_or(if index == 0 { end } else { index });
            return between_words.unwrap_or(if may_split_word { split } else { 0 });
        }
        previous = Some(c);
    }
    text.len()
}

/// Whether a line may break between two characters without a space, as Chinese text can.
/// Punctuation stays with its text.
fn can_break_chinese_line(before: char, after: char) -> bool {
    let chinese = |c| matches!(c, '\u{2e80}'..='\u{9fff}' | '\u{ff00}'..='\u{ffef}');
    let attached = "（“".contains(before) || "，。：？！、；）”".contains(after);
    (chinese(before) || chinese(after)) && !attached
}

fn splits_chinese_word(text: &str, index: usize) -> bool {
    let is_han = |c: &char| matches!(c, '\u{4e00}'..='\u{9fff}');
    let before = text[..index].chars().rev().take_while(is_han).count();
    let after = text[index..].chars().take_while(is_han).count();
    before > 0 && after > 0 && before + after <= MAX_CHINESE_WORD_LENGTH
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
            ("after 10.1 s", 0, 55, ["after", "10.1 s"]),
            ("✓ m1 已确认", 0, 45, ["✓ m1", "已确认"]),
            ("跟随者从响应得知", 0, 50, ["跟随者从响", "应得知"]),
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
