//! The link preview of a lesson: its title above the timelines of its first step.

use std::fmt::Write;

use highwater_diagram::picture::{Font, wrap};
use highwater_i18n::{Locale, Text, say};

use super::lesson::Lesson;
use super::picture::step_picture;

/// Name of the file beside a lesson's page.
pub const FILE: &str = "preview.png";
/// Width and height in px: the shape that previews are cropped to.
pub const SIZE: (u32, u32) = (1200, 630);

const MARGIN: u32 = 56;
const FONT_SIZE: u32 = 46;
const FIRST_TITLE_BASELINE: u32 = 122;
const TITLE_LINE_HEIGHT: u32 = 58;
const MAX_TITLE_LINES: usize = 2;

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
    let site_label = format!("Highwater · {}", say!(text, NavLessons));
    let _ = write!(
        out,
        "<text x=\"{MARGIN}\" y=\"62\" font-size=\"24\" fill=\"#5a6068\">{}</text>",
        escaped(&site_label)
    );

    let lines = title_lines(&prose.title.replace('`', ""));
    let mut y = FIRST_TITLE_BASELINE;
    for line in &lines {
        let _ = write!(
            out,
            "<text x=\"{MARGIN}\" y=\"{y}\" font-size=\"{FONT_SIZE}\" font-weight=\"600\">{}</text>",
            escaped(line)
        );
        y += TITLE_LINE_HEIGHT;
    }

    out.push_str("</g>");
    out.push_str(&cropped_picture(&picture, y - 24)?);
    out.push_str("</svg>");
    Some(out)
}

/// Scales the SVG `picture` to the card's width, places it at `top`, and crops it at the bottom.
fn cropped_picture(picture: &str, top: u32) -> Option<String> {
    let (width, height) = (SIZE.0 - 2 * MARGIN, SIZE.1 - top);
    let view_box = picture.split("viewBox=\"0 0 ").nth(1)?.split('"').next()?;
    let view_width: f64 = view_box.split(' ').next()?.parse().ok()?;
    let view_height = view_width * f64::from(height) / f64::from(width);

    let (_, after_start_tag) = picture.split_once('>')?;
    let (inside, _) = after_start_tag.rsplit_once("</svg>")?;
    Some(format!(
        "<svg class=\"pic\" x=\"{MARGIN}\" y=\"{top}\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {view_width} {view_height:.1}\" \
         preserveAspectRatio=\"xMinYMin slice\">{inside}</svg>"
    ))
}

/// Wraps the title, and ends it with an ellipsis if it needs more than [`MAX_TITLE_LINES`] lines.
fn title_lines(title: &str) -> Vec<String> {
    let font = Font {
        size: FONT_SIZE,
        bold: true,
    };
    let lines = wrap(title, font, 0, SIZE.0 - 2 * MARGIN);
    let mut lines: Vec<String> = lines.iter().map(ToString::to_string).collect();
    if lines.len() > MAX_TITLE_LINES {
        lines.truncate(MAX_TITLE_LINES);
        lines[MAX_TITLE_LINES - 1].push('…');
    }
    lines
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
    fn a_long_title_ends_with_an_ellipsis() {
        let long = title_lines(&"word ".repeat(60));
        assert!(long.len() == MAX_TITLE_LINES && long[1].ends_with('…'));
    }
}
