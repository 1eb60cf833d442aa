//! Draws the ribbons: their segments, and the words that fit them.

use std::ops::Range;

use highwater_core::kafka::ids::Millis;

use super::layout::{RIBBON_GAP, SPACE};
use super::text::Style;
use super::{ChartWriter, INDENT, baseline, length, rectangle};
use crate::charts::drawing::TrackArea;
use crate::charts::incidents::LOSS_CLASS;
use crate::charts::ribbons::{Fact, Fill, Ribbon, Segment};
use crate::charts::{BROKER_COLOUR_COUNT, Tracks};

/// A narrower segment is left out or, if it must be seen, widened.
const MIN_SEGMENT_WIDTH: i32 = 3;
/// The distance between a state's words and those in red after them.
const LOSS_GAP: i32 = 8;
/// How many segments on each side of a loss may hold its words. A restart passes through several.
const MAX_SEGMENTS_TO_LOSS: usize = 3;
const BROKER_CLASSES: [&str; BROKER_COLOUR_COUNT] = [
    "chart-broker-1",
    "chart-broker-2",
    "chart-broker-3",
    "chart-broker-4",
    "chart-broker-5",
    "chart-broker-6",
];

/// Adjacent segments that are drawn as one, because they say the same or those between them are too
/// narrow.
struct Placed<'a> {
    segment: &'a Segment,
    fill: Fill,
    x: Range<i32>,
    /// The wordings that hold for all of it, the longest first.
    phrases: Vec<String>,
}

impl Placed<'_> {
    fn is_dark(&self) -> bool {
        self.fill == Fill::Leader
    }

    fn room(&self) -> Range<i32> {
        self.x.start + INDENT..self.x.end - INDENT
    }

    fn style(&self) -> Style {
        if self.is_dark() {
            Style::NAME.coloured("chart-on-leader")
        } else {
            self.style_on_paper()
        }
    }

    fn style_on_paper(&self) -> Style {
        if self.segment.is_usual() && !self.is_dark() {
            Style::WORD.coloured("chart-readable")
        } else {
            Style::NAME
        }
    }

    fn loss_style(&self) -> Style {
        Style::NAME.coloured(if self.is_dark() {
            "chart-loss-on-leader"
        } else {
            LOSS_CLASS
        })
    }

    fn fitting_phrase(&self) -> Option<&String> {
        let fits = |phrase: &&String| self.style().width(phrase) <= length(&self.room());
        self.phrases.iter().find(fits)
    }
}

/// The ways to word a segment, from all its facts in full down to the first in short.
fn phrases(facts: &[Fact]) -> Vec<String> {
    let mut phrases = Vec::new();
    for count in (2..=facts.len()).rev() {
        let full: Vec<&str> = facts[..count].iter().map(Fact::in_full).collect();
        phrases.push(full.join(" · "));
    }
    phrases.extend(facts.iter().take(1).flat_map(|it| it.wordings.clone()));
    phrases
}

/// Merges neighbouring segments that would show the same label. If their colours differ, they stay
/// separate and only the first is labelled.
fn join_repeats(placed: &mut Vec<Placed<'_>>) {
    placed.dedup_by(|next, kept| {
        let repeats = |words: &String| match next.fitting_phrase() {
            Some(own) => own == words,
            None => next.fill == kept.fill && next.phrases.contains(words),
        };
        if !kept.fitting_phrase().is_some_and(repeats) {
            return false;
        }
        if next.fill != kept.fill {
            next.phrases.clear();
            return false;
        }
        kept.x.end = next.x.end;
        kept.phrases.retain(|it| next.phrases.contains(it));
        true
    });
}

pub(super) fn colour_of(ribbon_colour: Option<usize>) -> &'static str {
    ribbon_colour.map_or("chart-readable", |index| BROKER_CLASSES[index])
}

impl<'a> ChartWriter<'a> {
    pub(super) fn draw_brokers(&mut self, run: &'a Tracks, area: &TrackArea) {
        let height = self.layout.ribbon_height(area.side, self.layout.sizes);
        let has_buttons = self.layout.has_buttons(area.side);
        for (index, ribbon) in (0..).zip(&run.brokers) {
            let top = area.y.start + index * (height + RIBBON_GAP);
            if !has_buttons {
                self.draw_name(ribbon, top..top + height);
            }
            self.draw_ribbon(run, ribbon, top..top + height);
        }
        if !has_buttons || self.layout.is_comparison() {
            self.draw_heading(area);
        }
    }

    pub(super) fn draw_name(&mut self, ribbon: &Ribbon, y: Range<i32>) {
        let names = self.layout.names_left..self.layout.axis.start - SPACE;
        let style = Style::NAME.coloured(colour_of(ribbon.colour));
        let name = [self.layout.name_of(ribbon), &ribbon.short_name];
        self.write_right_aligned(style, &names, baseline(&y), &name);
    }

    pub(super) fn draw_ribbon(&mut self, run: &Tracks, ribbon: &'a Ribbon, y: Range<i32>) {
        let placed = self.place_segments(ribbon);
        for (fill, class) in [
            (Fill::Leader, "chart-leader"),
            (Fill::InSync, "chart-in-sync"),
            (Fill::Blocked, "chart-blocked"),
            (Fill::Apart, "chart-apart"),
        ] {
            let own = placed.iter().filter(|it| it.fill == fill);
            let path: String = own
                .map(|it| rectangle(&(it.x.start..it.x.end - 1), &y))
                .collect();
            self.write_path(class, &path);
        }

        for (at, loss) in &ribbon.losses {
            self.draw_loss(&placed, *at, loss, baseline(&y));
        }
        self.draw_states(&placed, baseline(&y));
        self.draw_upcoming(run, ribbon, &y);
    }

    /// Places a ribbon's segments side by side, so that each is wide enough to be seen.
    fn place_segments(&self, ribbon: &'a Ribbon) -> Vec<Placed<'a>> {
        let mut placed: Vec<Placed<'a>> = Vec::new();
        let mut reached = self.layout.axis.start;
        let mut is_due = false;
        for (index, segment) in ribbon.segments.iter().enumerate() {
            // A failure that goes on is seen in its later segments.
            let failure = segment.state.failure();
            let next = ribbon.segments.get(index + 1);
            let goes_on = failure.is_some() && next.is_some_and(|it| it.state.failure() == failure);
            is_due |= segment.must_show_after(ribbon.segments[..index].last());
            let must_show = is_due && !goes_on;
            is_due &= goes_on;
            if !self.shows((segment.from, segment.to)) {
                continue;
            }

            let mut end = self.x(segment.to);
            // A run that has only just begun has its ribbons too.
            if must_show || (placed.is_empty() && next.is_none()) {
                end = end.max(reached + MIN_SEGMENT_WIDTH);
            }
            let fill = segment.state.fill();
            let says_the_same = |last: &&mut Placed<'_>| last.segment.facts == segment.facts;
            if let Some(last) = placed.last_mut().filter(says_the_same) {
                last.x.end = end.max(reached);
                // A fault that blocks the HW has one colour, although it blocks only from the next send.
                last.fill = last.fill.max(fill);
            } else if end - reached >= MIN_SEGMENT_WIDTH {
                placed.push(Placed {
                    segment,
                    fill,
                    x: reached..end,
                    phrases: phrases(&segment.facts),
                });
            } else {
                continue;
            }
            reached = reached.max(end);
            is_due = false;
        }
        join_repeats(&mut placed);
        placed
    }

    /// Words each segment. If all that share a main fact are too narrow, they share its word.
    fn draw_states(&mut self, placed: &[Placed<'_>], y: i32) {
        let shares_main = |a: &Placed<'_>, b: &Placed<'_>| {
            a.segment.facts.first() == b.segment.facts.first() && a.is_dark() == b.is_dark()
        };
        let mut is_worded = true;
        for group in placed.chunk_by(shares_main) {
            is_worded = false;
            for own in group {
                is_worded |= self.write_from_start(own.style(), own.room(), y, &own.phrases);
            }

            if !is_worded && let Some(main) = group[0].segment.facts.first() {
                let room = group[0].room().start..group[group.len() - 1].room().end;
                is_worded = self.write_from_start(group[0].style(), room, y, &main.wordings);
            }
        }

        if !is_worded && let Some(last) = placed.last() {
            let rest = self.room_after(placed);
            self.write_from_start(last.style_on_paper(), rest, y, &last.phrases);
        }
    }

    /// The empty part after the present, in which live play names what has only just begun.
    fn room_after(&self, placed: &[Placed<'_>]) -> Range<i32> {
        placed.last().map_or(0, |it| it.x.end) + INDENT..self.layout.axis.end
    }

    fn write_from_start(&mut self, style: Style, x: Range<i32>, y: i32, words: &[String]) -> bool {
        let rooms = self.free_parts(style, &x, y);
        let first = rooms.first().filter(|room| room.start == x.start);
        first.is_some_and(|room| self.write_within(style, room, y, words))
    }

    /// Writes a loss in red where it happens, or else in the nearest segment that has room. It leaves
    /// the longest possible room for that segment's state.
    fn draw_loss(&mut self, placed: &[Placed<'_>], at: Millis, loss: &Fact, y: i32) {
        let Some(x) = self.shown_x(at) else { return };
        let (earlier, later) =
            placed.split_at(placed.partition_point(|it| it.x.end <= x + MIN_SEGMENT_WIDTH));

        let has_fitted = later.iter().take(MAX_SEGMENTS_TO_LOSS).any(|own| {
            let room = own.room();
            let phrases = own.phrases.iter();
            let indents = phrases.map(|it| own.style().width(it) + LOSS_GAP);
            indents.chain([0]).any(|indent| {
                let left = (room.start + indent).max(x + INDENT);
                self.write_within(own.loss_style(), &(left..room.end), y, &loss.wordings)
            })
        });
        let rest = self.room_after(placed);
        let is_at_end = later.len() <= MAX_SEGMENTS_TO_LOSS;
        let on_paper = Style::NAME.coloured(LOSS_CLASS);
        if has_fitted || (is_at_end && self.write_within(on_paper, &rest, y, &loss.wordings)) {
            return;
        }

        let wordings: Vec<&str> = loss.wordings.iter().map(String::as_str).collect();
        let before = earlier.iter().chain(later.first()).rev();
        before.take(MAX_SEGMENTS_TO_LOSS).any(|own| {
            let room = own.room().start..own.room().end.min(x - INDENT);
            self.write_right_aligned(own.loss_style(), &room, y, &wordings)
        });
    }
}
