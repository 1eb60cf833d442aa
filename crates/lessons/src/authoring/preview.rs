//! The link preview of a lesson: its title above the timelines of its first step.

use std::fmt::Write;

use highwater_i18n::{Locale, Text, say};

use super::lesson::Lesson;
use super::picture::step_picture;

/// Name of the file beside a lesson's page.
pub const FILE: &str = "preview.png";
/// Width and height in px: the shape that previews are cropped to.
pub const SIZE: (u32, u32) = (1200, 630);

const MARGIN: u32 = 56;
const FONT_SIZE: u32 = 46;
/// The most lines of a title.
const LINES: usize = 2;

/// The preview as SVG. Chat apps need it rasterized.
pub fn card(lesson: &Lesson, text: &Text) -> Option<String> {
    let locale = text.locale();
    let prose = lesson.prose.get(&locale)?;
    let picture = step_picture(lesson, 0, text, "");
    let (width, height) = SIZE;
    let mut out = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" height=\"{height}\" xml:lang=\"{}\">\
         <rect width=\"100%\" height=\"100%\" fill=\"#fff\"/><g fill=\"#1a1d21\" font-family=\"{}\">",
        locale.tag(),
        fonts(locale)
    );
    let small = format!("Highwater · {}", say!(text, NavLessons));
    let _ = write!(
        out,
        "<text x=\"{MARGIN}\" y=\"62\" font-size=\"24\" fill=\"#5a6068\">{}</text>",
        escaped(&small)
    );
    let most = f64::from(width - 2 * MARGIN) / f64::from(FONT_SIZE);
    let lines = wrapped(&prose.title.replace('`', ""), most);
    let mut y = 122;
    for line in &lines {
        let _ = write!(
            out,
            "<text x=\"{MARGIN}\" y=\"{y}\" font-size=\"{FONT_SIZE}\" font-weight=\"600\">{}</text>",
            escaped(line)
        );
        y += 58;
    }
    out.push_str("</g>");
    out.push_str(&below(&picture, y - 24)?);
    out.push_str("</svg>");
    Some(out)
}

/// The picture as wide as the card, from `top` on; what does not fit is cut off.
fn below(picture: &str, top: u32) -> Option<String> {
    let (width, height) = (SIZE.0 - 2 * MARGIN, SIZE.1 - top);
    let view = picture.split("viewBox=\"0 0 ").nth(1)?.split('"').next()?;
    let own: f64 = view.split(' ').next()?.parse().ok()?;
    let inside = picture.split_once('>')?.1.rsplit_once("</svg>")?.0;
    let seen = own * f64::from(height) / f64::from(width);
    Some(format!(
        "<svg class=\"pic\" x=\"{MARGIN}\" y=\"{top}\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {own} {seen:.1}\" \
         preserveAspectRatio=\"xMinYMin slice\">{inside}</svg>"
    ))
}

/// Wraps the title at `most` ems. Korean and English break between words, Chinese anywhere.
fn wrapped(title: &str, most: f64) -> Vec<String> {
    let wide = |c: char| if c.is_ascii() { 0.56 } else { 1.0 };
    let width = |text: &str| text.chars().map(wide).sum::<f64>();
    let mut lines = vec![String::new()];
    for piece in pieces(title) {
        let full = lines
            .last()
            .is_some_and(|line| !line.is_empty() && width(line) + width(piece.trim_end()) > most);
        if full {
            lines.push(String::new());
        }
        if let Some(line) = lines.last_mut() {
            line.push_str(piece);
        }
    }
    if lines.len() > LINES {
        lines.truncate(LINES);
        if let Some(line) = lines.last_mut() {
            *line = format!("{}…", line.trim_end());
        }
    }
    lines
}

/// Splits the title at every possible line break.
fn pieces(title: &str) -> Vec<&str> {
    let han =
        |c: char| ('\u{2e80}'..='\u{9fff}').contains(&c) || ('\u{ff00}'..='\u{ffef}').contains(&c);
    let mut list = Vec::new();
    let mut start = 0;
    let mut letters = title.char_indices().peekable();
    while let Some((place, c)) = letters.next() {
        let end = place + c.len_utf8();
        let next = letters.peek().map(|(_, next)| *next);
        // Punctuation never begins a line.
        let mark = next.is_some_and(|next| "，。：？！、；）".contains(next));
        let breaks = c == ' ' || ((han(c) || next.is_some_and(han)) && !mark);
        if (breaks || next.is_none())
            && let Some(piece) = title.get(start..end)
        {
            list.push(piece);
            start = end;
        }
    }
    list
}

fn escaped(text: &str) -> String {
    let mut output = String::new();
    highwater_diagram::svg::escape(&mut output, text);
    output
}

fn fonts(locale: Locale) -> &'static str {
    match locale {
        Locale::Zh => "Noto Sans CJK SC, Noto Sans, DejaVu Sans, sans-serif",
        _ => "Noto Sans CJK KR, Noto Sans, DejaVu Sans, sans-serif",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn titles_break_where_readers_expect_it() {
        assert_eq!(
            wrapped("How far behind may a follower be?", 12.0),
            ["How far behind may a ", "follower be?"]
        );
        assert_eq!(
            wrapped("一条记录，丢了吗？", 5.0),
            ["一条记录，", "丢了吗？"]
        );
        let long = wrapped(&"word ".repeat(60), 12.0);
        assert!(long.len() == LINES && long[1].ends_with('…'));
    }
}
