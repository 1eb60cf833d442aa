//! Draws the track of follower HW lag: the leader's HW, and below it the plot or the bars.

use std::ops::Range;

use highwater_core::kafka::ids::Millis;

use super::layout::{BAR_PADDING, RIBBON_GAP, SPACE};
use super::outline::Outline;
use super::ribbons::colour_of;
use super::text::Style;
use super::{ChartWriter, INDENT, length};
use crate::charts::Tracks;
use crate::charts::drawing::TrackArea;
use crate::charts::lag_track::{Backlog, Follower, Harm, LagNote};
use crate::charts::periods::Times;
use crate::svg::{Tenths, px};

/// The distance between the HW's ribbon and the top of the scale.
const HEADROOM: i32 = 4;
/// The distance between two lines that have the same value.
const LINE_PITCH: i32 = 2;
/// The least height of a lag that is not zero.
const MIN_LAG_HEIGHT: i32 = 2;
/// The distance between the bottom of the plot and the lowest baseline.
const FOOT: i32 = 4;

/// A y axis, from zero at the bottom of `y` to `records` at its top.
struct Scale {
    records: u64,
    y: Range<i32>,
}

impl Scale {
    fn y(&self, lag: u64) -> Tenths {
        let share = lag.min(self.records) as f64 / self.records as f64;
        let height = (share * f64::from(px(length(&self.y)))).round() as Tenths;
        px(self.y.end) - height.max(px(MIN_LAG_HEIGHT * i32::from(lag > 0)))
    }
}

impl Harm {
    /// The CSS class of an area, and the style of its label.
    fn look(self) -> (&'static str, Style) {
        match self {
            Harm::None => ("chart-area", Style::WORD),
            Harm::InIsr => ("chart-band", Style::NAME.coloured("chart-warning")),
            Harm::Lost => ("chart-loss-band", Style::NAME.coloured("chart-loss")),
        }
    }
}

impl<'a> ChartWriter<'a> {
    pub(super) fn draw_lag_track(&mut self, run: &'a Tracks, area: &TrackArea) {
        let has_bars = self.layout.has_bars();
        let mut top = area.y.start;
        if !(has_bars && self.charts.form.is_lanes()) {
            let y = top..top + self.layout.sizes.ribbon;
            self.draw_name(&run.lag.hw, y.clone());
            self.draw_ribbon(run, &run.lag.hw, y);
            top += self.layout.sizes.ribbon + RIBBON_GAP;
        }

        if has_bars {
            self.draw_rows(&run.lag.rows, top + BAR_PADDING);
        } else if !self.layout.lacks_plot() {
            let scale = Scale {
                records: self.lag_scale,
                y: top - RIBBON_GAP + HEADROOM..area.y.end - 1,
            };
            self.draw_plot(run, &scale);
        }
        self.draw_heading(area);
    }

    fn draw_plot(&mut self, run: &Tracks, scale: &Scale) {
        self.draw_scale(scale);
        self.draw_areas(&run.lag.followers, scale);
        let lines = self.draw_lines(&run.lag.followers, scale);

        for backlog in &run.lag.backlogs {
            self.label_backlog(backlog, &lines, scale);
        }
        for note in &run.lag.notes {
            self.draw_note(note, &lines, scale);
        }
    }

    fn draw_scale(&mut self, scale: &Scale) {
        let Range { start, end } = self.layout.axis;
        let rule = |y: i32| format!("M{start} {y}.5H{end}");
        super::write_path(&mut self.ground, "chart-grid", &rule(scale.y.start - 1));
        super::write_path(&mut self.ground, "chart-axis", &rule(scale.y.end));

        let number = scale.records.to_string();
        let with_unit = self.charts.words.scale.replace("{n}", &number);
        let shortest = usize::from(!self.layout.has_long_names);
        let style = Style::WORD.coloured("chart-quiet");
        let names = 0..start - SPACE;
        let top = [with_unit.as_str(), &number];
        self.write_right_aligned(style, &names, scale.y.start + 8, &top[shortest..]);
        self.write_right_aligned(style, &names, scale.y.end + 1, &["0"]);
    }

    /// Draws the records not copied. A lower area lies in front of a higher one.
    fn draw_areas(&mut self, followers: &[Follower], scale: &Scale) {
        let mut areas = Vec::new();
        for follower in followers {
            for harm in [Harm::None, Harm::InIsr, Harm::Lost] {
                let own = follower.areas.iter().filter(|(_, own)| *own == harm);
                let outlines = own.map(|(times, _)| {
                    let changes = follower.lags.leo.during(*times);
                    self.outline(changes.map(|(at, lag)| (at, scale.y(lag))), *times)
                });
                let outlines: Vec<Outline> = outlines.collect();
                let path: String = outlines.iter().map(|it| it.area(scale.y(0))).collect();
                let top = outlines.iter().filter_map(Outline::top).min();
                areas.extend(top.map(|top| (top, harm, path)));
            }
        }

        areas.sort_by_cached_key(|(top, harm, _)| (*top, *harm));
        for (_, harm, path) in areas {
            self.write_path(harm.look().0, &path);
        }
    }

    /// Draws each follower's HW lag, and returns the lines.
    fn draw_lines(&mut self, followers: &[Follower], scale: &Scale) -> Vec<Outline> {
        let mut lines = Vec::new();
        for (index, follower) in followers.iter().enumerate() {
            let heights = line_heights(follower, &followers[..index], scale);
            for (periods, dashes) in [(&follower.up, ""), (&follower.down, " chart-dashed")] {
                let outline = |times: &Times| self.outline(heights.iter().copied(), *times);
                let pieces: Vec<Outline> = periods.iter().map(outline).collect();
                let path: String = pieces.iter().map(Outline::line).collect();
                let colour = colour_of(follower.colour);
                self.write_path(&format!("chart-line {colour}{dashes}"), &path);
                lines.extend(pieces);
            }
        }
        lines
    }

    /// Ends the label with its backlog, or else begins it there.
    fn label_backlog(&mut self, backlog: &Backlog, lines: &[Outline], scale: &Scale) {
        let style = backlog.harm.look().1;
        let end = self.x(backlog.at);
        let shortest = usize::from(!self.layout.has_long_names);
        backlog.wordings[shortest..].iter().any(|wording| {
            let width = style.width(wording);
            let before = (end - INDENT - width).max(self.layout.axis.start + INDENT);
            let places = [before, before - width / 2, end + INDENT];
            self.write_in_plot(style, wording, &places, lines, scale)
        });
    }

    fn draw_note(&mut self, note: &LagNote, lines: &[Outline], scale: &Scale) {
        let style = Style::WORD.coloured("chart-quiet");
        note.periods.iter().any(|times| {
            let x = self.extent(*times);
            note.wordings.iter().any(|wording| {
                style.width(wording) + 2 * INDENT <= length(&x)
                    && self.write_in_plot(style, wording, &[x.start + INDENT], lines, scale)
            })
        });
    }

    /// Writes `text` at the first of `places` that has room, as low as it is clear of the `lines`.
    fn write_in_plot(
        &mut self,
        style: Style,
        text: &str,
        places: &[i32],
        lines: &[Outline],
        scale: &Scale,
    ) -> bool {
        let width = style.width(text);
        let axis = &self.layout.axis;
        let baselines = scale.y.start - style.rows(0).start..=scale.y.end - FOOT;
        let place = places.iter().find_map(|&left| {
            let x = left - INDENT..left + width + INDENT;
            if x.start < axis.start || axis.end < x.end {
                return None;
            }
            let crossings: Vec<_> = lines.iter().filter_map(|it| it.rows_within(&x)).collect();
            let is_clear = |y: &i32| {
                let rows = style.rows(*y);
                let is_crossed = |line: &Range<i32>| line.start < rows.end && rows.start < line.end;
                !crossings.iter().any(is_crossed) && self.is_free(&x, &rows)
            };
            Some((left, baselines.clone().rfind(is_clear)?))
        });

        if let Some((x, y)) = place {
            self.write(style, x, y, text);
        }
        place.is_some()
    }
}

/// The y of a follower's line over time. It lies above each `earlier` one that has its value.
fn line_heights(follower: &Follower, earlier: &[Follower], scale: &Scale) -> Vec<(Millis, Tenths)> {
    let mut times = vec![Millis(0)];
    for other in earlier.iter().chain([follower]) {
        times.extend(other.lags.hw.changes().iter().map(|(at, _)| *at));
        times.extend(other.following.iter().flat_map(|&(from, to)| [from, to]));
    }
    // The end of the run is no change, although every period ends there.
    let end = follower.following.last().map_or(Millis(0), |(_, to)| *to);
    times.retain(|at| *at < end);
    times.sort();
    times.dedup();

    let height = |at: Millis| {
        let lag = follower.lags.hw.at(at);
        let equal = earlier.iter().filter(|other| {
            let mut periods = other.following.iter();
            other.lags.hw.at(at) == lag && periods.any(|&(from, to)| (from..to).contains(&at))
        });
        let y = scale.y(lag) - px(LINE_PITCH * equal.count() as i32);
        (at, y.max(px(scale.y.start - HEADROOM + 1)))
    };
    times.into_iter().map(height).collect()
}
