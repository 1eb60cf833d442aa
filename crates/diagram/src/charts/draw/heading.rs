//! Draws the words around the tracks: their titles and keys, the runs' names, and the terms.

use std::ops::Range;
use std::slice;

use highwater_i18n::arg::acks_word;
use highwater_i18n::{Text, say};

use super::layout::{AXIS_HEIGHT, SPACE};
use super::text::{LINE_HEIGHT, Style};
use super::{ChartWriter, baseline};
use crate::charts::drawing::{Track, TrackArea};
use crate::view::Panel;

/// The x of the first letters, some of which reach beyond their left edge.
const LEFT: i32 = 1;
const KEY: Style = Style::WORD.coloured("chart-quiet");

/// The words that every drawing can have.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Words {
    brokers: String,
    /// The title of each of [`Panel::ALL`], and what its bars measure.
    timelines: [(String, String); 3],
    /// The keys of the plot's line and area: in full, then in fewer words.
    keys: [[String; 2]; 2],
    dashes: String,
    pub(super) next_check: String,
    /// The end of a time axis that stops before the run, with `{time}` for the run's end.
    pub(super) run_ends: String,
    /// The top of the plot's scale, with `{n}` for the number, which held axes can change.
    pub(super) scale: String,
    /// Each abbreviation in the ribbons, and its explanation.
    terms: [(&'static str, String); 3],
}

impl Words {
    pub fn new(text: &Text) -> Words {
        Words {
            brokers: say!(text, ChartBrokers),
            timelines: Panel::ALL.map(|panel| {
                let unit = match panel {
                    Panel::Acks => say!(text, ChartAckUnit),
                    Panel::Lag => say!(text, TimelineKeyLag),
                    Panel::Visibility => say!(text, ChartReadUnit),
                };
                (panel.title(text), unit)
            }),
            keys: [
                [say!(text, ChartKeyLine), say!(text, ChartKeyLineShort)],
                [say!(text, ChartKeyArea), say!(text, ChartKeyAreaShort)],
            ],
            dashes: say!(text, ChartKeyDashes),
            next_check: say!(text, ChartNextCheck),
            run_ends: say!(text, ChartRunEnds, time = "{time}"),
            scale: say!(text, ChartScale, n = "{n}"),
            terms: [
                ("ISR", say!(text, StoryKeyIsr)),
                ("ELR", say!(text, StoryKeyElr)),
                ("HW", say!(text, ChartKeyHw)),
            ],
        }
    }

    /// The abbreviations to explain. The plot's long key spells out HW itself.
    pub(super) fn terms(&self, has_long_key: bool) -> &[(&'static str, String)] {
        &self.terms[..self.terms.len() - usize::from(has_long_key)]
    }

    /// The room that the title and the key of a track of bars take in a line.
    pub(super) fn heading_width(&self, panel: Panel) -> i32 {
        let (title, unit) = &self.timelines[panel as usize];
        Style::TITLE.width(title) + KEY.width(unit) + 2 * SPACE
    }
}

impl ChartWriter<'_> {
    /// Draws a track's title, its run's name and its key. Call it after the names of its rows.
    pub(super) fn draw_heading(&mut self, area: &TrackArea) {
        let words = &self.charts.words;
        let is_first_run = area.side == self.layout.sides[0];
        let title = match area.track {
            Track::Brokers => &words.brokers,
            Track::Timeline(panel) => &words.timelines[panel as usize].0,
        };
        let Some((x, y)) = self.heading_lines(area).into_iter().next() else {
            return;
        };

        if is_first_run || self.layout.is_narrow {
            self.write_within(Style::TITLE, &x, y, slice::from_ref(title));
        }
        if self.layout.is_comparison() {
            self.draw_run_name(area, &x, y);
        }

        let Track::Timeline(panel) = area.track else {
            return;
        };
        if panel == Panel::Acks {
            self.draw_acks(area, &x, y);
        }
        if is_first_run && self.layout.has_bars() && (self.layout.is_narrow || panel == Panel::Lag)
        {
            let unit = &words.timelines[panel as usize].1;
            self.write_in_heading(area, KEY, slice::from_ref(unit));
        } else if is_first_run && panel == Panel::Lag && !self.layout.lacks_plot() {
            let shortest = usize::from(!self.layout.has_long_names);
            for key in &words.keys {
                self.write_in_heading(area, KEY, &key[shortest..]);
            }
            let mut followers = self.charts.runs.iter().flat_map(|run| &run.lag.followers);
            if followers.any(|follower| !follower.down.is_empty()) {
                self.write_in_heading(area, KEY, slice::from_ref(&words.dashes));
            }
        }
    }

    fn draw_run_name(&mut self, area: &TrackArea, x: &Range<i32>, y: i32) {
        let letter = area.side.letter();
        let name = match self.charts.tracks(area.side).name.as_str() {
            "" => letter,
            name => name,
        };
        let is_above = self.layout.heading_height(area.track) > 0;
        let has_room = self.layout.has_run_names || (is_above && area.track == Track::Brokers);
        let names = [if has_room { name } else { letter }, letter];

        if is_above {
            self.write_within(Style::NAME, x, y, &names.map(str::to_owned));
        } else {
            let left_of_names = 0..self.layout.names_left - SPACE;
            self.write_right_aligned(Style::NAME, &left_of_names, y, &names);
        }
    }

    /// Names the producer's `acks`, unless a run's name does. A lesson's own text names it.
    fn draw_acks(&mut self, area: &TrackArea, x: &Range<i32>, y: i32) {
        let acks_of = |side| self.charts.tracks(side).acks.acks;
        let mut sides = self.layout.sides.iter();
        let differs = sides.any(|side| acks_of(*side) != acks_of(area.side));
        if self.charts.form.is_lanes() || (differs && self.layout.has_run_names) {
            return;
        }
        if differs || area.side == self.layout.sides[0] {
            let setting = format!("acks={}", acks_word(acks_of(area.side)));
            self.write_within(KEY, x, y, &[setting]);
        }
    }

    /// Writes the first of `wordings` that fits a line of the track's heading.
    pub(super) fn write_in_heading(
        &mut self,
        area: &TrackArea,
        style: Style,
        wordings: &[String],
    ) -> bool {
        // In the gutter, the first line is the title's.
        let lines = self.heading_lines(area);
        let lines = &lines[usize::from(!self.layout.is_narrow)..];
        wordings.iter().any(|wording| {
            let mut lines = lines.iter();
            lines.any(|(x, y)| self.write_within(style, x, *y, slice::from_ref(wording)))
        })
    }

    /// The extent and the baseline of each line of a track's heading.
    fn heading_lines(&self, area: &TrackArea) -> Vec<(Range<i32>, i32)> {
        let layout = &self.layout;
        if layout.heading_height(area.track) > 0 {
            return vec![(LEFT..layout.width, area.y.start - 6)];
        }
        if layout.is_narrow {
            return Vec::new();
        }

        let Range { start, end } = area.y;
        let first = match area.track {
            Track::Brokers | Track::Timeline(Panel::Lag) => {
                baseline(&(start..start + layout.sizes.ribbon))
            }
            Track::Timeline(_) => (end - LINE_HEIGHT).clamp(start + 11, start + 13),
        };
        let baselines = (first..=end).step_by(LINE_HEIGHT as usize);
        baselines
            .map(|y| (LEFT..layout.axis.start - SPACE, y))
            .collect()
    }

    /// The baseline of the line of terms below the axis, if the drawing has one.
    pub(super) fn terms_baseline(&self) -> Option<i32> {
        (self.layout.sizes.terms > 0).then(|| self.drawing.axis_y() + AXIS_HEIGHT + 12)
    }

    /// Explains the abbreviations that the drawing has.
    pub(super) fn draw_terms(&mut self) {
        let Some(y) = self.terms_baseline() else {
            return;
        };
        let mut left = self.layout.names_left;
        for (term, explanation) in self.charts.words.terms(self.layout.has_long_names) {
            let mut texts = self.drawing.texts.iter();
            if texts.any(|text| text.markup.contains(term)) {
                let x = left.max(self.layout.axis.start)..self.layout.width;
                self.write_within(KEY, &x, y, slice::from_ref(explanation));
                left = x.start + KEY.width(explanation);
            }
        }
    }
}
