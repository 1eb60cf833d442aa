//! Divides a frame into the gutter, the tracks and the time axis.
//!
//! ```text
//! title           run's name   row's name  |  time axis
//! Follower HW lag  A: acks=1   Leader's HW [ rising | stuck … ]
//! ```
//!
//! A narrow frame has only the rows' names in its gutter, and a line for the rest above each track.

use std::ops::{Range, RangeInclusive};

use super::sizes::{LANES, LEAST, LEAST_ROW, NATURAL, Sizes};
use super::text::Style;
use super::{Frame, Heights, length};
use crate::charts::client::Rank;
use crate::charts::drawing::{Track, TrackArea};
use crate::charts::{Charts, Form, Ribbon};
use crate::side::Side;
use crate::view::Panel;

const WIDTHS: RangeInclusive<u32> = 140..=10_000;
/// From this width on, the titles are in the gutter.
const GUTTER_FROM: i32 = 560;
/// From this width on, the gutter has room for full names and keys.
const LONG_NAMES_FROM: i32 = 900;
/// The width of the gutter's titles and keys, with short names and with long ones.
const TITLE_WIDTHS: [i32; 2] = [124, 160];
/// The margin at the ends of the time axis, for its labels and the dots on them.
const MARGIN: i32 = 8;
/// The distance between two texts in the gutter.
pub(super) const SPACE: i32 = 6;

/// The height of a heading above a track.
const HEADING: i32 = 18;
/// The room that a ribbon needs beside buttons, beyond the least height of any other.
const BUTTON_ALLOWANCE: i32 = 11;
/// The distance between two ribbons.
pub(super) const RIBBON_GAP: i32 = 2;
/// The room above the first row of bars and below the last.
pub(super) const BAR_PADDING: i32 = 2;
/// The height of a row of incidents above a lesson's lanes.
pub(super) const INCIDENT_HEIGHT: i32 = 21;
/// The height of the time axis with its labels.
pub(super) const AXIS_HEIGHT: i32 = 22;

pub(super) struct Layout<'a> {
    pub charts: &'a Charts,
    pub sides: Vec<Side>,
    pub width: i32,
    /// Whether each track has its heading above it, instead of in the gutter.
    pub is_narrow: bool,
    pub has_long_names: bool,
    /// Whether the runs' names fit beside every track. Otherwise their letters stand there.
    pub has_run_names: bool,
    /// See [`Frame::buttons_width`].
    buttons_width: i32,
    /// The x at which the rows' names begin.
    pub names_left: i32,
    pub axis: Range<i32>,
    pub sizes: Sizes,
}

impl<'a> Layout<'a> {
    pub fn new(charts: &'a Charts, frame: Frame) -> Layout<'a> {
        let width = frame.width.clamp(*WIDTHS.start(), *WIDTHS.end()) as i32;
        let is_narrow = width < GUTTER_FROM || charts.form.is_lanes();
        let mut layout = Layout {
            charts,
            sides: charts.sides(frame.side),
            width,
            is_narrow,
            has_long_names: !is_narrow && width >= LONG_NAMES_FROM,
            has_run_names: true,
            buttons_width: if is_narrow {
                0
            } else {
                frame.buttons_width as i32
            },
            names_left: 0,
            axis: 0..0,
            sizes: LEAST,
        };

        layout.divide_width();
        layout.sizes = match frame.height {
            Some(height) => layout.sizes_within(height.min(*WIDTHS.end()) as i32),
            None => layout.natural_sizes(),
        };
        layout
    }

    fn divide_width(&mut self) {
        let names = self.names_width();
        let titles = TITLE_WIDTHS[usize::from(self.has_long_names)];
        let runs = self.sides.iter().filter(|_| self.is_comparison());
        let runs = runs.map(|side| Style::NAME.width(&self.charts.tracks(*side).name));
        let runs = runs.max().map_or(0, |width| width + SPACE);

        if self.is_narrow {
            self.has_run_names = runs <= self.width / 3;
        } else {
            let beside_names = TITLE_WIDTHS[0] + runs;
            self.has_run_names = beside_names + names <= self.width / 3;
            let letter = Style::NAME.width("A") + SPACE;
            self.names_left = match (self.is_comparison(), self.has_run_names) {
                (false, _) => titles,
                (true, true) => titles.max(beside_names),
                (true, false) => titles.max(TITLE_WIDTHS[0] + letter),
            };
            self.names_left = self.names_left.max(self.buttons_width + SPACE - names);
        }
        self.axis = (self.names_left + names).clamp(MARGIN, self.width / 2)..self.width - MARGIN;
    }

    /// The width of the rows' names and the plot's scale.
    fn names_width(&self) -> i32 {
        let charts = self.charts;
        let has_lag_plot = charts.panels.contains(&Panel::Lag) && !charts.allows_bars();
        if charts.form.is_lanes() && !has_lag_plot {
            return 0;
        }

        let ribbons = charts.runs.iter().take(1).flat_map(|run| run.ribbons());
        let names = ribbons.map(|it| Style::NAME.width(self.name_of(it)));
        // Room for three digits keeps the axis in place during live play.
        names.fold(Style::WORD.width("000"), i32::max) + SPACE
    }

    pub fn name_of<'r>(&self, ribbon: &'r Ribbon) -> &'r str {
        if self.has_long_names {
            &ribbon.name
        } else {
            &ribbon.short_name
        }
    }

    pub fn is_comparison(&self) -> bool {
        self.sides.len() > 1
    }

    pub fn has_bars(&self) -> bool {
        self.sizes.row > 0
    }

    pub fn lacks_plot(&self) -> bool {
        self.sizes.plot == 0 && self.charts.panels.contains(&Panel::Lag)
    }

    pub fn heights(&self) -> Heights {
        let height = |sizes| self.stack(sizes).1.unsigned_abs();
        let natural = height(self.natural_sizes());
        Heights {
            least: height(LEAST).min(natural),
            natural,
        }
    }

    /// Whether there are few sends, and every bar's label fits the time axis.
    fn allows_bars(&self) -> bool {
        let charts = self.charts;
        let runs = charts.runs.iter();
        let mut rows = runs.flat_map(|run| charts.panels.iter().flat_map(|it| run.rows(*it)));
        charts.allows_bars()
            && (charts.form.is_lanes()
                || rows.all(|row| Style::ROW.width(&row.label) <= self.axis.len() as i32))
    }

    fn natural_sizes(&self) -> Sizes {
        let sizes = if self.charts.form.is_lanes() {
            LANES
        } else {
            NATURAL
        };
        Sizes {
            chips: i32::from(self.charts.chips.is_some()) * sizes.chips,
            row: i32::from(self.allows_bars()) * sizes.row,
            terms: i32::from(self.needs_terms()) * sizes.terms,
            plot: sizes.plot.min(self.tallest_plot()),
            ..sizes
        }
    }

    fn sizes_within(&self, height: i32) -> Sizes {
        let spare = |sizes| height - self.stack(sizes).1;
        let with_bars = Sizes {
            row: LEAST_ROW,
            ..LEAST
        };
        let least = if self.allows_bars() && spare(with_bars) >= 0 {
            with_bars
        } else if spare(LEAST) >= 0 {
            LEAST
        } else {
            Sizes { plot: 0, ..LEAST }
        };
        let has_chips = self.charts.chips.is_some() && spare(least) >= NATURAL.chips;
        let chips = i32::from(has_chips) * NATURAL.chips;
        Sizes { chips, ..least }.grown(&spare, self.needs_terms(), self.tallest_plot())
    }

    /// A plot with nothing but the usual lag leaves its room to the other tracks.
    fn tallest_plot(&self) -> i32 {
        let charts = self.charts;
        if charts.form == Form::Full && charts.runs.iter().all(|run| run.lag.is_plain) {
            LEAST.plot
        } else {
            i32::MAX
        }
    }

    /// Frames of live play share their layout, so they always keep the line for the terms.
    fn needs_terms(&self) -> bool {
        let charts = self.charts;
        let terms = charts.words.terms(self.has_long_names);
        let ribbons = charts.runs.iter().flat_map(|run| run.ribbons());
        let mut words = ribbons.flat_map(|ribbon| {
            let facts = ribbon.segments.iter().flat_map(|it| &it.facts);
            facts.map(|it| it.in_full()).chain([self.name_of(ribbon)])
        });
        charts.form.is_live() || words.any(|word| terms.iter().any(|it| word.contains(it.0)))
    }

    /// The areas of the tracks at `sizes`, and the height of the drawing.
    pub fn stack(&self, sizes: Sizes) -> (Vec<TrackArea>, i32) {
        let charts = self.charts;
        let brokers = (!charts.form.is_lanes()).then_some(Track::Brokers);
        let timelines = charts.panels.iter().map(|panel| Track::Timeline(*panel));

        let mut areas = Vec::new();
        let mut top = self.incidents_height() + sizes.chips;
        for track in brokers.into_iter().chain(timelines) {
            for &side in &self.sides {
                if !areas.is_empty() {
                    top += self.gap_at(side, sizes);
                }
                top += self.heading_height(track);
                let y = top..top + self.height_of(track, side, sizes);
                top = y.end;
                areas.push(TrackArea { track, side, y });
            }
        }
        (areas, top + AXIS_HEIGHT + sizes.terms)
    }

    /// The distance from a track to the one above it, as far as it is free of a heading.
    pub fn gap_above(&self, area: &TrackArea) -> i32 {
        if self.is_narrow {
            0
        } else {
            self.gap_at(area.side, self.sizes)
        }
    }

    /// Run B's track is closer to run A's than to the next.
    fn gap_at(&self, side: Side, sizes: Sizes) -> i32 {
        if side == self.sides[0] {
            sizes.gap
        } else {
            LEAST.gap
        }
    }

    /// The brokers have a heading only for the name of a run that is not beside them.
    pub fn heading_height(&self, track: Track) -> i32 {
        let has_heading = match track {
            Track::Brokers => {
                let is_beside = !self.is_narrow && self.has_run_names && self.buttons_width == 0;
                self.is_comparison() && !is_beside
            }
            Track::Timeline(_) => self.is_narrow,
        };
        i32::from(has_heading) * HEADING
    }

    /// Whether the page names the brokers of a run, with their buttons.
    pub fn has_buttons(&self, side: Side) -> bool {
        self.buttons_width > 0 && side == Side::A
    }

    pub fn ribbon_height(&self, side: Side, sizes: Sizes) -> i32 {
        sizes.ribbon + i32::from(self.has_buttons(side)) * BUTTON_ALLOWANCE
    }

    fn height_of(&self, track: Track, side: Side, sizes: Sizes) -> i32 {
        let runs = &self.charts.runs;
        let Track::Timeline(panel) = track else {
            let pitch = self.ribbon_height(side, sizes) + RIBBON_GAP;
            return runs[0].brokers.len() as i32 * pitch - RIBBON_GAP;
        };

        let rows = runs.iter().map(|run| run.rows(panel).len()).max();
        let rows = rows.unwrap_or(0) as i32 + self.caption_rows(panel);
        let bars = rows * sizes.row + 2 * BAR_PADDING;
        match (panel, sizes.row > 0) {
            (Panel::Lag, true) if self.charts.form.is_lanes() => bars,
            (Panel::Lag, true) => sizes.ribbon + RIBBON_GAP + bars,
            (Panel::Lag, false) => sizes.ribbon + sizes.plot,
            (_, true) => bars,
            (_, false) => sizes.client,
        }
    }

    /// The rows above a client's bars, for the captions that its heading cannot hold.
    pub fn caption_rows(&self, panel: Panel) -> i32 {
        let rows = self.charts.runs.iter().map(|run| {
            let captions = run.client(panel).into_iter().flat_map(|it| &it.captions);
            let required = captions.filter(|it| it.rank == Rank::Required && !it.is_prompt);
            let needed: i32 = required
                .map(|it| Style::FACT.width(&it.wordings[0]) + 2 * SPACE)
                .sum();
            let heading = self.charts.words.heading_width(panel) + needed;
            if needed == 0 || (self.charts.form.is_lanes() && heading <= self.width) {
                0
            } else {
                1 + i32::from(needed > length(&self.axis))
            }
        });
        rows.max().unwrap_or(0)
    }

    fn incidents_height(&self) -> i32 {
        if !self.charts.form.is_lanes() {
            return 0;
        }
        let runs = self.charts.runs.iter();
        let places = runs.flat_map(|run| self.place_incidents(&run.incidents));
        places.map(|(_, row)| row + 1).max().unwrap_or(0) * INCIDENT_HEIGHT + 10
    }
}
