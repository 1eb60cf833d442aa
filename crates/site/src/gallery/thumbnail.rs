//! Draws the picture on a figure's tile.

use highwater_diagram::part::FigurePart;
use highwater_i18n::{Locale, Text};
use highwater_lab::export::{Export, ExportOptions};
use highwater_lab::figure::{AnswerLength, FigureSpec};
use highwater_lab::session::Session;
use highwater_lab::session::outcomes::Outcomes;

/// The drawing's width in px. It is close to a tile's, so that its text stays readable.
const WIDTH: u32 = 380;

/// Returns the path from the site root.
pub fn path(id: &str, locale: Locale) -> String {
    format!("gallery/{}/{id}-thumbnail.svg", locale.folder())
}

/// Draws the diagram or table of the widget with this `query`, without the texts around it.
pub fn svg(query: &str, text: &Text) -> String {
    let (session, mut options) = Session::of_widget(query);
    let outcomes = Outcomes::new(&session, &mut options);

    let parts = options.figure.parts;
    let figure = FigureSpec {
        // An empty heading would stand for the scenario's name.
        heading: " ".to_owned(),
        caption: String::new(),
        answer: AnswerLength::Off,
        parts: parts.without([FigurePart::Settings, FigurePart::Legend]),
        ..options.figure
    };
    let options = ExportOptions {
        figure,
        width: Some(WIDTH),
        outcomes: outcomes.as_ref(),
        ..ExportOptions::default()
    };
    Export::of(&session, text, &options).svg
}
