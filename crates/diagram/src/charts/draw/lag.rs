//! Draws the track of follower HW lag: the leader's HW, and below it the plot or the bars.

use std::ops::Range;

use highwater_core::kafka::ids::Millis;

use super::layout::{BAR_PADDING, RIBBON_GAP, SPACE};
use super::outline::Outline;
use super::plot::{Area, Plot, Scale};
use super::ribbons::colour_of;
use super::text::{Style, meet};
use super::{ChartWriter, INDENT, length};
use crate::charts::Tracks;
use crate::charts::drawing::TrackArea;
use crate::charts::lag_track::{Backlog, Follower, Harm, LagNote};
use crate::charts::periods::{Times, intersection};
use crate::svg::{Tenths, px};

/// The distance between the HW's ribbon and the top of the scale.
const HEADROOM: i32 = 4;
/// The distance between two lines that have the same value.
const LINE_PITCH: i32 = 2;
/// How far above an area a label may stand, if the lines along the bottom leave it no room inside.
const MAX_LABEL_LIFT: i32 = 6;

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
            self.draw_plot(run, scale);
        }
        self.draw_heading(area);
    }

    fn draw_plot(&mut self, run: &Tracks, scale: Scale) {
        self.draw_scale(&scale);
        let plot = Plot {
            areas: self.draw_areas(&run.lag.followers, &scale),
            lines: self.draw_lines(run, &scale),
            scale,
        };

        for backlog in &run.lag.backlogs {
            self.label_backlog(backlog, &plot);
        }
        for bracket in &run.lag.brackets {
            self.draw_bracket(bracket, &plot);
        }
        for note in &run.lag.notes {
            self.draw_note(note, &plot);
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

    /// Draws the records not copied, and returns their areas. A lower one lies in front of a higher
    /// one.
    fn draw_areas(&mut self, followers: &[Follower], scale: &Scale) -> Vec<Area> {
        let mut groups = Vec::new();
        for follower in followers {
            for harm in [Harm::None, Harm::InIsr, Harm::Lost] {
                let own = follower.areas.iter().filter(|(_, own)| *own == harm);
                let areas = own.map(|(times, _)| {
                    let changes = follower.lags.leo.during(*times);
                    Area {
                        broker: follower.broker,
                        harm,
                        outline: self.outline(changes.map(|(at, lag)| (at, scale.y(lag))), *times),
                    }
                });
                let areas: Vec<Area> = areas.collect();
                let top = areas.iter().filter_map(|it| it.outline.top()).min();
                groups.extend(top.map(|top| (top, harm, areas)));
            }
        }

        groups.sort_by_cached_key(|(top, harm, _)| (*top, *harm));
        for (_, harm, areas) in &groups {
            let path: String = areas.iter().map(|it| it.outline.area(scale.y(0))).collect();
            self.write_path(harm.look().0, &path);
        }
        groups.into_iter().flat_map(|(.., areas)| areas).collect()
    }

    /// Draws each follower's HW lag, and returns the lines. A line ends where it leaves the scale,
    /// because along the top it would pass for a lag that has stopped growing.
    fn draw_lines(&mut self, run: &Tracks, scale: &Scale) -> Vec<Outline> {
        let followers = &run.lag.followers;
        let mut lines = Vec::new();
        for (index, follower) in followers.iter().enumerate() {
            let heights = line_heights(follower, &followers[..index], scale);
            let on_scale = follower.lags.hw.periods_within(0..=scale.records, run.end);
            for (periods, dashes) in [(&follower.up, ""), (&follower.down, " chart-dashed")] {
                let outline = |times: Times| self.outline(heights.iter().copied(), times);
                let periods = intersection(periods, &on_scale).into_iter();
                let pieces: Vec<Outline> = periods.map(outline).collect();
                let path: String = pieces.iter().map(Outline::line).collect();
                let colour = colour_of(follower.colour);
                self.write_path(&format!("chart-line {colour}{dashes}"), &path);
                lines.extend(pieces);
            }
        }
        lines
    }

    /// Writes the label as low as it can on the end of its own area, and on no other broker's.
    fn label_backlog(&mut self, backlog: &Backlog, plot: &Plot) {
        let end = self.x(backlog.at);
        let is_own = |area: &Area| backlog.brokers.contains(&area.broker);
        let mut seen = plot.areas_at(end - 1);
        let Some((_, own)) = seen.find(|(it, _)| is_own(it) && it.harm == backlog.harm) else {
            return;
        };
        // A burst in the area's last pixel has no height that a reader could see.
        let counted = plot.scale.y(backlog.records) / px(1);
        if own.start - counted > LINE_PITCH + length(&plot.scale.y) / 20 {
            return;
        }
        let own = own.start - MAX_LABEL_LIFT..own.end;

        let style = backlog.harm.look().1;
        let shortest = usize::from(!self.layout.has_long_names);
        for wording in &backlog.wordings[shortest..] {
            let width = style.width(wording);
            let left = (end - INDENT - width).max(self.layout.axis.start + INDENT);
            let x = left - INDENT..left + width + INDENT / 2;
            let baselines = self.clear_baselines(plot, &x, &|area| !is_own(area));
            if let Some(y) = baselines.into_iter().rfind(|y| meet(&style.rows(*y), &own)) {
                return self.write(style, left, y, wording);
            }
        }
    }

    /// Writes the longest wording that fits, low in the first of its periods that has room.
    fn draw_note(&mut self, note: &LagNote, plot: &Plot) {
        let style = Style::WORD.coloured("chart-quiet");
        let place = note.wordings.iter().find_map(|wording| {
            note.periods.iter().find_map(|times| {
                let period = self.extent(*times);
                let x = period.start..period.start + style.width(wording) + 2 * INDENT;
                if period.end < x.end {
                    return None;
                }
                let y = self.clear_baselines(plot, &x, &|_| false).pop()?;
                Some((x.start + INDENT, y, wording))
            })
        });
        if let Some((x, y, wording)) = place {
            self.write(style, x, y, wording);
        }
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
