//! Draws the main content of an exported picture: the run's outcome or question, the cluster view and the diagram.

use highwater_diagram::charts::ChartDrawing;
use highwater_diagram::cluster;
use highwater_diagram::part::{FigurePart, Parts};
use highwater_diagram::picture::{self, Figure, Highlight, TextStyle};
use highwater_diagram::view::TimelineView;
use highwater_i18n::answer::{self, Part};
use highwater_i18n::arg::millis;
use highwater_i18n::warnings::{WarningSeverity, script_warnings};
use highwater_i18n::{Text, prevention, say};
use highwater_summary::Finding;
use highwater_summary::prevention::Prevention;

use super::messages;
use super::options::ExportOptions;
use crate::session::playback::Progress;
use crate::session::{RunResult, Session, views};

/// The space between the sections of an exported picture, in pixels.
const GAP: u32 = 12;
/// The minimum picture width, in pixels, for drawing runs A and B side by side. Otherwise B goes below A.
const SIDE_BY_SIDE_WIDTH: u32 = 900;

/// Draws the diagrams of a picture. Also returns a text description of run A's diagrams.
pub fn draw(
    session: &Session,
    text: &Text,
    options: &ExportOptions<'_>,
    width: u32,
) -> (Figure, String) {
    let results = Vec::from_iter(session.runs());
    let side_by_side = results.len() > 1 && width >= SIDE_BY_SIDE_WIDTH;
    let run_width = if side_by_side {
        (width - GAP) / 2
    } else {
        width
    };
    let heading = |side| {
        Figure::paragraph(
            TextStyle::TITLE,
            &views::run_name(text, session, side),
            run_width,
        )
    };
    // Calls `draw` for each run, and puts the run's name above each drawing.
    let each_run = |draw: &mut dyn FnMut(usize) -> Figure| {
        let runs = (0..results.len()).map(|side| Figure::column(2, [heading(side), draw(side)]));
        Figure::rows(GAP, width, runs)
    };
    let parts = options.figure.parts;
    let mut descriptions = [Vec::new(), Vec::new()];
    let mut blocks = vec![match session.question() {
        Some(question) => Figure::paragraph(TextStyle::TITLE, &question.wording(text), width),
        None if !options.figure.answer => Figure::default(),
        None => each_run(&mut |side| draw_outcome_summary(text, session, results[side], run_width)),
    }];
    if parts.has(FigurePart::Cluster) {
        // A cluster view on its own needs no time label, because the picture then shows nothing from another time.
        let moment = match !options.figure.answer && !options.figure.has_timelines_or_messages() {
            true => String::new(),
            false => say!(text, ClusterAt, time = millis(session.playhead().at)),
        };
        blocks.push(each_run(&mut |side| {
            let (figure, description) = cluster::draw_cluster(
                text,
                &results[side].script,
                &results[side].run,
                session.playhead(),
                views::cluster_parts(session, parts),
                session.shows_messages_in_transit(),
                run_width,
            );
            descriptions[side].push(description);
            Figure::column(
                2,
                [
                    Figure::paragraph(TextStyle::TITLE, &moment, run_width),
                    figure,
                ],
            )
        }));
    }
    // Timelines replace the sequence diagram while a prediction question is unanswered. A figure of the sequence diagram
    // selects no timelines of its own, so draw all three.
    let panels = match parts.has(FigurePart::Requests) {
        true => Parts::ALL,
        false => parts,
    };
    match views::timeline_view(session) {
        _ if !options.figure.has_timelines_or_messages() => {}
        _ if session.messages => blocks.push(each_run(&mut |side| {
            let (figure, description) = messages::draw(text, session, side, parts, run_width);
            descriptions[side].push(description);
            figure
        })),
        TimelineView::Charts => {
            let charts = views::charts(text, session, panels);
            blocks.push(each_run(&mut |side| {
                descriptions[side].push(charts.describe(side));
                let ChartDrawing { markup, height, .. } = charts.svg(side, run_width);
                Figure {
                    markup,
                    width: run_width,
                    height,
                }
            }));
        }
        TimelineView::Story => {
            blocks.push(picture::draw_story(
                text,
                &views::story_from_timelines(text, session, &views::timelines(session), parts),
                panels,
                width,
            ));
            descriptions[0].push(say!(text, StoryInWords));
        }
        TimelineView::Steps => {
            let highlight = Highlight {
                playhead: Some(session.playhead().at),
                record: session.selected(),
            };
            blocks.push(picture::draw_steps(
                text,
                &views::steps(text, session, panels),
                highlight,
                width,
            ));
            descriptions[0].push(say!(text, PictureInWords));
        }
    }
    (Figure::column(GAP, blocks), descriptions[0].join(" "))
}

fn draw_outcome_summary(text: &Text, session: &Session, result: &RunResult, width: u32) -> Figure {
    let parts = Part::ALL.map(|part| answer::format_part(text, result.answer(), part));
    let mut cause = answer::explain_cause(text, result.answer());
    if result.answer().reasons == [Finding::SendHint] {
        // Omit the hint to send a record, because a picture has no controls.
        cause.clear();
    } else if session.progress() != Progress::Finished {
        // The picture shows the run before its end, so label the cause "End result".
        cause = format!("{} · {cause}", say!(text, EndResult));
    }
    let warnings = script_warnings(text, &result.script, &result.run).into_iter();
    let warnings = warnings.filter(|warning| {
        warning.severity == WarningSeverity::Warning && !cause.contains(&warning.text)
    });
    let warnings = text.sentences(warnings.map(|warning| warning.text));
    // Omit "Prevented by" in a comparison, where run B already shows the effect of other settings.
    let prevented_by = (session.compared().is_none())
        .then(|| Prevention::of(result.analyzed()))
        .flatten()
        .map_or_else(Vec::new, |found| {
            prevention::format_remedy_lines(text, &found)
        });
    let mut blocks = vec![
        picture::draw_result_tiles(&parts, width),
        Figure::paragraph(TextStyle::LEAD_SENTENCE, &cause, width),
    ];
    for paragraph in prevented_by.iter().chain([&warnings]) {
        blocks.push(Figure::paragraph(TextStyle::BODY, paragraph, width));
    }
    Figure::column(6, blocks)
}
