//! Checks the place, look and words of the strips that Charts draws against the simulator's states,
//! and the elections that they mark against its events.

pub(super) mod model;

use std::collections::BTreeMap;
use std::ops::Range;
use std::str::FromStr;

use highwater_core::kafka::event::{Election, EventKind};
use highwater_core::kafka::ids::Millis;
use highwater_diagram::charts::Charts;
use highwater_diagram::view::TimelineOptions;
use highwater_i18n::Text;

use super::ViewInputs;
use crate::Case;
use model::{Words, run_with_strips};

/// A segment's edge may be this many px off, because a brief failure is widened.
const TOLERANCE: i32 = 4;
/// A segment needs this many px.
const MIN_SEGMENT_WIDTH: usize = 3;
/// A pattern needs this many px.
const MIN_PATTERN_WIDTH: i32 = 7;

/// The CSS classes of the fills and the ELR's line, each with the states that have it.
const CLASSES: [(&str, &[&str]); 7] = [
    ("chart-leader", &["leader"]),
    ("chart-stale", &["thinks it still leads"]),
    ("chart-in-sync", &["in sync"]),
    ("chart-out-of-sync", &["out of sync", "starting"]),
    ("chart-down", &["down", "shut down", "crashed"]),
    ("chart-outage", &["below min ISR", "no working leader"]),
    ("chart-elr", &["in ELR"]),
];
/// The path data of each pattern, with the states that have it.
const PATTERNS: [(&str, &[&str]); 7] = [
    ("l5-8", &["crashed", "no working leader"]),
    ("0h4", &["shut down"]),
    ("0h5m", &["frozen"]),
    ("l5 8", &["cut off"]),
    ("4v8", &["stalled", "link held"]),
    ("l3 3l", &["shutting down"]),
    ("l3.5-3", &["slow"]),
];

/// A segment of a strip, as read from the SVG.
#[derive(Debug)]
struct Segment {
    strip: usize,
    x: Range<i32>,
    /// The tags that paint it.
    tags: String,
    words: Vec<String>,
}

impl Segment {
    fn shows(&self, states: &Words, legend: &[String]) -> bool {
        let is_right = |(sign, owners): &(&str, &[&str])| {
            self.tags.contains(sign) == owners.iter().any(|owner| states.contains(owner))
        };
        let has_room = self.words.is_empty() && self.x.end - self.x.start >= MIN_PATTERN_WIDTH;
        let needs_pattern = has_room || self.tags.contains("chart-pattern");
        let is_named = |state: &&str| self.words.iter().chain(legend).any(|word| word == state);

        CLASSES.iter().all(is_right)
            && (!needs_pattern || PATTERNS.iter().all(is_right))
            && self
                .words
                .iter()
                .all(|word| states.contains(&word.as_str()))
            && states.iter().all(is_named)
    }
}

/// Checks the strips and the elections. Returns the number of segments, or 0 if the run hit the
/// simulation limit.
///
/// # Errors
///
/// Fails at the first segment or election that differs from the run, or is missing.
pub fn check_strips(case: &Case) -> Result<u64, String> {
    let (run, strips) = run_with_strips(case);
    if run.cut_off {
        return Ok(0);
    }

    let views = ViewInputs::of(run);
    let charts = Charts::new(
        &[views.source()],
        &TimelineOptions::default(),
        &Text::english(),
    );
    let drawing = charts.svg(0, 4_000);
    let x = |at| drawing.x(charts.fraction(at));

    // The strips end at their time axis, and their legend at the first chart's title.
    let (head, _) = drawing.markup.split_once("chart-title").unwrap_or_default();
    let (markup, legend) = head.split_once("chart-axis").unwrap_or_default();
    let legend: Vec<String> = elements(legend).flat_map(|(_, text)| words(text)).collect();
    let segments = read_segments(markup);

    for (strip, changes) in strips.iter().enumerate() {
        let ends = changes
            .iter()
            .skip(1)
            .map(|(at, _)| *at)
            .chain([views.run.end]);
        let periods = changes.iter().zip(ends);
        let periods: Vec<_> = periods
            .map(|((from, states), to)| (x(*from)..x(to), states))
            .collect();
        let own: Vec<_> = segments.iter().filter(|it| it.strip == strip).collect();
        check_strip(&own, &without_brief_elr(periods), &legend)
            .map_err(|why| format!("a strip differs: in strip {strip}, {why}"))?;
    }
    check_markers(&views, markup, &x)?;
    check_losses(&views, head)?;
    Ok(segments.len() as u64)
}

/// Joins two equal periods if the only change between them is a stay in the ELR too brief to draw.
fn without_brief_elr(periods: Vec<(Range<i32>, &Words)>) -> Vec<(Range<i32>, &Words)> {
    let mut joined: Vec<(Range<i32>, &Words)> = Vec::new();
    for (x, states) in periods {
        if let [.., before, middle] = &mut joined[..]
            && before.1 == states
            && middle
                .1
                .iter()
                .filter(|word| **word != "in ELR")
                .eq(states.iter())
            && middle.0.len() < MIN_SEGMENT_WIDTH
        {
            before.0.end = x.end;
            joined.pop();
        } else {
            joined.push((x, states));
        }
    }
    joined
}

fn check_strip(
    segments: &[&Segment],
    periods: &[(Range<i32>, &Words)],
    legend: &[String],
) -> Result<(), String> {
    let is_drawn_as = |(x, states): &(Range<i32>, &Words), segment: &Segment| {
        x.start <= segment.x.start
            && segment.x.end <= x.end + TOLERANCE
            && segment.shows(states, legend)
    };

    for segment in segments {
        if !periods.iter().any(|period| is_drawn_as(period, segment)) {
            return Err(format!(
                "{:?} at {:?} is none of {periods:?}",
                segment.words, segment.x
            ));
        }
    }

    // A period has several segments if the broker is cut off from one node, then from another.
    for period @ (x, states) in periods.iter().filter(|(_, states)| !states.is_empty()) {
        let mut reached = x.start;
        for segment in segments.iter().filter(|it| is_drawn_as(period, it)) {
            if segment.x.start <= reached + 2 * TOLERANCE {
                reached = segment.x.end;
            }
        }
        if reached + 2 * TOLERANCE < x.end {
            return Err(format!("{states:?} at {x:?} is drawn only up to {reached}"));
        }
    }
    Ok(())
}

/// Checks that exactly the unclean and the ELR elections have their markers.
fn check_markers(
    views: &ViewInputs,
    markup: &str,
    x: &dyn Fn(Millis) -> i32,
) -> Result<(), String> {
    for (class, kinds) in [
        (
            "chart-marker chart-warning",
            &[Election::Unclean, Election::LastKnownLeader][..],
        ),
        ("chart-marker chart-readable", &[Election::FromElr]),
    ] {
        let elections = views.run.events.iter().filter(|event| {
            matches!(&event.kind, EventKind::PartitionChanged { election, .. } if kinds.contains(election))
        });
        let expected: Vec<i32> = elections.map(|event| x(event.at)).collect();
        let markers =
            elements(markup).filter(|(tag, _)| tag.starts_with("path") && tag.contains(class));
        let drawn: Vec<i32> = markers.map(|(tag, _)| number_after(tag, "d=\"M")).collect();
        if drawn != expected {
            return Err(format!(
                "elections differ: {kinds:?} at {drawn:?}, not {expected:?}"
            ));
        }
    }
    Ok(())
}

/// Checks each "Broker 2 leads without 10 acked records": at least that many such records are lost
/// and were sent before that broker became leader.
fn check_losses(views: &ViewInputs, markup: &str) -> Result<(), String> {
    let lost = views.summary.answer.data.lost_records();
    for (_, label) in elements(markup).filter(|(_, text)| text.contains("leads without")) {
        let election = views.run.events.iter().rfind(|event| {
            matches!(event.kind, EventKind::BecameLeader { broker, .. } if label.starts_with(&format!("Broker {broker} ")))
        });
        let records = views.verdict.records.iter().filter(|record| {
            election.is_some_and(|election| record.sent.at <= election.at)
                && (record.acknowledged.is_some() || !label.contains("acked"))
                && lost.contains(&record.record)
        });
        if !(1..=records.count()).contains(&number_after::<usize>(label, "without ")) {
            return Err(format!("an election lost other records: {label:?}"));
        }
    }
    Ok(())
}

/// The last words on each strip that has any, by the strip's row.
pub(super) fn words_of_strips(charts: &Charts) -> BTreeMap<usize, Vec<String>> {
    let markup = charts.svg(0, 4_000).markup;
    let (strips, _) = markup.split_once("chart-axis").unwrap_or_default();
    let segments = read_segments(strips).into_iter();
    let worded = segments.filter(|it| !it.words.is_empty());
    worded.map(|it| (it.strip, it.words)).collect()
}

fn read_segments(markup: &str) -> Vec<Segment> {
    // The baselines of the strips' names, which precede all segments.
    let mut names = Vec::new();
    let mut segments: Vec<Segment> = Vec::new();
    for (tag, text) in elements(markup) {
        let y: i32 = number_after(tag, " y=\"");
        match segments.last_mut() {
            _ if tag.contains("chart-segment") => {
                let left: i32 = number_after(tag, " x=\"");
                segments.push(Segment {
                    strip: names.partition_point(|baseline| *baseline < y),
                    // The outline adds one px.
                    x: left..left + number_after::<i32>(tag, "width=\"") + 1,
                    tags: tag.to_owned(),
                    words: Vec::new(),
                });
            }
            None if tag.contains("chart-label") => names.push(y),
            Some(last) if tag.contains("chart-word") => last.words.extend(words(text)),
            Some(last) if tag.contains("chart-pattern") || tag.contains("chart-elr") => {
                last.tags.push_str(tag)
            }
            _ => {}
        }
    }
    segments
}

/// Each tag, with the text after it.
fn elements(markup: &str) -> impl Iterator<Item = (&str, &str)> {
    markup
        .split('<')
        .filter_map(|element| element.split_once('>'))
}

/// Splits "in sync · cut off from broker 1" into "in sync" and "cut off". Drops the other end of a
/// link.
fn words(text: &str) -> impl Iterator<Item = String> {
    text.split(" · ")
        .map(|word| match word.split_once(" from ") {
            Some((state, _)) => state.to_owned(),
            None if word.starts_with("link to ") && word.ends_with(" held") => {
                "link held".to_owned()
            }
            None => word.to_owned(),
        })
}

pub(super) fn number_after<T: FromStr + Default>(text: &str, prefix: &str) -> T {
    let (_, rest) = text.split_once(prefix).unwrap_or_default();
    let digits = rest.split(|c: char| !c.is_ascii_digit()).next();
    digits
        .and_then(|digits| digits.parse().ok())
        .unwrap_or_default()
}
