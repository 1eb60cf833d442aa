//! Draws the strips: their segments, the lags inside them, and the words that fit.

use std::ops::Range;

use highwater_core::kafka::ids::Millis;

use super::{ChartWriter, TextKind, length, rectangles_path};
use crate::charts::legend::{LegendEntry, Sample};
use crate::charts::strips::{Fact, Fill, Segment, Strip, Tone};
use crate::steps::labels::duration;
use crate::svg::{Tenths, px};

pub(super) const MIN_STRIP_HEIGHT: i32 = 16;
pub(super) const STRIP_GAP: i32 = 1;
/// A narrower segment is left out or, if it must be seen, widened.
const MIN_SEGMENT_WIDTH: i32 = 3;
const MIN_LAG_HEIGHT: i32 = 2;
/// The distance between a segment's edges and its words.
const WORD_INDENT: i32 = 3;
const WORD_LINE_HEIGHT: i32 = 14;
/// Measures a word before its colour is known.
const WORD: TextKind<'_> = TextKind::Word("");

/// Adjacent segments that are drawn as one, because those between them are too narrow.
struct Placed<'a> {
    segment: &'a Segment,
    x: Range<i32>,
    to: Millis,
    lag: Option<&'a (u64, String)>,
}

impl Placed<'_> {
    fn fill(&self) -> Fill {
        self.segment.state.fill()
    }

    /// Whether both show the same failure of a broker that delays nobody, and so look like one.
    fn continues_into(&self, next: &Placed<'_>) -> bool {
        let failure = self.segment.state.failure();
        [self.fill(), next.fill()] == [Fill::Absent; 2]
            && failure.is_some()
            && failure == next.segment.state.failure()
    }
}

impl<'a> ChartWriter<'a> {
    /// Draws all strips with their lags in `y`. Returns the legend of the words that did not fit.
    pub(super) fn draw_lag_plot(&mut self, y: Range<i32>) -> Vec<LegendEntry> {
        let brokers = (self.run.strips.len() as i32 - 1).max(1);
        let share = length(&y) / (brokers + 1);
        let gap = (share / 12).clamp(STRIP_GAP, 5);
        let hw_height = (share / 2).clamp(MIN_STRIP_HEIGHT, 24);

        let first = y.start + hw_height + gap;
        let top_of = |place: i32| first + (y.end - first + gap - STRIP_GAP) * place / brokers;
        let mut legend = self.draw_strip(0, y.start..y.start + hw_height, false);
        for (place, index) in (0..).zip(1..self.run.strips.len()) {
            legend.extend(self.draw_strip(index, top_of(place)..top_of(place + 1) - gap, true));
        }
        legend
    }

    /// Draws one strip in `y`. Returns the legend of its words that did not fit.
    pub(super) fn draw_strip(
        &mut self,
        index: usize,
        y: Range<i32>,
        has_lags: bool,
    ) -> Vec<LegendEntry> {
        let strip = &self.run.strips[index];
        let name = self.name_of(strip);
        let middle = (y.start + y.end) / 2 + 4;
        self.write_text(
            TextKind::Name(&strip.class),
            self.axis.start - 4,
            middle,
            name,
        );

        let placed = self.place_segments(strip);
        self.paint_segments(&placed, &y);
        if has_lags {
            self.draw_lags(strip, &placed, &y);
        }

        // A fact that spans several segments is named once.
        let mut named: Vec<&str> = Vec::new();
        let mut ever_named: Vec<&str> = Vec::new();
        let mut last_lag = None;
        for (place, own) in placed.iter().enumerate() {
            let facts = &own.segment.facts;
            named.retain(|name| facts.iter().any(|fact| fact.name == *name));
            let new: Vec<&Fact> = facts
                .iter()
                .filter(|it| !named.contains(&&*it.name))
                .collect();

            let continued = placed[place..].chunk_by(|a, b| a.continues_into(b)).next();
            let reach = continued
                .and_then(<[_]>::last)
                .map_or(own.x.end, |last| last.x.end);
            let words = self.draw_words(own, &new, reach, &y);
            if words.is_empty() && strip.broker.is_none() && own.fill() == Fill::Blocked {
                self.draw_stuck(own, &y);
            }
            named.extend(words.iter().map(|fact| &*fact.name));
            ever_named.extend(words.iter().map(|fact| &*fact.name));

            let lag = own
                .lag
                .filter(|_| has_lags)
                .map(|(_, label)| (label, own.fill()));
            if lag != last_lag {
                last_lag = lag.filter(|(label, _)| self.draw_lag_label(strip, own, label, &y));
            }
        }
        self.draw_upcoming(index, &y);

        // A segment's first unnamed fact is the one that it had no room for.
        let mut legend = Vec::new();
        for own in &placed {
            // The role of a broker that delays nobody is not worth an entry for a sliver.
            let is_sliver = own.fill() == Fill::Absent && length(&own.x) < 3 * MIN_SEGMENT_WIDTH;
            let wanted = if is_sliver {
                usize::from(own.segment.state.failure().is_some())
            } else {
                usize::MAX
            };
            let facts = own.segment.facts.iter().take(wanted);
            let unnamed =
                facts.filter(|it| it.tone != Tone::Usual && !ever_named.contains(&&*it.name));
            let listed = unnamed
                .enumerate()
                .filter(|(place, it)| *place == 0 || it.tone == Tone::Loss);
            for (_, fact) in listed.collect::<Vec<_>>() {
                // Several states share a colour, so the time says which segment is meant.
                let since = duration(own.segment.from);
                let sample = Sample::Segment(own.fill().class());
                let entry = sample.named(&format!("{name} ({since}): {}", fact.name));
                legend.push((fact.tone, entry));
                ever_named.push(&fact.name);
            }
        }
        legend.sort_by_key(|(tone, _)| *tone != Tone::Loss);
        legend.into_iter().map(|(_, entry)| entry).collect()
    }

    /// Places a strip's segments side by side, so that each is wide enough to be seen.
    fn place_segments(&self, strip: &'a Strip) -> Vec<Placed<'a>> {
        let (from, to) = self.charts.range;
        let mut placed: Vec<Placed<'a>> = Vec::new();
        let mut reached = self.axis.start;
        let mut previous = None;
        for segment in &strip.segments {
            let must_show = segment.must_show_after(previous.replace(segment));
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
                last.lag = last.lag.max(segment.lag.as_ref());
            } else if end - reached >= MIN_SEGMENT_WIDTH {
                placed.push(Placed {
                    segment,
                    x: reached..end,
                    to: segment.to,
                    lag: segment.lag.as_ref(),
                });
            } else {
                continue;
            }
            reached = reached.max(end);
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

    fn draw_lags(&mut self, strip: &Strip, placed: &[Placed<'_>], y: &Range<i32>) {
        let height = f64::from(px(length(y) - 1));
        let top_of = |lag: u64| {
            let own =
                (lag.min(self.axes.lag) as f64 / self.axes.lag as f64 * height).round() as Tenths;
            px(y.end)
                - if lag == 0 {
                    0
                } else {
                    own.max(px(MIN_LAG_HEIGHT))
                }
        };

        let fills = [Fill::InSync, Fill::Absent, Fill::Blocked];
        let paths = fills.map(|fill| {
            let own = placed.iter().filter(|it| it.fill() == fill);
            let areas = own.filter_map(|Placed { segment, to, .. }| {
                let values = strip.lag_in(segment)?.changes().iter().copied();
                let earlier = values.filter(|(at, _)| at < to);
                Some(
                    self.outline(earlier, (segment.from, *to), top_of)
                        .area(px(y.end)),
                )
            });
            areas.collect::<String>()
        });
        for (fill, path) in fills.into_iter().zip(paths) {
            let class = if fill == Fill::InSync {
                &strip.class
            } else {
                fill.class()
            };
            self.write_path("chart-lag", class, &path);
        }
    }

    /// Writes as many of `facts` as fit, one on each line, and returns them. The word of a failure may
    /// go on to `reach`.
    fn draw_words(
        &mut self,
        placed: &Placed<'_>,
        facts: &[&'a Fact],
        reach: i32,
        y: &Range<i32>,
    ) -> Vec<&'a Fact> {
        let x = placed.x.start + WORD_INDENT;
        let room = |fact: &Fact| {
            let is_first = placed.segment.facts.first() == Some(fact);
            (if is_first { reach } else { placed.x.end }) - WORD_INDENT - x
        };
        let fits = |fact: &Fact| WORD.fit(&fact.wordings, room(fact)).is_some();
        let is_free =
            |line: &i32| self.is_free(&(x - WORD_INDENT..x + 1), &WORD.rows(baseline(y, *line)));
        let mut lines: Vec<i32> = (0..line_count(y)).filter(is_free).collect();

        // A role alone would hide the fault before it, but nothing may hide a loss.
        let (losses, others): (Vec<&Fact>, _) = facts.iter().partition(|it| it.tone == Tone::Loss);
        let mut others = others.into_iter().take_while(|it| fits(it));
        let loss = losses.into_iter().find(|it| fits(it));
        let loss =
            loss.and_then(|fact| Some((lines.remove(lines.len().min(2).checked_sub(1)?), fact)));
        let words: Vec<(i32, &Fact)> = lines.into_iter().zip(&mut others).chain(loss).collect();

        let mut drawn = Vec::new();
        for (index, &(line, fact)) in words.iter().enumerate() {
            let mut wordings = fact.wordings.clone();
            drawn.push(fact);

            // The last line also takes the next fact, if both fit.
            if index + 1 == words.len()
                && let Some(other) = others.next()
            {
                let (a, b) = if fact.tone == Tone::Loss {
                    (other, fact)
                } else {
                    (fact, other)
                };
                let both = [a.name.as_str(), a.in_short()].map(|a| format!("{a} · {}", b.name));
                if WORD.fit(&both, room(other).min(room(fact))).is_some() {
                    wordings = both.into();
                    drawn.push(other);
                }
            }

            let kind = self.paint_word(placed, fact, line, y);
            if let Some(fitted) = kind.fit(&wordings, room(fact)) {
                self.write_fitted(kind, x, baseline(y, line), fitted);
            }
        }
        drawn
    }

    /// Says that the HW stands still, where the reason is left to the legend.
    fn draw_stuck(&mut self, placed: &Placed<'_>, y: &Range<i32>) {
        let kind = TextKind::Word(Fill::Blocked.class());
        let room = length(&placed.x) - 2 * WORD_INDENT;
        if let Some(fitted) = kind.fit(&self.charts.words.stuck, room) {
            self.write_fitted(kind, placed.x.start + WORD_INDENT, baseline(y, 0), fitted);
        }
    }

    /// Returns the colour of a word. A loss on a leader's bar turns that bar red instead.
    fn paint_word(
        &mut self,
        placed: &Placed<'_>,
        fact: &Fact,
        line: i32,
        y: &Range<i32>,
    ) -> TextKind<'static> {
        let fill = placed.fill();
        let is_on_bar = line == 0 && matches!(fill, Fill::Leader | Fill::TroubledLeader);
        if is_on_bar && fact.tone == Tone::Loss {
            let bar = segment_path(&placed.x, y.start..y.start + bar_height(y));
            self.write_path("chart-segment", "chart-loss", &bar);
        }
        TextKind::Word(match (is_on_bar, fact.tone, fill) {
            (true, ..) => "chart-on-bar",
            (_, Tone::Loss, _) => "chart-loss",
            (.., Fill::TroubledLeader) => Fill::Blocked.class(),
            _ => fill.class(),
        })
    }

    /// Writes the number of a lag at the foot of its segment, if it fits beside the other words.
    fn draw_lag_label(
        &mut self,
        strip: &Strip,
        placed: &Placed<'_>,
        label: &String,
        y: &Range<i32>,
    ) -> bool {
        let fill = placed.fill();
        let kind = TextKind::Word(if fill == Fill::InSync {
            &strip.class
        } else {
            fill.class()
        });
        let room = placed.x.start + WORD_INDENT..placed.x.end - WORD_INDENT;
        let Some(fitted) = kind.fit(std::slice::from_ref(label), length(&room)) else {
            return false;
        };

        let last_line = baseline(y, line_count(y) - 1);
        let foot = if line_count(y) == 1 {
            last_line
        } else {
            last_line.max(y.end - 6)
        };
        // An in-sync follower's lag is steady, and any other is highest at the segment's end.
        let start = (fill == Fill::InSync).then_some(room.start);
        let mut places = start.into_iter().chain([room.end - fitted.width]);
        let place =
            places.find(|x| self.is_free(&(x - WORD_INDENT..x + fitted.width), &kind.rows(foot)));
        if let Some(x) = place {
            self.write_fitted(kind, x, foot, fitted);
        }
        place.is_some()
    }
}

/// Returns SVG path data for a rectangle that leaves a gap before the next segment.
fn segment_path(x: &Range<i32>, y: Range<i32>) -> String {
    let extent = x.start..x.end - 1;
    rectangles_path(&[extent], y.start, length(&y))
}

fn line_count(y: &Range<i32>) -> i32 {
    (length(y) / WORD_LINE_HEIGHT).max(1)
}

/// The height of a leader's bar, which holds the first line of words.
fn bar_height(y: &Range<i32>) -> i32 {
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
