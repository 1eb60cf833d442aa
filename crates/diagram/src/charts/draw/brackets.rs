//! Draws each timeout that ended a wait as a bracket in an empty part of the plot.
//!
//! ```text
//! ├─── replica.lag.time.max.ms = 30 s ───┼╌╌ next check ╌╌┤
//! ```

use std::fmt::Write;
use std::ops::Range;

use super::plot::Plot;
use super::text::Style;
use super::{ChartWriter, INDENT, length};
use crate::charts::drawing::gaps;
use crate::charts::{Bracket, Harm};

const STYLE: Style = Style::WORD;
/// A narrower bracket would not read as one.
const MIN_WIDTH: i32 = 12;
/// Half the height of the ticks at a bracket's ends, and the height of its line above the baseline.
const TICK: i32 = 4;

impl ChartWriter<'_> {
    /// Draws `bracket` as high as there is room for it and its label, or not at all.
    pub(super) fn draw_bracket(&mut self, bracket: &Bracket, plot: &Plot) {
        let whole = self.extent(bracket.times());
        let timeout = whole.start..self.x(bracket.countdown.deadline());
        let check = timeout.end..whole.end;
        if length(&timeout) < MIN_WIDTH {
            return;
        }

        // A label that is too long for its bracket stands beside it. A grey area can fill the whole
        // plot, so it counts as empty if nothing else is.
        let width = STYLE.width(&bracket.label);
        let beside = [whole.start - 2 * INDENT - width, whole.end + 2 * INDENT];
        let places = centred(width, &timeout).into_iter().chain(beside);
        let mut choices = [Harm::None, Harm::InIsr]
            .into_iter()
            .flat_map(|least| places.clone().map(move |left| (left, least)));

        // The shapes that begin or end with the bracket do not count.
        let inside = whole.start + INDENT..whole.end - INDENT;
        let Some((left, y)) = choices.find_map(|(left, least)| {
            let clear = |x| self.clear_baselines(plot, &x, &|area| area.harm >= least);
            let of_label = clear(left - INDENT..left + width + INDENT);
            let mut both = clear(inside.clone())
                .into_iter()
                .filter(|y| of_label.contains(y));
            Some((left, both.find(|y| self.is_free(&whole, &STYLE.rows(*y)))?))
        }) else {
            return;
        };

        self.write(STYLE, left, y, &bracket.label);
        self.draw_span("chart-bracket", &timeout, y);
        let mut ends = vec![timeout.start, timeout.end];
        if length(&check) > INDENT {
            let words = &self.charts.words.next_check;
            if let Some(left) = centred(STYLE.width(words), &check) {
                self.write(STYLE, left, y, words);
            }
            self.draw_span("chart-bracket chart-dashed", &check, y);
            ends.push(check.end);
        }

        let tick = |x: &i32| format!("M{x} {}v{}", y - 2 * TICK, 2 * TICK);
        self.write_path("chart-bracket", &ends.iter().map(tick).collect::<String>());
        self.marks.push((whole, STYLE.rows(y)));
    }

    /// Draws a horizontal line that breaks at the texts on the baseline `y`.
    fn draw_span(&mut self, class: &str, x: &Range<i32>, y: i32) {
        let texts = self.drawing.texts.iter();
        let labels = texts.filter(|text| text.y == STYLE.rows(y));
        let mut path = String::new();
        for piece in gaps(x.clone(), labels.map(|text| text.x.clone()), INDENT) {
            let _ = write!(path, "M{} {}H{}", piece.start, y - TICK, piece.end);
        }
        self.write_path(class, &path);
    }
}

/// The left edge of a text of `width` in the middle of `x`, if some of the line remains beside it.
fn centred(width: i32, x: &Range<i32>) -> Option<i32> {
    (width + 4 * INDENT <= length(x)).then(|| (x.start + x.end - width) / 2)
}
