//! Writes the error messages for a widget's invalid attributes.

use highwater_core::scenario::Expected;
use highwater_diagram::part::{FigurePart, PartView};
use highwater_diagram::view::TimelineView;
use highwater_i18n::mistake::{expected, with_suggestion};
use highwater_i18n::{Text, say};

use super::{MAX_RUNS, TRAFFIC_STEP};
use crate::link::LinkError;

/// Returns a sentence for each error. If a row or a column has an error, a last sentence explains
/// their syntax.
pub fn error_messages(text: &Text, mistakes: &[LinkError]) -> Vec<String> {
    let mut sentences: Vec<_> = mistakes
        .iter()
        .map(|error| error_message(text, error))
        .collect();
    if mistakes.iter().any(LinkError::is_in_table) {
        sentences.push(say!(text, TableSyntax));
    }
    sentences
}

/// Suggests `show=cluster` for `view=cluster`, and likewise for any value of `view` or `show` that
/// belongs to the other. It is for figures only, because the lab has no `show`.
pub fn with_view_suggestion(mut error: LinkError) -> LinkError {
    let value = error.found.trim().to_ascii_lowercase();
    let is_diagram = FigurePart::find(&value, PartView::IN_SHOW_ATTRIBUTE).is_ok();
    let is_view = TimelineView::ALL.iter().any(|view| view.name() == value);

    match error.part.to_ascii_lowercase().as_str() {
        _ if error.expected == Expected::Once => {}
        "view" if is_diagram => error.instead = Some(format!("show={value}")),
        "show" if is_view => error.instead = Some(format!("view={value}")),
        _ => {}
    }
    error
}

fn error_message(text: &Text, error: &LinkError) -> String {
    match (error.part.as_str(), &error.expected) {
        // A bad version is seldom the author's typo: the link was cut short or is from a newer
        // release. The link's own error message explains these causes.
        ("v", _) => error.message(text),
        ("buttons", step) if *step == TRAFFIC_STEP => say!(text, WidgetNeedsTraffic),
        ("rows", &Expected::Number { max, .. }) => say!(
            text,
            TableTooManyRows,
            n = error.found,
            max,
            runs = MAX_RUNS
        ),
        ("columns", &Expected::Number { max, .. }) => {
            say!(text, TableTooManyColumns, n = error.found, max)
        }
        _ => {
            let found = format!("`{}`", error.found);
            let expected = match &error.expected {
                Expected::Name if error.is_unknown_id() => say!(text, LinkRecording),
                other => expected(text, other),
            };
            let message = say!(text, WidgetMistake, part = error.part, found, expected);
            with_suggestion(text, message, error.instead.as_deref())
        }
    }
}
