//! Exports a session as a standalone picture. The file embeds a link that reopens the session
//! ([`metadata`]).

pub mod alt;
mod figures;
mod messages;
pub mod metadata;
mod options;
pub mod palette;
pub mod png;
mod settings;
mod table;

use highwater_diagram::file::SvgFile;
use highwater_diagram::part::{FigurePart, PartView};
use highwater_diagram::picture::{Figure, TextStyle};
use highwater_diagram::side::Side;
use highwater_i18n::{Text, say};

pub use self::options::{ExportOptions, WIDTH, WIDTH_OF_TWO, WIDTHS};
pub use self::settings::{
    missing_retries, shared_settings, shared_settings_for_display, start_warnings,
};
use crate::controls::Buttons;
use crate::figure::AnswerLength;
use crate::link::Tab;
use crate::link::widget::{self, Height};
use crate::session::outcomes::Outcomes;
use crate::session::{Command, Session, describe, naming};
use crate::snippet::hosting::without_credentials;

const WARNING_STYLE: TextStyle = TextStyle::new("x-amber", 12, true);

/// A picture of a run as SVG, with the texts that accompany it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Export {
    /// The complete SVG document, which needs no other file.
    pub svg: String,
    /// The picture's title: the scenario's name and the run's outcome.
    pub title: String,
    /// The full description of the picture, for screen readers.
    pub about: String,
    /// A short description of the picture, for the `alt` attribute of an `<img>`.
    pub alt: String,
    /// The link that reopens the view. Its fragment has the figure's attributes.
    pub link: String,
    /// The width and height in pixels.
    pub size: (u32, u32),
}

impl Export {
    /// Draws the session's current view, or the table of outcomes if `options` has one.
    pub fn of(session: &Session, text: &Text, options: &ExportOptions<'_>) -> Export {
        if options.figure.has_buttons() {
            return Export::of_running_cluster(session, text, options);
        }

        let text = &options.figure.named_text(text, session);
        let mut session = session.whole_run();
        // As in a widget, draw timelines instead of the Messages view while a prediction question
        // is unanswered.
        if !options.figure.accepts_messages_view() || session.question().is_some() {
            session.tab.take_if(|tab| *tab == Tab::Messages);
        } else if options.figure.parts.has(FigurePart::Requests) {
            session.tab = Some(Tab::Messages);
        }

        let width = options.width_for(session.compared().is_some());
        let name = match options.figure.heading.as_str() {
            "" => naming::name(text, &session),
            heading => heading.to_owned(),
        };
        let Content {
            drawing,
            settings,
            warnings,
            title,
            mut about,
            alt,
        } = match options.outcomes {
            Some(outcomes) => Content::of_table(outcomes, text, options, &name, width),
            None => Content::of_diagrams(&session, text, options, &name, width),
        };
        if !options.figure.caption.is_empty() {
            about = format!("{about} {}", options.figure.caption);
        }

        let link = without_credentials(options.page) + &figure_link(&session, text, options);

        let file = SvgFile {
            figure: add_heading_and_footer(drawing, text, options, &name, &settings, &warnings),
            title: &title,
            about: &about,
            link: &link,
            language: text.locale().tag(),
            theme: options.figure.theme,
        };
        Export {
            svg: file.svg(),
            alt,
            size: file.size(),
            title,
            about,
            link,
        }
    }

    /// Draws only the cluster before any fault, because the outcome is up to the reader.
    fn of_running_cluster(session: &Session, text: &Text, options: &ExportOptions<'_>) -> Export {
        let mut still = options.clone();
        still.link = Some(figure_link(session, text, options));
        still.figure.buttons = Buttons::default();
        still.figure.answer = AnswerLength::Off;
        still.figure.parts = still.figure.parts.only(&[PartView::Timelines], &[]);
        still.figure.parts.set(FigurePart::Cluster, true);

        let mut session = session.clone();
        // Seeking to the end leaves live play, whose pauses draw the messages in transit.
        session.apply(Command::Last);
        session.apply(Command::Seek(session.instant_before_faults()));
        Export::of(&session, text, &still)
    }

    /// Encodes a rendering of this picture, of the given `size`, as a PNG file with the picture's
    /// link, title and description.
    pub fn png(&self, size: (u32, u32), pixels: &png::Pixels) -> Result<Vec<u8>, png::PngError> {
        let texts = [
            (png::LINK, self.link.as_str()),
            ("Title", &self.title),
            ("Description", &self.about),
        ];
        png::encode(size, pixels, &texts)
    }
}

/// The query and fragment that reopen the picture in the lab.
fn figure_link(session: &Session, text: &Text, options: &ExportOptions<'_>) -> String {
    options.link.clone().unwrap_or_else(|| {
        let language = text.locale().tag();
        let published = session.for_figure(&options.figure.heading).whole_run();
        published.figure_link(&options.figure, Height::Unspecified, language)
    })
}

/// The main drawing of a picture and its texts. See [`Export`] for `title`, `about` and `alt`.
struct Content {
    drawing: Figure,
    /// The settings that all the runs in the drawing share.
    settings: Vec<String>,
    warnings: String,
    title: String,
    about: String,
    alt: String,
}

impl Content {
    fn of_table(
        outcomes: &Outcomes,
        text: &Text,
        options: &ExportOptions<'_>,
        name: &str,
        width: u32,
    ) -> Content {
        let figure = &options.figure;
        let (drawing, sentences) = table::draw(text, outcomes, figure.parts, width);
        Content {
            drawing,
            settings: shared_settings_for_display(text, &outcomes.results(), figure.parts),
            warnings: start_warnings(text, &outcomes.results()),
            title: name.to_owned(),
            about: sentences.join(" "),
            alt: alt::compose_alt_text(&with_trailing_colon(name), &figure.caption, sentences),
        }
    }

    fn of_diagrams(
        session: &Session,
        text: &Text,
        options: &ExportOptions<'_>,
        name: &str,
        width: u32,
    ) -> Content {
        let figure = &options.figure;
        let (drawing, legend) = figures::draw(session, text, options, width);
        let (title, about) =
            title_and_description(session, text, name, legend, figure.answer.is_shown());
        let sentences = alt::alt_text_sentences(text, session, figure);
        let runs: Vec<_> = session.runs().collect();
        Content {
            drawing,
            settings: shared_settings_for_display(text, &runs, figure.parts),
            warnings: start_warnings(text, &runs),
            alt: alt::compose_alt_text(&with_trailing_colon(&title), &figure.caption, sentences),
            title,
            about,
        }
    }
}

/// Puts the name, settings and warnings above `drawing`, and the caption and the lab's address
/// below it.
fn add_heading_and_footer(
    drawing: Figure,
    text: &Text,
    options: &ExportOptions<'_>,
    name: &str,
    settings: &[String],
    warnings: &str,
) -> Figure {
    let width = drawing.width;

    // Use non-breaking spaces within each setting, so that the line wraps only between settings.
    let settings: Vec<_> = settings
        .iter()
        .map(|setting| setting.replace(' ', "\u{a0}"))
        .collect();
    let heading = [
        Figure::paragraph(TextStyle::TITLE, name, width),
        Figure::paragraph(TextStyle::NOTE, &settings.join("\u{a0}· "), width),
        Figure::paragraph(WARNING_STYLE, warnings, width),
    ];
    let caption = widget::caption_lines(&options.figure.caption)
        .into_iter()
        .map(|line| draw_caption_line(&line, width));

    let mut blocks = vec![
        Figure::column(0, heading),
        drawing,
        Figure::column(2, caption),
    ];
    if let Some(invitation) = lab_link_text(text, &without_credentials(options.page)) {
        blocks.push(Figure::paragraph(TextStyle::LINK, &invitation, width));
    }
    Figure::column(8, blocks)
}

fn draw_caption_line(line: &str, width: u32) -> Figure {
    const INDENT: u32 = 12;
    let Some(item) = line.strip_prefix("• ") else {
        return Figure::paragraph(TextStyle::BODY, line, width);
    };

    let mut figure = Figure::paragraph(TextStyle::BODY, "•", width);
    figure.place(
        &Figure::paragraph(TextStyle::BODY, item, width - INDENT),
        INDENT,
        0,
    );
    figure
}

/// Returns the picture's last line, such as "Try it live in Highwater → example.org/lab". A picture
/// is not a link, so there is no such line unless `page` is an absolute URL that the reader can
/// type.
fn lab_link_text(text: &Text, page: &str) -> Option<String> {
    let (_, address) = page.split_once("://")?;
    let words = say!(text, PictureInvitation);
    Some(format!("{words} → {}", address.trim_end_matches('/')))
}

/// Appends a colon, unless `name` already ends in punctuation.
fn with_trailing_colon(name: &str) -> String {
    let has_mark = name.ends_with(['?', '？', '.', '。', '!', '！', ':', '：']);
    format!("{name}{}", if has_mark { "" } else { ":" })
}

/// Returns the picture's title and its description for screen readers. An unanswered prediction
/// question replaces the run's outcome in both texts, so that they do not reveal the solution.
fn title_and_description(
    session: &Session,
    text: &Text,
    name: &str,
    legend: String,
    shows_outcome: bool,
) -> (String, String) {
    if let Some(question) = session.question() {
        let question = question.wording(text);
        return (
            format!("{} {question}", with_trailing_colon(name)),
            question,
        );
    }
    if !shows_outcome {
        return (name.to_owned(), legend);
    }

    let name = with_trailing_colon(name);
    let verdict = session.result().headline(text).title;
    let about = describe::describe_for_screen_reader(text, session, legend);
    let Some(compared) = session.compared() else {
        return (format!("{name} {verdict}"), about);
    };

    let verdicts = [verdict, compared.result.headline(text).title];
    let verdicts = Side::BOTH
        .map(|side| say!(text, InRun, run = side.letter(), text = verdicts[side]))
        .join(" ");
    (format!("{name} {verdicts}"), format!("{about} {verdicts}"))
}

/// A short hash (FNV-1a) that gives different pictures of one scenario different file names.
pub fn file_name_hash(view: &str) -> String {
    let mix = |hash: u32, byte: u8| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
    format!("{:08x}", view.bytes().fold(0x811c_9dc5, mix))
}

#[cfg(test)]
mod tests;
