//! Writes the words and numbers of a strip that fit, clear of each other and of its curves.

use std::ops::Range;
use std::slice;

use highwater_core::kafka::ids::Millis;

use super::strips::{Placed, StripArea, bar_height, baseline, line_count, segment_path};
use super::{ChartWriter, TextKind, length};
use crate::charts::strips::{Fact, Fill, LagLabel, LagPlace, State, Times, Tone};

/// The distance between a segment's edges and its words.
const INDENT: i32 = 3;
/// The least distance between two texts on a line.
const GAP: i32 = 2 * INDENT;
/// The distance from the foot of a lane to the lowest baseline of a number.
const FOOT: i32 = 6;
/// Measures a word before its colour is known.
const WORD: TextKind<'_> = TextKind::Word("");

/// A fact, and the adjacent segments that have it.
struct Mention<'a> {
    fact: &'a Fact,
    segments: &'a [Placed<'a>],
}

impl Mention<'_> {
    fn x(&self) -> Range<i32> {
        self.segments[0].x.start..self.segments[self.segments.len() - 1].x.end
    }

    /// The x up to which one of the fact's wordings is true.
    fn reach(&self, wording: &String) -> i32 {
        let has_wording = |it: &&Placed<'_>| {
            let mut facts = it.segment.facts.iter();
            facts.any(|fact| fact.wordings.contains(wording))
        };
        let last = self.segments.iter().take_while(has_wording).last();
        last.map_or(0, |it| it.x.end)
    }
}

/// Lists each fact once, where it begins. Words change colour at the end of a leader's bar, so a
/// fact begins again there.
fn mentions<'a>(placed: &'a [Placed<'a>]) -> Vec<Mention<'a>> {
    let mut mentions = Vec::new();
    for (index, own) in placed.iter().enumerate() {
        for fact in &own.segment.facts {
            let shares = |other: &Placed<'_>| {
                other.fill().has_bar() == own.fill().has_bar()
                    && other.segment.facts.iter().any(|it| it.name == fact.name)
            };
            if !placed[..index].last().is_some_and(shares) {
                let count = placed[index..].iter().take_while(|it| shares(it)).count();
                let segments = &placed[index..index + count];
                mentions.push(Mention { fact, segments });
            }
        }
    }
    mentions
}

impl ChartWriter<'_> {
    /// Writes the most important texts first, because a low lane has no room for the others.
    pub(super) fn draw_strip_words(&mut self, area: &StripArea<'_>, labels: &[LagLabel]) {
        let mentions = mentions(&area.placed);
        let with_tone = |tone| mentions.iter().filter(move |it| it.fact.tone == tone);
        for loss in with_tone(Tone::Loss) {
            self.draw_fact(area, loss);
        }
        let mut unnamed = Vec::new();
        for fault in with_tone(Tone::Fault) {
            if !self.draw_fact(area, fault) {
                unnamed.push(fault.x());
            }
        }

        for label in labels {
            if let LagPlace::NotCopied { since, at } = label.place {
                self.draw_not_copied(area, &label.text, since, at);
            }
        }

        // A role alone would hide the fault that comes with it.
        for role in with_tone(Tone::Notable).chain(with_tone(Tone::Usual)) {
            let x = role.x();
            if !unnamed
                .iter()
                .any(|it| it.start <= x.start && x.end <= it.end)
            {
                self.draw_fact(area, role);
            }
        }

        for label in labels {
            if let LagPlace::Usual(periods) = &label.place {
                self.draw_usual_lag(area, &label.text, periods);
            }
        }
    }

    /// Writes a fact where it begins, or else after another that begins there. Returns
    /// whether it fitted.
    fn draw_fact(&mut self, area: &StripArea<'_>, mention: &Mention<'_>) -> bool {
        let Mention { fact, segments } = *mention;
        let mut lines: Vec<i32> = (0..line_count(&area.y)).collect();
        // The first line is left to the kind of election, and to what the HW does.
        let first = segments[0].segment;
        let is_isr_count = matches!(first.state, State::Hw(..)) && *fact != first.facts[0];
        let is_low = lines.len() == 1;
        if (fact.tone == Tone::Loss || is_isr_count) && !is_low {
            lines.remove(0);
        } else if !self.is_first_line_taken(area, mention) {
            lines.truncate(1);
        }
        // A lane of one line has no room for more than the plain wording.
        let wordings = fact.wordings.iter();
        let wordings = wordings.skip_while(|it| is_low && **it != fact.name);

        // In live play, a loss is named at once, in the empty part after the present.
        let now = self.charts.present().map(|now| self.x(now));
        let is_open_loss =
            fact.tone == Tone::Loss && !is_low && now.is_some_and(|x| x <= mention.x().end);
        let overhang = i32::from(is_open_loss) * (self.axis.end - mention.x().end).max(0);
        let x = mention.x().start + INDENT..mention.x().end + overhang - INDENT;

        let mut rooms: Vec<(i32, Range<i32>)> = lines
            .into_iter()
            .filter_map(|line| {
                let gaps = self.gaps(&x, baseline(&area.y, line));
                Some((line, gaps.into_iter().next()?))
            })
            .filter(|(line, room)| {
                room.start == x.start || self.has_text_at(x.start, baseline(&area.y, *line))
            })
            .collect();
        rooms.sort_by_cached_key(|(_, room)| room.start > x.start);

        for (line, room) in rooms {
            let y = baseline(&area.y, line);
            let separator = if room.start > x.start { "· " } else { "" };
            for wording in wordings.clone() {
                let width = room.end.min(mention.reach(wording) + overhang - INDENT) - room.start;
                let wording = [format!("{separator}{wording}")];
                let Some(fitted) = WORD.fit(&wording, width) else {
                    continue;
                };
                let own = room.start..room.start + fitted.width;
                if fact.tone < Tone::Fault && area.has_line_through(&own, y) {
                    continue;
                }

                let fill = segments[0].fill();
                let is_on_bar = line == 0 && fill.has_bar();
                if is_on_bar && fact.tone == Tone::Loss {
                    let bar = x.start - INDENT..segments[0].x.end.max(own.end + INDENT);
                    let top = area.y.start;
                    let path = segment_path(&bar, top..top + bar_height(&area.y));
                    self.write_path("chart-segment", "chart-loss", &path);
                }
                let class = match (is_on_bar, fact.tone, fill) {
                    (true, ..) => "chart-on-bar",
                    (_, Tone::Loss, _) => "chart-loss",
                    (.., Fill::TroubledLeader) => Fill::Blocked.class(),
                    _ => fill.class(),
                };
                self.write_fitted(TextKind::Word(class), own.start, y, fitted);
                return true;
            }
        }
        false
    }

    /// Whether another state has the first line where this one begins. Only then may it go below.
    fn is_first_line_taken(&self, area: &StripArea<'_>, mention: &Mention<'_>) -> bool {
        let x = mention.x().start + INDENT;
        !self.is_free(&(x..x + 1), &WORD.rows(baseline(&area.y, 0)))
    }

    /// The baselines that a number can have in a lane, from its foot upwards. The lab keeps the
    /// first line for states, because pointing gives every number there.
    fn baselines(&self, y: &Range<i32>) -> impl Iterator<Item = i32> + use<> {
        let first = baseline(y, 0);
        let lowest = match line_count(y) {
            1 => first,
            lines => baseline(y, lines - 1).max(y.end - FOOT),
        };
        let highest = first + i32::from(self.charts.is_in_lab) * length(&WORD.rows(first));
        (highest..=lowest).rev()
    }

    /// Writes the number of a backlog before its end `at`, if at least half of it is over its fault.
    fn draw_not_copied(&mut self, area: &StripArea<'_>, label: &String, since: Millis, at: Millis) {
        let end = self.x(at);
        let bars = area.placed.iter().filter(|it| it.fill().has_bar());
        let last_bar = bars.map(|it| it.x.end).rfind(|x| *x < end);
        let start = (2 * self.x(since) - end).max(last_bar.unwrap_or(self.axis.start));
        let Some(fitted) = WORD.fit(slice::from_ref(label), end - start - GAP) else {
            return;
        };

        // The lowest place that no curve touches is best, but the first line is for words. The edge
        // of the area is faint, and matters least.
        let x = end - INDENT - fitted.width..end - INDENT;
        let free = self.baselines(&area.y).filter(|&y| {
            let is_crossed = self.charts.is_in_lab && area.has_line_through(&x, y);
            !is_crossed && self.gaps(&x, y).first() == Some(&x)
        });
        let best = free.min_by_key(|&y| {
            let is_in_first_line = WORD.rows(y).start < WORD.rows(baseline(&area.y, 0)).end;
            // Of the places that take room from the words, the first line itself takes least.
            let depth = if is_in_first_line { y } else { i32::MIN };
            (
                area.has_line_near(&x, y),
                depth,
                area.has_edge_through(&x, y),
            )
        });
        if let Some(y) = best {
            self.write_fitted(TextKind::Word("chart-in-shape"), x.start, y, fitted);
        }
    }

    /// Writes the number of the usual lag above the line, in the first of `periods` that has room.
    fn draw_usual_lag(&mut self, area: &StripArea<'_>, label: &String, periods: &[Times]) {
        let rooms = periods.iter().filter_map(|&(from, to)| {
            let room = self.x(from) + INDENT..self.x(to) - INDENT;
            WORD.fit(slice::from_ref(label), length(&room))
                .map(|_| room)
        });
        let mut places =
            rooms.flat_map(|room| self.baselines(&area.y).map(move |y| (room.clone(), y)));
        let place = places.find_map(|(room, y)| {
            self.gaps(&room, y).into_iter().find_map(|gap| {
                let fitted = WORD.fit(slice::from_ref(label), length(&gap))?;
                let x = gap.start..gap.start + fitted.width;
                (!area.has_line_near(&x, y)).then_some((x.start, y, fitted))
            })
        });
        if let Some((x, y, fitted)) = place {
            self.write_fitted(TextKind::Word("chart-hw"), x, y, fitted);
        }
    }

    fn has_text_at(&self, x: i32, y: i32) -> bool {
        let mut texts = self.drawing.texts.iter();
        texts.any(|text| text.x.start == x && text.baseline() == y)
    }

    /// The parts of `x` in which a word on the baseline `y` keeps its distance from every text.
    fn gaps(&self, x: &Range<i32>, y: i32) -> Vec<Range<i32>> {
        let rows = WORD.rows(y);
        let texts = self.drawing.texts.iter();
        let mut taken: Vec<_> = texts
            .filter(|text| text.y.start < rows.end && rows.start < text.y.end)
            .map(|text| text.x.start - GAP..text.x.end + GAP)
            .collect();
        taken.sort_by_cached_key(|it| it.start);

        let mut gaps = Vec::new();
        let mut reached = x.start;
        for text in taken {
            gaps.push(reached..text.start.min(x.end));
            reached = reached.max(text.end);
        }
        gaps.push(reached..x.end);
        gaps.retain(|gap| !gap.is_empty());
        gaps
    }
}
