//! A finished drawing of one run's charts, and the room that it leaves for the playhead. All
//! lengths are in px.

use std::ops::Range;

use crate::picture::Font;

pub(super) const TEXT_HEIGHT: i32 = 15;
const HANDLE_FONT: Font = Font {
    size: 12,
    bold: true,
};
/// The width of the playhead's handle without its text. It holds an arrow on each side.
const HANDLE_PADDING: i32 = 28;
/// The least distance between the playhead and a text.
const CLEARANCE: i32 = 2;
/// A shorter piece of the playhead's line would look like a speck.
const MIN_LINE_PIECE: i32 = 4;

/// The SVG of one run's charts, and the positions of its parts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ChartDrawing {
    /// The markup inside the `<svg>`.
    pub markup: String,
    pub width: u32,
    pub height: u32,
    /// The x at which the time axis begins, and the x at which it ends.
    pub axis: Range<i32>,
    /// The top and bottom of each plot, without its title and the labels of its time axis.
    pub plots: Vec<Range<i32>>,
    /// Whether the strips are left out. The first row then stays empty, for a button.
    pub is_folded: bool,
    /// The top of the strips, if there are any.
    pub(super) strips_top: Option<i32>,
    pub(super) texts: Vec<TextBox>,
}

/// The area that a text takes in the drawing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct TextBox {
    pub x: Range<i32>,
    pub y: Range<i32>,
    /// The position of its element in the markup.
    pub bytes: Range<usize>,
}

impl TextBox {
    fn is_near(&self, left: i32, right: i32) -> bool {
        left < self.x.end + CLEARANCE && self.x.start - CLEARANCE < right
    }
}

impl ChartDrawing {
    /// The x of a position on the time axis, which goes from 0 (start) to 1 (end).
    pub fn x(&self, fraction: f64) -> i32 {
        self.axis.start + (fraction * self.axis.len() as f64).round() as i32
    }

    /// The inverse of [`ChartDrawing::x`].
    pub fn fraction(&self, x: f64) -> f64 {
        (x - f64::from(self.axis.start)) / self.axis.len() as f64
    }

    /// The y of the last time axis. The playhead's handle is below it, among its labels.
    pub fn bottom_axis(&self) -> i32 {
        self.plots.last().map_or(0, |plot| plot.end)
    }

    /// The top and bottom of each piece of a vertical line at `x`. The line crosses the strips and
    /// every plot, and breaks at every text.
    pub fn line_at(&self, x: i32) -> Vec<Range<i32>> {
        let mut gaps: Vec<_> = self
            .texts
            .iter()
            .filter(|text| text.is_near(x, x))
            .collect();
        gaps.sort_by_key(|text| text.y.start);

        let plots_top = self.plots.first().map_or(0, |plot| plot.start);
        let mut top = self.strips_top.unwrap_or(plots_top);
        let bottom = self.bottom_axis();
        let mut pieces = Vec::new();
        for gap in gaps {
            pieces.push(top..gap.y.start.min(bottom));
            top = top.max(gap.y.end);
        }
        pieces.push(top..bottom);

        pieces.retain(|piece| piece.end - piece.start >= MIN_LINE_PIECE);
        pieces
    }

    /// The left and right edge of the playhead's handle at `x`, with the text `label`. It stays
    /// inside the drawing.
    pub fn handle_at(&self, x: i32, label: &str) -> Range<i32> {
        let width = HANDLE_FONT.width(label) as i32 + HANDLE_PADDING;
        let left = (x - width / 2).min(self.width as i32 - width).max(0);
        left..left + width
    }

    /// The markup without its texts. The page keeps those in layers of their own, because they are
    /// slow to lay out and most frames of playback leave them unchanged.
    pub fn shapes(&self) -> String {
        let mut shapes = String::with_capacity(self.markup.len());
        let mut reached = 0;
        for text in &self.texts {
            shapes.push_str(&self.markup[reached..text.bytes.start]);
            reached = text.bytes.end;
        }
        shapes + &self.markup[reached..]
    }

    /// The markup of the texts above the last time axis, which the playhead's handle never covers.
    pub fn upper_labels(&self) -> String {
        let upper = self.texts.iter().filter(|text| !self.is_at_bottom(text));
        upper.map(|text| &self.markup[text.bytes.clone()]).collect()
    }

    /// The markup of the last time axis's labels, except those under `handle`.
    pub fn bottom_labels_beside(&self, handle: Option<&Range<i32>>) -> String {
        self.texts
            .iter()
            .filter(|text| self.is_at_bottom(text))
            .filter(|label| handle.is_none_or(|handle| !label.is_near(handle.start, handle.end)))
            .map(|label| &self.markup[label.bytes.clone()])
            .collect()
    }

    fn is_at_bottom(&self, text: &TextBox) -> bool {
        text.y.start > self.bottom_axis()
    }
}
