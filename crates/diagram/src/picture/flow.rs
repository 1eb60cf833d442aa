//! Lays out styled text in lines, as a browser does with inline content.

use std::fmt::Write;

use super::Figure;
use super::wrap::{Font, wrap};
use crate::svg::escape;

pub(super) const LINE_HEIGHT: u32 = 18;
const BASELINE: u32 = 13;
const SPACE: u32 = 4;
/// The total horizontal padding around text that is drawn in a rounded box (a chip).
const CHIP_PADDING: u32 = 6;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TextStyle {
    class: &'static str,
    pub(crate) font: Font,
    /// Whether the text is drawn in a rounded box.
    chip: bool,
}

impl TextStyle {
    /// Large bold text, for titles, such as a run's name or a question.
    pub const TITLE: TextStyle = TextStyle::new("x-ink", 14, true);
    /// Text slightly larger than the body, for the sentence that explains a run's result.
    pub const LEAD_SENTENCE: TextStyle = TextStyle::new("x-ink", 13, false);
    /// The default style, for captions and table cells.
    pub const BODY: TextStyle = TextStyle::new("x-text", 12, false);
    /// Emphasized text, such as the heading of a column.
    pub(super) const STRONG: TextStyle = TextStyle::new("x-ink", 12, true);
    /// Grey text, for secondary information, such as times and settings.
    pub const NOTE: TextStyle = TextStyle::new("x-quiet", 12, false);
    pub const LINK: TextStyle = TextStyle::new("x-link", 12, true);

    pub(super) const fn new(class: &'static str, size: u32, bold: bool) -> TextStyle {
        TextStyle {
            class,
            font: Font { size, bold },
            chip: false,
        }
    }

    pub(super) const fn chip(class: &'static str) -> TextStyle {
        TextStyle {
            chip: true,
            ..TextStyle::new(class, 12, true)
        }
    }
}

/// A block of text under construction.
pub(super) struct TextFlow {
    figure: Figure,
    /// The x at which the next text starts on the last line. Zero starts a new line.
    x: u32,
}

impl TextFlow {
    pub fn new(width: u32) -> TextFlow {
        TextFlow {
            figure: Figure {
                width,
                ..Figure::default()
            },
            x: 0,
        }
    }

    /// Appends text after a space. Text in a rounded box (a chip) wraps only if it is wider than a
    /// whole line.
    pub fn push(&mut self, style: TextStyle, text: &str) {
        let padding = if style.chip { CHIP_PADDING } else { 0 };
        let width = self.figure.width.saturating_sub(padding);
        if style.chip && self.x + style.font.width(text) > width {
            self.x = 0;
        }

        for (index, line) in wrap(text, style.font, self.x, width)
            .into_iter()
            .enumerate()
        {
            // Only the first line can continue the current one.
            if index > 0 || self.x == 0 {
                self.x = 0;
                self.figure.height += LINE_HEIGHT;
            }

            let width = style.font.width(line) + padding;
            if style.chip {
                self.write_chip(style, line, width);
            } else if !line.is_empty() {
                self.write_text(style, line);
            }
            self.x += width + SPACE;
        }
    }

    pub fn finish(self) -> Figure {
        self.figure
    }

    fn write_chip(&mut self, style: TextStyle, text: &str, width: u32) {
        let top = self.figure.height - LINE_HEIGHT;
        self.figure
            .rect(style.class, [self.x, top + 1, width, LINE_HEIGHT - 2], 4);

        let out = &mut self.figure.markup;
        let x = self.x + width / 2;
        let y = top + BASELINE;
        let _ = write!(out, r#"<g text-anchor="middle"><text x="{x}" y="{y}">"#);
        write_span(out, style, text);
        out.push_str("</text></g>");
    }

    fn write_text(&mut self, style: TextStyle, text: &str) {
        let (x, y) = (self.x, self.figure.height - LINE_HEIGHT + BASELINE);
        let out = &mut self.figure.markup;

        // Extend the previous `<text>` element if possible. A separate element would leave a gap
        // when the font is narrower than estimated.
        if x > 0 && out.ends_with("</text>") {
            out.truncate(out.len() - "</text>".len());
            out.push(' ');
        } else {
            let _ = write!(out, r#"<text x="{x}" y="{y}">"#);
        }
        write_span(out, style, text);
        out.push_str("</text>");
    }
}

fn write_span(out: &mut String, TextStyle { class, font, .. }: TextStyle, text: &str) {
    let weight = if font.bold {
        r#" font-weight="700""#
    } else {
        ""
    };
    let _ = write!(
        out,
        r#"<tspan class="{class}" font-size="{}"{weight}>"#,
        font.size
    );
    escape(out, text);
    out.push_str("</tspan>");
}
