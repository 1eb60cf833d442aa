//! Writes the texts of a drawing, and finds room for them.
//!
//! Each text is set to the width that it has in a usual font, so the viewer's font moves nothing.

use std::ops::Range;

use super::{ChartWriter, length};
use crate::charts::drawing::{TextBox, gaps};
use crate::picture::Font;
use crate::svg::escape;

/// The distance between the baselines of two lines.
pub(super) const LINE_HEIGHT: i32 = 15;

#[derive(Clone, Copy)]
pub(super) struct Style {
    font: Font,
    /// The CSS classes of its font and of its colour.
    classes: [&'static str; 2],
}

impl Style {
    pub const TITLE: Style = Style::new("chart-title", 13, true);
    /// One of a client's facts.
    pub const FACT: Style = Style::new("chart-fact", 12, true);
    /// The label of a bar.
    pub const ROW: Style = Style::new("chart-row", 12, false);
    /// The name of a row or a run, or a state that is not healthy.
    pub const NAME: Style = Style::new("chart-name", 11, true);
    pub const WORD: Style = Style::new("chart-word", 11, false);

    const fn new(class: &'static str, size: u32, bold: bool) -> Style {
        Style {
            font: Font { size, bold },
            classes: [class, ""],
        }
    }

    pub const fn coloured(mut self, class: &'static str) -> Style {
        self.classes[1] = class;
        self
    }

    pub fn width(self, text: &str) -> i32 {
        self.font.usual_width(text) as i32
    }

    /// The least distance from another text on its line. Two larger ones would read as one.
    fn distance(self) -> i32 {
        if self.font.size > 11 { 12 } else { 7 }
    }

    /// The top and bottom of a text whose baseline is at `y`.
    pub fn rows(self, y: i32) -> Range<i32> {
        let descent = if self.font.size > 11 { 4 } else { 3 };
        y - 11..y + descent
    }
}

impl ChartWriter<'_> {
    /// Writes a text that begins at `x`, and whose baseline is at `y`.
    pub(super) fn write(&mut self, style: Style, x: i32, y: i32, text: &str) {
        let [font, colour] = style.classes;
        let width = style.width(text);
        let mut markup = format!(
            r#"<text class="chart-text {font} {colour}" x="{x}" y="{y}" textLength="{width}" lengthAdjust="spacingAndGlyphs">"#
        );
        escape(&mut markup, text);
        markup.push_str("</text>");

        self.drawing.texts.push(TextBox {
            x: x..x + width,
            y: style.rows(y),
            markup,
        });
    }

    /// Writes the first of `wordings` that fits a free part of `x`, at the start of the first such
    /// part. Returns whether there was one.
    pub(super) fn write_within(
        &mut self,
        style: Style,
        x: &Range<i32>,
        y: i32,
        wordings: &[String],
    ) -> bool {
        let rooms = self.free_parts(style, x, y);
        let place = wordings.iter().find_map(|text| {
            let width = style.width(text);
            let room = rooms.iter().find(|room| width <= length(room))?;
            Some((room.start, text))
        });
        if let Some((x, text)) = place {
            self.write(style, x, y, text);
        }
        place.is_some()
    }

    /// Writes the first of `wordings` that fits, so that it ends where `x` ends. Returns whether there
    /// was one.
    pub(super) fn write_right_aligned(
        &mut self,
        style: Style,
        x: &Range<i32>,
        y: i32,
        wordings: &[&str],
    ) -> bool {
        let room = self.free_parts(style, x, y).pop().unwrap_or_default();
        let fitting = wordings.iter().find(|it| style.width(it) <= length(&room));
        if let Some(text) = fitting {
            self.write(style, room.end - style.width(text), y, text);
        }
        fitting.is_some()
    }

    /// The parts of `x` in which a text on the baseline `y` keeps its distance from every other, and
    /// from the marks.
    pub(super) fn free_parts(&self, style: Style, x: &Range<i32>, y: i32) -> Vec<Range<i32>> {
        let rows = style.rows(y);
        let beside = self.taken().filter(|(_, y)| meet(y, &rows));
        gaps(x.clone(), beside.map(|(x, _)| x.clone()), style.distance())
    }

    /// Whether an area has no text and no mark.
    pub(super) fn is_free(&self, x: &Range<i32>, y: &Range<i32>) -> bool {
        !self.taken().any(|it| meet(it.0, x) && meet(it.1, y))
    }

    /// The x and y of every text and mark.
    pub(super) fn taken(&self) -> impl Iterator<Item = (&Range<i32>, &Range<i32>)> {
        let texts = self.drawing.texts.iter().map(|text| (&text.x, &text.y));
        texts.chain(self.marks.iter().map(|(x, y)| (x, y)))
    }
}

pub(super) fn meet(a: &Range<i32>, b: &Range<i32>) -> bool {
    a.start < b.end && b.start < a.end
}
