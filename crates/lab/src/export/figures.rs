//! Draws the main content of an exported picture: the run's outcome or question, the cluster view
//! and the diagram.

use highwater_diagram::charts::Frame;
use highwater_diagram::cluster;
use highwater_diagram::part::{FigurePart, Parts};
use highwater_diagram::picture::{self, Figure, Highlight, TextStyle};
use highwater_diagram::side::Side;
use highwater_diagram::view::TimelineView;
use highwater_i18n::answer::{self, Part};
use highwater_i18n::arg::millis;
use highwater_i18n::warnings::{WarningSeverity, script_warnings, start_gap_warnings};
use highwater_i18n::{Text, prevention, say};
use highwater_summary::prevention::Prevention;

use super::messages;
use super::options::ExportOptions;
use crate::cause::{self, Cause};
use crate::figure::{AnswerLength, FigureSpec, SceneTitles};
use crate::link::Tab;
use crate::session::playback::Progress;
use crate::session::{RunResult, Session, run_names, views};
use crate::short_answer::ShortAnswer;

/// The space between the sections of an exported picture, in pixels.
const GAP: u32 = 12;
/// The minimum picture width, in pixels, for drawing runs A and B side by side. Otherwise B goes
/// below A.
const SIDE_BY_SIDE_WIDTH: u32 = 900;

/// Draws the diagrams of a picture. Also returns a text description of run A's diagrams.
pub fn draw(
    session: &Session,
    text: &Text,
    options: &ExportOptions<'_>,
    width: u32,
) -> (Figure, String) {
    let figure = &options.figure;
    let mut sections = Sections::new(session, text, width);

    let mut blocks = vec![match session.question() {
        Some(question) => Figure::paragraph(TextStyle::TITLE, &question.wording(text), width),
        None => match figure.answer {
            AnswerLength::Full => sections.outcomes(),
            AnswerLength::Short | AnswerLength::Why => sections.short_answer(figure.answer),
            AnswerLength::Off => Figure::default(),
        },
    }];
    if figure.parts.has(FigurePart::Cluster) {
        blocks.push(sections.clusters(figure));
    }
    if figure.has_timelines_or_messages() {
        blocks.push(if session.tab == Some(Tab::Messages) {
            sections.messages(figure.parts)
        } else {
            sections.timelines(figure)
        });
    }

    (Figure::column(GAP, blocks), sections.descriptions.join(" "))
}

/// Draws the sections of a picture, each of which shows every run of the session.
struct Sections<'a> {
    session: &'a Session,
    text: &'a Text,
    width: u32,
    /// The width of one run's drawing.
    run_width: u32,
    /// The descriptions of the diagrams drawn so far for run A.
    descriptions: Vec<String>,
}

impl<'a> Sections<'a> {
    fn new(session: &'a Session, text: &'a Text, width: u32) -> Self {
        let side_by_side = session.compared().is_some() && width >= SIDE_BY_SIDE_WIDTH;
        let run_width = if side_by_side {
            (width - GAP) / 2
        } else {
            width
        };
        Sections {
            session,
            text,
            width,
            run_width,
            descriptions: Vec::new(),
        }
    }

    /// The cluster and Messages views print offsets as numbers, so `#6` would only repeat them.
    fn text_with_own_names(&self) -> Text {
        self.text.with_record_offsets(None)
    }

    fn outcomes(&self) -> Figure {
        let Sections { session, text, .. } = *self;
        // The reply about run B takes the place of both causes.
        let reply = text.sentences(session.flip_reply(text));
        let summaries = session.runs().map(|result| {
            draw_outcome_summary(text, session, result, reply.is_empty(), self.run_width)
        });
        let reply = Figure::paragraph(TextStyle::LEAD_SENTENCE, &reply, self.width);
        Figure::column(6, [self.arrange_runs(summaries.collect()), reply])
    }

    fn short_answer(&self, length: AnswerLength) -> Figure {
        let Sections {
            session,
            text,
            width,
            ..
        } = *self;
        let ShortAnswer {
            results, reason, ..
        } = ShortAnswer::for_figure(text, session, length);
        let cause = text.sentences(reason.lines);
        let reply = text.sentences(reason.reply);

        let mut blocks = Vec::new();
        for (side, (words, severity)) in Side::enumerate(results) {
            let words = match run_names::run_name(text, session, side).as_str() {
                "" => words,
                run => format!("{run} · {words}"),
            };
            blocks.push(picture::draw_result_line(&words, severity, width));
        }
        blocks.push(Figure::paragraph(TextStyle::LEAD_SENTENCE, &reply, width));
        blocks.push(picture::draw_entries(&reason.entries, width));
        blocks.push(Figure::paragraph(TextStyle::LEAD_SENTENCE, &cause, width));
        blocks.push(draw_warnings(text, session.result(), &cause, width));
        Figure::column(2, blocks)
    }

    fn clusters(&mut self, figure: &FigureSpec) -> Figure {
        let playhead = self.session.playhead();
        // A cluster view on its own needs no time label, because the picture then shows nothing
        // from another time.
        let time_label = if figure.shows_only_cluster() {
            String::new()
        } else {
            say!(self.text, ClusterAt, time = millis(playhead.at))
        };

        let (session, width) = (self.session, self.run_width);
        let text = &self.text_with_own_names();
        let parts = views::cluster_parts(session, figure.parts);
        let shows_messages = session.shows_messages_in_transit();

        let mut drawings = Vec::new();
        for (side, result) in Side::enumerate(session.runs()) {
            let (drawing, description) = match session.row_context(result, parts) {
                Some(context) => {
                    let snapshot = result.record_snapshot(playhead, &context);
                    cluster::draw_snapshot(text, snapshot, parts, shows_messages, width)
                }
                None => cluster::draw_cluster(
                    text,
                    &result.script,
                    &result.run,
                    playhead,
                    parts,
                    shows_messages,
                    width,
                ),
            };
            let label = Figure::paragraph(TextStyle::TITLE, &time_label, self.run_width);
            drawings.push(Figure::column(2, [label, drawing]));
            if side == Side::A {
                self.descriptions.push(description);
            }
        }
        self.arrange_runs(drawings)
    }

    fn messages(&mut self, parts: Parts) -> Figure {
        let text = &self.text_with_own_names();
        let mut drawings = Vec::new();
        for side in Side::of_runs(self.session.runs().count()) {
            let (drawing, description) =
                messages::draw(text, self.session, side, parts, self.run_width);
            drawings.push(drawing);
            if side == Side::A {
                self.descriptions.push(description);
            }
        }
        self.arrange_runs(drawings)
    }

    fn timelines(&mut self, figure: &FigureSpec) -> Figure {
        let parts = figure.parts;
        let Sections {
            session,
            text,
            width,
            ..
        } = *self;
        // Timelines replace the sequence diagram while a prediction question is unanswered. A
        // figure of the sequence diagram selects no timelines of its own, so draw all three.
        let panels = if parts.has(FigurePart::Requests) {
            Parts::ALL
        } else {
            parts
        };

        match views::timeline_view(session) {
            TimelineView::Charts => self.charts(panels, figure.answer == AnswerLength::Why),
            TimelineView::Story => {
                self.descriptions.push(say!(text, StoryInWords));
                let timelines = views::timelines(session);
                let story =
                    views::story_from_timelines(text, session, &timelines, session.until(), parts);
                let story = SceneTitles::new(text, session, figure).apply(story);
                // The rows of a comparison carry only the runs' letters, which a short answer
                // explains.
                let is_explained = figure.answer.is_one_result() && session.question().is_none();
                let key = if is_explained {
                    String::new()
                } else {
                    run_names::key_line(text, session)
                };
                let key = Figure::paragraph(TextStyle::TITLE, &key, width);
                Figure::column(4, [key, picture::draw_story(text, &story, panels, width)])
            }
            TimelineView::Steps => {
                self.descriptions.push(say!(text, PictureInWords));
                let highlight = Highlight {
                    playhead: Some(session.playhead().at),
                    record: session.selected(),
                };
                picture::draw_steps(text, &views::steps(text, session, panels), highlight, width)
            }
        }
    }

    fn charts(&mut self, panels: Parts, has_chips: bool) -> Figure {
        let chips = has_chips.then(|| self.session.chips()).flatten();
        let charts = views::charts(self.text, self.session, panels).with_chips(chips);
        self.descriptions.push(charts.describe(None, self.text));

        let drawing = charts.svg(Frame::of_width(self.width));
        Figure {
            markup: drawing.markup(),
            width: self.width,
            height: drawing.height,
        }
    }

    /// Lays out one drawing for each run, below the run's name.
    fn arrange_runs(&self, drawings: Vec<Figure>) -> Figure {
        let runs = Side::enumerate(drawings).map(|(side, drawing)| {
            let name = run_names::run_name(self.text, self.session, side);
            let heading = Figure::paragraph(TextStyle::TITLE, &name, self.run_width);
            Figure::column(2, [heading, drawing])
        });
        Figure::rows(GAP, self.width, runs)
    }
}

fn key_statement(text: &Text, result: &RunResult) -> String {
    cause::statement(text, result, None, result.answer().main_part()).unwrap_or_default()
}

/// The entries as one paragraph, or the key entry if they would take more than two lines.
fn describe_cause(text: &Text, result: &RunResult, width: u32) -> String {
    let cause = Cause::of_result(text, result, None, result.answer().main_part());
    let paragraph = cause.run_on(text);
    let height = |words| Figure::paragraph(TextStyle::LEAD_SENTENCE, words, width).height;
    if cause.key.is_some() && height(&paragraph) <= 2 * height("0") {
        paragraph
    } else {
        key_statement(text, result)
    }
}

/// Draws a run's result tiles, their cause, the settings that would prevent it, and any warnings.
fn draw_outcome_summary(
    text: &Text,
    session: &Session,
    result: &RunResult,
    has_cause: bool,
    width: u32,
) -> Figure {
    let parts = Part::ALL.map(|part| answer::format_part(text, result.answer(), part));
    let told = match (has_cause, session.compared()) {
        (false, _) => String::new(),
        (true, None) => describe_cause(text, result, width),
        (true, Some(_)) => key_statement(text, result),
    };
    let mut cause = told.clone();

    // A picture of a moment before the run's end labels the outcome "End result": in front of the
    // cause, or else above the tiles.
    let mut heading = String::new();
    if session.progress() != Progress::Finished {
        let label = say!(text, EndResult);
        if cause.is_empty() {
            heading = label;
        } else {
            cause = format!("{label} · {cause}");
        }
    }

    let mut blocks = vec![
        Figure::paragraph(TextStyle::LEAD_SENTENCE, &heading, width),
        picture::draw_result_tiles(&parts, width),
        Figure::paragraph(TextStyle::LEAD_SENTENCE, &cause, width),
    ];
    // Omit "Prevented by" in a comparison, where run B already shows the effect of other settings.
    if session.compared().is_none()
        && let Some(found) = Prevention::of(result.analyzed())
    {
        for line in prevention::format_remedy_lines(text, &found) {
            blocks.push(Figure::paragraph(TextStyle::BODY, &line, width));
        }
    }
    blocks.push(draw_warnings(text, result, &told, width));
    Figure::column(6, blocks)
}

/// Draws a run's warnings, apart from those that the heading or the cause has.
fn draw_warnings(text: &Text, result: &RunResult, cause: &str, width: u32) -> Figure {
    let told = start_gap_warnings(text, result.script.scenario());
    let warnings = script_warnings(text, &result.script, &result.run).into_iter();
    let warnings = warnings.filter(|warning| {
        warning.severity == WarningSeverity::Warning
            && !told.contains(&warning.text)
            && !cause.contains(&warning.text)
    });
    let warnings = text.sentences(warnings.map(|warning| warning.text));
    Figure::paragraph(TextStyle::BODY, &warnings, width)
}
