//! Draws the strips, the elections on the partition's strip, and the legend of both.
//!
//! In a very short view all of these are *folded*: left out, with room for a button that shows
//! them.

use std::fmt::Write;
use std::ops::Range;

use highwater_core::kafka::ids::Millis;

use super::legend::entry_width;
use super::placement::{LabelArea, PlacedLabel, Rect, Side, gap};
use super::states::fill;
use super::{ChartWriter, LINE_HEIGHT, ROW_HEIGHT, TextKind, broken_line, text_width};
use crate::charts::drawing::TEXT_HEIGHT;
use crate::charts::elections::{ElectionMark, ElectionMarkKind};
use crate::charts::notes::{LegendEntry, Sample};
use crate::charts::sends::CROSS;
use crate::charts::size::ShownStrips;
use crate::charts::strips::{Segment, State, Strip};
use crate::charts::{PlotSize, RunCharts};

/// A narrower segment is left out or, if a failure begins in it, widened.
const MIN_SEGMENT_WIDTH: i32 = 3;
/// The distance between a segment's left edge and its words.
const WORD_INDENT: i32 = 5;
const MARKER_RADIUS: i32 = 5;
/// In live play, a drawing that is narrower than this keeps a second line free for the legend.
const ONE_LINE_LEGEND_WIDTH: i32 = 560;

/// A segment with its place, and those of its states whose words fit there.
struct PlacedSegment<'a> {
    segment: &'a Segment,
    rect: Rect,
    indent: i32,
    worded: &'a [(State, String)],
}

/// The layout of one run's strips.
struct Layout<'a> {
    segments: Vec<PlacedSegment<'a>>,
    labels: Vec<PlacedLabel<'a>>,
    legend: Vec<LegendEntry>,
}

fn words(states: &[(State, String)]) -> String {
    let words: Vec<&str> = states.iter().map(|(_, word)| word.as_str()).collect();
    words.join(" · ")
}

impl ChartWriter<'_> {
    /// Draws everything above the charts, and returns its bottom edge, which compared runs share.
    pub(super) fn draw_strips(&mut self) -> i32 {
        let sides = &self.charts.sides;
        let is_live = self.charts.form.is_live();
        if self.size.strips == ShownStrips::Folded {
            // The strips of a run without incidents are not worth a row for the button.
            self.drawing.is_folded = is_live || sides.iter().any(|side| !side.history.is_empty());
            return i32::from(self.drawing.is_folded) * ROW_HEIGHT;
        }
        let Some(last) = self.strips.len().checked_sub(1) else {
            return self.draw_incidents(0);
        };

        self.drawing.strips_top = Some(self.row(0).start);
        let own = &sides[self.side];
        let layouts: Vec<Layout<'_>> = sides.iter().map(|it| self.layout_strips(it)).collect();
        let layout = &layouts[self.side];
        for row in 0..=last {
            let strip = &own.strips[self.strips[row]];
            let baseline = self.row_middle(row) + 4;
            self.write_text(TextKind::Name(&strip.class), 0, baseline, &strip.name);
        }
        if self.strips[last] + 1 == own.strips.len() {
            self.draw_track(last, &layout.labels);
        }
        for placed in &layout.segments {
            self.draw_segment(placed);
        }
        self.draw_elections(own, &layout.labels);
        for row in 0..=last {
            self.draw_upcoming(row);
        }

        let labels = layouts.iter().flat_map(|layout| &layout.labels);
        let mut bottom = labels.fold(self.row(last).end, |y, label| y.max(label.rect.y.end));
        if is_live {
            bottom = self.row_text(last + 1).end;
        }
        bottom = self.draw_incidents(bottom);
        if self.size.plots == PlotSize::Full {
            bottom = self.draw_time_axis(bottom + 2);
        }

        self.draw_legend(&layout.legend, 0, bottom);
        let lines = layouts.iter().map(|it| self.legend_lines(&it.legend, 0));
        bottom + self.fixed_legend_lines().or(lines.max()).unwrap_or(0) * LINE_HEIGHT
    }

    /// The lines that live play keeps free for the legend, whatever it comes to hold.
    fn fixed_legend_lines(&self) -> Option<i32> {
        let lines = 1 + i32::from(self.width < ONE_LINE_LEGEND_WIDTH);
        self.charts.form.is_live().then_some(lines)
    }

    /// The top and bottom of a strip. The row after the last strip is for losses.
    pub(super) fn row(&self, index: usize) -> Range<i32> {
        let (height, spacing) = match self.size.plots {
            PlotSize::Full => (21, 3),
            _ => (TEXT_HEIGHT, 1),
        };
        let top = index as i32 * (height + spacing) + spacing - 1;
        top..top + height
    }

    fn row_middle(&self, index: usize) -> i32 {
        let row = self.row(index);
        (row.start + row.end) / 2
    }

    /// The top and bottom of a text in a row.
    pub(super) fn row_text(&self, index: usize) -> Range<i32> {
        let top = self.row_middle(index) - TEXT_HEIGHT / 2;
        top..top + TEXT_HEIGHT
    }

    fn marker_extent(&self, election: &ElectionMark) -> Range<i32> {
        let x = self.x(election.at);
        x - MARKER_RADIUS..x + MARKER_RADIUS
    }

    fn layout_strips<'r>(&self, run: &'r RunCharts) -> Layout<'r> {
        let last = self.strips.len() - 1;
        let markers: Vec<_> = run
            .elections
            .iter()
            .map(|it| self.marker_extent(it))
            .collect();
        let mut segments = Vec::new();
        for (row, &index) in self.strips.iter().enumerate() {
            let markers = if row == last { &markers[..] } else { &[] };
            segments.extend(self.place_segments(&run.strips[index], row, markers));
        }
        let mut legend = self.unworded_states(&segments);

        // An election's label goes on the partition's strip or in the row below, as a loss's does.
        let (strip, below) = (self.row_text(last), self.row_text(last + 1));
        let mut area = LabelArea::new(Rect {
            x: 0..self.width,
            y: strip.start..below.end,
        });
        let outages = segments.iter().filter(|it| it.rect.y == self.row(last));
        let outages = outages.map(|placed| placed.rect.x.clone());
        let name = 0..self.drawing.axis.start;
        for x in outages.chain(markers).chain([name]) {
            let y = strip.start..below.start;
            area.reserve(Rect { x, y });
        }

        let mut labels = Vec::new();
        for election in &run.elections {
            let (_, class) = election.marker();
            let row = if election.is_loss() { &below } else { &strip };
            let x = self.marker_extent(election);
            let subject = Rect { x, y: row.clone() };
            match area.place(&election.wordings, class, &subject, Side::Right) {
                Some(label) => labels.push(label),
                None => {
                    let sample = election.sample();
                    let entry = election.wordings.last().map(|name| sample.named(name));
                    legend.extend(entry.filter(|entry| !legend.contains(entry)));
                }
            }
        }

        let key_lines = i32::from(self.size.plots < PlotSize::Tight);
        let lines = self
            .fixed_legend_lines()
            .unwrap_or_else(|| self.legend_lines(&legend, 0) + key_lines);
        let key = run.key.iter().filter(|it| entry_width(it) <= self.width);
        legend.extend(key.cloned());

        Layout {
            segments,
            labels,
            legend: self.entries_within(legend, 0, lines),
        }
    }

    /// A strip's segments, each with its end. A stay in the ELR that is too brief to draw does not
    /// split the segment around it, or one crash would look like two.
    fn joined_segments<'r>(&self, strip: &'r Strip) -> Vec<(&'r Segment, Millis)> {
        let mut joined: Vec<(&Segment, Millis)> = Vec::new();
        for next in &strip.segments {
            if let [.., (before, end), (middle, _)] = &mut joined[..]
                && let [others @ .., (State::InElr, _)] = &middle.states[..]
                && before.states == others
                && next.states == others
                && self.x(next.from) - self.x(*end) < MIN_SEGMENT_WIDTH
            {
                *end = next.to;
                joined.pop();
            } else {
                joined.push((next, next.to));
            }
        }
        joined
    }

    /// Places a strip's segments so that none covers another. Words keep clear of `markers`.
    fn place_segments<'r>(
        &self,
        strip: &'r Strip,
        row: usize,
        markers: &[Range<i32>],
    ) -> Vec<PlacedSegment<'r>> {
        let mut placed = Vec::new();
        let mut reached = 0;
        let mut previous: Option<(&Segment, Millis)> = None;
        for (segment, to) in self.joined_segments(strip) {
            let (start, mut end) = (self.x(segment.from), self.x(to));
            let before = previous.replace((segment, to));
            let before = before.and_then(|(it, to)| (to == segment.from).then_some(it));
            let is_new = |state| before.is_none_or(|it| !it.has(|own| own == state));
            if segment.has(|state| state.is_failure() && is_new(state)) {
                end = end.max(start + MIN_SEGMENT_WIDTH);
            }
            let start = start.max(reached);
            if end - start < MIN_SEGMENT_WIDTH {
                continue;
            }
            reached = end;

            let follows_marker = markers.iter().any(|marker| marker.contains(&start));
            let indent = WORD_INDENT + i32::from(follows_marker) * MARKER_RADIUS;
            let fits = |states: &&[(State, String)]| {
                let x = start + indent..start + indent + text_width(&words(states));
                x.end < end && markers.iter().all(|marker| gap(marker, &x) >= 0)
            };
            // The role is the first word to go, because its fill is the easiest to recognize.
            let states = &segment.states;
            let endings = (0..states.len()).map(|skipped| &states[skipped..]);
            // A role's word alone would cover the pattern of a failure, and so hide it.
            let hides_no_failure = |worded: &&[(State, String)]| {
                !segment.has(State::is_failure)
                    || worded
                        .iter()
                        .any(|(it, _)| it.is_failure() || fill(*it).is_none())
            };
            let choices = endings.chain(states.chunks(1).rev());
            let worded = choices.filter(hides_no_failure).find(fits);

            placed.push(PlacedSegment {
                segment,
                rect: Rect {
                    x: start..end - 1,
                    y: self.row(row),
                },
                indent,
                worded: worded.unwrap_or_default(),
            });
        }
        placed
    }

    /// The legend of the states that a segment has no room to name. Below full size and in live
    /// play, it omits those that another segment names.
    fn unworded_states(&self, segments: &[PlacedSegment<'_>]) -> Vec<LegendEntry> {
        let mut legend = Vec::new();
        for placed in segments {
            for pair @ (state, word) in &placed.segment.states {
                let is_named = match self.size.plots {
                    PlotSize::Full if !self.charts.form.is_live() => placed.worded.contains(pair),
                    _ => segments.iter().any(|other| other.worded.contains(pair)),
                };
                let entry = Sample::State(*state).named(word);
                if !is_named && !legend.contains(&entry) {
                    legend.push(entry);
                }
            }
        }
        legend
    }

    /// Draws a hairline along the partition's strip, which is empty while all is well.
    fn draw_track(&mut self, row: usize, labels: &[PlacedLabel<'_>]) {
        let y = self.row_middle(row);
        let crossed = labels
            .iter()
            .map(|label| &label.rect)
            .filter(|rect| rect.y.contains(&y));
        let gaps = crossed.map(|Rect { x, .. }| x.start - 2 * MARKER_RADIUS..x.end + MARKER_RADIUS);
        // In live play it ends at the present, or it would strike through the upcoming steps.
        let axis = &self.drawing.axis;
        let end = self.charts.present().map_or(axis.end, |now| self.x(now));
        let path = broken_line(&(axis.start..end), y, gaps.collect());
        self.write_path("chart-grid", "", &path);
    }

    fn draw_segment(&mut self, placed: &PlacedSegment<'_>) {
        let PlacedSegment { rect, indent, .. } = placed;
        let states: Vec<State> = placed.segment.states.iter().map(|(it, _)| *it).collect();
        if placed.worded.is_empty() {
            return self.paint_states(&states, rect, 0);
        }

        let words = words(placed.worded);
        self.paint_states(&states, rect, indent + text_width(&words) + 2);
        let kind = TextKind::Word(fill(states[0]).unwrap_or_default());
        let baseline = (rect.y.start + rect.y.end) / 2 + 4;
        self.write_text(kind, rect.x.start + indent, baseline, &words);
    }

    fn draw_elections(&mut self, run: &RunCharts, labels: &[PlacedLabel<'_>]) {
        let row = self.strips.len() - 1;
        for election in &run.elections {
            if let ElectionMarkKind::Loss(sent) = &election.kind {
                self.draw_tie(sent, election.at, row + 1, labels);
            }
        }
        for election in &run.elections {
            let (shape, class) = election.marker();
            self.draw_shape(shape, class, self.x(election.at), self.row_middle(row));
        }
        self.draw_labels(labels, 0);
    }

    /// Repeats the crosses of lost records in `row`, and joins them to their election, unless a
    /// label needs the room.
    fn draw_tie(&mut self, sent: &[Millis], at: Millis, row: usize, labels: &[PlacedLabel<'_>]) {
        let shown = sent.iter().filter(|at| **at >= self.charts.range.0);
        let mut crosses: Vec<i32> = shown.map(|at| self.x(*at)).collect();
        crosses.dedup();
        let (Some(&first), Some(&last)) = (crosses.first(), crosses.last()) else {
            return;
        };

        let (end, y) = (self.x(at), self.row_middle(row));
        let extent = first.min(end) - MARKER_RADIUS..last.max(end) + MARKER_RADIUS;
        let in_row = labels.iter().filter(|label| label.rect.y.contains(&y));
        // Without a label, the row is not drawn.
        let clearance = in_row.map(|label| gap(&label.rect.x, &extent)).min();
        if clearance.is_none_or(|clearance| clearance < 0) {
            return;
        }

        let mut path = String::new();
        for x in crosses {
            let _ = write!(path, "M{x} {y}{CROSS}");
        }
        self.write_path("chart-line chart-symbols", "chart-lost", &path);
        let line = format!("M{last} {y}H{end}V{}", self.row_middle(row - 1));
        self.write_path("chart-tie", "chart-lost", &line);
    }
}
