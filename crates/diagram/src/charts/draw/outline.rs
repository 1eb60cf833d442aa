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
    /// Follows `values` from `from` to `to`, as far as the axis shows them. `y` gives the place of a
    /// value. Steady rises become a slope, and any other change a step.
    pub(super) fn outline(
        &self,
        values: impl Iterator<Item = (Millis, u64)>,
        (from, to): (Millis, Millis),
        y: impl Fn(u64) -> Tenths,
    ) -> Outline {
        let range = self.charts.range;
        let (from, to) = (from.max(range.0), to.min(range.1));
        if to < from {
            return Outline(Vec::new());
        }
        let longest_slope =
            LONG_WAIT.min(Millis(self.charts.scale_length() as u64 / SLOPES_PER_AXIS));
        let width = f64::from(px(length(&self.axis)));
        let x = |at| px(self.axis.start) + (self.charts.fraction(at) * width).round() as Tenths;

        let mut values = values.take_while(|(at, _)| *at <= to).peekable();
        let (mut since, mut value) = (from, 0);
        while let Some((_, earlier)) = values.next_if(|(at, _)| *at <= from) {
            value = earlier;
        }

        let mut points = vec![(x(from), y(value))];
        while let Some((at, mut next)) = values.next() {
            if next == value {
                continue;
            }
            while let Some((_, later)) = values.next_if(|it| x(it.0) - x(at) < px(1)) {
                next = later;
            }
            if next == value {
                continue;
            }

            if next < value || at.since(since) > longest_slope {
                points.push((x(at), y(value)));
            }
            points.push((x(at), y(next)));
            (since, value) = (at, next);
        }
        points.push((x(to), y(value)));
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

    /// The part of the line from `left` to `right`.
    fn between(&self, left: Tenths, right: Tenths) -> Outline {
        let edge = |x| self.y_at(x).map(|y| (x, y));
        let [first, last] = [left, right].map(|x| self.0.partition_point(|point| point.0 < x));
        let inside = self.0[first..last.max(first)].iter().copied();
        Outline(
            edge(left)
                .into_iter()
                .chain(inside)
                .chain(edge(right))
                .collect(),
        )
    }

    /// Whether the line enters a rectangle, which is in px.
    pub fn crosses(&self, x: &Range<i32>, y: &Range<i32>) -> bool {
        let part = self.between(px(x.start), px(x.end));
        let heights = || part.0.iter().map(|point| point.1);
        heights().any(|own| own > px(y.start)) && heights().any(|own| own < px(y.end))
    }

    /// Like [`Outline::line`], with a break at each of `gaps`, which are in px and in order.
    pub fn line_around(&self, gaps: &[Range<i32>]) -> String {
        let starts = [Tenths::MIN]
            .into_iter()
            .chain(gaps.iter().map(|it| px(it.end)));
        let ends = gaps.iter().map(|it| px(it.start)).chain([Tenths::MAX]);
        let parts = starts.zip(ends).filter(|(left, right)| left < right);
        parts
            .map(|(left, right)| self.between(left, right).line())
            .collect()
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
