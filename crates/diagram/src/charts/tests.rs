mod bars;
mod brackets;
mod fold;
mod incidents;
mod lags;
mod layout;
mod live;
mod marks;
mod upcoming;

use highwater_core::kafka::ids::BrokerId;
use highwater_core::scenario::parse;
use highwater_core::sim::{self, Instant, Run};
use highwater_summary::Analysis;

use super::drawing::TextBox;
use super::*;
use crate::timeline::Timeline;

const FRONT_PAGE: &str = include_str!("../../../../scenarios/four-toggles-traffic.hw");
const FOUR_TOGGLES: &str = include_str!("../../../../scenarios/four-toggles.hw");

/// A script's run, with what its charts are built from.
struct Finished {
    run: Run,
    analysis: Analysis,
    timeline: Timeline,
}

impl Finished {
    /// " / " separates lines too.
    fn of(script: &str) -> Finished {
        let scenario = parse(&script.replace(" / ", "\n")).expect("a valid script");
        Finished::of_run(sim::run(&scenario))
    }

    fn of_run(run: Run) -> Finished {
        let analysis = Analysis::of(&run);
        let Analysis {
            verdict,
            impact,
            summary,
        } = &analysis;
        let timeline = Timeline::new(&run, verdict, impact, summary, None);
        Finished {
            run,
            analysis,
            timeline,
        }
    }

    fn source(&self) -> Source<'_> {
        Source {
            run: &self.run,
            index: &self.analysis.summary.index,
            timeline: &self.timeline,
            name: String::new(),
        }
    }

    fn charts(&self, text: &Text) -> Charts {
        Charts::new(&[self.source()], &TimelineOptions::default(), text)
    }

    fn timeline_at(&self, ms: u64) -> Timeline {
        self.timeline.up_to(&self.run, Instant::end_of(Millis(ms)))
    }
}

fn charts(script: &str) -> Charts {
    Finished::of(script).charts(&Text::english())
}

/// A Java producer that sends twice a second for 40 s.
fn traffic(settings: &str, steps: &str) -> String {
    format!("set client=java {settings} / at 0 traffic every 500ms for 40s / {steps}")
}

fn incident(settings: &str, steps: &str) -> Charts {
    charts(&traffic(settings, steps))
}

fn natural(charts: &Charts, width: u32) -> ChartDrawing {
    charts.svg(Frame::of_width(width))
}

fn within(charts: &Charts, width: u32, height: u32) -> ChartDrawing {
    charts.svg(Frame {
        height: Some(height),
        ..Frame::of_width(width)
    })
}

fn plain(text: &str) -> String {
    text.replace('\u{a0}', " ")
}

fn content(text: &TextBox) -> String {
    let (_, rest) = text.markup.split_once('>').expect("an element");
    plain(rest.trim_end_matches("</text>"))
}

/// The texts that say exactly `words`.
fn find<'a>(drawing: &'a ChartDrawing, words: &str) -> Vec<&'a TextBox> {
    let texts = drawing.texts.iter();
    texts.filter(|text| content(text) == plain(words)).collect()
}

fn says(drawing: &ChartDrawing, words: &str) -> bool {
    !find(drawing, words).is_empty()
}

/// The path data of the first shape that has `class`.
fn path<'a>(drawing: &'a ChartDrawing, class: &str) -> &'a str {
    let mut shapes = drawing.shapes.split('<');
    let shape = shapes.find(|shape| shape.contains(class));
    shape.map_or("", |it| it.rsplit('"').nth(1).expect("path data"))
}

/// The words of each segment of a broker's ribbon, or the HW's for 0, that lasts a second or more.
fn ribbon(charts: &Charts, broker: usize) -> Vec<String> {
    let ribbon = charts.runs[0].ribbons().nth(broker).expect("a ribbon");
    let segments = ribbon.segments.iter();
    let lasting = segments.filter(|it| it.to.since(it.from) >= Millis(1_000));
    let words = |segment: &Segment| {
        let facts = segment.facts.iter().map(|fact| fact.in_full());
        facts.collect::<Vec<_>>().join(" · ")
    };
    lasting.map(words).collect()
}

fn assert_no_overlap(drawing: &ChartDrawing, context: &str) {
    for (index, a) in drawing.texts.iter().enumerate() {
        let is_inside = a.x.start.min(a.y.start) >= 0
            && a.x.end <= drawing.width as i32
            && a.y.end <= drawing.height as i32;
        assert!(is_inside, "{context}: {}", a.markup);

        for b in &drawing.texts[..index] {
            let overlaps = [(&a.x, &b.x), (&a.y, &b.y)]
                .iter()
                .all(|(a, b)| a.start < b.end && b.start < a.end);
            assert!(!overlaps, "{context}: {} and {}", a.markup, b.markup);
        }
    }
}
