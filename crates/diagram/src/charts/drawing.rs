//! A finished drawing of the charts, and the room that it leaves for the playhead. All lengths are
//! in px.

use std::fmt::Write;
use std::ops::Range;

use super::Chip;
use crate::picture::Font;
use crate::side::Side;
use crate::view::Panel;

const HANDLE_FONT: Font = Font {
    size: 12,
    bold: true,
};
/// The width of the playhead's handle without its text. It holds an arrow on each side.
const HANDLE_PADDING: i32 = 28;
/// The distance from the time axis to the bottom of the handle.
const HANDLE_DEPTH: i32 = 22;
/// The least distance between a vertical line and a text.
const CLEARANCE: i32 = 2;
/// A shorter piece of a line would look like a speck.
const MIN_LINE_PIECE: i32 = 4;

/// The SVG of the charts, and the positions of its parts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ChartDrawing {
    pub width: u32,
    pub height: u32,
    /// The x at which the time axis begins, and the x at which it ends.
    pub axis: Range<i32>,
    /// From top to bottom.
    pub areas: Vec<TrackArea>,
    /// The chips that had room, from left to right.
    pub chips: Vec<PlacedChip>,
    /// Whether the frame was too low for the plot of the lags.
    pub lacks_plot: bool,
    /// The markup without its texts. The page keeps those in layers of their own, because they are
    /// slow to lay out and most frames of playback leave them unchanged.
    pub shapes: String,
    pub(super) texts: Vec<TextBox>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Track {
    Brokers,
    Timeline(Panel),
}

/// The place of one run's track, without a heading above it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TrackArea {
    pub track: Track,
    pub side: Side,
    pub y: Range<i32>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlacedChip {
    pub chip: Chip,
    pub x: Range<i32>,
}

/// A text's element, and the area that it takes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct TextBox {
    pub x: Range<i32>,
    pub y: Range<i32>,
    pub markup: String,
}

impl TextBox {
    fn is_near(&self, x: &Range<i32>) -> bool {
        x.start < self.x.end + CLEARANCE && self.x.start - CLEARANCE < x.end
    }
}

impl ChartDrawing {
    /// The markup inside the `<svg>`.
    pub fn markup(&self) -> String {
        self.shapes.clone() + &self.labels(|_| true)
    }

    /// The x of a position on the time axis, which goes from 0 (start) to 1 (end).
    pub fn x_of(&self, fraction: f64) -> i32 {
        self.axis.start + (fraction * self.axis.len() as f64).round() as i32
    }

    /// The inverse of [`ChartDrawing::x_of`].
    pub fn fraction(&self, x: f64) -> f64 {
        (x - f64::from(self.axis.start)) / self.axis.len() as f64
    }

    pub fn area_near(&self, y: i32) -> Option<&TrackArea> {
        let distance = |area: &&TrackArea| (area.y.start - y).max(y - area.y.end);
        self.areas.iter().min_by_key(distance)
    }

    /// The y of the time axis. The playhead's handle is below it, among its labels.
    pub fn axis_y(&self) -> i32 {
        self.areas.last().map_or(0, |area| area.y.end)
    }

    /// The pieces of a vertical line across all tracks.
    pub fn line_at(&self, x: i32) -> Vec<Range<i32>> {
        let top = self.areas.first().map_or(0, |area| area.y.start);
        self.pieces(x, top..self.axis_y())
    }

    /// SVG path data for a vertical line across all tracks.
    pub fn line_path(&self, x: i32) -> String {
        vertical_path(x, self.line_at(x))
    }

    /// SVG path data for a vertical line, which breaks at every text.
    pub(super) fn broken_line(&self, x: i32, y: Range<i32>) -> String {
        vertical_path(x, self.pieces(x, y))
    }

    fn pieces(&self, x: i32, y: Range<i32>) -> Vec<Range<i32>> {
        let texts = self.texts.iter().filter(|text| text.is_near(&(x..x)));
        let mut pieces = gaps(y, texts.map(|text| text.y.clone()), CLEARANCE);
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

    /// The markup of the texts that the playhead's handle never covers.
    pub fn upper_labels(&self) -> String {
        self.labels(|text| !self.is_on_axis(text))
    }

    /// The markup of the time axis's labels, except those under `handle`.
    pub fn axis_labels_beside(&self, handle: Option<&Range<i32>>) -> String {
        self.labels(|text| self.is_on_axis(text) && handle.is_none_or(|it| !text.is_near(it)))
    }

    fn labels(&self, is_wanted: impl Fn(&TextBox) -> bool) -> String {
        let wanted = self.texts.iter().filter(|text| is_wanted(text));
        wanted.map(|text| text.markup.as_str()).collect()
    }

    fn is_on_axis(&self, text: &TextBox) -> bool {
        (1..HANDLE_DEPTH).contains(&(text.y.start - self.axis_y()))
    }
}

/// The parts of `whole` that keep `distance` from everything `taken`.
pub(super) fn gaps(
    whole: Range<i32>,
    taken: impl Iterator<Item = Range<i32>>,
    distance: i32,
) -> Vec<Range<i32>> {
    let mut taken: Vec<_> = taken.collect();
    taken.sort_by_cached_key(|it| it.start);

    let mut gaps = Vec::new();
    let mut reached = whole.start;
    for part in taken {
        gaps.push(reached..(part.start - distance).min(whole.end));
        reached = reached.max(part.end + distance);
    }
    gaps.push(reached..whole.end);
    gaps.retain(|gap| !gap.is_empty());
    gaps
}

fn vertical_path(x: i32, pieces: Vec<Range<i32>>) -> String {
    let mut path = String::new();
    for y in pieces {
        let _ = write!(path, "M{x} {}V{}", y.start, y.end);
    }
    path
}
