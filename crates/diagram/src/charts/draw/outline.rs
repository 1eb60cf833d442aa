//! Turns a number that changes over time into a line that has at most a few points for each pixel.

use std::fmt::Write;
use std::ops::Range;

use highwater_core::kafka::ids::Millis;
use highwater_summary::LONG_WAIT;

use super::{ChartWriter, length};
use crate::svg::{Tenths, px};

/// A slope never spans more than one part in this many of the time axis.
const SLOPES_PER_AXIS: u64 = 25;

/// The points of a line, from left to right.
pub(super) struct Outline(Vec<(Tenths, Tenths)>);

impl ChartWriter<'_> {
    /// Follows `heights` from `from` to `to`, as far as the axis shows them. Steady rises under
    /// traffic become a slope, and any other change a step.
    pub(super) fn outline(
        &self,
        heights: impl Iterator<Item = (Millis, Tenths)>,
        (from, to): (Millis, Millis),
    ) -> Outline {
        let range = self.charts.range;
        let (from, to) = (from.max(range.0), to.min(range.1));
        if to < from {
            return Outline(Vec::new());
        }
        let longest_slope = if self.charts.allows_bars() {
            Millis(0)
        } else {
            LONG_WAIT.min(Millis(self.charts.scale_length() as u64 / SLOPES_PER_AXIS))
        };
        let axis = &self.layout.axis;
        let width = f64::from(px(length(axis)));
        let x = |at| px(axis.start) + (self.charts.fraction(at) * width).round() as Tenths;

        let mut heights = heights.take_while(|(at, _)| *at < to).peekable();
        let (mut since, mut y) = (from, None);
        while let Some((_, earlier)) = heights.next_if(|(at, _)| *at <= from) {
            y = Some(earlier);
        }
        let Some(mut y) = y else {
            return Outline(Vec::new());
        };

        let mut points = vec![(x(from), y)];
        while let Some((at, mut next)) = heights.next() {
            while let Some((_, later)) = heights.next_if(|it| next != y && x(it.0) - x(at) < px(1))
            {
                next = later;
            }
            if next == y {
                continue;
            }

            if next > y || at.since(since) > longest_slope {
                points.push((x(at), y));
            }
            points.push((x(at), next));
            (since, y) = (at, next);
        }
        points.push((x(to), y));
        Outline(points)
    }
}

impl Outline {
    /// Returns SVG path data for the line.
    pub fn line(&self) -> String {
        let mut path = String::new();
        for (index, &(x, y)) in self.0.iter().enumerate() {
            path.push(if index == 0 { 'M' } else { 'L' });
            write_point(&mut path, x, y);
        }
        path
    }

    /// Returns SVG path data for the area between the line and `bottom`. It is empty if they never
    /// part.
    pub fn area(&self, bottom: Tenths) -> String {
        let (Some(first), Some(last)) = (self.0.first(), self.0.last()) else {
            return String::new();
        };
        if self.0.iter().all(|(_, y)| *y == bottom) {
            return String::new();
        }

        let mut path = self.line();
        for (x, _) in [last, first] {
            path.push('L');
            write_point(&mut path, *x, bottom);
        }
        path + "z"
    }

    pub fn top(&self) -> Option<Tenths> {
        self.0.iter().map(|(_, y)| *y).min()
    }

    /// The rows of px that the line and its stroke reach within `x`, if it is there at all.
    pub fn rows_within(&self, x: &Range<i32>) -> Option<Range<i32>> {
        let edges = [px(x.start), px(x.end)];
        let [first, last] = edges.map(|x| self.0.partition_point(|point| point.0 < x));
        let inside = self.0[first..last].iter().map(|(_, y)| *y);
        let heights = inside.chain(edges.into_iter().filter_map(|x| self.y_at(x)));
        Some(heights.clone().min()? / 10 - 1..heights.max()? / 10 + 2)
    }

    /// The y at `x`, or `None` beyond the ends of the line.
    pub fn y_at(&self, x: Tenths) -> Option<Tenths> {
        let next = self.0.partition_point(|point| point.0 < x);
        let (&(right, end), &(left, start)) =
            (self.0.get(next)?, self.0.get(next.checked_sub(1)?)?);
        let rise = i64::from(end - start) * i64::from(x - left) / i64::from(right - left);
        Some(start + rise as Tenths)
    }
}

fn write_point(path: &mut String, x: Tenths, y: Tenths) {
    let _ = write!(path, "{}.{} {}.{}", x / 10, x % 10, y / 10, y % 10);
}
