//! Writes the charts as SVG. All lengths are in px.
//!
//! [`layout`] gives each track its area. The tracks are then drawn from top to bottom, each with its
//! most important words first, because a text takes only room that no earlier one has.

mod bars;
mod brackets;
mod chips;
mod client;
mod heading;
mod lag;
mod layout;
mod outline;
mod plot;
mod ribbons;
mod sizes;
mod text;
mod time_axis;
mod upcoming;

use std::fmt::Write;
use std::ops::Range;

use highwater_core::kafka::ids::Millis;

use super::drawing::{ChartDrawing, Track, TrackArea};
use super::periods::Times;
use super::{Charts, Tracks};
use crate::side::Side;
use crate::view::Panel;
pub(super) use heading::Words;
use layout::Layout;

/// The radius of a rectangle's corners.
const CORNER: i32 = 3;
/// The distance between the edge of a shape and the words in it.
const INDENT: i32 = 4;

/// The box that a drawing fills.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Frame {
    pub width: u32,
    /// `None` gives the natural height. The drawing is taller only if it cannot be this low.
    pub height: Option<u32>,
    /// The only run to draw, on the layout and scales that the runs share.
    pub side: Option<Side>,
    /// The width of the names and buttons that the page puts beside run A's ribbons, if the drawing
    /// has a gutter. Zero if there are none.
    pub buttons_width: u32,
}

impl Frame {
    /// All runs, at their natural height.
    pub fn of_width(width: u32) -> Frame {
        Frame {
            width,
            ..Frame::default()
        }
    }
}

/// The heights that a drawing can have in a frame's width.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Heights {
    /// The lowest at which nothing is left out.
    pub least: u32,
    pub natural: u32,
}

struct ChartWriter<'a> {
    charts: &'a Charts,
    layout: Layout<'a>,
    /// The lag at the top of a plot.
    lag_scale: u64,
    /// The shapes behind the lines of the turning points.
    ground: String,
    /// The x and y of the clients' marks and of the brackets, which no text may cover.
    marks: Vec<(Range<i32>, Range<i32>)>,
    drawing: ChartDrawing,
}

impl Charts {
    pub fn heights(&self, frame: Frame) -> Heights {
        Layout::new(self, frame).heights()
    }

    pub fn svg(&self, frame: Frame) -> ChartDrawing {
        let layout = Layout::new(self, frame);
        let (areas, height) = layout.stack(layout.sizes);
        let mut writer = ChartWriter {
            charts: self,
            lag_scale: self.axes().lag,
            ground: String::new(),
            marks: Vec::new(),
            drawing: ChartDrawing {
                width: layout.width.unsigned_abs(),
                height: height.unsigned_abs(),
                axis: layout.axis.clone(),
                areas: areas.clone(),
                lacks_plot: layout.lacks_plot(),
                ..ChartDrawing::default()
            },
            layout,
        };

        if let Some(first) = areas.first() {
            writer.draw_incidents(self.tracks(first.side));
        }
        writer.draw_chips();
        for area in &areas {
            writer.draw_track(area);
        }
        writer.draw_terms();
        writer.draw_time_axis();
        writer.finish()
    }
}

impl<'a> ChartWriter<'a> {
    fn draw_track(&mut self, area: &TrackArea) {
        let run = self.charts.tracks(area.side);
        match area.track {
            Track::Brokers => self.draw_brokers(run, area),
            Track::Timeline(Panel::Lag) => self.draw_lag_track(run, area),
            Track::Timeline(Panel::Acks) => self.draw_client(run, &run.acks, area),
            Track::Timeline(Panel::Visibility) => self.draw_client(run, &run.reads, area),
        }
    }

    /// Puts a faint line behind the shapes for each chip, fault, election and removal from the ISR.
    /// It crosses only the tracks of its own run.
    fn finish(mut self) -> ChartDrawing {
        let mut lines = String::new();
        let areas = self.drawing.areas.iter();
        for area in areas.filter(|_| !self.charts.form.is_lanes()) {
            let top = match area.track {
                Track::Brokers => area.y.start,
                Track::Timeline(_) => area.y.start - self.layout.gap_above(area),
            };
            for x in self.turning_points(self.charts.tracks(area.side)) {
                lines += &self.drawing.broken_line(x, top..area.y.end);
            }
        }

        write_path(&mut self.ground, "chart-turn", &lines);
        self.drawing.shapes.insert_str(0, &self.ground);
        self.drawing
    }

    fn turning_points(&self, run: &Tracks) -> Vec<i32> {
        let all = run.brokers.iter().flat_map(|it| it.turning_points());
        let all = all.chain(self.drawing.chips.iter().map(|it| it.chip.at));
        let mut places: Vec<i32> = all.filter_map(|at| self.shown_x(at)).collect();
        places.sort();
        places.dedup_by(|next, kept| *next - *kept < CORNER);
        places
    }

    /// The x of `at`, or of the nearer end of the time axis.
    fn x(&self, at: Millis) -> i32 {
        self.drawing.x_of(self.charts.fraction(at))
    }

    /// The x of `at`, if the time axis has it.
    fn shown_x(&self, at: Millis) -> Option<i32> {
        let (from, to) = self.charts.range;
        (from..=to).contains(&at).then(|| self.x(at))
    }

    /// The left and right edge of a period, at least 2 px apart.
    fn extent(&self, (from, to): Times) -> Range<i32> {
        self.x(from)..self.x(to).max(self.x(from) + 2)
    }

    /// Whether the time axis has any part of a period.
    fn shows(&self, (from, to): Times) -> bool {
        from <= self.charts.range.1 && self.charts.range.0 <= to
    }

    fn write_path(&mut self, class: &str, path: &str) {
        write_path(&mut self.drawing.shapes, class, path);
    }
}

fn write_path(out: &mut String, class: &str, path: &str) {
    if !path.is_empty() {
        let _ = write!(out, r#"<path class="{class}" d="{path}"/>"#);
    }
}

/// Returns SVG path data for a rectangle with round corners.
fn rectangle(x: &Range<i32>, y: &Range<i32>) -> String {
    let r = CORNER.min(length(x) / 2).min(length(y) / 2);
    let (across, down) = (length(x) - 2 * r, length(y) - 2 * r);
    format!(
        "M{} {}h{across}q{r} 0 {r} {r}v{down}q0 {r}-{r} {r}h-{across}q-{r} 0-{r}-{r}v-{down}q0-{r} {r}-{r}z",
        x.start + r,
        y.start
    )
}

/// The length of a range, which is zero if it ends before it starts.
fn length(range: &Range<i32>) -> i32 {
    (range.end - range.start).max(0)
}

/// The baseline of a text in the middle of `y`.
fn baseline(y: &Range<i32>) -> i32 {
    (y.start + y.end + 1) / 2 + 3
}
