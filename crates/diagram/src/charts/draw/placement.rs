//! Places labels by one rule: each takes the free spot that is nearest to its subject. A spot is
//! free if it is above everything plotted and covers no earlier label.

use std::ops::Range;

use super::note_width;
use crate::charts::drawing::TEXT_HEIGHT;

/// A label that is further from its subject than this would seem to name something else.
const REACH: i32 = 24;
/// The least distance between a label and anything beside it.
const SIDE_GAP: i32 = 5;
/// The horizontal distance between the spots that are tried.
const STEP: usize = 3;
/// A gap to the subject or a vertical move counts this many times as much as a horizontal move.
const GAP_WEIGHT: i32 = 4;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rect {
    pub x: Range<i32>,
    pub y: Range<i32>,
}

/// The distance between two ranges, which is negative if they overlap.
pub fn gap(a: &Range<i32>, b: &Range<i32>) -> i32 {
    (a.start - b.end).max(b.start - a.end)
}

/// Where a label goes if its subject has room all around.
#[derive(Clone, Copy)]
pub enum Side {
    Above,
    /// Above it, and ending where it ends.
    AboveLeft,
    Right,
}

pub struct PlacedLabel<'a> {
    pub text: &'a str,
    pub class: &'a str,
    pub rect: Rect,
    pub side: Side,
}

/// A part of the drawing that takes labels.
pub struct LabelArea {
    bounds: Rect,
    /// For each x from 0, the y above which nothing is plotted.
    skyline: Vec<i32>,
    taken: Vec<Rect>,
}

impl LabelArea {
    pub fn new(bounds: Rect) -> LabelArea {
        LabelArea {
            skyline: vec![bounds.y.end; bounds.x.end as usize],
            bounds,
            taken: Vec::new(),
        }
    }

    /// Keeps labels above `y` over the range `x`. The area's first line always stays free.
    pub fn fill_below(&mut self, x: Range<i32>, y: i32) {
        let y = y.max(self.bounds.y.start + TEXT_HEIGHT);
        let columns = self.skyline.iter_mut().take(x.end as usize);
        for top in columns.skip(x.start as usize) {
            *top = y.min(*top);
        }
    }

    pub fn reserve(&mut self, rect: Rect) {
        self.taken.push(rect);
    }

    /// Places the first of `wordings` that finds a free spot within reach of `subject`.
    pub fn place<'a>(
        &mut self,
        wordings: &'a [String],
        class: &'a str,
        subject: &Rect,
        side: Side,
    ) -> Option<PlacedLabel<'a>> {
        let (text, rect) = wordings
            .iter()
            .find_map(|text| Some((text, self.nearest_spot(note_width(text), subject, side)?)))?;
        self.reserve(rect.clone());
        Some(PlacedLabel {
            text,
            class,
            rect,
            side,
        })
    }

    fn nearest_spot(&self, width: i32, subject: &Rect, side: Side) -> Option<Rect> {
        let Rect { x, y } = subject;
        let (ideal_left, ideal_top) = match side {
            Side::Above => ((x.start + x.end - width) / 2, y.start - TEXT_HEIGHT),
            Side::AboveLeft => (x.end - width, y.start - TEXT_HEIGHT),
            Side::Right => (x.end + SIDE_GAP, y.start),
        };
        let ideal_top = ideal_top.max(self.bounds.y.start);
        let first = (subject.x.start - REACH - width).max(self.bounds.x.start);
        let last = (subject.x.end + REACH).min(self.bounds.x.end - width);
        let ideal = (first..=last).contains(&ideal_left).then_some(ideal_left);

        let mut best = None;
        let mut least_cost = i32::MAX;
        for left in ideal.into_iter().chain((first..=last).step_by(STEP)) {
            // The ideal column is usually free, which rules out the others without a search.
            if (left - ideal_left).abs() >= least_cost {
                continue;
            }

            let x = left..left + width;
            let floor = *self.skyline[x.start as usize..x.end as usize]
                .iter()
                .min()?;
            let neighbours = self.taken.iter().filter(|it| gap(&it.x, &x) < SIDE_GAP);

            // The nearest free spot of a column is the ideal one, or touches an obstacle.
            let edges = neighbours
                .clone()
                .flat_map(|it| [it.y.start - TEXT_HEIGHT, it.y.end]);
            for top in edges.chain([ideal_top, floor - TEXT_HEIGHT]) {
                let y = top..top + TEXT_HEIGHT;
                let distance = gap(&x, &subject.x).max(0) + gap(&y, &subject.y).max(0);
                let offset = (left - ideal_left).abs() + GAP_WEIGHT * (top - ideal_top).abs();
                let cost = GAP_WEIGHT * (distance - SIDE_GAP).max(0) + offset;
                let is_inside = self.bounds.y.start <= top && y.end <= floor;
                if cost < least_cost
                    && distance <= REACH
                    && is_inside
                    && neighbours.clone().all(|it| gap(&it.y, &y) >= 0)
                {
                    least_cost = cost;
                    best = Some(Rect { x: x.clone(), y });
                }
            }
        }
        best
    }
}
