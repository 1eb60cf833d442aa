//! Places the labels and drag handles of script steps that are close together.

use super::TargetArea;
use super::clock::{Clock, SegmentKind};
use super::label::LINE;
use super::shape::{ASCENT, DESCENT, Shape, Tenths, edges, px};
use super::view::Target;

/// From one line of words to the next, at the closest.
const CLOSEST: Tenths = ASCENT + DESCENT;
/// So far from its step may a line stand.
const FAR: Tenths = 3 * LINE;
/// So many lines move when one more comes.
const MOVING: usize = 16;
/// The least height of what is taken by hand.
const LEAST: Tenths = px(8);

/// The line of a step's words.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Line {
    /// Which step.
    pub step: u32,
    /// Its time.
    pub own: Tenths,
    /// Whether it gives way to others: what is sent does, a fault does not.
    pub yields: bool,
    /// Where the words stand.
    pub y: Tenths,
}

/// Gives the steps their lines, in the order of the script and off the words of pauses. What has no line near its time goes:
/// the last that is sent there, else the step itself.
pub fn lines(steps: impl Iterator<Item = Line>, clock: &Clock, fold: Tenths) -> Vec<Line> {
    let mut lines: Vec<Line> = Vec::new();
    let mut steps = steps.peekable();
    let mut top = clock.top();
    for segment in clock.segments() {
        if segment.kind == SegmentKind::Span {
            continue;
        }
        let height = segment.bottom.saturating_sub(segment.top);
        let words = segment.top.saturating_add(height.min(fold) / 2);
        let before = core::iter::from_fn(|| steps.next_if(|step| step.own <= segment.top));
        stretch(&mut lines, before, (top, words.saturating_sub(CLOSEST)));
        top = words.saturating_add(CLOSEST);
    }
    stretch(&mut lines, steps, (top, Tenths::MAX));
    lines
}

/// The lines between two pauses.
fn stretch(all: &mut Vec<Line>, steps: impl Iterator<Item = Line>, room: (Tenths, Tenths)) {
    let mut lines: Vec<Line> = Vec::new();
    for step in steps {
        lines.push(step);
        while !settle(&mut lines, room) {
            let near = |line: &Line| line.yields && step.own.saturating_sub(line.own) <= FAR;
            let goes = lines.iter().rposition(near);
            lines.remove(goes.unwrap_or(lines.len().saturating_sub(1)));
        }
    }
    all.append(&mut lines);
}

/// Moves the last lines apart: down, and up again from the next pause. They stay as they are when one gets too far away.
fn settle(lines: &mut [Line], (top, bottom): (Tenths, Tenths)) -> bool {
    let (before, moving) = lines.split_at_mut(lines.len().saturating_sub(MOVING));
    let top = before
        .last()
        .map_or(top, |line| line.y.saturating_add(CLOSEST));
    let mut least = top;
    let mut places: Vec<Tenths> = Vec::with_capacity(moving.len());
    for line in moving.iter() {
        let y = line.own.max(least);
        least = y.saturating_add(CLOSEST);
        places.push(y);
    }
    let mut most = bottom;
    for y in places.iter_mut().rev() {
        *y = most.min(*y);
        most = y.saturating_sub(CLOSEST);
    }
    let near = |(line, y): (&Line, &Tenths)| line.own.abs_diff(*y) <= FAR.unsigned_abs();
    let fits = places.first().is_none_or(|y| top <= *y) && moving.iter().zip(&places).all(near);
    if fits {
        for (line, y) in moving.iter_mut().zip(places) {
            line.y = y;
        }
    }
    fits
}

/// Gives each step without words a part of the line at its time, right of the words there, or a line of its own.
pub fn share(targets: &mut [TargetArea], words: &[&Shape], ruler: Tenths) {
    let steps = targets
        .iter_mut()
        .filter(|t| matches!(t.target, Target::Step(_)));
    let (mut with, without): (Vec<_>, Vec<_>) = steps.partition(|t| t.area.top < t.area.bottom);
    let mut sharing: Vec<(usize, &mut TargetArea)> = Vec::new();
    for target in without {
        let y = target.area.top;
        let place = words.partition_point(|line| line.extent.1 < y);
        let place = place.min(words.len().saturating_sub(1));
        match words.get(place) {
            Some(line) if line.extent.0.abs_diff(y) <= FAR.unsigned_abs() => {
                sharing.push((place, target));
            }
            _ => target.area.bottom = y.saturating_add(LEAST),
        }
    }
    for together in sharing.chunk_by_mut(|a, b| a.0 == b.0) {
        let place = together.first().map_or(0, |(place, _)| *place);
        let Some((line, own)) = words.get(place).zip(with.get_mut(place)) else {
            continue;
        };
        // Where the words leave too little, their end is shared too.
        let left = line.form.bounds().right.saturating_add(px(2));
        let left = left.min(ruler.saturating_sub(LEAST));
        own.area.right = left;
        let count = Tenths::try_from(together.len()).unwrap_or(Tenths::MAX);
        let part = |nth: Tenths| left + ruler.saturating_sub(left).saturating_mul(nth) / count;
        for (nth, (_, target)) in (0..).zip(together) {
            target.area = edges(part(nth), own.area.top, part(nth + 1), own.area.bottom);
        }
    }
}
