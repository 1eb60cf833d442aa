//! Draws the strips: their segments, and the lags inside them.

use std::ops::Range;

use highwater_core::kafka::ids::Millis;

use super::outline::Outline;
use super::text::letter_rows;
use super::{ChartWriter, TextKind, length, rectangles_path};
use crate::charts::lags::Lag;
use crate::charts::strips::{Fill, Segment, Strip, Times, intersection};
use crate::svg::{Tenths, px};

pub(super) const MIN_STRIP_HEIGHT: i32 = 16;
pub(super) const STRIP_GAP: i32 = 1;
/// A narrower segment is left out or, if it must be seen, widened.
const MIN_SEGMENT_WIDTH: i32 = 3;
const MIN_LAG_HEIGHT: i32 = 2;
const WORD_LINE_HEIGHT: i32 = 14;
/// The distance below a baseline from which a line is clear of every letter.
const DESCENDER_CLEARANCE: i32 = 4;

/// Adjacent segments that are drawn as one, because those between them are too narrow.
pub(super) struct Placed<'a> {
    pub segment: &'a Segment,
    pub x: Range<i32>,
    to: Millis,
}

/// The shapes of one strip, between which its words are placed.
pub(super) struct StripArea<'a> {
    pub placed: Vec<Placed<'a>>,
    pub y: Range<i32>,
    /// The pieces of the HW lag's line.
    lines: Vec<Outline>,
    /// The upper edges of the areas of records not copied.
    edges: Vec<Outline>,
}

impl StripArea<'_> {
    /// Whether the HW lag's line would cross a word in `x` on the baseline `y`.
    pub fn has_line_through(&self, x: &Range<i32>, y: i32) -> bool {
        self.lines.iter().any(|it| it.crosses(x, &letter_rows(y)))
    }

    /// Whether it would cross or touch the word, for example at the tail of a "p".
    pub fn has_line_near(&self, x: &Range<i32>, y: i32) -> bool {
        let rows = letter_rows(y).start..y + DESCENDER_CLEARANCE;
        self.lines.iter().any(|it| it.crosses(x, &rows))
    }

    /// The part of `x` in which the line is near a word on the baseline `y`, with a margin.
    fn line_gap(&self, x: &Range<i32>, y: i32) -> Option<Range<i32>> {
        let is_near = |x: &i32| self.has_line_near(&(*x..x + 1), y);
        Some(x.clone().find(is_near)? - 3..x.clone().rfind(is_near)? + 5)
    }

    /// Whether the edge of an area would cross the word.
    pub fn has_edge_through(&self, x: &Range<i32>, y: i32) -> bool {
        self.edges.iter().any(|it| it.crosses(x, &letter_rows(y)))
    }
}

impl Placed<'_> {
    pub fn fill(&self) -> Fill {
        self.segment.state.fill()
    }

    /// Whether both show the same failure of a broker that delays nobody, and so look like one.
    fn continues_into(&self, next: &Placed<'_>) -> bool {
        let failure = self.segment.state.failure();
        matches!(self.fill(), Fill::Apart | Fill::Down)
            && self.fill() == next.fill()
            && failure.is_some()
            && failure == next.segment.state.failure()
    }
}

impl<'a> ChartWriter<'a> {
    /// Draws all strips with their lags in `y`.
    pub(super) fn draw_lag_plot(&mut self, y: Range<i32>) {
        let brokers = (self.run.strips.len() as i32 - 1).max(1);
        let share = length(&y) / (brokers + 1);
        let gap = (share / 12).clamp(STRIP_GAP, 5);
        // The HW's strip has a second line, for the size of the ISR, if the others have one too.
        let two_lines = 2 * WORD_LINE_HEIGHT;
        let hw_height = if share >= two_lines + gap {
            (share / 2).clamp(two_lines, 34)
        } else {
            MIN_STRIP_HEIGHT
        };

        let first = y.start + hw_height + gap;
        let top_of = |place: i32| first + (y.end - first + gap - STRIP_GAP) * place / brokers;
        self.draw_strip(0, y.start..y.start + hw_height, false);
        for (place, index) in (0..).zip(1..self.run.strips.len()) {
            self.draw_strip(index, top_of(place)..top_of(place + 1) - gap, true);
        }
    }

    /// Draws one strip in `y`.
    pub(super) fn draw_strip(&mut self, index: usize, y: Range<i32>, has_lags: bool) {
        let strip = &self.run.strips[index];
        let name = self.name_of(strip);
        let middle = (y.start + y.end) / 2 + 4;
        self.write_text(
            TextKind::Name(&strip.class),
            self.axis.start - 4,
            middle,
            name,
        );

        let mut area = StripArea {
            placed: self.place_segments(strip),
            y,
            lines: Vec::new(),
            edges: Vec::new(),
        };
        self.paint_segments(&area.placed, &area.y);
        if has_lags {
            area.edges = self.draw_backlogs(strip, &area);
            let line = |times: &Times| self.lag_outline(&strip.lags.hw, *times, &area.y);
            area.lines = strip.following.iter().map(line).collect();
        }

        let first_text = self.drawing.texts.len();
        self.draw_strip_words(&area, if has_lags { &strip.lag_labels } else { &[] });
        self.draw_lag_line(&area, first_text);
        self.draw_upcoming(index, &area.y);
    }

    /// Places a strip's segments side by side, so that each is wide enough to be seen.
    fn place_segments(&self, strip: &'a Strip) -> Vec<Placed<'a>> {
        let (from, to) = self.charts.range;
        let mut placed: Vec<Placed<'a>> = Vec::new();
        let mut reached = self.axis.start;
        let mut is_due = false;
        for (index, segment) in strip.segments.iter().enumerate() {
            // A failure that goes on is seen in its later segments.
            let failure = segment.state.failure();
            let next = strip.segments.get(index + 1);
            let goes_on = failure.is_some() && next.is_some_and(|it| it.state.failure() == failure);
            is_due |= segment.must_show_after(strip.segments[..index].last());
            let must_show = is_due && !goes_on;
            is_due &= goes_on;
            if segment.to < from || to < segment.from {
                continue;
            }

            let mut end = self.x(segment.to);
            if must_show {
                end = end.max(reached + MIN_SEGMENT_WIDTH);
            }
            if let Some(last) = placed
                .last_mut()
                .filter(|it| it.segment.state == segment.state)
            {
                last.x.end = end.max(reached);
                last.to = segment.to;
            } else if end - reached >= MIN_SEGMENT_WIDTH {
                placed.push(Placed {
                    segment,
                    x: reached..end,
                    to: segment.to,
                });
            } else {
                continue;
            }
            reached = reached.max(end);
            is_due = false;
        }
        placed
    }

    /// Writes one path for each fill. A leader's colour is a bar along the top of its segment.
    fn paint_segments(&mut self, placed: &[Placed<'_>], y: &Range<i32>) {
        let mut paths: Vec<(&str, String)> = Vec::new();
        let mut add = |class, x: &Range<i32>, y: Range<i32>| {
            let shape = segment_path(x, y);
            match paths.iter_mut().find(|(own, _)| *own == class) {
                Some((_, path)) => path.push_str(&shape),
                None => paths.push((class, shape)),
            }
        };

        let bar_end = y.start + bar_height(y);
        for same in placed.chunk_by(|a, b| a.continues_into(b)) {
            let x = same[0].x.start..same[same.len() - 1].x.end;
            match same[0].fill() {
                Fill::None => {}
                fill @ (Fill::Leader | Fill::TroubledLeader) => {
                    add(fill.class(), &x, y.start..bar_end);
                    let below = if fill == Fill::Leader {
                        "chart-leading"
                    } else {
                        Fill::Blocked.class()
                    };
                    if bar_end < y.end {
                        add(below, &x, bar_end..y.end);
                    }
                }
                fill => add(fill.class(), &x, y.clone()),
            }
        }
        for (class, path) in paths {
            self.write_path("chart-segment", class, &path);
        }
    }

    /// Follows a lag in the lane `y`. It stays below the first line of words, if there are several.
    fn lag_outline(&self, lag: &Lag, (from, to): Times, y: &Range<i32>) -> Outline {
        let top = if line_count(y) > 1 { bar_height(y) } else { 1 };
        let height = f64::from(lag_base(y) - px(y.start + top));
        let top_of = |lag: u64| {
            let share = lag.min(self.axes.lag) as f64 / self.axes.lag as f64;
            let least = px(MIN_LAG_HEIGHT * i32::from(lag > 0));
            lag_base(y) - ((share * height).round() as Tenths).max(least)
        };
        let earlier = lag.changes().iter().copied().filter(|(at, _)| *at < to);
        self.outline(earlier, (from, to), top_of)
    }

    /// Draws the records not copied, in amber while the HW waits for them. Returns their outlines.
    fn draw_backlogs(&mut self, strip: &Strip, area: &StripArea<'_>) -> Vec<Outline> {
        let is_amber = |it: &Placed<'_>| it.fill() == Fill::Blocked;
        let mut edges = Vec::new();
        let mut paths = [String::new(), String::new()];
        for same in area.placed.chunk_by(|a, b| is_amber(a) == is_amber(b)) {
            let whole = (same[0].segment.from, same[same.len() - 1].to);
            for times in intersection(&strip.following, &[whole]) {
                let edge = self.lag_outline(&strip.lags.leo, times, &area.y);
                paths[usize::from(is_amber(&same[0]))] += &edge.area(lag_base(&area.y));
                edges.push(edge);
            }
        }

        for (class, path) in ["", Fill::Blocked.class()].into_iter().zip(paths) {
            self.write_path("chart-lag", class, &path);
        }
        edges
    }

    /// Draws the HW lag. It breaks at each text from index `first_text` on that had no other place.
    fn draw_lag_line(&mut self, area: &StripArea<'_>, first_text: usize) {
        let texts = self.drawing.texts[first_text..].iter();
        let mut gaps: Vec<_> = texts
            .filter(|text| area.has_line_through(&text.x, text.baseline()))
            .filter_map(|text| area.line_gap(&text.x, text.baseline()))
            .collect();
        gaps.sort_by_cached_key(|gap| gap.start);

        let path: String = area.lines.iter().map(|it| it.line_around(&gaps)).collect();
        self.write_path("chart-lag-line", "", &path);
    }
}

/// The y of a lag of zero.
fn lag_base(y: &Range<i32>) -> Tenths {
    px(y.end - 1)
}

/// Returns SVG path data for a rectangle that leaves a gap before the next segment.
pub(super) fn segment_path(x: &Range<i32>, y: Range<i32>) -> String {
    let extent = x.start..x.end - 1;
    rectangles_path(&[extent], y.start, length(&y))
}

pub(super) fn line_count(y: &Range<i32>) -> i32 {
    (length(y) / WORD_LINE_HEIGHT).max(1)
}

/// The height of a leader's bar, which holds the first line of words.
pub(super) fn bar_height(y: &Range<i32>) -> i32 {
    match line_count(y) {
        1 => length(y),
        lines => (length(y) / lines).min(18) + i32::from(lines > 2),
    }
}

/// The baseline of a line of words in a strip.
pub(super) fn baseline(y: &Range<i32>, line: i32) -> i32 {
    let first = y.start + bar_height(y) / 2 + 4;
    first + line * (length(y) / line_count(y)).clamp(WORD_LINE_HEIGHT, 18)
}
