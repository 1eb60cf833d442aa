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
    pub(crate) const STRONG: TextStyle = TextStyle::new("x-ink", 12, true);
    /// Grey text, for secondary information, such as times and settings.
    pub const NOTE: TextStyle = TextStyle::new("x-quiet", 12, false);
    pub const LINK: TextStyle = TextStyle::new("x-link", 12, true);

    pub const fn new(class: &'static str, size: u32, bold: bool) -> TextStyle {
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
            figure: Figure::blank(width, 0),
            x: 0,
        }
    }

    /// Appends text after a space.
    pub fn push(&mut self, style: TextStyle, text: &str) {
        if style.chip {
            return self.push_chip(style, text);
        }

        let lines = wrap(text, style.font, self.x, self.figure.width);
        for (index, line) in lines.into_iter().enumerate() {
            // Only the first line can continue the current one.
            if index > 0 || self.x == 0 {
                self.x = 0;
                self.figure.height += LINE_HEIGHT;
            }
            if !line.is_empty() {
                self.write_text(style, line);
            }
            self.x += style.font.width(line) + SPACE;
        }
    }

    pub fn finish(self) -> Figure {
        self.figure
    }

    /// Appends text in one rounded box, which has several lines only if one is not enough.
    fn push_chip(&mut self, style: TextStyle, text: &str) {
        let room = self.figure.width.saturating_sub(CHIP_PADDING);
        let lines = wrap(text, style.font, 0, room);
        let Some(text_width) = lines.iter().map(|line| style.font.width(line)).max() else {
            return;
        };
        if self.x == 0 || self.x + style.font.width(text) > room {
            self.x = 0;
            self.figure.height += LINE_HEIGHT;
        }

        let top = self.figure.height - LINE_HEIGHT;
        let width = text_width + CHIP_PADDING;
        let height = lines.len() as u32 * LINE_HEIGHT;
        self.figure
            .rect(style.class, [self.x, top + 1, width, height - 2], 4);

        let out = &mut self.figure.markup;
        let x = self.x + width / 2;
        for (line, row) in lines.iter().zip(0..) {
            let y = top + row * LINE_HEIGHT + BASELINE;
            let _ = write!(out, r#"<g text-anchor="middle"><text x="{x}" y="{y}">"#);
            write_span(out, style, line);
            out.push_str("</text></g>");
        }
        self.figure.height = top + height;
        self.x += width + SPACE;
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
