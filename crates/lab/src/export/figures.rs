//! The drawings of an export: one per run, each under its verdict.

use highwater_core::sim::Run;
use highwater_diagram::class::Look;
use highwater_diagram::cluster::{self, SvgOptions};
use highwater_diagram::file::{Line, Part, layers};
use highwater_diagram::view::View;
use highwater_diagram::{Picture, overlay};
use highwater_i18n::headline::headline;
use highwater_i18n::warnings::{Severity, warnings};
use highwater_i18n::{Text, say};

use super::messages::MessageLayer;
use super::options::ExportOptions;
use crate::session::{RunResult, Session, query};

/// The space between A and B, in pixels.
const GAP: u32 = 16;

/// Draws each run, and describes the first drawing.
pub fn draw(session: &Session, text: &Text, options: &ExportOptions<'_>) -> (Vec<Part>, String) {
    let mut results: Vec<&RunResult> = vec![session.result()];
    results.extend(session.compared().map(|b| &*b.result));
    let mut figures = if options.has_diagram() {
        diagrams(session, &results, text, options.hidden)
    } else {
        vec![Default::default(); results.len()]
    };
    let width = (session.width() + GAP) / results.len() as u32 - GAP;
    for (side, ((part, description), result)) in figures.iter_mut().zip(&results).enumerate() {
        part.lines.extend(run_heading(session, text, side));
        if session.question().is_none() {
            part.lines.extend(verdict(text, result));
        }
        if options.cluster {
            // The timelines of A are wider than those of B, which have no script column.
            let width = if options.has_diagram() {
                part.size.0.unsigned_abs() / 10
            } else {
                width
            };
            let options = SvgOptions {
                width,
                ..SvgOptions::default()
            };
            let figure = cluster::figure(text, &result.run, session.playhead(), &options);
            *description = format!("{} {description}", figure.description)
                .trim_end()
                .to_owned();
            part.set_cluster(figure.markup, figure.size);
        }
    }
    let (parts, descriptions): (_, Vec<_>) = figures.into_iter().unzip();
    (parts, descriptions.into_iter().next().unwrap_or_default())
}

/// "A" or "B", with the settings in which the two differ.
fn run_heading(session: &Session, text: &Text, side: usize) -> Option<Line> {
    let changed = session.compared()?.changed(&session.scenario().settings);
    let pairs: Vec<_> = changed
        .iter()
        .map(|(name, a, b)| format!("{name}={}", [a, b][side]))
        .collect();
    let settings = if pairs.is_empty() {
        say!(text, SameSettings)
    } else {
        pairs.join(" · ")
    };
    Some((Look::Title, format!("{}  {settings}", ["A", "B"][side])))
}

fn verdict(text: &Text, result: &RunResult) -> Vec<Line> {
    let headline = headline(text, &result.verdict);
    let mut details = [vec![headline.line], headline.also].concat();
    for warning in warnings(text, &result.run) {
        if warning.severity == Severity::Warning && !details.contains(&warning.text) {
            details.push(warning.text);
        }
    }
    vec![
        (Look::Title, headline.title),
        (Look::Subtitle, text.sentences(details)),
    ]
}

/// The timelines or messages of each run, on a shared time axis.
fn diagrams(
    session: &Session,
    results: &[&RunResult],
    text: &Text,
    hidden: [bool; 3],
) -> Vec<(Part, String)> {
    let until = session.until();
    let [layout, current] = [query::view(session), query::view_now(session)].map(|view| {
        let view = View {
            hidden,
            until,
            ..view
        };
        if session.messages {
            view.with_messages(results.len() > 1)
        } else {
            view
        }
    });
    let [a, b] = results else {
        let result = session.result();
        let picture = Picture::new(&result.run, &result.verdict, text, &layout);
        return vec![diagram(session, &[&result.run], &picture, &current, text)];
    };
    let pictures = Picture::pair(
        [a, b].map(|result| (&result.run, &result.verdict)),
        text,
        &layout,
    );
    let difference = session.first_difference().filter(|_| until.is_none());
    let sides = pictures.iter().zip([[&a.run, &b.run], [&b.run, &a.run]]);
    sides
        .map(|(picture, runs)| {
            let (mut part, description) = diagram(session, &runs, picture, &current, text);
            if let Some((first, panel, record)) = difference {
                let label = query::mark_words(text, session, first);
                let [.., top] = &mut part.layers;
                top.splice(
                    0..0,
                    overlay::difference(
                        picture,
                        (first.at(), panel, record),
                        &label,
                        session.playhead().at,
                    ),
                );
            }
            (part, description)
        })
        .collect()
}

/// The diagram of the first of `runs`, cropped to the session's time range.
fn diagram(
    session: &Session,
    runs: &[&Run],
    picture: &Picture,
    view: &View,
    text: &Text,
) -> (Part, String) {
    let crop = session.shown().and_then(|range| picture.crop(range));
    let mut part = Part {
        size: (
            picture.width,
            crop.map_or(picture.height, |(_, height)| height),
        ),
        layers: layers(picture, view, text, true),
        crop: crop.map(|(shift, _)| (picture.head, shift)),
        ..Part::default()
    };
    if !session.messages {
        return (part, say!(text, PictureInWords));
    }
    let messages = MessageLayer::new(runs, picture, text, view);
    let range = crop.map_or((0, picture.height), |(shift, height)| {
        (picture.head + shift, shift + height)
    });
    let (headings, arrows) = messages.draw(text, range);
    part.layers[0].extend(headings);
    part.arrows = arrows;
    (part, messages.in_words(text))
}
